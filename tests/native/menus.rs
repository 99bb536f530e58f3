//! What the page offers in some situations, and the line that each offer writes: `tests/golden/menus.txt`.

use std::fmt::Write;

use interleave::player::choices::{Choice, this_way};
use interleave::player::command::Command;
use interleave::player::form::FormCommand;
use interleave::player::lab::Lab;
use interleave::player::menu::items;
use interleave::player::panes::{Context, MenuStyle};
use interleave::player::query::Query;
use interleave::player::scene::Selection::{self, Link, Message, Node, Region};
use interleave::player::shell::Shell;
use interleave::player::source::{action_line, open_text};
use interleave::view::{NodeId, SECOND};

use crate::expected;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);

/// A run at 1 s, and the subjects whose menus are opened. That of its oldest message is opened too.
const SITUATIONS: &[(&str, &[Selection])] = &[
    (
        "raft nodes=3 clients=1\nat 0s fire n2 election\nat 999ms c1 put y 7",
        &[Node(N2), Node(N4), Link(N1, N2)],
    ),
    (
        "raft nodes=5\nat 0s hold n2 <> n3\nat 0s cut n2 > n1\nat 0s link n1 > n2 delay=9ms loss=5%\n\
         at 0s fire n2 election\nat 0.9s crash n1\nat 0.9s pause n3\nat 0.9s isolate n4\n\
         at 0.9s slow n4 2x\nat 0.9s clock n4 offset=-20ms drift=+3ppm",
        &[Node(N1), Node(N3), Node(N4), Link(N1, N2), Link(N2, N3), Link(N1, N4)],
    ),
    (
        "clocks nodes=3 spontaneous=off\nclock off\ngiven n3 absent\nn1 send n2",
        &[Node(N1), Node(N3)],
    ),
    ("raft nodes=5\nat 0s fire n5 election", &[]),
    ("raft nodes=3 clients=1\nbeside multi_paxos\nat 0.9s crash n3", &[]),
    (
        "ping nodes=4\nregion A n1 n2\nregion B n3\nregion C n4\n\
         at 0s crash n2\nat 0s isolate B\nat 0s isolate C",
        &[Region(0), Region(1)],
    ),
    (
        "design\nservice App replicas=3\nservice Stock\ncall Users > App\ncall App > Stock\n\
         at 0s crash App-2",
        &[Node(N2), Node(N4), Link(N1, N2)],
    ),
];

/// Returns the lines that a command writes, or the form that it opens with its values.
fn effect(lab: &mut Lab, command: Command) -> String {
    let names = lab.scene().names;
    match command {
        Command::Act(action) => action_line(&action, names),
        Command::ActAll(all) => {
            Vec::from_iter(all.iter().map(|it| action_line(it, names))).join("; ")
        }
        Command::Form(FormCommand::Open(_)) => {
            lab.apply(command);
            let form = lab.shell().form.clone().expect("a form");
            let fields = form.fields.iter().map(|it| format!("{}={}", it.label, it.value));
            format!("form “{}” {}", form.title, Vec::from_iter(fields).join(" "))
        }
        other => format!("{other:?}"),
    }
}

fn list(golden: &mut String, lab: &mut Lab, heading: &str, choices: Vec<Choice>) {
    _ = writeln!(golden, "{heading}");
    for Choice { label, key, command, .. } in choices {
        _ = writeln!(golden, "  {:1} {label:24} {}", key.unwrap_or(""), effect(lab, command));
    }
}

/// Returns the items of the few pills that a tap shows, or of the whole list.
fn menu(lab: &mut Lab, what: Selection, style: MenuStyle) -> Vec<Choice> {
    let context = Context { what, x: 0.0, y: 0.0 };
    lab.apply(Command::Menu(context, style));
    let (scene, shell) = (lab.scene().clone(), lab.shell().clone());
    items(&scene, lab.read().session(), &shell, context, true)
}

#[test]
fn golden_menus_are_unchanged() {
    let mut golden = String::new();
    for (lines, subjects) in SITUATIONS {
        let opened = open_text(&format!("interleave 1\n{lines}\n")).expect(lines);
        let mut lab = Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0);
        lab.apply(Command::SeekTime(SECOND));
        let scene = lab.scene().clone();
        _ = writeln!(golden, "# {}", lines.replace('\n', "\n# "));
        let suggested = crate::verbs::as_choices(&mut lab);
        list(&mut golden, &mut lab, "Verbs", suggested);

        let oldest = scene.flights.first().map(|flight| Message(flight.name));
        for what in subjects.iter().copied().chain(oldest) {
            let pills = menu(&mut lab, what, MenuStyle::pills(false));
            let pills = Vec::from_iter(pills.into_iter().map(|it| it.label)).join(", ");
            let mut all = menu(&mut lab, what, MenuStyle::LIST);
            if let Link(a, b) = what {
                all.extend(this_way(&scene, b, a, &scene.link(a, b).expect("a link").back));
            }
            list(&mut golden, &mut lab, &format!("{} (a tap: {pills})", scene.describe(what)), all);
        }
        golden.push('\n');
    }
    expected::file("golden/menus.txt").assert_eq(&golden);
}
