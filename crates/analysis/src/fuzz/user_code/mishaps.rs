//! What the faults of a run have done to the code: the links between a failure and its actions.
//!
//! These are facts of the trace. In a shrunk run, where each fault is needed, the cause is usually
//! among them.

use interleave_blocks::phrases::counted;
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, MessageName, NodeId, Time};
use interleave_sim::action::{Action, Rule, RuleEffect};
use interleave_sim::session::Session;
use interleave_sim::trace::{Event, EventKind};
use interleave_sim::{explain, kinds};

/// The most mishaps that are told.
const TOLD_MAX: usize = 3;
/// How the note of an uncaught timeout begins. Other errors are often passed on by design.
const TIMEOUT: &str = "log: uncaught error 0: ";

/// The kinds of mishap, the most telling first.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Node,
    Lost,
    Repeated,
    Late,
    Uncaught,
    /// No fault: the code has not passed on an update, or has not used it.
    Omission,
}

const KINDS: [Kind; 5] = [Kind::Node, Kind::Lost, Kind::Repeated, Kind::Late, Kind::Uncaught];

/// Something that has happened to a node or a message.
#[derive(Clone)]
#[non_exhaustive]
pub struct Mishap {
    /// The number of its event.
    pub step: u64,
    /// The message that it has hit.
    pub message: Option<MessageName>,
    /// The line of the code that has sent that message.
    pub line: Option<u32>,
    /// What has happened, with the names of the stage.
    pub sentence: String,
    /// The time of its event.
    #[doc(hidden)]
    pub at: Time,
    pub(super) kind: Kind,
}

/// The mishaps of one kind at one node.
struct Series {
    kind: Kind,
    node: Option<NodeId>,
    /// The first, as a clause. One that follows a request takes the place of one that does not.
    first: Mishap,
    follows_request: bool,
    count: u64,
}

/// Collects the mishaps of a run.
#[derive(Default)]
pub(super) struct Mishaps {
    series: Vec<Series>,
    has_request: bool,
    /// True once an action may have slowed messages. Without one, a long way is no mishap.
    has_delays: bool,
}

impl Mishaps {
    /// Takes the event that a run has just executed.
    pub fn note(&mut self, run: &mut dyn Session, event: &Event) {
        match &event.kind {
            EventKind::Action { action, no_effect: None } => self.action(run, event, action),
            EventKind::Receive { message, kind, summary } => {
                self.has_request |= run.names().is_client(message.from);
                self.arrival(run, event, *message, kinds::named(kind, summary).0);
            }
            EventKind::Missed { message, .. } => self.loss(run, *message, event.node),
            _ => {}
        }
        for sent in event.sent.iter().filter(|sent| sent.lost.is_some()) {
            self.loss(run, sent.message, Some(sent.to));
        }
        for gone in event.status.iter().flat_map(|status| &status.lost) {
            self.loss(run, gone.message, Some(gone.to));
        }
        for error in event.notes.iter().filter_map(|it| it.text.strip_prefix(TIMEOUT)) {
            let clause = || format!("{} does not catch a timeout: {error}", name(run, event.node));
            self.add(run, Kind::Uncaught, event.node, None, clause);
        }
    }

    /// Returns one mishap of each kind in the order of time, if possible at a node that has failed.
    pub fn told(&self, run: &dyn Session) -> Vec<Mishap> {
        let mut told = self.by_kind(run);
        told.truncate(TOLD_MAX);
        told.sort_short_by_key(|mishap| mishap.step);
        told
    }

    /// Returns the most telling of those.
    pub fn best(&self, run: &dyn Session) -> Option<Mishap> {
        self.by_kind(run).into_iter().next()
    }

    fn by_kind(&self, run: &dyn Session) -> Vec<Mishap> {
        let findings = run.verdicts().into_iter().filter_map(|verdict| verdict.finding);
        let failed = findings.flat_map(|finding| finding.nodes).next();
        let of_kind = |kind: &Kind| {
            let all = || self.series.iter().filter(|series| series.kind == *kind);
            let first = &all().min_by_key(|it| (!it.follows_request, it.node != failed))?.first;
            let more = all().map(|series| series.count).sum::<u64>() - 1;
            let mut sentence = run.cast().sentence(&first.sentence);
            if more > 0 && first.message.is_some() {
                sentence += &format!(", like {}", counted(more, "other message"));
            }
            Some(Mishap { sentence: sentence + ".", ..*first })
        };
        KINDS.iter().filter_map(of_kind).collect()
    }

    fn action(&mut self, run: &dyn Session, event: &Event, action: &Action) {
        let words = || explain::action(action, run.names());
        match action {
            Action::Crash(_) => {
                let has_disk = run.setup().program().is_none();
                let rest =
                    if has_disk { ". Only the disk remains" } else { ". Its memory is gone" };
                self.add(run, Kind::Node, event.node, None, || words() + rest);
            }
            Action::Wipe(_) | Action::Pause { .. } | Action::Clock { .. } => {
                self.add(run, Kind::Node, event.node, None, words);
            }
            Action::Rule(Rule { effect: RuleEffect::Delay(_), .. })
            | Action::Delay(..)
            | Action::Hold(..)
            | Action::Link(..) => self.has_delays = true,
            _ => {}
        }
    }

    fn arrival(&mut self, run: &mut dyn Session, event: &Event, message: MessageName, what: &str) {
        let sent = event.cause.filter(|_| self.has_delays).and_then(|step| run.event(step));
        let (kind, how) = match sent.map(|sent| event.at - sent.at) {
            _ if message.copy > 1 => (Kind::Repeated, "twice".to_string()),
            Some(time) if time > run.setup().network.round_trip() => {
                (Kind::Late, format!("only after {} ms", time / MILLISECOND))
            }
            _ => return,
        };
        let clause = || format!("{} arrives {how}", route(run, message, what, event.node));
        self.add(run, kind, event.node, Some(message), clause);
    }

    fn loss(&mut self, run: &dyn Session, message: MessageName, to: Option<NodeId>) {
        let words = || run.message_words(message).unwrap_or_else(|| kinds::NAMED.to_string());
        let clause = || format!("{} is lost", route(run, message, &words(), to));
        self.add(run, Kind::Lost, to, Some(message), clause);
    }

    fn add(
        &mut self,
        run: &dyn Session,
        kind: Kind,
        node: Option<NodeId>,
        message: Option<MessageName>,
        clause: impl Fn() -> String,
    ) {
        let follows_request = self.has_request;
        let series = |count| {
            let line = message.and_then(|message| run.source_line(message));
            let (step, at) = (run.step_count(), run.now());
            let first = Mishap { step, at, kind, message, line, sentence: clause() };
            Series { kind, node, first, follows_request, count }
        };
        match self.series.iter_mut().find(|old| (old.kind, old.node) == (kind, node)) {
            Some(old) if old.follows_request == follows_request => old.count += 1,
            Some(old) => *old = series(old.count + 1),
            None => self.series.push(series(1)),
        }
    }
}

/// `n1's “gossip 7” to n3`
fn route(run: &dyn Session, message: MessageName, what: &str, to: Option<NodeId>) -> String {
    format!("{}'s “{what}” to {}", run.names().name(message.from), name(run, to))
}

fn name(run: &dyn Session, node: Option<NodeId>) -> String {
    node.map(|node| run.names().name(node)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_scenario::parse_full;
    use interleave_sim::session::Watch;

    const RUN: &str = "interleave 1
own_broadcast nodes=3 clients=3
network delay=10ms
at 1s c1 broadcast 7
at 5s c3 read
| node.on('gossip', (req) => node.reply(req, { type: 'gossip_ok' }));
| node.on('read', (req) => node.reply(req, { type: 'read_ok', messages: [] }));
| node.on('broadcast', (req) => {
|   for (const peer of node.peers()) node.rpc(peer, { type: 'gossip', value: 7 });
|   node.reply(req, { type: 'broadcast_ok' });
| });
";

    fn told(faults: &str) -> Vec<String> {
        let scenario = parse_full(&format!("{RUN}{}", faults.replace("; ", "\n"))).unwrap();
        let (mut run, mut mishaps) = (scenario.start(Watch::ALL).unwrap(), Mishaps::default());
        while run.step() {
            let event = run.event(run.step_count()).unwrap();
            mishaps.note(&mut *run, &event);
        }
        let told = mishaps.told(&*run).into_iter();
        told.map(|it| format!("{} {}", it.line.unwrap_or(0), it.sentence)).collect()
    }

    #[test]
    fn each_fault_is_told_by_what_it_has_hit() {
        let lost = "4 n1's “gossip 7” to n3 is lost.";
        let timeout = "0 n1 does not catch a timeout: n3 did not answer gossip within 1000 ms.";
        for (faults, expected) in [
            ("", &[][..]),
            ("from 1s to 2s drop n1 > n3", &[lost, timeout]),
            ("at 1.015s drop n1 > n3", &[lost, timeout]),
            ("at 1.015s partition n1 n2 | n3; at 2s heal", &[lost, timeout]),
            (
                "at 1s crash n3; at 2s restart n3",
                &["0 n3 crashes. Only the disk remains.", lost, timeout],
            ),
            ("at 1.015s duplicate n1 > n2", &["4 n1's “gossip” to n2 arrives twice."]),
            ("at 1.015s delay n1 > n2 90ms", &["4 n1's “gossip” to n2 arrives only after 100 ms."]),
        ] {
            assert_eq!(told(faults), expected, "{faults}");
        }
    }

    #[test]
    fn the_message_for_the_failed_node_stands_for_the_others() {
        let first = &told("at 1s partition n1 | n2 n3; at 2s heal")[0];
        assert_eq!(first, "4 n1's “gossip 7” to n3 is lost, like 1 other message.");
    }
}
