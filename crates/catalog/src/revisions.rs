//! Revisions that were raised later than their runs changed.

/// Release b95dad8b changed the runs of these protocols under load, and raised only `LOAD_REVISION`.
/// Their revision 2 stands for that change, and runs as revision 1 of that release does.
const RAISED_LATE: [&str; 6] =
    ["balancing", "caching", "discovery", "microservices", "overload", "work_queue"];

/// Returns true if a revision of a protocol has the same runs as the one before it.
pub fn changes_no_run(id: &str, revision: u32) -> bool {
    revision == 2 && RAISED_LATE.contains(&id)
}
