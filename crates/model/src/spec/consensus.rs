//! One decision: the first proposal is decided, and all clients get it as their answer.

use std::rc::Rc;

use super::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut};

/// The decision, if there is one. Values are short texts without spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Consensus {
    decided: Option<Rc<str>>,
}

/// Propose a value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Propose(pub Rc<str>);

impl Service for Consensus {
    const INFO: ServiceInfo = ServiceInfo {
        id: "consensus",
        title: "Consensus",
        promise: Consistency::Linearizable,
        ops: &[OpInfo {
            name: "propose",
            args: &["value"],
            doc: "Proposes a value. The answer is the value that was chosen.",
        }],
    };
    type Op = Propose;
    type Out = Rc<str>;

    fn apply(&mut self, op: &Propose) -> Rc<str> {
        self.decided.get_or_insert_with(|| op.0.clone()).clone()
    }

    fn parse(words: &[&str]) -> Result<Propose, OpError> {
        Self::INFO.find(words)?;
        Ok(Propose(words[1].into()))
    }

    fn print_op(op: &Propose) -> String {
        format!("propose {}", op.0)
    }

    fn print_out(out: &Rc<str>) -> String {
        out.to_string()
    }

    fn rows(&self) -> Vec<(String, String)> {
        let rows = self.decided.iter();
        rows.map(|value| ("decided".to_string(), value.to_string())).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> Propose {
        Propose(choose(10).to_string().into())
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        // A bare number would look like a ballot.
        let patterns = [("Propose v{value}", "propose v{value}")];
        super::fill(&patterns, key, value)
    }

    fn part(_op: &Propose) -> Option<&str> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_clients_get_the_first_proposal() {
        let mut decision = Consensus::default();
        for text in ["propose x", "propose y", "propose x"] {
            let words: Vec<&str> = text.split(' ').collect();
            let op = Consensus::parse(&words).expect(text);
            assert_eq!(Consensus::print_op(&op), text);
            assert_eq!(&*decision.apply(&op), "x");
        }
    }

    #[test]
    fn a_wrong_operation_says_which_word_is_wrong() {
        for (words, word) in
            [(&["put", "x"][..], 0), (&["propose"], 1), (&["propose", "x", "y"], 2)]
        {
            assert_eq!(Consensus::parse(words).unwrap_err().word, word);
        }
    }
}
