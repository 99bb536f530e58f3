//! The whole state of the laboratory, and the only code that changes it.

mod act;
pub mod forms;
mod frame;
mod open;
mod perform;
mod reader;
mod resume;
mod revise;
mod script;
mod stage;
#[cfg(test)]
pub(crate) mod testing;
pub mod tune;
mod turns;
mod undo;

use std::rc::Rc;

pub use self::frame::Frame;
pub use self::reader::Reader;
use self::tune::Untuned;
use self::undo::Undo;
use super::analysis::{self, Analyzer};
use super::command::{Command, WATCH_ONLY};
use super::describe;
use super::effect::Effect;
use super::panes::Dialog;
use super::played::Turns;
use super::run::Player;
use super::scene::Scene;
use super::shell::{Notice, Shell, StageOnly};
use super::source::Opened;
use super::stage::StageState;

/// A run and the page around it.
pub struct Lab {
    player: Player,
    shell: Shell,
    analyzer: Analyzer,
    undo: Undo,
    turns: Turns,
    /// The run at its present position.
    scene: Rc<Scene>,
    /// The effects of the current command.
    effects: Vec<Effect>,
    /// The text before knobs and switches changed it.
    untuned: Option<Untuned>,
    /// True if a selection has replaced the rules by the inspector.
    left_rules: bool,
    /// Whether the user already knows where to find the branches.
    knows_branches: bool,
    /// Whether to continue playing when the open dialog closes.
    resume: bool,
    /// The time of the last announcement during playback.
    announced_at: f64,
    /// The time of the last update of the progress.
    progress_at: f64,
    /// How long the scene has been out of date, in milliseconds.
    scene_age_ms: f64,
}

impl Lab {
    /// Creates the laboratory with a run. `clock` returns the time in milliseconds, by which work is
    /// divided into slices.
    pub fn new(opened: Opened, mut shell: Shell, clock: fn() -> f64) -> Lab {
        let stage = StageState::new(shell.stage.plan, opened.tree.session(), &opened.source.lanes);
        shell.stage = StageOnly(Rc::new(stage));
        if let Some(text) = opened.source.notice() {
            shell.notice.get_or_insert_with(|| Notice::new(text, false));
        }

        let mut player = Player::new(opened.tree, opened.source, clock);
        player.follow(&shell.query, shell.reduced_motion);
        shell.welcome(&mut player);
        match (opened.at, opened.poster) {
            (Some(at), _) => player.seek_position(at),
            (None, Some(at)) => player.show_poster(at),
            (None, None) => {}
        }
        if let Some(speed) = shell.query.speed {
            player.set_speed(speed);
        }

        let scene = Rc::new(player.scene(player.source().service));
        shell.follow(&scene, &player);
        shell.diagram.follow(&scene);
        Lab {
            player,
            shell,
            analyzer: Analyzer::default(),
            undo: Undo::default(),
            turns: Turns::default(),
            scene,
            effects: Vec::new(),
            untuned: None,
            left_rules: false,
            knows_branches: false,
            resume: false,
            announced_at: 0.0,
            progress_at: 0.0,
            scene_age_ms: 0.0,
        }
    }

    /// The run at its present position. The pointer changes whenever the run may have changed.
    pub fn scene(&self) -> &Rc<Scene> {
        &self.scene
    }

    /// The state of the page around the run.
    pub fn shell(&self) -> &Shell {
        &self.shell
    }

    /// Gives access to data of the run that no scene contains.
    pub fn read(&mut self) -> Reader<'_> {
        Reader(self)
    }

    /// Executes a command. Returns what is left for the browser to do, in order.
    pub fn apply(&mut self, command: Command) -> Vec<Effect> {
        let command = match self.shell.query.edit || !command.changes() {
            true => command,
            false => Command::Notify(WATCH_ONLY.to_string(), false),
        };
        let ui_only = command.is_ui_only();
        // Pointer movements send these commands often, but they rarely affect the page around the
        // stage.
        let often =
            matches!(command, Command::Stage(_) | Command::Analysis(analysis::Request::Search));
        let (was, played) = (self.shell.fast_changing(), self.player.playing());

        self.make_room();
        if command.navigates() {
            self.turns.cancel();
        }
        let announcement = self.perform(command);
        let has_moved = self.take_turns();
        let announcement = self.report_failure().or(announcement);

        if !self.player.seeking() {
            self.shell.progress = None;
        }
        self.shell.stamp += u32::from(!often || self.shell.fast_changing() != was);
        if !ui_only || has_moved || self.player.playing() != played {
            self.refresh_scene();
        }
        self.announce(announcement);
        std::mem::take(&mut self.effects)
    }

    /// The parts, for the released accessors of the page's store.
    #[cfg(target_arch = "wasm32")]
    pub fn parts(&mut self) -> (&mut Player, &mut Shell, &mut Analyzer) {
        (&mut self.player, &mut self.shell, &mut self.analyzer)
    }

    fn refresh_scene(&mut self) {
        self.scene = Rc::new(self.player.scene(self.player.source().service));
        self.shell.follow(&self.scene, &self.player);
        self.shell.diagram.follow(&self.scene);
        self.analyzer.sync_branch(self.player.branch(), &mut self.shell.analysis);
    }

    /// Opens a dialog, or closes the open one. The run pauses while a dialog is open. A shared link
    /// is to the current moment, so after sharing the run stays paused.
    fn show_dialog(&mut self, dialog: Option<Dialog>) {
        self.shell.dialog = dialog;
        self.shell.context = None;
        self.shell.cancel_tool();
        match dialog {
            Some(dialog) if self.player.playing() => {
                self.player.pause();
                self.resume = dialog != Dialog::Share;
            }
            Some(_) => {}
            None => {
                if std::mem::take(&mut self.resume) {
                    self.player.play();
                }
                self.effects.push(Effect::CloseDialog);
                self.leave_repair();
            }
        }
    }

    /// Keeps the text of a field until it is submitted. `None` discards it.
    fn keep_unsent(&mut self, field: String, text: Option<Rc<str>>) {
        self.shell.unsent.set(field, text);
        self.effects.push(Effect::Save);
    }

    /// Shows a notice, and returns its text as the announcement.
    fn notify(&mut self, notice: Notice) -> Option<String> {
        let text = notice.text.to_string();
        self.shell.notice = Some(notice);
        Some(text)
    }

    /// Returns the reason if a seek ended at another position.
    fn report_failure(&mut self) -> Option<String> {
        let why = self.player.take_failure()?;
        self.shell.stamp += 1;
        self.notify(Notice::new(why, false))
    }

    fn announce(&mut self, text: Option<String>) {
        if let Some(text) = text.filter(|_| self.shell.announce) {
            self.shell.announcement = text.into();
        }
    }

    /// Describes the position of the run.
    fn position(&mut self) -> String {
        if self.player.seeking() {
            return "Seeking.".to_string();
        }
        let session = self.player.session_mut();
        let (step, now) = (session.step_count(), session.now());
        let what = if step == 0 { None } else { session.event(step) };
        let what = what.map(|event| self.player.teller().sentence(&event)).unwrap_or_default();
        format!("Event {step}, {}. {what}", describe::clock(now))
    }
}
