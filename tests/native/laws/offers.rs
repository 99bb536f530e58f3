//! Everything that the page offers can be done: each button and each form with its initial values
//! gives a line that parses and runs, at several moments of every scenario.

use interleave::player::choices::{Choice, choices, shortcuts, this_way};
use interleave::player::command::Command;
use interleave::player::effect::Effect;
use interleave::player::form::{FormCommand, Kind, Subject};
use interleave::player::lab::Lab;
use interleave::player::menu::main_choices;
use interleave::player::query::Query;
use interleave::player::scene::Selection;
use interleave::player::shell::Shell;
use interleave::player::source::{open_library, open_text};
use interleave::player::stage::StageCommand;
use interleave::player::typing;
use interleave::scenario::action::print_action;
use interleave::sim::action::Action;
use interleave::sim::trace::EventKind;
use interleave::types::{NodeId, SECOND};

/// The events at which the offers are tried, as far as a scenario has them.
const MOMENTS: [u64; 3] = [0, 12, 60];
/// How many nodes, links and messages are tried at each end of their lists.
const SAMPLE: usize = 2;

fn lab(id: &str) -> Lab {
    let Ok(opened) = open_library(id) else { panic!("{id} does not open") };
    Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0)
}

fn ends<T>(mut list: Vec<T>) -> Vec<T> {
    if list.len() > 2 * SAMPLE {
        list.drain(SAMPLE..list.len() - SAMPLE);
    }
    list
}

fn subjects(lab: &Lab) -> Vec<Selection> {
    let scene = lab.scene();
    let nodes = scene.names.all().map(Selection::Node).collect();
    let links = scene.links.iter().map(|link| Selection::Link(link.a, link.b)).collect();
    let messages = scene.flights.iter().map(|flight| Selection::Message(flight.name)).collect();
    let regions = (0..scene.regions.len()).map(Selection::Region).collect();
    [nodes, links, messages, regions].into_iter().flat_map(ends).collect()
}

/// Checks that an action survives as a line of the text, and has an effect on a copy of the run.
fn run(lab: &mut Lab, action: &Action) -> Result<(), String> {
    let reader = lab.read();
    let line = print_action(action, reader.session().names());
    match reader.action(&line) {
        Ok(read) if read == *action => {}
        other => return Err(format!("`{line}` is read as {other:?}")),
    }
    let mut copy = reader.session().fork();
    let before = copy.step_count();
    copy.act(action.clone()).map_err(|why| format!("`{line}`: {why}"))?;
    let kind = copy.event(before + 1).map(|event| event.kind.clone());
    if let Some(EventKind::Action { no_effect: Some(why), .. }) = kind {
        return Err(format!("`{line}` has no effect: {why}"));
    }
    copy.run_to(copy.now() + SECOND, 10);
    Ok(())
}

/// Submits a form as it opens. One that shows present values has nothing to do until a value changes,
/// so each of its presets is submitted.
fn submit(lab: &mut Lab, subject: Subject) -> Result<(), String> {
    lab.apply(Command::Form(FormCommand::Open(subject)));
    let form = lab.shell().form.clone().ok_or("the form does not open")?;
    let mut changes = Vec::new();
    for (place, field) in form.fields.iter().enumerate() {
        if let Kind::Text(presets) = field.kind {
            let others = presets.iter().filter(|preset| **preset != &*field.value);
            changes.extend(others.map(|preset| Some(FormCommand::Fill(place, (*preset).into()))));
        }
    }
    if !matches!(subject, Subject::Clock(_) | Subject::Link(..) | Subject::Network) {
        changes.push(None);
    }
    for change in changes {
        lab.apply(Command::Form(FormCommand::Open(subject)));
        change.map(|change| lab.apply(Command::Form(change)));
        let effects = lab.apply(Command::Form(FormCommand::Submit));
        let action = effects.into_iter().find_map(|effect| match effect {
            Effect::Send(Command::Act(action)) => Some(action),
            _ => None,
        });
        let action = action.ok_or_else(|| format!("it is refused: {:?}", lab.shell().form))?;
        run(lab, &action)?;
    }
    Ok(())
}

fn take(lab: &mut Lab, command: Command) -> Result<(), String> {
    match command {
        Command::Act(action) => run(lab, &action),
        Command::ActAll(actions) if actions.is_empty() => Err("it does nothing".to_string()),
        Command::ActAll(actions) => actions.iter().try_for_each(|action| run(lab, action)),
        Command::Form(FormCommand::Open(subject)) => submit(lab, subject),
        Command::Stage(StageCommand::PickNode(pending)) => {
            let action = pending.action(lab.scene().names);
            run(lab, &action)
        }
        Command::Stage(StageCommand::StartMove(_)) | Command::ToggleStack(_) => Ok(()),
        other => Err(format!("this law does not know {other:?}")),
    }
}

fn offers(lab: &mut Lab) -> Vec<Choice> {
    let (scene, subjects) = (lab.scene().clone(), subjects(lab));
    let mut list = crate::verbs::as_choices(lab);
    let reader = lab.read();
    for what in subjects {
        list.extend(choices(&scene, what));
        match what {
            Selection::Node(node) => list.extend(shortcuts(&scene, reader.session(), node)),
            Selection::Link(a, b) => {
                list.extend(this_way(&scene, a, b, &reader.session().link(a, b)));
            }
            Selection::Message(_) | Selection::Region(_) => {}
        }
    }
    let form = |subject| Choice::new("A form", "", Command::Form(FormCommand::Open(subject)));
    list.push(form(Subject::Network));
    list.extend((scene.nodes.len() > 1).then(|| form(Subject::Sides)));
    list
}

/// Calls `check` at each moment of each scenario, and fails with the first problem of each scenario.
fn at_all_moments(check: impl Fn(&mut Lab) -> Result<(), String>) {
    let problems = super::library().filter_map(|(entry, _)| {
        let mut lab = lab(entry.id);
        MOMENTS.into_iter().find_map(|step| {
            lab.apply(Command::Step(step as i64 - lab.scene().step as i64));
            check(&mut lab).err().map(|why| format!("{}, event {step}: {why}", entry.id))
        })
    });
    let problems: Vec<String> = problems.collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_offer_and_every_form_parses_and_runs() {
    at_all_moments(|lab| {
        offers(lab).into_iter().try_for_each(|Choice { label, command, .. }| {
            let is_plain = !label.contains(['_', '#', '>']) || label.contains(" #");
            if !is_plain {
                return Err(format!("“{label}” is not in plain words"));
            }
            take(lab, command).map_err(|why| format!("“{label}”: {why}"))
        })
    });
}

#[test]
fn crash_partition_request_and_drop_are_among_a_few_main_actions() {
    at_all_moments(|lab| {
        let scene = lab.scene().clone();
        for what in subjects(lab) {
            let main = main_choices(&scene, lab.read().session(), what);
            let has = |label: &str| main.iter().any(|choice| choice.label == label);
            let is_request =
                |it: &Choice| matches!(it.command, Command::Act(Action::Request { .. }));
            let complete = match what {
                // The card of a closed stack leads to those of its replicas.
                Selection::Node(_) if has("Crash all") || has("Restart all") => {
                    has("Show replicas")
                }
                Selection::Node(node) => {
                    let node = &scene.nodes[node.index()];
                    let own = match node.client {
                        true => node.paused || main.iter().any(is_request),
                        false if node.is_absent() => has("Start"),
                        false => has(if node.up { "Crash" } else { "Restart" }),
                    };
                    let has_links = scene.nodes.len() > 1;
                    own && (has("Cut off") || has("Reconnect")) == has_links
                }
                Selection::Link(..) => has("Cut") || has("Restore"),
                Selection::Message(_) => has("Drop"),
                Selection::Region(_) => has("Cut off") || has("Reconnect"),
            };
            if !complete || main.len() > 6 {
                let labels: Vec<&str> = main.iter().map(|choice| &*choice.label).collect();
                return Err(format!("{what:?} offers {labels:?}"));
            }
        }
        Ok(())
    });
}

const TYPIST: NodeId = NodeId(0);

/// Changes the text of the first server. A bar in `new` is the caret. Returns the lines.
fn edit(lab: &mut Lab, new: &str) -> Result<Vec<String>, String> {
    let field = lab.read().session().text_field(TYPIST).expect("a text");
    let caret = new.chars().position(|letter| letter == '¦').expect("a caret");
    let new = new.replace('¦', "");
    let actions = typing::commands(&field, TYPIST, &new, caret)?;
    let lines = actions.iter().map(|action| print_action(action, lab.scene().names)).collect();
    lab.apply(Command::ActAll(actions));
    assert_eq!(lab.read().session().text_field(TYPIST).expect("a text").text(), new);
    Ok(lines)
}

fn empty_text() -> Lab {
    let Ok(opened) = open_text("interleave 1\ncrdt nodes=2\nuntil 9s\n") else {
        panic!("it opens")
    };
    let mut lab = Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0);
    lab.apply(Command::Step(2));
    lab
}

#[test]
fn typing_changes_only_the_letters_at_the_caret() {
    let mut lab = empty_text();
    let mut edit = |new| edit(&mut lab, new).expect(new);
    assert_eq!(edit("aa¦"), ["n1 type 0 a", "n1 type 1 a"]);
    assert_eq!(edit("a¦aa"), ["n1 type 0 a"]);
    assert_eq!(edit("a¦a"), ["n1 erase 2"]);
    assert_eq!(edit("a ¦a"), ["n1 type 1 ␣"]);
    assert_eq!(edit("é¦a"), ["n1 erase 2", "n1 erase 1", "n1 type 0 é"]);
    assert_eq!(edit("¦"), ["n1 erase 2", "n1 erase 1"]);
    assert_eq!(typing::moved_caret("Hi", "Oh,Hi", 1), 4);
    assert_eq!(typing::moved_caret("Hi", "Hi!", 2), 2);
}

#[test]
fn the_text_of_the_run_keeps_whatever_was_typed() {
    let mut lab = empty_text();
    let typed: String = (' '..='~').chain("“”«»\u{a0}\u{200d}\u{ad}ßΩ語👩‍💻".chars()).collect();
    edit(&mut lab, &format!("{typed}¦")).expect("visible letters");
    let (text, step) = (lab.read().text(), lab.scene().step);
    let Ok(opened) = open_text(&text) else { panic!("it does not open:\n{text}") };
    let mut replay = opened.tree.session().fork();
    replay.run_to(SECOND, step);
    assert_eq!(replay.text_field(TYPIST).expect("a text").text(), typed);
}

#[test]
fn a_text_refuses_invisible_letters_and_too_many() {
    let mut lab = empty_text();
    assert!(edit(&mut lab, "a\u{202e}¦").unwrap_err().contains("U+202E"));
    let full = "x".repeat(400);
    assert!(edit(&mut lab, &format!("{full}y¦")).unwrap_err().contains("room for 400"));
    edit(&mut lab, &format!("{full}¦")).expect("it fits");
    assert_eq!(edit(&mut lab, &format!("{}¦", &full[1..])), Ok(vec!["n1 erase 400".to_string()]));
}
