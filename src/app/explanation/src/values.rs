//! The values that sentences contain, and how each is drawn.

use bytes::Bytes;
use etcd::api::{Error, StreamResponse};
use session::model::Comparison;
use sim::facts::Reply;
use units::{Micros, Say, Speech, sentences};

const QUOTED_CHARS_MAX: usize = 120;

/// A duration, in milliseconds below one second, and otherwise in tenths of a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub Micros);

/// Returns text from a user or from etcd in a form that fits between backticks, on one line.
pub fn quote(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    let mut quoted = String::new();
    for character in text.chars().take(QUOTED_CHARS_MAX) {
        match character {
            '`' => quoted.push_str("\\x60"),
            _ if character.is_control() => quoted.extend(character.escape_default()),
            _ => quoted.push(character),
        }
    }
    quoted.extend(text.chars().nth(QUOTED_CHARS_MAX).map(|_| '…'));
    quoted
}

impl Span {
    /// Returns the duration as precisely as it is drawn.
    pub const fn rounded(self) -> Micros {
        match self.0.0 {
            micros @ ..1_000_000 => Micros(micros / 1_000 * 1_000),
            micros => Micros((micros + 50_000) / 100_000 * 100_000),
        }
    }

    fn seconds(self) -> String {
        match self.rounded().0 / 100_000 {
            tenths if tenths.is_multiple_of(10) => (tenths / 10).to_string(),
            tenths => format!("{}.{}", tenths / 10, tenths % 10),
        }
    }
}

sentences! { Span:
    Self(span @ Micros(..1_000_000)) => [count = span.as_ms()] "{count} ms", "{count} 毫秒";
    span => [count = span.seconds()] "{count} s", "{count} 秒";
}

/// A key or a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quoted(pub Bytes);

impl Quoted {
    pub fn new(bytes: &[u8]) -> Self {
        Self(Bytes::copy_from_slice(bytes))
    }
}

impl Say for Quoted {
    fn say(&self, _: Speech<'_>) -> String {
        quote(&self.0)
    }
}

/// Why a call failed, or a watch was canceled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    Error(Error),
    /// The server's own words.
    Canceled(String),
}

impl Failure {
    pub(crate) fn of(reply: &Reply) -> Option<Self> {
        match reply {
            Reply::Error(error) => Some(Self::Error(error.clone())),
            Reply::Stream(StreamResponse::Watch(watch)) if watch.compact_revision > 0 => {
                Some(Self::Error(Error::Compacted))
            }
            Reply::Stream(StreamResponse::Watch(watch))
                if watch.canceled && !watch.cancel_reason.is_empty() =>
            {
                Some(Self::Canceled(watch.cancel_reason.clone()))
            }
            _ => None,
        }
    }
}

impl Say for Failure {
    fn say(&self, _: Speech<'_>) -> String {
        match self {
            Self::Error(error) => quote(error.to_string().as_bytes()),
            Self::Canceled(reason) => quote(reason.as_bytes()),
        }
    }
}

/// A comparison of a transaction, which is drawn as etcdctl takes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition(pub Comparison);

impl Say for Condition {
    fn say(&self, _: Speech<'_>) -> String {
        let Comparison {
            target,
            key,
            operator,
            expected,
            ..
        } = &self.0;
        format!(
            "{target}(\"{}\") {operator} \"{}\"",
            quote(key),
            quote(expected)
        )
    }
}
