//! Names the cause of an error that the interpreter only reports as `expecting ';'` or `not a function`.
//!
//! All this reads the code after it has failed, and changes only the words and the place of a fault.

mod tokens;
mod brackets;
mod characters;
mod typescript;
mod calls;

use super::turn::Fault;
use tokens::{Kind, Source};

/// A mistake that the interpreter may notice only later.
struct Slip {
    /// The first line in which the interpreter could notice it.
    from_line: u32,
    /// The offset to point at.
    at: usize,
    message: String,
}

impl Fault {
    /// Returns the fault with its cause, as far as the code shows one.
    pub fn explained(self, code: &str) -> Fault {
        let Some(line) = self.line else { return self };
        let source = Source::read(code, line);
        let message = calls::with_callee(&source, line, &self)
            .or_else(|| typescript::as_value(&source, line, &self.message));
        Fault { message: message.unwrap_or(self.message), ..self }
    }

    /// The same for code that cannot be compiled.
    pub(crate) fn explained_syntax(self, code: &str) -> Fault {
        let Some(line) = self.line.filter(|_| self.message.starts_with("SyntaxError")) else {
            return self;
        };
        let source = Source::read(code, line);
        let slip = module(&source, line)
            .or_else(|| typescript::syntax(&source, line))
            .or_else(|| characters::slip(&source))
            .or_else(|| brackets::slip(&source))
            .or_else(|| early_end(&source, line, &self.message));
        let Some(Slip { at, message, .. }) = slip.filter(|slip| slip.from_line <= line) else {
            return self;
        };
        let (line, column) = source.place(at);
        Fault { message: format!("SyntaxError: {message}"), line: Some(line), column: Some(column) }
    }
}

/// Finds `import` or `export` at the beginning of a statement that reaches that line.
fn module(source: &Source, line: u32) -> Option<Slip> {
    let is_statement = |place: &usize| {
        ["import", "export"].contains(&source.text(*place))
            && !["(", ":"].contains(&source.text(place + 1))
            && source.before(*place) != "."
            && source.tokens[*place].line <= line
    };
    let token = &source.tokens[(0..source.tokens.len()).find(is_statement)?];
    let message = format!("there are no modules, so there is no `{}`", token.text);
    Some(Slip { from_line: token.line, at: token.at, message })
}

fn early_end(source: &Source, line: u32, message: &str) -> Option<Slip> {
    let last = source.tokens.last().filter(|it| it.line < line || message.ends_with("''"))?;
    let after = if last.kind == Kind::Text { "a text" } else { &format!("`{}`", last.text) };
    let message = format!("the code ends after {after}, in the middle of a statement");
    Some(Slip { from_line: last.line, at: last.at, message })
}

#[cfg(test)]
mod tests {
    use super::*;

    const CODE: &str = "const größe = `a${{ b: '}' }.b}\n` / /[/]é/.test(\"\\\"\"); /* ‘ */
        s?.push(async (a, b) => { f[0](a)!.x<T>(); }, function g(c: d) {
      }) // …";

    #[test]
    fn any_remains_of_code_get_an_explanation_within_that_code() {
        for (at, letter) in CODE.char_indices() {
            let (head, tail) = (&CODE[..at], &CODE[at + letter.len_utf8()..]);
            for code in [head, tail, &[head, tail].concat()] {
                for line in 1..=code.split('\n').count() as u32 {
                    let (line, column) = (Some(line), Some(at as u32 % 80));
                    let fault = |message: &str| Fault { message: message.into(), line, column };
                    let explained = fault("SyntaxError: x").explained_syntax(code);
                    assert!(explained.line.unwrap() as usize <= code.split('\n').count(), "{code}");
                    let explained = fault("TypeError: not a function").explained(code);
                    assert!(explained.message.ends_with("not a function"), "{code}");
                }
            }
        }
    }
}
