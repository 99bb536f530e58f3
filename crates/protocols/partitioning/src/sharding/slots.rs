//! The hash slots of Redis Cluster (its specification, "Key distribution model" and "Hash tags").

/// The number of slots.
pub const SLOTS: u32 = 16_384;

/// The generator polynomial of CRC-16/XMODEM.
const POLYNOMIAL: u16 = 0x1021;

/// The slot of a key. If the first `{…}` in it is not empty, only that part is hashed.
pub fn slot(key: &str) -> u32 {
    let tag = key.split_once('{').and_then(|(_, rest)| rest.split_once('}')).map(|(tag, _)| tag);
    let hashed = tag.filter(|tag| !tag.is_empty()).unwrap_or(key);
    u32::from(crc16(hashed.as_bytes())) % SLOTS
}

fn crc16(bytes: &[u8]) -> u16 {
    let shift = |crc: u16, _| if crc & 0x8000 == 0 { crc << 1 } else { crc << 1 ^ POLYNOMIAL };
    bytes.iter().fold(0, |crc, byte| (0..8).fold(crc ^ u16::from(*byte) << 8, shift))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// From Redis's documentation: the cluster specification, its tutorial and `CLUSTER KEYSLOT`.
    #[test]
    fn matches_the_vectors_of_redis_cluster() {
        assert_eq!(crc16(b"123456789"), 0x31C3);
        assert_eq!(["foo", "somekey", "foo{hash_tag}"].map(slot), [12_182, 11_058, 2_515]);
    }

    /// The examples of the specification's section on hash tags.
    #[test]
    fn only_the_first_tag_is_hashed_unless_it_is_empty() {
        let whole = |text: &str| u32::from(crc16(text.as_bytes())) % SLOTS;
        assert_eq!(slot("{user1000}.following"), whole("user1000"));
        assert_eq!(slot("foo{}{bar}"), whole("foo{}{bar}"));
        assert_eq!(slot("foo{{bar}}zap"), whole("{bar"));
        assert_eq!(slot("foo{bar}{zap}"), whole("bar"));
    }
}
