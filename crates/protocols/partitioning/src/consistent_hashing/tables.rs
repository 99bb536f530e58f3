//! A cache of placement tables. All servers derive the same table from a list of servers, and a
//! large one takes milliseconds to compute.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use super::table::Table;
use interleave_blocks::placement::Server;

/// How many tables are kept. An older one is computed again if a server needs it.
const KEPT: usize = 8;

type Cached = (Rc<[Server]>, Rc<Table>);

/// The latest tables, each with its servers. No run depends on what is in the cache.
#[derive(Clone, Default)]
pub struct Tables(Rc<RefCell<VecDeque<Cached>>>);

impl Tables {
    /// Returns the table for these servers, and calls `compute` if it is not in the cache.
    pub(crate) fn of(&self, servers: &Rc<[Server]>, compute: impl FnOnce() -> Table) -> Rc<Table> {
        let mut tables = self.0.borrow_mut();
        if let Some((_, table)) = tables.iter().find(|(known, _)| known == servers) {
            return table.clone();
        }
        let table = Rc::new(compute());
        tables.truncate(KEPT - 1);
        tables.push_front((servers.clone(), table.clone()));
        table
    }
}

impl fmt::Debug for Tables {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Tables")
    }
}
