//! Random walks through the laboratory without a browser. They combine commands in ways that no
//! other test does.
//!
//! `tests/golden/walks.txt` has a checksum of each transcript. The transcripts themselves are written
//! to `target/tmp/walks`. To see what a change has done, compare them with those before it.

use std::cell::Cell;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use interleave::draw::Point;
use interleave::player::analysis::{Filter, Jump, Request};
use interleave::player::choices::{Choice, choices};
use interleave::player::command::Command;
use interleave::player::effect::Effect;
use interleave::player::form::FormCommand;
use interleave::player::lab::Lab;
use interleave::player::panes::{Context, Dialog, MenuStyle, Tab};
use interleave::player::query::Query;
use interleave::player::scene::Selection;
use interleave::player::script::Input;
use interleave::player::shell::Shell;
use interleave::player::source::open_text;
use interleave::player::spacetime::Command as Diagram;
use interleave::player::stage::{Plan, StageCommand};
use interleave::player::tuning::{Setting, dials};
use interleave::sim::rng::Rng;
use interleave::view::{MILLISECOND, NodeId};
use interleave_model::checksum::crc32;

use crate::expected;

const STORY: &str = "ping nodes=3\nat 250ms crash n3\n\
                     say 0s \"First.\"\nsay 150ms \"Second.\"\nsay 350ms \"Third.\"\nuntil 500ms";
const SILENT: &str = "ping nodes=3\nuntil 500ms";

/// A name, a scenario, and the query of the address.
const STARTS: &[(&str, &str, &str)] = &[
    ("story", STORY, ""),
    ("looped-story", STORY, "loop=1"),
    ("talk", STORY, "present=1"),
    ("locked", STORY, "embed=1&edit=0"),
    ("silent", SILENT, ""),
    ("looped", SILENT, "loop=1&speed=1"),
    ("manual", "clocks nodes=3 spontaneous=off\nclock off\nn1 send n2", ""),
    ("clients", "primary_replica nodes=3 clients=1\nat 0.1s c1 random 5\nuntil 1s", "speed=0.5"),
    ("pair", "ping nodes=3\nbeside ping interval=40ms\nuntil 1s", ""),
    ("regions", "ping nodes=3\nregion A n1 n2\nregion B n3\nuntil 1s", ""),
    ("design", "design\nservice App replicas=2\ncall Users > App\nat 0s load 10/s\nuntil 2s", ""),
];

const SEEDS: u64 = 12;
const MOVES: usize = 80;

thread_local! {
    /// How often the present move has read the clock.
    static READINGS: Cell<u32> = const { Cell::new(0) };
}

/// A clock that stands still, so that every seek ends within its move. One that cannot end fails here.
fn clock() -> f64 {
    READINGS.set(READINGS.get() + 1);
    // A jump that finds nothing reads it more than 100,000 times.
    assert!(READINGS.get() < 1_000_000, "a seek does not end");
    0.0
}

/// A reader who does anything that the page offers.
struct Walker {
    lab: Lab,
    rng: Rng,
    /// The latest value of each thing that [`Walker::look`] sees.
    seen: Vec<String>,
    transcript: String,
}

impl Walker {
    fn new(lines: &str, query: &str, seed: u64) -> Walker {
        let opened = open_text(&format!("interleave 1\n{lines}\n")).expect(lines);
        let mut lab = Lab::new(opened, Shell::new(Query::parse(query).0, false), clock);
        lab.apply(Command::Resize(900.0, 500.0));
        Walker { lab, rng: Rng::new(seed), seen: Vec::new(), transcript: String::new() }
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.rng.below(items.len() as u64) as usize).cloned()
    }

    fn node(&mut self) -> NodeId {
        let nodes = Vec::from_iter(self.lab.scene().names.all());
        self.pick(&nodes).expect("a node")
    }

    fn subject(&mut self) -> Selection {
        let scene = self.lab.scene().clone();
        let mut subjects = vec![Selection::Node(self.node()); 2];
        subjects.extend(scene.links.first().map(|link| Selection::Link(link.a, link.b)));
        subjects.extend(scene.flights.first().map(|flight| Selection::Message(flight.name)));
        subjects.extend(scene.regions.first().map(|_| Selection::Region(0)));
        self.pick(&subjects).expect("a subject")
    }

    fn playback(&mut self) -> Option<Command> {
        let yes = self.rng.below(2) == 0;
        self.pick(&[
            Command::Toggle,
            Command::Continue,
            Command::Watch,
            Command::NextCaption,
            Command::Turn(yes),
            Command::Pause,
            Command::RunOn,
            Command::Narrate,
            Command::Speed(1.0),
            Command::ShiftSpeed(if yes { 1 } else { -1 }),
            Command::WaitAtCaptions(yes),
            Command::Presenting(yes),
        ])
    }

    fn travel(&mut self) -> Option<Command> {
        let scene = self.lab.scene().clone();
        let commands = [
            Command::Step(self.pick(&[1, -1, 3, -4, 25])?),
            Command::Seek(self.rng.below(scene.head + 1)),
            Command::SeekTime(self.rng.below(700) * MILLISECOND),
            Command::End,
            Command::Jump(
                self.pick(&[Jump::Node, Jump::Kind, Jump::Mark, Jump::Caption, Jump::Violation])?,
                self.rng.below(2) == 0,
            ),
            Command::SwitchBranch(self.pick(&scene.branches)?.id.0),
            Command::SelectLane(self.pick(&[0, 1])?),
            Command::Undo,
            Command::Redo,
        ];
        self.pick(&commands)
    }

    fn change(&mut self) -> Option<Command> {
        if self.lab.shell().dialog == Some(Dialog::Form) {
            let fields = self.lab.shell().form.as_ref()?.fields.len() as u64;
            let value = self.pick(&["2", "30ms", "5%", "?"])?;
            let fill = FormCommand::Fill(self.rng.below(fields) as usize, value.into());
            return self.pick(&[fill, FormCommand::Submit]).map(Command::Form);
        }
        let (scene, subject) = (self.lab.scene().clone(), self.subject());
        let offers: Vec<Choice> = match self.rng.below(6) {
            0 => crate::verbs::as_choices(&mut self.lab),
            1 => return self.setting().map(Command::Tune),
            2 => {
                let line =
                    self.pick(&["at 120ms pause n2 for 90ms\n", "seed 7\n", "nonsense\n"])?;
                let text = self.lab.read().text() + line;
                return Some(Command::Script(Input::Write(text.into(), (1, 1), None)));
            }
            _ => choices(&scene, subject),
        };
        self.pick(&offers).map(|choice| choice.command)
    }

    fn setting(&mut self) -> Option<Setting> {
        let mut settings = Vec::new();
        for dial in dials(&self.lab.read()) {
            let stop = self.pick(&dial.stops)?;
            settings.push(Setting::Param(dial.param, stop.to_string()));
        }
        let flaw = self.lab.scene().info.flaws.first();
        settings.extend(flaw.map(|flaw| Setting::Flaw(flaw.id, self.rng.below(2) == 0)));
        self.pick(&settings)
    }

    fn view(&mut self) -> Option<Command> {
        let (what, node) = (self.subject(), self.node());
        let step = Some(self.lab.scene().step).filter(|step| *step > 0);
        let commands = [
            Command::Select(Some(what)),
            Command::Select(None),
            Command::NextMessage,
            Command::NextLink,
            Command::Menu(Context { what, x: 0.0, y: 0.0 }, MenuStyle::LIST),
            Command::Context(None),
            Command::Tab(self.pick(&Tab::ALL)?),
            Command::Dialog(self.pick(&[Some(Dialog::Help), Some(Dialog::Share), None, None])?),
            Command::Dismiss,
            Command::ToggleStack(node),
            Command::TabStop(node),
            Command::Analysis(Request::Why(step)),
            Command::Analysis(Request::Filter(Filter { node: Some(node), ..Filter::default() })),
            Command::Analysis(Request::Search),
            Command::Diagram(self.pick(&[
                Diagram::Toggle,
                Diagram::Select(step),
                Diagram::Compare(step),
                Diagram::Fold(0),
                Diagram::Unfold,
                Diagram::ToggleAxis,
            ])?),
            Command::Stage(self.pick(&[
                StageCommand::Plan(Some(Plan::Row)),
                StageCommand::Zoom(2.0, Some(Point { x: 100.0, y: 50.0 })),
                StageCommand::Pan(40.0, -30.0),
                StageCommand::Fit,
                StageCommand::TogglePen,
                StageCommand::CancelTool,
                StageCommand::ToggleTools,
            ])?),
        ];
        self.pick(&commands)
    }

    /// Executes a command and those that it sends.
    fn send(&mut self, command: Command) {
        _ = writeln!(self.transcript, "{command:?}");
        for effect in self.lab.apply(command) {
            match effect {
                Effect::Send(next) | Effect::SendLater(_, next) => self.send(next),
                other => _ = writeln!(self.transcript, "  {other:?}"),
            }
        }
    }

    /// Writes what has changed to the transcript.
    fn look(&mut self) {
        let (scene, shell) = (self.lab.scene().clone(), self.lab.shell().clone());
        let (reader, captions, diagram) = (self.lab.read(), &scene.captions, &shell.diagram);
        let branches = scene.branches.iter().map(|it| (it.id, it.from, &it.label, it.current));
        let why = shell.analysis.why.as_ref().map(|why| (why.chain.len(), why.effects.len()));
        let now = [
            format!("position {:?}", (scene.now, scene.step, scene.head, scene.end, scene.lane)),
            format!("digest {:?}", scene.digest),
            format!("playback {:?}", (scene.playing, scene.speed, scene.racing, scene.more)),
            format!("animation {:.0} {}", reader.shown(), reader.arriving().len()),
            format!("turns {:?}", (reader.can_turn(false), reader.can_turn(true))),
            format!("caption {:?}", scene.caption.as_ref().map(|it| (&it.text, it.written))),
            format!("captions {:?}", (captions.count, captions.shown, &captions.steps)),
            format!(
                "pace {:?}",
                (captions.narrated, captions.waits, captions.ended, captions.hold)
            ),
            format!("branches {:?}", Vec::from_iter(branches)),
            format!("text {:?}", reader.text()),
            format!("editor {:?}", (shell.script.pending_draft().is_some(), &shell.script.fresh)),
            format!("undo {:?}", (&shell.undo, reader.is_changed())),
            format!("selection {:?}", (shell.selection, shell.stop)),
            format!("panes {:?}", (shell.open_tab(), shell.dialog, shell.presenting)),
            format!("menu {:?}", (shell.context, shell.menu)),
            format!("form {:?}", shell.form),
            format!("notice {:?}", shell.notice),
            format!("announcement {}", shell.announcement),
            format!("analysis {:?}", (reader.found(), why)),
            format!("diagram {:?}", (diagram.open, diagram.selected, diagram.compared)),
            format!("lanes {:?}", (&diagram.folded, diagram.axis)),
            format!("tools {:?}", shell.tools),
            format!("camera {:.2?}", shell.stage.camera),
        ];
        for line in now.iter().filter(|line| !self.seen.contains(line)) {
            _ = writeln!(self.transcript, "  {line}");
        }
        self.seen = now.into();
    }

    fn walk(&mut self) {
        for _ in 0..MOVES {
            READINGS.set(0);
            self.look();
            let command = match self.rng.below(11) {
                0..2 => self.playback(),
                2..4 => self.travel(),
                4..6 => self.change(),
                6..8 => self.view(),
                _ => None,
            };
            match command {
                Some(command) => self.send(command),
                None => self.wait(),
            }
        }
        self.look();
    }

    /// Lets a few frames pass.
    fn wait(&mut self) {
        let ms = self.pick(&[16.0, 130.0, 900.0]).expect("a time");
        for _ in 0..3 {
            _ = writeln!(self.transcript, "{ms} ms: {:?}", self.lab.advance(ms));
        }
    }
}

#[test]
fn golden_walks_are_unchanged() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("walks");
    fs::create_dir_all(&folder).expect("a folder");
    let mut golden = String::new();
    for (name, lines, query) in STARTS {
        let mut transcript = String::new();
        for seed in 0..SEEDS {
            let mut walker = Walker::new(lines, query, seed);
            walker.walk();
            _ = writeln!(transcript, "# seed {seed}\n{}", walker.transcript);
        }
        fs::write(folder.join(name).with_extension("txt"), &transcript).expect("a file");
        _ = writeln!(golden, "{:08x} {name}", crc32(&[transcript.as_bytes()]));
    }
    expected::file("golden/walks.txt").assert_eq(&golden);
}

#[test]
fn a_shared_link_opens_the_same_moment_after_any_walk() {
    for (name, lines, query) in STARTS {
        for seed in SEEDS..2 * SEEDS {
            let mut walker = Walker::new(lines, query, seed);
            walker.walk();
            walker.send(Command::Pause);
            let link = walker.lab.read().share(true).expect("a link").fragment;
            let mut other = Walker::new(SILENT, "", 0);
            other.send(Command::OpenFragment(link));
            let (here, there) = (walker.lab.scene(), other.lab.scene());
            let lanes = |lab: &Lab| lab.scene().pair().map(|pair| pair.map(|it| (it.now, it.step)));
            assert_eq!(lanes(&walker.lab), lanes(&other.lab), "{name}, seed {seed}");
            if here.lane == there.lane {
                assert_eq!(
                    (here.now, here.digest),
                    (there.now, there.digest),
                    "{name}, seed {seed}"
                );
            }
        }
    }
}

#[test]
fn no_walk_changes_a_locked_run() {
    for (name, lines, _) in STARTS {
        let mut walker = Walker::new(lines, "edit=0", 0);
        let text = walker.lab.read().text();
        walker.walk();
        assert_eq!(walker.lab.read().text(), text, "{name}");
    }
}
