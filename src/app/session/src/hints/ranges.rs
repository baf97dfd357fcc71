//! Reads and deletions that found nothing, or not what was meant: patterns, folders, names that
//! differ in a letter, ranges with odd ends.

use super::case::{Case, and, shown, text, told};
use crate::view::{Hint, Slip};
use ctl::client::prefix_end;
use etcd::{
    api::{Request, Response},
    store::{Change, in_range},
};
use sim::Owner;

/// Keys that are looked through for one of nearly the same name.
const KEYS_MAX: usize = 2_000;

/// What Git Bash puts before a key that looks like a path.
const GIT: &str = "C:/Program Files/Git";

/// A range that was asked for, when, and how much was found.
struct Found<'a> {
    key: &'a [u8],
    end: &'a [u8],
    revision: i64,
    count: i64,
}

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    if !case.complaint.is_empty() || case.path() == "get" && case.args().len() > 2 {
        return arguments(case);
    }
    match case.path() {
        "watch" => return star(case, 0).filter(|_| case.out.is_empty()),
        "role grant-permission" => return star(case, 2),
        "get" | "del" => {}
        _ => return None,
    }
    let found = found(case)?;
    if found.count > 0 {
        return numbers(case, &found);
    }
    star(case, 0)
        .or_else(|| numbers(case, &found))
        .or_else(|| backwards(case, &found))
        .or_else(|| folder(case, &found))
        .or_else(|| near(case, &found))
        .or_else(|| gone(case, &found))
}

fn found<'a>(case: &Case<'a>) -> Option<Found<'a>> {
    let (key, end, at) = match case.request()? {
        Request::Range(request) => (&request.key, &request.range_end, request.revision),
        Request::DeleteRange(request) => (&request.key, &request.range_end, 0),
        _ => return None,
    };
    let (count, header) = match case.response()? {
        Response::Range(response) => (response.count, response.header),
        Response::DeleteRange(response) => (response.deleted, response.header),
        _ => return None,
    };
    let revision = if at > 0 { at } else { header?.revision };
    Some(Found {
        key,
        end,
        revision,
        count,
    })
}

/// `*` in an argument, which no key has.
fn star(case: &Case<'_>, place: usize) -> Option<Hint> {
    let arg = case.args().get(place)?;
    let at = arg.iter().position(|byte| *byte == b'*')?;
    // In the middle it would need more than a prefix.
    let whole = at + 1 == arg.len() || arg[at..] == *b"*/";
    let known = case.count(arg, b"", 0)? > 0;
    if !whole || known {
        return None;
    }
    let words = case.with_arg(place, Some(&arg[..at]))?;
    let set = case.is_set("prefix");
    let words = if set { words } else { and(words, "--prefix") };
    told(Slip::Star, case.line(&words))
}

/// `get b a`.
fn backwards(case: &Case<'_>, found: &Found<'_>) -> Option<Hint> {
    let (key, end) = (case.args().first()?, case.args().get(1)?);
    if found.end != end.as_slice() || end.as_slice() > key.as_slice() {
        return None;
    }
    let words = if key == end {
        case.with_arg(1, None)?
    } else {
        let mut words = case.words.to_vec();
        let place = |bytes: &Vec<u8>| words.iter().rposition(|word| word == bytes);
        let (one, other) = (place(key)?, place(end)?);
        words.swap(one, other);
        words
    };
    let there = key == end || case.count(end, key, found.revision)? > 0;
    let why = Slip::Backwards(text(key), text(end));
    told(why, case.line(&words).filter(|_| there))
}

/// Keys lie below the name that was asked for.
fn folder(case: &Case<'_>, found: &Found<'_>) -> Option<Hint> {
    if !found.end.is_empty() || found.key.is_empty() {
        return None;
    }
    let mut below = found.key.to_vec();
    if !below.ends_with(b"/") {
        below.push(b'/');
    }
    let count = case.count(&below, &prefix_end(&below), found.revision)?;
    let words = case.with_arg(0, Some(&below))?;
    let line = case.line(&and(words, "--prefix"));
    (count > 0).then_some(Hint {
        why: Slip::Folder(text(&below), count),
        line,
    })
}

/// A name without what people add or leave out.
fn bare(key: &[u8]) -> String {
    let key = String::from_utf8_lossy(key).to_lowercase();
    let key = key.strip_prefix(&GIT.to_lowercase()).unwrap_or(&key);
    let odd =
        |letter: char| letter.is_whitespace() || letter.is_control() || "/\"'“”‘’".contains(letter);
    key.trim_matches(odd).to_owned()
}

/// One key has nearly this name.
fn near(case: &Case<'_>, found: &Found<'_>) -> Option<Hint> {
    let wanted = bare(found.key);
    if !found.end.is_empty() || wanted.is_empty() {
        return None;
    }
    let pairs = case.state.store.pairs(b"\0", b"\0").take(KEYS_MAX);
    let mut alike = pairs.filter(|pair| bare(&pair.key) == wanted);
    let (key, None) = (alike.next()?.key, alike.next()) else {
        return None;
    };
    let line = case.line(&case.with_arg(0, Some(&key))?);
    let unseen = key.trim_ascii_end() != &key[..] || key.last().is_some_and(u8::is_ascii_control);
    let why = if key.starts_with(GIT.as_bytes()) {
        Slip::GitBash(text(&key[GIT.len()..]))
    } else if unseen {
        Slip::Unseen(text(&key))
    } else {
        Slip::Near(text(&key))
    };
    // One of another time is no answer.
    let there = case.count(&key, b"", found.revision)? > 0;
    there.then_some(Hint { why, line })
}

/// The key was there before, or came later.
fn gone(case: &Case<'_>, found: &Found<'_>) -> Option<Hint> {
    if !found.end.is_empty() || case.path() != "get" {
        return None;
    }
    let store = &case.state.store;
    let at = u64::try_from(found.revision).ok()?;
    let reads = |revision: u64| {
        let revision = i64::try_from(revision).ok()?;
        (case.count(found.key, b"", revision)? > 0).then_some(revision)
    };
    let words = case.words.iter().filter(|word| !word.starts_with(b"--rev"));
    let words: Vec<Vec<u8>> = words.cloned().collect();
    let line = |revision: i64| case.line(&and(words.clone(), &format!("--rev={revision}")));
    if let Some(last) = store.changes_back(found.key, at).next() {
        let deleted = last.revision().main;
        let before = reads(deleted.checked_sub(1)?)?;
        let request = case.state.origin(deleted).map(|origin| origin.request);
        let trail = request.and_then(|request| case.scene.world().trail(request));
        let expired = trail.is_some_and(|trail| trail.owner == Owner::UNTRACED);
        return told(Slip::Gone(deleted, expired), line(before));
    }
    let all = store.changes_back(found.key, u64::MAX);
    let first = all.last().filter(|change| !Change::tombstone(change))?;
    let first = first.revision().main;
    // Only who asked for the past is told of the future.
    let asked = case.words.iter().any(|word| word.starts_with(b"--rev="));
    told(Slip::Later(first), line(reads(first)?)).filter(|_| asked)
}

/// `item` and `20`.
fn numbered(key: &[u8]) -> Option<(&[u8], u64)> {
    let digits = key.iter().rev().take_while(|byte| byte.is_ascii_digit());
    let (head, number) = key.split_at(key.len() - digits.count());
    Some((head, str::from_utf8(number).ok()?.parse().ok()?))
}

/// `get item1 item100`, where `item20` is not among what is found.
fn numbers(case: &Case<'_>, found: &Found<'_>) -> Option<Hint> {
    let (from, end) = (case.args().first()?, case.args().get(1)?);
    let (head, first) = numbered(from)?;
    let (other, last) = numbered(end)?;
    if head != other || head.is_empty() || found.end != end.as_slice() {
        return None;
    }
    let pairs = case.state.store.pairs(head, &prefix_end(head));
    let mut between = pairs.take(KEYS_MAX).filter(|pair| {
        let number = numbered(&pair.key).filter(|pair| pair.0 == head);
        number.is_some_and(|number| number.1 >= first && number.1 < last)
            && !in_range(found.key, found.end, &pair.key)
    });
    let missed = between.next()?;
    let mut words = case.with_arg(1, None)?;
    let at = words.iter().rposition(|word| word == from)?;
    words[at] = head.to_vec();
    let why = Slip::Numbers(text(&missed.key), text(end));
    // To delete more than was asked for is no offer.
    let line = case.line(&and(words, "--prefix"));
    told(why, line.filter(|_| case.path() == "get"))
}

/// Too few keys, or too many.
fn arguments(case: &Case<'_>) -> Option<Hint> {
    let (verb, args) = (case.path(), case.args());
    // etcdctl's `get` passes over what stands behind the range.
    let asked = case.request().is_some() && args.len() <= 2;
    if !matches!(verb, "get" | "del") || asked {
        return None;
    }
    if case.is_set("prefix") && case.is_set("from-key") {
        let words = case
            .words
            .iter()
            .filter(|word| !word.starts_with(b"--from-key"));
        let words: Vec<Vec<u8>> = words.cloned().collect();
        return told(Slip::OneKey, case.line(&words));
    }
    match args {
        // Nobody is offered to delete everything.
        [] if verb == "get" && case.flags.is_some() => {
            let mut words = case.words.to_vec();
            let at = words.iter().position(|word| word == b"get")?;
            words.insert(at + 1, Vec::new());
            let set = case.is_set("prefix") || case.is_set("from-key");
            let words = if set { words } else { and(words, "--prefix") };
            told(Slip::NoKey, case.line(&words))
        }
        [_, _] if case.is_set("prefix") || case.is_set("from-key") => {
            told(Slip::OneKey, case.line(&case.with_arg(1, None)?))
        }
        [_, _, _, ..] => {
            let keys = shown(args)?;
            let first = case.words.iter().position(|word| word == &args[0])?;
            let mut words = case.words.to_vec();
            words.retain(|word| !args[1..].contains(word));
            words[first] = b"KEY".to_vec();
            let one = shown(&words)?.replace("KEY", "\"$key\"");
            let line = format!("for key in {keys}; do {one}; done");
            told(Slip::ManyKeys(verb.to_owned()), Some(line))
        }
        _ => None,
    }
}
