//! Prints a scenario as text. Counterexamples are made by the program and need this.

use std::fmt::Write;

use super::action::{print_scheduled, print_untimed};
use super::lex::{bare_or_quoted, code_line, quoted};
use super::program::PROGRAM;
use super::units::{show_change, show_delay};
use crate::{LANES, Scenario, VERSION};
use interleave_design as design;
use interleave_model::types::Span;
use interleave_model::view::Cast;
use interleave_sim::action::LinkChange;
use interleave_sim::info::Params;
use interleave_sim::region;
use interleave_sim::session::{ClientRules, LinkConditions, Setup};
use interleave_sim::statement;

impl Scenario {
    /// The text that parses back to this scenario.
    pub fn to_text(&self) -> String {
        let mut out = format!("interleave {VERSION}\n");
        let names = self.names();
        let setup = &self.setup;
        if !self.title.is_empty() {
            let _ = writeln!(out, "title {}", quoted(&self.title));
        }
        self.print_protocol(&mut out, "");
        if let Some(beside) = &self.beside {
            beside.print_protocol(&mut out, "beside ");
        }
        let _ = writeln!(out, "seed {}", setup.seed);
        let _ = writeln!(out, "network{}", print_conditions(&setup.network));
        if names.clients > 0 && setup.clients != self.entry.client_rules() {
            let _ = writeln!(out, "clients{}", print_client_rules(&setup.clients));
        }
        self.print_regions(&mut out);
        if !self.stage.is_empty() {
            let names: Vec<String> = self.stage.iter().map(|part| part.name()).collect();
            let _ = writeln!(out, "stage {}", names.join(" "));
        }
        if let Some(at) = self.poster {
            let _ = writeln!(out, "poster {}", Span(at));
        }
        if setup.manual {
            out.push_str("clock off\n");
        }
        if self.beside.is_some() {
            for (lane, place) in self.lanes().zip(LANES).filter(|(lane, _)| !lane.name.is_empty()) {
                let _ = writeln!(out, "{place} title {}", quoted(&lane.name));
            }
        }
        let lanes: Vec<Vec<String>> = self.lanes().map(Scenario::lane_lines).collect();
        for (lane, lines) in lanes.iter().enumerate() {
            let other = lanes.get(1 - lane).filter(|_| lanes.len() > 1);
            for line in lines {
                match other {
                    Some(other) if !other.contains(line) => {
                        let _ = writeln!(out, "{} {line}", LANES[lane]);
                    }
                    // Lines for both runs were printed with the first one.
                    Some(_) if lane == 1 => {}
                    _ => {
                        let _ = writeln!(out, "{line}");
                    }
                }
            }
        }
        for say in &self.says {
            let _ = writeln!(out, "say {} {}", Span(say.at), quoted(&say.text));
        }
        let _ = writeln!(out, "until {}", Span(self.until));
        self.print_code(&mut out, "invariant ", Setup::invariants);
        self.print_code(&mut out, "", Setup::code);
        out
    }

    fn print_code(&self, out: &mut String, word: &str, code_of: fn(&Setup) -> Option<&str>) {
        let lanes = self.lanes().filter(|lane| lane.setup.code().is_some());
        let mut codes = Vec::from_iter(lanes.map(|lane| code_of(&lane.setup)));
        codes.dedup();
        for (code, lane) in codes.iter().zip(LANES) {
            let Some(code) = code else { continue };
            out.push('\n');
            for line in code.lines().map(code_line) {
                let prefix = if codes.len() > 1 { [lane, " "] } else { ["", ""] };
                out.extend(prefix.into_iter().chain([word, &*line, "\n"]));
            }
        }
    }

    /// The lines that can apply to only one of two runs.
    fn lane_lines(&self) -> Vec<String> {
        let (names, setup) = (self.names(), &self.setup);
        let flaws = self.entry.info.flaws.iter().zip(&setup.params.flaws);
        let flaws = flaws.filter(|(_, on)| **on).map(|(flaw, _)| format!("flaw {}", flaw.id));
        let is_composed = self.entry.is_composed();
        // The names, groups and goals of a design follow from its lines.
        let given = setup.given.iter().filter(|(_, words)| match is_composed {
            true => design::is_line(words),
            false if setup.program().is_some() && words[..] == [Setup::NAME, Cast::NODE_ZERO] => {
                false
            }
            false => {
                !region::is_entry(words)
                    && words.first().is_none_or(|it| it != Setup::CODE && it != Setup::INVARIANTS)
            }
        });
        let given = given.map(|(node, words)| {
            if let Some(line) =
                statement::in_words(words).filter(|_| self.entry.statements.is_some())
            {
                return line.to_string();
            }
            let is_program = words.first().is_some_and(|it| it == Setup::PROGRAM);
            let words: Vec<_> = words.iter().map(|word| bare_or_quoted(word)).collect();
            match &words[..] {
                _ if is_program => format!("{PROGRAM} {}", words[1..].join(" ")),
                _ if is_composed => words.join(" "),
                [first, group] if first == Setup::GROUP => {
                    self.with_names(format!("group {group} {}", names.name(*node)))
                }
                _ => format!("given {} {}", names.name(*node), words.join(" ")),
            }
        });
        let before = std::iter::once(None).chain(setup.script.iter().map(Some));
        let script = before.zip(&setup.script).map(|(before, scheduled)| match setup.manual {
            true => print_untimed(before, scheduled, names),
            false => print_scheduled(scheduled, names),
        });
        let script = script.map(|line| self.with_names(line));
        let expects = self.expects.iter().map(|expect| format!("expect {}", expect.text));
        flaws.chain(given).chain(script).chain(expects).collect()
    }

    /// Returns the line of an action as this text should have it. The ids of a design move with its
    /// edits, so there it has the names of the nodes. With a program, it has `n0`.
    #[doc(hidden)]
    pub fn with_names(&self, line: String) -> String {
        let is_composed = self.entry.is_composed();
        if !is_composed && self.setup.program().is_none() {
            return line;
        }
        let mut named = String::new();
        for word in line.split_inclusive([' ', '#']) {
            let (id, end) = word.split_at(word.trim_end_matches([' ', '#']).len());
            let name = self.names().find(id).and_then(|node| self.setup.name_of(node));
            let name = name.filter(|name| is_composed || name == Cast::NODE_ZERO);
            named.extend([name.as_deref().unwrap_or(id), end]);
        }
        named
    }

    fn print_regions(&self, out: &mut String) {
        let regions = self.setup.regions();
        for region in &regions {
            let _ = write!(out, "region {}", region.name);
            for node in region.nodes.iter().filter(|_| !self.entry.is_composed()) {
                let _ = write!(out, " {}", self.names().name(*node));
            }
            out.push('\n');
        }
        for region in &regions {
            for (other, delay) in &region.delays {
                let _ =
                    writeln!(out, "between {} {other} one_way={}", region.name, show_delay(*delay));
            }
        }
    }

    fn print_protocol(&self, out: &mut String, before: &str) {
        let info = self.entry.info;
        let params = &self.setup.params;
        let _ = write!(out, "{before}{}", info.id);
        if before.is_empty() && !self.entry.is_composed() {
            let _ = write!(out, " nodes={}", params.servers);
        }
        if before.is_empty() && info.clients.max > 0 {
            let _ = write!(out, " clients={}", params.clients);
        }
        let defaults = Params::defaults(info);
        let values = info.params.iter().zip(params.values.iter().zip(&defaults.values));
        for (param, (value, _)) in values.filter(|(_, (value, default))| value != default) {
            let _ = write!(out, " {}={value}", param.name);
        }
        out.push('\n');
    }
}

fn print_conditions(conditions: &LinkConditions) -> String {
    let lossy = |ppm: u32| (ppm > 0).then_some(ppm);
    let change = LinkChange {
        delay: Some(conditions.delay),
        loss_ppm: lossy(conditions.loss_ppm),
        duplicate_ppm: lossy(conditions.duplicate_ppm),
        fifo: conditions.fifo.then_some(true),
    };
    show_change(&change)
}

fn print_client_rules(rules: &ClientRules) -> String {
    let word = |on: bool| if on { "on" } else { "off" };
    let (timeout, backoff) = (Span(rules.timeout), Span(rules.backoff));
    let (retry, key) = (word(rules.retry), word(rules.key));
    format!(" timeout={timeout} backoff={backoff} retry={retry} key={key}")
}
