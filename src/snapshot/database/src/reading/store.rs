//! What a database says of itself before its keys are looked at: some pages, however large it is.

use bbolt::{BRANCH, ImageError, LEAF, META_PAGE, Meta, NO_FREELIST, Page, number};
use bytes::Bytes;
use etcd::backend::SHA256_BYTES;
use serde_json::Value;
use units::wire;

use super::{
    change::{Change, revision},
    damage::Damage,
    freelist::Freelist,
    index::Lease,
    order::KeyRange,
    pages::{Found, Holds, Paged, Small},
};
use crate::{Absent, Alarm, Digest, File, Records, Span, Usage, advice::Members, file::all};

/// Sizes of pages that machines with etcd have.
const PAGE_SIZES: [usize; 5] = [1 << 12, 1 << 13, 1 << 14, 1 << 15, 1 << 16];

/// Bytes of the digest that a snapshot ends with.
pub(super) const DIGEST: u64 = SHA256_BYTES as u64;

/// The bucket `key`.
#[derive(Clone, Debug)]
pub(super) enum Keys {
    /// The page at the top of its tree.
    Tree(u64),
    /// A leaf within the page that names the buckets.
    Inline(Found),
}

/// What stands beside the keys.
pub(super) struct Store {
    pub(super) page_size: usize,
    /// Pages up to the last one in use, and those of them that are there.
    pub(super) high_water: u64,
    pub(super) pages: u64,
    pub(super) keys: Option<Keys>,
    /// Number and length of pages of other buckets.
    pub(super) others: Vec<(u64, u64)>,
    /// Names of all buckets, and the bytes of each pair in them but for `key`.
    pub(super) buckets: Vec<(String, Vec<u64>)>,
    pub(super) compacted: u64,
    /// The last entry of the member's log that is in here.
    pub(super) consistent_index: u64,
    /// The page that names the buckets.
    root: u64,
    pub(super) release: String,
    pub(super) alarms: Vec<Alarm>,
    pub(super) leases: Vec<Lease>,
    pub(super) members: Members,
    pub(super) digest: Digest,
    pub(super) damage: Vec<Damage>,
    /// Pages of other buckets that can't be read.
    pub(super) lost: u64,
    /// The number of pages of other buckets whose keys are out of order.
    pub(super) unordered: u64,
    pub(super) freelist: Option<Freelist>,
    pub(super) records: Records,
}

/// The meta record that counts.
fn meta(file: &File) -> Result<Option<Meta>, Absent> {
    let record = |from: usize| {
        let bytes = (bbolt::HEADER + bbolt::META + 8) as u64;
        match file.read(Span {
            from: from as u64,
            bytes,
        }) {
            Ok(page) => Ok(Meta::read(&page)),
            Err(Absent::Beyond) => Ok(Err(ImageError::TooSmall)),
            Err(wanted) => Err(wanted),
        }
    };
    let first = record(0)?;
    let sizes = first.map_or(PAGE_SIZES.to_vec(), |meta| vec![meta.page_size]);
    let seconds = all(&sizes, |size| record(*size))?;
    let fits = |(second, size): &(_, &usize)| {
        let second: &Result<Meta, ImageError> = second;
        second.is_ok_and(|meta| meta.page_size == **size)
    };
    let second = seconds.into_iter().zip(&sizes).find(fits);
    let second = second.map_or(Err(ImageError::Invalid), |(second, _)| second);
    Ok(Meta::newer(first, second).ok())
}

/// Returns whether both meta pages have valid headers and agree on the page size. A record with a
/// wrong checksum is allowed: an interrupted write leaves one, and bbolt then uses the other.
fn are_meta_pages_valid(file: &File, page_size: usize) -> Result<bool, Absent> {
    let valid = all([0, 1], |id| {
        let bytes = match file.read(Span {
            from: id * page_size as u64,
            bytes: (bbolt::HEADER + bbolt::META + 8) as u64,
        }) {
            Err(Absent::Beyond) => return Ok(false),
            bytes => bytes?,
        };
        let page = Page::read(&bytes, page_size);
        let is_meta = page.is_some_and(|page| page.id == id && page.flags == META_PAGE);
        Ok(is_meta && Meta::declared_page_size(&bytes).is_none_or(|size| size == page_size))
    })?;
    Ok(valid == [true, true])
}

/// The release of the member that wrote it last.
fn release(meta: &[(Bytes, Bytes)], cluster: &[(Bytes, Bytes)]) -> String {
    let value = |pairs: &[(Bytes, Bytes)], name: &str| {
        let found = pairs.iter().find(|(key, _)| key == name.as_bytes());
        let text = found.map(|(_, value)| String::from_utf8_lossy(value).into_owned());
        text.filter(|text| !text.is_empty())
    };
    let short = |version: String| version.split('.').take(2).collect::<Vec<_>>().join(".");
    if let Some(version) = value(meta, "storageVersion") {
        return short(version);
    }
    // Only since 3.5 the term is kept.
    if value(meta, "term").is_some() || value(meta, "confState").is_some() {
        return "3.5".to_owned();
    }
    value(cluster, "clusterVersion").map_or_else(String::new, short)
}

/// Whether clients reach a member by TLS.
fn tells_tls(member: &[u8]) -> bool {
    let member: Value = serde_json::from_slice(member).unwrap_or_default();
    let urls = member["clientURLs"].as_array().into_iter().flatten();
    let mut urls = urls.filter_map(Value::as_str);
    urls.any(|url| url.starts_with("https://"))
}

fn alarm((key, _): &(Bytes, Bytes)) -> Option<Alarm> {
    let alarm = match wire::number(key, 2)? {
        1 => "NOSPACE",
        2 => "CORRUPT",
        _ => return None,
    };
    Some(Alarm {
        member: format!("{:x}", wire::number(key, 1)?),
        alarm: alarm.to_owned(),
    })
}

fn lease((_, value): &(Bytes, Bytes)) -> Option<Lease> {
    Some(Lease {
        id: wire::number(value, 1)?.cast_signed(),
        ttl: wire::number(value, 2)?.cast_signed(),
        ..Lease::default()
    })
}

impl Store {
    /// Reads it, or says why it is none.
    pub(super) fn open(file: &File) -> Result<Result<Self, Damage>, Absent> {
        let Some(meta) = meta(file)? else {
            return Ok(Err(Damage::NoDatabase));
        };
        let page_size = meta.page_size as u64;
        let pages = meta.high_water.min(file.bytes() / page_size);
        let has_digest = file.bytes() % 512 == DIGEST;
        let mut store = Self {
            page_size: meta.page_size,
            high_water: meta.high_water,
            pages,
            keys: None,
            others: Vec::new(),
            buckets: Vec::new(),
            compacted: 0,
            consistent_index: 0,
            root: meta.root,
            release: String::new(),
            alarms: Vec::new(),
            leases: Vec::new(),
            members: Members::default(),
            digest: match has_digest {
                true => Digest::Unchecked,
                false => Digest::None,
            },
            damage: Vec::new(),
            lost: 0,
            unordered: 0,
            freelist: None,
            records: Records::default(),
        };
        let missing = meta.high_water.saturating_mul(page_size);
        if let Some(missing @ 1..) = missing.checked_sub(file.bytes()) {
            store.damage.push(Damage::Missing(missing));
        }
        let paged = store.paged(file);
        if !are_meta_pages_valid(file, meta.page_size)? {
            store.damage.push(Damage::MetaPage);
        }
        if meta.freelist != NO_FREELIST {
            store.freelist = Freelist::read(&paged, meta.freelist)?;
            if store.freelist.is_none() {
                store.damage.push(Damage::Freelist);
            }
        }
        let root = paged.small(meta.root, Holds::Buckets)?;
        let buckets = buckets(&paged, &root)?;
        let lacks = |wanted: &str| {
            root.lost == 0 && buckets.iter().all(|(name, _)| name != wanted.as_bytes())
        };
        if lacks("key") {
            return Ok(Err(Damage::NoKeys));
        }
        if lacks("meta") {
            store.damage.push(Damage::NoMetaBucket);
        }
        store.unordered = root.unordered;
        store.others.extend(root.pages);
        let mut lost = root.lost;
        for (name, bucket) in buckets {
            match bucket {
                Bucket::Keys(keys) => {
                    store.keys = Some(keys);
                    store.buckets.push(("key".to_owned(), Vec::new()));
                }
                Bucket::Small(small) => {
                    lost += small.lost;
                    store.unordered += small.unordered;
                    store.take(&name, small);
                }
            }
        }
        store.lost = lost;
        Ok(Ok(store))
    }

    pub(super) const fn paged<'a>(&self, file: &'a File) -> Paged<'a> {
        Paged {
            file,
            page_size: self.page_size,
            pages: self.pages,
        }
    }

    /// The last changes, the newest first: down the right edge of the tree, so that no walk is
    /// needed. Fewer come than on a thousand pages, or if the tree is broken there.
    pub(super) fn latest(
        &self,
        paged: &Paged<'_>,
        most: usize,
    ) -> Result<Vec<(Found, Change)>, Absent> {
        let is_write = |(_, change): &&(Found, Change)| !change.is_revision_marker();
        let mut changes = self.backwards(paged, u64::MAX, |changes| {
            changes.len() >= most && changes.iter().filter(is_write).count() >= most
        })?;
        changes.retain(|change| is_write(&change));
        changes.truncate(most);
        Ok(changes)
    }

    /// Returns the revision of the last entry, which may be a revision marker.
    pub(super) fn last_revision(&self, paged: &Paged<'_>) -> Result<Option<u64>, Absent> {
        let changes = self.backwards(paged, u64::MAX, |changes| !changes.is_empty())?;
        Ok(changes.first().map(|(_, change)| change.revision.main))
    }

    /// The changes of a revision, and some before it.
    pub(super) fn at(
        &self,
        paged: &Paged<'_>,
        revision: u64,
    ) -> Result<Vec<(Found, Change)>, Absent> {
        let is_before = |(_, change): &(Found, Change)| change.revision.main < revision;
        self.backwards(paged, revision, |changes| {
            changes.last().is_some_and(is_before)
        })
    }

    /// Changes up to a revision, leaf by leaf towards older ones, until they are enough.
    fn backwards(
        &self,
        paged: &Paged<'_>,
        revision: u64,
        enough: impl Fn(&[(Found, Change)]) -> bool,
    ) -> Result<Vec<(Found, Change)>, Absent> {
        // So a broken tree has an end; the longest transaction lies on fewer pages.
        const PAGES_MAX: usize = 1000;
        let (mut waiting, mut found, mut leaves) = (Vec::new(), Vec::new(), Vec::new());
        match &self.keys {
            Some(Keys::Tree(root)) => waiting.push(*root),
            Some(Keys::Inline(leaf)) => leaves.push(leaf.clone()),
            None => {}
        }
        for _ in 0..PAGES_MAX {
            if let Some(leaf) = leaves.pop() {
                let changes = paged.changes(&leaf)?.0;
                let changes = changes.into_iter().rev();
                let changes = changes.filter(|change| change.revision.main <= revision);
                found.extend(changes.map(|change| (leaf.clone(), change)));
            }
            if enough(&found) {
                break;
            }
            let Some(id) = waiting.pop() else {
                break;
            };
            let Some(next) = paged.page(id, false)? else {
                continue;
            };
            let page = next.page().filter(|page| page.flags & BRANCH != 0);
            let Some((children, keys)) =
                page.and_then(|page| page.children().zip(page.child_keys()))
            else {
                leaves.push(next);
                continue;
            };
            let begins = |key: &Option<&[u8]>| {
                let first = key.and_then(|key| key.get(..8)?.try_into().ok());
                first.is_none_or(|first| u64::from_be_bytes(first) <= revision)
            };
            let count = keys.take_while(begins).count();
            waiting.extend(children.take(count));
        }
        Ok(found)
    }

    /// All buckets but `key` with their pairs.
    pub(super) fn small_buckets(&self, file: &File) -> Result<Vec<etcd::backend::Bucket>, Absent> {
        let paged = self.paged(file);
        let root = paged.small(self.root, Holds::Buckets)?;
        let small = |(name, bucket)| match bucket {
            Bucket::Small(Small { pairs, .. }) => Some(etcd::backend::Bucket { name, pairs }),
            Bucket::Keys(_) => None,
        };
        let buckets = buckets(&paged, &root)?.into_iter();
        Ok(buckets.filter_map(small).collect())
    }

    /// Measures a bucket: its pages, or its share of the root page if it is stored inline.
    fn usage(&self, bucket: &Small) -> Usage {
        let pages: u64 = bucket.pages.iter().map(|(_, length)| length).sum();
        let element = |(key, value): &(Bytes, Bytes)| bbolt::ELEMENT + key.len() + value.len();
        Usage {
            count: bucket.pairs.len() as u64,
            bytes: match pages {
                0 => bucket.pairs.iter().map(element).sum::<usize>() as u64,
                pages => pages * self.page_size as u64,
            },
        }
    }

    fn take(&mut self, name: &Bytes, small: Small) {
        let name = String::from_utf8_lossy(name).into_owned();
        let pairs = &small.pairs;
        match name.as_str() {
            "alarm" => self.alarms = pairs.iter().filter_map(alarm).collect(),
            "lease" => {
                self.leases = pairs.iter().filter_map(lease).collect();
                self.records.leases = self.usage(&small);
            }
            "authRoles" => self.records.roles = self.usage(&small),
            "authUsers" => self.records.users = self.usage(&small),
            "members" => {
                let tls = |(_, member): &(Bytes, Bytes)| tells_tls(member);
                self.members.count = pairs.len() as u64;
                self.members.is_secure = pairs.iter().any(tls);
            }
            "auth" => {
                let enabled =
                    |(key, value): &(Bytes, Bytes)| key == "authEnabled" && value[..] == [1];
                self.members.has_auth = pairs.iter().any(enabled);
            }
            "cluster" if self.release.is_empty() => self.release = release(&[], pairs),
            "meta" => {
                // The bucket `cluster` was read before, for buckets are in order.
                let told = release(pairs, &[]);
                if !told.is_empty() {
                    self.release = told;
                }
                let index = pairs
                    .iter()
                    .find(|(key, _)| key == "consistent_index".as_bytes());
                let index = index.and_then(|(_, value)| value.as_ref().try_into().ok());
                self.consistent_index = index.map_or(0, u64::from_be_bytes);
                let of_compaction = |(key, _): &&(Bytes, Bytes)| key.ends_with(b"CompactRev");
                let compactions = pairs.iter().filter(of_compaction);
                let compactions = compactions.filter_map(|(_, value)| revision(value));
                let compacted = compactions.map(|(revision, _)| revision.main).max();
                self.compacted = compacted.unwrap_or_default();
            }
            _ => {}
        }
        let sizes = pairs.iter();
        let sizes = sizes.map(|(key, value)| (key.len() + value.len()) as u64);
        self.buckets.push((name, sizes.collect()));
        self.others.extend(small.pages);
    }
}

/// What tells whose database a file is.
pub(crate) struct Outline {
    /// Bytes of the whole database.
    pub(crate) bytes: u64,
    /// A bucket `key` is there, or a page is missing that might name it.
    pub(crate) may_be_etcds: bool,
}

/// Where the last page in use ends, by a database's beginning.
pub(crate) fn used_bytes(beginning: &File) -> Option<u64> {
    let meta = meta(beginning).ok()??;
    Some(meta.high_water.saturating_mul(meta.page_size as u64))
}

/// Reads only that; nothing if the file is no bbolt database.
pub(crate) fn outline(file: &File) -> Result<Option<Outline>, Absent> {
    let Some(meta) = meta(file)? else {
        return Ok(None);
    };
    let page_size = meta.page_size as u64;
    let paged = Paged {
        file,
        page_size: meta.page_size,
        pages: meta.high_water.min(file.bytes() / page_size),
    };
    let root = paged.small(meta.root, Holds::Buckets)?;
    let mut names = root.pairs.iter().map(|(name, _)| name);
    Ok(Some(Outline {
        bytes: meta.high_water.saturating_mul(page_size),
        may_be_etcds: root.lost > 0 || names.any(|name| name == "key".as_bytes()),
    }))
}

enum Bucket {
    Keys(Keys),
    Small(Small),
}

/// All buckets, by their names.
fn buckets(paged: &Paged<'_>, root: &Small) -> Result<Vec<(Bytes, Bucket)>, Absent> {
    all(&root.pairs, |(name, entry)| {
        bucket(paged, name, entry).map(|bucket| (name.clone(), bucket))
    })
}

/// What a bucket's entry leads to.
fn bucket(paged: &Paged<'_>, name: &Bytes, entry: &Bytes) -> Result<Bucket, Absent> {
    let is_keys = name == "key".as_bytes();
    let root = number(entry, 0).filter(|_| entry.len() >= 16);
    match root {
        Some(0) => {
            let bytes = entry.slice(16..);
            let found = Found {
                page_size: bytes.len(),
                bytes,
                at: 0,
            };
            let page = found.page();
            if is_keys && page.is_some_and(|page| page.flags == LEAF && page.is_whole()) {
                return Ok(Bucket::Keys(Keys::Inline(found)));
            }
            let mut small = Small::default();
            if !small.add_leaf(&found, &KeyRange::ALL, Holds::Values) {
                small.lost += 1;
            }
            Ok(Bucket::Small(small))
        }
        Some(root) if is_keys => Ok(Bucket::Keys(Keys::Tree(root))),
        Some(root) => Ok(Bucket::Small(paged.small(root, Holds::Values)?)),
        None => Ok(Bucket::Small(Small {
            lost: 1,
            ..Small::default()
        })),
    }
}

/// Whether a page could be a leaf of the bucket `key`, wherever it was found.
pub(super) fn holds_changes(page: &Page<'_>) -> bool {
    let sound = |leaf: Option<bbolt::Leaf>| {
        let name = leaf.and_then(|leaf| page.bytes.get(leaf.key));
        name.is_some_and(|name| revision(name).is_some())
    };
    page.flags == LEAF
        && page.count > 0
        && page
            .leaves()
            .is_some_and(|mut leaves| leaves.next().is_some_and(sound))
}
