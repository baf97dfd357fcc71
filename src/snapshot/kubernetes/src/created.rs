//! When an object was created, by its own metadata.

use units::wire::{bytes, number};

use crate::object::STORED;

/// When a built-in object was created, in seconds of Unix time.
pub fn created_at(value: &[u8]) -> Option<u64> {
    let whole = value.strip_prefix(STORED)?;
    // Its `metadata`, and in that `creationTimestamp`.
    let time = bytes(bytes(bytes(whole, 2)?, 1)?, 8)?;
    number(time, 1).filter(|seconds| *seconds > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_tells_when_it_was_created() {
        let pod = b"k8s\0\x12\x0c\x0a\x0a\x0a\x00\x42\x06\x08\x80\xa8\xd6\xb9\x07";
        assert_eq!(created_at(pod), Some(2_000_000_000));
        for end in 0..pod.len() {
            assert_eq!(created_at(&pod[..end]), None, "{end}");
        }
        assert_eq!(created_at(b"{\"kind\":\"Order\"}"), None);
    }
}
