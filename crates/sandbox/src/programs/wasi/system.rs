//! The system calls of `wasi_snapshot_preview1`.

use std::collections::VecDeque;
use std::io::Read;
use std::task::Poll;

use xxhash_rust::xxh64::xxh64;

use super::memory::{Errno, Memory};
use crate::programs::executable::Launch;
use crate::programs::streams::{Stream, Streams};
use crate::turn::Clocks;

/// The wall clock begins on 1 January 2026, because programs subtract epochs of their own.
const EPOCH_NS: i64 = 1_767_225_600_000_000_000;
/// Each reading moves the clocks on, so that no two are equal.
const TICK_NS: u64 = 100;
/// The shortest sleep. A loop around a shorter one would hardly let time pass.
const SLEEP_US_MIN: u64 = 1_000;
/// The most buffers or subscriptions of a call.
const ITEMS_MAX: u64 = 1_024;

/// The numbers and sizes that WASI defines.
const REALTIME: u64 = 0;
const NONBLOCK: u64 = 4;
const RIGHTS_TO_READ_AND_WRITE: u64 = 1 << 1 | 1 << 6;
const CLOCK_EVENT: u64 = 0;
const READ_EVENT: u64 = 1;
const SUBSCRIPTION_BYTES: u64 = 48;
const EVENT_BYTES: u64 = 32;

/// The first arguments of a call. No call that works here has more, or needs one of 64 bits.
pub type Arguments = [u32; 4];

/// All that one instance knows of the world.
#[derive(Default)]
pub struct System {
    pub streams: Streams,
    /// The fuel that it has used since it last waited, and the size of its memory.
    pub fuel: u64,
    pub memory_bytes: usize,
    arguments: Vec<String>,
    input: VecDeque<u8>,
    is_nonblocking: bool,
    random: u64,
    monotonic_ns: u64,
    /// What the wall clock is ahead of the monotonic one.
    wall_offset_ns: u64,
    /// Less than a tick, and another for each node. So no two nodes read the same nanosecond either.
    own_ns: u64,
    /// When the unfinished `poll_oneoff` began, and when its first clock is due.
    polls_since_ns: Option<u64>,
    due_ns: Option<u64>,
}

impl System {
    /// Go runs other goroutines during a read only if the input does not block from the start.
    pub fn new(launch: &Launch, is_go: bool) -> System {
        let arguments = ["node"].into_iter().chain(launch.arguments.iter().map(String::as_str));
        let arguments = arguments.map(|argument| format!("{argument}\0")).collect();
        let (random, own_ns) = (launch.seed, launch.node as u64);
        System { arguments, is_nonblocking: is_go, random, own_ns, ..System::default() }
    }

    pub fn receive(&mut self, input: &str, Clocks { wall, monotonic }: Clocks) {
        self.input.extend(input.as_bytes());
        self.monotonic_ns = self.monotonic_ns.max(1_000 * monotonic);
        self.wall_offset_ns = (EPOCH_NS + 1_000 * (wall - monotonic as i64)) as u64 + self.own_ns;
    }

    /// After how many microseconds the module goes on without input.
    pub fn sleep(&self, clocks: Clocks) -> Option<u64> {
        Some(self.due_ns?.div_ceil(1_000).saturating_sub(clocks.monotonic).max(SLEEP_US_MIN))
    }

    /// Performs a call. One that has to wait is repeated at each event.
    pub fn call(
        &mut self,
        name: &str,
        arguments: Arguments,
        memory: &mut Memory,
    ) -> Poll<Result<(), Errno>> {
        Poll::Ready(match (name, arguments.map(u64::from)) {
            _ if self.streams.has_ended() => return Poll::Pending,
            ("fd_read" | "fd_write" | "poll_oneoff", [_, _, count, _]) if count > ITEMS_MAX => {
                Err(Errno::Invalid)
            }
            ("fd_read", [0, buffers, count, result]) => match self.input.is_empty() {
                true if self.is_nonblocking => Err(Errno::Again),
                true => return Poll::Pending,
                false => transfer(memory, [buffers, count, result], |buffer| {
                    self.input.read(buffer).unwrap_or(0)
                }),
            },
            ("fd_write", [file @ (1 | 2), buffers, count, result]) => {
                let stream = if file == 1 { Stream::Output } else { Stream::Log };
                transfer(memory, [buffers, count, result], |buffer| {
                    self.streams.write(stream, buffer);
                    buffer.len()
                })
            }
            ("poll_oneoff", [subscriptions, events, count, result]) => {
                let ready = self.poll(memory, subscriptions, events, count);
                if matches!(ready, Ok(0)) && count > 0 {
                    return Poll::Pending;
                }
                (self.polls_since_ns, self.due_ns) = (None, None);
                memory.set(result, 4, ready?)
            }
            ("clock_time_get", [clock, _, result, _]) => {
                self.monotonic_ns += TICK_NS;
                memory.set(result, 8, self.monotonic_ns + self.offset_ns(clock))
            }
            ("clock_res_get", [_, result, ..]) => memory.set(result, 8, TICK_NS),
            ("random_get", [address, length, ..]) => {
                memory.slice(address, length).map(|bytes| self.fill(bytes))
            }
            ("args_sizes_get", [count, bytes, ..]) => sizes(memory, &self.arguments, count, bytes),
            ("args_get", [addresses, texts, ..]) => list(memory, &self.arguments, addresses, texts),
            ("environ_sizes_get", [count, bytes, ..]) => sizes(memory, &[], count, bytes),
            ("fd_fdstat_get", [file @ 0..=2, result, ..]) => {
                let flags = if file == 0 && self.is_nonblocking { NONBLOCK } else { 0 };
                memory.set(result, 8, flags << 16)?;
                memory.set(result + 8, 16, RIGHTS_TO_READ_AND_WRITE)
            }
            ("fd_fdstat_set_flags", [0, flags, ..]) => {
                self.is_nonblocking = flags & NONBLOCK != 0;
                Ok(())
            }
            ("fd_filestat_get", [0..=2, result, ..]) => memory.set(result, 64, 0),
            ("environ_get" | "sched_yield", _)
            | ("fd_close" | "fd_sync" | "fd_fdstat_set_flags", [0..=2, ..]) => Ok(()),
            ("proc_exit", [code, ..]) => {
                self.streams.end(&format!("it exited with code {code}"));
                return Poll::Pending;
            }
            _ if name.starts_with("fd_") => Err(Errno::BadFile),
            _ => Err(Errno::NotSupported),
        })
    }

    /// Writes an event for each subscription that is ready, and returns their number.
    fn poll(
        &mut self,
        memory: &mut Memory,
        subscriptions: u64,
        events: u64,
        count: u64,
    ) -> Result<u64, Errno> {
        let since = *self.polls_since_ns.get_or_insert(self.monotonic_ns);
        let mut ready = 0;
        self.due_ns = None;
        for at in (0..count).map(|index| subscriptions + index * SUBSCRIPTION_BYTES) {
            let (user_data, kind) = (memory.get(at, 8)?, memory.get(at + 8, 1)?);
            let is_ready = if kind == CLOCK_EVENT {
                let (clock, time) = (memory.get(at + 16, 4)?, memory.get(at + 24, 8)?);
                let due = match memory.get(at + 40, 2)? {
                    0 => since.saturating_add(time),
                    _absolute => time.saturating_sub(self.offset_ns(clock)),
                };
                self.due_ns = Some(self.due_ns.map_or(due, |other| other.min(due)));
                due <= self.monotonic_ns
            } else {
                kind != READ_EVENT || !self.input.is_empty()
            };
            if is_ready {
                let event = events + ready * EVENT_BYTES;
                memory.set(event, EVENT_BYTES, user_data)?;
                memory.set(event + 10, 1, kind)?;
                memory.set(event + 16, 8, self.input.len() as u64)?;
                ready += 1;
            }
        }
        Ok(ready)
    }

    fn offset_ns(&self, clock: u64) -> u64 {
        if clock == REALTIME { self.wall_offset_ns } else { 0 }
    }

    fn fill(&mut self, bytes: &mut [u8]) {
        for chunk in bytes.chunks_mut(8) {
            self.random = self.random.wrapping_add(1);
            chunk.copy_from_slice(&xxh64(&[], self.random).to_le_bytes()[..chunk.len()]);
        }
    }
}

/// Reads or writes one buffer after another, until one is not used up.
fn transfer(
    memory: &mut Memory,
    [buffers, count, result]: [u64; 3],
    mut one: impl FnMut(&mut [u8]) -> usize,
) -> Result<(), Errno> {
    let mut total = 0;
    for index in 0..count {
        let buffer = memory.buffer(buffers, index)?;
        let done = one(buffer);
        total += done as u64;
        if done < buffer.len() {
            break;
        }
    }
    memory.set(result, 4, total)
}

fn sizes(memory: &mut Memory, texts: &[String], count: u64, bytes: u64) -> Result<(), Errno> {
    memory.set(count, 4, texts.len() as u64)?;
    memory.set(bytes, 4, texts.concat().len() as u64)
}

fn list(memory: &mut Memory, texts: &[String], addresses: u64, mut at: u64) -> Result<(), Errno> {
    for (index, text) in (0..).zip(texts) {
        memory.set(addresses + 4 * index, 4, at)?;
        memory.slice(at, text.len() as u64)?.copy_from_slice(text.as_bytes());
        at += text.len() as u64;
    }
    Ok(())
}
