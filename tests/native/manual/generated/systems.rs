//! The list of systems, from the catalog.

use std::path::Path;

use interleave::lesson;
use interleave::protocols::{CATALOG, Family};
use interleave::scenario::library;

use crate::manual::page::below;

pub fn all() -> String {
    let lessons = lesson::library::all().expect("the lessons");
    let scenarios: Vec<_> = library::all().iter().filter_map(|entry| entry.summary()).collect();
    let files =
        ["crates/lesson/lessons", "crates/scenario/library"].map(Path::new).map(below).concat();
    let link = |name: &str| {
        let file = files.iter().find(|file| file.ends_with(name)).expect("a file");
        let id = file.file_stem().expect("a name").display();
        format!("[`{id}`](../../{})", file.display().to_string().replace('\\', "/"))
    };
    let flaws: usize = CATALOG.iter().map(|entry| entry.info.flaws.len()).sum();
    let mut list = format!(
        "There are {} systems with {flaws} flaws, and {} lessons.\n",
        CATALOG.len(),
        lessons.len()
    );

    for family in Family::ALL {
        list += &format!("\n## {}\n\n", family.title());
        for info in CATALOG.iter().filter(|it| it.family == family).map(|entry| entry.info) {
            let module = format!("crates/protocols/{}/src/{}", family.id(), info.id);
            let file = if Path::new(&module).is_dir() { "/mod.rs" } else { ".rs" };
            let first = scenarios.iter().find(|it| it.protocol == info.id).expect("a scenario");
            let own = lessons.iter().filter(|lesson| lesson.about == info.id);
            let own: Vec<String> = own.map(|it| link(&format!("{}.md", it.id))).collect();
            list += &format!("- **[{}](../../{module}{file})** (`{}`). ", info.title, info.id);
            list += &format!("{}\n  - Source: {}\n", info.summary, info.reference);
            let first = link(&format!("{}.scenario", first.id));
            list += &format!("  - First scenario: {first}\n");
            if !own.is_empty() {
                list += &format!("  - Lessons: {}\n", own.join(", "));
            }
        }
    }
    list
}
