//! What a server answers, and the errors that Redis words. It must not know who asked.

use bytes::Bytes;

/// One answer of the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// A short text such as `OK`.
    Status(String),
    /// An error; its first word is its kind.
    Error(String),
    Integer(i64),
    Bulk(Bytes),
    /// No value, or no list.
    Nil,
    Array(Vec<Self>),
}

impl Reply {
    /// `OK`.
    pub fn ok() -> Self {
        Self::Status("OK".to_owned())
    }

    /// A text as a value.
    pub fn text(text: impl Into<String>) -> Self {
        Self::Bulk(Bytes::from(text.into()))
    }

    /// How many.
    pub fn count(count: usize) -> Self {
        Self::Integer(count.try_into().unwrap_or(i64::MAX))
    }

    /// The value, or none.
    pub fn maybe(value: Option<Bytes>) -> Self {
        value.map_or(Self::Nil, Self::Bulk)
    }

    /// A list of values.
    pub fn list(values: impl IntoIterator<Item = Bytes>) -> Self {
        Self::Array(values.into_iter().map(Self::Bulk).collect())
    }
}

/// Why a command did nothing: the text that the client reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal(pub String);

impl From<&str> for Refusal {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl From<Refusal> for Reply {
    fn from(refusal: Refusal) -> Self {
        Self::Error(refusal.0)
    }
}

/// What a command comes to.
pub(super) type Outcome = Result<Reply, Refusal>;

pub(super) const SYNTAX: &str = "ERR syntax error";
pub(super) const NOT_INTEGER: &str = "ERR value is not an integer or out of range";
pub(super) const NOT_FLOAT: &str = "ERR value is not a valid float";
pub(super) const OVERFLOW: &str = "ERR increment or decrement would overflow";
pub(super) const WRONG_TYPE: &str =
    "WRONGTYPE Operation against a key holding the wrong kind of value";
pub(super) const NOT_POSITIVE: &str = "ERR value is out of range, must be positive";
pub(super) const READ_ONLY: &str = "READONLY You can't write against a read only replica.";
pub(super) const NO_REPLICAS: &str = "NOREPLICAS Not enough good replicas to write.";
pub(super) const SAVING: &str = "ERR Background save already in progress";
pub(super) const WAIT_ON_REPLICA: &str = "ERR WAIT cannot be used with replica instances. \
     Please also note that since Redis 4.0 if a replica is configured to be writable \
     (which is not the default) writes to replicas are just local and are not propagated.";
pub(super) const UNBLOCKED: &str = "UNBLOCKED force unblock from blocking operation, \
     instance state changed (master -> replica?)";

/// The refusal of a command with too few or too many words.
pub(super) fn wrong_arity(command: &str) -> Refusal {
    Refusal(format!(
        "ERR wrong number of arguments for '{command}' command"
    ))
}

/// A whole number as Redis reads one: no blank, no plus, no zero in front.
pub(super) fn integer(word: &[u8]) -> Result<i64, Refusal> {
    let digits = word.strip_prefix(b"-").unwrap_or(word);
    let plain = digits.iter().all(u8::is_ascii_digit)
        && (word == b"0" || digits.first().is_some_and(|digit| *digit != b'0'));
    let text = std::str::from_utf8(word).ok().filter(|_| plain);
    let number = text.and_then(|text| text.parse().ok());
    number.ok_or_else(|| NOT_INTEGER.into())
}

/// Letters of an unknown command's words that its error repeats.
const REPEATED: usize = 128;

/// The refusal of a command that nobody knows, with the beginning of its words.
pub(super) fn unknown(words: &[Bytes]) -> Refusal {
    let text = |word: &Bytes, most: usize| {
        let word = &word[..word.len().min(most)];
        String::from_utf8_lossy(word).replace(['\r', '\n'], " ")
    };
    let mut rest = String::new();
    for word in &words[1..] {
        if rest.len() >= REPEATED {
            break;
        }
        let word = text(word, REPEATED - rest.len());
        rest.push_str(&format!("'{word}' "));
    }
    let name = text(&words[0], REPEATED);
    Refusal(format!(
        "ERR unknown command '{name}', with args beginning with: {rest}"
    ))
}
