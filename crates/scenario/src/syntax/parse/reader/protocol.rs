//! The lines that all others depend on: the version, the protocol, and the protocol beside it.

use super::Reader;
use crate::VERSION;
use crate::limits::MAX_DIAGNOSTICS;
use crate::syntax::cursor::{Cursor, Read};
use crate::syntax::diagnostic::{Diagnostic, one_of, words_of};
use crate::syntax::head::read_params;
use crate::syntax::lex::Lexed;
use crate::syntax::parse::keywords::{is_beside, is_clock_off, is_known_start};
use interleave_catalog::{self as catalog, Entry, LISTINGS};
use interleave_model::types::NodeNames;
use interleave_sim::info::{Count, Info, Params};

impl Reader {
    pub(super) fn protocol(&self, id: &str) -> Option<&'static Entry> {
        self.own.iter().find(|entry| entry.info.id == id).or_else(|| catalog::find(id))
    }

    /// Checks that the first line with any words is `interleave 1`.
    pub(super) fn check_version(&mut self, lines: &[Lexed<'_>]) {
        let expected = "`interleave 1`";
        let first = lines.iter().enumerate().find(|(_, lexed)| !lexed.tokens.is_empty());
        let Some((place, lexed)) = first else {
            let fault = Diagnostic::new(1, 1, 0, "this text is empty");
            self.faults.push(*fault.expected(format_args!("{expected}, then a scenario")));
            return;
        };
        let token = &lexed.tokens[0];
        if token.text != "interleave" {
            let line = place as u32 + 1;
            let fault = Diagnostic::new(
                line,
                token.column,
                token.length,
                "the version line must come first",
            );
            let fault = fault.expected(format_args!("{expected} as the first line"));
            let fault = fault.nearest(&token.text, &["interleave"]);
            self.faults.push(*fault.offering(vec![format!("interleave {VERSION}")]));
        }
    }

    pub(super) fn version(&mut self, cursor: &mut Cursor<'_>) -> Read<()> {
        self.once(cursor, "interleave")?;
        cursor.take();
        let token = cursor.peek();
        let version = cursor.number("the version of the format, `1`", 0, u64::MAX)?;
        if let (Some(token), true) = (token, version != VERSION) {
            let message = match version > VERSION {
                true => "this text was made for a newer version of Interleave",
                false => "there is no such version",
            };
            return Err(cursor.at(token, message).expected("`1`, which this program reads"));
        }
        cursor.finish()
    }

    /// Finds and parses the line that names the protocol and the number of nodes. `None` if there
    /// is no such line; `Some((entry, None))` if an error leaves the nodes unknown.
    pub(super) fn find_protocol(
        &mut self,
        lines: &[Lexed<'_>],
    ) -> Option<(&'static Entry, Option<Params>)> {
        let mut found = None;
        for (place, lexed) in lines.iter().enumerate() {
            let Some(token) = lexed.tokens.first().filter(|token| !token.quoted) else { continue };
            let Some(entry) = self.protocol(&token.text) else { continue };
            let cursor = Cursor::new(place as u32 + 1, lexed);
            if found.is_some() {
                let fault = cursor.at(token, "there is already a protocol line");
                self.faults.push(*fault.expected("one protocol"));
                continue;
            }
            found = Some((entry, self.settings(place as u32 + 1, lexed, entry.info)));
        }
        let suspicious = |lexed: &Lexed<'_>| {
            lexed.tokens.first().is_some_and(|token| !is_known_start(&token.text))
        };
        let empty = lines.iter().all(|lexed| lexed.tokens.is_empty());
        if found.is_none() && !empty && !lines.iter().any(suspicious) {
            let line = lines.len().max(1) as u32;
            let fault = Diagnostic::new(line, 1, 0, "the protocol line is missing");
            self.faults.push(*fault.expected(protocol_list()));
        }
        found
    }

    /// Parses the settings of the protocol line. Each wrong setting is reported and left out, so
    /// that the other settings and lines are checked too. `None` if the nodes are unknown.
    fn settings(&mut self, line: u32, lexed: &Lexed<'_>, info: &'static Info) -> Option<Params> {
        let is_count = |name: &str| matches!(name, "nodes" | "clients");
        let (mut lexed, mut knows_nodes) = (lexed.clone(), true);
        while self.faults.len() <= MAX_DIAGNOSTICS {
            let mut cursor = Cursor::new(line, &lexed);
            cursor.take();
            let fault = match read_params(&mut cursor, info, None) {
                Ok(params) => return knows_nodes.then_some(params),
                Err(fault) => *fault,
            };
            let place = lexed.tokens.iter().rposition(|token| token.column <= fault.column);
            let meant_count = fault.suggestion.as_deref().is_some_and(is_count);
            self.faults.push(fault);

            let wrong = lexed.tokens.remove(place.filter(|place| *place > 0)?);
            let name = wrong.text.split_once('=').map(|(name, _)| name);
            knows_nodes &= !meant_count && !name.is_none_or(is_count);
            self.has_wrong_settings = true;
        }
        None
    }

    /// Finds and reads the line of the protocol that runs beside the first.
    pub(super) fn find_beside(
        &mut self,
        lines: &[Lexed<'_>],
        first: Option<(&'static Entry, Option<Params>)>,
    ) -> Option<(&'static Entry, Option<Params>)> {
        let (entry, params) = first?;
        let (place, lexed) = lines.iter().enumerate().find(|(_, lexed)| is_beside(lexed))?;
        let mut cursor = Cursor::new(place as u32 + 1, lexed);
        match read_beside_line(&mut cursor, entry, &params?, lines.iter().any(is_clock_off)) {
            Ok((entry, params)) => Some((entry, Some(params))),
            Err(fault) => {
                self.faults.push(*fault);
                None
            }
        }
    }
}

/// `beside PROTOCOL …`: another protocol of the same service, with the same nodes.
fn read_beside_line(
    cursor: &mut Cursor<'_>,
    first: &'static Entry,
    params: &Params,
    manual: bool,
) -> Read<(&'static Entry, Params)> {
    let beside = cursor.take();
    if let (Some(beside), true) = (beside, manual) {
        let fault = cursor.at(beside, "two runs side by side need a clock");
        return Err(fault.expected("no line `clock off`"));
    }
    let names = NodeNames { servers: params.servers, clients: params.clients };
    let within = |count: u32, bounds: Count| (bounds.min..=bounds.max).contains(&count);
    let fits = |servers, clients| within(names.servers, servers) && within(names.clients, clients);
    let service = first.service.id;
    let fitting: Vec<_> = catalog::listings()
        .filter(|other| other.service == service && other.is_composed == first.is_composed())
        .filter(|other| fits(other.servers, other.clients))
        .map(|other| other.id)
        .collect();
    let token = cursor.word(&one_of(&fitting))?;
    let Some(entry) = catalog::find(&token.text).filter(|entry| entry.service.id == service) else {
        let what = format!("is not a protocol of the service of {}", first.info.title);
        return Err(cursor.unknown(token, &what, &fitting));
    };
    if entry.is_composed() != first.is_composed() {
        return Err(cursor.unknown(
            token,
            "cannot stand here: only a design runs beside a design",
            &fitting,
        ));
    }
    if !fits(entry.info.servers, entry.info.clients) {
        let Count { min, max, .. } = entry.info.servers;
        let clients = entry.info.clients.max;
        let fault = cursor.at(token, "this protocol does not support that number of nodes");
        let what = format_args!("{min} to {max} nodes and at most {clients} clients on the first");
        return Err(fault.expected(what));
    }
    Ok((entry, read_params(cursor, entry.info, Some(names))?))
}

fn protocol_list() -> String {
    one_of(&words_of(LISTINGS, |listing| listing.id))
}
