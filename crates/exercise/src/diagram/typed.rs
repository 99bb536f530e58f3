//! A diagram as the form has it: `a b c` for each process, and `b>d e>g` for the messages.

use super::{COLUMNS_MAX, Diagram, Event, Spot};
use crate::text::items;
use interleave_model::types::NodeId;

/// Stands for a tick without an event.
const GAP: &str = ".";

impl Diagram {
    /// The names of the events of a process.
    pub(crate) fn names(&self, process: NodeId) -> String {
        let mut words = Vec::new();
        for event in self.line(process) {
            if self.has_rates {
                words.resize(event.spot.column as usize - 1, GAP);
            }
            words.push(&event.name);
        }
        words.join(" ")
    }

    pub(crate) fn messages(&self) -> String {
        let arrow = |event: &Event| Some(format!("{}>{}", event.sender.as_ref()?, event.name));
        self.events.iter().filter_map(arrow).collect::<Vec<_>>().join(" ")
    }

    /// Replaces the events of some processes, and perhaps all messages. Returns each old name of a
    /// renamed event with its new one.
    pub(crate) fn retype(
        &mut self,
        lines: &[(NodeId, &str)],
        messages: Option<&str>,
    ) -> Result<Vec<(String, String)>, String> {
        let (old, mut renamed) = (self.clone(), Vec::new());
        for &(process, typed) in lines {
            renamed.extend(self.set_line(process, typed)?);
        }
        for (place, event) in self.events.iter().enumerate() {
            if self.events[..place].iter().any(|other| other.name == event.name) {
                return Err(format!("Two events are called `{}`.", event.name));
            }
        }
        self.events.iter_mut().for_each(|event| event.sender = None);
        if let Some(typed) = messages {
            return self.add_messages(typed).map(|()| renamed);
        }
        let now = |name: &String| {
            renamed.iter().find(|it| it.0 == *name).map_or(name, |it| &it.1).clone()
        };
        for event in &old.events {
            let Some((from, to)) = event.sender.as_ref().map(|it| (now(it), now(&event.name)))
            else {
                continue;
            };
            if self.named(&from).is_some() && self.named(&to).is_some() {
                self.connect(&from, &to)?;
            }
        }
        Ok(renamed)
    }

    /// As many names as before rename the events, unless they are the same in another order.
    /// Returns each old name with its new one.
    fn set_line(&mut self, process: NodeId, typed: &str) -> Result<Vec<(String, String)>, String> {
        if items(typed).count() > COLUMNS_MAX as usize {
            return Err(format!("A diagram has at most {COLUMNS_MAX} columns."));
        }
        let old = Vec::from_iter(self.line(process).cloned());
        let new = Vec::from_iter((1..).zip(items(typed)).filter(|(_, word)| *word != GAP));
        let has_new_name = new.iter().any(|(_, name)| old.iter().all(|it| it.name != *name));
        let has_ticks = self.has_rates || typed.contains(GAP);
        let mut renamed = Vec::new();
        self.events.retain(|event| event.spot.process != process);
        for (place, &(column, name)) in new.iter().enumerate() {
            let was = old.get(place).filter(|_| has_new_name && old.len() == new.len());
            renamed.extend(was.map(|event| (event.name.clone(), name.to_string())));
            let spot = was.filter(|_| !has_ticks).map_or(Spot { process, column }, |it| it.spot);
            self.events.push(Event { name: name.to_string(), spot, sender: None });
        }
        Ok(renamed)
    }

    fn add_messages(&mut self, typed: &str) -> Result<(), String> {
        let ends = typed.split(['>', '→']).map(|end| end.trim_matches([' ', '-']));
        for arrow in items(&ends.collect::<Vec<_>>().join(">")) {
            let Some((from, to)) = arrow.split_once('>') else {
                return Err(format!(
                    "`{arrow}` is not a message: expected two events, as in `b>d`."
                ));
            };
            self.connect(from, to)?;
        }
        Ok(())
    }
}
