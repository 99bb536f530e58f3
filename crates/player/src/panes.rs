//! The parts of the page that can be open: a tab, a dialog, a menu on the stage.

use super::query::Query;
use super::scene::Selection;
use interleave_sim::request::Pick;

/// A tab beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The forms and the goals of a design.
    Design,
    /// The editor of the user's code.
    Code,
    /// The inspector of the selection, or an overview.
    Inspect,
    /// The list of events.
    Events,
    /// The properties and expectations.
    Properties,
    /// The clients' calls.
    Clients,
    /// The comparison of two runs side by side.
    Compare,
    /// The tree of branches.
    Branches,
    /// The editor of the scenario's text.
    Script,
    /// The rules of the protocol.
    Rules,
}

impl Tab {
    /// Every panel, in the order of the tabs.
    pub const ALL: [Tab; 10] = [
        Tab::Design,
        Tab::Code,
        Tab::Rules,
        Tab::Compare,
        Tab::Inspect,
        Tab::Events,
        Tab::Properties,
        Tab::Clients,
        Tab::Branches,
        Tab::Script,
    ];

    /// Returns true if the address allows this panel. It names two of them `state` and `log`. A
    /// locked run has neither the editors nor the branches.
    pub fn shown(self, query: &Query) -> bool {
        let name = match self {
            Tab::Inspect => "state",
            Tab::Events => "log",
            tab => tab.word(),
        };
        let changes = matches!(self, Tab::Design | Tab::Script | Tab::Branches);
        query.shows(name, !query.embed) && (query.edit || !changes)
    }

    /// The text of the tab.
    pub fn title(self) -> &'static str {
        match self {
            Tab::Design => "Design",
            Tab::Code => "Code",
            Tab::Rules => "Rules",
            Tab::Compare => "Compare",
            Tab::Inspect => "Inspect",
            Tab::Events => "Events",
            Tab::Properties => "Properties",
            Tab::Clients => "Clients",
            Tab::Branches => "Branches",
            Tab::Script => "Script",
        }
    }

    /// The name of the panel in ids.
    pub fn word(self) -> &'static str {
        match self {
            Tab::Design => "design",
            Tab::Code => "code",
            Tab::Rules => "rules",
            Tab::Compare => "compare",
            Tab::Inspect => "inspect",
            Tab::Events => "events",
            Tab::Properties => "properties",
            Tab::Clients => "clients",
            Tab::Branches => "branches",
            Tab::Script => "script",
        }
    }
}

/// A dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Keys, settings and shapes.
    Help,
    /// The scenarios that come with the page.
    Library,
    /// The starting points of a design.
    New,
    /// A link to this run.
    Share,
    /// All actions on the run.
    Act,
    /// Choose the sides of a partition.
    Partition,
    /// Fill in exact values.
    Form,
    /// Correct a text that could not be opened.
    Repair,
    /// Open a log of another system.
    Import,
    /// Choose a run for a WASI module.
    Module,
    /// Change the regions.
    Regions,
    /// Find a counterexample.
    Find,
    /// The figures of the load, and sweeps.
    Load,
    /// The highest rate that keeps the goals.
    BreakingPoint,
    /// The single faults that break a goal.
    SingleFaults,
    /// The trace of a request.
    Request(Pick),
    /// Ask whether a new exercise may replace the run.
    NewExercise,
    /// Export an exercise with blanks.
    Question,
    /// Edit or paste the SQL of all consoles.
    Sql,
}

/// A menu at a place of the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Context {
    /// Its subject.
    pub what: Selection,
    /// The horizontal position, in pixels from the stage's left edge.
    pub x: f64,
    /// The vertical position, from its top.
    pub y: f64,
}

/// How a menu is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MenuStyle {
    /// True for the main actions as pills, false for all actions as a list.
    pub pills: bool,
    /// True if the menu takes the focus.
    pub focus: bool,
    /// True in the diagram under the stage.
    pub in_diagram: bool,
    /// True if the run was paused for the menu, and plays on when it closes.
    pub resumes: bool,
}

impl MenuStyle {
    /// All actions as a list.
    pub const LIST: MenuStyle =
        MenuStyle { pills: false, focus: true, in_diagram: false, resumes: false };

    /// The main actions as pills.
    pub fn pills(focus: bool) -> MenuStyle {
        MenuStyle { pills: true, focus, ..MenuStyle::LIST }
    }
}
