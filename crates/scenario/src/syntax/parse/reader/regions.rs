//! The lines about regions: `region Frankfurt n1 n2` and `between Frankfurt Virginia one_way=45ms`.

use super::{Reader, too_many};
use crate::syntax::action::ActionContext;
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::diagnostic::quote;
use crate::syntax::lex::Lexed;
use crate::syntax::naming::read_target_name;
use crate::syntax::units::{DELAY_FORM, read_delay};
use interleave_sim::info::Info;
use interleave_sim::region::{MAX_REGIONS, Region, named, place_of, same_name};
use interleave_sim::session::Setup;

const NAME_FORM: &str = "a name of its own, such as `Frankfurt`";

impl Reader {
    /// Notes the names of all regions, so that any line can use them. [`Reader::region`] reports
    /// the errors of these lines.
    pub(super) fn declare_regions(&mut self, lines: &[Lexed<'_>], info: &Info) {
        for lexed in lines {
            let mut cursor = Cursor::new(0, lexed);
            if cursor.take_if(Setup::REGION)
                && let Ok(token) = read_target_name(&mut cursor, info, NAME_FORM)
                && self.regions.len() < MAX_REGIONS
                && named(&self.regions, &token.text).is_none()
            {
                self.regions.push(Region::new(&token.text));
                self.groups.push(token.text.to_string());
            }
        }
    }

    pub(super) fn region(&mut self, cursor: &mut Cursor<'_>, known: ActionContext) -> Read<()> {
        cursor.take();
        let token = read_target_name(cursor, known.info(), NAME_FORM)?;
        let Some(place) = named(&self.regions, &token.text) else {
            return Err(too_many(cursor, "regions", MAX_REGIONS));
        };
        let is_group = |words: &[String]| matches!(words, [first, name] if first == Setup::GROUP && same_name(name, &token.text));
        if self.given.iter().any(|(_, _, words)| is_group(words)) {
            return Err(cursor.at(token, "this name is already in use").expected(NAME_FORM));
        }

        if let Some(token) = cursor.peek().filter(|_| self.is_composed) {
            let fault = cursor.at(token, "the parts of a design choose their regions");
            let name = &self.regions[place].name;
            return Err(fault.expected(format_args!("`in={name}` on the line of a part")));
        }
        while let Some(token) = cursor.peek() {
            let is_free = |word: &str| {
                known.names.find(word).is_some_and(|it| place_of(&self.regions, it).is_none())
            };
            let node = cursor.node(known.names).map_err(|fault| fault.fitting(is_free))?;
            match place_of(&self.regions, node) {
                None => self.regions[place].nodes.push(node),
                // A line is read again for each name of a node in it.
                Some(own) if own == place => {}
                Some(other) => {
                    let other = quote(&self.regions[other].name);
                    let message = format_args!("this node is already in the region {other}");
                    return Err(cursor.at(token, message).expected("each node in one region"));
                }
            }
        }
        Ok(())
    }

    pub(super) fn between(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        const SETTING: &str = "the delay in one direction, such as `one_way=45ms`";
        cursor.take();
        let one = self.read_region(cursor, None)?;
        let other = self.read_region(cursor, Some(one))?;
        let Some((name, value)) = cursor.setting(SETTING, &["one_way"])? else {
            return Err(cursor.missing(SETTING));
        };
        if name.text != "one_way" {
            return Err(cursor.unknown_setting(name, &["one_way"]).expected(SETTING));
        }
        let delay = cursor.convert_part(value, DELAY_FORM, read_delay)?;
        cursor.finish()?;

        if self.regions[one].stated_delay(&self.regions[other]).is_some() {
            let fault = cursor.at_part(name, "an earlier line sets the delay of these regions");
            return Err(fault.expected("one line for both directions"));
        }
        let other = self.regions[other].name.clone();
        self.regions[one].delays.push((other, delay));
        Ok(())
    }

    /// Reads the name of a region other than `not`, and returns its index.
    fn read_region(&self, cursor: &mut Cursor<'_>, not: Option<usize>) -> Read<usize> {
        let token = cursor.word("the name of a region")?;
        let place = named(&self.regions, &token.text);
        if let Some(place) = place.filter(|_| place != not) {
            return Ok(place);
        }
        let others = self.regions.iter().enumerate().filter(|(at, _)| Some(*at) != not);
        let names: Vec<&str> = others.map(|(_, region)| region.name.as_str()).collect();
        let why = if place.is_some() { "is named twice" } else { "is not a region" };
        let fault = cursor.unknown(token, why, &names);
        Err(if names.is_empty() { fault.expected("a name from a `region` line") } else { fault })
    }
}
