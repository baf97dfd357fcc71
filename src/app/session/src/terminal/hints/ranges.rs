//! Hints for reads and deletes that matched nothing or the wrong keys: wildcards, prefixes used as
//! directories, near-miss key names, and surprising range ends.

use super::invocation::{Invocation, display_bytes, format_command, insert_flag, make_hint};
use crate::view::{Hint, HintKind};
use ctl::client::prefix_end;
use etcd::{
    api::{Request, Response},
    store::{Change, in_range},
};
use sim::Owner;

/// The maximum number of keys that are scanned when looking for a key that the user missed.
const MAX_SCANNED_KEYS: usize = 2_000;

/// The prefix that Git Bash adds to a key that looks like an absolute path.
const GIT_BASH_PREFIX: &str = "C:/Program Files/Git";

/// The key range and revision of a read or delete, and the number of keys that it matched.
struct RangeResult<'a> {
    key: &'a [u8],
    end: &'a [u8],
    revision: i64,
    count: i64,
}

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if !invocation.stderr.is_empty()
        || invocation.subcommand_path() == "get" && invocation.args().len() > 2
    {
        return argument_count_hint(invocation);
    }
    match invocation.subcommand_path() {
        "watch" => return silent_watch_hint(invocation),
        "role grant-permission" => return wildcard_hint(invocation, 2),
        "get" | "del" => {}
        _ => return None,
    }
    let result = range_result(invocation)?;
    if result.count > 0 {
        return numeric_order_hint(invocation, &result);
    }
    wildcard_hint(invocation, 0)
        .or_else(|| numeric_order_hint(invocation, &result))
        .or_else(|| reversed_range_hint(invocation, &result))
        .or_else(|| key_is_prefix_hint(invocation, &result))
        .or_else(|| similar_key_hint(invocation, &result))
        .or_else(|| hint_for_key_at_other_revision(invocation, &result))
}

/// Returns a hint if a watch that has printed nothing was probably meant to cover a prefix.
fn silent_watch_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let prefix_hint = || {
        let [key] = invocation.args() else {
            return None;
        };
        let is_single_key =
            !invocation.is_flag_set("prefix") && invocation.count_keys(key, b"", 0)? == 0;
        let result = RangeResult {
            key,
            end: b"",
            revision: 0,
            count: 0,
        };
        is_single_key.then(|| key_is_prefix_hint(invocation, &result))?
    };
    invocation
        .stdout
        .is_empty()
        .then(|| wildcard_hint(invocation, 0).or_else(prefix_hint))?
}

fn range_result<'a>(invocation: &Invocation<'a>) -> Option<RangeResult<'a>> {
    let (key, end, at) = match invocation.request()? {
        Request::Range(request) => (&request.key, &request.range_end, request.revision),
        Request::DeleteRange(request) => (&request.key, &request.range_end, 0),
        _ => return None,
    };
    let (count, header) = match invocation.response()? {
        Response::Range(response) => (response.count, response.header),
        Response::DeleteRange(response) => (response.deleted, response.header),
        _ => return None,
    };
    let revision = if at > 0 { at } else { header?.revision };
    Some(RangeResult {
        key,
        end,
        revision,
        count,
    })
}

/// Returns a hint if the positional argument at `index` ends in a `*` wildcard, and no key has that
/// literal name.
fn wildcard_hint(invocation: &Invocation<'_>, index: usize) -> Option<Hint> {
    let arg = invocation.args().get(index)?;
    let star_index = arg.iter().position(|byte| *byte == b'*')?;
    // A `*` in the middle cannot be expressed as a prefix.
    let is_trailing = star_index + 1 == arg.len() || arg[star_index..] == *b"*/";
    let key_exists = invocation.count_keys(arg, b"", 0)? > 0;
    if !is_trailing || key_exists {
        return None;
    }
    let argv = invocation.argv_with_positional_replaced(index, Some(&arg[..star_index]))?;
    let has_prefix_flag = invocation.is_flag_set("prefix");
    let argv = if has_prefix_flag {
        argv
    } else {
        insert_flag(argv, "--prefix")
    };
    make_hint(HintKind::Star, invocation.format_line(&argv))
}

/// Returns a hint if the range end does not sort after the start key, as in `get b a`.
fn reversed_range_hint(invocation: &Invocation<'_>, result: &RangeResult<'_>) -> Option<Hint> {
    let (key, end) = (invocation.args().first()?, invocation.args().get(1)?);
    if result.end != end.as_slice() || end.as_slice() > key.as_slice() {
        return None;
    }
    let argv = if key == end {
        invocation.argv_with_positional_replaced(1, None)?
    } else {
        let mut argv = invocation.argv.to_vec();
        let index_of = |bytes: &Vec<u8>| argv.iter().rposition(|token| token == bytes);
        let (one, other) = (index_of(key)?, index_of(end)?);
        argv.swap(one, other);
        argv
    };
    // `del b a` may have meant two keys, so never suggest deleting everything between them.
    let has_keys = key == end
        || invocation.subcommand_path() == "get"
            && invocation.count_keys(end, key, result.revision)? > 0;
    let why = HintKind::Backwards(display_bytes(key), display_bytes(end));
    make_hint(why, invocation.format_line(&argv).filter(|_| has_keys))
}

/// Returns a hint if the requested key does not exist, but there are keys under `KEY/`.
fn key_is_prefix_hint(invocation: &Invocation<'_>, result: &RangeResult<'_>) -> Option<Hint> {
    if !result.end.is_empty() || result.key.is_empty() {
        return None;
    }
    let mut prefix = result.key.to_vec();
    if !prefix.ends_with(b"/") {
        prefix.push(b'/');
    }
    let count = invocation.count_keys(&prefix, &prefix_end(&prefix), result.revision)?;
    let argv = invocation.argv_with_positional_replaced(0, Some(&prefix))?;
    // Never suggest deleting more than the user asked for.
    let line = invocation
        .format_line(&insert_flag(argv, "--prefix"))
        .filter(|_| invocation.subcommand_path() != "del");
    (count > 0).then_some(Hint {
        why: HintKind::Folder(display_bytes(&prefix), count),
        line,
    })
}

/// Normalizes a key for fuzzy comparison: lowercases it and strips the Git Bash prefix and any
/// surrounding whitespace, control characters, slashes and quotes.
fn normalize_key(key: &[u8]) -> String {
    let key = String::from_utf8_lossy(key).to_lowercase();
    let key = key
        .strip_prefix(&GIT_BASH_PREFIX.to_lowercase())
        .unwrap_or(&key);
    let is_trimmed = |ch: char| ch.is_whitespace() || ch.is_control() || "/\"'“”‘’".contains(ch);
    key.trim_matches(is_trimmed).to_owned()
}

/// Returns a hint if exactly one key has nearly the requested name.
fn similar_key_hint(invocation: &Invocation<'_>, result: &RangeResult<'_>) -> Option<Hint> {
    let normalized = normalize_key(result.key);
    if !result.end.is_empty() || normalized.is_empty() {
        return None;
    }
    let pairs = invocation
        .state
        .store
        .pairs(b"\0", b"\0")
        .take(MAX_SCANNED_KEYS);
    let mut similar = pairs.filter(|pair| normalize_key(&pair.key) == normalized);
    let (key, None) = (similar.next()?.key, similar.next()) else {
        return None;
    };
    let line = invocation.format_line(&invocation.argv_with_positional_replaced(0, Some(&key))?);
    let has_invisible_suffix =
        key.trim_ascii_end() != &key[..] || key.last().is_some_and(u8::is_ascii_control);
    let why = if key.starts_with(GIT_BASH_PREFIX.as_bytes()) {
        HintKind::GitBash(display_bytes(&key[GIT_BASH_PREFIX.len()..]))
    } else if has_invisible_suffix {
        HintKind::Unseen(display_bytes(&key))
    } else {
        HintKind::Near(display_bytes(&key))
    };
    // The similar key only helps if it existed at the revision that was read.
    let existed = invocation.count_keys(&key, b"", result.revision)? > 0;
    existed.then_some(Hint { why, line })
}

/// Returns a hint if the key was deleted by the revision that was read, or was created after it.
fn hint_for_key_at_other_revision(
    invocation: &Invocation<'_>,
    result: &RangeResult<'_>,
) -> Option<Hint> {
    if !result.end.is_empty() || invocation.subcommand_path() != "get" {
        return None;
    }
    let store = &invocation.state.store;
    let at = u64::try_from(result.revision).ok()?;
    let readable_at = |revision: u64| {
        let revision = i64::try_from(revision).ok()?;
        (invocation.count_keys(result.key, b"", revision)? > 0).then_some(revision)
    };
    let line = |revision: i64| {
        super::history::command_at_revision(invocation, revision).or_else(|| {
            invocation.format_line(&insert_flag(
                invocation.argv.to_vec(),
                &format!("--rev={revision}"),
            ))
        })
    };
    if let Some(last) = store.changes_newest_first(result.key, at).next() {
        let deleted = last.revision().main;
        let before = readable_at(deleted.checked_sub(1)?)?;
        let request = invocation
            .state
            .origin(deleted)
            .map(|origin| origin.request);
        let trace = request.and_then(|request| invocation.scene.world().trail(request));
        let expired = trace.is_some_and(|trace| trace.owner == Owner::UNTRACED);
        return make_hint(HintKind::Gone(deleted, expired), line(before));
    }
    let all = store.changes_newest_first(result.key, u64::MAX);
    let first = all.last().filter(|change| !Change::is_tombstone(change))?;
    let first = first.revision().main;
    // Mention a later creation only if the user asked for a past revision.
    let has_rev_flag = invocation
        .argv
        .iter()
        .any(|token| token.starts_with(b"--rev"));
    make_hint(HintKind::Later(first), line(readable_at(first)?)).filter(|_| has_rev_flag)
}

/// Splits a key such as `item20` into its prefix `item` and its trailing number 20.
fn split_numeric_suffix(key: &[u8]) -> Option<(&[u8], u64)> {
    let digits = key.iter().rev().take_while(|byte| byte.is_ascii_digit());
    let (prefix, number) = key.split_at(key.len() - digits.count());
    Some((prefix, str::from_utf8(number).ok()?.parse().ok()?))
}

/// Returns a hint if a range missed numbered keys because keys sort as bytes. For example,
/// `get item1 item100` misses `item20`.
fn numeric_order_hint(invocation: &Invocation<'_>, result: &RangeResult<'_>) -> Option<Hint> {
    let (from, end) = (invocation.args().first()?, invocation.args().get(1)?);
    let (prefix, first) = split_numeric_suffix(from)?;
    let (other, last) = split_numeric_suffix(end)?;
    if prefix != other || prefix.is_empty() || result.end != end.as_slice() {
        return None;
    }
    let pairs = invocation.state.store.pairs(prefix, &prefix_end(prefix));
    let mut between = pairs.take(MAX_SCANNED_KEYS).filter(|pair| {
        let number = split_numeric_suffix(&pair.key).filter(|pair| pair.0 == prefix);
        number.is_some_and(|number| number.1 >= first && number.1 < last)
            && !in_range(result.key, result.end, &pair.key)
    });
    let missed = between.next()?;
    let mut argv = invocation.argv_with_positional_replaced(1, None)?;
    let at = argv.iter().rposition(|token| token == from)?;
    argv[at] = prefix.to_vec();
    let why = HintKind::Numbers(display_bytes(&missed.key), display_bytes(end));
    // Never suggest deleting more than the user asked for.
    let line = invocation.format_line(&insert_flag(argv, "--prefix"));
    make_hint(why, line.filter(|_| invocation.subcommand_path() == "get"))
}

/// Returns a hint if `get` or `del` has too few or too many key arguments, or conflicting range
/// flags.
fn argument_count_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let (verb, args) = (invocation.subcommand_path(), invocation.args());
    // etcdctl's `get` ignores arguments after the range end.
    let was_sent = invocation.request().is_some() && args.len() <= 2;
    if !matches!(verb, "get" | "del") || was_sent {
        return None;
    }
    if invocation.is_flag_set("prefix") && invocation.is_flag_set("from-key") {
        let argv = invocation
            .argv
            .iter()
            .filter(|token| !token.starts_with(b"--from-key"));
        let argv: Vec<Vec<u8>> = argv.cloned().collect();
        return make_hint(HintKind::OneKey, invocation.format_line(&argv));
    }
    match args {
        // Never suggest deleting every key.
        [] if verb == "get" && invocation.flags.is_some() => {
            let mut argv = invocation.argv.to_vec();
            let at = argv.iter().position(|token| token == b"get")?;
            argv.insert(at + 1, Vec::new());
            let has_range_flag =
                invocation.is_flag_set("prefix") || invocation.is_flag_set("from-key");
            let argv = if has_range_flag {
                argv
            } else {
                insert_flag(argv, "--prefix")
            };
            make_hint(HintKind::NoKey, invocation.format_line(&argv))
        }
        [_, _] if invocation.is_flag_set("prefix") || invocation.is_flag_set("from-key") => {
            make_hint(
                HintKind::OneKey,
                invocation.format_line(&invocation.argv_with_positional_replaced(1, None)?),
            )
        }
        [_, _, _, ..] => {
            let keys = format_command(args)?;
            let first = invocation.argv.iter().position(|token| token == &args[0])?;
            let mut argv = invocation.argv.to_vec();
            let mut after = argv.split_off(first);
            after.retain(|token| !args.contains(token));
            let command = [
                format_command(&argv)?,
                "\"$key\"".to_owned(),
                format_command(&after)?,
            ]
            .join(" ");
            let command = command.trim_end();
            let line = format!("for key in {keys}; do {command}; done");
            make_hint(HintKind::ManyKeys(verb.to_owned()), Some(line))
        }
        _ => None,
    }
}
