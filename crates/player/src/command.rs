//! Commands: every change of the page's state goes through one of these.

use std::rc::Rc;

use super::analysis::{self, Jump};
use super::module::ModuleFile;
use super::panes::{Context, Dialog, MenuStyle, Tab};
use super::passage::Passage;
use super::played::Played;
use super::scene::Selection;
use super::source::OpenError;
use super::spacetime::{self, LogText};
use super::stage::StageCommand;
use super::tuning::Setting;
use super::unsent::Unsent;
use super::{form, script};
use interleave_lesson::direction::Direction;
use interleave_lesson::{Step, Suggestion};
use interleave_model::types::{NodeId, Time};
use interleave_sim::action::Action;

/// A command of the user.
#[derive(Clone, Debug)]
pub enum Command {
    /// Play or pause.
    Toggle,
    /// Go on from the caption that is being read; otherwise play, or pause.
    Continue,
    /// Go on to the next caption: play if the run is paused, or from the start if it has ended.
    NextCaption,
    /// Go to the next step of a talk (`true`), or to the previous one: a caption, or else a mark.
    Turn(bool),
    /// Start or end presenting.
    Presenting(bool),
    /// Play, after time to read the current caption.
    Watch,
    /// Let playback continue beyond the end of the scenario.
    RunOn,
    /// Pause.
    Pause,
    /// Stop a long seek.
    CancelSeek,
    /// Go that many events forward, or back if negative.
    Step(i64),
    /// Jump to the next event of a kind (`true`), or to the previous one.
    Jump(Jump, bool),
    /// Seek a step.
    Seek(u64),
    /// Seek a time, after all events up to it.
    SeekTime(Time),
    /// Go to the last known event.
    End,
    /// Set a fixed speed, in virtual seconds per second.
    Speed(f64),
    /// Narrated playback instead of a fixed speed.
    Narrate,
    /// Whether each caption waits until the reader goes on.
    WaitAtCaptions(bool),
    /// Play faster, or slower if negative.
    ShiftSpeed(i32),
    /// Take an action on the run.
    Act(Action),
    /// Take several actions at the same time.
    ActAll(Vec<Action>),
    /// Press the verb with this index: take its action, and play what follows.
    Verb(usize),
    /// Change a parameter or a flaw, and return to the current moment.
    Tune(Setting),
    /// Switch to another branch.
    SwitchBranch(u32),
    /// Select one of two runs side by side.
    SelectLane(usize),
    /// Select a node, a link or a message, or clear the selection.
    Select(Option<Selection>),
    /// Select the next message in flight.
    NextMessage,
    /// Select the next link.
    NextLink,
    /// Show or hide the tabs, the knobs and the further tools.
    Details(bool),
    /// Show or hide the form of an exercise.
    SetUp(bool),
    /// Open a tab beside the stage.
    Tab(Tab),
    /// Open a dialog, or close it.
    Dialog(Option<Dialog>),
    /// Open the list of all actions on the stage, or close any menu.
    Context(Option<Context>),
    /// Select an item and open its menu.
    Menu(Context, MenuStyle),
    /// Close the notice.
    Dismiss,
    /// Close the notice, and load the missing parts of the page again.
    RetryParts,
    /// Undo the last change.
    Undo,
    /// Redo the last undone change.
    Redo,
    /// Edit the scenario's text.
    Script(script::Input),
    /// Show a draft of the scenario's text that the browser has kept.
    RestoreDraft(Rc<script::ParsedScript>),
    /// Keep the unsent text of a field, given by its name. `None` discards it.
    Type(String, Option<Rc<str>>),
    /// Take the unsent texts that the browser has kept.
    RestoreUnsent(Unsent),
    /// Show a message about the last change, with a button that undoes it.
    OfferUndo(String),
    /// Show a message. True if something went wrong.
    Notify(String, bool),
    /// Report that a command failed, and offer to try it again.
    OfferRetry(String, Rc<Command>),
    /// Whether single-character keys work.
    Keys(bool),
    /// Whether the live region announces events.
    Announce(bool),
    /// Open or change a form for exact values.
    Form(form::FormCommand),
    /// Open the dialog for logs of other systems with a file: its name and its text.
    OpenLog(Rc<str>, Rc<str>),
    /// Ask what to run with a module.
    OpenModule(Rc<ModuleFile>),
    /// Change the log in that dialog.
    EditLog(LogText),
    /// Restart the run with a changed text, and return to the current moment.
    Rerun(String),
    /// Replace the text as one step of undo, and go on from the current moment.
    Revise {
        /// The new text.
        text: String,
        /// The change in words, for undo and screen readers.
        what: String,
    },
    /// Show each replica of a node's part, or their stack again.
    ToggleStack(NodeId),
    /// Set the size of the stage.
    Resize(f64, f64),
    /// Change the arrangement of the stage.
    Stage(StageCommand),
    /// Move the tab stop to a node.
    TabStop(NodeId),
    /// Analyse the run.
    Analysis(analysis::Request),
    /// Change the space-time diagram.
    Diagram(spacetime::Command),
    /// Open a scenario's text.
    OpenText(String),
    /// Open the fragment of an address.
    OpenFragment(String),
    /// Open a scenario of the library.
    OpenLibrary(String),
    /// Open a new exercise after its last move, with its form.
    OpenExercise(String),
    /// Open the stored texts of a run with its branches. If they do not open, execute the command.
    Reopen(Vec<String>, Rc<Command>),
    /// Show why a text could not be opened.
    Repair(OpenError),
    /// Show a moment of a lesson.
    Present(Presentation),
    /// Continue the step that is shown with what the reader has played in it before.
    Resume(Rc<Played>),
    /// Show what the step of a lesson has withheld until its task is answered.
    Reveal,
    /// Press buttons of a lesson, one after the other.
    Press(Vec<Suggestion>, Pressing),
    /// Mark nodes and links for the embedding page.
    Highlight(Vec<Highlight>),
}

/// A marked node or link, with a note.
#[derive(Clone, Debug, PartialEq)]
pub struct Highlight {
    /// The node or link.
    pub what: Selection,
    /// The note; may be empty.
    pub note: Rc<str>,
}

/// A moment of a scenario, from which the run may play on by itself.
#[derive(Clone, Debug, PartialEq)]
pub struct Presentation {
    /// The scenario's text.
    pub scenario: Rc<str>,
    /// The time of the run.
    pub at: Time,
    /// The time up to which it plays; `None`: it stays paused.
    pub play_to: Option<Time>,
    /// The step that it belongs to.
    pub passage: Passage,
}

/// Who presses buttons of a lesson, and what follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pressing {
    /// The reader; then the run plays on.
    Free,
    /// The reader; then the run pauses.
    Turn,
    /// The lesson, to show its solution; then the run pauses. A read-only page allows this.
    Solution,
}

impl Presentation {
    /// The beginning of a step, where the run waits until the reader plays it.
    pub fn of(step: &Step, direction: Direction) -> Presentation {
        let (scenario, passage) = (step.scenario.as_str().into(), Passage::of(step, direction));
        Presentation { scenario, at: step.at, play_to: None, passage }
    }

    /// Turns the beginning of `step` into one of its beats, which plays at once.
    pub fn of_beat(self, step: &Step, beat: usize) -> Presentation {
        let span = self.passage.direction.span(step, beat);
        let (at, play_to) = (span.start, Some(span.end));
        let passage = Passage { beat: Some((beat, span)), taps: Rc::default(), ..self.passage };
        Presentation { at, play_to, passage, ..self }
    }
}

/// The message for a user who tries to change a locked run.
pub const WATCH_ONLY: &str = "This page is read-only: the run cannot be changed here.";

impl Command {
    /// Returns true if the command leaves the run and its position alone, so that the scene need not
    /// be computed again.
    pub(super) fn is_ui_only(&self) -> bool {
        matches!(
            self,
            Command::Select(_)
                | Command::NextMessage
                | Command::NextLink
                | Command::Details(_)
                | Command::SetUp(_)
                | Command::Tab(_)
                | Command::Dialog(_)
                | Command::Context(_)
                | Command::Menu(..)
                | Command::Highlight(_)
                | Command::Dismiss
                | Command::RetryParts
                | Command::Notify(..)
                | Command::OfferRetry(..)
                | Command::Keys(_)
                | Command::Announce(_)
                | Command::RestoreDraft(_)
                | Command::Type(..)
                | Command::RestoreUnsent(_)
                | Command::OfferUndo(_)
                | Command::Form(_)
                | Command::OpenLog(..)
                | Command::OpenModule(_)
                | Command::EditLog(_)
                | Command::Resize(..)
                | Command::Stage(_)
                | Command::TabStop(_)
                | Command::Analysis(_)
                | Command::Diagram(_)
        ) || matches!(self, Command::Script(input) if input.is_ui_only())
    }

    /// Returns true if the command takes the run to another position.
    pub(super) fn navigates(&self) -> bool {
        matches!(
            self,
            Command::Step(_)
                | Command::Jump(..)
                | Command::Seek(_)
                | Command::SeekTime(_)
                | Command::End
                | Command::Turn(_)
                | Command::CancelSeek
                | Command::SwitchBranch(_)
                | Command::Undo
                | Command::Redo
        )
    }

    /// Returns true if the command changes the run, or starts a change. Opening another run does
    /// not count.
    pub(super) fn changes(&self) -> bool {
        use Command::{Act, ActAll, Form, Redo, Rerun, Script, Tune, Undo};
        let dialog = match self {
            // Users can change a shared run where they open it.
            Command::Dialog(Some(dialog)) => {
                use Dialog::{Act, Find, Form, New, Partition, Share};
                matches!(dialog, Act | Find | Form | New | Partition | Share)
            }
            _ => false,
        };
        dialog
            || matches!(self, Command::Press(_, Pressing::Free | Pressing::Turn))
            || matches!(self, Command::Revise { .. } | Command::OpenExercise(_) | Command::Verb(_))
            || matches!(
                self,
                Act(_) | ActAll(_) | Form(_) | Redo | Rerun(_) | Script(_) | Tune(_) | Undo
            )
    }
}
