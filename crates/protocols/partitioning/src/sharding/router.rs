//! The router: it finds the shards for a request, and gathers their answers.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Note;
use super::map::{Map, Place, Scheme, Span, Spans};
use super::messages::{Msg, Ticket, Timer};
use super::state::{Cost, Pending, Router};
use super::{Cx, DIRECTORY, Sharding};
use interleave_blocks::pacing::{FEW, Sent, Timeouts};
use interleave_blocks::phrases::counted;
use interleave_blocks::quorum::bit;
use interleave_model::spec::{
    KeyValue, KeyValueOp, Listing, Query, RecordsOp, RecordsOut, Service,
};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Request};

impl Sharding {
    pub(super) fn router_message(&self, router: &mut Router, msg: Msg, cx: &mut Cx<'_>) {
        match msg {
            Msg::Executed { ticket, out } => router.answer(ticket, RecordsOut::Key(out), cx),
            Msg::Obsolete { ticket } if router.answered_by_a_server(ticket).is_some() => {
                router.close(ticket, cx);
            }
            Msg::Matches { ticket, spans, rows } => router.on_matches(ticket, &spans, rows, cx),
            Msg::WrongShard { ticket } => self.on_wrong_shard(router, ticket, cx),
            Msg::CurrentMap { map } => self.on_current_map(router, map, cx),
            Msg::Location { ticket, place, shard } => {
                if let Some(pending) = router.answered_by_a_server(ticket) {
                    pending.execute(ticket, place, shard, cx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn accept(&self, router: &mut Router, request: Request<RecordsOp>, cx: &mut Cx<'_>) {
        let Request { client, number, op } = request;
        if let Some(pending) = router.pending.get_mut(&client).filter(|it| it.number >= number) {
            pending.timeouts = Timeouts::default();
            return;
        }
        let unread = match (&op, self.scheme) {
            (RecordsOp::Key(_), _) => None,
            (RecordsOp::Query(Query::Scan(from, to)), Scheme::Range) => {
                Some(Span { from: Place::new(0, from), to: Place::new(0, to) })
            }
            (RecordsOp::Query(_), _) => Some(Span::all()),
        };
        let pending = Pending {
            number,
            op,
            needs_map: false,
            unread: Spans::of(unread),
            found: Vec::new(),
            timeouts: Timeouts::default(),
            sent: Sent::first(cx.monotonic()),
            cost: Unhashed(Cost { began_at: cx.true_time(), ..Cost::default() }),
        };
        router.pending.insert(client, pending);
        self.route(router, client, cx);
    }

    /// Repeats a request as far as the budget allows, and forgets one that its client has abandoned.
    pub(super) fn on_request_timeout(&self, router: &mut Router, client: NodeId, cx: &mut Cx<'_>) {
        let ahead = router.pending.range(..client).take(FEW as usize).count();
        let Some(pending) = router.pending.get_mut(&client) else { return };
        let (round_trips, now) = (&mut router.round_trips[kind(&pending.op)], cx.monotonic());
        let is_due = !cx.names().is_user(client) || round_trips.is_overdue(pending.sent, now);
        pending.timeouts.add();
        if pending.timeouts.is_abandoned() {
            router.pending.remove(&client);
        } else if is_due && router.budget.allows(ahead) {
            round_trips.back_off(pending.sent, now);
            pending.sent = Sent::again(now);
            self.route(router, client, cx);
        } else {
            cx.set_timer_for(Timer::Request, client.0.into(), self.retry_us);
        }
    }

    /// Sends what the request of a client still needs, for the first time or again.
    fn route(&self, router: &mut Router, client: NodeId, cx: &mut Cx<'_>) {
        let Some(pending) = router.pending.get_mut(&client) else { return };
        let ticket = Ticket { client, number: pending.number };
        cx.set_timer_for(Timer::Request, client.0.into(), self.retry_us);

        let map = router.map.as_ref();
        // A refused request is also sent again, because the range may have come back to its shard.
        if pending.needs_map {
            pending.send(DIRECTORY, Msg::GetMap, cx);
        }
        match (pending.op.clone(), map) {
            (RecordsOp::Key(op), _) if self.scheme == Scheme::Directory => {
                pending.send(DIRECTORY, Msg::Locate { ticket, key: key_of(&op).into() }, cx);
            }
            (RecordsOp::Query(Query::Find(value)), _) if self.global_index => {
                let (shard, query) = (self.index_shard(&value), Query::Find(value));
                pending.send(
                    shard,
                    Msg::Search { ticket, query, spans: pending.unread.clone() },
                    cx,
                );
                cx.report(Note::IndexAsked, || [shard.into()]);
            }
            (_, None) if pending.needs_map => {}
            (_, None) => {
                pending.needs_map = true;
                pending.send(DIRECTORY, Msg::GetMap, cx);
            }
            (RecordsOp::Key(op), Some(map)) => {
                let Some(place) = self.scheme.place(key_of(&op)) else { return };
                let shard = map.owner(&place);
                pending.execute(ticket, place, shard, cx);
            }
            (RecordsOp::Query(query), Some(map)) => {
                pending.scatter(ticket, &query, map, cx);
                router.gather(ticket, cx);
            }
        }
    }

    fn on_wrong_shard(&self, router: &mut Router, ticket: Ticket, cx: &mut Cx<'_>) {
        let Some(pending) = router.answered_by_a_server(ticket) else { return };
        // The directory has just named this shard, so only waiting helps.
        let was_located =
            self.scheme == Scheme::Directory && matches!(pending.op, RecordsOp::Key(_));
        if !was_located && !pending.needs_map {
            pending.needs_map = true;
            pending.send(DIRECTORY, Msg::GetMap, cx);
            cx.report(Note::MapDoubted, || []);
        }
    }

    fn on_current_map(&self, router: &mut Router, map: Map, cx: &mut Cx<'_>) {
        let is_new = router.map.as_ref().is_none_or(|known| known.version < map.version);
        if is_new {
            cx.report(Note::MapUpdated, || [map.version.into()]);
            router.map = Some(map);
        }

        let waiting = router.pending.iter().filter(|(_, pending)| pending.needs_map);
        let waiting: Vec<NodeId> = waiting.map(|(client, _)| *client).collect();
        if let Some(first) = waiting.first().and_then(|client| router.pending.get_mut(client)) {
            first.cost.messages += 1;
        }
        for client in waiting.into_iter().filter(|_| is_new) {
            router.pending.entry(client).and_modify(|pending| pending.needs_map = false);
            self.route(router, client, cx);
        }
    }
}

impl Router {
    /// Counts a server's message about a request, and returns the request if it is still open.
    fn answered_by_a_server(&mut self, ticket: Ticket) -> Option<&mut Pending> {
        let pending =
            self.pending.get_mut(&ticket.client).filter(|it| it.number == ticket.number)?;
        pending.cost.messages += 1;
        Some(pending)
    }

    fn on_matches(
        &mut self,
        ticket: Ticket,
        spans: &Spans,
        rows: Vec<(Place, Rc<str>)>,
        cx: &mut Cx<'_>,
    ) {
        let Some(pending) = self.answered_by_a_server(ticket) else { return };
        // A span may be answered twice, even by two shards. The first answer counts.
        let unread = rows.into_iter().filter(|(place, _)| pending.unread.contains(place));
        pending.found.extend(unread.map(|(place, value)| (place.key, value)));
        spans.iter().for_each(|span| pending.unread.remove(span));
        self.gather(ticket, cx);
    }

    /// Answers a query if all its places have been read.
    fn gather(&mut self, ticket: Ticket, cx: &mut Cx<'_>) {
        let Some(pending) = self.pending.get_mut(&ticket.client) else { return };
        let (RecordsOp::Query(query), true) = (pending.op.clone(), pending.unread.is_empty())
        else {
            return;
        };
        pending.found.sort();
        let rows = Listing(pending.found.as_slice().into());
        cx.report(Note::Gathered, || [counted(rows.0.len() as u64, "key").into()]);
        self.finish(ticket, query.answer(rows.clone()), cx);
        self.answered = Some((ticket, query, rows));
    }

    fn answer(&mut self, ticket: Ticket, out: RecordsOut, cx: &mut Cx<'_>) {
        if self.answered_by_a_server(ticket).is_some() {
            self.finish(ticket, out, cx);
        }
    }

    fn close(&mut self, ticket: Ticket, cx: &mut Cx<'_>) -> Option<Pending> {
        cx.cancel_timer_for(Timer::Request, ticket.client.0.into());
        self.pending.remove(&ticket.client)
    }

    fn finish(&mut self, ticket: Ticket, out: RecordsOut, cx: &mut Cx<'_>) {
        self.budget.earn(self.pending.len());
        let Some(Pending { op, cost, sent, .. }) = self.close(ticket, cx) else { return };
        self.round_trips[kind(&op)].measure(sent, cx.monotonic());
        cx.reply(ticket.client, ticket.number, Answer::Done(out));

        self.costs.last_shards = cost.shards.count_ones();
        let total = match op {
            RecordsOp::Key(KeyValueOp::Get(_)) => return,
            RecordsOp::Key(_) => &mut self.costs.writes,
            RecordsOp::Query(_) => &mut self.costs.queries,
        };
        total.count += 1;
        total.messages += cost.messages;
        total.time += cx.true_time().saturating_sub(cost.began_at);
        self.costs.wrote_last = matches!(op, RecordsOp::Key(_));
    }
}

/// The place of an operation in [`Router::round_trips`].
fn kind(op: &RecordsOp) -> usize {
    usize::from(matches!(op, RecordsOp::Query(_)))
}

impl Pending {
    fn send(&mut self, to: NodeId, msg: Msg, cx: &mut Cx<'_>) {
        self.cost.messages += 1;
        if to != DIRECTORY {
            self.cost.shards |= bit(to);
        }
        cx.send(to, msg);
    }

    fn execute(&mut self, ticket: Ticket, place: Place, shard: NodeId, cx: &mut Cx<'_>) {
        let RecordsOp::Key(op) = self.op.clone() else { return };
        cx.report(Note::Routed, || [place.key.clone().into(), shard.into()]);
        self.send(shard, Msg::Execute { ticket, place, op }, cx);
    }

    /// Asks each shard for its part of the unread places.
    fn scatter(&mut self, ticket: Ticket, query: &Query, map: &Map, cx: &mut Cx<'_>) {
        let mut parts: BTreeMap<NodeId, Spans> = BTreeMap::new();
        for (range, shard) in map.ranges() {
            for part in self.unread.iter().filter_map(|span| span.meet(&range)) {
                parts.entry(shard).or_default().add(part);
            }
        }
        if !parts.is_empty() {
            cx.report(Note::Scattered, || [counted(parts.len() as u64, "shard").into()]);
        }
        for (shard, spans) in parts {
            self.send(shard, Msg::Search { ticket, query: query.clone(), spans }, cx);
        }
    }
}

pub(super) fn key_of(op: &KeyValueOp) -> &str {
    KeyValue::part(op).unwrap_or_default()
}
