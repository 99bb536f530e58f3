//! The menu of a node, a link or a message: what it lists, and where it stands.

use super::choices::{Choice, choices, shortcuts, stacked};
use super::command::{Command, Pressing};
use super::panes::{Context, MenuStyle};
use super::passage::Sequel;
use super::scene::{Scene, Selection};
use super::shell::Shell;
use super::spacetime;
use super::stage::StageCommand;
use interleave_catalog as catalog;
use interleave_draw::{Area, Point};
use interleave_model::types::NodeId;
use interleave_sim::action::Action;
use interleave_sim::session::Session;

/// The number of requests or commands among the main actions.
const MAIN_SHORTCUTS: usize = 3;
/// The number of shortcuts, of links and of messages in the list of all actions.
const LISTED_MAX: usize = 10;
/// The distance of a menu from its subject and from the edges of its frame, in pixels.
const GAP: f64 = 4.0;

/// The few actions that a tap on the subject shows.
pub fn main_choices(scene: &Scene, session: &dyn Session, what: Selection) -> Vec<Choice> {
    let mut list = match what {
        Selection::Node(node) => shortcuts(scene, session, node),
        Selection::Region(_) => return choices(scene, what),
        _ => Vec::new(),
    };
    list.truncate(MAIN_SHORTCUTS);
    let keys = main_keys(scene, what);
    // Where work takes time, a slow server teaches more than a paused one.
    let works = catalog::find(scene.info.id).is_some_and(|entry| entry.has_service_time);
    let is_main = |choice: &Choice| match &choice.command {
        Command::Act(Action::Slow(..)) => works,
        Command::Act(Action::Pause { .. }) if works => false,
        _ => choice.key.is_some_and(|key| keys.contains(key)),
    };
    list.extend(choices(scene, what).into_iter().filter(is_main));
    stacked(scene, what, list, true)
}

/// All actions on a node. Those in the words of its protocol come first.
pub fn node_choices(scene: &Scene, session: &dyn Session, node: NodeId) -> Vec<Choice> {
    let mut ready = shortcuts(scene, session, node);
    // Each further request has a form.
    ready.truncate(if scene.names.is_client(node) { MAIN_SHORTCUTS } else { LISTED_MAX });
    let mut list = choices(scene, Selection::Node(node));
    list.retain(|choice| !ready.iter().any(|other| is_same_action(choice, other)));
    list.splice(..0, ready);
    list
}

/// The keys of the main faults.
fn main_keys(scene: &Scene, what: Selection) -> &'static str {
    match what {
        // A client needs the room for its requests.
        Selection::Node(node) if scene.node(node).is_some_and(|it| it.client && !it.paused) => "I",
        Selection::Node(_) | Selection::Region(_) => "CZI",
        Selection::Link(..) => "XH",
        // A message that waits can be delivered, and one that travels can be delayed.
        Selection::Message(name) => match scene.flights.iter().find(|it| it.name == name) {
            Some(flight) if flight.held || flight.due_at.is_none() => "DVU",
            _ => "DWU",
        },
    }
}

/// The items of a menu. `has_graph` is false where nodes have no place and links are not drawn.
pub fn items(
    scene: &Scene,
    session: &dyn Session,
    shell: &Shell,
    context: Context,
    has_graph: bool,
) -> Vec<Choice> {
    let (what, style) = (context.what, shell.menu);
    // A tap picks an answer to a problem, whose run stays as it is.
    if scene.passage.as_ref().is_some_and(|passage| passage.direction.proof.is_some()) {
        return Vec::new();
    }
    let taps = taps(scene, what);
    if style.pills && !taps.is_empty() {
        return taps;
    }
    if style.pills {
        let mut list = main_choices(scene, session, what);
        if !list.is_empty() && !matches!(what, Selection::Region(_)) {
            let all = Command::Menu(context, MenuStyle { pills: false, focus: true, ..style });
            list.push(Choice::new("More…", "Shows all actions.", all));
        }
        return list;
    }

    let Selection::Node(node) = what else { return choices(scene, what) };
    let mut list = [taps, node_choices(scene, session, node)].concat();
    if !has_graph {
        list.retain(|choice| !matches!(choice.command, Command::Stage(StageCommand::StartMove(_))));
        list.extend(surroundings(scene, (context, style), node));
    } else if shell.stage.moved(node) {
        let command = Command::Stage(StageCommand::ResetPosition(node));
        let doc = "Moves the node back to its place in the layout.";
        list.push(Choice::new("Put it back", doc, command));
    }
    if style.in_diagram || shell.stage.is_diagram() && scene.beside.is_none() {
        let command = Command::Diagram(spacetime::Command::Fold(node.0));
        list.push(Choice::new("Fold the lane", "Moves the lane into the last row.", command));
    }
    list
}

/// The moves of a lesson's exercise that a node offers.
fn taps(scene: &Scene, what: Selection) -> Vec<Choice> {
    let (Some(passage), Selection::Node(node)) = (&scene.passage, what) else { return Vec::new() };
    let name = scene.cast.name(node).replace(' ', "");
    let is_meant =
        |word: &str| scene.names.find(word) == Some(node) || name.eq_ignore_ascii_case(word);
    let how = if passage.sequel == Sequel::Turns { Pressing::Turn } else { Pressing::Free };
    let own = passage.taps.iter().filter(|(word, _)| is_meant(word));
    own.map(|(_, button)| {
        Choice::new(&button.text, "Makes this move.", Command::Press(vec![button.clone()], how))
    })
    .collect()
}

/// Returns true if a node offers moves of a lesson's exercise.
pub fn has_taps(scene: &Scene, node: NodeId) -> bool {
    !taps(scene, Selection::Node(node)).is_empty()
}

fn is_same_action(one: &Choice, other: &Choice) -> bool {
    matches!((&one.command, &other.command), (Command::Act(one), Command::Act(other)) if one == other)
}

/// Items that lead to the menus of a node's messages and links.
fn surroundings(scene: &Scene, menu: (Context, MenuStyle), node: NodeId) -> Vec<Choice> {
    let item = |label: String, what: Selection| {
        let command =
            Command::Menu(Context { what, ..menu.0 }, MenuStyle { pills: true, ..menu.1 });
        Choice::new(&label, "Shows its actions.", command)
    };
    let flights = scene.flights.iter().filter(|flight| flight.name.from == node);
    let messages = flights.take(LISTED_MAX).map(|flight| {
        item(format!("Message to {}…", scene.cast.name(flight.to)), Selection::Message(flight.name))
    });
    let links = scene.links.iter().filter(|link| link.a == node || link.b == node);
    let links = links.take(LISTED_MAX).map(|link| {
        let other = if link.a == node { link.b } else { link.a };
        item(format!("Link to {}…", scene.cast.name(other)), Selection::Link(link.a, link.b))
    });
    messages.chain(links).collect()
}

/// Returns the corner of a menu inside its frame: under the anchor, or else above or beside it. Only
/// the sizes of `menu` and `frame` count.
pub fn corner(anchor: Area, menu: Area, frame: Area) -> Point {
    let (right, bottom) = (frame.width - menu.width - GAP, frame.height - menu.height - GAP);
    let centred =
        anchor.at.moved((anchor.width - menu.width) / 2.0, (anchor.height - menu.height) / 2.0);
    let (below, above) = (anchor.at.y + anchor.height + GAP, anchor.at.y - menu.height - GAP);
    let (after, before) = (anchor.at.x + anchor.width + GAP, anchor.at.x - menu.width - GAP);
    let at = match () {
        () if below <= bottom => Point::new(centred.x, below),
        () if above >= GAP => Point::new(centred.x, above),
        () if after <= right => Point::new(after, centred.y),
        () => Point::new(before, centred.y),
    };
    Point::new(at.x.min(right).max(GAP), at.y.min(bottom).max(GAP))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn area(x: f64, y: f64, width: f64, height: f64) -> Area {
        Area { at: Point::new(x, y), width, height }
    }

    #[test]
    fn a_menu_stays_in_its_frame_and_off_its_subject() {
        let (menu, frame) = (Area::new(300.0, 92.0), Area::new(390.0, 320.0));
        let corner = |x, y| corner(area(x, y, 100.0, 60.0), menu, frame);
        assert_eq!(corner(0.0, 10.0), Point::new(4.0, 74.0));
        assert_eq!(corner(290.0, 250.0), Point::new(86.0, 154.0));
    }

    #[test]
    fn a_long_menu_stands_beside_its_subject() {
        let (menu, frame) = (Area::new(200.0, 312.0), Area::new(720.0, 320.0));
        let corner = |x| corner(area(x, 100.0, 100.0, 60.0), menu, frame);
        assert_eq!(corner(50.0), Point::new(154.0, 4.0));
        assert_eq!(corner(600.0), Point::new(396.0, 4.0));
    }
}
