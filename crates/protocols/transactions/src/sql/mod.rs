//! # SQL: concurrent sessions, as PostgreSQL and MySQL answer them
//!
//! ## Problem
//! An update waits, or two inserts deadlock, and the textbook's levels do not say why. Real databases
//! give the same names to different rules.
//!
//! ## Idea
//! Both databases keep several versions of a row, so that a plain read need not wait. They differ in
//! what a write does. PostgreSQL writes to the version in its snapshot, and checks again or fails if
//! that is outdated. InnoDB writes to the newest version, and locks the index records and gaps on its
//! way there. The crate `sql` has both models; this module makes one of them the state of a node.
//!
//! ## Messages
//! None. Each statement is one event, together with the waits that it ends.
//!
//! ## Guarantees
//! At serializable, the committed transactions have the results of some serial order. The question
//! `outcome` names the anomaly of any other run.
//!
//! ## How to break it
//! Choose a lower level.
//!
//! ## What is left out
//! Joins, subqueries, foreign keys, savepoints, timeouts, and tables beyond one page: see
//! `docs/reference/sql-reference.md`.
//! A crash ends all sessions and rolls back their transactions.
//!
//! ## Reference
//! The chapters “Concurrency Control” of PostgreSQL's manual and “InnoDB Locking and Transaction Model”
//! of MySQL's, and schedules recorded from PostgreSQL 15 and MySQL 9.

use std::rc::Rc;

use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, MessageView, NodeView};
use interleave_sim::GivenStates;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Question, Servers};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::statement;
use interleave_sim::verdict::Verdicts;
use interleave_sql::{Database, Script};

mod info;
mod lines;
mod state;
mod questions;
mod story;
mod view;

use info::Property;
pub use lines::script;
use state::State;

/// The set-up, and the database after it.
#[derive(Clone)]
pub struct Sql {
    setup: Rc<Script>,
    start: Rc<Database>,
}

/// There is only one server, so there are no messages.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {}

impl Sql {
    fn of_script(script: Script) -> Sql {
        let empty = |_| Database::empty(script.dialect, script.default_level());
        let mut start = script.start().unwrap_or_else(empty);
        // Each console has its place from the beginning.
        script.sessions().iter().for_each(|name| _ = start.connect(name));
        Sql { setup: Rc::new(Script { lines: Vec::new(), ..script }), start: Rc::new(start) }
    }
}

impl Protocol for Sql {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const QUESTIONS: &'static [Question<Self>] = questions::QUESTIONS;
    const STATEMENTS: Option<statement::Check> = Some(lines::check);
    /// Statements add up.
    const GIVEN: GivenStates = GivenStates::INDEPENDENT.replaced(|_, _| None);
    const TOPICS: &'static [&'static str] = &["versions", "locks", "waits"];
    const DASHBOARD: Dashboard<Self> =
        Dashboard::<Self>::new(&[]).consoles(|state| state.db.consoles());
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Self {
        Sql::of_script(lines::empty(params))
    }

    fn of_setup(setup: &Setup) -> Self {
        Sql::of_script(script(setup))
    }

    fn init(&self, _me: NodeId) -> State {
        State::new(&self.setup, &self.start)
    }

    /// [`Protocol::of_setup`] has run the statements of the set-up.
    fn given(&self, _state: &mut State, words: &[&str]) -> Result<(), String> {
        match words {
            [line] if statement::split(line).is_some_and(|it| it.0 == statement::SETUP) => Ok(()),
            _ => Err("expected a line such as `setup> CREATE TABLE …;`".into()),
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        old.after_crash()
    }

    fn on_message(&self, _state: &mut State, _from: NodeId, msg: Msg, _cx: &mut Cx<'_, Self>) {
        match msg {}
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        for (note, sentence) in state.enter(command.word(0)) {
            cx.report(note, || {
                [sentence.strip_suffix('.').unwrap_or(&sentence).to_string().into()]
            });
        }
    }

    fn kind(msg: &Msg) -> usize {
        match *msg {}
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(&state.db)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        match *msg {}
    }

    fn node_name(&self, _node: NodeId, _names: NodeNames) -> Option<String> {
        Some("Database".to_string())
    }

    fn card(&self, _node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(&servers.states[0].db)
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let db = &servers.states[0].db;
        if let Some(step) = db.steps.last().filter(|step| step.wait.is_some()) {
            verdicts.report(Property::Contention, &[node], || {
                format!("{} waits for a lock", db.name(step.session))
            });
        }
    }

    fn story(_params: &Params, rng: &mut Rng) -> Vec<String> {
        story::lines(rng)
    }
}
