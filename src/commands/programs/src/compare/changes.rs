//! Which lines differ between two texts: the search of GNU's `diffseq.h`, so that of several
//! answers as short as each other it gives the one that GNU's `diff` gives. It must not know how
//! they are printed.

use units::Map;

/// Steps of a search, at least, before it takes the best that it has.
const STEPS_MIN: isize = 4_096;

/// Lines that are gone and lines that came, at the same place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Change {
    /// Where in each text, counted from 0.
    pub(super) at: [usize; 2],
    pub(super) count: [usize; 2],
}

/// The changes from one text to another, in order; lines are the same where their keys are.
pub(super) fn changes(one: &[Vec<u8>], other: &[Vec<u8>]) -> Vec<Change> {
    // Equal lines get equal numbers, which are compared at once.
    let (mut known, mut numbers) = (Map::<&[u8], usize>::new(), Vec::new());
    for line in one.iter().chain(other) {
        let next = known.len();
        let number = known.get(line.as_slice()).copied().unwrap_or(next);
        if number == next {
            known.insert(line.as_slice(), next);
        }
        numbers.push(number);
    }
    let right = numbers.split_off(one.len());
    let texts = [numbers, right];
    // One more at each end, which is never changed.
    let mut changed = [one.len(), other.len()].map(|lines| vec![false; lines + 2]);
    search(&texts, known.len(), &mut changed);
    shift(&texts, &mut changed, 0);
    shift(&texts, &mut changed, 1);
    let (mut changes, mut at) = (Vec::new(), [0, 0]);
    while at[0] <= one.len() || at[1] <= other.len() {
        let run = |side: usize| {
            let marks = changed[side].get(at[side] + 1..).unwrap_or_default();
            marks.iter().take_while(|mark| **mark).count()
        };
        let count = [run(0), run(1)];
        if count != [0, 0] {
            changes.push(Change { at, count });
        }
        at = [at[0] + count[0] + 1, at[1] + count[1] + 1];
    }
    changes
}

/// Marks what is changed.
fn search(texts: &[Vec<usize>; 2], kinds: usize, changed: &mut [Vec<bool>; 2]) {
    let mut counts = [vec![0usize; kinds], vec![0; kinds]];
    for text in 0..2 {
        for line in &texts[text] {
            counts[text][*line] += 1;
        }
    }
    // What the other text does not have is changed for sure, and not searched for.
    let mut kept = [Vec::new(), Vec::new()];
    for text in 0..2 {
        for at in 0..texts[text].len() {
            if counts[1 - text][texts[text][at]] == 0 {
                changed[text][at + 1] = true;
            } else {
                kept[text].push(at);
            }
        }
    }
    let lines = [0, 1].map(|side| kept[side].iter().map(|at| texts[side][*at]).collect());
    let [left, right]: [Vec<usize>; 2] = lines;
    let diagonals = left.len() + right.len() + 3;
    let mut steps = 1;
    let mut rest = diagonals;
    while rest != 0 {
        (rest, steps) = (rest >> 2, steps << 1);
    }
    let mut search = Search {
        forward: vec![0; diagonals],
        backward: vec![0; diagonals],
        middle: right.len() as isize + 1,
        steps: STEPS_MIN.max(steps),
        left: &left,
        right: &right,
    };
    let mut parts = vec![Part {
        left: (0, left.len() as isize),
        right: (0, right.len() as isize),
        minimal: false,
    }];
    while let Some(part) = parts.pop() {
        match search.trimmed(part) {
            Part { left, right, .. } if left.0 == left.1 || right.0 == right.1 => {
                for at in left.0..left.1 {
                    changed[0][kept[0][at as usize] + 1] = true;
                }
                for at in right.0..right.1 {
                    changed[1][kept[1][at as usize] + 1] = true;
                }
            }
            part => parts.extend(search.cut(part)),
        }
    }
}

/// Lines of both texts that are compared with each other.
#[derive(Clone, Copy)]
struct Part {
    left: (isize, isize),
    right: (isize, isize),
    /// Nothing but the shortest answer will do.
    minimal: bool,
}

struct Search<'a> {
    left: &'a [usize],
    right: &'a [usize],
    /// How far each diagonal has come from the beginning, and from the end.
    forward: Vec<isize>,
    backward: Vec<isize>,
    /// The place of diagonal 0.
    middle: isize,
    steps: isize,
}

impl Search<'_> {
    fn same(&self, left: isize, right: isize) -> bool {
        self.left[left as usize] == self.right[right as usize]
    }

    /// Without the equal lines at its ends.
    fn trimmed(&self, mut part: Part) -> Part {
        let open = |part: &Part| part.left.0 < part.left.1 && part.right.0 < part.right.1;
        while open(&part) && self.same(part.left.0, part.right.0) {
            part.left.0 += 1;
            part.right.0 += 1;
        }
        while open(&part) && self.same(part.left.1 - 1, part.right.1 - 1) {
            part.left.1 -= 1;
            part.right.1 -= 1;
        }
        part
    }

    /// Two parts that meet where a shortest way goes through.
    fn cut(&mut self, part: Part) -> [Part; 2] {
        let (from, to) = (part.left.0 - part.right.0, part.left.1 - part.right.1);
        let (least, most) = (part.left.0 - part.right.1, part.left.1 - part.right.0);
        let (mut ahead, mut back) = ((from, from), (to, to));
        let odd = (from - to) & 1 != 0;
        self.forward[(self.middle + from) as usize] = part.left.0;
        self.backward[(self.middle + to) as usize] = part.left.1;
        for step in 1.. {
            widen(
                &mut self.forward,
                self.middle,
                &mut ahead,
                (least, most),
                -1,
            );
            for diagonal in (ahead.0..=ahead.1).rev().step_by(2) {
                let left = self.ahead(part, diagonal);
                let met = (back.0..=back.1).contains(&diagonal)
                    && self.backward[(self.middle + diagonal) as usize] <= left;
                if odd && met {
                    return halves(part, left, left - diagonal, [true, true]);
                }
            }
            widen(
                &mut self.backward,
                self.middle,
                &mut back,
                (least, most),
                isize::MAX,
            );
            for diagonal in (back.0..=back.1).rev().step_by(2) {
                let left = self.back(part, diagonal);
                let met = (ahead.0..=ahead.1).contains(&diagonal)
                    && left <= self.forward[(self.middle + diagonal) as usize];
                if !odd && met {
                    return halves(part, left, left - diagonal, [true, true]);
                }
            }
            if !part.minimal && step >= self.steps {
                break;
            }
        }
        self.best(part, ahead, back)
    }

    fn ahead(&mut self, part: Part, diagonal: isize) -> isize {
        let at = (self.middle + diagonal) as usize;
        let (below, above) = (self.forward[at - 1], self.forward[at + 1]);
        let mut left = if below < above { above } else { below + 1 };
        while left < part.left.1
            && left - diagonal < part.right.1
            && self.same(left, left - diagonal)
        {
            left += 1;
        }
        self.forward[at] = left;
        left
    }

    fn back(&mut self, part: Part, diagonal: isize) -> isize {
        let at = (self.middle + diagonal) as usize;
        let (below, above) = (self.backward[at - 1], self.backward[at + 1]);
        let mut left = if below < above { below } else { above - 1 };
        while part.left.0 < left
            && part.right.0 < left - diagonal
            && self.same(left - 1, left - diagonal - 1)
        {
            left -= 1;
        }
        self.backward[at] = left;
        left
    }

    /// Where the search has come furthest, after it took too long.
    fn best(&self, part: Part, ahead: (isize, isize), back: (isize, isize)) -> [Part; 2] {
        let (mut far, mut near) = ((-1, 0), (isize::MAX, 0));
        for diagonal in (ahead.0..=ahead.1).rev().step_by(2) {
            let left = self.forward[(self.middle + diagonal) as usize].min(part.left.1);
            let left = left.min(part.right.1 + diagonal);
            if far.0 < left + left - diagonal {
                far = (left + left - diagonal, left);
            }
        }
        for diagonal in (back.0..=back.1).rev().step_by(2) {
            let left = self.backward[(self.middle + diagonal) as usize].max(part.left.0);
            let left = left.max(part.right.0 + diagonal);
            if left + left - diagonal < near.0 {
                near = (left + left - diagonal, left);
            }
        }
        let left_over = part.left.1 + part.right.1 - near.0;
        if left_over < far.0 - (part.left.0 + part.right.0) {
            halves(part, far.1, far.0 - far.1, [true, false])
        } else {
            halves(part, near.1, near.0 - near.1, [false, true])
        }
    }
}

/// Takes in a diagonal more on each side, as long as there are some.
fn widen(
    reached: &mut [isize],
    middle: isize,
    range: &mut (isize, isize),
    (least, most): (isize, isize),
    nowhere: isize,
) {
    if range.0 > least {
        range.0 -= 1;
        reached[(middle + range.0 - 1) as usize] = nowhere;
    } else {
        range.0 += 1;
    }
    if range.1 < most {
        range.1 += 1;
        reached[(middle + range.1 + 1) as usize] = nowhere;
    } else {
        range.1 -= 1;
    }
}

const fn halves(part: Part, left: isize, right: isize, minimal: [bool; 2]) -> [Part; 2] {
    [
        Part {
            left: (part.left.0, left),
            right: (part.right.0, right),
            minimal: minimal[0],
        },
        Part {
            left: (left, part.left.1),
            right: (right, part.right.1),
            minimal: minimal[1],
        },
    ]
}

/// Moves runs of changes to where people expect them: joined with others, else as far down as they
/// go (`shift_boundaries` in GNU's `analyze.c`).
fn shift(texts: &[Vec<usize>; 2], changed: &mut [Vec<bool>; 2], text: usize) {
    let lines = &texts[text];
    let [one, other] = changed;
    let (own, other) = if text == 0 {
        (one, other)
    } else {
        (other, one)
    };
    // Places count from 1, for a mark stands before the first line.
    let end = lines.len() + 1;
    let (mut at, mut beside) = (1, 1);
    loop {
        while at < end && !own[at] {
            while other[beside] {
                beside += 1;
            }
            (at, beside) = (at + 1, beside + 1);
        }
        if at == end {
            return;
        }
        let mut start = at;
        while own[at] {
            at += 1;
        }
        while other[beside] {
            beside += 1;
        }
        let mut matching;
        loop {
            let length = at - start;
            while start > 1 && lines[start - 2] == lines[at - 2] {
                (start, at) = (start - 1, at - 1);
                (own[start], own[at]) = (true, false);
                while own[start - 1] {
                    start -= 1;
                }
                beside -= 1;
                while other[beside] {
                    beside -= 1;
                }
            }
            matching = if other[beside - 1] { at } else { end };
            while at != end && lines[start - 1] == lines[at - 1] {
                (own[start], own[at]) = (false, true);
                (start, at) = (start + 1, at + 1);
                while own[at] {
                    at += 1;
                }
                beside += 1;
                while other[beside] {
                    (beside, matching) = (beside + 1, at);
                }
            }
            if length == at - start {
                break;
            }
        }
        while matching < at {
            (start, at) = (start - 1, at - 1);
            (own[start], own[at]) = (true, false);
            beside -= 1;
            while other[beside] {
                beside -= 1;
            }
        }
    }
}
