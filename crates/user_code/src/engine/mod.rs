//! The protocol of a workload: it passes the kernel's events to the code.

mod effects;
mod programs;

use std::marker::PhantomData;
use std::rc::Rc;

use super::body::Body;
use super::budget::Expense;
use super::checks::{self, Monitor};
use super::display;
use super::invariants::{Occasion, Scripts};
use super::node::{Disk, Msg, State};
use super::stores::Stores;
use super::tables::{InvariantsOf, Param, Timer};
use super::workloads::Workload;
use effects::Host;
use interleave_entry::{Cause, Terms};
use interleave_model::spec::Consistency;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Card, Cast, MessageView, NodeView};
use interleave_sandbox::{Input, Program};
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Params, StagePart};
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{Answer, Cx, Hosting, Protocol, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;

pub use programs::{FIRST_TOPOLOGY_WAIT, SETUP_WAIT};

/// Real processes never start at the same instant, and programs draw ids and seeds from that.
const START_SPREAD: Time = 50 * MILLISECOND;

/// The code and the settings.
#[derive(Clone)]
pub struct UserCode<W> {
    scripts: Scripts,
    /// The hash and the arguments of the program that runs in place of the code.
    program: Option<Rc<(String, Vec<String>)>>,
    params: Rc<Params>,
    terms: Terms,
    workload: PhantomData<W>,
}

impl<W: Workload> UserCode<W> {
    fn with_code(params: &Params, code: &str, invariants: &str) -> UserCode<W> {
        let node = Program::of_node(code, Param::STRICT.get(params), !invariants.is_empty());
        UserCode {
            scripts: Scripts { node, observer: Program::of_observer(invariants) },
            program: None,
            params: Rc::new(params.clone()),
            terms: W::terms(params),
            workload: PhantomData,
        }
    }

    /// The id by which the nodes know each other.
    fn id_of(&self, node: NodeId, names: NodeNames) -> String {
        match self.program.is_some() && node.0 + 1 == self.terms.peers {
            true => Cast::NODE_ZERO.to_string(),
            false => names.name(node),
        }
    }

    fn is_store(&self, node: NodeId) -> bool {
        (self.terms.peers..self.params.servers).contains(&node.0)
    }
}

impl<W: Workload> Protocol for UserCode<W> {
    const INFO: &'static Info = W::PROTOCOL;
    const RETRIES: bool = false;
    const COUNTS_LOST_DISKS: bool = true;
    const TOPICS: &'static [&'static str] = &[display::VALUES];
    const PICTURES: &'static [StagePart] = &[StagePart::Picture(checks::COST)];
    const HOSTING: Option<Hosting<Self>> = Some(Hosting {
        observe_call: |protocol, monitor, call, truth, verdicts| {
            monitor.observe((&protocol.params, protocol.terms), call, truth, verdicts);
        },
        observe_server: |protocol,
                         monitor,
                         Servers { states, names, .. },
                         (node, now),
                         verdicts| {
            let (scripts, peers) = (&protocol.scripts, protocol.terms.peers);
            let key = InvariantsOf(W::PROTOCOL);
            let occasion = Occasion { scripts, key, names: *names, peers, node, now };
            monitor.observe_server(occasion, &states[node.index()], verdicts)
        },
        complete: W::complete,
        understand: W::understand,
        cost: |monitor| monitor.cost(),
        source_line: |state, number| *state.lines.get(u64::from(number).checked_sub(1)?)?,
    });
    const IGNORES_KEYS: bool = true;
    type State = State;
    type Msg = Msg;
    type Service = W;
    type Monitor = Unhashed<Monitor<W>>;

    fn new(params: &Params) -> UserCode<W> {
        UserCode::with_code(params, "", "")
    }

    fn of_setup(setup: &Setup) -> UserCode<W> {
        let program = setup.program().map(|it| Rc::new((it.hash.into(), it.arguments.into())));
        let [code, invariants] = [setup.code(), setup.invariants()].map(Option::unwrap_or_default);
        UserCode { program, ..UserCode::with_code(&setup.params, code, invariants) }
    }

    fn init(&self, me: NodeId) -> State {
        let stores = || Stores::new(Param::LIKE_MAELSTROM.get(&self.params));
        State { stores: Unhashed(self.is_store(me).then(stores)), ..State::default() }
    }

    /// The code starts in an event of its own, so that the trace has its output, and so that reading a
    /// scenario runs none of it.
    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.stores.is_none() {
            let latest = if Param::LIKE_MAELSTROM.get(&self.params) { START_SPREAD } else { 0 };
            cx.set_timer(Timer::Start, 0, latest);
        }
    }

    fn on_crash(&self, old: &State, _: NodeId) -> State {
        State { process: None, reports: Unhashed::default(), ..old.clone() }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        State { disk: Disk::default(), stores: self.init(me).stores, ..self.on_crash(old, me) }
    }

    fn on_timer(&self, state: &mut State, tag: TimerTag, cx: &mut Cx<'_, Self>) {
        Host::run(self, state, cx, Cause::Timer, |host| match tag {
            _ if tag == Timer::Wake.into() => host.feed(""),
            _ if tag == Timer::Setup.into() => Err(host.silence()),
            _ => host.start(),
        });
    }

    fn on_timer_for(&self, state: &mut State, _: TimerTag, id: u64, cx: &mut Cx<'_, Self>) {
        Host::run(self, state, cx, Cause::Timer, |host| {
            host.charge(Expense::Timer)?;
            host.handle(Input::Timer(id))
        });
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        let cause = Cause::Message { from, shape: *msg.shape };
        let from = msg.on_behalf_of.unwrap_or(from);
        let src =
            &msg.store.map_or_else(|| self.id_of(from, cx.names()), |store| store.name().into());
        let store = msg.store.filter(|_| state.stores.is_some());
        Host::run(self, state, cx, cause, |host| match store {
            Some(store) => host.serve(store, from, &msg.body),
            None => host.handle(Input::Message { src, body: &msg.body }),
        });
    }

    fn on_request(&self, state: &mut State, request: Request<W::Op>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, op } = request;
        let Some(mut body) = W::request(&op) else {
            state.reports.clear();
            state.lines.push(None);
            return cx.reply(client, number, Answer::Refused("not part of this workload"));
        };
        body["msg_id"] = number.into();
        let (src, body) = (&cx.names().name(client), &body.to_string());
        Host::run(self, state, cx, Cause::Request, |host| {
            host.handle(Input::Message { src, body })
        });
    }

    fn first_server(&self, _: &W::Op, client: NodeId, _: u64) -> Option<NodeId> {
        let Params { servers, clients, .. } = *self.params;
        Some(self.terms.server_of(client, NodeNames { servers, clients }))
    }

    fn operation(&self, arrival: Arrival, rng: &mut Rng) -> Option<W::Op> {
        Some(W::operation(&self.params, arrival.number, rng))
    }

    fn kind(_: &Msg) -> usize {
        0
    }

    fn size(msg: &Msg) -> u64 {
        msg.body.len() as u64
    }

    fn view(&self, state: &State, _: NodeNames) -> NodeView {
        display::view(state, self.program.is_some())
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        display::card(&servers.states[node.index()], self.program.is_some())
    }

    fn message_view(&self, msg: &Msg, _: NodeNames) -> MessageView {
        display::message(msg)
    }

    fn message_words(&self, msg: &Msg, _: NodeNames) -> String {
        Body::parse(&msg.body).words()
    }

    fn node_name(&self, node: NodeId, _: NodeNames) -> Option<String> {
        self.is_store(node).then(|| "Services".to_string())
    }

    fn promise(&self) -> Consistency {
        W::promise(&self.params)
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        checks::doubt::<W>(verdicts);
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let lacks_node = Param::SERVICES.get(params) && params.servers == 1;
        let is_hasty = Param::SETTLE.get(params) < round_trip;
        let warnings = [
            lacks_node.then_some("`services` has no effect without a second node."),
            is_hasty
                .then_some("`settle` is shorter than a round trip, so nothing counts as settled."),
        ];
        warnings.into_iter().flatten().map(String::from).collect()
    }

    fn recovery_time(params: &Params) -> Time {
        Param::SETTLE.get(params)
    }
}
