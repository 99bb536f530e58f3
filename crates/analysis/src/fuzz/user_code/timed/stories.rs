//! What happens in a run.
//!
//! A story knows that a protocol needs majorities, and that they must hand on what they know. So it keeps
//! majorities bare, lets two of them share only one node, and does something to that node or its messages.
//! It ends with a read, because the next update would cover what went wrong.

use super::dice::Dice;
use super::director::{Director, Ration, Sight, Weather};
use super::recipe::{Story, Twist};
use interleave_entry::{Aim, Cause};
use interleave_model::types::NodeId;

/// That of each story.
const RATION: Ration = Ration { restarts: 6, duplicates: 20, messages: 70 };

impl Director<'_> {
    /// Follows the recipe.
    pub async fn perform(&mut self) {
        if self.has(Twist::Clocks) {
            self.peers().into_iter().for_each(|node| self.skew(node, 1));
        }
        for _ in 0..self.recipe.times {
            self.ration = RATION;
            match self.recipe.story {
                _ if self.arena.is_over() => break,
                Story::Acknowledged => self.acknowledged().await,
                Story::Outnumbered if self.helpers() > 1 => self.outnumbered().await,
                Story::Outnumbered if self.has_leaders() => self.rivals().await,
                Story::Outnumbered | Story::HalfDone => self.half_done().await,
                Story::Rivals => self.rivals().await,
                Story::Overwritten => self.overwritten().await,
                Story::Echo => self.echo().await,
                Story::LateRound => self.late_round().await,
                Story::Retry => self.retry().await,
                Story::Contest => self.contest().await,
                Story::Duel if self.terms.peers > 2 => self.duel().await,
                Story::Scramble => self.scramble().await,
                Story::Duel | Story::Ramble => self.ramble().await,
            }
        }
        self.ration = Ration::default();
    }

    /// A node is cut off as it acknowledges an update. The others go on, and then it is asked again.
    async fn acknowledged(&mut self) {
        if !self.is_split && self.dice.chance(70) {
            let node = self.dice.pick(&self.majority);
            self.cut_off(node, &[]);
        }
        let first = self.lead(None).await;
        let asked = self.near(first);
        self.update(asked).await;
        let second = self.read_without(first, None).await;
        self.update(second).await;
        self.let_answers_arrive().await;
        self.ask(first, Aim::Read);
        self.wait(2 * self.hop()).await;
    }

    /// An update gets stuck at its node. The answer to one more request may rest on it, and then that
    /// node is gone.
    async fn half_done(&mut self) {
        let first = self.lead(None).await;
        if self.dice.chance(70) {
            self.call(first, Aim::Update).await;
        }
        self.strand(first, Aim::Update, 1).await;
        self.cut_off(first, &[]);
        if self.dice.chance(50) {
            self.bounce(&[first]);
        }
        let second = self.lead(None).await;
        if self.dice.chance(25) {
            self.read_or_update(second).await;
        }
        self.cut_off(second, &[first]);
        let third = self.lead(Some(first)).await;
        let (asked, aim) = (
            self.near(third),
            self.dice.pick(&[
                Aim::Read,
                Aim::Read,
                Aim::Conditional,
                Aim::Conditional,
                Aim::Update,
            ]),
        );
        self.call(asked, aim).await;
        self.read_without(third, None).await;
    }

    /// The last round of an update reaches only a minority, whose replies come twice. That side gets some
    /// time to act by itself, and then the others are asked.
    async fn outnumbered(&mut self) {
        self.reunite();
        let first = self.lead(None).await;
        self.strand(first, Aim::Update, 1).await;
        self.cut_off(first, &[]);
        self.weather = Weather::Doubling;
        self.wait(self.patience()).await;
        let second = self.lead(None).await;
        self.read(second).await;
        self.update(second).await;
        self.call(first, Aim::Read).await;
        self.weather = Weather::Fair;
    }

    /// Two leaders in a row are cut off with a request that only they know. The first returns and may
    /// spread its own, and then the second returns.
    async fn rivals(&mut self) {
        let first = self.lead(None).await;
        self.strand(first, Aim::Update, self.recipe.pile).await;
        self.cut_off(first, &[]);
        let second = self.lead(None).await;
        let aim = if self.dice.chance(30) { Aim::Update } else { Aim::Read };
        self.strand(second, aim, self.recipe.pile).await;
        self.cut_off(second, &[first]);
        let third = self.lead(Some(first)).await;
        self.catch_up().await;
        let last = self.read_without(third, Some(second)).await;
        if self.dice.chance(30) {
            self.read_without(last, Some(first)).await;
        }
    }

    /// A leader is cut off with several requests that only it knows. It returns as a follower, and then
    /// a majority depends on it.
    async fn overwritten(&mut self) {
        let first = self.lead(None).await;
        self.strand(first, Aim::Update, self.recipe.pile + 1).await;
        self.cut_off(first, &[]);
        // Another node of its minority may confirm them, and that confirmation may come again.
        if self.helpers() > 1 && self.dice.chance(50) {
            self.weather = Weather::Echoing;
            self.wait(4 * self.hop()).await;
            self.weather = Weather::Fair;
        }
        let second = self.lead(None).await;
        if self.dice.chance(50) {
            self.update(second).await;
        }
        let victim = if self.dice.chance(50) { second } else { self.other_than(second) };
        self.cut_off(victim, &[first, second]);
        let third = self.lead(None).await;
        self.catch_up().await;
        if self.dice.chance(70) {
            self.update(third).await;
        }
        self.cut_off(third, &[first]);
        if self.dice.chance(30) {
            self.bounce(&[first]);
        }
        let mut last = self.lead(Some(first)).await;
        // In a larger cluster, an update can reach some nodes and still lack a majority.
        if self.helpers() > 1 && self.dice.chance(60) {
            last = self.promote(first).await;
            self.catch_up().await;
            self.strand(last, Aim::Update, 1).await;
            self.cut_off(last, &[]);
            last = self.lead(None).await;
        }
        self.read(last).await;
        if last != first && self.dice.chance(50) {
            self.read_without(last, Some(first)).await;
        }
    }

    /// The messages of an update arrive once more after the next update, perhaps under another leader.
    async fn echo(&mut self) {
        let mut node = self.lead(None).await;
        if self.dice.chance(50) {
            self.reunite();
        }
        self.weather = Weather::Echoing;
        let (asked, aim) = (self.dice.pick(&self.majority), self.some_update());
        self.call(asked, aim).await;
        self.wait(self.hop()).await;
        self.weather = Weather::Fair;
        if self.dice.chance(40) {
            if self.dice.chance(50) {
                self.bounce(&[node]);
            } else {
                self.cut_off(node, &[]);
            }
            self.lead(None).await;
            self.reunite();
            node = self.lead(None).await;
        }
        let asked = self.near(node);
        self.update(asked).await;
        let to = self.dice.chance(50).then_some(node);
        self.unshelve(70, to);
        if self.dice.chance(50) {
            self.wait(1).await;
            self.read_without(node, None).await;
        } else {
            self.wait(2 * self.hop()).await;
            let asked = self.dice.pick(&self.majority);
            self.read(asked).await;
        }
    }

    /// The last round of an update arrives only after the next update, whose rounds have reached
    /// different nodes. Its sender has mostly restarted by then.
    async fn late_round(&mut self) {
        self.reunite();
        let first = self.lead(None).await;
        for message in self.strand(first, Aim::Update, 1).await.into_iter().flat_map(|it| it.sent) {
            match self.dice.between(1, 10) {
                1 => {}
                2..=4 => self.lose(message),
                _ => self.shelve(message, None),
            }
        }
        if self.dice.chance(80) {
            self.restart(first).await;
        } else {
            self.wait(self.hop()).await;
        }
        let favourite = if self.dice.chance(40) { first } else { self.other_than(first) };
        let (second, aim) = (self.lead(Some(favourite)).await, self.some_update());
        self.weather = Weather::Narrow;
        self.call(second, aim).await;
        self.weather = Weather::Fair;
        self.wait(self.hop()).await;
        self.unshelve(80, None);
        self.wait(1).await;
        self.read_without(second, None).await;
    }

    /// An update has reached other nodes, but the node that was asked does not learn that. Another update
    /// builds on it before that node tries again.
    async fn retry(&mut self) {
        self.reunite();
        let first = self.lead(None).await;
        let asked = if self.has_leaders() { self.other_than(first) } else { first };
        self.let_answers_arrive().await;
        let client = self.ask(asked, Aim::Update);
        let kind = self.habits.last_round.map(|(kind, _)| kind);
        let has_arrived = &mut |it: &Sight, _: &mut _| match it.cause {
            Cause::Message { shape, .. } => !it.is_routine && Some(shape.kind) == kind,
            _ => false,
        };
        self.until(self.patience(), has_arrived).await;
        self.cut_off(first, &[asked]);

        let second = self.lead(None).await;
        let aim = self.dice.pick(&[Aim::Conditional, Aim::Conditional, Aim::Read]);
        let next = self.ask(second, aim);
        if aim == Aim::Read {
            self.await_answers(&[next]).await;
            self.update(second).await;
        }
        self.await_answers(&[next]).await;
        self.reunite();
        self.await_answers(&[client]).await;
        self.tour().await;
    }

    /// A node is cut off while a reply to it is on the way: in an election, or else in an update. The
    /// reply arrives when the others have moved on.
    async fn contest(&mut self) {
        let node = self.lead(None).await;
        if self.has_leaders() {
            self.cut_off(node, &[]);
        } else {
            self.ask(node, Aim::Update);
        }
        let replies = &mut |it: &Sight, dice: &mut Dice| {
            it.is_notable() && it.reply().is_some() && dice.chance(60)
        };
        let Some(sight) = self.until(self.terms.settle / 2, replies).await else { return };
        let Some(reply) = sight.reply() else { return };
        if self.dice.chance(50) {
            self.shelve_from(&sight, reply);
        }
        self.recipe.holds = 100;
        self.cut_off(reply.to, &[]);
        let second = self.lead(None).await;
        self.update(second).await;
        let length = self.dice.up_to(self.patience() + 3 * self.habits.period);
        self.wait(length).await;
        self.cut_off(second, &[reply.to]);
        let third = self.lead(Some(reply.to)).await;
        self.read_or_update(third).await;
        self.read_without(third, None).await;
    }

    /// Two sides share only one node, which restarts again and again. Both try to lead, and to update.
    async fn duel(&mut self) {
        if self.has_leaders() && self.now() > 0 {
            // They compete on equal terms only if they know the same, and none of them leads.
            self.reunite();
            self.wait(3 * self.habits.period).await;
            self.bounce(&self.peers());
        }
        self.reunite();
        let nodes = self.dice.shuffled(self.peers());
        let (left, right) = nodes[1..].split_at(nodes.len() / 2);
        self.split(left, right);
        if self.dice.chance(70) {
            self.weather = Weather::Forgetful(nodes[0]);
        }
        let mut rivals = vec![left[0], right[0]];
        if self.has_leaders() {
            rivals.clear();
            let second = &mut |sight: &Sight, _: &mut _| {
                if sight.leads && !rivals.contains(&sight.node) {
                    rivals.push(sight.node);
                }
                rivals.len() == 2
            };
            self.until(self.terms.settle / 3, second).await;
        }
        for _ in 0..if rivals.len() == 2 { 3 } else { 0 } {
            rivals = self.dice.shuffled(rivals);
            let (aim, lag) = (self.some_update(), self.dice.up_to(self.hop()));
            let one = self.ask(rivals[0], aim);
            self.wait(lag).await;
            let aim = if self.dice.chance(30) { self.some_update() } else { Aim::Read };
            let other = self.ask(rivals[1], aim);
            self.await_answers(&[one, other]).await;
            self.call(rivals[1], Aim::Read).await;
        }
        (self.weather, self.leader) = (Weather::Fair, None);
    }

    /// Requests overlap at all nodes, while single messages are lost or late.
    async fn scramble(&mut self) {
        self.lead(None).await;
        let (hop, is_narrow) = (self.hop(), self.dice.chance(65));
        self.weather = Weather::Stormy {
            hit: self.dice.pick(&[15, 35]) / if is_narrow { 2 } else { 1 },
            lost: self.dice.pick(&[0, 30, 100]),
            delay: self.dice.pick(&[2, 5, 15]) * hop,
            is_narrow,
        };
        let (most, mut open) = (self.dice.between(1, 4) as usize, Vec::new());
        for _ in 0..self.dice.between(6, 16) {
            let aim = if self.dice.chance(50) { self.some_update() } else { Aim::Read };
            let node = self.dice.pick(&self.majority);
            open.push(self.ask(node, aim));
            let gap = self.dice.pick(&[hop / 4, 2 * hop]);
            let gap = self.dice.up_to(gap);
            self.wait(gap).await;
            open.retain(|client| self.waiting.contains(client));
            if open.len() >= most {
                self.await_answers(&[open.remove(0)]).await;
                self.let_answers_arrive().await;
            }
        }
        self.await_answers(&open).await;
        self.weather = Weather::Fair;
        self.unshelve(50, None);
        self.wait(2 * hop).await;
        let node = self.dice.pick(&self.majority);
        self.read(node).await;
    }

    /// The moves of the other stories in a random order, for what none of them foresees.
    async fn ramble(&mut self) {
        for _ in 0..4 {
            let node = self.lead(None).await;
            if self.dice.chance(40) {
                self.catch_up().await;
            }
            let asked = self.near(node);
            if self.dice.chance(60) {
                self.read(asked).await;
            }
            if self.dice.chance(40) {
                self.update(asked).await;
            }
            if self.dice.chance(30) {
                self.unshelve(50, None);
            }
            if self.dice.chance(60) {
                let aim = self.some_update();
                self.ask(asked, aim);
                self.until(self.patience(), &mut |it, dice| it.is_notable() && dice.chance(30))
                    .await;
            }
            match self.dice.between(1, 5) {
                1 => self.reunite(),
                2 => {
                    let helper = self.other_than(node);
                    self.cut_off(helper, &[node]);
                }
                _ => self.cut_off(node, &[]),
            }
        }
        let node = self.lead(None).await;
        self.read(node).await;
    }

    async fn read_or_update(&mut self, node: NodeId) {
        if self.dice.chance(50) {
            self.read(node).await;
        } else {
            self.update(node).await;
        }
    }

    /// Another node of the majority, if it has one.
    fn other_than(&mut self, node: NodeId) -> NodeId {
        let others = Vec::from_iter(self.majority.iter().copied().filter(|it| *it != node));
        if others.is_empty() { node } else { self.dice.pick(&others) }
    }
}
