//! Histories in compressed or binary files. Those of gzip are read, and the others named.

use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZFlush, MZStatus};

use interleave_model::checksum::crc32;

const GZIP: &[u8] = b"\x1f\x8b\x08";
const UNPACK: &str = "unpack it first";
const EXTRACT: &str = "extract the history first";
const USE_EDN: &str = "use the `history.edn` of that test";

/// The position and the bytes that show a format, what the file is then, and what to do.
const REFUSED: [(usize, &[u8], &str, &str); 14] = [
    (0, GZIP, "compressed with gzip twice", UNPACK),
    (0, b"\x28\xb5\x2f\xfd", "compressed with zstd", UNPACK),
    (1, b"\x2a\x4d\x18", "compressed with zstd", UNPACK),
    (0, b"\xfd7zXZ\0", "compressed with xz", UNPACK),
    (0, b"\x5d\0\0", "compressed with lzma", UNPACK),
    (0, b"BZh", "compressed with bzip2", UNPACK),
    (0, b"\x04\x22\x4d\x18", "compressed with lz4", UNPACK),
    (0, b"LZIP\x01", "compressed with lzip", UNPACK),
    (0, b"\x1f\x9d", "compressed with compress", UNPACK),
    (0, b"PK\x03\x04", "a zip archive", EXTRACT),
    (0, b"7z\xbc\xaf\x27\x1c", "a 7z archive", EXTRACT),
    (0, b"Rar!\x1a\x07", "a rar archive", EXTRACT),
    (257, b"ustar", "a tar archive", EXTRACT),
    (0, b"JEPSEN\0", "in Jepsen's binary format", USE_EDN),
];

/// Returns the text in a file, which may have at most `most` bytes after it is unpacked.
#[doc(hidden)]
pub fn unpack(mut bytes: Vec<u8>, most: usize) -> Result<Vec<u8>, String> {
    if bytes.starts_with(GZIP) {
        let (mut text, mut rest) = (Vec::new(), &*bytes);
        // Files may be joined after they were compressed, and padded with zeros.
        while rest.iter().any(|&byte| byte != 0) {
            let at = bytes.len() - rest.len();
            rest = member(rest, &mut text, most).ok_or_else(|| match text.len() > most {
                true => format!("this is too large; unpacked, it has more than {} MiB", most >> 20),
                false => format!("the gzip data from byte {at} on are damaged or cut off"),
            })?;
        }
        bytes = text;
    }
    let has = |at: usize, mark: &[u8]| bytes.get(at..).is_some_and(|rest| rest.starts_with(mark));
    match REFUSED.iter().find(|(at, mark, ..)| has(*at, mark)) {
        Some((_, _, what, advice)) => Err(format!("this file is {what}; {advice}")),
        None => Ok(bytes),
    }
}

/// Appends the contents of one member of a gzip file (RFC 1952), and returns the bytes after it.
fn member<'a>(bytes: &'a [u8], text: &mut Vec<u8>, most: usize) -> Option<&'a [u8]> {
    const CHECKSUM: u8 = 2;
    const EXTRA: u8 = 4;
    const NAME: u8 = 8;
    const COMMENT: u8 = 16;

    let (&[flags, ..], mut rest) = bytes.strip_prefix(GZIP)?.split_first_chunk::<7>()?;
    if flags & EXTRA != 0 {
        let (length, extra) = rest.split_first_chunk()?;
        rest = extra.get(usize::from(u16::from_le_bytes(*length))..)?;
    }
    for _ in 0..(flags & (NAME | COMMENT)).count_ones() {
        rest = &rest[rest.iter().position(|&byte| byte == 0)? + 1..];
    }
    if flags & CHECKSUM != 0 {
        rest = rest.get(2..)?;
    }

    let (start, mut buffer) = (text.len(), [0; 1 << 15]);
    let mut state = InflateState::new_boxed(DataFormat::Raw);
    loop {
        let done = inflate(&mut state, rest, &mut buffer, MZFlush::None);
        rest = &rest[done.bytes_consumed..];
        text.extend(&buffer[..done.bytes_written]);
        match done.status.ok().filter(|_| text.len() <= most)? {
            MZStatus::StreamEnd => break,
            _ if done.bytes_consumed + done.bytes_written == 0 => return None,
            _ => {}
        }
    }
    rest.strip_prefix(&crc32(&[&text[start..]]).to_le_bytes())?.get(4..)
}

#[cfg(test)]
mod tests {
    use miniz_oxide::deflate::compress_to_vec;

    use super::*;

    /// A member with a name, an extra field and a checksum of its header.
    fn gzip(text: &[u8]) -> Vec<u8> {
        let header = b"\x1f\x8b\x08\x0e\0\0\0\0\0\x03\x02\0ab/name\0cc";
        let trailer = [crc32(&[text]), text.len() as u32].map(u32::to_le_bytes).concat();
        [&header[..], &compress_to_vec(text, 6), &trailer].concat()
    }

    #[test]
    fn all_members_are_read() {
        let long = b"0 :invoke :read nil\n".repeat(10_000);
        let joined = [gzip(&long), gzip(b""), gzip(b"end"), vec![0; 9]].concat();
        assert_eq!(unpack(joined, 1 << 20), Ok([&long[..], b"end"].concat()));
    }

    #[test]
    fn a_damaged_or_huge_file_is_refused() {
        let whole = gzip(b"0 :invoke :read nil\n0 :ok :read 1\n");
        for length in GZIP.len()..whole.len() {
            assert!(unpack(whole[..length].to_vec(), 99).unwrap_err().contains("cut off"));
        }
        let mut altered = whole.clone();
        altered[whole.len() - 6] ^= 1;
        assert!(unpack(altered, 99).unwrap_err().contains("damaged"));
        assert!(unpack(gzip(&[0; 2 << 20]), 1 << 20).unwrap_err().contains("more than 1 MiB"));
    }

    #[test]
    fn an_archive_inside_gzip_is_named() {
        let tar = [&[b'a'; 257][..], b"ustar"].concat();
        assert!(unpack(gzip(&tar), 999).unwrap_err().contains("a tar archive"));
    }
}
