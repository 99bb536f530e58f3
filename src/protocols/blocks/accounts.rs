//! Distributes the bank's accounts over several servers.

use crate::service::Account;
use crate::types::NodeId;
use crate::view::Tone;

/// The server of each account, as an index among those with accounts. An order uses the stock, the
/// customer's account and the shipping department, which are on different servers.
const PLACES: [u32; 5] = [1, 0, 2, 0, 2];

/// The server that holds an account. The first server only coordinates.
pub fn home(account: Account, servers: u32) -> NodeId {
    NodeId(1 + PLACES[usize::from(account.0)] % (servers - 1))
}

/// Returns true for accounts that a picture shows: those of people, and those of a shop once it is
/// in use.
pub fn is_shown(account: Account, balance: i64, locked: bool) -> bool {
    Account::people().any(|person| person == account) || locked || balance != account.opening()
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
            let is_money = |account| Account::people().any(|person| person == account);
            let own = balances.iter().filter(|(account, _)| is_money(*account) == money);
            own.fold(Total { name, at_start: 0, now: 0 }, |total, (account, balance)| Total {
                at_start: total.at_start + account.opening(),
                now: total.now + balance,
                ..total
            })
        };
        let books = Some(total("all books", false)).filter(|books| books.now != books.at_start);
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
}
