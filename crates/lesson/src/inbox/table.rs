//! Makes a delivery of each row of a table, whichever file the table is from.

use super::delivery::{Deliveries, Delivery};
use super::identity::{self, Label};
use super::layout;
use super::markup::Content;

/// The number of rows among which the header is looked for.
pub const SAMPLE: usize = 30;

const GUESSED: &str = "the identity is a guess, as no column has a header such as Name or ID";

const TRANSPOSED: &str = "the sender is unknown, as the row begins with a label; \
    each student needs a row, not a column";

const ANONYMOUS: &str = "the sender is unknown, as the form was anonymous";

/// A row of a table.
#[derive(Default)]
pub struct Row {
    /// Its place in the file: `line 3`.
    pub place: String,
    /// The number of its cells, with the empty ones.
    pub width: usize,
    /// The cells that are not empty, with their columns in ascending order.
    cells: Vec<(usize, Content)>,
    /// What is wrong with it.
    pub problem: Option<String>,
}

impl Row {
    pub fn at(place: String) -> Self {
        Row { place, ..Row::default() }
    }

    /// Appends a cell.
    pub fn push(&mut self, content: Content) {
        if !content.is_empty() {
            self.cells.push((self.width, content));
        }
        self.width = self.width.saturating_add(1);
    }

    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }

    pub fn has_link(&self) -> bool {
        self.cells.iter().any(|(_, content)| content.has_link())
    }

    pub fn into_cells(self) -> impl Iterator<Item = Content> {
        self.cells.into_iter().map(|(_, content)| content)
    }

    fn values(&self) -> impl Iterator<Item = (usize, &str)> {
        self.cells.iter().map(|(column, content)| (*column, content.shown.trim()))
    }

    fn labels(&self) -> Vec<(usize, Label)> {
        self.values().filter_map(|(column, text)| Some((column, Label::of(text)?))).collect()
    }

    /// Returns true for `Link, LINK, LINK`: its first cell says what the others are, not whose.
    fn is_labelled_list(&self) -> bool {
        let [(0, label), rest @ ..] = &self.cells[..] else { return false };
        Label::of(label.shown.trim()) == Some(Label::Other)
            && !rest.is_empty()
            && rest.iter().all(|(_, content)| content.has_link())
    }

    /// Returns true for a sentence such as `Hi, my link is …`.
    fn is_prose(&self) -> bool {
        let is_clause = |it: &Content| {
            it.has_link() && it.shown.starts_with(' ') && it.shown.trim().contains(' ')
        };
        self.cells.iter().any(|(_, content)| is_clause(content))
    }

    /// Returns true for the line below the header of a table in Markdown.
    fn is_rule(&self) -> bool {
        self.values().all(|(_, text)| text.len() > 1 && text.trim_matches(['-', ':']).is_empty())
    }

    /// Returns true if a cell is an id or a mail address, as none of a header is.
    fn has_data(&self) -> bool {
        let is_id = |text: &str| {
            let digits = text.matches(|letter: char| letter.is_ascii_digit()).count();
            digits > 0 && digits * 2 > text.len()
        };
        self.values().any(|(_, text)| is_id(text) || (text.contains('@') && !text.contains(' ')))
    }
}

/// Returns the place of the header among the first rows. Titles may come before it, but no link.
fn header(sample: &[Row]) -> Option<usize> {
    let before_links = sample.iter().take_while(|row| !row.has_link()).count();
    let scores = sample[..before_links].iter().enumerate().filter_map(|(at, row)| {
        let labels = row.labels().len();
        // One word among data may be a student's role or answer.
        (labels > usize::from(row.has_data())).then_some(((labels, row.cells.len()), at))
    });
    let best = scores.rev().max_by_key(|(score, _)| *score).map(|(_, at)| at);

    // In an unknown language, a header stands out by having no ids.
    best.or_else(|| match sample {
        [first, second, ..] if before_links > 0 => {
            let is_header = first.cells.len() >= second.cells.len() && !first.has_data();
            (is_header && second.has_data()).then_some(0)
        }
        _ => None,
    })
}

/// Returns how much the first rows look like a list of students: 0 for prose with commas, or for a
/// table that only lays out a page.
pub fn likeness(sample: &[Row]) -> usize {
    let linked: Vec<&Row> = sample.iter().filter(|row| row.has_link()).collect();
    let Some(at) = header(sample) else {
        let width = sample.first().map_or(0, |row| row.width);
        let is_regular = width > 1 && sample.iter().all(|row| row.width == width);
        let is_quoted = |row: &&Row| row.values().next().is_some_and(|(_, it)| it.starts_with('>'));
        let is_prose = linked.iter().all(|row| row.is_prose()) || linked.iter().any(is_quoted);
        return usize::from(is_regular && linked.len() > 1 && !is_prose);
    };
    let (header, rows) = (&sample[at], &sample[at + 1..]);
    let fits = |row: &Row| row.width == header.width;
    // A form has a label beside each value: `Name | Ada`, `Link | …`.
    let is_form = linked.len() == 1 && header.width == 2 && header.labels().len() == 1;
    let is_form = is_form && linked[0].labels().iter().any(|(column, _)| *column == 0);
    let has_rows =
        linked.iter().any(|row| fits(row)) || (linked.is_empty() && rows.iter().any(fits));
    if header.width > 1 && has_rows && !is_form { 2 + header.labels().len() } else { 0 }
}

/// Returns a delivery for each row but the header. The rows must not be empty.
pub fn deliveries<'a>(file: &str, mut rows: impl Iterator<Item = Row> + 'a) -> Deliveries<'a> {
    let mut sample: Vec<Row> = rows.by_ref().take(SAMPLE).collect();
    let mut heading = Row::default();
    if let Some(at) = header(&sample) {
        heading = sample.drain(..=at).next_back().unwrap_or_default();
    }
    if sample.is_empty() {
        return Box::new(std::iter::once(Delivery::unread(file, "the table has no rows")));
    }

    let mut labels = heading.labels();
    labels.retain(|(_, label)| *label != Label::Other);
    let id_column = identity::id_among(heading.values().map(|(column, label)| (label, column)));
    // In a file that a platform has named, words beside a link are a note, and no other student.
    let is_own = layout::is_from_platform(file) && !sample.iter().any(Row::has_data);
    let must_guess = labels.is_empty() && !is_own;
    // Exports that were joined repeat their header.
    let is_heading = move |row: &Row| row.values().eq(heading.values()) && !row.has_link();
    let rows = sample.into_iter().chain(rows).filter(move |row| !is_heading(row) && !row.is_rule());
    let file = file.to_string();
    Box::new(rows.map(move |mut row| {
        let mut identity =
            if must_guess { guess_identity(&row) } else { identity_of(&row, &labels) };
        let (mut platform_id, mut doubts) = (id_of(&row, &labels, id_column), Vec::new());
        if row.is_labelled_list() {
            (identity, platform_id) = Default::default();
            doubts.push(TRANSPOSED.to_string());
        } else if is_anonymous(&row, &labels) {
            // Its `ID` counts the responses. Only a question of the form may name the student.
            let asked = |(_, label): &(usize, Label)| !matches!(label, Label::Id | Label::Mail);
            identity = identity_of(&row, &Vec::from_iter(labels.iter().copied().filter(asked)));
            platform_id.clear();
            doubts.extend(identity.is_empty().then(|| ANONYMOUS.to_string()));
        } else if must_guess && row.cells.iter().any(|(_, content)| !content.has_link()) {
            doubts.push(if identity.is_empty() { identity::MISSING } else { GUESSED }.to_string());
        }
        Delivery {
            file: format!("{file}, {}", row.place),
            identity,
            doubts,
            platform_id,
            problems: row.problem.take().into_iter().collect(),
            texts: row.into_cells().flat_map(Content::into_texts).collect(),
            ..Delivery::default()
        }
    }))
}

/// Microsoft Forms writes this word for the address of someone who is not signed in.
fn is_anonymous(row: &Row, labels: &[(usize, Label)]) -> bool {
    row.values().any(|(column, it)| it == "anonymous" && labels.contains(&(column, Label::Mail)))
}

fn id_of(row: &Row, labels: &[(usize, Label)], id_column: Option<usize>) -> String {
    let mut ids =
        row.values().filter(|(column, _)| labels.binary_search(&(*column, Label::Id)).is_ok());
    let best = row.values().find(|(column, _)| Some(*column) == id_column);
    let id = ids.find_map(|(_, id)| participant(id));
    let id = id.or(best.map(|(_, id)| participant(id).unwrap_or(id)));
    identity::join(id.map(|id| (Label::Id, id)))
}

/// Moodle's worksheet has `Participant 101` or `Teilnehmer/in101` where its archive has `101`.
fn participant(id: &str) -> Option<&str> {
    let (word, number) = id.split_at(id.find(|letter: char| letter.is_ascii_digit())?);
    (word.len() > 6 && (word.ends_with(' ') || word.contains('/'))).then_some(number)
}

/// Without labels, the first two cells before the link stand for the student.
fn guess_identity(row: &Row) -> String {
    let is_before_link = |(_, content): &&(usize, Content)| !content.has_link();
    let cells = row.cells.iter().take(2).take_while(is_before_link);
    let cells = cells.filter(|(column, _)| column + 1 < row.width || row.width > 2);
    identity::join(cells.map(|(_, content)| (Label::Person, &*content.shown)))
}

fn identity_of(row: &Row, labels: &[(usize, Label)]) -> String {
    identity::join(row.values().filter_map(|(column, value)| {
        let at = labels.binary_search_by_key(&column, |(column, _)| *column).ok()?;
        Some((labels[at].1, value))
    }))
}
