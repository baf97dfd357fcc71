//! Hints for lease IDs that are malformed, have expired or never existed, and for TTLs with a unit.

use super::invocation::{Invocation, format_command, make_hint};
use crate::{
    terminal::shell::LEASE,
    time::LeaseEvent,
    view::{Hint, HintKind, LeaseLabelHint},
};
use etcd::api::Error;
use units::LeaseId;

/// The TTL of a suggested lease, long enough to observe before it expires.
const SUGGESTED_TTL_SECONDS: u64 = 60;

/// The maximum number of digits of a `--lease` value that may have been meant as a TTL. Lease IDs
/// are longer.
const MAX_TTL_DIGITS: usize = 4;

/// The words around the ID in the output of `lease grant`.
const GRANT_OUTPUT_WORDS: [&str; 3] = ["lease", "granted", "with"];

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if invocation.subcommand_path() == "lease grant" {
        return ttl_unit_hint(invocation);
    }
    let is_malformed = invocation.stderr.contains("bad lease ID");
    let (index, id) = lease_id_arg(invocation)?;
    if is_malformed {
        return malformed_id_hint(invocation, index, &id);
    }
    is_not_found(invocation).then(|| lease_not_found_hint(invocation, index, &id))?
}

fn is_not_found(invocation: &Invocation<'_>) -> bool {
    invocation.last_error() == Some(&Error::LeaseNotFound)
        || invocation
            .stdout
            .iter()
            .any(|text| text.ends_with("already expired"))
        || invocation
            .stdout
            .iter()
            .any(|text| text.ends_with("expired or revoked."))
}

/// Returns a hint and a corrected command if a label such as `A` was given as the lease ID.
pub(super) fn label_hint(invocation: &Invocation<'_>) -> Option<(LeaseLabelHint, Option<String>)> {
    if !invocation.stderr.contains("bad lease ID") && !is_not_found(invocation) {
        return None;
    }
    let (index, typed) = lease_id_arg(invocation)?;
    let label = typed.to_ascii_uppercase();
    let lease = invocation.session.lease_with_letter(&label)?;
    let id = lease.to_string();
    if invocation.state.lessor.get(lease).is_some() {
        let line = command_with_lease_id(invocation, index, &id);
        return Some((LeaseLabelHint::Live(label, id), line));
    }
    let line = command_with_new_lease(invocation, index, SUGGESTED_TTL_SECONDS);
    let line = line.filter(|_| invocation.subcommand_path() == "put");
    Some((LeaseLabelHint::Ended(label, id), line))
}

/// Returns the index in `argv` of the argument that holds the lease ID, and the ID as typed.
fn lease_id_arg(invocation: &Invocation<'_>) -> Option<(usize, String)> {
    let argv = invocation.argv;
    let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
    if invocation.subcommand_path().starts_with("lease ") {
        // An invalid ID is still a positional argument.
        let arg = invocation.args().first()?;
        let index = argv.iter().rposition(|word| word == arg)?;
        return Some((index, text(arg)));
    }
    let index = argv.iter().position(|word| word.starts_with(b"--lease"))?;
    match argv[index].strip_prefix(b"--lease=") {
        Some(id) => Some((index, text(id))),
        None => Some((index + 1, text(argv.get(index + 1)?))),
    }
}

/// Returns the command line with its lease ID replaced by `id`, removing any leftover words of
/// pasted `lease grant` output.
fn command_with_lease_id(invocation: &Invocation<'_>, index: usize, id: &str) -> Option<String> {
    let mut argv = invocation.argv.to_vec();
    let flag = argv[index].starts_with(b"--lease=");
    argv[index] = if flag {
        format!("--lease={id}").into_bytes()
    } else {
        id.as_bytes().to_vec()
    };
    let rest = argv.get(index + 1..index + 5).unwrap_or_default();
    if rest.get(1).is_some_and(|bytes| bytes == b"granted") {
        argv.drain(index + 1..index + 5);
    }
    invocation.format_line(&argv)
}

/// Returns the command line with its lease ID replaced by a `$(…)` substitution that grants a new
/// lease.
fn command_with_new_lease(
    invocation: &Invocation<'_>,
    index: usize,
    seconds: u64,
) -> Option<String> {
    const PLACEHOLDER: &str = "NEW-LEASE";
    let new = format!("$(etcdctl lease grant {seconds} | awk '{{print $2}}')");
    Some(command_with_lease_id(invocation, index, PLACEHOLDER)?.replace(PLACEHOLDER, &new))
}

/// Returns a hint if the TTL was given with a unit, as in `lease grant 30s`.
fn ttl_unit_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if !invocation.stderr.contains("bad TTL") {
        return None;
    }
    let typed = invocation.arg(0)?;
    let (number, unit) = typed.split_at(typed.find(|ch: char| !ch.is_ascii_digit())?);
    let number: u64 = number.parse().ok()?;
    let seconds = match unit {
        "s" | "sec" | "S" => 1,
        "m" | "min" => 60,
        "h" => 3_600,
        "d" => 86_400,
        _ => return None,
    };
    let argv = invocation.argv_with_positional_replaced(
        0,
        Some((number.checked_mul(seconds)?).to_string().as_bytes()),
    )?;
    make_hint(HintKind::LeaseUnit(typed), invocation.format_line(&argv))
}

/// Returns a hint for a lease ID that etcdctl cannot parse: one with a `0x` prefix, one in decimal,
/// or the wrong part of the `lease grant` output.
fn malformed_id_hint(invocation: &Invocation<'_>, index: usize, typed: &str) -> Option<Hint> {
    if let Some(id) = typed
        .strip_prefix("0x")
        .or_else(|| typed.strip_prefix("0X"))
    {
        let hex = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_hexdigit());
        return hex.then(|| {
            make_hint(
                HintKind::LeaseHex,
                command_with_lease_id(invocation, index, id),
            )
        })?;
    }
    let exists = |id: &LeaseId| invocation.state.lessor.get(*id).is_some();
    if let Some(id) = typed.parse().ok().map(LeaseId).filter(exists) {
        let id = id.to_string();
        return make_hint(
            HintKind::LeaseDecimal(id.clone()),
            command_with_lease_id(invocation, index, &id),
        );
    }
    let is_grant_word = GRANT_OUTPUT_WORDS.contains(&typed) || typed.starts_with("TTL(");
    if !is_grant_word && !typed.contains("granted with TTL") {
        return None;
    }
    // The full `lease grant` output contains the ID. For a single wrong word, use the lease that
    // the shell granted last.
    let embedded_id = typed.split_whitespace().nth(1);
    let next_arg = invocation
        .argv
        .get(index + 1)
        .map(|arg| String::from_utf8_lossy(arg));
    let next_arg = next_arg.filter(|_| {
        invocation
            .argv
            .get(index + 2)
            .is_some_and(|arg| arg == b"granted")
    });
    let last_granted = || invocation.shell.variable(LEASE).map(str::to_owned);
    let id = embedded_id.map(str::to_owned);
    let id = id
        .or(next_arg.map(|text| text.into_owned()))
        .or_else(last_granted);
    let id = id
        .filter(|text| i64::from_str_radix(text, 16).is_ok_and(|number| exists(&LeaseId(number))));
    let line = match id {
        Some(id) => command_with_lease_id(invocation, index, &id),
        None => command_with_new_lease(invocation, index, SUGGESTED_TTL_SECONDS),
    };
    make_hint(HintKind::LeaseWord(typed.to_owned()), line)
}

/// Returns a hint for a well-formed ID whose lease has ended or never existed.
fn lease_not_found_hint(invocation: &Invocation<'_>, index: usize, typed: &str) -> Option<Hint> {
    let id = LeaseId(i64::from_str_radix(typed, 16).ok()?);
    let responded_at = invocation.exchanges.last()?.responded_at?;
    let attaches_key = matches!(invocation.subcommand_path(), "put" | "txn");
    let branch = invocation
        .session
        .branches
        .get(invocation.session.current_branch)?;
    let events = branch.chronicle.leases.iter();
    let mut lease_events =
        events.filter(|event| event.lease == id && event.at.stamp.time <= responded_at);
    // Revoking a lease that never existed is recorded too, so look for the grant.
    if lease_events.any(|event| event.what == LeaseEvent::Granted) {
        let end = lease_events.find(|event| event.what != LeaseEvent::Granted)?;
        let expired = end.what == LeaseEvent::Expired;
        let ago = responded_at.since(end.at.stamp.time);
        // A command that only queries or renews the lease has already printed that it expired.
        let only_queries = !attaches_key && invocation.subcommand_path() != "lease revoke";
        let line = if attaches_key {
            command_with_new_lease(invocation, index, SUGGESTED_TTL_SECONDS)
        } else {
            None
        };
        return make_hint(HintKind::LeaseEnded(id.to_string(), expired, ago), line)
            .filter(|_| !only_queries);
    }
    // If history was trimmed or the cluster started from a snapshot, it is unknown which leases
    // once existed.
    if branch.discarded_inputs > 0
        || invocation.state.origin(2).is_none() && invocation.state.store.revision() > 1
    {
        return None;
    }
    let decimal = typed.parse().ok().map(LeaseId);
    if let Some(id) = decimal.filter(|lease| invocation.state.lessor.get(*lease).is_some()) {
        let id = id.to_string();
        return make_hint(
            HintKind::LeaseDecimal(id.clone()),
            command_with_lease_id(invocation, index, &id),
        );
    }
    let seconds = typed.parse().ok().filter(|_| typed.len() <= MAX_TTL_DIGITS);
    if let Some(seconds) = seconds.filter(|second| attaches_key && *second > 0) {
        return make_hint(
            HintKind::LeaseSeconds(typed.to_owned()),
            command_with_new_lease(invocation, index, seconds),
        );
    }
    // Another client's lease would take the key with it when that client ends.
    let own = invocation.shell.variable(LEASE).filter(|id| {
        i64::from_str_radix(id, 16)
            .is_ok_and(|id| invocation.state.lessor.get(LeaseId(id)).is_some())
    });
    let line = match (attaches_key, own) {
        (true, Some(own)) => command_with_lease_id(invocation, index, own),
        (true, None) => command_with_new_lease(invocation, index, SUGGESTED_TTL_SECONDS),
        (false, _) => format_command(&[b"etcdctl".to_vec(), b"lease".to_vec(), b"list".to_vec()]),
    };
    make_hint(HintKind::LeaseNever(typed.to_owned()), line)
}
