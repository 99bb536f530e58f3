//! Finds the line that is running by reading the interpreter's frames, as a debugger would.
//!
//! Unlike `new Error().stack`, this works after a trap, is quick, and cannot be redefined by the
//! code. The interpreter notes its position only at calls and at operations that may throw. So a
//! loop without either has the line of the last one before it.

use wasmparser::BinaryReader;

use super::api::QuickJs;
use crate::wasm::{FUEL, Trap};

// The offsets of fields in the structures of `quickjs.c`.
const RUNTIME_CURRENT_FRAME: u32 = 660;
const FRAME_PREVIOUS: u32 = 0;
const FRAME_FUNCTION: u32 = 8;
const FRAME_PC: u32 = 28;
/// The class is the upper half of this word.
const OBJECT_CLASS: u32 = 8;
const OBJECT_BYTECODE: u32 = 24;
const BYTECODE_START: u32 = 12;
const BYTECODE_FILE: u32 = 56;
const BYTECODE_LINE: u32 = 60;
const BYTECODE_TABLE_LENGTH: u32 = 72;
const BYTECODE_TABLE: u32 = 76;

/// The classes of functions that have bytecode: plain, generator, async, and async generator.
const BYTECODE_CLASSES: [u32; 4] = [13, 17, 55, 59];

// The code decides how long the search takes, so it is bounded, and pays for a long table.
const FRAMES_MAX: usize = 32;
const TABLE_BYTES_MAX: u32 = 1 << 18;
const FREE_TABLE_BYTES: u32 = 1 << 10;

/// Where to look for the frames of one file.
#[derive(Clone, Copy, Default)]
pub struct Frames {
    runtime: u32,
    file: u32,
}

impl Frames {
    pub fn of_file(js: &mut QuickJs, name: &str) -> Result<Frames, Trap> {
        Ok(Frames { runtime: js.0.call("qjs_get_runtime_ptr", &[])?, file: js.atom(name)? })
    }

    /// Returns the line of the innermost call in the file. It saves time to name a number of
    /// innermost calls that are known to be `elsewhere`.
    pub fn line(self, js: &mut QuickJs, elsewhere: usize) -> Option<u32> {
        let mut next = field(js, self.runtime, RUNTIME_CURRENT_FRAME)?;
        for depth in 0..FRAMES_MAX {
            let frame = next;
            next = field(js, frame, FRAME_PREVIOUS)?;
            if depth < elsewhere {
                continue;
            }
            let function = field(js, frame, FRAME_FUNCTION)?;
            if !BYTECODE_CLASSES.contains(&(field(js, function, OBJECT_CLASS)? >> 16)) {
                continue;
            }
            let bytecode = field(js, function, OBJECT_BYTECODE)?;
            if field(js, bytecode, BYTECODE_FILE)? == self.file {
                let start = field(js, bytecode, BYTECODE_START)?;
                let pc = field(js, frame, FRAME_PC)?.saturating_sub(start);
                let table = line_table(js, bytecode)?;
                return line_before(pc, field(js, bytecode, BYTECODE_LINE)?, &table);
            }
        }
        None
    }
}

/// Reads a word of a structure, unless its address is null.
fn field(js: &mut QuickJs, structure: u32, offset: u32) -> Option<u32> {
    js.word(structure.checked_add(offset).filter(|_| structure != 0)?).ok()
}

fn line_table(js: &mut QuickJs, bytecode: u32) -> Option<Vec<u8>> {
    let address = field(js, bytecode, BYTECODE_TABLE)?;
    let length = field(js, bytecode, BYTECODE_TABLE_LENGTH)?.min(TABLE_BYTES_MAX);
    if length > FREE_TABLE_BYTES {
        let fuel = js.0.global(FUEL);
        js.0.set_global(FUEL, fuel - length as i32);
    }
    let mut table = vec![0; length as usize];
    js.0.read(address, &mut table).ok().map(|()| table)
}

/// Returns the line of the instruction that ends at `pc`. Each entry of the table advances the
/// position, the line and the column. Small steps of the first two share a byte.
fn line_before(pc: u32, first_line: u32, table: &[u8]) -> Option<u32> {
    let zigzag = |number: u32| (number >> 1) as i32 ^ -((number & 1) as i32);
    let mut table = BinaryReader::new(table, 0);
    let (mut position, mut line) = (0u32, first_line);
    while !table.eof() {
        let (bytes, lines) = match table.read_u8().ok()?.checked_sub(1) {
            Some(both) => (u32::from(both / 5), i32::from(both % 5) - 1),
            None => (table.read_var_u32().ok()?, zigzag(table.read_var_u32().ok()?)),
        };
        let _columns = table.read_var_u32().ok()?;
        position = position.checked_add(bytes)?;
        if position >= pc {
            break;
        }
        line = line.checked_add_signed(lines)?;
    }
    Some(line)
}
