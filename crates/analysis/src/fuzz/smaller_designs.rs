//! The designs that are one step smaller than a given one.
//!
//! They are made from its text, in which actions name their nodes. So an action stays with its
//! replica while the numbers of the nodes change, and goes if the replica does.

use interleave_design::KEYWORDS;
use interleave_scenario::parse::last_time;
use interleave_scenario::{Scenario, parse_with};
use interleave_sim::region::same_name;
use interleave_sim::session::Setup;

/// One way to make a design smaller. The numbers are those of lines and words of its text.
#[derive(Clone, Copy)]
enum Cut {
    /// Removes a line, and for a part or a region all that names it.
    Line(usize),
    /// Removes a part, whose callers then call its first callee.
    Bypass(usize),
    /// Gives a setting its default.
    Setting(usize, usize),
    /// Sets a count to 1 or 2, since its default may be too low.
    Count(usize, usize, u8),
}

/// The text of a design, as lines of words.
pub struct Smaller {
    lines: Vec<Vec<String>>,
    cuts: Vec<Cut>,
}

impl Smaller {
    pub fn new(scenario: &Scenario) -> Smaller {
        let until = scenario.setup.script.iter().map(last_time).fold(scenario.until, u64::max);
        let text = Scenario { until, ..scenario.clone() }.to_text();
        let lines: Vec<Vec<String>> =
            text.lines().map(|line| line.split(' ').map(str::to_string).collect()).collect();

        let own = || (0..lines.len()).rev().filter(|place| is_of_design(&lines[*place]));
        let mut cuts = Vec::from_iter(own().map(Cut::Line).chain(own().map(Cut::Bypass)));
        for line in own() {
            for word in (0..lines[line].len()).filter(|word| lines[line][*word].contains('=')) {
                let counts = [1, 2].map(|count| Cut::Count(line, word, count));
                cuts.extend([Cut::Setting(line, word)].into_iter().chain(counts));
            }
        }
        Smaller { lines, cuts }
    }

    /// The number of ways to make it smaller.
    pub fn ways(&self) -> usize {
        self.cuts.len()
    }

    /// The scenario with the design that one of these ways gives, if that is valid.
    pub fn way(&self, place: usize, scenario: &Scenario) -> Option<Scenario> {
        let mut lines = self.cut(*self.cuts.get(place)?)?;
        let read = |lines: &[Vec<String>]| {
            let text = Vec::from_iter(lines.iter().map(|words| words.join(" "))).join("\n");
            parse_with(&text, std::slice::from_ref(scenario.entry))
        };
        let mut parsed = read(&lines);
        if parsed.scenario.is_none() {
            for fault in &parsed.diagnostics {
                let words = lines.get_mut(fault.line as usize - 1)?;
                (!is_of_design(words)).then(|| words.clear())?;
            }
            parsed = read(&lines);
        }
        Some(Scenario { until: scenario.until, ..parsed.scenario? })
    }

    fn cut(&self, cut: Cut) -> Option<Vec<Vec<String>>> {
        let mut lines = self.lines.clone();
        match cut {
            Cut::Line(line) => remove(&mut lines, line),
            Cut::Bypass(line) => {
                let name = &self.lines[line][1];
                let is_call =
                    |words: &[String], at: usize| words[0] == "call" && words[at] == *name;
                let callee = &self.lines.iter().find(|words| is_call(words, 1))?[3];
                (self.lines[line][0] != "call").then_some(())?;
                for words in lines.iter_mut().filter(|words| is_call(words, 3)) {
                    words[3].clone_from(callee);
                }
                remove(&mut lines, line);
            }
            Cut::Setting(line, word) => drop(lines[line].remove(word)),
            Cut::Count(line, word, count) => {
                let (name, value) = self.lines[line][word].split_once('=')?;
                (value.parse::<u64>().ok()? > count.into()).then_some(())?;
                lines[line][word] = format!("{name}={count}");
            }
        }
        Some(lines)
    }
}

fn is_of_design(words: &[String]) -> bool {
    words
        .first()
        .is_some_and(|it| KEYWORDS.contains(&&**it) || it == Setup::REGION || it == "between")
}

/// Removes a line. If it declares a name, the lines and settings of the design that use it go too.
fn remove(lines: &mut Vec<Vec<String>>, place: usize) {
    let line = lines.remove(place);
    if matches!(&*line[0], "call" | "between") {
        return;
    }
    let is_it = |word: &str| same_name(word, &line[1]);
    lines.retain(|words| !is_of_design(words) || !words[1..].iter().any(|word| is_it(word)));
    for words in lines.iter_mut().filter(|words| is_of_design(words)) {
        words.retain(|word| word.split_once('=').is_none_or(|(_, it)| !it.split(',').any(is_it)));
    }
}
