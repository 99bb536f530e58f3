//! The text that readers type, and its words.

use std::rc::Rc;

use unicode_properties::{GeneralCategoryGroup, UnicodeGeneralCategory};

use interleave_model::view::writing::is_wide;
use interleave_sim::command::TextField;

/// The most letters of a text, with spaces.
pub const LETTERS_MAX: usize = 400;

const USUAL: &str = "the cat sat on the dog the dog sat";

pub type Word = Rc<str>;

/// The input of the next job.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Text(Rc<Vec<char>>);

impl Default for Text {
    fn default() -> Text {
        Text(Rc::new(USUAL.chars().collect()))
    }
}

impl Text {
    /// Returns `None` for a text that is too long.
    pub fn new(text: &str) -> Option<Text> {
        let mut new = Text(Rc::default());
        new.insert(0, text).then_some(new)
    }

    /// Inserts letters after the first `after`, or at the end. Returns false if they do not fit.
    pub fn insert(&mut self, after: usize, letters: &str) -> bool {
        let letters = letters.replace(TextField::SPACE, " ");
        let fits = self.0.len() + letters.chars().count() <= LETTERS_MAX;
        if fits {
            let place = after.min(self.0.len());
            Rc::make_mut(&mut self.0).splice(place..place, letters.chars());
        }
        fits
    }

    /// Erases the letter at a place, from 1. Returns false if there is none.
    pub fn erase(&mut self, place: usize) -> bool {
        let exists = (1..=self.0.len()).contains(&place);
        if exists {
            Rc::make_mut(&mut self.0).remove(place - 1);
        }
        exists
    }

    /// The words in lower case. Spaces separate them, and punctuation around them does not count.
    pub fn words(&self) -> Vec<Word> {
        let text = self.0.iter().collect::<String>().to_lowercase();
        let words = text.split(is_space).map(|word| word.trim_matches(is_punctuation));
        words.filter(|word| !word.is_empty()).map(Word::from).collect()
    }

    pub fn field(&self) -> TextField {
        let letter = |letter: &char| match letter {
            ' ' => TextField::SPACE.into(),
            _ => letter.to_string().into(),
        };
        let room = LETTERS_MAX - self.0.len();
        TextField::new(self.0.iter().map(letter).collect(), room, "type", "erase")
    }
}

/// Returns true for the punctuation of any script, for the signs of ASCII, and for the invisible
/// marks of direction that accompany punctuation in Arabic and Hebrew.
fn is_punctuation(letter: char) -> bool {
    letter.is_ascii_punctuation()
        || letter.general_category_group() == GeneralCategoryGroup::Punctuation
        || matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}')
}

/// Chinese and Japanese punctuation includes the space after it, and Ethiopic has a sign for a space.
fn is_space(letter: char) -> bool {
    letter.is_whitespace() || letter == '፡' || (is_wide(letter) && is_punctuation(letter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn punctuation_of_any_script_is_no_part_of_a_word() {
        for (text, words) in [
            ("घर। घर॥ بيت، بيت؟\u{200f}", "घर घर بيت بيت"),
            ("「家」。家，家！ ・", "家 家 家"),
            ("տուն։ ቤት፡ቤት። အိမ်။ ‹Haus› ΟΔΟΣ\u{37e}", "տուն ቤት ቤት အိမ် haus οδος"),
            ("नमस्ते। क्। cafe\u{301}, ไม้ฯ بيتٌ،", "नमस्ते क् cafe\u{301} ไม้ฯ بيتٌ"),
            ("it’s well-known: 🙂", "it’s well-known 🙂"),
        ] {
            assert_eq!(Text::new(text).expect("it fits").words().join(" "), words);
        }
    }
}
