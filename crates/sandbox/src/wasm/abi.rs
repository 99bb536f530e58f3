//! What a metered module and its host see of each other.
//!
//! The module exports three budgets as globals. The host fills them, and the module traps as soon
//! as one is negative.

use std::cell::RefCell;
use std::rc::Rc;

/// The budget for calls, turns of loops and bulk copies.
pub const FUEL: &str = "meter.fuel";
/// The budget for the frames of unfinished calls, in slots of about one local variable.
pub const STACK: &str = "meter.stack";
/// The budget for growing the memory.
pub const SPARE_PAGES: &str = "meter.spare_pages";
/// The size of the memory as the module sees it. The real memory cannot shrink, so it may be
/// larger after an earlier state was restored.
pub const PAGES: &str = "meter.pages";
/// The name that LLVM gives to the pointer into the stack in memory.
pub const STACK_POINTER: &str = "__stack_pointer";

pub const PAGE_BYTES: u32 = 1 << 16;

/// A call was aborted, or an address was outside the memory. Runtimes word the reason differently,
/// so it is left to the budgets to tell.
#[derive(Debug)]
pub struct Trap;

/// An instance, between calls or while it waits for an import. Naming an export that the module
/// lacks is a programming error.
pub trait Sandbox {
    /// Calls a function of up to four `i32`s. Returns 0 if it has no result.
    fn call(&mut self, function: &'static str, arguments: &[u32]) -> Result<u32, Trap>;
    fn global(&mut self, name: &'static str) -> i32;
    fn set_global(&mut self, name: &'static str, value: i32);
    fn read(&mut self, address: u32, buffer: &mut [u8]) -> Result<(), Trap>;
    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap>;
    /// Grows the real memory to at least this size.
    fn reserve(&mut self, pages: u32) -> Result<(), Trap>;

    /// Returns four bytes as a number, if the runtime has a quicker way to them than `read`.
    fn peek(&self, _address: u32) -> Option<u32> {
        None
    }
}

/// Answers the calls of all imports, given the name and the first arguments. Those that are missing
/// or no `i32` read as 0. It can abort the module by overdrawing a budget.
pub type Host = Rc<dyn Fn(&mut dyn Sandbox, &str, [u32; 5]) -> u32>;

/// The exports that have been used. Asking the runtime for one takes longer than calling it.
pub struct Exports<T>(RefCell<Vec<(&'static str, T)>>);

impl<T: Clone> Exports<T> {
    pub fn new() -> Self {
        Exports(RefCell::default())
    }

    pub fn get(&self, name: &'static str, find: impl FnOnce() -> T) -> T {
        let mut known = self.0.borrow_mut();
        // Comparing addresses is enough: a name that has two of them is listed twice.
        let place = known.iter().position(|(other, _)| std::ptr::eq(*other, name));
        let place = place.unwrap_or_else(|| {
            known.push((name, find()));
            known.len() - 1
        });
        known[place].1.clone()
    }
}
