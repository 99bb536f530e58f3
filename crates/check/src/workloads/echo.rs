//! Echo: the answer is the text of the request.

use std::rc::Rc;

use super::{Anomaly, Call, Checker};

#[derive(Clone, Default)]
pub struct EchoChecker;

impl Checker for EchoChecker {
    type Op = Rc<str>;
    type Out = Rc<str>;

    fn answer(&mut self, call: &Call<'_, Rc<str>>, text: &Rc<str>) -> Result<(), Anomaly> {
        let Call { client, server, op, .. } = *call;
        if text == op {
            return Ok(());
        }
        Err(Anomaly::Wrong(format!("{client} sent “{op}”, but {server} answers “{text}”")))
    }
}
