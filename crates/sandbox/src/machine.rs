//! One instance of the interpreter with the prelude. It handles an event within the limits.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::mem;
use std::rc::Rc;

use super::host::{Host, Rejection};
use super::limits::{self, FUEL_PER_EVENT, FUEL_TO_COMPILE, STACK_SLOTS};
use super::program::{Program, Role};
use super::quickjs::{self, Eval, Frames, Image, QuickJs, Value};
use super::turn::{Effect, Fault, Observation, Shown, Turn};
use super::wasm::{FUEL, Instance, PAGE_BYTES, SPARE_PAGES, STACK, Sandbox, Trap};
use super::wire::{self, Output};

/// The modules of the prelude. Each imports only those before it.
const PRELUDE: &[(&str, &str)] = &[
    ("host.js", include_str!("prelude/host.js")),
    ("inspect.js", include_str!("prelude/inspect.js")),
    ("errors.js", include_str!("prelude/errors.js")),
    ("losses.js", include_str!("prelude/losses.js")),
    ("values.js", include_str!("prelude/values.js")),
    ("evidence.js", include_str!("prelude/evidence.js")),
    ("clone.js", include_str!("prelude/clone.js")),
    ("time.js", include_str!("prelude/time.js")),
    ("random.js", include_str!("prelude/random.js")),
    ("disk.js", include_str!("prelude/disk.js")),
    ("messages.js", include_str!("prelude/messages.js")),
    ("show.js", include_str!("prelude/show.js")),
    ("slips.js", include_str!("prelude/slips.js")),
    ("console.js", include_str!("prelude/console.js")),
    ("changes.js", include_str!("prelude/changes.js")),
    ("invariants.js", include_str!("prelude/invariants.js")),
    ("observer.js", include_str!("prelude/observer.js")),
    ("oversights.js", include_str!("prelude/oversights.js")),
    ("main.js", include_str!("prelude/main.js")),
];

/// The name of the code in stack traces, where `prelude/errors.js` looks for it.
const FILE: &str = "code.js";
/// The same in an observer. It is the name of all that `eval` compiles, as the nodes' invariants are.
const FILE_OF_OBSERVER: &str = "<input>";
/// The code becomes a function, so that it is compiled once for all nodes. No line is added.
const OPENING: &str = "(async function () {";

pub struct Machine {
    instance: Instance,
    host: Rc<RefCell<Host>>,
    entries: Entries,
}

/// A state that any machine can continue from.
pub struct Snapshot {
    image: Image,
    entries: Entries,
}

impl Snapshot {
    pub fn bytes(&self) -> usize {
        self.image.bytes()
    }
}

/// The host's ways into a state: the functions of `prelude/main.js`, and the code's frames.
#[derive(Clone, Copy, Default)]
struct Entries {
    load: Value,
    handle: Value,
    uncaught: Value,
    report: Value,
    frames: Frames,
    /// Whether `report` follows each event.
    is_watched: bool,
}

impl Machine {
    /// Returns a machine that still needs the prelude or a snapshot.
    pub fn new() -> Result<Machine, Fault> {
        let host = Rc::new(RefCell::new(Host::default()));
        let shared = host.clone();
        let answer = move |sandbox: &mut dyn Sandbox, import: &str, arguments| {
            // Only a corrupted interpreter calls an import from within another.
            let Ok(mut host) = shared.try_borrow_mut() else { return 0 };
            host.answer(&mut QuickJs(sandbox), import, arguments)
        };
        let instance = Instance::new(&quickjs::module()?, Rc::new(answer))
            .map_err(|why| format!("the JavaScript interpreter cannot start: {why}"))?;
        Ok(Machine { instance, host, entries: Entries::default() })
    }

    pub fn save(&mut self) -> Snapshot {
        Snapshot { image: self.js().save(), entries: self.entries }
    }

    pub fn restore(&mut self, snapshot: &Snapshot) -> Result<(), Fault> {
        self.entries = snapshot.entries;
        let restored = self.js().restore(&snapshot.image);
        restored.map_err(|Trap| "this computer has no memory left for it".to_string().into())
    }

    /// Starts the interpreter of a new machine.
    pub fn load_prelude(&mut self) -> Result<Snapshot, Fault> {
        self.prepare(|machine| {
            let mut js = machine.js();
            js.initialize()?;
            for (file, source) in PRELUDE {
                js.eval(file, source, Eval::Module)?.ok_or(Trap)?;
            }
            js.intercept_imports()?;
            let mut entry = |name| js.eval("", name, Eval::StrictScript)?.ok_or(Trap);
            let (connect, load) = (entry("prelude.connect")?, entry("prelude.load")?);
            let (handle, uncaught) = (entry("prelude.handle")?, entry("prelude.uncaught")?);
            let (report, host) = (entry("prelude.report")?, js.host_function()?);
            machine.entries = Entries { load, handle, uncaught, report, ..Entries::default() };
            machine.enter(connect, host)
        })
    }

    /// Compiles the code on top of the prelude, and runs none of it.
    pub fn load_code(&mut self, program: &Program) -> Result<Snapshot, Fault> {
        let Program { code, role } = program;
        let file = if *role == Role::Observer { FILE_OF_OBSERVER } else { FILE };
        self.prepare(|machine| {
            machine.entries.frames = Frames::of_file(&mut machine.js(), file)?;
            machine.entries.is_watched = matches!(role, Role::Node { is_watched: true, .. });
            machine.deliver(&wire::configure(program))?;
            // The code is checked alone first, because a stray brace would close the function.
            let script = machine.eval(file, code, Eval::SyntaxOnly)?;
            machine.js().free(script)?;
            let comment = if code.starts_with("#!") { "//" } else { "" };
            let main = machine.eval(
                file,
                &format!("{OPENING}{comment}{code}\n}})"),
                Eval::StrictScript,
            )?;
            machine.enter(machine.entries.load, main)
        })
    }

    /// Handles an event. After a fault, the machine needs a snapshot.
    pub fn handle(&mut self, event: &str, memory_bytes: usize) -> Turn {
        let (Output { mut effects, .. }, mut fault) =
            self.limited(FUEL_PER_EVENT, memory_bytes, |machine| machine.deliver(event));
        let mut fuel = self.used_fuel();
        let is_invariant = |it: &_| matches!(it, Effect::Observed(Observation::Invariant { .. }));
        self.entries.is_watched |= effects.iter().any(is_invariant);
        if self.entries.is_watched && fault.is_none() {
            let (changes, used) = (self.changes(memory_bytes), self.used_fuel());
            fuel += used;
            match changes {
                Ok(changes) => {
                    effects.push(Effect::Observed(Observation::Values { changes, fuel: used }));
                }
                Err(why) => fault = Some(why),
            }
        }
        if let Some(fault) = &mut fault {
            effects.retain(|it| {
                matches!(it, Effect::Log { .. } | Effect::Observed(Observation::Assertion { .. }))
            });
            if fault.line == Some(1) {
                fault.column = fault.column.and_then(|at| at.checked_sub(OPENING.len() as u32));
            }
        }
        effects.shrink_to_fit();
        Turn { effects, fuel, fault }
    }

    /// Reads the shown values for the observer, with fuel of its own. To put the state back afterwards,
    /// as [`Machine::look`] does, would take longer than most events.
    fn changes(&mut self, memory_bytes: usize) -> Result<Option<Rc<str>>, Fault> {
        let (output, fault) = self.limited(FUEL_PER_EVENT, memory_bytes, |machine| {
            let nothing = machine.js().undefined()?;
            machine.enter(machine.entries.report, nothing)
        });
        let acts = |effect: &Effect| !matches!(effect, Effect::Log { .. } | Effect::Observed(_));
        let acted = || "it sent, wrote or changed a timer".to_string().into();
        let Some(fault) = fault.or_else(|| output.effects.iter().any(acts).then(acted)) else {
            return Ok(output.changes);
        };
        let message = format!("while invariants read its `node.show`, {}", fault.message);
        Err(Fault { message, ..fault })
    }

    fn used_fuel(&mut self) -> u64 {
        FUEL_PER_EVENT - self.instance.sandbox().global(FUEL).max(0) as u64
    }

    /// Returns the values of `node.show`. Getters can do anything, so the state is put back.
    pub fn look(&mut self, fuel: u64, memory_bytes: usize) -> Result<Vec<(String, Shown)>, Fault> {
        let before = self.save();
        let (Output { mut shown, .. }, fault) =
            self.limited(fuel, memory_bytes, |machine| machine.deliver(&wire::look()));
        shown.extend(fault.map(|fault| ("show".into(), Shown::Text(fault.message))));
        self.restore(&before).map(|()| shown)
    }

    fn js(&mut self) -> QuickJs<'_> {
        QuickJs(self.instance.sandbox())
    }

    fn prepare(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<(), Trap>,
    ) -> Result<Snapshot, Fault> {
        let (_, fault) = self.limited(FUEL_TO_COMPILE, limits::memory_bytes(1), work);
        fault.map_or_else(|| Ok(self.save()), Err)
    }

    /// Fills the budgets, and does the work within them.
    fn limited(
        &mut self,
        fuel: u64,
        memory_bytes: usize,
        work: impl FnOnce(&mut Self) -> Result<(), Trap>,
    ) -> (Output, Option<Fault>) {
        self.host.replace(Host { frames: self.entries.frames, memory_bytes, ..Host::default() });
        let spare_bytes = memory_bytes.saturating_sub(self.js().memory_bytes());
        let sandbox = self.instance.sandbox();
        sandbox.set_global(FUEL, fuel as i32);
        sandbox.set_global(STACK, STACK_SLOTS);
        sandbox.set_global(SPARE_PAGES, (spare_bytes / PAGE_BYTES as usize) as i32);

        let result = work(self);
        let mut host = self.host.take();
        if result.is_err() {
            host.note_trap(&mut self.js());
        }
        (host.output, host.fault)
    }

    fn eval(&mut self, file: &str, source: &str, how: Eval) -> Result<Value, Trap> {
        let value = self.js().eval(file, source, how)?;
        value.map_or_else(|| self.report_exception().and(Err(Trap)), Ok)
    }

    fn deliver(&mut self, event: &str) -> Result<(), Trap> {
        let event = self.js().string(event)?;
        self.enter(self.entries.handle, event)
    }

    /// Calls a function of the prelude, and then all that promises have made ready.
    fn enter(&mut self, function: Value, argument: Value) -> Result<(), Trap> {
        if !self.js().call(function, argument)? {
            self.report_exception()?;
        }
        loop {
            while !self.js().run_jobs()? {
                self.report_exception()?;
            }
            let rejections = mem::take(&mut self.host.borrow_mut().rejections);
            if rejections.is_empty() {
                return Ok(());
            }
            self.report_unhandled(rejections)?;
        }
    }

    fn report_unhandled(&mut self, rejections: Vec<Rejection>) -> Result<(), Trap> {
        let mut handled = BTreeSet::new();
        for rejection in rejections.iter().filter(|rejection| rejection.is_handled) {
            handled.insert(self.js().identity(rejection.promise)?);
        }
        for Rejection { promise, reason, .. } in rejections {
            if handled.contains(&self.js().identity(promise)?) {
                self.js().free(reason)?;
            } else {
                self.report(reason)?;
            }
            self.js().free(promise)?;
        }
        Ok(())
    }

    fn report_exception(&mut self) -> Result<(), Trap> {
        let error = self.js().exception()?;
        self.report(error)
    }

    /// Leaves it to the prelude whether an uncaught error is a fault.
    fn report(&mut self, error: Value) -> Result<(), Trap> {
        let mut js = QuickJs(self.instance.sandbox());
        if js.call(self.entries.uncaught, error)? {
            return Ok(());
        }
        let message = "it threw something that cannot be put into words".to_string();
        Err(self.host.borrow_mut().stop(&mut js, message.into()))
    }
}
