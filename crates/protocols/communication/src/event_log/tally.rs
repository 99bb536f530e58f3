//! The lost, repeated and reordered deliveries of the groups, for pictures.
//!
//! A record can overtake one that another member handles, so a group's journals must be merged. No
//! node has that merged past. The latest merge is therefore kept, and the next picture adds only what
//! is new. The counts depend on the states alone: journals that do not continue the kept merge, as
//! after a step back, are merged from their start.

use std::cell::RefCell;
use std::collections::BTreeSet;

use super::EventLog;
use super::consumer::{Consumer, Handled};
use super::properties::{groups, partition};
use interleave_blocks::deliveries::{Consumed, Tally};
use interleave_model::sort::SortShort;
use interleave_model::types::Time;
use interleave_sim::protocol::Servers;

/// The latest merge of each group.
#[derive(Clone, Debug, Default)]
pub struct Merges(RefCell<Vec<Merge>>);

/// What the members of a group have handled, in the order of time.
#[derive(Clone, Debug, Default)]
struct Merge {
    consumed: Consumed,
    /// The length and the digest of each member's journal.
    journals: Vec<(u64, u64)>,
    /// The [`rank`] of the latest entry.
    latest: (Time, u64),
    /// For each partition, the offset after the furthest record that was handled.
    ends: Vec<u64>,
}

/// Records that are handled at the same instant do not overtake each other.
fn rank(handled: &Handled) -> (Time, u64) {
    (*handled.at, handled.record.number)
}

impl Merge {
    fn update(&mut self, team: &[&Consumer], partitions: usize) {
        let news = self.news(team).unwrap_or_else(|| {
            *self = Merge::default();
            sorted(team.iter().flat_map(|member| member.journal.iter()))
        });

        self.ends.resize(partitions, 0);
        for handled in news {
            self.consumed.record(handled.record.stream, handled.record.number);
            self.latest = rank(handled);
            let end = &mut self.ends[handled.partition as usize];
            *end = (handled.offset + 1).max(*end);
        }
        let extent = |it: &&Consumer| (it.journal.len(), it.digest_of(it.journal.len()));
        self.journals = team.iter().map(extent).collect();
    }

    /// The entries that are not merged yet, or `None` if the journals do not continue this merge.
    fn news<'a>(&self, team: &[&'a Consumer]) -> Option<Vec<&'a Handled>> {
        let pairs = || team.iter().zip(&self.journals);
        let news = sorted(pairs().flat_map(|(it, &(len, _))| it.journal.range(len, u64::MAX)));
        let continues = self.journals.len() == team.len()
            && pairs().all(|(member, &(len, digest))| member.digest_of(len) == digest)
            && news.first().is_none_or(|first| rank(first) >= self.latest);
        continues.then_some(news)
    }
}

fn sorted<'a>(entries: impl Iterator<Item = &'a Handled>) -> Vec<&'a Handled> {
    let mut entries: Vec<&Handled> = entries.collect();
    entries.sort_short_by_key(|handled| rank(handled));
    entries
}

impl EventLog {
    /// The counts of all groups together.
    pub(super) fn tally(&self, servers: &Servers<'_, Self>) -> Tally {
        let mut merges = self.merges.0.borrow_mut();
        merges.resize_with(self.groups as usize, Merge::default);
        let tallies = merges.iter_mut().enumerate();
        tallies
            .map(|(group, it)| self.tally_of(group, it, servers))
            .fold(Tally::default(), Tally::plus)
    }

    /// A record is lost if the saved offset has passed it, and no member has handled it or holds it.
    fn tally_of(&self, group: usize, merge: &mut Merge, servers: &Servers<'_, Self>) -> Tally {
        let team: Vec<&Consumer> = self.team(servers, group).collect();
        let saved = &groups(servers)[group].saved;
        merge.update(&team, saved.len());
        let (consumed, seen) = (&merge.consumed, merge.consumed.seen());

        let (mut stored, mut pending) = (0, 0);
        for ((&saved, &end), index) in saved.iter().zip(&merge.ends).zip(0..) {
            let log = &partition(servers, index).log;
            let handled = log.range(saved, end).filter(|it| seen.contains(it.number)).count();
            stored += log.len();
            pending += log.len() - saved - handled as u64;
        }
        let held = team.iter().flat_map(|member| member.held());
        let passed = held.filter(|it| it.offset < saved[it.partition as usize]);
        let passed: BTreeSet<u64> = passed.map(|it| it.number).collect();
        pending += passed.into_iter().filter(|&number| !seen.contains(number)).count() as u64;

        let (delivered, repeated, reordered) =
            (seen.len(), consumed.repeated(), consumed.reordered());
        Tally { delivered, pending, lost: stored - delivered - pending, repeated, reordered }
    }
}
