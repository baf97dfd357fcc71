//! Numbers leases in the order of their grants, because each cluster generates different lease IDs.

use std::ops::Range;

use etcd::api::{AuthRequest, Request};
use forms::ClientRequest;
use session::view::Write;
use units::Map;

/// The minimum number of hex digits in a server-generated lease ID. Shorter IDs were chosen by a
/// client and are exported unchanged.
const MIN_GENERATED_ID_DIGITS: usize = 12;

/// Maps each server-generated lease ID to the one-based sequence number of its grant.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaseNumbers(Map<i64, usize>);

impl LeaseNumbers {
    /// Assigns the next number if `write` grants a lease with a server-generated ID.
    pub(super) fn record_grant(&mut self, write: &Write) {
        if let Some(Request::LeaseGrant(grant)) = &write.request
            && !is_client_chosen_id(grant.id)
        {
            let number = self.0.iter().count() + 1;
            self.0.insert(grant.id, number);
        }
    }

    pub(super) fn number_of(&self, id: i64) -> Option<usize> {
        self.0.get(&id).copied()
    }

    pub(super) fn id_of(&self, number: usize) -> Option<i64> {
        let found = self.0.iter().find(|(_, known)| **known == number);
        found.map(|(id, _)| *id)
    }

    /// Finds the known lease IDs in `text`, in hex or decimal. Returns the byte range and lease
    /// number of each.
    pub(super) fn find_ids(&self, text: &str) -> Vec<(Range<usize>, usize)> {
        let found = session::find_generated_ids(text, &mut |id| self.number_of(id.cast_signed()));
        found
            .into_iter()
            .map(|(range, _, number)| (range, number))
            .collect()
    }

    /// Replaces each known lease ID in `text` with the result of `replacement`, which receives the
    /// ID as written and the lease number.
    pub(super) fn replace_ids(
        &self,
        text: &str,
        replacement: impl Fn(&str, usize) -> String,
    ) -> String {
        let (mut out, mut from) = (String::new(), 0);
        for (range, number) in self.find_ids(text) {
            out.push_str(&text[from..range.start]);
            out.push_str(&replacement(&text[range.clone()], number));
            from = range.end;
        }
        out + &text[from..]
    }

    /// Returns a description of a write that is the same on every cluster, so that writes can be
    /// compared across clusters.
    pub(super) fn write_signature(&self, write: &Write) -> String {
        let Some(request) = &write.request else {
            return "members".to_owned();
        };
        match request {
            Request::LeaseGrant(grant) if !is_client_chosen_id(grant.id) => {
                format!("grant {}", grant.ttl)
            }
            // Leave out passwords, because their hashes are salted.
            Request::Auth(AuthRequest::UserAdd(user)) => format!("user {}", user.name),
            Request::Auth(AuthRequest::UserChangePassword(user)) => format!("pw {}", user.name),
            request => {
                let call = ClientRequest::Call(request.clone());
                let text = forms::message_text(&call);
                let text = self.replace_ids(&text, |_, number| lease_placeholder(number));
                format!("{} {text}", forms::method_name(&call))
            }
        }
    }
}

/// Whether a lease ID is too short to be server-generated, and so was chosen by a client.
pub(super) const fn is_client_chosen_id(id: i64) -> bool {
    id >> (4 * (MIN_GENERATED_ID_DIGITS - 1)) == 0
}

/// Returns the placeholder, such as `<1>`, that stands for a lease ID when writes are compared
/// across clusters.
pub(super) fn lease_placeholder(number: usize) -> String {
    format!("<{number}>")
}
