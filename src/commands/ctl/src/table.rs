//! Definitions of the etcdctl and etcdutl commands, stored as text tables with one file per group.
//! Parsing, help and completion all read these tables, so they cannot disagree. This module must
//! not depend on how a command runs.
//!
//! Each block of a table defines one command. Its first line holds the command's path and usage,
//! and its second line a summary. The remaining lines are:
//!
//! * A flag, whose default gives its type: `--name="x"` is a string, `=0` an integer, `=5s` a
//!   duration, `=[x]` a list, `=+0` an unsigned integer, and `[=false]` a boolean. `{…}` lists the
//!   accepted values or holds a placeholder such as `<filename>`, and a leading `!` makes the flag
//!   required.
//! * `|` and a line of the description.
//! * `~` and cobra's deprecation message. A deprecated command is hidden.
//! * `@` and the title of the command's help group.
//! * `%` and a line of an example. `%^` reuses the parent command's examples.
//!
//! A line that starts with a release name applies only to that release. If it is the first line of
//! a block, the whole command does.

#![expect(
    clippy::disallowed_types,
    reason = "the cached tables are immutable and identical for every session"
)]

use std::sync::OnceLock;

use super::flags::{CompletionKind, Flag, FlagKind, Flags};
use super::quirks::Quirks;
use units::{Arrange, Release};

/// One release of etcdctl or etcdutl, with its command tables in registration order.
#[derive(Debug)]
pub struct Program {
    pub name: &'static str,
    pub release: Release,
    tables: &'static [&'static str],
    /// The parsed tables. They are cached because a busy shell looks up commands a thousand times
    /// per second.
    parsed_entries: OnceLock<Vec<Entry>>,
}

#[derive(Debug)]
struct Entry {
    command: Command,
    /// The command's own flags, without inherited ones.
    flags: Vec<Flag>,
    parse_info: OnceLock<ParseInfo>,
}

/// The precomputed data needed to parse a command's arguments.
#[derive(Debug)]
pub(crate) struct ParseInfo {
    /// The flags that cobra knows while it looks up the subcommand. In etcdctl 3.7, the root
    /// command already has `--help` at that point.
    pub(crate) lookup_flags: Vec<Flag>,
    /// All flags that the command accepts: its own, inherited ones and `--help`.
    pub(crate) all_flags: Vec<Flag>,
    pub(crate) inherited: Vec<Flag>,
    pub(crate) children: Vec<Command>,
    /// Cobra's deprecation message, if the command is deprecated.
    pub(crate) deprecated: Option<&'static str>,
    /// The default values of all flags.
    pub(crate) default_flags: Flags,
}

impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        (self.name, self.release) == (other.name, other.release)
    }
}

impl Eq for Program {}

static CTL_TABLES: [&str; 12] = [
    include_str!("table/root.txt"),
    include_str!("table/kv.txt"),
    include_str!("table/upkeep.txt"),
    include_str!("table/watch.txt"),
    include_str!("table/lease.txt"),
    include_str!("table/member.txt"),
    include_str!("table/snapshot.txt"),
    include_str!("table/recipes.txt"),
    include_str!("table/auth.txt"),
    include_str!("table/user.txt"),
    include_str!("table/role.txt"),
    include_str!("table/check.txt"),
];

/// The etcdctl program of each release, in release order.
static CTL: [Program; 2] = [
    Program::new("etcdctl", Release::V3_5, &CTL_TABLES),
    Program::new("etcdctl", Release::V3_7, &CTL_TABLES),
];

static UTL: [Program; 2] = [
    Program::new("etcdutl", Release::V3_5, &[include_str!("table/utl.txt")]),
    Program::new("etcdutl", Release::V3_7, &[include_str!("table/utl.txt")]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Command {
    pub program: &'static Program,
    /// The subcommand names after the program name, such as `lease grant`. Empty for the root
    /// command.
    pub path: &'static str,
    /// The part of the usage line after the command's path, such as `<key> [range_end]`.
    pub(crate) usage: &'static str,
    /// The command's one-line summary.
    pub about: &'static str,
    block: &'static str,
    /// The command's index in its program's list of commands.
    index: usize,
}

/// The `--help` flag, which cobra adds to every command.
pub const HELP: Flag = Flag {
    long: "help",
    short: Some(b'h'),
    kind: FlagKind::Bool,
    default: "false",
    help_label: "help[=false]",
    takes: "",
    about: "",
    required: false,
};

impl Program {
    const fn new(name: &'static str, release: Release, tables: &'static [&'static str]) -> Self {
        Self {
            name,
            release,
            tables,
            parsed_entries: OnceLock::new(),
        }
    }

    pub const fn ctl(release: Release) -> &'static Self {
        &CTL[release.index()]
    }

    pub const fn utl(release: Release) -> &'static Self {
        &UTL[release.index()]
    }

    pub fn is_ctl(&self) -> bool {
        self.name == "etcdctl"
    }

    /// Returns all commands in registration order, starting with the root command.
    pub fn commands(&'static self) -> impl Iterator<Item = Command> {
        self.entries().iter().map(|entry| entry.command)
    }

    fn entries(&'static self) -> &'static [Entry] {
        self.parsed_entries.get_or_init(|| {
            let blocks = self.tables.iter().flat_map(|table| table.split("\n\n"));
            let commands = blocks.filter_map(|block| self.parse_command(block));
            let entry = |(index, command)| {
                let command = Command { index, ..command };
                Entry {
                    command,
                    flags: command.body_lines().filter_map(parse_flag).collect(),
                    parse_info: OnceLock::new(),
                }
            };
            commands.enumerate().map(entry).collect()
        })
    }

    /// Parses one block of a table. Returns `None` if this release doesn't have the command.
    fn parse_command(&'static self, block: &'static str) -> Option<Command> {
        line_for_release(block.lines().next()?, self.release)?;
        let mut lines = lines_for_release(block, self.release);
        let (head, about) = (lines.next()?, lines.next().unwrap_or_default());
        let (path, usage) = head.split_at(head.find(['<', '[']).unwrap_or(head.len()));
        let path = path.trim_end();
        Some(Command {
            program: self,
            path: if path == self.name { "" } else { path },
            usage,
            about,
            block,
            index: 0,
        })
    }

    /// Returns the root command, which represents the program itself.
    pub fn root(&'static self) -> Command {
        self.find_by_path("").unwrap_or(Command {
            program: self,
            path: "",
            usage: "",
            about: "",
            block: "",
            index: 0,
        })
    }

    /// Returns the command with the given path, such as `lease grant`.
    pub(crate) fn find_by_path(&'static self, path: &str) -> Option<Command> {
        self.commands().find(|command| command.path == path)
    }

    /// Returns the flags defined by the command at `path`, without inherited ones.
    fn flags_of(&'static self, path: &str) -> &'static [Flag] {
        let found = self
            .entries()
            .iter()
            .find(|entry| entry.command.path == path);
        found.map_or(&[], |entry| &entry.flags)
    }
}

impl Command {
    /// Returns the last component of the command's path, or the program name for the root command.
    pub fn name(&self) -> &'static str {
        match self.path.rsplit(' ').next() {
            None | Some("") => self.program.name,
            Some(name) => name,
        }
    }

    /// Returns the path of the parent command.
    fn parent_path(&self) -> &'static str {
        self.path.rsplit_once(' ').map_or("", |(parent, _)| parent)
    }

    pub(crate) fn children(self) -> impl Iterator<Item = Self> {
        self.program
            .commands()
            .filter(move |command| !command.path.is_empty() && command.parent_path() == self.path)
    }

    /// Returns the lines of the command's block after the usage and summary lines.
    fn body_lines(self) -> impl Iterator<Item = &'static str> {
        lines_for_release(self.block, self.program.release).skip(2)
    }

    /// Returns cobra's deprecation message, if the command is deprecated.
    pub fn deprecation_message(self) -> Option<&'static str> {
        self.body_lines().find_map(|line| line.strip_prefix('~'))
    }

    /// Returns the title of the help group that lists this command. For the root command, returns
    /// all group titles in order.
    pub(crate) fn help_group_titles(self) -> Vec<&'static str> {
        self.body_lines()
            .filter_map(|line| line.strip_prefix('@'))
            .collect()
    }

    /// Returns the lines of the command's examples.
    pub(crate) fn examples(self) -> Vec<&'static str> {
        let own: Vec<&str> = self
            .body_lines()
            .filter_map(|line| line.strip_prefix('%'))
            .collect();
        match own.as_slice() {
            ["^"] => self
                .program
                .find_by_path(self.parent_path())
                .map(Self::examples)
                .unwrap_or_default(),
            _ => own,
        }
    }

    /// Returns the subcommands that are not deprecated.
    pub fn visible_children(self) -> impl Iterator<Item = Self> {
        self.children()
            .filter(|child| child.deprecation_message().is_none())
    }

    /// Returns whether the command only groups subcommands.
    pub fn is_group(self) -> bool {
        self.children().next().is_some()
    }

    /// Returns the command's own flags, without inherited flags or `--help`.
    pub fn flags(self) -> Vec<Flag> {
        self.program.flags_of(self.path).to_vec()
    }

    /// Returns the flags inherited from parent commands, sorted by name.
    pub(crate) fn inherited_flags(self) -> Vec<Flag> {
        let mut flags: Vec<Flag> = Vec::new();
        let mut path = self.path;
        while !path.is_empty() {
            path = path.rsplit_once(' ').map_or("", |(parent, _)| parent);
            flags.extend(self.program.flags_of(path));
        }
        flags.arrange_by_key(|flag| flag.long);
        flags
    }

    /// Returns the command's own and inherited flags, without `--help`.
    pub(crate) fn own_and_inherited_flags(self) -> Vec<Flag> {
        let mut flags = self.flags();
        flags.extend(self.inherited_flags());
        flags
    }

    /// Returns the data needed to parse the command's arguments, computing it on first use.
    pub(crate) fn parse_info(self) -> &'static ParseInfo {
        let entry = &self.program.entries()[self.index];
        entry.parse_info.get_or_init(|| {
            let mut lookup_flags = self.own_and_inherited_flags();
            let all = [&lookup_flags[..], &[HELP]].concat();
            let is_root = self.program.is_ctl() && self.path.is_empty();
            if is_root && Quirks::for_release(self.program.release).registers_help_early {
                lookup_flags.push(HELP);
            }
            ParseInfo {
                default_flags: Flags::with_defaults(&all).unwrap_or_default(),
                lookup_flags,
                all_flags: all,
                inherited: self.inherited_flags(),
                children: self.children().collect(),
                deprecated: self.deprecation_message(),
            }
        })
    }

    /// Returns all flags that the command accepts: its own, inherited ones and `--help`.
    pub fn all_flags(self) -> &'static [Flag] {
        &self.parse_info().all_flags
    }

    /// Returns the lines of the command's long description.
    pub(crate) fn description(self) -> impl Iterator<Item = &'static str> {
        self.body_lines().filter_map(|line| line.strip_prefix('|'))
    }

    /// Returns the placeholders for positional arguments in the usage line, such as `<key>`.
    pub fn arg_placeholders(self) -> impl Iterator<Item = &'static str> {
        let mut rest = self.usage;
        let placeholders = std::iter::from_fn(move || {
            let (from, close) = match rest.find(['<', '[']) {
                Some(at) if rest[at..].starts_with('<') => (at, '>'),
                at => (at?, ']'),
            };
            let to = from + rest[from..].find(close)? + 1;
            let placeholder = &rest[from..to];
            rest = &rest[to..];
            Some(placeholder)
        });
        placeholders.filter(|placeholder| *placeholder != "[options]")
    }
}

/// Returns the line without its release prefix, or `None` if it applies only to another release.
fn line_for_release(line: &'static str, release: Release) -> Option<&'static str> {
    match line.split_once(' ') {
        Some((name, rest)) if Release::from_name(name).is_some() => {
            (name == release.name()).then_some(rest)
        }
        _ => Some(line),
    }
}

fn lines_for_release(block: &'static str, release: Release) -> impl Iterator<Item = &'static str> {
    block
        .lines()
        .filter_map(move |line| line_for_release(line, release))
}

/// Parses a table line as a flag definition. Returns `None` for other kinds of line.
fn parse_flag(line: &'static str) -> Option<Flag> {
    let required = line.starts_with('!');
    let line = line.strip_prefix('!').unwrap_or(line);
    let (short, line) = match line.as_bytes() {
        [b'-', b'-', ..] => (None, line),
        [b'-', letter, ..] => (Some(*letter), line.get(4..)?),
        _ => return None,
    };
    let (help_label, about) = line.strip_prefix("--")?.split_once(' ')?;
    let (takes, about) = match about.strip_prefix('{') {
        Some(about) => about.split_once("} ")?,
        None => ("", about),
    };
    let (long, value) = help_label.split_at(help_label.find(['=', '['])?);
    let inside = |from| value.get(from..value.len() - 1).unwrap_or_default();
    let (kind, default) = match value.as_bytes() {
        [b'[', ..] => (FlagKind::Bool, inside(2)),
        [_, b'"', ..] => (FlagKind::Text, inside(2)),
        [_, b'[', ..] => (FlagKind::List, inside(2)),
        [.., b's'] => (FlagKind::Span, &value[1..]),
        [_, b'+', ..] => (FlagKind::Count, &value[2..]),
        _ => (FlagKind::Int, &value[1..]),
    };
    Some(Flag {
        long,
        short,
        kind,
        default,
        help_label,
        takes,
        about,
        required,
    })
}

/// Returns the kind of existing object (key, lease, member and so on) that a usage placeholder such
/// as `<key>` refers to, if any.
pub fn completion_kind(placeholder: &str) -> Option<CompletionKind> {
    Some(match placeholder {
        "<key>" | "[range_end]" | "[endkey]" | "[key or prefix]" => CompletionKind::Key,
        "<leaseID>" => CompletionKind::Lease,
        "<memberID>" | "<transferee-member-id>" => CompletionKind::Member,
        "<endpoint>" | "<destination>" => CompletionKind::Endpoint,
        "<user name>" => CompletionKind::User,
        "<role name>" => CompletionKind::Role,
        "<filename>" => CompletionKind::File,
        _ => return None,
    })
}

/// Returns the fixed set of values that an argument accepts, or nothing if there is no fixed set.
/// `placeholder` is either a usage placeholder, such as `<permission type>`, or the space-separated
/// choices in `Flag::takes`.
pub fn fixed_choices(placeholder: &'static str) -> impl Iterator<Item = &'static str> {
    let choices = match placeholder {
        "<permission type>" => "read readwrite write",
        _ if placeholder.starts_with(['<', '[']) => "",
        _ => placeholder,
    };
    choices.split_whitespace()
}
