//! The settings of a server that matter here, with `CONFIG GET` and `CONFIG SET`. They must not
//! know what follows from a change.

use bytes::Bytes;

use super::{
    Address,
    data::matches,
    reply::{Outcome, Refusal, Reply},
};

/// When the append-only file is synced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fsync {
    /// Before a write is answered.
    Always,
    #[default]
    EverySecond,
    /// When the system likes.
    No,
}

/// A server's configuration file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub append_only: bool,
    pub fsync: Fsync,
    pub min_replicas: u32,
    /// Seconds after which a silent replica no longer counts.
    pub max_lag: u32,
    /// Bytes of the stream that are kept for replicas that come back.
    pub backlog_size: u64,
    /// Which replica sentinels prefer: the least, but never zero.
    pub priority: u32,
    /// Whom it follows.
    pub replica_of: Option<Address>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            append_only: false,
            fsync: Fsync::default(),
            min_replicas: 0,
            max_lag: 10,
            backlog_size: 1 << 20,
            priority: 100,
            replica_of: None,
        }
    }
}

/// What `CONFIG` knows, in the order of the alphabet.
const NAMES: [&str; 6] = [
    "appendfsync",
    "appendonly",
    "min-replicas-max-lag",
    "min-replicas-to-write",
    "repl-backlog-size",
    "replica-priority",
];

const LEAST_BACKLOG: u64 = 16 << 10;

impl Settings {
    fn get(&self, name: &str) -> String {
        match name {
            "appendfsync" => match self.fsync {
                Fsync::Always => "always",
                Fsync::EverySecond => "everysec",
                Fsync::No => "no",
            }
            .to_owned(),
            "appendonly" => if self.append_only { "yes" } else { "no" }.to_owned(),
            "min-replicas-max-lag" => self.max_lag.to_string(),
            "min-replicas-to-write" => self.min_replicas.to_string(),
            "repl-backlog-size" => self.backlog_size.to_string(),
            _ => self.priority.to_string(),
        }
    }

    /// `CONFIG GET`, for some patterns.
    pub(super) fn find(&self, patterns: &[Bytes]) -> Reply {
        let names = NAMES.into_iter().filter(|name| {
            let wanted = |bytes: &Bytes| matches(&bytes.to_ascii_lowercase(), name.as_bytes());
            patterns.iter().any(wanted)
        });
        let pairs = names.flat_map(|name| [name.to_owned(), self.get(name)]);
        Reply::list(pairs.map(Bytes::from))
    }

    /// `CONFIG SET`, for pairs of name and value: all of them, or none.
    pub(super) fn change(&mut self, pairs: &[Bytes]) -> Outcome {
        let mut new = self.clone();
        let mut seen = Vec::new();
        for pair in pairs.chunks(2) {
            let word = String::from_utf8_lossy(&pair[0]).into_owned();
            let name = word.to_ascii_lowercase();
            let Some(known) = NAMES.into_iter().find(|known| *known == name) else {
                let text = "ERR Unknown option or number of arguments for CONFIG SET - ";
                return Err(Refusal(format!("{text}'{word}'")));
            };
            let result = if seen.contains(&known) {
                Err("duplicate parameter")
            } else {
                new.set(known, &String::from_utf8_lossy(&pair[1]))
            };
            result.map_err(|why| {
                let text = "ERR CONFIG SET failed (possibly related to argument";
                Refusal(format!("{text} '{word}') - {why}"))
            })?;
            seen.push(known);
        }
        *self = new;
        Ok(Reply::ok())
    }

    fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        match name {
            "appendfsync" => {
                self.fsync = match value.to_ascii_lowercase().as_str() {
                    "always" => Fsync::Always,
                    "everysec" => Fsync::EverySecond,
                    "no" => Fsync::No,
                    _ => {
                        return Err("argument(s) must be one of the following: \
                             everysec, always, no");
                    }
                }
            }
            "appendonly" => {
                self.append_only = match value.to_ascii_lowercase().as_str() {
                    "yes" => true,
                    "no" => false,
                    _ => return Err("argument must be 'yes' or 'no'"),
                }
            }
            "repl-backlog-size" => {
                let size = memory(value).ok_or("argument must be a memory value")?;
                self.backlog_size = size.max(LEAST_BACKLOG);
            }
            "min-replicas-max-lag" => self.max_lag = number(value)?,
            "min-replicas-to-write" => self.min_replicas = number(value)?,
            _ => self.priority = number(value)?,
        }
        Ok(())
    }
}

fn number(text: &str) -> Result<u32, &'static str> {
    let number: i64 = text
        .parse()
        .map_err(|_| "argument couldn't be parsed into an integer")?;
    let most = i64::from(i32::MAX);
    let fits = (0..=most).contains(&number).then_some(number as u32);
    fits.ok_or("argument must be between 0 and 2147483647 inclusive")
}

/// Bytes, with a unit: `k` is a thousand, `kb` 1024.
fn memory(text: &str) -> Option<u64> {
    let text = text.to_ascii_lowercase();
    let end = text
        .find(|letter: char| !letter.is_ascii_digit())
        .unwrap_or(text.len());
    let (digits, unit) = text.split_at(end);
    let unit: u64 = match unit {
        "" | "b" => 1,
        "k" => 1_000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_mul(unit)
}
