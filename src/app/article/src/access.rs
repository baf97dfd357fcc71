//! Describes what a command may read and change, judging by its text.
//!
//! The description errs toward too much, because it only decides whether a difference is certain.

use crate::{
    PlannedCommand, adapter::assigned_variables, output_forms::is_txn_result,
    usage_lines::is_argument_name,
};
use paste::EtcdctlCall;

/// Programs that install software or look at a machine, and so change nothing in etcd.
const HARMLESS_PROGRAMS: &str = "alias apk apt apt-get brew cd cfssl cfssljson chmod chown clear cls cp date df \
    dnf echo env export find firewall-cmd free git gunzip history hostname hostnamectl id ifconfig install ip \
    journalctl ln lsof make man mkdir mv nano netstat openssl ping printf ps pwd rm rsync scp sed setenforce \
    sleep ss tar tee top touch uname unzip useradd vi vim watch wget which whoami yum";

/// Programs that only read the files that they name.
const FILE_VIEWERS: &str = "cat dir du file grep head less ll ls more stat tail tree type wc";

/// Programs that start and stop servers or containers.
const SERVICE_PROGRAMS: &str = "crictl docker docker-compose etcd goreman helm kill killall kind minikube \
    nerdctl pkill podman service sim systemctl";

/// Subcommands of those programs that only look.
const READING_VERBS: &str =
    "config describe get images inspect list logs ls ps pull status version --version";

/// Words that follow the name of a command in a sentence.
const SENTENCE_WORDS: &str = "and or to command commands is 命令 和";

/// The endings of the gateway's paths that only read keys.
const READING_PATHS: [&str; 2] = ["/kv/range", "/watch"];

const AUTH_ERRORS: [&str; 5] = [
    "permission denied",
    "user name",
    "role name",
    "authentication",
    "auth token",
];

pub(crate) const CONNECTION_ERRORS: [&str; 8] = [
    "deadline exceeded",
    "refused",
    "timed out",
    "no leader",
    "unhealthy",
    "no available endpoints",
    "no such host",
    "curl: (",
];

/// A part of the state of the cluster or the shell, other than keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Resource {
    Revisions,
    Leases,
    Locks,
    Auth,
    Members,
    Variable(String),
    /// The login and the endpoints, as a file that is sourced may set them.
    Environment,
    /// A file, by the last part of its path.
    File(String),
}

impl Resource {
    /// Whether this decides what a command sends, and not only what it receives.
    pub(crate) const fn is_input(&self) -> bool {
        matches!(self, Self::Variable(_) | Self::File(_))
    }
}

/// One key, or all keys with a prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Keys {
    pub start: String,
    pub is_prefix: bool,
}

impl Keys {
    fn with_prefix(prefix: &str) -> Self {
        Self {
            start: prefix.to_owned(),
            is_prefix: true,
        }
    }

    pub(crate) fn one(key: &str) -> Self {
        Self {
            start: key.to_owned(),
            is_prefix: false,
        }
    }

    pub(crate) fn all() -> Self {
        Self::with_prefix("")
    }

    pub(crate) fn of(call: &EtcdctlCall) -> Self {
        let key = call.operands.first().map_or("", |key| unquote(key));
        let has_end = call.path != "put" && call.operands.len() > 1;
        let literal = key
            .split(['$', '<', '{', '`', '*', '\\'])
            .next()
            .unwrap_or_default();
        match () {
            () if has_end || call.flags.contains(&"from-key") => Self::all(),
            () if literal != key || key.is_empty() || call.flags.contains(&"prefix") => {
                Self::with_prefix(literal)
            }
            () => Self::one(key),
        }
    }

    /// Like [`Self::of`], but returns `None` if the command may not affect all of those keys.
    pub(crate) fn exactly_of(call: &EtcdctlCall) -> Option<Self> {
        let keys = Self::of(call);
        let is_literal = call
            .operands
            .first()
            .is_some_and(|key| unquote(key) == keys.start);
        (is_literal && (call.path == "put" || call.operands.len() == 1)).then_some(keys)
    }

    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        let covers =
            |outer: &Self, inner: &Self| outer.is_prefix && inner.start.starts_with(&outer.start);
        self.start == other.start || covers(self, other) || covers(other, self)
    }
}

pub(crate) fn unquote(word: &str) -> &str {
    word.trim_matches(['"', '\''])
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}

/// Returns the etcdctl commands in a line, even if it is prose, or passes them to another program.
pub(crate) fn find_calls(line: &str) -> Vec<EtcdctlCall> {
    let mut calls = paste::find_etcdctl_calls(line);
    if calls.is_empty()
        && let Some(at) = line.find("etcdctl ").or_else(|| line.find("etcdutl "))
    {
        let command = line[at..]
            .split(['`', '，', '。'])
            .next()
            .unwrap_or_default();
        calls = paste::find_etcdctl_calls(command);
        if calls.is_empty() {
            calls = paste::find_etcdctl_calls(&command.replace(['"', '\''], ""));
        }
    }
    calls
}

/// Returns the requests that a transaction in a here-document ran, given its `output`.
pub(crate) fn find_executed_requests(line: &str, output: &[String]) -> Vec<EtcdctlCall> {
    let result = output.iter().find(|row| is_txn_result(row));
    let Some(result) = result.filter(|_| line.contains("<<") && !line.contains("<<<")) else {
        return Vec::new();
    };
    let rows: Vec<&str> = line.lines().skip(1).collect();
    let branch = rows
        .split(|row| row.trim().is_empty())
        .nth(if result == "SUCCESS" { 1 } else { 2 });
    branch
        .into_iter()
        .flatten()
        .flat_map(|row| paste::find_etcdctl_calls(row))
        .collect()
}

/// Returns the variables that the shell would expand in a line.
pub(crate) fn expanded_variables(line: &str) -> Vec<String> {
    let (mut quote, mut expanded) = (None, String::new());
    for ch in paste::strip_comment(line).chars() {
        match (quote, ch) {
            (None, '\'' | '"') => quote = Some(ch),
            (Some(open), _) if open == ch => quote = None,
            (Some('\''), _) => continue,
            _ => {}
        }
        expanded.push(ch);
    }
    paste::referenced_variables(&expanded)
}

/// What a command may read and change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Access {
    pub calls: Vec<EtcdctlCall>,
    pub reads: Vec<Resource>,
    pub writes: Vec<Resource>,
    /// The requests in a transaction's text.
    pub txn_requests: Vec<EtcdctlCall>,
    pub read_keys: Vec<Keys>,
    pub written_keys: Vec<Keys>,
    /// Whether the command may start a server on other data, or is a program that may write anything.
    pub may_replace_data: bool,
}

impl Access {
    /// Describes an etcdctl command that the article mentions without running it.
    pub(crate) fn of_mention(row: &str) -> Self {
        let mut access = Self::default();
        // In a sentence, the words after `etcdctl user` are not its arguments.
        let is_complete = |call: &EtcdctlCall| match call.path {
            "auth enable" | "auth disable" => true,
            "user" | "role" | "auth" | "lease" | "member" | "txn" => false,
            "put" | "del" if call.operands.len() > 2 => false,
            _ => call
                .operands
                .first()
                .is_some_and(|word| !is_argument_name(word) && !is_listed(word, SENTENCE_WORDS)),
        };
        for call in find_calls(row).into_iter().filter(is_complete) {
            access.add_call(&call, row);
        }
        access
    }

    /// `output` is what the command printed in the simulation.
    pub(crate) fn of(step: &PlannedCommand, output: &[String]) -> Self {
        let line = paste::strip_comment(&step.command.line);
        if paste::only_prints_help(line) {
            return Self::default();
        }
        let mut access = Self {
            calls: find_calls(line),
            ..Self::default()
        };
        for call in access.calls.clone() {
            access.add_call(&call, line);
        }
        access.add_variables_and_files(line);
        if access.calls.is_empty() || step.command.changes.contains(&paste::Change::Member) {
            access.add_other_program(line);
        }
        let rows = || step.printed.iter().map(|(_, row)| row).chain(output);
        let shows =
            |phrases: &[&str]| rows().any(|row| phrases.iter().any(|phrase| row.contains(phrase)));
        if shows(&AUTH_ERRORS) {
            access.reads.extend([Resource::Auth, Resource::Environment]);
        }
        if shows(&CONNECTION_ERRORS) {
            access
                .reads
                .extend([Resource::Members, Resource::Environment]);
        }
        access
    }

    pub(crate) fn has_flag(&self, flag: &str) -> bool {
        self.calls.iter().any(|call| call.flags.contains(&flag))
    }

    fn update(&mut self, resource: Resource) {
        self.reads.push(resource.clone());
        self.writes.push(resource);
    }

    fn write_keys(&mut self, keys: Keys) {
        self.written_keys.push(keys);
        self.writes.push(Resource::Revisions);
    }

    fn update_all_data(&mut self) {
        self.read_keys.push(Keys::all());
        self.write_keys(Keys::all());
        self.reads.push(Resource::Revisions);
        self.update(Resource::Leases);
    }

    fn add_call(&mut self, call: &EtcdctlCall, line: &str) {
        let has = |flag: &str| call.flags.contains(&flag);
        if has("help") {
            return;
        }
        let sorts_by_history = || {
            ["CREATE", "MODIFY", "VERSION"]
                .iter()
                .any(|target| line.to_uppercase().contains(target))
        };
        if has("rev") || has("write-out") || (has("sort-by") && sorts_by_history()) {
            self.reads.push(Resource::Revisions);
        }
        let (group, verb) = call.path.split_once(' ').unwrap_or((call.path, ""));
        let only_reads = ["get", "list", "status", "timetolive"].contains(&verb);
        match group {
            "get" | "watch" => self.read_keys.push(Keys::of(call)),
            "put" | "del" => {
                if group == "del" || has("prev-kv") || has("ignore-value") || has("ignore-lease") {
                    self.read_keys.push(Keys::of(call));
                }
                self.write_keys(Keys::of(call));
                if has("lease") {
                    self.update(Resource::Leases);
                }
            }
            "txn" => self.add_transaction(line),
            "lock" | "elect" => self.update(Resource::Locks),
            "compaction" => self.update(Resource::Revisions),
            "lease" if only_reads => self.reads.push(Resource::Leases),
            "lease" => self.update(Resource::Leases),
            "user" | "role" | "auth" if only_reads => self.reads.push(Resource::Auth),
            "user" | "role" | "auth" => self.update(Resource::Auth),
            "member" if !only_reads => self.update(Resource::Members),
            "member" | "endpoint" | "move-leader" => self.reads.push(Resource::Members),
            "make-mirror" => self.update_all_data(),
            _ => {}
        }
    }

    fn add_transaction(&mut self, line: &str) {
        let text = line.replace("\\n", "\n");
        let requests = text.lines().filter(|row| {
            ["put ", "del ", "get "]
                .iter()
                .any(|verb| row.starts_with(verb))
        });
        self.txn_requests = requests.flat_map(paste::find_etcdctl_calls).collect();
        // Each comparison, as the text before its key and the text from the key on.
        let comparisons = text
            .match_indices("(\"")
            .map(|(at, _)| (&text[..at], &text[at + 2..]));
        let mut read = Vec::new();
        let mut reads_history = text.contains("--rev");
        for (before, rest) in comparisons {
            reads_history |= !before.ends_with("value") && !before.ends_with("val");
            // Any earlier write shifts the revision that the author copied into a comparison.
            let is_revision = ["mod", "create", "m", "c"]
                .iter()
                .any(|target| before.ends_with(target));
            let operand = rest.lines().next().unwrap_or_default();
            read.extend((is_revision && !operand.ends_with("\"0\"")).then(Keys::all));
            read.push(Keys::one(rest.split('"').next().unwrap_or_default()));
        }
        let reading = self
            .txn_requests
            .iter()
            .filter(|call| call.path != "put" || !call.flags.is_empty());
        read.extend(reading.map(Keys::of));
        if self.txn_requests.is_empty() || text.contains(['$', '\\', '`']) {
            (read, reads_history) = (vec![Keys::all()], true);
        }
        self.read_keys.extend(read);
        self.reads
            .extend(reads_history.then_some(Resource::Revisions));
        let writing = self.txn_requests.iter().filter(|call| call.path != "get");
        let written: Vec<Keys> = writing.map(Keys::of).collect();
        // The requests may come from a file, or from input that the article doesn't show.
        if written.is_empty() && !text.contains("\nget ") {
            self.write_keys(Keys::all());
        }
        written.into_iter().for_each(|keys| self.write_keys(keys));
    }

    fn add_variables_and_files(&mut self, line: &str) {
        let mut names = expanded_variables(line);
        if !self.calls.is_empty() {
            names.extend(["ETCDCTL_USER", "ETCDCTL_PASSWORD"].map(str::to_owned));
        }
        self.reads.extend(names.into_iter().map(Resource::Variable));
        let assigned = assigned_variables(line).filter(|name| !name.starts_with('-'));
        self.writes
            .extend(assigned.map(|name| Resource::Variable(name.to_owned())));
        // The keys and values of other etcdctl commands only look like paths.
        let uses_files = self
            .calls
            .iter()
            .all(|call| call.path.starts_with("snapshot"))
            || line.contains(['<', '>', '|', '(']);
        let words = line
            .lines()
            .next()
            .unwrap_or_default()
            .split([' ', '=', '<', '>', ')']);
        let names = words.filter_map(|word| unquote(word).rsplit('/').next());
        let program = line.split_whitespace().next().unwrap_or_default();
        let only_reads = is_listed(program, FILE_VIEWERS) && !line.contains(['>', '|', ';', '&']);
        for name in names.filter(|name| uses_files && name.contains('.') && !name.contains(':')) {
            let file = Resource::File(name.to_owned());
            self.writes.extend((!only_reads).then(|| file.clone()));
            self.reads.push(file);
        }
    }

    fn add_other_program(&mut self, line: &str) {
        let is_prefix =
            |word: &&str| word.contains('=') || ["sudo", "nohup", "time"].contains(word);
        let mut words = line.split_whitespace().skip_while(is_prefix);
        let Some(program) = words.next().and_then(|path| path.rsplit('/').next()) else {
            return;
        };
        let only_reads = words.any(|word| is_listed(word, READING_VERBS));
        let is_assignment = line
            .split_whitespace()
            .next()
            .is_some_and(|word| word.contains("=$(") || word.contains("=`"));
        match program {
            _ if is_assignment
                || is_listed(program, HARMLESS_PROGRAMS)
                || is_listed(program, FILE_VIEWERS) => {}
            "source" | "." => self.writes.push(Resource::Environment),
            "curl"
                if line.matches("/v3").count() == 1
                    && READING_PATHS.iter().any(|path| line.contains(path)) =>
            {
                self.read_keys.push(Keys::all());
                self.reads.extend([Resource::Revisions, Resource::Leases]);
            }
            "curl" if line.contains("/v3") => self.update_all_data(),
            "curl" => self.reads.push(Resource::Members),
            "kubectl" | "k" | "oc" if !line.contains("etcdctl") => {
                self.write_keys(Keys::with_prefix("/registry"));
                if !only_reads {
                    self.writes.push(Resource::Members);
                }
            }
            _ if is_listed(program, SERVICE_PROGRAMS) => {
                if !only_reads
                    && (program != "docker" || line.contains("etcd") || line.contains("compose"))
                {
                    self.writes.push(Resource::Members);
                    self.may_replace_data = !["sim", "kill", "killall", "pkill"].contains(&program)
                        && !line.contains(" stop ");
                }
            }
            // An unknown subcommand reads nothing, but the author may have meant a write.
            "etcdutl" => {}
            "etcdctl" if !line.contains('$') => {
                self.write_keys(Keys::all());
                self.writes.push(Resource::Leases);
            }
            _ if line.contains("etcdctl") || line.contains("go run") => self.update_all_data(),
            // A script, a function or a program.
            _ => {
                self.read_keys.push(Keys::all());
                self.may_replace_data = true;
            }
        }
    }
}
