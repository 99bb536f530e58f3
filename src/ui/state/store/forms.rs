//! Forms for exact values. A form is a line of the scenario with fields, or the head of its text.
//! The scenario parser checks the values, so a form allows the same values as the text, and shows
//! the parser's errors at the fields.

use std::rc::Rc;

use super::{Command, Store};
use crate::protocols::{self, Entry};
use crate::scenario::action::{Known, parse_action};
use crate::scenario::units::{
    DELAY_FORM, SHARE_FORM, TIME_FORM, show_delay, show_share, show_signed,
};
use crate::scenario::{Document, LANES, parse};
use crate::sim::action::Direction;
use crate::sim::command::example;
use crate::sim::info::ParamKind;
use crate::sim::session::{Setup, Weather};
use crate::ui::hooks::browser;
use crate::ui::state::form::{Blank, Gap, Kind, Subject, Wish};
use crate::ui::state::panes::Dialog;
use crate::ui::state::scene::{LinkPair, Scene};
use crate::ui::state::source::{self, Broken, Opened};
use crate::view::{NodeId, Span};

const UNCHANGED: &str = "Nothing has changed yet.";
const ON: &str = "on";
const OFF: &str = "off";
const DELAYS: &[&str] = &["10ms", "5ms..20ms", "150ms..250ms", "5ms+exp(30ms)"];
const SHARES: &[&str] = &["0%", "5%", "50%", "100%"];
const ORDERS: [&str; 2] = ["any", "fifo"];
const SPANS: &[&str] = &["50ms", "200ms", "1s"];
const OFFSETS: &[&str] = &["-100ms", "0s", "+20ms", "+1s"];
const DRIFTS: &[&str] = &["-10%", "+0ppm", "+200ppm", "+10%"];

/// A list of fields.
#[derive(Default)]
struct Gaps(Vec<Gap>);

impl Gaps {
    /// Adds a field: its word in the text, its name, its value and its meaning.
    #[inline(never)]
    fn add(&mut self, name: &'static str, label: &str, value: String, doc: &str, kind: Kind) {
        let value: Rc<str> = value.into();
        self.0.push(Gap {
            group: "",
            label: label.to_string(),
            doc: doc.to_string(),
            kind,
            was: value.clone(),
            value,
            fault: None,
            line: Rc::default(),
            name,
        });
    }

    /// Sets the heading and the line in the text for all fields that have none.
    #[inline(never)]
    fn group(&mut self, group: &'static str, line: &str) {
        let line: Rc<str> = line.into();
        for gap in &mut self.0 {
            if gap.group.is_empty() {
                (gap.group, gap.line) = (group, line.clone());
            }
        }
    }
}

/// Changes or executes a form. Returns a message for the live region.
pub fn perform(store: &Store, wish: Wish) -> Option<String> {
    match wish {
        Wish::Open(subject) => {
            let blank = open(store, subject);
            store.shell(|shell| shell.blank = blank.map(Rc::new));
            store.send(Command::Dialog(Some(Dialog::Form)));
            browser::later(0.0, || browser::focus("gap-0"));
            return None;
        }
        Wish::Fill(at, value) => fill(store, at, value),
        Wish::Reseed(at) => {
            let seed = (js_sys::Math::random() * 1e9) as u64;
            fill(store, at, seed.to_string().into());
        }
        Wish::Submit => return submit(store),
    }
    None
}

fn fill(store: &Store, at: usize, value: Rc<str>) {
    let Some(mut blank) = store.shell(|shell| shell.blank.as_deref().cloned()) else { return };
    let Some(gap) = blank.gaps.get_mut(at) else { return };
    gap.value = value;
    let _ = read(store, &mut blank);
    // The user is still editing the form.
    blank.faults.retain(|fault| fault != UNCHANGED);
    store.shell(|shell| shell.blank = Some(Rc::new(blank)));
}

#[inline(never)]
fn submit(store: &Store) -> Option<String> {
    let mut blank = store.shell(|shell| shell.blank.as_deref().cloned())?;
    let Some(done) = read(store, &mut blank) else {
        let said = blank.gaps.iter().find_map(|gap| gap.fault.clone());
        let said = said.or_else(|| blank.faults.first().cloned());
        store.shell(|shell| shell.blank = Some(Rc::new(blank)));
        return said;
    };
    store.send(Command::Dialog(None));
    store.send(done);
    None
}

/// Converts the form to a command, or records the errors at their fields.
fn read(store: &Store, blank: &mut Blank) -> Option<Command> {
    blank.faults.clear();
    let mut spaced = false;
    for gap in &mut blank.gaps {
        gap.fault = None;
        let alone = matches!(blank.subject, Subject::Sides);
        if !alone && gap.value.trim().contains(char::is_whitespace) {
            gap.fault = Some("a value must not contain spaces".to_string());
            spaced = true;
        }
    }
    match blank.subject {
        _ if spaced => None,
        Subject::Run => read_head(store, blank),
        _ => read_line(store, blank),
    }
}

#[inline(never)]
fn read_line(store: &Store, blank: &mut Blank) -> Option<Command> {
    let known = known(store);
    let mut text = blank.words.clone();
    let mut spans = Vec::new();
    for gap in &blank.gaps {
        let from = text.chars().count() as u32 + 2;
        if gap.name.is_empty() {
            text.push_str(&format!(" {}", gap.value.trim()));
        } else if gap.changed() && !gap.value.trim().is_empty() {
            text.push_str(&format!(" {}={}", gap.name, gap.value.trim()));
        }
        spans.push((from, text.chars().count() as u32 + 1));
    }
    let refused = match parse_action(&text, known) {
        Ok(action) => match store.ask(|player| player.session().check_action(&action)) {
            Ok(()) => return Some(Command::Act(action)),
            Err(why) => (0, why),
        },
        Err(fault) => (fault.column, fault.text()),
    };
    let (column, why) = refused;
    let at = spans.iter().position(|(from, to)| from < to && (*from..=*to).contains(&column));
    // With a single field, the error must be there.
    let at = at.or((blank.gaps.len() == 1).then_some(0));
    match at {
        Some(at) => blank.gaps[at].fault = Some(why),
        None if !blank.gaps.iter().any(Gap::changed) => {
            blank.faults.push(UNCHANGED.to_string());
        }
        None => blank.faults.push(why),
    }
    None
}

#[inline(never)]
fn read_head(store: &Store, blank: &mut Blank) -> Option<Command> {
    let text = store.ask(|player| player.text());
    let mut document = Document::parse(&text);
    if blank.gaps.iter().any(|gap| gap.changed() && gap.line.ends_with(" flaw")) {
        document = document.with_flaws_apart();
    }
    // If the second protocol changes or is removed, the changes to the old one's settings are dropped.
    let other = blank.gaps.iter().find(|gap| gap.changed() && &*gap.line == "beside");
    let left = |gap: &&Gap| {
        let settings = gap.line.starts_with("beside ") || gap.line.starts_with(LANES[1]);
        gap.changed() && !(other.is_some() && settings)
    };
    let mut changed: Vec<&Gap> = blank.gaps.iter().filter(left).collect();
    if let Some(other) = other {
        document = document.with_flaws_apart().without_second();
        // Lines about only the first run are valid as long as there are two, so this change comes last.
        changed.retain(|gap| !std::ptr::eq(*gap, other));
        changed.push(other);
    }
    for gap in changed {
        let off = matches!(&*gap.value, "" | OFF) && gap.kind == Kind::Check;
        let value = Some(gap.value.trim()).filter(|value| !value.is_empty() && !off);
        document = document.with_head(gap.place(), value);
    }
    let new = document.to_string();
    let parsed = parse(&new);
    if parsed.scenario.is_some() && new == text {
        blank.faults.push(UNCHANGED.to_string());
        return None;
    }
    if parsed.scenario.is_some() {
        return Some(Command::Rerun(new));
    }
    for fault in &parsed.diagnostics {
        let own = blank.gaps.iter_mut().find(|gap| {
            let span = document.find_head(gap.place());
            span.is_some_and(|span| span.covers(fault.line, fault.column))
        });
        match own {
            Some(gap) if gap.fault.is_none() => gap.fault = Some(fault.text()),
            Some(_) => {}
            None => {
                let line = document.lines().get(fault.line as usize - 1);
                let line = line.map_or("", |line| line.trim());
                blank.faults.push(format!("line {}, {line}: {}", fault.line, fault.text()));
            }
        }
    }
    None
}

fn known(store: &Store) -> Known {
    let (id, names) = store.ask(|player| (player.session().info().id, player.session().names()));
    let entry = protocols::find(id).unwrap_or(&protocols::CATALOG[0]);
    Known { entry, names }
}

/// Creates the form for a subject, with the current values.
#[inline(never)]
fn open(store: &Store, subject: Subject) -> Option<Blank> {
    let scene = store.model().scene;
    let name = |node| scene.name(node);
    let mut gaps = Gaps::default();
    let (title, doc, words) = match subject {
        Subject::Pause(node) => {
            gaps.add("", "for", "300ms".to_string(), TIME_FORM, Kind::Text(SPANS));
            let doc = "The node stops for this time, as in a garbage collection. Timers and messages wait.";
            (format!("Pause {} for", name(node)), doc, format!("pause {} for", name(node)))
        }
        Subject::Clock(node) => {
            let shot = scene.node(node)?;
            let doc = "The difference from true time, such as `-20ms` or `+1s`.";
            gaps.add("offset", "offset", show_signed(shot.offset_us), doc, Kind::Text(OFFSETS));
            let doc = "How much too fast the clock and its timers run, such as `+200ppm` or `-0.1%`: \
                       at most 50%.";
            let drift = format!("{:+}ppm", shot.drift_ppm);
            gaps.add("drift", "drift", drift, doc, Kind::Text(DRIFTS));
            let doc = "The time that the node reads from its clock, and the speed of its timers.";
            (format!("Clock of {}", name(node)), doc, format!("clock {}", name(node)))
        }
        Subject::Ask(client, op) => {
            let op = scene.service.ops.get(op)?;
            for arg in op.args {
                let value = if gaps.0.is_empty() { "x" } else { "1" };
                gaps.add("", arg, value.to_string(), "", Kind::Text(&[]));
            }
            let words = format!("{} {}", name(client), op.name);
            (format!("{} asks: {}", name(client), op.name), op.doc, words)
        }
        Subject::Tell(node, command) => {
            let command = scene.info.commands.get(command)?;
            for arg in command.args {
                let value = example(arg.kind, scene.names, node);
                gaps.add("", arg.name, value, "", Kind::Text(&[]));
            }
            let words = format!("{} {}", name(node), command.id);
            (format!("{}: {}", name(node), command.id), command.doc, words)
        }
        Subject::Link(a, b, way) => {
            let both = way == Direction::BothWays;
            let (arrow, shown) = if both { ("<>", "↔") } else { (">", "→") };
            link_weather(&mut gaps, scene.link(a, b)?, a, way);
            let doc = "How the link treats messages from now on.";
            let title = format!("Link {} {shown} {}", name(a), name(b));
            (title, doc, format!("link {} {arrow} {}", name(a), name(b)))
        }
        Subject::Network => {
            weather(&mut gaps, &[]);
            let doc = "How all links treat messages from now on.";
            ("Every link".to_string(), doc, "network".to_string())
        }
        Subject::Delay(message) => {
            let text = message.text(scene.names);
            gaps.add("", "by", "50ms".to_string(), TIME_FORM, Kind::Text(SPANS));
            (
                format!("Delay {text}"),
                "The message takes longer, by this time.",
                format!("delay {text}"),
            )
        }
        Subject::Sides => {
            let doc = "The nodes of each side, with a bar between sides: `n1 n2 | n3 n4 n5`.";
            gaps.add("", "sides", halves(&scene), doc, Kind::Text(&[]));
            let doc = "Messages reach only nodes on the same side until the network heals. Nodes on no side \
                       reach all others.";
            ("Partition".to_string(), doc, "partition".to_string())
        }
        Subject::Run => {
            let mut lanes = store.ask(|player| {
                let session = player.session();
                let mine = (session.info().id, session.setup().clone());
                let other = session.beside().map(|run| (run.info().id, run.setup().clone()));
                [Some(mine), other]
            });
            if scene.lane == 1 {
                lanes.reverse();
            }
            let lanes = lanes.into_iter().flatten();
            let lanes = lanes.filter_map(|(id, setup)| Some((protocols::find(id)?, setup)));
            head(&mut gaps, &lanes.collect::<Vec<_>>());
            let doc = "The settings of the run. After a change, the run starts again from the beginning. \
                       Your actions are repeated, and you return to this \
                       moment.";
            ("The run".to_string(), doc, String::new())
        }
    };
    Some(Blank { title, doc, gaps: gaps.0, faults: Vec::new(), words, subject })
}

/// Divides the servers into two halves.
fn halves(scene: &Scene) -> String {
    let half = scene.names.servers / 2;
    let mut text = String::new();
    for node in scene.names.servers() {
        text.push_str(if node.0 == half { " | " } else { " " });
        text.push_str(&scene.name(node));
    }
    text.trim().to_string()
}

fn link_weather(gaps: &mut Gaps, link: &LinkPair, from: NodeId, way: Direction) {
    let (there, back) = match from == link.a {
        true => (link.there.weather, link.back.weather),
        false => (link.back.weather, link.there.weather),
    };
    match way {
        Direction::OneWay => weather(gaps, &[there]),
        Direction::BothWays => weather(gaps, &[there, back]),
    }
}

/// Adds the four settings of links. If several links differ, a setting has no initial value.
fn weather(gaps: &mut Gaps, now: &[Weather]) {
    let shared = |show: fn(&Weather) -> String| {
        let first = now.first().map(show).unwrap_or_default();
        if now.iter().all(|other| show(other) == first) { first } else { String::new() }
    };
    let loss = shared(|w| show_share(w.loss_ppm));
    let doubled = shared(|w| show_share(w.duplicate_ppm));
    gaps.add("delay", "delay", shared(|w| show_delay(w.delay)), DELAY_FORM, Kind::Text(DELAYS));
    gaps.add("loss", "loss", loss, SHARE_FORM, Kind::Text(SHARES));
    gaps.add("duplicate", "duplicates", doubled, SHARE_FORM, Kind::Text(SHARES));
    let order = shared(|w| ORDERS[usize::from(w.fifo)].to_string());
    let doc = "`fifo`: messages arrive in the order in which they were sent.";
    gaps.add("order", "order", order, doc, Kind::Choice(order_words(now.is_empty())));
}

fn order_words(open: bool) -> Vec<&'static str> {
    if open { vec!["", "any", "fifo"] } else { ORDERS.to_vec() }
}

fn switch() -> Kind {
    Kind::Choice(vec![ON, OFF])
}

fn word(on: bool) -> String {
    if on { ON } else { OFF }.to_string()
}

/// Adds all settings in the head of the text.
#[inline(never)]
fn head(gaps: &mut Gaps, lanes: &[(&'static Entry, Setup)]) {
    let Some(((entry, setup), beside)) = lanes.split_first() else { return };
    let (info, params) = (entry.info, &setup.params);
    let counts =
        [("nodes", info.servers, params.servers), ("clients", info.clients, params.clients)];
    for (name, count, now) in counts {
        if count.max > 0 {
            let doc = format!("From {} to {}.", count.min, count.max);
            gaps.add(name, name, now.to_string(), &doc, Kind::Text(&[]));
        }
    }
    settings(gaps, entry, setup);
    gaps.group("Cluster", info.id);
    let others = protocols::CATALOG.iter().filter(|other| other.service.id == entry.service.id);
    let mut others: Vec<&str> = others.map(|other| other.info.id).collect();
    others.insert(0, "");
    let now = beside.first().map_or("", |(entry, _)| entry.info.id).to_string();
    let doc = "Runs another protocol of the same service beside this one, with the same nodes, clients \
               and faults.";
    gaps.add("", "protocol", now, doc, Kind::Choice(others));
    gaps.group("Beside", "beside");
    for (entry, setup) in beside {
        settings(gaps, entry, setup);
        gaps.group(entry.info.title, &format!("beside {}", entry.info.id));
    }
    gaps.add(
        "",
        "seed",
        setup.seed.to_string(),
        "Another seed gives other random delays and timeouts.",
        Kind::Seed,
    );
    gaps.group("Chance", "seed");
    weather(gaps, &[setup.network]);
    gaps.group("Network", "network");
    if params.clients > 0 {
        client_rules(gaps, setup);
    }
    let groups = match beside {
        [] => [("Flaws", "flaw"); 2],
        _ => [("Flaws of the first", "first flaw"), ("Flaws of the second", "second flaw")],
    };
    for ((entry, setup), (group, line)) in lanes.iter().zip(groups) {
        for (flaw, on) in entry.info.flaws.iter().zip(&setup.params.flaws) {
            let doc = format!("{} ({})", flaw.doc, flaw.source);
            gaps.add(flaw.id, flaw.id, word(*on), &doc, Kind::Check);
        }
        gaps.group(group, line);
    }
}

/// Adds the parameters of a protocol.
fn settings(gaps: &mut Gaps, entry: &'static Entry, setup: &Setup) {
    for (param, value) in entry.info.params.iter().zip(&setup.params.values) {
        let bounds = match param.kind {
            ParamKind::Count { min, max, .. } => format!("From {min} to {max}."),
            ParamKind::Duration { min, max, .. } | ParamKind::Range { min, max, .. } => {
                format!("From {} to {}.", Span(min), Span(max))
            }
            _ => String::new(),
        };
        let kind = match param.kind {
            ParamKind::Flag { .. } => switch(),
            ParamKind::Choice { words } => Kind::Choice(words.to_vec()),
            _ => Kind::Text(&[]),
        };
        let doc = format!("{} {bounds}", param.doc);
        gaps.add(param.name, param.name, value.to_string(), &doc, kind);
    }
}

fn client_rules(gaps: &mut Gaps, setup: &Setup) {
    let rules = &setup.clients;
    let lengths = [
        (
            "timeout",
            rules.timeout,
            "How long a client waits for an answer before it asks the next server.",
        ),
        (
            "backoff",
            rules.backoff,
            "How long a client waits if no server can answer at the moment.",
        ),
    ];
    for (name, length, doc) in lengths {
        gaps.add(name, name, Span(length).to_string(), doc, Kind::Text(&[]));
    }
    let switches = [
        ("retry", rules.retry, "Whether a client sends a request again if it gets no answer."),
        (
            "key",
            rules.key,
            "Whether a retry has the same serial number, so that servers recognize it.",
        ),
    ];
    for (name, on, doc) in switches {
        gaps.add(name, name, word(on), doc, switch());
    }
    gaps.group("Clients", "clients");
}

/// Opens a changed text at the current moment.
pub fn rerun(store: &Store, text: &str) -> Result<Opened, Broken> {
    let at = store.ask(|player| player.position());
    source::open_text(text).map(|opened| Opened { at, ..opened })
}
