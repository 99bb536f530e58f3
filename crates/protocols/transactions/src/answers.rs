//! The words in which transcripts give the answer to a statement.

use interleave_model::spec::{Response, Service, Transactions};

/// The count of a write says that its rows have changed, so that it does not look like a read.
pub fn words(response: &Response) -> String {
    let printed = Transactions::print_out(&response.clone().into());
    match response {
        Response::Count(_) => printed + " changed",
        _ => printed,
    }
}
