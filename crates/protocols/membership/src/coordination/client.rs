//! The clients: each of them waits in a queue to become leader.

use super::info::Note;
use super::{Call, Coordination, Ephemeral, Msg, SERVICE, Timer};
use interleave_model::view::Value;
use interleave_sim::protocol::Cx;

/// The state of a client.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Client {
    /// How many sessions it has requested: on stable storage.
    life: u64,
    /// Its session.
    pub session: Option<u64>,
    /// The number of its latest call: on stable storage.
    call: u64,
    /// The number of its ephemeral node.
    pub node: u64,
    /// What it is doing.
    pub step: Step,
}

/// The current step of a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Step {
    /// It requests a session.
    #[default]
    Connects,
    /// It creates its ephemeral node.
    Creates,
    /// It requests the list of nodes.
    Lists,
    /// It checks whether the node with that number exists.
    Looks(u64),
    /// It waits until that node is deleted.
    Waits(u64),
    /// It leads: its node has the lowest number.
    Leads,
    /// It deletes its node.
    Resigns,
}

impl Client {
    /// Returns the state after a crash.
    pub(super) fn crashed(&self) -> Client {
        Client { life: self.life, call: self.call, ..Client::default() }
    }
}

impl Coordination {
    /// Asks for a new session.
    pub(super) fn connect(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        *client = Client { life: client.life + 1, ..client.crashed() };
        cx.cancel_timer(Timer::Silence);
        cx.set_timer(Timer::Ping, self.session_us / 4, self.session_us / 4);
        self.send_request(client, cx);
    }

    /// Goes to another step, and sends its request if it has one.
    fn enter_step(&self, client: &mut Client, step: Step, cx: &mut Cx<'_, Self>) {
        client.step = step;
        if matches!(step, Step::Waits(_) | Step::Leads) {
            return cx.cancel_timer(Timer::Again);
        }
        client.call += 1;
        self.send_request(client, cx);
    }

    /// Handles a request without an answer.
    pub(super) fn on_no_answer(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        match client.step {
            // Only `own_node_unknown` stays in this step. The service takes the call for a new one.
            Step::Creates => self.enter_step(client, Step::Creates, cx),
            _ => self.send_request(client, cx),
        }
    }

    /// Sends the request of the current step. A timer repeats it if no answer comes.
    fn send_request(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        let call = Call { session: client.session.unwrap_or_default(), number: client.call };
        let msg = match client.step {
            Step::Connects => Msg::Connect(client.life),
            Step::Creates => Msg::Create(call),
            Step::Lists => Msg::Children(call),
            Step::Looks(node) => Msg::Exists(call, node),
            Step::Resigns => Msg::Delete(call, client.node),
            Step::Waits(_) | Step::Leads => return,
        };
        // If the answer was lost, the node may exist nevertheless. The list will show it.
        if client.step == Step::Creates && !self.own_node_unknown {
            client.step = Step::Lists;
        }
        cx.send(SERVICE, msg);
        cx.set_timer(Timer::Again, self.again_us, self.again_us);
    }

    pub(super) fn ping(&self, client: &Client, cx: &mut Cx<'_, Self>) {
        if let Some(session) = client.session {
            cx.send(SERVICE, Msg::Ping(session));
        }
        cx.set_timer(Timer::Ping, self.session_us / 4, self.session_us / 4);
    }

    /// Handles a long silence of the service: the session may soon end. A leader stops until it
    /// hears from the service.
    pub(super) fn on_silence(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        if client.step == Step::Leads {
            cx.report(Note::SteppedDown, || []);
            self.enter_step(client, Step::Lists, cx);
        }
    }

    /// Gives up the leadership and joins the queue again.
    pub(super) fn resign(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        if client.step != Step::Leads {
            return cx.report(Note::NothingToRelease, || []);
        }
        cx.report(Note::SteppedDown, || []);
        self.enter_step(client, Step::Resigns, cx);
    }

    pub(super) fn on_answer(&self, client: &mut Client, msg: Msg, cx: &mut Cx<'_, Self>) {
        let session = match &msg {
            Msg::Connected(life, session) => {
                if (*life, client.session) == (client.life, None) {
                    client.session = Some(*session);
                    self.enter_step(client, Step::Creates, cx);
                }
                return;
            }
            Msg::Pong(session) | Msg::Event(session, _) | Msg::Expired(session) => *session,
            Msg::Created(call, _)
            | Msg::Nodes(call, _)
            | Msg::Found(call, ..)
            | Msg::Deleted(call, _) => match call.number == client.call {
                true => call.session,
                false => return,
            },
            _ => return,
        };
        if client.session != Some(session) {
            return;
        }
        let patience = self.session_us * 2 / 3;
        cx.set_timer(Timer::Silence, patience, patience);
        match (msg, client.step) {
            (Msg::Created(_, node), Step::Creates | Step::Lists) => {
                client.node = node;
                self.enter_step(client, Step::Lists, cx);
            }
            (Msg::Nodes(_, nodes), Step::Lists) => self.queue_up(client, &nodes, cx),
            (Msg::Found(_, node, _), Step::Looks(_)) if self.exists_ignored => {
                self.enter_step(client, Step::Waits(node), cx);
            }
            (Msg::Found(_, node, exists), Step::Looks(_)) => {
                cx.report(Note::NodeChecked, || [node.into(), Value::Bool(exists)]);
                // The node may have been deleted after the list was made.
                self.enter_step(client, if exists { Step::Waits(node) } else { Step::Lists }, cx);
            }
            (Msg::Event(_, node), Step::Looks(own) | Step::Waits(own)) if own == node => {
                cx.report(Note::WokenUp, || []);
                match self.event_trusted {
                    true => self.lead(client, cx),
                    false => self.enter_step(client, Step::Lists, cx),
                }
            }
            (Msg::Deleted(..), Step::Resigns) => self.enter_step(client, Step::Creates, cx),
            (Msg::Expired(_), step) => {
                if step == Step::Leads {
                    cx.report(Note::SteppedDown, || []);
                }
                cx.report(Note::Expired, || []);
                self.connect(client, cx);
            }
            _ => {}
        }
    }

    /// Becomes leader if its own node is the first, or else watches another node.
    fn queue_up(&self, client: &mut Client, nodes: &[Ephemeral], cx: &mut Cx<'_, Self>) {
        // It finds its own node by the session, because it may have created more than one.
        let own = match self.own_node_unknown {
            true => nodes.iter().find(|node| node.number == client.node),
            false => nodes.iter().find(|node| Some(node.session) == client.session),
        };
        let Some(own) = own else { return self.enter_step(client, Step::Creates, cx) };
        client.node = own.number;
        let before = nodes.iter().filter(|node| node.number < own.number);
        let watched = match self.first_watched {
            true => before.min(),
            false => before.max(),
        };
        match watched {
            Some(node) => self.enter_step(client, Step::Looks(node.number), cx),
            None => self.lead(client, cx),
        }
    }

    fn lead(&self, client: &mut Client, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Leads, || [client.node.into()]);
        self.enter_step(client, Step::Leads, cx);
    }
}
