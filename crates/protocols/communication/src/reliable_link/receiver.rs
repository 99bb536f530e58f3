//! The receiving end: order, duplicates and acknowledgements.

use std::collections::BTreeSet;

use super::info::Note;
use super::{Msg, ReliableLink, SENDER};
use interleave_blocks::deliveries::Consumed;
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Receiver {
    /// The latest connection that it has accepted, or 0. It is on stable storage.
    pub connection: u64,
    /// The number that is delivered next, or 0 if no connection is open.
    pub next: u64,
    /// The messages that have arrived behind a gap.
    pub early: BTreeSet<u64>,
    pub consumed: Consumed,
}

impl Receiver {
    /// The receiver after a crash, without a connection.
    pub fn crashed(&self) -> Receiver {
        let (connection, consumed) = (self.connection, self.consumed.clone());
        Receiver { connection, consumed, ..Receiver::default() }
    }

    pub fn on_data(
        &mut self,
        link: &ReliableLink,
        connection: u64,
        number: u64,
        cx: &mut Cx<'_, ReliableLink>,
    ) {
        if !link.acks {
            return self.deliver(number, cx);
        }
        if connection < self.connection {
            return;
        }
        if connection > self.connection {
            (self.connection, self.next) = (connection, connection);
            self.early.clear();
        }
        if self.next == 0 {
            return cx.send(SENDER, Msg::Reset { connection });
        }

        if number >= self.next && self.early.insert(number) {
            self.on_new(link, number, cx);
        } else if link.duplicates_delivered {
            self.deliver(number, cx);
        } else {
            cx.report(Note::Duplicate, || [number.into()]);
        }

        let next = match self.early.last() {
            Some(highest) if link.ack_highest => highest + 1,
            _ => self.next,
        };
        cx.send(SENDER, Msg::Ack { next, echo: number });
    }

    fn on_new(&mut self, link: &ReliableLink, number: u64, cx: &mut Cx<'_, ReliableLink>) {
        if link.early_delivered {
            self.deliver(number, cx);
        } else if number > self.next {
            cx.report(Note::KeptEarly, || [number.into(), self.next.into()]);
        }
        while self.early.remove(&self.next) {
            if !link.early_delivered {
                self.deliver(self.next, cx);
            }
            self.next += 1;
        }
    }

    fn deliver(&mut self, number: u64, cx: &mut Cx<'_, ReliableLink>) {
        self.consumed.record(0, number);
        cx.count_served();
        cx.report(Note::MessageDelivered, || [number.into()]);
    }
}
