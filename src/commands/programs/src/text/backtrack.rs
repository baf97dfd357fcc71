//! A backtracking matcher for regexes with backreferences. It gives up after a fixed number of
//! steps, so that it always terminates.

use super::{
    char_set::decode_char,
    pattern::{Op, Slots},
};

/// The maximum number of steps in one search.
const STEPS_MAX: usize = 1_000_000;

/// An entry on the backtracking stack: an (instruction, text offset) to try, or a (slot, old value)
/// to restore.
enum StackEntry {
    Try(usize, usize),
    Restore(usize, usize),
}

/// Returns the start and end of the leftmost longest match at or after `from`.
pub(super) fn find(ops: &[Op], slots: usize, text: &[u8], from: usize) -> Option<(usize, usize)> {
    find_and_count_steps(ops, slots, text, from, &mut 0)
}

/// Returns whether [`find`] gives up on `text`.
pub(super) fn gives_up(ops: &[Op], slots: usize, text: &[u8]) -> bool {
    let mut steps = 0;
    find_and_count_steps(ops, slots, text, 0, &mut steps);
    steps > STEPS_MAX
}

fn find_and_count_steps(
    ops: &[Op],
    slots: usize,
    text: &[u8],
    from: usize,
    steps: &mut usize,
) -> Option<(usize, usize)> {
    (from..=text.len()).find_map(|start| {
        let mut longest = None;
        search(ops, slots, text, start, steps, |end, _| {
            longest = longest.max(Some(end));
            // Stop searching once a match reaches the end of the text, because none can be longer.
            end == text.len()
        });
        longest.map(|end| (start, end))
    })
}

/// Returns the end and the capture slots of the first match that starts at `start`. If `end` is
/// given, the match must end there.
pub(super) fn match_groups(
    ops: &[Op],
    slots: usize,
    text: &[u8],
    start: usize,
    end: Option<usize>,
) -> Option<(usize, Slots)> {
    let mut found = None;
    search(ops, slots, text, start, &mut 0, |at, slots| {
        let is_match = end.is_none_or(|end| end == at);
        if is_match {
            found = Some((at, slots.clone()));
        }
        is_match
    });
    found
}

/// Calls `on_match` with the end offset and capture slots of each match that begins at `start`.
/// Stops when `on_match` returns `true` or the step limit is reached.
fn search(
    ops: &[Op],
    slots: usize,
    text: &[u8],
    start: usize,
    steps: &mut usize,
    mut on_match: impl FnMut(usize, &Slots) -> bool,
) {
    let mut slots = vec![usize::MAX; slots];
    let mut stack = vec![StackEntry::Try(0, start)];
    while let Some(entry) = stack.pop() {
        let (op, at) = match entry {
            StackEntry::Restore(slot, offset) => {
                slots[slot] = offset;
                continue;
            }
            StackEntry::Try(op, at) => (op, at),
        };
        *steps += 1;
        if *steps > STEPS_MAX {
            return;
        }
        match &ops[op] {
            Op::Match if on_match(at, &slots) => return,
            Op::Split(preferred, fallback) if preferred == fallback => {
                stack.push(StackEntry::Try(*preferred, at));
            }
            Op::Split(preferred, fallback) => {
                stack.extend([
                    StackEntry::Try(*fallback, at),
                    StackEntry::Try(*preferred, at),
                ]);
            }
            Op::Assert(edge) if edge.holds_at(text, at) => stack.push(StackEntry::Try(op + 1, at)),
            Op::Match | Op::Assert(_) => {}
            Op::Char(set) => {
                if let Some((ch, length)) = decode_char(text, at)
                    && set.contains(ch)
                {
                    stack.push(StackEntry::Try(op + 1, at + length));
                }
            }
            Op::Save(slot) => {
                stack.extend([
                    StackEntry::Restore(*slot, slots[*slot]),
                    StackEntry::Try(op + 1, at),
                ]);
                slots[*slot] = at;
            }
            Op::RequireProgress(slot) if slots[*slot] == at => {}
            Op::RequireProgress(_) => stack.push(StackEntry::Try(op + 1, at)),
            Op::Backreference(group) => {
                let captured = text.get(slots[2 * group]..slots[2 * group + 1]);
                if let Some(captured) = captured
                    && text[at..].starts_with(captured)
                {
                    stack.push(StackEntry::Try(op + 1, at + captured.len()));
                }
            }
        }
    }
}
