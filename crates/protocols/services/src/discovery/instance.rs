//! An instance: it renews its lease, answers probes, and serves requests.

use super::info::Note;
use super::{CLIENT, Depth, Discovery, Msg, REGISTRY, RENEWALS, Timer};
use crate::server::Server;
use interleave_model::types::Time;
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Instance {
    /// The numbers of the requests that it has taken, and when they came.
    pub server: Server<(u64, Time)>,
    /// True while it fails every request, as with a wrong password for its database. A restart does
    /// not mend it.
    pub is_broken: bool,
    /// True if it has given up its lease. It still serves, and registers after a restart.
    pub has_left: bool,
}

impl Instance {
    pub fn new(protocol: &Discovery) -> Instance {
        Instance {
            server: Server::new(protocol.queue, Timer::Work),
            is_broken: false,
            has_left: false,
        }
    }

    pub fn after_crash(&self, protocol: &Discovery) -> Instance {
        Instance { is_broken: self.is_broken, ..Instance::new(protocol) }
    }

    /// Returns true if it passes a probe that reaches it while it is idle.
    pub fn passes(&self, protocol: &Discovery) -> bool {
        !(self.is_broken && protocol.depth == Some(Depth::Deep))
    }

    /// Returns true if a deep probe finds a request that is older than the client's timeout.
    fn is_stuck(&self, protocol: &Discovery, cx: &Cx<'_, Discovery>) -> bool {
        let oldest = self.server.running().filter(|_| protocol.depth == Some(Depth::Deep));
        oldest.is_some_and(|(_, came_at)| cx.monotonic() - came_at > protocol.timeout_us)
    }

    pub fn renew(&self, protocol: &Discovery, cx: &mut Cx<'_, Discovery>) {
        let interval = protocol.lease_us / RENEWALS;
        cx.send(REGISTRY, Msg::Register);
        cx.set_timer(Timer::Renew, interval, interval);
    }

    pub fn on_message(&mut self, protocol: &Discovery, msg: &Msg, cx: &mut Cx<'_, Discovery>) {
        match *msg {
            Msg::Probe { round } => {
                let is_well = self.passes(protocol) && !self.is_stuck(protocol, cx);
                cx.send(REGISTRY, Msg::Health { round, is_well });
            }
            Msg::Call { request } => {
                let is_taken = !self.is_broken
                    && self
                        .server
                        .offer((request, cx.monotonic()), protocol.service_us, cx)
                        .is_ok();
                if !is_taken {
                    cx.send(CLIENT, Msg::Error { request });
                }
            }
            _ => {}
        }
    }

    pub fn on_work(&mut self, key: u64, cx: &mut Cx<'_, Discovery>) {
        if let Some((request, _)) = self.server.finish(key, cx) {
            cx.count_served();
            cx.send(CLIENT, Msg::Answer { request });
        }
    }

    pub fn on_command(&mut self, protocol: &Discovery, command: &str, cx: &mut Cx<'_, Discovery>) {
        match command {
            "break" | "mend" if self.is_broken == (command == "break") => {}
            "break" | "mend" => {
                self.is_broken = command == "break";
                cx.report(if self.is_broken { Note::Broken } else { Note::Mended }, || []);
            }
            "leave" => {
                self.has_left = true;
                cx.cancel_timer(Timer::Renew);
                cx.send(REGISTRY, Msg::Deregister);
            }
            _ => {
                self.has_left = false;
                self.renew(protocol, cx);
            }
        }
    }
}
