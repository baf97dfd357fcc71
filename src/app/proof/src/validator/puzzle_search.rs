//! Searches a puzzle's moves for wins that should not exist: one below par, or one against the fix.
//!
//! The search deepens one move at a time. Positions that differ only in timing count as one, so it is
//! evidence, not a proof.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use lesson::{Lesson, LessonError, puzzle::Move};
use session::play::puzzle::{Game, Variant};
use sim::Payload;
use units::{Index, sentences};

use super::{
    first_line_location,
    puzzles::{fixed_game, unexpected_win},
};

/// How many moves beyond par an attack on the fix may have.
const EXTRA_MOVES: usize = 4;
/// That search keeps its positions in memory.
const MAX_RESCHEDULED_MOVES: u64 = 5_000;

/// The lengths up to which all move sequences were tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchDepths {
    pub par: usize,
    pub original: usize,
    /// `None` if the puzzle has no patches and disables no rule.
    pub fixed: Option<usize>,
}

sentences! { SearchDepths:
    Self { par, original, fixed: None } => [par, original] "par {par}: no win in {original} moves", "标准 {par} 步：{original} 步内无解";
    Self { par, original, fixed: Some(fixed) } => [par, original, fixed] "par {par}: no win in {original} moves, and none against the fix in {fixed}",
        "标准 {par} 步：{original} 步内无解，修复后 {fixed} 步内无解";
}

/// Searches the puzzle and its fix, making up to `budget` moves in each.
///
/// # Errors
/// Reports the shortest such win.
pub fn search_puzzle(lesson: &Lesson, budget: u64) -> Result<SearchDepths, LessonError> {
    let game = Game::new(Arc::new(lesson.clone()), Variant::Original)?;
    if game.goal().is_some() {
        return Err(super::lesson_error(
            game.puzzle().at,
            lesson::LessonErrorKind::Unsearchable,
        ));
    }
    let par = game.par();
    let search = |at, game: &Game, limit| {
        deepen(game, limit, budget).map_err(|moves| unexpected_win(at, &moves))
    };
    let fixed = fixed_game(&game)?;
    // This reaches further than the search of all moves.
    if let Some((at, fixed)) = &fixed
        && let Some(won) =
            fixed.reschedule(&game.solution(), budget.min(MAX_RESCHEDULED_MOVES) as usize)
    {
        return Err(unexpected_win(*at, &won.moves()));
    }
    Ok(SearchDepths {
        par,
        original: search(first_line_location(&game.step().lines), &game, par - 1)?,
        fixed: fixed
            .map(|(at, fixed)| search(at, &fixed, par + EXTRA_MOVES))
            .transpose()?,
    })
}

/// Returns the depth that was completed, or the winning moves as an error.
fn deepen(game: &Game, limit: usize, budget: u64) -> Result<usize, Vec<Move>> {
    let mut search = Search {
        budget,
        seen: BTreeMap::new(),
    };
    for depth in 1..=limit {
        search.visit(game, depth)?;
        if search.budget == 0 {
            return Ok(depth - 1);
        }
    }
    Ok(limit)
}

struct Search {
    budget: u64,
    /// For each position, the fewest moves that reach it, and the last depth at which it was expanded.
    seen: BTreeMap<u64, (usize, usize)>,
}

impl Search {
    fn visit(&mut self, game: &Game, depth: usize) -> Result<(), Vec<Move>> {
        let (made, status) = (game.turns().len(), game.status());
        if status.is_solved() {
            return Err(game.moves());
        }
        if made == depth || status.is_broken {
            return Ok(());
        }
        let (fewest, expanded) = self
            .seen
            .entry(fingerprint(game, &status.goals))
            .or_insert((made, 0));
        if made > *fewest || (made == *fewest && *expanded == depth) {
            return Ok(());
        }
        (*fewest, *expanded) = (made, depth);
        for played in game.offered_moves() {
            let mut next = game.clone();
            if self.budget > 0 && next.play(&played).is_ok() {
                self.budget -= 1;
                self.visit(&next, depth)?;
            }
        }
        Ok(())
    }
}

fn fingerprint(game: &Game, goals: &[bool]) -> u64 {
    let (mut hash, session) = (game.client_fingerprint(), game.session());
    for node in session.world().nodes() {
        let (disk, state) = (node.disk(), node.disk().hard_state());
        hash.u64(state.term.0)
            .u64(state.vote.0)
            .u64(disk.synced_index().0)
            .u64(node.state().store.revision());
        for entry in (disk.first_index().0..=disk.written_index().0)
            .filter_map(|index| disk.entry(Index(index)))
        {
            hash.u64(entry.term.0).len(entry.data.len());
        }
        if let Some(raft) = node.server().map(etcd::Server::raft) {
            hash.u64(raft.role() as u64)
                .u64(raft.term().0)
                .u64(raft.leader().0)
                .u64(raft.log().last_index().0)
                .flag(node.epoch() > 1);
        }
    }
    // These take effect when their link is healed. Repeats, such as heartbeats, count once.
    let stalled: BTreeSet<_> = session
        .world()
        .stalled_packets()
        .filter_map(|packet| match &packet.payload {
            Payload::Raft(messages) => Some((packet, messages)),
            Payload::Lease(_) => None,
        })
        .flat_map(|(packet, messages)| {
            messages
                .iter()
                .map(|(message, _)| (packet.from, packet.to, message.term.0, message.name()))
        })
        .collect();
    for (from, to, term, kind) in stalled {
        hash.len(from).len(to).u64(term).bytes(kind.as_bytes());
    }
    // A repair is offered only while its fault is in effect, so these flags identify the active faults.
    for flag in game
        .offered_moves()
        .iter()
        .map(Move::is_repair)
        .chain(goals.iter().copied())
    {
        hash.flag(flag);
    }
    hash.finish()
}
