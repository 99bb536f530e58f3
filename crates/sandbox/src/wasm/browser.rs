//! Runs a metered module with the engine that runs the page.
//!
//! Every function that Rust imports from JavaScript is part of the first download. So this uses
//! `Reflect` where `js_sys::WebAssembly` would add imports.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use js_sys::{Array, Object, Reflect, Uint8Array, Uint32Array};
use wasm_bindgen::prelude::*;

use super::abi::{Exports, Host, PAGE_BYTES, Sandbox, Trap};
use super::meter::Metered;

#[wasm_bindgen]
extern "C" {
    /// A function, a global or a memory. These methods pass numbers without boxing them.
    type Export;

    #[wasm_bindgen(method, catch)]
    fn call(function: &Export, this: i32, a: i32, b: i32, c: i32, d: i32) -> Result<i32, JsValue>;

    #[wasm_bindgen(method, getter)]
    fn value(global: &Export) -> i32;

    #[wasm_bindgen(method, setter)]
    fn set_value(global: &Export, value: i32);

    #[wasm_bindgen(method, catch)]
    fn grow(memory: &Export, pages: u32) -> Result<(), JsValue>;
}

type Import = Closure<dyn Fn(JsValue, JsValue, JsValue, JsValue, JsValue) -> u32>;

/// Compiled code.
#[derive(Clone)]
pub struct Module {
    code: JsValue,
    imports: Vec<(String, String)>,
}

pub struct Instance {
    state: Rc<State>,
    /// JavaScript can call these until they are dropped.
    _imports: Vec<Import>,
}

struct State {
    instance: OnceCell<JsValue>,
    exports: Exports<Rc<Export>>,
    /// Two views of the whole memory. They become empty when it grows.
    memory: RefCell<Uint8Array>,
    words: RefCell<Uint32Array>,
}

impl Module {
    pub fn new(Metered { bytes, imports }: Metered) -> Result<Module, String> {
        Ok(Module { code: construct("Module", &[&Uint8Array::from(&bytes[..])])?, imports })
    }
}

impl Instance {
    pub fn new(module: &Module, host: Host) -> Result<Instance, String> {
        let state = Rc::new(State {
            instance: OnceCell::new(),
            exports: Exports::new(),
            memory: Uint8Array::new(&JsValue::UNDEFINED).into(),
            words: Uint32Array::new(&JsValue::UNDEFINED).into(),
        });

        // The host tells imports apart by name alone, so all namespaces are one object.
        let (namespaces, functions) = (Object::new(), Object::new());
        let mut imports = Vec::new();
        for (namespace, name) in &module.imports {
            let import = import(state.clone(), host.clone(), name.clone());
            _ = Reflect::set(&namespaces, &namespace.into(), &functions);
            _ = Reflect::set(&functions, &name.into(), import.as_ref());
            imports.push(import);
        }
        _ = state.instance.set(construct("Instance", &[&module.code, &namespaces])?);
        Ok(Instance { state, _imports: imports })
    }

    pub fn sandbox(&mut self) -> &mut dyn Sandbox {
        &mut self.state
    }
}

fn import(state: Rc<State>, host: Host, name: String) -> Import {
    let number = |value: JsValue| value.as_f64().unwrap_or(0.0) as i32 as u32;
    Closure::new(move |a, b, c, d, e| host(&mut state.clone(), &name, [a, b, c, d, e].map(number)))
}

impl Sandbox for Rc<State> {
    fn call(&mut self, function: &'static str, arguments: &[u32]) -> Result<u32, Trap> {
        let at = |n: usize| *arguments.get(n).unwrap_or(&0) as i32;
        let result = Export::call(&self.export(function), 0, at(0), at(1), at(2), at(3));
        Ok(result.or(Err(Trap))? as u32)
    }

    fn global(&mut self, name: &'static str) -> i32 {
        self.export(name).value()
    }

    fn set_global(&mut self, name: &'static str, value: i32) {
        self.export(name).set_value(value);
    }

    fn read(&mut self, address: u32, buffer: &mut [u8]) -> Result<(), Trap> {
        self.view(address, buffer.len()).map(|view| view.copy_to(buffer))
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.view(address, bytes.len()).map(|view| view.copy_from(bytes))
    }

    fn reserve(&mut self, pages: u32) -> Result<(), Trap> {
        match pages.saturating_sub(self.memory_bytes() / PAGE_BYTES) {
            0 => Ok(()),
            missing => self.export("memory").grow(missing).or(Err(Trap)),
        }
    }

    fn peek(&self, address: u32) -> Option<u32> {
        // What is outside the view reads as 0.
        let word = self.words.borrow().get_index(address / 4);
        (word != 0 && address.is_multiple_of(4)).then_some(word)
    }
}

impl State {
    fn export(&self, name: &'static str) -> Rc<Export> {
        self.exports.get(name, || {
            let exports = property(self.instance.get().expect("it has started"), "exports");
            Rc::new(property(&exports, name).unchecked_into())
        })
    }

    /// Returns the size of the memory, and renews the views if it has grown.
    fn memory_bytes(&self) -> u32 {
        let mut memory = self.memory.borrow_mut();
        match memory.length() {
            0 => {
                let buffer = property(&self.export("memory"), "buffer");
                *memory = Uint8Array::new(&buffer);
                self.words.replace(Uint32Array::new(&buffer));
                memory.length()
            }
            bytes => bytes,
        }
    }

    fn view(&self, address: u32, length: usize) -> Result<Uint8Array, Trap> {
        let end = address.checked_add(length as u32).filter(|end| *end <= self.memory_bytes());
        Ok(self.memory.borrow().subarray(address, end.ok_or(Trap)?))
    }
}

/// Evaluates `new WebAssembly[class](...arguments)`.
fn construct(class: &str, arguments: &[&JsValue]) -> Result<JsValue, String> {
    let class = property(&property(&js_sys::global(), "WebAssembly"), class);
    let class: js_sys::Function = class.unchecked_into();
    Reflect::construct(&class, &arguments.iter().collect::<Array>())
        .map_err(|error| property(&error, "message").as_string().unwrap_or_default())
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
