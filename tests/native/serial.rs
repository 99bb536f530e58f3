//! Whether some serial order of transactions explains what they were answered: by trying every
//! order on the specification of the service. It shares no code with the engine or the checker.

use interleave::spec::{Response, Service, Transactions, TransactionsOp};

/// The statements of a committed transaction with their answers, in order.
pub type Said = Vec<(TransactionsOp, Response)>;

/// Whether the transactions, one after the other in some order, get the very same answers and
/// leave these rows.
pub fn some_order_explains(committed: &[Said], rows: &[(String, String)]) -> bool {
    let mut order: Vec<&Said> = committed.iter().collect();
    search(&mut order, 0, rows)
}

fn search(order: &mut Vec<&Said>, at: usize, rows: &[(String, String)]) -> bool {
    if at == order.len() {
        return explains(order, rows);
    }
    (at..order.len()).any(|other| {
        order.swap(at, other);
        let found = search(order, at + 1, rows);
        order.swap(at, other);
        found
    })
}

fn explains(order: &[&Said], rows: &[(String, String)]) -> bool {
    let mut alone = Transactions::default();
    let same =
        order.iter().copied().flatten().all(|(op, response)| alone.apply(op).response == *response);
    same && alone.rows() == rows
}
