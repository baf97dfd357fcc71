//! Several files as one, `.zip`: as they are, for they are small.

/// The checksum of zip: CRC-32, not that of etcd's files.
fn checksum(bytes: &[u8]) -> u32 {
    let mut rest = !0_u32;
    for byte in bytes {
        rest ^= u32::from(*byte);
        for _ in 0..8 {
            rest = (rest >> 1) ^ (0xedb8_8320 * (rest & 1));
        }
    }
    !rest
}

/// The first of January 1980: no clock is asked.
const DATE: u16 = 0x21;

/// Version 2.0 to read it; its name is UTF-8; it is stored.
const HOW: [u16; 4] = [20, 1 << 11, 0, 0];

/// What stands before a file's content, and in the list of files.
fn about(name: &str, text: &str) -> Vec<u8> {
    let length = text.len() as u32;
    let mut bytes: Vec<u8> = Vec::new();
    for number in HOW.into_iter().chain([DATE]) {
        bytes.extend(number.to_le_bytes());
    }
    for number in [checksum(text.as_bytes()), length, length] {
        bytes.extend(number.to_le_bytes());
    }
    for number in [name.len() as u16, 0] {
        bytes.extend(number.to_le_bytes());
    }
    bytes
}

/// The files with their names, in one.
pub(super) fn packed(files: &[(&str, String)]) -> Vec<u8> {
    let (mut out, mut list) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let (start, about) = (out.len() as u32, about(name, text));
        out.extend(b"PK\x03\x04");
        out.extend(&about);
        out.extend(name.as_bytes());
        out.extend(text.as_bytes());
        // Made by version 2.0; neither comment nor rights.
        list.extend(b"PK\x01\x02\x14\0");
        list.extend(&about);
        list.extend([0; 10]);
        list.extend(start.to_le_bytes());
        list.extend(name.as_bytes());
    }
    let (start, count) = (out.len() as u32, files.len() as u16);
    out.extend(&list);
    out.extend(b"PK\x05\x06\0\0\0\0");
    out.extend(count.to_le_bytes());
    out.extend(count.to_le_bytes());
    out.extend((list.len() as u32).to_le_bytes());
    out.extend(start.to_le_bytes());
    out.extend([0; 2]);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_that_of_zip() {
        assert_eq!(checksum(b"123456789"), 0xcbf4_3926);
        assert_eq!(checksum(b""), 0);
    }
}
