//! What changed between two moments, a sentence each. Plain values; see [`super`].

use super::Ailment;
use units::{Index, Term, sentences};

/// One thing that is another at a later moment. Members and keys by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Changed {
    /// Another leader, or none; and the term then.
    Leader {
        was: Option<String>,
        is: Option<String>,
        term: Term,
    },
    /// The same leader in a later term, or still none.
    Term(Term, Term),
    Member {
        name: String,
        /// What is wrong with it now, if anything is.
        ails: Option<Ailment>,
    },
    Joined(String),
    Removed(String),
    /// A key's last change: the revision it was written at, or deleted.
    Key {
        key: String,
        revision: u64,
        deleted: bool,
    },
    /// Keys that changed besides.
    MoreKeys(usize),
    /// Leases granted and ended.
    Leases(usize, usize),
    Commit(Index, Index),
}

sentences! { Changed:
    Self::Leader { was: Some(was), is: Some(is), term } => [was, is, term = term.0]
        "{is} leads, term {term}; before, {was} did.",
        "{is} 成为 Leader，任期 {term}；之前是 {was}。";
    Self::Leader { was: None, is: Some(is), term } => [is, term = term.0]
        "{is} leads, term {term}; before, nobody did.",
        "{is} 成为 Leader，任期 {term}；之前没有 Leader。";
    Self::Leader { was, is: None, .. } => [was = was.clone().unwrap_or_default()]
        "Nobody leads any more; before, {was} did.",
        "已没有 Leader；之前是 {was}。";
    Self::Term(was, is) => [was = was.0, is = is.0]
        "The term is {is}; it was {was}.",
        "任期从 {was} 变为 {is}。";
    Self::Member { name, ails: Some(ails) } => [name, ails] "{name} is {ails}.", "{name} {ails}。";
    Self::Member { name, ails: None } => [name] "{name} is well again.", "{name} 恢复正常。";
    Self::Joined(name) => [name] "{name} joined.", "{name} 已加入。";
    Self::Removed(name) => [name] "{name} was removed.", "{name} 已移除。";
    Self::Key { key, revision, deleted } => [key, revision, deleted]
        "{key} was {deleted|written|deleted}, r{revision}.",
        "{key} 在 r{revision} {deleted|写入|删除}。";
    Self::MoreKeys(count) => [count, one = *count == 1]
        "{count} more {one|keys|key} changed.",
        "另有 {count} 个 key 发生变化。";
    Self::Leases(granted, 0) => [granted] "Leases granted: {granted}.", "新租约：{granted} 个。";
    Self::Leases(0, ended) => [ended] "Leases ended: {ended}.", "结束的租约：{ended} 个。";
    Self::Leases(granted, ended) => [granted, ended]
        "Leases granted: {granted}, ended: {ended}.",
        "新租约：{granted} 个，结束的租约：{ended} 个。";
    Self::Commit(was, is) => [was = was.0, is = is.0]
        "Committed up to entry {is}; before, up to {was}.",
        "已提交到条目 {is}；之前到 {was}。";
}
