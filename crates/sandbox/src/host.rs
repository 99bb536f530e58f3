//! The imports of the interpreter: all that the code can reach outside its own memory.

use super::limits::MIB;
use super::quickjs::{Frames, QuickJs, Value};
use super::turn::Fault;
use super::wasm::{FUEL, SPARE_PAGES, STACK, Trap};
use super::wire::{self, Output};

/// WASI's error for a function that is not supported.
const ENOSYS: u32 = 52;
/// A record passes a function of the prelude, its `emit`, and the host's function.
const EMITTING_FRAMES: usize = 3;

/// What the host collects during one event.
#[derive(Default)]
pub struct Host {
    pub frames: Frames,
    pub memory_bytes: usize,
    pub output: Output,
    pub rejections: Vec<Rejection>,
    /// The first fault. Later ones are its consequences.
    pub fault: Option<Fault>,
}

/// A promise was rejected without a handler, or has got one since.
pub struct Rejection {
    pub promise: Value,
    pub reason: Value,
    pub is_handled: bool,
}

impl Host {
    /// Answers the call of an import.
    pub fn answer(&mut self, js: &mut QuickJs, import: &str, arguments: [u32; 5]) -> u32 {
        self.try_answer(js, import, arguments).unwrap_or_else(|Trap| {
            self.note_trap(js);
            // The interpreter traps at its next call, before any `catch` of the code.
            js.0.set_global(STACK, i32::MIN / 2);
            0
        })
    }

    fn try_answer(
        &mut self,
        js: &mut QuickJs,
        import: &str,
        arguments: [u32; 5],
    ) -> Result<u32, Trap> {
        match (import, arguments) {
            ("host_call", [_name, _name_length, _this, 1, values]) => {
                let record = Value(js.word(values)?);
                let record = js.text(record, wire::RECORD_BYTES)?;
                let added = self.output.add(&record, || self.frames.line(js, EMITTING_FRAMES));
                added.map_err(|fault| self.stop(js, fault))?;
                Ok(js.undefined()?.0)
            }
            ("host_promise_rejection", [promise, reason, is_handled, ..]) => {
                let (promise, reason) = (Value(promise), Value(reason));
                self.rejections.push(Rejection { promise, reason, is_handled: is_handled != 0 });
                Ok(0)
            }
            ("host_module_normalize", _) => {
                Err(self.stop(js, "it used `import`, but there are no modules".to_string().into()))
            }
            ("host_get_timezone_offset", _) => Ok(0),
            // The prelude has the node's own clocks and random numbers. These only seed hashes.
            ("clock_time_get", [_clock, _precision, time, ..]) => {
                js.0.write(time, &[0; 8]).map(|()| 0)
            }
            ("random_get", [buffer, length @ ..=256, ..]) => {
                js.0.write(buffer, &vec![0; length as usize]).map(|()| 0)
            }
            ("fd_close" | "fd_fdstat_get" | "fd_seek" | "fd_write", _) => Ok(ENOSYS),
            _ => Err(Trap),
        }
    }

    /// Records a fault, at the line that is running unless it has one.
    pub fn stop(&mut self, js: &mut QuickJs, fault: Fault) -> Trap {
        if self.fault.is_none() {
            let line = fault.line.or_else(|| self.frames.line(js, 0));
            self.fault = Some(Fault { line, ..fault });
        }
        Trap
    }

    /// Records why the interpreter has trapped.
    pub fn note_trap(&mut self, js: &mut QuickJs) {
        let message = if js.0.global(FUEL) < 0 && self.output.watches_clock {
            "it did not finish one event within its fuel; Date.now() and performance.now() stand \
             still while code runs, so wait with `await node.sleep(ms)`"
                .into()
        } else if js.0.global(FUEL) < 0 {
            "it did not finish one event within its fuel, as in an endless loop".into()
        } else if js.0.global(SPARE_PAGES) < 0 {
            format!("it needed more than {} MiB of memory", self.memory_bytes / MIB)
        } else if js.0.global(STACK) < 0 {
            "its calls or data are nested too deeply, as in an endless recursion".into()
        } else {
            "it crashed the JavaScript interpreter".into()
        };
        self.stop(js, Fault { message, line: None, column: None });
    }
}
