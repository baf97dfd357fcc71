//! What the words of a line say about it: a command, prose, or something a program printed.

use ctl::{table::Program, tree};
use shell::{grammar::is_assignment, wrapper};
use units::Release;

/// What a line may be, by its first words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Look {
    /// Nothing that runs.
    Text,
    /// A command of the author's machine that has nothing to do here.
    Elsewhere,
    /// It may be a command, or begin like one by chance.
    Likely,
    Command,
}

/// Programs that prepare a machine or tell of it: here etcd is installed and runs.
const ELSEWHERE: &str = " cd mkdir rm mv chmod chown touch vi vim nano wget tar unzip gunzip apt \
    apt-get yum dnf apk brew snap pacman choco scoop systemctl service journalctl ps top htop jobs \
    fg bg kill killall pkill netstat ss lsof ip ifconfig ping git make pip pip3 python python3 \
    node npm cargo ssh scp rsync exit logout su docker docker-compose podman nerdctl crictl \
    kubectl minikube kind helm man which whereis whoami uname ulimit firewall-cmd setenforce \
    hostnamectl cfssl openssl ls ll less more etcdkeeper ";

/// Those of them that begin sentences and printed lines as well.
const WORDS: &str = " node make man kind go top more less which kill service help exit host clear ";

/// Those that leave nothing to check: they go somewhere, or open a shell.
const SILENT: &str = " cd exit logout su clear pushd popd etcd sh bash ash ";

/// Words of the language of shells, behind which a command stands.
const KEYWORDS: &str = " if for while until case function { ( (( [ [[ ! : . source alias unalias \
    export unset set eval read local return wait trap env sh bash ";

/// Commands of etcdctl 2, which the shell answers with those of today.
const OLD: &str = " ls set mk mkdir rm rmdir update setdir updatedir cluster-health range PUT GET ";

fn lists(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}

/// The names that a text can begin a command with.
pub(super) struct Known {
    /// etcdctl's commands: reading its tables for every line would take too long.
    verbs: Vec<&'static str>,
    /// Functions and short names that the text defines, and variables (`$x`) that it uses.
    pub(super) own: Vec<String>,
    /// An earlier line of the text ran `set -e`, which makes every command a guard.
    pub(super) errexit: bool,
}

impl Known {
    pub(super) fn new(own: Vec<String>) -> Self {
        Self {
            verbs: ctl::commands().collect(),
            own,
            errexit: false,
        }
    }

    /// What a line looks like. A line that guards the lines after it counts as a command even if
    /// its program is missing here: leaving it out would let them run unguarded.
    pub(super) fn look(&self, line: &str) -> Look {
        let look = self.look_at_words(line);
        let starts_command = |letter: char| letter.is_ascii_lowercase() || "./$".contains(letter);
        let guards = self.errexit || line.contains(" || ");
        if guards && line.trim_start().starts_with(starts_command) && !is_prose(line) {
            return look.max(Look::Likely);
        }
        look
    }

    fn look_at_words(&self, line: &str) -> Look {
        let mut words = line.split_whitespace().peekable();
        let Some(first) = words.peek().copied() else {
            return Look::Text;
        };
        if is_assignment(first.as_bytes()) {
            return self.assignment(line, first);
        }
        let rest: Vec<&str> = words.skip(1).take(30).collect();
        let next = rest.first().copied().unwrap_or_default();
        let name = first.trim_start_matches(['(', '{']);
        let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.strip_suffix(".exe").unwrap_or(name);
        let defines = first.ends_with("()") || next == "()";
        match name {
            "etcdctl" | "etcdutl" if self.is_ctl(&rest) => Look::Command,
            "etcd" if next.starts_with('-') => Look::Command,
            "etcd" if next.is_empty() || next == "&" => Look::Elsewhere,
            "curl"
                if rest
                    .iter()
                    .any(|word| word.contains("79") || word.contains("ENDPOINT")) =>
            {
                Look::Command
            }
            "sim" | "goreman" | "redis-cli" if !is_prose(line) => Look::Command,
            "go" if next == "run" => Look::Command,
            "kill" if next.starts_with('$') => Look::Likely,
            "curl" | "go" => Look::Elsewhere,
            _ if defines || self.own.iter().any(|own| own == name) => Look::Command,
            _ if wraps(name) => self.wrapped(name, &rest),
            "watch" if self.repeats(&rest) => Look::Elsewhere,
            "export" | "alias" if next.contains('=') => Look::Command,
            _ if line.starts_with("$env:") => Look::Elsewhere,
            _ if is_prose(line) => Look::Text,
            "echo" | "printf" => Look::Command,
            _ if lists(KEYWORDS, first) => keyword(first, &rest),
            _ if shell::programs().any(|program| program == name) => Look::Likely,
            _ if first == name && self.verbs.contains(&name) && self.is_plausible(&rest, name) => {
                Look::Likely
            }
            "help" | "clear" if next.is_empty() => Look::Likely,
            _ if lists(ELSEWHERE, name) => Look::Elsewhere,
            _ => Look::Text,
        }
    }

    /// Whether a line begins with a command of etcdctl that lacks the program's name.
    pub(super) fn is_verb(&self, line: &str) -> bool {
        self.verbs.contains(&first(line))
    }

    /// `LEASE=…` in a script; `a=1` is as likely something printed.
    fn assignment(&self, line: &str, first: &str) -> Look {
        let name = first.split('=').next().unwrap_or_default();
        let rest = line.trim_start()[first.len()..].trim_start();
        if first.contains("=<") && line.trim_end().ends_with('>') {
            return Look::Command;
        }
        let substitutes = ["$(", "`", "=$"].iter().any(|sign| line.contains(sign));
        if !rest.is_empty() && !substitutes && !first.contains(['"', '\'']) {
            return self.look(rest);
        }
        let great = !name.bytes().any(|byte| byte.is_ascii_lowercase());
        if great
            || substitutes
            || self
                .own
                .iter()
                .any(|word| word.strip_prefix('$') == Some(name))
        {
            Look::Command
        } else {
            Look::Text
        }
    }

    /// Whether words make a line of etcdctl, and not a sentence about it.
    fn is_ctl(&self, rest: &[&str]) -> bool {
        let is_verb = |word: &str| self.verbs.contains(&word) || lists(OLD, word);
        let flags = rest.iter().take_while(|word| word.starts_with('-')).count();
        rest.len() < 4 || flags > 0 || rest.first().is_some_and(|word| is_verb(word))
    }

    /// Whether these words are for the `watch` that runs a command again and again, not etcdctl's.
    fn repeats(&self, rest: &[&str]) -> bool {
        let is_flag =
            |text: &&&str| text.starts_with('-') || text.bytes().all(|byte| byte.is_ascii_digit());
        let flags = rest.iter().take_while(is_flag).count();
        let interval = rest.iter().take(flags).any(|word| word.starts_with("-n"));
        let inner = rest[flags..].join(" ");
        let inner = inner.trim_matches(['\'', '"']);
        let look = self.look(inner);
        interval || look == Look::Command || look == Look::Elsewhere && !is_word(inner)
    }

    /// A command within another: what it is decides.
    fn wrapped(&self, name: &str, rest: &[&str]) -> Look {
        let words: Vec<&str> = [name].into_iter().chain(rest.iter().copied()).collect();
        let Some((at, _)) = wrapper::inside(&words) else {
            return Look::Elsewhere;
        };
        let inner = words.get(at..).unwrap_or_default();
        let name = inner.first().and_then(|path| path.rsplit('/').next());
        match name {
            Some("sh" | "bash" | "ash") if inner.len() > 2 => Look::Command,
            Some(_) => match self.look(&inner.join(" ")) {
                Look::Text if name == Some("time") => Look::Text,
                look => look.max(Look::Elsewhere),
            },
            None => Look::Elsewhere,
        }
    }

    /// Whether a line that begins with a bare command of etcdctl can be one: `lease 12ab granted`
    /// is what another one printed.
    fn is_plausible(&self, rest: &[&str], name: &str) -> bool {
        let words: Vec<Vec<u8>> = [name]
            .iter()
            .chain(rest)
            .map(|word| word.as_bytes().to_vec())
            .collect();
        let found = tree::find(Program::ctl(Release::V3_7), &words);
        let quoted = rest
            .iter()
            .any(|word| word.contains(['"', '\'', '$', '|', ';', '&']));
        found.is_ok_and(|(command, left)| {
            let plain = left.iter().take_while(|bytes| !bytes.starts_with(b"#"));
            let plain = plain.filter(|bytes| !bytes.starts_with(b"-")).count();
            let runs = ["watch", "lock"].contains(&name);
            let fits = plain <= command.takes().count().max(1) + usize::from(left.len() > plain);
            if command.is_group() {
                plain == 0
            } else {
                quoted || runs || fits
            }
        })
    }
}

fn wraps(name: &str) -> bool {
    let all =
        "sudo doas time nohup winpty docker podman nerdctl docker-compose crictl kubectl oc ssh";
    lists(all, name)
}

/// The word that a line begins with.
fn first(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

/// Whether a line may begin with a program's name by chance.
pub(super) fn is_word(line: &str) -> bool {
    lists(WORDS, first(line))
}

/// What a line needs that runs elsewhere: a program, or a host; none where it prints nothing.
pub(super) fn program(line: &str) -> Option<String> {
    let mut words: Vec<&str> = line.split_whitespace().collect();
    let set = words
        .iter()
        .take_while(|word| is_assignment(word.as_bytes()))
        .count();
    words.drain(..set);
    while lists(" sudo doas time nohup ", words.first()?) {
        let (at, _) = wrapper::inside(&words)?;
        words.drain(..at.min(words.len()));
    }
    if wraps(words.first()?) {
        let inner = wrapper::inside(&words).and_then(|(at, _)| words.get(at));
        let opens =
            inner.is_some_and(|inner| lists(SILENT, inner.rsplit('/').next().unwrap_or_default()));
        return (!opens).then(|| words[0].to_owned());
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
    (!lists(SILENT, name) && !name.starts_with('$')).then(|| name.to_owned())
}

/// Brackets begin JSON as well as commands.
fn keyword(first: &str, rest: &[&str]) -> Look {
    match first {
        "{" | "(" | "[" | "[[" | "." | "!" | ":" if rest.is_empty() => Look::Text,
        "[" | "[[" if !rest.iter().any(|word| word.starts_with(']')) => Look::Text,
        _ => Look::Likely,
    }
}

/// Whether a line is a sentence, a heading, or a mark of a page.
pub(super) fn is_prose(line: &str) -> bool {
    let line = line.trim();
    let ends = line.ends_with(['：', '。', '，', '；', '！', '？', '、']);
    let words = line.split_whitespace().count();
    let first = line.chars().next().unwrap_or(' ');
    let sentence = words > 2
        && line.ends_with(['.', ':', ',', ';', '!', '?'])
        && !line.contains(['$', '|', '"', '\'', '='])
        && first.is_alphabetic();
    let marked = ["```", "## ", "* ", "- ", "> ", "//"]
        .iter()
        .any(|prefix| line.starts_with(prefix));
    let great = words > 2 && first.is_uppercase() && !line.contains(['=', '(']);
    ends || sentence || marked || great
}

/// The names of the variables that a text uses.
pub fn variables(text: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for (at, _) in text.match_indices('$') {
        let rest = text[at + 1..].trim_start_matches('{');
        let is_letter = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        let name = &rest[..rest.bytes().take_while(is_letter).count()];
        let is_name = name.starts_with(|letter: char| !letter.is_ascii_digit());
        if is_name && names.iter().all(|known| known != name) {
            names.push(name.to_owned());
        }
    }
    names
}

/// Whether a command is `set -e`, `set -euo pipefail` or `set -o errexit`.
pub(super) fn sets_errexit(command: &str) -> bool {
    let enables = |word: &str| word == "errexit" || (word.starts_with('-') && word.contains('e'));
    first(command) == "set" && command.split_whitespace().any(enables)
}
