//! Problems on logical clocks: timestamps, concurrency and cuts in a space-time diagram.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof, Trial, listed, mark};
use interleave_model::types::Time;
use interleave_scenario::limits::MANUAL_STEP;

pub const KINDS: &[Kind] = &[
    Kind { id: "clocks-lamport", title: "Fill in the Lamport timestamps", attempt: lamport },
    Kind { id: "clocks-vector", title: "Fill in the vector timestamp", attempt: vector },
    Kind { id: "clocks-concurrent", title: "Which events are concurrent?", attempt: concurrent },
    Kind { id: "clocks-cut", title: "Is the cut consistent?", attempt: cut },
];

const PROCESSES: [&str; 3] = ["P", "Q", "R"];
/// The names of events. The thin letters are hard to tell apart.
const LETTERS: &str = "abcdefghkm";
/// No process has this many events.
const EVENTS_BOUND: usize = 7;

struct Event {
    process: usize,
    /// The event whose message it receives.
    sender: Option<usize>,
    /// The process to which it sends.
    receiver: Option<usize>,
    /// Bit `i` is set if event `i` happened before it.
    past: usize,
}

/// Events in an order in which they can happen.
struct Diagram {
    processes: usize,
    events: Vec<Event>,
}

impl Diagram {
    fn of_level(level: u8, dice: &mut Dice) -> Option<Diagram> {
        let (processes, count) = [(2, 6), (3, 8), (3, 10)][usize::from(level) - 1];
        let (mut events, mut flying) = (Vec::<Event>::new(), Vec::<usize>::new());
        while events.len() < count {
            let mut event =
                Event { process: dice.below(processes), sender: None, receiver: None, past: 0 };
            if !flying.is_empty() && dice.chance(1, 2) {
                let sender = flying.remove(0);
                (event.process, event.sender) = (events[sender].receiver?, Some(sender));
            } else if dice.chance(2, 3) {
                event.receiver = Some((event.process + 1 + dice.below(processes - 1)) % processes);
                flying.push(events.len());
            }
            let before = events.iter().rposition(|other| other.process == event.process);
            for cause in before.into_iter().chain(event.sender) {
                event.past |= events[cause].past | 1 << cause;
            }
            events.push(event);
        }
        let diagram = Diagram { processes, events };
        let messages = diagram.events.iter().filter(|event| event.sender.is_some()).count();
        let is_even = (0..processes).all(|it| (2..EVENTS_BOUND).contains(&diagram.line(it).len()));
        (flying.is_empty() && messages > usize::from(level) && is_even && diagram.is_legible())
            .then_some(diagram)
    }

    /// Returns false if an arrow between the outer processes would pass through an event.
    fn is_legible(&self) -> bool {
        let passes = |(to, event): (usize, &Event)| {
            let Some(from) = event.sender else { return false };
            self.events[from].process.abs_diff(event.process) == 2
                && self.line(1).iter().any(|middle| 2 * middle == from + to)
        };
        !self.events.iter().enumerate().any(passes)
    }

    fn line(&self, process: usize) -> Vec<usize> {
        (0..self.events.len()).filter(|it| self.events[*it].process == process).collect()
    }

    /// The letters run along the first process, and then along the next.
    fn name(&self, event: usize) -> String {
        let mut in_order = (0..self.processes).flat_map(|process| self.line(process));
        let place = in_order.position(|other| other == event).unwrap_or(0);
        LETTERS[place..=place].to_string()
    }

    fn names(&self, events: &[usize]) -> Vec<String> {
        events.iter().map(|event| self.name(*event)).collect()
    }

    fn is_before(&self, early: usize, late: usize) -> bool {
        self.events[late].past >> early & 1 == 1
    }

    /// Returns true if a message has a part in the event's timestamps.
    fn has_heard(&self, event: usize) -> bool {
        let mut others =
            (0..event).filter(|it| self.events[*it].process != self.events[event].process);
        others.any(|other| self.is_before(other, event))
    }

    fn end(&self) -> Time {
        self.events.len() as Time * MANUAL_STEP
    }

    /// The answer shows the diagram again, event by event, with the stamps of `clock`.
    fn problem(&self, clock: &'static str, question: String, why: &str, blank: Blank) -> Problem {
        let mut scenario =
            format!("interleave 1\nclocks nodes={} spontaneous=off\nclock off\n", self.processes);
        for (process, name) in PROCESSES.iter().enumerate().take(self.processes) {
            let (node, events) = (process + 1, self.names(&self.line(process)).join(" "));
            scenario += &format!("given n{node} name {name}\ngiven n{node} events {events}\n");
        }
        for event in &self.events {
            let own = PROCESSES[event.process];
            scenario += &match (event.sender, event.receiver) {
                (Some(sender), _) => {
                    format!("deliver {} > {own}\n", PROCESSES[self.events[sender].process])
                }
                (_, Some(receiver)) => format!("{own} send {}\n", PROCESSES[receiver]),
                (None, None) => format!("{own} step\n"),
            };
        }
        Problem {
            scenario,
            shown: "spacetime",
            hidden: if clock == "vector" {
                "remark hybrid lamport"
            } else {
                "remark hybrid vector"
            },
            withheld: clock,
            question,
            why: why.to_string(),
            asked_at: self.end(),
            until: self.end(),
            blank,
            proof: Proof::default(),
        }
    }
}

fn lamport(dice: &mut Dice, level: u8) -> Option<Problem> {
    let diagram = Diagram::of_level(level, dice)?;
    let asked = dice.draw(if level == 1 { 2 } else { 3 }, diagram.events.len());
    if !asked.iter().all(|event| diagram.has_heard(*event)) {
        return None;
    }
    let mut names = diagram.names(&asked);
    names.sort();
    let question =
        format!("All clocks start at 0. Which Lamport timestamps do {} get?", listed(&names));
    let why = format!(
        "{} adds 1 to the clock of its process. Before that, a receive event takes the maximum of \
         this clock and the timestamp of the message.",
        mark("Every event", &names)
    );
    let questions = names.iter().map(|name| format!("lamport {name}")).collect();
    let blank = Blank { at: diagram.end(), questions, form: Form::Numbers { names, bound: 11 } };
    Some(diagram.problem("lamport", question, &why, blank))
}

fn vector(dice: &mut Dice, level: u8) -> Option<Problem> {
    let diagram = Diagram::of_level(level, dice)?;
    let event = diagram.events.len() - 1 - dice.below(3);
    let name = diagram.has_heard(event).then(|| diagram.name(event))?;
    let question = format!(
        "All clocks start at 0. Which vector timestamp does [event {name}](see: \"{name}\") get?"
    );
    let why = format!(
        "{} adds 1 to the entry of its own process. Before that, a receive event takes the maximum \
         of its vector and that of the message, entry by entry.",
        mark("Every event", &[&name])
    );
    let names = PROCESSES[..diagram.processes].iter().map(|name| name.to_string()).collect();
    let form = Form::Numbers { names, bound: EVENTS_BOUND };
    Some(diagram.problem(
        "vector",
        question,
        &why,
        Blank::new(diagram.end(), format!("vector {name}"), form),
    ))
}

fn concurrent(dice: &mut Dice, level: u8) -> Option<Problem> {
    let diagram = Diagram::of_level(level, dice)?;
    let event = dice.below(diagram.events.len());
    let others = (0..diagram.processes).filter(|it| *it != diagram.events[event].process);
    let others = Vec::from_iter(others.flat_map(|process| diagram.line(process)));
    let is_ordered = |it: &&usize| diagram.is_before(**it, event) || diagram.is_before(event, **it);
    if !(1..others.len()).contains(&others.iter().filter(is_ordered).count()) {
        return None;
    }
    let name = diagram.name(event);
    let trial = |other: &usize| {
        let own = diagram.name(*other);
        let story = match (diagram.is_before(*other, event), diagram.is_before(event, *other)) {
            (true, _) => format!("A path leads from {own} to {name}."),
            (_, true) => format!("A path leads from {name} to {own}."),
            _ => format!("No path leads from {own} to {name}, or back."),
        };
        Trial { lines: String::new(), story }
    };
    let question =
        format!("Tap every event that is concurrent with [event {name}](see: \"{name}\").");
    let apart = Vec::from_iter(others.iter().filter(|it| !is_ordered(it)).copied());
    let why = format!(
        "An event is {} if each of their two vectors is greater than the other in some entry.",
        mark(&format!("concurrent with {name}"), &diagram.names(&apart))
    );
    let form = Form::Some(diagram.names(&others).into_iter().map(Item::plain).collect());
    let blank = Blank::new(diagram.end(), format!("concurrent {name}"), form);
    let proof = Proof { from: 0, trials: others.iter().map(trial).collect() };
    Some(Problem { proof, ..diagram.problem("vector", question, &why, blank) })
}

fn cut(dice: &mut Dice, level: u8) -> Option<Problem> {
    let diagram = Diagram::of_level(level, dice)?;
    let lines = Vec::from_iter((0..diagram.processes).map(|process| diagram.line(process)));
    let last = Vec::from_iter(lines.iter().map(|line| line[dice.below(line.len())]));
    let is_inside = |event: usize| event <= last[diagram.events[event].process];
    let messages = diagram.events.iter().enumerate().filter_map(|(to, it)| Some((it.sender?, to)));
    let mut crossing = messages.filter(|(from, to)| is_inside(*from) != is_inside(*to));
    let first = crossing.clone().next()?;
    let (from, to) = crossing.find(|(_, to)| is_inside(*to)).unwrap_or(first);
    let (sent, received) = (diagram.name(from), diagram.name(to));
    let why = match is_inside(to) {
        true => format!(
            "The cut contains the receive event [{received}](see: \"{received}\"), but not its send \
             event {sent}. A consistent cut has no effect without its cause."
        ),
        false => format!(
            "Every message that is received in the cut is also sent in it. The message from \
             [{sent}](see: \"{sent}\") to {received} is in flight, which is allowed."
        ),
    };
    let names = diagram.names(&last);
    let question =
        format!("A cut ends just after the events {}. Is it consistent?", listed(&names));
    let form = Form::One(vec![Item::new("Yes", "consistent"), Item::new("No", "inconsistent")]);
    let blank = Blank::new(diagram.end(), format!("cut {}", names.join(" ")), form);
    let mut problem = diagram.problem("vector", question, &why, blank);
    problem.scenario.extend((1..).zip(names).map(|(node, it)| format!("given n{node} cut {it}\n")));
    Some(problem)
}
