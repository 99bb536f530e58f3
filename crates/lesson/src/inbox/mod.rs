//! Opens the files that platforms and mail programs write, and takes them apart by student.
//!
//! A file is recognized by its content. Archives and mails hold further files, so reading recurses,
//! and all recursion is in this file. One `Budget` bounds it. No reader fails: what it cannot read
//! becomes a [`Delivery`] with a problem. `docs/reference/hand-ins.md` describes the formats.
//!
//! Where it is unclear whether two things are from one student, they stay two deliveries: a
//! lecturer sees a row too many, but cannot see a missing one.

mod limits;
mod text;
mod markup;
mod delivery;
mod identity;
mod table;
mod delimited;
mod json;
mod fenced;
mod document;
mod mail;
mod archive;
mod layout;
mod office;
mod binary;

use std::borrow::Cow;
use std::rc::Rc;

use self::archive::Archive;
pub use self::delivery::Delivery;
use self::delivery::{Deliveries, Senders, one, senders};
use self::layout::{Group, Owner};
pub use self::limits::FILE_MAX;
use self::limits::{Budget, too_large};
use self::mail::{Mail, NameEncoding};
use self::text::GUESS;

#[doc(hidden)]
pub use self::{
    limits::{DEPTH_MAX, ENTRIES_MAX, UNPACKED_MAX, VALUES_MAX},
    mail::{NESTING_MAX, PARTS_MAX},
};

/// Returns the deliveries of a file: at least one. Mails, rows of a CSV file and files of an archive
/// are read when the iterator reaches them.
pub fn open<'a>(path: &str, bytes: &'a [u8]) -> impl Iterator<Item = Delivery> + use<'a> {
    let path = path.to_string();
    let (student, id) = layout::student_of(&path);
    let deliveries = match bytes.len() > FILE_MAX {
        true => unread(&path, too_large()),
        false => read(&path, Cow::Borrowed(bytes), &Budget::new()),
    };
    deliveries.take(ENTRIES_MAX + 1).enumerate().map(move |(count, delivery)| match count {
        ENTRIES_MAX => {
            Delivery::unread(&path, format!("only the first {ENTRIES_MAX} hand-ins are read"))
        }
        _ => delivery.sent_by(&student, &id),
    })
}

fn read<'a>(file: &str, bytes: Cow<'a, [u8]>, budget: &Budget) -> Deliveries<'a> {
    if archive::is_zip(&bytes) {
        return read_archive(file, bytes, budget).unwrap_or_else(|why| unread(file, why));
    }
    if let Some(delivery) = binary::read(file, &bytes) {
        return one(delivery);
    }
    let bytes = text::normalize(bytes);
    if mail::begins_with_mail(&bytes) {
        return read_mailbox(file, bytes, budget);
    }
    let (text, is_guessed) = (text::decode(bytes.clone()), text::is_guessed(&bytes));
    if text.trim().is_empty() {
        return unread(file, "the file is empty");
    }
    let (data, prose) = fenced::data_in(&text).unzip();
    let text = data.map_or(text, Cow::Owned);
    let prose = prose.map(|prose| Delivery::of_text(file, &prose)).filter(Delivery::has_link);
    let deliveries = if json::is_json(&text) {
        json::read(file, &text, budget)
    } else if let Some(dialect) = delimited::dialect(file, &text) {
        delimited::read(file, text, dialect, budget)
    } else if mail::has_mail(&bytes) {
        return read_mailbox(file, bytes, budget);
    } else {
        document::read(file, &text, budget)
    };
    let deliveries = deliveries.chain(prose);
    Box::new(deliveries.map(move |it| if is_guessed { it.guessed_from(GUESS) } else { it }))
}

fn unread<'a>(file: &str, why: impl Into<String>) -> Deliveries<'a> {
    one(Delivery::unread(file, why))
}

fn read_archive<'a>(
    file: &str,
    bytes: Cow<'a, [u8]>,
    budget: &Budget,
) -> Result<Deliveries<'a>, String> {
    let inside = budget.inside()?;
    let archive = Rc::new(Archive::open(bytes, budget)?);
    if let Some(deliveries) = office::read(file, &archive, budget) {
        return deliveries;
    }
    let groups = layout::groups(&archive.paths());
    if groups.is_empty() {
        return Err("the archive is empty".to_string());
    }
    let file = file.to_string();
    Ok(Box::new(groups.into_iter().flat_map(move |group| {
        let is_guessed = !group.name.is_ascii() && archive.has_guessed_paths();
        let deliveries = read_group(&file, &archive, group, &inside);
        let deliveries = deliveries.map(|it| Delivery { is_archived: true, ..it });
        deliveries.map(move |it| if is_guessed { it.guessed_from("code page 850") } else { it })
    })))
}

/// Reads the files of an archive that seem to be from one student.
fn read_group<'a>(
    file: &str,
    archive: &Rc<Archive<'a>>,
    group: Group,
    budget: &Budget,
) -> Deliveries<'a> {
    let place = format!("{file}/{}", group.path);
    if group.files.is_empty() {
        return one(
            Delivery::unread(&place, "the folder is empty").or_from_student(&group.name, &group.id)
        );
    }
    let (file, archive, budget) = (file.to_string(), archive.clone(), budget.clone());
    let parts = group.files.into_iter().flat_map(move |index| {
        let file = format!("{file}/{}", archive.path(index));
        match archive.unpack(index) {
            Ok(bytes) => read(&file, Cow::Owned(bytes), &budget),
            Err(why) => unread(&file, why),
        }
    });

    match (senders(Box::new(parts), group.owner == Owner::Certain), group.owner) {
        (Senders::Several(parts), Owner::Unknown) => parts,
        (Senders::Several(parts), _) => {
            Box::new(parts.map(move |it| it.sent_by(&group.name, &group.id)))
        }
        (Senders::One(parts), Owner::Unknown) => {
            one(Delivery::of_unknown(&place, parts).or_from_student(&group.name, &group.id))
        }
        (Senders::One(parts), _) => {
            let mut whole = Delivery::at(&place).or_from_student(&group.name, &group.id);
            whole.extend(parts);
            one(whole)
        }
    }
}

fn read_mailbox<'a>(file: &str, bytes: Cow<'a, [u8]>, budget: &Budget) -> Deliveries<'a> {
    let (file, budget) = (file.to_string(), budget.clone());
    let (mut start, mut number) = (0, 0);
    let mails = std::iter::from_fn(move || {
        let rest = Some(&bytes[start..]).filter(|rest| !rest.trim_ascii().is_empty())?;
        let first = &rest[..mail::end_of_first(rest)];
        start += first.len();
        if !mail::begins_with_mail(first) {
            let preface = Delivery::of_text(&file, &text::decode(first));
            return Some(Box::new(Some(preface).filter(Delivery::has_link).into_iter()) as _);
        }
        number += 1;
        let is_alone = number == 1 && start == bytes.len();
        let file = if is_alone { file.clone() } else { format!("{file}, mail {number}") };
        Some(read_mail(&file, Mail::parse(first), &budget))
    });
    Box::new(mails.flatten())
}

/// Returns the mail with its attachments, and then what it passes on from others.
fn read_mail<'a>(file: &str, mail: Mail, budget: &Budget) -> Deliveries<'a> {
    let Mail { sender, name_encoding, texts, attachments, problems } = mail;
    let mut own = Delivery { identity: sender.clone(), texts, problems, ..Delivery::at(file) };
    match name_encoding {
        NameEncoding::Guessed => own = own.guessed_from(GUESS),
        NameEncoding::Unknown => {
            own.doubts.push("the sender’s name is in an unknown encoding".into())
        }
        NameEncoding::Known => {}
    }
    let mut passed_on: Vec<Deliveries<'a>> = Vec::new();
    for attachment in attachments {
        let file = format!("{file}/{}", attachment.name);
        let parts = match budget.spend(0, 1).and_then(|()| budget.inside()) {
            Ok(inside) => read(&file, Cow::Owned(attachment.bytes), &inside),
            Err(why) => unread(&file, why),
        };
        match senders(parts, false) {
            Senders::One(parts) if attachment.is_mail => {
                passed_on.push(Box::new(parts.into_iter()));
            }
            Senders::One(parts) => own.extend(parts),
            Senders::Several(parts) => {
                let sender = sender.clone();
                passed_on.push(Box::new(parts.map(move |it| it.sent_by(&sender, ""))));
            }
        }
    }

    let is_envelope = !passed_on.is_empty() && !own.has_link() && own.problems.is_empty();
    let passed_on = passed_on.into_iter().flatten().map(move |it| it.or_from(&sender));
    Box::new((!is_envelope).then_some(own).into_iter().chain(passed_on))
}
