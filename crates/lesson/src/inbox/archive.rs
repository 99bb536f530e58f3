//! Lists and unpacks zip files.
//!
//! The sizes in the archive's directory are taken from the budget before anything is unpacked, and
//! no file is unpacked past the size that it has declared.

use std::borrow::Cow;

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{
    CompressionMethod, ZipArchive, ZipArchiveEntryWayfinder, ZipFileHeaderRecord, ZipSliceArchive,
};

use super::limits::{Budget, ENTRIES_MAX, FILE_MAX, short, too_large};
use super::text::utf8_or;
use interleave_model::checksum::crc32;

/// Returns true if bytes begin like a zip file, which may be empty.
pub fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// A zip file that is within the limits.
pub struct Archive<'a> {
    zip: ZipSliceArchive<Cow<'a, [u8]>>,
    entries: Vec<Entry>,
    has_guessed_paths: bool,
}

struct Entry {
    path: String,
    place: ZipArchiveEntryWayfinder,
    method: CompressionMethod,
    checksum: u32,
    is_encrypted: bool,
}

impl<'a> Archive<'a> {
    pub fn open(bytes: Cow<'a, [u8]>, budget: &Budget) -> Result<Self, String> {
        let damaged = |_| "the archive is damaged or cut off; download it again".to_string();
        let zip = ZipArchive::from_slice(bytes).map_err(damaged)?;
        let (mut entries, mut size) = (Vec::new(), 0_u64);
        let mut has_guessed_paths = false;
        for record in zip.entries().take(ENTRIES_MAX + 1) {
            let record = record.map_err(damaged)?;
            // Entries may share their packed bytes, so those count too.
            let cost = record.uncompressed_size_hint().max(record.compressed_size_hint());
            size = size.saturating_add(cost);
            let (path, is_guessed) = path_of(&record);
            has_guessed_paths |= is_guessed;
            entries.push(Entry {
                path,
                place: record.wayfinder(),
                method: record.compression_method(),
                checksum: record.crc32(),
                is_encrypted: record.flags().is_encrypted(),
            });
        }
        budget
            .spend(size, entries.len())
            .map_err(|why| format!("the archive is refused: {why}"))?;
        Ok(Archive { zip, entries, has_guessed_paths })
    }

    /// Returns true if some path is not in UTF-8.
    pub fn has_guessed_paths(&self) -> bool {
        self.has_guessed_paths
    }

    /// Returns the path of each entry. That of a folder ends with `/`.
    pub fn paths(&self) -> Vec<&str> {
        self.entries.iter().map(|entry| entry.path.as_str()).collect()
    }

    pub fn path(&self, index: usize) -> &str {
        &self.entries[index].path
    }

    pub fn unpack(&self, index: usize) -> Result<Vec<u8>, String> {
        let entry = &self.entries[index];
        if entry.is_encrypted {
            return Err("the file is encrypted; unpack the archive with its password".to_string());
        }
        let size = usize::try_from(entry.place.uncompressed_size_hint()).ok();
        let size = size.filter(|size| *size <= FILE_MAX).ok_or_else(too_large)?;

        let packed = self.zip.get_entry(entry.place).ok().map(|found| found.data());
        let bytes = match entry.method {
            _ if size == 0 && entry.checksum == 0 => Some(Vec::new()),
            CompressionMethod::STORE => packed.map(<[u8]>::to_vec),
            CompressionMethod::DEFLATE => {
                packed.and_then(|packed| decompress_to_vec_with_limit(packed, size).ok())
            }
            method => {
                let name = method.name().unwrap_or("an unknown method");
                return Err(format!("the file is packed with {name}; unpack the archive first"));
            }
        };
        let is_whole = |bytes: &Vec<u8>| bytes.len() == size && crc32(&[bytes]) == entry.checksum;
        bytes.filter(is_whole).ok_or_else(|| "the file is damaged in the archive".to_string())
    }
}

/// Windows writes names in the code page of DOS, and some of its programs add them in UTF-8. The second
/// value is true if the code page is a guess.
fn path_of(record: &ZipFileHeaderRecord<'_>) -> (String, bool) {
    /// A version and a checksum come before the name.
    const NAME_AT: usize = 5;

    let unicode = record.extra_fields().find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
    let name = unicode.and_then(|(_, field)| field.get(NAME_AT..));
    let name = name.unwrap_or(record.file_path().as_bytes());
    let path = short(&utf8_or("cp850", name)).replace('\\', "/");
    (
        path.trim_start_matches("./").trim_start_matches('/').to_string(),
        str::from_utf8(name).is_err(),
    )
}
