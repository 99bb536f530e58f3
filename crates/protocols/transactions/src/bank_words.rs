//! What the stage calls the bank's servers, accounts and operations.

use interleave_blocks::accounts::{home, is_person};
use interleave_blocks::phrases::plural;
use interleave_model::spec::{Account, BankOp};
use interleave_model::types::NodeId;
use interleave_model::view::{Card, Chip, Tone};

/// From this many servers on, each step of an order has a server of its own.
const SHOP_SERVERS: u32 = 4;

/// The name of a server that holds accounts.
pub fn server_name(server: NodeId, servers: u32) -> Option<String> {
    let names: &[&str] = match servers >= SHOP_SERVERS {
        true => &["Stock", "Payment", "Shipping"],
        // Named for the accounts of Bob and Alice.
        false => &["Bank B", "Bank A"],
    };
    names.get(server.index().checked_sub(1)?).map(|name| name.to_string())
}

/// The accounts on a server's card: those of its latest operation, and the books of a shop, or
/// else all that it has.
pub fn featured(
    server: NodeId,
    servers: u32,
    latest: Option<&BankOp>,
    has_books: bool,
) -> Vec<Account> {
    let is_here = |account: &Account| home(*account, servers) == server;
    let touched = latest.into_iter().flat_map(BankOp::changes).map(|(account, _)| account);
    let mut accounts: Vec<Account> = touched.filter(is_here).collect();

    let books = Account::all()
        .filter(|account| !is_person(*account) && has_books && servers >= SHOP_SERVERS);
    for account in books.filter(is_here) {
        if !accounts.contains(&account) {
            accounts.push(account);
        }
    }
    if accounts.is_empty() {
        accounts.extend(Account::people().filter(is_here));
    }
    accounts
}

/// Adds a line of balances to a card. A single balance has the whole line.
pub fn with_balances(card: Card, balances: impl IntoIterator<Item = Chip>) -> Card {
    let card = card.about("balances");
    match <[Chip; 1]>::try_from(Vec::from_iter(balances)) {
        Ok([only]) => card.value(only),
        Err(none) if none.is_empty() => card.text("no accounts", Tone::Neutral),
        Err(several) => card.set(several),
    }
}

/// The owner of an account: `Alice`.
pub fn owner(account: Account) -> String {
    let (initial, rest) = account.name().split_at(1);
    initial.to_uppercase() + rest
}

/// A number of books: `1 book`.
pub fn books(count: i64) -> String {
    format!("{count} book{}", plural(count))
}

/// An account with its balance: `Alice: 70`, `2 books`, `1 shipped`.
pub fn balance(account: Account, balance: i64) -> String {
    match account.name() {
        "stock" => books(balance),
        "shipped" => format!("{balance} shipped"),
        _ => format!("{}: {balance}", owner(account)),
    }
}

/// A change of an account as an instruction, without the account: `take 30`.
pub fn change(account: Account, change: i64) -> String {
    match (is_person(account), change) {
        (_, 0) => "read only".to_string(),
        (true, ..0) => format!("take {}", -change),
        (true, _) => format!("add {change}"),
        (false, ..0) => "take a book".to_string(),
        (false, _) => "ship a book".to_string(),
    }
}

/// What an operation is for: `Alice pays Bob 30`.
pub fn purpose(op: &BankOp) -> String {
    match *op {
        BankOp::Transfer(from, to, amount) => {
            format!("{} pays {} {amount}", owner(from), owner(to))
        }
        BankOp::Order(customer) => format!("{} buys a book", owner(customer)),
        BankOp::Balance(account) => format!("read {}", account.name()),
        BankOp::Audit => "add up all money".to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_shows_the_accounts_of_the_latest_operation_first() {
        let shown = |servers, latest: Option<BankOp>| -> Vec<String> {
            let accounts = featured(NodeId(1), servers, latest.as_ref(), true).into_iter();
            accounts.map(|account| balance(account, account.opening())).collect()
        };
        let (alice, bob) = (Account(0), Account(1));
        assert_eq!(shown(4, None), ["2 books"]);
        assert_eq!(shown(4, Some(BankOp::Order(alice))), ["2 books"]);
        assert_eq!(shown(4, Some(BankOp::Transfer(alice, bob, 30))), ["Bob: 100", "2 books"]);
        assert_eq!(shown(3, Some(BankOp::Transfer(alice, bob, 30))), ["Bob: 100"]);
    }
}
