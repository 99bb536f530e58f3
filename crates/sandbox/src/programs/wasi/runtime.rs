//! Runs a metered module as a future, which is pending while a system call waits.
//!
//! A browser cannot suspend its own WebAssembly within a synchronous call. So the page has Wasmi too.

use std::array;
use std::future::poll_fn;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[cfg(not(feature = "wasmtime"))]
use wasmi as wasm;
#[cfg(feature = "wasmtime")]
use wasmtime as wasm;

use wasm::{AsContextMut, Config, Engine, Func, FuncType, Global, Store, Val};

use super::memory::Memory;
use super::system::{Arguments, System};
use crate::limits::MIB;
use crate::wasm::{FUEL, Metered, PAGE_BYTES, PAGES, SPARE_PAGES, STACK, THREADS};

/// What a module may compute without waiting. Go collects its garbage within that too.
pub const FUEL_PER_TURN: i32 = 50_000_000;
/// A system call costs this, and a unit for so many of its bytes.
const FUEL_PER_CALL: u64 = 50;
const BYTES_PER_FUEL: u64 = 16;
/// The depth of calls, in the meter's slots. The runtimes' own stacks are larger.
const STACK_SLOTS: i32 = 200_000;
const TABLE_ELEMENTS: usize = 1 << 20;

const NAMESPACE: &str = "wasi_snapshot_preview1";
const START: &str = "_start";

/// Compiled code, which threads can share.
#[derive(Clone)]
pub struct Module(wasm::Module);

/// The system of an instance, which its owner reaches while it waits.
#[derive(Clone)]
pub struct Shared(Arc<Mutex<System>>);

struct State {
    system: Shared,
    limits: wasm::StoreLimits,
    /// The memory and the fuel, once the instance exists.
    exports: Option<(wasm::Memory, Global)>,
    /// The system call that has interrupted Wasmi.
    #[cfg(not(feature = "wasmtime"))]
    call: (Arc<str>, Arguments),
}

impl Shared {
    pub fn new(system: System) -> Shared {
        Shared(Arc::new(Mutex::new(system)))
    }

    pub fn lock(&self) -> MutexGuard<'_, System> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Module {
    pub fn new(metered: &Metered) -> Result<Module, String> {
        let code = engine().and_then(|engine| wasm::Module::new(&engine, metered.bytes()));
        let code = code.map_err(|error| format!("{error:#}"))?;
        for import in code.imports() {
            let (namespace, name) = (import.module(), import.name());
            if name == "thread-spawn" {
                return Err(THREADS.to_string());
            } else if namespace != NAMESPACE {
                let name = format!("{namespace}.{name}");
                return Err(format!("it imports {name:?}, which WASI lacks; build it for wasip1"));
            }
        }
        let has_start = code.get_export(START).is_some_and(|it| it.func().is_some());
        match has_start && code.get_export("memory").is_some_and(|it| it.memory().is_some()) {
            true => Ok(Module(code)),
            false => Err("it has no `main`; build it as a program for wasip1".to_string()),
        }
    }

    /// Runs an instance until it stops by itself, and says why it has.
    pub async fn run(self, system: Shared, memory_bytes: usize) -> String {
        // The meter lets the real memory grow ahead of what the module sees.
        let limits = wasm::StoreLimitsBuilder::new().memory_size(2 * memory_bytes);
        let state = State {
            system,
            limits: limits.table_elements(TABLE_ELEMENTS).tables(1).build(),
            exports: None,
            #[cfg(not(feature = "wasmtime"))]
            call: Default::default(),
        };
        let store = &mut Store::new(self.0.engine(), state);
        store.limiter(|state| &mut state.limits);
        let imports = Vec::from_iter(self.0.imports().filter_map(|it| {
            Some(import(store, it.name().into(), it.ty().func()?.clone()).into())
        }));
        let instance = cfg_select! {
            feature = "wasmtime" => wasm::Instance::new_async(&mut *store, &self.0, &imports).await,
            _ => wasm::Instance::new(&mut *store, &self.0, &imports),
        };
        let Ok(instance) = instance else {
            return format!("it cannot start within {} MiB of memory", memory_bytes / MIB);
        };

        let [fuel, stack, spare_pages, pages] = [FUEL, STACK, SPARE_PAGES, PAGES]
            .map(|name| instance.get_global(&mut *store, name).expect("the meter exports it"));
        let memory = instance.get_memory(&mut *store, "memory").expect("it was checked");
        store.data_mut().exports = Some((memory, fuel));
        let spare = (memory_bytes / PAGE_BYTES as usize) as i32 - get(store, pages);
        set(store, fuel, FUEL_PER_TURN);
        set(store, stack, STACK_SLOTS);
        set(store, spare_pages, spare.max(0));

        let start = instance.get_func(&mut *store, START).expect("it was checked");
        let result = call(store, start).await;
        let left = get(store, fuel);
        store.data().system.lock().fuel = (FUEL_PER_TURN - left.max(0)) as u64;
        match result {
            Ok(()) => "it exited with code 0".to_string(),
            _ if left < 0 => {
                "it computes without end, and never waits for input or time".to_string()
            }
            _ if get(store, stack) < 0 => "its calls are nested too deeply".to_string(),
            _ if get(store, spare_pages) < 0 => {
                format!("it needs more than {} MiB of memory", memory_bytes / MIB)
            }
            _ => "it aborted".to_string(),
        }
    }
}

/// Performs a system call, and returns its error number. Waiting refills the fuel.
async fn serve(
    store: &mut impl AsContextMut<Data = State>,
    name: &str,
    arguments: Arguments,
) -> Val {
    let Some((memory, fuel)) = store.as_context().data().exports else { return Val::I32(0) };
    let attempt = |_: &mut std::task::Context| {
        let mut used = (FUEL_PER_TURN - get(store, fuel)) as u64;
        let (bytes, state) = memory.data_and_store_mut(store.as_context_mut());
        let (mut system, mut memory) = (state.system.lock(), Memory { bytes, touched: 0 });
        let result = system.call(name, arguments, &mut memory);
        used += FUEL_PER_CALL + memory.touched / BYTES_PER_FUEL;
        (system.fuel, system.memory_bytes) = (used, memory.bytes.len());
        drop(system);
        let charged = if result.is_pending() { 0 } else { used.min(FUEL_PER_TURN as u64) };
        set(store, fuel, FUEL_PER_TURN - charged as i32);
        result
    };
    Val::I32(poll_fn(attempt).await.map_or_else(|errno| errno as i32, |()| 0))
}

fn numbers(values: &[Val]) -> Arguments {
    array::from_fn(|n| values.get(n).and_then(Val::i32).unwrap_or(0) as u32)
}

fn get(store: &mut impl AsContextMut, global: Global) -> i32 {
    global.get(store).i32().expect("the meter's globals are i32")
}

fn set(store: &mut impl AsContextMut, global: Global, value: i32) {
    global.set(store, Val::I32(value)).expect("the meter's globals are mutable");
}

cfg_select! {
    feature = "wasmtime" => {
        fn engine() -> Result<Engine, wasm::Error> {
            Engine::new(Config::default().max_wasm_stack(15 * MIB).async_stack_size(16 * MIB))
        }

        fn import(store: &mut Store<State>, name: Arc<str>, signature: FuncType) -> Func {
            Func::new_async(store, signature, move |mut caller, arguments, results| {
                let name = name.clone();
                Box::new(async move {
                    results.fill(serve(&mut caller, &name, numbers(arguments)).await);
                    Ok(())
                })
            })
        }

        async fn call(store: &mut Store<State>, start: Func) -> Result<(), wasm::Error> {
            start.call_async(store, &[], &mut []).await
        }
    }
    _ => {
        fn engine() -> Result<Engine, wasm::Error> {
            let mut config = Config::default();
            Ok(Engine::new(config.set_max_recursion_depth(1 << 16).set_max_stack_height(16 * MIB)))
        }

        /// An error is the only way out of Wasmi that can be resumed.
        fn import(store: &mut Store<State>, name: Arc<str>, signature: FuncType) -> Func {
            Func::new(store, signature, move |mut caller, arguments, _| {
                caller.data_mut().call = (name.clone(), numbers(arguments));
                Err(wasm::Error::i32_exit(0))
            })
        }

        async fn call(store: &mut Store<State>, start: Func) -> Result<(), wasm::Error> {
            let mut progress = start.call_resumable(&mut *store, &[], &mut [])?;
            while let wasm::ResumableCall::HostTrap(interrupted) = progress {
                let (name, arguments) = store.data().call.clone();
                let errno = serve(store, &name, arguments).await;
                progress = interrupted.resume(&mut *store, &[errno], &mut [])?;
            }
            Ok(())
        }
    }
}
