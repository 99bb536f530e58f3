//! A shard: it performs operations and searches on the places that it owns.

use std::rc::Rc;

use super::info::Note;
use super::map::{Place, Spans};
use super::messages::{Msg, Row, Ticket};
use super::state::{Performed, Shard};
use super::{Cx, ROUTER, Sharding};
use interleave_blocks::sessions::Status;
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Query, Service};
use interleave_model::types::NodeId;

impl Sharding {
    pub(super) fn shard_message(&self, shard: &mut Shard, from: NodeId, msg: Msg, cx: &mut Cx<'_>) {
        match msg {
            Msg::Execute { ticket, place, op } => self.on_execute(shard, ticket, place, &op, cx),
            Msg::Search { ticket, query, spans } => {
                self.on_search(shard, ticket, &query, spans, cx)
            }
            Msg::Migrate { job } => self.on_migrate(shard, job, cx),
            Msg::Copy { job, rows } => self.on_copy(shard, job, &rows, cx),
            Msg::Copied { number, receipt } => self.on_copied(shard, number, &receipt, cx),
            Msg::HandOver { job, rows } => self.on_hand_over(shard, &job, &rows, cx),
            Msg::TookOver { number } => self.on_took_over(shard, number, cx),
            Msg::Index { place, change } => self.on_index(shard, from, place, change, cx),
            Msg::Indexed { place, change } => self.on_indexed(shard, &place, &change, cx),
            _ => {}
        }
    }

    fn on_execute(
        &self,
        shard: &mut Shard,
        ticket: Ticket,
        place: Place,
        op: &KeyValueOp,
        cx: &mut Cx<'_>,
    ) {
        if !shard.owned.contains(&place) {
            return refuse(ticket, cx);
        }
        let mut row = shard.rows.get(&place).cloned().unwrap_or_default();
        match row.sessions.status(ticket.client, ticket.number) {
            Status::New => {}
            Status::Repeated(out) => return cx.send(ROUTER, Msg::Executed { ticket, out }),
            Status::Overtaken | Status::InProgress => {
                return cx.send(ROUTER, Msg::Obsolete { ticket });
            }
        }

        let before = row.value.clone();
        let out = row.apply(&place.key, op);
        let after = row.value.clone();
        if !matches!(op, KeyValueOp::Get(_)) {
            row.version += 1;
            row.sessions.finish(ticket.client, ticket.number, out.clone());
            self.store_with_index(shard, &place, row, before.as_ref(), cx);
            self.remember_write(shard, &place, cx);
        }

        shard.served += 1;
        shard.performed = Some(Performed { serial: shard.served, place, before, after });
        cx.send(ROUTER, Msg::Executed { ticket, out });
    }

    fn on_search(
        &self,
        shard: &mut Shard,
        ticket: Ticket,
        query: &Query,
        spans: Spans,
        cx: &mut Cx<'_>,
    ) {
        let rows = match query {
            Query::Find(value) if self.global_index => shard.look_up(value),
            _ if !spans.iter().all(|span| shard.owned.covers(span)) => return refuse(ticket, cx),
            _ => {
                let rows = spans.iter().flat_map(|span| shard.rows_in(span));
                let values = rows.filter_map(|(place, row)| Some((place, row.value.as_ref()?)));
                let matching = values.filter(|(place, value)| query.matches(&place.key, value));
                matching.map(|(place, value)| (place.clone(), value.clone())).collect()
            }
        };
        shard.served += 1;
        cx.send(ROUTER, Msg::Matches { ticket, spans, rows });
    }
}

impl Row {
    /// Performs an operation as the specification of the service says.
    fn apply(&mut self, key: &Rc<str>, op: &KeyValueOp) -> KeyValueOut {
        let mut store = KeyValue::default();
        if let Some(value) = self.value.take() {
            store.apply(&KeyValueOp::Put(key.clone(), value));
        }
        let out = store.apply(op);
        self.value = store.get(key).map(Rc::from);
        out
    }
}

fn refuse(ticket: Ticket, cx: &mut Cx<'_>) {
    cx.report(Note::WrongShard, || []);
    cx.send(ROUTER, Msg::WrongShard { ticket });
}
