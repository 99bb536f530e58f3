//! `build` and `serve`: build the page with Trunk.

use crate::Stop;
use crate::arguments::Arguments;
use crate::run::{self, Failure};
use crate::setup::PageTools;
use crate::tools::WASM_TARGET;
use std::net::TcpListener;
use std::process::Command;

const PORT: u16 = 8080;

/// The web addresses that a build may know.
#[derive(Default)]
pub struct Addresses {
    /// Where the site will be published. Pictures for link previews need it.
    url: Option<String>,
    /// Where the project's files can be read. The site links to them.
    source: Option<String>,
}

impl Addresses {
    pub fn read(arguments: &mut Arguments) -> Result<Addresses, Stop> {
        let source = arguments.value("--source")?;
        if let Some(source) = &source
            && !["https://", "http://"].iter().any(|scheme| source.starts_with(scheme))
        {
            let example = "https://github.com/OWNER/REPO/tree/main";
            return Err(Stop::Usage(format!("--source needs an address like {example}")));
        }
        Ok(Addresses { url: arguments.value("--url")?, source })
    }
}

pub fn build(mut arguments: Arguments) -> Result<(), Stop> {
    let dev = arguments.flag("--dev");
    let addresses = Addresses::read(&mut arguments)?;
    arguments.finish()?;
    build_dist(&PageTools::provide_while(!dev, || {})?, !dev, &addresses)?;
    Ok(())
}

/// Builds the page into `dist/` and prints its size.
pub fn build_dist(tools: &PageTools, release: bool, addresses: &Addresses) -> Result<(), Failure> {
    let mut trunk = tools.trunk("build");
    if let Some(url) = &addresses.url {
        trunk.env("INTERLEAVE_URL", url);
    }
    if let Some(source) = &addresses.source {
        trunk.env("INTERLEAVE_SOURCE", source);
    }
    if release {
        trunk.arg("--release");
    }
    run::run(&mut trunk)?;
    let mut sizes = Command::new("node");
    run::run(sizes.args(["xtask/sizes.mjs", "dist"]).current_dir(run::project_root()))
}

pub fn serve(mut arguments: Arguments) -> Result<(), Stop> {
    let port = match arguments.value("--port")? {
        None => PORT,
        Some(text) => match text.parse() {
            Ok(port) if port != 0 => port,
            _ => {
                return Err(Stop::Usage(format!(
                    "--port needs a number from 1 to 65535, not `{text}`"
                )));
            }
        },
    };
    let release = arguments.flag("--release");
    arguments.finish()?;
    refuse_taken(port)?;
    let tools = PageTools::provide_while(release, || precompile(release))?;
    // Not `dist/`, so that a page under development is never deployed by mistake.
    let mut trunk = tools.trunk("serve");
    trunk.args(["--dist", "target/serve", "--port", &port.to_string()]);
    if release {
        trunk.arg("--release");
    }
    run::say(&format!("building; the page will be at http://127.0.0.1:{port}/ (Ctrl+C ends it)"));
    run::become_program(&mut trunk)?;
    Ok(())
}

/// Compiles the page. Installing the tools leaves processors idle during downloads and linking, and
/// this work fills the gaps.
fn precompile(release: bool) {
    run::say("compiling the page");
    let profile = if release { "page" } else { "page-dev" };
    let build = ["build", "--locked", "--package", "interleave", "--features", "page"];
    let mut cargo = Command::new("cargo");
    cargo.args(build).args(["--profile", profile, "--target", WASM_TARGET]);
    // Its progress bar would overwrite that of a tool's installation.
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "never").current_dir(run::project_root());
    // After an error in the source, Trunk still starts, and waits for a change.
    _ = run::run(&mut cargo);
}

/// Checks that the port is free before the set-up, which can take minutes.
fn refuse_taken(port: u16) -> Result<(), Failure> {
    match TcpListener::bind(("127.0.0.1", port)) {
        Ok(_) => Ok(()),
        Err(error) => Err(Failure::new(format!(
            "port {port} of 127.0.0.1 cannot be used: {error}.\n  Choose another port: \
             cargo xtask serve --port {}",
            if port < u16::MAX { port + 1 } else { PORT }
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_refused_with_another_one() {
        let taken = TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        let message = refuse_taken(port).unwrap_err().to_string();
        assert!(message.contains("cargo xtask serve --port"), "{message}");
    }
}
