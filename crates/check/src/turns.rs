//! Long work in turns: between two turns, the caller can do something else or drop the work.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// Work that is done in turns.
pub type Work<T> = Pin<Box<dyn Future<Output = T>>>;

/// Ends a turn. The work continues from here when it is polled again.
pub async fn end_turn() {
    let mut ended = false;
    let next = |_: &mut Context<'_>| match std::mem::replace(&mut ended, true) {
        true => Poll::Ready(()),
        false => Poll::Pending,
    };
    poll_fn(next).await;
}

/// Does one turn.
pub fn turn<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Poll<T> {
    work.poll(&mut Context::from_waker(Waker::noop()))
}

/// Does all turns at once.
pub fn finish<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(done) = turn(work.as_mut()) {
            return done;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_goes_on_where_its_turn_ended() {
        let mut work = pin!(async {
            let mut sum = 0;
            for number in 1..=3 {
                sum += number;
                end_turn().await;
            }
            sum
        });
        for _ in 0..3 {
            assert_eq!(turn(work.as_mut()), Poll::Pending);
        }
        assert_eq!(turn(work.as_mut()), Poll::Ready(6));
    }
}
