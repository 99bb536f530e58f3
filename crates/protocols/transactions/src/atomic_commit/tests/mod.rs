//! Tests of single rules, one server at a time. Bob's account is on n2, Alice's on n3, Carol's on n4.

mod lab;

mod consensus;
mod coordinator;
mod participant;
mod three_phase;
