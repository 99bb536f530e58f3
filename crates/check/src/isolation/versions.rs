//! Which write each read returned, and the order of the versions of each key.
//!
//! A store that numbers its versions tells both. Otherwise, three things are certain: a list shows
//! the order of all elements that were appended to it (Kingsbury & Alvaro, *Elle*, VLDB 2020); a
//! value that only one write has identifies that write; and a transaction that reads a version and
//! then writes the same key makes a later version.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use rustc_hash::FxHashMap;

use super::history::{History, Status};
use crate::search::hash;
use interleave_model::spec::{Access, Found, Predicate};

/// The maximum number of versions that one question about their order visits.
const REACH: usize = 256;

/// A version of a key.
pub(super) struct Version {
    /// Its key, by its place in [`Versions::keys`].
    pub key: usize,
    /// The transaction and the place of the write in it; `None` for the initial version.
    pub by: Option<(usize, usize)>,
    /// Its value, or the last element of a list.
    pub value: Option<Rc<str>>,
    /// Whether it is in the version order: its writer committed, and did not replace it later.
    /// Appended elements are never replaced, so all of them are.
    pub kept: bool,
    /// Its place among the versions of its key, if that is known.
    pub rank: Option<usize>,
    /// Later versions: one of them follows directly, and all follow.
    pub next: Vec<usize>,
}

/// A key and its versions.
pub(super) struct Key {
    /// Its name.
    pub name: Rc<str>,
    /// Whether it is a list that is appended to.
    pub list: bool,
    /// The initial version.
    pub first: usize,
    /// The kept versions in their order, if all of it is known.
    pub order: Option<Vec<usize>>,
    /// Numbers that identify versions, sorted: version numbers, or hashes of values.
    tags: Vec<(u64, usize)>,
    /// Whether some write was never answered, so that the number of its version is unknown.
    hidden: bool,
}

/// All versions of all keys.
pub(super) struct Versions<'a> {
    pub history: &'a History,
    /// Which transactions committed, including those whose writes a committed transaction has read.
    pub committed: Vec<bool>,
    pub keys: Vec<Key>,
    pub all: Vec<Version>,
    names: FxHashMap<Rc<str>, usize>,
    numbered: Vec<bool>,
    /// The version that each access made, if it made one.
    made: Vec<Vec<Option<usize>>>,
}

/// Which version a read returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seen {
    /// A known version.
    Version(usize),
    /// The history does not determine the version.
    Unknown,
    /// A version that no transaction wrote.
    Unwritten,
}

impl<'a> Versions<'a> {
    /// Infers all that the history determines.
    pub fn new(history: &'a History) -> Versions<'a> {
        let status = |status| history.transactions().iter().map(move |t| t.status == status);
        let mut versions = Versions {
            history,
            committed: status(Status::Committed).collect(),
            keys: Vec::new(),
            all: Vec::new(),
            names: FxHashMap::default(),
            numbered: Vec::new(),
            made: Vec::new(),
        };
        versions.collect();
        versions.index();
        match &history.others_given {
            Some(value) => versions.set_first(value.as_ref()),
            None => versions.guess_first(),
        }
        versions.find_committed();
        let longest = versions.longest_lists();
        let pairs = versions.read_then_written();
        for (key, longest) in longest.into_iter().enumerate() {
            versions.keep(key);
            match (versions.keys[key].list, versions.numbered[key]) {
                (true, _) => versions.order_list(key, longest),
                (_, true) => versions.order_numbers(key),
                _ => versions.order_values(key, &pairs[key]),
            }
        }
        versions
    }

    /// The accesses of the committed transactions: transaction, place, access.
    pub fn accesses(&self) -> impl Iterator<Item = (usize, usize, &'a Access)> + use<'_, 'a> {
        let all = self.history.transactions().iter().zip(&self.committed).enumerate();
        all.filter(|(_, (_, committed))| **committed).flat_map(|(place, (transaction, _))| {
            transaction.accesses.iter().enumerate().map(move |(at, access)| (place, at, access))
        })
    }

    /// The place of a key.
    pub fn key(&self, name: &str) -> usize {
        self.names.get(name).copied().unwrap_or_default()
    }

    /// The version that a read of a key found.
    pub fn seen(&self, key: usize, found: &Found) -> Seen {
        let first = self.keys[key].first;
        match found {
            Found::Unknown | Found::Siblings(_) => Seen::Unknown,
            Found::Version(0) | Found::Given(_) => Seen::Version(first),
            Found::Version(number) => match self.tagged(key, *number).next() {
                Some(version) => Seen::Version(version),
                None if self.keys[key].hidden => Seen::Unknown,
                None => Seen::Unwritten,
            },
            Found::List(list) => match list.last() {
                Some(element) => self.valued(key, Some(element)),
                None => Seen::Version(first),
            },
            Found::Value(None) if self.keys[key].list => Seen::Version(first),
            Found::Value(value) => self.valued(key, value.as_ref()),
        }
    }

    /// Whether version `a` came before version `b` of the same key, as far as is known.
    pub fn before(&self, a: usize, b: usize) -> bool {
        if let (Some(a), Some(b)) = (self.all[a].rank, self.all[b].rank) {
            return a < b;
        }
        if self.all[a].by.is_none() && self.all[b].kept {
            return a != b;
        }
        let (mut reached, mut open) = (BTreeSet::from([a]), vec![a]);
        while let Some(at) = open.pop().filter(|_| reached.len() <= REACH) {
            if self.all[at].next.contains(&b) {
                return true;
            }
            open.extend(self.all[at].next.iter().take(REACH).filter(|&&next| reached.insert(next)));
        }
        false
    }

    /// The transaction that wrote a version; `None` for an initial version.
    pub fn writer(&self, version: usize) -> Option<usize> {
        self.all[version].by.map(|(transaction, _)| transaction)
    }

    /// The version that an access of a transaction made, if it made one.
    pub fn made(&self, (transaction, access): (usize, usize)) -> Option<usize> {
        self.made[transaction][access]
    }

    /// The last version of the same key that the same transaction made.
    pub fn last_of(&self, version: usize) -> usize {
        let writer = self.writer(version);
        let made = writer.and_then(|writer| self.made_by(writer, self.all[version].key));
        made.unwrap_or(version)
    }

    /// The last version of a key that a transaction made, if it made one.
    pub fn made_by(&self, writer: usize, key: usize) -> Option<usize> {
        let made = self.made[writer].iter().rev().flatten().copied();
        made.into_iter().find(|&version| self.all[version].key == key)
    }

    /// Returns the first version that a read cannot tell from this one: it sees only the value,
    /// unless the store numbers its versions.
    pub fn alike(&self, version: usize) -> usize {
        let Version { key, value, .. } = &self.all[version];
        match self.keys[*key].list || self.numbered[*key] {
            true => version,
            false => self.first_valued(*key, value.as_ref()).unwrap_or(version),
        }
    }

    /// The first version of a key with that value, if the store does not number its versions.
    pub fn first_valued(&self, key: usize, value: Option<&Rc<str>>) -> Option<usize> {
        let same = |version: &usize| self.all[*version].value.as_ref() == value;
        let first = Some(self.keys[key].first).filter(same);
        first.or_else(|| self.tagged(key, hash(&value)).find(same))
    }

    /// Returns the version that appended an element.
    pub fn element(&self, key: usize, element: &Rc<str>) -> Seen {
        self.valued(key, Some(element))
    }

    /// Whether the store numbers the versions of a key.
    pub fn numbered(&self, key: usize) -> bool {
        self.numbered[key]
    }

    /// Whether a predicate selects what was seen.
    pub fn selects(&self, predicate: &Predicate, seen: Seen) -> bool {
        match seen {
            Seen::Version(version) => predicate.selects(self.all[version].value.as_deref()),
            Seen::Unknown | Seen::Unwritten => true,
        }
    }

    /// Returns the version of a key that a scan saw. A key that the scan does not name was not
    /// selected, which tells the version if only one would not be selected. A store that reports
    /// versions names all keys that it has, so a missing key had no value.
    pub fn scanned(
        &self,
        (transaction, access): (usize, usize),
        key: usize,
        predicate: &Predicate,
        rows: &[(Rc<str>, Found)],
    ) -> Option<usize> {
        let name = &self.keys[key].name;
        if let Some((_, found)) = rows.iter().find(|(known, _)| known == name) {
            return match self.seen(key, found) {
                Seen::Version(version) => Some(version),
                Seen::Unknown | Seen::Unwritten => None,
            };
        }
        let mut own = self.made[transaction][..access].iter().rev().flatten().copied();
        if let Some(own) = own.find(|&version| self.all[version].key == key) {
            return Some(own);
        }
        let passed = |version: &usize| match self.numbered[key] {
            true => self.all[*version].value.is_none(),
            false => !self.selects(predicate, Seen::Version(*version)),
        };
        let mut passed = self.keys[key].order.as_ref()?.iter().copied().filter(passed);
        passed.next().filter(|_| passed.next().is_none())
    }

    /// Returns the last kept version before this one.
    pub fn kept_before(&self, version: usize) -> usize {
        let key = &self.keys[self.all[version].key];
        let Some(order) = &key.order else { return version };
        let behind = order.partition_point(|&kept| self.before(kept, version));
        order[behind.saturating_sub(1)]
    }

    /// Creates a version for every write, and one for the initial value of each key.
    fn collect(&mut self) {
        let history = self.history;
        for (place, transaction) in history.transactions().iter().enumerate() {
            let mut made = vec![None; transaction.accesses.len()];
            for (at, access) in transaction.accesses.iter().enumerate() {
                let by = Some((place, at));
                match access {
                    Access::Read { key, found } => self.read(key, found),
                    Access::Scan { rows, .. } => {
                        rows.iter().for_each(|(key, found)| self.read(key, found));
                    }
                    Access::Write { key, value, version } => {
                        let key = self.enter(key);
                        self.numbered[key] |= version.is_some();
                        made[at] = Some(self.make(key, by, value.clone()));
                    }
                    Access::Append { key, element } => {
                        let key = self.enter(key);
                        self.keys[key].list = true;
                        made[at] = Some(self.make(key, by, Some(element.clone())));
                    }
                }
            }
            self.made.push(made);
        }
    }

    fn read(&mut self, key: &Rc<str>, found: &Found) {
        let key = self.enter(key);
        self.numbered[key] |= matches!(found, Found::Version(1..));
        if let Found::Given(value) = found {
            let first = self.keys[key].first;
            self.all[first].value.clone_from(value);
        }
        self.keys[key].list |= matches!(found, Found::List(_));
    }

    fn enter(&mut self, name: &Rc<str>) -> usize {
        if let Some(key) = self.names.get(name) {
            return *key;
        }
        let key = self.keys.len();
        self.names.insert(name.clone(), key);
        let value = self.history.value_given(name).map(Rc::from);
        let first = self.make(key, None, value);
        let (name, list, order, hidden) = (name.clone(), false, None, self.history.has_unreported);
        self.keys.push(Key { name, list, first, order, tags: Vec::new(), hidden });
        self.numbered.push(false);
        key
    }

    fn make(&mut self, key: usize, by: Option<(usize, usize)>, value: Option<Rc<str>>) -> usize {
        let kept = by.is_none();
        self.all.push(Version { key, by, value, kept, rank: None, next: Vec::new() });
        self.all.len() - 1
    }

    /// The number that a store gave to a version.
    fn number(&self, version: usize) -> Option<u64> {
        let (transaction, at) = self.all[version].by?;
        match self.history.transactions()[transaction].accesses[at] {
            Access::Write { version, .. } => version,
            _ => None,
        }
    }

    fn index(&mut self) {
        for version in 0..self.all.len() {
            let key = self.all[version].key;
            let tag = match self.numbered[key] {
                true => self.number(version),
                false => Some(hash(&self.all[version].value)),
            };
            match (tag, self.all[version].by) {
                (Some(tag), Some(_)) => self.keys[key].tags.push((tag, version)),
                (None, Some(_)) => self.keys[key].hidden = true,
                (_, None) => {}
            }
        }
        for key in &mut self.keys {
            key.tags.sort_by_key(|&(tag, version)| (tag, version));
        }
    }

    /// Sets the initial value of the keys that have none of their own. Lists start empty.
    fn set_first(&mut self, value: Option<&Rc<str>>) {
        for key in self.keys.iter().filter(|key| !key.list) {
            let first = &mut self.all[key.first].value;
            *first = first.take().or(value.cloned());
        }
    }

    /// Takes a value that was read but never written as the initial value of its key, unless
    /// another one is known or the key was absent.
    fn guess_first(&mut self) {
        let mut absent = vec![false; self.keys.len()];
        let mut unwritten = vec![None; self.keys.len()];
        for (_, _, access) in self.accesses() {
            let Access::Read { key, found: Found::Value(value) } = access else { continue };
            let key = self.key(key);
            match value {
                None => absent[key] = true,
                Some(value) if self.valued(key, Some(value)) == Seen::Unwritten => {
                    unwritten[key].get_or_insert_with(|| value.clone());
                }
                Some(_) => {}
            }
        }
        for (key, value) in unwritten.into_iter().enumerate() {
            let first = self.keys[key].first;
            if !absent[key] && self.all[first].value.is_none() {
                self.all[first].value = value;
            }
        }
    }

    fn tagged(&self, key: usize, tag: u64) -> impl Iterator<Item = usize> {
        let tags = &self.keys[key].tags;
        let from = tags.partition_point(|(known, _)| *known < tag);
        tags[from..].iter().take_while(move |(known, _)| *known == tag).map(|(_, version)| *version)
    }

    /// Returns the version with that value, if there is only one.
    fn valued(&self, key: usize, value: Option<&Rc<str>>) -> Seen {
        let same = |version: &usize| self.all[*version].value.as_ref() == value;
        let first = Some(self.keys[key].first).filter(|first| !self.keys[key].list && same(first));
        let mut numbered = self.keys[key].tags.iter().map(|(_, version)| *version);
        let mut hashed = self.tagged(key, hash(&value));
        // Version numbers do not help to find values.
        let made: &mut dyn Iterator<Item = usize> =
            if self.numbered[key] { &mut numbered } else { &mut hashed };
        let mut found = first.into_iter().chain(made.filter(same));
        match (found.next(), found.next()) {
            (Some(only), None) => Seen::Version(only),
            (None, _) => Seen::Unwritten,
            _ => Seen::Unknown,
        }
    }

    /// A transaction of unknown outcome has committed if a committed transaction read its writes.
    fn find_committed(&mut self) {
        let transactions = self.history.transactions();
        if transactions.iter().all(|transaction| transaction.status != Status::Unknown) {
            return;
        }
        let mut to_do: Vec<usize> =
            (0..transactions.len()).filter(|&t| self.committed[t]).collect();
        while let Some(reader) = to_do.pop() {
            for access in &transactions[reader].accesses {
                for version in self.versions_seen(access) {
                    let Some(writer) = self.writer(version) else { continue };
                    if !self.committed[writer] && transactions[writer].status == Status::Unknown {
                        self.committed[writer] = true;
                        to_do.push(writer);
                    }
                }
            }
        }
    }

    /// Returns all versions that an access shows: for a list, all its elements.
    pub fn versions_seen(&self, access: &Access) -> Vec<usize> {
        let one = |key: &str, found: &Found| {
            let key = self.key(key);
            let seen = match found {
                Found::List(list) => {
                    list.iter().map(|element| self.valued(key, Some(element))).collect()
                }
                _ => vec![self.seen(key, found)],
            };
            seen.into_iter().filter_map(|seen| match seen {
                Seen::Version(version) => Some(version),
                _ => None,
            })
        };
        match access {
            Access::Read { key, found } => one(key, found).collect(),
            Access::Scan { rows, .. } => {
                rows.iter().flat_map(|(key, found)| one(key, found)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Marks the versions that are in the version order.
    fn keep(&mut self, key: usize) {
        let list = self.keys[key].list;
        let mut last: BTreeMap<usize, usize> = BTreeMap::default();
        for version in self.made_of(key) {
            let Some(writer) = self.writer(version) else { continue };
            if !self.committed[writer] {
                continue;
            }
            self.all[version].kept = true;
            if let (Some(replaced), false) = (last.insert(writer, version), list) {
                self.all[replaced].kept = false;
            }
        }
    }

    /// Orders the versions of a key by their numbers.
    fn order_numbers(&mut self, key: usize) {
        let made = self.keys[key].tags.iter().map(|(_, version)| *version);
        let all: Vec<usize> = [self.keys[key].first].into_iter().chain(made).collect();
        self.line_up(&all);
        self.keys[key].order = Some(self.kept(&all));
    }

    /// For each key the longest list that was read.
    fn longest_lists(&self) -> Vec<&'a [Rc<str>]> {
        let mut longest: Vec<&[Rc<str>]> = vec![&[]; self.keys.len()];
        for (_, _, access) in self.accesses() {
            if let Access::Read { key, found: Found::List(list) } = access {
                let known = &mut longest[self.key(key)];
                if list.len() > known.len() {
                    *known = list;
                }
            }
        }
        longest
    }

    /// Orders a list by the longest one that was read. Elements that were never read come later.
    fn order_list(&mut self, key: usize, longest: &[Rc<str>]) {
        let mut all = vec![self.keys[key].first];
        for element in longest {
            if let Seen::Version(version) = self.valued(key, Some(element))
                && self.all[version].rank.is_none()
            {
                self.all[version].rank = Some(all.len());
                all.push(version);
            }
        }
        self.line_up(&all);
        let mut rest = self.made_of(key);
        rest.retain(|&version| self.all[version].rank.is_none());
        for &version in &rest {
            self.all[version].rank = Some(all.len());
        }
        rest.retain(|&version| self.all[version].kept);
        for &version in all.iter().rev() {
            self.all[version].next.extend(&rest);
            if self.all[version].kept {
                break;
            }
        }
        if rest.len() < 2 {
            all.append(&mut rest);
            self.keys[key].order = Some(self.kept(&all));
        }
    }

    /// Returns for each key pairs of versions: a transaction read the first and later wrote the
    /// second. Lists show their order without these.
    fn read_then_written(&self) -> Vec<Vec<(usize, usize)>> {
        let mut pairs = vec![Vec::new(); self.keys.len()];
        let mut read: Vec<usize> = Vec::new();
        let mut reader = usize::MAX;
        for (transaction, at, access) in self.accesses() {
            if transaction != reader {
                (reader, read) = (transaction, Vec::new());
            }
            match self.made[transaction][at] {
                Some(made) => {
                    let key = self.all[made].key;
                    let before = read.iter().filter(|&&version| self.all[version].key == key);
                    pairs[key].extend(before.map(|&version| (version, made)));
                }
                None if matches!(access, Access::Read { found: Found::List(_), .. }) => {}
                None => read.extend(self.versions_seen(access)),
            }
        }
        pairs
    }

    /// Orders the versions of a key by these pairs. The initial version comes first.
    fn order_values(&mut self, key: usize, pairs: &[(usize, usize)]) {
        let first = self.keys[key].first;
        let mut roots = self.made_of(key);
        roots.retain(|&version| self.all[version].kept);
        let kept = 1 + roots.len();
        let mut successors = BTreeSet::new();
        for &(before, after) in pairs {
            let (old, new) = (&self.all[before], &self.all[after]);
            if old.kept && new.kept && before != after {
                self.all[before].next.push(after);
                successors.insert(after);
            }
        }
        roots.retain(|root| !successors.contains(root));
        self.all[first].next.extend(roots);
        // A chain without branches is a complete order.
        let mut all = vec![first];
        while let [only] = *self.all[all[all.len() - 1]].next
            && all.len() < kept
        {
            all.push(only);
        }
        if all.len() == kept && self.all[all[kept - 1]].next.is_empty() {
            (0..kept).for_each(|rank| self.all[all[rank]].rank = Some(rank));
            self.keys[key].order = Some(all);
        }
    }

    /// The versions of a key that transactions wrote, in the order of the recording.
    fn made_of(&self, key: usize) -> Vec<usize> {
        let mut versions: Vec<usize> = self.keys[key].tags.iter().map(|tag| tag.1).collect();
        versions.sort_unstable();
        versions
    }

    /// Gives versions their ranks, and links each to the next one that is kept.
    fn line_up(&mut self, all: &[usize]) {
        let mut next = None;
        for (rank, &version) in all.iter().enumerate().rev() {
            self.all[version].rank = Some(rank);
            self.all[version].next.extend(next);
            if self.all[version].kept {
                next = Some(version);
            }
        }
    }

    fn kept(&self, all: &[usize]) -> Vec<usize> {
        all.iter().copied().filter(|&version| self.all[version].kept).collect()
    }
}
