//! What a service promises its callers and its operators.

use super::super::rpc::{Deed, Node};
use super::info::Property;
use interleave_model::types::{NodeNames, Span, Time};
use interleave_sim::verdict::Verdicts;

/// Checks the latest event of a service.
pub fn check(node: &Node, patience: Time, names: NodeNames, verdicts: &mut Verdicts) {
    let (me, policy) = (node.me(), &node.service().policy);
    let (name, permits) = (|node| names.name(node), policy.bulkhead.unwrap_or(u32::MAX));
    for deed in node.deeds() {
        match *deed {
            Deed::Answered { lacking: lacking @ 1.. } => {
                verdicts.report(Property::AnswersComplete, &[me], || {
                    format!("{} answers without the result of {lacking} of its calls", name(me))
                })
            }
            Deed::Started { age } if age > patience => {
                verdicts.report(Property::NoExpiredWork, &[me], || {
                    let (age, patience) = (Span(age), Span(patience));
                    format!(
                        "{} starts work on a request after {age}, and its user waits {patience}",
                        name(me)
                    )
                });
            }
            Deed::Blocked { callee, open } if open < permits => {
                verdicts.report(Property::BulkheadsHold, &[me, callee], || {
                    let (me, callee) = (name(me), name(callee));
                    format!("{me} refuses a call to {callee}, although only {open} of {permits} are open")
                });
            }
            _ => {}
        }
    }

    for (callee, open) in node.open_calls().filter(|(_, open)| *open > permits) {
        verdicts.report(Property::BulkheadsHold, &[me, callee], || {
            format!("{} has {open} open calls to {}, and {permits} permits", name(me), name(callee))
        });
    }
}
