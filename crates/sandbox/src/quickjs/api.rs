//! The functions of the interpreter that the host calls, and copies of its state.

use crate::wasm::{PAGE_BYTES, PAGES, STACK_POINTER, Sandbox, Trap};

/// The memory begins with the C code's stack, which grows down from here. Data and heap follow.
const STACK_TOP: u32 = 1 << 20;
/// The far end of the stack serves to pass one word to a function, or back.
const WORD: u32 = 16;

/// The built-ins of the language, without those of browsers.
const INTRINSICS: u32 = (1 << 10) - 1;

/// The address of a counted reference to a JavaScript value.
#[derive(Clone, Copy, Default)]
pub struct Value(pub u32);

/// How a source is evaluated, as QuickJS's flags.
#[derive(Clone, Copy)]
pub enum Eval {
    Module = 1,
    StrictScript = 1 << 3,
    /// Compiles a strict script that may use `await`, and does not run it.
    SyntaxOnly = 1 << 3 | 1 << 5 | 1 << 7,
}

/// The whole state of an interpreter between calls: its memory without the stack, which is empty.
pub struct Image(Box<[u8]>);

impl Image {
    pub fn bytes(&self) -> usize {
        self.0.len()
    }
}

/// An instance of the interpreter.
pub struct QuickJs<'a>(pub &'a mut dyn Sandbox);

impl QuickJs<'_> {
    pub fn initialize(&mut self) -> Result<(), Trap> {
        self.0.call("_initialize", &[])?;
        self.0.call("qjs_init2", &[INTRINSICS])?;
        // The meter limits the depth instead, because code could catch the error of this limit.
        self.0.call("qjs_set_max_stack_size", &[0])?;
        self.0.call("qjs_set_promise_rejection_handler", &[1]).map(drop)
    }

    /// From now on, `import` asks the host, even for the modules that are loaded.
    pub fn intercept_imports(&mut self) -> Result<(), Trap> {
        self.0.call("qjs_set_module_loader", &[1]).map(drop)
    }

    pub fn save(&mut self) -> Image {
        let mut bytes = vec![0; self.memory_bytes()];
        self.0.read(STACK_TOP, &mut bytes).expect("the visible memory exists");
        Image(bytes.into())
    }

    /// Replaces the state, even one that a trap has left behind.
    pub fn restore(&mut self, image: &Image) -> Result<(), Trap> {
        let pages = (STACK_TOP + image.bytes() as u32) / PAGE_BYTES;
        self.0.reserve(pages)?;
        self.0.set_global(PAGES, pages as i32);
        self.0.set_global(STACK_POINTER, STACK_TOP as i32);
        self.0.write(STACK_TOP, &image.0)
    }

    /// Returns the size of data and heap.
    pub fn memory_bytes(&mut self) -> usize {
        (self.0.global(PAGES) as u32 * PAGE_BYTES - STACK_TOP) as usize
    }

    /// Returns the value of the source, or `None` if it has thrown.
    pub fn eval(&mut self, file: &str, source: &str, how: Eval) -> Result<Option<Value>, Trap> {
        let result = self.with_text(file, |js, file, _| {
            js.with_text(source, |js, source, length| {
                js.0.call("qjs_eval", &[source, length, file, how as u32])
            })
        })?;
        self.unless_thrown(Value(result))
    }

    /// Calls a function, and frees the argument. Returns false if it has thrown.
    pub fn call(&mut self, function: Value, argument: Value) -> Result<bool, Trap> {
        self.0.write(WORD, &argument.0.to_le_bytes())?;
        let result = self.0.call("qjs_call", &[function.0, function.0, 1, WORD])?;
        self.free(argument)?;
        let Some(result) = self.unless_thrown(Value(result))? else { return Ok(false) };
        self.free(result).map(|()| true)
    }

    /// Runs the reactions of promises until none is left. Returns false if one has thrown.
    pub fn run_jobs(&mut self) -> Result<bool, Trap> {
        loop {
            let status = self.0.call("qjs_execute_pending_job", &[])? as i32;
            if status <= 0 {
                return Ok(status == 0);
            }
        }
    }

    /// Takes what was thrown last.
    pub fn exception(&mut self) -> Result<Value, Trap> {
        self.0.call("qjs_get_exception", &[]).map(Value)
    }

    pub fn undefined(&mut self) -> Result<Value, Trap> {
        self.0.call("qjs_get_undefined", &[]).map(Value)
    }

    pub fn string(&mut self, text: &str) -> Result<Value, Trap> {
        self.with_text(text, |js, at, length| js.0.call("qjs_new_string", &[at, length])).map(Value)
    }

    /// Returns a function that calls the import `host_call`.
    pub fn host_function(&mut self) -> Result<Value, Trap> {
        self.with_text("host", |js, at, length| {
            js.0.call("qjs_new_host_function", &[at, length, 1])
        })
        .map(Value)
    }

    /// Returns the number by which the interpreter knows a name.
    pub fn atom(&mut self, name: &str) -> Result<u32, Trap> {
        let context = self.0.call("qjs_get_context_ptr", &[])?;
        self.with_text(name, |js, name, _| js.0.call("JS_NewAtom", &[context, name]))
    }

    /// Returns the beginning of a string.
    pub fn text(&mut self, string: Value, bytes_max: usize) -> Result<String, Trap> {
        let address = self.0.call("qjs_get_string_len", &[string.0, WORD])?;
        let mut bytes = vec![0; bytes_max.min(self.word(WORD)? as usize)];
        self.0.read(address, &mut bytes)?;
        self.0.call("qjs_free_cstring", &[address])?;
        let text = String::from_utf8(bytes);
        Ok(text.unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into()))
    }

    /// Returns a number that is the same for all references to one object.
    pub fn identity(&mut self, object: Value) -> Result<u32, Trap> {
        self.0.call("qjs_get_value_ptr", &[object.0])
    }

    pub fn free(&mut self, value: Value) -> Result<(), Trap> {
        self.0.call("qjs_free_value", &[value.0]).map(drop)
    }

    pub fn word(&mut self, address: u32) -> Result<u32, Trap> {
        if let Some(word) = self.0.peek(address) {
            return Ok(word);
        }
        let mut bytes = [0; 4];
        self.0.read(address, &mut bytes)?;
        Ok(u32::from_le_bytes(bytes))
    }

    fn unless_thrown(&mut self, result: Value) -> Result<Option<Value>, Trap> {
        match self.0.call("qjs_is_exception", &[result.0])? {
            0 => Ok(Some(result)),
            _ => self.free(result).map(|()| None),
        }
    }

    /// Lends `work` the address and the length of a C string.
    fn with_text(
        &mut self,
        text: &str,
        work: impl FnOnce(&mut Self, u32, u32) -> Result<u32, Trap>,
    ) -> Result<u32, Trap> {
        let length = text.len() as u32;
        let address = self.0.call("malloc", &[length + 1])?;
        self.0.write(address, &[text.as_bytes(), &[0]].concat())?;
        let result = work(self, address, length)?;
        self.0.call("free", &[address])?;
        Ok(result)
    }
}
