//! Every lesson, played with right answers: predictions have one, exercises can be done, and the
//! texts keep to the rules for texts.

use interleave::lesson::judge::Condition;
use interleave::lesson::{Answers, Lesson, Step, Task, library};
use interleave::scenario::narration::{Narrator, Progress};
use interleave::scenario::{Scenario, parse};
use interleave::sim::session::{Session, Watch};

use crate::language::{count_words, vague};

/// The maximum number of words in a step, and in a sentence.
const STEP_WORDS: usize = 60;
const SENTENCE_WORDS: usize = 20;

fn lessons() -> Vec<Lesson> {
    library::all().expect("every lesson can be read")
}

/// Runs `check` over every step and fails with all complaints at once.
fn each_step(check: impl Fn(&Step) -> Result<(), String>) {
    let mut wrong = Vec::new();
    for lesson in lessons() {
        for step in &lesson.steps {
            if let Err(error) = check(step) {
                wrong.push(format!("{}: {}: {error}", lesson.id, step.title));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn scenario(text: &str) -> Result<Scenario, String> {
    let parsed = parse(text);
    match parsed.diagnostics.first() {
        Some(diagnostic) => Err(diagnostic.to_string()),
        None => parsed.scenario.ok_or_else(|| "no scenario".to_string()),
    }
}

fn started(text: &str, at: u64) -> Result<Box<dyn Session>, String> {
    let mut session = scenario(text)?.start(Watch::ALL)?;
    session.run_to(at, u64::MAX);
    Ok(session)
}

#[test]
fn lessons_are_complete() {
    let lessons = lessons();
    for lesson in &lessons {
        let known = interleave::protocols::find(&lesson.about).is_some();
        assert!(known, "{}: `{}` is not a protocol", lesson.id, lesson.about);
        assert!((3..=15).contains(&lesson.minutes), "{}: {} minutes", lesson.id, lesson.minutes);
        assert!(lesson.question.ends_with('?') && lesson.search.len() >= 3, "{}", lesson.id);
        assert!((40..=160).contains(&lesson.description.len()), "{}: description", lesson.id);
        let asks = |step: &&Step| matches!(step.task, Task::Predict(_) | Task::Exercise(_));
        assert!(lesson.steps.iter().filter(asks).count() >= 2, "{}: asks too little", lesson.id);
    }
}

#[test]
fn every_scenario_reaches_the_moments_of_its_steps() {
    each_step(|step| {
        let scenario = scenario(&step.scenario)?;
        let last = step.play_to.unwrap_or(step.at);
        if last > scenario.until {
            return Err("it plays beyond the end of its scenario".to_string());
        }
        Ok(())
    });
}

#[test]
fn every_prediction_is_decided_by_the_run() {
    each_step(|step| {
        let Task::Predict(prediction) = &step.task else { return Ok(()) };
        if prediction.question.is_empty() || prediction.why.is_empty() {
            return Err("it needs a question and a why".to_string());
        }
        let session = started(&step.scenario, prediction.until)?;
        let right = prediction.right(&step.scenario, &*session)?;
        match &prediction.answers {
            Answers::Choices(_) if right.len() != 1 => {
                Err(format!("{} answers are right", right.len()))
            }
            Answers::Server(_)
                if right.is_empty() || right.len() == session.names().servers as usize =>
            {
                Err(format!("{} servers are right", right.len()))
            }
            _ => Ok(()),
        }
    });
}

#[test]
fn every_exercise_can_be_done_as_its_solution_says_and_is_not_done_before() {
    each_step(|step| {
        let Task::Exercise(exercise) = &step.task else { return Ok(()) };
        if exercise.goal.is_empty() || exercise.why.is_empty() || exercise.hints.is_empty() {
            return Err("it needs a goal, a hint and a why".to_string());
        }
        let condition = Condition::read(&step.scenario, &exercise.done_when)?;
        if condition.holds(&*started(&step.scenario, step.play_to.unwrap_or(step.at))?) {
            return Err("it is done before the reader does anything".to_string());
        }
        let text = format!("{}\n{}\n", step.scenario, exercise.solution.join("\n"));
        let solved = scenario(&text)?;
        let mut session = solved.start(Watch::ALL)?;
        while session.next_at().is_some_and(|at| at <= solved.until) && session.step() {
            if session.now() >= step.at && condition.holds(&*session) {
                return Ok(());
            }
        }
        Err("its solution does not lead to its goal".to_string())
    });
}

/// How long the run may play before the reader can go on, in milliseconds.
const LONGEST_WAIT_MS: f64 = 10_000.0;

#[test]
fn no_run_keeps_the_reader_waiting() {
    each_step(|step| {
        let end = match &step.task {
            Task::Predict(prediction) => Some(prediction.until),
            _ => step.play_to,
        };
        let Some(end) = end else { return Ok(()) };
        let mut session = started(&step.scenario, step.at)?;
        let mut narrator = Narrator::default();
        let mut waited = 0.0;
        while narrator.advance(&mut *session, &[], end, (50.0, u64::MAX), &|| false)
            != Progress::Ended
        {
            waited += 50.0;
        }
        if waited <= LONGEST_WAIT_MS { Ok(()) } else { Err(format!("{waited} ms")) }
    });
}

#[test]
fn suggestions_are_actions_of_the_scenario() {
    each_step(|step| {
        let suggestions = match &step.task {
            Task::Explore(suggestions) => suggestions,
            Task::Exercise(exercise) => &exercise.actions,
            Task::Read | Task::Predict(_) => return Ok(()),
        };
        for suggestion in suggestions {
            scenario(&format!("{}\nat 1s {}\n", step.scenario, suggestion.action))?;
        }
        Ok(())
    });
}

/// A text without its tags. Items of a list are sentences.
fn plain(html: &str) -> String {
    let html = html.replace("</li>", ". ").replace("</p>", " ").replace("&amp;", "&");
    let parts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    parts.collect()
}

/// Every text of a step: what it is, and the words.
fn texts(step: &Step) -> Vec<(&'static str, String)> {
    let mut texts = vec![("title", step.title.clone()), ("text", plain(&step.html))];
    match &step.task {
        Task::Read => {}
        Task::Predict(prediction) => {
            texts.push(("question", plain(&prediction.question)));
            texts.push(("why", plain(&prediction.why)));
            if let Answers::Choices(choices) = &prediction.answers {
                texts.extend(choices.iter().map(|choice| ("choice", choice.text.clone())));
            }
        }
        Task::Exercise(exercise) => {
            texts.push(("goal", plain(&exercise.goal)));
            texts.push(("why", plain(&exercise.why)));
            texts.extend(exercise.hints.iter().map(|hint| ("hint", plain(hint))));
        }
        Task::Explore(suggestions) => {
            texts.extend(suggestions.iter().map(|suggestion| ("try", suggestion.text.clone())));
        }
    }
    texts
}

#[test]
fn texts_are_short_and_plain() {
    each_step(|step| {
        for (what, text) in texts(step) {
            let words = count_words(&text);
            if words > STEP_WORDS {
                return Err(format!("{what}: {words} words, and {STEP_WORDS} are enough"));
            }
            let sentences = text.split(['.', '?', '!', ':']).map(count_words);
            if let Some(most) = sentences.max().filter(|most| *most > SENTENCE_WORDS) {
                return Err(format!("{what}: a sentence of {most} words"));
            }
            if let Some(word) = vague(&text) {
                return Err(format!("{what}: `{word}` hides who does what: {text}"));
            }
        }
        Ok(())
    });
}

/// A lesson marks a term in italics where it introduces it, and readers can ask what it means.
#[test]
fn marked_terms_are_in_the_glossary() {
    each_step(|step| {
        let texts = match &step.task {
            Task::Predict(prediction) => vec![&step.html, &prediction.question, &prediction.why],
            Task::Exercise(exercise) => vec![&step.html, &exercise.goal, &exercise.why],
            Task::Read | Task::Explore(_) => vec![&step.html],
        };
        let marked = texts.into_iter().flat_map(|text| text.split("<em>").skip(1));
        let mut unknown = marked.filter(|text| !text.starts_with("<dfn"));
        match unknown.next() {
            Some(text) => Err(format!("not in the glossary: {}", plain(text))),
            None => Ok(()),
        }
    });
}

/// `docs/lessons.md` lists common mistakes, each with a lesson or a scenario in which it fails.
#[test]
fn common_mistakes_fail_in_lessons_and_scenarios_that_exist() {
    let guide = include_str!("../../docs/lessons.md");
    let (_, mistakes) = guide.split_once("## Common mistakes").expect("the list");
    let rows = mistakes.lines().filter(|line| line.starts_with("| ") && !line.contains("|---"));
    let mut wrong = Vec::new();
    let mut count = 0;
    for row in rows.skip(1) {
        let place = row.trim_end_matches([' ', '|']).rsplit('|').next().unwrap_or_default();
        let ids: Vec<&str> = place.split('`').skip(1).step_by(2).collect();
        let is_known = |id: &&str| {
            let lesson = library::TEXTS.iter().any(|(known, _)| known == id);
            lesson || interleave::scenario::library::find(id).is_some()
        };
        if ids.is_empty() || !ids.iter().all(is_known) {
            wrong.push(row);
        }
        count += 1;
    }
    assert!(count >= 20 && wrong.is_empty(), "{count} mistakes, of which\n{}", wrong.join("\n"));
}
