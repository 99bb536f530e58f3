//! The two laws, for the picture. They predict a run from its parameters, and never affect it.

use super::Scaling;
use super::coordinator::THOUSANDTHS;
use interleave_model::types::SECOND;

/// The Universal Scalability Law, γN / (1 + α(N − 1) + βN(N − 1)), in [`THOUSANDTHS`].
///
/// With `serial + parallel` as the unit of time, γ is the speed, α is `serial` and β is
/// `coordination`.
pub fn usl(protocol: &Scaling, workers: u32) -> u64 {
    let Scaling { serial_us, parallel_us, coordination_us, speed, .. } = *protocol;
    let n = u64::from(workers);
    let cost = serial_us + parallel_us + serial_us * (n - 1) + coordination_us * n * (n - 1);
    THOUSANDTHS * SECOND * speed * n / cost
}

/// Amdahl's law, which is the USL without coordination.
pub fn amdahl(protocol: &Scaling, workers: u32) -> u64 {
    usl(&Scaling { coordination_us: 0, ..protocol.clone() }, workers)
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::info::Params;
    use interleave_sim::protocol::Protocol;

    /// The R package `usl` fits α = 0.0277285, β = 0.0001044 and γ = 89.995 to its SPEC SDM91 data.
    /// It reports a peak of 1,884 at 96.5 processors, and Amdahl's limit of 3,246.
    #[test]
    fn the_laws_have_the_published_peak_and_limit() {
        // One request takes 1,000 / γ seconds, so that a thousandth is the package's unit.
        let published = Scaling {
            serial_us: 308_112,
            parallel_us: 11_111_728 - 308_112,
            coordination_us: 1_160,
            speed: 1_000,
            ..Scaling::new(&Params::defaults(Scaling::INFO))
        };
        let whole = |thousandths: u64| (thousandths + THOUSANDTHS / 2) / THOUSANDTHS;
        let peak = (1..1_000).max_by_key(|&workers| usl(&published, workers)).expect("a number");
        assert!([96, 97].contains(&peak), "{peak}");
        assert_eq!(whole(usl(&published, peak)), 1_884);
        assert_eq!(whole(amdahl(&published, 10_000_000)), 3_246);
    }
}
