//! Edits of a list, and the transformation of concurrent ones.

use std::rc::Rc;

/// The list that all sites edit: the items of a shopping list, or the words of a sentence.
#[doc(hidden)]
pub type Items = Vec<Rc<str>>;

/// An edit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Edit {
    /// Inserts an item at an index and moves the later items.
    Insert(usize, Rc<str>),
    /// Removes the item at an index.
    Remove(usize),
    /// Has no effect, because another site has removed the same item.
    Nothing,
}

/// Where an item comes from: its index before some edits, or one of them.
#[derive(PartialEq)]
enum Origin<'a> {
    Old(usize),
    New(&'a Rc<str>),
}

impl Edit {
    /// Applies the edit. An index after the end means the end.
    pub fn apply(&self, items: &mut Items) {
        match self {
            Edit::Insert(place, item) => items.insert((*place).min(items.len()), item.clone()),
            Edit::Remove(place) if *place < items.len() => drop(items.remove(*place)),
            Edit::Remove(_) | Edit::Nothing => {}
        }
    }

    /// Transforms the edit for a list to which `other` was applied first. If both insert at the
    /// same index, the item of the edit that goes `first` comes first.
    pub fn after(&self, other: &Edit, first: bool) -> Edit {
        match (self, other) {
            (Edit::Insert(place, item), Edit::Insert(before, _))
                if before < place || before == place && !first =>
            {
                Edit::Insert(place + 1, item.clone())
            }
            (Edit::Insert(place, item), Edit::Remove(gone)) if gone < place => {
                Edit::Insert(place - 1, item.clone())
            }
            (Edit::Remove(place), Edit::Insert(before, _)) if before <= place => {
                Edit::Remove(place + 1)
            }
            (Edit::Remove(place), Edit::Remove(gone)) if gone < place => Edit::Remove(place - 1),
            (Edit::Remove(place), Edit::Remove(gone)) if gone == place => Edit::Nothing,
            _ => self.clone(),
        }
    }

    /// The edit in a few words.
    pub fn text(&self) -> String {
        match self {
            Edit::Insert(place, item) => format!("{item} at place {}", place + 1),
            Edit::Remove(place) => format!("place {} removed", place + 1),
            Edit::Nothing => "nothing".to_string(),
        }
    }
}

/// Transforms an ordered edit and a sequence of concurrent ones against each other. Returns the ordered
/// edit for a list to which the sequence was applied first.
pub fn transform(mut ordered: Edit, concurrent: &mut [Edit]) -> Edit {
    for edit in concurrent {
        (ordered, *edit) = (ordered.after(edit, true), edit.after(&ordered, false));
    }
    ordered
}

/// Returns edits with the same effect as `edits`, which leave a list of `length` items. An item that
/// they insert and remove again is left out, so the result is no longer than the two lists.
pub fn shorten(edits: &[Edit], length: usize) -> Vec<Edit> {
    let count = |is: fn(&Edit) -> bool| edits.iter().filter(|edit| is(edit)).count();
    let removed = count(|edit| matches!(edit, Edit::Remove(_)));
    let before = (length + removed).saturating_sub(count(|edit| matches!(edit, Edit::Insert(..))));

    let mut places: Vec<Origin<'_>> = (0..before).map(Origin::Old).collect();
    for edit in edits {
        match edit {
            Edit::Insert(place, item) => {
                places.insert((*place).min(places.len()), Origin::New(item))
            }
            Edit::Remove(place) if *place < places.len() => drop(places.remove(*place)),
            Edit::Remove(_) | Edit::Nothing => {}
        }
    }

    let removals =
        (0..before).rev().filter(|old| !places.contains(&Origin::Old(*old))).map(Edit::Remove);
    let new = places.iter().enumerate().filter_map(|(place, origin)| match *origin {
        Origin::New(item) => Some(Edit::Insert(place, item.clone())),
        Origin::Old(_) => None,
    });
    removals.chain(new).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    fn random(rng: &mut Rng, items: &Items, name: &str) -> Edit {
        let place = rng.below(items.len() as u64 + 1) as usize;
        match rng.below(2) {
            0 if place < items.len() => Edit::Remove(place),
            _ => Edit::Insert(place, name.into()),
        }
    }

    /// Transformation property 1 of Ressel et al. 1996: two concurrent edits lead to the same text
    /// in either order, if the second one is transformed.
    #[test]
    fn two_edits_lead_to_the_same_list_in_either_order() {
        let mut rng = Rng::new(1);
        for _ in 0..100_000 {
            let items: Items = (0..rng.below(6)).map(|item| item.to_string().into()).collect();
            let (one, two) = (random(&mut rng, &items, "a"), random(&mut rng, &items, "b"));
            let (mut left, mut right) = (items.clone(), items.clone());
            one.apply(&mut left);
            two.after(&one, false).apply(&mut left);
            two.apply(&mut right);
            one.after(&two, true).apply(&mut right);
            assert_eq!(left, right, "{items:?}: {one:?} and {two:?}");
        }
    }

    #[test]
    fn shortened_edits_give_the_same_list() {
        let mut rng = Rng::new(2);
        for _ in 0..1_000 {
            let before: Items = (0..rng.below(6)).map(|item| item.to_string().into()).collect();
            let (mut after, mut edits) = (before.clone(), Vec::new());
            for step in 0..50 {
                edits.push(random(&mut rng, &after, &format!("new{step}")));
                edits[step].apply(&mut after);
            }
            let short = shorten(&edits, after.len());
            assert!(short.len() <= before.len() + after.len());
            let mut items = before;
            short.iter().for_each(|edit| edit.apply(&mut items));
            assert_eq!(items, after);
        }
    }

    #[test]
    fn an_item_that_two_sites_remove_is_removed_once() {
        let mut items: Items = ["a", "b"].map(Rc::from).to_vec();
        let (one, two) = (Edit::Remove(0), Edit::Remove(0));
        one.apply(&mut items);
        two.after(&one, false).apply(&mut items);
        assert_eq!(items, [Rc::from("b")]);
    }
}
