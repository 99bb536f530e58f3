//! What one student has handed in, and when several files count as that.

use super::markup::Content;
use super::text::has_link;

/// What one student has handed in: a mail, a row, a record, a folder or a plain file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Delivery {
    /// Where it is: the path, followed by the place inside the file.
    pub file: String,
    /// Who has sent it according to the export; empty if the export does not say.
    pub identity: String,
    /// The sender's id on the platform; empty if the export has none.
    pub(crate) platform_id: String,
    /// True if it is in an archive, where a platform would have named its sender.
    pub(crate) is_archived: bool,
    /// Why the identity may be wrong or is missing, one clause each.
    pub(crate) doubts: Vec<String>,
    /// Its texts, with all encodings undone. A link may be in several, as in the two forms of a
    /// mail, and it may be shortened in one of them.
    pub texts: Vec<String>,
    /// Why parts of it cannot be read, one clause each.
    pub problems: Vec<String>,
    /// True for a list of students that could not be taken apart. Its equal links are no repeats.
    pub(crate) is_list: bool,
}

impl Delivery {
    /// A link that is in no file.
    #[doc(hidden)]
    pub fn of_link(link: String) -> Self {
        Delivery { texts: vec![link], ..Delivery::default() }
    }

    /// A file that cannot be read.
    #[doc(hidden)]
    pub fn unreadable(file: String, why: String) -> Self {
        Delivery { file, problems: vec![why], ..Delivery::default() }
    }

    pub(super) fn at(file: &str) -> Self {
        Delivery { file: file.to_string(), ..Delivery::default() }
    }

    pub(super) fn unread(file: &str, why: impl Into<String>) -> Self {
        Delivery { problems: vec![why.into()], ..Delivery::at(file) }
    }

    pub(super) fn of_text(file: &str, text: &str) -> Self {
        Delivery { texts: Content::of(text).into_texts().collect(), ..Delivery::at(file) }
    }

    /// Joins files that may also be from several students, so each without a link is named.
    pub(super) fn of_unknown(file: &str, mut parts: Vec<Delivery>) -> Self {
        let mut whole = Delivery::at(file);
        let has_link = parts.iter().any(Delivery::has_link);
        for part in &mut parts {
            if has_link && !part.has_link() && part.problems.is_empty() {
                part.problems.push("there is no result link in it".to_string());
            }
            if whole.identity.is_empty() {
                whole = whole.or_from_student(&part.identity, &part.platform_id);
                whole.doubts.append(&mut part.doubts);
            }
        }
        whole.extend(parts);
        whole
    }

    /// Sets the identity, unless there is one.
    pub(super) fn or_from(self, identity: &str) -> Self {
        self.or_from_student(identity, "")
    }

    /// The same with an id on a platform.
    pub(super) fn or_from_student(mut self, identity: &str, platform_id: &str) -> Self {
        if self.identity.is_empty() && !identity.is_empty() {
            self.doubts.clear();
            self.identity = identity.to_string();
            self.platform_id = platform_id.to_string();
        }
        self
    }

    /// The same for a known sender, who is named in a remark if the file itself names someone else.
    pub(super) fn sent_by(self, sender: &str, platform_id: &str) -> Self {
        let mut delivery = self.or_from_student(sender, platform_id);
        if !sender.is_empty() && delivery.identity != sender {
            delivery.doubts.push(format!("the file was handed in by {sender}"));
        }
        delivery
    }

    /// Says that the letters of its identity outside ASCII are a guess.
    pub(super) fn guessed_from(mut self, encoding: &str) -> Self {
        if !self.identity.is_ascii() {
            self.doubts.push(format!("the identity is not in UTF-8, and is read as {encoding}"));
        }
        self
    }

    /// Adds the files that belong to it. Their problems begin with their names.
    pub(super) fn extend(&mut self, parts: Vec<Delivery>) {
        for part in parts {
            let is_sender = part.identity.split(", ").any(|it| self.is_called(it));
            if part.has_link() && !part.identity.is_empty() && !is_sender {
                self.doubts.push(format!("a file in it names {}", part.identity));
            }
            let inside = part.file.strip_prefix(&self.file);
            let name = inside.unwrap_or(&part.file).trim_start_matches(['/', ',', '_', ' ']);
            let named = |why: String| if name.is_empty() { why } else { format!("{name}: {why}") };
            self.problems.extend(part.problems.into_iter().map(named));
            self.texts.extend(part.texts);
            self.is_list |= part.is_list;
        }
    }

    /// Returns true if a name, an id or a mail address is a part of its identity.
    fn is_called(&self, name: &str) -> bool {
        self.identity == name
            || self.identity.split([',', '_', '<', '>']).any(|it| it.trim() == name)
    }

    pub(super) fn has_link(&self) -> bool {
        self.texts.iter().any(|text| has_link(text))
    }
}

/// Deliveries that are read on demand.
pub type Deliveries<'a> = Box<dyn Iterator<Item = Delivery> + 'a>;

pub fn one<'a>(delivery: Delivery) -> Deliveries<'a> {
    Box::new(std::iter::once(delivery))
}

/// Whom the files of a folder, or the parts of an attachment, are from.
pub enum Senders<'a> {
    One(Vec<Delivery>),
    Several(Deliveries<'a>),
}

/// Reads only as many parts as it takes to see two senders: two identities, or two parts with links.
/// In a folder that `is_certain` to be one student's, it takes both.
pub fn senders(mut parts: Deliveries<'_>, is_certain: bool) -> Senders<'_> {
    let mut seen = Vec::new();
    let (mut links, mut first_identity, mut has_two_identities) = (0, None, false);
    while let Some(part) = parts.next() {
        links += usize::from(part.has_link());
        if !part.identity.is_empty() {
            let first = first_identity.get_or_insert_with(|| part.identity.clone());
            has_two_identities |= *first != part.identity;
        }
        seen.push(part);
        let signs = usize::from(links > 1) + usize::from(has_two_identities);
        if signs > usize::from(is_certain) {
            return Senders::Several(Box::new(seen.into_iter().chain(parts)));
        }
    }
    Senders::One(seen)
}
