//! `release`: publishes a version of the page next to all earlier ones, so that a course can keep
//! using one.

use std::fs;
use std::path::Path;

use crate::Stop;
use crate::arguments::Arguments;
use crate::page::{Addresses, build_dist};
use crate::run::{self, Failure};
use crate::setup::PageTools;

pub fn release(mut arguments: Arguments) -> Result<(), Stop> {
    let addresses = Addresses::read(&mut arguments)?;
    let update = arguments.flag("--update");
    let names = arguments.names();
    let [folder] = names.as_slice() else {
        return Err(Stop::Usage("`release` needs the folder that the host serves".to_owned()));
    };
    arguments.finish()?;
    let (root, folder) = (run::project_root(), Path::new(folder));
    let version = version(&fs::read_to_string(root.join("Cargo.toml")).unwrap_or_default())?;
    // Checks this before the build, which takes minutes.
    let is_new = match refuse_published(folder, &version) {
        Err(refusal) if !update => return Err(refusal.into()),
        checked => checked.is_ok(),
    };

    build_dist(&PageTools::provide()?, true, &addresses)?;
    let dist = root.join("dist");
    if is_new {
        publish(&dist, folder, &version)?;
        run::say(&format!("published version {version} in {}", folder.display()));
    } else {
        // Without `data-release`, Share offers no versioned address: it would show another build.
        copy(&dist, folder).map_err(|error| unwritable(folder, &error))?;
        run::say(&format!("updated {}; version {version} stays as it was", folder.display()));
    }
    Ok(())
}

/// Returns the version of the package that a manifest describes.
fn version(manifest: &str) -> Result<String, Failure> {
    let line = manifest.lines().find_map(|line| line.strip_prefix("version = \""));
    let version = line.and_then(|line| line.strip_suffix('"'));
    version.map(str::to_owned).ok_or_else(|| Failure::new("Cargo.toml names no version"))
}

fn refuse_published(folder: &Path, version: &str) -> Result<(), Failure> {
    match folder.join("v").join(version).exists() {
        false => Ok(()),
        true => Err(Failure::new(format!(
            "version {version} has been published, and its figures must stay as they are.\n  \
             Raise `version` in Cargo.toml and package.json, or replace only the newest page with \
             --update."
        ))),
    }
}

/// Copies the page to the folder, and also to an address that keeps this version.
fn publish(dist: &Path, folder: &Path, version: &str) -> Result<(), Failure> {
    refuse_published(folder, version)?;
    let failed = |error| unwritable(folder, &error);
    copy(dist, folder).map_err(failed)?;
    copy(dist, &folder.join("v").join(version)).map_err(failed)?;
    // The share dialog offers the address that this attribute names.
    let document = folder.join("index.html");
    let text = fs::read_to_string(&document).map_err(failed)?;
    let marked = text.replacen("<html ", &format!("<html data-release=\"v/{version}/\" "), 1);
    fs::write(&document, marked).map_err(failed)
}

fn unwritable(folder: &Path, error: &std::io::Error) -> Failure {
    Failure::new(format!("{} cannot be written: {error}", folder.display()))
}

/// Copies a folder with everything in it.
pub fn copy(from: &Path, to: &Path) -> std::io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_published_version_is_never_replaced() {
        let root = std::env::temp_dir().join(format!("interleave-release-{}", std::process::id()));
        let (dist, folder) = (root.join("dist"), root.join("public"));
        fs::create_dir_all(dist.join("lessons")).unwrap();
        fs::write(dist.join("lessons/one.html"), "a lesson").unwrap();
        let write = |text: &str| fs::write(dist.join("index.html"), text).unwrap();
        let read = |file: &str| fs::read_to_string(folder.join(file)).unwrap();

        write("<html lang=\"en\">first");
        publish(&dist, &folder, "1.0.0").unwrap();
        write("<html lang=\"en\">second");
        assert!(publish(&dist, &folder, "1.0.0").is_err());
        publish(&dist, &folder, "1.1.0").unwrap();

        assert_eq!(read("v/1.0.0/index.html"), "<html lang=\"en\">first");
        assert_eq!(read("v/1.0.0/lessons/one.html"), "a lesson");
        assert_eq!(read("index.html"), "<html data-release=\"v/1.1.0/\" lang=\"en\">second");
        fs::remove_dir_all(root).unwrap();
    }

    /// Each deployment starts from a fresh checkout and an empty folder, as the workflow does.
    #[cfg(unix)]
    #[test]
    fn deployments_keep_the_versions_of_earlier_ones() {
        let root = std::env::temp_dir().join(format!("interleave-pages-{}", std::process::id()));
        fs::create_dir_all(root.join("dist")).unwrap();
        let shell = |script: &str| {
            let mut bash = std::process::Command::new("bash");
            bash.env("VERSIONS", run::project_root().join(".github/versions"));
            assert!(bash.args(["-ec", script]).current_dir(&root).status().unwrap().success());
        };
        shell(
            "git init -q origin; git -C origin -c user.name=a -c user.email=a@invalid commit -qm a --allow-empty",
        );

        for (version, page) in [("1.0.0", "first"), ("1.0.0", "second"), ("1.1.0", "third")] {
            shell("rm -rf checkout site; git clone -q origin checkout");
            shell("cd checkout; bash \"$VERSIONS\" fetch ../site");
            fs::write(root.join("dist/index.html"), page).unwrap();
            let published = publish(&root.join("dist"), &root.join("site"), version);
            assert_eq!(published.is_ok(), page != "second");
            shell("cd checkout; bash \"$VERSIONS\" store ../site");
        }

        shell("rm -rf site; cd checkout; bash \"$VERSIONS\" fetch ../site");
        let read = |file: &str| fs::read_to_string(root.join("site").join(file)).unwrap();
        assert_eq!([read("v/1.0.0/index.html"), read("v/1.1.0/index.html")], ["first", "third"]);
        fs::remove_dir_all(&root).unwrap();
    }

    #[test]
    fn the_version_is_that_of_the_package() {
        let manifest =
            "[package]\nname = \"page\"\nversion = \"1.2.3\"\n[dependencies]\nyew = \"9\"\n";
        assert_eq!(version(manifest).unwrap(), "1.2.3");
        assert!(version("[package]\n").is_err());
    }
}
