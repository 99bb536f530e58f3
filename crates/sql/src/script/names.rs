//! Finds the names of sessions in the words of a comment, a prompt or a heading.

/// The words that precede the number or letter of a session.
const SESSION_WORDS: &str = "t s c tx txn trx tran trans transaction session sess connection conn con \
    client terminal term console thread window tab shell user process worker psql mysql 事务 会话";

/// The names that need no such word.
const NAMES: &str = "A B C D Alice Bob Carol Charlie Dave";

/// The longest name of a session.
const MAX_NAME: usize = 16;

/// Returns the session that a comment names at its start, and the words after the name.
pub fn session_in(comment: &str) -> Option<(String, &str)> {
    let (first, rest) = word(comment);
    let (second, after) = word(rest);
    let place =
        |words: &str, word: &str| words.split(' ').position(|it| it.eq_ignore_ascii_case(word));
    let ordinal = place("first second third fourth 1st 2nd 3rd 4th", first)
        .filter(|_| is_long_session_word(second));
    if let Some(place) =
        ordinal.or(place("one two three four", second).filter(|_| is_long_session_word(first)))
    {
        return Some((format!("T{}", place % 4 + 1), after));
    }
    let label = |word: &str, rest: &str| match word.as_bytes() {
        [b'A'..=b'D'] => Some(word.to_string()),
        // `user 42 pays` is more likely about a row.
        [_, _, ..] if continues(rest) => None,
        _ => word.parse::<u32>().ok().map(|number| format!("T{number}")),
    };
    let digits = first.bytes().rev().take_while(u8::is_ascii_digit).count();
    if let Some((stem, last)) = first.split_at_checked(first.len().checked_sub(digits.max(1))?)
        && is_session_word(stem.trim_end_matches('_'))
        && let Some(name) = label(last, rest)
    {
        return Some((name, rest));
    }
    if is_bare_name(first) && !continues(rest) {
        return Some((first.to_string(), rest));
    }

    let is_own_name =
        first.eq_ignore_ascii_case("session") && is_valid_name(second) && word(after).0.is_empty();
    let name = label(second, after).or(is_own_name.then(|| second.to_string()));
    Some((name.filter(|_| is_session_word(first))?, after))
}

/// The same for a place anywhere in it: `Finally, in the second terminal`.
pub fn place_in(comment: &str) -> Option<(String, &str)> {
    words(comment).find_map(|(first, rest)| {
        let rest = rest.trim_start().strip_prefix("the ").unwrap_or(rest);
        // `in t1` is more likely about a table.
        let is_plain = words(rest)
            .take(2)
            .any(|it| is_long_session_word(it.0.trim_end_matches(char::is_numeric)));
        let is_start = word(comment).1.len() <= rest.len() + " the ".len();
        session_in(rest).filter(|_| first.eq_ignore_ascii_case("in") && (is_plain || is_start))
    })
}

/// The same for a step or a move: `Step 3: Session 1`, `switch to T1`.
pub fn move_in(comment: &str) -> Option<(String, &str)> {
    let (first, rest) = word(comment);
    let (number, rest) =
        if first.eq_ignore_ascii_case("step") { word(rest) } else { (first, rest) };
    if number.parse::<u32>().is_ok() && rest.starts_with(['.', ':', ')']) {
        return session_in(rest).or(place_in(rest));
    }
    words(comment).find_map(|(first, rest)| {
        let is_move = is_among("back switch return", first);
        let rest = rest.trim_start().strip_prefix("to ").filter(|_| is_move)?;
        session_in(rest.strip_prefix("the ").unwrap_or(rest))
    })
}

/// Returns true if a comment only leads to its session, unlike `waits for the commit in T1`.
pub fn is_direct(comment: &str, rest: &str) -> bool {
    const LEADING: &str =
        "now then and next finally meanwhile step go back switch return to in the";
    let mut before = words(&comment[..comment.len() - rest.len()]).map(|it| it.0);
    before.by_ref().find(|word| !is_among(LEADING, word) && word.parse::<u32>().is_err());
    let names_one = session_in(rest).is_none() || nickname_in(rest).is_some();
    // The name itself has up to two words.
    before.count() <= 1 && !continues(rest) && names_one
}

/// Returns the person in the brackets after a session's name: `T1 (Alice)`.
pub fn nickname_in(rest: &str) -> Option<&str> {
    let (name, _) = rest.trim_start().strip_prefix('(')?.split_once(')')?;
    is_bare_name(name).then_some(name)
}

/// Returns true if another session follows a heading's name, at once or after a gap.
pub fn has_other_column(name: &str, rest: &str) -> bool {
    let line = rest.lines().next().unwrap_or_default();
    let mut columns = line.split(['\t', '|']).flat_map(|it| it.split("  ")).skip(1);
    let is_other =
        |text: &str| session_in(text).is_some_and(|it| it.0 != name) && nickname_in(text).is_none();
    let is_heading = |text: &str| session_in(text).is_some_and(|it| !continues(it.1));
    rest.starts_with(['\t', ' ']) && is_other(rest)
        || columns.any(|it| is_other(it) && is_heading(it))
}

/// Returns true if a comment speaks of a place or a move: `in the other tab`, `switch back`.
pub fn is_vague(comment: &str) -> bool {
    const PLACES: &str = "session sessions connection connections terminal terminals window \
        windows tab tabs shell console switch both meanwhile somebody someone";
    words(comment).any(|(first, rest)| {
        let next = word(rest).0;
        is_among(PLACES, first)
            || is_among("another other concurrent", first) && is_long_session_word(next)
            || is_among("first second other", first) && next == "one"
            || first.eq_ignore_ascii_case("back") && is_among("to in", next)
    })
}

/// Returns the sessions that are named anywhere in a comment: `blocked by T1`, `Alice commits`.
pub fn mentioned_in(comment: &str) -> Vec<String> {
    let starts = std::iter::once(comment).chain(words(comment).map(|it| it.1));
    let names = words(comment).map(|it| it.0).filter(|it| it.len() > 1 && is_bare_name(it));
    starts.filter_map(session_in).map(|it| it.0).chain(names.map(String::from)).collect()
}

/// Returns the sessions that a description follows: `T1: reads, T2 = the writer`.
pub fn described_in(comment: &str) -> Vec<String> {
    let is_description = |rest: &str| {
        rest.trim_start().starts_with([':', '=', '(', '-', '–', '—']) && has_words(rest)
    };
    let sessions = words(comment).filter_map(|it| session_in(it.1));
    sessions.filter(|it| is_description(it.1)).map(|it| it.0).collect()
}

pub fn has_words(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

/// Returns true for a comment such as `Alice` or `user 1`, which may as well describe a row.
pub fn may_name_a_row(comment: &str) -> bool {
    let first = word(comment).0;
    is_bare_name(first) || is_among("user client", first)
}

/// Returns true for a comment such as `-- Maria` or `-- Maria, waits`.
pub fn is_like_a_name(comment: &str) -> bool {
    let (first, rest) = word(comment);
    first.starts_with(char::is_uppercase) && !continues(rest)
}

pub fn is_bare_name(name: &str) -> bool {
    NAMES.split(' ').any(|known| known == name)
}

fn is_session_word(word: &str) -> bool {
    is_among(SESSION_WORDS, word)
}

pub fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

fn is_long_session_word(word: &str) -> bool {
    word.len() > 1 && is_session_word(word)
}

/// Each word with the text after it.
pub fn words(text: &str) -> impl Iterator<Item = (&str, &str)> {
    std::iter::successors(Some(word(text)), |(_, rest)| Some(word(rest)))
        .take_while(|it| !it.0.is_empty())
}

/// Returns the session of a line such as `== Session 1 ==`.
pub fn heading(line: &str) -> Option<String> {
    let title = line.trim_matches(['=', '*', '[', ']', ' ']);
    let is_marked = title != line || title.starts_with(char::is_uppercase) && title.contains(' ');
    let (name, _) = session_in(title).filter(|(_, rest)| rest.is_empty() && is_marked)?;
    let mut stems = words(title).map(|it| it.0.trim_end_matches(char::is_numeric));
    let is_plain = title.chars().all(|it| it.is_alphanumeric() || it == ' ');
    (is_plain && stems.any(is_long_session_word)).then_some(name)
}

/// Returns true if these words make a sentence of the name before them: `T2 is unblocked`.
pub fn continues(rest: &str) -> bool {
    rest.trim_start().starts_with(|next: char| next.is_alphanumeric() || next == '\'')
}

pub fn is_valid_name(name: &str) -> bool {
    name.starts_with(char::is_alphabetic)
        && word(name).0 == name
        && name.chars().count() <= MAX_NAME
        && !name.eq_ignore_ascii_case("setup")
}

/// The shortest comment that names a session.
pub fn comment_for(name: &str) -> String {
    if session_in(name).is_some_and(|it| it.0 == name) {
        name.into()
    } else {
        format!("session {name}")
    }
}

/// Splits a text after its first word.
pub fn word(text: &str) -> (&str, &str) {
    let is_other = |letter: char| !letter.is_alphanumeric() && letter != '_';
    let text = text.trim_start_matches(is_other);
    text.split_at(text.find(is_other).unwrap_or(text.len()))
}
