//! bcrypt password hashes in the format that etcd stores: `$2a$COST$` followed by the salt and hash
//! in bcrypt's own base64 (`golang.org/x/crypto/bcrypt`). This module must not depend on the auth
//! store.

use base64::{
    Engine as _, alphabet,
    engine::{GeneralPurpose, general_purpose::NO_PAD},
};
use blowfish::Blowfish;

/// The bcrypt cost for new hashes, as the base-2 logarithm of the number of rounds. etcd uses 10,
/// but that takes 64 times as long, which is too slow for the web app.
const COST: u32 = 4;

/// The highest bcrypt cost that is verified. A stored hash with a higher cost matches no password.
const COST_MAX: u32 = 14;

const BASE64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::BCRYPT,
    NO_PAD.with_decode_allow_trailing_bits(true),
);

/// The fixed text that bcrypt encrypts to produce the hash.
const MAGIC_PLAINTEXT: &[u8; 24] = b"OrpheanBeholderScryDoubt";

/// The length of the base64-encoded salt in characters.
const ENCODED_SALT_LEN: usize = 22;

/// Returns the bcrypt hash string for `password` and `salt`.
pub(super) fn hash(password: &str, salt: [u8; 16]) -> String {
    let (encoded_salt, hash) = (BASE64.encode(salt), digest(password, &salt, COST));
    format!("$2a${COST:02}${encoded_salt}{hash}")
}

/// Returns whether `password` matches a stored bcrypt hash. A malformed hash matches nothing.
pub(super) fn verify(stored: &[u8], password: &str) -> bool {
    let stored = String::from_utf8_lossy(stored);
    let mut parts = stored.split('$').skip(1);
    let (Some(_version), Some(cost), Some(rest)) = (parts.next(), parts.next(), parts.next())
    else {
        return false;
    };
    let (Ok(cost), Some((salt, hash))) = (cost.parse(), rest.split_at_checked(ENCODED_SALT_LEN))
    else {
        return false;
    };
    cost <= COST_MAX
        && BASE64
            .decode(salt)
            .is_ok_and(|salt| digest(password, &salt, cost) == hash)
}

/// Returns the encoded hash, which follows the salt in a hash string.
fn digest(password: &str, salt: &[u8], cost: u32) -> String {
    let key = [password.as_bytes(), b"\0"].concat();
    let mut cipher = Blowfish::bc_init_state();
    cipher.salted_expand_key(salt, &key);
    for _ in 0..1 << cost {
        cipher.bc_expand_key(&key);
        cipher.bc_expand_key(salt);
    }
    let mut hash = Vec::with_capacity(MAGIC_PLAINTEXT.len());
    for block in MAGIC_PLAINTEXT.chunks(8) {
        let word = |at| {
            block[at..at + 4]
                .iter()
                .fold(0, |w, b| w << 8 | u32::from(*b))
        };
        let block = [word(0), word(4)];
        let block = (0..64).fold(block, |block, _| cipher.bc_encrypt(block));
        hash.extend(block.iter().flat_map(|word| word.to_be_bytes()));
    }
    // The original bcrypt dropped the last byte, and all implementations do the same for
    // compatibility.
    BASE64.encode(&hash[..23])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verifies_hashes_generated_by_libxcrypt() {
        // Generated with libxcrypt. Only the first 72 bytes of a password are significant.
        let long = "a".repeat(80);
        let table = [
            (
                "",
                "$2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.",
            ),
            (
                "pw",
                "$2a$04$abcdefghijklmnopqrstuuyvPXIbu7xe6/CED2DzX8z6Si09MlzlW",
            ),
            (
                "p\u{e4}ssword",
                "$2a$04$abcdefghijklmnopqrstuum174eFeoTj0DHmtuueFaS3Wde4P7wHG",
            ),
            (
                &long[..],
                "$2a$04$abcdefghijklmnopqrstuuBzzIgyKkz7xMWYSzkIjUSnxEQFQ0WNe",
            ),
        ];
        for (password, stored) in table {
            assert!(verify(stored.as_bytes(), password), "{password}");
            assert!(!verify(stored.as_bytes(), "other"), "{password}");
        }
    }

    #[test]
    fn hash_verifies_its_password_and_malformed_hashes_are_rejected() {
        let stored = hash("pw", *b"sixteen bytes   ");
        assert_eq!((stored.len(), &stored[..7]), (60, "$2a$04$"));
        assert!(verify(stored.as_bytes(), "pw"));
        assert!(!verify(stored.as_bytes(), "pw "));
        for damaged in [
            "",
            "$2a$04$",
            "$2a$99$aaaaaaaaaaaaaaaaaaaaaa",
            "\u{e9}$\u{e9}$04$x",
        ] {
            assert!(!verify(damaged.as_bytes(), "pw"), "{damaged}");
        }
    }
}
