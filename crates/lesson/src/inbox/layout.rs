//! Tells from the paths in an archive which files are from the same student.
//!
//! A folder that contains the whole archive is not a student. An empty folder is a student without
//! a hand-in. A folder that no platform has named may belong to a tutor's group, so if two of its
//! files contain links, each file gets its own row. The same holds for file names in Canvas's form.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};

/// The files of an archive that seem to be from one student.
pub struct Group {
    /// Their folder, or what their paths begin with.
    pub path: String,
    /// What the paths call the student; empty for a loose file.
    pub name: String,
    /// The student's id on the platform, if the name has one.
    pub id: String,
    pub owner: Owner,
    /// Their indices in the archive; none for an empty folder.
    pub files: Vec<usize>,
}

/// How sure it is that a group belongs to one student.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Owner {
    /// A loose file, or a folder of any name.
    Unknown,
    /// The name has a student's form, which others may have by chance: `Ada Lovelace_101`.
    Likely,
    /// A platform has named it.
    Certain,
}

/// Groups the files, in the order of the archive.
pub fn groups(paths: &[&str]) -> Vec<Group> {
    let mut entries: Vec<(usize, &str)> = paths.iter().copied().enumerate().collect();
    entries.retain(|(_, path)| !is_litter(path));
    // Of the folders only the empty ones count. In order, a folder comes right before its content.
    let sorted: BTreeSet<&str> = entries.iter().map(|(_, path)| *path).collect();
    let next = |path: &str| sorted.range::<str, _>((Excluded(path), Unbounded)).next().copied();
    entries.retain(|(_, path)| {
        !path.ends_with('/') || next(path).is_none_or(|it| !it.starts_with(path))
    });

    let folders = || entries.iter().map(|(_, path)| folder_of(path));
    let root = folders().reduce(common_folder).unwrap_or_default();
    let layout = Layout { root, used: folders().collect() };

    let mut groups: Vec<Group> = Vec::new();
    let mut places = BTreeMap::new();
    for &(index, path) in &entries {
        let (key, group) = layout.group_of(path);
        let at = *places.entry(key).or_insert(groups.len());
        match groups.get_mut(at) {
            Some(known) => {
                known.owner = known.owner.max(group.owner);
                if known.path != group.path {
                    known.path = key.to_string();
                }
            }
            None => groups.push(group),
        }
        groups[at].files.extend((!path.ends_with('/')).then_some(index));
    }
    groups
}

/// Returns the name and the id that a platform has put into the path of an unpacked file, or nothing.
pub fn student_of(path: &str) -> (String, String) {
    let path = path.replace('\\', "/");
    let person = folders_of(&path).map(name_of).filter(|it| is_person_with_id(it)).last();
    let of_text = is_online_text(&path).then(|| name_of(folder_of(&path)));
    let Group { name, id, .. } = match named_by_platform(&path) {
        Some((_, group)) => group,
        None if let Some(folder) = of_text.or(person) => group("", folder, Owner::Likely),
        None => return Default::default(),
    };
    if name.trim_matches('.').is_empty() { Default::default() } else { (name, id) }
}

/// Returns true if the path of a file has a form that only platforms write.
pub fn is_from_platform(path: &str) -> bool {
    let path = path.replace('\\', "/");
    named_by_platform(&path).is_some() || is_online_text(&path)
}

struct Layout<'a> {
    /// The folder that holds everything.
    root: &'a str,
    /// The folders that have files directly in them, and the empty ones.
    used: BTreeSet<&'a str>,
}

impl<'a> Layout<'a> {
    /// Returns the group of a path without its files, and a key that all its paths share.
    fn group_of(&self, path: &'a str) -> (&'a str, Group) {
        if let Some(found) = named_by_platform(path) {
            return found;
        }
        let is_used = |folder: &&str| self.used.contains(folder);
        let below_root =
            || folders_of(path).filter(|it| it.len() > self.root.len()).filter(is_used);
        let only_student = (self.used.len() == 1).then_some(self.root);
        let numbered = below_root().chain(only_student).find(|folder| is_numbered(name_of(folder)));

        let Some(folder) = numbered.or(below_root().next()) else {
            return (path, group(path, "", Owner::Unknown));
        };
        let name = name_of(folder);
        // ILIAS writes `Lovelace_Ada_alovelace_101`.
        let is_ilias = numbered.is_some() && name.split('_').count() >= 4;
        let owner = match numbered {
            _ if is_online_text(path) || (is_ilias && folder != self.root) => Owner::Certain,
            Some(_) => Owner::Likely,
            None => Owner::Unknown,
        };
        (folder, group(folder, name, owner))
    }
}

/// Finds the first file or folder of a path that Moodle, Blackboard or Canvas has named.
fn named_by_platform(path: &str) -> Option<(&str, Group)> {
    folders_of(path).chain([path]).find_map(|place| {
        let name = name_of(place);
        let (shared, student, id, owner) =
            moodle(name).or(blackboard(name)).or(canvas_quiz(name)).or(canvas(name))?;
        let start = place.trim_end_matches('/').len() - name.len();
        Some((
            &path[..start + shared],
            Group { id: id.to_string(), ..group(place, student, owner) },
        ))
    })
}

/// The length of what a student's names begin with, the student, the id, and how sure that is.
type Naming<'a> = Option<(usize, &'a str, &'a str, Owner)>;

/// `Ada Lovelace_101_assignsubmission_file_`, as a folder or before the name of a file.
fn moodle(name: &str) -> Naming<'_> {
    let (student, _) = name.split_once("_assignsubmission_")?;
    Some((student.len(), student, number_in(student), Owner::Certain))
}

/// `Homework_alovelace_attempt_2026-10-01-10-00-00_result.txt`.
fn blackboard(name: &str) -> Naming<'_> {
    const TIME: &str = "2026-10-01-10-00-00";

    let (start, rest) = name.split_once("_attempt_")?;
    let time = rest.get(..TIME.len()).filter(|time| time.split('-').all(is_number))?;
    let shared = name.len() - rest.len() + time.len();
    let student = start.rsplit('_').next()?;
    Some((shared, student, student, Owner::Certain))
}

/// `lovelace_ada101_question_77_5001_result.txt`, an upload in a quiz of Canvas.
fn canvas_quiz(name: &str) -> Naming<'_> {
    let (student, rest) = name.split_once("_question_")?;
    let id = &student[student.trim_end_matches(|it: char| it.is_ascii_digit()).len()..];
    let has_numbers =
        is_number(id) && rest.split('_').take(2).filter(|it| is_number(it)).count() == 2;
    has_numbers.then_some((student.len(), student, id, Owner::Likely))
}

/// `lovelaceada_LATE_101_5001_result.txt`, `lovelaceada_101_text.html` or `…_link.html`.
///
/// The name of a student or a group is in lower case, and keeps the letters, digits and underscores of
/// any script. Anonymous grading has `anon_aB3xZ` in place of name and id, after any `LATE`. The source
/// is `lib/content_zipper.rb` of canvas-lms.
fn canvas(name: &str) -> Naming<'_> {
    name.match_indices('_').find_map(|(shared, _)| {
        let (student, rest) = (&name[..shared], &name[shared + 1..]);
        let is_file = rest.split_once('_').is_some_and(|(id, _)| is_number(id));
        if !is_file && !matches!(rest, "text.html" | "link.html") {
            return None;
        }
        let (start, id) = student.rsplit_once('_')?;
        if matches!(start, "anon" | "LATE_anon") {
            return Some((shared, student.trim_start_matches("LATE_"), id, Owner::Likely));
        }
        let is_dropped = |it: char| it.is_ascii() && !it.is_alphanumeric() && !"-_".contains(it);
        let start = start.trim_end_matches("_LATE");
        let is_name = !start.contains(char::is_uppercase) && !start.contains(is_dropped);
        (is_name && is_number(id)).then_some((shared, student, id, Owner::Likely))
    })
}

fn group(path: &str, name: &str, owner: Owner) -> Group {
    let path = path.trim_end_matches('/').to_string();
    Group {
        path,
        name: name.to_string(),
        id: number_in(name).to_string(),
        owner,
        files: Vec::new(),
    }
}

/// Returns true for what operating systems and editors leave in a folder.
fn is_litter(path: &str) -> bool {
    const NAMES: [&str; 5] = ["__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini", ".git"];

    let is_shadow =
        |name: &str| ["._", "~$", ".~lock."].iter().any(|start| name.starts_with(start));
    path.is_empty() || path.split('/').any(|name| NAMES.contains(&name) || is_shadow(name))
}

/// Moodle's name for what a student has typed.
fn is_online_text(path: &str) -> bool {
    name_of(path) == "onlinetext.html"
}

/// Returns true for `Ada Lovelace_101`, and false for `sheet_1` or `Distributed Systems_2026`.
fn is_person_with_id(folder: &str) -> bool {
    let (name, id) = folder.rsplit_once('_').unwrap_or_default();
    let is_year = id.len() == 4 && id.starts_with("20");
    is_number(id) && !is_year && name.contains(' ') && !name.contains(char::is_numeric)
}

fn is_numbered(name: &str) -> bool {
    !number_in(name).is_empty()
}

/// Returns the id of `Ada Lovelace_101`, or nothing.
fn number_in(name: &str) -> &str {
    name.rsplit_once('_').map(|(_, id)| id).filter(|id| is_number(id)).unwrap_or_default()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the folders of a path from the outermost, each with its `/`.
fn folders_of(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(at, _)| &path[..=at])
}

fn folder_of(path: &str) -> &str {
    folders_of(path).last().unwrap_or_default()
}

fn common_folder<'a>(one: &'a str, other: &'a str) -> &'a str {
    folders_of(one).take_while(|folder| other.starts_with(folder)).last().unwrap_or_default()
}

fn name_of(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
}
