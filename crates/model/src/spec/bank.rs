//! A bank with a few accounts, and a shop that sells books. Operations move money and books, but
//! neither create nor destroy them.

use super::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut};

/// What is counted: the money of three people, the books in stock, and the books that were shipped.
pub const ACCOUNTS: [&str; 5] = ["alice", "bob", "carol", "stock", "shipped"];
/// The opening balance of each account.
pub const OPENING: [i64; ACCOUNTS.len()] = [100, 100, 100, 2, 0];
/// How many of the accounts hold money.
const PEOPLE: u8 = 3;
/// The account of the shop.
const SHOP: Account = Account(2);
const STOCK: Account = Account(3);
const SHIPPED: Account = Account(4);
/// The price of a book.
const PRICE: i64 = 30;
/// The largest amount of a transfer.
const AMOUNT_MAX: u32 = 1_000;

/// An account, by its place in [`ACCOUNTS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Account(pub u8);

impl Account {
    /// All accounts.
    pub fn all() -> impl Iterator<Item = Account> {
        (0..ACCOUNTS.len() as u8).map(Account)
    }

    /// The accounts that hold money.
    pub fn people() -> impl Iterator<Item = Account> {
        (0..PEOPLE).map(Account)
    }

    /// The name of the account's owner, or of what it counts.
    pub fn name(self) -> &'static str {
        ACCOUNTS[usize::from(self.0)]
    }

    /// The opening balance.
    pub fn opening(self) -> i64 {
        OPENING[usize::from(self.0)]
    }

    /// Says what is wrong with the balances of all accounts between transactions: money or books
    /// are missing, or came from nowhere.
    pub fn check(balances: &[(Account, i64)]) -> Option<String> {
        let sum = |money: bool| {
            let same = balances.iter().filter(|(account, _)| (account.0 < PEOPLE) == money);
            let change = same.map(|(account, balance)| balance - account.opening());
            change.sum::<i64>()
        };
        let (money, books) = (sum(true), sum(false));
        let (change, what, missing) = match (money, books.abs()) {
            (0, 0) => return None,
            (0, 1) => (books, "1 book".to_string(), "is missing"),
            (0, count) => (books, format!("{count} books"), "are missing"),
            _ => (money, format!("an amount of {}", money.abs()), "is missing"),
        };
        Some(format!("{what} {}", if change < 0 { missing } else { "came from nowhere" }))
    }
}

/// The balances.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Bank {
    balances: [i64; ACCOUNTS.len()],
}

/// An operation of the bank.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum BankOp {
    /// Move an amount from the first account to the second.
    Transfer(Account, Account, u32),
    /// A customer buys a book: it leaves the stock and is shipped, and the shop gets the money.
    Order(Account),
    /// Read the balance of an account.
    Balance(Account),
    /// Add up all money.
    Audit,
}

/// An answer of the bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BankOut {
    /// The money has moved.
    Ok,
    /// The account does not hold enough, and nothing has changed.
    Declined,
    /// An amount of money.
    Amount(i64),
}

impl BankOp {
    /// True if it changes no balance.
    pub fn is_read_only(&self) -> bool {
        matches!(self, BankOp::Balance(_) | BankOp::Audit)
    }

    /// The accounts that the operation reads or changes, each with the change.
    pub fn changes(&self) -> Vec<(Account, i64)> {
        match *self {
            BankOp::Order(customer) => {
                vec![(STOCK, -1), (customer, -PRICE), (SHIPPED, 1), (SHOP, PRICE)]
            }
            BankOp::Transfer(from, to, amount) => {
                vec![(from, -i64::from(amount)), (to, i64::from(amount))]
            }
            BankOp::Balance(account) => vec![(account, 0)],
            BankOp::Audit => Account::people().map(|account| (account, 0)).collect(),
        }
    }
}

impl Default for Bank {
    fn default() -> Bank {
        Bank { balances: OPENING }
    }
}

impl Service for Bank {
    const INFO: ServiceInfo = ServiceInfo {
        id: "bank",
        title: "Bank",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo {
                name: "transfer",
                args: &["from", "to", "amount"],
                doc: "Moves money from one account to another: alice, bob or carol.",
            },
            OpInfo {
                name: "order",
                args: &["customer"],
                doc: "Alice or Bob buys a book from Carol's shop for 30.",
            },
            OpInfo {
                name: "balance",
                args: &["account"],
                doc: "Reads the balance of an account, or `stock`, or `shipped`.",
            },
            OpInfo { name: "audit", args: &[], doc: "Adds up the money of Alice, Bob and Carol." },
        ],
    };
    type Op = BankOp;
    type Out = BankOut;

    fn apply(&mut self, op: &BankOp) -> BankOut {
        let changes = op.changes();
        let balance = |account: Account| self.balances[usize::from(account.0)];
        if op.is_read_only() {
            return BankOut::Amount(changes.iter().map(|(account, _)| balance(*account)).sum());
        }
        if changes.iter().any(|(account, change)| balance(*account) + change < 0) {
            return BankOut::Declined;
        }
        for (account, change) in changes {
            self.balances[usize::from(account.0)] += change;
        }
        BankOut::Ok
    }

    fn parse(words: &[&str]) -> Result<BankOp, OpError> {
        let place = Self::INFO.find(words)?;
        let one_of = |word: usize, count: usize| {
            let names = &ACCOUNTS[..count];
            let found = names.iter().position(|name| *name == words[word]);
            let message = format!("expected one of {}", names.join(", "));
            found.map(|place| Account(place as u8)).ok_or(OpError { word, message })
        };
        Ok(match place {
            0 => {
                let people = usize::from(PEOPLE);
                let (from, to) = (one_of(1, people)?, one_of(2, people)?);
                if from == to {
                    let message = "expected two different accounts".to_string();
                    return Err(OpError { word: 2, message });
                }
                let amount = words[3].parse().ok();
                let amount = amount.filter(|amount| (1..=AMOUNT_MAX).contains(amount));
                let message = format!("expected an amount from 1 to {AMOUNT_MAX}");
                BankOp::Transfer(from, to, amount.ok_or(OpError { word: 3, message })?)
            }
            1 => BankOp::Order(one_of(1, usize::from(SHOP.0))?),
            2 => BankOp::Balance(one_of(1, ACCOUNTS.len())?),
            _ => BankOp::Audit,
        })
    }

    fn print_op(op: &BankOp) -> String {
        match op {
            BankOp::Transfer(from, to, amount) => {
                format!("transfer {} {} {amount}", from.name(), to.name())
            }
            BankOp::Order(customer) => format!("order {}", customer.name()),
            BankOp::Balance(account) => format!("balance {}", account.name()),
            BankOp::Audit => "audit".to_string(),
        }
    }

    fn print_out(out: &BankOut) -> String {
        match out {
            BankOut::Ok => "ok".to_string(),
            BankOut::Declined => "declined".to_string(),
            BankOut::Amount(amount) => amount.to_string(),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        let rows = ACCOUNTS.iter().zip(self.balances);
        rows.map(|(name, balance)| (name.to_string(), balance.to_string())).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> BankOp {
        let from = choose(3);
        let account = Account(from as u8);
        match choose(10) {
            0..=5 => {
                let to = Account(((from + 1 + choose(2)) % 3) as u8);
                BankOp::Transfer(account, to, (1 + choose(8)) * 10)
            }
            6 => BankOp::Order(Account((from % 2) as u8)),
            7..=8 => BankOp::Balance(account),
            _ => BankOp::Audit,
        }
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let patterns = [
            ("Alice pays Bob 30", "transfer alice bob 30"),
            ("Order a book", "order alice"),
            ("Count all money", "audit"),
            ("Read Alice’s balance", "balance alice"),
        ];
        super::fill(&patterns, key, value)
    }

    fn part(_op: &BankOp) -> Option<&str> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(bank: &mut Bank, text: &str) -> String {
        let words: Vec<&str> = text.split(' ').collect();
        let op = Bank::parse(&words).expect(text);
        assert_eq!(Bank::print_op(&op), text);
        Bank::print_out(&bank.apply(&op))
    }

    #[test]
    fn transfers_move_money_and_never_make_any() {
        let mut bank = Bank::default();
        assert_eq!(run(&mut bank, "transfer alice bob 30"), "ok");
        assert_eq!(run(&mut bank, "transfer alice bob 71"), "declined");
        assert_eq!(run(&mut bank, "balance alice"), "70");
        assert_eq!(run(&mut bank, "balance bob"), "130");
        assert_eq!(run(&mut bank, "audit"), "300");
    }

    #[test]
    fn an_order_moves_a_book_and_money() {
        let mut bank = Bank::default();
        assert_eq!(run(&mut bank, "order alice"), "ok");
        assert_eq!(run(&mut bank, "balance carol"), "130");
        assert_eq!(run(&mut bank, "balance shipped"), "1");
        assert_eq!(run(&mut bank, "order bob"), "ok");
        assert_eq!(run(&mut bank, "order bob"), "declined");
        assert_eq!(run(&mut bank, "audit"), "300");
        let balances: Vec<(Account, i64)> = Account::all().zip(bank.balances).collect();
        assert_eq!(Account::check(&balances), None);
        assert!(Account::check(&balances[1..]).is_some());
    }

    #[test]
    fn a_wrong_operation_says_which_word_is_wrong() {
        let cases = [
            ("transfer alice dave 3", 2),
            ("transfer alice alice 3", 2),
            ("transfer alice bob 0", 3),
            ("transfer alice bob", 3),
            ("balance 3", 1),
            ("order carol", 1),
            ("pay", 0),
        ];
        for (text, word) in cases {
            let words: Vec<&str> = text.split(' ').collect();
            assert_eq!(Bank::parse(&words).expect_err(text).word, word, "{text}");
        }
    }
}
