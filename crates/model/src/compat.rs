//! A method of release 62808117 that has another name.

use crate::view::Panel;

impl Panel {
    #[doc(hidden)]
    #[deprecated = "use `errors`"]
    pub fn faults(&self) -> Vec<String> {
        self.errors()
    }
}
