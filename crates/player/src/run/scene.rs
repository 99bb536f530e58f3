//! Builds the [`Scene`] of the current position, and reuses the parts that have not changed.

use std::rc::Rc;

use super::{MAX_RECOMPUTED, Player, UPDATE_BACKOFF};
use crate::passage::Sequel;
use crate::scene::{BranchRow, Caption, Captions, Scene, SharedNode};
use crate::seek::{BATCH_SIZE, Slice};
use crate::teller::Teller;
use interleave_analysis::narration::claim::Claim;
use interleave_analysis::narration::commentary::Commentary;
use interleave_analysis::narration::pacing::is_under_load;
use interleave_draw::{self as draw, scene::refresh};
use interleave_model::spec::ServiceInfo;
use interleave_model::types::{SECOND, Time};
use interleave_model::view::Panel;
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::staging::Staging;
use interleave_sim::action::Action;
use interleave_sim::info::Importance;
use interleave_sim::session::{Mark, NodeSnapshot, Session};
use interleave_sim::tally::Tally;
use interleave_sim::trace::{Event, EventKind};
use interleave_sim::tree::BranchId;
use interleave_sim::{explain, memory};

/// The digest covers the whole state. For a longer run it would take longer than a frame.
const MAX_DIGEST_EVENTS: u64 = 100_000;

/// Nobody can read a message that is on the stage for less than this, in microseconds of real time.
const GLIMPSE_US: f64 = 90_000.0;

/// The protocol's pictures that compare all servers.
#[derive(Default)]
pub(super) struct Pictures {
    panels: Rc<Vec<Panel>>,
    /// True if a node has changed since.
    stale: bool,
    /// The earliest time of the next update during playback.
    until: f64,
}

/// The timeline of a free play grows by this much at a time.
const FREE_SPAN: Time = 5 * SECOND;

/// How long an event of a design keeps its caption.
const NEWS: Time = 2 * SECOND;

impl Player {
    /// The state that the page shows.
    pub fn scene(&mut self, service: &'static ServiceInfo) -> Scene {
        self.refresh_snapshots();
        self.comment();
        let event = self.present_event();
        let (teller, end) = (self.teller(), self.end_time());
        let caption = self.caption(&teller).or_else(|| {
            let motto = self.motto().filter(|_| Claim::Works.holds(self.session()))?;
            Some(Caption { text: motto.clone(), written: false })
        });
        let staging = Rc::new(self.staging(caption.as_ref().is_some_and(|it| it.written)));
        let (said, passage) = (caption.clone().map(|it| it.text), self.passage().cloned());
        let opened = self.opened.clone();
        let directed = (&staging, said.as_deref().unwrap_or_default(), &opened[..]);
        let captions = self.caption_state();
        let branches = self.branch_rows();
        let marks = self.marks();
        let (playing, poster) = (self.playing, self.poster);
        let seeking = self.seeking();
        let (speed, racing) = (self.speed, self.races());
        let locked = self.locked;
        let title = self.source.title.clone();
        let session = self.tree.session_mut();
        let more = session.next_at().is_some();
        let short = session.step_count() <= MAX_DIGEST_EVENTS;
        let digest = (!playing && short).then(|| session.digest());
        let beside = session.beside().map(|run| {
            refresh_lane(
                run,
                &mut self.beside,
                &mut self.pictures[1],
                playing.then_some(self.clock),
            );
            let cached = (&self.beside[..], &self.pictures[1].panels);
            let teller = Rc::new(Teller::new(run));
            Rc::new(Scene {
                playing,
                racing,
                ..lane_scene(run, service, title.clone(), teller, cached, directed)
            })
        });
        Scene {
            playing,
            poster,
            passage,
            link_warning: self.source.link_warning_at(session.now()),
            end,
            seeking,
            locked,
            speed,
            racing,
            more,
            before: self.before.as_ref().map(|(_, snapshot)| snapshot.clone()),
            event,
            marks,
            caption,
            captions,
            branches,
            digest,
            lane: session.lane(),
            beside,
            ..lane_scene(
                session,
                service,
                title,
                teller,
                (&self.snapshots, &self.pictures[0].panels),
                directed,
            )
        }
    }

    /// Returns true while the speed leaves no more than a glimpse of each message.
    pub(super) fn races(&self) -> bool {
        let setup = self.session().setup();
        let longest = setup.slowest_link(setup.network).delay.longest() as f64;
        match self.narrated() {
            true => self.playing && is_under_load(self.session()) && !self.holds(),
            false => self.playing && longest / self.speed < GLIMPSE_US,
        }
    }

    /// The costs of both runs up to now, in their order.
    pub fn tallies(&mut self) -> [Tally; 2] {
        let begin = (self.clock)();
        if self.playing && begin < self.tallies.0 {
            return self.tallies.1.clone();
        }
        let lane = self.lane();
        let session = self.tree.session_mut();
        let mine = Tally::with(session, &mut self.delay_caches[lane], MAX_RECOMPUTED);
        let other = session.beside_mut();
        let other =
            other.map(|run| Tally::with(run, &mut self.delay_caches[1 - lane], MAX_RECOMPUTED));
        let other = other.unwrap_or_default();
        let tallies = if lane == 0 { [mine, other] } else { [other, mine] };
        let end = (self.clock)();
        self.tallies = (end + UPDATE_BACKOFF * (end - begin), tallies.clone());
        tallies
    }

    /// The end of the scenario, or the latest time that the branch has reached beyond it.
    fn end_time(&mut self) -> Time {
        let run = self.tree.session();
        if let Some(passage) = self.passage().filter(|it| it.sequel != Sequel::Free) {
            return passage.to().max(run.now());
        }
        if self.is_by_hand() {
            return run.setup().script.last().map_or(0, |last| last.moment.at).max(run.now());
        }
        let marked = run.marks().last().map_or(0, |mark| mark.at);
        let before = if self.furthest.0 == self.run() { self.furthest.1 } else { marked };
        self.furthest = (self.run(), before.max(run.now()));
        if self.source.free_play.is_some() {
            return (self.furthest.1 + 1).next_multiple_of(FREE_SPAN).min(MAX_TIME);
        }
        self.furthest.1.max(self.source.until.unwrap_or(0))
    }

    /// The marks of the present branch. They only grow: most frames add none.
    fn marks(&mut self) -> Rc<Vec<Mark>> {
        let branch = self.branch();
        let known = self.tree.session().marks();
        let same = self.marks.1.len() == known.len() && self.marks.1.last() == known.last();
        if self.marks.0 != branch || !same {
            self.marks = (branch, Rc::new(known.to_vec()));
        }
        self.marks.1.clone()
    }

    /// Reads the state of every node, and keeps the pointers of those that have not changed.
    fn refresh_snapshots(&mut self) {
        let step = self.session().step_count();
        let clock = self.playing.then_some(self.clock);
        let changed =
            refresh_lane(self.tree.session(), &mut self.snapshots, &mut self.pictures[0], clock);
        if self.playing {
            if let Some(snapshot) = changed {
                self.before = Some((step, snapshot.0));
            }
            return;
        }
        if self.before.as_ref().is_some_and(|(at, _)| *at == step) {
            return;
        }
        self.before = self.node_before(step).map(|snapshot| (step, Rc::new(snapshot)));
    }

    /// The state of the last event's node before the event.
    fn node_before(&mut self, step: u64) -> Option<NodeSnapshot> {
        let session = self.tree.session_mut();
        let event = session.event(step)?;
        let node = event.node?;
        let slice = Slice::begin(self.clock);
        while !session.approach(step - 1, &mut { BATCH_SIZE }) {
            if slice.over() || memory::used() > memory::SHORT {
                self.wanted = Some(step - 1);
                return None;
            }
        }
        let now = session.now();
        session.seek(step - 1);
        let snapshot = session.node(node);
        session.seek(step);
        if now > session.now() {
            session.run_to(now, u64::MAX);
        }
        Some(snapshot)
    }

    pub(super) fn present_event(&mut self) -> Option<Rc<Event>> {
        let session = self.tree.session_mut();
        let step = session.step_count();
        if step == 0 { None } else { session.event(step) }
    }

    /// The author's caption at this time, or else a description of the last notable event.
    fn caption(&mut self, teller: &Teller) -> Option<Caption> {
        let now = self.session().now();
        let own = self.source.departure(self.session()) <= now;
        // A caption tells of all events of its instant. The first one introduces them.
        let is_complete = now == 0 || self.session_mut().next_at() != Some(now);
        let written = self.source.says.iter().rfind(|(at, _)| *at <= now);
        let written = written.filter(|(at, _)| *at < now || is_complete);
        let written =
            written.filter(|(at, _)| self.passage().is_none_or(|it| it.has_caption_at(*at)));
        if let Some((_, text)) = written.filter(|_| now < self.source.story_end(self.session())) {
            return Some(Caption { text: text.clone(), written: true });
        }

        // A lesson has its own text, so only what the reader does is commented on, until the
        // explanation of the task takes over.
        let is_guided = self.passage().is_some_and(|it| !it.is_open_to_code(self.session()));
        if is_guided && (!own || self.passage().is_some_and(|passage| passage.is_answered)) {
            return None;
        }
        // By hand, even a minor event is the reader's own move.
        let event = match self.is_by_hand() && now > 0 {
            true => self.present_event(),
            false => explain::latest(self.tree.session_mut()),
        };
        if self.source.scenario.entry.is_composed() && !is_guided {
            // A design tells of a fault or a decision for a while, and otherwise gives its status.
            let is_news = |event: &Rc<Event>| {
                let step = explain::step(event, self.session().info(), self.session().names());
                let is_turn = matches!(event.kind, EventKind::Action { .. })
                    || step.is_some_and(|(importance, _)| importance == Importance::Turn);
                is_turn && event.at > 0 && now < event.at + NEWS
            };
            let text = teller.sentence(&*event.filter(is_news)?).into();
            return Some(Caption { text, written: false });
        }
        let covers = |span: &&Commentary| {
            let last = span.comments.last().filter(|_| !is_guided).map_or(span.until, |it| it.at);
            event.as_ref().is_none_or(|event| event.at <= last)
        };
        let comments = self.commentary().filter(covers).map_or(&[][..], |span| &span.comments);
        let comment = comments.iter().rfind(|it| it.at <= now).cloned();
        // A fault or violation after the last comment is newer information.
        let is_newer = |event: &Rc<Event>| {
            let is_news = !event.broke.is_empty() || matches!(event.kind, EventKind::Action { .. });
            comment.as_ref().map_or(is_news || !is_guided, |it| is_news && event.at > it.at)
        };
        let text = match event.filter(is_newer) {
            Some(event) if self.keeps_silent(&event) => return None,
            Some(event) if self.source.free_play.is_some() && is_routine(&event) => return None,
            Some(event) if !self.still_holds(&event) => return None,
            Some(event) => teller.sentence(&event).into(),
            None => comment.filter(|it| it.holds(self.session()))?.text,
        };
        (!text.is_empty()).then_some(Caption { text, written: false })
    }

    /// The opening caption of a free play, which holds as long as its system works.
    pub(super) fn motto(&self) -> Option<&Rc<str>> {
        self.source.free_play.and(self.source.says.first()).map(|(_, text)| text)
    }

    /// Returns true if a lesson has no caption for an event: a command that its engine has no words for.
    pub(super) fn keeps_silent(&self, event: &Event) -> bool {
        self.is_guided()
            && matches!(event.kind, EventKind::Action { action: Action::Command { .. }, .. })
            && explain::main_note(event, self.session().info()).is_none()
    }

    fn branch_rows(&self) -> Vec<BranchRow> {
        let branches = self.tree.branches();
        let mut rows = Vec::with_capacity(branches.len());
        self.push_branches(None, 0, &mut rows);
        rows
    }

    fn push_branches(&self, parent: Option<BranchId>, depth: u32, rows: &mut Vec<BranchRow>) {
        for branch in self.tree.branches() {
            if branch.parent.map(|(from, _)| from) != parent {
                continue;
            }
            let (label, head, _) = super::stored::branch_state(branch, &self.source, &self.labels);
            rows.push(BranchRow {
                id: branch.id,
                depth,
                parent,
                from: branch.parent.map(|(_, step)| step),
                label,
                head,
                current: branch.id == self.tree.current(),
            });
            self.push_branches(Some(branch.id), depth + 1, rows);
        }
    }
}

/// Returns true for an event that neither the protocol nor a property has anything to say about.
fn is_routine(event: &Event) -> bool {
    let is_action = matches!(&event.kind, EventKind::Action { action, .. } if !matches!(action, Action::Load(_)));
    !is_action && event.notes.is_empty() && event.broke.is_empty()
}

/// The visible state of a single run.
#[inline(never)]
fn lane_scene(
    session: &dyn Session,
    service: &'static ServiceInfo,
    title: Rc<str>,
    teller: Rc<Teller>,
    (snapshots, pictures): (&[SharedNode], &Rc<Vec<Panel>>),
    (staging, caption, opened): (&Rc<Staging>, &str, &[String]),
) -> Scene {
    let mut drawing = draw::FullScene::new(session, title, snapshots.to_vec(), pictures.clone());
    Rc::make_mut(&mut drawing.scene.board).opened = opened.to_vec();
    Scene {
        staged: drawing.staged(staging, caption),
        drawing,
        staging: staging.clone(),
        passage: None,
        link_warning: None,
        service,
        teller,
        head: session.head(),
        end: session.now(),
        playing: false,
        poster: false,
        seeking: false,
        manual: session.setup().manual,
        locked: false,
        speed: 0.0,
        racing: false,
        more: false,
        before: None,
        event: None,
        marks: Rc::default(),
        caption: None,
        captions: Captions::default(),
        branches: Vec::new(),
        digest: None,
        lane: 0,
        beside: None,
    }
}

/// Reads the state of every node, and the pictures of all servers if any node has changed. Returns
/// the old state of a changed node. `clock` is given while the run plays: then large pictures are
/// updated rarely.
fn refresh_lane(
    session: &dyn Session,
    snapshots: &mut Vec<SharedNode>,
    pictures: &mut Pictures,
    clock: Option<fn() -> f64>,
) -> Option<SharedNode> {
    let old = snapshots.clone();
    let changed = refresh(snapshots, session);
    pictures.stale |= *snapshots != old;
    let begin = clock.map_or(f64::INFINITY, |clock| clock());
    if pictures.stale && begin >= pictures.until {
        pictures.panels = Rc::new(session.picture());
        pictures.stale = false;
        pictures.until = clock.map_or(0.0, |clock| clock() + UPDATE_BACKOFF * (clock() - begin));
    }
    changed
}
