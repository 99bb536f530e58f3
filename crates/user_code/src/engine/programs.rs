//! Speaks Maelstrom's JSON lines with a program: introduces the cluster, and checks each line it writes.

use std::collections::BTreeMap;
use std::mem;

use serde_json::value::RawValue;
use serde_json::{Value as Json, json};

use super::effects::{CROSSING, Host, LOG_MAX, NAME_MAX, SETUP};
use crate::body::{Body, definite, shortened};
use crate::budget::Expense;
use crate::exact::raw_fields;
use crate::lapses::{self, Lapse};
use crate::node::{Hosted, Life, Msg};
use crate::stores::Store;
use crate::tables::{Note, Timer};
use crate::workloads::Workload;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Cast;
use interleave_sandbox::Effect;
use interleave_sandbox::programs::{Launch, Running};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, INDEFINITE};

const INIT: &str = "init";
const TOPOLOGY: &str = "topology";
/// How long a program may take to answer `init` or `topology`, and its first `topology`.
pub const SETUP_WAIT: Time = 10 * SECOND;
pub const FIRST_TOPOLOGY_WAIT: Time = 5 * SECOND;
/// This much fuel takes about as long as an ordinary event. The page has to interpret the module.
const FUEL_PER_EFFORT: u64 = if cfg!(target_arch = "wasm32") { 4 } else { 200 };
/// The most characters that an error quotes of a line.
const QUOTED_MAX: usize = 120;

struct Envelope<'a> {
    src: String,
    dest: String,
    body: &'a RawValue,
    lapses: Vec<Lapse>,
}

impl<W: Workload> Host<'_, '_, W> {
    /// Starts the program, and sends it `init`.
    pub fn launch(&mut self, program: &(String, Vec<String>), seed: u64) -> Result<(), String> {
        let (program, arguments) = program.clone();
        let (node, nodes) = (self.cx.me().index(), self.protocol.terms.peers as usize);
        let running = Running::new(Launch { program, arguments, node, nodes, seed });
        let running = running.ok_or("its program is not at hand")?;
        let asked = BTreeMap::new();
        let hosted = Hosted { running, asked, owes: None, held: Vec::new(), answered: None };
        self.state.process = Some(Life::Program(hosted.into()));
        self.state.lives += 1;
        let (id, ids) = (self.own_id(), self.ids());
        self.ask(INIT, &json!({ "type": INIT, "msg_id": 1, "node_id": id, "node_ids": ids }))
    }

    /// Passes a message on. Programs count on getting no request before they are ready, except from nodes
    /// that start with them.
    pub fn receive(&mut self, src: &str, body: &str) -> Result<(), String> {
        if src.starts_with('c') {
            let request = Body::parse(body);
            let number = request.get("msg_id").and_then(Json::as_u64);
            self.hosted().asked.insert(src.into(), (number, request.kind().into()));
        }
        let is_early = self.hosted().owes.is_some()
            && (src.starts_with('c') || self.state.lives > 1)
            && Body::parse(body).get("in_reply_to").is_none_or(Json::is_null);
        if is_early {
            self.hosted().held.push((src.into(), body.into()));
            return Ok(());
        }
        self.write(src, body)
    }

    /// Lets the program go on with some input, and carries out what it does.
    pub fn feed(&mut self, input: &str) -> Result<(), String> {
        let (clocks, owed) = (self.clocks(), self.hosted().owes);
        let turn = self.hosted().running.advance(input, clocks);
        self.cx.spend(turn.fuel / FUEL_PER_EFFORT + CROSSING);
        for effect in &turn.effects {
            self.carry_out(effect)?;
        }
        if let Some(fault) = &turn.fault {
            return Err(fault.message.clone());
        }
        self.charge(Expense::Fuel(turn.fuel))?;
        match owed.filter(|_| self.hosted().owes.is_none()) {
            Some(answered) => self.go_on_after(answered),
            None => Ok(()),
        }
    }

    /// The error when its patience has ended.
    pub fn silence(&mut self) -> String {
        let request = self.hosted().owes.unwrap_or(INIT);
        let seconds = self.patience(request) / SECOND;
        format!(
            "it did not answer `{request}` within {seconds} s; it has to write `{request}_ok` to \
             {SETUP} as one line on standard output, and flush it"
        )
    }

    pub fn answer_of_program(&mut self, client: NodeId, body: &Body) -> Result<(), String> {
        let number = body.get("in_reply_to").and_then(|it| u32::try_from(it.as_u64()?).ok());
        let Some(number) = number else {
            self.cx.report(Note::Unasked, || [body.words().into(), client.into()]);
            return Ok(());
        };
        let answer = if body.kind() == "error" {
            // Maelstrom's library for Go leaves out the code 0.
            let code = body.get("code").and_then(Json::as_i64).unwrap_or(0);
            if definite(code).is_none() {
                self.report_indefinite(client, number, code, body);
            }
            let refusal = Answer::Refused(definite(code).unwrap_or(INDEFINITE));
            W::answer_in_error(&self.protocol.params, code).map_or(refusal, Answer::Done)
        } else {
            Answer::Done(W::answer_of_program(body)?)
        };
        if let (Some(Life::Program(hosted)), Answer::Done(out)) = (&mut self.state.process, &answer)
        {
            hosted.answered = Some(W::print_out(out));
        }
        self.cx.reply(client, number.into(), answer);
        self.record(client, body);
        Ok(())
    }

    fn ask(&mut self, request: &'static str, body: &Json) -> Result<(), String> {
        self.hosted().owes = Some(request);
        let patience = self.patience(request);
        self.cx.set_timer(Timer::Setup, patience, patience);
        self.write(SETUP, &body.to_string())
    }

    /// How long a program has for `init` or `topology`. At its first start, that is as in Maelstrom.
    fn patience(&self, request: &str) -> Time {
        if request == TOPOLOGY && self.state.lives == 1 { FIRST_TOPOLOGY_WAIT } else { SETUP_WAIT }
    }

    fn go_on_after(&mut self, answered: &str) -> Result<(), String> {
        self.cx.cancel_timer(Timer::Setup);
        match W::introduction(&self.protocol.params, &self.ids()).filter(|_| answered == INIT) {
            Some(body) => self.ask(TOPOLOGY, &body),
            None => {
                let held = mem::take(&mut self.hosted().held);
                held.iter().try_for_each(|(src, body)| self.write(src, body))
            }
        }
    }

    fn write(&mut self, src: &str, body: &str) -> Result<(), String> {
        // No two messages of the network have the same id.
        let (me, peers) = (self.cx.me().0, self.protocol.terms.peers);
        let (id, dest) = (*self.state.inputs * u64::from(peers) + u64::from(me), self.own_id());
        *self.state.inputs += 1;
        self.feed(&(format!(r#"{{"id":{id},"src":"{src}","dest":"{dest}","body":{body}}}"#) + "\n"))
    }

    fn carry_out(&mut self, effect: &Effect) -> Result<(), String> {
        let quoting = |why: String, line: u32, stream: &str, text: &str| {
            format!("{why}; line {line} of its {stream}: {}", shortened(text, QUOTED_MAX))
        };
        match effect {
            Effect::Output { text, line } => {
                self.output(text).map_err(|why| quoting(why, *line, "output", text))?;
            }
            Effect::Log { text, line } => {
                let charged = self.charge(Expense::Log(text.len()));
                charged.map_err(|why| quoting(why, line.unwrap_or(0), "log", text))?;
                self.state.log.push(text.clone());
                self.cx.report(Note::Stderr, || [shortened(text, LOG_MAX).into()]);
            }
            Effect::SetTimer { after, .. } => self.cx.set_timer(Timer::Wake, *after, *after),
            Effect::ClearTimer(_) => self.cx.cancel_timer(Timer::Wake),
            Effect::Send { .. } | Effect::Store { .. } | Effect::Observed(_) => {}
        }
        Ok(())
    }

    fn output(&mut self, line: &str) -> Result<(), String> {
        self.charge(Expense::Message(line.len()))?;
        let Envelope { src, dest, body: raw, lapses } = envelope(line)?;
        let body = &Body::of_any_type(raw.get())?;
        self.note_lapses(lapses);
        let sender = match Store::find(&src) {
            None if src != SETUP || dest != SETUP => Some(self.find(&src, "as")?),
            _ => None,
        };
        if dest == SETUP {
            return self.answer_to_setup(body);
        }
        let (names, peers, store) =
            (self.cx.names(), self.protocol.terms.peers, Store::find(&dest));
        let to = match store {
            Some(_) if peers < names.servers => NodeId(peers),
            Some(_) => return Err(format!("`{dest}` needs the setting `services=on`")),
            None => self.find(&dest, "to")?,
        };
        if names.is_client(to) {
            self.answer_of_program(to, body)?;
            self.compare_with_schema(&dest, body);
            return Ok(());
        }
        let on_behalf_of = sender.filter(|it| *it != self.cx.me());
        let store = store.or(Store::find(&src));
        let shape = Unhashed(body.shape());
        self.send_to_server(to, body, Msg { body: raw.get().into(), store, on_behalf_of, shape })
    }

    /// What answers no request is not looked at, by Maelstrom either.
    fn compare_with_schema(&mut self, client: &str, answer: &Body) {
        let Some(number) = answer.get("in_reply_to").and_then(Json::as_u64) else { return };
        let asked = self.hosted().asked.get(client).filter(|(it, _)| *it == Some(number));
        let lapses = lapses::of_answer(W::NAME, asked.map(|(_, kind)| &**kind), answer);
        self.note_lapses(lapses);
    }

    fn note_lapses(&mut self, lapses: Vec<Lapse>) {
        for (kind, sentence) in lapses {
            self.state.lapses.entry(kind).or_insert(sentence);
        }
    }

    /// Further answers to an earlier request are ignored, as by any client.
    fn answer_to_setup(&mut self, body: &Body) -> Result<(), String> {
        let Some(request) = self.hosted().owes else { return Ok(()) };
        let msg_id = if request == INIT { 1 } else { 2 };
        let is_right = body.kind().strip_suffix("_ok") == Some(request);
        match (is_right, body.get("in_reply_to") == Some(&msg_id.into())) {
            (true, true) => {
                self.hosted().owes = None;
                self.note_lapses(lapses::of_answer(W::NAME, None, body));
            }
            (false, false) => {}
            _ => {
                return Err(format!(
                    "`{request}` needs `{request}_ok` with `in_reply_to` {msg_id}"
                ));
            }
        }
        Ok(())
    }

    /// Returns the node or client that programs know by an id.
    fn find(&self, id: &str, preposition: &str) -> Result<NodeId, String> {
        let (names, last) = (self.cx.names(), NodeId(self.protocol.terms.peers - 1));
        let found = names.find(id).filter(|it| *it < last || names.is_client(*it));
        found.or((id == Cast::NODE_ZERO).then_some(last)).ok_or_else(|| {
            let id = shortened(id, NAME_MAX);
            format!("it sent {preposition} `{id}`, which is no node, client or service")
        })
    }

    fn own_id(&self) -> String {
        self.protocol.id_of(self.cx.me(), self.cx.names())
    }

    fn ids(&self) -> Vec<String> {
        (0..self.protocol.terms.peers).map(|number| format!("n{number}")).collect()
    }

    fn hosted(&mut self) -> &mut Hosted {
        match &mut self.state.process {
            Some(Life::Program(hosted)) => hosted,
            _ => unreachable!("a program is launched before its first event"),
        }
    }
}

fn envelope(line: &str) -> Result<Envelope<'_>, String> {
    const HINT: &str = "logs belong on standard error";
    let fields = raw_fields(line).map_err(|error| match error {
        _ if line.is_empty() => format!("it wrote an empty line, and {HINT}"),
        _ if !line.trim_start().starts_with('{') => format!("it wrote no JSON message, and {HINT}"),
        _ if error.is_eof() => "its JSON does not end on the same line".to_string(),
        _ => format!("its output is not JSON from column {} on", error.column()),
    })?;
    let text = |name| serde_json::from_str(fields.get(name)?.get()).ok();
    match (text("src"), text("dest"), fields.get("body")) {
        (Some(src), Some(dest), Some(body)) => {
            Ok(Envelope { src, dest, body, lapses: lapses::of_envelope(&fields) })
        }
        _ => Err("a message needs the texts `src` and `dest`, and a `body`".to_string()),
    }
}
