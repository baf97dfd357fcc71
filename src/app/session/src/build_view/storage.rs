//! A member's memory and disk, read from its state, its log and its database.

use bytes::Bytes;
use prost::encoding;

use crate::{
    Session,
    view::{
        BucketRow, DatabaseFile, FieldValue, Reach, Storage, StorageSight, TreeKey, ValueField,
    },
};
use etcd::{
    PageKind, State,
    backend::{NAMES, bucket, change},
    store::{Change, Store},
};
use sim::Node;
use units::{Arrange, Revision};

/// Rows of a bucket, and keys of the index, in one picture.
const ROWS_MAX: usize = 40;
const KEYS_MAX: usize = 40;

/// Cells of the pages' map.
const CELLS_MAX: u64 = 240;

impl Session {
    /// What a member has in memory and on its disk.
    pub fn storage(&self, sight: &StorageSight) -> Storage {
        let node = self.scene.world().node(sight.member);
        node.map_or_else(Storage::default, |node| storage(node, sight))
    }
}

fn storage(node: &Node, sight: &StorageSight) -> Storage {
    let file: &State = node.disk().backend();
    let memory = &node.state().store;
    let count = |name: &&'static str| (*name, size(file, name));
    let (rows, before) = rows(file, sight);
    Storage {
        runs: node.server().is_some(),
        reach: reach(node),
        file: pages(file),
        buckets: NAMES.iter().map(count).collect(),
        rows,
        before,
        tree: tree(memory, sight.at.as_ref().map(|pair| &pair.0)),
        keys: memory.keys_kept(),
    }
}

fn reach(node: &Node) -> Reach {
    let disk = node.disk();
    Reach {
        first: disk.first_index(),
        file: disk.backend().consistent_index(),
        memory: node.state().consistent_index(),
        synced: disk.synced_index(),
        written: disk.written_index(),
    }
}

fn pages(file: &State) -> DatabaseFile {
    let pages = file.file_bytes() / 4096;
    let each = pages.div_ceil(CELLS_MAX).max(1);
    let kinds = [
        PageKind::Key,
        PageKind::Other,
        PageKind::Left,
        PageKind::Free,
    ];
    let mut uses = kinds.map(|kind| (kind, 0));
    let mut cells = vec![[0_u64; 4]; usize::try_from(pages.div_ceil(each)).unwrap_or(0)];
    for (first, count, kind) in file.page_uses() {
        let place = kinds
            .iter()
            .position(|page_kind| *page_kind == kind)
            .unwrap_or(0);
        uses[place].1 += count;
        let (mut page, end) = (first, first + count);
        while page < end {
            let cell = page / each;
            let next = end.min((cell + 1) * each);
            if let Some(cell) = usize::try_from(cell)
                .ok()
                .and_then(|place| cells.get_mut(place))
            {
                cell[place] += next - page;
            }
            page = next;
        }
    }
    let most = |cell: &[u64; 4]| {
        let places = 0..kinds.len();
        kinds[places.max_by_key(|place| cell[*place]).unwrap_or(0)]
    };
    DatabaseFile {
        pages,
        each,
        cells: cells.iter().map(most).collect(),
        uses,
    }
}

/// How many keys a bucket has.
fn size(file: &State, name: &str) -> usize {
    if name == "key" {
        file.store.kept_before(u64::MAX)
    } else {
        bucket(file, name).len()
    }
}

/// The part of a bucket that is in sight, and how many keys stand before it.
fn rows(file: &State, sight: &StorageSight) -> (Vec<BucketRow>, usize) {
    if sight.bucket != "key" {
        let mut pairs = bucket(file, sight.bucket);
        pairs.arrange();
        let rows = pairs.into_iter().take(ROWS_MAX);
        let names = names_of(sight.bucket);
        return (rows.map(|pair| row(pair, names, None)).collect(), 0);
    }
    let back = |until: u64| -> Vec<Change<'_>> {
        let changes = file.store.revisions(0..=until).rev();
        changes
            .filter(|change| !change.compacted())
            .take(ROWS_MAX)
            .collect()
    };
    let mut changes = back(u64::MAX);
    if let Some((_, at)) = &sight.at
        && changes.last().is_some_and(|change| change.revision() > *at)
    {
        changes = back(at.main);
    }
    let first = changes.last().map_or(0, |change| change.revision().main);
    let before = if first == 0 {
        0
    } else {
        file.store.kept_before(first)
    };
    let rows = changes.iter().rev().map(|each| {
        let its = (each.key().clone(), each.revision());
        row(change(each), names_of("key"), Some(its))
    });
    (rows.collect(), before)
}

fn row(
    (key, value): (Bytes, Bytes),
    names: &[&'static str],
    change: Option<(Bytes, Revision)>,
) -> BucketRow {
    BucketRow {
        fields: fields(&value, names),
        key,
        value,
        change,
    }
}

/// The fields of a bucket's values by their numbers; none where they are no messages.
const fn names_of(bucket: &str) -> &'static [&'static str] {
    match bucket.as_bytes() {
        b"key" => &[
            "key",
            "create_revision",
            "mod_revision",
            "version",
            "value",
            "lease",
        ],
        b"lease" => &["ID", "TTL"],
        b"authUsers" => &["name", "password", "roles", "options"],
        b"authRoles" => &["name", "keyPermission"],
        _ => &[],
    }
}

/// The fields of a message, or the whole value as one.
fn fields(value: &Bytes, names: &[&'static str]) -> Vec<ValueField> {
    let mut fields = Vec::new();
    let mut at = 0;
    while let Some(field) = next_field(value, at, names) {
        at = field.span.end;
        fields.push(field);
    }
    if at < value.len() {
        let number = <[u8; 8]>::try_from(value.as_ref()).ok();
        let says = number.map_or_else(
            || FieldValue::Text(value.clone()),
            |number| FieldValue::Number(u64::from_be_bytes(number)),
        );
        let span = 0..value.len();
        return vec![ValueField {
            span,
            name: "",
            says,
        }];
    }
    fields
}

fn next_field(value: &Bytes, from: usize, names: &[&'static str]) -> Option<ValueField> {
    let mut rest = value.get(from..)?;
    let (tag, kind) = encoding::decode_key(&mut rest).ok()?;
    let name = *names.get(usize::try_from(tag).ok()?.checked_sub(1)?)?;
    let number = encoding::decode_varint(&mut rest).ok()?;
    let at = value.len() - rest.len();
    let (says, end) = if kind == encoding::WireType::Varint {
        (FieldValue::Number(number), at)
    } else {
        let end = at.checked_add(usize::try_from(number).ok()?)?;
        value.get(at..end)?;
        (FieldValue::Text(value.slice(at..end)), end)
    };
    let span = from..end;
    Some(ValueField { span, name, says })
}

/// The index's first keys, or those from one on.
fn tree(store: &Store, from: Option<&Bytes>) -> Vec<TreeKey> {
    let first: Vec<TreeKey> = branches(store, b"");
    match from {
        Some(key)
            if first.len() == KEYS_MAX
                && first.last().is_some_and(|tree_key| tree_key.key < key) =>
        {
            branches(store, key)
        }
        _ => first,
    }
}

fn branches(store: &Store, from: &[u8]) -> Vec<TreeKey> {
    let branch = |key: &Bytes| {
        let generations = store.generations(key).into_iter();
        // Of a life whose tombstone is gone nothing is left.
        let kept = generations
            .filter(|generation| generation.dots.last().is_some_and(|last| !last.compacted));
        let generations = kept.map(|generation| {
            let dots = generation.dots.iter().filter(|dot| !dot.compacted);
            dots.map(|dot| (dot.revision, dot.tombstone())).collect()
        });
        let generations: Vec<_> = generations.collect();
        let key = key.clone();
        (!generations.is_empty()).then_some(TreeKey { key, generations })
    };
    store.keys(from).filter_map(branch).take(KEYS_MAX).collect()
}
