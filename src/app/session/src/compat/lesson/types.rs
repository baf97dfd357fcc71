//! The released lesson types. Never add a field or a variant here: extend the `lesson` crate.

use super::{
    Text,
    convert::{Released, released},
};
use lesson as model;

/// The 1-based line number of an item in a lesson file, or 0 if the item is not from a file.
///
/// All values compare equal, so that an item's location does not affect the item's equality.
#[derive(Clone, Copy, Debug, Default)]
pub struct SourceLine(pub usize);

impl PartialEq for SourceLine {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for SourceLine {}

impl Released for SourceLine {
    type Model = model::SourceLine;

    fn from_model(model: &Self::Model) -> Self {
        Self(model.0)
    }

    fn to_model(&self) -> Self::Model {
        model::SourceLine(self.0)
    }
}

impl Released for Text {
    type Model = model::Text;

    fn from_model(model: &Self::Model) -> Self {
        let model::Text { en, zh } = model.clone();
        Self { en, zh }
    }

    fn to_model(&self) -> Self::Model {
        Self::to_model(self)
    }
}

released! {
    /// See [`lesson::LessonLine`].
    #[derive(Default)]
    struct LessonLine {
        shell: Option<String>, text: String, at: SourceLine, without: Option<String>,
    }
}

released! {
    /// See [`lesson::Question`].
    #[derive(Default)]
    struct Question {
        text: Text, choices: Vec<Choice>, at: SourceLine,
    }
}

released! {
    /// See [`lesson::Choice`].
    #[derive(Default)]
    struct Choice {
        text: Text, holds: Option<Expect>, at: SourceLine,
    } without feedback
}

released! {
    /// See [`lesson::Step`].
    #[derive(Default)]
    struct Step {
        title: Text, says: Vec<Text>, question: Option<Question>, go: Vec<String>,
        program: Option<String>, program_at: SourceLine, hints: Vec<Text>, lines: Vec<LessonLine>,
        expects: Vec<Expect>, expects_at: Vec<SourceLine>, then: Vec<Text>, after: Option<usize>,
        damage: Vec<String>, lost: Vec<Text>, stages: Vec<Stage>, shown: Vec<Picture>,
        filter: String, highlights: Vec<Highlight>, pace: Pace,
    } without conditions, citations, task
}

released! {
    /// See [`lesson::Reference`].
    struct Reference {
        url: String, title: String,
    }
}

released! {
    /// See [`lesson::Database`].
    #[derive(Default)]
    struct Database {
        file: String, bytes: Vec<u8>,
    }
}

released! {
    /// See [`lesson::Lesson`].
    #[derive(Default)]
    struct Lesson {
        name: String, world: String, world_at: SourceLine, database: Option<Database>,
        database_at: SourceLine, flows: bool, title: Text, about: Text, doors: Vec<Door>,
        figure: Option<Figure>, prelude: Vec<LessonLine>, steps: Vec<Step>,
        another_way: Vec<LessonLine>, wrong_way: Vec<LessonLine>, clients: Vec<Text>,
        programs: Vec<(String, String)>, keywords: String, references: Vec<Reference>,
        moved: Vec<usize>,
    } without hides_answers, earlier_edition, source, recap, own_programs
}

released! {
    /// See [`lesson::Stage`].
    #[derive(Default)]
    struct Stage {
        title: Text, says: Vec<Text>, picture: Picture, highlights: Vec<Highlight>,
        button: Option<Text>, actions: Vec<StageAction>, until: Until, pace: Pace, flows: bool,
        at: SourceLine,
    } without conditions
}

released! {
    /// See [`lesson::StageAction`].
    enum StageAction {
        Run(a: LessonLine), Connect { shell: Option<String>, member: String }, Interrupt(a: String),
        Close(a: String),
    }
}

released! {
    /// See [`lesson::Until`].
    #[derive(Copy, Default)]
    enum Until {
        #[default] Settled, Quiet, LeaseLeft(a: u64), Expired, Silence, VoteRequest, Elected,
        CaughtUp,
    }
}

released! {
    /// See [`lesson::Pace`].
    #[derive(Copy, Default)]
    enum Pace {
        Slow, #[default] Normal, Fast,
    }
}

released! {
    /// See [`lesson::Expect`].
    enum Expect {
        Put { key: String, value: Option<String>, after: u64, leased: bool, watched: bool },
        There { key: String, value: Option<String> },
        Deleted { key: String, after: u64, watched: bool },
        Expired { keys: Vec<String>, watched: bool }, Stopped(a: String), Started(a: String),
        Led { member: Option<String>, after: u64 }, Removed(a: String), Joined(a: Option<String>),
        Members(a: u64), Happened(a: String), Logged(a: String), Lost(a: String), Compacted(a: u64),
        Unmet(a: String), Printed(a: Vec<String>), Any(a: Vec<Self>),
        Reached(a: Hop, b: String, c: String),
    } else {
        // `parse` rejects a lesson that has one of these.
        model::Expect::State(_) | model::Expect::History(_) | model::Expect::Not(_)
            | model::Expect::All(_) | model::Expect::Client(_) | model::Expect::Revised(_) => Self::Any(Vec::new()),
    }
}

released! {
    /// See [`lesson::Hop`].
    #[derive(Copy)]
    enum Hop {
        Call, Forward, Sync, Commit, Answer, File,
    }
}

released! {
    /// See [`lesson::Picture`].
    #[derive(Copy, Default)]
    enum Picture {
        #[default] Store, Heap, Cluster, Log, Votes, Request, Storage, Pages, Program, Redis,
        Terminal,
    } else {
        model::Picture::Majorities | model::Picture::Why => Self::Cluster,
    }
}

released! {
    /// See [`lesson::Highlight`].
    struct Highlight {
        target: Target, label: Text, is_result: bool, at: SourceLine,
    }
}

released! {
    /// See [`lesson::Target`].
    enum Target {
        Key(a: String), Value(a: String), OldValue(a: String), Deletion(a: String), Handle,
        Read(a: u64), Lease(a: String), Watch, Cluster, Leader, Member(a: String),
        Link(a: String, b: String), Entry(a: String, b: Option<String>), Index(a: u64), Call,
        Structure(a: Structure), Line(a: String), Row(a: String), Output(a: String),
    }
}

released! {
    /// See [`lesson::Structure`].
    #[derive(Copy)]
    enum Structure {
        Wal, TreeIndex, Database,
    }
}

released! {
    /// See [`lesson::Figure`].
    #[derive(Default)]
    struct Figure {
        place: Text, rule: Text, switch: Option<String>, sources: Vec<String>, differs: Vec<Text>,
    }
}

released! {
    /// See [`lesson::Door`].
    #[derive(Copy)]
    const enum Door {
        Broken, Exam, Go, Teach, See,
    }
}

released! {
    /// See [`lesson::Track`].
    #[derive(Copy)]
    const enum Track {
        Keys, Leases, Faults, Go, Operations, Kubernetes, Outages, Redis, Paper,
    } else {
        model::Track::Core => Self::Keys,
    }
}

released! {
    /// See [`lesson::LessonError`].
    struct LessonError {
        line: usize, wrong: LessonErrorKind,
    }
}

released! {
    /// See [`lesson::LessonErrorKind`].
    enum LessonErrorKind {
        Keyword(a: String), NoStep, NoQuestion, NoAnswer, NoLine, Text, ShellName, Blank, Quote,
        Expectation(a: String), Form(a: &'static str), Doors, DatabaseName, Time, NoSteps, Untitled,
        StepUntitled, FewAnswers, Unheld, RunsNothing, ExpectsNothing, NoWay, World(a: String),
        Database(a: String), Program(a: String), Member(a: String, b: Vec<String>), Never,
        NoEvent(a: Vec<String>), Early, Idle, Undone, Answer(a: Option<String>), AnswerChanges,
        Lease, Endless, Refused(a: String), OpenStep(a: String), WrongWay, NoStage, NoHighlight,
        StageUntitled, MixedStages, StageFails, NotPictured(a: &'static str), NothingToHighlight,
        PictureNeeds(a: &'static str),
    } else {
        model::LessonErrorKind::UnknownFormat(_) => Self::Form("format 2"),
        model::LessonErrorKind::CaptionIsFalse => Self::Never,
        newer => Self::Refused(newer.to_string()),
    }
}

released! {
    /// See [`lesson::Answer`].
    #[derive(Default)]
    struct Answer {
        name: String, title: Text, keywords: String, says: Vec<Text>, lesson: String,
        references: Vec<Reference>,
    }
}

released! {
    /// See [`lesson::Part`].
    #[derive(Copy)]
    enum Part {
        Store, Cluster, Scenes,
    }
}

released! {
    /// See [`lesson::LessonSummary`].
    struct LessonSummary {
        name: String, track: Track, part: Part, title: Text, about: Text, doors: Vec<Door>,
        database: Option<String>, steps: usize, moved: Vec<usize>,
    }
}

released! {
    /// See [`lesson::Hit`].
    enum Hit {
        Lesson(a: String), Answer(a: String), Error(a: String),
    }
}
