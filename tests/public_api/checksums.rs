//! The generated files are never edited.

use std::fs;
use std::path::Path;

/// The generated files and their CRC-32. Lines are added here, and never changed.
const GENERATED: &[(&str, u32)] =
    &[("release_1a277cc6", 0x82fadc39), ("release_b95dad8b", 0x5b0cd760)];

#[test]
fn generated_files_are_unchanged_and_compiled() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/public_api");
    for (module, released) in GENERATED {
        let now = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC)
            .checksum(&fs::read(folder.join(format!("{module}.rs"))).expect(module));
        assert!(now == *released, "{module}.rs has the checksum {now:#010x}; restore the file");
        let declared = include_str!("main.rs").lines().any(|line| line == format!("mod {module};"));
        assert!(declared, "main.rs lacks `mod {module};`");
    }
}
