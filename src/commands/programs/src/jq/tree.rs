//! What a filter of jq is read as.

use super::json::Json;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Filter {
    /// `.`
    #[default]
    Identity,
    Value(Json),
    /// `X.key`, `X[KEY]`; `X[1:2]` has an object for a key.
    Index(Box<[Self; 2]>),
    /// `X[]`
    Iterate(Box<Self>),
    Array(Option<Box<Self>>),
    /// Keys and values in turns.
    Object(Vec<Self>),
    Pipe(Box<[Self; 2]>),
    Comma(Box<[Self; 2]>),
    /// `and`; `or` if so.
    Logic(bool, Box<[Self; 2]>),
    /// `X // Y`
    Alternative(Box<[Self; 2]>),
    If(Box<[Self; 3]>),
    /// `X?`, `try X catch Y`
    Try(Box<Self>, Option<Box<Self>>),
    /// `X as $NAME | Y`
    As(Box<[Self; 2]>, String),
    /// `reduce X as $NAME (FIRST; NEXT)`
    Reduce(Box<[Self; 3]>, String),
    /// `foreach X as $NAME (FIRST; NEXT; GIVEN)`
    Foreach(Box<[Self; 4]>, String),
    Label(String, Box<Self>),
    Break(String),
    Name(String),
    /// `def`, and what follows it.
    Define(Box<Function>, Box<Self>),
    /// A function written in jq, or one of its values.
    Call(String, Vec<Self>),
    /// A function or sign of its own, each value with each.
    Builtin(&'static str, Vec<Self>),
    /// `"…\(X)…"` and the way its values are written.
    Text(&'static str, Vec<Self>),
    /// `path(X)`
    Path(Box<Self>),
    /// `limit(N; X)`
    Limit(Box<[Self; 2]>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Function {
    pub(super) name: String,
    pub(super) values: Vec<String>,
    pub(super) body: Filter,
}

/// A filter, and what it uses of the functions that jq has in its own language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Program {
    pub(super) filter: Filter,
    pub(super) library: Vec<Function>,
    /// Whether it asks for values with `input`.
    pub(super) reads: bool,
}

impl Filter {
    pub(super) fn text(text: &str) -> Self {
        Self::Value(Json::text(text))
    }

    /// `.[KEY]`
    pub(super) fn item(of: Self, key: Self) -> Self {
        Self::Index(Box::new([of, key]))
    }
}
