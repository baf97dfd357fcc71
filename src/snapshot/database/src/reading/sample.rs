//! What fills a large database, by some of its leaves: drawn evenly over the whole tree, always the
//! same ones of the same file.

use units::Rng;

use super::{
    change::Change,
    index::Index,
    pages::{Found, Paged},
    walk::{pieces, read},
};
use crate::{Absent, file::all};

/// Branches that are drawn; with fewer of them all leaves are read as soon.
pub(super) const BRANCHES: usize = 128;

/// Of this many leaves below a branch one is drawn.
const PART: usize = 8;

const SEED: u64 = 39;

/// Some leaves.
pub(super) struct Sample {
    pub(super) index: Index,
    /// How many they are, and the pages that they take.
    pub(super) leaves: u64,
    pub(super) leaf_pages: u64,
    /// Each one's pages, and where in the index its changes begin.
    pub(super) placed: Vec<(u64, u32)>,
    /// Leaves that the tree has by this, and its branches.
    pub(super) of: u64,
    pub(super) branches: u64,
}

/// The leaves that were drawn, with what stands on them.
pub(super) struct Drawn {
    pub(super) leaves: Vec<(Found, Vec<Change>)>,
    pub(super) of: u64,
}

/// Draws leaves below the branches of a level; nothing if others lie between.
pub(super) fn draw(paged: &Paged<'_>, level: &[u64]) -> Result<Option<Drawn>, Absent> {
    let is_branch = |found: &Found| {
        let page = found.page();
        page.is_some_and(|page| page.flags & bbolt::BRANCH != 0)
    };
    let first = paged.page(level[0], false)?;
    if !first.as_ref().is_some_and(is_branch) {
        return Ok(None);
    }
    let mut rng = Rng::new(SEED);
    let bound = |place: usize| place * level.len() / BRANCHES;
    let branches = (0..BRANCHES).map(|place| {
        let (from, to) = (bound(place), bound(place + 1));
        level[from + rng.below((to - from) as u64) as usize]
    });
    let branches: Vec<u64> = branches.collect();
    let branches = all(&branches, |id| paged.page(*id, true))?;
    let (mut leaves, mut below) = (Vec::new(), 0);
    for branch in branches.iter().flatten() {
        let children = branch.page().and_then(bbolt::Page::children);
        let children: Vec<u64> = children.into_iter().flatten().collect();
        let count = children.len().div_ceil(PART);
        let from = rng.below((children.len() - count) as u64 + 1) as usize;
        leaves.extend_from_slice(&children[from..from + count]);
        below += children.len();
    }
    leaves.retain(|id| (2..paged.pages).contains(id));
    leaves.sort_unstable();
    leaves.dedup();
    let (pieces, _) = pieces(&leaves, paged, u64::MAX, usize::MAX);
    read(paged, &pieces)?;
    let found = all(&leaves, |id| paged.page(*id, false))?;
    let found: Vec<Found> = found.into_iter().flatten().collect();
    if found.iter().any(is_branch) {
        return Ok(None);
    }
    let changes = all(&found, |found| paged.changes(found))?;
    let changes = changes.into_iter().map(|(changes, _)| changes);
    Ok(Some(Drawn {
        leaves: found.into_iter().zip(changes).collect(),
        of: (below * level.len() / BRANCHES) as u64,
    }))
}
