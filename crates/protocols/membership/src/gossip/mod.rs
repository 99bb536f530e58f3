//! # Gossip: news that spreads like an epidemic
//!
//! ## Problem
//! A piece of news has to reach many servers. A list of receivers is out of date, a tree breaks at
//! every crash, and sending to everyone at once overloads the sender.
//!
//! ## Idea
//! In every round, each server talks to one other server, which it chooses at random. With *push*
//! it tells what it knows, with *pull* it asks what the other knows, with *push–pull* it does both.
//! The number of servers that know the news grows exponentially. With *rumours*, a server stops
//! spreading the news after `lose_interest` servers in a row knew it already: much cheaper, but a few
//! servers may never hear it.
//!
//! ## Messages
//! `Push(news)`, `Pull(news known)` and `Exchange(news)` with `Answer(news)`, `Rumour(news)` with
//! `Feedback(known or not)`.
//!
//! ## Guarantees
//! A server never replaces a piece of news by an older version (`never_older`), and what was
//! withdrawn does not come back (`stays_withdrawn`). That everyone hears the news is a matter of
//! probability: `everyone_knows`, `rumour_died`.
//!
//! ## How to break it
//! `versions_ignored` believes the news that comes last. `no_death_certificate` deletes news instead of
//! marking it as withdrawn.
//!
//! ## What is left out
//! Direct mail, which the paper sends first; checksums and recent-update lists, with which two
//! databases find out cheaply that they are equal; partners chosen by distance; and the removal of
//! old death certificates.
//!
//! ## Reference
//! Demers et al., *Epidemic Algorithms for Replicated Database Maintenance*, PODC 1987, sections
//! 1.1, 1.3 and 1.4, and the section on death certificates.

mod card;
mod info;
mod journal;
mod properties;
mod rules;
mod view;

use std::collections::{BTreeMap, BTreeSet};

use info::{Flaw, Note, Param};
use journal::{Heard, Journal};
pub use properties::Seen;

use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Gossip {
    style: Style,
    interval_us: Time,
    lose_interest: u64,
    versions_ignored: bool,
    no_death_certificate: bool,
}

/// The action of a server in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Style {
    Push,
    Pull,
    PushPull,
    Rumour,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// The news of each server that has published some: on stable storage.
    known: BTreeMap<NodeId, News>,
    /// How many versions of its own news it has published: on stable storage.
    published: u32,
    /// The news that it spreads as rumours.
    rumours: BTreeMap<NodeId, Interest>,
    journal: Unhashed<Journal>,
}

/// A server's interest in spreading one version of a piece of news.
#[derive(Clone, Debug, Default, Hash)]
struct Interest {
    /// The number of servers in a row that knew it already.
    met: u64,
    /// The servers that were told and have not answered. Other feedback is a copy, or is about an
    /// older version.
    awaited: BTreeSet<NodeId>,
}

/// The latest news of a server. Later news has a higher version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct News {
    version: u32,
    /// True for a death certificate: the news is no longer valid.
    withdrawn: bool,
}

/// News with the servers that published it.
type Digest = Vec<(NodeId, News)>;

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Here is all that I know.
        Push(Digest),
        /// Here is all that I know. Tell me what I lack.
        Pull(Digest),
        /// Here is all that I know. Learn from it, and tell me what I lack.
        Exchange(Digest),
        /// This is what you lack.
        Answer(Digest) as reply,
        /// Here is news that may be new to you.
        Rumour(Digest),
        /// I had heard this before, or I had not.
        Feedback(Vec<(NodeId, bool)>) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The next round begins.
        Round = "round",
    }
}

impl Protocol for Gossip {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["news", "source"];
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(0), &["publish"], &[Note::Learned.id()]));
    const NEEDS: &'static [Need] =
        &[Need::one_of(Param::LOSE_INTEREST.name, Param::STYLE.name, &["rumour"])];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "a rumour can die out before every server has heard it. Only anti-entropy \
         reaches them all",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Seen;

    fn new(params: &Params) -> Gossip {
        Gossip {
            style: Param::STYLE.get(params),
            interval_us: Param::INTERVAL.get(params),
            lose_interest: Param::LOSE_INTEREST.get(params),
            versions_ignored: Flaw::VersionsIgnored.is_on(params),
            no_death_certificate: Flaw::NoDeathCertificate.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let (known, rumours) = (BTreeMap::new(), BTreeMap::new());
        State { me, known, published: 0, rumours, journal: Unhashed::default() }
    }

    fn on_start(&self, _state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Round, self.interval_us, self.interval_us);
    }

    /// The database is on stable storage. Which news is hot is forgotten.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { rumours: BTreeMap::new(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Push(news) | Msg::Answer(news) => {
                self.learn(state, from, &news, cx);
            }
            Msg::Pull(known) => self.answer(state, from, &known, cx),
            Msg::Exchange(news) => {
                self.answer(state, from, &news, cx);
                self.learn(state, from, &news, cx);
            }
            Msg::Rumour(news) => {
                let known = self.learn(state, from, &news, cx);
                cx.send(from, Msg::Feedback(known));
            }
            Msg::Feedback(known) => self.on_feedback(state, from, &known, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Round => {
                self.round(state, cx);
                cx.set_timer(Timer::Round, self.interval_us, self.interval_us);
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "publish" => self.publish(state, false, cx),
            _ => self.withdraw(state, cx),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Push(digest)
            | Msg::Pull(digest)
            | Msg::Exchange(digest)
            | Msg::Answer(digest)
            | Msg::Rumour(digest) => digest.len(),
            Msg::Feedback(known) => known.len(),
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    /// A question, and any message without news.
    fn is_background(&self, msg: &Msg) -> bool {
        match msg {
            Msg::Pull(_) => true,
            Msg::Push(news) | Msg::Exchange(news) | Msg::Answer(news) => news.is_empty(),
            Msg::Rumour(_) | Msg::Feedback(_) => false,
        }
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(msg, names)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    /// News travels no faster than messages do, however short the rounds are.
    fn recovery_time(params: &Params) -> Time {
        30 * Param::INTERVAL.get(params).max(4 * PROMPT)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        servers.difference("news", |state| state.known.clone())
    }

    /// Rumours may die out before every server has received them.
    fn is_beyond_repair(&self, _servers: &Servers<'_, Self>) -> bool {
        self.style == Style::Rumour
    }

    fn observe(
        &self,
        seen: &mut Seen,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        seen.observe(self, servers, node, verdicts);
    }
}

impl Gossip {
    /// Contacts a random server, if there is something to send or to request.
    fn round(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let (me, servers) = (cx.me().0, cx.servers());
        let partner = NodeId((me + 1 + cx.choose(servers - 1)) % servers);
        let all = || state.digest().collect();
        let hot = |server: &NodeId| Some((*server, *state.known.get(server)?));
        let msg = match self.style {
            Style::Push => Msg::Push(all()),
            Style::Pull => Msg::Pull(all()),
            Style::PushPull => Msg::Exchange(all()),
            Style::Rumour => Msg::Rumour(state.rumours.keys().filter_map(hot).collect()),
        };
        if let Msg::Push(news) | Msg::Rumour(news) = &msg
            && news.is_empty()
        {
            return;
        }
        if let Msg::Rumour(news) = &msg {
            for (server, _) in news {
                state.rumours.entry(*server).or_default().awaited.insert(partner);
            }
        }
        state.journal.sent += 1;
        cx.send(partner, msg);
    }

    /// Publishes a new version of the server's own news.
    fn publish(&self, state: &mut State, withdrawn: bool, cx: &mut Cx<'_, Self>) {
        state.published += 1;
        let news = News { version: state.published, withdrawn };
        state.known.insert(state.me, news);
        state.rumours.insert(state.me, Interest::default());
        state.journal.learned(state.me, news, state.me, cx.clock_for_display());
        match withdrawn {
            true => cx.report(Note::Withdrawn, || []),
            false => cx.report(Note::Published, || []),
        }
    }

    fn withdraw(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.known.get(&state.me).is_none_or(|news| news.withdrawn) {
            return cx.report(Note::NothingToWithdraw, || []);
        }
        if self.no_death_certificate {
            state.known.remove(&state.me);
            state.rumours.remove(&state.me);
            return cx.report(Note::Withdrawn, || []);
        }
        self.publish(state, true, cx);
    }

    /// Learns what is new, and returns of each piece of news whether it was known.
    fn learn(
        &self,
        state: &mut State,
        from: NodeId,
        news: &Digest,
        cx: &mut Cx<'_, Self>,
    ) -> Vec<(NodeId, bool)> {
        let mut known = Vec::new();
        for &(server, news) in news {
            let newer = match state.known.get(&server) {
                Some(old) if self.versions_ignored => *old != news,
                Some(old) => *old < news,
                None => true,
            };
            known.push((server, !newer));
            if !newer {
                continue;
            }
            state.known.insert(server, news);
            state.rumours.insert(server, Interest::default());
            state.journal.learned(server, news, from, cx.clock_for_display());
            match news.withdrawn {
                true => cx.report(Note::LearnedWithdrawn, || [server.into(), from.into()]),
                false => cx.report(Note::Learned, || [server.into(), from.into()]),
            }
        }
        if known.iter().all(|(_, known)| *known) {
            state.journal.useless += 1;
        }
        known
    }

    /// Sends a server the news that it lacks.
    fn answer(&self, state: &mut State, to: NodeId, known: &Digest, cx: &mut Cx<'_, Self>) {
        let lacks = |(server, news): &(NodeId, News)| {
            let other = known.iter().find(|(other, _)| other == server);
            other.is_none_or(|(_, other)| other < news)
        };
        let missing: Digest = state.digest().filter(lacks).collect();
        if !missing.is_empty() {
            state.journal.sent += 1;
            cx.send(to, Msg::Answer(missing));
        }
    }

    /// A server that knew a rumour makes it less interesting, and one that did not makes it
    /// interesting again.
    fn on_feedback(
        &self,
        state: &mut State,
        from: NodeId,
        known: &[(NodeId, bool)],
        cx: &mut Cx<'_, Self>,
    ) {
        for (server, known) in known {
            let Some(mut interest) = state.rumours.remove(server) else { continue };
            if interest.awaited.remove(&from) {
                interest.met = if *known { interest.met + 1 } else { 0 };
            }
            if interest.met < self.lose_interest {
                state.rumours.insert(*server, interest);
            } else {
                cx.report(Note::LostInterest, || [(*server).into()]);
            }
        }
    }
}

impl State {
    /// All news that the server knows, with the servers that published it.
    fn digest(&self) -> impl Iterator<Item = (NodeId, News)> {
        self.known.iter().map(|(server, news)| (*server, *news))
    }

    /// How the server learned the news of `server`, unless it has deleted that news.
    fn heard(&self, server: NodeId) -> Option<Heard> {
        self.journal.heard.get(&server).copied().filter(|_| self.known.contains_key(&server))
    }
}
