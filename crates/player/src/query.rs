//! The parameters in the query of the address.
//!
//! [`PARAMS`] is the single table: the parser uses it, the notice about a wrong value quotes it,
//! and a test writes the list in `docs/reference/embed-reference.md` from it.

use interleave_draw::text;
use interleave_scenario::lex::is_hidden;
use interleave_sim::statement;

/// The allowed values of a parameter.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// `0` or `1`; the bare name means `1`.
    Flag,
    /// One of these words; the first is the default.
    Words(&'static [&'static str]),
    /// A number within these bounds.
    Number(f64, f64),
    /// Any text. Unknown parts are ignored.
    Free,
}

/// A parameter.
#[derive(Clone, Copy, Debug)]
pub struct Param {
    /// Its name.
    pub name: &'static str,
    /// Its values, for users.
    pub values: &'static str,
    /// The default, also for invalid values.
    pub default: &'static str,
    /// The same for the parser.
    pub kind: Kind,
}

const fn param(
    name: &'static str,
    values: &'static str,
    default: &'static str,
    kind: Kind,
) -> Param {
    Param { name, values, default, kind }
}

const FLAG: &str = "0, 1";
const LAYOUTS: &[&str] = &["auto", "ring", "row", "tiers"];
const THEMES: &[&str] = &["auto", "light", "dark"];
const CONTROLS: &[&str] = &["full", "min", "none"];

/// The range of playback speeds.
pub const SPEED: Kind = Kind::Number(0.01, 100.0);

/// The maximum number of buttons, because there is no room for more.
const MAX_TRIES: usize = 2;
/// The widest label of such a button, in pixels.
const TRY_WIDTH: f64 = 260.0;

/// Every parameter, in the order of the documentation.
pub const PARAMS: &[Param] = &[
    param("embed", FLAG, "0", Kind::Flag),
    param("theme", "auto, light, dark", "auto", Kind::Words(THEMES)),
    param("controls", "full, min, none", "full; min with embed", Kind::Words(CONTROLS)),
    param(
        "panels",
        "a list of rules, knobs, state, log, timeline, narration, diagram, properties, clients, \
         compare, branches, script, design, code",
        "all; timeline,narration with embed",
        Kind::Free,
    ),
    param(
        "poster",
        "a time, such as 1.2s",
        "the opening question, or the moment that shows the scenario best",
        Kind::Free,
    ),
    param("try", "actions, such as crash n1", "the usual buttons", Kind::Free),
    param("autoplay", FLAG, "0 for frames and links, otherwise 1", Kind::Flag),
    param("speed", "0.01 to 100", "automatic; 0.1 without captions", SPEED),
    param("loop", FLAG, "0", Kind::Flag),
    param("edit", FLAG, "1", Kind::Flag),
    param("links", FLAG, "1", Kind::Flag),
    param("keys", "focus, off", "focus", Kind::Words(&["focus", "off"])),
    param("lang", "a language tag", "en", Kind::Free),
    param("layout", "auto, ring, row, tiers", "auto", Kind::Words(LAYOUTS)),
    param("motion", "auto, reduce", "auto", Kind::Words(&["auto", "reduce"])),
    param("palette", "default, contrast", "default", Kind::Words(&["default", "contrast"])),
    param("present", FLAG, "0", Kind::Flag),
    param("api", FLAG, "0", Kind::Flag),
    param("autosize", FLAG, "0", Kind::Flag),
];

/// The set of visible controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Controls {
    /// All controls.
    Full,
    /// Playback, help, and a link to the whole page.
    Min,
    /// None; the keyboard still works.
    None,
}

/// The values of all parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Query {
    /// True for an embedded page: only stage, transport and captions.
    pub embed: bool,
    /// `auto`, `light` or `dark`.
    pub theme: &'static str,
    /// The visible controls.
    pub controls: Controls,
    /// The visible panels, separated by commas; `None` for the default.
    pub panels: Option<String>,
    /// The time of the preview picture that a frame shows before it plays.
    pub poster: Option<String>,
    /// Buttons for actions: the text of each button, and its action.
    pub tries: Vec<(String, String)>,
    /// Whether to play at once, unless motion is reduced. By default, frames and links start paused.
    pub autoplay: Option<bool>,
    /// The speed, in virtual seconds per second.
    pub speed: Option<f64>,
    /// Whether the run starts again at its end.
    pub looped: bool,
    /// Whether the user may change the run.
    pub edit: bool,
    /// Whether there are links to other pages.
    pub links: bool,
    /// Whether single-character keys work.
    pub keys: bool,
    /// The language of the page.
    pub lang: String,
    /// The layout of the nodes.
    pub layout: &'static str,
    /// Whether to avoid motion, regardless of the system's setting.
    pub reduced_motion: bool,
    /// `default` or `contrast`.
    pub palette: &'static str,
    /// Whether the page starts by presenting, as on a slide.
    pub present: bool,
    /// Whether the embedding page may send commands.
    pub api: bool,
    /// Whether to send the page's desired height to the embedding page.
    pub autosize: bool,
}

impl Query {
    /// Parses `?embed=1&theme=dark`, and returns errors in it. Unknown parameters, such as a
    /// tracker's, are ignored, and invalid values are replaced by the defaults.
    pub fn parse(query: &str) -> (Query, Vec<String>) {
        Query::parse_with(query, |word| word.parse().ok())
    }

    /// The same with another reader of numbers. The page uses the browser's, because the tables of
    /// Rust's would add 12 KB to a first visit.
    pub fn parse_with(query: &str, number: fn(&str) -> Option<f64>) -> (Query, Vec<String>) {
        let mut given: [Option<String>; PARAMS.len()] = Default::default();
        let mut errors = Vec::new();
        for pair in query.trim_start_matches('?').split('&') {
            // An address that was copied from HTML has `&amp;` for `&`.
            let pair = pair.trim_start_matches("amp;").trim_start_matches("amp%3B");
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            let Some(place) = PARAMS.iter().position(|param| param.name == name) else { continue };
            let Param { values, default, kind, .. } = PARAMS[place];
            let value = match (value, kind) {
                ("", Kind::Flag) => "1".to_string(),
                ("", _) => continue,
                (value, _) => unescape(value).replace(is_hidden, "\u{fffd}"),
            };
            if allowed(kind, &value, number) {
                given[place] = Some(value);
            } else {
                let value: String = value.chars().take(40).collect();
                errors.push(format!(
                    "The address says `{name}={value}`; allowed values: {values}. Using the \
                     default: {default}."
                ));
            }
        }
        let value_of = |name: &str| {
            let place = PARAMS.iter().position(|param| param.name == name);
            place.and_then(|place| given[place].as_deref())
        };
        let on = |name: &str| value_of(name).map(|value| value == "1");
        let embed = on("embed") == Some(true);
        let mut parsed = Query {
            embed,
            theme: word(THEMES, value_of("theme")),
            controls: match value_of("controls") {
                Some("none") => Controls::None,
                Some("min") => Controls::Min,
                None if embed => Controls::Min,
                _ => Controls::Full,
            },
            panels: value_of("panels").map(str::to_string),
            poster: value_of("poster").map(str::to_string),
            tries: value_of("try").map(tries).unwrap_or_default(),
            autoplay: on("autoplay"),
            speed: value_of("speed").and_then(number),
            looped: on("loop") == Some(true),
            edit: on("edit") != Some(false),
            links: on("links") != Some(false),
            keys: value_of("keys") != Some("off"),
            lang: language(value_of("lang").unwrap_or_default()),
            layout: word(LAYOUTS, value_of("layout")),
            reduced_motion: value_of("motion") == Some("reduce"),
            palette: word(&["default", "contrast"], value_of("palette")),
            present: on("present") == Some(true),
            api: on("api") == Some(true),
            autosize: on("autosize") == Some(true),
        };
        // A run that plays automatically must have a control to stop it.
        let moves = parsed.autoplay.unwrap_or(!embed);
        if parsed.controls == Controls::None && moves {
            parsed.controls = Controls::Min;
            errors.push(
                "The address says `controls=none`, but the run plays by itself and must have a \
                 way to stop it. Add `autoplay=0`."
                    .to_string(),
            );
        }
        (parsed, errors)
    }

    /// Returns true if the panel of that name is visible. `usual` is the default.
    pub fn shows(&self, panel: &str, usual: bool) -> bool {
        match &self.panels {
            Some(panels) => panels.split(',').any(|name| name.trim() == panel),
            None => usual,
        }
    }
}

/// Parses `Crash the leader: crash leader; heal` as two actions, of which the first has a name.
fn tries(mut list: &str) -> Vec<(String, String)> {
    let mut tries = Vec::new();
    while !list.is_empty() && tries.len() < MAX_TRIES {
        list = list.trim_start();
        let first = list.split(';').next().unwrap_or(list);
        let is_in_sql = |name: &str| statement::split(name).is_some() && name.contains(['\'', '"']);
        let name = first.trim_end().split_once(": ").map(|it| it.0).filter(|it| !is_in_sql(it));
        let start = name.map_or(0, |name| name.len() + ": ".len());
        let end = first.len().max(start + statement::length(&list[start..]));
        let action = list[start..end].trim();
        if !action.is_empty() {
            let label = text::clip(name.unwrap_or(action), 14.0, false, TRY_WIDTH);
            tries.push((label.to_string(), action.to_string()));
        }
        list = list.get(end + 1..).unwrap_or_default();
    }
    tries
}

/// The theme of that name, if there is one.
pub fn theme(name: &str) -> Option<&'static str> {
    THEMES.iter().copied().find(|theme| *theme == name)
}

/// The language of the page for a requested one: the requested kind of English, or English.
pub fn language(tag: &str) -> String {
    let plain = tag.len() <= 35 && tag.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    let first = tag.split('-').next().unwrap_or_default();
    let whole = tag.split('-').all(|part| (1..=8).contains(&part.len()));
    if plain && whole && first.eq_ignore_ascii_case("en") { tag } else { "en" }.to_string()
}

fn word(words: &'static [&'static str], given: Option<&str>) -> &'static str {
    let found = given.and_then(|given| words.iter().find(|word| **word == given));
    found.unwrap_or(&words[0])
}

fn allowed(kind: Kind, value: &str, number: fn(&str) -> Option<f64>) -> bool {
    match kind {
        Kind::Flag => value == "0" || value == "1",
        Kind::Words(words) => words.contains(&value),
        Kind::Number(least, most) => {
            number(value).is_some_and(|number| (least..=most).contains(&number))
        }
        Kind::Free => true,
    }
}

/// Decodes `%2C` as a comma and `+` as a space. Invalid escapes stay as they are.
fn unescape(value: &str) -> String {
    let mut bytes = Vec::with_capacity(value.len());
    let mut rest = value.as_bytes();
    while let Some((&first, tail)) = rest.split_first() {
        rest = tail;
        let digit = |at: usize| tail.get(at).and_then(|byte| char::from(*byte).to_digit(16));
        bytes.push(match (first, digit(0), digit(1)) {
            (b'%', Some(high), Some(low)) => {
                rest = &tail[2..];
                (high * 16 + low) as u8
            }
            (b'+', ..) => b' ',
            (byte, ..) => byte,
        });
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_value_is_reported_and_the_others_apply() {
        let (query, errors) = Query::parse("?present&speed=inf&panels=rules%2Cknobs");
        assert!(query.present && query.speed.is_none());
        assert!(query.shows("knobs", false) && !query.shows("log", true));
        assert_eq!(errors.len(), 1);
        assert!(errors[0].contains("`speed=inf`"), "{errors:?}");
    }

    #[test]
    fn each_switch_changes_its_own_value() {
        type Change = fn(&mut Query);
        let cases: [(&str, Change); 9] = [
            ("loop=1", |it| it.looped = true),
            ("edit=0", |it| it.edit = false),
            ("links=0", |it| it.links = false),
            ("keys=off", |it| it.keys = false),
            ("api=1", |it| it.api = true),
            ("autosize=1", |it| it.autosize = true),
            ("motion=reduce", |it| it.reduced_motion = true),
            ("layout=row&amp;palette=contrast", |it| (it.layout, it.palette) = ("row", "contrast")),
            ("speed=100&poster=1.2s", |it| {
                (it.speed, it.poster) = (Some(100.0), Some("1.2s".into()))
            }),
        ];
        for (query, change) in cases {
            let mut wanted = Query::parse("").0;
            change(&mut wanted);
            assert_eq!(Query::parse(query), (wanted, vec![]));
        }
    }
}
