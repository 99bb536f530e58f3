//! Two faces of one program: on `wasm32` the page, elsewhere the command line.

use interleave::sim::memory;
use interleave_sandbox::programs;

#[cfg(target_arch = "wasm32")]
fn main() {
    memory::count_with(bytes_in_use);
    interleave::ui::main();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    memory::count_with(bytes_in_use);
    interleave::cli::main()
}

/// Leaves out the memories of WASI modules, which have limits of their own.
fn bytes_in_use() -> usize {
    interleave_allocator::allocated().saturating_sub(programs::memory_bytes())
}
