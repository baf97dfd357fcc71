//! Users and roles: who may do what, and who has to be there first.

use super::case::{Case, text, told};
use crate::view::{Bounds, Denied, Hint, Slip};
use ctl::client::prefix_end;
use etcd::{
    api::{AuthRequest, Error, Permission, PermissionType, Request},
    store::in_range,
};

/// Ranges of a user that are named.
const GRANTED_MAX: usize = 3;

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    // A mirror has users at both ends.
    if case.path() == "make-mirror" {
        return None;
    }
    match case.refusal()? {
        Error::RootUserNotExist => root(case),
        Error::UserEmpty => {
            let named = case.state.auth.users.contains_key("root");
            let line = case.and("--user=root").filter(|_| named);
            let enabled = case.state.auth.enabled && user(case).is_none();
            enabled.then_some(Hint {
                why: Slip::NeedsUser,
                line,
            })
        }
        Error::PermissionDenied => denied(case),
        _ => None,
    }
}

/// `auth enable` without a user root.
fn root(case: &Case<'_>) -> Option<Hint> {
    let enables = matches!(case.request(), Some(Request::Auth(AuthRequest::Enable)));
    let line = format!("etcdctl user add root:root && {}", case.line(case.words)?);
    enables.then_some(Hint {
        why: Slip::RootName,
        line: Some(line),
    })
}

/// Who asked: the flag, else the variable.
fn user(case: &Case<'_>) -> Option<String> {
    let words = case.words;
    let flag = words.iter().position(|word| word.starts_with(b"--user"));
    let typed = flag.and_then(|at| match words[at].strip_prefix(b"--user=") {
        Some(value) => Some(value),
        None => words.get(at + 1).map(Vec::as_slice),
    });
    let typed = typed.map(|typed| String::from_utf8_lossy(typed).into_owned());
    let typed = typed.or_else(|| case.shell.value("ETCDCTL_USER").map(str::to_owned))?;
    Some(typed.split(':').next()?.to_owned())
}

/// A range with its ends as one reads them.
fn bounds(key: &[u8], end: &[u8]) -> Bounds {
    let whole = key.iter().all(|byte| *byte == 0) && *end == *b"\0";
    match end {
        b"" => Bounds::Key(text(key)),
        _ if whole => Bounds::Prefix(String::new()),
        b"\0" => Bounds::From(text(key)),
        end if *end == *prefix_end(key) => Bounds::Prefix(text(key)),
        end => Bounds::Range(text(key), text(end)),
    }
}

/// Whether one range holds all of another.
fn holds((from, to): (&[u8], &[u8]), (key, end): (&[u8], &[u8])) -> bool {
    match (to, end) {
        (b"", _) => from == key && end.is_empty(),
        (_, b"") => in_range(from, to, key),
        (b"\0", _) => from <= key,
        (_, b"\0") => false,
        _ => from <= key && end <= to,
    }
}

fn denied(case: &Case<'_>) -> Option<Hint> {
    let name = user(case)?;
    let (key, end, write) = match case.request()? {
        Request::Range(request) => (&request.key[..], &request.range_end[..], false),
        Request::DeleteRange(request) => (&request.key[..], &request.range_end[..], true),
        Request::Put(request) => (&request.key[..], &b""[..], true),
        Request::Auth(_) => {
            let line = as_root(case, case.words);
            return told(Slip::DeniedRoot(name), line);
        }
        _ => return None,
    };
    let auth = &case.state.auth;
    let user = auth.users.get(&name)?;
    let roles = user.roles.iter().filter_map(|role| auth.roles.get(role));
    let kind = if write {
        PermissionType::Write
    } else {
        PermissionType::Read
    };
    let all = roles.flat_map(|role| &role.key_permission);
    let fits = |number: i32| number == kind as i32 || number == PermissionType::Readwrite as i32;
    let granted: Vec<_> = all
        .filter(|permission| fits(permission.perm_type))
        .collect();
    // Then something else was refused: what went with the key, or the pair before.
    let all_of_it =
        |permission: &&Permission| holds((&permission.key, &permission.range_end), (key, end));
    if granted.iter().any(all_of_it) {
        return None;
    }
    let told_of = granted.iter().take(GRANTED_MAX);
    let denied = Denied {
        user: name.clone(),
        write,
        asked: bounds(key, end),
        granted: told_of
            .map(|told_of| bounds(&told_of.key, &told_of.range_end))
            .collect(),
    };
    // Of a range what may be read is there for the asking.
    let part = granted
        .iter()
        .find(|permission| in_range(key, end, &permission.key));
    let part = part.filter(|_| !write && !end.is_empty());
    let line = match part {
        Some(part) => narrowed(case, &part.key, &part.range_end),
        None => grant(case, user.roles.first()?, (key, end, write)),
    };
    told(Slip::Denied(denied), line)
}

/// The read with the bounds that are allowed.
fn narrowed(case: &Case<'_>, key: &[u8], end: &[u8]) -> Option<String> {
    let ends = |bytes: &Vec<u8>| bytes.starts_with(b"--prefix") || bytes.starts_with(b"--from-key");
    let mut words = case.with_arg(0, Some(key))?;
    if let Some(other) = case.args().get(1) {
        words.retain(|word| word != other);
    }
    words.retain(|word| !ends(word));
    match bounds(key, end) {
        Bounds::Key(_) => {}
        Bounds::Prefix(_) => words = super::case::and(words, "--prefix"),
        Bounds::From(_) => words = super::case::and(words, "--from-key"),
        Bounds::Range(..) => {
            let at = words.iter().rposition(|word| word == key)?;
            words.insert(at + 1, end.to_vec());
        }
    }
    case.line(&words)
}

/// Words with root as who asks; it is asked for the password.
fn as_root(case: &Case<'_>, words: &[Vec<u8>]) -> Option<String> {
    let mut words = words.to_vec();
    if let Some(at) = words.iter().position(|word| word.starts_with(b"--user")) {
        let alone = words[at] == b"--user";
        words.drain(at..=at + usize::from(alone));
    }
    words.retain(|word| !word.starts_with(b"--password"));
    case.line(&super::case::and(words, "--user=root"))
}

/// What root would type to allow it.
fn grant(case: &Case<'_>, role: &str, (key, end, write): (&[u8], &[u8], bool)) -> Option<String> {
    let kind = if write { "readwrite" } else { "read" };
    let words = ["etcdctl", "role", "grant-permission", role, kind];
    let mut words: Vec<Vec<u8>> = words.iter().map(|word| word.as_bytes().to_vec()).collect();
    words.push(key.to_vec());
    match bounds(key, end) {
        Bounds::Key(_) => {}
        Bounds::Prefix(_) => words.push(b"--prefix".to_vec()),
        Bounds::From(_) => words.push(b"--from-key".to_vec()),
        Bounds::Range(..) => words.push(end.to_vec()),
    }
    as_root(case, &words)
}
