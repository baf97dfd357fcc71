//! The `snapshot save`, `snapshot status` and `snapshot restore` commands, and `etcdutl defrag`.
//! `status` and `restore` are deprecated in etcdctl 3.5 in favor of etcdutl, and etcdctl 3.7
//! doesn't have them. This module must not depend on the database's file format.
//!
//! See `etcdctl/ctlv3/command/snapshot_command.go` and `etcdutl/etcdutl/snapshot_command.go`.

use bytes::Bytes;

use super::{CommandState, Event, Failure, Invocation, JobContext, NextState, exit_success};
use crate::{flags::Value, quirks::Quirks, table::Command};
use etcd::{
    api::{self, check_urls},
    backend::{self, DataDir, Image, Restore, RestoreError, SHA256_BYTES, sha256},
};
use units::{Arrange, FileError, Files, Micros, golang::quote};

/// The state of a `snapshot save` command that is waiting for the snapshot data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotSave {
    path: Vec<u8>,
    call: u32,
}

fn lossy_string(path: &[u8]) -> String {
    String::from_utf8_lossy(path).into_owned()
}

fn interrupted_error(text: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::INTERRUPTED, text)
}

/// Starts `snapshot save FILE`.
pub(super) fn start_snapshot_save(
    mut invocation: Invocation,
    context: &mut JobContext,
) -> NextState {
    let [path] = invocation.args() else {
        let suffix = if context.quirks().prints_snapshot_version {
            " <filename>"
        } else {
            ""
        };
        let text = format!("snapshot save expects one argument{suffix}");
        return Err(Failure::new(Failure::BAD_ARGS, text));
    };
    let path = path.clone();
    // There is no timeout unless `--command-timeout` is given explicitly.
    let timeout = if invocation.flags.changed("command-timeout") {
        invocation.timeout()
    } else {
        Micros::MAX
    };
    invocation.prefer_single_default_endpoint();
    let connected = invocation.connect_lazily(context);
    // etcdctl reports invalid flags before it checks the number of endpoints.
    let is_flag_error =
        |failure: &Failure| [Failure::BAD_FEATURE, Failure::ERROR].contains(&failure.code);
    if context.endpoints.len() != 1 && !connected.as_ref().is_err_and(is_flag_error) {
        let endpoints = context.endpoints.join(" ");
        let text = "snapshot must be requested to one selected node, not multiple";
        return Err(interrupted_error(format!("{text} [{endpoints}]")));
    }
    connected?;
    // etcdctl creates the file before it sends the request.
    let part = partial_file_path(&path);
    if let Err(error) = context.files.write(&part, Bytes::new()) {
        let part = lossy_string(&part);
        return Err(interrupted_error(format!(
            "could not open {part} (open {part}: {error})"
        )));
    }
    make_private(context, &part);
    let call = context.call(api::Request::Snapshot(api::SnapshotRequest {}), timeout);
    Ok(CommandState::Save(Box::new(SnapshotSave { path, call })))
}

/// Gives a new file or directory the mode that etcd's tools create it with, which only lets its owner
/// in.
fn make_private(context: &mut JobContext, path: &[u8]) {
    let mode = if context.files.is_dir(path) {
        0o700
    } else {
        0o600
    };
    context.files.set_mode(path, mode).ok();
}

/// Returns `dir` and those of its ancestors that do not exist yet.
fn missing_directories<'a>(files: &Files, dir: &'a [u8]) -> Vec<&'a [u8]> {
    let ends = (1..=dir.len()).filter(|at| dir.get(*at).is_none_or(|byte| *byte == b'/'));
    let ancestors = ends.map(|at| &dir[..at]);
    ancestors
        .filter(|ancestor| !files.is_dir(ancestor))
        .collect()
}

/// Returns the path of the temporary `.part` file that a snapshot is downloaded to.
fn partial_file_path(path: &[u8]) -> Vec<u8> {
    [path, b".part"].concat()
}

impl SnapshotSave {
    pub(super) fn step(self: Box<Self>, context: &mut JobContext, event: Event) -> NextState {
        let Event::Response { call, result, .. } = event else {
            return Ok(CommandState::Save(self));
        };
        if call != self.call {
            return Ok(CommandState::Save(self));
        }
        let part = partial_file_path(&self.path);
        let saved = match result {
            Ok(api::Response::Snapshot(response)) => {
                write_snapshot_file(context, &part, &self.path, response.blob)
                    .map(|()| response.version)
            }
            Ok(_) => Ok(String::new()),
            Err(error) if context.quirks().snapshot_errors_have_code => {
                Err(error.to_string_with_code())
            }
            Err(error) => Err(error.to_string()),
        };
        let _gone = context.files.remove(&part);
        let version = saved.map_err(interrupted_error)?;
        context.write_stdout(format!("Snapshot saved at {}\n", lossy_string(&self.path)));
        if !version.is_empty() {
            context.write_stdout(format!("Server version {version}\n"));
        }
        Ok(exit_success(context))
    }
}

/// Writes the snapshot to the temporary file `part`, then renames it to `path`.
fn write_snapshot_file(
    context: &mut JobContext,
    part: &[u8],
    path: &[u8],
    blob: Bytes,
) -> Result<(), String> {
    let write = |error| format!("write {}: {error}", lossy_string(part));
    context.files.write(part, blob).map_err(write)?;
    context.files.rename(part, path).map_err(|error| {
        let (part, path) = (lossy_string(part), lossy_string(path));
        format!("could not rename {part} to {path} (rename {part} {path}: {error})")
    })
}

/// Prints etcdctl's warning that the command has moved to etcdutl. Prints nothing for etcdutl.
fn print_deprecation_warning(command: Command, context: &mut JobContext) {
    if command.program.is_ctl() {
        let path = command.path;
        context.write_stderr(format!("Deprecated: Use `etcdutl {path}` instead.\n\n"));
    }
}

fn require_one_arg(command: Command, invocation: &Invocation) -> Result<&[u8], Failure> {
    match invocation.args() {
        [path] => Ok(path),
        _ => {
            let text = format!("{} requires exactly one argument", command.path);
            Err(Failure::new(Failure::BAD_ARGS, text))
        }
    }
}

/// Runs `snapshot status FILE`.
pub(super) fn run_snapshot_status(
    command: Command,
    invocation: &Invocation,
    context: &mut JobContext,
) -> NextState {
    print_deprecation_warning(command, context);
    let path = require_one_arg(command, invocation)?;
    let printer = invocation.printer();
    if context.files.exists(path) || !context.quirks().checks_meta_pages {
        context.printer = printer?;
    }
    let name = lossy_string(path);
    let failed = |text: String| Failure::new(Failure::ERROR, text);
    let bytes = context.files.read(path).map_err(|error| match error {
        FileError::IsFolder if context.quirks().checks_meta_pages => {
            failed("invalid database".to_owned())
        }
        FileError::IsFolder => failed(format!("open {name}: {error}")),
        error => failed(format!("stat {name}: {error}")),
    })?;
    let size = bytes.len();
    let image = Image::open(bytes).map_err(|error| match error {
        backend::ImageError::Empty => failed(format!("write {name}: {error}")),
        backend::ImageError::TooSmall if context.quirks().prints_snapshot_version => {
            failed(format!("{error} {size}"))
        }
        error => failed(error.to_string()),
    })?;
    if context.quirks().checks_meta_pages
        && let Some(odd) = image.meta_page_type_error()
    {
        let listed = backend::Damage::Listed(vec![format!("panic: {odd}")]);
        return Err(corruption_error(listed));
    }
    let buckets = image.read().map_err(corruption_error)?;
    let status = backend::Status {
        total_size: image.size(),
        ..buckets.status(context.release)
    };
    let text = context.printer.format_snapshot_status(&status)?;
    context.write_stdout(text);
    Ok(exit_success(context))
}

/// Converts database corruption to a failure. Problems found by the integrity check are ordinary
/// errors, and any other corruption crashes the process.
fn corruption_error(damage: backend::Damage) -> Failure {
    match damage {
        backend::Damage::Listed(_) => Failure::new(Failure::ERROR, damage),
        _ => crash_failure(&damage.to_string()),
    }
}

/// Returns a failure that imitates a Go crash with exit code 2, but without the stack trace.
fn crash_failure(text: &str) -> Failure {
    Failure {
        code: 2,
        lines: format!("{text}\n"),
    }
}

/// Runs `snapshot restore FILE`.
pub(super) fn run_snapshot_restore(
    command: Command,
    invocation: &Invocation,
    context: &mut JobContext,
) -> NextState {
    print_deprecation_warning(command, context);
    let path = require_one_arg(command, invocation)?;
    let failed = |text| Failure::new(Failure::ERROR, text);
    let bump = match invocation.flags.value("bump-revision") {
        Some(Value::Int(bump)) => *bump,
        _ => 0,
    };
    let mark_compacted = invocation.flags.value("mark-compacted") == Some(&Value::Bool(true));
    if (bump != 0) != mark_compacted {
        let text = "--mark-compacted required if --revision-bump > 0";
        return Err(Failure::new(Failure::BAD_ARGS, text));
    }
    let plan = Restore {
        bump: bump.unsigned_abs(),
        ..parse_restore_config(invocation).map_err(failed)?
    };
    let flag = |name| invocation.flags.get_text(name).to_vec();
    let mut data_dir = flag("data-dir");
    if data_dir.is_empty() {
        data_dir = format!("{}.etcd", plan.name).into_bytes();
    }
    let mut wal_dir = flag("wal-dir");
    if wal_dir.is_empty() {
        wal_dir = [&data_dir, &b"/member/wal"[..]].concat();
    }
    let files = &mut context.files;
    let data_dir_in_use = match files.list(&data_dir) {
        Ok(names) => !names.is_empty(),
        Err(_) => files.exists(&data_dir),
    };
    if data_dir_in_use {
        let text = format!(
            "data-dir {} not empty or could not be read",
            quote(&data_dir)
        );
        return Err(failed(text));
    }
    if files.exists(&wal_dir) {
        return Err(failed(format!("wal-dir {} exists", quote(&wal_dir))));
    }
    let dir = [&data_dir, &b"/member/snap"[..]].concat();
    let created = [&dir, &wal_dir]
        .map(|dir| missing_directories(files, dir))
        .concat();
    let skip_hash_check = invocation.flags.get_bool("skip-hash-check");
    let database = copy_and_verify_database(files, path, &dir, skip_hash_check).map_err(failed)?;
    let restored = backend::restore(database, &plan).map_err(|error| match error {
        RestoreError::NotOpen(_) => crash_failure("panic: failed to open database"),
        RestoreError::Damaged(damage) => crash_failure(&damage.to_string()),
    })?;
    write_data_dir(files, &dir, &wal_dir, restored).map_err(failed)?;
    let database = [&dir, &b"/db"[..]].concat();
    let log = [&wal_dir[..], b"/", backend::LOG_NAME.as_bytes()].concat();
    for path in created.into_iter().chain([&database[..], &log[..]]) {
        make_private(context, path);
    }
    Ok(exit_success(context))
}

/// Copies the database from a snapshot file into the given directory and returns its contents.
/// Verifies the snapshot's trailing SHA-256 hash unless that check is skipped.
fn copy_and_verify_database(
    files: &mut Files,
    path: &[u8],
    dir: &[u8],
    skip_hash_check: bool,
) -> Result<Bytes, String> {
    let name = lossy_string(path);
    let seek = || format!("seek {name}: invalid argument");
    let file = match files.read(path) {
        Err(FileError::IsFolder) => return Err(seek()),
        file => file.map_err(|error| format!("open {name}: {error}"))?,
    };
    let tail = file.len().checked_sub(SHA256_BYTES).ok_or_else(seek)?;
    mkdir_all(files, dir)?;
    let has_hash = file.len() % 512 == SHA256_BYTES;
    let database = if has_hash {
        file.slice(..tail)
    } else {
        file.clone()
    };
    let db_path = [dir, b"/db"].concat();
    let written = files.write(&db_path, database.clone());
    written.map_err(|error| format!("write {}: {error}", lossy_string(&db_path)))?;
    if skip_hash_check {
        return Ok(database);
    }
    if !has_hash {
        return Err("snapshot missing hash but --skip-hash-check=false".to_owned());
    }
    let numbers = |bytes: &[u8]| {
        let numbers: Vec<String> = bytes.iter().map(u8::to_string).collect();
        numbers.join(" ")
    };
    let (expected, actual) = (&file[tail..], sha256(&database));
    if expected != actual {
        let (expected, actual) = (numbers(expected), numbers(&actual));
        return Err(format!("expected sha256 [{expected}], got [{actual}]"));
    }
    Ok(database)
}

/// Creates a directory and its parents like Go's `MkdirAll`, with the same error message.
fn mkdir_all(files: &mut Files, dir: &[u8]) -> Result<(), String> {
    files.create_dir_all(dir).map_err(|error| {
        let ancestor = missing_directories(files, dir)
            .first()
            .copied()
            .unwrap_or(dir);
        format!("mkdir {}: {error}", lossy_string(ancestor))
    })
}

fn write_data_dir(
    files: &mut Files,
    dir: &[u8],
    wal_dir: &[u8],
    restored: DataDir,
) -> Result<(), String> {
    mkdir_all(files, wal_dir)?;
    let (name, snapshot) = restored.snapshot;
    let outputs = [
        ([dir, b"/db"].concat(), restored.database),
        ([dir, b"/", name.as_bytes()].concat(), snapshot),
        (
            [wal_dir, b"/", backend::LOG_NAME.as_bytes()].concat(),
            restored.log,
        ),
    ];
    for (path, bytes) in outputs {
        let written = files.write(&path, bytes);
        written.map_err(|error| format!("write {}: {error}", lossy_string(&path)))?;
    }
    Ok(())
}

/// Builds the restored cluster's membership from the flags, validating it as etcd does at startup
/// (`VerifyBootstrap` in `config.go`).
fn parse_restore_config(invocation: &Invocation) -> Result<Restore, String> {
    let flag = |name| lossy_string(invocation.flags.get_text(name));
    let name = flag("name");
    let advertised = flag("initial-advertise-peer-urls");
    let advertised: Vec<String> = advertised.split(',').map(str::to_owned).collect();
    let advertised = check_urls(&advertised)?;
    let mut members: Vec<(String, Vec<String>)> = Vec::new();
    for part in flag("initial-cluster")
        .split(',')
        .filter(|part| !part.is_empty())
    {
        let (name, url) = part.split_once('=').unwrap_or((part, ""));
        match members.iter_mut().find(|(known, _)| known == name) {
            Some((_, urls)) => urls.push(url.to_owned()),
            None => members.push((name.to_owned(), vec![url.to_owned()])),
        }
    }
    members.arrange();
    for (_, urls) in &mut members {
        *urls = check_urls(urls)?;
    }
    let own_urls = members.iter().find(|(known, _)| *known == name);
    let Some((_, own_urls)) = own_urls else {
        let name = quote(name.as_bytes());
        return Err(format!(
            "couldn't find local name {name} in the initial cluster configuration"
        ));
    };
    check_advertised_urls(
        &name,
        own_urls,
        &advertised,
        Quirks::for_release(invocation.release),
    )?;
    let mut all: Vec<String> = Vec::new();
    for (name, urls) in &members {
        all.extend(urls.iter().map(|url| format!("{name}={url}")));
    }
    all.arrange();
    let urls = || members.iter().flat_map(|(_, urls)| urls);
    if urls().any(|url| urls().filter(|other| *other == url).count() > 1) {
        let all = all.join(",");
        return Err(format!("initial cluster {all} has duplicate url"));
    }
    let token = flag("initial-cluster-token");
    Ok(Restore {
        name,
        members,
        token,
        bump: 0,
    })
}

/// Checks that a member's advertised peer URLs equal its URLs in `--initial-cluster` (etcd's
/// `advertiseMatchesCluster`).
fn check_advertised_urls(
    name: &str,
    own_urls: &[String],
    advertised: &[String],
    quirks: &Quirks,
) -> Result<(), String> {
    if own_urls == advertised {
        return Ok(());
    }
    let named = |missing: Vec<&String>| {
        let each = missing.into_iter().map(|url| format!("{name}={url}"));
        each.collect::<Vec<_>>().join(",")
    };
    let quoted = |urls: &[String]| {
        let each = urls.iter().map(|url| quote(url.as_bytes()));
        format!("[{}]", each.collect::<Vec<_>>().join(" "))
    };
    let missing: Vec<&String> = own_urls
        .iter()
        .filter(|text| !advertised.contains(text))
        .collect();
    if !missing.is_empty() {
        let differ = advertised
            .iter()
            .zip(own_urls)
            .find(|(one, other)| one != other);
        let reason = match differ {
            Some((one, other))
                if own_urls.len() == advertised.len() && !quirks.prints_url_resolution =>
            {
                format!("resolved urls: \"{one}\" != \"{other}\"")
            }
            Some((one, other)) if own_urls.len() == advertised.len() => {
                format!(
                    "\"{one}\"(resolved from \"{one}\") != \"{other}\"(resolved from \"{other}\")"
                )
            }
            _ => format!("len({}) != len({})", quoted(advertised), quoted(own_urls)),
        };
        let (missing, advertised) = (named(missing), advertised.join(","));
        return Err(format!(
            "--initial-cluster has {missing} but missing from \
             --initial-advertise-peer-urls={advertised} ({reason})"
        ));
    }
    let missing: Vec<&String> = advertised
        .iter()
        .filter(|text| !own_urls.contains(text))
        .collect();
    let missing: Vec<String> = missing.into_iter().cloned().collect();
    Err(format!(
        "--initial-advertise-peer-urls has {} but missing from --initial-cluster={}",
        missing.join(","),
        named(advertised.iter().collect())
    ))
}

/// Runs `etcdutl defrag --data-dir DIR`.
pub(super) fn run_offline_defrag(invocation: &Invocation, context: &mut JobContext) -> NextState {
    let path = [invocation.flags.get_text("data-dir"), b"/member/snap/db"].concat();
    let not_open = || crash_failure("panic: failed to open database");
    let missing = || {
        let (dir, file) = (invocation.flags.get_text("data-dir"), lossy_string(&path));
        let reason = format!("stat {file}: no such file or directory");
        let text = format!(
            "Failed to defragment etcd data[{}] ({reason})",
            lossy_string(dir)
        );
        Failure::new(Failure::ERROR, text)
    };
    let checks_exists = context.quirks().checks_database_exists;
    let read_error = |_| if checks_exists { missing() } else { not_open() };
    let database = context.files.read(&path).map_err(read_error)?;
    let defragmented = backend::defragmented_copy(database).map_err(|error| match error {
        RestoreError::NotOpen(_) => not_open(),
        RestoreError::Damaged(damage) => crash_failure(&damage.to_string()),
    })?;
    let failed = |error| {
        Failure::new(
            Failure::ERROR,
            format!("write {}: {error}", lossy_string(&path)),
        )
    };
    context.files.write(&path, defragmented).map_err(failed)?;
    Ok(exit_success(context))
}
