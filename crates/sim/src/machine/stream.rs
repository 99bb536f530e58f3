//! A sample of the messages that were sent lately under load, from which pictures draw a stream.
//!
//! A link contributes every so-many-th of its messages, so its share of the sample is its share of
//! the traffic. The stride follows the users' rate alone, and retries make the sample larger.

use std::collections::VecDeque;

use interleave_model::types::{MILLISECOND, NodeId, Time};

/// From this many requests a second on, a reader cannot follow single messages.
#[doc(hidden)]
pub const LOAD_RATE: u32 = 20;
/// How long a message stays in the sample.
#[doc(hidden)]
pub const KEPT: Time = 700 * MILLISECOND;
/// About this many of the users' requests of a second are sampled.
const SAMPLED: u32 = 12;
/// The greatest size of the sample.
const MOST: usize = 400;

/// A message of the sample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Sampled {
    pub at: Time,
    pub from: NodeId,
    pub to: NodeId,
    /// Its place in `Info::messages`, or that of a client's request or reply.
    pub kind: u8,
    /// The number of messages that it stands for.
    pub stride: u32,
}

/// The sample. It is no part of a run's state or digest.
#[derive(Clone, Debug)]
pub(crate) struct Flow {
    stride: u32,
    /// The oldest first.
    sample: VecDeque<Sampled>,
}

impl Flow {
    /// Returns the stream after the rate has changed; `None` for a light load.
    pub fn at_rate(before: Option<Box<Flow>>, rate: u32) -> Option<Box<Flow>> {
        let sample = before.map(|stream| stream.sample).unwrap_or_default();
        // An odd stride does not fall in step with a link on which requests and replies alternate.
        (rate >= LOAD_RATE).then(|| Box::new(Flow { stride: (rate / SAMPLED) | 1, sample }))
    }

    /// Notes the `nth` message of a link.
    #[inline(never)]
    pub fn note(&mut self, at: Time, (from, to): (NodeId, NodeId), kind: u8, nth: u64) {
        let stride = self.stride;
        // Links are sampled out of step, so that servers that take turns are seen to do so.
        let head_start = u64::from(stride) * u64::from(to.0) * 618 / 1_000;
        if !(nth + head_start).is_multiple_of(stride.into()) {
            return;
        }
        while self.sample.front().is_some_and(|it| it.at + KEPT < at || self.sample.len() >= MOST) {
            self.sample.pop_front();
        }
        self.sample.push_back(Sampled { at, from, to, kind, stride });
    }

    /// The sample at a time.
    pub fn recent(&self, now: Time) -> impl Iterator<Item = &Sampled> {
        self.sample.iter().filter(move |it| it.at + KEPT >= now)
    }
}
