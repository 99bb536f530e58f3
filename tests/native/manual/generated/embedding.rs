//! The parameters of an address, from the table that the parser reads.
//!
//! Their descriptions stand here, so that they add nothing to the page's download.

use interleave::player::query::{Kind, PARAMS};

/// The description of each parameter, in the order of [`PARAMS`].
const DESCRIPTIONS: [(&str, &str); PARAMS.len()] = [
    (
        "embed",
        "With `1`, shows a compact figure that starts paused. The figure has the stage, the \
         caption, buttons for actions, the time controls and a link to the full laboratory.",
    ),
    ("theme", "The colour theme. `auto` follows the reader's system."),
    (
        "controls",
        "Which buttons are shown. `min` shows the actions, the time controls, *Details*, help and, \
         with `embed=1`, *Open in full*. `none` shows no buttons, but the keys still work. If the \
         run plays by itself, `none` becomes `min`, so that the reader can pause it.",
    ),
    (
        "panels",
        "The panels around the stage, separated by commas. `narration` is the caption and the \
         status line, `knobs` the sliders, `state` the inspector, `log` the list of events, and \
         `timeline` the time slider. `diagram` is the space-time diagram, which opens at once if \
         you name it. Unknown names are ignored.",
    ),
    ("poster", "The moment that a figure shows before it plays."),
    (
        "try",
        "Replaces the action buttons with one or two of your own, separated by `;`. A button \
         performs its action and lets the run continue. To label a button, write \
         `Crash the leader: crash leader`.",
    ),
    ("autoplay", "With `1`, the run plays at once, unless the reader prefers reduced motion."),
    (
        "speed",
        "Virtual seconds per real second. The automatic speed slows down so that the reader has \
         time for each caption.",
    ),
    ("loop", "With `1`, the run starts again when it ends."),
    (
        "edit",
        "With `0`, the reader can watch, step through and inspect the run, but not change it.",
    ),
    ("links", "With `0`, the figure shows no links to other pages."),
    ("keys", "With `off`, shortcuts that are a single character are disabled."),
    ("lang", "The language of the laboratory. Only English is available."),
    ("layout", "The initial arrangement of the nodes. `auto` uses the scenario's arrangement."),
    ("motion", "`reduce` turns animations off. `auto` follows the reader's system."),
    ("palette", "`contrast` uses stronger colours and lines."),
    (
        "present",
        "With `1`, uses large type for slides. PageDown, PageUp and the arrow keys move between \
         captions, or between the sentences and tasks of a lesson. When the figure can go no \
         further, it passes the key press to your page, so reveal.js changes the slide.",
    ),
    ("api", "With `1`, the embedding page can send commands and receive events."),
    ("autosize", "With `1`, the frame reports its preferred height to the embedding page."),
];

pub fn parameters() -> String {
    let mut text = String::new();
    for (param, (name, description)) in PARAMS.iter().zip(DESCRIPTIONS) {
        assert_eq!(param.name, name);
        let values = match param.kind {
            Kind::Flag | Kind::Words(_) => format!("`{}`", param.values.replace(", ", "`, `")),
            Kind::Number(..) | Kind::Free => match param.values.strip_prefix("a list of ") {
                Some(words) => format!("any of `{}`", words.replace(", ", "`, `")),
                None => param.values.to_string(),
            },
        };
        // `full; min with embed` reads as `full (min with embed)`.
        let default = match param.default.split_once("; ") {
            Some((usual, other)) => format!("{usual} ({})", other.replace("embed", "`embed=1`")),
            None => param.default.to_string(),
        };
        text += &format!("- `{name}`: {description}\n  Values: {values}. Default: {default}.\n");
    }
    text
}
