//! Released accessors. They can change the state without a command, so the page does not use them.

use std::rc::Rc;

use super::Store;
use crate::player::analysis::Analyzer;
use crate::player::run::Player;
use crate::player::script::ParsedScript;
use crate::player::shell::Shell;

impl Store {
    /// Gives access to the run.
    #[deprecated(note = "use `Store::read`, or send a command")]
    pub fn with_player<T>(&self, question: impl FnOnce(&mut Player) -> T) -> T {
        question(self.0.lab.borrow_mut().parts().0)
    }

    /// Gives access to the state of the page around the run.
    #[deprecated(note = "use `Store::page`, or send a command")]
    pub fn shell<T>(&self, act: impl FnOnce(&mut Shell) -> T) -> T {
        let result = act(self.0.lab.borrow_mut().parts().1);
        self.update_model(true);
        result
    }

    /// Gives access to the run and the results of the analysis.
    #[deprecated(note = "use `Store::read`, or send a command")]
    pub fn with_analyzer<T>(&self, question: impl FnOnce(&mut Analyzer, &mut Player) -> T) -> T {
        let mut lab = self.0.lab.borrow_mut();
        let (player, _, analyzer) = lab.parts();
        question(analyzer, player)
    }

    /// Returns the text that the editor shows.
    #[deprecated(note = "use `Reader::edited_script`")]
    pub fn parsed_script(&self, _: &Shell) -> Rc<ParsedScript> {
        self.read(|run| run.edited_script())
    }
}
