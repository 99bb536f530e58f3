//! Recognizes the columns and fields that say who a student is.

use std::collections::BTreeMap;

use super::limits::short;
use super::text::has_link;

/// The remark for a row or a record that may name its student in an unknown way.
pub const MISSING: &str =
    "there is no identity, as no column or field has a label such as Name or ID";

/// What a column holds. An identity lists its values in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Label {
    FirstName,
    LastName,
    /// A name, which in JSON may also be that of a file or an assignment.
    Name,
    /// The name, number or account of a person.
    Person,
    /// A number, which in JSON may be that of anything.
    Id,
    Mail,
    /// The hand-in itself, or something else that is known to say nothing about who.
    Other,
}

/// The labels in lower case, without anything but letters.
const LABELS: [(Label, &str); 7] = [
    (Label::FirstName, "firstname givenname forename vorname prénom prenom nombre voornaam"),
    (
        Label::LastName,
        "lastname surname familyname nachname familienname nomdefamille apellido apellidos \
         cognome sobrenome achternaam",
    ),
    (Label::Name, "name displayname sortablename nom nome naam"),
    (
        Label::Person,
        "fullname student studentname user username userid login loginid loginname account \
         participant learner author sender from who studentid studentnumber studentno sid \
         sisuserid sisloginid idnumber orgdefinedid netid vollständigername benutzer benutzername \
         anmeldename teilnehmer teilnehmerin studentin studierende kennung idnummer matrnr mtknr \
         nomcomplet étudiant identifiant nombrecompleto estudiante usuario matricola matricule \
         matrícula",
    ),
    (Label::Id, "id identifier uid"),
    (Label::Mail, "mail courriel adressedecourriel correo direccióndecorreo"),
    (
        Label::Other,
        "link links url result results resultlink text onlinetext body content message answer \
         answers response submission submissions handin comment status grade score date time \
         timestamp data items abgabe textabgabe texteingabeonline antwort ergebnis datum lien \
         réponse enlace respuesta",
    ),
];

impl Label {
    /// Returns what the header of a column, or the key of a field, stands for.
    pub fn of(label: &str) -> Option<Label> {
        /// A longer text is an answer, and not a label.
        const LABEL_MAX: usize = 60;

        if label.len() > LABEL_MAX || label.contains('@') {
            return None;
        }
        let word = bare(label);
        let is = |words: &str| words.split(' ').any(|known| known == word);
        let has = |parts: &[&str]| parts.iter().any(|part| word.contains(part));
        if let Some((label, _)) = LABELS.iter().find(|(_, words)| is(words)) {
            Some(*label)
        } else if word.contains(|letter: char| letter.is_ascii_digit()) {
            None
        } else if has(&["emailaddress", "mailadresse"]) || word.ends_with("email") {
            Some(Label::Mail)
        } else {
            // Forms have their questions as labels.
            let asks = ["yourname", "fullname", "ihrname", "deinname", "matrikel", "studentid"];
            has(&asks).then_some(Label::Person)
        }
    }
}

fn bare(label: &str) -> String {
    label.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "")
}

/// Returns the thing whose label most likely stands for a student's id on the platform.
pub fn id_among<'a, T>(labelled: impl IntoIterator<Item = (&'a str, T)>) -> Option<T> {
    /// The platform's own ids come first, and accounts last. A bare `ID` is the platform's beside the
    /// `SIS User ID` of Canvas, but counts the responses of a form that asks for a student number.
    const IDS: &str = "userid identifier kennung identifiant studentid studentnumber studentno sid \
        matrikelnummer matrnr mtknr matricola matricule matrícula id uid sisuserid idnumber idnummer \
        orgdefinedid netid sisloginid loginid login loginname username benutzername anmeldename usuario";

    let ranked = labelled.into_iter().filter_map(|(label, thing)| {
        let word = bare(label);
        Some((IDS.split(' ').position(|id| id == word)?, thing))
    });
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, thing)| thing)
}

/// Returns true if a key or a tag for who someone is has different values, as in a list of students.
pub fn names_several(text: &str) -> bool {
    const QUOTES: [char; 6] = [' ', '"', '\'', '“', '”', '\\'];

    let (pieces, mut first_values) = (text.split([':', '=', '>']), BTreeMap::new());
    for (before, after) in pieces.clone().zip(pieces.skip(1)) {
        let before = before.trim_end_matches(QUOTES);
        let start = before.trim_end_matches(|it: char| it.is_alphanumeric() || it == '_');
        let key = &before[start.len()..];
        // A closing tag repeats its key, any page has names in its head, and a reply quotes its senders.
        let is_other = start.ends_with('/') || start.ends_with("<meta ") || key == "From";
        if is_other || matches!(Label::of(key), None | Some(Label::Other | Label::Id)) {
            continue;
        }
        let value = after.trim_start_matches(QUOTES).split(['"', '<', '\n']).next().map(str::trim);
        if *first_values.entry(key).or_insert(value) != value {
            return true;
        }
    }
    false
}

/// Returns the identity in some values, such as `Ada Lovelace, s1234567, ada@example.org`.
pub fn join<'a>(values: impl IntoIterator<Item = (Label, &'a str)>) -> String {
    /// An export may have many columns of each kind.
    const VALUES_MAX: usize = 6;

    let mut kept: Vec<(Label, String)> = Vec::new();
    for (label, value) in values {
        if label == Label::Other || kept.len() == VALUES_MAX || has_link(value) {
            continue;
        }
        let value = Vec::from_iter(short(value).split_whitespace()).join(" ");
        // Moodle writes a dash for a missing value.
        if !matches!(&*value, "" | "-") && kept.iter().all(|(_, known)| *known != value) {
            kept.insert(kept.partition_point(|(known, _)| *known <= label), (label, value));
        }
    }

    let (mut identity, mut separator) = (String::new(), "");
    for (label, value) in kept {
        let is_name = matches!(label, Label::LastName | Label::Name);
        identity.extend([if separator == " " && !is_name { ", " } else { separator }, &value]);
        separator = if label == Label::FirstName { " " } else { ", " };
    }
    identity
}
