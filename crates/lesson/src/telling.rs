//! Reviews how a step with beats is told: one sentence, one movement, one emphasis.
//!
//! The author also gets advice if a text names a message type that is not drawn, if a node moves
//! between two beats, or if the nodes of a `tap` line are too close together for a finger.

use super::beat::Phase;
use super::direction::Direction;
use super::moment::Moment;
use super::problem::Problem;
use super::results::plain;
use super::screens::SCREENS;
use super::{FullLesson, Task, fit};
use interleave_draw::lights::Leaves;
use interleave_draw::scale::FINGER;
use interleave_draw::{Drawing, Element, Point, Shape};
use interleave_model::types::NodeId;
use interleave_scenario::thing::{Part, Thing, Things};

/// A movement is looked at this many times, besides its beginning.
const GLANCES: u64 = 6;

/// Returns advice on the beats of a step, and on the pages of its task.
pub(super) fn review(lesson: &FullLesson, place: usize) -> Result<Vec<Problem>, String> {
    let (step, direction) = (&lesson.steps[place], lesson.direction(place));
    if !direction.is_told() {
        return Ok(Vec::new());
    }
    let mut advice = Vec::new();
    let mut before: Option<Vec<Vec<Point>>> = None;
    for phase in direction.pages(step) {
        let mut moment = Moment::at(lesson, place, phase)?;
        let (line, mut found) = match phase {
            // The text before a problem knows nothing of its picture.
            Phase::Beat(_) if direction.proof.is_some() => continue,
            Phase::Beat(beat) => (direction.beats[beat].line, of_beat(lesson, place, beat)?),
            _ => (step.line, of_task(lesson, place)?),
        };
        let drawings = SCREENS.iter().map(|it| moment.stage(it.stage, it.presenting));
        let cards = Vec::from_iter(drawings.map(|drawing| cards(&drawing.elements)));
        let moved = before.iter().flatten().zip(&cards).position(|(old, new)| has_moved(old, new));
        found.extend(moved.map(|screen| format!("the nodes jump here {}", SCREENS[screen].name)));
        before = Some(cards);
        advice.extend(found.into_iter().map(|what| Problem::advice(line, what)));
    }
    Ok(advice)
}

fn of_beat(lesson: &FullLesson, place: usize, index: usize) -> Result<Vec<String>, String> {
    let (step, direction) = (&lesson.steps[place], lesson.direction(place));
    let (beat, span) = (&direction.beats[index], direction.span(step, index));
    let mut moment = Moment::at(lesson, place, Phase::Beat(index))?;
    let film = moment.film(span.clone(), GLANCES, SCREENS[0].stage)?;

    let mut found = undrawn_messages(&beat.html, &moment, &film);
    let mut advise = |is_due: bool, what: &str| found.extend(is_due.then(|| what.to_string()));
    advise(sentences(&plain(&beat.html)) > 1, "a beat is one sentence; give the next its own");
    advise(fit::overflows(&beat.html), "this beat is too long for a phone");
    advise(beat.marks.len() > 1, "a beat has one mark, which may name several things");
    if span.is_empty() {
        advise(
            !shifts_emphasis(&direction, index),
            "nothing changes with this beat; give it `play to`, or a mark on another thing",
        );
    } else {
        let is_still = film.iter().all(|picture| picture.elements == film[0].elements);
        advise(is_still, "time passes with this beat, but its picture stays the same");
    }
    Ok(found)
}

/// Returns true if a beat marks something, and not the same as the beat before it.
fn shifts_emphasis(direction: &Direction, index: usize) -> bool {
    let marked = |index: usize| {
        Vec::from_iter(direction.beats[index].marks.iter().map(|it| (&it.things, &it.text)))
    };
    !marked(index).is_empty() && (index == 0 || marked(index - 1) != marked(index))
}

fn of_task(lesson: &FullLesson, place: usize) -> Result<Vec<String>, String> {
    let (step, direction) = (&lesson.steps[place], lesson.direction(place));
    let mut found = fit::review(step, &direction, &lesson.language);
    for (marks, key) in [(&direction.marks, "task"), (&direction.proofs, "`why`")] {
        found.extend((marks.len() > 1).then(|| format!("give the {key} only one mark")));
    }
    if !direction.taps.is_empty() {
        found.extend(crowded_taps(&direction, &mut Moment::at(lesson, place, Phase::Open)?));
    }
    if let Task::Predict(prediction) = &step.task {
        let mut moment = Moment::at(lesson, place, Phase::Answered)?;
        let film = moment.film(step.rests_at()..step.ends_at(), GLANCES, SCREENS[0].stage)?;
        let texts = [&*prediction.question, &prediction.why].join(" ");
        found.extend(undrawn_messages(&texts, &moment, &film));
    }
    Ok(found)
}

/// Names the first node with a move that a finger cannot pick on a phone.
fn crowded_taps(direction: &Direction, moment: &mut Moment) -> Option<String> {
    let mut drawn = Vec::new();
    nodes(&moment.stage(SCREENS[0].stage, false).elements, Point::default(), &mut drawn);
    let things = Things::of(&moment.scenario);
    let is_out_of_reach = |word: &&String| {
        let Ok(Thing { node: Some(node), .. }) = things.read(word, "") else { return false };
        let is_apart = |at: Point| {
            drawn.iter().all(|(other, there)| *other == node || there.distance(at) >= FINGER - 0.5)
        };
        !drawn.iter().any(|(other, at)| *other == node && is_apart(*at))
    };
    let word = direction.taps.iter().map(|(word, _)| word).find(is_out_of_reach)?;
    Some(format!(
        "on a phone, `{word}` is not drawn, or too near another node for a tap; use `try`"
    ))
}

/// Collects the middles of the cards, dots and discs of nodes.
fn nodes(elements: &[Element], origin: Point, found: &mut Vec<(NodeId, Point)>) {
    for element in elements {
        let Shape::Group(at) = element.shape else { continue };
        let at = origin.moved(at.x, at.y);
        match element.node() {
            Some(node) => found.push((node, at)),
            None => nodes(&element.children, at, found),
        }
    }
}

/// Names the kinds of messages that a text speaks of, and that no picture shows.
fn undrawn_messages(html: &str, moment: &Moment, film: &[Drawing]) -> Vec<String> {
    let (text, things) = (plain(html), Things::of(&moment.scenario));
    let is_drawn = |kind: &str| {
        let Ok(thing) = things.read(kind, "") else { return true };
        // Only the stage of nodes writes the kinds on its messages.
        !matches!(thing.part, Part::Messages(_))
            || film.iter().any(|it| !Leaves::of(&it.elements, None).find(&thing).is_empty())
    };
    let kinds = moment.run.info().messages.iter().map(|kind| kind.id);
    let undrawn = kinds.filter(|kind| names(&text, kind) && !is_drawn(kind));
    undrawn.map(|kind| format!("the text names `{kind}`, but no such message is drawn")).collect()
}

/// Returns true if a text has the name of a kind of message. At the start of a sentence, a single
/// capital does not tell it from an ordinary word.
fn names(text: &str, kind: &str) -> bool {
    let capitals = kind.chars().filter(char::is_ascii_uppercase).count();
    text.match_indices(kind).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + kind.len()..]);
        let is_word = !before.ends_with(char::is_alphanumeric)
            && !after.strip_prefix('s').unwrap_or(after).starts_with(char::is_alphanumeric);
        let starts_sentence = before.trim().is_empty() || before.trim().ends_with(['.', '?', '!']);
        is_word && capitals > usize::from(starts_sentence)
    })
}

/// Counts the sentences of a text. The dot of an abbreviation or a number ends none.
fn sentences(text: &str) -> usize {
    let words = Vec::from_iter(text.split_whitespace());
    let ends = |pair: &&[&str]| {
        let is_abbreviation = pair[0].matches('.').count() > 1 || pair[0].chars().count() < 3;
        let is_name = pair[1].contains(|it: char| it.is_ascii_digit());
        pair[0].ends_with(['.', '?', '!'])
            && !is_abbreviation
            && (is_name || pair[1].starts_with(char::is_uppercase))
    };
    1 + words.windows(2).filter(ends).count()
}

/// The places of the cards of nodes.
fn cards(elements: &[Element]) -> Vec<Point> {
    let of = |element: &Element| match element.shape {
        Shape::Group(at) if element.class.starts_with("node ") => vec![at],
        _ => cards(&element.children),
    };
    elements.iter().flat_map(of).collect()
}

fn has_moved(old: &[Point], new: &[Point]) -> bool {
    old.iter().zip(new).any(|(old, new)| old.distance(*new) > 1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_abbreviations_end_no_sentence() {
        for (text, count) in [
            ("n1 picks ballot 1.1.", 1),
            ("It waits, e.g. 10 ms, for Dr. who.", 1),
            ("n1 leads. n2 follows.", 2),
            ("Who leads? The first one.", 2),
        ] {
            assert_eq!(sentences(text), count, "{text}");
        }
    }

    #[test]
    fn a_kind_of_message_is_named_only_as_a_whole_word() {
        assert!(names("It sends two Promises.", "Promise"));
        assert!(names("AppendEntries carries it.", "AppendEntries"));
        assert!(!names("Promise nothing.", "Promise"));
        assert!(!names("It sends a message.", "message"));
        assert!(!names("It sends Accepted.", "Accept"));
    }
}
