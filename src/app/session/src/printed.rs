//! What a command printed, for its report: bounded and cheap to clone, however short its prints.

use bytes::Bytes;

use super::{Report, Status, view::LineKind};
use ctl::job::Output as Stream;
use units::List;

/// Bytes of output that a report keeps; what comes beyond is dropped from its beginning, by pieces.
const REPORT_BYTES_MAX: usize = 32 * 1024 * 1024;

/// Bytes that a kept scene has of what a program printed that still runs: a loop without end prints
/// more between two of them than anyone reads.
const KEPT_BYTES_MAX: usize = 256 * 1024;

/// Bytes from which on prints are a piece: a loop prints millions of short lines.
const PIECE_BYTES: usize = 1_024;

/// Turns of the two outputs that are remembered.
const TURNS_MAX: usize = 100_000;

/// All that a command printed.
#[derive(Clone, Debug, Default)]
pub(super) struct Printed {
    out: Output,
    err: Output,
    /// How they were printed: whose bytes, and how many.
    order: List<(Stream, usize)>,
}

/// One of its two outputs.
#[derive(Clone, Debug, Default)]
struct Output {
    pieces: List<Bytes>,
    /// Bytes of the pieces.
    size: usize,
    /// What came after them and is not a piece yet.
    rest: Vec<u8>,
}

impl Printed {
    pub(super) fn add(&mut self, kind: LineKind, text: Vec<u8>) {
        let (stream, to, other) = match kind {
            LineKind::Err => (Stream::Err, &mut self.err, &self.out),
            _ => (Stream::Out, &mut self.out, &self.err),
        };
        let goes_on = self.order.last().is_some_and(|pair| pair.0 == stream);
        if goes_on && let Some((_, bytes)) = self.order.back_mut() {
            *bytes += text.len();
        } else if self.order.len() < TURNS_MAX {
            self.order.push_back((stream, text.len()));
        }
        to.add(text);
        if to.forget(REPORT_BYTES_MAX.saturating_sub(other.size)) {
            // Nobody can tell any more.
            self.order = List::new();
        }
    }

    /// Whether a kept scene would have less of it.
    pub(super) const fn is_long(&self) -> bool {
        self.out.size > KEPT_BYTES_MAX || self.err.size > KEPT_BYTES_MAX
    }

    /// Leaves what a kept scene has of it.
    pub(super) fn shorten(&mut self) {
        if self.out.forget(KEPT_BYTES_MAX) | self.err.forget(KEPT_BYTES_MAX) {
            self.order = List::new();
        }
    }

    /// What was printed beside a command, while it ran, is read as its own.
    pub(super) fn join(&mut self, other: Self) {
        let report = other.report(Status::Done, None);
        for (stream, text) in report.in_order() {
            let kind = match stream {
                Stream::Out => LineKind::Out,
                Stream::Err => LineKind::Err,
            };
            self.add(kind, text.to_vec());
        }
    }

    pub(super) fn report(&self, status: Status, exit: Option<i32>) -> Report {
        Report {
            stdout: self.out.all(),
            stderr: self.err.all(),
            order: self.order.iter().copied().collect(),
            exit,
            status,
        }
    }
}

impl Output {
    fn add(&mut self, text: Vec<u8>) {
        if self.rest.is_empty() {
            self.rest = text;
        } else {
            self.rest.extend(text);
        }
        if self.rest.len() >= PIECE_BYTES {
            self.size += self.rest.len();
            let piece = std::mem::take(&mut self.rest).into_boxed_slice();
            self.pieces.push_back(piece.into());
        }
    }

    /// Drops the oldest pieces until no more than `most` bytes are left, but for the newest piece;
    /// whether there were any.
    fn forget(&mut self, most: usize) -> bool {
        let (mut size, mut count) = (self.size, 0);
        while size > most && count + 1 < self.pieces.len() {
            size -= self.pieces[count].len();
            count += 1;
        }
        if count > 0 {
            self.pieces.drop_front(count);
            self.size = size;
        }
        count > 0
    }

    fn all(&self) -> Vec<u8> {
        let pieces = self.pieces.iter().flat_map(|piece| piece.iter());
        pieces.chain(&self.rest).copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_output_is_kept_however_short_its_prints() {
        let mut printed = Printed::default();
        for _ in 0..10_000 {
            printed.add(LineKind::Out, b"1\n".to_vec());
        }
        assert!(printed.out.pieces.len() <= 20_000 / PIECE_BYTES);
        let prints = 2 * REPORT_BYTES_MAX / 512;
        for nth in 0..prints {
            printed.add(LineKind::Out, format!("{nth:512}").into_bytes());
        }
        let all = printed.report(Status::Done, None).stdout;
        assert!(all.len().abs_diff(REPORT_BYTES_MAX) <= 2 * PIECE_BYTES);
        assert!(all.ends_with(format!(" {}", prints - 1).as_bytes()));
    }

    #[test]
    fn a_kept_scene_has_the_newest_of_it() {
        let mut printed = Printed::default();
        for nth in 0..5_000 {
            printed.add(LineKind::Out, format!("{nth:100}").into_bytes());
        }
        assert!(printed.is_long());
        printed.shorten();
        let all = printed.report(Status::Done, None).stdout;
        assert!(!printed.is_long() && all.len().abs_diff(KEPT_BYTES_MAX) <= 2 * PIECE_BYTES);
        assert!(all.ends_with(b" 4999"));
        printed.add(LineKind::Out, vec![b'a'; 3 * KEPT_BYTES_MAX]);
        printed.shorten();
        printed.shorten();
        assert_eq!(printed.out.pieces.len(), 1);
        assert_eq!(printed.out.size, printed.out.pieces[0].len());
    }

    #[test]
    fn both_outputs_are_told_in_their_order() {
        let mut printed = Printed::default();
        for part in ["a", "b", "c"] {
            printed.add(LineKind::Out, part.repeat(700).into_bytes());
            printed.add(LineKind::Err, part.into());
        }
        let mut all = Printed::default();
        all.join(printed);
        let report = all.report(Status::Done, Some(0));
        let wanted = ["a", "b", "c"].map(|part| part.repeat(700)).concat();
        assert_eq!(report.stdout, wanted.as_bytes());
        assert_eq!(report.stderr, b"abc");
    }
}
