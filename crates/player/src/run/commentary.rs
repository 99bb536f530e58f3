//! The captions after an action that the author has not foreseen.
//!
//! They follow from the run and its position, and not from how the user got there. So the receiver of a
//! link reads what its sender has read.

use std::rc::Rc;

use super::narrator::LOOK_AHEAD_MS;
use super::{MAX_RECOMPUTED, Player};
use interleave_analysis::narration::claim::Claim;
use interleave_analysis::narration::commentary::{Comment, Commentary, is_background, moment};
use interleave_analysis::narration::pacing::is_under_load;
use interleave_model::types::{NodeId, Time};
use interleave_sim::action::{Action, Scheduled, Target};
use interleave_sim::session::{Outcome, Session};
use interleave_sim::trace::{Event, EventKind};
use interleave_sim::{explain, navigate};

/// A run with its branch, and the step of the event that a caption tells of.
pub(super) type Told = ((u32, u32), u64);

/// A run with its branch, the number of its actions, and the time of the one that is commented on.
pub(super) type Subject = ((u32, u32), usize, Time);

impl Player {
    /// Returns the captions for the latest such action and its consequences.
    pub(super) fn commentary(&self) -> Option<&Commentary> {
        let (subject, commentary) = self.commentary.as_ref()?;
        (Some(*subject) == self.subject()).then_some(commentary)
    }

    /// Writes those captions, unless they are up to date.
    pub(crate) fn comment(&mut self) {
        let Some(subject) = self.subject().filter(|_| self.commentary().is_none()) else { return };
        let commentary = self.comment_at(subject.2).unwrap_or_default();
        self.commentary = Some((subject, commentary));
        if self.playing && !self.is_guided() {
            self.hold_caption();
        }
    }

    /// Returns true if the sentence for a past event is still true.
    pub(super) fn still_holds(&mut self, event: &Rc<Event>) -> bool {
        let key = (self.run(), event.step);
        if self.claims.as_ref().is_none_or(|(known, _)| *known != key) {
            // Going back would run the user's code again, or cost too much in every frame.
            let is_costly = self.runs_code() || self.races() || is_under_load(self.session());
            if is_costly || event.notes.is_empty() {
                return !explain::is_over(event, self.session());
            }
            let mut then = self.session().fork();
            let claims = match then.approach(event.step, &mut (2 * MAX_RECOMPUTED)) {
                true => {
                    then.seek(event.step);
                    Claim::of(event, &*then)
                }
                false => vec![Claim::Lasts(event.clone())],
            };
            self.claims = Some((key, claims));
        }
        self.claims.iter().flat_map(|(_, claims)| claims).all(|it| it.holds(self.session()))
    }

    fn subject(&self) -> Option<Subject> {
        let run = self.session();
        if run.setup().manual || self.source.scenario.entry.is_composed() && !self.is_guided() {
            return None;
        }
        let (script, unforeseen) = (&run.setup().script, self.source.departure(run)..=run.now());
        let is_told = |done: &&Scheduled| {
            (done.recorded || !self.is_guided()) && !is_background(&done.action)
        };
        let last =
            script.iter().filter(is_told).rfind(|done| unforeseen.contains(&done.moment.at))?;
        Some((self.run(), script.len(), last.moment.at))
    }

    fn comment_at(&mut self, at: Time) -> Option<Commentary> {
        let (mut run, slice) = (self.session().fork(), self.slice());
        if run.now() > at {
            // Going back would run the user's code again.
            let mut limit = if self.runs_code() { 0 } else { 2 * MAX_RECOMPUTED };
            let step = navigate::step_at(&mut *run, at, &mut limit)?;
            if !run.approach(step, &mut limit) {
                return None;
            }
            run.seek(step);
        }
        while !slice.over() && run.run_to(at, 1) > 0 {}

        let steps = (1..=run.step_count()).rev();
        let mut instant = steps.map_while(|step| run.event(step).filter(|event| event.at == at));
        let event = instant.find(|event| matches!(&event.kind, EventKind::Action { action, .. } if !is_background(action)))?;
        let queued = Claim::queued(&event, &*run);
        let action = match reconnected(&*run) {
            Some(node) => format!("{} is connected again.", self.teller().name(node)),
            None if self.keeps_silent(&event) => String::new(),
            None if queued.is_some() => {
                self.teller().sentence(&event) + " This waits for an earlier request."
            }
            None => self.teller().sentence(&event),
        };
        let claims = Claim::of(&event, &*run).into_iter().chain(queued).collect();
        let action = Comment::new(run.now(), &action, claims);
        let mut commentary =
            Commentary::new(&*run, action, &|| slice.is_longer_than(LOOK_AHEAD_MS));
        if self.source.free_play.is_some() {
            let comments = &mut commentary.comments;
            if let Some(answer) = self.answer(&mut *run.fork(), &event, commentary.until) {
                comments.insert(comments.partition_point(|it| it.at < answer.at), answer);
            }
            thin_out(comments, moment(&*run));
            if let Some(motto) = self.motto() {
                *comments = with_motto(&mut *run, comments, motto);
            }
        }
        Some(commentary)
    }

    /// Runs ahead, and returns the caption for the answer to a request, if it comes by `until`.
    fn answer(&mut self, run: &mut dyn Session, event: &Event, until: Time) -> Option<Comment> {
        let EventKind::Action { action: Action::Request { client, op }, .. } = &event.kind else {
            return None;
        };
        run.run_to(until, MAX_RECOMPUTED);
        let mut calls = run.calls().into_iter();
        let call = calls
            .find(|it| it.client == *client && it.called_at >= event.at && it.op == op.join(" "))?;
        let (at, answer) = match call.outcome {
            Outcome::Done { out, at, .. } => (at, format!("the answer “{out}”")),
            Outcome::Refused { at, .. } => (at, "a refusal".to_string()),
            Outcome::Open | Outcome::Unknown { .. } => return None,
        };
        Some(Comment::new(
            at,
            &format!("{} gets {answer}.", self.teller().name(*client)),
            Vec::new(),
        ))
    }
}

/// Each caption takes seconds to read. A message has to arrive meanwhile, or the run seems stuck. So of
/// two captions within `gap`, the later one is dropped, unless it is a major one.
fn thin_out(comments: &mut Vec<Comment>, gap: Time) {
    comments.dedup_by(|later, earlier| {
        let is_close = later.at < earlier.at + gap;
        if is_close && later.is_major && !earlier.is_major {
            std::mem::swap(later, earlier);
        }
        is_close && !later.is_major
    });
}

/// A system that works soon leaves a caption behind. Then a free play returns to its motto.
fn with_motto(run: &mut dyn Session, comments: &[Comment], motto: &str) -> Vec<Comment> {
    let (life, mut all) = (5 * moment(run), Vec::new());
    for (nth, comment @ Comment { at, .. }) in comments.iter().enumerate() {
        all.push(comment.clone());
        if comments.get(nth + 1).is_some_and(|next| next.at < at + life * 3 / 2) {
            continue;
        }
        run.run_to(at + life, MAX_RECOMPUTED);
        if run.outlook().is_some_and(|outlook| outlook.is_promise()) {
            all.push(Comment::new(at + life, motto, vec![Claim::Works]));
        }
    }
    all
}

/// The node whose links the last actions have released one by one.
fn reconnected(run: &dyn Session) -> Option<NodeId> {
    let instant = run.setup().script.iter().rev().filter(|done| done.moment.at == run.now());
    let links: Vec<[NodeId; 2]> = instant
        .map_while(|done| match done.action {
            Action::Release(Target::Node(a), Target::Node(b), _) => Some([a, b]),
            _ => None,
        })
        .collect();
    let is_connected = |node: NodeId| run.names().servers().all(|to| !run.link(node, to).cut);
    links
        .get(1)?
        .iter()
        .copied()
        .find(|node| links.iter().all(|link| link.contains(node)) && is_connected(*node))
}
