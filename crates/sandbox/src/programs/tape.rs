//! Stands in for real processes: it passes their input on, and plays back their output.
//!
//! While they run, each batch of output is recorded, and then its node is woken from outside. A later run
//! of the same scenario finds all batches on the tape, and wakes itself. So it can be traced and drawn.

use std::rc::Rc;
use std::sync::Mutex;
use std::sync::mpsc::Sender;

use super::executable::{Executable, Launch, WAKE};
use super::streams::Batch;
use crate::history::Step;
use crate::turn::{Clocks, Effect};
use interleave_model::types::Time;

pub struct Tape {
    /// The batches of each node, in the order of their times.
    tracks: Mutex<Vec<Vec<(Time, Batch)>>>,
    orders: Sender<Order>,
}

/// What the run needs from the process of a node.
pub enum Order {
    Start(usize),
    Input(usize, String),
}

impl Tape {
    pub fn new(nodes: usize, orders: Sender<Order>) -> Tape {
        Tape { tracks: Mutex::new((0..nodes).map(|_| Vec::new()).collect()), orders }
    }

    pub fn record(&self, node: usize, at: Time, batch: Batch) {
        self.tracks.lock().expect("no holder panics")[node].push((at, batch));
    }
}

impl Executable for Tape {
    fn advance(
        &self,
        launch: &Rc<Launch>,
        previous: Option<&Rc<Step>>,
        input: &str,
        Clocks { monotonic: now, .. }: Clocks,
    ) -> Rc<Step> {
        let track = &self.tracks.lock().expect("no holder panics")[launch.node];
        let (past, future) = track.split_at(track.partition_point(|(at, _)| *at <= now));
        let due = past.last().filter(|_| input.is_empty());
        let mut turn = due.map_or(&Batch::default(), |(_, batch)| batch).turn();
        let wake = future.first().map(|(at, _)| Effect::SetTimer { id: WAKE, after: at - now });
        turn.effects.extend(wake);

        // During a playback nobody takes the orders.
        if previous.is_none() {
            _ = self.orders.send(Order::Start(launch.node));
        }
        if !input.is_empty() {
            _ = self.orders.send(Order::Input(launch.node, input.to_string()));
        }
        Step::new(None, "", turn)
    }
}
