//! Classifies a pasted line by its words, as a command or as text such as prose and program output.

use super::{containers::sim_command_for_containers, words::strip_comment};
use ctl::{table::Program, tree};
use shell::{grammar::is_assignment, wrapper};
use units::Release;

/// The classification of a pasted line, ordered from least to most likely to be a runnable command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LineClass {
    /// Prose or program output.
    Text,
    /// A command for the author's machine that has no purpose in the simulator.
    HostCommand,
    /// A line that starts like a command, possibly by coincidence.
    LikelyCommand,
    Command,
}

/// Programs that set up or inspect a machine. They aren't needed in the simulator, where etcd is
/// already installed and running.
const HOST_PROGRAMS: &str = " cd mkdir rm mv chmod chown touch vi vim nano wget tar unzip gunzip apt \
    apt-get yum dnf apk brew snap pacman choco scoop systemctl service journalctl ps top htop jobs \
    fg bg kill killall pkill netstat ss lsof ip ifconfig ping git make pip pip3 python python3 \
    node npm cargo ssh scp rsync exit logout su docker docker-compose podman nerdctl crictl \
    kubectl minikube kind helm man which whereis whoami uname ulimit firewall-cmd setenforce \
    hostnamectl cfssl openssl ls ll less more etcdkeeper ";

/// Program names that are also common first words in prose and program output.
const AMBIGUOUS_PROGRAM_NAMES: &str =
    " node make man kind go top more less which kill service help exit host clear ";

/// Programs that aren't reported as missing, because they have no output to check. Most of them
/// change directory, or open or leave a shell.
const IGNORED_HOST_PROGRAMS: &str = " cd exit logout su clear pushd popd etcd sh bash ash ";

/// Shell keywords and builtins that can start a command line.
const SHELL_KEYWORDS: &str = " if for while until case function { ( (( [ [[ ! : . source alias unalias \
    export unset set eval read local return wait trap env sh bash ";

/// Legacy command names, mostly from etcdctl v2, for which the shell suggests the v3 equivalent.
const LEGACY_ETCDCTL_COMMANDS: &str =
    " ls set mk mkdir rm rmdir update setdir updatedir cluster-health range PUT GET ";

fn list_contains(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}

/// Classifies pasted lines as commands or text. It knows etcdctl's command names and the names that
/// the pasted text defines.
pub(super) struct LineClassifier {
    /// The names of etcdctl's commands, cached because reading its tables for every line would be
    /// too slow.
    etcdctl_commands: Vec<&'static str>,
    /// The functions and aliases that the text defines, and the variables that it uses (stored as
    /// `$x`).
    pub(super) defined_names: Vec<String>,
    /// Whether an earlier line ran `set -e`, after which any failing command stops the script.
    pub(super) errexit: bool,
}

impl LineClassifier {
    pub(super) fn new(defined_names: Vec<String>) -> Self {
        Self {
            etcdctl_commands: ctl::command_names().collect(),
            defined_names,
            errexit: false,
        }
    }

    /// Classifies a line. A line whose failure can stop the script (`||` or `set -e`) counts as a
    /// command even if the simulator lacks its program: dropping it would let the following lines
    /// run unguarded.
    pub(super) fn classify(&self, line: &str) -> LineClass {
        let line = strip_comment(line);
        let class = self.classify_by_first_words(line);
        let starts_command = |ch: char| ch.is_ascii_lowercase() || "./$".contains(ch);
        let guards = self.errexit || line.contains(" || ");
        if guards && line.trim_start().starts_with(starts_command) && !is_prose(line) {
            return class.max(LineClass::LikelyCommand);
        }
        class
    }

    fn classify_by_first_words(&self, line: &str) -> LineClass {
        let mut words = line
            .split_whitespace()
            .filter(|word| *word != "\\")
            .peekable();
        let Some(first) = words.peek().copied() else {
            return LineClass::Text;
        };
        if is_assignment(first.as_bytes()) {
            return self.classify_assignment(line, first);
        }
        let rest: Vec<&str> = words.skip(1).take(30).collect();
        let next = rest.first().copied().unwrap_or_default();
        let name = first.trim_start_matches(['(', '{']);
        let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.strip_suffix(".exe").unwrap_or(name);
        // A stack trace has lines such as `main.main()`, and a log has `connect() failed`.
        let has_body = next.is_empty() || next.starts_with(['{', '(']);
        let defines_function =
            (first.ends_with("()") && !first.contains('.') && has_body) || next == "()";
        match name {
            // This is Go, in a block that is labeled as shell.
            _ if next == ":=" => LineClass::Text,
            "etcdctl" | "etcdutl" if self.looks_like_etcdctl_args(&rest) => LineClass::Command,
            "etcd" if next.starts_with('-') => LineClass::Command,
            "etcd" if next.is_empty() || next == "&" => LineClass::HostCommand,
            "curl" if rest.iter().any(|word| may_be_member_url(word)) => LineClass::Command,
            "sim" | "goreman" | "redis-cli" if !is_prose(line) => LineClass::Command,
            "go" if next == "run" => LineClass::Command,
            "kill" if next.starts_with('$') => LineClass::LikelyCommand,
            "curl" | "go" => LineClass::HostCommand,
            _ if defines_function || self.defined_names.iter().any(|defined| defined == name) => {
                LineClass::Command
            }
            _ if acts_on_member(line) => LineClass::Command,
            "k" | "k3s" | "microk8s" | "minikube" | "podman-compose" if rest.contains(&"exec") => {
                self.classify_wrapped_command(name, &rest)
            }
            _ if is_wrapper(name) => self.classify_wrapped_command(name, &rest),
            "watch" if self.is_unix_watch(&rest) => LineClass::HostCommand,
            "export" | "alias" | "readonly" | "declare" | "typeset" if next.contains('=') => {
                LineClass::Command
            }
            "declare" | "typeset" if next.starts_with('-') => LineClass::Command,
            // The variable holds the program, as in `$ETCDCTL put a 1`.
            _ if is_variable(first) && self.etcdctl_commands.contains(&next) => LineClass::Command,
            "for" if rest.get(1) == Some(&"in") && line.ends_with(';') => LineClass::LikelyCommand,
            _ if line.starts_with("$env:") => LineClass::HostCommand,
            _ if is_prose(line) => LineClass::Text,
            "echo" | "printf" => LineClass::Command,
            _ if list_contains(SHELL_KEYWORDS, first) => {
                classify_line_starting_with_keyword(first, &rest)
            }
            _ if shell::program_names().any(|program| program == name) => LineClass::LikelyCommand,
            _ if first == name
                && self.etcdctl_commands.contains(&name)
                && self.is_plausible_etcdctl_command(&rest, name) =>
            {
                LineClass::LikelyCommand
            }
            "help" | "clear" if next.is_empty() => LineClass::LikelyCommand,
            _ if list_contains(HOST_PROGRAMS, name) => LineClass::HostCommand,
            _ => LineClass::Text,
        }
    }

    /// Returns whether the line starts with an etcdctl command, such as `get`, without the program
    /// name.
    pub(super) fn starts_with_etcdctl_command(&self, line: &str) -> bool {
        self.etcdctl_commands.contains(&first_word(line))
    }

    /// Classifies a line that starts with an assignment. `LEASE=…` is a command, but `a=1` could
    /// just as well be program output.
    fn classify_assignment(&self, line: &str, first: &str) -> LineClass {
        let name = first.split('=').next().unwrap_or_default();
        let rest = line.split_once(first).map_or("", |(_, rest)| rest);
        let rest = rest.trim_start_matches(['\\', '\n', ' ', '\t']);
        if first.contains("=<") && line.trim_end().ends_with('>') {
            return LineClass::Command;
        }
        let substitutes = ["$(", "`", "=$"].iter().any(|marker| line.contains(marker));
        let is_list = first.ends_with(';') || rest.starts_with([';', '&', '|']);
        let continues_value = first.contains(['"', '\'', '(', '\\']);
        if !rest.is_empty() && !substitutes && !continues_value {
            let class = self.classify(rest.trim_start_matches([';', '&', '|']));
            if class == LineClass::Command || !(is_list || is_assignment(rest.as_bytes())) {
                return class;
            }
        }
        let is_uppercase = !name.bytes().any(|byte| byte.is_ascii_lowercase());
        if is_uppercase
            || substitutes
            || self
                .defined_names
                .iter()
                .any(|word| word.strip_prefix('$') == Some(name))
        {
            LineClass::Command
        } else {
            LineClass::Text
        }
    }

    /// Returns whether the words after `etcdctl` look like arguments rather than a sentence about
    /// etcdctl.
    fn looks_like_etcdctl_args(&self, rest: &[&str]) -> bool {
        let is_verb = |word: &str| {
            self.etcdctl_commands.contains(&word) || list_contains(LEGACY_ETCDCTL_COMMANDS, word)
        };
        // etcdctl prints `etcdctl version: 3.5.1` and `etcdctl - A simple command line client`.
        if rest
            .first()
            .is_some_and(|word| *word == "-" || word.ends_with(':'))
        {
            return false;
        }
        let flags = rest.iter().take_while(|word| word.starts_with('-')).count();
        rest.len() < 4 || flags > 0 || rest.first().is_some_and(|word| is_verb(word))
    }

    /// Returns whether these arguments are for the Unix `watch`, which reruns a command, rather
    /// than for `etcdctl watch`.
    fn is_unix_watch(&self, rest: &[&str]) -> bool {
        let is_flag =
            |text: &&&str| text.starts_with('-') || text.bytes().all(|byte| byte.is_ascii_digit());
        let flags = rest.iter().take_while(is_flag).count();
        let interval = rest.iter().take(flags).any(|word| word.starts_with("-n"));
        let inner = rest[flags..].join(" ");
        let inner = inner.trim_matches(['\'', '"']);
        let class = self.classify(inner);
        interval
            || class == LineClass::Command
            || class == LineClass::HostCommand && !starts_with_ambiguous_name(inner)
    }

    /// Classifies a wrapper command, such as `sudo` or `docker exec`, by the command that it runs.
    fn classify_wrapped_command(&self, name: &str, rest: &[&str]) -> LineClass {
        let words: Vec<&str> = [name].into_iter().chain(rest.iter().copied()).collect();
        let Some((index, _)) = wrapper::find_wrapped_command(&words) else {
            return LineClass::HostCommand;
        };
        let inner = words.get(index..).unwrap_or_default();
        if name == "ssh"
            && inner
                .first()
                .is_some_and(|word| word.starts_with(['\'', '"']))
        {
            let script = inner.join(" ");
            let commands = script.trim_matches(['\'', '"']).split([';', '&']);
            let classes = commands.map(|command| self.classify(command.trim()));
            return classes.fold(LineClass::HostCommand, LineClass::max);
        }
        let name = inner.first().and_then(|path| path.rsplit('/').next());
        match name {
            Some("sh" | "bash" | "ash") if inner.len() > 2 => LineClass::Command,
            Some(_) => match self.classify(&inner.join(" ")) {
                LineClass::Text if name == Some("time") => LineClass::Text,
                class => class.max(LineClass::HostCommand),
            },
            None => LineClass::HostCommand,
        }
    }

    /// Returns whether the etcdctl command `name` could accept these arguments. It rejects output
    /// such as `lease 12ab granted`.
    fn is_plausible_etcdctl_command(&self, rest: &[&str], name: &str) -> bool {
        let words: Vec<Vec<u8>> = [name]
            .iter()
            .chain(rest)
            .map(|word| word.as_bytes().to_vec())
            .collect();
        let found = tree::find(Program::ctl(Release::V3_7), &words);
        let quoted = rest
            .iter()
            .any(|word| word.contains(['"', '\'', '$', '|', ';', '&']));
        found.is_ok_and(|(command, args)| {
            let positional = args.iter().take_while(|bytes| !bytes.starts_with(b"#"));
            let positional = positional.filter(|bytes| !bytes.starts_with(b"-")).count();
            let takes_subprocess = ["watch", "lock"].contains(&name);
            let arg_count_fits = positional
                <= command.arg_placeholders().count().max(1) + usize::from(args.len() > positional);
            if command.is_group() {
                positional == 0
            } else {
                quoted || takes_subprocess || arg_count_fits
            }
        })
    }
}

fn acts_on_member(line: &str) -> bool {
    let first = line.split([';', '&']).next().unwrap_or_default();
    sim_command_for_containers(first, &[]).is_some()
}

fn is_variable(word: &str) -> bool {
    word.trim_start_matches('"').starts_with('$') && !referenced_variables(word).is_empty()
}

/// Whether an argument of curl may be the URL of an etcd member.
pub(super) fn may_be_member_url(word: &str) -> bool {
    let has_variable_host = is_variable(word.split_once("://").map_or(word, |(_, rest)| rest));
    let names_etcd = word.contains("/v3/") || word.contains("ETCD");
    word.contains("79")
        || word.contains("ENDPOINT")
        || (has_variable_host && names_etcd && !word.contains(".tar"))
}

/// Whether a line that stands below a command could be another command instead of its output.
pub fn may_be_command(line: &str) -> bool {
    let line = line.trim();
    // `lease 12ab granted` starts like an etcdctl command.
    let is_known = is_known_program(first_word(line)) && line.contains(' ');
    is_known || has_command_syntax(line) && !is_assignment(line.as_bytes())
}

/// Whether a line that names no known program still has the form of a command: it is an assignment,
/// runs a script, or has a flag or a shell operator.
pub(super) fn has_command_syntax(line: &str) -> bool {
    let line = strip_comment(line).trim();
    let is_syntax = |word: &str| {
        let is_flag = word.starts_with('-') && word.contains(char::is_alphabetic);
        is_flag || is_variable(word) || ["|", "&&", ">", ">>"].contains(&word)
    };
    let starts_with_name =
        line.starts_with(|ch: char| ch.is_ascii_lowercase() || "/$".contains(ch));
    is_assignment(line.as_bytes())
        || line.starts_with("./")
        || (starts_with_name && !is_prose(line) && line.split_whitespace().any(is_syntax))
}

fn is_wrapper(name: &str) -> bool {
    let wrappers =
        "sudo doas time nohup winpty docker podman nerdctl docker-compose crictl kubectl oc ssh";
    list_contains(wrappers, name)
}

/// Whether `name` is a program, a keyword or a builtin other than etcdctl.
pub(super) fn is_known_program(name: &str) -> bool {
    let others = "etcd sim goreman k k3s microk8s echo printf";
    [HOST_PROGRAMS, SHELL_KEYWORDS, others]
        .iter()
        .any(|list| list_contains(list, name))
        || is_wrapper(name)
        || shell::program_names().any(|program| program == name)
}

fn first_word(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

/// Returns whether the line's first word is both a program name and an ordinary word, such as
/// `make`.
pub(super) fn starts_with_ambiguous_name(line: &str) -> bool {
    list_contains(AMBIGUOUS_PROGRAM_NAMES, first_word(line))
}

/// Returns the program or host that the simulator would need in order to run a command written for
/// the author's machine. Returns `None` for commands with no output to check, such as `cd`.
pub(super) fn missing_dependency(line: &str) -> Option<String> {
    let mut words: Vec<&str> = line.split_whitespace().collect();
    let assignment_count = words
        .iter()
        .take_while(|word| is_assignment(word.as_bytes()))
        .count();
    words.drain(..assignment_count);
    while list_contains(" sudo doas time nohup ", words.first()?) {
        let (index, _) = wrapper::find_wrapped_command(&words)?;
        words.drain(..index.min(words.len()));
    }
    if is_wrapper(words.first()?) {
        let inner = wrapper::find_wrapped_command(&words).and_then(|(index, _)| words.get(index));
        let is_ignored = inner.is_some_and(|inner| {
            list_contains(
                IGNORED_HOST_PROGRAMS,
                inner.rsplit('/').next().unwrap_or_default(),
            )
        });
        return (!is_ignored).then(|| words[0].to_owned());
    }
    let url = words
        .iter()
        .find_map(|word| word.split_once("://"))
        .filter(|_| words[0] == "curl");
    if let Some((_, rest)) = url {
        let host = rest.split(['/', '\'', '"']).next().unwrap_or_default();
        return Some(host.to_owned());
    }
    let name = words[0].rsplit(['/', '\\']).next().unwrap_or_default();
    let name = name.strip_suffix(".exe").unwrap_or(name);
    (!list_contains(IGNORED_HOST_PROGRAMS, name) && !name.starts_with('$')).then(|| name.to_owned())
}

/// Classifies a line that starts with a shell keyword. A leading bracket may be JSON instead of a
/// command.
fn classify_line_starting_with_keyword(first: &str, rest: &[&str]) -> LineClass {
    match first {
        "[" | "[[" if !rest.iter().any(|word| word.starts_with(']')) => LineClass::Text,
        "{" | "(" | "." | "!" | ":" if !rest.concat().contains(char::is_alphanumeric) => {
            LineClass::Text
        }
        _ => LineClass::LikelyCommand,
    }
}

/// Returns whether a line looks like a sentence, a heading or Markdown markup.
pub(super) fn is_prose(line: &str) -> bool {
    let line = line.trim();
    let has_cjk_ending = line.ends_with(['：', '。', '，', '；', '！', '？', '、']);
    let words = line.split_whitespace().count();
    let first = line.chars().next().unwrap_or(' ');
    let sentence = words > 2
        && line.ends_with(['.', ':', ',', ';', '!', '?'])
        && !line.contains(['$', '|', '"', '\'', '='])
        && first.is_alphabetic();
    let is_markup = ["```", "## ", "* ", "- ", "> ", "//"]
        .iter()
        .any(|prefix| line.starts_with(prefix));
    let is_uppercase = words > 2 && first.is_uppercase() && !line.contains(['=', '(']);
    has_cjk_ending || sentence || is_markup || is_uppercase
}

/// Returns the names of the shell variables that `text` references, without duplicates.
pub fn referenced_variables(text: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for (index, _) in text.match_indices('$') {
        let rest = text[index + 1..].trim_start_matches('{');
        let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        let name = &rest[..rest.bytes().take_while(is_name_byte).count()];
        let is_name = name.starts_with(|ch: char| !ch.is_ascii_digit());
        if is_name && names.iter().all(|known| known != name) {
            names.push(name.to_owned());
        }
    }
    names
}

/// Whether a command is `set -e`, `set -euo pipefail` or `set -o errexit`.
pub(super) fn sets_errexit(command: &str) -> bool {
    let enables = |word: &str| word == "errexit" || (word.starts_with('-') && word.contains('e'));
    first_word(command) == "set" && command.split_whitespace().any(enables)
}
