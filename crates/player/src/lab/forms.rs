//! Forms for exact values. A form is a line of the scenario with fields, or the head of its text.
//! The scenario parser checks the values, so a form allows the same values as the text, and shows
//! the parser's errors at the fields.

use std::rc::Rc;

use xxhash_rust::xxh64::xxh64;

use super::Lab;
use crate::choices::requests;
use crate::command::Command;
use crate::effect::Effect;
use crate::form::{FormCommand, FormField, FormState, Kind, Subject};
use crate::panes::Dialog;
use crate::scene::{LinkPair, Scene};
use interleave_catalog::{self as catalog, Entry};
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::{Part, part};
use interleave_model::spec::{self, Shortcut};
use interleave_model::types::{NodeId, Span};
use interleave_scenario::action::parse_action_in;
use interleave_scenario::regions::without_captions;
use interleave_scenario::units::{
    DELAY_FORM, SHARE_FORM, TIME_FORM, show_delay, show_share, show_signed,
};
use interleave_scenario::{Document, FullScenario, LANES, parse_full};
use interleave_sim::action::Direction;
use interleave_sim::command::example;
use interleave_sim::info::ParamKind;
use interleave_sim::load::MAX_RATE;
use interleave_sim::session::{LinkConditions, Setup};

const UNCHANGED: &str = "Nothing has changed yet.";
/// A random seed is less than this.
const SEEDS: u64 = 1_000_000_000;
const ON: &str = "on";
const OFF: &str = "off";
const DELAYS: &[&str] = &["10ms", "5ms..20ms", "150ms..250ms", "5ms+exp(30ms)"];
const SHARES: &[&str] = &["0%", "5%", "50%", "100%"];
const ORDERS: [&str; 2] = ["any", "fifo"];
const SPANS: &[&str] = &["50ms", "200ms", "1s"];
const PHASES: &[&str] = &["1s", "3s", "10s"];
const OFFSETS: &[&str] = &["-100ms", "0s", "+20ms", "+1s"];
const DRIFTS: &[&str] = &["-10%", "+0ppm", "+200ppm", "+10%"];

/// A list of fields.
#[derive(Default)]
struct FormFields(Vec<FormField>);

impl FormFields {
    /// Adds a field: its word in the text, its name, its value and its meaning.
    #[inline(never)]
    fn add(&mut self, name: &'static str, label: &str, value: String, doc: &str, kind: Kind) {
        let value: Rc<str> = value.into();
        self.0.push(FormField {
            group: "",
            label: label.to_string(),
            doc: doc.to_string(),
            kind,
            was: value.clone(),
            value,
            error: None,
            line: Rc::default(),
            name,
        });
    }

    /// Sets the heading and the line in the text for all fields that have none.
    #[inline(never)]
    fn group(&mut self, group: &'static str, line: &str) {
        let line: Rc<str> = line.into();
        for field in &mut self.0 {
            if field.group.is_empty() {
                (field.group, field.line) = (group, line.clone());
            }
        }
    }
}

/// This is in the file of the dialog that shows a form. The page loads it before it sends a command
/// that needs it.
#[cfg(target_arch = "wasm32")]
pub static FORMS: Part<Execute> = part!(panels as forms, Execute, execute);

#[cfg(target_arch = "wasm32")]
type Execute = fn(&mut Lab, FormCommand) -> Option<String>;

/// Changes or executes a form. Returns a message for the live region.
pub(super) fn perform(lab: &mut Lab, change: FormCommand) -> Option<String> {
    #[cfg(target_arch = "wasm32")]
    let execute = FORMS.get()?;
    execute(lab, change)
}

fn execute(lab: &mut Lab, change: FormCommand) -> Option<String> {
    match change {
        FormCommand::Open(subject) => {
            lab.shell.form = open(lab, subject).map(Rc::new);
            restore_unsent(lab);
            lab.show_dialog(Some(Dialog::Form));
            lab.effects.push(Effect::Focus("gap-0"));
        }
        FormCommand::Fill(at, value) => fill(lab, at, value),
        FormCommand::Reseed(at) => {
            // The time of the user's click is random enough.
            let old = &lab.shell.form.as_ref()?.fields.get(at)?.value;
            let seed = xxh64(old.as_bytes(), lab.player.slice().begun_at().to_bits()) % SEEDS;
            fill(lab, at, seed.to_string().into());
        }
        FormCommand::Validate => validate(lab, lab.shell.form.as_deref().cloned()?),
        FormCommand::Cancel => close(lab),
        FormCommand::Submit => return submit(lab),
    }
    None
}

fn fill(lab: &mut Lab, at: usize, value: Rc<str>) {
    let Some(mut form) = lab.shell.form.as_deref().cloned() else { return };
    let Some(field) = form.fields.get_mut(at) else { return };
    field.value = value;
    let field = &form.fields[at];
    lab.keep_unsent(form.unsent_name(field), field.changed().then(|| field.value.clone()));
    validate(lab, form);
}

/// Fills in the values that the user has left in the form.
fn restore_unsent(lab: &mut Lab) {
    let Some(form) = lab.shell.form.clone() else { return };
    for (at, field) in form.fields.iter().enumerate() {
        if let Some(value) = lab.shell.unsent.get(&form.unsent_name(field)) {
            fill(lab, at, value);
        }
    }
}

/// Closes the form, and forgets its values.
fn close(lab: &mut Lab) {
    if let Some(form) = lab.shell.form.clone() {
        form.fields.iter().for_each(|field| lab.shell.unsent.set(form.unsent_name(field), None));
        lab.effects.push(Effect::Save);
    }
    lab.show_dialog(None);
}

/// Shows the form with its errors.
fn validate(lab: &mut Lab, mut form: FormState) {
    let _ = read(lab, &mut form);
    // The user is still editing the form.
    form.errors.retain(|error| error != UNCHANGED);
    lab.shell.form = Some(Rc::new(form));
}

#[inline(never)]
fn submit(lab: &mut Lab) -> Option<String> {
    let mut form = lab.shell.form.as_deref().cloned()?;
    let Some(done) = read(lab, &mut form) else {
        let message = form.fields.iter().find_map(|field| field.error.clone());
        let message = message.or_else(|| form.errors.first().cloned());
        lab.shell.form = Some(Rc::new(form));
        return message;
    };
    close(lab);
    lab.effects.push(Effect::Send(done));
    None
}

/// Converts the form to a command, or records the errors at their fields.
fn read(lab: &mut Lab, form: &mut FormState) -> Option<Command> {
    form.errors.clear();
    let mut spaced = false;
    for field in &mut form.fields {
        field.error = None;
        let alone = matches!(form.subject, Subject::Sides);
        if !alone && field.value.trim().contains(char::is_whitespace) {
            field.error = Some("a value must not contain spaces".to_string());
            spaced = true;
        }
    }
    match form.subject {
        _ if spaced => None,
        Subject::Run => read_head(lab, form),
        _ => read_line(lab, form),
    }
}

#[inline(never)]
fn read_line(lab: &Lab, form: &mut FormState) -> Option<Command> {
    let context = lab.action_context()?;
    let mut text = form.words.clone();
    let mut spans = Vec::new();
    for field in &form.fields {
        let from = text.chars().count() as u32 + 2;
        if field.name.is_empty() {
            text.push_str(&format!(" {}", field.value.trim()));
        } else if field.changed() && !field.value.trim().is_empty() {
            text.push_str(&format!(" {}={}", field.name, field.value.trim()));
        }
        spans.push((from, text.chars().count() as u32 + 1));
    }
    let refused = match parse_action_in(&text, context, lab.player.session().setup()) {
        Ok(action) => match lab.player.session().check_action(&action) {
            Ok(()) => return Some(Command::Act(action)),
            Err(why) => (0, why),
        },
        Err(error) => (error.column, error.text()),
    };
    let (column, why) = refused;
    let at = spans.iter().position(|(from, to)| from < to && (*from..=*to).contains(&column));
    // With a single field, the error must be there.
    let at = at.or((form.fields.len() == 1).then_some(0));
    match at {
        Some(at) => form.fields[at].error = Some(why),
        None if !form.fields.iter().any(FormField::changed) => {
            form.errors.push(UNCHANGED.to_string());
        }
        None => form.errors.push(why),
    }
    None
}

/// Returns true if the author's captions still fit: the first run is the same, and the text expects
/// nothing special of a second one.
fn keeps_story(old: &FullScenario, new: &FullScenario) -> bool {
    old.setup == new.setup && old.lanes().all(|lane| lane.expects == old.expects)
}

#[inline(never)]
fn read_head(lab: &mut Lab, form: &mut FormState) -> Option<Command> {
    let text = lab.player.text();
    let mut document = Document::parse(&text);
    if form.fields.iter().any(|field| field.changed() && field.line.ends_with(" flaw")) {
        document = document.with_flaws_apart();
    }
    // If the second protocol changes or is removed, the changes to the old one's settings are dropped.
    let other = form.fields.iter().find(|field| field.changed() && &*field.line == "beside");
    let left = |field: &&FormField| {
        let settings = field.line.starts_with("beside ") || field.line.starts_with(LANES[1]);
        field.changed() && !(other.is_some() && settings)
    };
    let mut changed: Vec<&FormField> = form.fields.iter().filter(left).collect();
    if let Some(other) = other {
        document = document.with_flaws_apart().without_second();
        // Lines about only the first run are valid as long as there are two, so this change comes last.
        changed.retain(|field| !std::ptr::eq(*field, other));
        changed.push(other);
    }
    for field in changed {
        let off = matches!(&*field.value, "" | OFF) && field.kind == Kind::Check;
        let value = Some(field.value.trim()).filter(|value| !value.is_empty() && !off);
        document = document.with_head(field.place(), value);
    }
    let new = document.to_string();
    lab.effects.push(Effect::SendLoaded(new.as_str().into(), Command::Form(FormCommand::Validate)));
    let parsed = parse_full(&new);
    if parsed.is_ok() && new == text {
        form.errors.push(UNCHANGED.to_string());
        return None;
    }
    let errors = match parsed {
        Ok(parsed) if parse_full(&text).is_ok_and(|old| keeps_story(&old, &parsed)) => {
            return Some(Command::Rerun(new));
        }
        Ok(new) => return Some(Command::Rerun(without_captions(&document, new.until).to_string())),
        Err(errors) => errors,
    };
    for error in &errors {
        let own = form.fields.iter_mut().find(|field| {
            let span = document.find_head(field.place());
            span.is_some_and(|span| span.covers(error.line, error.column))
        });
        match own {
            Some(field) if field.error.is_none() => field.error = Some(error.text()),
            Some(_) => {}
            None => {
                let line = document.lines().get(error.line as usize - 1);
                let line = line.map_or("", |line| line.trim());
                form.errors.push(format!("line {}, {line}: {}", error.line, error.text()));
            }
        }
    }
    None
}

/// Creates the form for a subject, with the current values.
#[inline(never)]
fn open(lab: &Lab, subject: Subject) -> Option<FormState> {
    let scene = &*lab.scene;
    let session = lab.player.session();
    let name = |node| scene.name(node);
    let mut fields = FormFields::default();
    let (title, doc, words) = match subject {
        Subject::Pause(node) => {
            fields.add("", "for", "300ms".to_string(), TIME_FORM, Kind::Text(SPANS));
            let doc = "The node stops for this time, as in a garbage collection. Timers and messages wait.";
            (format!("Pause {} for", name(node)), doc, format!("pause {} for", name(node)))
        }
        Subject::Clock(node) => {
            let snapshot = scene.node(node)?;
            let doc = "The difference from true time, such as `-20ms` or `+1s`.";
            fields.add(
                "offset",
                "offset",
                show_signed(snapshot.offset_us),
                doc,
                Kind::Text(OFFSETS),
            );
            let doc = "The drift of the clock and its timers, such as `+200ppm` or `-0.1%`: \
                       at most 50%.";
            let drift = format!("{:+}ppm", snapshot.drift_ppm);
            fields.add("drift", "drift", drift, doc, Kind::Text(DRIFTS));
            let doc = "The time that the node reads from its clock, and the speed of its timers.";
            (format!("Clock of {}", name(node)), doc, format!("clock {}", name(node)))
        }
        Subject::Request(client, op) => {
            let op = scene.service.ops.get(op)?;
            let example = arguments(requests(scene, session), op.name);
            for (place, arg) in op.args.iter().enumerate() {
                let value = example.get(place).cloned().unwrap_or_default();
                fields.add("", arg, value, "", Kind::Text(&[]));
            }
            let words = format!("{} {}", name(client), op.name);
            (format!("{}: {}", name(client), op.title()), op.doc, words)
        }
        Subject::Command(node, command) => {
            let command = scene.info.commands.get(command)?;
            let known = arguments(session.commands(node), command.id);
            for (place, arg) in command.args.iter().enumerate() {
                let value = known.get(place).cloned();
                let value = value.unwrap_or_else(|| example(arg.kind, scene.names, node));
                fields.add("", arg.name, value, "", Kind::Text(&[]));
            }
            let words = format!("{} {}", name(node), command.id);
            (format!("{}: {}", name(node), spec::title(command.id)), command.doc, words)
        }
        Subject::Link(a, b, way) => {
            let both = way == Direction::BothWays;
            let (arrow, shown) = if both { ("<>", "↔") } else { (">", "→") };
            link_conditions(&mut fields, scene.link(a, b)?, a, way);
            let doc = "How the link treats messages from now on.";
            let title = format!("Link {} {shown} {}", name(a), name(b));
            (title, doc, format!("link {} {arrow} {}", name(a), name(b)))
        }
        Subject::Network => {
            conditions(&mut fields, &[]);
            let doc = match scene.regions.is_empty() {
                true => "How all links treat messages from now on.",
                false => {
                    "How all links treat messages from now on. The delay is that within a region."
                }
            };
            ("Every link".to_string(), doc, "network".to_string())
        }
        Subject::Load => {
            let rate = format!("{}/s", (2 * scene.rate).clamp(10, MAX_RATE));
            fields.add("", "rate", rate, "Requests a second, or `off`.", Kind::Text(&[]));
            let doc = "A ramp: the time in which the rate gets there. Empty for a jump.";
            fields.add("over", "over", String::new(), doc, Kind::Text(PHASES));
            let doc = "A spike: how long the rate stays before it returns. Empty for no return.";
            fields.add("for", "for", String::new(), doc, Kind::Text(PHASES));
            let doc = "How many requests users send from now on.";
            ("Ramp or spike".to_string(), doc, "load".to_string())
        }
        Subject::Delay(message) => {
            let text = scene.cast.message(message);
            fields.add("", "by", "50ms".to_string(), TIME_FORM, Kind::Text(SPANS));
            (
                format!("Delay a message of {}", name(message.from)),
                "Adds this delay to the message.",
                format!("delay {text}"),
            )
        }
        Subject::Sides => {
            let doc = "The nodes of each side, with a bar between sides: `n1 n2 | n3 n4 n5`.";
            fields.add("", "sides", halves(scene), doc, Kind::Text(&[]));
            let doc = "Messages reach only nodes on the same side until the network heals. Nodes on no side \
                       reach all others.";
            ("Partition".to_string(), doc, "partition".to_string())
        }
        Subject::Run => {
            let mine = (session.info().id, session.setup().clone());
            let other = session.beside().map(|run| (run.info().id, run.setup().clone()));
            let mut lanes = [Some(mine), other];
            if scene.lane == 1 {
                lanes.reverse();
            }
            let lanes = lanes.into_iter().flatten();
            let lanes = lanes.filter_map(|(id, setup)| Some((catalog::find(id)?, setup)));
            head(&mut fields, &lanes.collect::<Vec<_>>());
            let doc = "The settings of the run. After a change, the run starts again from the beginning. \
                       Your actions are repeated, and you return to this \
                       moment.";
            ("The run".to_string(), doc, String::new())
        }
    };
    let title = scene.cast.retell(&title);
    Some(FormState { title, doc, fields: fields.0, errors: Vec::new(), words, subject })
}

/// The arguments of the first shortcut for an operation or a command.
fn arguments(shortcuts: Vec<Shortcut>, name: &str) -> Vec<String> {
    let found = shortcuts.into_iter().find(|it| it.words.first().is_some_and(|word| word == name));
    found.map_or_else(Vec::new, |mut shortcut| shortcut.words.split_off(1))
}

/// Divides the servers into two halves, or the only server from the clients.
fn halves(scene: &Scene) -> String {
    let half = (scene.names.servers / 2).max(1);
    let mut text = String::new();
    for node in
        scene.names.all().filter(|it| scene.names.servers == 1 || !scene.names.is_client(*it))
    {
        text.push_str(if node.0 == half { " | " } else { " " });
        text.push_str(&scene.name(node));
    }
    text.trim().to_string()
}

fn link_conditions(fields: &mut FormFields, link: &LinkPair, from: NodeId, way: Direction) {
    let (there, back) = match from == link.a {
        true => (link.there.conditions, link.back.conditions),
        false => (link.back.conditions, link.there.conditions),
    };
    match way {
        Direction::OneWay => conditions(fields, &[there]),
        Direction::BothWays => conditions(fields, &[there, back]),
    }
}

/// Adds the four settings of links. If several links differ, a setting has no initial value.
fn conditions(fields: &mut FormFields, now: &[LinkConditions]) {
    let shared = |show: fn(&LinkConditions) -> String| {
        let first = now.first().map(show).unwrap_or_default();
        if now.iter().all(|other| show(other) == first) { first } else { String::new() }
    };
    let loss = shared(|w| show_share(w.loss_ppm));
    let doubled = shared(|w| show_share(w.duplicate_ppm));
    fields.add("delay", "delay", shared(|w| show_delay(w.delay)), DELAY_FORM, Kind::Text(DELAYS));
    fields.add("loss", "loss", loss, SHARE_FORM, Kind::Text(SHARES));
    fields.add("duplicate", "duplicates", doubled, SHARE_FORM, Kind::Text(SHARES));
    let order = shared(|w| ORDERS[usize::from(w.fifo)].to_string());
    let doc = "`fifo`: messages arrive in the order in which they were sent.";
    fields.add("order", "order", order, doc, Kind::Choice(order_words(now.is_empty())));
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
fn head(fields: &mut FormFields, lanes: &[(&'static Entry, Setup)]) {
    let Some(((entry, setup), beside)) = lanes.split_first() else { return };
    let (info, params) = (entry.info, &setup.params);
    let counts =
        [("nodes", info.servers, params.servers), ("clients", info.clients, params.clients)];
    for (name, count, now) in counts {
        // The nodes of a design follow from its parts.
        if count.max > 0 && !entry.is_composed() {
            let doc = format!("From {} to {}.", count.min, count.max);
            fields.add(name, name, now.to_string(), &doc, Kind::Text(&[]));
        }
    }
    settings(fields, entry, setup);
    fields.group("Cluster", info.id);
    // A workload needs code, which this form cannot add.
    let has_code = entry.runs_code() || beside.iter().any(|(other, _)| other.runs_code());
    let others = catalog::listings()
        .filter(|other| other.service == entry.service.id && (has_code || !other.runs_code));
    let mut others: Vec<&str> = others.map(|other| other.id).collect();
    others.insert(0, "");
    let now = beside.first().map_or("", |(entry, _)| entry.info.id).to_string();
    let doc = "Runs another protocol of the same service beside this one, with the same nodes, clients \
               and faults.";
    if !entry.is_composed() {
        fields.add("", "protocol", now, doc, Kind::Choice(others));
    }
    fields.group("Beside", "beside");
    for (entry, setup) in beside {
        settings(fields, entry, setup);
        fields.group(entry.info.title, &format!("beside {}", entry.info.id));
    }
    fields.add(
        "",
        "seed",
        setup.seed.to_string(),
        "Another seed gives other random delays and timeouts.",
        Kind::Seed,
    );
    fields.group("Chance", "seed");
    conditions(fields, &[setup.network]);
    fields.group("Network", "network");
    if params.clients > 0 {
        client_rules(fields, setup);
    }
    let groups = match beside {
        [] => [("Flaws", "flaw"); 2],
        _ => [("Flaws of the first", "first flaw"), ("Flaws of the second", "second flaw")],
    };
    for ((entry, setup), (group, line)) in lanes.iter().zip(groups) {
        for (flaw, on) in entry.info.flaws.iter().zip(&setup.params.flaws) {
            let doc = format!("{} ({})", flaw.doc, flaw.source);
            fields.add(flaw.id, flaw.id, word(*on), &doc, Kind::Check);
        }
        fields.group(group, line);
    }
}

/// Adds the parameters of a protocol.
fn settings(fields: &mut FormFields, entry: &'static Entry, setup: &Setup) {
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
        fields.add(param.name, param.name, value.to_string(), &doc, kind);
    }
}

fn client_rules(fields: &mut FormFields, setup: &Setup) {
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
        fields.add(name, name, Span(length).to_string(), doc, Kind::Text(&[]));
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
        fields.add(name, name, word(on), doc, switch());
    }
    fields.group("Clients", "clients");
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::testing::SILENT;

    fn open(text: &str, subject: Subject) -> Lab {
        let mut lab = Lab::of(text, "");
        lab.seek_ms(250);
        lab.send(Command::Form(FormCommand::Open(subject)));
        lab
    }

    /// Fills in fields by their labels and submits them. Returns the errors, each after its label.
    fn submit(lab: &mut Lab, values: &[(&str, &str)]) -> Vec<String> {
        let form = |lab: &Lab| lab.shell.form.clone().expect("a form");
        for (label, value) in values {
            let at = form(lab).fields.iter().position(|it| it.label == *label).expect(label);
            lab.send(Command::Form(FormCommand::Fill(at, Rc::from(*value))));
        }
        lab.send(Command::Form(FormCommand::Submit));
        let form = form(lab);
        let own = form
            .fields
            .iter()
            .filter_map(|it| Some(format!("{}: {}", it.label, it.error.as_ref()?)));
        own.chain(form.errors.iter().cloned()).collect()
    }

    #[test]
    fn a_form_writes_a_line_with_the_changed_values_only() {
        let (n1, n2) = (NodeId(0), NodeId(1));
        let cases = [
            (Subject::Pause(n2), ("for", " 1s "), "pause n2 for 1s"),
            (Subject::Clock(n2), ("drift", "1%"), "clock n2 drift=+10000ppm"),
            (
                Subject::Link(n2, n1, Direction::OneWay),
                ("duplicates", "5%"),
                "link n2 > n1 duplicate=5%",
            ),
            (
                Subject::Link(n1, n2, Direction::BothWays),
                ("order", "fifo"),
                "link n1 <> n2 order=fifo",
            ),
            (Subject::Network, ("loss", "5%"), "network loss=5%"),
            (Subject::Sides, ("sides", "n1 n2 | n3"), "partition n1 n2 | n3"),
        ];
        for (subject, value, line) in cases {
            let mut lab = open(SILENT, subject);
            assert_eq!(submit(&mut lab, &[value]), [""; 0]);
            assert!(lab.player.text().contains(&format!("\nat 250ms {line}\n")), "{line}");
            assert_eq!(lab.shell.dialog, None);
        }
    }

    #[test]
    fn an_error_stands_at_its_field_and_changes_nothing() {
        let cases = [
            (Subject::Network, &[("delay", "5ms"), ("loss", "200%")][..], "loss: `200%`"),
            (Subject::Network, &[("delay", "5"), ("loss", "2%")], "delay: `5`"),
            (Subject::Network, &[("loss", "1% x")], "loss: a value must not contain spaces"),
            (Subject::Network, &[], UNCHANGED),
            (Subject::Pause(NodeId(0)), &[("for", "")], "for: something is missing"),
            (Subject::Run, &[("seed", "7"), ("nodes", "99")], "nodes: `99` is out of range"),
            (Subject::Run, &[], UNCHANGED),
        ];
        for (subject, values, error) in cases {
            let mut lab = open(SILENT, subject);
            let errors = submit(&mut lab, values);
            assert!(matches!(&errors[..], [only] if only.starts_with(error)), "{errors:?}");
            assert_eq!((lab.shell.dialog, &*lab.player.text()), (Some(Dialog::Form), SILENT));
        }
    }

    #[test]
    fn a_form_keeps_its_values_until_it_is_submitted_or_cancelled() {
        let subject = Subject::Pause(NodeId(1));
        for (last, shown) in [
            (Command::Dialog(None), "7s"),
            (Command::Form(FormCommand::Cancel), "300ms"),
            (Command::Form(FormCommand::Submit), "300ms"),
        ] {
            let mut lab = open(SILENT, subject);
            lab.send(Command::Form(FormCommand::Fill(0, "7s".into())));
            lab.send(last);
            for (subject, shown) in [(Subject::Pause(NodeId(0)), "300ms"), (subject, shown)] {
                lab.send(Command::Form(FormCommand::Open(subject)));
                assert_eq!(&*lab.shell.form.as_ref().expect("a form").fields[0].value, shown);
            }
        }
    }

    #[test]
    fn new_settings_repeat_the_run_up_to_the_same_moment() {
        let mut lab =
            open(&format!("{SILENT}flaw answer_unasked\nat 50ms crash n3\n"), Subject::Run);
        let values = [("nodes", "4"), ("seed", "7"), ("loss", "1%"), ("answer_unasked", OFF)];
        assert_eq!(submit(&mut lab, &values), [""; 0]);
        let Setup { params, seed, network, script, .. } = lab.player.session().setup();
        assert_eq!((params.servers, *seed, network.loss_ppm, script.len()), (4, 7, 10_000, 1));
        assert_eq!((lab.ms(), lab.scene.flaws.len()), (250, 0));
    }

    #[test]
    fn the_form_of_a_run_begins_with_its_settings() {
        let text = "interleave 1\nraft nodes=3 clients=1\nbeside raft\nsecond flaw local_read\nseed 9\n\
                    network duplicate=2%\nclients timeout=1s backoff=7ms retry=off\n";
        let mut lab = Lab::of(text, "");
        lab.send(Command::SelectLane(1));
        lab.send(Command::Form(FormCommand::Open(Subject::Run)));
        let fields = &lab.shell.form.as_ref().expect("a form").fields;
        let shown = Vec::from_iter(
            fields.iter().map(|it| format!("{} {}={}", it.line, it.label, it.value)),
        );
        for wanted in [
            "raft nodes=3",
            "raft clients=1",
            "beside protocol=raft",
            "seed seed=9",
            "network loss=0%",
            "network duplicates=2%",
            "clients timeout=1s",
            "clients backoff=7ms",
            "clients retry=off",
            "clients key=on",
            "first flaw local_read=off",
            "second flaw local_read=on",
        ] {
            assert!(shown.iter().any(|it| it == wanted), "{wanted} is not in {shown:?}");
        }
    }
}
