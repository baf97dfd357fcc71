//! A member's simple auth tokens (`server/auth/simple_token.go`). They are not part of the
//! replicated state: each member records them as it applies logins, and loses them when its process
//! exits.

use units::{Index, Map, Micros, Rng, StateHash};

/// The number of random letters before the index in a token (`defaultSimpleTokenLength`).
const PREFIX_LEN: usize = 16;

/// The characters that a token's random prefix is drawn from (etcd's `letters`).
const LETTERS: &[u8; 52] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// The user that a token belongs to, and the token's expiry time.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TokenInfo {
    user: String,
    expires_at: Micros,
}

/// The auth tokens that one member knows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tokens {
    /// Whether this member records the tokens of new logins. Because of a bug in etcd 3.5.1, this
    /// stays `false` if authentication was enabled by installing a snapshot, and the member then
    /// rejects every token.
    enabled: bool,
    /// The time after which an unused token expires.
    ttl: Micros,
    by_token: Map<String, TokenInfo>,
}

impl Tokens {
    /// Creates an empty token store, which records logins only if `enabled` is set.
    pub(crate) const fn new(enabled: bool, ttl: Micros) -> Self {
        Self {
            enabled,
            ttl,
            by_token: Map::new(),
        }
    }

    /// Discards all tokens and sets whether future logins are recorded.
    pub(crate) fn reset(&mut self, enabled: bool) {
        *self = Self::new(enabled, self.ttl);
    }

    /// Records a new token for `user` and drops expired tokens. Does nothing while the store is
    /// disabled.
    pub(crate) fn assign(&mut self, token: String, user: String, now: Micros) {
        if !self.enabled {
            return;
        }
        self.by_token.retain(|_, info| info.expires_at >= now);
        let expires_at = now + self.ttl;
        self.by_token.insert(token, TokenInfo { user, expires_at });
    }

    /// Returns the user that owns `token` and renews the token's TTL. Returns `None` if the token
    /// is unknown or expired.
    pub(crate) fn authenticate(&mut self, token: &str, now: Micros) -> Option<String> {
        let info = self.by_token.get_mut(token)?;
        if info.expires_at < now {
            return None;
        }
        if self.enabled {
            info.expires_at = now + self.ttl;
        }
        Some(info.user.clone())
    }

    /// Removes all tokens of `user`.
    pub(crate) fn invalidate_user(&mut self, user: &str) {
        if self.enabled {
            self.by_token.retain(|_, info| info.user != user);
        }
    }

    pub(crate) fn hash_into(&self, hash: &mut StateHash) {
        hash.flag(self.enabled);
        for (token, info) in &self.by_token {
            hash.bytes(token.as_bytes()).u64(info.expires_at.0);
        }
    }
}

/// Returns the log index of the login that created `token`, or `None` if the token is not of the
/// form `prefix.index`.
pub(crate) fn parse_login_index(token: &str) -> Option<Index> {
    let mut parts = token.split('.').skip(1);
    let index = parts.next().filter(|_| parts.next().is_none())?;
    let digits = !index.is_empty() && index.bytes().all(|byte| byte.is_ascii_digit());
    index.parse().ok().filter(|_| digits).map(Index)
}

/// Generates the random letters that a new token starts with.
pub(crate) fn random_prefix(rng: &mut Rng) -> String {
    let letter = |_| char::from(LETTERS[rng.below(LETTERS.len() as u64) as usize]);
    (0..PREFIX_LEN).map(letter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TTL: Micros = Micros::from_secs(300);

    #[test]
    fn using_a_token_extends_its_ttl() {
        let mut tokens = Tokens::new(true, TTL);
        let at = Micros::from_secs;
        tokens.assign("a.5".to_owned(), "u".to_owned(), at(0));
        assert_eq!(tokens.authenticate("a.5", at(300)).as_deref(), Some("u"));
        assert_eq!(tokens.authenticate("a.5", at(600)).as_deref(), Some("u"));
        assert_eq!(tokens.authenticate("a.5", at(901)), None);
        assert_eq!(tokens.authenticate("a.6", at(300)), None);
    }

    #[test]
    fn tokens_are_invalidated_per_user_and_when_auth_is_disabled() {
        let mut tokens = Tokens::new(true, TTL);
        let now = Micros::ZERO;
        for (token, user) in [("a.1", "u"), ("b.2", "v"), ("c.3", "u")] {
            tokens.assign(token.to_owned(), user.to_owned(), now);
        }
        tokens.invalidate_user("u");
        let mut known = |token| tokens.authenticate(token, now).is_some();
        assert_eq!(["a.1", "b.2", "c.3"].map(&mut known), [false, true, false]);
        tokens.reset(false);
        tokens.assign("d.4".to_owned(), "u".to_owned(), now);
        assert_eq!(tokens, Tokens::new(false, TTL));
    }

    #[test]
    fn login_index_is_parsed_only_from_well_formed_tokens() {
        let table = [
            ("abc.7", Some(7)),
            (".0", Some(0)),
            ("abc", None),
            ("abc.", None),
            ("a.b.7", None),
            ("a.+7", None),
            ("a.18446744073709551616", None),
        ];
        for (token, expected) in table {
            assert_eq!(parse_login_index(token), expected.map(Index), "{token}");
        }
    }

    #[test]
    fn token_prefixes_are_random_letters() {
        let mut rng = Rng::new(1);
        let (one, two) = (random_prefix(&mut rng), random_prefix(&mut rng));
        assert!(one != two && one.len() == PREFIX_LEN);
        assert!(one.bytes().all(|byte| byte.is_ascii_alphabetic()));
    }
}
