//! The latest statements with their answers, in a column for each client.

use std::hash::{Hash, Hasher};

use super::table::Timestamp;
use crate::answers;
use interleave_model::spec::{Response, Service, Transactions, TransactionsOp};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Head, MatrixRow, Spot, Tone};

/// Why a write fails that has come too late.
pub const LATE_WRITE: &str = "a younger transaction has read the row";

/// Enough for the longest schedule of an exercise, with a wait or an abort for each transaction.
const LINES_MAX: usize = 56;

/// No handler reads it, so it is not part of the state's hash.
#[derive(Clone, Debug, Default)]
pub struct Transcript {
    lines: Vec<(NodeId, Line)>,
    /// How many earlier lines are no longer kept.
    dropped: u64,
}

#[derive(Clone, Debug)]
enum Line {
    Answered(Timestamp, TransactionsOp, Response),
    Waits,
    Aborts(&'static str),
}

impl Hash for Transcript {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

impl Transcript {
    pub fn answered(
        &mut self,
        client: NodeId,
        timestamp: Timestamp,
        op: &TransactionsOp,
        response: &Response,
    ) {
        self.push(client, Line::Answered(timestamp, op.clone(), response.clone()));
    }

    pub fn waits(&mut self, client: NodeId) {
        self.push(client, Line::Waits);
    }

    /// Adds an abort that no statement of this client has caused.
    pub fn aborts(&mut self, client: NodeId, why: &'static str) {
        self.push(client, Line::Aborts(why));
    }

    pub fn rows(&self, names: NodeNames) -> Vec<MatrixRow> {
        let row = |((client, line), number): (&(NodeId, Line), u64)| MatrixRow {
            head: Head::new(number.to_string()),
            spots: names.clients().map(|it| (it == *client).then(|| line.spot(number))).collect(),
            marks: Vec::new(),
        };
        self.lines.iter().zip(self.dropped + 1..).map(row).collect()
    }

    fn push(&mut self, client: NodeId, line: Line) {
        if self.lines.len() == LINES_MAX {
            self.lines.remove(0);
            self.dropped += 1;
        }
        self.lines.push((client, line));
    }
}

impl Line {
    fn spot(&self, id: u64) -> Spot {
        let (timestamp, op, response) = match self {
            Line::Answered(timestamp, op, response) => (*timestamp, op, response),
            Line::Waits => return Spot::new(id, "commit: waits").tone(Tone::Trying),
            Line::Aborts(why) => {
                return Spot::new(id, "aborted")
                    .detail(format!("aborted: {why}"))
                    .tone(Tone::Violated);
            }
        };
        let asked = Transactions::print_op(op);
        let full = format!("{asked} → {}", answers::words(response));
        let (label, tone) = match response {
            Response::Failed(why) if *why == LATE_WRITE => {
                (asked + ": fails, too late", Tone::Violated)
            }
            Response::Failed(_) => (asked + ": fails", Tone::Violated),
            Response::Ok if *op == TransactionsOp::Commit => (asked + " ✓", Tone::Settled),
            Response::Ok if *op == TransactionsOp::Begin => {
                (format!("{asked} → TS {timestamp}"), Tone::Neutral)
            }
            Response::Ok | Response::Count(1) => (asked, Tone::Neutral),
            _ => (full.clone(), Tone::Neutral),
        };
        let writes = matches!(response, Response::Count(_));
        Spot::new(id, label).detail(full).tone(tone).strong(writes).generation(timestamp)
    }
}
