//! The properties of §3. They judge the replicas that have never lied, and what clients are told.

use std::collections::BTreeMap;

use super::Pbft;
use super::info::Property;
use super::proxy::Proxy;
use super::state::{Replica, State};
use interleave_blocks::sessions::{Command, Machine};
use interleave_model::spec::{KeyValue, KeyValueOut, Service};
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history variables of the properties. Copies share their common parts.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// How many sequence numbers each replica had executed when it was last observed.
    seen: BTreeMap<NodeId, u64>,
    /// The replicas that have lost their disks, and how many they must execute to make up for it.
    lost: BTreeMap<NodeId, u64>,
    /// For each sequence number, the first honest replica that executed it, and its request.
    executed: Chunks<(NodeId, Command)>,
    /// A single server that executes these requests. Its sessions have the right answers.
    reference: Machine,
    /// By client and serial number, the accepted answers that only liars have computed so far.
    early: BTreeMap<(NodeId, u64), KeyValueOut>,
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        f: u32,
        servers: &Servers<'_, Pbft>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        match &*servers.states[node.index()] {
            State::Proxy(proxy) => self.answers(proxy, node, servers, verdicts),
            State::Replica(replica) if replica.is_honest() => {
                self.count_lost_disks(replica, f, verdicts);
                self.agreement(replica, servers.names, verdicts);
                if replica.view > 0 && replica.is_active {
                    verdicts.report(Property::ViewChanged, &[node], || {
                        format!("view {}", replica.view)
                    });
                }
            }
            State::Replica(_) => {}
        }
    }

    /// A replica that has lost what it had executed is one of the f faulty ones, until it has caught up.
    fn count_lost_disks(&mut self, replica: &Replica, f: u32, verdicts: &mut Verdicts) {
        let (node, executed) = (replica.me, replica.log.len());
        if self.seen.get(&node).is_some_and(|before| executed < *before) {
            self.lost.insert(node, self.executed.len());
        }
        self.lost.retain(|other, due| *other != node || executed < *due);
        if self.lost.len() > f as usize {
            for property in [Property::Agreement, Property::TrueAnswers] {
                verdicts.lack_disks(property, "more than f replicas had lost their disks at once");
            }
        }
    }

    fn agreement(&mut self, replica: &Replica, names: NodeNames, verdicts: &mut Verdicts) {
        let node = replica.me;
        let before = self.seen.insert(node, replica.log.len()).unwrap_or(0);
        for (command, place) in replica.log.range(before, u64::MAX).zip(before..) {
            match self.executed.get(place) {
                Some((_, known)) if known == command => {}
                Some((by, other)) => verdicts.report(Property::Agreement, &[*by, node], || {
                    let (one, two, sequence) = (names.name(*by), names.name(node), place + 1);
                    let (other, command) = (other.text(names), command.text(names));
                    let command = match command == other {
                        true => "another request with the same operation",
                        false => &command,
                    };
                    format!(
                        "{one} executed {other} as number {sequence}, but {two} executed {command}"
                    )
                }),
                None => {
                    self.executed.push((node, command.clone()));
                    if let Command::Client(request) = command {
                        self.reference.apply(request, true);
                        self.early_answers(request.client, node, names, verdicts);
                        verdicts.report(Property::RequestExecuted, &[node], || command.text(names));
                    }
                }
            }
        }
    }

    /// Judges a client's early answers when the honest replicas reach its request, or skip it.
    fn early_answers(
        &mut self,
        client: NodeId,
        node: NodeId,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        let Some(session) = self.reference.session(client) else { return };
        self.early.retain(|&(owner, number), answer| {
            let is_due = owner == client && number <= session.number;
            if is_due && (number, &*answer) != (session.number, &session.answer) {
                verdicts.report(Property::TrueAnswers, &[node], || {
                    let (client, answer) = (names.name(client), KeyValue::print_out(answer));
                    format!(
                        "{client} was told {answer} for request {number}, which only liars computed"
                    )
                });
            }
            !is_due
        });
    }

    /// An accepted answer must be the one that the honest replicas' order gives the request.
    fn answers(
        &mut self,
        proxy: &Proxy,
        node: NodeId,
        servers: &Servers<'_, Pbft>,
        verdicts: &mut Verdicts,
    ) {
        // Only the call that the proxy has handled last can have a new answer.
        let Some((&client, call)) = proxy.shown.and_then(|it| proxy.calls.get_key_value(&it))
        else {
            return;
        };
        let Some(answer) = &call.accepted else { return };
        let (number, session) = (call.request.number, self.reference.session(client));
        if session.is_some_and(|session| session.number > number) {
            // Only a proxy that has lost its disk goes back to an old request.
            return;
        }
        let right = session.filter(|it| it.number == number).map(|it| &it.answer);
        let describe = |answer: &KeyValueOut| {
            let (client, op) = (servers.names.name(client), KeyValue::print_op(&call.request.op));
            format!("{client} is told {} for {op}", KeyValue::print_out(answer))
        };

        let mut replicas = servers.states.iter().filter_map(|state| state.replica());
        if right.is_none() && is_computed(servers, client, number, answer) {
            self.early.insert((client, number), answer.clone());
            return;
        }
        if right != Some(answer) {
            verdicts.report(Property::TrueAnswers, &[node], || {
                match right.map(KeyValue::print_out) {
                    Some(right) => {
                        format!("{}, but the right answer is {right}", describe(answer))
                    }
                    None => {
                        format!("{}, which no honest replica has executed", describe(answer))
                    }
                }
            });
        } else if replicas.any(|replica| !replica.is_honest()) {
            verdicts.report(Property::LiarSurvived, &[node], || describe(answer));
        }
    }
}

/// Returns true if some replica has executed a client's request with this answer.
fn is_computed(
    servers: &Servers<'_, Pbft>,
    client: NodeId,
    number: u64,
    answer: &KeyValueOut,
) -> bool {
    let replicas = servers.states.iter().filter_map(|state| state.replica());
    let mut sessions = replicas.filter_map(|replica| replica.machine.session(client));
    sessions.any(|session| session.number == number && session.answer == *answer)
}
