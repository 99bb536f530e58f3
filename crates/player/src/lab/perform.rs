//! Executes each command on the run and the state of the page.

use std::rc::Rc;

use super::{Lab, forms, stage};
use crate::analysis::{self, Jump};
use crate::command::Command;
use crate::effect::Effect;
use crate::form::{FormCommand, Subject};
use crate::panes::{Context, Dialog, MenuStyle, Tab};
use crate::run::{Player, stored};
use crate::scene::{Scene, Selection};
use crate::shell::{Notice, Offer, Retry};
use crate::source;
use crate::spacetime::LogText;
use crate::stage::StageCommand;
use crate::unsent::INITIAL_VALUES;
use interleave_model::types::NodeId;
use interleave_model::view::stack;
use interleave_scenario::limits::MAX_TIME;

impl Lab {
    /// Executes a command. Returns the announcement for screen readers, if there is one.
    pub(super) fn perform(&mut self, command: Command) -> Option<String> {
        let Lab { player, shell, .. } = self;
        match command {
            // Playback.
            Command::Continue if player.holds() => player.next_caption(),
            Command::Continue | Command::Toggle => return self.toggle(),
            Command::Watch => return self.watch(),
            Command::NextCaption => return self.next_caption(),
            Command::Turn(forward) if !player.can_turn(forward) => {}
            Command::Turn(true) => player.turn_forward(),
            Command::Turn(false) => return self.go(Player::turn_back),
            Command::RunOn => player.clear_stop_time(),
            Command::Speed(speed) => player.set_speed(speed),
            Command::Narrate => player.set_narrated(true),
            Command::WaitAtCaptions(waits) => player.wait_at_captions(waits),
            Command::ShiftSpeed(by) => {
                player.shift_speed(by);
                return Some(format!("Speed {}×", player.speed_name()));
            }

            // The position in the run.
            Command::Pause => return self.go(Player::pause),
            Command::Step(count) if player.is_by_hand() => {
                return self.go(|player| player.step_by_hand(count));
            }
            Command::Step(count) => return self.go(|player| player.step(count)),
            Command::Seek(step) => return self.go(|player| player.seek(step)),
            Command::SeekTime(at) => return self.go(|player| player.seek_time(at)),
            Command::End => return self.go(|player| player.seek(player.session().head())),
            Command::SwitchBranch(id) => return self.go(|player| player.switch(id)),
            Command::Jump(jump, forward) => return self.jump(jump, forward),
            Command::CancelSeek => return self.cancel_seek(),
            Command::SelectLane(lane) => return self.select_lane(lane),

            // Changes of the run.
            Command::Act(action) => return self.act(vec![action]),
            Command::ActAll(actions) => return self.act(actions),
            Command::Verb(index) => return self.press_verb(index),
            Command::Tune(setting) => return self.tune(&setting),
            Command::Revise { text, what } => return self.revise(&text, &what),
            Command::Undo => return self.undo(true),
            Command::Redo => return self.undo(false),
            Command::Script(input) => return self.edit_script(input),
            Command::RestoreDraft(script) => self.restore_draft(script),
            Command::Form(change) => return forms::perform(self, change),

            // Another run.
            Command::OpenText(text) => return self.open(source::open_text(&text)),
            Command::OpenFragment(link) => return self.open(source::open_fragment(&link)),
            Command::OpenLibrary(id) => return self.open(source::open_library(&id)),
            Command::OpenExercise(text) => return self.open_exercise(&text),
            Command::Reopen(texts, otherwise) => {
                return match stored::open(&texts) {
                    Some(opened) => self.open(Ok(opened)),
                    None => self.perform(Rc::unwrap_or_clone(otherwise)),
                };
            }
            Command::Repair(broken) => return self.open(Err(broken)),
            Command::Rerun(text) => return self.rerun(&text),
            Command::Resume(played) => _ = self.resume_played(&played),
            Command::Present(shown) => return self.present(&shown),
            Command::Reveal => player.reveal(),
            Command::Press(buttons, how) => return self.press(&buttons, how),

            // Views of the run.
            Command::Select(what) => self.select(what),
            Command::NextMessage => return self.select_next_message(),
            Command::NextLink => return self.select_next_link(),
            Command::Analysis(request) => return self.analysis(request),
            Command::Diagram(command) => return shell.diagram.apply(command, player),
            Command::Highlight(things) => shell.highlights = Rc::new(things),
            Command::Stage(change) => return self.arrange(change),
            Command::ToggleStack(node) => return self.toggle_stack(node),
            Command::Resize(width, height) => shell.resize(width, height),
            Command::TabStop(node) => {
                shell.stop = node;
                return self.arrange(StageCommand::Reveal(node, false));
            }

            // The page around the run.
            Command::Details(on) => shell.details = on,
            Command::SetUp(on) => shell.setting_up = on,
            Command::Tab(tab) => {
                shell.open(tab);
                self.left_rules = false;
            }
            Command::Presenting(on) => self.set_presenting(on),
            Command::Dialog(dialog) => self.show_dialog(dialog),
            Command::Context(context) => (shell.context, shell.menu) = (context, MenuStyle::LIST),
            Command::Menu(context, style) => self.open_menu(context, style),
            Command::Dismiss => shell.notice = None,
            Command::RetryParts => (shell.notice, shell.retries) = (None, shell.retries + 1),
            Command::Notify(text, is_error) => return self.notify(Notice::new(text, is_error)),
            Command::OfferRetry(text, command) => {
                let retry = Some(Retry(command));
                return self.notify(Notice { retry, ..Notice::new(text, true) });
            }
            Command::OfferUndo(text) => return self.notify(Notice::offering(text, Offer::Undo)),
            Command::Type(field, text) => self.keep_unsent(field, text),
            Command::RestoreUnsent(unsent) => shell.unsent = unsent,
            Command::Keys(on) => shell.keys = on,
            Command::Announce(on) => {
                shell.announce = on;
                shell.announcement = "".into();
            }
            Command::OpenLog(title, text) => {
                // The initial values were those of the last history.
                shell.unsent.set(INITIAL_VALUES.to_string(), None);
                shell.notice = None;
                let opened = shell.log.opened + 1;
                shell.log = Rc::new(LogText { title, text, opened, ..LogText::default() });
                self.show_dialog(Some(Dialog::Import));
            }
            Command::OpenModule(module) => {
                shell.module = Some(module);
                self.show_dialog(Some(Dialog::Module));
            }
            Command::EditLog(log) => shell.log = Rc::new(log),
        }
        None
    }

    /// Moves or pauses the run, and announces its position.
    pub(super) fn go(&mut self, movement: impl FnOnce(&mut Player)) -> Option<String> {
        movement(&mut self.player);
        self.after_move()
    }

    fn jump(&mut self, jump: Jump, forward: bool) -> Option<String> {
        match analysis::jump(&mut self.player, &self.scene, self.shell.selection, jump, forward) {
            Ok(()) => self.after_move(),
            Err(why) => self.notify(Notice::new(why, false)),
        }
    }

    fn after_move(&mut self) -> Option<String> {
        self.shell.context = None;
        self.effects.push(Effect::Save);
        Some(self.position())
    }

    /// Selects a run. Panels, keys and actions on a single message apply to it from now on.
    fn select_lane(&mut self, lane: usize) -> Option<String> {
        if self.player.session().beside().is_none() || self.player.lane() == lane {
            return None;
        }
        self.player.switch_lane();
        if matches!(self.shell.selection, Some(Selection::Message(_))) {
            self.shell.selection = None;
        }
        self.shell.context = None;
        self.shell.analysis.why = None;
        let title = self.player.session().info().title;
        Some(format!("{title}. {}", self.position()))
    }

    fn analysis(&mut self, request: analysis::Request) -> Option<String> {
        let explains = matches!(request, analysis::Request::Why(Some(_)));
        let Lab { analyzer, player, shell, effects, .. } = self;
        let message = analysis::perform(analyzer, player, &mut shell.analysis, request);
        if explains && message.is_some() {
            shell.open(Tab::Inspect);
            shell.context = None;
            effects.push(Effect::ClearHighlights);
        }
        message
    }

    /// Stops a seek at the position that it has reached.
    fn cancel_seek(&mut self) -> Option<String> {
        self.player.stop();
        self.analyzer.cancel_check();
        self.effects.push(Effect::Save);
        let text = format!("Stopped. {}", self.position());
        self.notify(Notice::new(text, false))
    }

    fn toggle(&mut self) -> Option<String> {
        if self.player.seeking() {
            return self.cancel_seek();
        }
        if self.player.playing() {
            self.player.pause();
            self.effects.push(Effect::Save);
            return Some(self.position());
        }
        if self.play_passage() || self.player.play() {
            return None;
        }
        let why = match self.scene.manual {
            true => "This run is manual. It waits for your next move.",
            false => "No events are pending. Take an action, or step back.",
        };
        self.notify(Notice::new(why, false))
    }

    pub(super) fn watch(&mut self) -> Option<String> {
        if self.player.seeking() {
            self.player.play_to(MAX_TIME);
            return None;
        }
        if self.player.playing() || self.player.is_by_hand() && !self.player.can_turn(true) {
            return None;
        }
        let announcement = self.toggle();
        self.player.hold_caption();
        announcement
    }

    fn next_caption(&mut self) -> Option<String> {
        if self.player.ended() {
            self.player.seek(0);
            return self.watch();
        }
        if self.player.playing() {
            self.player.next_caption();
            return None;
        }
        self.toggle()
    }

    fn select(&mut self, what: Option<Selection>) {
        self.shell.selection = what;
        self.shell.context = None;
        self.shell.analysis.why = None;
        if what.is_some() {
            self.inspect();
        } else if std::mem::take(&mut self.left_rules) {
            self.shell.tab = match () {
                () if self.shell.composed => Tab::Design,
                () if self.shell.has_code => Tab::Code,
                () => Tab::Rules,
            };
        }
    }

    /// Opens the inspector. The rules return when the selection is cleared. A part of a design opens
    /// its form instead, unless the user has chosen the inspector. The code stays open for a message,
    /// and shows the line that has sent it.
    fn inspect(&mut self) {
        if let (Tab::Code, Some(Selection::Message(name))) = (self.shell.tab, self.shell.selection)
            && self.player.session().source_line(name).is_some()
        {
            return;
        }
        let is_part =
            matches!(self.shell.selection, Some(Selection::Node(_) | Selection::Link(..)));
        let has_form = is_part && self.shell.tabs().contains(&Tab::Design);
        if has_form && (self.shell.tab != Tab::Inspect || std::mem::take(&mut self.left_rules)) {
            self.shell.tab = Tab::Design;
            return;
        }
        self.left_rules |= matches!(self.shell.tab, Tab::Rules | Tab::Design | Tab::Code);
        self.shell.tab = Tab::Inspect;
    }

    /// While presenting, the speaker sets the pace: each caption waits.
    fn set_presenting(&mut self, on: bool) {
        if std::mem::replace(&mut self.shell.presenting, on) == on {
            return;
        }
        self.player.wait_at_captions(on || self.shell.reduced_motion);
        if on {
            self.player.set_narrated(true);
        }
        self.shell.lay_out();
        self.effects.push(Effect::Presenting(on));
    }

    fn select_next_message(&mut self) -> Option<String> {
        let Some(next) = next_message(&self.scene, self.shell.selection) else {
            return Some("No message is in flight.".into());
        };
        self.shell.selection = Some(next);
        self.inspect();
        Some(self.scene.describe(next))
    }

    fn select_next_link(&mut self) -> Option<String> {
        self.shell.selection = next_link(&self.scene, self.shell.selection);
        self.inspect();
        self.shell.selection.map(|link| self.scene.describe(link))
    }

    /// Selects an item and opens its menu. The run pauses for a message, which would arrive meanwhile.
    fn open_menu(&mut self, context: Context, style: MenuStyle) {
        let was_paused = self.shell.context.is_some() && self.shell.menu.resumes;
        let pauses = matches!(context.what, Selection::Message(_)) && self.player.playing();
        if pauses {
            self.player.pause();
        }
        self.select(Some(context.what));
        self.shell.context = Some(context);
        self.shell.menu = MenuStyle { resumes: was_paused || pauses, ..style };
    }

    fn toggle_stack(&mut self, node: NodeId) -> Option<String> {
        let board = self.scene.staged.board.clone();
        let stack = board.stack_of(node)?;
        stack::toggle(&mut self.player.opened, &stack.name);
        self.select(Some(Selection::Node(stack.nodes[0])));
        self.shell.stop = stack.nodes[0];
        // The card of any other replica is gone, and the focus must not go with it.
        self.effects.extend((node != stack.nodes[0]).then_some(Effect::Focus("stage")));
        let form = if board.is_open(stack) { "one card" } else { "a card each" };
        Some(format!("The replicas of {} have {form}.", stack.name))
    }

    fn arrange(&mut self, change: StageCommand) -> Option<String> {
        // Without a graph there is no node to point at, so a form asks for it.
        if let StageCommand::PickNode(pending) = &change
            && !self.shell.has_graph(self.scene.lane)
        {
            let command = self.scene.info.commands.iter().position(|it| it.id == pending.what)?;
            return forms::perform(
                self,
                FormCommand::Open(Subject::Command(pending.node, command)),
            );
        }
        stage::arrange(&mut self.shell, self.scene.lane, self.scene.names, change)
    }
}

fn next_message(scene: &Scene, selection: Option<Selection>) -> Option<Selection> {
    let at = match selection {
        Some(Selection::Message(name)) => {
            scene.flights.iter().position(|flight| flight.name == name).map_or(0, |at| at + 1)
        }
        _ => 0,
    };
    let flight = scene.flights.get(at).or_else(|| scene.flights.first())?;
    Some(Selection::Message(flight.name))
}

fn next_link(scene: &Scene, selection: Option<Selection>) -> Option<Selection> {
    let servers = NodeId(scene.names.servers);
    let links: Vec<_> = scene.links.iter().filter(|link| link.b < servers).collect();
    let at = match selection {
        Some(Selection::Link(a, b)) => {
            links.iter().position(|link| (link.a, link.b) == (a, b)).map_or(0, |at| at + 1)
        }
        Some(Selection::Node(node)) => {
            links.iter().position(|link| link.a == node || link.b == node).unwrap_or(0)
        }
        _ => 0,
    };
    let link = links.get(at).or_else(|| links.first())?;
    Some(Selection::Link(link.a, link.b))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::testing::{SILENT, STORY};
    use crate::script::Input;
    use crate::tuning::Setting;
    use interleave_sim::action::Action;

    #[test]
    fn seeking_back_and_forth_gives_the_same_run() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(325);
        let (step, head) = (lab.scene.step, lab.scene.head);
        assert_eq!((step, head), (9, 9), "three questions, with three events each");
        lab.send(Command::Seek(step));
        let digest = lab.scene.digest;
        lab.send(Command::Step(-4));
        assert_eq!((lab.scene.step, lab.scene.head, lab.ms()), (5, 9, 210));
        lab.send(Command::End);
        assert_eq!((lab.scene.step, lab.scene.digest), (step, digest));
    }

    #[test]
    fn the_timeline_spans_the_scenario_and_keeps_what_lies_beyond() {
        let mut lab = Lab::of(SILENT, "");
        assert_eq!(lab.scene.end, 500_000);
        lab.seek_ms(900);
        lab.seek_ms(100);
        assert_eq!(lab.scene.end, 900_000);
    }

    #[test]
    fn a_dialog_pauses_the_run_until_it_closes() {
        let mut lab = Lab::of(STORY, "");
        for (dialog, resumes) in [(Dialog::Help, true), (Dialog::Share, false)] {
            lab.send(Command::Watch);
            lab.send(Command::Dialog(Some(dialog)));
            assert!(!lab.scene.playing);
            lab.send(Command::Dialog(None));
            assert_eq!(lab.scene.playing, resumes);
        }
    }

    #[test]
    fn a_text_with_errors_leaves_the_run_alone() {
        let mut lab = Lab::of(STORY, "");
        lab.send(Command::OpenText("interleave 1\npong\n".into()));
        assert_eq!((lab.shell.dialog, lab.player.text().as_str()), (Some(Dialog::Repair), STORY));
    }

    #[test]
    fn the_rules_return_when_the_selection_is_cleared() {
        let mut lab = Lab::of(SILENT, "");
        lab.send(Command::Select(Some(Selection::Node(NodeId(1)))));
        assert_eq!(lab.shell.tab, Tab::Inspect);
        lab.send(Command::Select(None));
        assert_eq!(lab.shell.tab, Tab::Rules);
    }

    #[test]
    fn a_jump_without_a_target_keeps_the_position() {
        // The client of this run makes no request.
        let mut lab = Lab::of("interleave 1\nraft nodes=3 clients=1\nuntil 2s\n", "");
        lab.seek_ms(1_000);
        let before = (lab.scene.now, lab.scene.digest);
        lab.send(Command::Select(Some(Selection::Node(NodeId(3)))));
        lab.send(Command::Jump(Jump::Node, true));
        assert_eq!((lab.scene.now, lab.scene.digest), before);
        let notice = &lab.shell.notice.as_ref().expect("the jump is explained").text;
        assert!(notice.starts_with("There is no event at c1 after this"), "{notice}");
    }

    #[test]
    fn links_and_messages_are_selected_in_turn() {
        let mut lab = Lab::of(&format!("{SILENT}at 100ms n2 ask n3\n"), "");
        lab.seek_ms(105);
        let mut next = |command: &Command| {
            lab.send(command.clone());
            lab.shell.announcement.to_string()
        };
        let links = ["n1 and n2", "n1 and n3", "n2 and n3", "n1 and n2"];
        assert_eq!(
            links.map(|_| next(&Command::NextLink)),
            links.map(|it| format!("Link between {it}"))
        );
        let messages = ["n2#1 from n2 to n3", "n1#1 from n1 to n2", "n2#1 from n2 to n3"];
        assert_eq!(
            messages.map(|_| next(&Command::NextMessage)),
            messages.map(|it| format!("Ping {it}"))
        );
    }

    #[test]
    fn the_speed_goes_from_stop_to_stop_and_stays_at_its_ends() {
        let mut lab = Lab::of(STORY, "");
        for (by, speed) in [(1, 0.2), (2, 1.0), (-1, 0.5), (-9, 0.01), (99, 100.0)] {
            lab.send(Command::ShiftSpeed(by));
            assert_eq!((lab.scene.speed, lab.scene.captions.narrated), (speed, false));
            assert_eq!(*lab.shell.announcement, format!("Speed {speed}×"));
        }
        lab.send(Command::Narrate);
        assert!(lab.scene.captions.narrated);
    }

    #[test]
    fn only_the_menu_of_a_message_pauses_the_run() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(105);
        lab.send(Command::Toggle);
        let message = Selection::Message(lab.scene.flights[0].name);
        for (what, pauses) in [(Selection::Node(NodeId(0)), false), (message, true)] {
            lab.send(Command::Menu(Context { what, x: 0.0, y: 0.0 }, MenuStyle::LIST));
            assert_eq!((lab.scene.playing, lab.shell.menu.resumes), (!pauses, pauses));
            assert_eq!(lab.shell.selection, Some(what));
        }
    }

    #[test]
    fn a_step_shows_its_node_as_it_was_before_and_lets_its_message_arrive() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(110);
        let asker = lab.scene.nodes[0].view.clone();
        lab.send(Command::Step(1));
        assert_eq!(lab.scene.before.as_ref().map(|node| &node.view), Some(&asker));
        assert_ne!(lab.scene.nodes[0].view, asker);
        assert_eq!((lab.player.shown(), lab.player.arriving().len()), (110_000.0, 1));
        lab.settle();
        assert_eq!((lab.player.shown(), lab.player.arriving().len()), (120_000.0, 0));
    }

    #[test]
    fn a_locked_run_ignores_every_change_and_can_still_be_watched() {
        let mut lab = Lab::of(SILENT, "edit=0");
        for command in [
            Command::Rerun(STORY.into()),
            Command::Revise { text: STORY.into(), what: String::new() },
            Command::Script(Input::Write(STORY.into(), (1, 1), None)),
            Command::Tune(Setting::Flaw("answer_unasked", true)),
            Command::ActAll(vec![Action::Heal]),
            Command::Form(FormCommand::Open(Subject::Run)),
            Command::Dialog(Some(Dialog::Partition)),
        ] {
            lab.send(command.clone());
            assert_eq!((&*lab.player.text(), lab.shell.dialog), (SILENT, None), "{command:?}");
        }
        lab.send(Command::Step(2));
        assert_eq!(lab.scene.step, 2);
    }
}
