//! What the stage shows: the cards of the three kinds of server, and the words on their messages.

use super::service::LockService;
use super::storage::Storage;
use super::worker::{Task, Worker};
use super::{Locks, Msg, SERVICE, STORAGE, State, Timer};
use interleave_blocks::phrases::counted;
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeId, NodeNames, Span};
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// Workers have letters, because numbers stand for tokens and for the content of the file.
pub(super) fn name(node: NodeId) -> Option<String> {
    Some(match node {
        SERVICE => "Lock service".to_string(),
        STORAGE => "Storage".to_string(),
        _ => format!("Worker {}", ('A'..='Z').nth(node.index() - STORAGE.index() - 1)?),
    })
}

pub(super) fn card(protocol: &Locks, node: NodeId, servers: &Servers<'_, Locks>) -> Card {
    match &*servers.states[node.index()] {
        State::Service(service) => {
            let lease = format!("a lease lasts {}", Span(protocol.lease_us));
            lock_service(service, servers.names)
                .on_request("lease", CardLine::Text(lease, Tone::Neutral))
        }
        State::Storage(storage) => {
            let latest = &storage.journal[storage.journal.len().saturating_sub(2)..];
            let accepted = latest.iter().filter(|entry| entry.accepted);
            accepted.fold(file(protocol, storage), |card, entry| {
                let write = format!("{} wrote {}", servers.names.name(entry.worker), entry.value);
                card.on_request("history", CardLine::Text(write, Tone::Neutral))
            })
        }
        State::Worker(worker) => {
            let lease = match &*servers.states[SERVICE.index()] {
                State::Service(service) => service.lease.filter(|lease| lease.holder == node),
                State::Storage(_) | State::Worker(_) => None,
            };
            one_worker(worker, lease.map(|lease| lease.token))
        }
    }
}

fn lock_service(service: &LockService, names: NodeNames) -> Card {
    let card = Card::new(Icon::Lock, "", Tone::Neutral).about("lock").timer(Timer::Lease.id());
    let Some(lease) = service.lease else {
        let card = card.value(Chip::new("lock is free", Tone::Neutral));
        return match service.token {
            0 => card,
            token => card.about("token").text(format!("last token: {token}"), Tone::Neutral),
        };
    };

    let holder = Chip::new(format!("{} has it", names.name(lease.holder)), Tone::Leading);
    let card = card
        .value(holder)
        .about("token")
        .text(format!("lease with token {}", lease.token), Tone::Neutral);
    match service.queue.front() {
        Some((next, _)) => {
            card.about("waiting").text(format!("next: {}", names.name(*next)), Tone::Neutral)
        }
        None => card,
    }
}

fn file(protocol: &Locks, storage: &Storage) -> Card {
    let lost = storage.writes.saturating_sub(storage.value);
    let tone = if lost > 0 { Tone::Violated } else { Tone::Settled };
    let fence = match storage.seen {
        _ if protocol.tokens_ignored => "ignores tokens".to_string(),
        0 => "has seen no token".to_string(),
        seen => format!("has seen token {seen}"),
    };
    let card = Card::new(Icon::Store, "", Tone::Neutral)
        .about("file")
        .value(Chip::new(format!("file = {}", storage.value), tone))
        .about("fence")
        .text(fence, Tone::Neutral);

    match storage.journal.last().filter(|entry| !entry.accepted) {
        _ if lost > 0 => {
            card.about("outcome").text(format!("{} lost", counted(lost, "update")), Tone::Violated)
        }
        Some(refused) => {
            card.about("outcome").text(format!("refused token {}", refused.token), Tone::Suspect)
        }
        None => card,
    }
}

/// `valid` is the token of the lease that the service has on record for this worker.
fn one_worker(worker: &Worker, valid: Option<u64>) -> Card {
    let card = |role, tone| Card::new(Icon::Server, role, tone).about("doing");
    let (token, doing) = match worker.task {
        Task::Rests => {
            let done = format!("{} done", counted(worker.done, "update"));
            return card("idle", Tone::Following).about("done").text(done, Tone::Neutral);
        }
        Task::Waits => {
            return card("waiter", Tone::Trying).value(Chip::tentative("wants the lock"));
        }
        Task::Reads(token) => (token, "reads the file".to_string()),
        Task::Works(token, value) => (token, format!("has read {value}")),
        Task::Writes(token, value) => (token, format!("writes {value}")),
    };
    let token = match valid == Some(token) {
        true => Chip::new(format!("token {token}"), Tone::Leading),
        false => Chip::new(format!("old token {token}"), Tone::Suspect),
    };
    card("holder", Tone::Leading)
        .about("token")
        .value(token)
        .about("doing")
        .text(doing, Tone::Neutral)
}

pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Acquire(_) => "lock, please".to_string(),
        Msg::Granted(_, token, _) => format!("yours: token {token}"),
        Msg::Release(token) => format!("release token {token}"),
        Msg::Read(token) => format!("read, token {token}"),
        Msg::Content(_, value) => format!("file = {value}"),
        Msg::Write(token, value) => format!("write {value}, token {token}"),
        Msg::Written(_) => "written".to_string(),
        Msg::Refused(token, _) => format!("token {token} is too old"),
    }
}

pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    let is_idle = matches!(state, State::Worker(worker) if worker.task == Task::Rests);
    Vec::from_iter(is_idle.then(|| Shortcut::new("Update the file", "update")))
}
