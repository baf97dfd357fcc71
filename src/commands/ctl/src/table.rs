//! The commands of etcdctl and etcdutl as text, one table for each group: parsing, help and
//! completion all read these, so that none of them can know what another does not.
//!
//! A block is a command: its words with the rest of its usage, a line about it, its description
//! (`|`) and its flags. `--name="x"` takes a text, `=0` a number, `=5s` a span of time, `=[x]` a
//! list, `=+0` a number without a sign, and `[=false]` is yes or no; `{…}` tells what the value
//! may be, `!` that the flag must be given, and `~` that the command is hidden and deprecated, with
//! what cobra says of it. `@` is the group it stands in, `%` an example, `%^` those of the command
//! above. A line that begins with the name of a release is of that release alone, and so is a
//! command whose first line does. It must not know how a command runs.

#![expect(
    clippy::disallowed_types,
    reason = "what the tables say is the same for all"
)]

use std::sync::OnceLock;

use super::flags::{Flag, FlagKind, Flags, Live};
use super::manner::Manner;
use units::{Arrange, Release};

/// A program and the tables of its commands, in the order in which it registers them.
#[derive(Debug)]
pub struct Program {
    pub name: &'static str,
    pub release: Release,
    tables: &'static [&'static str],
    /// What stands in the tables, read once: a busy shell asks a thousand times a second.
    read: OnceLock<Vec<Entry>>,
}

#[derive(Debug)]
struct Entry {
    command: Command,
    /// Its own flags.
    flags: Vec<Flag>,
    reading: OnceLock<Reading>,
}

/// What a command's lines are read by.
#[derive(Debug)]
pub(crate) struct Reading {
    /// The flags that cobra knows while it looks for the command: etcdctl 3.7 gives the root its
    /// `--help` before that.
    pub(crate) at_search: Vec<Flag>,
    /// Everything that it parses: the known flags and `--help`.
    pub(crate) all: Vec<Flag>,
    pub(crate) inherited: Vec<Flag>,
    pub(crate) children: Vec<Command>,
    /// What cobra says of a command that it hides.
    pub(crate) deprecated: Option<&'static str>,
    /// All flags, and none of them given.
    pub(crate) unset: Flags,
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

/// etcdctl of each release, in their order.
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
    /// Its words after the program's name, e.g. `lease grant`; empty for the program itself.
    pub path: &'static str,
    /// What follows its words in its usage.
    pub(crate) usage: &'static str,
    /// What it does, in one line.
    pub about: &'static str,
    block: &'static str,
    /// Where it stands among the program's.
    place: usize,
}

/// Cobra adds this one to every command.
pub const HELP: Flag = Flag {
    long: "help",
    short: Some(b'h'),
    kind: FlagKind::Bool,
    default: "false",
    shown: "help[=false]",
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
            read: OnceLock::new(),
        }
    }

    pub const fn ctl(release: Release) -> &'static Self {
        &CTL[release.place()]
    }

    pub const fn utl(release: Release) -> &'static Self {
        &UTL[release.place()]
    }

    pub fn is_ctl(&self) -> bool {
        self.name == "etcdctl"
    }

    /// All commands in their order, the program itself first.
    pub fn commands(&'static self) -> impl Iterator<Item = Command> {
        self.entries().iter().map(|entry| entry.command)
    }

    fn entries(&'static self) -> &'static [Entry] {
        self.read.get_or_init(|| {
            let blocks = self.tables.iter().flat_map(|table| table.split("\n\n"));
            let commands = blocks.filter_map(|block| self.command(block));
            let entry = |(place, command)| {
                let command = Command { place, ..command };
                Entry {
                    command,
                    flags: command.body().filter_map(flag).collect(),
                    reading: OnceLock::new(),
                }
            };
            commands.enumerate().map(entry).collect()
        })
    }

    /// The command of a block, if this release has it.
    fn command(&'static self, block: &'static str) -> Option<Command> {
        of_release(block.lines().next()?, self.release)?;
        let mut lines = lines(block, self.release);
        let (head, about) = (lines.next()?, lines.next().unwrap_or_default());
        let (path, usage) = head.split_at(head.find(['<', '[']).unwrap_or(head.len()));
        let path = path.trim_end();
        Some(Command {
            program: self,
            path: if path == self.name { "" } else { path },
            usage,
            about,
            block,
            place: 0,
        })
    }

    /// The program itself.
    pub fn root(&'static self) -> Command {
        self.at("").unwrap_or(Command {
            program: self,
            path: "",
            usage: "",
            about: "",
            block: "",
            place: 0,
        })
    }

    /// The command of these words.
    pub(crate) fn at(&'static self, path: &str) -> Option<Command> {
        self.commands().find(|command| command.path == path)
    }

    /// The own flags of the command of these words.
    fn flags_of(&'static self, path: &str) -> &'static [Flag] {
        let found = self
            .entries()
            .iter()
            .find(|entry| entry.command.path == path);
        found.map_or(&[], |entry| &entry.flags)
    }
}

impl Command {
    /// Its last word; the program's name for the program itself.
    pub fn name(&self) -> &'static str {
        match self.path.rsplit(' ').next() {
            None | Some("") => self.program.name,
            Some(name) => name,
        }
    }

    /// The words of the command above.
    fn above(&self) -> &'static str {
        self.path.rsplit_once(' ').map_or("", |(above, _)| above)
    }

    pub(crate) fn children(self) -> impl Iterator<Item = Self> {
        self.program
            .commands()
            .filter(move |command| !command.path.is_empty() && command.above() == self.path)
    }

    /// What stands below its first two lines.
    fn body(self) -> impl Iterator<Item = &'static str> {
        lines(self.block, self.program.release).skip(2)
    }

    /// What cobra says of a command that it hides.
    pub fn deprecated(self) -> Option<&'static str> {
        self.body().find_map(|line| line.strip_prefix('~'))
    }

    /// The title under which the program lists it; of the program itself all, in their order.
    pub(crate) fn groups(self) -> Vec<&'static str> {
        self.body()
            .filter_map(|line| line.strip_prefix('@'))
            .collect()
    }

    /// The lines of its examples.
    pub(crate) fn examples(self) -> Vec<&'static str> {
        let own: Vec<&str> = self
            .body()
            .filter_map(|line| line.strip_prefix('%'))
            .collect();
        match own.as_slice() {
            ["^"] => self
                .program
                .at(self.above())
                .map(Self::examples)
                .unwrap_or_default(),
            _ => own,
        }
    }

    /// The commands below it that are shown.
    pub fn shown(self) -> impl Iterator<Item = Self> {
        self.children().filter(|child| child.deprecated().is_none())
    }

    /// Whether it only holds other commands.
    pub fn is_group(self) -> bool {
        self.children().next().is_some()
    }

    /// Its own flags by name, without `--help`.
    pub fn flags(self) -> Vec<Flag> {
        self.program.flags_of(self.path).to_vec()
    }

    /// The flags that it takes from the commands above it, by name.
    pub(crate) fn inherited(self) -> Vec<Flag> {
        let mut flags: Vec<Flag> = Vec::new();
        let mut path = self.path;
        while !path.is_empty() {
            path = path.rsplit_once(' ').map_or("", |(above, _)| above);
            flags.extend(self.program.flags_of(path));
        }
        flags.arrange_by_key(|flag| flag.long);
        flags
    }

    /// Everything that may stand on its line, `--help` excepted.
    pub(crate) fn known_flags(self) -> Vec<Flag> {
        let mut flags = self.flags();
        flags.extend(self.inherited());
        flags
    }

    /// What its lines are read by, made when the first one comes.
    pub(crate) fn reading(self) -> &'static Reading {
        let entry = &self.program.entries()[self.place];
        entry.reading.get_or_init(|| {
            let (all, mut at_search) = (self.all_flags(), self.known_flags());
            let is_root = self.program.is_ctl() && self.path.is_empty();
            if is_root && Manner::of(self.program.release).helps_early {
                at_search.push(HELP);
            }
            Reading {
                unset: Flags::unset(&all).unwrap_or_default(),
                at_search,
                all,
                inherited: self.inherited(),
                children: self.children().collect(),
                deprecated: self.deprecated(),
            }
        })
    }

    /// Everything that it parses: the known flags and `--help`.
    pub fn all_flags(self) -> Vec<Flag> {
        let mut flags = self.known_flags();
        flags.push(HELP);
        flags
    }

    /// The lines of its description.
    pub(crate) fn description(self) -> impl Iterator<Item = &'static str> {
        self.body().filter_map(|line| line.strip_prefix('|'))
    }

    /// What its words may be that are no flags, as its usage names them.
    pub fn takes(self) -> impl Iterator<Item = &'static str> {
        let mut rest = self.usage;
        let places = std::iter::from_fn(move || {
            let (from, close) = match rest.find(['<', '[']) {
                Some(at) if rest[at..].starts_with('<') => (at, '>'),
                at => (at?, ']'),
            };
            let to = from + rest[from..].find(close)? + 1;
            let place = &rest[from..to];
            rest = &rest[to..];
            Some(place)
        });
        places.filter(|place| *place != "[options]")
    }
}

/// The line if it is of this release, without the release's name.
fn of_release(line: &'static str, release: Release) -> Option<&'static str> {
    match line.split_once(' ') {
        Some((name, rest)) if Release::named(name).is_some() => {
            (name == release.name()).then_some(rest)
        }
        _ => Some(line),
    }
}

fn lines(block: &'static str, release: Release) -> impl Iterator<Item = &'static str> {
    block
        .lines()
        .filter_map(move |line| of_release(line, release))
}

/// A line of a table as a flag, if it is one.
fn flag(line: &'static str) -> Option<Flag> {
    let required = line.starts_with('!');
    let line = line.strip_prefix('!').unwrap_or(line);
    let (short, line) = match line.as_bytes() {
        [b'-', b'-', ..] => (None, line),
        [b'-', letter, ..] => (Some(*letter), line.get(4..)?),
        _ => return None,
    };
    let (shown, about) = line.strip_prefix("--")?.split_once(' ')?;
    let (takes, about) = match about.strip_prefix('{') {
        Some(about) => about.split_once("} ")?,
        None => ("", about),
    };
    let (long, value) = shown.split_at(shown.find(['=', '['])?);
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
        shown,
        takes,
        about,
        required,
    })
}

/// What a place of a usage, or the value of a flag, stands for: a thing that is there.
pub fn live(place: &str) -> Option<Live> {
    Some(match place {
        "<key>" | "[range_end]" | "[endkey]" | "[key or prefix]" => Live::Key,
        "<leaseID>" => Live::Lease,
        "<memberID>" | "<transferee-member-id>" => Live::Member,
        "<endpoint>" | "<destination>" => Live::Endpoint,
        "<user name>" => Live::User,
        "<role name>" => Live::Role,
        "<filename>" => Live::File,
        _ => return None,
    })
}

/// The words that may stand at a place, where they are always the same.
pub fn choices(place: &'static str) -> impl Iterator<Item = &'static str> {
    let choices = match place {
        "<permission type>" => "read readwrite write",
        _ if place.starts_with(['<', '[']) => "",
        _ => place,
    };
    choices.split_whitespace()
}
