//! The classroom demos: standard Raft scenarios, each played by a lesson.

use units::{Say, Speech};

/// A classroom demo: a standard Raft scenario that a lesson plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClassroomDemo {
    /// The title in English and Chinese.
    titles: [&'static str; 2],
    /// The name of the lesson that contains the demo.
    pub lesson: &'static str,
    /// The index of the step at which the demo starts. It comes before the demo's first fault.
    pub step: usize,
}

const fn demo(lesson: &'static str, en: &'static str, zh: &'static str) -> ClassroomDemo {
    ClassroomDemo {
        titles: [en, zh],
        lesson,
        step: 0,
    }
}

/// All demos, in teaching order.
pub const CLASSROOM_DEMOS: [ClassroomDemo; 5] = [
    demo("paper-election", "An election", "一次选举"),
    demo("paper-split", "A split vote", "选票分散"),
    demo("partition", "A network partition", "网络分区"),
    demo(
        "paper-commit",
        "Figure 8 of the Raft paper",
        "Raft 论文的图 8",
    ),
    // Stale reads happen only with the rule disabled.
    demo("paper-read-without", "A stale read", "读到过时数据"),
];

impl Say for ClassroomDemo {
    fn say(&self, speech: Speech<'_>) -> String {
        speech.fill(&self.titles, &[])
    }
}
