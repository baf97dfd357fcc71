//! A database under way: what is known of it, and the walk over all its pages, in steps.
//!
//! Each call is given the [`File`] and answers, or names the pieces that it wants first
//! ([`Absent::Wanted`]); [`File::ask`] does both. What was read may be forgotten after each answer.

mod answer;
mod change;
mod clock;
mod damage;
mod deleted;
mod digest;
mod early;
mod excerpt;
mod freelist;
mod groups;
mod index;
mod late;
mod near;
mod order;
mod pages;
mod report;
mod sample;
mod shelf;
mod state;
mod store;
mod walk;
mod writers;

use std::collections::{BTreeMap, BTreeSet};

use bbolt::LEAF;
use bytes::Bytes;
use units::Revision;

pub use damage::Damage;
pub use excerpt::Excerpt;
pub(crate) use state::State;
pub(crate) use store::{outline, used_bytes};

use self::{
    change::{Change, SortKey, revision, sort_key},
    clock::{Clock, Origin},
    digest::Check,
    index::Index,
    late::Late,
    order::KeyRange,
    pages::{Found, Paged},
    sample::Sample,
    store::{Keys, Store},
    walk::Walk,
    writers::WriterScan,
};
use crate::{Absent, Advice, Digest, File};

/// How far a database was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    #[default]
    Closed,
    /// What it says of itself is known: release, alarms, leases.
    Open,
    /// What fills it is known nearly.
    Estimated,
    /// All of it was read.
    Complete,
}

/// A database, as far as it was read.
#[derive(Default)]
pub struct Reading {
    stage: Stage,
    file_bytes: u64,
    store: Option<Store>,
    /// That of the last change.
    revision: u64,
    index: Index,
    clock: Clock,
    walk: Walk,
    /// This level of the tree may be one to draw a sample from.
    is_level_new: bool,
    sample: Option<Sample>,
    is_walked: bool,
    leaves: Vec<Leaf>,
    /// Pages of the tree of keys.
    leaf_pages: u64,
    branch_pages: u64,
    damage: Vec<Damage>,
    lost_pages: u64,
    lost_changes: u64,
    /// The allowed keys of each page that a branch points to, until the page is visited.
    ranges: BTreeMap<u64, KeyRange<SortKey>>,
    unordered_pages: u64,
    /// Revisions that are known, once leaves are looked for everywhere.
    searched: Option<BTreeSet<Revision>>,
    check: Check,
    digest: Digest,
    advice: Vec<Advice>,
    writer: Option<String>,
    late: Option<Late>,
    writer_scan: Option<WriterScan>,
}

/// A leaf: its number, the pages that it takes, and where in the index its changes begin.
#[derive(Clone, Copy, Debug)]
struct Leaf {
    page: u64,
    pages: u32,
    first: u32,
}

impl Reading {
    /// How far it is.
    pub const fn stage(&self) -> Stage {
        self.stage
    }

    /// Reads on: some mebibytes at most. It is done once it is [`Stage::Complete`].
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn step(&mut self, file: &File) -> Result<Stage, Absent> {
        match self.stage {
            Stage::Closed => self.open(file)?,
            Stage::Complete => {}
            _ if self.is_walked => {
                self.writer = self.busiest_writer(file)?;
                self.advice = self.advise();
                self.stage = Stage::Complete;
            }
            _ if self.is_level_new && self.sample.is_none() => self.estimate(file)?,
            _ => self.go_on(file)?,
        }
        Ok(self.stage)
    }

    /// Reads on to see whether the file is what was saved; tells how many bytes it has looked at.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn check(&mut self, file: &File) -> Result<(Digest, u64), Absent> {
        if self.digest == Digest::Unchecked
            && let Some(digest) = self.check.step(file)?
        {
            self.digest = digest;
        }
        Ok((self.digest, self.check.bytes()))
    }

    fn open(&mut self, file: &File) -> Result<(), Absent> {
        self.file_bytes = file.bytes();
        let store = match Store::open(file)? {
            Ok(store) => store,
            Err(damage) => {
                self.damage.push(damage);
                self.stage = Stage::Complete;
                return Ok(());
            }
        };
        let paged = store.paged(file);
        self.revision = store.last_revision(&paged)?.unwrap_or(1);
        self.index = Index::new(store.leases.clone(), store.compacted);
        self.clock = Clock::new(store.compacted, self.revision);
        self.walk = Walk::new(store.pages);
        self.digest = store.digest;
        self.damage.clone_from(&store.damage);
        for (page, length) in &store.others {
            self.lost_pages += u64::from(!self.walk.take(*page, *length));
        }
        match &store.keys {
            Some(Keys::Tree(root)) => {
                self.lost_pages += self.walk.claim([*root], store.pages);
            }
            Some(Keys::Inline(found)) => {
                let (changes, lost) = paged.changes(found)?;
                self.lost_changes += lost;
                self.check_leaf(&KeyRange::ALL, &changes);
                self.keep(&paged, found, &changes, store.compacted);
            }
            None => {}
        }
        self.store = Some(store);
        self.stage = Stage::Open;
        Ok(())
    }

    fn estimate(&mut self, file: &File) -> Result<(), Absent> {
        let Some(store) = &self.store else {
            return Ok(());
        };
        let (paged, compacted) = (store.paged(file), store.compacted);
        let drawn = match self.walk.level().len() >= sample::BRANCHES {
            true => sample::draw(&paged, self.walk.level())?,
            false => None,
        };
        self.is_level_new = false;
        let Some(drawn) = drawn else {
            return Ok(());
        };
        let mut sample = Sample {
            index: Index::new(Vec::new(), compacted),
            leaves: drawn.leaves.len() as u64,
            leaf_pages: 0,
            placed: Vec::new(),
            of: drawn.of,
            branches: self.branch_pages + self.walk.level().len() as u64,
        };
        for (found, changes) in &drawn.leaves {
            let pages = found.page().map_or(1, |page| 1 + page.overflow);
            sample.leaf_pages += pages;
            let first = sample.index.changes.len() as u32;
            sample.placed.push((pages, first));
            for change in changes {
                sample.index.add(change, compacted);
                tell_time(&mut self.clock, &paged, found, change);
            }
        }
        self.sample = Some(sample);
        self.advice = self.advise_early();
        self.stage = Stage::Estimated;
        Ok(())
    }

    fn go_on(&mut self, file: &File) -> Result<(), Absent> {
        let Some(store) = &self.store else {
            return Ok(());
        };
        let (paged, compacted) = (store.paged(file), store.compacted);
        let mut wanted = Vec::new();
        for page in self.walk.next(&paged)? {
            if let Err(Absent::Wanted(spans)) = self.visit(&paged, page, compacted) {
                wanted.extend(spans);
                self.walk.wait(page);
            }
        }
        if !wanted.is_empty() {
            return Err(Absent::Wanted(wanted));
        }
        if self.walk.descend() {
            self.is_level_new = true;
            if self.walk.level().is_empty() {
                self.end(paged.pages);
            }
        }
        Ok(())
    }

    /// Whether keys are missing.
    fn is_broken(&self) -> bool {
        let has_keys = |store: &Store| store.keys.is_some();
        self.lost_pages > 0 || !self.store.as_ref().is_some_and(has_keys)
    }

    /// The tree was walked. If it is broken, leaves are looked for everywhere.
    fn end(&mut self, pages: u64) {
        if self.is_broken() && self.searched.is_none() {
            let known = self.index.changes.iter().map(|kept| kept.revision);
            self.searched = Some(known.collect());
            self.walk.search(pages);
            if !self.walk.level().is_empty() {
                return;
            }
        }
        // Pages below an unreadable branch would all count as missing from the freelist.
        let store = self.store.as_ref().filter(|store| store.lost == 0);
        let freelist = store.and_then(|store| store.freelist.as_ref());
        if !self.is_broken() && freelist.is_some_and(|list| !list.matches(&self.walk, pages)) {
            self.damage.push(Damage::Freelist);
        }
        self.sample = None;
        self.is_walked = true;
    }

    fn visit(&mut self, paged: &Paged<'_>, id: u64, compacted: u64) -> Result<(), Absent> {
        let found = paged.page(id, false)?.unwrap_or_default();
        let page = found.page();
        if let Some(known) = &mut self.searched {
            let Some(page) = page.filter(store::holds_changes) else {
                return Ok(());
            };
            let (mut changes, _) = paged.changes(&found)?;
            changes.retain(|change| {
                // What a compaction deleted may still stand on free pages.
                let key = self.index.key(&change.key);
                let last = key.and_then(|key| self.index.changes.get(key.last));
                let is_old = last.is_some_and(|last| last.revision > change.revision);
                let is_gone = is_old && change.revision.main <= compacted;
                !is_gone && known.insert(change.revision)
            });
            if !changes.is_empty() && self.walk.take(id, 1 + page.overflow) {
                if self.index.changes.len() == 0 {
                    // The last revision isn't known; the others are near this one.
                    let (here, span) = (changes[0].revision.main, self.file_bytes / 64);
                    self.clock = Clock::new(here.saturating_sub(span), here.saturating_add(span));
                }
                self.leaf(paged, &found, id, &changes, compacted);
            }
            return Ok(());
        }
        match (page, found.branch()) {
            (Some(page), _) if page.flags == LEAF => {
                let (changes, lost) = paged.changes(&found)?;
                if self.walk.take(id, 1 + page.overflow) {
                    self.lost_changes += lost;
                    let range = self.ranges.remove(&id).unwrap_or(KeyRange::ALL);
                    self.check_leaf(&range, &changes);
                    self.leaf(paged, &found, id, &changes, compacted);
                    return Ok(());
                }
            }
            (Some(page), Some((children, keys))) if self.walk.take(id, 1 + page.overflow) => {
                self.branch_pages += 1 + page.overflow;
                self.check_branch(id, &children, keys.as_deref());
                self.lost_pages += self.walk.claim(children, paged.pages);
                return Ok(());
            }
            _ => {}
        }
        self.lost_pages += 1;
        Ok(())
    }

    fn check_leaf(&mut self, range: &KeyRange<SortKey>, changes: &[Change]) {
        let keys = changes.iter();
        let keys = keys.map(|change| sort_key((change.revision, change.is_deletion)));
        self.unordered_pages += u64::from(!range.admits(keys));
    }

    /// Checks the keys of a branch, and notes the range of keys that each child may hold.
    fn check_branch(&mut self, id: u64, children: &[u64], keys: Option<&[Bytes]>) {
        let range = self.ranges.remove(&id).unwrap_or(KeyRange::ALL);
        let parse = |key: &Bytes| revision(key).map(sort_key);
        let keys: Option<Vec<SortKey>> = keys.and_then(|keys| keys.iter().map(parse).collect());
        match keys.and_then(|keys| range.split(&keys)) {
            Some(ranges) => self.ranges.extend(children.iter().copied().zip(ranges)),
            None => self.unordered_pages += 1,
        }
    }

    fn leaf(
        &mut self,
        paged: &Paged<'_>,
        found: &Found,
        id: u64,
        changes: &[Change],
        compacted: u64,
    ) {
        let pages = found.page().map_or(1, |page| 1 + page.overflow);
        self.leaf_pages += pages;
        self.leaves.push(Leaf {
            page: id,
            pages: pages as u32,
            first: self.index.changes.len() as u32,
        });
        self.keep(paged, found, changes, compacted);
    }

    fn keep(&mut self, paged: &Paged<'_>, found: &Found, changes: &[Change], compacted: u64) {
        for change in changes {
            self.revision = self.revision.max(change.revision.main);
            self.index.add(change, compacted);
            tell_time(&mut self.clock, paged, found, change);
        }
    }
}

/// Takes the time that a change tells, if more is wanted there.
fn tell_time(clock: &mut Clock, paged: &Paged<'_>, found: &Found, change: &Change) {
    const LEASES: [&[u8]; 2] = [b"/registry/leases/kube-", b"/kubernetes.io/leases/kube-"];
    if change.is_deletion {
        return;
    }
    let (at, created) = (change.revision.main, change.created);
    let is_lease = LEASES.iter().any(|folder| change.key.starts_with(folder));
    let renewed = is_lease && clock.wants(at, Origin::Renewed);
    if !renewed && !clock.wants(created, Origin::Created) {
        return;
    }
    // A value that wasn't read along isn't worth a piece of its own.
    let Ok(value) = paged.value(found, change) else {
        return;
    };
    if let Some(time) = kubernetes::renewed_at(&value).filter(|_| renewed) {
        clock.note(at, time, Origin::Renewed);
    }
    if let Some(time) = kubernetes::created_at(&value) {
        clock.note(created, time.saturating_mul(1000), Origin::Created);
    }
}
