//! A small snapshot of a large one: the keys below a prefix. It must not know a file; whoever has
//! the pairs gives them.

use bytes::Bytes;
use prost::Message as _;

use super::{Buckets, TOMBSTONE, image_of, revision_key, sha256};
use crate::api::KeyValue;
use units::{Arrange, Revision, Set};

/// What the excerpt of one must not bring along: who may do what, and that there is no room.
const LEFT: [&str; 6] = [
    "alarm",
    "auth",
    "authRoles",
    "authUsers",
    "members",
    "members_removed",
];

impl Buckets {
    /// A snapshot of the keys below a prefix, with the leases that hold them: with all that is kept
    /// of their past, or as they were `at` the last revision, compacted there.
    pub fn excerpt(mut self, prefix: &[u8], at: Option<u64>) -> Bytes {
        // Whoever gives them need not know their order.
        self.0.arrange_by(|one, other| one.name.cmp(&other.name));
        let mut pairs = Vec::new();
        let (mut keys, mut leases) = (Set::new(), Set::new());
        for (name, value) in self.pairs("key").iter().rev() {
            let Ok(pair) = KeyValue::decode(value.clone()) else {
                continue;
            };
            let deleted = name.len() == TOMBSTONE;
            if !pair.key.starts_with(prefix)
                || (at.is_some() && (keys.contains(&pair.key) || deleted))
            {
                keys.insert(pair.key);
                continue;
            }
            keys.insert(pair.key);
            leases.insert(Bytes::copy_from_slice(&pair.lease.to_be_bytes()));
            pairs.push((name.clone(), value.clone()));
        }
        self.set("key", pairs);
        let mut held = self.pairs("lease").to_vec();
        held.retain(|(id, _)| leases.contains(id));
        self.set("lease", held);
        LEFT.into_iter().for_each(|name| self.set(name, Vec::new()));
        if let Some(main) = at {
            let revision = revision_key(Revision { main, sub: 0 });
            let mut meta = self.pairs("meta").to_vec();
            meta.retain(|(name, _)| !name.ends_with(b"CompactRev"));
            meta.extend(["scheduledCompactRev", "finishedCompactRev"].map(|name| {
                let name = Bytes::from_static(name.as_bytes());
                (name, Bytes::copy_from_slice(&revision))
            }));
            self.set("meta", meta);
        }
        let mut file = image_of(&self, 2, 0);
        let digest = sha256(&file);
        file.extend_from_slice(&digest);
        file.into()
    }
}
