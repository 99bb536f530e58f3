//! Remarks on who has sent a row: an unknown sender, a second hand-in, or a link with another name.

use std::collections::BTreeMap;

use deunicode::deunicode;

use super::Row;

/// Something that tells one person from another.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Person {
    Id(String),
    Mail(String),
    /// An identity with neither of those.
    Identity(String),
    /// The name in a link whose sender is unknown.
    Signature(String),
}

/// The number of rows of each person.
#[derive(Default)]
pub struct Senders(BTreeMap<Person, usize>);

impl Senders {
    pub fn add(&mut self, row: &Row) {
        for person in persons(row) {
            *self.0.entry(person).or_default() += 1;
        }
    }

    /// Returns the remarks on a row that was added.
    pub fn remarks(&self, row: &Row) -> Vec<String> {
        let repeat = persons(row).into_iter().find_map(|person| {
            let count = *self.0.get(&person).filter(|count| **count > 1)?;
            let what = match person {
                Person::Id(_) => "id",
                Person::Mail(_) | Person::Identity(_) => "sender",
                Person::Signature(_) => "name",
            };
            Some(format!("the same {what} is in {count} rows"))
        });
        let names_some = self.0.keys().next().is_some_and(|it| !matches!(it, Person::Signature(_)));
        let is_unknown = row.identity.is_empty() && !row.is_doubted && row.link.is_some();
        let unknown = (is_unknown && (names_some || row.is_archived))
            .then(|| "the sender is unknown".to_string());
        let signature = is_other_name(&row.name, &row.identity)
            .then(|| format!("the link is signed with another name, “{}”", row.name.trim()));
        [unknown, signature, repeat].into_iter().flatten().collect()
    }
}

fn persons(row: &Row) -> Vec<Person> {
    let identity = row.identity.to_lowercase();
    let id = (!row.platform_id.is_empty()).then(|| Person::Id(row.platform_id.clone()));
    let mail = mail_in(&identity).map(|mail| Person::Mail(mail.to_string()));
    let known = Vec::from_iter(id.into_iter().chain(mail));
    match row.name.trim() {
        _ if !known.is_empty() => known,
        _ if !identity.is_empty() => vec![Person::Identity(identity)],
        "" => Vec::new(),
        name => vec![Person::Signature(name.to_lowercase())],
    }
}

fn mail_in(identity: &str) -> Option<&str> {
    identity.split([' ', ',', '<', '>']).find(|word| word.contains('@'))
}

/// Returns true if a signature and an identity have names, and the first is no form of the second.
fn is_other_name(signature: &str, identity: &str) -> bool {
    let (signature, identity) = (in_ascii(signature), in_ascii(identity));
    let mail = mail_in(&identity).unwrap_or_default();
    let local_part = mail.split('@').next().unwrap_or_default();
    let account = words(local_part);
    let (signed, without_mail) =
        (words(&signature), identity.replace(mail, "").replace("_late_", "_"));
    let name = words(&without_mail);

    let is_known = |word: &&str| {
        let is_initial = word.len() == 1;
        name.iter().chain(&account).any(|it| it == word || is_initial && it.starts_with(word))
    };
    letters_of_names(&signature) > 1
        // Two letters in an address are initials.
        && letters_of_names(&format!("{without_mail} {local_part}")) > 2
        && String::from_iter(name.iter().map(|word| &word[..1])) != signed.concat()
        && !signed.iter().all(is_known)
        && (mail.is_empty() || !signature.contains(mail))
        && ![&name, &account].iter().any(|words| is_made_of(&words.concat(), &signed))
        // Korean names are signed as one word, and mail programs put the family name last.
        && String::from_iter(name.iter().rev().copied()) != signed.concat()
}

/// An id or a nickname, such as `s1234567` or `coolcat99`, has no name to compare.
fn letters_of_names(text: &str) -> usize {
    let parts = text.split(|it: char| !it.is_alphanumeric());
    parts.filter(|it| it.chars().all(char::is_alphabetic)).map(str::len).sum()
}

/// A name in lower case and in ASCII, without apostrophes. `ü`, `ue` and `u` give the same.
fn in_ascii(name: &str) -> String {
    let name = deunicode(name).to_lowercase().replace('\'', "");
    name.replace("ae", "a").replace("oe", "o").replace("ue", "u")
}

/// Returns true for the likes of `ada`, `lovelaceada` and `alovelace`, given `ada` or `a`, and
/// `lovelace`.
fn is_made_of(letters: &str, signed: &[&str]) -> bool {
    if let [only] = signed {
        return letters.starts_with(only) || letters.ends_with(only);
    }
    let (whole, others): (Vec<&str>, Vec<&str>) =
        signed.iter().partition(|word| word.len() > 1 && letters.contains(**word));
    let rest = whole.iter().fold(letters.to_string(), |rest, word| rest.replacen(word, "", 1));
    let has_initials = rest.len() <= others.len()
        && rest.chars().all(|initial| others.iter().any(|word| word.starts_with(initial)));
    let is_abbreviated = others.iter().any(|word| word.len() == 1 && rest.starts_with(word));
    // With all signed words in it, the rest may be further names.
    !whole.is_empty() && (others.is_empty() || has_initials || is_abbreviated)
}

fn words(text: &str) -> Vec<&str> {
    text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_signature_may_have_any_usual_form_of_the_senders_name() {
        for identity in [
            "Ada Lovelace_101",
            "Lovelace_Ada_al7_101",
            "lovelaceada_LATE_101",
            "lovelaceada_101",
            "Lovelace, Ada, s1234567, countess@example.org",
            "Ada <countess@example.org>",
            "ada.lovelace@example.org",
            "al7",
            "",
        ] {
            for signature in ["Ada Lovelace", "ada", "LOVELACE, Ada", "", "1234567", "s7654321"] {
                assert!(!is_other_name(signature, identity), "{signature}: {identity}");
            }
        }
        for (signature, identity) in [
            ("A. Lovelace", "Ada Lovelace_101"),
            ("A. Lovelace", "lovelaceada_101"),
            ("Ada Lovelace", "alovelace@example.org"),
            ("Ada Lovelace", "coolcat99@example.org"),
            ("Ada Lovelace", "lovelaceaugustaada_101"),
            ("AL", "Ada Lovelace_101"),
            ("Li", "Li Na_15"),
            ("Kurt Goedel", "Kurt Gödel_7"),
            ("Kurt Gödel", "godelkurt_7"),
            ("Erdos Pal", "Pál Erdős_7"),
            ("Jan Lukasiewicz", "Jan Łukasiewicz_7"),
            ("jean dalembert", "Jean d’Alembert_7"),
            ("Andrei Markov", "Андрей Марков_7"),
            ("김민수", "민수 김, s1@example.org"),
            ("山田太郎", "太郎 山田, s1@example.org"),
        ] {
            assert!(!is_other_name(signature, identity), "{signature}: {identity}");
        }
    }

    #[test]
    fn a_shared_word_does_not_make_the_same_name() {
        for (signature, identity) in [
            ("Student One", "Student Two_15"),
            ("Student One", "twostudent_15"),
            ("Byron Lovelace", "Lovelace, Ada"),
            ("Ann", "Joanna Smith"),
            ("Li", "Ada Lovelace_101"),
            ("Alina", "Li Na_15"),
            ("박민수", "민수 김, s1@example.org"),
            ("B. Lovelace", "lovelaceada_101"),
            ("Ada Lovelace", "bob@example.org"),
            ("Example", "bob@example.org"),
        ] {
            assert!(is_other_name(signature, identity), "{signature}: {identity}");
        }
    }
}
