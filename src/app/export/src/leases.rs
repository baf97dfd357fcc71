//! Leases by the order of their grants: each cluster gives them ids of its own.

use std::ops::Range;

use etcd::api::{AuthRequest, Request};
use forms::Asked;
use session::view::Write;
use units::Map;

/// Digits of the shortest id that a member gives; shorter ones were chosen, and stay as they are.
const DIGITS_MIN: usize = 12;

/// The number of each lease's grant, from 1, by its id.
#[derive(Clone, Debug, Default)]
pub(super) struct Leases(Map<i64, usize>);

impl Leases {
    /// Takes in a grant.
    pub(super) fn note(&mut self, write: &Write) {
        if let Some(Request::LeaseGrant(grant)) = &write.request
            && !is_chosen(grant.id)
        {
            let number = self.0.iter().count() + 1;
            self.0.insert(grant.id, number);
        }
    }

    pub(super) fn number(&self, id: i64) -> Option<usize> {
        self.0.get(&id).copied()
    }

    pub(super) fn id(&self, number: usize) -> Option<i64> {
        let found = self.0.iter().find(|(_, known)| **known == number);
        found.map(|(id, _)| *id)
    }

    /// Where ids stand in a text, as etcdctl writes them or as numbers.
    pub(super) fn places(&self, text: &str) -> Vec<(Range<usize>, usize)> {
        let bytes = text.as_bytes();
        let (mut found, mut at) = (Vec::new(), 0);
        while at < bytes.len() {
            let digits = bytes[at..]
                .iter()
                .take_while(|byte| byte.is_ascii_hexdigit());
            let end = at + digits.count();
            if end - at >= DIGITS_MIN {
                let word = &text[at..end];
                let hex = i64::from_str_radix(word, 16).ok();
                let number = hex.and_then(|hex| self.number(hex));
                let number = number.or_else(|| self.number(word.parse().ok()?));
                found.extend(number.map(|number| (at..end, number)));
            }
            at = end + 1;
        }
        found
    }

    /// A text with something else in the place of each id.
    pub(super) fn replaced(&self, text: &str, with: impl Fn(&str, usize) -> String) -> String {
        let (mut out, mut from) = (String::new(), 0);
        for (place, number) in self.places(text) {
            out.push_str(&text[from..place.start]);
            out.push_str(&with(&text[place.clone()], number));
            from = place.end;
        }
        out + &text[from..]
    }

    /// What a write does, in words that are the same at every cluster.
    pub(super) fn sign(&self, write: &Write) -> String {
        let Some(request) = &write.request else {
            return "members".to_owned();
        };
        match request {
            Request::LeaseGrant(grant) if !is_chosen(grant.id) => format!("grant {}", grant.ttl),
            // Passwords are salted.
            Request::Auth(AuthRequest::UserAdd(user)) => format!("user {}", user.name),
            Request::Auth(AuthRequest::UserChangePassword(user)) => format!("pw {}", user.name),
            request => {
                let asked = Asked::Call(request.clone());
                let text = forms::message_text(&asked);
                let text = self.replaced(&text, |_, number| mark(number));
                format!("{} {text}", forms::method(&asked))
            }
        }
    }
}

/// Whether a client chose this id.
pub(super) const fn is_chosen(id: i64) -> bool {
    id >> (4 * (DIGITS_MIN - 1)) == 0
}

/// What stands for a lease in a sign.
pub(super) fn mark(number: usize) -> String {
    format!("<{number}>")
}
