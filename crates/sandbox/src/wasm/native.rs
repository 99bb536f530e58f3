//! Runs a metered module with Wasmi, an interpreter, or with Wasmtime, a compiler, if the feature
//! of that name is on. The two crates have nearly the same interface.

use std::array;
use std::rc::Rc;

use runtime::{AsContextMut, Caller, Config, Engine, Extern, Func, Memory, Store, Val};
#[cfg(not(feature = "wasmtime"))]
use wasmi as runtime;
#[cfg(feature = "wasmtime")]
use wasmtime as runtime;

use super::abi::{Exports, Host, Sandbox, Trap};
use super::meter::Metered;

/// Compiled code, which threads can share.
#[derive(Clone)]
pub struct Module {
    code: runtime::Module,
    imports: Vec<(String, String)>,
}

pub struct Instance(Store<State>);

struct State {
    host: Host,
    instance: Option<runtime::Instance>,
    /// Each export, with the number of its results if it is a function.
    exports: Rc<Exports<(Extern, usize)>>,
}

impl Module {
    pub fn new(Metered { bytes, imports }: Metered) -> Result<Module, String> {
        let code = engine().and_then(|engine| runtime::Module::new(&engine, bytes));
        Ok(Module { code: code.map_err(|error| error.to_string())?, imports })
    }
}

/// The runtime's own stack is large enough for the meter's to run out first.
fn engine() -> Result<Engine, runtime::Error> {
    let mut config = Config::default();
    cfg_select! {
        feature = "wasmtime" => { Engine::new(config.max_wasm_stack(1 << 20)) }
        _ => {
            config.set_max_recursion_depth(1 << 16).set_max_stack_height(1 << 24);
            Ok(Engine::new(&config))
        }
    }
}

impl Instance {
    pub fn new(module: &Module, host: Host) -> Result<Instance, String> {
        let state = State { host, instance: None, exports: Rc::new(Exports::new()) };
        let mut store = Store::new(module.code.engine(), state);
        let mut imports = Vec::new();
        for (import, (_, name)) in module.code.imports().zip(module.imports.clone()) {
            let signature = import.ty().func().expect("the meter admits only functions").clone();
            let function = Func::new(&mut store, signature, move |caller, arguments, results| {
                results.fill(answer(caller, &name, arguments));
                Ok(())
            });
            imports.push(function.into());
        }
        let instance = runtime::Instance::new(&mut store, &module.code, &imports);
        store.data_mut().instance = Some(instance.map_err(|error| error.to_string())?);
        Ok(Instance(store))
    }

    pub fn sandbox(&mut self) -> &mut dyn Sandbox {
        &mut self.0
    }
}

fn answer(mut caller: Caller<State>, name: &str, arguments: &[Val]) -> Val {
    let arguments = array::from_fn(|n| arguments.get(n).and_then(Val::i32).unwrap_or(0) as u32);
    let host = caller.data().host.clone();
    Val::I32(host(&mut caller, name, arguments) as i32)
}

impl<S: AsContextMut<Data = State>> Sandbox for S {
    fn call(&mut self, function: &'static str, arguments: &[u32]) -> Result<u32, Trap> {
        let (function, results) = export(self, function);
        let function = function.into_func().expect("a function");
        let values: [Val; 4] = array::from_fn(|n| Val::I32(*arguments.get(n).unwrap_or(&0) as i32));
        let mut result = [Val::I32(0)];
        function.call(self, &values[..arguments.len()], &mut result[..results]).or(Err(Trap))?;
        Ok(result[0].i32().ok_or(Trap)? as u32)
    }

    fn global(&mut self, name: &'static str) -> i32 {
        let global = export(self, name).0.into_global().expect("a global");
        global.get(self).i32().expect("an i32")
    }

    fn set_global(&mut self, name: &'static str, value: i32) {
        let global = export(self, name).0.into_global().expect("a global");
        global.set(self, Val::I32(value)).expect("a mutable i32");
    }

    fn read(&mut self, address: u32, buffer: &mut [u8]) -> Result<(), Trap> {
        memory(self).read(self, address as usize, buffer).or(Err(Trap))
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        memory(self).write(self, address as usize, bytes).or(Err(Trap))
    }

    fn reserve(&mut self, pages: u32) -> Result<(), Trap> {
        let memory = memory(self);
        let missing = u64::from(pages).saturating_sub(memory.size(&*self));
        memory.grow(self, missing).map(drop).or(Err(Trap))
    }
}

fn memory(store: &mut impl AsContextMut<Data = State>) -> Memory {
    export(store, "memory").0.into_memory().expect("a memory")
}

fn export(store: &mut impl AsContextMut<Data = State>, name: &'static str) -> (Extern, usize) {
    let mut store = store.as_context_mut();
    let (instance, exports) = (store.data().instance, store.data().exports.clone());
    exports.get(name, || {
        let export = instance.and_then(|instance| instance.get_export(&mut store, name));
        let export = export.expect("an export of the module");
        let results = match &export {
            Extern::Func(function) => function.ty(&store).results().len(),
            _ => 0,
        };
        (export, results)
    })
}
