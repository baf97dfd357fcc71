//! The typed catalog of all UI strings, in English and Chinese.
//!
//! Each section is a struct with one constant per language, generated from a single table, so a
//! missing translation is a compile error. Commands, field names and etcd's errors are never
//! translated. Strings with parameters are functions.

/// Defines a catalog section: a struct and its `EN` and `ZH` constants. Each row gives a field's
/// English and Chinese values.
macro_rules! texts {
    (
        $(#[$about:meta])* pub struct $name:ident;
        $($(#[$doc:meta])* $field:ident: $kind:ty = $en:expr, $zh:expr;)*
    ) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        pub struct $name {
            $($(#[$doc])* pub $field: $kind,)*
        }

        /// This section's English strings.
        pub const EN: $name = $name { $($field: $en,)* };

        /// This section's Chinese strings.
        pub const ZH: $name = $name { $($field: $zh,)* };
    };
}

pub mod app;
pub mod article;
pub mod banner;
pub mod bar;
pub mod catalog;
pub mod checks;
pub mod composer;
pub mod course;
pub mod database_copy;
pub mod decisions;
pub mod editor;
pub mod errors;
pub mod external_clients;
pub mod follow;
pub mod grade_book;
pub mod inspector;
pub mod invariants;
pub mod keys;
pub mod learn;
pub mod leases;
pub mod lecture;
pub mod lesson;
pub mod log;
pub mod machine;
pub mod menu;
pub mod my_work;
pub mod paste;
pub mod pictures;
pub mod player;
pub mod preview;
pub mod program;
pub mod puzzle;
pub mod redis;
pub mod requests;
pub mod revisions;
pub mod rules;
pub mod saved_session;
pub mod scenes;
pub mod share;
pub mod sheet;
pub mod stage;
pub mod status;
pub mod storage;
pub mod store;
pub mod task;
pub mod teaching;
pub mod terminal;
pub mod terms;
pub mod timeline;
mod transcript;
pub mod voice;
pub mod watchers;
pub mod waterfall;
#[cfg(test)]
mod worker_tests;
pub mod write_outcome;

use units::{Say, Speech};

/// A language that the UI is available in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

/// All UI strings in one language.
#[derive(Clone, Debug)]
pub struct Strings {
    pub language: Language,
    /// Strings for the Workbench layout.
    pub app: app::App,
    /// Strings for the article checker.
    pub article: article::Article,
    /// Strings for the playback controls.
    pub bar: bar::Bar,
    pub terminal: terminal::Terminal,
    /// Strings for the preview of pasted commands.
    pub paste: paste::Paste,
    pub status: status::Status,
    /// Strings for the cluster diagram.
    pub stage: stage::Stage,
    /// Strings for a member's clock faults, disk faults and exit reason.
    pub machine: machine::Machine,
    /// Strings for the replicated log panel.
    pub log: log::Log,
    pub revisions: revisions::Revisions,
    pub learn: learn::Learn,
    pub store: store::Store,
    pub inspector: inspector::Inspector,
    pub scenes: scenes::Scenes,
    pub composer: composer::Composer,
    pub preview: preview::Preview,
    pub leases: leases::Leases,
    pub lesson: lesson::Lesson,
    pub catalog: catalog::Catalog,
    pub course: course::Course,
    pub puzzle: puzzle::Puzzle,
    pub player: player::Player,
    pub editor: editor::Editor,
    pub lecture: lecture::Lecture,
    pub teaching: teaching::Teaching,
    pub grade_book: grade_book::GradeBook,
    pub my_work: my_work::MyWork,
    pub pictures: pictures::Pictures,
    /// Strings for sharing and exporting a session.
    pub share: share::Share,
    /// Strings for the comparison of etcd with Redis.
    pub redis: redis::Redis,
    pub storage: storage::Storage,
    pub watchers: watchers::Watchers,
    pub waterfall: waterfall::Waterfall,
    /// Strings for the lab sheets.
    pub sheet: sheet::Sheets,
    /// Strings for timed challenges.
    pub task: task::Tasks,
    /// Strings for restoring a session that is saved in the browser.
    pub saved_session: saved_session::SavedSessionStrings,
    /// Strings for sessions that use a copy of a real etcd database.
    pub database_copy: database_copy::DatabaseCopyStrings,
    pub follow: follow::Follow,
    /// Strings that explain the outcome of a write.
    pub write_outcome: write_outcome::WriteOutcomeStrings,
    pub keys: keys::Keys,
    /// Strings for the main menu and the keyboard shortcuts dialog.
    pub menu: menu::Menu,
    /// Strings for the notices about real etcd clients connected through `etcdscope-serve`.
    pub external_clients: external_clients::ExternalClientStrings,
    /// Strings for the banner that appears after a rewind.
    pub banner: banner::Banner,
    /// Strings for the timeline panel.
    pub timeline: timeline::Timeline,
    /// Definitions of etcd and Raft terms.
    pub terms: terms::Terms,
    /// Strings for the list of steps that members took in the Raft protocol, such as granting a
    /// vote.
    pub decisions: decisions::DecisionStrings,
    /// Strings for the Request tab.
    pub requests: requests::Requests,
    /// Strings for the Go editor and debugger.
    pub program: program::Program,
    /// Strings for the invariant list and the client history.
    pub checks: checks::Checks,
    /// Strings for error explanations.
    pub errors: errors::Errors,
    /// Screen reader announcements.
    pub voice: voice::Voice,
    /// Strings for the rule switches, the invariant checker, cluster settings and the
    /// counterexample search.
    pub rules: rules::Rules,
}

impl PartialEq for Strings {
    fn eq(&self, other: &Self) -> bool {
        self.language == other.language
    }
}

/// All English strings.
static EN: Strings = Strings {
    language: Language::En,
    app: app::EN,
    article: article::EN,
    bar: bar::EN,
    terminal: terminal::EN,
    paste: paste::EN,
    status: status::EN,
    stage: stage::EN,
    machine: machine::EN,
    log: log::EN,
    revisions: revisions::EN,
    learn: learn::EN,
    store: store::EN,
    inspector: inspector::EN,
    scenes: scenes::EN,
    composer: composer::EN,
    preview: preview::EN,
    leases: leases::EN,
    lesson: lesson::EN,
    catalog: catalog::EN,
    course: course::EN,
    puzzle: puzzle::EN,
    player: player::EN,
    editor: editor::EN,
    lecture: lecture::EN,
    teaching: teaching::EN,
    grade_book: grade_book::EN,
    my_work: my_work::EN,
    pictures: pictures::EN,
    share: share::EN,
    redis: redis::EN,
    storage: storage::EN,
    watchers: watchers::EN,
    waterfall: waterfall::EN,
    sheet: sheet::EN,
    task: task::EN,
    saved_session: saved_session::EN,
    database_copy: database_copy::EN,
    follow: follow::EN,
    write_outcome: write_outcome::EN,
    keys: keys::EN,
    menu: menu::EN,
    external_clients: external_clients::EN,
    banner: banner::EN,
    timeline: timeline::EN,
    terms: terms::EN,
    decisions: decisions::EN,
    requests: requests::EN,
    program: program::EN,
    checks: checks::EN,
    errors: errors::EN,
    voice: voice::EN,
    rules: rules::EN,
};

/// All Chinese strings.
static ZH: Strings = Strings {
    language: Language::Zh,
    app: app::ZH,
    article: article::ZH,
    bar: bar::ZH,
    terminal: terminal::ZH,
    paste: paste::ZH,
    status: status::ZH,
    stage: stage::ZH,
    machine: machine::ZH,
    log: log::ZH,
    revisions: revisions::ZH,
    learn: learn::ZH,
    store: store::ZH,
    inspector: inspector::ZH,
    scenes: scenes::ZH,
    composer: composer::ZH,
    preview: preview::ZH,
    leases: leases::ZH,
    lesson: lesson::ZH,
    catalog: catalog::ZH,
    course: course::ZH,
    puzzle: puzzle::ZH,
    player: player::ZH,
    editor: editor::ZH,
    lecture: lecture::ZH,
    teaching: teaching::ZH,
    grade_book: grade_book::ZH,
    my_work: my_work::ZH,
    pictures: pictures::ZH,
    share: share::ZH,
    redis: redis::ZH,
    storage: storage::ZH,
    watchers: watchers::ZH,
    waterfall: waterfall::ZH,
    sheet: sheet::ZH,
    task: task::ZH,
    saved_session: saved_session::ZH,
    database_copy: database_copy::ZH,
    follow: follow::ZH,
    write_outcome: write_outcome::ZH,
    keys: keys::ZH,
    menu: menu::ZH,
    external_clients: external_clients::ZH,
    banner: banner::ZH,
    timeline: timeline::ZH,
    terms: terms::ZH,
    decisions: decisions::ZH,
    requests: requests::ZH,
    program: program::ZH,
    checks: checks::ZH,
    errors: errors::ZH,
    voice: voice::ZH,
    rules: rules::ZH,
};

impl Default for &'static Strings {
    fn default() -> Self {
        Language::default().strings()
    }
}

impl Strings {
    /// Returns the document title for a page.
    pub fn page_title(&self, page: &str) -> String {
        match page {
            "" => self.app.title.to_owned(),
            page => format!("{page} · etcdscope"),
        }
    }

    /// Translates a default shell name, so that `shell 2` becomes `终端 2` in Chinese. Custom names
    /// are returned unchanged.
    pub fn shell_name(&self, name: &str) -> String {
        match name.strip_prefix("shell ") {
            Some(number) => (self.terminal.shell)(number),
            None => name.to_owned(),
        }
    }

    /// Returns a shell's title: its custom name, or else the command that is occupying it, or else
    /// its translated default name.
    pub fn shell_tab_title(&self, name: &str, running_command: &str) -> String {
        let has_custom_name = !name.starts_with("shell ");
        self.shell_name(if has_custom_name || running_command.is_empty() {
            name
        } else {
            running_command
        })
    }
}

impl Language {
    #[must_use]
    pub fn strings(self) -> &'static Strings {
        match self {
            Self::En => &EN,
            Self::Zh => &ZH,
        }
    }

    /// Formats `value` in this language.
    pub fn localize(self, value: &dyn Say) -> String {
        value.say(self.speech())
    }

    /// Returns the `Speech` settings that format values in this language.
    #[must_use]
    pub fn speech(self) -> Speech<'static> {
        Speech {
            chinese: self == Self::Zh,
            ..Speech::ENGLISH
        }
    }

    /// Returns the language tag for the document's `lang` attribute.
    #[must_use]
    pub fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh-CN",
        }
    }

    /// Parses a language tag such as `zh-TW` or `en`. Returns `None` if the language is not
    /// supported.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        match tag.split(['-', '_']).next()?.to_ascii_lowercase().as_str() {
            "en" => Some(Self::En),
            "zh" => Some(Self::Zh),
            _ => None,
        }
    }

    #[must_use]
    pub fn toggled(self) -> Self {
        match self {
            Self::En => Self::Zh,
            Self::Zh => Self::En,
        }
    }
}
