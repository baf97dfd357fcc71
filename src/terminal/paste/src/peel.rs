//! What a command has on it that is of no use here: the way to etcd's machine, the program's place,
//! certificates.

use std::ops::Range;

use super::{
    change::{Change, note},
    figures::masked,
};
use shell::{
    grammar::{self, is_assignment},
    wrapper,
};

/// Changes to one script.
const EDITS_MAX: usize = 500;

/// Flags of etcdctl and curl that name a certificate, with the next word.
const CERTIFICATES: [&str; 7] = [
    "--cacert",
    "--cert",
    "--key",
    "--ca-file",
    "--cert-file",
    "--key-file",
    "--trusted-ca-file",
];

/// Flags about them that stand alone.
const TRUST: [&str; 5] = [
    "--insecure-skip-tls-verify",
    "--insecure-transport",
    "--insecure-skip-tls-verify=true",
    "--insecure-transport=false",
    "--insecure",
];

/// Variables that name a certificate.
const CERTIFICATE_VARIABLES: [&str; 5] = [
    "ETCDCTL_CACERT=",
    "ETCDCTL_CERT=",
    "ETCDCTL_KEY=",
    "ETCDCTL_CA_FILE=",
    "ETCDCTL_INSECURE",
];

/// Something else in the place of some text.
struct Edit {
    range: Range<usize>,
    with: String,
    change: Change,
}

/// One command of a script.
struct Simple<'a> {
    text: &'a str,
    /// Its words, without the variables set in front.
    words: &'a [Range<usize>],
    assigned: &'a [Range<usize>],
    /// Whether it is all of the script.
    alone: bool,
    /// Whether a way to etcd's machine was left out already.
    reached: bool,
    /// Whether members here speak TLS.
    node: bool,
}

/// The script as it runs here; empty where nothing of it has anything to do here. On a control
/// plane's `node` certificates have something to do.
pub(super) fn peel(text: &str, changes: &mut Vec<Change>, node: bool) -> String {
    let plain = text.starts_with("etcdctl ") || text.starts_with("put ");
    if plain && !text.contains(['=', ';', '|', '&', '(', '`', '\n', '%']) && !text.contains("--") {
        return text.to_owned();
    }
    let mut text = text.to_owned();
    for _ in 0..EDITS_MAX {
        let found = grammar::commands(&masked(&text));
        let reached = changes
            .iter()
            .any(|change| matches!(change, Change::Wrapper(_)));
        let edit = found.iter().find_map(|words| {
            let is_set = |range: &&Range<usize>| is_assignment(text[(**range).clone()].as_bytes());
            let assigned = words.iter().take_while(is_set).count();
            let simple = Simple {
                text: &text,
                words: &words[assigned..],
                assigned: &words[..assigned],
                alone: found.len() == 1,
                reached,
                node,
            };
            simple.edit()
        });
        let Some(edit) = edit else { break };
        text.replace_range(edit.range, &edit.with);
        note(changes, edit.change);
    }
    if only_opens(&text, changes) {
        String::new()
    } else {
        text
    }
}

/// Whether a way to another machine leads to its shell: the visitor has one.
fn only_opens(text: &str, changes: &[Change]) -> bool {
    let reached = changes
        .iter()
        .any(|change| matches!(change, Change::Wrapper(_)));
    let mut words = text.split_whitespace();
    let program = words.next().unwrap_or_default();
    let name = program.rsplit('/').next().unwrap_or_default();
    let shell = ["sh", "bash", "ash", "su"].contains(&name);
    let bare = words.all(|word| ["-", "-l"].contains(&word));
    reached && (program.is_empty() || shell && bare)
}

impl Simple<'_> {
    fn word(&self, at: usize) -> &str {
        self.words
            .get(at)
            .map_or("", |word| &self.text[word.clone()])
    }

    fn edit(&self) -> Option<Edit> {
        let first = self.word(0);
        if first.is_empty() {
            return self.without_tls(self.assigned);
        }
        self.wrapper()
            .or_else(|| self.inner_shell())
            .or_else(|| self.program())
            .or_else(|| self.json_tool())
            .or_else(|| self.variables())
            .or_else(|| match first {
                "etcdctl" | "etcdutl" | "curl" => self.certificates(),
                "etcd" => self.member(),
                "alias" => self.alias(),
                "export" => self.without_tls(self.words),
                _ => None,
            })
    }

    /// Without so many of these words.
    fn cut(&self, from: &[Range<usize>], at: usize, count: usize, change: Change) -> Edit {
        let count = count.min(from.len() - at);
        let end = from[at + count - 1].end;
        let range = match from.get(at + count).map(|range| range.start) {
            Some(next) => from[at].start..next,
            None => joined_end(&self.text[..from[at].start])..end,
        };
        let (with, change) = (String::new(), change);
        Edit {
            range,
            with,
            change,
        }
    }

    /// `docker exec etcd etcdctl get a`
    fn wrapper(&self) -> Option<Edit> {
        let words: Vec<&str> = (0..self.words.len()).map(|at| self.word(at)).collect();
        let (inner, assigned) = wrapper::inside(&words)?;
        let start = self.words[0].start;
        let end = match self.words.get(inner) {
            Some(range) => range.start,
            None => self.words.last()?.end,
        };
        let change = Change::Wrapper(self.text[start..end].trim_end().to_owned());
        let with = assigned
            .iter()
            .map(|assignment| format!("{assignment} "))
            .collect();
        let range = start..end;
        Some(Edit {
            range,
            with,
            change,
        })
    }

    /// `sh -c "etcdctl get a"`, behind a wrapper.
    fn inner_shell(&self) -> Option<Edit> {
        let name = self.word(0).rsplit('/').next().unwrap_or_default();
        let is_shell = ["sh", "bash", "ash"].contains(&name);
        let runs = self.word(1).starts_with('-') && self.word(1).ends_with('c');
        if !(self.reached && is_shell && runs && self.words.len() == 3) {
            return None;
        }
        let inner = unquoted(self.word(2))?;
        // Among others it stays one command.
        if !self.alone && inner.contains([';', '&', '|', '\n']) {
            return None;
        }
        Some(Edit {
            range: self.words[0].start..self.words[2].end,
            with: inner,
            change: Change::Wrapper(format!("{} {}", self.word(0), self.word(1))),
        })
    }

    /// `./etcdctl`, `etcdctl.exe`
    fn program(&self) -> Option<Edit> {
        let word = self.word(0).trim_matches(['\'', '"']);
        let name = word.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.strip_suffix(".exe").unwrap_or(name);
        if ["etcdctl", "etcdutl", "etcd"].contains(&name) && name != self.word(0) {
            return Some(Edit {
                range: self.words[0].clone(),
                with: name.to_owned(),
                change: Change::Path(self.word(0).to_owned()),
            });
        }
        // PowerShell's sign that what follows is meant as it stands.
        let verbatim = (1..self.words.len()).find(|at| self.word(*at) == "--%")?;
        Some(self.cut(self.words, verbatim, 1, Change::Path("--%".to_owned())))
    }

    /// `python3 -m json.tool`, which lays JSON out.
    fn json_tool(&self) -> Option<Edit> {
        let python = ["python", "python2", "python3"].contains(&self.word(0));
        let lays_out = python && self.word(1) == "-m" && self.word(2) == "json.tool";
        let text = &self.text[self.words[0].start..self.words.last()?.end];
        (lays_out && self.words.len() == 3).then(|| Edit {
            range: self.words[0].start..self.words[2].end,
            with: "jq --indent 4 .".to_owned(),
            change: Change::Path(text.to_owned()),
        })
    }

    /// Variables in front that change nothing here.
    fn variables(&self) -> Option<Edit> {
        let of = |range: &Range<usize>| &self.text[range.clone()];
        let all = self.assigned.iter().chain(self.words.first());
        let all: Vec<Range<usize>> = all.cloned().collect();
        let api = self.assigned.iter().position(|range| {
            let value = of(range).strip_prefix("ETCDCTL_API=");
            value.is_some_and(|value| value.trim_matches(['\'', '"']) == "3")
        });
        if let Some(at) = api {
            return Some(self.cut(&all, at, 1, Change::Api));
        }
        let is_one = |range: &Range<usize>| {
            CERTIFICATE_VARIABLES
                .iter()
                .any(|n| of(range).starts_with(n))
        };
        let at = self.assigned.iter().position(is_one)?;
        Some(self.cut(&all, at, 1, Change::Certificates))
    }

    /// `--cacert=…`, and `https://` where there are none.
    fn certificates(&self) -> Option<Edit> {
        if self.node {
            return None;
        }
        let end = (1..self.words.len()).find(|at| self.word(*at) == "--");
        for at in 1..end.unwrap_or(self.words.len()) {
            let word = self.word(at);
            let name = word.split('=').next().unwrap_or_default();
            let of_curl = self.word(0) == "curl" && ["-k", "-E"].contains(&word);
            if CERTIFICATES.contains(&name) || (of_curl && word == "-E") {
                let count = if word == name { 2 } else { 1 };
                return Some(self.cut(self.words, at, count, Change::Certificates));
            }
            if TRUST.contains(&word) || of_curl {
                return Some(self.cut(self.words, at, 1, Change::Certificates));
            }
        }
        self.without_tls(self.words)
    }

    /// Addresses of members with `https`.
    fn without_tls(&self, words: &[Range<usize>]) -> Option<Edit> {
        if self.node {
            return None;
        }
        let of = |at: usize| words.get(at).map_or("", |word| &self.text[word.clone()]);
        let exports = self.word(0) == "export";
        let certificate = |at: &usize| CERTIFICATE_VARIABLES.iter().any(|n| of(*at).starts_with(n));
        if let Some(at) = (0..words.len()).find(certificate) {
            // The shell's own variables would name them to every command.
            let whole = exports && words.len() == 2;
            let (at, count) = if whole { (0, 2) } else { (at, 1) };
            return Some(self.cut(words, at, count, Change::Certificates));
        }
        let places = (0..words.len()).filter_map(|at| Some((at, of(at).find("https://")?)));
        let meant = |at: usize| {
            let before = if at == 0 { "" } else { of(at - 1) };
            let name = of(at).split('=').next().unwrap_or_default();
            let sets = name.to_ascii_lowercase().contains("endpoint");
            let curl = self.word(0) == "curl" && of(at).contains("79");
            sets || before == "--endpoints" || curl
        };
        let (at, from) = places.into_iter().find(|(at, _)| meant(*at))?;
        let from = words[at].start + from;
        Some(Edit {
            range: from..from + "https".len(),
            with: "http".to_owned(),
            change: Change::Https,
        })
    }

    /// `etcd --name infra4 …` starts a member, the first time where it joins.
    fn member(&self) -> Option<Edit> {
        let value = |name: &str| {
            let at = (1..self.words.len()).find(|at| {
                let word = self.word(*at).trim_start_matches('-');
                word == name
                    || word
                        .strip_prefix(name)
                        .is_some_and(|rest| rest.starts_with('='))
            })?;
            let word = self.word(at);
            Some(
                word.split_once('=')
                    .map_or_else(|| self.word(at + 1), |(_, value)| value),
            )
        };
        let plain = |word: &&str| !word.is_empty() && !word.contains(['$', '{', '"', '\'']);
        let joins = value("initial-cluster-state") == Some("existing");
        let word = if joins {
            "sim start"
        } else {
            "goreman run start"
        };
        // Its name may be in a variable; alone it is a cluster that runs already.
        if value("name").is_none() && self.words.len() > 1 && !self.word(1).contains("version") {
            return None;
        }
        let name = value("name").filter(plain);
        let start = self.words[0].start;
        let rest = &self.text[start..];
        let end = start + rest.replace("\\\n", "  ").find('\n').unwrap_or(rest.len());
        Some(Edit {
            range: start..end,
            with: name.map_or_else(String::new, |name| format!("{word} {name}")),
            change: Change::Member,
        })
    }

    /// `alias etcdctl='etcdctl --cacert=…'`
    fn alias(&self) -> Option<Edit> {
        (1..self.words.len()).find_map(|at| {
            let word = self.word(at);
            let (_, value) = word.split_once('=')?;
            let inner = unquoted(value).filter(|inner| value.len() == inner.len() + 2)?;
            let mut changes = Vec::new();
            let peeled = peel(&inner, &mut changes, self.node);
            let from = self.words[at].end - value.len() + 1;
            let change = changes.into_iter().next()?;
            Some(Edit {
                range: from..from + inner.len(),
                with: peeled,
                change,
            })
        })
    }
}

/// Where a text ends without blanks, and without a backslash that would join it to nothing.
fn joined_end(text: &str) -> usize {
    let plain = text.trim_end_matches([' ', '\t']);
    plain.strip_suffix("\\\n").map_or(plain.len(), joined_end)
}

/// What a word in quotes means to the shell that gets it.
fn unquoted(word: &str) -> Option<String> {
    if let Some(inner) = word.strip_prefix('\'') {
        let inner = inner.strip_suffix('\'')?;
        return Some(inner.to_owned()).filter(|inner| !inner.contains('\''));
    }
    let inner = word.strip_prefix('"')?.strip_suffix('"')?;
    let mut text = String::with_capacity(inner.len());
    let mut letters = inner.chars().peekable();
    while let Some(letter) = letters.next() {
        let escapes = letter == '\\'
            && letters
                .peek()
                .is_some_and(|letter| "\"\\$`".contains(*letter));
        text.extend(if escapes {
            letters.next()
        } else {
            Some(letter)
        });
    }
    Some(text)
}
