//! gRPC's retry throttling (gRFC A6), with the values of its example.

/// `maxTokens`, in tenths of a token.
const FULL: u32 = 100;
/// What a failure costs: one token.
const FAILURE: u32 = 10;
/// `tokenRatio`, what a success earns: a tenth of a token.
const SUCCESS: u32 = 1;

/// The tokens that a caller has for one server.
#[derive(Clone, Copy, Debug, Hash)]
pub struct RetryBudget {
    tenths: u32,
}

impl Default for RetryBudget {
    fn default() -> RetryBudget {
        RetryBudget { tenths: FULL }
    }
}

impl RetryBudget {
    /// Counts the outcome of an attempt.
    pub fn record(&mut self, succeeded: bool) {
        self.tenths = match succeeded {
            true => FULL.min(self.tenths + SUCCESS),
            false => self.tenths.saturating_sub(FAILURE),
        };
    }

    /// Returns true if a retry or a hedge may be sent. First attempts need no tokens.
    pub fn allows(self) -> bool {
        self.tenths > FULL / 2
    }

    /// The number of tokens, in tenths.
    pub fn tenths(self) -> u32 {
        self.tenths
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// gRFC A6, "Throttling Retry Attempts and Hedged RPCs", with `maxTokens` 10 and `tokenRatio`
    /// 0.1: the count stays between 0 and 10, and there is no retry at 5 or below.
    #[test]
    fn tokens_follow_grpc() {
        let mut budget = RetryBudget::default();
        let mut after = |times: u32, succeeded: bool| {
            (0..times).for_each(|_| budget.record(succeeded));
            (budget.tenths(), budget.allows())
        };
        assert_eq!(after(3, true), (100, true));
        assert_eq!(after(4, false), (60, true));
        assert_eq!(after(1, false), (50, false));
        assert_eq!(after(1, true), (51, true));
        assert_eq!(after(20, false), (0, false));
        assert_eq!(after(50, true), (50, false));
        assert_eq!(after(1, true), (51, true));
    }
}
