//! The controller: it alone changes the leader and the set of in-sync replicas.

use std::rc::Rc;

use super::info::Note;
use super::message::{Brokers, Metadata, Msg, Timer, listed};
use super::{CONSUMER, FIRST_BROKER, InSyncReplicas, PRODUCER};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The controller. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Controller {
    pub metadata: Rc<Metadata>,
    /// The replicas that left when too few stayed in sync. The high watermark has stood still since
    /// then, so they have every committed record (KIP-966).
    pub eligible: Brokers,
    last_leader: NodeId,
    /// The brokers that have lost records and are not in sync again. Only properties read it.
    pub distrusted: Brokers,
    /// The number of unclean elections. Only properties read it.
    pub unclean_elections: u64,
}

impl Controller {
    pub(super) fn new(metadata: Rc<Metadata>) -> Controller {
        let (eligible, distrusted) = Default::default();
        Controller {
            metadata,
            eligible,
            last_leader: FIRST_BROKER,
            distrusted,
            unclean_elections: 0,
        }
    }

    fn edit(&mut self) -> &mut Metadata {
        Rc::make_mut(&mut self.metadata)
    }
}

impl InSyncReplicas {
    pub(super) fn start_controller(&self, controller: &Controller, cx: &mut Cx<'_, Self>) {
        for broker in &controller.metadata.alive {
            cx.set_timer_for(Timer::Session, broker.0.into(), self.session_us);
        }
    }

    pub(super) fn at_controller(
        &self,
        controller: &mut Controller,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        let before = controller.metadata.clone();
        let is_outdated = match msg {
            Msg::Heartbeat { broker_epoch, is_damaged, version } => {
                self.on_heartbeat(controller, from, broker_epoch, is_damaged, cx);
                version != Some(before.version)
            }
            Msg::AlterPartition { version, in_sync } if version == before.version => {
                cx.report(Note::InSyncChanged, || [listed(&in_sync)]);
                self.set_in_sync(controller, in_sync);
                false
            }
            Msg::FindLeader { epoch } => epoch < before.leader_epoch,
            _ => false,
        };
        if controller.metadata != before {
            self.publish(controller, cx);
        } else if is_outdated {
            cx.send(from, Msg::Metadata(before));
        }
    }

    fn on_heartbeat(
        &self,
        controller: &mut Controller,
        broker: NodeId,
        broker_epoch: u64,
        is_damaged: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let known = controller.metadata.broker_epochs[&broker];
        if broker_epoch < known {
            return;
        }
        cx.set_timer_for(Timer::Session, broker.0.into(), self.session_us);
        if !controller.metadata.alive.contains(&broker) {
            controller.edit().alive.insert(broker);
        }
        if broker_epoch == known {
            return;
        }

        // The broker has restarted, and has forgotten what it knew as a leader.
        let metadata = controller.edit();
        metadata.broker_epochs.insert(broker, broker_epoch);
        metadata.leader.take_if(|leader| *leader == broker);
        if is_damaged {
            controller.distrusted.insert(broker);
            if self.remove(controller, broker) {
                cx.report(Note::Distrusted, || [broker.into()]);
            }
            controller.eligible.remove(&broker);
        }
    }

    pub(super) fn on_session_over(
        &self,
        controller: &mut Controller,
        broker: NodeId,
        cx: &mut Cx<'_, Self>,
    ) {
        cx.report(Note::Expired, || [broker.into()]);
        let metadata = controller.edit();
        metadata.alive.remove(&broker);
        metadata.leader.take_if(|leader| *leader == broker);
        self.remove(controller, broker);
        self.publish(controller, cx);
    }

    /// Takes a broker out of the in-sync replicas. Returns false if it stays, as the last one does
    /// without KIP-966.
    fn remove(&self, controller: &mut Controller, broker: NodeId) -> bool {
        let mut in_sync = controller.metadata.in_sync.clone();
        let stays = in_sync.remove(&broker) && in_sync.is_empty() && self.no_eligible_replicas;
        if !stays {
            self.set_in_sync(controller, in_sync);
        }
        !stays
    }

    fn set_in_sync(&self, controller: &mut Controller, in_sync: Brokers) {
        controller.distrusted.retain(|broker| !in_sync.contains(broker));
        controller.eligible = match in_sync.len() < self.min_in_sync && !self.no_eligible_replicas {
            true => &(&controller.eligible | &controller.metadata.in_sync) - &in_sync,
            false => Brokers::new(),
        };
        controller.edit().in_sync = in_sync;
    }

    /// Elects a leader if there is none, and announces the new version.
    fn publish(&self, controller: &mut Controller, cx: &mut Cx<'_, Self>) {
        controller.edit().version += 1;
        let is_elected = controller.metadata.leader.is_none() && self.elect(controller, cx);
        let clients = [PRODUCER, CONSUMER].into_iter().filter(|_| is_elected);
        for node in controller.metadata.alive.iter().copied().chain(clients) {
            cx.send(node, Msg::Metadata(controller.metadata.clone()));
        }
    }

    fn elect(&self, controller: &mut Controller, cx: &mut Cx<'_, Self>) -> bool {
        let Controller { metadata, eligible, last_leader, .. } = &*controller;
        let Metadata { in_sync, alive, .. } = &**metadata;
        let clean = in_sync.iter().chain(eligible).find(|broker| alive.contains(broker)).copied();
        let is_hopeless = in_sync.is_empty() && eligible.is_empty();
        let unclean = match self.unclean {
            true => alive.first(),
            false => alive.get(last_leader).filter(|_| is_hopeless),
        };
        let Some(leader) = clean.or(unclean.copied()) else {
            cx.report(Note::Leaderless, || []);
            return false;
        };

        let epoch = metadata.leader_epoch + 1;
        let mut in_sync = in_sync.clone();
        in_sync.insert(leader);
        self.set_in_sync(controller, in_sync);
        if clean.is_some() {
            cx.report(Note::Elected, || [leader.into(), epoch.into()]);
        } else {
            cx.report(Note::ElectedUnclean, || [leader.into(), epoch.into()]);
            controller.eligible.clear();
            controller.unclean_elections += 1;
        }
        controller.last_leader = leader;
        let metadata = controller.edit();
        (metadata.leader, metadata.leader_epoch) = (Some(leader), epoch);
        true
    }
}
