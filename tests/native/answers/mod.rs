//! Goals, the breaking point, and single faults.

mod goals;
