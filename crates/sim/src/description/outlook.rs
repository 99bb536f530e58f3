//! What a system can do at one moment, and why: the text of the page's status line.

/// Whether a new request would succeed, if all faults stayed as they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Prospect {
    /// It would.
    Yes,
    /// It would, after a step that the system takes by itself, such as an election.
    Soon,
    /// That depends on the request, on other clients or on chance.
    Maybe,
    /// It would not.
    No,
}

/// A prospect with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Outlook {
    pub prospect: Prospect,
    /// `No write can commit: only 2 of 5 servers reach each other`. It calls nodes by their ids.
    pub text: String,
}

impl Prospect {
    /// Returns the outlook that this text explains.
    pub fn says(self, text: impl Into<String>) -> Outlook {
        Outlook { prospect: self, text: text.into() }
    }
}

impl Outlook {
    /// Returns true if it says that a request would succeed.
    pub fn is_promise(&self) -> bool {
        matches!(self.prospect, Prospect::Yes | Prospect::Soon)
    }

    /// Weakens a promise by a doubt. Other outlooks stay as they are.
    pub fn but(self, doubt: &str) -> Outlook {
        if !self.is_promise() {
            return self;
        }
        Prospect::Maybe.says(format!("{}, but {doubt}", self.text))
    }
}
