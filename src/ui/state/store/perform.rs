//! Executes each command on the run and the state of the page.

use std::rc::Rc;

use super::{Command, Store, address, forms, stage};
use crate::sim::action::Action;
use crate::types::NodeId;
use crate::ui::crash_screen;
use crate::ui::hooks::browser;
use crate::ui::state::analysis::{self, Jump};
use crate::ui::state::panes::{Dialog, Tab};
use crate::ui::state::player::Player;
use crate::ui::state::scene::{Scene, Selection};
use crate::ui::state::shell::{Notice, Retry, StageOnly};
use crate::ui::state::source::{self, OpenError, Opened};
use crate::ui::state::spacetime::LogText;
use crate::ui::state::stage::{StageCommand, StageState};

/// What opening a run does to the browser's history.
#[derive(Clone, Copy, PartialEq)]
enum History {
    /// The run gets a new entry.
    Push,
    /// The run overwrites the current entry.
    Replace,
    /// The run comes from the current entry, with its draft and its stored text.
    Restore,
}

impl Store {
    /// Executes a command. Returns the announcement for screen readers, if there is one.
    pub(super) fn perform(&self, command: Command) -> Option<String> {
        let player = || self.0.player.borrow_mut();
        let shell = || self.0.shell.borrow_mut();
        match command {
            // Playback.
            Command::Continue if player().holds() => player().next_caption(),
            Command::Continue | Command::Toggle => return self.toggle(),
            Command::NextCaption => return self.next_caption(),
            Command::Speed(speed) => player().set_speed(speed),
            Command::Narrate => player().set_narrated(true),
            Command::WaitAtCaptions(waits) => player().wait_at_captions(waits),
            Command::ShiftSpeed(by) => {
                player().shift_speed(by);
                return Some(format!("Speed {}×", player().speed_name()));
            }

            // The position in the run.
            Command::Pause => return self.go(Player::pause),
            Command::Step(count) => return self.go(|player| player.step(count)),
            Command::Seek(step) => return self.go(|player| player.seek(step)),
            Command::SeekTime(at) => return self.go(|player| player.seek_time(at)),
            Command::End => return self.go(|player| player.seek(player.session().head())),
            Command::SwitchBranch(id) => return self.go(|player| player.switch(id)),
            Command::Jump(jump, forward) => return self.jump(jump, forward),
            Command::CancelSeek => return Some(self.cancel_seek()),
            Command::SelectLane(lane) => return self.select_lane(lane),

            // Changes of the run.
            Command::Act(action) => return self.act(vec![action]),
            Command::ActAll(actions) => return self.act(actions),
            Command::Undo => return Some(self.undo(true)),
            Command::Redo => return Some(self.undo(false)),
            Command::Script(input) => return self.edit_script(input),
            Command::Form(change) => return forms::perform(self, change),

            // Another run.
            Command::OpenText(text) => return self.open_text(&text),
            Command::OpenFragment(link) => return self.open_link(&link),
            Command::OpenLibrary(id) => return self.open(source::open_library(&id), History::Push),
            Command::Rerun(text) => return self.open(forms::rerun(self, &text), History::Push),
            Command::Present(shown) => return self.present(&shown),

            // Views of the run.
            Command::Select(what) => self.select(what),
            Command::NextMessage => return self.select_next_message(),
            Command::NextLink => return self.select_next_link(),
            Command::Analysis(request) => return self.analysis(request),
            Command::Diagram(command) => return shell().diagram.apply(command, &mut player()),
            Command::Highlight(things) => shell().highlights = Rc::new(things),
            Command::Stage(change) => return self.arrange(change),
            Command::Resize(width, height) => shell().lay_out(self.scene().names, width, height),
            Command::TabStop(node) => {
                shell().stop = node;
                return self.arrange(StageCommand::Reveal(node, false));
            }

            // The page around the run.
            Command::Tab(tab) => shell().tab = tab,
            Command::Dialog(dialog) => self.show_dialog(dialog),
            Command::Context(context) => shell().context = context,
            Command::Dismiss => shell().notice = None,
            Command::Notify(text, is_error) => return self.notify(Notice::new(text, is_error)),
            Command::OfferRetry(text, command) => {
                let retry = Some(Retry(command));
                return self.notify(Notice { retry, ..Notice::new(text, true) });
            }
            Command::Keys(on) => shell().keys = on,
            Command::Announce(on) => {
                shell().announce = on;
                shell().announcement = "".into();
            }
            Command::OpenLog(title, text) => {
                shell().log = Rc::new(LogText { title, text, ..LogText::default() });
                self.send(Command::Dialog(Some(Dialog::Import)));
            }
            Command::EditLog(log) => shell().log = Rc::new(log),
        }
        None
    }

    /// Moves or pauses the run, and announces its position.
    fn go(&self, movement: impl FnOnce(&mut Player)) -> Option<String> {
        self.with_player(movement);
        self.after_move()
    }

    fn jump(&self, jump: Jump, forward: bool) -> Option<String> {
        let (scene, selection) = (self.scene(), self.0.shell.borrow().selection);
        match self.with_player(|player| analysis::jump(player, &scene, selection, jump, forward)) {
            Ok(_) => self.after_move(),
            Err(why) => self.notify(Notice::new(why, false)),
        }
    }

    fn after_move(&self) -> Option<String> {
        self.0.shell.borrow_mut().context = None;
        self.save_hash();
        Some(self.position())
    }

    /// Shows a notice, and returns its text as the announcement.
    pub(super) fn notify(&self, notice: Notice) -> Option<String> {
        let text = notice.text.to_string();
        self.0.shell.borrow_mut().notice = Some(notice);
        Some(text)
    }

    /// Selects a run. Panels, keys and actions on a single message apply to it from now on.
    fn select_lane(&self, lane: usize) -> Option<String> {
        let mut player = self.0.player.borrow_mut();
        if player.session().beside().is_none() || player.lane() == lane {
            return None;
        }
        player.switch_lane();
        let title = player.session().info().title;
        drop(player);
        let mut shell = self.0.shell.borrow_mut();
        if matches!(shell.selection, Some(Selection::Message(_))) {
            shell.selection = None;
        }
        shell.context = None;
        shell.analysis.why = None;
        Some(format!("{title}. {}", self.position()))
    }

    fn analysis(&self, request: analysis::Request) -> Option<String> {
        let explains = matches!(request, analysis::Request::Why(Some(_)));
        let mut shell = self.0.shell.borrow_mut();
        let message = analysis::perform(
            &mut self.0.analyzer.borrow_mut(),
            &mut self.0.player.borrow_mut(),
            &mut shell.analysis,
            request,
        );
        if explains && message.is_some() {
            shell.tab = Tab::Inspect;
            shell.context = None;
            browser::later(0.0, || browser::highlight(None));
        }
        drop(shell);
        self.schedule_search();
        message
    }

    /// Searches the next slice of the run after the page has handled its events.
    pub(super) fn schedule_search(&self) {
        let head = self.0.player.borrow().session().head();
        let needs_search =
            self.0.analyzer.borrow().needs_search(&self.0.shell.borrow().analysis, head);
        if needs_search && !self.0.search_scheduled.replace(true) {
            let store = self.clone();
            browser::later(0.0, move || {
                store.0.search_scheduled.set(false);
                store.send(Command::Analysis(analysis::Request::Search));
            });
        }
    }

    /// Stops a seek at the position that it has reached.
    fn cancel_seek(&self) -> String {
        self.0.player.borrow_mut().stop();
        self.0.analyzer.borrow_mut().cancel_check();
        self.save_hash();
        let text = format!("Stopped. {}", self.position());
        self.0.shell.borrow_mut().notice = Some(Notice::new(&*text, false));
        text
    }

    fn toggle(&self) -> Option<String> {
        if self.0.player.borrow().seeking() {
            return Some(self.cancel_seek());
        }
        let playing = self.0.player.borrow().playing();
        if playing {
            self.0.player.borrow_mut().pause();
            self.save_hash();
            return Some(self.position());
        }
        if self.0.player.borrow_mut().play() {
            return None;
        }
        let manual = self.0.scene.borrow().manual;
        let why = match manual {
            true => "This run is manual. Deliver a message or fire a timer.",
            false => "No events are pending. Take an action, or step back.",
        };
        self.notify(Notice::new(why, false))
    }

    fn next_caption(&self) -> Option<String> {
        let mut player = self.0.player.borrow_mut();
        if player.ended() {
            player.seek(0);
            player.hold_caption();
        }
        if player.playing() {
            player.next_caption();
            return None;
        }
        drop(player);
        self.toggle()
    }

    fn select(&self, what: Option<Selection>) {
        let mut shell = self.0.shell.borrow_mut();
        shell.selection = what;
        shell.context = None;
        shell.analysis.why = None;
        if what.is_some() {
            shell.tab = Tab::Inspect;
        }
    }

    fn select_next_message(&self) -> Option<String> {
        let (scene, mut shell) = (self.scene(), self.0.shell.borrow_mut());
        let Some(next) = next_message(&scene, shell.selection) else {
            return Some("No message is in flight.".into());
        };
        shell.selection = Some(next);
        shell.tab = Tab::Inspect;
        Some(scene.describe(next))
    }

    fn select_next_link(&self) -> Option<String> {
        let (scene, mut shell) = (self.scene(), self.0.shell.borrow_mut());
        shell.selection = next_link(&scene, shell.selection);
        shell.tab = Tab::Inspect;
        shell.selection.map(|link| scene.describe(link))
    }

    fn arrange(&self, change: StageCommand) -> Option<String> {
        let scene = self.scene();
        self.shell(|shell| stage::arrange(shell, scene.lane, scene.names, change))
    }

    /// Opens a dialog, or closes the open one.
    fn show_dialog(&self, dialog: Option<Dialog>) {
        let mut shell = self.0.shell.borrow_mut();
        shell.dialog = dialog;
        shell.context = None;
        shell.cancel_tool();
        if dialog.is_none() {
            // The address of a text that did not open is replaced by that of the new run.
            let repaired = shell.broken.take().is_some();
            // The focus returns to an earlier element, which may send commands.
            drop(shell);
            browser::close_dialog();
            if repaired {
                self.save_hash();
            }
        }
    }

    fn act(&self, actions: Vec<Action>) -> Option<String> {
        self.claim_address();
        // A valid draft becomes the run before the action.
        self.run_draft();
        let (mut branched, mut message, mut failed) = (false, Vec::new(), None);
        let checkpoint = self.0.player.borrow().checkpoint();
        let (was, draft) = {
            let shell = self.0.shell.borrow();
            (self.parsed_script(&shell), shell.script.pending_draft())
        };
        let mut written = Vec::new();
        let names = self.0.player.borrow().session().names();
        for action in actions {
            let line = source::action_line(&action, names);
            let result = self.0.player.borrow_mut().act(action.clone());
            match result {
                Ok(new) => {
                    branched |= new;
                    message.push(line);
                    written
                        .extend(source::recorded_line(self.0.player.borrow().session(), &action));
                }
                Err(why) => {
                    failed = Some(format!("{line}: {why}"));
                    break;
                }
            }
        }
        if !message.is_empty() {
            self.0.player.borrow_mut().comment();
            self.0.undo.borrow_mut().remember(&message.join(", "), checkpoint, draft);
            self.update_undo_labels();
            self.show_written(&was, &written);
            crash_screen::set_scenario(self.with_player(|player| player.text()));
        }
        let mut shell = self.0.shell.borrow_mut();
        if let Some(text) = failed {
            shell.notice = Some(Notice::new(text.as_str(), true));
            return Some(text);
        }
        shell.context = None;
        let news = branched && !self.0.knows_branches.replace(branched);
        shell.notice = news.then(|| {
            Notice::new("This is a new branch. The old run is kept under Branches.", false)
        });
        drop(shell);
        self.0.unsaved.set(true);
        self.save_hash();
        let tail = if branched { ". A new branch begins." } else { "." };
        Some(format!("{}{tail}", message.join(", ")))
    }

    fn open_text(&self, text: &str) -> Option<String> {
        let history = if self.is_repairing_address() { History::Replace } else { History::Push };
        self.open(source::open_text(text), history)
    }

    fn open_link(&self, link: &str) -> Option<String> {
        // The address may hold other work, for example from while this link was loading.
        let is_in_address = self.is_repairing_address() || link == browser::fragment();
        let history = if is_in_address { History::Restore } else { History::Push };
        self.open(address::open_fragment(link), history)
    }

    fn open(&self, opened: Result<Opened, OpenError>, history: History) -> Option<String> {
        if history == History::Push {
            self.claim_address();
        } else {
            self.accept_address();
        }
        if opened.is_ok() {
            // This must come before any borrow: the element that gets the focus back may send commands.
            browser::close_dialog();
        }
        let mut shell = self.0.shell.borrow_mut();
        match opened {
            Err(broken) => {
                let message = broken.problems.first().map(|line| line.to_string());
                shell.broken = Some(Rc::new(broken));
                self.0.error_in_address.set(history != History::Push);
                shell.dialog = Some(Dialog::Repair);
                message
            }
            Ok(opened) => {
                if history == History::Push && address::owns_history() {
                    // The browser's Back returns to the previous run.
                    self.write_address(&shell);
                    browser::push_address();
                }
                let from_address = history == History::Restore;
                let number = if from_address { address::own_number() } else { None };
                self.0.storage_id.set(number);
                let draft = shell.script.pending_draft();
                let mut player = self.0.player.borrow_mut();
                let title = opened.source.title.clone();
                let left = player.replace(opened.tree, opened.source, false);
                if let Some(at) = opened.at {
                    player.seek_position(at);
                }
                let plan = shell.stage.plan;
                shell.stage = StageOnly(Rc::new(StageState::new(
                    plan,
                    player.session(),
                    &player.source().lanes,
                )));
                drop(player);
                self.0.undo.borrow_mut().remember(&format!("open {title}"), left, draft);
                shell.script.set_draft(if from_address { address::draft() } else { None });
                shell.dialog = None;
                shell.broken = None;
                self.0.resume.set(false);
                self.adapt_to_run(&mut shell);
                shell.notice = opened.remark.map(|text| Notice::new(text, false));
                drop(shell);
                self.update_undo_labels();
                self.load_for_draft();
                self.0.hash_at.set(f64::NEG_INFINITY);
                self.save_hash();
                Some(format!("Opened: {title}"))
            }
        }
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
