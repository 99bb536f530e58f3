//! Distributes the bank's accounts over several servers, and adds them up.

use interleave_model::spec::Account;
use interleave_model::types::NodeId;
use interleave_model::view::{Remark, Tone};

/// The server of each account, as an index among those with accounts. An order uses the stock, the
/// customer's account and the shipping department, which are on different servers.
const PLACES: [u32; 5] = [1, 0, 2, 0, 2];

/// The name of the total of all books.
const BOOKS: &str = "all books";

/// The server that holds an account. The first server only coordinates.
pub fn home(account: Account, servers: u32) -> NodeId {
    NodeId(1 + PLACES[usize::from(account.0)] % (servers - 1))
}

/// Returns true if an account holds money, and false if it counts books.
pub fn is_person(account: Account) -> bool {
    Account::people().any(|person| person == account)
}

/// Returns true for accounts that a picture shows: those of people, and those of a shop once it is
/// in use.
pub fn is_shown(account: Account, balance: i64, locked: bool) -> bool {
    is_person(account) || locked || balance != account.opening()
}

/// The total of all money or of all books. It must be constant while no transaction is in progress.
pub struct Total {
    /// What is added up.
    pub name: &'static str,
    /// The sum at the start.
    pub at_start: i64,
    /// The sum of the present balances.
    pub now: i64,
}

impl Total {
    /// Computes the totals. That of the books is left out while none is missing.
    pub fn of(balances: &[(Account, i64)]) -> Vec<Total> {
        let total = |name, money: bool| {
            let own = balances.iter().filter(|(account, _)| is_person(*account) == money);
            own.fold(Total { name, at_start: 0, now: 0 }, |total, (account, balance)| Total {
                at_start: total.at_start + account.opening(),
                now: total.now + balance,
                ..total
            })
        };
        let books = Some(total(BOOKS, false)).filter(|books| books.now != books.at_start);
        [total("all money", true)].into_iter().chain(books).collect()
    }

    /// The colour of the total in a picture.
    pub fn tone(&self, under_way: bool) -> Tone {
        match () {
            () if self.now == self.at_start => Tone::Settled,
            () if under_way => Tone::Trying,
            () => Tone::Violated,
        }
    }

    /// The first total that has changed: that of the money, or else that of the books.
    pub fn changed(balances: &[(Account, i64)]) -> Option<Total> {
        Total::of(balances).into_iter().find(|total| total.now != total.at_start)
    }

    /// By how much a changed total differs from the start, with the verb for it.
    fn amount(&self) -> (String, &'static str) {
        match (self.name, (self.now - self.at_start).abs()) {
            (BOOKS, 1) => ("1 book".to_string(), "is"),
            (BOOKS, books) => (format!("{books} books"), "are"),
            (_, amount) => (amount.to_string(), "is"),
        }
    }

    /// Says how a changed total differs from the start: `30 is missing`.
    pub fn difference(&self) -> String {
        let (what, verb) = self.amount();
        match self.now < self.at_start {
            true => format!("{what} {verb} missing"),
            false => format!("{what} came from nowhere"),
        }
    }

    /// Describes a changed total as a violation.
    pub fn violation(&self) -> String {
        let Total { name, at_start, now } = *self;
        let sum = if name == BOOKS { "the shop counts" } else { "the accounts hold" };
        format!("{}: {sum} {now} instead of {at_start}", self.difference())
    }

    /// What the stage says about all balances. While a transaction is `under_way`, they need not
    /// add up.
    pub fn remark(balances: &[(Account, i64)], under_way: bool) -> Remark {
        let Some(total) = Total::changed(balances) else {
            return Remark::new(
                "No money is missing",
                "the total is as at the start",
                Tone::Neutral,
            );
        };

        let ((what, verb), Total { at_start, now, .. }) = (total.amount(), &total);
        let text = match under_way {
            true if now < at_start => format!("{what} {verb} in transit"),
            true => format!("{what} {verb} counted twice"),
            false => total.difference(),
        };
        Remark::new(
            text,
            format!("all accounts together: {now}, not {at_start}"),
            total.tone(under_way),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn balances(now: [i64; 5]) -> Vec<(Account, i64)> {
        Account::all().zip(now).collect()
    }

    #[test]
    fn a_violation_says_what_is_missing_or_too_much() {
        let violation = |now| Total::changed(&balances(now)).map(|total| total.violation());
        assert_eq!(violation([70, 130, 100, 1, 1]), None);
        assert_eq!(
            violation([70, 100, 100, 1, 0]).as_deref(),
            Some("30 is missing: the accounts hold 270 instead of 300")
        );
        assert_eq!(
            violation([100, 100, 100, 4, 0]).as_deref(),
            Some("2 books came from nowhere: the shop counts 4 instead of 2")
        );
    }

    #[test]
    fn money_is_missing_only_after_its_transaction_has_ended() {
        let remark = |under_way| Total::remark(&balances([70, 100, 100, 2, 0]), under_way);
        assert_eq!((&*remark(true).text, remark(true).tone), ("30 is in transit", Tone::Trying));
        assert_eq!((&*remark(false).text, remark(false).tone), ("30 is missing", Tone::Violated));
    }
}
