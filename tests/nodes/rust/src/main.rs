//! Nodes that speak Maelstrom's protocol on one thread, natively and as a WASI module.

mod node;
mod workloads;
mod quirks;
mod mischief;

use std::time::Duration;
use std::{env, io, process, thread};

use node::serve;
use workloads::{broadcast, echo, unique_ids};

fn main() -> io::Result<()> {
    let args: Vec<String> = env::args().skip(1).collect();
    let (name, wrong) = match args.as_slice() {
        [name, source] if name == "ids" => return quirks::ids(source),
        [name, quirk] if name == "store" => return quirks::store(quirk),
        [name] => (name, false),
        [name, variant] if variant == "wrong" => (name, true),
        _ => usage(),
    };
    match name.as_str() {
        "echo" => serve(|_, request| echo(request, wrong)),
        "unique-ids" => unique_ids(wrong),
        "broadcast" => broadcast(wrong),
        "patient-broadcast" => quirks::patient_broadcast(wrong),
        "no-init" => io::copy(&mut io::stdin(), &mut io::sink()).map(drop),
        "unknown-dest" => serve(|node, request| node.send("nobody", &request.body)),
        "endless-messages" => serve(|_, request| {
            loop {
                echo(request, false);
            }
        }),
        "threads" => thread::spawn(|| echo_after(|| ())).join().expect("echo does not panic"),
        "not-json" => echo_after(|| println!("debug: got a request")),
        "exit" => echo_after(mischief::exit),
        "panic" => echo_after(|| panic!("this node cannot go on")),
        "endless-line" => echo_after(mischief::endless_line),
        "endless-log" => echo_after(mischief::endless_log),
        "endless-loop" => echo_after(mischief::endless_loop),
        "memory" => echo_after(mischief::fill_memory),
        "recursion" => echo_after(|| mischief::recurse(0)),
        "sleepy" => echo_after(|| thread::sleep(Duration::from_secs(1))),
        "sandbox" => echo_after(mischief::log_surroundings),
        _ => usage(),
    }
}

/// An echo that calls `action` before each answer.
fn echo_after(action: fn()) -> io::Result<()> {
    serve(|_, request| {
        action();
        echo(request, false);
    })
}

fn usage() -> ! {
    eprintln!("usage: nodes NAME [wrong | QUIRK]");
    process::exit(2)
}
