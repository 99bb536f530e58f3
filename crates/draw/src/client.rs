//! The words for clients: their cards, their requests and the replies to them.

use interleave_model::types::{MILLISECOND, Span};
use interleave_model::view::{Card, Icon, Tone};
use interleave_sim::explain::capitalized;
use interleave_sim::session::{Call, Outcome};

/// The card of a client, from its last call. The lines are alternatives, the fullest first: a
/// client's card has room for one.
pub fn card(call: Option<&Call>) -> Card {
    let card = Card::new(Icon::Person, "", Tone::Neutral);
    let Some(call) = call else { return card.text("no request yet", Tone::Down) };
    let (state, tone) = outcome(call);
    let verb = call.op.split(' ').next().unwrap_or_default();
    let brief = if matches!(call.outcome, Outcome::Done { .. }) { "answered" } else { &state };
    card.text(format!("{}: {state}", request(&call.op)), tone)
        .text(format!("{verb}: {state}"), tone)
        .text(brief, tone)
}

/// The same with the time that an answered call has taken, which is what regions are about.
pub(super) fn card_with_latency(call: &Call) -> Card {
    let Outcome::Done { at, .. } = call.outcome else { return card(Some(call)) };
    let time = match at.saturating_sub(call.called_at) {
        time @ ..MILLISECOND => Span(time).to_string(),
        time => format!("{} ms", (time + MILLISECOND / 2) / MILLISECOND),
    };
    let (state, tone) = outcome(call);
    Card::new(Icon::Person, "", Tone::Neutral)
        .text(format!("{}: {state} in {time}", request(&call.op)), tone)
        .text(format!("{state} in {time}"), tone)
        .text(time, tone)
}

/// The card of a client that only serves the users of a load, of whom so many wait for an answer.
pub(crate) fn card_of_users(waiting: i64) -> Card {
    let (who, few) = match waiting {
        0 => ("no user waits".to_string(), "none waits".to_string()),
        1 => ("1 user waits".to_string(), "1 waits".to_string()),
        _ => (format!("{waiting} users wait"), format!("{waiting} wait")),
    };
    Card::new(Icon::Person, "", Tone::Neutral).text(who, Tone::Neutral).text(few, Tone::Neutral)
}

/// What has become of a call.
pub fn outcome(call: &Call) -> (String, Tone) {
    match &call.outcome {
        Outcome::Open => ("waiting".to_string(), Tone::Neutral),
        Outcome::Done { out, .. } if out == "ok" => (reply(out), Tone::Settled),
        Outcome::Done { out, .. } if call.op.starts_with("propose ") => {
            (format!("{out} chosen"), Tone::Client)
        }
        // Whether an answer is good news is for the properties to say.
        Outcome::Done { out, .. } => (reply(out), Tone::Client),
        Outcome::Refused { .. } => ("refused".to_string(), Tone::Trying),
        Outcome::Unknown { .. } => ("no answer".to_string(), Tone::Trying),
    }
}

/// An operation as it is read aloud: `put x = 1` for `put x 1`.
pub fn request(op: &str) -> String {
    let owner = |account: &str| capitalized(account.to_string());
    match op.split(' ').collect::<Vec<_>>()[..] {
        [verb @ ("put" | "write" | "insert" | "set"), key, value] => {
            format!("{verb} {key} = {value}")
        }
        ["cas", key, old, new] => format!("set {key} = {new} if {old}"),
        ["transfer", from, to, amount] => format!("{amount} from {} to {}", owner(from), owner(to)),
        ["order", customer] => format!("order for {}", owner(customer)),
        ["balance", "stock"] => "books in stock".to_string(),
        ["balance", "shipped"] => "books shipped".to_string(),
        ["balance", account] => format!("balance of {}", owner(account)),
        _ => op.to_string(),
    }
}

/// An answer as it is read aloud.
pub fn reply(out: &str) -> String {
    if out == "ok" { "done" } else { out }.to_string()
}
