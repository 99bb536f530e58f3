//! Meters the body of one function.

use wasm_encoder::{BlockType, Encode, InstructionSink, ValType};
use wasmparser::{BinaryReaderError, FuncType, FunctionBody, Operator};

use super::abi::PAGE_BYTES;

/// What a frame takes beside its locals: the return address, saved registers and temporaries.
const FRAME_SLOTS: u32 = 12;
/// A function without calls may use memory below the stack pointer without moving it.
const STACK_MARGIN_BYTES: i32 = 1 << 12;
/// Browsers refuse a function with more.
const LOCALS_MAX: u32 = 50_000;
/// A bulk copy or fill of this size takes about as long as a call.
const BYTES_PER_FUEL: i32 = 16;
/// The locals that are added for intermediate values.
const SCRATCH: [ValType; 3] = [ValType::I32, ValType::F32, ValType::F64];

/// Why a module cannot be metered.
pub struct Refusal(pub String);

impl From<&str> for Refusal {
    fn from(why: &str) -> Refusal {
        Refusal(why.into())
    }
}

impl From<BinaryReaderError> for Refusal {
    fn from(error: BinaryReaderError) -> Refusal {
        Refusal(format!("{} at byte {}", error.message(), error.offset()))
    }
}

/// The indices of the meter's globals.
#[derive(Clone, Copy)]
pub struct Globals {
    pub fuel: u32,
    pub stack: u32,
    pub spare_pages: u32,
    pub pages: u32,
    /// The module's own pointer into the stack that C and Rust keep in memory, if it exports one.
    pub stack_pointer: Option<u32>,
}

impl Globals {
    pub fn after(count: u32) -> Globals {
        let [fuel, stack, spare_pages, pages] = [0, 1, 2, 3].map(|n| count.saturating_add(n));
        Globals { fuel, stack, spare_pages, pages, stack_pointer: None }
    }
}

/// Returns the new body. The old one becomes a block in it, so that there is a single exit at which
/// the frame is given back.
pub fn rewrite(
    module: &[u8],
    body: &FunctionBody,
    signature: &FuncType,
    globals: Globals,
) -> Result<Vec<u8>, Refusal> {
    let (head, locals) = declare_locals(module, body, signature)?;
    let mut block = Code { bytes: Vec::new(), globals, scratch: locals };
    block.sink().block(result_type(signature)?);
    let has_calls = block.translate(module, body)?;

    // A function without calls cannot recurse, and its loops pay for themselves.
    let mut code = Code { bytes: head, ..block };
    let frame = (FRAME_SLOTS + locals) as i32;
    if has_calls {
        code.spend(globals.fuel, 1);
        code.spend(globals.stack, frame);
    }
    code.bytes.append(&mut block.bytes);
    if has_calls {
        code.sink().global_get(globals.stack).i32_const(frame).i32_add().global_set(globals.stack);
    }
    code.sink().end();
    Ok(code.bytes)
}

/// Returns the new declarations of locals, and how many the function had, with its parameters.
fn declare_locals(
    module: &[u8],
    body: &FunctionBody,
    signature: &FuncType,
) -> Result<(Vec<u8>, u32), Refusal> {
    let mut groups = body.get_locals_reader()?;
    let start = groups.original_position();
    let mut locals = signature.params().len() as u32;
    for _ in 0..groups.get_count() {
        locals = locals.saturating_add(groups.read()?.0);
    }
    if locals > LOCALS_MAX {
        return Err("a function has too many locals".into());
    }

    let mut bytes = Vec::new();
    (groups.get_count() + SCRATCH.len() as u32).encode(&mut bytes);
    bytes.extend_from_slice(&module[start..groups.original_position()]);
    for kind in SCRATCH {
        1u32.encode(&mut bytes);
        kind.encode(&mut bytes);
    }
    Ok((bytes, locals))
}

fn result_type(signature: &FuncType) -> Result<BlockType, Refusal> {
    Ok(match signature.results() {
        [] => BlockType::Empty,
        [wasmparser::ValType::I32] => BlockType::Result(ValType::I32),
        [wasmparser::ValType::I64] => BlockType::Result(ValType::I64),
        [wasmparser::ValType::F32] => BlockType::Result(ValType::F32),
        [wasmparser::ValType::F64] => BlockType::Result(ValType::F64),
        _ => return Err("a function returns more than a number".into()),
    })
}

/// What happens to an instruction.
enum Edit {
    Append(fn(&mut Code)),
    Prepend(fn(&mut Code)),
    Replace(fn(&mut Code)),
    /// A `return` becomes a branch out of the old body.
    Leave,
}

struct Code {
    bytes: Vec<u8>,
    globals: Globals,
    /// The index of the first local of [`SCRATCH`].
    scratch: u32,
}

impl Code {
    /// Adds the metered instructions of a body. Returns true if one of them is a call.
    fn translate(&mut self, module: &[u8], body: &FunctionBody) -> Result<bool, Refusal> {
        let mut reader = body.get_operators_reader()?;
        let mut copied = reader.original_position();
        let (mut open_blocks, mut has_calls) = (1, false);
        while open_blocks > 0 {
            let start = reader.original_position();
            let operator = reader.read()?;
            match operator {
                Operator::Block { .. } | Operator::If { .. } | Operator::Loop { .. } => {
                    open_blocks += 1;
                }
                Operator::End => open_blocks -= 1,
                Operator::Call { .. } | Operator::CallIndirect { .. } => has_calls = true,
                _ => {}
            }
            let Some(edit) = self.edit_of(&operator)? else { continue };
            let end = reader.original_position();
            let (cut, resume) = match edit {
                Edit::Append(_) => (end, end),
                Edit::Prepend(_) => (start, start),
                Edit::Replace(_) | Edit::Leave => (start, end),
            };
            self.bytes.extend_from_slice(&module[copied..cut]);
            copied = resume;
            match edit {
                Edit::Append(write) | Edit::Prepend(write) | Edit::Replace(write) => write(self),
                Edit::Leave => _ = self.sink().br(open_blocks - 1),
            }
        }
        self.bytes.extend_from_slice(&module[copied..reader.original_position()]);
        Ok(has_calls)
    }

    fn edit_of(&self, operator: &Operator) -> Result<Option<Edit>, Refusal> {
        use Operator::*;
        Ok(Some(match operator {
            Loop { .. } => Edit::Append(|code| code.spend(code.globals.fuel, 1)),
            Return => Edit::Leave,
            MemoryCopy { .. } | MemoryFill { .. } | MemoryInit { .. } => {
                Edit::Prepend(Code::pay_for_bytes)
            }
            MemorySize { .. } => Edit::Replace(Code::memory_size),
            MemoryGrow { .. } => Edit::Replace(Code::memory_grow),
            F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor
            | F32Trunc | F32Nearest | F32DemoteF64 => Edit::Append(Code::canonical_f32),
            F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor
            | F64Trunc | F64Nearest | F64PromoteF32 => Edit::Append(Code::canonical_f64),
            GlobalSet { global_index } if Some(*global_index) == self.globals.stack_pointer => {
                Edit::Prepend(Code::check_stack_pointer)
            }
            GlobalSet { global_index } if *global_index >= self.globals.fuel => {
                return Err("it sets a global that it does not have".into());
            }
            ReturnCall { .. }
            | ReturnCallIndirect { .. }
            | ReturnCallRef { .. }
            | CallRef { .. }
            | Try { .. }
            | TryTable { .. }
            | TableSet { .. }
            | TableGrow { .. }
            | TableFill { .. }
            | TableCopy { .. }
            | TableInit { .. } => {
                return Err("it uses tail calls, exceptions or references".into());
            }
            _ => return Ok(None),
        }))
    }

    fn sink(&mut self) -> InstructionSink<'_> {
        InstructionSink::new(&mut self.bytes)
    }

    fn spend(&mut self, budget: u32, amount: i32) {
        let rest = self.scratch;
        let mut code = self.sink();
        code.global_get(budget).i32_const(amount).i32_sub().local_tee(rest).global_set(budget);
        code.local_get(rest);
        self.trap_if_negative();
    }

    fn trap_if_negative(&mut self) {
        self.sink().i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
    }

    /// The length is the last operand of every bulk instruction.
    fn pay_for_bytes(&mut self) {
        let (fuel, length) = (self.globals.fuel, self.scratch);
        let mut code = self.sink();
        code.local_tee(length).global_get(fuel);
        code.local_get(length).i32_const(BYTES_PER_FUEL.ilog2() as i32).i32_shr_u();
        code.i32_sub().global_set(fuel).global_get(fuel);
        self.trap_if_negative();
    }

    /// Large frames can fill the stack in memory, which grows towards address 0, before the budget
    /// for frames is used up. That is reported in the same way.
    fn check_stack_pointer(&mut self) {
        let (stack, pointer) = (self.globals.stack, self.scratch);
        let mut code = self.sink();
        code.local_tee(pointer).local_get(pointer).i32_const(STACK_MARGIN_BYTES).i32_lt_s();
        code.if_(BlockType::Empty).i32_const(-1).global_set(stack).unreachable().end();
    }

    fn memory_size(&mut self) {
        let pages = self.globals.pages;
        self.sink().global_get(pages);
    }

    fn memory_grow(&mut self) {
        let (Globals { spare_pages, pages, .. }, more) = (self.globals, self.scratch);
        let mut code = self.sink();
        code.local_tee(more).global_get(spare_pages).i32_gt_u().if_(BlockType::Empty);
        code.i32_const(-1).global_set(spare_pages).unreachable().end();
        code.global_get(spare_pages).local_get(more).i32_sub().global_set(spare_pages);

        // The old size stays on the stack twice: as the result, and as the start of the new pages.
        code.global_get(pages).global_get(pages);
        code.global_get(pages).local_get(more).i32_add().global_set(pages);

        // The real memory gets a quarter more, because each growth is slow in WebKit.
        code.global_get(pages).memory_size(0).i32_gt_u().if_(BlockType::Empty);
        code.global_get(pages).i32_const(5).i32_mul().i32_const(4).i32_div_u();
        code.memory_size(0).i32_sub().memory_grow(0).drop().end();

        // Another state may have used these pages. If the real memory could not grow, this traps.
        code.i32_const(PAGE_BYTES as i32).i32_mul().i32_const(0);
        code.local_get(more).i32_const(PAGE_BYTES as i32).i32_mul().memory_fill(0);
    }

    /// Processors differ in the bits of the NaNs that they compute, and a program can read them.
    fn canonical_f32(&mut self) {
        let (x, nan) = (self.scratch + 1, f32::from_bits(0x7fc << 20));
        self.sink().local_tee(x).f32_const(nan).local_get(x).local_get(x).f32_eq().select();
    }

    fn canonical_f64(&mut self) {
        let (x, nan) = (self.scratch + 2, f64::from_bits(0x7ff8 << 48));
        self.sink().local_tee(x).f64_const(nan).local_get(x).local_get(x).f64_eq().select();
    }
}
