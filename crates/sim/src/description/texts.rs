//! The texts that a user has put into a run: keys, values, topics and the like.

use super::action::Action;
use super::info::{ArgKind, Info};
use super::setup::Setup;
use super::statement;
use interleave_model::view::Cast;

/// Tells a cast all texts of a setup. The words after one of `node_lists` are nodes, and no texts.
pub(crate) fn keep_in(cast: &mut Cast, setup: &Setup, info: &Info, node_lists: &[&str]) {
    if setup.program().is_some() {
        // An error quotes a destination that the program lacks, but that is the id of a named node.
        return (1..=setup.params.servers).for_each(|node| cast.keep(&format!("`n{node}`")));
    }
    let is_text = |word: &&String| !node_lists.contains(&word.as_str());
    for (_, words) in &setup.given {
        if words
            .first()
            .is_some_and(|it| ![Setup::NAME, Setup::CODE, Setup::INVARIANTS].contains(&&**it))
        {
            words.iter().take_while(is_text).for_each(|word| cast.keep(word));
        }
    }

    let mut written = "";
    for scheduled in &setup.script {
        match &scheduled.action {
            Action::Request { op, .. } => {
                op.iter().for_each(|word| cast.keep(word));
                if let [verb, _, .., value] = &op[..] {
                    // An id can begin in one request and end in the next.
                    if verb == "append" {
                        cast.keep(&[written, value].concat());
                    }
                    written = value;
                }
            }
            Action::Command { words, .. } => {
                if let Some(line) = statement::in_words(words) {
                    cast.keep(line);
                }
                let name = words.first().filter(is_text);
                let known = info.commands.iter().find(|it| name.is_some_and(|name| name == it.id));
                for (arg, word) in
                    known.map_or(&[][..], |it| it.args).iter().zip(words.iter().skip(1))
                {
                    if arg.kind == ArgKind::Word {
                        cast.keep(word);
                    }
                }
            }
            _ => {}
        }
    }
}
