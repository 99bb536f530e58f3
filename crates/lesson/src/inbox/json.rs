//! Reads JSON and JSON lines, and finds the list of students in them.
//!
//! There is no common schema. A list may be wrapped in objects that describe the course, and a
//! student's record may hold lists of its own. The keys of their fields tell them apart.

use std::fmt;

use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

use super::delivery::{Deliveries, Delivery, one};
use super::identity::{self, Label};
use super::limits::{Budget, check_values, short};
use super::markup::Content;
use super::table::{self, Row};

/// Returns true if a text begins like JSON, and not like a link in brackets.
pub fn is_json(text: &str) -> bool {
    let mut signs = text.chars().filter(|letter| !letter.is_whitespace());
    matches!(
        (signs.next(), signs.next()),
        (Some('{'), Some('"')) | (Some('['), Some('{' | '[' | '"'))
    )
}

/// Returns a delivery for each record.
pub fn read<'a>(file: &str, text: &str, budget: &Budget) -> Deliveries<'a> {
    if let Err(why) = check_values(text.matches([',', '[', '{', '\n']).count()) {
        return one(Delivery::unread(file, why));
    }
    let mut records = Records { file, found: Vec::new() };
    let values =
        serde_json::Deserializer::from_str(text).into_iter().collect::<Result<Vec<_>, _>>();
    match values.as_deref() {
        Ok([whole]) => records.search(whole),
        Ok(values) => values.iter().for_each(|value| records.add_element(value)),
        Err(error) => records.add_damaged(text, error),
    }

    let found = records.found;
    if found.is_empty() || (budget.is_inside() && !found.iter().any(Delivery::has_link)) {
        return one(Delivery::of_text(file, text));
    }
    Box::new(found.into_iter())
}

/// A JSON value. Unlike `serde_json::Value`, it keeps the order of keys, and keys that are repeated.
struct Node {
    shape: Shape,
    has_link: bool,
}

enum Shape {
    Scalar(Content),
    List(Vec<Node>),
    Object(Vec<(String, Node)>),
}

/// How sure it is that an object stands for a person.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    None,
    Id,
    Name,
    Person,
}

impl Node {
    fn fields(&self) -> &[(String, Node)] {
        if let Shape::Object(fields) = &self.shape { fields } else { &[] }
    }

    fn elements(&self) -> &[Node] {
        if let Shape::List(elements) = &self.shape { elements } else { &[] }
    }

    fn children(&self) -> impl Iterator<Item = &Node> {
        self.elements().iter().chain(self.fields().iter().map(|(_, value)| value))
    }

    fn scalar(&self) -> Option<&Content> {
        if let Shape::Scalar(content) = &self.shape { Some(content) } else { None }
    }

    /// Returns the fields that may say who it is, also those of `"user": { … }`.
    fn labelled(&self) -> Vec<(Label, &str)> {
        let mut found = Vec::new();
        for (key, value) in self.fields() {
            match (Label::of(key), value.scalar()) {
                (None | Some(Label::Other), _) => {}
                (Some(label), Some(content)) => found.push((label, &*content.shown)),
                (Some(_), None) => {
                    let own = |(label, text)| {
                        (if label == Label::Id { Label::Person } else { label }, text)
                    };
                    found.extend(value.labelled().into_iter().map(own));
                }
            }
        }
        found
    }

    /// Returns true for a field such as `"user": 7` or `"user": { … }`.
    fn names_person(&self) -> bool {
        let is_person = |(key, value): &(String, Node)| {
            Label::of(key) == Some(Label::Person) && value.elements().is_empty()
        };
        self.fields().iter().any(is_person)
    }

    fn evidence(&self) -> Evidence {
        let of = |(label, _): (Label, &str)| match label {
            Label::Id => Evidence::Id,
            Label::Name => Evidence::Name,
            _ => Evidence::Person,
        };
        match self.names_person() {
            true => Evidence::Person,
            false => self.labelled().into_iter().map(of).max().unwrap_or(Evidence::None),
        }
    }

    /// Beside a person's fields, `id` is that of the submission.
    fn identity(&self) -> String {
        let names_person = self.names_person();
        identity::join(self.labelled().into_iter().filter(|it| !names_person || it.0 != Label::Id))
    }

    /// The id of the person, also that in `"user": { … }`.
    fn platform_id(&self) -> String {
        let (names_person, mut values) = (self.names_person(), Vec::new());
        for (key, value) in self.fields() {
            match (Label::of(key), value.scalar()) {
                (Some(Label::Id), _) if names_person => {}
                (Some(label), Some(it)) => {
                    values.push((&**key, identity::join([(label, &*it.shown)])))
                }
                (Some(Label::Person), None) => values.push(("user_id", value.own_id())),
                _ => {}
            }
        }
        identity::id_among(values.into_iter().filter(|(_, id)| !id.is_empty())).unwrap_or_default()
    }

    /// The id of an object that is known to be a person.
    fn own_id(&self) -> String {
        let values = self.fields().iter().filter_map(|(key, it)| Some((&**key, it.scalar()?)));
        identity::join(identity::id_among(values).map(|it| (Label::Id, &*it.shown)))
    }

    /// Returns true if somewhere inside is a list of students, other than the one that `outer` is.
    fn holds_class(&self, outer: Evidence) -> bool {
        const OWN_LISTS: [&str; 6] = ["attach", "file", "answer", "comment", "history", "plugin"];

        let is_own = |key: &str| OWN_LISTS.iter().any(|word| key.to_lowercase().contains(word));
        let mut fields = self.fields().iter();
        self.is_class(outer)
            || self.elements().iter().any(|element| element.holds_class(outer))
            || fields
                .any(|(key, it)| (outer == Evidence::None || !is_own(key)) && it.holds_class(outer))
    }

    fn is_class(&self, outer: Evidence) -> bool {
        let inner = self.elements().iter().map(Node::evidence).max().unwrap_or(Evidence::None);
        let differ = || {
            let mut identities = self.elements().iter().map(Node::identity);
            identities.next().is_some_and(|first| identities.any(|other| other != first))
        };
        match self.has_link {
            true => inner > outer || (inner == outer && differ()),
            false => inner > outer && inner == Evidence::Person,
        }
    }

    /// Returns true for `{ "ada": …, "bob": … }`.
    fn is_keyed_by_students(&self) -> bool {
        let is_like_first = |value: &Node| {
            let first = self.fields()[0].1.scalar();
            value.scalar().is_some() == first.is_some()
                || value.scalar().is_some_and(Content::is_empty)
        };
        let is_student =
            |(key, value): &(String, Node)| Label::of(key).is_none() && is_like_first(value);
        self.fields().len() > 1 && self.fields().iter().all(is_student)
    }

    fn collect_texts(&self, texts: &mut Vec<String>) {
        texts.extend(self.scalar().cloned().into_iter().flat_map(Content::into_texts));
        self.children().for_each(|child| child.collect_texts(texts));
    }
}

/// The deliveries of a file so far.
struct Records<'a> {
    file: &'a str,
    found: Vec<Delivery>,
}

impl Records<'_> {
    /// Adds the records in a value that is not known to be one itself.
    fn search(&mut self, node: &Node) {
        let evidence = node.evidence();
        let is_row =
            |it: &Node| it.elements().len() > 1 && it.children().all(|it| it.scalar().is_some());
        if let Shape::List(elements) = &node.shape {
            match elements.iter().all(is_row) && !elements.is_empty() {
                true => self.add_table(elements),
                false => elements.iter().for_each(|element| self.add_element(element)),
            }
        } else if node.holds_class(evidence) {
            let matters =
                |child: &&Node| child.has_link || (!node.has_link && child.holds_class(evidence));
            node.children().filter(matters).for_each(|child| self.search(child));
        } else if node.is_keyed_by_students() {
            node.fields().iter().for_each(|(key, value)| self.add(value, key));
        } else {
            let mut linked = node.children().filter(|child| child.has_link);
            match (linked.next(), linked.next()) {
                (Some(only), None) if only.scalar().is_none() && evidence == Evidence::None => {
                    self.search(only)
                }
                _ => self.add(node, ""),
            }
        }
    }

    /// Adds an element of a list: a record, unless it holds a further list of students.
    fn add_element(&mut self, node: &Node) {
        match matches!(node.shape, Shape::List(_)) || node.holds_class(node.evidence()) {
            true => self.search(node),
            false => self.add(node, ""),
        }
    }

    fn add(&mut self, record: &Node, key: &str) {
        let mut delivery = Delivery::at(&self.next_place())
            .or_from_student(&record.identity(), &record.platform_id())
            .or_from(&short(key));
        if delivery.identity.is_empty() && record.fields().len() > 1 {
            delivery.doubts.push(identity::MISSING.to_string());
        }
        record.collect_texts(&mut delivery.texts);
        self.found.push(delivery);
    }

    fn add_table(&mut self, lists: &[Node]) {
        let rows = lists.iter().enumerate().map(|(at, list)| {
            let mut row = Row::at(format!("row {}", at + 1));
            list.children().filter_map(Node::scalar).for_each(|cell| row.push(cell.clone()));
            row
        });
        self.found.extend(table::deliveries(self.file, rows.filter(|row| !row.is_empty())));
    }

    /// Saves what it can: the other lines of JSON lines, or else the links without their students.
    fn add_damaged(&mut self, text: &str, error: &serde_json::Error) {
        let lines = text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty());
        let damaged = |file: &str, text: &str, place: String| Delivery {
            problems: vec![format!("the JSON is damaged at {place}")],
            is_list: true,
            ..Delivery::of_text(file, text)
        };
        if !lines
            .clone()
            .take(2)
            .any(|(_, line)| line.starts_with('{') && line.trim_end().ends_with('}'))
        {
            let place = format!("line {}, column {}", error.line(), error.column());
            return self.found.push(damaged(self.file, text, place));
        }
        for (at, line) in lines {
            match serde_json::from_str(line.trim_end().trim_end_matches(',')) {
                Ok(node) => self.add_element(&node),
                Err(error) => {
                    let place = format!("line {}, column {}", at + 1, error.column());
                    self.found.push(damaged(&self.next_place(), line, place));
                }
            }
        }
    }

    fn next_place(&self) -> String {
        format!("{}, record {}", self.file, self.found.len() + 1)
    }
}

impl<'de> Deserialize<'de> for Node {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut node = Node { shape: deserializer.deserialize_any(Shapes)?, has_link: false };
        let is_link = node.scalar().is_some_and(Content::has_link);
        let has_link = is_link || node.children().any(|child| child.has_link);
        node.has_link = has_link;
        Ok(node)
    }
}

struct Shapes;

impl<'de> Visitor<'de> for Shapes {
    type Value = Shape;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any value")
    }

    fn visit_unit<E>(self) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::default()))
    }

    fn visit_bool<E>(self, _: bool) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::default()))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::of(&number.to_string())))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::of(&number.to_string())))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::of(&number.to_string())))
    }

    fn visit_str<E>(self, text: &str) -> Result<Shape, E> {
        Ok(Shape::Scalar(Content::of(text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Shape, A::Error> {
        std::iter::from_fn(|| list.next_element().transpose())
            .collect::<Result<_, _>>()
            .map(Shape::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Shape, A::Error> {
        std::iter::from_fn(|| map.next_entry().transpose())
            .collect::<Result<_, _>>()
            .map(Shape::Object)
    }
}
