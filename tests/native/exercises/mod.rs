//! The edits of *Set up*, without the page. `tests/regressions` has the published exercises as texts,
//! and the browser tests enter them as a student would.

mod diagrams;
mod forms;

use interleave::scenario::{FullScenario, parse_full};
use interleave::sim::session::{Session, Watch};
use interleave::types::NodeId;
use interleave_exercise::{Edit, Key, starter};

struct Exercise(FullScenario);

impl Exercise {
    fn new(protocol: &str) -> Exercise {
        Exercise::of(&starter(protocol).expect(protocol))
    }

    fn of(text: &str) -> Exercise {
        Exercise(parse_full(text).expect(text))
    }

    fn edit(&mut self, edit: Edit) -> &mut Exercise {
        self.0 =
            edit.apply(&self.0).unwrap_or_else(|why| panic!("{edit:?}: {why}\n{}", self.text()));
        self
    }

    fn set(&mut self, key: Key, value: &str) -> &mut Exercise {
        self.edit(fill(key, value))
    }

    /// Fills a column of the form from the top, one field at a time.
    fn column(&mut self, word: &'static str, values: &[&str]) -> &mut Exercise {
        for (number, value) in (1..).zip(values) {
            self.set(given(number, word), value);
        }
        self
    }

    fn assert_refuses(&self, key: Key, value: &str, reason: &str) {
        let why = fill(key, value).apply(&self.0).err().expect(value);
        assert!(why.contains(reason), "{value}: {why}");
    }

    fn run(&self) -> Box<dyn Session> {
        let mut session = self.0.start(Watch::ALL).unwrap();
        session.run_to(self.0.until, u64::MAX);
        session
    }

    fn answer(&self, question: &str) -> String {
        answer(&*self.run(), question)
    }

    fn ask(&mut self, questions: &[&str]) -> &mut Exercise {
        for question in questions {
            self.edit(Edit::Ask(question.to_string()));
        }
        self
    }

    fn questions(&self) -> Vec<String> {
        self.0.asked.iter().flatten().map(|words| words.join(" ")).collect()
    }

    fn text(&self) -> String {
        self.0.document.to_string()
    }
}

fn answer(run: &dyn Session, question: &str) -> String {
    let solution = run.answer(&Vec::from_iter(question.split(' '))).expect(question);
    run.cast().retell(&solution.value.show(run.names()))
}

fn fill(key: Key, value: &str) -> Edit {
    Edit::Fill(vec![(key, value.to_string())])
}

fn given(number: u32, word: &'static str) -> Key {
    Key::Given(NodeId(number - 1), word)
}
