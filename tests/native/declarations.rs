//! The macros of `sim::declare` accept every form of a declaration, and build the right tables.

use interleave::sim::info::{
    ClockForm, ClockInfo, FlawInfo, Importance, MarkKind, MessageInfo, NoteInfo, ParamInfo,
    ParamKind, ParamValue, Params, PropertyInfo, PropertyKind, TimerInfo,
};
use interleave::sim::keys::{Choice, Count, Duration, Flag, Key, Range};
use interleave::sim::protocol::TimerTag;

interleave::timers! {
    /// Attributes and a visibility are passed on.
    #[derive(PartialOrd)]
    pub(crate) enum Timer {
        /// The first
        /// of two.
        Retry = "retry",
        /// The second.
        Lease = "lease",
    }
}

interleave::messages! {
    /// Every form of a variant.
    #[derive(Debug, PartialEq)]
    pub(crate) enum Msg {
        /// Without fields.
        Ask,
        /// With unnamed
        /// fields.
        Offer(u8, bool) as reply,
        /// With named fields.
        Accept {
            /// A field may have a comment.
            round: u8,
        } as reply,
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Reads {
    Log,
    Lease,
}

const READS: [Reads; 2] = [Reads::Lease, Reads::Log];

const SHARED_PARAM: ParamInfo =
    ParamInfo { name: "shared", doc: "Shared.", kind: ParamKind::Flag { default: false } };

interleave::params! {
    /// Every form of a parameter.
    #[derive(Debug)]
    pub(crate) struct Param {
        /// A number
        /// of entries.
        BATCH: Count = "batch" { default: 16, bounds: 1..=1024 },
        /// A time.
        BEAT: Duration = "beat" { default: 50, bounds: 10..=90, },
        /// A span of time.
        WAIT: Range = "wait" { default: (150, 300), bounds: 1..=1_000 },
        /// A switch.
        NO_OP: Flag = "no_op" { default: true, },
        /// Words with their values.
        READS: Choice<Reads> = "reads" { "log" => Reads::Log, "lease" => Reads::Lease, },
        /// A list of words and a list of values.
        SCANS: Choice<Reads> = "scans" { words: &["lease", "log"], values: &READS, },
        SHARED: Flag = SHARED_PARAM,
    }
}

const SHARED_NOTE: NoteInfo = NoteInfo {
    id: "shared",
    importance: Importance::Detail,
    doc: "Shared.",
    text: "shares",
    plain: "{node} shares.",
    mark: None,
};

interleave::notes! {
    /// Every form of a note.
    #[derive(Debug)]
    pub(crate) enum Note {
        /// With
        /// a mark.
        Won = "won" { importance: Turn, text: "wins", plain: "{node} wins.", mark: Leadership, },
        /// Without one.
        Asked = "asked" { importance: Step, text: "asks", plain: "{node} asks." },
        Shared = SHARED_NOTE,
    }
}

const SHARED_PROPERTY: PropertyInfo = PropertyInfo {
    id: "shared",
    title: "Shared",
    statement: "Shared.",
    source: "A block",
    kind: PropertyKind::Sometimes,
};

interleave::properties! {
    /// Every form of a property.
    #[derive(Debug)]
    pub(crate) enum Property {
        /// At most
        /// one leads.
        OneLeader = "one_leader" { kind: Always, title: "One leader", source: "Figure 3", },
        Shared = SHARED_PROPERTY,
    }
}

const SHARED_FLAW: FlawInfo =
    FlawInfo { id: "shared", doc: "Shared.", source: "A block", caught_by: &["shared"] };

interleave::flaws! {
    /// Every form of a flaw.
    #[derive(Debug)]
    pub(crate) enum Flaw {
        /// A vote
        /// is lost.
        LostVote = "lost_vote" {
            source: "Figure 2",
            caught_by: [Property::OneLeader, Property::Shared,],
        },
        Shared = SHARED_FLAW,
    }
}

const SHARED_CLOCK: ClockInfo =
    ClockInfo { id: "shared", title: "Shared", form: ClockForm::Vector, complete: false };

interleave::clocks! {
    /// Every form of a clock.
    #[derive(Debug)]
    pub(crate) enum Clock {
        /// Lamport
        /// clock
        Lamport = "lamport" { form: Counter, complete: true, },
        Shared = SHARED_CLOCK,
    }
}

#[test]
fn timers_declares_a_table_and_conversions() {
    const TABLE: &[TimerInfo] = Timer::INFOS;
    const ID: &str = Timer::Lease.id();
    assert_eq!((TABLE[0].id, TABLE[0].doc, ID), ("retry", "The first of two.", "lease"));

    let timer = Timer::Lease;
    assert_eq!(TimerTag::from(timer).0, 1);
    assert_eq!(Timer::from(TimerTag(1)), timer);
    assert!(Timer::Retry < timer);
}

#[test]
fn messages_declares_a_table_and_finds_each_kind_in_it() {
    const TABLE: &[MessageInfo] = Msg::INFOS;
    assert_eq!(TABLE[1].doc, "With unnamed fields.");

    let found = [Msg::Ask, Msg::Offer(1, true), Msg::Accept { round: 2 }].map(|msg| {
        let (kind, info): (usize, &'static MessageInfo) = (msg.kind(), msg.info());
        (kind, info.id, info.reply)
    });
    assert_eq!(found, [(0, "Ask", false), (1, "Offer", true), (2, "Accept", true)]);
}

/// Returns the index of a variant in its table.
fn index<Info>(key: impl Key<Info> + Copy + std::fmt::Debug, _table: &[Info]) -> usize {
    key.index()
}

#[test]
fn params_declares_a_table_and_typed_keys() {
    const TABLE: &[ParamInfo] = Param::INFOS;
    const NUMBERS: (Count, Duration, Range) = (Param::BATCH, Param::BEAT, Param::WAIT);
    const FLAGS: [Flag; 2] = [Param::NO_OP, Param::SHARED];
    const CHOICES: [Choice<Reads>; 2] = [Param::READS, Param::SCANS];

    let names: Vec<&str> = TABLE.iter().map(|param| param.name).collect();
    assert_eq!(names, ["batch", "beat", "wait", "no_op", "reads", "scans", "shared"]);
    assert_eq!(TABLE[0].doc, "A number of entries.");
    assert!(matches!(TABLE[0].kind, ParamKind::Count { min: 1, max: 1024, .. }));
    assert_eq!(format!("{Param:?}"), "Param");

    let values = TABLE.iter().map(|param| param.kind.default_value()).collect();
    let mut params = Params { servers: 3, clients: 0, values, flaws: Vec::new() };
    let (batch, beat, wait) = NUMBERS;
    assert_eq!((batch.get(&params), beat.get(&params), wait.get(&params)), (16, 50, (150, 300)));
    assert_eq!(FLAGS.map(|key| (key.name, key.get(&params))), [("no_op", true), ("shared", false)]);
    assert_eq!(CHOICES.map(|key| key.get(&params)), [Reads::Log, Reads::Lease]);

    Param::READS.set(&mut params, Reads::Lease);
    assert_eq!(params.values[4], ParamValue::Choice("lease"));
}

#[test]
fn notes_declares_a_table_and_its_keys() {
    const TABLE: &[NoteInfo] = Note::INFOS;
    const ID: &str = Note::Shared.id();
    assert_eq!((ID, index(Note::Asked, TABLE)), ("shared", 1));

    let NoteInfo { id, doc, text, plain, importance, mark } = &TABLE[0];
    assert_eq!([*id, *doc, *text, *plain], ["won", "With a mark.", "wins", "{node} wins."]);
    assert_eq!((*importance, *mark), (Importance::Turn, Some(MarkKind::Leadership)));
    assert_eq!(TABLE[1].mark, None);
}

#[test]
fn properties_declares_a_table_and_its_keys() {
    const TABLE: &[PropertyInfo] = Property::INFOS;
    const ID: &str = Property::OneLeader.id();
    assert_eq!((ID, index(Property::Shared, TABLE)), ("one_leader", 1));

    let PropertyInfo { title, statement, source, kind, .. } = &TABLE[0];
    assert_eq!([*title, *statement, *source], ["One leader", "At most one leads.", "Figure 3"]);
    assert_eq!((*kind, TABLE[1].kind), (PropertyKind::Always, PropertyKind::Sometimes));
}

#[test]
fn flaws_declares_a_table_and_reads_each_switch() {
    const TABLE: &[FlawInfo] = Flaw::INFOS;
    const ID: &str = Flaw::LostVote.id();
    assert_eq!((ID, index(Flaw::Shared, TABLE)), ("lost_vote", 1));
    assert_eq!((TABLE[0].doc, TABLE[0].source), ("A vote is lost.", "Figure 2"));
    assert_eq!(TABLE[0].caught_by, ["one_leader", "shared"]);

    let params = Params { servers: 3, clients: 0, values: Vec::new(), flaws: vec![false, true] };
    assert_eq!([Flaw::LostVote, Flaw::Shared].map(|flaw| flaw.is_on(&params)), [false, true]);
}

#[test]
fn clocks_declares_a_table_and_its_keys() {
    const TABLE: &[ClockInfo] = Clock::INFOS;
    const ID: &str = Clock::Lamport.id();
    assert_eq!((ID, index(Clock::Shared, TABLE)), ("lamport", 1));

    let ClockInfo { title, form, complete, .. } = &TABLE[0];
    assert_eq!((*title, *form, *complete), ("Lamport clock", ClockForm::Counter, true));
}
