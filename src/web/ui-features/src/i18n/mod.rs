//! The strings of lessons, puzzles, teaching and sharing, in English and Chinese. See [`ui_base::i18n`].

pub mod article;
pub mod catalog;
pub mod course;
pub mod database_copy;
pub mod demonstration;
pub mod editor;
pub mod grade_book;
pub mod learn;
pub mod lecture;
pub mod lesson;
pub mod my_work;
pub mod pictures;
pub mod player;
pub mod puzzle;
pub mod saved_session;
pub mod scenes;
pub mod share;
pub mod sheet;
pub mod task;
pub mod teaching;
pub mod terms;

ui_base::sections! {
    pub trait FeatureStrings;

    /// Strings for the article checker.
    article: Article,
    catalog: Catalog,
    course: Course,
    /// Strings for sessions that use a copy of a real etcd database.
    database_copy: DatabaseCopyStrings,
    demonstration: Demonstration,
    editor: Editor,
    grade_book: GradeBook,
    learn: Learn,
    lecture: Lecture,
    lesson: Lesson,
    my_work: MyWork,
    pictures: Pictures,
    player: Player,
    puzzle: Puzzle,
    /// Strings for restoring a session that is saved in the browser.
    saved_session: SavedSessionStrings,
    scenes: Scenes,
    /// Strings for sharing and exporting a session.
    share: Share,
    /// Strings for the lab sheets.
    sheet: Sheets,
    /// Strings for timed challenges.
    task: Tasks,
    teaching: Teaching,
    /// Definitions of etcd and Raft terms.
    terms: Terms,
}
