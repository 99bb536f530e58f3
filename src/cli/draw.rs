//! `interleave draw`: draws a scenario at a time as a picture, or during a time span as an animation.

use std::fs;

use clap::{Args, ValueEnum};

use super::{Out, Verdict, input, lesson, progress, remark, values};
use crate::animation::{END_DELAY, FRAMES, Film};
use crate::draw::still::Still;
use crate::draw::{Drawing, Theme, stage, svg};
use crate::formats::picture;
use crate::lesson::beat::Phase;
use crate::lesson::moment::Moment;
use crate::raster;
use crate::scenario::FullScenario;
use crate::scenario::diagnostic::{one_of, quote};
use crate::scenario::link::{self, Position};
use crate::scenario::run::advance;
use crate::scenario::units;
use crate::sim::session::{Session, Watch};
use crate::types::{Span, Time};

/// The default size of a picture, which is that of the usual embed.
const SIZE: (u64, u64) = (720, 480);
/// The minimum and maximum side length of a picture.
const SIDES: std::ops::RangeInclusive<u64> = 240..=4_000;

const EXAMPLES: &str = "\
Examples:
  interleave draw ping-first --at 100ms --theme dark --output ping.png
  interleave draw ping-first --only spacetime > ping.svg
  interleave draw ping-first --from 100ms --at 110ms --output ping.gif
  interleave draw who-is-in-charge --step 2 --output timeouts.png";

/// Draw a scenario as a picture or an animation
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// The time to draw, such as `1.5s`, or the end of an animation [default: the time in the link,
    /// or else a moment that shows the scenario well]
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    at: Option<Time>,
    /// The width in pixels. A PNG file has twice this resolution
    #[arg(long, value_name = "W", value_parser = values::positive, default_value_t = SIZE.0)]
    width: u64,
    /// The height in pixels
    #[arg(long, value_name = "H", value_parser = values::positive, default_value_t = SIZE.1)]
    height: u64,
    /// The colour theme
    #[arg(
        long,
        value_name = "light|dark|print",
        default_value = "light",
        hide_possible_values = true
    )]
    theme: ThemeName,
    /// Draw only one view: `graph`, `rows`, `spacetime`, or the title of another picture of the
    /// system
    #[arg(long, value_name = "PICTURE")]
    only: Option<String>,
    /// Draw step N of a lesson. Give the file, link or id of the lesson as SCENARIO
    #[arg(long, value_name = "N", value_parser = values::positive, conflicts_with_all = ["at", "from", "only"])]
    step: Option<u64>,
    /// Draw the moment after this `beat` line of the lesson's step. The first beat is number 1
    #[arg(long, requires = "step", conflicts_with = "answered", value_name = "NUMBER",
        value_parser = clap::value_parser!(u16).range(1..))]
    beat: Option<u16>,
    /// Draw the step after its prediction is answered or its exercise is solved
    #[arg(long, requires = "step")]
    answered: bool,
    /// The start time of an animation
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    from: Option<Time>,
    /// The address of your site. The file contains a link that opens the scenario there
    #[arg(long, value_name = "URL")]
    url: Option<String>,
    /// The file to write. A `.gif` file is an animation [default: SVG on standard output]
    #[arg(long, value_name = "FILE.svg|.png|.gif")]
    pub output: Option<String>,
}

#[derive(Clone, Copy, ValueEnum)]
pub(super) enum ThemeName {
    Light,
    Dark,
    Print,
}

impl From<ThemeName> for Theme {
    fn from(name: ThemeName) -> Theme {
        match name {
            ThemeName::Light => Theme::Light,
            ThemeName::Dark => Theme::Dark,
            ThemeName::Print => Theme::Print,
        }
    }
}

/// Checks the length of a side of a picture.
pub(super) fn side(flag: &str, given: u64) -> Result<f64, String> {
    let (least, most) = (SIDES.start(), SIDES.end());
    let fault = || format!("`--{flag}` is {given}; expected {least} to {most} pixels");
    SIDES.contains(&given).then_some(given as f64).ok_or_else(fault)
}

/// Runs a scenario up to a time and draws the stage, with title, time and caption.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let theme = options.theme.into();
    let size = (side("width", options.width)?, side("height", options.height)?);
    if let Some(step) = options.step {
        let lesson = lesson::load(&options.scenario)?;
        let place = usize::try_from(step - 1).unwrap_or(usize::MAX);
        let mut moment = match options.beat {
            Some(beat) => Moment::at(&lesson, place, Phase::Beat(usize::from(beat) - 1))?,
            None => Moment::of(&lesson, place, options.answered)?,
        };
        let link = link_to(&moment.scenario, moment.run.now(), &options);
        return write(&moment.figure("", size), theme, &link, &options, out);
    }

    let input = input::load(&options.scenario)?;
    input.warn();
    let scenario = &input.scenario;
    let at = match (options.at, input.position) {
        (Some(at), _) => at,
        (None, Some(position)) => position.at,
        (None, None) => scenario.highlight().0,
    };
    let mut session = scenario.start(Watch::ALL)?;
    let mut lanes = stage::lanes(scenario, &*session);
    if let Some(word) = &options.only {
        let wanted = word.trim_matches('"');
        let offered = scenario.entry.stage_parts();
        let names: Vec<String> = offered.iter().map(|part| part.name()).collect();
        let names: Vec<&str> = names.iter().map(|name| name.trim_matches('"')).collect();
        if !names.contains(&wanted) {
            let names = one_of(&names);
            return Err(format!("there is no picture {}; expected {names}", quote(word)));
        }
        for (lane, run) in lanes.iter_mut().zip(scenario.lanes()) {
            let mut offered = run.entry.stage_parts().into_iter();
            let found = offered.find(|part| part.name().trim_matches('"') == wanted);
            lane.parts = found.map_or_else(|| std::mem::take(&mut lane.parts), |part| vec![part]);
        }
    }
    let mut still = Still::of(scenario, &*session, &lanes);
    let mut figure = |session: &mut dyn Session| {
        still.follow(scenario, session);
        let caption = scenario.caption_at(session.now()).map_or("", |say| &say.text);
        still.figure(session, caption, size)
    };
    if let (Some(("gif", path)), Some(from)) = (ending(&options.output), options.from) {
        let frames = film(&mut *session, scenario, (from, at), figure)?;
        warn_of_missing_letters(frames.iter().map(|(drawing, _)| drawing));
        let progress = progress::Progress::bar("Drawing", frames.len() as u64, "frames");
        let file = raster::gif(frames.iter().inspect(|_| progress.advance()), theme)?;
        return save(path, picture::into_gif(&file, &link_to(scenario, from, &options)));
    }
    advance(&mut *session, at).map_err(|why| format!("the run was ended early: {why}"))?;
    let link = link_to(scenario, session.now(), &options);
    write(&figure(&mut *session), theme, &link, &options, out)
}

/// The link that a file contains; empty if the scenario is too long for one.
fn link_to(scenario: &FullScenario, at: Time, options: &Options) -> String {
    if at > scenario.until {
        let (at, end) = (Span(at), Span(scenario.until));
        remark(&format!(
            "warning: the picture shows {at}, but its link opens at {end}, the end of the run"
        ));
    }
    let fragment = link::encode_full(scenario, Some(Position { at, events: None }));
    fragment.map(|fragment| options.url.clone().unwrap_or_default() + &fragment).unwrap_or_default()
}

/// Writes a still picture.
fn write(
    drawing: &Drawing,
    theme: Theme,
    link: &str,
    options: &Options,
    out: &mut Out,
) -> Result<Verdict, String> {
    match (&options.output, ending(&options.output)) {
        (None, _) => {
            out.text(&picture::into_svg(&svg::write(drawing, theme), link));
            Ok(Verdict::Good)
        }
        (_, Some(("svg", path))) => {
            save(path, picture::into_svg(&svg::write(drawing, theme), link).into_bytes())
        }
        (_, Some(("png", path))) => {
            warn_of_missing_letters([drawing]);
            save(path, picture::into_png(&raster::png(drawing, theme, 2.0)?, link))
        }
        (_, Some(("gif", _))) => Err("a .gif needs `--from T`, its start time".to_string()),
        (Some(path), _) => {
            Err(format!("{path}: expected a name that ends with .svg, .png or .gif"))
        }
    }
}

pub(super) fn warn_of_missing_letters<'a>(drawings: impl IntoIterator<Item = &'a Drawing>) {
    if let Some(warning) = raster::missing_letters(drawings) {
        remark(&warning);
    }
}

/// Splits the path of a file before its extension.
fn ending(path: &Option<String>) -> Option<(&str, &str)> {
    let path = path.as_deref()?;
    Some((path.rsplit_once('.')?.1, path))
}

fn save(path: &str, file: Vec<u8>) -> Result<Verdict, String> {
    fs::write(path, file).map_err(|why| format!("{path}: {why}"))?;
    Ok(Verdict::Good)
}

/// Returns the frames of an animation, each with its length in hundredths of a second.
fn film(
    session: &mut dyn Session,
    scenario: &FullScenario,
    (from, to): (Time, Time),
    mut figure: impl FnMut(&mut dyn Session) -> Drawing,
) -> Result<Vec<(Drawing, u16)>, String> {
    advance(session, from).map_err(|why| format!("the run was ended early: {why}"))?;
    let mut film = Film::new(&scenario.says, to);
    let mut frames = vec![(figure(session), film.reading_delay(from))];
    while let Some(delay) = film.advance(session) {
        frames.push((figure(session), delay));
        if frames.len() > FRAMES {
            let (end, most) = (Span(session.now()), FRAMES);
            return Err(format!(
                "the animation has more than {most} frames; choose `--at` before {end}"
            ));
        }
    }
    if let Some((_, last)) = frames.last_mut() {
        *last = (*last).max(END_DELAY);
    }
    Ok(frames)
}
