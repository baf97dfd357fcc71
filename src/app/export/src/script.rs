//! A visit as a script for bash: its lines as they were typed where they do the same at a healthy
//! etcd, and otherwise the requests that were done.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::{
    Words, bash, comment,
    leases::{is_chosen, mark},
    rehearsal::{Outcome, Rehearsal},
    visit::{ExportedVisit, HandStep},
};
use etcd::api::{AuthRequest, Request, TxnRequest, request_op};
use forms::Asked;
use session::{
    Session,
    view::{Deed, TypedText, Untold, Write},
};
use units::{Micros, Set};

/// What waits for a lease's end.
const EXPIRED: &str =
    "expired() { while etcdctl lease list | grep -q \"$1\"; do sleep 1; done; }\n";

/// The script of the branch looked at, up to the playhead.
///
/// # Errors
/// Why there is none.
pub fn script(session: &Session, words: &Words) -> Result<String, Untold> {
    let tale = ExportedVisit::of(session)?;
    let mut plain = Set::new();
    loop {
        let mut writer = Writer::new(&tale, words, plain);
        match writer.all() {
            Ok(()) => return Ok(writer.whole()),
            // What was started beside the script ends in another way: it is told by its requests.
            Err(run) => {
                plain = writer.plain;
                plain.insert(run);
            }
        }
    }
}

/// How long a script waits for a lease's end.
const PATIENCE: Micros = Micros::from_secs(70);

struct Writer<'a> {
    tale: &'a ExportedVisit,
    words: &'a Words,
    /// Runs that are told by their requests.
    plain: Set<u64>,
    now: Rehearsal,
    /// Writes that the text does.
    done: usize,
    text: String,
    shell: &'a str,
    /// What runs beside the script: its shell, its run, its number.
    held: Vec<(&'a str, u64, usize)>,
    jobs: usize,
    /// Leases whose ids are in variables.
    known: Set<usize>,
    waits: bool,
    /// Whom requests come from, once that is asked.
    root: String,
    login: bool,
}

impl<'a> Writer<'a> {
    fn new(tale: &'a ExportedVisit, words: &'a Words, plain: Set<u64>) -> Self {
        Self {
            tale,
            words,
            plain,
            now: Rehearsal::new(tale.release),
            done: 0,
            text: String::new(),
            shell: tale.lines().next().map_or("", |line| &line.shell),
            held: Vec::new(),
            jobs: 0,
            known: Set::new(),
            waits: false,
            root: String::new(),
            login: false,
        }
    }

    fn whole(&self) -> String {
        let mut text = String::from("#!/usr/bin/env bash\n");
        text.push_str(&comment("#", self.words.script));
        if self.now.has_files() {
            text.push_str("cd \"$(mktemp -d)\" || exit\n");
        }
        if self.tale.lines().any(|line| line.text.contains("alias ")) {
            text.push_str("shopt -s expand_aliases\n");
        }
        if self.waits {
            text.push_str(&format!("\n# {}\n{EXPIRED}", self.words.expired));
        }
        text + "\n" + &self.text
    }

    /// Writes everything; fails with a run that must be told by its requests.
    fn all(&mut self) -> Result<(), u64> {
        let tale = self.tale;
        for step in &tale.steps {
            self.requests(step.before);
            match &step.deed {
                Deed::Line(line) => self.line(step, line),
                Deed::End { shell } => self.end(shell)?,
                Deed::Fault(fault) => {
                    let said = (self.words.happening)(fault);
                    self.text.push_str(&comment("#", &said));
                }
                Deed::File { path, bytes } => self.file(path, bytes),
                Deed::Input { .. } | Deed::Write(_) => {}
            }
        }
        self.requests(self.tale.writes.len());
        for (.., job) in std::mem::take(&mut self.held) {
            self.text.push_str(&format!("kill \"$held_{job}\"\n"));
        }
        Ok(())
    }

    fn say(&mut self, text: &str) {
        self.text.push_str(text);
        self.text.push('\n');
    }

    /// A line as it was typed, or why it is none.
    fn line(&mut self, step: &'a HandStep, line: &'a TypedText) {
        if line.text.trim().is_empty() || is_of_the_page(&line.text) {
            return;
        }
        if line.shell != self.shell {
            self.shell = &line.shell;
            self.text.push('\n');
            self.text.push_str(&comment("#", &line.shell));
        }
        let own = |write: &Write| write.run == Some(line.run);
        let rest = self.tale.writes.get(self.done..).unwrap_or_default();
        let to = rest.iter().rposition(own).map_or(0, |at| at + 1) + self.done;
        let alone = self.is_alone(line.run, to);
        let typed = bash::line(&line.text).filter(|_| !line.go && !self.plain.contains(&line.run));
        if let Some(typed) = typed {
            let typed = bash::at_one(&with_stdin(&typed, &step.stdin), &self.tale.others);
            let leases = &self.tale.leases;
            let typed = bash::with_variables(&typed, leases, |lease| self.known.contains(&lease));
            if alone && self.keeps(line.run, &typed, to) || self.holds(step, line, &typed) {
                return;
            }
        }
        let own = rest
            .iter()
            .any(|write| own(write) && write.request.is_some());
        let why = [self.words.left_out, self.words.requests][usize::from(own)];
        let typed = line.text.replace('\n', "\n  ");
        self.text
            .push_str(&comment("#", &format!("{why}\n  {typed}")));
        if alone {
            self.requests(to);
        }
    }

    /// Whether nobody else writes before `to`.
    fn is_alone(&self, run: u64, to: usize) -> bool {
        let writes = self.tale.writes.get(self.done..to).unwrap_or_default();
        let members = writes.iter().any(|write| write.request.is_none());
        !members
            && writes
                .iter()
                .all(|write| write.run.is_none_or(|number| number == run))
    }

    /// Keeps a typed line if it does the same at a healthy member.
    fn keeps(&mut self, run: u64, typed: &str, to: usize) -> bool {
        let granted: Vec<usize> = (self.done..to)
            .filter_map(|place| match &self.tale.writes[place].request {
                Some(Request::LeaseGrant(grant)) => self.tale.leases.number(grant.id),
                _ => None,
            })
            .collect();
        let own = self.tale.uses_own;
        let needed = |lease: &usize| own || self.tale.needs(*lease, run);
        let needed: Vec<usize> = granted.iter().copied().filter(needed).collect();
        let (text, lease) = match needed[..] {
            [] => (typed.to_owned(), None),
            [lease] => match named(typed, lease) {
                Some(text) => (text + &self.own(lease), Some(lease)),
                None => return false,
            },
            _ => return false,
        };
        let mut now = self.now.clone();
        let outcome = now.run(&text);
        let mut knows = |lease| now.knows(&format!("lease_{lease}"), lease);
        if !outcome.ends
            || outcome.gave_up
            || outcome.unread
            || lease.is_some_and(|lease| !knows(lease))
        {
            return false;
        }
        if !self.is_same(&outcome, run, to) {
            return false;
        }
        self.now = now;
        self.pass(outcome.signs.len());
        lease.into_iter().for_each(|lease| self.known.insert(lease));
        self.say(&text);
        true
    }

    /// Whether lines wrote what was written next, and at least up to `to`.
    fn is_same(&self, outcome: &Outcome, run: u64, to: usize) -> bool {
        let end = self.done + outcome.signs.len();
        let wanted = self.tale.signs.get(self.done..end);
        end >= to && wanted == Some(&outcome.signs[..]) && self.is_alone(run, end)
    }

    /// Starts a line beside the script if it runs until it is ended.
    fn holds(&mut self, step: &HandStep, line: &'a TypedText, typed: &str) -> bool {
        if typed.contains('\n') || self.now.clone().run(typed).ends {
            return false;
        }
        let writes = self.tale.writes.get(self.done..).unwrap_or_default();
        let own = |write: &Write| write.run == Some(line.run);
        if step.ended.is_none() && writes.iter().any(own) {
            return false;
        }
        let until = step
            .ended
            .map_or(0, |ended| ended.saturating_sub(self.done));
        let first = writes.iter().take(until).rposition(own);
        let to = first.map_or(0, |last| last + 1) + self.done;
        let job = self.jobs + 1;
        let text = format!("{typed} &\nheld_{job}=$!\nsleep 1");
        let mut now = self.now.clone();
        let outcome = now.run(&text);
        if !outcome.ends || !self.is_same(&outcome, line.run, to) {
            return false;
        }
        self.now = now;
        self.jobs = job;
        self.pass(outcome.signs.len());
        self.held.push((&line.shell, line.run, job));
        self.say(&text);
        true
    }

    /// Ends what runs beside the script for a shell.
    fn end(&mut self, shell: &str) -> Result<(), u64> {
        let Some(place) = self.held.iter().position(|(name, ..)| *name == shell) else {
            return Ok(());
        };
        let (_, run, job) = self.held.remove(place);
        let text = format!("kill \"$held_{job}\"; wait \"$held_{job}\" 2>/dev/null");
        let mut outcome = self.now.run(&text);
        outcome.signs.extend(self.now.settled());
        let rest = self
            .tale
            .writes
            .iter()
            .rposition(|write| write.run == Some(run));
        let to = rest.map_or(0, |last| last + 1).max(self.done);
        if !self.is_same(&outcome, run, to) {
            return Err(run);
        }
        self.pass(outcome.signs.len());
        self.say(&text);
        Ok(())
    }

    fn file(&mut self, path: &str, bytes: &[u8]) {
        let name = forms::words::shell(path.as_bytes()).unwrap_or_default();
        if path.contains('/') {
            self.say(&format!("mkdir -p \"$(dirname {name})\""));
        }
        let text = match std::str::from_utf8(bytes) {
            Ok("") => format!(": > {name}"),
            Ok(text) if text.ends_with('\n') && !text.lines().any(|line| line == "END") => {
                format!("cat > {name} <<'END'\n{text}END")
            }
            _ => {
                let text = STANDARD.encode(bytes);
                format!("base64 -d > {name} <<'END'\n{text}\nEND")
            }
        };
        self.now.run(&text);
        self.say(&text);
    }

    /// So many more writes are done.
    fn pass(&mut self, writes: usize) {
        let tale = self.tale;
        for write in &tale.writes[self.done..self.done + writes] {
            self.note_root(write);
        }
        self.done += writes;
    }

    /// Writes as requests, up to one.
    fn requests(&mut self, to: usize) {
        while self.done < to {
            let write = &self.tale.writes[self.done];
            if let Some(request) = &write.request {
                let text = self.request(write, request);
                self.say(&text);
            }
            self.pass(1);
        }
    }

    fn request(&mut self, write: &Write, request: &Request) -> String {
        let text = match request {
            Request::LeaseGrant(grant) if !is_chosen(grant.id) => {
                let lease = self.tale.leases.number(grant.id).unwrap_or_default();
                self.known.insert(lease);
                let granted = format!("etcdctl{} lease grant {}", self.user(), grant.ttl);
                format!("lease_{lease}=$({granted} | cut -d' ' -f2)") + &self.own(lease)
            }
            Request::LeaseRevoke(revoke) if write.run.is_none() => {
                if let Some(text) = self.wait(revoke.id) {
                    return text;
                }
                format!("{}  # {}", self.plainly(request), self.words.ran_out)
            }
            request => self.plainly(request),
        };
        self.now.run(&text);
        text
    }

    /// Waits for a lease's end, if nothing else happens meanwhile.
    fn wait(&mut self, id: i64) -> Option<String> {
        let lease = self.tale.leases.number(id)?;
        let text = format!("expired \"$lease_{lease}\"");
        let mut now = self.now.clone();
        now.run(EXPIRED.trim_end());
        let outcome = now.run(&text);
        let alone = outcome.ends && outcome.signs == [self.tale.signs[self.done].clone()];
        let soon =
            alone && outcome.took <= PATIENCE && self.known.contains(&lease) && now.is_quiet();
        debug_assert!(!alone || outcome.signs[0].contains(&mark(lease)), "its own");
        soon.then(|| {
            self.now = now;
            self.waits = true;
            text
        })
    }

    /// A request as the line that asks for it.
    fn plainly(&self, request: &Request) -> String {
        let mut asked = Asked::Call(request.clone());
        let mut line = forms::etcdctl(&asked, self.tale.release);
        if let (Err(_), Request::Txn(txn)) = (&line, request) {
            // What it reads changes nothing.
            asked = Asked::Call(Request::Txn(without_reads(txn)));
            line = forms::etcdctl(&asked, self.tale.release);
        }
        let known = |lease| self.known.contains(&lease);
        let leases = &self.tale.leases;
        let Ok(line) = line else {
            let all = forms::forms(&asked, "127.0.0.1:2379", self.tale.release);
            return leases.replaced(&all.curl.unwrap_or_default(), |id, lease| {
                let name = format!("'$((16#$lease_{lease}))'");
                if known(lease) { name } else { id.to_owned() }
            });
        };
        let user = format!("etcdctl{}", self.user());
        let line = line.replacen("etcdctl", &user, 1);
        let Some((first, document)) = line.split_once(" <<'EOF'\n") else {
            return bash::with_variables(&line, leases, known);
        };
        if !leases.places(document).iter().any(|place| known(place.1)) {
            return line;
        }
        let signs = ['\\', '$', '`'];
        let document: String = document
            .chars()
            .flat_map(|letter| {
                signs
                    .contains(&letter)
                    .then_some('\\')
                    .into_iter()
                    .chain([letter])
            })
            .collect();
        let document = leases.replaced(&document, |_, lease| format!("${{lease_{lease}}}"));
        format!("{first} <<EOF\n{document}")
    }

    /// The variable of the lease granted last, where lines use it.
    fn own(&self, lease: usize) -> String {
        if self.tale.uses_own {
            format!("\nLEASE=$lease_{lease}")
        } else {
            String::new()
        }
    }

    fn user(&self) -> String {
        let login = self.login.then(|| format!(" --user={}", self.root));
        login.unwrap_or_default()
    }

    /// Once users count, requests come from root.
    fn note_root(&mut self, write: &Write) {
        let Some(Request::Auth(request)) = &write.request else {
            return;
        };
        match request {
            AuthRequest::UserAdd(user) if user.name == "root" => {
                self.root = format!("root:{}", user.password);
            }
            AuthRequest::UserChangePassword(user) if user.name == "root" => {
                self.root = format!("root:{}", user.password);
            }
            AuthRequest::Enable => self.login = true,
            AuthRequest::Disable => self.login = false,
            _ => {}
        }
    }
}

/// A line that grants a lease, with its id in a variable.
fn named(typed: &str, lease: usize) -> Option<String> {
    let plain = typed.trim_start().trim_start_matches("export ");
    if let Some((name, _)) = plain.split_once('=')
        && name
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    {
        return Some(format!("{typed}\nlease_{lease}=${name}"));
    }
    let simple = typed.starts_with("etcdctl ") && !typed.contains([';', '|', '&', '<', '>', '\n']);
    simple.then(|| format!("lease_{lease}=$({typed} | cut -d' ' -f2)"))
}

/// A line with what was typed for it.
fn with_stdin(typed: &str, stdin: &str) -> String {
    if stdin.is_empty() || typed.contains("<<") {
        return typed.to_owned();
    }
    let password = ["user add", "user passwd"]
        .iter()
        .any(|word| typed.contains(word));
    let (flag, stdin) = if password {
        (
            " --interactive=false",
            stdin.lines().next().unwrap_or_default(),
        )
    } else {
        ("", stdin.trim_end_matches('\n'))
    };
    // The empty line that ends a transaction counts.
    let end = if password { "\n" } else { "\n\n" };
    format!("{typed}{flag} <<'EOF'\n{stdin}{end}EOF")
}

/// Whether a line only asks the page, or breaks something, of which is told anyway.
fn is_of_the_page(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    ["sim", "goreman", "help", "?", "clear"].contains(&first) && !text.contains([';', '&'])
}

/// A transaction that only writes.
pub(super) fn without_reads(txn: &TxnRequest) -> TxnRequest {
    let mut txn = txn.clone();
    for branch in [&mut txn.success, &mut txn.failure] {
        branch.retain(|op| !matches!(op.request, Some(request_op::Request::Range(_))));
    }
    txn
}
