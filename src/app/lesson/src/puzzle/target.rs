//! The `target` lines of a history puzzle. They say what the goal's picture shows, but not which commands
//! created it, so homework needs no solution. `src/app/session/README.md` describes them.

use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyChange {
    pub key: Vec<u8>,
    /// `None` for a deletion.
    pub value: Option<Vec<u8>>,
    /// The label of the value's lease, such as `A`.
    pub lease: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TargetEvent {
    Revision(Vec<KeyChange>),
    /// A lease is granted for this many seconds.
    Lease(u64),
    /// Time passes until the lease with this label has expired.
    Expiry(String),
    Revocation(String),
    Compaction(u64),
    Watch {
        key: Vec<u8>,
        range_end: Vec<u8>,
        start: u64,
    },
}

/// Formats bytes with `%XX` for all that could mean something to the lesson parser.
struct Escaped<'a>(&'a [u8]);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| match byte {
            b'/' | b'-' | b'_' | b'.' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' => {
                write!(f, "{}", char::from(*byte))
            }
            _ => write!(f, "%{byte:02X}"),
        })
    }
}

fn unescape(text: &str) -> Option<Vec<u8>> {
    let mut parts = text.split('%');
    let mut bytes = parts.next()?.as_bytes().to_vec();
    for part in parts {
        let (hex, rest) = part.split_at_checked(2)?;
        bytes.push(u8::from_str_radix(hex, 16).ok()?);
        bytes.extend(rest.as_bytes());
    }
    Some(bytes)
}

impl KeyChange {
    /// Parses `KEY`, `KEY=VALUE` or `KEY=VALUE@LEASE`.
    fn parse(word: &str) -> Option<Self> {
        let (word, lease) = word
            .split_once('@')
            .map_or((word, None), |(word, lease)| (word, Some(lease.to_owned())));
        let (key, value) = match word.split_once('=') {
            Some((key, value)) => (key, Some(unescape(value)?)),
            None => (word, None),
        };
        Some(Self {
            key: unescape(key)?,
            value,
            lease,
        })
    }
}

impl TargetEvent {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        Some(match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["revision", ref changes @ ..] if !changes.is_empty() => Self::Revision(
                changes
                    .iter()
                    .map(|word| KeyChange::parse(word))
                    .collect::<Option<_>>()?,
            ),
            ["lease", seconds] => Self::Lease(seconds.parse().ok()?),
            ["expiry", label] => Self::Expiry(label.to_owned()),
            ["revocation", label] => Self::Revocation(label.to_owned()),
            ["compacted", revision] => Self::Compaction(revision.parse().ok()?),
            ["watch", range, start] => {
                let (key, range_end) = range.split_once(',')?;
                Self::Watch {
                    key: unescape(key)?,
                    range_end: unescape(range_end)?,
                    start: start.parse().ok()?,
                }
            }
            _ => return None,
        })
    }
}

impl fmt::Display for TargetEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Revision(changes) => {
                f.write_str("revision")?;
                changes
                    .iter()
                    .try_for_each(|KeyChange { key, value, lease }| {
                        write!(f, " {}", Escaped(key))?;
                        value
                            .iter()
                            .try_for_each(|value| write!(f, "={}", Escaped(value)))?;
                        lease.iter().try_for_each(|label| write!(f, "@{label}"))
                    })
            }
            Self::Lease(seconds) => write!(f, "lease {seconds}"),
            Self::Expiry(label) => write!(f, "expiry {label}"),
            Self::Revocation(label) => write!(f, "revocation {label}"),
            Self::Compaction(revision) => write!(f, "compacted {revision}"),
            Self::Watch {
                key,
                range_end,
                start,
            } => write!(f, "watch {},{} {start}", Escaped(key), Escaped(range_end)),
        }
    }
}
