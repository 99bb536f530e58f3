//! Runs the scenario again with another parameter or flaw, up to the present moment.

use super::Lab;
use crate::describe;
use crate::effect::Effect;
use crate::passage::{Passage, Sequel};
use crate::shell::Notice;
use crate::source::{self, Opened};
use crate::tuning::{self, Setting};
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::{Part, part};
use interleave_scenario::Document;
use interleave_scenario::limits::MAX_TIME;
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::session::Session;

/// A text as its author wrote it. It returns, with its captions, when all settings are back.
pub(super) struct Untuned {
    text: String,
    settings: Settings,
    /// The text after the last change of a setting. Any other change ends the way back.
    tuned: String,
}

/// The parameters and flaws of each run, in their order.
type Settings = Vec<(Vec<ParamValue>, Vec<bool>)>;

/// This is in the file of the controls that change a setting, and is loaded with them.
#[cfg(target_arch = "wasm32")]
pub static TUNE: Part<Tune> = part!(controls as tune, Tune, Lab::run_tuned);

#[cfg(target_arch = "wasm32")]
type Tune = fn(&mut Lab, &Setting) -> Option<String>;

impl Lab {
    /// Changes a setting. A run that plays goes on playing.
    pub(super) fn tune(&mut self, setting: &Setting) -> Option<String> {
        #[cfg(target_arch = "wasm32")]
        return TUNE.get()?(self, setting);
        #[cfg(not(target_arch = "wasm32"))]
        self.run_tuned(setting)
    }

    fn run_tuned(&mut self, setting: &Setting) -> Option<String> {
        self.effects.push(Effect::ClaimAddress);
        self.run_draft();
        let opened = match self.open_tuned(setting) {
            Ok(opened) => opened?,
            Err(why) => return self.notify(Notice::new(why, true)),
        };

        let playing = self.player.playing();
        let left = self.player.replace_here(opened);
        if playing {
            let closed = self.player.passage().filter(|passage| passage.sequel != Sequel::Free);
            self.player.play_to(closed.map_or(MAX_TIME, Passage::to));
        }

        let what = match setting {
            Setting::Param(name, value) => format!("{} set to {value}", describe::words(name)),
            Setting::Flaw(_, true) => "a rule switched off".to_string(),
            Setting::Flaw(_, false) => "a rule switched on".to_string(),
        };
        self.remember_edit(&what, left);
        self.adapt_to_run();
        self.update_undo_labels();
        self.effects.push(Effect::SaveAction);
        Some(format!("The run is repeated with {what}."))
    }

    /// Opens the text with the setting. `None` if that changes nothing.
    fn open_tuned(&mut self, setting: &Setting) -> Result<Option<Opened>, String> {
        let open =
            |text: &str| source::open_text(text).map_err(|broken| broken.problems.join("\n"));
        let (text, before) = (self.player.text(), settings(self.player.session()));
        let document = tuning::without_story(&Document::parse(&text));
        let tuned = tuning::apply(&self.player, &document, setting).to_string();
        let opened = open(&tuned)?;
        let after = settings(opened.tree.session());
        if after == before {
            return Ok(None);
        }

        let untuned = match self.untuned.take().filter(|untuned| untuned.tuned == text) {
            Some(untuned) if untuned.settings == after => return open(&untuned.text).map(Some),
            Some(untuned) => Untuned { tuned, ..untuned },
            None => Untuned { text, settings: before, tuned },
        };
        // The author's captions do not know the user's actions either.
        let is_authored = !source::acted(self.player.session());
        self.untuned = is_authored.then_some(untuned);
        Ok(Some(opened))
    }
}

fn settings(run: &dyn Session) -> Settings {
    let of = |Params { values, flaws, .. }: &Params| (values.clone(), flaws.clone());
    let mut all = vec![of(&run.setup().params)];
    all.extend(run.beside().map(|other| of(&other.setup().params)));
    all.rotate_left(run.lane());
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::lab::testing::{SILENT, STORY};

    fn interval(value: &str) -> Command {
        Command::Tune(Setting::Param("interval", value.to_string()))
    }

    #[test]
    fn a_knob_repeats_the_run_up_to_the_same_moment_and_the_link_keeps_it() {
        let mut lab = Lab::of(SILENT, "");
        lab.seek_ms(325);
        lab.send(Command::Toggle);
        lab.send(interval("300ms"));
        assert_eq!((lab.ms(), lab.scene.step, lab.scene.playing), (325, 3, true));
        let link = lab.read().share(true).expect("a link").fragment;
        let opened = source::open_fragment(&link).expect("a run");
        assert_eq!(opened.tree.session().setup().params.values, [ParamValue::Duration(300_000)]);
    }

    #[test]
    fn captions_leave_with_a_setting_and_return_with_it() {
        let mut lab = Lab::of(STORY, "");
        let flaw = |on| Command::Tune(Setting::Flaw("answer_unasked", on));
        for command in [interval("30ms"), flaw(true), interval("100ms")] {
            lab.send(command);
            assert_eq!(lab.scene.captions.count, 0);
            assert!(lab.player.text().contains("# say 150ms \"Second.\""));
        }
        assert!(lab.scene.has_flaw("answer_unasked"));
        lab.send(flaw(false));
        assert_eq!(lab.player.text(), STORY);
    }

    #[test]
    fn an_action_between_two_settings_is_kept() {
        let mut lab = Lab::of(STORY, "");
        lab.send(interval("30ms"));
        lab.take("crash n3");
        lab.send(interval("100ms"));
        assert!(lab.player.text().contains("crash n3"));
    }

    #[test]
    fn of_two_runs_only_the_selected_one_changes() {
        let text = SILENT.replace("network", "beside ping\nflaw answer_unasked\nnetwork");
        let mut lab = Lab::of(&text, "");
        lab.send(Command::SelectLane(1));
        lab.send(interval("1s"));
        lab.send(Command::Tune(Setting::Flaw("answer_unasked", false)));
        let lane = |us, flawed| (vec![ParamValue::Duration(us)], vec![flawed]);
        assert_eq!(settings(lab.player.session()), [lane(100_000, true), lane(1_000_000, false)]);
    }

    #[test]
    fn a_value_between_the_stops_gets_a_stop_of_its_own() {
        let lab = Lab::of(&SILENT.replace("nodes=3", "interval=50ms"), "");
        let dial = &tuning::dials(&lab.player)[0];
        let stops: Vec<String> = dial.stops.iter().map(ToString::to_string).collect();
        assert_eq!((stops.join(" ").as_str(), dial.at), ("10ms 30ms 50ms 100ms 300ms 1s", 2));
    }

    #[test]
    fn a_stop_is_left_out_if_it_renames_a_node_of_an_action() {
        let has_style = |node: &str| {
            let lines = format!("saga style=choreographed\nat 9s drop {node} > n2\nposter 8s");
            let lab = Lab::of(&format!("interleave 1\n{lines}\n"), "");
            tuning::dials(&lab.player).iter().any(|dial| dial.param == "style")
        };
        assert!(has_style("n1"));
        assert!(!has_style("Gateway"));
    }

    #[test]
    fn the_load_changes_from_now_on_and_the_link_keeps_it() {
        assert_eq!(tuning::rates(&Lab::of(SILENT, "").player), [0; 0]);
        let mut lab = Lab::of("interleave 1\nraft nodes=3 clients=2\nat 0s load 7/s\n", "");
        lab.seek_ms(1_000);
        assert_eq!(tuning::rates(&lab.player), [0, 1, 2, 5, 7, 10, 20, 50, 100, 200, 500, 1_000]);
        lab.take("load 50/s");
        assert_eq!((lab.ms(), lab.scene.rate), (1_000, 50));
        let link = lab.read().share(true).expect("a link").fragment;
        let opened = source::open_fragment(&link).expect("a run");
        assert_eq!(opened.tree.session().setup().script.len(), 2);
    }

    #[test]
    fn a_load_that_the_user_starts_brings_the_limit_of_its_own_run() {
        let mut lab = Lab::of("interleave 1\nmulti_paxos\nbeside multi_paxos bundle=1\n", "");
        assert_eq!(lab.player.bottlenecks(), [""; 0]);
        lab.take("load 500/s");
        let limits = lab.player.bottlenecks();
        assert!(matches!(&limits[..], [it] if it.starts_with("bundle: 1: under")), "{limits:?}");
        lab.send(Command::SelectLane(1));
        assert_eq!(lab.player.bottlenecks(), limits);
    }

    #[test]
    fn every_stop_and_switch_of_the_library_works() {
        for entry in interleave_scenario::library::all() {
            let mut lab = Lab::of(entry.text, "");
            let mut all = Vec::new();
            for dial in tuning::dials(&lab.player) {
                let others = dial.stops.iter().filter(|stop| **stop != dial.stops[dial.at]);
                all.extend(others.map(|stop| Setting::Param(dial.param, stop.to_string())));
            }
            let flaws = lab.scene.info.flaws.iter();
            all.extend(flaws.map(|flaw| Setting::Flaw(flaw.id, !lab.scene.has_flaw(flaw.id))));
            for setting in all {
                let changed = lab.open_tuned(&setting).map(|opened| opened.is_some());
                assert_eq!(changed, Ok(true), "{}: {setting:?}", entry.id);
            }
        }
    }
}
