//! How much one file may cost, with everything that it contains.

use std::cell::Cell;
use std::rc::Rc;

/// The maximum size of a file in bytes. One file may hold the hand-ins of a whole class.
pub const FILE_MAX: usize = 64 << 20;

/// The maximum number of bytes that all archives in a file unpack to.
pub const UNPACKED_MAX: u64 = 256 << 20;

/// The maximum number of files inside a file, and of its deliveries.
pub const ENTRIES_MAX: usize = 100_000;

/// The maximum number of archives and mails around a file.
pub const DEPTH_MAX: usize = 5;

/// The maximum number of cells of a table, or of values of a JSON file.
pub const VALUES_MAX: usize = 1_000_000;

/// The maximum length of a name in bytes. A name is copied to everything that it contains.
const NAME_MAX: usize = 500;

/// What is left for one file. Its copies share the bytes and the entries.
#[derive(Clone)]
pub struct Budget {
    depth: usize,
    left: Rc<Cell<(u64, usize)>>,
}

impl Budget {
    pub fn new() -> Self {
        Budget { depth: 0, left: Rc::new(Cell::new((UNPACKED_MAX, ENTRIES_MAX))) }
    }

    /// Returns the budget for the files inside this one.
    pub fn inside(&self) -> Result<Budget, String> {
        match self.depth < DEPTH_MAX {
            true => Ok(Budget { depth: self.depth + 1, left: self.left.clone() }),
            false => Err(format!("archives and mails are nested more than {DEPTH_MAX} deep")),
        }
    }

    /// Returns true for a file inside another.
    pub fn is_inside(&self) -> bool {
        self.depth > 0
    }

    /// Takes all of the bytes and entries, or nothing, so that a refused archive costs others nothing.
    pub fn spend(&self, bytes: u64, entries: usize) -> Result<(), String> {
        let (bytes_left, entries_left) = self.left.get();
        if entries > entries_left {
            return Err(format!("it goes past the limit of {ENTRIES_MAX} files inside one file"));
        }
        if bytes > bytes_left {
            return Err(format!("it unpacks past the limit of {} MiB", UNPACKED_MAX >> 20));
        }
        self.left.set((bytes_left - bytes, entries_left - entries));
        Ok(())
    }
}

/// Returns the reason for refusing a file of more than [`FILE_MAX`] bytes.
pub fn too_large() -> String {
    format!("this is too large; a hand-in has at most {} MiB", FILE_MAX >> 20)
}

/// Refuses a file with too many values, before memory is allocated for each.
pub fn check_values(count: usize) -> Result<(), String> {
    match count <= VALUES_MAX {
        true => Ok(()),
        false => Err(format!("the file has more than {VALUES_MAX} values; export it in parts")),
    }
}

/// Returns a name on one line, and of a bounded length.
pub fn short(name: &str) -> String {
    name[..name.floor_char_boundary(NAME_MAX)].trim().replace(char::is_control, " ")
}
