//! The cluster's own clock: objects named Lease say when their holders renewed them.

use units::wire::{bytes, number};

use crate::object::STORED;

/// When a stored Lease was renewed last, in milliseconds of Unix time.
pub fn renewed_at(value: &[u8]) -> Option<u64> {
    let whole = value.strip_prefix(STORED)?;
    if bytes(bytes(whole, 1)?, 2)? != b"Lease" {
        return None;
    }
    // Its `spec`, and in that `renewTime`.
    let time = bytes(bytes(bytes(whole, 2)?, 2)?, 4)?;
    let seconds = number(time, 1)?;
    let thousandths = number(time, 2)? / 1_000_000;
    (seconds > 0).then(|| seconds.checked_mul(1000)?.checked_add(thousandths))?
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: &[u8] = b"k8s\0\x0a\x0b\x0a\x02v1\x12\x05Lease\x12\x11\x12\x0f\x0a\x01a\
        \x22\x0a\x08\x80\xa8\xd6\xb9\x07\x10\xc0\x84\x3d";

    #[test]
    fn a_lease_tells_when_it_was_renewed() {
        assert_eq!(renewed_at(LEASE), Some(2_000_000_000_001));
    }

    #[test]
    fn nothing_else_tells_a_time() {
        let other = LEASE
            .to_vec()
            .into_iter()
            .map(|byte| if byte == b'L' { b'l' } else { byte });
        assert_eq!(renewed_at(&other.collect::<Vec<_>>()), None);
        for end in 0..LEASE.len() {
            assert_eq!(renewed_at(&LEASE[..end]), None, "{end}");
        }
    }
}
