//! Matches a pattern that names one of its groups again: it tries ways one after the other, and
//! gives up rather than never come to an end.

use super::{
    letters::letter,
    pattern::{Op, Slots},
};

/// Steps for one search.
const STEPS_MAX: usize = 1_000_000;

/// What is to be tried, or put back before the next try.
enum Task {
    Try(usize, usize),
    Restore(usize, usize),
}

/// The first match that begins at `from` or later, the longest of those that begin there.
pub(super) fn find(ops: &[Op], slots: usize, text: &[u8], from: usize) -> Option<(usize, usize)> {
    let mut steps = 0;
    (from..=text.len()).find_map(|start| {
        let mut longest = None;
        search(ops, slots, text, start, &mut steps, |end, _| {
            longest = longest.max(Some(end));
            // None can be longer.
            end == text.len()
        });
        longest.map(|end| (start, end))
    })
}

/// What the groups took of the first way to `end`, or of the first way at all.
pub(super) fn groups(
    ops: &[Op],
    slots: usize,
    text: &[u8],
    start: usize,
    end: Option<usize>,
) -> Option<(usize, Slots)> {
    let mut found = None;
    search(ops, slots, text, start, &mut 0, |at, slots| {
        let fits = end.is_none_or(|end| end == at);
        if fits {
            found = Some((at, slots.clone()));
        }
        fits
    });
    found
}

/// Tells each way that fits, until one is enough.
fn search(
    ops: &[Op],
    slots: usize,
    text: &[u8],
    start: usize,
    steps: &mut usize,
    mut enough: impl FnMut(usize, &Slots) -> bool,
) {
    let mut slots = vec![usize::MAX; slots];
    let mut tasks = vec![Task::Try(0, start)];
    while let Some(task) = tasks.pop() {
        let (op, at) = match task {
            Task::Restore(slot, place) => {
                slots[slot] = place;
                continue;
            }
            Task::Try(op, at) => (op, at),
        };
        *steps += 1;
        if *steps > STEPS_MAX {
            return;
        }
        match &ops[op] {
            Op::Match if enough(at, &slots) => return,
            Op::Fork(here, there) if here == there => tasks.push(Task::Try(*here, at)),
            Op::Fork(here, there) => {
                tasks.extend([Task::Try(*there, at), Task::Try(*here, at)]);
            }
            Op::Edge(edge) if edge.is_at(text, at) => tasks.push(Task::Try(op + 1, at)),
            Op::Match | Op::Edge(_) => {}
            Op::Letter(set) => {
                if let Some((letter, length)) = letter(text, at)
                    && set.has(letter)
                {
                    tasks.push(Task::Try(op + 1, at + length));
                }
            }
            Op::Save(slot) => {
                tasks.extend([Task::Restore(*slot, slots[*slot]), Task::Try(op + 1, at)]);
                slots[*slot] = at;
            }
            Op::Moved(slot) if slots[*slot] == at => {}
            Op::Moved(_) => tasks.push(Task::Try(op + 1, at)),
            Op::Back(group) => {
                let taken = text.get(slots[2 * group]..slots[2 * group + 1]);
                if let Some(taken) = taken
                    && text[at..].starts_with(taken)
                {
                    tasks.push(Task::Try(op + 1, at + taken.len()));
                }
            }
        }
    }
}
