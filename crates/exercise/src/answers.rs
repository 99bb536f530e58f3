//! The answers to the `ask` lines of a text, in words.

use interleave_scenario::{FullScenario, fact};
use interleave_sim::QuestionInfo;
use interleave_sim::session::Session;

/// A question with its answer at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The words of its line after `ask`.
    pub words: Vec<String>,
    pub question: String,
    /// The answer with its reason, or why there is none.
    pub text: String,
}

/// Answers each question of a scenario at the present moment of its run.
pub fn all(scenario: &FullScenario, session: &dyn Session) -> Vec<Answer> {
    let (known, cast) = ((scenario.entry.questions)(), session.cast());
    let blame = scenario.entry.kind.given.blame(&scenario.setup);
    let answer = |words: &Vec<String>| {
        let asked = Vec::from_iter(words.iter().map(String::as_str));
        let question = title(known.iter().find(|it| it.id == asked[0])?, &asked[1..]);
        let mut text = match fact::answer(session, &asked) {
            Ok(solution) => cast.retell(&solution.explanation),
            Err(why) => format!("There is no answer: {}.", cast.retell(&why)),
        };
        // That question has it as its answer.
        if let Some(blame) = blame.as_ref().filter(|_| asked[0] != "possible") {
            text += &format!(" But {}.", cast.retell(blame));
        }
        Some(Answer { words: words.clone(), question: cast.retell(&question), text })
    };
    scenario.asked.iter().flatten().filter_map(answer).collect()
}

/// Puts arguments into the title of a question. Missing ones become `…`.
pub fn title(question: &QuestionInfo, args: &[&str]) -> String {
    let mut title = question.title.to_string();
    for place in 0..question.args.len() {
        let end = if place + 1 == question.args.len() { args.len() } else { place + 1 };
        let words = args.get(place..end).filter(|words| !words.is_empty()).unwrap_or(&["…"]);
        title = title.replace(&format!("{{{place}}}"), &words.join(", "));
    }
    title
}
