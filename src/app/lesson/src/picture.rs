//! The diagrams that a lesson step or stage shows, and the items that it highlights in them.

use super::{LessonErrorKind, SourceLine, Text, expect::split_tokens};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Picture {
    #[default]
    Store,
    /// The store diagram, with the leader's lease heap.
    Heap,
    Cluster,
    /// The last entries of each member's Raft log.
    Log,
    /// The latest vote requests and their responses.
    Votes,
    /// The explanation of the last request.
    Request,
    /// The explanation of the latest cluster event or failed command. It appears once the step has finished.
    Why,
    /// The leader's WAL, tree index and bbolt bucket.
    Storage,
    /// The pages of the database file.
    Pages,
    Program,
    Redis,
    /// Two groups of members that the reader picks, to see that majorities overlap.
    Majorities,
    /// Enlarges the terminal, which is always shown.
    Terminal,
}

impl Picture {
    const NAMES: [(&str, Self); 13] = [
        ("store", Self::Store),
        ("heap", Self::Heap),
        ("cluster", Self::Cluster),
        ("log", Self::Log),
        ("votes", Self::Votes),
        ("request", Self::Request),
        ("why", Self::Why),
        ("storage", Self::Storage),
        ("pages", Self::Pages),
        ("program", Self::Program),
        ("redis", Self::Redis),
        ("majorities", Self::Majorities),
        ("terminal", Self::Terminal),
    ];

    /// Returns the diagram's name as written after `show`.
    pub fn as_str(self) -> &'static str {
        let found = Self::NAMES.iter().find(|(_, picture)| *picture == self);
        found.map_or("", |(name, _)| name)
    }

    /// Parses the rest of a step's `show` line: one to three different diagrams.
    pub(super) fn parse_list(text: &str) -> Result<Vec<Self>, LessonErrorKind> {
        let mut pictures = Vec::new();
        for name in text.split_whitespace() {
            match Self::NAMES.iter().find(|(known, _)| *known == name) {
                Some((_, picture)) if !pictures.contains(picture) => pictures.push(*picture),
                _ => return Err(LessonErrorKind::Form(SHOW_USAGE)),
            }
        }
        match pictures.len() {
            1..=3 => Ok(pictures),
            _ => Err(LessonErrorKind::Form(SHOW_USAGE)),
        }
    }
}

const SHOW_USAGE: &str = "show store cluster log (one to three of: store, heap, cluster, log, votes, \
     request, storage, pages, program, redis, majorities, terminal)";

const HIGHLIGHT_USAGE: &str = "highlight key KEY, value KEY, old KEY, deletion KEY, read r2, lease A, \
     watch, member infra2, leader, link infra1 infra2, entry KEY = VALUE, index 11, call, \
     structure wal, line \"CODE\", row KEY, output \"TEXT\"";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Highlight {
    pub target: Target,
    /// The text that is shown beside a target in a key's row of the store diagram.
    pub label: Text,
    /// Whether the highlight comes after a `then` line, and so appears only once the step is
    /// complete.
    pub is_result: bool,
    pub at: SourceLine,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    Key(String),
    /// The newest value of this key.
    Value(String),
    /// The oldest value of this key.
    OldValue(String),
    /// The newest deletion of this key.
    Deletion(String),
    /// The drag handle for reading the store at an earlier revision. The tour hides the handle
    /// until a `Handle` or `Read` highlight first appears.
    Handle,
    /// The store diagram's marker for historical reads, placed at this revision.
    Read(u64),
    /// The lease that the diagram labels with this letter.
    Lease(String),
    /// All watches.
    Watch,
    Cluster,
    /// The current leader. In a guided lesson, clicking the highlighted leader has the same effect
    /// as pressing the caption's button.
    Leader,
    Member(String),
    Link(String, String),
    /// The log entries that put or delete the given key. If a value is given too, only the puts of
    /// that value.
    Entry(String, Option<String>),
    /// The log entries at this index.
    Index(u64),
    /// The last request as a Go call and a gRPC message.
    Call,
    Structure(Structure),
    /// The program's first line that contains this code.
    Line(String),
    /// A key's rows in the comparison with Redis.
    Row(String),
    /// The last printed line that contains this text.
    Output(String),
}

/// A data structure in the storage diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Structure {
    Wal,
    TreeIndex,
    Database,
}

impl Highlight {
    /// Parses the text after `highlight`.
    pub(super) fn parse(text: &str, at: SourceLine) -> Result<Self, LessonErrorKind> {
        Ok(Self {
            target: Target::parse(&split_tokens(text)?)
                .ok_or(LessonErrorKind::Form(HIGHLIGHT_USAGE))?,
            label: Text::default(),
            is_result: false,
            at,
        })
    }
}

impl Target {
    fn parse(tokens: &[&str]) -> Option<Self> {
        Some(match *tokens {
            ["key", key] => Self::Key(key.to_owned()),
            ["value", key] => Self::Value(key.to_owned()),
            ["old", key] => Self::OldValue(key.to_owned()),
            ["deletion", key] => Self::Deletion(key.to_owned()),
            ["handle"] => Self::Handle,
            ["read", revision] => Self::Read(revision.strip_prefix('r')?.parse().ok()?),
            ["lease", letter] => Self::Lease(letter.to_owned()),
            ["watch"] => Self::Watch,
            ["cluster"] => Self::Cluster,
            ["leader"] => Self::Leader,
            ["member", name] => Self::Member(name.to_owned()),
            ["link", one, other] => Self::Link(one.to_owned(), other.to_owned()),
            ["entry", key] => Self::Entry(key.to_owned(), None),
            ["entry", key, "=", value] => Self::Entry(key.to_owned(), Some(value.to_owned())),
            ["index", index] => Self::Index(index.parse().ok()?),
            ["call"] => Self::Call,
            ["structure", "wal"] => Self::Structure(Structure::Wal),
            ["structure", "index"] => Self::Structure(Structure::TreeIndex),
            ["structure", "database"] => Self::Structure(Structure::Database),
            ["line", code] if !code.is_empty() => Self::Line(code.to_owned()),
            ["row", key] => Self::Row(key.to_owned()),
            ["output", text] if !text.is_empty() => Self::Output(text.to_owned()),
            _ => return None,
        })
    }

    /// Returns the diagram that draws this target. The heap diagram also draws everything that the
    /// store diagram does.
    pub const fn picture(&self) -> Picture {
        match self {
            Self::Key(_)
            | Self::Value(_)
            | Self::OldValue(_)
            | Self::Deletion(_)
            | Self::Handle
            | Self::Read(_)
            | Self::Lease(_)
            | Self::Watch => Picture::Store,
            Self::Cluster | Self::Leader | Self::Member(_) | Self::Link(..) => Picture::Cluster,
            Self::Entry(..) | Self::Index(_) => Picture::Log,
            Self::Call => Picture::Request,
            Self::Structure(_) => Picture::Storage,
            Self::Line(_) => Picture::Program,
            Self::Row(_) => Picture::Redis,
            Self::Output(_) => Picture::Terminal,
        }
    }

    pub fn is_drawn_in(&self, picture: Picture) -> bool {
        picture == self.picture() || (picture, self.picture()) == (Picture::Heap, Picture::Store)
    }
}
