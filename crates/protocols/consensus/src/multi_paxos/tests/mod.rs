//! Tests of single servers, of the checks, of whole clusters, and an exhaustive comparison.

mod lab;

mod checks;
mod clients;
mod cluster;
mod learning;
mod naive;
mod phase1;
mod phase2;
mod recovery;
mod shown;
