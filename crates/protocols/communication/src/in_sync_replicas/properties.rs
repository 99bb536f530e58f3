//! What the chosen settings promise, judged by what the producer was told and the consumer has read.

use super::super::log_producer::IN_FLIGHT_MAX;
use super::broker::Broker;
use super::clients::{Reader, Writer};
use super::controller::Controller;
use super::info::Property;
use super::message::Metadata;
use super::{Acks, CONSUMER, CONTROLLER, InSyncReplicas, PRODUCER, State};
use interleave_blocks::deliveries::{Delivery, Numbers, Promise, Tally};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

type Cluster<'a> = Servers<'a, InSyncReplicas>;

/// The history for the properties.
#[derive(Clone, Default, Hash)]
pub struct History {
    /// The latest epoch in which a broker has led.
    epoch: u64,
    /// The unclean elections so far, and whether enough disks were lost before the latest event.
    unclean_elections: u64,
    lacked_disks: bool,
    /// Records up to this number may be gone, because a leader was elected when too many disks were lost.
    forfeited: u64,
}

const UNCLEAN: &str = "`unclean=on` lets a broker lead that lacks committed records";
const DISKS: &str = "at least `min_in_sync` brokers had lost data at the same time";

pub(super) fn broker<'a>(servers: &Cluster<'a>, node: NodeId) -> &'a Broker {
    let State::Broker(broker) = &*servers.states[node.index()] else { unreachable!() };
    broker
}

fn controller<'a>(servers: &Cluster<'a>) -> &'a Controller {
    let State::Controller(it) = &*servers.states[CONTROLLER.index()] else { unreachable!() };
    it
}

pub(super) fn metadata<'a>(servers: &Cluster<'a>) -> &'a Metadata {
    &controller(servers).metadata
}

fn clients<'a>(servers: &Cluster<'a>) -> (&'a Writer, &'a Reader) {
    match [PRODUCER, CONSUMER].map(|node| &*servers.states[node.index()]) {
        [State::Producer(writer), State::Consumer(reader)] => (writer, reader),
        _ => unreachable!(),
    }
}

fn epoch_of(broker: &Broker) -> Option<u64> {
    broker.metadata.as_ref().map(|metadata| metadata.leader_epoch)
}

impl InSyncReplicas {
    /// The broker that leads in that epoch, while it does.
    fn leader_in<'a>(&self, servers: &Cluster<'a>, epoch: u64) -> Option<(NodeId, &'a Broker)> {
        let mut brokers = self.brokers().map(|node| (node, broker(servers, node)));
        brokers.find(|(_, it)| it.leader.is_some() && epoch_of(it) == Some(epoch))
    }

    /// Returns true if so many brokers have lost data, and are not in sync again, that a committed
    /// record may be on none.
    fn lacks_disks(&self, servers: &Cluster<'_>) -> bool {
        let distrusted = &controller(servers).distrusted;
        let is_damaged = |it: &NodeId| distrusted.contains(it) || broker(servers, *it).is_damaged;
        self.brokers().filter(is_damaged).count() >= self.min_in_sync
    }

    /// Says why a property is not promised, with enough disks or without.
    fn waiver(&self, property: Property, lacks_disks: bool) -> Option<&'static str> {
        let is_read = matches!(property, Property::ReadsKept);
        match self.acks {
            Acks::None | Acks::Leader if matches!(property, Property::OnceInOrder) => {
                Some("idempotence needs `acks=all`")
            }
            Acks::None if !is_read => Some("with `acks=0`, the producer waits for no broker"),
            Acks::Leader if !is_read => {
                Some("with `acks=1`, only the leader has to store a record")
            }
            _ if self.unclean => Some(UNCLEAN),
            _ if matches!(property, Property::OnceInOrder) && !self.idempotent => {
                Some("with `idempotence=off`, the leader cannot recognize a retry")
            }
            _ => lacks_disks.then_some(DISKS),
        }
    }

    /// What the stage promises. It cannot tell which records an unclean election has cost.
    pub(super) fn delivery_promise(&self, servers: &Cluster<'_>) -> Promise {
        let lacks_disks = self.lacks_disks(servers) || controller(servers).unclean_elections > 0;
        let is_exact = self.waiver(Property::OnceInOrder, lacks_disks).is_none();
        let at_least_once = self.waiver(Property::AcknowledgedKept, lacks_disks).is_none();
        Promise { at_least_once, at_most_once: is_exact, in_order: is_exact }
    }

    pub(super) fn check(
        &self,
        history: &mut History,
        (servers, truth): (&Cluster<'_>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (writer, reader) = clients(servers);
        let elections = controller(servers).unclean_elections;
        if std::mem::replace(&mut history.unclean_elections, elections) < elections
            && history.lacked_disks
        {
            history.forfeited = writer.producer.produced;
        }
        history.lacked_disks = self.lacks_disks(servers);

        match &*servers.states[node.index()] {
            State::Producer(_) => self.check_kept(writer.latest, history, servers, verdicts),
            State::Controller(_) => {}
            State::Consumer(_) => self.check_reads(reader, history, verdicts),
            State::Broker(broker) => {
                let led = epoch_of(broker).filter(|_| broker.leader.is_some());
                if let Some(epoch) = led.filter(|epoch| *epoch > history.epoch) {
                    history.epoch = epoch;
                    let producer = &writer.producer;
                    let all = (1..=producer.produced).filter(|&it| producer.confirmed.contains(it));
                    self.check_kept(all, history, servers, verdicts);
                }
                self.check_logs(broker, servers, verdicts);
            }
        }
        if self.acks == Acks::None
            && let Some((node, leader)) = self.leader_in(servers, history.epoch)
            && writer.producer.produced > leader.log.numbers().len() + self.on_their_way(truth)
        {
            verdicts.report(Property::RecordLost, &[node], || {
                let leader = servers.names.name(node);
                format!("a record was sent, but is neither at the latest leader, {leader}, nor on its way")
            });
        }
        for property in [Property::AcknowledgedKept, Property::ReadsKept, Property::OnceInOrder] {
            verdicts.waive(property, self.waiver(property, history.lacked_disks));
        }
    }

    /// How many records are between the producer and the brokers.
    fn on_their_way(&self, truth: Truth<'_>) -> u64 {
        self.brokers().map(|broker| u64::from(truth.in_flight(PRODUCER, broker))).sum()
    }

    /// Reports a property that the record of that number breaks, unless the record was forfeited.
    fn report(
        &self,
        (property, number): (Property, u64),
        (history, node): (&History, NodeId),
        verdicts: &mut Verdicts,
        because: impl FnOnce() -> String,
    ) {
        let lacks_disks = history.lacked_disks || number <= history.forfeited;
        verdicts.waive(property, self.waiver(property, lacks_disks));
        verdicts.report(property, &[node], because);
    }

    /// Looks for acknowledged records in the log of the latest leader.
    fn check_kept(
        &self,
        confirmed: impl IntoIterator<Item = u64>,
        history: &History,
        servers: &Cluster<'_>,
        verdicts: &mut Verdicts,
    ) {
        let leader = self.leader_in(servers, history.epoch).filter(|_| self.acks != Acks::None);
        let Some((node, leader)) = leader else { return };
        for number in confirmed.into_iter().filter(|&it| !leader.log.numbers().contains(it)) {
            let missing = || {
                let leader = servers.names.name(node);
                format!("record {number} was confirmed, but the latest leader, {leader}, lacks it")
            };
            verdicts.report(Property::RecordLost, &[node], missing);
            self.report((Property::AcknowledgedKept, number), (history, node), verdicts, missing);
        }
    }

    fn check_reads(&self, reader: &Reader, history: &History, verdicts: &mut Verdicts) {
        let Some((last, _)) = reader.consumed.last() else { return };
        verdicts.report(Property::RecordRead, &[CONSUMER], || format!("record {last} was read"));
        if reader.retracted > 0 {
            self.report(
                (Property::ReadsKept, reader.retracted),
                (history, CONSUMER),
                verdicts,
                || "the consumer has read a record that the new leader lacks".to_string(),
            );
        }
        if let Some((number, delivery)) = reader.disorder {
            // After a loss, the producer sends all records again that are on their way.
            let oldest = number.saturating_sub(IN_FLIGHT_MAX as u64).max(1);
            self.report((Property::OnceInOrder, oldest), (history, CONSUMER), verdicts, || {
                match delivery {
                    Delivery::Repeated => "the consumer has read a record twice",
                    _ => "the consumer has read a record after a later one of its key",
                }
                .to_string()
            });
        }
    }

    /// Compares the leader of a broker's epoch with the followers that it counts on.
    fn check_logs(&self, changed: &Broker, servers: &Cluster<'_>, verdicts: &mut Verdicts) {
        let Some(epoch) = epoch_of(changed) else { return };
        let Some((node, leader)) = self.leader_in(servers, epoch) else { return };
        let Broker { leader: Some(role), metadata: Some(known), .. } = leader else { return };
        for (&other, progress) in &role.followers {
            let follower = broker(servers, other);
            let follows = epoch_of(follower) == Some(epoch)
                && follower.epoch == known.broker_epochs[&other]
                && progress.offset.is_some();
            if follows && !follower.log.is_prefix_of(&leader.log) {
                verdicts.report(Property::LogsAgree, &[node, other], || {
                    let [leader, follower] = [node, other].map(|it| servers.names.name(it));
                    format!(
                        "{follower} follows {leader}, but has another record at the same offset"
                    )
                });
            }
        }
    }

    /// A confirmed record is lost if the leader or, without a leader, every broker lacks it, even if
    /// the consumer has read it. With `acks=0` it may still be on its way.
    pub(super) fn tally(&self, servers: &Cluster<'_>, truth: Truth<'_>) -> Tally {
        let (writer, reader) = clients(servers);
        let held: Numbers = match self.leader_in(servers, metadata(servers).leader_epoch) {
            Some((_, leader)) => leader.log.numbers().clone(),
            None => {
                let logs = self.brokers().map(|it| broker(servers, it).log.numbers());
                logs.fold(Numbers::default(), |all, numbers| all.union(numbers))
            }
        };
        let confirmed = &writer.producer.confirmed;
        let late = if self.acks == Acks::None { self.on_their_way(truth) } else { 0 };
        let lost = (confirmed.union(&held).len() - held.len()).saturating_sub(late);
        Tally { lost, ..Tally::of(confirmed, &held, &[&reader.consumed]) }
    }

    pub(super) fn unrepaired(&self, servers: &Cluster<'_>) -> Option<String> {
        let (metadata, (writer, reader)) = (metadata(servers), clients(servers));
        let Some((_, leader)) = self.leader_in(servers, metadata.leader_epoch) else {
            return Some("the partition has no leader".to_string());
        };
        for node in self.brokers() {
            let (log, name) = (&broker(servers, node).log, servers.names.name(node));
            if log.len() != leader.log.len() || !log.is_prefix_of(&leader.log) {
                return Some(format!("the log of {name} differs from the leader's"));
            }
            if !metadata.in_sync.contains(&node) {
                return Some(format!("{name} is not in sync"));
            }
        }
        if writer.producer.waiting() > 0 {
            return Some("a record has no acknowledgement".to_string());
        }
        (reader.log.end() != leader.log.end()).then(|| "the consumer is behind".to_string())
    }
}
