//! CRC-32 as in Ethernet, PNG and zip files.

use crc::{CRC_32_ISO_HDLC, Crc};

/// With a table of 1 KB. Faster ones take 16 KB of the first visit, and do not compress.
static CRC: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// Returns the checksum of the parts, one after the other.
pub fn crc32(parts: &[&[u8]]) -> u32 {
    let mut digest = CRC.digest();
    parts.iter().for_each(|part| digest.update(part));
    digest.finalize()
}

#[cfg(test)]
mod tests {
    #[test]
    fn matches_the_check_value_of_crc_32() {
        assert_eq!(super::crc32(&[b"1234", b"56789"]), 0xcbf4_3926);
    }
}
