//! The results of a sweep as a table, a file and a plot.

use super::figures::{FIGURES, Figures};
use super::plan::{Plan, Point, RATE};
use crate::formats::csv;
use interleave_draw::{Drawing, panels};
use interleave_model::types::NodeNames;
use interleave_model::view::{Axis, Form, Panel, Series, Tone, Unit};
use interleave_scenario::units::read_time;
use interleave_sim::load::decimal;

/// The runs that have ended so far.
#[derive(Clone, Copy)]
pub struct Report<'a> {
    /// The sweep.
    pub plan: &'a Plan,
    /// The results, in the order of [`Plan::texts`].
    pub runs: &'a [Figures],
}

impl<'a> Report<'a> {
    /// A head, and a row for each combination of values: the means over its seeds, and the range of the
    /// figure at that place in [`FIGURES`]. A column without any value is left out.
    pub fn table(self, figure: usize) -> Vec<Vec<String>> {
        let mut head: Vec<String> = self.plan.settings.clone();
        head.extend(FIGURES.iter().map(|it| it.name.to_string()));
        head.extend(["open", "busiest"].map(str::to_string));
        head.push(format!("range of {}", FIGURES[figure].name));

        let rows = self.points().map(|(point, runs)| {
            let mean = |(place, figure): (usize, &super::Figure)| {
                let values = values(runs, place);
                let mean = values.iter().sum::<u64>().checked_div(values.len() as u64);
                mean.map_or(NONE.to_string(), |mean| figure.show(mean))
            };
            let mut busiest: Vec<&str> =
                runs.iter().filter_map(|it| it.busiest.as_deref()).collect();
            busiest.sort_unstable();
            busiest.dedup();
            let shown = values(runs, figure);
            let range = shown.iter().min().zip(shown.iter().max()).map(|(least, most)| {
                format!("{} to {}", FIGURES[figure].show(*least), FIGURES[figure].show(*most))
            });

            let mut row = point.values.clone();
            row.extend(FIGURES.iter().enumerate().map(mean));
            row.push((runs.iter().map(|it| it.open).sum::<u64>() / runs.len() as u64).to_string());
            row.push(if busiest.is_empty() { NONE.to_string() } else { busiest.join(", ") });
            row.push(range.unwrap_or(NONE.to_string()));
            row
        });
        let rows: Vec<Vec<String>> = rows.collect();
        let is_used = |column: &usize| rows.iter().any(|row| row[*column] != NONE);
        let used: Vec<usize> = (0..head.len()).filter(is_used).collect();
        let cells = |row: &Vec<String>| used.iter().map(|column| row[*column].clone()).collect();
        [&head].into_iter().chain(&rows).map(cells).collect()
    }

    /// A sentence for each run that has a problem.
    pub fn problems(self) -> Vec<String> {
        let told = self.each_run().filter_map(|(point, seed, run)| {
            let mut words = self.assignments(point, 0);
            words.push(format!("seed {seed}"));
            Some(format!("{}: {}", words.join(", "), run.problem.as_ref()?))
        });
        told.collect()
    }

    /// A row for each run.
    pub fn csv(self) -> String {
        let mut head: Vec<String> = self.plan.settings.clone();
        head.push("seed".to_string());
        head.extend(FIGURES.iter().map(|it| format!("{}{}", it.name, it.suffix)));
        head.extend(["open", "busiest", "problem"].map(str::to_string));

        let text = |text: &Option<String>| text.as_deref().map(csv::text).unwrap_or_default();
        let rows = self.each_run().map(|(point, seed, run)| {
            // The parser has accepted each value, so none is a formula.
            let mut row = point.values.clone();
            row.push(seed.to_string());
            row.extend(
                run.values.iter().map(|it| it.map(|it| decimal(it, 1_000)).unwrap_or_default()),
            );
            row.extend([run.open.to_string(), text(&run.busiest), text(&run.problem)]);
            row
        });
        csv::table(&[head].into_iter().chain(rows).collect::<Vec<_>>())
    }

    /// Each run with its values and its seed.
    pub fn each_run(self) -> impl Iterator<Item = (&'a Point, u64, &'a Figures)> {
        self.points().flat_map(move |(point, runs)| {
            self.plan.seeds.iter().zip(runs).map(move |(seed, run)| (point, *seed, run))
        })
    }

    /// A figure against the first setting, with a line for each combination of the other settings. If
    /// the first has no numbers, each combination is a mark of its own.
    pub fn plot(self, figure: usize) -> Panel {
        let along: Option<Vec<(Unit, i64)>> =
            self.plan.points.iter().map(|point| number(point.values.first()?)).collect();
        let x = match (&along, self.plan.axis) {
            (Some(_), Some(RATE)) => Axis::from("requests a second", Unit::Number, 0, 1),
            (Some(along), Some(setting)) => Axis::new(setting, along[along.len() - 1].0),
            _ => Axis::from("row of the table", Unit::Number, 0, self.plan.points.len() as i64 + 1),
        };

        let mut series: Vec<Series> = Vec::new();
        for (place, (point, runs)) in self.points().enumerate() {
            let label = self.assignments(point, usize::from(along.is_some())).join(", ");
            let label = if label.is_empty() { FIGURES[figure].name.to_string() } else { label };
            if series.last().is_none_or(|last| last.label != label) {
                let (generation, points) = (Some(series.len() as u64 + 1), Vec::new());
                series.push(Series {
                    label,
                    form: Form::Line,
                    generation,
                    tone: Tone::Neutral,
                    points,
                });
            }
            let x = along.as_ref().map_or(place as i64 + 1, |along| along[place].1);
            if let Some(Series { points, .. }) = series.last_mut() {
                points.extend(values(runs, figure).into_iter().map(|y| (x, y as i64)));
                points.sort_unstable();
            }
        }
        let y = Axis::from(FIGURES[figure].label, FIGURES[figure].unit, 0, 1_000);
        Panel::Plot { title: "mean and range over the seeds", x, y, series, levels: Vec::new() }
    }

    /// The plot as a picture for a file.
    pub fn drawing(self, figure: usize) -> Drawing {
        const SIZE: (f64, f64) = (720.0, 480.0);
        const MARGIN: f64 = 16.0;
        let (names, inner) = (NodeNames { servers: 0, clients: 0 }, 2.0 * MARGIN);
        let plot = panels::large(&self.plot(figure), names, SIZE.0 - inner, SIZE.1 - inner);
        let mut drawing = Drawing::new(SIZE.0, plot.height + inner, plot.label.clone());
        drawing.push(plot.placed(interleave_draw::Point::new(MARGIN, MARGIN)));
        drawing
    }

    fn points(self) -> impl Iterator<Item = (&'a Point, &'a [Figures])> {
        self.plan.points.iter().zip(self.runs.chunks(self.plan.seeds.len()))
    }

    /// `nodes=3` for each setting but the first few.
    fn assignments(self, point: &Point, skipped: usize) -> Vec<String> {
        let pairs = self.plan.settings.iter().zip(&point.values).skip(skipped);
        pairs.map(|(setting, value)| format!("{setting}={value}")).collect()
    }
}

/// A cell without a value.
const NONE: &str = "–";

fn values(runs: &[Figures], figure: usize) -> Vec<u64> {
    runs.iter().filter_map(|run| run.values[figure]).collect()
}

fn number(value: &str) -> Option<(Unit, i64)> {
    let time = || Some((Unit::Time, read_time(value).ok()? as i64));
    value.parse().ok().map(|number| (Unit::Number, number)).or_else(time)
}
