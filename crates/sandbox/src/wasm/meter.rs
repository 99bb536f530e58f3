//! Rewrites a module so that it keeps to its budgets.
//!
//! The new globals and locals come after the module's own. So no index changes, and most of the
//! module is copied as it is.

use wasm_encoder::{CodeSection, ConstExpr, Encode, ExportKind, GlobalType, RawSection, ValType};
use wasmparser::{FuncType, Parser, Payload, SectionLimited, TypeRef};

use super::abi::{FUEL, PAGES, SPARE_PAGES, STACK, STACK_POINTER};
use super::body::{self, Globals, Refusal};

/// Why a module with threads is refused.
pub const THREADS: &str = "it needs threads, which a WASI module cannot have here; \
    test the program as an ordinary executable";

/// A module that keeps to its budgets. The runtimes take no other.
pub struct Metered {
    pub(super) bytes: Vec<u8>,
    /// The namespace and the name of each imported function.
    pub(super) imports: Vec<(String, String)>,
}

impl Metered {
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
}

/// Returns the metered module, or why there is none. The runtime validates it.
pub fn meter(module: &[u8]) -> Result<Metered, String> {
    let mut rewriter = Rewriter::default();
    let mut payloads = Parser::new(0).parse_all(module);
    payloads.try_for_each(|payload| rewriter.take(module, payload?)).map_err(|Refusal(why)| why)?;
    Ok(Metered { bytes: rewriter.output.finish(), imports: rewriter.imports })
}

#[derive(Default)]
struct Rewriter {
    types: Vec<FuncType>,
    imports: Vec<(String, String)>,
    /// The index of each function's type.
    functions: Vec<u32>,
    initial_pages: i32,
    globals: Option<Globals>,
    code: CodeSection,
    output: wasm_encoder::Module,
}

impl Rewriter {
    fn take(&mut self, module: &[u8], payload: Payload) -> Result<(), Refusal> {
        let section = payload.as_section();
        let mut changed = None;
        match payload {
            Payload::TypeSection(types) => {
                self.types = types.into_iter_err_on_gc_types().collect::<Result<_, _>>()?;
            }
            Payload::ImportSection(imports) => {
                for import in imports {
                    let import = import?;
                    match import.ty {
                        TypeRef::Func(_) => {}
                        TypeRef::Memory(memory) if memory.shared => return Err(THREADS.into()),
                        _ => return Err("it imports more than functions".into()),
                    }
                    self.imports.push((import.module.into(), import.name.into()));
                }
            }
            Payload::FunctionSection(functions) => {
                self.functions = functions.into_iter().collect::<Result<_, _>>()?;
            }
            Payload::MemorySection(memories) => {
                match memories.into_iter().collect::<Result<Vec<_>, _>>()?[..] {
                    [memory] if memory.shared => return Err(THREADS.into()),
                    [memory] => self.initial_pages = memory.initial as i32,
                    _ => return Err("it needs several memories".into()),
                }
            }
            Payload::GlobalSection(globals) => {
                self.globals = Some(Globals::after(globals.count()));
                changed = Some(append(module, &globals, [0, 0, 0, self.initial_pages].map(global)));
            }
            Payload::ExportSection(exports) => {
                let own = exports.clone().into_iter().flatten().find(|it| it.name == STACK_POINTER);
                let globals = Globals { stack_pointer: own.map(|it| it.index), ..self.globals()? };
                let Globals { fuel, stack, spare_pages, pages, .. } = *self.globals.insert(globals);
                let new =
                    [(FUEL, fuel), (STACK, stack), (SPARE_PAGES, spare_pages), (PAGES, pages)];
                changed = Some(append(module, &exports, new.map(export)));
            }
            Payload::CodeSectionEntry(function) => {
                let index = self.functions.get(self.code.len() as usize);
                let signature = index.and_then(|index| self.types.get(*index as usize));
                let signature = signature.ok_or("a function has no type")?;
                self.code.raw(&body::rewrite(module, &function, signature, self.globals()?)?);
                if self.code.len() as usize == self.functions.len() {
                    self.output.section(&self.code);
                }
            }
            Payload::CodeSectionStart { .. } | Payload::CustomSection(_) => return Ok(()),
            _ => {}
        }
        if let Some((id, range)) = section {
            let data = changed.as_deref().unwrap_or(&module[range]);
            self.output.section(&RawSection { id, data });
        }
        Ok(())
    }

    /// Every compiler's output has globals, if only a stack pointer.
    fn globals(&self) -> Result<Globals, Refusal> {
        Ok(self.globals.ok_or("it has no globals")?)
    }
}

/// Returns the content of a section with further entries.
fn append<T>(module: &[u8], section: &SectionLimited<T>, entries: [Vec<u8>; 4]) -> Vec<u8> {
    let mut bytes = Vec::new();
    section.count().saturating_add(entries.len() as u32).encode(&mut bytes);
    bytes.extend_from_slice(&module[section.original_position()..section.range().end]);
    bytes.extend(entries.concat());
    bytes
}

fn global(value: i32) -> Vec<u8> {
    let mut bytes = Vec::new();
    GlobalType { val_type: ValType::I32, mutable: true, shared: false }.encode(&mut bytes);
    ConstExpr::i32_const(value).encode(&mut bytes);
    bytes
}

fn export((name, global): (&str, u32)) -> Vec<u8> {
    let mut bytes = Vec::new();
    name.encode(&mut bytes);
    ExportKind::Global.encode(&mut bytes);
    global.encode(&mut bytes);
    bytes
}
