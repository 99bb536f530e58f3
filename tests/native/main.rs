//! Tests of the whole program from outside, except those in the browser.
//!
//! They are one executable, so the engines are compiled only once. `cargo test --test native laws`
//! runs the tests of one module.

mod atomic_commit;
mod captions;
mod client_histories;
mod command_line;
mod compatibility;
mod completion;
mod coordinator_crash;
mod course;
mod diagram;
mod expected;
mod explore;
mod hermitage;
mod imports;
mod isolation_histories;
mod isolation_levels;
mod kernel;
mod language;
mod laws;
mod lessons;
mod link;
mod logical_clocks;
mod manual;
mod membership;
mod membership_cards;
mod other_tools;
mod own_lessons;
mod package;
mod panels;
mod pasted;
mod paxos_chosen;
mod legibility;
mod pictures;
mod placement;
mod porcupine_histories;
mod postgres_histories;
mod postgres_schedules;
mod published;
mod quorum_reads;
mod raft_etcd;
mod raft_quorum;
mod recorded_histories;
mod regressions;
mod saga;
mod scenario;
mod scenario_cli;
mod serial;
mod side_by_side;
mod spacetime;
mod tidy;
mod time_travel_fuzz;
mod traces;
mod transaction_cards;
mod write_ahead_log;
