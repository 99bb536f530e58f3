//! Reads HTML and the XML of office documents, as far as it takes to find links in them.
//!
//! Exports put HTML into cells and mails without saying so. Therefore every text is read this way,
//! and whatever is not clearly a tag stays text.

use mail_parser::decoders::html::add_html_token;

use super::text::{has_link, mend};

/// A piece of markup.
pub enum Token<'a> {
    /// Text, with its entities.
    Text(&'a str),
    /// The content of a comment.
    Comment(&'a str),
    /// A tag of any kind.
    Tag(Tag<'a>),
}

/// A tag that opens or closes an element.
pub struct Tag<'a> {
    /// The name in lower case, without its namespace.
    pub name: String,
    /// True for `</name>`.
    pub is_end: bool,
    namespace: &'a str,
    attributes: &'a str,
}

impl<'a> Tag<'a> {
    /// Returns the value of an attribute, with its entities.
    pub fn attribute(&self, name: &str) -> Option<&'a str> {
        let mut pieces = self.attributes.split('"');
        let mut pairs = std::iter::from_fn(|| pieces.next().zip(pieces.next()));
        pairs.find(|(key, _)| key.trim().strip_suffix('=') == Some(name)).map(|(_, value)| value)
    }

    /// Reads the tag at the start of a text, and returns what follows it.
    fn read(text: &'a str) -> Option<(Self, &'a str)> {
        let text = text.strip_prefix('<')?;
        let (inside, rest) = text.split_at(text.find(['<', '>'])?);
        let rest = rest.strip_prefix('>')?;
        let (is_end, inside) = inside.strip_prefix('/').map_or((false, inside), |it| (true, it));
        let end = inside.find(|it: char| it.is_whitespace() || it == '/').unwrap_or(inside.len());
        let (name, attributes) = inside.split_at(end);
        let (namespace, name) = name.split_once(':').unwrap_or(("", name));

        let mut letters = name.trim_start_matches(['!', '?']).chars();
        let is_name = letters.next()?.is_ascii_alphabetic()
            && letters.all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter));
        let tag = || Tag { name: name.to_ascii_lowercase(), is_end, namespace, attributes };
        is_name.then(|| (tag(), rest))
    }

    /// Returns the letters that Moodle has replaced by this picture, if they can be part of a link or
    /// end one. The link's checksum then shows whether they are right.
    fn emoticon(&self) -> Option<&'static str> {
        const EMOTICONS: [(&str, &str); 8] = [
            ("surprise", "8-o"),
            ("dead", "xx-P"),
            ("thoughtful", "V-."),
            ("shy", "8-."),
            ("cool", "B-)"),
            ("wideeyes", "8-)"),
            ("blackeye", "P-|"),
            ("angry", "8-["),
        ];
        // The alternative text is translated, so only the address tells which one it is.
        let address = self.attribute("src").filter(|_| self.name == "img")?;
        let (_, file) = address.rsplit_once("/s/").or_else(|| address.rsplit_once("=s%2F"))?;
        let name = file.split(['.', '?', '&']).next()?;
        EMOTICONS.iter().find(|(known, _)| *known == name).map(|(_, letters)| *letters)
    }

    /// Returns true if the tag separates the words on its sides.
    fn is_gap(&self) -> bool {
        const INLINE: [&str; 17] = [
            "a", "b", "big", "code", "em", "font", "i", "ins", "mark", "nobr", "r", "small",
            "span", "strong", "t", "u", "wbr",
        ];
        match self.namespace {
            "" => !INLINE.contains(&self.name.as_str()),
            "w" | "a" | "text" => ["p", "h", "br", "line-break", "tab", "s"].contains(&&*self.name),
            _ => true,
        }
    }
}

/// Splits a text into tokens, in linear time.
pub fn tokens(mut text: &str) -> impl Iterator<Item = Token<'_>> {
    std::iter::from_fn(move || {
        let first = text.chars().next()?.len_utf8();
        let (token, rest) = if let Some((comment, rest)) = between(text, "<!--", "-->") {
            (Token::Comment(comment), rest)
        } else if let Some((data, rest)) = between(text, "<![CDATA[", "]]>") {
            (Token::Text(data), rest)
        } else if let Some((tag, rest)) = Tag::read(text) {
            (Token::Tag(tag), rest)
        } else {
            let end = text[first..].find('<').map_or(text.len(), |at| first + at);
            (Token::Text(&text[..end]), &text[end..])
        };
        text = rest;
        Some(token)
    })
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<(&'a str, &'a str)> {
    text.strip_prefix(start).map(|rest| rest.split_once(end).unwrap_or((rest, "")))
}

/// The text of some tokens.
#[derive(Clone, Default)]
pub struct Content {
    /// What a reader sees.
    pub shown: String,
    /// The links in attributes and comments, one a paragraph.
    pub hidden: String,
    is_redirect: bool,
}

impl Content {
    /// Reads a whole text.
    pub fn of(text: &str) -> Self {
        let mut content = Content::default();
        tokens(text).for_each(|token| content.push(&token));
        content.finish()
    }

    pub fn push(&mut self, token: &Token<'_>) {
        match token {
            // As in a browser, a line break in the source adds nothing to that of a tag.
            Token::Text(text) if self.shown.ends_with('\n') => {
                unescape(text.trim_start(), &mut self.shown);
            }
            Token::Text(text) => unescape(text, &mut self.shown),
            Token::Comment(text) => self.push_link([*text]),
            Token::Tag(tag) if let Some(letters) = tag.emoticon() => self.shown.push_str(letters),
            Token::Tag(tag) => {
                let had_no_link = self.hidden.is_empty();
                // Word stores the fragment of an address apart, and without its `#`.
                let fragment = tag.attribute("w:anchor").map(|anchor| format!("#{anchor}"));
                self.push_link(tag.attributes.split(['"', '\'']).chain(fragment.as_deref()));
                // A page that redirects repeats its address for browsers that do not follow.
                self.is_redirect |= tag.name == "meta" && had_no_link && !self.hidden.is_empty();
                if tag.is_gap() && !self.shown.is_empty() {
                    self.shown.truncate(self.shown.trim_end().len());
                    self.shown.push('\n');
                }
            }
        }
    }

    /// Keeps the first of some values that has a link.
    fn push_link<'a>(&mut self, values: impl IntoIterator<Item = &'a str>) {
        for value in values.into_iter().filter(|value| value.contains("result")) {
            let mut text = String::new();
            unescape(value, &mut text);
            let text = mend(text);
            if has_link(&text) {
                if !std::mem::take(&mut self.is_redirect) || !self.hidden.contains(&text) {
                    self.hidden.extend([&text, " .\n\n"]);
                }
                return;
            }
        }
    }

    /// Mends the links, once all tokens are there.
    pub fn finish(self) -> Self {
        Content { shown: mend(self.shown), ..self }
    }

    pub fn has_link(&self) -> bool {
        !self.hidden.is_empty() || has_link(&self.shown)
    }

    pub fn is_empty(&self) -> bool {
        self.hidden.is_empty() && self.shown.trim().is_empty()
    }

    /// Returns the texts apart, so that neither repeats a link whose label is its address.
    pub fn into_texts(self) -> impl Iterator<Item = String> {
        [self.shown, self.hidden].into_iter().filter(|text| !text.trim().is_empty())
    }
}

/// Appends a text with its entities replaced. Unknown ones stay.
pub fn unescape(text: &str, out: &mut String) {
    let mut pieces = text.split('&');
    out.extend(pieces.next());
    for piece in pieces {
        match piece.split_once(';') {
            Some((name, rest)) => {
                add_html_token(out, format!("&{name};").as_bytes(), false);
                out.push_str(rest);
            }
            None => out.extend(["&", piece]),
        }
    }
}
