//! Echo: the answer is the text of the request.

use std::rc::Rc;

use super::{Anomaly, Call, Checker};
use crate::service::workloads::Echo;

#[derive(Clone, Default)]
pub struct EchoChecker;

impl Checker<Echo> for EchoChecker {
    fn answer(&mut self, call: &Call<'_, Echo>, text: &Rc<str>) -> Result<(), Anomaly> {
        let Call { client, server, op, .. } = *call;
        if text == op {
            return Ok(());
        }
        Err(Anomaly::Wrong(format!("{client} sent “{op}”, but {server} answers “{text}”")))
    }
}
