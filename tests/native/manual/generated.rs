//! The parts of the manual that are written from the code.

use std::path::Path;

use interleave::lesson;
use interleave::protocols::{CATALOG, Family};
use interleave::scenario::library;

use crate::expected;

#[test]
fn the_list_of_systems_is_the_catalog() {
    let lessons = lesson::library::all().expect("the lessons");
    let scenarios: Vec<_> = library::all().iter().filter_map(|entry| entry.summary()).collect();
    let flaws: usize = CATALOG.iter().map(|entry| entry.info.flaws.len()).sum();
    let mut list = format!(
        "\nThere are {} systems with {flaws} flaws, and {} lessons.\n",
        CATALOG.len(),
        lessons.len()
    );

    for family in Family::ALL {
        list += &format!("\n## {}\n\n", family.title());
        list += "| system | id | idea | after | first scenario | lessons |\n|---|---|---|---|---|---|\n";
        for info in CATALOG.iter().filter(|it| it.family == family).map(|entry| entry.info) {
            let module = format!("crates/protocols/{}/src/{}", family.id(), info.id);
            let file = if Path::new(&module).is_dir() { "/mod.rs" } else { ".rs" };
            let first = scenarios.iter().find(|it| it.protocol == info.id).expect("a scenario");
            let own = lessons.iter().filter(|lesson| lesson.about == info.id);
            let own: Vec<String> = own.map(|lesson| format!("`{}`", lesson.id)).collect();
            let cells = [
                format!("[{}](../../{module}{file})", info.title),
                format!("`{}`", info.id),
                info.summary.to_string(),
                info.reference.to_string(),
                format!("`{}`", first.id),
                own.join(", "),
            ];
            list += &format!("| {} |\n", cells.join(" | "));
        }
    }

    let file = expected::file("../docs/reference/systems.md");
    let text = file.data();
    let (written, _) = text.split_once("-->\n").expect("the line that begins the list");
    file.assert_eq(&format!("{written}-->\n{list}"));
}
