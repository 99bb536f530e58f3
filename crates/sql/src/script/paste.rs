//! Reads SQL as people paste it, with the names of the sessions in comments.

use super::Script;
use super::assignment::Assignment;
use super::clutter::{self, Cleaned};
use crate::dialect::Dialect;
use crate::limits::{MAX_TEXT, MAX_TOKENS};
use crate::syntax::lexer::{Token, tokens};
use crate::syntax::tree::Command;
use crate::syntax::{Position, Refusal, Statement};

pub struct Pasted {
    pub script: Script,
    /// What the reader should know about how the text was understood, in sentences.
    pub notes: Vec<String>,
}

impl Pasted {
    pub fn read(text: &str, dialect: Dialect) -> Result<Pasted, Refusal> {
        Pasted::read_as(text, dialect, None)
    }

    /// Returns the database whose client has printed the prompts of a text, if that is clear.
    pub fn dialect_of_prompts(text: &str) -> Option<Dialect> {
        text.lines().find_map(|line| match line.split_whitespace().next()? {
            "mysql>" => Some(Dialect::MySql),
            prompt => {
                (prompt.ends_with("=#") || prompt.ends_with("=>")).then_some(Dialect::Postgres)
            }
        })
    }

    /// Until the text names a session, its statements belong to `session`, or else to the set-up.
    pub fn read_as(
        text: &str,
        dialect: Dialect,
        session: Option<String>,
    ) -> Result<Pasted, Refusal> {
        let mut script = Script::new(dialect);
        if text.len() > MAX_TEXT {
            return Position::START
                .refuse(format!("the text has more than {} KB", MAX_TEXT / 1024));
        }
        let Cleaned { sql, sessions, answers } =
            clutter::clean(&text.replace("\r\n", "\n").replace('\r', "\n"));
        let mut tokens = tokens(&sql, script.dialect, Position::START)?;
        let is_console = session.is_some();
        let (mut setup_end, mut was_setup_named, mut tells_setup) = (0, false, false);
        let mut assignment = Assignment::take_comments(&mut tokens, sessions, session)?;

        let mut rest = &tokens[..];
        while let Some(first) = rest.first() {
            let (words, used) = next_statement(rest, script.dialect);
            let last_line = rest[used - 1].at.line;
            rest = &rest[used..];
            let session = assignment.session_of(first.at.line..=last_line);
            if words.is_empty() {
                continue;
            }
            let statement = Statement::of_tokens(words, script.dialect)?;
            // A session often creates the tables itself, before the first transaction.
            let is_plain = |it: &Statement| matches!(it.command, Command::Query(_));
            let is_setup =
                statement.is_definition() && script.lines.iter().all(|it| is_plain(&it.statement));
            if is_setup {
                was_setup_named |= assignment.has_session();
                assignment.mark_setup();
            }
            if is_setup && (assignment.has_session() || !script.lines.is_empty()) {
                script.setup.extend(script.lines.drain(..).map(|line| line.statement));
                tells_setup = true;
            }
            let session = session.filter(|_| !is_setup);
            if session.is_none() {
                setup_end = last_line;
                // An `UPDATE` suggests that a comment which we took for a remark was a heading.
                tells_setup |= was_setup_named && !is_setup && statement.new_rows() == 0;
            }
            script.push(session.as_deref(), statement)?;
        }
        let has_session = assignment.has_session();
        let mut notes = assignment.notes();
        if answers > 0 {
            let lines = if answers == 1 { "line" } else { "lines" };
            notes.push(format!("Skipped {answers} {lines} of the client's output."));
        }
        if tells_setup {
            let next =
                script.lines.first().map(|it| format!("; the next one runs in {}", it.session));
            let next = next.unwrap_or_default();
            notes.push(format!("The statements up to line {setup_end} are the set-up{next}."));
        }
        if let ([only], false) = (&script.sessions()[..], is_console) {
            let other = if &**only == "T2" { "T1" } else { "T2" };
            notes.push(format!(
                "There is only one session, {only}. A comment such as `-- {other}` names another."
            ));
        }
        if script.lines.is_empty() && !has_session {
            notes.push("All statements are the set-up, because no comment such as `-- T1` names a session.".into());
        }
        Ok(Pasted { script, notes })
    }
}

/// Returns the tokens of the first statement, and their number with its semicolon. That may be missing
/// if the next line begins another statement.
fn next_statement<'a>(tokens: &'a [Token<'a>], dialect: Dialect) -> (&'a [Token<'a>], usize) {
    for (place, token) in tokens.iter().enumerate().take(MAX_TOKENS + 1) {
        let before = &tokens[..place];
        if token.is_any("; \\G") {
            return (before, place + 1);
        }
        let begins_line = before.last().is_some_and(|last| last.at.line < token.at.line);
        if begins_line
            && clutter::is_verb(token.text)
            && Statement::of_tokens(before, dialect).is_ok()
        {
            return (before, place);
        }
    }
    (tokens, tokens.len())
}
