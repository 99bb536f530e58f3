//! The operator's commands: their descriptions, their handler, and those that the stage offers.

use super::Raft;
use super::configuration::Configuration;
use super::membership::Changes;
use super::state::State;
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::spec::Shortcut;
use interleave_model::types::NodeNames;
use interleave_sim::command::Command;
use interleave_sim::info::{ArgInfo, ArgKind, CommandInfo};
use interleave_sim::protocol::Cx;

const SERVER: ArgInfo = ArgInfo { name: "server", kind: ArgKind::Node };

pub(super) const COMMANDS: &[CommandInfo] = &[
    CommandInfo { id: "add", args: &[SERVER], doc: "The leader makes a server a voter." },
    CommandInfo {
        id: "add_learner",
        args: &[SERVER],
        doc: "The leader sends its log to a server, which does not count for a majority.",
    },
    CommandInfo {
        id: "remove",
        args: &[SERVER],
        doc: "The leader removes a server from the cluster.",
    },
    CommandInfo {
        id: "voters",
        args: &[ArgInfo { name: "servers", kind: ArgKind::Word }],
        doc: "The leader changes to these voters, such as n1,n4,n5.",
    },
    CommandInfo {
        id: "transfer",
        args: &[SERVER],
        doc: "The leader hands its leadership to another voter.",
    },
    CommandInfo { id: "compact", args: &[], doc: "The server takes a snapshot now." },
];

impl Raft {
    /// Executes a command. The error says why the server refuses it.
    pub(super) fn execute(
        &self,
        state: &mut State,
        command: &Command,
        cx: &mut Cx<'_, Raft>,
    ) -> Result<(), &'static str> {
        match command.id {
            "compact" if self.snapshot_every == 0 => Err("the setting “snapshot” is 0"),
            "compact" => self.take_snapshot(state, cx),
            "transfer" if !self.transfer => Err("the setting “transfer” is off"),
            id if id != "transfer" && self.changes == Changes::Off => {
                Err("the setting “changes” is off")
            }
            _ if !state.is_leader() => Err("it does not lead"),
            _ if state.extras.successor.is_some() => Err("it is handing over its leadership"),
            "transfer" => self.begin_transfer(state, command.node(0), cx),
            _ => {
                let members = members_after(command, self.configuration(state), cx.names())?;
                self.begin_change(state, members, cx)
            }
        }
    }

    /// The commands that can succeed at a server: first those that add a member.
    pub(super) fn offers(&self, state: &State, names: NodeNames) -> Vec<Shortcut> {
        let mut list = Vec::new();
        if self.snapshot_every > 0 && state.last_applied > state.log.snapshot_index() {
            list.push(Shortcut::new("Take a snapshot", "compact"));
        }
        if !state.is_leader() {
            return list;
        }

        let mut offer = |set: u64, before: &str, after: &str, command: &str| {
            for name in nodes(set).into_iter().map(|node| names.name(node)) {
                let label = format!("{before} {name}{after}");
                list.push(Shortcut::new(&label, &format!("{command} {name}")));
            }
        };
        let configuration = self.configuration(state);
        let others = !bit(state.me);
        if self.changes != Changes::Off {
            let spares = ((1 << self.servers) - 1) & !configuration.members();
            offer(configuration.learners, "Make", " a voter", "add");
            offer(spares, "Add", " as a learner", "add_learner");
            offer(spares, "Add", " as a voter", "add");
            offer(configuration.members() & others, "Remove", "", "remove");
            if configuration.voters & others != 0 {
                offer(configuration.voters & !others, "Remove", "", "remove");
            }
        }
        if self.transfer {
            offer(configuration.voters & others, "Hand over to", "", "transfer");
        }
        list
    }
}

/// The voters and the learners that a command asks for.
fn members_after(
    command: &Command,
    Configuration { voters, learners, .. }: Configuration,
    names: NodeNames,
) -> Result<(u64, u64), &'static str> {
    if command.id == "voters" {
        let mut voters = 0;
        for name in command.word(0).split(',') {
            let server = names.find(name).filter(|&node| !names.is_client(node));
            voters |= bit(server.ok_or("it expects servers with commas between them")?);
        }
        return Ok((voters, learners));
    }
    let server = bit(command.node(0));
    Ok(match command.id {
        "add" => (voters | server, learners),
        "add_learner" => (voters & !server, learners | server),
        _ => (voters & !server, learners & !server),
    })
}
