//! Hints for compacted and future revisions, the space quota, limits applied before sorting, and
//! other surprising results of reads and deletes.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use bytes::Bytes;

use super::invocation::{Invocation, insert_flag, make_hint};
use crate::view::{Hint, HintKind};
use etcd::api::{Error, KeyValue, RangeRequest, Request, Response, SortOrder, SortTarget};

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    match invocation.last_error() {
        Some(Error::NoSpace) => return no_space_hint(invocation),
        Some(Error::FutureRevision) => return future_revision_hint(invocation),
        Some(Error::Compacted) => return compacted_hint(invocation),
        Some(_) => return None,
        None => {}
    }
    let error = Error::Compacted.to_string();
    if invocation.subcommand_path() == "watch" && invocation.stderr.contains(&error) {
        return compacted_hint(invocation);
    }
    hint_for_limit_applied_before_sort(invocation)
        .or_else(|| base64_value_hint(invocation))
        .or_else(|| deleted_key_history_hint(invocation))
}

/// Returns the command line with the value of `--rev` replaced by `revision`, or `None` if it has
/// no such flag.
pub(super) fn command_at_revision(invocation: &Invocation<'_>, revision: i64) -> Option<String> {
    let argv = invocation.argv;
    if let Some(index) = argv.iter().position(|arg| arg.starts_with(b"--rev=")) {
        return invocation.line_with_replaced_arg(index, format!("--rev={revision}"));
    }
    let index = argv.iter().position(|arg| arg == b"--rev")?;
    invocation.line_with_replaced_arg(index + 1, revision.to_string())
}

fn compacted_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let oldest = invocation.state.store.compacted();
    let revision = u64::try_from(oldest).ok()?;
    match invocation.subcommand_path() {
        "get" => make_hint(
            HintKind::Compacted(revision),
            command_at_revision(invocation, oldest),
        ),
        "watch" => make_hint(
            HintKind::WatchCompacted(revision),
            read_then_watch_command(invocation),
        ),
        _ => None,
    }
}

/// Returns a command that reads a watch's keys at the newest revision, and watches from the next one. A
/// watch from the oldest revision would miss the compacted changes, including deletions.
fn read_then_watch_command(invocation: &Invocation<'_>) -> Option<String> {
    let reads_empty_key =
        invocation.args().first()?.is_empty() && !invocation.is_flag_set("prefix");
    if reads_empty_key || invocation.argv.iter().any(|arg| arg == b"--") {
        return None;
    }
    let mut watch = invocation.argv.to_vec();
    if let Some(index) = watch.iter().position(|arg| arg.starts_with(b"--rev")) {
        watch.drain(index..=index + usize::from(watch[index] == b"--rev"));
    }
    let mut get = watch.clone();
    get.retain(|arg| !arg.starts_with(b"--prev-kv") && !arg.starts_with(b"--progress-notify"));
    *get.iter_mut().find(|arg| *arg == b"watch")? = b"get".to_vec();
    let at =
        |argv, revision| invocation.format_line(&insert_flag(argv, &format!("--rev={revision}")));
    let newest = invocation.state.store.revision();
    Some(format!(
        "{} && {}",
        at(get, newest)?,
        at(watch, newest + 1)?
    ))
}

fn future_revision_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let newest = invocation.exchanges.last()?.revision_at_send;
    let revision = i64::try_from(newest).ok()?;
    let line = match invocation.subcommand_path() {
        "get" => command_at_revision(invocation, revision),
        "compaction" => invocation.format_line(
            &invocation.argv_with_positional_replaced(0, Some(newest.to_string().as_bytes()))?,
        ),
        _ => return None,
    };
    make_hint(HintKind::Future(newest), line)
}

fn no_space_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    // A lesson has a step for each part of the recovery. Running them all at once would leave those
    // steps impossible to complete.
    if invocation.session.is_lesson() {
        return None;
    }
    let revision = invocation.state.store.revision();
    let can_compact = i64::try_from(revision).ok()? > invocation.state.store.compacted();
    let mut commands = runbook::commands("reclaim-space", &[("REVISION", &revision.to_string())]);
    // The runbook's script refuses 3.5.1, whose crash bug the simulator does not have.
    if invocation.session.world().config().flags.release != units::Release::V3_7 {
        *commands.get_mut(1)? = "etcdctl defrag --cluster --command-timeout=10m".to_owned();
    }
    // Compacting at the same revision twice is an error.
    let commands = commands.get(usize::from(!can_compact)..)?.iter();
    // A here-document follows the whole list, which stops at its first failure.
    let (first_lines, documents): (Vec<_>, String) = commands
        .map(|command| command.split_at(command.find('\n').unwrap_or(command.len())))
        .unzip();
    let line = first_lines.join(" && ") + &documents;
    // With authentication enabled, each of these commands would need credentials.
    make_hint(
        HintKind::NoSpace,
        (!invocation.state.auth.enabled).then_some(line),
    )
}

/// Returns a hint if `--limit` and `--sort-by` were used without `--order`, so that the limit was
/// applied before sorting and changed the result.
fn hint_for_limit_applied_before_sort(invocation: &Invocation<'_>) -> Option<Hint> {
    let (Request::Range(range_request), Response::Range(response)) =
        (invocation.request()?, invocation.response()?)
    else {
        return None;
    };
    let unsorted = range_request.sort_order() == SortOrder::None;
    if range_request.limit <= 0 || range_request.sort_target() == SortTarget::Key || !unsorted {
        return None;
    }
    let sorted = |order: SortOrder| {
        let request = RangeRequest {
            revision: response.header?.revision,
            sort_order: order.into(),
            keys_only: false,
            ..range_request.clone()
        };
        let found = invocation.state.store.range(&request).ok()?.kvs.into_iter();
        // Compare only the sort keys, because ties may come in any order.
        let sort_key = |value: KeyValue| match range_request.sort_target() {
            SortTarget::Key => (0, value.key),
            SortTarget::Version => (value.version, Bytes::new()),
            SortTarget::Create => (value.create_revision, Bytes::new()),
            SortTarget::Mod => (value.mod_revision, Bytes::new()),
            SortTarget::Value => (0, value.value),
        };
        Some(found.map(sort_key).collect::<Vec<_>>())
    };
    if sorted(SortOrder::None)? == sorted(SortOrder::Ascend)? {
        return None;
    }
    make_hint(
        HintKind::LimitFirst,
        invocation.line_with_flag("--order=ASCEND"),
    )
}

/// Returns a hint if JSON output was piped to `jq`, which printed a value that is still
/// base64-encoded.
fn base64_value_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let piped =
        invocation.command_line.contains("jq") && !invocation.command_line.contains("base64");
    let Response::Range(response) = invocation.response()? else {
        return None;
    };
    if !piped || invocation.subcommand_path() != "get" {
        return None;
    }
    let values = response.kvs.iter().filter(|kv| kv.value.len() > 1);
    let mut encoded = values.map(|value| STANDARD.encode(&value.value));
    let printed = |text: &String| {
        invocation
            .stdout
            .iter()
            .any(|line| line.trim_matches('"') == text)
    };
    encoded.find(printed)?;
    let mut argv = invocation.argv.to_vec();
    let is_format_flag =
        |bytes: &[u8]| bytes.starts_with(b"-w") || bytes.starts_with(b"--write-out");
    let index = argv.iter().position(|arg| is_format_flag(arg))?;
    // The format is either in the same argument or in the next one.
    let has_separate_value = argv[index] == b"-w" || argv[index] == b"--write-out";
    argv.drain(index..=index + usize::from(has_separate_value));
    argv.push(b"--print-value-only".to_vec());
    make_hint(HintKind::Base64, invocation.format_line(&argv))
}

/// Returns a hint if `del --prev-kv` found no key, but the key's old values are still in the
/// history.
fn deleted_key_history_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let (Request::DeleteRange(request), Response::DeleteRange(response)) =
        (invocation.request()?, invocation.response()?)
    else {
        return None;
    };
    if !request.prev_kv || response.deleted > 0 || !request.range_end.is_empty() {
        return None;
    }
    let revision = response.header?.revision;
    let mut changes = invocation
        .state
        .store
        .changes_newest_first(&request.key, u64::MAX);
    let has_history = changes.any(|change| !change.is_tombstone() && !change.is_compacted());
    let line = runbook::command(
        "reclaim-space/compact",
        &[("REVISION", &revision.to_string())],
    );
    has_history.then_some(Hint {
        why: HintKind::PrevKv,
        line: Some(line),
    })
}
