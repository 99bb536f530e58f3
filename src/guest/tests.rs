//! Runs small programs as nodes.
