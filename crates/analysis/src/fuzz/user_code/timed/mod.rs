//! An adversary that watches a run, and times its faults to the messages.
//!
//! Faults at random times seldom find a bug that takes several steps, because each step has to hit a
//! window of some milliseconds. This adversary waits for the window instead. It knows no protocol: it
//! sees who sends to whom, the type and the flags of each message, and who writes to a disk.
//!
//! | what it does | bugs that this finds |
//! |---|---|
//! | cuts a node off as it answers | an answer without a majority; a read without write-back |
//! | cuts off one leader after another | a commit of an older term's entry; an unrepaired log |
//! | restarts the only node that two sides share | a vote or promise that is not on the disk |
//! | holds a message or its copy for up to 8 s | a reply in the wrong term; a repeated update |
//! | lets a partition last up to 40 s | retries that give up |
//! | adds up to 40 updates | a window of recent updates that is too short |
//! | sets clocks wrong | a lease that trusts the wall clock |
//!
//! Each run has one story and at most two twists. One run in five varies an earlier run in which a
//! node did something new.
//!
//! | part | job |
//! |---|---|
//! | `recipe` | what varies from run to run, and the preference for runs that show something new |
//! | `stories` | what happens in a run: a few steps that build on each other, and a read that would tell |
//! | `moves` | those steps, such as waiting for a leader or stranding an update |
//! | `twists` | the small faults that accompany a story |
//! | `faults` | turns both into ordinary actions, as far as the plan allows their kind |
//! | `habits` | learns from a run without faults whether the code has a leader |
//! | `director` | lets the run go on until something happens |
//! | `mind` | what it keeps from one story to the next |
//! | `trial` | the runs of the fuzzer |
//!
//! *Invariant:* all that the adversary does is an action of the run. So a failure is a scenario like
//! any other, which replays and shrinks without it.

mod dice;
mod arena;
mod means;
mod recipe;
mod director;
mod faults;
mod twists;
mod moves;
mod habits;
mod stories;
mod mind;
mod trial;

pub use trial::{Adversary, Attempt};
#[cfg(not(target_arch = "wasm32"))]
pub use {arena::Arena, means::Means, mind::Mind};
