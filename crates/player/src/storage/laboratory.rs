//! What the laboratory keeps besides its address: long scenarios, scripts that do not run, and code.

use super::{Document, Keeper, Kind, Place};
use crate::code::StagedCode;
use crate::code::origin::Origin;
use interleave_model::checksum::crc32;

/// The key of the highest number that a scenario has had.
pub(super) const LAST_NUMBER: &str = "interleave-kept";

impl Place {
    /// The place beside some code on the stage.
    pub fn beside(staged: &StagedCode) -> Place {
        Place::Run(staged.lane, crc32(&[staged.code.as_bytes()]))
    }
}

impl Keeper {
    /// Returns the text of the latest document at a place.
    pub fn text_at(&self, kind: &Kind, place: &Place) -> Option<String> {
        self.documents(kind).into_iter().find(|it| it.place == *place).map(|it| it.text)
    }

    /// Returns the number of a scenario that is saved.
    pub fn scenario_number(&self, text: &str) -> Option<u32> {
        number_of(self.documents(&Kind::Scenario).iter().find(|document| document.text == text)?)
    }

    /// Saves a scenario that is too long for a link, and returns its number. It takes that of the one
    /// that it `continues`, unless another tab has changed that one.
    pub fn save_scenario(&mut self, title: &str, text: &str, continues: Option<&str>) -> u32 {
        let all = self.documents(&Kind::Scenario);
        let continued = all.iter().find(|document| Some(&*document.text) == continues);
        let number = continued.and_then(number_of).unwrap_or_else(|| {
            let last = self.read(LAST_NUMBER).and_then(|last| last.parse().ok());
            let next =
                all.iter().filter_map(number_of).chain(last).max().unwrap_or(0).wrapping_add(1);
            self.put(LAST_NUMBER, next.to_string());
            next
        });
        let place = Place::Number(number);
        self.save(&Document { place, ..Document::new(Kind::Scenario, title, text) }, continued);
        number
    }

    /// Saves the script at an address, in place of the one that this tab had. `None` means that the
    /// script runs now, and so is in the address.
    pub fn save_script(&mut self, fragment: &str, script: Option<&str>, continues: Option<&str>) {
        let place = Place::Address(fragment.to_string());
        let blank = Document { place, ..Document::new(Kind::Script, "Script", "") };
        self.save_typed(blank, script, continues);
    }

    /// The same for the SQL that was typed in place of some that is `running`.
    pub fn save_sql(&mut self, running: &str, typed: Option<&str>, continues: Option<&str>) {
        let blank =
            Document { place: beside_sql(running), ..Document::new(Kind::Sql, "Script", "") };
        self.save_typed(blank, typed, continues);
    }

    /// Returns that SQL.
    pub fn typed_sql(&self, running: &str) -> Option<String> {
        self.text_at(&Kind::Sql, &beside_sql(running))
    }

    fn save_typed(&mut self, blank: Document, text: Option<&str>, continues: Option<&str>) {
        let all = self.documents(&blank.kind);
        let continued = all.iter().find(|document| Some(&*document.text) == continues);
        match (text, continued) {
            (Some(text), _) => self.save(&Document { text: text.to_string(), ..blank }, continued),
            (None, Some(old)) => self.delete(old),
            (None, None) => {}
        }
    }

    /// Saves a design after an edit of the text `before`.
    pub fn save_design(&mut self, title: &str, text: &str, before: &str) {
        let all = self.documents(&Kind::Design);
        let continued = all.iter().find(|document| document.text == before);
        self.save(&Document::new(Kind::Design, title, text), continued);
    }

    /// The scenario in which the last failure of some code for a workload was found.
    pub fn origin(&self, workload: &str) -> Option<Origin> {
        serde_json::from_str(&self.read(&self.origin_key(workload))?).ok()
    }

    pub fn save_origin(&mut self, workload: &str, origin: &Origin) {
        self.put(&self.origin_key(workload), serde_json::to_string(origin).unwrap_or_default());
    }

    pub(super) fn origin_key(&self, workload: &str) -> String {
        format!("interleave.origin.{workload}{}", self.suffix())
    }
}

fn beside_sql(running: &str) -> Place {
    Place::Run(0, crc32(&[running.as_bytes()]))
}

fn number_of(document: &Document) -> Option<u32> {
    if let Place::Number(number) = document.place { Some(number) } else { None }
}
