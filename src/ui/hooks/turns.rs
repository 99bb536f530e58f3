//! Long work beside a page that stays usable.

use std::cell::Cell;
use std::pin::pin;
use std::task::Poll;

use super::browser;
use crate::check::turns::turn;
use crate::player::seek::Slice;

/// Lets the page react before each slice of some work. `None` once the work is outdated.
pub async fn in_turns<T>(work: impl Future<Output = T>, is_outdated: &Cell<bool>) -> Option<T> {
    let mut work = pin!(work);
    loop {
        browser::pause().await;
        if is_outdated.get() {
            return None;
        }
        let slice = Slice::begin(browser::now_ms);
        while !slice.over() {
            if let Poll::Ready(result) = turn(work.as_mut()) {
                return Some(result);
            }
        }
    }
}
