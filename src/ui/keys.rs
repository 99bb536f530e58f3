//! Keyboard shortcuts: one table for the handler and the help.

use crate::player::analysis::Jump;
use crate::player::choices::choices;
use crate::player::form::{FormCommand, Subject};
use crate::player::panes::Dialog;
use crate::player::scene::{Scene, Selection};
use crate::player::spacetime;
use crate::player::stage::{StageCommand, ZOOM};
use crate::sim::action::Action;
use crate::ui::state::store::Command;

/// What a key does.
#[derive(Clone, Copy, Debug)]
pub enum KeyAction {
    /// Sends a command, whatever is selected.
    Send(fn() -> Command),
    /// Takes the action with this key for the focused or selected element.
    Choose,
    /// Closes the open dialog or menu, or else clears the selection.
    Escape,
    /// Scrolls the selection into view.
    Reveal,
    /// Leaves the key to the focused element.
    PassThrough,
    /// Shows what caused the current event.
    Why,
}

/// A row of the table.
#[derive(Clone, Copy)]
pub struct Binding {
    /// The values of `KeyboardEvent.key`.
    pub keys: &'static [&'static str],
    /// Whether Shift must be held; `None` if it does not matter.
    pub shift: Option<bool>,
    /// Whether Ctrl must be held, or Command on a Mac.
    pub ctrl: bool,
    /// The keys as the help shows them.
    pub shown: &'static str,
    /// Its effect, for the help.
    pub what: &'static str,
    /// What it does.
    pub act: KeyAction,
    /// True for single characters, which can be switched off.
    pub character: bool,
}

/// A single character, with or without Shift.
const fn key(
    keys: &'static [&'static str],
    shown: &'static str,
    what: &'static str,
    act: KeyAction,
) -> Binding {
    Binding { keys, shift: None, ctrl: false, shown, what, act, character: true }
}

/// A single character without Shift, whatever Caps Lock says.
const fn plain(
    keys: &'static [&'static str],
    shown: &'static str,
    what: &'static str,
    command: fn() -> Command,
) -> Binding {
    Binding { shift: Some(false), ..key(keys, shown, what, KeyAction::Send(command)) }
}

/// A single character with Shift.
const fn shifted(
    keys: &'static [&'static str],
    shown: &'static str,
    what: &'static str,
    command: fn() -> Command,
) -> Binding {
    Binding { shift: Some(true), ..key(keys, shown, what, KeyAction::Send(command)) }
}

/// A key that is not a character, such as `Home`.
const fn named(
    keys: &'static [&'static str],
    shift: Option<bool>,
    shown: &'static str,
    what: &'static str,
    act: KeyAction,
) -> Binding {
    Binding { keys, shift, ctrl: false, shown, what, act, character: false }
}

/// A key with Ctrl.
const fn with_ctrl(
    keys: &'static [&'static str],
    shift: Option<bool>,
    shown: &'static str,
    what: &'static str,
    act: KeyAction,
) -> Binding {
    Binding { keys, shift, ctrl: true, shown, what, act, character: false }
}

/// The table.
pub const BINDINGS: &[Binding] = &[
    key(
        &[" "],
        "Space",
        "Go on from a caption; play or pause",
        KeyAction::Send(|| Command::Continue),
    ),
    key(&["k", "K"], "K", "Play or pause", KeyAction::Send(|| Command::Toggle)),
    key(&["]"], "]", "Next caption", KeyAction::Send(|| Command::Jump(Jump::Caption, true))),
    key(&["["], "[", "Previous caption", KeyAction::Send(|| Command::Jump(Jump::Caption, false))),
    named(&["ArrowRight"], Some(false), "→", "Next event", KeyAction::Send(|| Command::Step(1))),
    named(
        &["ArrowLeft"],
        Some(false),
        "←",
        "Previous event",
        KeyAction::Send(|| Command::Step(-1)),
    ),
    key(&["."], ".", "Next event", KeyAction::Send(|| Command::Step(1))),
    key(&[","], ",", "Previous event", KeyAction::Send(|| Command::Step(-1))),
    named(
        &["ArrowRight"],
        Some(true),
        "Shift →",
        "Ten events forward",
        KeyAction::Send(|| Command::Step(10)),
    ),
    named(
        &["ArrowLeft"],
        Some(true),
        "Shift ←",
        "Ten events back",
        KeyAction::Send(|| Command::Step(-10)),
    ),
    named(&["Home"], None, "Home", "To the start", KeyAction::Send(|| Command::Seek(0))),
    named(&["End"], None, "End", "To the last known event", KeyAction::Send(|| Command::End)),
    key(&["<"], "<", "Slower", KeyAction::Send(|| Command::ShiftSpeed(-1))),
    key(&[">"], ">", "Faster", KeyAction::Send(|| Command::ShiftSpeed(1))),
    plain(&["n", "N"], "N", "Next event at this node", || Command::Jump(Jump::Node, true)),
    plain(&["p", "P"], "P", "Previous event at this node", || Command::Jump(Jump::Node, false)),
    shifted(&["n", "N"], "Shift N", "Next event of this kind", || Command::Jump(Jump::Kind, true)),
    shifted(&["p", "P"], "Shift P", "Previous event of this kind", || {
        Command::Jump(Jump::Kind, false)
    }),
    plain(&["b", "B"], "B", "Next mark", || Command::Jump(Jump::Mark, true)),
    shifted(&["b", "B"], "Shift B", "Previous mark", || Command::Jump(Jump::Mark, false)),
    key(
        &["!"],
        "!",
        "To the first violation",
        KeyAction::Send(|| Command::Jump(Jump::Violation, true)),
    ),
    key(&["q", "Q"], "Q", "Why did this happen?", KeyAction::Why),
    key(
        &["g", "G"],
        "G",
        "Space-time diagram",
        KeyAction::Send(|| Command::Diagram(spacetime::Command::Toggle)),
    ),
    named(
        &[],
        None,
        "W S, A D",
        "In the diagram: zoom, and scroll in time",
        KeyAction::PassThrough,
    ),
    named(
        &[],
        None,
        "Arrows, Enter",
        "In the diagram: move between events (Shift ↑↓: to another node); Enter compares two",
        KeyAction::PassThrough,
    ),
    key(&["m", "M"], "M", "Select the next message", KeyAction::Send(|| Command::NextMessage)),
    key(&["l", "L"], "L", "Select the next link", KeyAction::Send(|| Command::NextLink)),
    key(&["c", "C"], "C", "Node or region: crash, or restart", KeyAction::Choose),
    key(&["z", "Z"], "Z", "Node: pause, or resume", KeyAction::Choose),
    shifted(&["i", "I"], "Shift I", "Choose the sides of a partition…", || {
        Command::Dialog(Some(Dialog::Partition))
    }),
    key(&["i", "I"], "I", "Node or region: cut off, or reconnect", KeyAction::Choose),
    shifted(&["x", "X"], "Shift X", "Heal the network", || Command::Act(Action::Heal)),
    key(&["x", "X"], "X", "Link: cut, or restore", KeyAction::Choose),
    key(&["h", "H"], "H", "Link: hold, or release", KeyAction::Choose),
    key(&["v", "V"], "V", "Message: deliver now", KeyAction::Choose),
    key(&["d", "D"], "D", "Message: drop", KeyAction::Choose),
    key(&["u", "U"], "U", "Message: duplicate", KeyAction::Choose),
    key(&["w", "W"], "W", "Message: delay", KeyAction::Choose),
    key(&["t", "T"], "T", "Node: fire its first timer", KeyAction::Choose),
    key(&["o", "O"], "O", "Client: send a request…; server: send a command…", KeyAction::Choose),
    key(&["e", "E"], "E", "Exact values of a clock, a link or a delay…", KeyAction::Choose),
    key(
        &["s", "S"],
        "S",
        "Change the run…",
        KeyAction::Send(|| Command::Form(FormCommand::Open(Subject::Run))),
    ),
    plain(&["r", "R"], "R", "Partition: draw a line on the stage", || {
        Command::Stage(StageCommand::TogglePen)
    }),
    key(&["j", "J"], "J", "Node: move to…", KeyAction::Choose),
    key(
        &["+", "="],
        "+",
        "Zoom in",
        KeyAction::Send(|| Command::Stage(StageCommand::Zoom(ZOOM, None))),
    ),
    key(
        &["-", "−"],
        "−",
        "Zoom out",
        KeyAction::Send(|| Command::Stage(StageCommand::Zoom(1.0 / ZOOM, None))),
    ),
    key(&["0"], "0", "Show the whole stage", KeyAction::Send(|| Command::Stage(StageCommand::Fit))),
    named(&[], None, "Alt + arrows", "Move the focused node", KeyAction::PassThrough),
    shifted(&["f", "F"], "Shift F", "Present", || Command::Presenting(true)),
    named(
        &[],
        None,
        "PageDown, PageUp",
        "While presenting: next or previous caption, or page of a lesson",
        KeyAction::PassThrough,
    ),
    key(&["f", "F"], "F", "Scroll the selection into view", KeyAction::Reveal),
    with_ctrl(
        &["z", "Z"],
        Some(false),
        "Ctrl Z",
        "Undo (on a Mac ⌘ instead of Ctrl)",
        KeyAction::Send(|| Command::Undo),
    ),
    with_ctrl(&["z", "Z"], Some(true), "Ctrl Shift Z", "Redo", KeyAction::Send(|| Command::Redo)),
    with_ctrl(&["y", "Y"], Some(false), "Ctrl Y", "Redo", KeyAction::Send(|| Command::Redo)),
    key(&["a", "A"], "A", "More actions…", KeyAction::Send(|| Command::Dialog(Some(Dialog::Act)))),
    key(&["?"], "?", "This help", KeyAction::Send(|| Command::Dialog(Some(Dialog::Help)))),
    named(&["Escape"], None, "Esc", "Close, or clear the selection", KeyAction::Escape),
];

/// Returns the shortcut for a key with or without Shift and Ctrl.
pub fn find(key: &str, shift: bool, ctrl: bool) -> Option<&'static Binding> {
    BINDINGS.iter().find(|binding| {
        binding.keys.contains(&key)
            && binding.ctrl == ctrl
            && binding.shift.is_none_or(|wanted| wanted == shift)
    })
}

/// Returns the command of the action that has this key for `what`, if there is one.
pub fn choose(scene: &Scene, what: Option<Selection>, key: &str) -> Option<Command> {
    let key = key.to_ascii_uppercase();
    let list = choices(scene, what?);
    list.into_iter().find(|choice| choice.key == Some(&*key)).map(|choice| choice.command)
}
