//! The service: sessions, ephemeral nodes and watches.

use super::info::Note;
use super::{Call, Coordination, Ephemeral, Msg, Timer};
use interleave_blocks::sessions::{Sessions, Status};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The state of the service, all of it on stable storage.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct ServiceState {
    /// The open sessions.
    pub sessions: Vec<Session>,
    /// The nodes, in order of their numbers.
    pub nodes: Vec<Ephemeral>,
    /// The watches on nodes.
    pub watches: Vec<Watch>,
    /// The number of the latest session.
    last_session: u64,
    /// The number of the latest node.
    last_node: u64,
    /// The latest life of each client that has asked for a session.
    lives: Sessions<()>,
    /// The latest call of each client that can change a node or a watch, with its answer.
    calls: Sessions<Msg>,
    pub journal: Unhashed<Journal>,
}

/// The session of a client.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Session {
    /// Its number.
    pub id: u64,
    /// The client.
    pub client: NodeId,
    /// The client's life in which it was opened.
    life: u64,
    /// When it expires if the client stays silent.
    until: Time,
}

/// A watch on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Watch {
    /// The session that watches.
    pub session: u64,
    /// The number of the node.
    pub node: u64,
    /// The number of the request that set it.
    call: u64,
    /// True once the node is deleted. The event is repeated until the client asks for the list.
    pub fired: bool,
}

/// How many clients the latest deletions have notified, for display.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Journal {
    pub latest: u64,
    pub all: u64,
    pub deletions: u64,
}

impl ServiceState {
    /// Performs a call at most once and never after a later one, as ZooKeeper's FIFO client order
    /// does. Returns its answer, unless the client no longer waits for it.
    fn once(
        &mut self,
        client: NodeId,
        call: Call,
        perform: impl FnOnce(&mut ServiceState) -> Msg,
    ) -> Option<Msg> {
        match self.calls.status(client, call.number) {
            Status::New => {
                let answer = perform(self);
                self.calls.finish(client, call.number, answer.clone());
                Some(answer)
            }
            Status::Repeated(answer) => Some(answer),
            Status::InProgress | Status::Overtaken => None,
        }
    }

    /// Creates a node, and returns its number.
    fn create(&mut self, session: u64) -> u64 {
        self.last_node += 1;
        self.nodes.push(Ephemeral { number: self.last_node, session });
        self.last_node
    }

    /// Watches a node if it exists, and returns whether it does.
    fn watch(&mut self, Call { session, number }: Call, node: u64) -> bool {
        let exists = self.nodes.iter().any(|known| known.number == node);
        // A client of this recipe watches one node at a time.
        self.watches.retain(|watch| watch.session != session);
        if exists {
            self.watches.push(Watch { session, node, call: number, fired: false });
        }
        exists
    }
}

impl Coordination {
    /// After a crash of the service, every session gets its full timeout again.
    pub(super) fn service_starts(&self, keeper: &mut ServiceState, cx: &mut Cx<'_, Self>) {
        let until = cx.clock() + self.session_us;
        keeper.sessions.iter_mut().for_each(|session| session.until = until);
        self.wait_for_silence(keeper, cx);
    }

    pub(super) fn serve(
        &self,
        keeper: &mut ServiceState,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Msg::Connect(life) = msg {
            return self.on_connect(keeper, from, life, cx);
        }
        let Some(session) = session(&msg) else { return };
        let until = cx.clock() + self.session_us;
        let Some(open) = keeper.sessions.iter_mut().find(|open| open.id == session) else {
            return cx.send(from, Msg::Expired(session));
        };
        open.until = until;
        let answer = match msg {
            Msg::Create(call) => {
                keeper.once(from, call, |keeper| Msg::Created(call, keeper.create(session)))
            }
            Msg::Children(call) => {
                // The client has received the event, unless the request is older than the watch.
                let heard = |it: &Watch| it.fired && it.call < call.number;
                keeper.watches.retain(|it| it.session != session || !heard(it));
                Some(Msg::Nodes(call, keeper.nodes.clone()))
            }
            Msg::Exists(call, node) => {
                keeper.once(from, call, |keeper| Msg::Found(call, node, keeper.watch(call, node)))
            }
            Msg::Delete(call, own) => keeper.once(from, call, |keeper| {
                self.delete(keeper, |node| node.session == session, cx);
                Msg::Deleted(call, own)
            }),
            _ => {
                self.repeat_event(keeper, session, from, cx);
                Some(Msg::Pong(session))
            }
        };
        if let Some(answer) = answer {
            cx.send(from, answer);
        }
        self.wait_for_silence(keeper, cx);
    }

    fn on_connect(
        &self,
        keeper: &mut ServiceState,
        client: NodeId,
        life: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if keeper.lives.status(client, life) == Status::Overtaken {
            return;
        }
        keeper.lives.finish(client, life, ());

        let until = cx.clock() + self.session_us;
        let known = keeper.sessions.iter().find(|it| (it.client, it.life) == (client, life));
        let id = known.map_or(keeper.last_session + 1, |session| session.id);
        if id > keeper.last_session {
            keeper.last_session = id;
            keeper.sessions.push(Session { id, client, life, until });
        }
        cx.send(client, Msg::Connected(life, id));
        self.wait_for_silence(keeper, cx);
    }

    /// Ends every session whose client has been silent for too long, and deletes its nodes.
    pub(super) fn end_sessions(&self, keeper: &mut ServiceState, cx: &mut Cx<'_, Self>) {
        let now = cx.clock();
        let over: Vec<Session> =
            keeper.sessions.iter().filter(|session| session.until <= now).copied().collect();
        for session in over {
            keeper.sessions.retain(|other| other.id != session.id);
            keeper.watches.retain(|watch| watch.session != session.id);
            cx.report(Note::SessionOver, || [session.client.into()]);
            if !self.nodes_stay {
                self.delete(keeper, |node| node.session == session.id, cx);
            }
        }
        self.wait_for_silence(keeper, cx);
    }

    /// Sets the timer to the end of the next session.
    fn wait_for_silence(&self, keeper: &mut ServiceState, cx: &mut Cx<'_, Self>) {
        // A clock that was set back must not keep a session open for longer than its timeout.
        let latest = cx.clock() + self.session_us;
        keeper.sessions.iter_mut().for_each(|session| session.until = session.until.min(latest));
        match keeper.sessions.iter().map(|session| session.until).min() {
            Some(until) => {
                let left = until.saturating_sub(cx.clock());
                cx.set_timer(Timer::Session, left, left);
            }
            None => cx.cancel_timer(Timer::Session),
        }
    }

    /// Deletes nodes, and tells the clients that watch them.
    fn delete(
        &self,
        keeper: &mut ServiceState,
        which: impl Fn(&Ephemeral) -> bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let gone: Vec<u64> =
            keeper.nodes.iter().filter(|node| which(node)).map(|node| node.number).collect();
        if gone.is_empty() {
            return;
        }
        keeper.nodes.retain(|node| !which(node));
        let ServiceState { watches, sessions, journal, .. } = keeper;
        let mut woken = 0;
        for watch in watches.iter_mut().filter(|it| !it.fired && gone.contains(&it.node)) {
            watch.fired = true;
            woken += 1;
            if let Some(session) = sessions.iter().find(|session| session.id == watch.session) {
                cx.send(session.client, Msg::Event(watch.session, watch.node));
            }
        }
        (journal.latest, journal.all, journal.deletions) =
            (woken, journal.all + woken, journal.deletions + 1);
        cx.report(Note::Woken, || [woken.into()]);
    }

    /// Repeats an event that may have been lost.
    fn repeat_event(&self, keeper: &ServiceState, session: u64, to: NodeId, cx: &mut Cx<'_, Self>) {
        for watch in keeper.watches.iter().filter(|it| it.fired && it.session == session) {
            cx.send(to, Msg::Event(session, watch.node));
        }
    }
}

/// The session that a message of a client belongs to.
fn session(msg: &Msg) -> Option<u64> {
    match msg {
        Msg::Ping(session) => Some(*session),
        Msg::Create(call) | Msg::Children(call) | Msg::Exists(call, _) | Msg::Delete(call, _) => {
            Some(call.session)
        }
        _ => None,
    }
}
