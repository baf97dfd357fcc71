//! Reads a database's metadata and every bucket except `key`. The cost doesn't depend on the number
//! of keys.

use bbolt::{BRANCH, ImageError, LEAF, META_PAGE, Meta, NO_FREELIST, Page, read_u64};
use bytes::Bytes;
use etcd::backend::SHA256_BYTES;
use serde_json::Value;
use units::wire;

use super::{
    change::{Change, parse_revision_key},
    damage::Damage,
    freelist::Freelist,
    index::Lease,
    order::KeyRange,
    pages::{LeafContents, LoadedPage, Pager, SmallBucket},
};
use crate::{
    Alarm, ByteRange, Digest, MissingBytes, PartialFile, Records, Usage, advice::ClusterInfo,
    file::try_map_collecting_missing_ranges,
};

/// The page sizes of the platforms that etcd runs on.
const PAGE_SIZES: [usize; 5] = [1 << 12, 1 << 13, 1 << 14, 1 << 15, 1 << 16];

/// The size of the SHA-256 digest at the end of a snapshot.
pub(super) const DIGEST_BYTES: u64 = SHA256_BYTES as u64;

/// The location of the `key` bucket's data.
#[derive(Clone, Debug)]
pub(super) enum KeyBucket {
    /// The bucket is a B+tree with this root page ID.
    Tree(u64),
    /// The bucket is a single leaf, stored inline in the root bucket.
    Inline(LoadedPage),
}

/// The metadata of a database: its layout, and the contents of the buckets other than `key`.
pub(super) struct Store {
    pub(super) page_size: usize,
    /// bbolt's high-water mark, in pages. A truncated file has fewer pages than this.
    pub(super) high_water: u64,
    pub(super) pages: u64,
    pub(super) keys: Option<KeyBucket>,
    /// The ID and length of each page that belongs to the root bucket or to a bucket other than
    /// `key`.
    pub(super) other_bucket_pages: Vec<(u64, u64)>,
    /// The name of each bucket and the sizes of its entries. The sizes are omitted for the `key`
    /// bucket.
    pub(super) bucket_sizes: Vec<(String, Vec<u64>)>,
    pub(super) compacted: u64,
    /// The index of the last Raft entry that was applied to this database.
    pub(super) consistent_index: u64,
    /// The page ID of the root bucket, which lists the other buckets.
    root: u64,
    pub(super) etcd_release: String,
    pub(super) alarms: Vec<Alarm>,
    pub(super) leases: Vec<Lease>,
    pub(super) members: ClusterInfo,
    pub(super) digest: Digest,
    pub(super) damage: Vec<Damage>,
    /// The number of unreadable pages outside the `key` bucket.
    pub(super) unreadable_pages: u64,
    /// The number of pages outside the `key` bucket whose keys are out of order.
    pub(super) unordered: u64,
    pub(super) freelist: Option<Freelist>,
    pub(super) records: Records,
}

/// Returns the newer valid one of bbolt's two meta records, or `None` if neither is valid.
fn read_active_meta(file: &PartialFile) -> Result<Option<Meta>, MissingBytes> {
    let record = |from: usize| {
        let bytes = (bbolt::PAGE_HEADER_BYTES + bbolt::META_CHECKSUMMED_BYTES + 8) as u64;
        match file.read(ByteRange {
            from: from as u64,
            bytes,
        }) {
            Ok(page) => Ok(Meta::read(&page)),
            Err(MissingBytes::Beyond) => Ok(Err(ImageError::TooSmall)),
            Err(wanted) => Err(wanted),
        }
    };
    let first = record(0)?;
    let sizes = first.map_or(PAGE_SIZES.to_vec(), |meta| vec![meta.page_size]);
    let second_candidates = try_map_collecting_missing_ranges(&sizes, |size| record(*size))?;
    let fits = |(second, size): &(_, &usize)| {
        let second: &Result<Meta, ImageError> = second;
        second.is_ok_and(|meta| meta.page_size == **size)
    };
    let second = second_candidates.into_iter().zip(&sizes).find(fits);
    let second = second.map_or(Err(ImageError::Invalid), |(second, _)| second);
    Ok(Meta::pick_newest_valid(first, second).ok())
}

/// Returns whether both meta pages have valid headers and agree on the page size. A record with a
/// wrong checksum is allowed: an interrupted write leaves one, and bbolt then uses the other.
fn are_meta_pages_valid(file: &PartialFile, page_size: usize) -> Result<bool, MissingBytes> {
    let valid = try_map_collecting_missing_ranges([0, 1], |id| {
        let bytes = match file.read(ByteRange {
            from: id * page_size as u64,
            bytes: (bbolt::PAGE_HEADER_BYTES + bbolt::META_CHECKSUMMED_BYTES + 8) as u64,
        }) {
            Err(MissingBytes::Beyond) => return Ok(false),
            bytes => bytes?,
        };
        let page = Page::read(&bytes, page_size);
        let is_meta = page.is_some_and(|page| page.id == id && page.flags == META_PAGE);
        Ok(is_meta && Meta::declared_page_size(&bytes).is_none_or(|size| size == page_size))
    })?;
    Ok(valid == [true, true])
}

/// Infers the etcd release, such as `3.5`, from the entries of the meta and cluster buckets.
/// Returns an empty string if they don't identify one.
fn detect_release(meta: &[(Bytes, Bytes)], cluster: &[(Bytes, Bytes)]) -> String {
    let value = |pairs: &[(Bytes, Bytes)], name: &str| {
        let found = pairs.iter().find(|(key, _)| key == name.as_bytes());
        let text = found.map(|(_, value)| String::from_utf8_lossy(value).into_owned());
        text.filter(|text| !text.is_empty())
    };
    let short = |version: String| version.split('.').take(2).collect::<Vec<_>>().join(".");
    if let Some(version) = value(meta, "storageVersion") {
        return short(version);
    }
    // etcd has stored the term and the Raft configuration only since 3.5.
    if value(meta, "term").is_some() || value(meta, "confState").is_some() {
        return "3.5".to_owned();
    }
    value(cluster, "clusterVersion").map_or_else(String::new, short)
}

/// Returns whether a member's JSON record has an `https://` client URL.
fn has_https_client_url(member: &[u8]) -> bool {
    let member: Value = serde_json::from_slice(member).unwrap_or_default();
    let urls = member["clientURLs"].as_array().into_iter().flatten();
    let mut urls = urls.filter_map(Value::as_str);
    urls.any(|url| url.starts_with("https://"))
}

fn parse_alarm((key, _): &(Bytes, Bytes)) -> Option<Alarm> {
    let alarm = match wire::varint_field(key, 2)? {
        1 => "NOSPACE",
        2 => "CORRUPT",
        _ => return None,
    };
    Some(Alarm {
        member: format!("{:x}", wire::varint_field(key, 1)?),
        alarm: alarm.to_owned(),
    })
}

fn parse_lease((_, value): &(Bytes, Bytes)) -> Option<Lease> {
    Some(Lease {
        id: wire::varint_field(value, 1)?.cast_signed(),
        ttl: wire::varint_field(value, 2)?.cast_signed(),
        ..Lease::default()
    })
}

impl Store {
    /// Reads the metadata of a database. The inner error says why the file is not an etcd database.
    pub(super) fn open(file: &PartialFile) -> Result<Result<Self, Damage>, MissingBytes> {
        let Some(meta) = read_active_meta(file)? else {
            return Ok(Err(Damage::NoDatabase));
        };
        let page_size = meta.page_size as u64;
        let pages = meta.high_water.min(file.bytes() / page_size);
        // A database consists of whole sectors. A snapshot adds its SHA-256.
        let trailer_bytes = file.bytes() % 512;
        let has_digest = trailer_bytes == DIGEST_BYTES;
        let mut store = Self {
            page_size: meta.page_size,
            high_water: meta.high_water,
            pages,
            keys: None,
            other_bucket_pages: Vec::new(),
            bucket_sizes: Vec::new(),
            compacted: 0,
            consistent_index: 0,
            root: meta.root,
            etcd_release: String::new(),
            alarms: Vec::new(),
            leases: Vec::new(),
            members: ClusterInfo::default(),
            digest: match has_digest {
                true => Digest::Unchecked,
                false => Digest::None,
            },
            damage: Vec::new(),
            unreadable_pages: 0,
            unordered: 0,
            freelist: None,
            records: Records::default(),
        };
        let missing = meta.high_water.saturating_mul(page_size);
        if let Some(missing @ 1..) = missing.checked_sub(file.bytes()) {
            store.damage.push(Damage::Missing(missing));
        } else if (1..DIGEST_BYTES).contains(&trailer_bytes) {
            store
                .damage
                .push(Damage::Missing(DIGEST_BYTES - trailer_bytes));
        } else if trailer_bytes > DIGEST_BYTES {
            store.digest = Digest::Wrong;
        }
        let pager = store.pager(file);
        if !are_meta_pages_valid(file, meta.page_size)? {
            store.damage.push(Damage::MetaPage);
        }
        if meta.freelist != NO_FREELIST {
            store.freelist = Freelist::read(&pager, meta.freelist)?;
            if store.freelist.is_none() {
                store.damage.push(Damage::Freelist);
            }
        }
        let root = pager.read_small_bucket(meta.root, LeafContents::Buckets)?;
        let buckets = read_buckets(&pager, &root)?;
        let lacks = |wanted: &str| {
            root.unreadable == 0 && buckets.iter().all(|(name, _)| name != wanted.as_bytes())
        };
        if lacks("key") {
            return Ok(Err(Damage::NoKeys));
        }
        if lacks("meta") {
            store.damage.push(Damage::NoMetaBucket);
        }
        store.unordered = root.unordered;
        store.other_bucket_pages.extend(root.pages);
        let mut lost = root.unreadable;
        for (name, bucket) in buckets {
            match bucket {
                Bucket::KeyBucket(keys) => {
                    store.keys = Some(keys);
                    store.bucket_sizes.push(("key".to_owned(), Vec::new()));
                }
                Bucket::Small(small) => {
                    lost += small.unreadable;
                    // An unread leaf may have overflow pages, which the freelist rightly lacks.
                    store.freelist.take_if(|_| small.is_partial);
                    store.unordered += small.unordered;
                    store.add_small_bucket(&name, small);
                }
            }
        }
        store.unreadable_pages = lost;
        Ok(Ok(store))
    }

    pub(super) const fn pager<'a>(&self, file: &'a PartialFile) -> Pager<'a> {
        Pager {
            file,
            page_size: self.page_size,
            pages: self.pages,
        }
    }

    /// Returns up to `limit` of the latest changes, newest first. It descends the right edge of the
    /// tree, so no full scan is needed. It returns fewer changes if the tree is damaged there or
    /// they span more than 1,000 pages.
    pub(super) fn latest_changes(
        &self,
        pager: &Pager<'_>,
        limit: usize,
    ) -> Result<Vec<(LoadedPage, Change)>, MissingBytes> {
        let is_write = |(_, change): &&(LoadedPage, Change)| !change.is_revision_marker();
        let mut changes = self.scan_backward(pager, u64::MAX, |changes| {
            changes.len() >= limit && changes.iter().filter(is_write).count() >= limit
        })?;
        changes.retain(|change| is_write(&change));
        changes.truncate(limit);
        Ok(changes)
    }

    /// Returns the revision of the last entry in the `key` bucket, even if that entry only marks a
    /// revision and is not a real write.
    pub(super) fn last_revision(&self, pager: &Pager<'_>) -> Result<Option<u64>, MissingBytes> {
        let changes = self.scan_backward(pager, u64::MAX, |changes| !changes.is_empty())?;
        Ok(changes.first().map(|(_, change)| change.mod_revision.main))
    }

    /// Returns the changes at `revision`, followed by some earlier ones.
    pub(super) fn changes_near_revision(
        &self,
        pager: &Pager<'_>,
        revision: u64,
    ) -> Result<Vec<(LoadedPage, Change)>, MissingBytes> {
        let is_before = |(_, change): &(LoadedPage, Change)| change.mod_revision.main < revision;
        self.scan_backward(pager, revision, |changes| {
            changes.last().is_some_and(is_before)
        })
    }

    /// Collects the changes at or before `revision`, newest first, one leaf at a time until
    /// `is_enough` returns `true`.
    fn scan_backward(
        &self,
        pager: &Pager<'_>,
        revision: u64,
        is_enough: impl Fn(&[(LoadedPage, Change)]) -> bool,
    ) -> Result<Vec<(LoadedPage, Change)>, MissingBytes> {
        // This bounds the scan in a corrupt tree. Even the largest transaction spans fewer pages.
        const MAX_SCANNED_PAGES: usize = 1000;
        let (mut stack, mut found, mut leaves) = (Vec::new(), Vec::new(), Vec::new());
        match &self.keys {
            Some(KeyBucket::Tree(root)) => stack.push(*root),
            Some(KeyBucket::Inline(leaf)) => leaves.push(leaf.clone()),
            None => {}
        }
        for _ in 0..MAX_SCANNED_PAGES {
            if let Some(leaf) = leaves.pop() {
                let changes = pager.read_changes(&leaf)?.0;
                let changes = changes.into_iter().rev();
                let changes = changes.filter(|change| change.mod_revision.main <= revision);
                found.extend(changes.map(|change| (leaf.clone(), change)));
            }
            if is_enough(&found) {
                break;
            }
            let Some(id) = stack.pop() else {
                break;
            };
            let Some(next) = pager.load_page(id, false)? else {
                continue;
            };
            let page = next.parse().filter(|page| page.flags & BRANCH != 0);
            let Some((children, keys)) =
                page.and_then(|page| page.children().zip(page.child_keys()))
            else {
                leaves.push(next);
                continue;
            };
            let starts_by_revision = |key: &Option<&[u8]>| {
                let first = key.and_then(|key| key.get(..8)?.try_into().ok());
                first.is_none_or(|first| u64::from_be_bytes(first) <= revision)
            };
            let count = keys.take_while(starts_by_revision).count();
            stack.extend(children.take(count));
        }
        Ok(found)
    }

    /// Returns every bucket except `key`, with its entries.
    pub(super) fn small_buckets(
        &self,
        file: &PartialFile,
    ) -> Result<Vec<etcd::backend::Bucket>, MissingBytes> {
        let pager = self.pager(file);
        let root = pager.read_small_bucket(self.root, LeafContents::Buckets)?;
        let small = |(name, bucket)| match bucket {
            Bucket::Small(SmallBucket { pairs, .. }) => Some(etcd::backend::Bucket { name, pairs }),
            Bucket::KeyBucket(_) => None,
        };
        let buckets = read_buckets(&pager, &root)?.into_iter();
        Ok(buckets.filter_map(small).collect())
    }

    /// Measures a bucket: its pages, or its share of the root page if it is stored inline.
    fn bucket_usage(&self, bucket: &SmallBucket) -> Usage {
        let pages: u64 = bucket.pages.iter().map(|(_, length)| length).sum();
        let element =
            |(key, value): &(Bytes, Bytes)| bbolt::ELEMENT_HEADER_BYTES + key.len() + value.len();
        Usage {
            count: bucket.pairs.len() as u64,
            bytes: match pages {
                0 => bucket.pairs.iter().map(element).sum::<usize>() as u64,
                pages => pages * self.page_size as u64,
            },
        }
    }

    fn add_small_bucket(&mut self, name: &Bytes, small: SmallBucket) {
        let name = String::from_utf8_lossy(name).into_owned();
        let pairs = &small.pairs;
        match name.as_str() {
            "alarm" => self.alarms = pairs.iter().filter_map(parse_alarm).collect(),
            "lease" => {
                self.leases = pairs.iter().filter_map(parse_lease).collect();
                self.records.leases = self.bucket_usage(&small);
            }
            "authRoles" => self.records.roles = self.bucket_usage(&small),
            "authUsers" => self.records.users = self.bucket_usage(&small),
            "members" => {
                let tls = |(_, member): &(Bytes, Bytes)| has_https_client_url(member);
                self.members.count = pairs.len() as u64;
                self.members.is_secure = pairs.iter().any(tls);
            }
            "auth" => {
                let enabled =
                    |(key, value): &(Bytes, Bytes)| key == "authEnabled" && value[..] == [1];
                self.members.has_auth = pairs.iter().any(enabled);
            }
            "cluster" if self.etcd_release.is_empty() => {
                self.etcd_release = detect_release(&[], pairs);
            }
            "meta" => {
                // Buckets are read in name order, so this overrides the release found in the
                // cluster bucket.
                let detected = detect_release(pairs, &[]);
                if !detected.is_empty() {
                    self.etcd_release = detected;
                }
                let index = pairs
                    .iter()
                    .find(|(key, _)| key == "consistent_index".as_bytes());
                let index = index.and_then(|(_, value)| value.as_ref().try_into().ok());
                self.consistent_index = index.map_or(0, u64::from_be_bytes);
                let is_compaction_key = |(key, _): &&(Bytes, Bytes)| key.ends_with(b"CompactRev");
                let compactions = pairs.iter().filter(is_compaction_key);
                let compactions = compactions.filter_map(|(_, value)| parse_revision_key(value));
                let compacted = compactions.map(|(revision, _)| revision.main).max();
                self.compacted = compacted.unwrap_or_default();
            }
            _ => {}
        }
        let sizes = pairs.iter();
        let sizes = sizes.map(|(key, value)| (key.len() + value.len()) as u64);
        self.bucket_sizes.push((name, sizes.collect()));
        self.other_bucket_pages.extend(small.pages);
    }
}

/// The facts needed to tell whether a bbolt file is a complete etcd database.
pub(crate) struct Outline {
    /// The size that the database should have according to its meta page.
    pub(crate) bytes: u64,
    /// Whether the file has a `key` bucket, or an unreadable page that might list one.
    pub(crate) may_be_etcd: bool,
}

/// Returns the offset at which the last used page ends, according to the meta pages. Returns `None`
/// if they are invalid or not loaded.
pub(crate) fn used_bytes(file: &PartialFile) -> Option<u64> {
    let meta = read_active_meta(file).ok()??;
    Some(meta.high_water.saturating_mul(meta.page_size as u64))
}

/// Reads only the meta pages and the bucket names. Returns `None` if the file is not a bbolt
/// database.
pub(crate) fn read_outline(file: &PartialFile) -> Result<Option<Outline>, MissingBytes> {
    let Some(meta) = read_active_meta(file)? else {
        return Ok(None);
    };
    let page_size = meta.page_size as u64;
    let pager = Pager {
        file,
        page_size: meta.page_size,
        pages: meta.high_water.min(file.bytes() / page_size),
    };
    let root = pager.read_small_bucket(meta.root, LeafContents::Buckets)?;
    let mut names = root.pairs.iter().map(|(name, _)| name);
    Ok(Some(Outline {
        bytes: meta.high_water.saturating_mul(page_size),
        may_be_etcd: root.unreadable > 0 || names.any(|name| name == "key".as_bytes()),
    }))
}

enum Bucket {
    KeyBucket(KeyBucket),
    Small(SmallBucket),
}

/// Reads every bucket that the root bucket lists, and returns each with its name.
fn read_buckets(
    pager: &Pager<'_>,
    root: &SmallBucket,
) -> Result<Vec<(Bytes, Bucket)>, MissingBytes> {
    try_map_collecting_missing_ranges(&root.pairs, |(name, entry)| {
        read_bucket(pager, name, entry).map(|bucket| (name.clone(), bucket))
    })
}

/// Reads the bucket that an entry of the root bucket describes. The `key` bucket is only located,
/// while other buckets are read completely.
fn read_bucket(pager: &Pager<'_>, name: &Bytes, entry: &Bytes) -> Result<Bucket, MissingBytes> {
    let is_keys = name == "key".as_bytes();
    let root = read_u64(entry, 0).filter(|_| entry.len() >= 16);
    match root {
        Some(0) => {
            let bytes = entry.slice(16..);
            let found = LoadedPage {
                page_size: bytes.len(),
                bytes,
                offset: 0,
            };
            let page = found.parse();
            if is_keys && page.is_some_and(|page| page.flags == LEAF && page.is_complete()) {
                return Ok(Bucket::KeyBucket(KeyBucket::Inline(found)));
            }
            let mut small = SmallBucket::default();
            if !small.add_leaf(&found, &KeyRange::ALL, LeafContents::Values) {
                small.unreadable += 1;
            }
            Ok(Bucket::Small(small))
        }
        Some(root) if is_keys => Ok(Bucket::KeyBucket(KeyBucket::Tree(root))),
        Some(root) => Ok(Bucket::Small(
            pager.read_small_bucket(root, LeafContents::Values)?,
        )),
        None => Ok(Bucket::Small(SmallBucket {
            unreadable: 1,
            ..SmallBucket::default()
        })),
    }
}

/// Returns whether a page looks like a leaf of the `key` bucket, judging by its first key.
pub(super) fn looks_like_key_leaf(page: &Page<'_>) -> bool {
    let has_revision_key = |leaf: Option<bbolt::Leaf>| {
        let name = leaf.and_then(|leaf| page.bytes.get(leaf.key));
        name.is_some_and(|name| parse_revision_key(name).is_some())
    };
    page.flags == LEAF
        && page.count > 0
        && page
            .leaf_elements()
            .is_some_and(|mut leaves| leaves.next().is_some_and(has_revision_key))
}
