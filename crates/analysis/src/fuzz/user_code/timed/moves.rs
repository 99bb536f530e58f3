//! The steps of which stories are made. Each waits for what it needs, but not for ever, because the code
//! may never do it.

use super::director::{Director, Sight};
use super::recipe::Twist;
use interleave_entry::{Aim, Cause};
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::Action;
use interleave_sim::session::{Outcome, Session};

/// The least time for which an answer is awaited.
const PATIENCE: Time = 150 * MILLISECOND;
/// How long an outage lasts, unless the nodes have that many events before.
const OUTAGES: [Time; 6] = [SECOND, 2 * SECOND, 3 * SECOND, 7 * SECOND, 15 * SECOND, 40 * SECOND];
const OUTAGE_DEEDS: u64 = 400;
const TOURED_MAX: usize = 3;

impl Director<'_> {
    /// Returns the node of the majority that should get the next request: its leader, as soon as it has
    /// one. Without leaders, that is the `favourite` or any.
    pub async fn lead(&mut self, favourite: Option<NodeId>) -> NodeId {
        if self.is_split && self.strikes_once(Twist::Outages, 50) {
            let (length, mut deeds) = (self.dice.pick(&OUTAGES), 0..OUTAGE_DEEDS);
            self.until(length, &mut |_, _| deeds.next().is_none()).await;
        }
        if self.has_leaders() && self.among_majority(self.leader).is_none() {
            self.await_leader(self.terms.settle / 2).await;
        }
        let known = self.among_majority(self.leader).or(self.among_majority(favourite));
        known.unwrap_or_else(|| self.dice.pick(&self.majority))
    }

    /// Cuts off one leader after another, a few times, until the favourite leads.
    pub async fn promote(&mut self, favourite: NodeId) -> NodeId {
        let mut leader = self.lead(Some(favourite)).await;
        for _ in 0..2 {
            if leader != favourite {
                self.cut_off(leader, &[favourite]);
                leader = self.lead(Some(favourite)).await;
            }
        }
        leader
    }

    /// Reads at several nodes of the majority in turn, because each may have learned something else.
    /// Returns false at the first that does not answer.
    pub async fn tour(&mut self) -> bool {
        for node in self.dice.shuffled(self.majority.clone()).into_iter().take(TOURED_MAX) {
            if !self.read(node).await {
                return false;
            }
        }
        true
    }

    /// Mostly that node, and sometimes another one that may have to pass the request on.
    pub fn near(&mut self, node: NodeId) -> NodeId {
        if self.dice.chance(80) { node } else { self.dice.pick(&self.majority) }
    }

    /// Gives a new leader some time to bring others up to date, without a request.
    pub async fn catch_up(&mut self) {
        let length = match self.has_leaders() {
            true => self.dice.between(self.habits.period / 2, 2 * self.habits.period),
            false => self.dice.up_to(3 * self.hop()),
        };
        self.wait(length).await;
    }

    /// Returns true as soon as the node has answered, while the answer is still on its way.
    pub async fn read(&mut self, node: NodeId) -> bool {
        let has_answered = self.call(node, Aim::Read).await;
        // Another node may have taken over meanwhile.
        if !has_answered && self.has_leaders() {
            self.await_leader(self.terms.settle / 5).await;
        }
        has_answered
    }

    /// Waits likewise for an update, or in a long history for many.
    pub async fn update(&mut self, node: NodeId) {
        let count =
            if self.strikes_once(Twist::History, 50) { self.dice.between(8, 40) } else { 1 };
        for _ in 0..count {
            let aim = self.some_update();
            if !self.call(node, aim).await {
                return;
            }
        }
    }

    /// Cuts a node off, and reads what the others know. Returns the node that was asked.
    pub async fn read_without(&mut self, node: NodeId, favourite: Option<NodeId>) -> NodeId {
        self.cut_off(node, &[]);
        let next = self.lead(favourite).await;
        self.read(next).await;
        next
    }

    /// Begins an operation, and returns the event in which the node sends its last round for it. Up to
    /// `pile` requests in all then wait at a leader.
    pub async fn strand(&mut self, node: NodeId, aim: Aim, pile: u64) -> Option<Sight> {
        self.let_answers_arrive().await;
        let client = self.ask(node, aim);
        let (last_round, mut rounds) = (self.habits.last_round, 0);
        let last = &mut |sight: &Sight, _: &mut _| match last_round {
            _ if sight.answered.contains(&client) => true,
            _ if sight.node != node || !is_round(sight) => false,
            Some((kind, count)) => {
                rounds += usize::from(sight.asked.contains(&kind));
                rounds == count
            }
            None => true,
        };
        let sight = self.until(self.patience(), last).await;
        for _ in 0..if self.has_leaders() { self.dice.between(pile / 2, pile - 1) } else { 0 } {
            // An update without an answer may take effect at any time, and so excuses a lost one.
            let aim = if self.dice.chance(20) { Aim::Update } else { Aim::Read };
            self.ask(node, aim);
        }
        sight
    }

    /// Asks a node after all earlier answers, and waits for its own. Returns false if that does not come.
    pub async fn call(&mut self, node: NodeId, aim: Aim) -> bool {
        self.let_answers_arrive().await;
        let client = self.ask(node, aim);
        self.await_answers(&[client]).await
    }

    /// Sends a request from a free client of the node, which it returns.
    pub fn ask(&mut self, node: NodeId, aim: Aim) -> NodeId {
        let number = self.arena.count(aim);
        let run = self.arena.run();
        let op = (self.workload.aimed)(&run.setup().params, number, aim, &mut self.dice.0);
        let ((_, calls), names) = (run.last_calls(), run.names());
        let is_busy =
            |client| calls.iter().any(|it| it.client == client && it.outcome == Outcome::Open);
        let own = names.clients().filter(|it| self.terms.server_of(*it, names) == node);
        let client = own.min_by_key(|it| is_busy(*it)).unwrap_or(NodeId(names.servers));
        self.arena.act(Action::Request { client, op: op.split(' ').map(String::from).collect() });
        self.waiting.push(client);
        client
    }

    pub fn some_update(&mut self) -> Aim {
        if self.dice.chance(self.recipe.conditional) { Aim::Conditional } else { Aim::Update }
    }

    /// Returns true if all these clients are answered in time.
    pub async fn await_answers(&mut self, clients: &[NodeId]) -> bool {
        let mut open =
            Vec::from_iter(self.waiting.iter().copied().filter(|it| clients.contains(it)));
        if open.is_empty() {
            return true;
        }
        let last = &mut |sight: &Sight, _: &mut _| {
            open.retain(|client| !sight.answered.contains(client));
            open.is_empty()
        };
        let Some(sight) = self.until(self.patience(), last).await else { return false };
        self.meddle(&sight);
        true
    }

    /// Only a request that begins after an answer has to agree with it.
    pub async fn let_answers_arrive(&mut self) {
        if let Some(rest) = (self.answered_at + self.hop()).checked_sub(self.now()) {
            self.wait(rest + 1).await;
        }
    }

    pub fn patience(&self) -> Time {
        PATIENCE.max(8 * self.hop()) + self.habits.period
    }

    async fn await_leader(&mut self, limit: Time) {
        let majority = self.majority.clone();
        let leads = &mut |it: &Sight, _: &mut _| it.leads && majority.contains(&it.node);
        self.leader = self.until(limit, leads).await.map(|sight| sight.node);
    }

    fn among_majority(&self, node: Option<NodeId>) -> Option<NodeId> {
        node.filter(|node| self.majority.contains(node))
    }
}

/// Returns true if a node takes a request, or goes on with one by sending to others.
pub fn is_round(sight: &Sight) -> bool {
    match sight.cause {
        Cause::Request => true,
        Cause::Message { .. } => !sight.asked.is_empty() && sight.reply().is_none(),
        Cause::Timer => false,
    }
}
