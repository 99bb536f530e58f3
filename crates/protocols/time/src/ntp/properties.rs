//! The properties. They compare what a host has concluded with the true times of its readings.

use super::Ntp;
use super::info::Property;
use super::state::{Exchange, Outcome, Selection, State};
use crate::physical::{Reading, told_apart, worst_drift, written};
use interleave_model::types::NodeNames;
use interleave_sim::verdict::Verdicts;

pub(super) fn observe(ntp: &Ntp, state: &State, names: NodeNames, verdicts: &mut Verdicts) {
    let (me, host) = (state.me, || names.name(state.me));
    if let Some(exchange) = state.exchange {
        let (error, round_trip) = judge(exchange);
        // Allows 1 µs for rounding when the host halves the round trip.
        if 2 * (error - 1) > round_trip {
            verdicts.report(Property::HalfRoundTrip, &[me, exchange.source], || {
                let (host, error, took) = (host(), written(error), written(round_trip.max(0)));
                format!(
                    "{host} has measured an offset that is {error} wrong, in a round trip of {took}"
                )
            });
        }
    }

    if let Some(Selection { outcome: Outcome::Corrected { aim, bound, .. }, true_time, .. }) =
        state.selection
    {
        verdicts.report(Property::Synchronized, &[me], || {
            format!("{} has corrected its clock", host())
        });
        let error = (aim - true_time).abs();
        if error > bound {
            verdicts.report(Property::ErrorWithinBound, &[me], || {
                let (host, [error, bound]) = (host(), told_apart([error, bound]));
                format!(
                    "{host} has set its clock {error} wrong, and believes that it is within {bound}"
                )
            });
        }
    }

    if let Some(measured) = state.measured {
        let (reported, real) = (ntp.duration(measured), measured.true_time);
        if (reported - real).abs() > worst_drift(real, ntp.tolerance_ppm) {
            verdicts.report(Property::DurationRight, &[me], || {
                let [reported, real] = told_apart([reported, real]);
                format!("{} reports {reported} for a duration of {real}", host())
            });
        }
    }
}

/// Returns the error of a measured offset, and the true round trip.
///
/// Either clock may drift or jump during the exchange, so its error is the mean over its two
/// timestamps.
fn judge(Exchange { stamps, true_stamps, offset, .. }: Exchange) -> (Reading, Reading) {
    let [e1, e2, e3, e4] = std::array::from_fn(|at| stamps[at] - true_stamps[at]);
    let true_offset = ((e2 + e3) - (e1 + e4)) / 2;
    let [t1, t2, t3, t4] = true_stamps;
    ((offset - true_offset).abs(), (t2 - t1) + (t4 - t3))
}
