//! Names of nodes: `given c1 name Alice` gives one, and `at 1s Alice get x` uses it. And names of
//! groups: `group east n1 n2`.

use super::cursor::{Cursor, Read, find_role, looks_like_node};
use super::lex::{Lexed, Token};
use super::spelling::VERBS;
use crate::limits::MAX_NAME;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::writing::caseless;
use interleave_sim::info::Info;
use interleave_sim::session::Setup;

/// Reads `name` and the words after it, which is all that a client can be given.
/// `given` has the earlier `given` lines.
pub fn read_name<'a>(
    cursor: &mut Cursor<'_>,
    node: NodeId,
    ids: NodeNames,
    mut given: impl Iterator<Item = (NodeId, &'a [String])>,
) -> Read<Vec<String>> {
    cursor.keyword(Setup::NAME).map_err(|mut fault| {
        fault.message = "only servers can be given a state, and a client only a name".to_string();
        fault
    })?;
    let first = cursor.word("a name, such as `Alice`")?;
    let mut words = vec![Setup::NAME.to_string(), first.text.to_string()];
    words.extend(cursor.take_rest().iter().map(|token| token.text.to_string()));

    let name = words[1..].join(" ");
    let is_plain = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '.');
    let (fault, expected) = if name.chars().count() > MAX_NAME {
        ("the name is too long", format!("at most {MAX_NAME} letters"))
    } else if words.iter().any(|word| word.is_empty() || !word.chars().all(is_plain)) {
        ("the name has other characters than letters, digits, `-` and `.`", "`Alice`".to_string())
    } else if ids.find(&caseless(&name)).is_some()
        || given.any(|(other, it)| other != node && it == words)
    {
        ("the name belongs to another node", "a name of its own".to_string())
    } else {
        return Ok(words);
    };
    Err(cursor.at(first, fault).expected(expected))
}

/// Reads the name of a group and its members.
pub fn read_group(
    cursor: &mut Cursor<'_>,
    ids: NodeNames,
    info: &Info,
) -> Read<(String, Vec<NodeId>)> {
    let name = read_target_name(cursor, info, "a name of its own, such as `east`")?;
    let mut members = vec![cursor.node(ids)?];
    while cursor.peek().is_some() {
        members.push(cursor.node(ids)?);
    }
    Ok((name.text.to_string(), members))
}

/// Reads the name that a line gives to a group or a region.
pub fn read_target_name<'a>(
    cursor: &mut Cursor<'a>,
    info: &Info,
    expected: &str,
) -> Read<&'a Token<'a>> {
    let token = cursor.word(expected)?;
    let name = &*token.text.to_ascii_lowercase();
    let is_plain = name.starts_with(char::is_alphabetic)
        && name.chars().all(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_'));
    if !is_plain || name.chars().count() > MAX_NAME {
        let message = format_args!(
            "a name begins with a letter, and has at most {MAX_NAME} letters and digits"
        );
        return Err(cursor.at(token, message).expected(expected));
    }
    let is_word = VERBS.contains(&name) || ["all", "count", "reached", "off"].contains(&name);
    // A name with `-` goes before the role that has `_` there.
    let is_role = !name.contains('-') && find_role(info, name).is_some();
    if is_word || is_role || looks_like_node(name) {
        return Err(cursor.at(token, "this word already has a meaning").expected(expected));
    }
    Ok(token)
}

/// Returns the line with a node's id in place of its name, if a name of one word stands at `column`.
/// `given` has the `given` lines so far, and `job` returns the protocol's name for a node.
pub fn with_id<'l, 'g>(
    lexed: &Lexed<'l>,
    column: u32,
    ids: NodeNames,
    given: impl Iterator<Item = (NodeId, &'g [String])>,
    job: impl Fn(NodeId) -> Option<String>,
) -> Option<Lexed<'l>> {
    const LINES_WITHOUT_NODES: [&str; 9] =
        ["interleave", "title", "seed", "until", "poster", "say", "stage", "clients", "between"];
    let place = lexed.tokens.iter().position(|token| token.column == column && !token.quoted)?;
    let text = &lexed.tokens[place].text;
    // A field follows its node after a dot, and the number of a message after a `#`.
    let (word, field) = text.split_at(text.find(['.', '#']).unwrap_or(text.len()));
    let is_region = place == 1 && lexed.tokens[0].text == Setup::REGION;
    if is_region
        || ids.find(word).is_some()
        || LINES_WITHOUT_NODES.contains(&&*lexed.tokens[0].text)
    {
        return None;
    }

    let own = given.filter_map(|(node, words)| match words {
        [first, name] if first == Setup::NAME => Some((node, name.clone())),
        _ => None,
    });
    let mut named = own.chain(ids.all().filter_map(|node| Some((node, job(node)?))));
    let (node, _) = named.find(|(_, name)| caseless(name) == caseless(word))?;

    let mut respelled = lexed.clone();
    respelled.tokens[place].text = format!("{}{field}", ids.name(node)).into();
    Some(respelled)
}

#[cfg(test)]
mod tests {
    use crate::parse;
    use interleave_model::types::NodeId;
    use interleave_sim::session::Watch;

    const HEAD: &str =
        "interleave 1\nraft nodes=3 clients=2\ngiven c1 name Zoë\ngiven n2 name Rome\n";

    fn error(line: &str) -> (u32, String) {
        let faults = parse(&format!("{HEAD}{line}\n")).diagnostics;
        (faults[0].column, faults[0].message.clone())
    }

    #[test]
    fn a_name_stands_for_its_node_and_never_for_a_value() {
        let read = |lines: &str| parse(&format!("{HEAD}{lines}")).scenario.expect(lines);
        let named = read(
            "at 1s Zoë put city Rome\nat 2s cut rome > Zoë\nexpect at 3s Rome.current_term = 1\n",
        );
        let plain =
            read("at 1s c1 put city Rome\nat 2s cut n2 > c1\nexpect at 3s n2.current_term = 1\n");
        assert_eq!(named.setup.script, plain.setup.script);
        assert_eq!(named.expects.len(), 1);

        let cast = named.start(Watch::RAW).expect("it starts").cast();
        assert_eq!([0, 1, 3].map(|node| cast.name(NodeId(node))), ["n1", "Rome", "Zoë"]);
    }

    #[test]
    fn names_do_not_change_a_run() {
        let digest = |head: &str| {
            let scenario =
                parse(&format!("{head}at 1s c1 put x 1\nuntil 2s\n")).scenario.expect(head);
            let mut session = scenario.start(Watch::RAW).expect("it starts");
            session.run_to(scenario.until, u64::MAX);
            session.digest()
        };
        assert_eq!(digest(HEAD), digest("interleave 1\nraft nodes=3 clients=2\n"));
    }

    #[test]
    fn a_bad_name_is_refused_at_its_column() {
        for (name, cause) in [
            ("Rome", "belongs to another node"),
            ("N1", "belongs to another node"),
            ("Wolfeschlegelsteinhausen", "too long"),
            ("<b>", "other characters"),
        ] {
            let (column, message) = error(&format!("given c2 name {name}"));
            assert!(column == 15 && message.contains(cause), "{name}: {column} {message}");
        }
        assert!(error("at 1s crash Paris").1.contains("no node or role"));
    }
}
