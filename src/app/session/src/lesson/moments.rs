//! What every lecture on Raft shows, and the step that shows it.

use units::{Say, Speech};

/// A moment that a class asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// In English and Chinese.
    says: [&'static str; 2],
    /// The lesson, and the place of the step whose lines bring it about.
    pub lesson: &'static str,
    pub step: usize,
}

const fn moment(lesson: &'static str, step: usize, en: &'static str, zh: &'static str) -> Moment {
    let says = [en, zh];
    Moment { says, lesson, step }
}

/// All of them, in a lecture's order.
pub const MOMENTS: [Moment; 5] = [
    moment("paper-election", 0, "An election", "一次选举"),
    moment("paper-split", 0, "A split vote", "选票分散"),
    moment(
        "partition",
        3,
        "A write on the small side, lost later",
        "少数一边的写入，后来丢失",
    ),
    moment(
        "paper-commit",
        3,
        "Figure 8: on three of five, then overwritten",
        "图 8：五台中有三台，仍被覆盖",
    ),
    // No old value is read while the rule is kept.
    moment(
        "paper-read-without",
        1,
        "A read that returns an old value",
        "读到旧值",
    ),
];

impl Say for Moment {
    fn say(&self, speech: Speech<'_>) -> String {
        speech.fill(&self.says, &[])
    }
}
