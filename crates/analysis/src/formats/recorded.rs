//! Recorded logs of other systems that come with the program.

/// A recorded log.
#[derive(Debug)]
pub struct Recorded {
    /// The title.
    pub title: &'static str,
    /// What to look for, in one or two sentences.
    pub about: &'static str,
    /// The log.
    pub text: &'static str,
}

/// Every recorded log.
pub const RECORDED: &[Recorded] = &[Recorded {
    title: "A replica that is late",
    about: "Five processes, recorded as they talked over UDP. Alice changes a price and tells Bob; \
            Bob asks a backup and reads the old one. Click the question: by its clock the backup \
            knew of the change when it answered, but its data did not.",
    text: include_str!("recorded/late-replica.log"),
}];
