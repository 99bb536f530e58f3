//! The list of systems, from the catalog.

use std::path::Path;

use interleave::lesson;
use interleave::protocols::{CATALOG, Family};
use interleave::scenario::library;

use super::{table_head, table_row};

pub fn all() -> String {
    let lessons = lesson::library::all().expect("the lessons");
    let scenarios: Vec<_> = library::all().iter().filter_map(|entry| entry.summary()).collect();
    let flaws: usize = CATALOG.iter().map(|entry| entry.info.flaws.len()).sum();
    let mut list = format!(
        "There are {} systems with {flaws} flaws, and {} lessons.\n",
        CATALOG.len(),
        lessons.len()
    );

    for family in Family::ALL {
        list += &format!("\n## {}\n\n", family.title());
        list += &table_head(&["system", "id", "idea", "based on", "first scenario", "lessons"]);
        for info in CATALOG.iter().filter(|it| it.family == family).map(|entry| entry.info) {
            let module = format!("crates/protocols/{}/src/{}", family.id(), info.id);
            let file = if Path::new(&module).is_dir() { "/mod.rs" } else { ".rs" };
            let first = scenarios.iter().find(|it| it.protocol == info.id).expect("a scenario");
            let own = lessons.iter().filter(|lesson| lesson.about == info.id);
            let own: Vec<String> = own.map(|lesson| format!("`{}`", lesson.id)).collect();
            list += &table_row(&[
                &format!("[{}](../../{module}{file})", info.title),
                &format!("`{}`", info.id),
                info.summary,
                info.reference,
                &format!("`{}`", first.id),
                &own.join(", "),
            ]);
        }
    }
    list
}
