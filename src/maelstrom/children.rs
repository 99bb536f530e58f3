//! The processes of nodes: their pipes, their pauses, and the end of all that they have started.

use std::io::{self, Read, Write};
use std::process::{self, Command, Stdio};
use std::sync::mpsc::{self, Sender, SyncSender};
use std::{fs, thread};

#[cfg(unix)]
use rustix::process::{Pid, Signal, kill_process_group};
use tempfile::TempDir;

use crate::interrupt;
use interleave_sandbox::programs::Stream;

/// Bytes that the process with some id has written.
pub type Chunk = (u32, Stream, Vec<u8>);

/// Starts processes. While it exists, a signal to end this program waits for it to be dropped.
pub struct Nursery {
    folder: TempDir,
    /// The children that this program has inherited, such as the reader of its output.
    strangers: Vec<u32>,
}

/// A process, which is killed with its group when this is dropped.
pub struct Child {
    process: process::Child,
    input: Sender<String>,
}

impl Nursery {
    pub fn new() -> io::Result<Nursery> {
        let folder = TempDir::with_prefix("interleave-")?;
        interrupt::defer();
        Ok(Nursery { folder, strangers: orphans::adopt() })
    }

    pub fn is_interrupted(&self) -> bool {
        interrupt::has_come()
    }

    /// Starts a process in the folder of its node, which outlasts it.
    pub fn spawn(
        &self,
        mut command: Command,
        node: usize,
        chunks: &SyncSender<Chunk>,
    ) -> io::Result<Child> {
        let folder = self.folder.path().join(node.to_string());
        fs::create_dir_all(&folder)?;
        command
            .current_dir(folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let mut process = command.spawn()?;

        let id = process.id();
        forward(process.stdout.take().expect("it is piped"), (id, Stream::Output), chunks.clone());
        forward(process.stderr.take().expect("it is piped"), (id, Stream::Log), chunks.clone());
        // A process that does not read must not hold up the others.
        let (mut pipe, (input, lines)) =
            (process.stdin.take().expect("it is piped"), mpsc::channel());
        thread::spawn(move || {
            lines.iter().try_for_each(|it: String| pipe.write_all(it.as_bytes()))
        });
        Ok(Child { process, input })
    }
}

impl Drop for Nursery {
    fn drop(&mut self) {
        orphans::end_all_but(&self.strangers);
        // An exit would leave the folder behind.
        _ = fs::remove_dir_all(&self.folder);
        interrupt::end_deferral();
        if self.is_interrupted() {
            process::exit(interrupt::EXIT_CODE.into());
        }
    }
}

fn forward(
    mut pipe: impl Read + Send + 'static,
    (id, stream): (u32, Stream),
    to: SyncSender<Chunk>,
) {
    thread::spawn(move || {
        let mut buffer = vec![0; 1 << 16];
        while let Ok(length @ 1..) = pipe.read(&mut buffer)
            && to.send((id, stream, buffer[..length].into())).is_ok()
        {}
    });
}

impl Child {
    pub fn id(&self) -> u32 {
        self.process.id()
    }

    /// If the process no longer reads, its exit or its silence will tell.
    pub fn write(&self, line: String) {
        _ = self.input.send(line);
    }

    /// Says how it has ended, if it has.
    pub fn exit(&mut self) -> Option<String> {
        let status = self.process.try_wait().ok()??;
        Some(status.code().map_or_else(
            || format!("it ended by {status}"),
            |code| format!("it exited with code {code}"),
        ))
    }

    /// Without signals, only the messages of a paused process wait.
    pub fn set_paused(&self, _is_paused: bool) {
        #[cfg(unix)]
        self.signal(if _is_paused { Signal::STOP } else { Signal::CONT });
    }

    #[cfg(unix)]
    fn signal(&self, signal: Signal) {
        _ = kill_process_group(Pid::from_child(&self.process), signal);
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        #[cfg(unix)]
        self.signal(Signal::KILL);
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

/// On Linux, this program becomes the parent of all orphans below it, also of those that left their group.
#[cfg(target_os = "linux")]
mod orphans {
    use std::{fs, process};

    use rustix::process::{
        Pid, Signal, WaitOptions, getpid, kill_process, set_child_subreaper, waitpid,
    };

    /// Returns the children so far.
    pub fn adopt() -> Vec<u32> {
        _ = set_child_subreaper(Some(getpid()));
        children().collect()
    }

    pub fn end_all_but(spared: &[u32]) {
        let end = |id: u32| {
            let pid = Pid::from_raw(id.try_into().ok()?)?;
            kill_process(pid, Signal::KILL)
                .and_then(|()| waitpid(Some(pid), WaitOptions::empty()))
                .ok()
        };
        // Each one may leave further orphans.
        while children().filter(|id| !spared.contains(id)).filter_map(end).count() > 0 {}
    }

    fn children() -> impl Iterator<Item = u32> {
        let parent = format!("\nPPid:\t{}\n", process::id());
        fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(move |entry| {
            let id = entry.file_name().to_str()?.parse().ok()?;
            fs::read_to_string(entry.path().join("status")).ok()?.contains(&parent).then_some(id)
        })
    }
}

#[cfg(not(target_os = "linux"))]
mod orphans {
    pub fn adopt() -> Vec<u32> {
        Vec::new()
    }

    pub fn end_all_but(_spared: &[u32]) {}
}
