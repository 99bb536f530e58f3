//! Explains a judgement in words, for a page or a terminal.

use super::anomaly::{Anomaly, Dependency, Kind};
use super::graph::Arrow;
use super::history::{History, Status};
use super::reads::Fault;
use super::report::Report;
use super::versions::{Seen, Versions};
use interleave_model::spec::{Access, Consistency, Found};

/// How many transactions of an order are written out.
const LINES_MAX: usize = 40;
/// How many accesses of a transaction are written out.
const ACCESSES_MAX: usize = 12;

/// Says whether a store that promises this level could produce the history, and why: a headline,
/// then details, one per line.
pub fn explain(history: &History, report: &Report, level: Consistency) -> Vec<String> {
    let title = level.info().title;
    let count = match report.committed.iter().filter(|committed| **committed).count() {
        1 => "one transaction".to_string(),
        count => format!("{count} transactions"),
    };
    let allowed = match (report.against(level), report.allows(level)) {
        (Some(anomaly), _) => {
            let mut lines = vec![format!("Not {title}: {}.", headline(history, anomaly))];
            particulars(history, anomaly, &mut lines);
            return lines;
        }
        (None, None) => {
            return vec![format!(
                "Undecided: found no violation of {title} so far, but the values of {count} leave \
                 too many possibilities to try."
            )];
        }
        (None, Some(_)) => &report.anomalies,
    };
    let title = capital(title);
    let mut lines = Vec::new();
    match (&report.order, allowed.first()) {
        (Some(order), _) => {
            lines.push(format!("{title}: as if {count} ran in this order."));
            let versions = Versions::new(history);
            let shown = order.iter().take(LINES_MAX);
            lines.extend(shown.map(|&transaction| line(&versions, transaction)));
            if order.len() > LINES_MAX {
                lines.push(format!("  … and {} more", order.len() - LINES_MAX));
            }
        }
        (None, Some(anomaly)) => {
            lines.push(format!("{title}, which allows this: {}.", headline(history, anomaly)));
            particulars(history, anomaly, &mut lines);
        }
        (None, None) => lines.push(format!("{title}: no violation was found.")),
    }
    let others = allowed.iter().skip(usize::from(report.order.is_none()));
    lines.extend(
        others.map(|found| format!("It allows this as well: {}.", headline(history, found))),
    );
    lines
}

/// Says what shows an anomaly, and what the transactions involved did.
fn particulars(history: &History, anomaly: &Anomaly, lines: &mut Vec<String>) {
    lines.extend(
        anomaly.explanation.iter().take(LINES_MAX).map(|explanation| format!("  {explanation}")),
    );
    if anomaly.explanation.len() > LINES_MAX {
        lines.push(format!("  … and {} more", anomaly.explanation.len() - LINES_MAX));
    }
    lines.extend(conclusion(anomaly).map(str::to_string));
    let versions = Versions::new(history);
    let mut involved = anomaly.transactions.clone();
    involved.sort_unstable();
    let involved = involved.into_iter().take(LINES_MAX);
    lines.extend(involved.map(|transaction| line(&versions, transaction)));
}

/// `write skew (G2-item) of T1 and T2`.
fn headline(history: &History, anomaly: &Anomaly) -> String {
    let mut involved = anomaly.transactions.clone();
    involved.sort_unstable();
    let names: Vec<String> = involved.iter().take(6).map(|&t| history.name(t)).collect();
    let who = match names.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
        None => String::new(),
    };
    let more = anomaly.transactions.len() - names.len();
    let more = if more > 0 { format!(" and {more} more") } else { String::new() };
    format!("{} ({}) of {who}{more}", anomaly.kind.title(), anomaly.kind.id())
}

/// What follows from the edges.
fn conclusion(anomaly: &Anomaly) -> Option<&'static str> {
    match (anomaly.kind, anomaly.edges.len()) {
        (Kind::Otv | Kind::Pmp, _) => {
            Some("So only some of the changes of one transaction were visible.")
        }
        (_, 0 | 1) => None,
        (_, 2) => Some("So each of the two would have to come before the other."),
        _ => Some("So each would have to come before the next, and the last before the first."),
    }
}

/// Says for some transactions what each did, after its name: `T1 read x = 1, committed`.
pub fn describe(history: &History, transactions: &[usize]) -> Vec<String> {
    if transactions.is_empty() {
        return Vec::new();
    }
    let versions = Versions::new(history);
    let describe = |&one: &usize| format!("{} {}", history.name(one), deeds(&versions, one));
    transactions.iter().map(describe).collect()
}

/// A transaction with its session and what it did.
fn line(versions: &Versions<'_>, transaction: usize) -> String {
    let (history, deeds) = (versions.history, deeds(versions, transaction));
    let session = &history.transactions()[transaction].session;
    format!("  {} of {session} {deeds}", history.name(transaction))
}

/// The accesses of a transaction, and its outcome.
fn deeds(versions: &Versions<'_>, transaction: usize) -> String {
    let whole = &versions.history.transactions()[transaction];
    let mut did = Vec::new();
    for (at, access) in whole.accesses.iter().enumerate().take(ACCESSES_MAX) {
        did.push(match access {
            // The value is known even if its writer is not.
            Access::Read { key, found: Found::Value(Some(value)) } => {
                format!("read {key} = {value}")
            }
            Access::Read { key, found } => {
                let key = versions.key(key);
                read(versions, key, versions.seen(key, found))
            }
            Access::Scan { predicate, .. } => format!("looked for {}", predicate.print()),
            _ => {
                versions.made((transaction, at)).map_or(String::new(), |made| wrote(versions, made))
            }
        });
    }
    if whole.accesses.len() > ACCESSES_MAX {
        did.push("…".to_string());
    }
    did.push(
        match whole.status {
            _ if versions.committed[transaction] => "committed",
            Status::Aborted => "was rolled back",
            _ => "did not end",
        }
        .to_string(),
    );
    did.join(", ")
}

/// Why one transaction has to come after another.
pub(super) fn explain_arrow(versions: &Versions<'_>, arrow: &Arrow) -> String {
    let history = versions.history;
    let (from, to) = (history.name(arrow.from), history.name(arrow.to));
    let (before, after) = arrow.versions;
    let seen = read(versions, arrow.key, Seen::Version(before));
    let made = wrote(versions, after);
    let looked = |scanner: usize| {
        let accesses = &versions.history.transactions()[scanner].accesses;
        match accesses.get(arrow.access) {
            Some(Access::Scan { predicate, .. }) => format!("looked for {}", predicate.print()),
            _ => "looked".to_string(),
        }
    };
    match arrow.dependency {
        Dependency::Write => format!("{from} {}, and then {to} {made}.", wrote(versions, before)),
        Dependency::Read => format!("{from} {made}, and {to} {seen}."),
        Dependency::Anti => format!("{from} {seen} and did not see that {to} {made}."),
        Dependency::PredicateRead => {
            format!("{to} {} and saw that {from} {made}.", looked(arrow.to))
        }
        Dependency::PredicateAnti => {
            format!("{from} {} and did not see that {to} {made}.", looked(arrow.from))
        }
        Dependency::RealTime => format!("{from} had ended when {to} began."),
    }
}

/// Says what is wrong with a single read.
pub(super) fn explain_fault(versions: &Versions<'_>, fault: &Fault) -> String {
    let key = &versions.keys[fault.key].name;
    let history = versions.history;
    let reader = history.name(fault.reader);
    let Some(version) = fault.version else {
        return format!("{reader} read a value of {key} that was never written.");
    };
    let writer = versions.writer(version).map_or_else(String::new, |writer| history.name(writer));
    let (seen, made) =
        (read(versions, fault.key, Seen::Version(version)), wrote(versions, version));
    match fault.kind {
        Kind::G1a => format!("{reader} {seen}, but {writer} was rolled back."),
        Kind::G1b => {
            let last = wrote(versions, versions.last_of(version));
            format!("{reader} {seen}, but {writer} then {last}.")
        }
        Kind::G1c => format!("{reader} {seen} before it {made} itself."),
        Kind::Internal => format!("{reader} {made} and did not see that afterwards."),
        Kind::Duplicate => format!("{reader} {seen} twice."),
        _ => format!("{reader} {seen}, but others saw another order of the same elements."),
    }
}

/// `wrote x = 1`.
fn wrote(versions: &Versions<'_>, version: usize) -> String {
    let made = &versions.all[version];
    let key = &versions.keys[made.key];
    match &made.value {
        None => format!("deleted {}", key.name),
        Some(value) if key.list => format!("appended {value} to {}", key.name),
        Some(value) => format!("wrote {} = {value}", key.name),
    }
}

/// `read x = 1`.
fn read(versions: &Versions<'_>, key: usize, seen: Seen) -> String {
    let key = &versions.keys[key];
    let name = &key.name;
    let Seen::Version(version) = seen else { return format!("read {name}") };
    match &versions.all[version].value {
        None if key.list => format!("found {name} empty"),
        None => format!("found no {name}"),
        Some(value) if key.list => format!("read {name} up to {value}"),
        Some(value) => format!("read {name} = {value}"),
    }
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .map_or_else(String::new, |first| first.to_ascii_uppercase().to_string() + letters.as_str())
}
