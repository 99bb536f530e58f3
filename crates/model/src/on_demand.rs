//! Parts of the program that the page loads when it needs them.
//!
//! A release build moves everything that only the value of a `part!(NAME, …)` reaches into the file
//! `split_NAME.wasm`. A development build is one file, but its parts must be loaded all the same.
//!
//! The parts are the engine and the tables of every protocol but the first, the library, and all that
//! the home page does not need: dialogs and tabs, panels as drawings, the glossary, the pane of
//! lessons and more. `xtask/parts.mjs` packs the code that several parts share. One visit needs few
//! protocols, so a further one adds only its listing to the first download.

use std::pin::Pin;
use std::sync::OnceLock;

#[doc(hidden)]
pub use wasm_split_helpers;
use wasm_split_helpers::SplitLoaderError;

type Loading<T> = Pin<Box<dyn Future<Output = Result<T, SplitLoaderError>>>>;

/// Returns a [`Part`], given the name of its file, its type and its value. A second value in the same
/// file needs a name of its own: `part!(FILE as NAME, …)`.
#[macro_export]
macro_rules! part {
    ($file:ident, $type:ty, $value:expr) => {
        $crate::part!($file as load, $type, $value)
    };
    ($file:ident as $load:ident, $type:ty, $value:expr) => {{
        use $crate::on_demand::wasm_split_helpers as helpers;
        $crate::loader!(
            $file,
            fn $load() -> Result<$type, helpers::SplitLoaderError> {
                Ok($value)
            }
        );
        $crate::on_demand::Part::new(|| Box::pin($load()))
    }};
}

/// Makes a function asynchronous, and moves what only it reaches into a file.
#[cfg(split)]
#[doc(hidden)]
#[macro_export]
macro_rules! loader {
    ($file:ident, $($function:tt)*) => {
        #[helpers::wasm_split($file, fallible, wasm_split_path = helpers)]
        $($function)*
    };
}

/// Makes a function asynchronous.
#[cfg(not(split))]
#[doc(hidden)]
#[macro_export]
macro_rules! loader {
    ($file:ident, $($function:tt)*) => {
        async $($function)*
    };
}

#[doc(hidden)]
pub use part;

/// A value that comes with such a file: a table of functions, or data.
pub struct Part<T: 'static> {
    load: fn() -> Loading<T>,
    loaded: OnceLock<T>,
}

impl<T: Copy> Part<T> {
    /// The value that `load` returns.
    pub const fn new(load: fn() -> Loading<T>) -> Part<T> {
        Part { load, loaded: OnceLock::new() }
    }

    /// Returns the value, or `None` while it is not loaded.
    pub fn get(&self) -> Option<T> {
        self.loaded.get().copied()
    }

    /// Starts to load the value at once, while the caller waits for something else.
    #[doc(hidden)]
    pub fn prefetch(&'static self) {
        wasm_bindgen_futures::spawn_local(async { _ = self.load().await });
    }

    /// Loads the value. Returns false if that failed; then it can be tried again.
    pub async fn load(&self) -> bool {
        if self.get().is_none()
            && let Ok(value) = (self.load)().await
        {
            self.loaded.get_or_init(|| value);
        }
        self.get().is_some()
    }
}
