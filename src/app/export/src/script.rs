//! Exports a session as a bash script. A command is exported as it was typed if it has the same
//! effect on a healthy etcd, and reaches nothing else. Otherwise it is replaced by the requests that
//! it committed.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::{
    Strings,
    bash::{self, TARGET_ENDPOINT},
    confinement::{is_confined, is_inner_path},
    dry_run::{DryRun, DryRunOutcome},
    exported_session::{ExportedSession, UserStep},
    format_comment,
    leases::{is_client_chosen_id, lease_placeholder},
};
use etcd::api::{AuthRequest, Request, TxnRequest, request_op};
use forms::ClientRequest;
use session::{
    Session,
    view::{ExportError, ExportStep, ExportedCommand, Write},
};
use units::{DEFAULT_WORKING_DIR, Micros, Set};

/// The bash function with which the script waits for a lease to expire.
const WAIT_FOR_EXPIRY_FUNCTION: &str =
    "expired() { while etcdctl lease list | grep -q \"$1\"; do sleep 1; done; }\n";

/// Exports the session as a bash script, covering the current timeline branch up to the moment
/// being viewed.
///
/// # Errors
/// Fails if the session's writes are not all known, or if there are too many.
pub fn script(session: &Session, strings: &Strings) -> Result<String, ExportError> {
    let exported = ExportedSession::from_session(session)?;
    let mut runs_as_requests = Set::new();
    loop {
        let mut writer = ScriptWriter::new(&exported, strings, runs_as_requests);
        match writer.emit_all_steps() {
            Ok(()) => return Ok(writer.full_script()),
            // A background job made different writes when it was killed. Start over, and export
            // that command as its requests.
            Err(run) => {
                runs_as_requests = writer.runs_as_requests;
                runs_as_requests.insert(run);
            }
        }
    }
}

/// The longest that a script may wait for a lease to expire.
const MAX_EXPIRY_WAIT: Micros = Micros::from_secs(70);

struct ScriptWriter<'a> {
    session: &'a ExportedSession,
    strings: &'a Strings,
    /// The execution IDs of the commands that can't be exported as typed, and are replaced by the
    /// etcd requests that they made.
    runs_as_requests: Set<u64>,
    dry_run: DryRun,
    /// The number of the session's writes that the script reproduces so far.
    writes_done: usize,
    text: String,
    shell: &'a str,
    /// The script's running background jobs, as (shell name, execution ID of the original command,
    /// job number).
    background_jobs: Vec<(&'a str, u64, usize)>,
    job_count: usize,
    /// The leases whose IDs the script has stored in variables. Each is identified by the sequence
    /// number of its grant.
    leases_in_variables: Set<usize>,
    waits_for_expiry: bool,
    /// The `root:PASSWORD` credentials that requests use once authentication is enabled.
    root_credentials: String,
    auth_enabled: bool,
}

impl<'a> ScriptWriter<'a> {
    fn new(
        exported: &'a ExportedSession,
        strings: &'a Strings,
        runs_as_requests: Set<u64>,
    ) -> Self {
        Self {
            session: exported,
            strings,
            runs_as_requests,
            dry_run: DryRun::new(exported.release),
            writes_done: 0,
            text: String::new(),
            shell: exported.commands().next().map_or("", |line| &line.shell),
            background_jobs: Vec::new(),
            job_count: 0,
            leases_in_variables: Set::new(),
            waits_for_expiry: false,
            root_credentials: String::new(),
            auth_enabled: false,
        }
    }

    fn full_script(&self) -> String {
        let mut text = String::from("#!/usr/bin/env bash\n");
        text.push_str(&format_comment("#", self.strings.script));
        // The user's variables may name a production cluster, and curl would use a proxy.
        text.push_str(&format!(
            r#"unset "${{!ETCDCTL_@}}"
export ETCDCTL_ENDPOINTS={TARGET_ENDPOINT} no_proxy='*'
if ! etcdctl get a -w fields | grep -x '"Revision" : 1' >/dev/null; then
  echo '{}' >&2
  exit 1
fi
directory=$(mktemp -d) && cd "$directory" || exit
"#,
            self.strings.not_empty
        ));
        if self.waits_for_expiry {
            text.push_str(&format!(
                "\n# {}\n{WAIT_FOR_EXPIRY_FUNCTION}",
                self.strings.expired
            ));
        }
        text + "\n" + &self.text
    }

    /// Emits every step of the session. Fails with the execution ID of a command that turned out
    /// not to work as typed, and must be replaced by the etcd requests that it made.
    fn emit_all_steps(&mut self) -> Result<(), u64> {
        let exported = self.session;
        for step in &exported.steps {
            self.emit_requests_until(step.writes_before);
            match &step.action {
                ExportStep::Line(line) => self.emit_command(step, line),
                ExportStep::End { shell } => self.emit_job_kill(shell)?,
                ExportStep::Fault(fault) => {
                    let description = (self.strings.happening)(fault);
                    self.text.push_str(&format_comment("#", &description));
                }
                ExportStep::File { path, bytes } => self.emit_file(path, bytes),
                ExportStep::Input { .. } | ExportStep::Write(_) => {}
            }
        }
        self.emit_requests_until(self.session.writes.len());
        for (.., job) in std::mem::take(&mut self.background_jobs) {
            self.text.push_str(&format!("kill \"$held_{job}\"\n"));
        }
        Ok(())
    }

    fn push_line(&mut self, text: &str) {
        self.text.push_str(text);
        self.text.push('\n');
    }

    /// Emits a command as it was typed if possible, or else a comment that explains why it was
    /// replaced or left out.
    fn emit_command(&mut self, step: &'a UserStep, line: &'a ExportedCommand) {
        if line.text.trim().is_empty() || is_simulator_command(&line.text) {
            return;
        }
        if line.shell != self.shell {
            self.shell = &line.shell;
            self.text.push('\n');
            self.text.push_str(&format_comment("#", &line.shell));
        }
        let is_own_write = |write: &Write| write.run == Some(line.run);
        let rest = self
            .session
            .writes
            .get(self.writes_done..)
            .unwrap_or_default();
        let to = rest.iter().rposition(is_own_write).map_or(0, |at| at + 1) + self.writes_done;
        let alone = self.is_only_command_writing_until(line.run, to);
        let typed = bash::to_bash_command(&line.text)
            .filter(|_| !line.go && !self.runs_as_requests.contains(&line.run));
        if let Some(typed) = typed {
            let typed = bash::use_single_endpoint(
                &with_stdin(&typed, &step.stdin),
                &self.session.other_endpoints,
            );
            let leases = &self.session.leases;
            let typed = bash::replace_lease_ids(&typed, leases, |lease| {
                self.leases_in_variables.contains(&lease)
            });
            if is_confined(&typed)
                && (alone && self.try_emit_as_typed(line.run, &typed, to)
                    || self.try_emit_in_background(step, line, &typed))
            {
                return;
            }
        }
        let is_own_write = rest
            .iter()
            .any(|write| is_own_write(write) && write.request.is_some());
        let why = [self.strings.left_out, self.strings.requests][usize::from(is_own_write)];
        let typed = line.text.replace('\n', "\n  ");
        self.text
            .push_str(&format_comment("#", &format!("{why}\n  {typed}")));
        if alone {
            self.emit_requests_until(to);
        }
    }

    /// Returns whether the writes that remain to be exported before index `to` include no
    /// membership change and no write by a command other than the one with execution ID `run`.
    fn is_only_command_writing_until(&self, run: u64, to: usize) -> bool {
        let writes = self
            .session
            .writes
            .get(self.writes_done..to)
            .unwrap_or_default();
        let members = writes.iter().any(|write| write.request.is_none());
        !members
            && writes
                .iter()
                .all(|write| write.run.is_none_or(|number| number == run))
    }

    /// Emits a command as it was typed if it makes the same writes in the dry run. Returns whether
    /// it was emitted.
    fn try_emit_as_typed(&mut self, run: u64, typed: &str, to: usize) -> bool {
        let granted: Vec<usize> = (self.writes_done..to)
            .filter_map(|index| match &self.session.writes[index].request {
                Some(Request::LeaseGrant(grant)) => self.session.leases.number_of(grant.id),
                _ => None,
            })
            .collect();
        let uses_lease_variable = self.session.uses_lease_variable;
        let needed = |lease: &usize| {
            uses_lease_variable || self.session.is_lease_used_elsewhere(*lease, run)
        };
        let needed: Vec<usize> = granted.iter().copied().filter(needed).collect();
        let (text, lease) = match needed[..] {
            [] => (typed.to_owned(), None),
            [lease] => match capture_lease_id(typed, lease) {
                Some(text) => (text + &self.lease_alias_assignment(lease), Some(lease)),
                None => return false,
            },
            _ => return false,
        };
        let mut dry_run = self.dry_run.clone();
        let outcome = dry_run.run(&text);
        let mut holds_lease =
            |lease| dry_run.variable_holds_lease(&format!("lease_{lease}"), lease);
        if !outcome.finished
            || outcome.timed_out
            || outcome.invalid_command
            || lease.is_some_and(|lease| !holds_lease(lease))
        {
            return false;
        }
        if !self.made_expected_writes(&outcome, run, to) {
            return false;
        }
        self.dry_run = dry_run;
        self.mark_writes_done(outcome.signatures.len());
        lease
            .into_iter()
            .for_each(|lease| self.leases_in_variables.insert(lease));
        self.push_line(&text);
        true
    }

    /// Returns whether a dry run made exactly the session's next writes, at least up to index `to`,
    /// and none of them belongs to another command.
    fn made_expected_writes(&self, outcome: &DryRunOutcome, run: u64, to: usize) -> bool {
        let end = self.writes_done + outcome.signatures.len();
        let expected = self.session.signatures.get(self.writes_done..end);
        end >= to
            && expected == Some(&outcome.signatures[..])
            && self.is_only_command_writing_until(run, end)
    }

    /// Emits a command as a background job if it runs until it is killed. Returns whether it was
    /// emitted.
    fn try_emit_in_background(
        &mut self,
        step: &UserStep,
        line: &'a ExportedCommand,
        typed: &str,
    ) -> bool {
        if typed.contains('\n') || self.dry_run.clone().run(typed).finished {
            return false;
        }
        let writes = self
            .session
            .writes
            .get(self.writes_done..)
            .unwrap_or_default();
        let is_own_write = |write: &Write| write.run == Some(line.run);
        if step.writes_before_end.is_none() && writes.iter().any(is_own_write) {
            return false;
        }
        let until = step
            .writes_before_end
            .map_or(0, |ended| ended.saturating_sub(self.writes_done));
        let first = writes.iter().take(until).rposition(is_own_write);
        let to = first.map_or(0, |last| last + 1) + self.writes_done;
        let job = self.job_count + 1;
        let text = format!("{typed} &\nheld_{job}=$!\nsleep 1");
        let mut dry_run = self.dry_run.clone();
        let outcome = dry_run.run(&text);
        if !outcome.finished || !self.made_expected_writes(&outcome, line.run, to) {
            return false;
        }
        self.dry_run = dry_run;
        self.job_count = job;
        self.mark_writes_done(outcome.signatures.len());
        self.background_jobs.push((&line.shell, line.run, job));
        self.push_line(&text);
        true
    }

    /// Emits the `kill` for the background job of `shell`, if there is one. Fails with the
    /// execution ID of the job's command if the dry run then makes different writes than the
    /// original session.
    fn emit_job_kill(&mut self, shell: &str) -> Result<(), u64> {
        let Some(index) = self
            .background_jobs
            .iter()
            .position(|(name, ..)| *name == shell)
        else {
            return Ok(());
        };
        let (_, run, job) = self.background_jobs.remove(index);
        let text = format!("kill \"$held_{job}\"; wait \"$held_{job}\" 2>/dev/null");
        let mut outcome = self.dry_run.run(&text);
        outcome
            .signatures
            .extend(self.dry_run.wait_for_final_writes());
        let rest = self
            .session
            .writes
            .iter()
            .rposition(|write| write.run == Some(run));
        let to = rest.map_or(0, |last| last + 1).max(self.writes_done);
        if !self.made_expected_writes(&outcome, run, to) {
            return Err(run);
        }
        self.mark_writes_done(outcome.signatures.len());
        self.push_line(&text);
        Ok(())
    }

    fn emit_file(&mut self, path: &str, bytes: &[u8]) {
        let in_working_dir = path.strip_prefix(DEFAULT_WORKING_DIR);
        let path = in_working_dir
            .and_then(|path| path.strip_prefix('/'))
            .unwrap_or(path);
        let name = forms::quoting::shell_quote(path.as_bytes()).ok();
        let Some(name) = name.filter(|_| is_inner_path(path)) else {
            let comment = format!("{}\n  cat > {path}", self.strings.left_out);
            return self.text.push_str(&format_comment("#", &comment));
        };
        if path.contains('/') {
            let text = format!("mkdir -p \"$(dirname {name})\"");
            self.dry_run.run(&text);
            self.push_line(&text);
        }
        // Bash drops NUL bytes, so a line that has one could end the here-document.
        let is_plain = |text: &str| !text.contains('\0') && !text.lines().any(|line| line == "END");
        let text = match std::str::from_utf8(bytes) {
            Ok("") => format!(": > {name}"),
            Ok(text) if text.ends_with('\n') && is_plain(text) => {
                format!("cat > {name} <<'END'\n{text}END")
            }
            _ => {
                let text = STANDARD.encode(bytes);
                format!("base64 -d > {name} <<'END'\n{text}\nEND")
            }
        };
        self.dry_run.run(&text);
        self.push_line(&text);
    }

    /// Records that the script reproduces the next `writes` writes.
    fn mark_writes_done(&mut self, writes: usize) {
        let exported = self.session;
        for write in &exported.writes[self.writes_done..self.writes_done + writes] {
            self.track_auth_change(write);
        }
        self.writes_done += writes;
    }

    /// Emits an etcdctl or curl command for each write before index `to` that the script doesn't
    /// reproduce yet.
    fn emit_requests_until(&mut self, to: usize) {
        while self.writes_done < to {
            let write = &self.session.writes[self.writes_done];
            if let Some(request) = &write.request {
                let text = self.command_for_write(write, request);
                self.push_line(&text);
            }
            self.mark_writes_done(1);
        }
    }

    fn command_for_write(&mut self, write: &Write, request: &Request) -> String {
        let text = match request {
            Request::LeaseGrant(grant) if !is_client_chosen_id(grant.id) => {
                let lease = self.session.leases.number_of(grant.id).unwrap_or_default();
                self.leases_in_variables.insert(lease);
                let granted = format!("etcdctl{} lease grant {}", self.user_flag(), grant.ttl);
                format!("lease_{lease}=$({granted} | cut -d' ' -f2)")
                    + &self.lease_alias_assignment(lease)
            }
            Request::LeaseRevoke(revoke) if write.run.is_none() => {
                if let Some(text) = self.try_wait_for_expiry(revoke.id) {
                    return text;
                }
                format!(
                    "{}  # {}",
                    self.format_request(request),
                    self.strings.ran_out
                )
            }
            request => self.format_request(request),
        };
        self.dry_run.run(&text);
        text
    }

    /// Returns a command that waits for the lease to expire, or `None` if waiting would take too
    /// long, other writes could interfere, or the lease's ID is not in a variable.
    fn try_wait_for_expiry(&mut self, id: i64) -> Option<String> {
        let lease = self.session.leases.number_of(id)?;
        let text = format!("expired \"$lease_{lease}\"");
        let mut dry_run = self.dry_run.clone();
        dry_run.run(WAIT_FOR_EXPIRY_FUNCTION.trim_end());
        let outcome = dry_run.run(&text);
        let alone = outcome.finished
            && outcome.signatures == [self.session.signatures[self.writes_done].clone()];
        let soon = alone
            && outcome.elapsed <= MAX_EXPIRY_WAIT
            && self.leases_in_variables.contains(&lease)
            && dry_run.is_quiet();
        debug_assert!(
            !alone || outcome.signatures[0].contains(&lease_placeholder(lease)),
            "its own"
        );
        soon.then(|| {
            self.dry_run = dry_run;
            self.waits_for_expiry = true;
            text
        })
    }

    /// Formats a request as an etcdctl command, or as a curl command if etcdctl cannot express it.
    fn format_request(&self, request: &Request) -> String {
        let mut call = ClientRequest::Call(request.clone());
        let mut line = forms::etcdctl(&call, self.session.release);
        if let (Err(_), Request::Txn(txn)) = (&line, request) {
            // Reads change nothing, so try again without them.
            call = ClientRequest::Call(Request::Txn(without_reads(txn)));
            line = forms::etcdctl(&call, self.session.release);
        }
        let known = |lease| self.leases_in_variables.contains(&lease);
        let leases = &self.session.leases;
        let Ok(line) = line else {
            let formats =
                forms::render_request_in_all_syntaxes(&call, TARGET_ENDPOINT, self.session.release);
            return leases.replace_ids(&formats.curl.unwrap_or_default(), |id, lease| {
                let name = format!("'$((16#$lease_{lease}))'");
                if known(lease) { name } else { id.to_owned() }
            });
        };
        let user = format!("etcdctl{}", self.user_flag());
        let line = line.replacen("etcdctl", &user, 1);
        let Some((first, document)) = line.split_once(" <<'EOF'\n") else {
            return bash::replace_lease_ids(&line, leases, known);
        };
        if !leases
            .find_ids(document)
            .iter()
            .any(|occurrence| known(occurrence.1))
        {
            return line;
        }
        let special_chars = ['\\', '$', '`'];
        let document: String = document
            .chars()
            .flat_map(|ch| {
                special_chars
                    .contains(&ch)
                    .then_some('\\')
                    .into_iter()
                    .chain([ch])
            })
            .collect();
        let document = leases.replace_ids(&document, |_, lease| format!("${{lease_{lease}}}"));
        format!("{first} <<EOF\n{document}")
    }

    /// Returns a line that copies the lease's ID into `$LEASE`, or an empty string if no command
    /// uses that variable.
    fn lease_alias_assignment(&self, lease: usize) -> String {
        if self.session.uses_lease_variable {
            format!("\nLEASE=$lease_{lease}")
        } else {
            String::new()
        }
    }

    fn user_flag(&self) -> String {
        let credentials = forms::quoting::shell_quote(self.root_credentials.as_bytes()).ok();
        let credentials = credentials.filter(|_| self.auth_enabled);
        credentials.map_or_else(String::new, |credentials| format!(" --user={credentials}"))
    }

    /// Tracks root's password and whether authentication is enabled. While it is, exported requests
    /// are sent as root.
    fn track_auth_change(&mut self, write: &Write) {
        let Some(Request::Auth(request)) = &write.request else {
            return;
        };
        match request {
            AuthRequest::UserAdd(user) if user.name == "root" => {
                self.root_credentials = format!("root:{}", user.password);
            }
            AuthRequest::UserChangePassword(user) if user.name == "root" => {
                self.root_credentials = format!("root:{}", user.password);
            }
            AuthRequest::Enable => self.auth_enabled = true,
            AuthRequest::Disable => self.auth_enabled = false,
            _ => {}
        }
    }
}

/// Rewrites a command that grants a lease so that it stores the ID in `$lease_N`. Returns `None` if
/// the command is too complex to rewrite.
fn capture_lease_id(typed: &str, lease: usize) -> Option<String> {
    let command = typed.trim_start();
    if let Some((name, _)) = command.split_once('=')
        && name
            .chars()
            .all(|ch| ch.is_ascii_alphanumeric() || ch == '_')
    {
        return Some(format!("{typed}\nlease_{lease}=${name}"));
    }
    let simple = typed.starts_with("etcdctl ") && !typed.contains([';', '|', '&', '<', '>', '\n']);
    simple.then(|| format!("lease_{lease}=$({typed} | cut -d' ' -f2)"))
}

/// Appends the input that was typed for a command as a here-document.
fn with_stdin(typed: &str, stdin: &str) -> String {
    if stdin.is_empty() || typed.contains("<<") {
        return typed.to_owned();
    }
    let password = ["user add", "user passwd"]
        .iter()
        .any(|subcommand| typed.contains(subcommand));
    let (flag, stdin) = if password {
        (
            " --interactive=false",
            stdin.lines().next().unwrap_or_default(),
        )
    } else {
        ("", stdin.trim_end_matches('\n'))
    };
    // The empty line that ends a transaction is significant.
    let end = if password { "\n" } else { "\n\n" };
    format!("{typed}{flag} <<'EOF'\n{stdin}{end}EOF")
}

/// Returns whether a command only queries the simulator or injects a fault. Faults are exported
/// separately, as comments.
fn is_simulator_command(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    ["sim", "goreman", "help", "?", "clear"].contains(&first) && !text.contains([';', '&'])
}

/// Returns a copy of the transaction without its top-level range requests.
pub(super) fn without_reads(txn: &TxnRequest) -> TxnRequest {
    let mut txn = txn.clone();
    for branch in [&mut txn.success, &mut txn.failure] {
        branch.retain(|op| !matches!(op.request, Some(request_op::Request::Range(_))));
    }
    txn
}
