//! Helpers that build small databases and run `etcdscope db` on them.

use std::{
    collections::BTreeMap,
    fs,
    path::PathBuf,
    sync::atomic::{AtomicU64, Ordering},
};

use bytes::Bytes;
use etcd::{
    api::KeyValue,
    backend::{Bucket, Buckets, encode_database, revision_key},
};
use etcdscope::cli::db::{Told, told};
use prost::Message as _;
use serde_json::Value;
use units::{Revision, wire::put_varint};

/// A temporary file that is removed when dropped.
pub(super) struct TempFile(pub(super) PathBuf);

impl TempFile {
    pub(super) fn new(bytes: &[u8]) -> Self {
        static COUNT: AtomicU64 = AtomicU64::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("etcdscope-test-{}-{number}.db", std::process::id());
        let path = std::env::temp_dir().join(name);
        fs::write(&path, bytes).expect("the temporary directory is writable");
        Self(path)
    }
}

impl Drop for TempFile {
    fn drop(&mut self) {
        drop(fs::remove_file(&self.0));
    }
}

/// Runs `etcdscope db FILE ARGUMENTS` on a file with these bytes.
pub(super) fn run_db(bytes: &[u8], arguments: &str) -> Told {
    let file = TempFile::new(bytes);
    let path = file.0.to_string_lossy();
    let args = [&*path].into_iter().chain(arguments.split_whitespace());
    told(&args.collect::<Vec<_>>())
}

pub(super) fn run_db_json(bytes: &[u8], arguments: &str) -> Value {
    let output = run_db(bytes, &format!("{arguments} --json"));
    serde_json::from_str(&output.out).unwrap_or_else(|_| panic!("not JSON: {output:?}"))
}

/// Encodes a length-delimited protobuf field.
pub(super) fn bytes_field(number: u64, content: impl AsRef<[u8]>) -> Vec<u8> {
    let mut wire = Vec::new();
    put_varint(&mut wire, number << 3 | 2);
    put_varint(&mut wire, content.as_ref().len() as u64);
    wire.extend_from_slice(content.as_ref());
    wire
}

/// Encodes a varint protobuf field.
pub(super) fn varint_field(number: u64, value: u64) -> Vec<u8> {
    let mut wire = Vec::new();
    put_varint(&mut wire, number << 3);
    put_varint(&mut wire, value);
    wire
}

/// Wraps a protobuf message in Kubernetes' storage envelope.
pub(super) fn kubernetes_envelope(api_version: &str, kind: &str, message: &[u8]) -> Vec<u8> {
    let type_meta = [bytes_field(1, api_version), bytes_field(2, kind)].concat();
    [
        b"k8s\0".to_vec(),
        bytes_field(1, type_meta),
        bytes_field(2, message),
    ]
    .concat()
}

/// Builds a database from a sequence of writes, one revision each.
#[derive(Default)]
pub(super) struct DatabaseBuilder {
    revision: u64,
    compacted: u64,
    /// The creation revision and version of each existing key.
    keys: BTreeMap<String, (i64, i64)>,
    changes: Vec<(u64, KeyValue)>,
}

impl DatabaseBuilder {
    pub(super) fn put(&mut self, key: &str, value: impl AsRef<[u8]>) -> &mut Self {
        self.revision += 1;
        let revision = self.revision.cast_signed();
        let (created, version) = self.keys.entry(key.to_owned()).or_insert((revision, 0));
        *version += 1;
        let change = KeyValue {
            key: Bytes::copy_from_slice(key.as_bytes()),
            create_revision: *created,
            mod_revision: revision,
            version: *version,
            value: Bytes::copy_from_slice(value.as_ref()),
            lease: 0,
        };
        self.changes.push((self.revision, change));
        self
    }

    pub(super) fn put_repeatedly(&mut self, key: &str, times: u64) -> &mut Self {
        for _ in 0..times {
            self.put(key, "value");
        }
        self
    }

    pub(super) fn delete(&mut self, key: &str) -> &mut Self {
        self.revision += 1;
        self.keys.remove(key);
        let tombstone = KeyValue {
            key: Bytes::copy_from_slice(key.as_bytes()),
            ..KeyValue::default()
        };
        self.changes.push((self.revision, tombstone));
        self
    }

    /// Compacts at the current revision. Like etcd, it keeps a tombstone at exactly that revision.
    pub(super) fn compact(&mut self) -> &mut Self {
        self.compacted = self.revision;
        self.changes.retain(|(revision, change)| {
            let current = self.keys.get(&*String::from_utf8_lossy(&change.key));
            *revision == self.revision || current == Some(&(change.create_revision, change.version))
        });
        self
    }

    pub(super) fn build(&self) -> Vec<u8> {
        self.build_with(Vec::new())
    }

    /// Adds other buckets, which the keys and `meta` are sorted among.
    pub(super) fn build_with(&self, mut buckets: Vec<Bucket>) -> Vec<u8> {
        let name = |main| revision_key(Revision { main, sub: 0 }).to_vec();
        let pair = |(revision, change): &(u64, KeyValue)| {
            let mut name = name(*revision);
            name.extend((change.version == 0).then_some(b't'));
            (name.into(), change.encode_to_vec().into())
        };
        let keys = Bucket {
            name: "key".into(),
            pairs: self.changes.iter().map(pair).collect(),
        };
        let meta = Bucket {
            name: "meta".into(),
            pairs: vec![("finishedCompactRev".into(), name(self.compacted).into())],
        };
        buckets.extend([keys, meta]);
        buckets.sort_by(|one, other| one.name.cmp(&other.name));
        encode_database(&Buckets(buckets), 2, 0)
    }
}
