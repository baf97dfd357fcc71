//! The moves of a puzzle, and their text in level files, saved boards and replay links.

use std::fmt;

/// A word on a `moves` line. Each fault includes its repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    Commands,
    Step,
    Pause,
    Cut,
    Isolate,
    Crash,
    Freeze,
    Write,
    Elect,
    Wait,
}

impl MoveKind {
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "commands" => Self::Commands,
            "step" => Self::Step,
            "pause" => Self::Pause,
            "cut" => Self::Cut,
            "isolate" => Self::Isolate,
            "crash" => Self::Crash,
            "freeze" => Self::Freeze,
            "write" => Self::Write,
            "elect" => Self::Elect,
            "wait" => Self::Wait,
            _ => return None,
        })
    }
}

/// Members and clients are indexes here. In text, members count from 1 and clients from A.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// A shell command, in which `$A` stands for the lease with that label.
    Command(String),
    /// A client sends its next request, and runs up to the one after it.
    Step(usize),
    Pause(usize),
    Resume(usize),
    Cut(usize, usize),
    Heal(usize, usize),
    Isolate(usize),
    Rejoin(usize),
    /// A member loses power, and with it whatever it has not synced.
    Crash(usize),
    Restart(usize),
    Freeze(usize),
    Thaw(usize),
    /// A client puts a new key through this member.
    Write(usize),
    /// A member starts an election.
    Elect(usize),
    /// Enough time passes for every timeout.
    Wait,
}

const CLIENT_NAMES: [&str; 4] = ["A", "B", "C", "D"];

/// Returns an empty string if a puzzle cannot have that many clients.
pub fn client_name(index: usize) -> &'static str {
    CLIENT_NAMES.get(index).copied().unwrap_or_default()
}

impl Move {
    /// Parses `2` or `infra2` into an index.
    pub(crate) fn parse_member(word: &str) -> Option<usize> {
        word.trim_start_matches("infra")
            .parse::<usize>()
            .ok()?
            .checked_sub(1)
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let member = Self::parse_member;
        let client = |word| CLIENT_NAMES.iter().position(|name| *name == word);
        Some(match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["wait"] => Self::Wait,
            ["step", name] => Self::Step(client(name)?),
            ["pause", name] => Self::Pause(client(name)?),
            ["resume", name] => Self::Resume(client(name)?),
            ["isolate", name] => Self::Isolate(member(name)?),
            ["rejoin", name] => Self::Rejoin(member(name)?),
            ["crash", name] => Self::Crash(member(name)?),
            ["restart", name] => Self::Restart(member(name)?),
            ["freeze", name] => Self::Freeze(member(name)?),
            ["thaw", name] => Self::Thaw(member(name)?),
            ["write", name] => Self::Write(member(name)?),
            ["elect", name] => Self::Elect(member(name)?),

            [verb @ ("cut" | "heal"), one, other] => {
                let (one, other) = (member(one)?, member(other)?);
                let make = if verb == "cut" { Self::Cut } else { Self::Heal };
                make(one.min(other), one.max(other))
            }
            _ => return None,
        })
    }

    pub const fn kind(&self) -> MoveKind {
        match self {
            Self::Command(_) => MoveKind::Commands,
            Self::Step(_) => MoveKind::Step,
            Self::Pause(_) | Self::Resume(_) => MoveKind::Pause,
            Self::Cut(..) | Self::Heal(..) => MoveKind::Cut,
            Self::Isolate(_) | Self::Rejoin(_) => MoveKind::Isolate,
            Self::Crash(_) | Self::Restart(_) => MoveKind::Crash,
            Self::Freeze(_) | Self::Thaw(_) => MoveKind::Freeze,
            Self::Write(_) => MoveKind::Write,
            Self::Elect(_) => MoveKind::Elect,
            Self::Wait => MoveKind::Wait,
        }
    }

    /// Returns the member that the move acts on, or the two ends of its link.
    pub fn members(&self) -> Vec<usize> {
        match *self {
            Self::Cut(one, other) | Self::Heal(one, other) => vec![one, other],
            Self::Isolate(member)
            | Self::Rejoin(member)
            | Self::Crash(member)
            | Self::Restart(member)
            | Self::Freeze(member)
            | Self::Thaw(member)
            | Self::Write(member)
            | Self::Elect(member) => vec![member],
            Self::Command(_) | Self::Step(_) | Self::Pause(_) | Self::Resume(_) | Self::Wait => {
                Vec::new()
            }
        }
    }

    pub const fn client(&self) -> Option<usize> {
        match *self {
            Self::Step(client) | Self::Pause(client) | Self::Resume(client) => Some(client),
            _ => None,
        }
    }

    pub const fn is_repair(&self) -> bool {
        matches!(
            self,
            Self::Resume(_) | Self::Heal(..) | Self::Rejoin(_) | Self::Restart(_) | Self::Thaw(_)
        )
    }
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Command(text) => text,
            Self::Step(..) => "step",
            Self::Pause(..) => "pause",
            Self::Resume(..) => "resume",
            Self::Cut(..) => "cut",
            Self::Heal(..) => "heal",
            Self::Isolate(..) => "isolate",
            Self::Rejoin(..) => "rejoin",
            Self::Crash(..) => "crash",
            Self::Restart(..) => "restart",
            Self::Freeze(..) => "freeze",
            Self::Thaw(..) => "thaw",
            Self::Write(..) => "write",
            Self::Elect(..) => "elect",
            Self::Wait => "wait",
        })?;
        if let Some(client) = self.client() {
            write!(f, " {}", client_name(client))?;
        }
        self.members()
            .iter()
            .try_for_each(|member| write!(f, " {}", member + 1))
    }
}
