//! Whether a replica lies and how, and the commands that choose this.

use interleave_model::spec::Shortcut;

/// How a replica behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Conduct {
    Honest,
    /// It sends nothing.
    Mute,
    /// As the primary, it gives some backups the null request in place of the real one. In any role,
    /// it confirms to each replica what that replica says, and it hides its prepared certificates.
    Equivocating,
    /// It orders requests by the rules, but answers them wrongly, and before the honest replicas do.
    Misreporting,
    /// It hides its prepared certificates. As a new primary, it puts null requests in place of those
    /// that its view must keep.
    Forging,
    /// It keeps asking for the next view, although it goes on working in its own.
    Accusing,
    /// It follows the rules again, but the properties still do not count on it.
    Reformed,
}

/// Each command, with the conduct that it causes and the label of its button.
const COMMANDS: [(&str, Conduct, &str); 6] = [
    ("equivocate", Conduct::Equivocating, "Lie: tell two stories"),
    ("misreport", Conduct::Misreporting, "Lie: give wrong answers"),
    ("mute", Conduct::Mute, "Lie: stay silent"),
    ("forge", Conduct::Forging, "Lie: forge view changes"),
    ("accuse", Conduct::Accusing, "Lie: demand new views"),
    ("behave", Conduct::Reformed, "Stop lying"),
];

impl Conduct {
    pub fn hides_certificates(self) -> bool {
        matches!(self, Conduct::Equivocating | Conduct::Forging)
    }

    /// The value of the field `conduct`.
    pub fn id(self) -> &'static str {
        match self {
            Conduct::Honest => "honest",
            Conduct::Mute => "mute",
            Conduct::Equivocating => "equivocating",
            Conduct::Misreporting => "misreporting",
            Conduct::Forging => "forging",
            Conduct::Accusing => "accusing",
            Conduct::Reformed => "reformed",
        }
    }

    /// What a card says about it.
    pub fn words(self) -> &'static str {
        match self {
            Conduct::Honest => "follows the rules",
            Conduct::Mute => "stays silent",
            Conduct::Equivocating => "tells two stories",
            Conduct::Misreporting => "gives wrong answers",
            Conduct::Forging => "forges view changes",
            Conduct::Accusing => "demands new views",
            Conduct::Reformed => "has stopped lying",
        }
    }

    /// Returns true if a command for the `next` conduct changes this one.
    fn can_become(self, next: Conduct) -> bool {
        self != next && (self, next) != (Conduct::Honest, Conduct::Reformed)
    }

    /// The conduct after a command, if the command changes it.
    pub fn after(self, command: &str) -> Option<Conduct> {
        let (_, next, _) = COMMANDS.into_iter().find(|(id, ..)| *id == command)?;
        self.can_become(next).then_some(next)
    }

    /// The commands that would change this conduct.
    pub fn shortcuts(self) -> Vec<Shortcut> {
        let useful = COMMANDS.into_iter().filter(|&(_, next, _)| self.can_become(next));
        useful.map(|(id, _, label)| Shortcut::new(label, id)).collect()
    }
}
