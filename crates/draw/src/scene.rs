//! The visible state of a run at one moment, as plain data.
//!
//! Drawings are made from a [`FullScene`] and do not access the run itself. The page creates a scene
//! after every change and shares what has not changed, so that a component can compare pointers to
//! decide whether it must render again.

use std::ops::Deref;
use std::rc::Rc;

use super::client;
use super::incidents::{self, Incident};
use interleave_model::types::{MessageName, NodeId, NodeNames, Time};
use interleave_model::view::{Board, Card, Cast, Cell, Panel, Stack, Tone, Value};
use interleave_sim::action::Delay;
use interleave_sim::core::REQUEST;
use interleave_sim::full_verdict::FullVerdict;
use interleave_sim::info::{FlawInfo, Info, StagePart};
use interleave_sim::load::Slowdown;
use interleave_sim::region::Region;
use interleave_sim::session::{Call, Flight, LinkSnapshot, Loss, NodeSnapshot, Session};
use interleave_sim::status;
use interleave_sim::stream::Sampled;
use interleave_sim::verdict::Verdict;

/// A scene holds at most this many messages.
pub const FLIGHTS_MAX: usize = 1_000;

/// With more messages in flight than this, they are dots without words.
pub const WORDED_MAX: usize = 24;

/// A run at one moment.
#[doc(hidden)]
#[derive(Clone)]
pub struct Scene {
    /// The protocol.
    pub info: &'static Info,
    /// Node names.
    pub names: NodeNames,
    /// The title of the scenario.
    pub title: Rc<str>,
    /// The number of events so far.
    pub step: u64,
    /// Virtual time.
    pub now: Time,
    /// Every node, by its number.
    pub nodes: Vec<SharedNode>,
    /// The oldest messages on their way.
    pub flights: Rc<Vec<Flight>>,
    /// The number of messages on their way.
    pub in_flight: usize,
    /// Messages that were lost recently.
    pub losses: Rc<Vec<Loss>>,
    /// Every link that can carry a message.
    pub links: Rc<Vec<LinkPair>>,
    /// The side of a partition that each server is on; all 0 if there is none.
    pub sides: Rc<Vec<u32>>,
    /// Every property with its state.
    pub verdicts: Rc<Vec<Verdict>>,
    /// The number of calls that the clients have made.
    pub calls: usize,
    /// The call that each client waits for, or else its latest one.
    pub last_calls: Rc<Vec<Call>>,
    /// The protocol's pictures of all servers together, with names in place of ids.
    pub pictures: Rc<Vec<Panel>>,
    /// The names under which readers know the nodes.
    pub cast: Rc<Cast>,
    /// The cards of the servers and their arrangement, as the protocol wrote them.
    pub board: Rc<Board>,
    /// What each of the `flights` says; empty if there are more than [`WORDED_MAX`].
    pub words: Rc<Vec<String>>,
    /// How long messages take on a link that is not slowed down.
    pub usual_delay: Delay,
    /// The servers that are slow.
    pub slow: Rc<Vec<(NodeId, Slowdown)>>,
    /// The rate at which requests arrive, in requests a second.
    pub rate: u32,
    /// The flaws that are switched on.
    pub flaws: Vec<&'static FlawInfo>,
}

/// Everything that drawings may show of a run at one moment.
///
/// Besides the fields below, it has the `step`, the time `now`, the `nodes`, the messages in
/// `flights`, the `links` and the `board` of cards by dereferencing. A function that takes a `&Scene`
/// accepts a reference to this type.
#[derive(Clone)]
#[non_exhaustive]
pub struct FullScene {
    /// The part that every release knows.
    #[doc(hidden)]
    pub scene: Scene,
    /// Every property and its state.
    pub full_verdicts: Rc<Vec<FullVerdict>>,
    /// The worded messages that bring no news, such as heartbeats.
    pub(crate) background: Rc<Vec<MessageName>>,
    /// A sample of the requests that were sent lately under load.
    #[doc(hidden)]
    pub stream: Rc<Vec<Sampled>>,
    /// The latest faults and changes of the load, if a plot can mark them.
    #[doc(hidden)]
    pub incidents: Rc<Vec<Incident>>,
    /// The regions of the scenario.
    pub regions: Rc<Vec<Region>>,
}

impl Deref for FullScene {
    type Target = Scene;

    fn deref(&self) -> &Scene {
        &self.scene
    }
}

/// A node at one moment. Two snapshots are equal if they are the same one.
#[derive(Clone)]
pub struct SharedNode(pub Rc<NodeSnapshot>);

impl PartialEq for SharedNode {
    fn eq(&self, other: &SharedNode) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for SharedNode {
    type Target = NodeSnapshot;

    fn deref(&self) -> &NodeSnapshot {
        &self.0
    }
}

impl SharedNode {
    /// The cells of the node's log: of its first panel of that kind.
    pub fn log(&self) -> Option<&[Cell]> {
        self.view.panels.iter().find_map(|panel| match panel {
            Panel::Log { cells, .. } => Some(&cells[..]),
            _ => None,
        })
    }
}

/// Two nodes and the two directed links between them.
#[derive(Clone, Copy, PartialEq)]
pub struct LinkPair {
    /// The node with the lower number.
    pub a: NodeId,
    /// The other node.
    pub b: NodeId,
    /// The link from `a` to `b`.
    pub there: LinkSnapshot,
    /// The link from `b` to `a`.
    pub back: LinkSnapshot,
}

impl LinkPair {
    /// Returns true if exactly one of its ends is in a region.
    #[doc(hidden)]
    pub fn leaves(&self, region: &Region) -> bool {
        region.nodes.contains(&self.a) != region.nodes.contains(&self.b)
    }
}

impl FullScene {
    /// The present moment of a run; of two runs side by side, the selected one.
    pub fn of(session: &dyn Session, title: &str) -> FullScene {
        let mut nodes = Vec::new();
        refresh(&mut nodes, session);
        FullScene::new(session, title.into(), nodes, Rc::new(session.picture()))
    }

    /// The present moment of a run, given its nodes and pictures.
    pub fn new(
        session: &dyn Session,
        title: Rc<str>,
        nodes: Vec<SharedNode>,
        pictures: Rc<Vec<Panel>>,
    ) -> FullScene {
        let names = session.names();
        let (mut board, regions) = (session.board(), Rc::new(session.setup().regions()));
        for region in regions.iter() {
            let delays = regions.iter().map(|other| region.delay_to(other).mean());
            board.distances.push((region.nodes.clone(), delays.collect()));
        }
        let links = links(session, &board);
        let cut = |a: u32, b: u32| {
            session.link(NodeId(a), NodeId(b)).cut && session.link(NodeId(b), NodeId(a)).cut
        };
        // Usually no link is cut, and then no search is needed.
        let whole = !links.iter().any(|link| link.there.cut && link.back.cut);
        let sides = match whole {
            true => vec![0; names.servers as usize],
            false => status::sides(names.servers, &cut),
        };
        let (calls, last_calls) = session.last_calls();
        let (cast, flights) = (session.cast(), session.oldest_flights(FLIGHTS_MAX));
        let worded = if flights.len() <= WORDED_MAX { &flights[..] } else { &[] };
        let words = worded.iter().map(|flight| words(session, flight, &cast)).collect();
        for flight in worded {
            board.tokens.extend(session.message_token(flight.name).map(|chip| (flight.name, chip)));
        }
        let background = worded.iter().map(|it| it.name).filter(|it| session.is_background(*it));
        let background = Rc::new(background.collect());
        let has_plot = pictures.iter().any(|panel| matches!(panel, Panel::Plot { .. }));
        let incidents = Rc::new(if has_plot { incidents::latest(session, &cast) } else { vec![] });
        let pictures = match cast.has_names() {
            true => Rc::new(pictures.iter().map(|panel| panel.retold(&cast)).collect()),
            false => pictures,
        };
        let truth = session.truth();
        let slowdowns = names.servers().filter_map(|node| Some((node, truth?.slowdown(node))));
        let is_request = |it: &&Sampled| {
            let known = session.info().messages.get(usize::from(it.kind));
            known.map_or(it.kind == REQUEST, |kind| !kind.reply)
        };
        let stream = truth.into_iter().flat_map(|truth| truth.stream()).filter(is_request);
        let stream = Rc::new(stream.copied().collect());
        let full_verdicts = session.full_verdicts();
        let verdicts = full_verdicts.iter().cloned().map(FullVerdict::into_released).collect();
        let scene = Scene {
            slow: Rc::new(slowdowns.filter(|(_, by)| *by != Slowdown::NONE).collect()),
            rate: truth.map_or(0, |truth| truth.rate()),
            flaws: session.setup().params.active_flaws(session.info()),
            info: session.info(),
            names,
            title,
            step: session.step_count(),
            now: session.now(),
            nodes,
            flights: Rc::new(flights),
            in_flight: session.in_flight(),
            losses: Rc::new(session.losses()),
            links: Rc::new(links),
            sides: Rc::new(sides),
            verdicts: Rc::new(verdicts),
            calls,
            last_calls: Rc::new(last_calls),
            pictures,
            cast: Rc::new(cast),
            board: Rc::new(board),
            words: Rc::new(words),
            usual_delay: session.setup().network.delay,
        };
        let full_verdicts = Rc::new(full_verdicts);
        FullScene { scene, full_verdicts, background, stream, incidents, regions }
    }

    /// Returns the part that a [`Scene`] holds.
    #[doc(hidden)]
    pub fn into_released(self) -> Scene {
        let FullScene {
            scene,
            full_verdicts: _,
            background: _,
            stream: _,
            incidents: _,
            regions: _,
        } = self;
        scene
    }
}

impl Scene {
    /// Like [`FullScene::of`], for the part that a [`Scene`] holds.
    pub fn of(session: &dyn Session, title: &str) -> Scene {
        FullScene::of(session, title).into_released()
    }

    /// The present moment of every run that a session has: two if they run side by side, in their
    /// order.
    pub fn all(session: &dyn Session, title: &str) -> Vec<Scene> {
        let mut scenes = vec![Scene::of(session, title)];
        if let Some(beside) = session.beside() {
            scenes.insert(1 - session.lane(), Scene::of(beside, title));
        }
        scenes
    }

    /// Like [`FullScene::new`], for the part that a [`Scene`] holds.
    pub fn new(
        session: &dyn Session,
        title: Rc<str>,
        nodes: Vec<SharedNode>,
        pictures: Rc<Vec<Panel>>,
    ) -> Scene {
        FullScene::new(session, title, nodes, pictures).into_released()
    }

    /// The card of a server or a client, with names in place of ids.
    pub fn card(&self, node: NodeId) -> Card {
        let Some(card) = self.board.cards.get(node.index()) else {
            let users = self.node(node).and_then(|client| client.view.field("users"));
            return match (self.last_call(node), users.map(|field| &field.value)) {
                (None, Some(Value::Int(waiting))) => client::card_of_users(*waiting),
                (call, _) => client::card(call),
            };
        };
        slowed(card.clone().retold(&self.cast), self.slowdown(node).unwrap_or(Slowdown::NONE))
    }

    /// How slow a server is, if it is slow.
    pub fn slowdown(&self, node: NodeId) -> Option<Slowdown> {
        self.slow.iter().find(|(slow, _)| *slow == node).map(|(_, by)| *by)
    }

    /// The messages on their way with their words; none if there are too many.
    pub fn worded(&self) -> impl Iterator<Item = (&Flight, &str)> {
        self.flights.iter().zip(self.words.iter().map(String::as_str))
    }

    /// The node of that number.
    pub fn node(&self, id: NodeId) -> Option<&SharedNode> {
        self.nodes.get(id.index())
    }

    /// The id of a node: `n1`.
    pub fn name(&self, id: NodeId) -> String {
        self.names.name(id)
    }

    /// The link between two nodes, in either order.
    pub fn link(&self, a: NodeId, b: NodeId) -> Option<&LinkPair> {
        let (a, b) = (a.min(b), a.max(b));
        self.links.iter().find(|link| link.a == a && link.b == b)
    }

    /// Whether the servers are split into sides that cannot reach each other.
    pub fn split(&self) -> bool {
        self.sides.iter().any(|side| *side != 0)
    }

    /// Returns true if a region has links to other nodes, and all of them are cut.
    #[doc(hidden)]
    pub fn is_cut_off(&self, region: &Region) -> bool {
        let mut border = self.links.iter().filter(|link| link.leaves(region)).peekable();
        // The links of a composed system may all lead to another region, which is the one cut off.
        let side = |node: &NodeId| self.sides.get(node.index());
        let is_joined = |other: NodeId| {
            !region.nodes.contains(&other) && region.nodes.iter().any(|it| side(it) == side(&other))
        };
        border.peek().is_some()
            && border.all(|link| link.there.cut && link.back.cut)
            && !self.names.servers().any(is_joined)
    }

    /// Returns true if the flaw with this id is switched on.
    pub fn has_flaw(&self, id: &str) -> bool {
        self.flaws.iter().any(|flaw| flaw.id == id)
    }

    /// The call that a client waits for, or else its latest one.
    pub fn last_call(&self, client: NodeId) -> Option<&Call> {
        self.last_calls.iter().find(|call| call.client == client)
    }

    /// The titles of the properties that a node is seen to break.
    pub fn broken_by(&self, node: NodeId) -> Vec<&'static str> {
        self.broken_where(|nodes| nodes.contains(&node))
    }

    /// The titles of the properties that this node violates and no earlier node does.
    pub fn broken_first_by(&self, node: NodeId) -> Vec<&'static str> {
        self.broken_where(|nodes| nodes.iter().min() == Some(&node))
    }

    fn broken_where(&self, nodes: impl Fn(&[NodeId]) -> bool) -> Vec<&'static str> {
        let broken = self.verdicts.iter().filter(|verdict| {
            let found = verdict.finding.as_ref().filter(|_| verdict.broken());
            found.is_some_and(|finding| nodes(&finding.nodes))
        });
        broken.map(|verdict| verdict.property.title).collect()
    }

    /// The panel that a part of the stage shows: of all servers together, else the first that a node
    /// has.
    pub fn part(&self, part: StagePart) -> Option<&Panel> {
        let title = part.panel()?;
        let own = self.nodes.iter().flat_map(|node| &node.view.panels);
        self.pictures.iter().chain(own).find(|panel| panel.title() == title)
    }
}

/// Lets the card of a slow server say so.
pub(super) fn slowed(mut card: Card, by: Slowdown) -> Card {
    if by != Slowdown::NONE {
        let role = std::mem::replace(&mut card.role, "slow".to_string());
        card.detail = if card.tone == Tone::Leading { role } else { format!("{by}×") };
        card.tone = if card.tone == Tone::Violated { card.tone } else { Tone::Suspect };
    }
    card
}

/// What a message in flight says, with names in place of ids.
pub fn words(session: &dyn Session, flight: &Flight, cast: &Cast) -> String {
    let words = session.message_words(flight.name).unwrap_or_default();
    let added = words.rfind(", key ").or(words.rfind(", token ")).unwrap_or(words.len());
    let (own, added) = words.split_at(added);
    match flight.kind {
        "Request" if session.names().is_client(flight.name.from) => client::request(own) + added,
        "Reply" if session.names().is_client(flight.to) => cast.retell(&client::reply(own)) + added,
        _ => cast.retell(&words),
    }
}

/// Reads every node again. Unchanged nodes keep their snapshots. Returns the old snapshot of a node
/// that has changed.
pub fn refresh(nodes: &mut Vec<SharedNode>, session: &dyn Session) -> Option<SharedNode> {
    let old = std::mem::take(nodes);
    let mut changed = None;
    for node in session.names().all() {
        let now = session.node(node);
        match old.get(node.index()) {
            Some(before) if same_but_for_time(before, &now) => nodes.push(before.clone()),
            before => {
                changed = before.cloned();
                nodes.push(SharedNode(Rc::new(now)));
            }
        }
    }
    changed
}

/// Returns true if two states of a node differ only in its clock.
fn same_but_for_time(a: &NodeSnapshot, b: &NodeSnapshot) -> bool {
    a.lamport == b.lamport
        && a.up == b.up
        && a.paused == b.paused
        && a.offset_us == b.offset_us
        && a.drift_ppm == b.drift_ppm
        && a.crashes == b.crashes
        && a.timers == b.timers
        && a.vector == b.vector
        && a.view == b.view
}

/// Every link that can carry a message: clients do not communicate with each other, and the parts of a
/// composed system only as its arrows say.
fn links(session: &dyn Session, board: &Board) -> Vec<LinkPair> {
    let names = session.names();
    // For each node, a bit for each node that it talks to.
    let mut peers = vec![if board.stacks.is_empty() { u128::MAX } else { 0 }; names.all().count()];
    let bits = |stack: &Stack| stack.nodes.iter().fold(0, |bits, node| bits | 1 << node.0);
    let own = board.stacks.iter().map(|stack| (stack, stack));
    let calls = board.arrows.iter().chain(&board.standbys);
    let calls = calls.map(|&(from, to)| (&board.stacks[from], &board.stacks[to]));
    for (one, other) in own.chain(calls).flat_map(|(one, other)| [(one, other), (other, one)]) {
        let others = if one.is_minor { u128::MAX } else { bits(other) };
        one.nodes.iter().for_each(|node| peers[node.index()] |= others);
    }
    let talks = |a: NodeId, b: NodeId| peers[a.index()] >> (b.0 % u128::BITS) & 1 == 1;

    let mut links = Vec::new();
    for a in names.servers() {
        for b in names.all().skip(a.index() + 1).filter(|b| talks(a, *b) || talks(*b, a)) {
            links.push(LinkPair { a, b, there: session.link(a, b), back: session.link(b, a) });
        }
    }
    links
}
