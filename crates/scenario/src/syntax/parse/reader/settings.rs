//! The lines about a whole run: its title, seed, network, flaws, pictures and initial state.

use super::{Reader, too_many};
use crate::limits::MAX_ACTIONS;
use crate::syntax::action::{ActionContext, read_conditions};
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::diagnostic::{Diagnostic, one_of, words_of};
use crate::syntax::head::read_client_rules;
use crate::syntax::lex::{Token, quoted};
use crate::syntax::naming::{read_group, read_name};
use interleave_sim::info::Info;
use interleave_sim::info::StagePart;
use interleave_sim::region;
use interleave_sim::session::Setup;

impl Reader {
    pub(super) fn once(&mut self, cursor: &Cursor<'_>, word: &'static str) -> Read<()> {
        match self.seen.insert(word, cursor.line()) {
            None => Ok(()),
            Some(line) => {
                let length = word.len() as u32;
                let column = cursor.peek().map_or(1, |token| token.column);
                let message = format_args!("line {line} already sets `{word}`");
                Err(Diagnostic::new(cursor.line(), column, length, message)
                    .expected("one such line"))
            }
        }
    }

    pub(super) fn title(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "title")?;
        cursor.take();
        self.title = cursor.text("the title in quotes")?.text.to_string();
        cursor.finish()
    }

    /// `first title "…"`: the name of one of two runs.
    pub(super) fn name(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        if let Some((line, _)) = &self.name {
            let message = format_args!("line {line} already names this run");
            return Err(Diagnostic::new(cursor.line(), 1, 5, message).expected("one such line"));
        }
        let name = cursor.text("the name of the run in quotes")?.text.to_string();
        self.name = Some((cursor.line(), name));
        cursor.finish()
    }

    pub(super) fn seed(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "seed")?;
        cursor.take();
        self.seed = cursor.number("a whole number below 2^64", 0, u64::MAX)?;
        cursor.finish()
    }

    pub(super) fn until(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "until")?;
        cursor.take();
        self.until = Some((cursor.line(), cursor.time()?));
        cursor.finish()
    }

    pub(super) fn poster(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "poster")?;
        cursor.take();
        self.poster = Some((cursor.line(), cursor.time()?));
        cursor.finish()
    }

    pub(super) fn clock_off(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "clock")?;
        cursor.take();
        cursor.take();
        cursor.finish()
    }

    pub(super) fn flaw(&mut self, cursor: &mut Cursor<'_>, info: &'static Info) -> Read<()> {
        cursor.take();
        let ids = words_of(info.flaws, |flaw| flaw.id);
        let token = cursor.word(&one_of(&ids))?;
        let Some(place) = ids.iter().position(|id| *id == token.text) else {
            let free = |word: &str| {
                let on = ids.iter().zip(&self.flaws).any(|(id, on)| *id == word && *on);
                !on
            };
            return Err(cursor
                .unknown(token, "is not a flaw of this protocol", &ids)
                .fitting(free));
        };
        if std::mem::replace(&mut self.flaws[place], true) {
            return Err(cursor.at(token, "this flaw is already enabled"));
        }
        cursor.finish()
    }

    /// `stage rows`, `stage "who waits for whom" graph`.
    pub(super) fn stage(&mut self, cursor: &mut Cursor<'_>, parts: Vec<StagePart>) -> Read<()> {
        self.once(cursor, "stage")?;
        cursor.take();
        let names: Vec<String> = parts.iter().map(|part| part.name()).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let expected = one_of(&names);
        loop {
            let Some(token) = cursor.take() else { return Err(cursor.missing(&expected)) };
            let word = if token.quoted { quoted(&token.text) } else { token.text.to_string() };
            let Some(place) = names.iter().position(|name| *name == word) else {
                let free = |word: &str| {
                    let place = names.iter().position(|name| *name == word);
                    place.is_none_or(|place| !self.stage.contains(&parts[place]))
                };
                let fault = cursor.unknown(token, "is not a picture of this protocol", &names);
                return Err(fault.fitting(free));
            };
            if self.stage.contains(&parts[place]) {
                return Err(cursor.at(token, "this picture is already on the stage"));
            }
            self.stage.push(parts[place]);
            if cursor.peek().is_none() {
                return Ok(());
            }
        }
    }

    pub(super) fn network(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "network")?;
        cursor.take();
        self.network = read_conditions(cursor)?;
        cursor.finish()
    }

    pub(super) fn clients(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        self.once(cursor, "clients")?;
        let token = cursor.take();
        if let (Some(token), 0) = (token, known.names.clients) {
            let fault = cursor.at(token, "this run has no clients");
            return Err(match known.info().clients.max {
                0 => fault.expected("no such line: this protocol serves no clients"),
                _ => fault.expected("`clients=1` or more on the protocol line"),
            });
        }
        self.clients = read_client_rules(cursor, self.clients)?;
        cursor.finish()
    }

    pub(super) fn given(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        let node = cursor.node(known.names)?;
        let first = cursor.peek();
        let words = if known.names.is_client(node) || cursor.sees(Setup::NAME) {
            let others = self.given.iter().map(|(_, node, words)| (*node, &words[..]));
            read_name(cursor, node, known.names, others)?
        } else if let Some(token) = cursor.peek().filter(|token| token.text == Setup::GROUP) {
            return Err(cursor
                .at(token, "a group has a line of its own")
                .expected("`group east n1 n2`"));
        } else {
            cursor.take_rest().iter().map(|token| token.text.to_string()).collect()
        };
        if let Some(token) = first.filter(|_| region::is_entry(&words)) {
            let fault = cursor.at(token, "a region has a line of its own");
            return Err(fault.expected("`region Frankfurt n1 n2`"));
        }
        if self.given.len() >= MAX_ACTIONS {
            return Err(too_many(cursor, "`given` lines", MAX_ACTIONS));
        }
        self.given.push((cursor.line(), node, words));
        Ok(())
    }

    pub(super) fn group(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        let is_region = |token: &&Token<'_>| region::named(&self.regions, &token.text).is_some();
        if let Some(token) = cursor.peek().filter(is_region) {
            return Err(cursor.at(token, "a region has this name").expected("a name of its own"));
        }
        let (name, members) = read_group(cursor, known.names, known.info())?;
        let words = vec![Setup::GROUP.to_string(), name.clone()];
        for node in members {
            if self.given.len() >= MAX_ACTIONS {
                return Err(too_many(cursor, "members of groups", MAX_ACTIONS));
            }
            if !self.given.iter().any(|(_, other, known)| *other == node && *known == words) {
                self.given.push((cursor.line(), node, words.clone()));
            }
        }
        if !self.groups.contains(&name) {
            self.groups.push(name);
        }
        Ok(())
    }
}
