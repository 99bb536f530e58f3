//! Reads that miss a write of their own user, or of their own request.

use super::env::{Engine, Env};
use super::info::Note;
use super::messages::{Ask, Receipt};
use super::trace;
use interleave_sim::request::Visit;

/// A read that has missed a write.
#[derive(Clone, Copy, Debug, Hash)]
pub struct StaleRead {
    pub number: u64,
    pub key: u32,
    pub part: u8,
    /// The version that it got.
    version: u64,
    /// The number of the request that wrote.
    pub missed: u64,
}

impl StaleRead {
    /// Finds a stale read among the receipts of a call. `known` has the parts in which earlier requests
    /// had written the key, each with that version.
    pub fn find(ask: Ask, receipts: &[Receipt], known: &[(u8, u64)]) -> Option<StaleRead> {
        receipts.iter().find_map(|receipt| {
            let (part, version, missed) = match *receipt {
                Receipt::Missed { part, version } => (part, version, ask.number),
                Receipt::Read { part, version } => {
                    (part, version, known.iter().find(|it| it.0 == part && it.1 > version)?.1)
                }
                Receipt::Wrote { .. } | Receipt::Queued { .. } => return None,
            };
            Some(StaleRead { number: ask.number, key: ask.key, part, version, missed })
        })
    }

    /// Counts it, and shows it in the trace of its request.
    pub fn report<P: Engine>(self, visit: Visit, env: &mut Env<'_, '_, P>) {
        let StaleRead { number, key, part, version, missed } = self;
        env.cx.trace(number, || {
            let (read, part) = (trace::version(version), &env.plan.part(part.into()).name);
            let text =
                format!("stale read: {read} of {part}, after version {missed} was acknowledged");
            trace::bad(visit, text)
        });
        env.cx.count_stale_read(number);
        env.cx.report(Note::StaleRead, || [number.into(), key.into(), missed.into()]);
    }
}

/// Adds a receipt if a call has read a database without what its request had written there.
pub fn mark_missed(ask: Ask, receipts: &mut Vec<Receipt>) {
    let missed = receipts.iter().find_map(|receipt| match *receipt {
        Receipt::Read { part, version } if ask.wrote & 1 << part != 0 && version < ask.number => {
            Some(Receipt::Missed { part, version })
        }
        _ => None,
    });
    receipts.extend(missed);
}
