//! Rewrites a pasted command for the simulator by removing wrappers such as `docker exec`, program
//! paths and certificate options.

use std::ops::Range;

use super::{
    change::{Change, record_change},
    classify::referenced_variables,
    cluster_values::mask_placeholders,
    containers::sim_command_for_containers,
};
use shell::{
    grammar::{self, is_assignment},
    wrapper,
};

/// The maximum number of passes over one script. Real commands need fewer than ten edits each.
const MAX_PASSES: usize = 500;

/// In a script with more commands, each pass edits every command instead of only the first.
const SHORT_SCRIPT_COMMANDS: usize = 30;

/// The etcdctl and curl flags that take the path of a certificate or private key.
const CERTIFICATE_FLAGS: [&str; 7] = [
    "--cacert",
    "--cert",
    "--key",
    "--ca-file",
    "--cert-file",
    "--key-file",
    "--trusted-ca-file",
];

/// The TLS-related flags that take no separate argument.
const INSECURE_FLAGS: [&str; 5] = [
    "--insecure-skip-tls-verify",
    "--insecure-transport",
    "--insecure-skip-tls-verify=true",
    "--insecure-transport=false",
    "--insecure",
];

/// Prefixes of the environment assignments that configure etcdctl's TLS.
const CERTIFICATE_VARIABLES: [&str; 5] = [
    "ETCDCTL_CACERT=",
    "ETCDCTL_CERT=",
    "ETCDCTL_KEY=",
    "ETCDCTL_CA_FILE=",
    "ETCDCTL_INSECURE",
];

/// A replacement of one byte range in a script.
struct Edit {
    range: Range<usize>,
    replacement: String,
    change: Change,
}

/// One simple command of a script: a program with its arguments and assignments.
struct SimpleCommand<'a> {
    text: &'a str,
    /// The byte ranges of the program name and arguments, excluding leading assignments.
    words: &'a [Range<usize>],
    assignments: &'a [Range<usize>],
    /// Whether this is the only command in the script.
    is_only_command: bool,
    /// Whether a wrapper such as `docker exec` has already been removed from the script.
    wrapper_removed: bool,
    /// Whether the shell is on a control-plane node, where the members use TLS.
    on_node: bool,
}

/// Rewrites a script to run in the simulator, and records the edits in `changes`. Returns an empty
/// string if nothing is left to run. If `on_node` is true, the members use TLS, so certificate
/// flags are kept.
pub(super) fn rewrite_for_simulator(
    text: &str,
    changes: &mut Vec<Change>,
    on_node: bool,
) -> String {
    let plain = text.starts_with("etcdctl ") || text.starts_with("put ");
    if plain && !text.contains(['=', ';', '|', '&', '(', '`', '\n', '%']) && !text.contains("--") {
        return text.to_owned();
    }
    let mut text = text.to_owned();
    for _ in 0..MAX_PASSES {
        let found = grammar::simple_command_ranges(&mask_placeholders(&text));
        let wrapper_removed = changes
            .iter()
            .any(|change| matches!(change, Change::Wrapper(_) | Change::Host(_)));
        let edits = found.iter().filter_map(|words| {
            let is_assignment_word =
                |range: &&Range<usize>| is_assignment(text[(**range).clone()].as_bytes());
            let assigned = words.iter().take_while(is_assignment_word).count();
            let command = SimpleCommand {
                text: &text,
                words: &words[assigned..],
                assignments: &words[..assigned],
                is_only_command: found.len() == 1,
                wrapper_removed,
                on_node,
            };
            command.next_edit()
        });
        let count = if found.len() > SHORT_SCRIPT_COMMANDS {
            found.len()
        } else {
            1
        };
        let (mut edited, mut copied) = (String::new(), None);
        for edit in edits.take(count) {
            // An edit that overlaps or precedes the previous one is left for the next pass.
            if let Some(unchanged) = text.get(copied.unwrap_or(0)..edit.range.start) {
                edited.extend([unchanged, &edit.replacement]);
                copied = Some(edit.range.end);
                record_change(changes, edit.change);
            }
        }
        let Some(copied) = copied else { break };
        text = edited + &text[copied..];
    }
    if only_opens_shell(&text, changes) {
        String::new()
    } else {
        text
    }
}

/// Returns whether the removed wrapper only opened a shell on another machine. The user already has
/// a shell.
fn only_opens_shell(text: &str, changes: &[Change]) -> bool {
    let wrapper_removed = changes
        .iter()
        .any(|change| matches!(change, Change::Wrapper(_) | Change::Host(_)));
    let mut words = text.split_whitespace();
    let program = words.next().unwrap_or_default();
    let name = program.rsplit('/').next().unwrap_or_default();
    let shell = ["sh", "bash", "ash", "su"].contains(&name);
    let has_no_command = words.all(|word| ["-", "-l"].contains(&word));
    wrapper_removed && (program.is_empty() || shell && has_no_command)
}

impl SimpleCommand<'_> {
    fn word_at(&self, index: usize) -> &str {
        self.words
            .get(index)
            .map_or("", |word| &self.text[word.clone()])
    }

    fn next_edit(&self) -> Option<Edit> {
        let first = self.word_at(0);
        if first.is_empty() {
            return self.remove_tls_setting(self.assignments);
        }
        self.remove_wrapper()
            .or_else(|| self.replace_container_command())
            .or_else(|| self.unwrap_inner_shell())
            .or_else(|| self.normalize_program_name())
            .or_else(|| self.remove_env_assignment())
            .or_else(|| match first {
                "etcdctl" | "etcdutl" | "curl" => self.remove_certificate_flag(),
                "etcd" => self.replace_etcd_start(),
                "alias" => self.rewrite_alias(),
                "export" => self.remove_tls_setting(self.words),
                _ => None,
            })
    }

    /// Returns an edit that removes `count` words starting at index `index`, along with the
    /// adjacent whitespace.
    fn remove_words(
        &self,
        ranges: &[Range<usize>],
        index: usize,
        count: usize,
        change: Change,
    ) -> Edit {
        let count = count.min(ranges.len() - index);
        let end = ranges[index + count - 1].end;
        let range = match ranges.get(index + count).map(|range| range.start) {
            Some(next) => ranges[index].start..next,
            None => len_without_trailing_blanks(&self.text[..ranges[index].start])..end,
        };
        let (replacement, change) = (String::new(), change);
        Edit {
            range,
            replacement,
            change,
        }
    }

    /// Returns an edit that removes a wrapper, such as `docker exec etcd` in
    /// `docker exec etcd etcdctl get a`.
    fn remove_wrapper(&self) -> Option<Edit> {
        let words: Vec<&str> = (0..self.words.len())
            .map(|index| self.word_at(index))
            .collect();
        let (inner, assigned) = wrapper::find_wrapped_command(&words)?;
        let start = self.words[0].start;
        let end = match self.words.get(inner) {
            Some(range) => range.start,
            None => self.words.last()?.end,
        };
        let text = self.text[start..end].trim_end().to_owned();
        let host = wrapper::find_host(&words).filter(|_| !self.on_node);
        let change = match host.filter(|host| self.may_name_member(host)) {
            // Only the shell can tell which of several commands goes to which member.
            Some(_) if !self.is_whole_script() && inner < words.len() => return None,
            Some(_) => Change::Host(text),
            None => Change::Wrapper(text),
        };
        let replacement = assigned
            .iter()
            .map(|assignment| format!("{assignment} "))
            .collect();
        let mut edit = Edit {
            range: start..end,
            replacement,
            change,
        };
        // ssh joins its arguments, and the remote shell parses the result again.
        if words[0] == "ssh"
            && words[inner..]
                .iter()
                .any(|word| word.starts_with(['\'', '"']))
        {
            let unquoted = words[inner..]
                .iter()
                .map(|word| unquote(word).unwrap_or_else(|| (*word).to_owned()));
            edit.replacement = unquoted.collect::<Vec<_>>().join(" ");
            edit.range.end = self.words.last()?.end;
            let is_whole = self.is_only_command && self.text[edit.range.end..].trim().is_empty();
            if !is_whole && edit.replacement.contains([';', '&', '|', '\n']) {
                edit.replacement = format!("( {} )", edit.replacement);
            }
        }
        Some(edit)
    }

    /// Whether the command is the only one, and is not inside a loop or a function.
    fn is_whole_script(&self) -> bool {
        let first = self.assignments.first().or(self.words.first());
        self.is_only_command
            && first.is_some_and(|first| self.text[..first.start].trim().is_empty())
    }

    /// Whether a container, pod or host may be a member's. In a script, a variable counts only if the
    /// script sets it, because an article may leave that to the reader.
    fn may_name_member(&self, host: &str) -> bool {
        let is_set = |name: &String| {
            self.text.contains(&format!("for {name} in")) || self.text.contains(&format!("{name}="))
        };
        let has_variable = host.contains('$');
        wrapper::member_number(host).is_some()
            || (has_variable && (self.is_whole_script() || host.contains("$1")))
            || (has_variable && wrapper::member_number(&format!("{host}1")).is_some())
            || referenced_variables(host).iter().any(is_set)
    }

    /// Returns an edit that replaces a command such as `docker stop etcd3` with the simulator's.
    fn replace_container_command(&self) -> Option<Edit> {
        let range = self.words.first()?.start..self.words.last()?.end;
        let text = &self.text[range.clone()];
        Some(Edit {
            replacement: sim_command_for_containers(text, &[])?,
            change: Change::Path(text.to_owned()),
            range,
        })
    }

    /// Returns an edit that replaces `sh -c "COMMAND"` with `COMMAND`. Applies only after a wrapper
    /// such as `docker exec` has been removed.
    fn unwrap_inner_shell(&self) -> Option<Edit> {
        let name = self.word_at(0).rsplit('/').next().unwrap_or_default();
        let is_shell = ["sh", "bash", "ash"].contains(&name);
        let has_c_flag = self.word_at(1).starts_with('-') && self.word_at(1).ends_with('c');
        if !(self.wrapper_removed && is_shell && has_c_flag && self.words.len() == 3) {
            return None;
        }
        let inner = unquote(self.word_at(2))?;
        // Inlining a list or pipeline would change how it binds to the surrounding commands.
        if !self.is_only_command && inner.contains([';', '&', '|', '\n']) {
            return None;
        }
        Some(Edit {
            range: self.words[0].start..self.words[2].end,
            replacement: inner,
            change: Change::Wrapper(format!("{} {}", self.word_at(0), self.word_at(1))),
        })
    }

    /// Returns an edit that replaces a spelling such as `./etcdctl` or `etcdctl.exe` with the plain
    /// program name, or removes PowerShell's `--%`.
    fn normalize_program_name(&self) -> Option<Edit> {
        let word = self.word_at(0).trim_matches(['\'', '"']);
        let name = word.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.strip_suffix(".exe").unwrap_or(name);
        if ["etcdctl", "etcdutl", "etcd"].contains(&name) && name != self.word_at(0) {
            return Some(Edit {
                range: self.words[0].clone(),
                replacement: name.to_owned(),
                change: Change::Path(self.word_at(0).to_owned()),
            });
        }
        // `--%` is PowerShell's stop-parsing token.
        let verbatim = (1..self.words.len()).find(|index| self.word_at(*index) == "--%")?;
        Some(self.remove_words(self.words, verbatim, 1, Change::Path("--%".to_owned())))
    }

    /// Returns an edit that removes `ETCDCTL_API=3` or a certificate variable from before the
    /// program name.
    fn remove_env_assignment(&self) -> Option<Edit> {
        let text_of = |range: &Range<usize>| &self.text[range.clone()];
        let all = self.assignments.iter().chain(self.words.first());
        let all: Vec<Range<usize>> = all.cloned().collect();
        let api = self.assignments.iter().position(|range| {
            let value = text_of(range).strip_prefix("ETCDCTL_API=");
            value.is_some_and(|value| value.trim_matches(['\'', '"']) == "3")
        });
        if let Some(index) = api {
            return Some(self.remove_words(&all, index, 1, Change::Api));
        }
        if self.on_node {
            return None;
        }
        let is_certificate_variable = |range: &Range<usize>| {
            CERTIFICATE_VARIABLES
                .iter()
                .any(|n| text_of(range).starts_with(n))
        };
        let index = self.assignments.iter().position(is_certificate_variable)?;
        Some(self.remove_words(&all, index, 1, Change::Certificates))
    }

    /// Returns an edit that removes a TLS flag such as `--cacert=…`. If there is none, it falls
    /// back to `remove_tls_setting`.
    fn remove_certificate_flag(&self) -> Option<Edit> {
        if self.on_node {
            return None;
        }
        let end = (1..self.words.len()).find(|index| self.word_at(*index) == "--");
        for index in 1..end.unwrap_or(self.words.len()) {
            let word = self.word_at(index);
            let name = word.split('=').next().unwrap_or_default();
            let is_curl_flag = self.word_at(0) == "curl" && ["-k", "-E"].contains(&word);
            if CERTIFICATE_FLAGS.contains(&name) || (is_curl_flag && word == "-E") {
                let count = if word == name { 2 } else { 1 };
                return Some(self.remove_words(self.words, index, count, Change::Certificates));
            }
            if INSECURE_FLAGS.contains(&word) || is_curl_flag {
                return Some(self.remove_words(self.words, index, 1, Change::Certificates));
            }
        }
        self.remove_tls_setting(self.words)
    }

    /// Returns an edit that removes a certificate variable or changes a member's URL from `https`
    /// to `http`.
    fn remove_tls_setting(&self, words: &[Range<usize>]) -> Option<Edit> {
        if self.on_node {
            return None;
        }
        let text_of = |index: usize| words.get(index).map_or("", |word| &self.text[word.clone()]);
        let exports = self.word_at(0) == "export";
        let certificate = |index: &usize| {
            CERTIFICATE_VARIABLES
                .iter()
                .any(|n| text_of(*index).starts_with(n))
        };
        if let Some(index) = (0..words.len()).find(certificate) {
            // An exported variable would apply to every later command.
            let is_only_export = exports && words.len() == 2;
            let (index, count) = if is_only_export { (0, 2) } else { (index, 1) };
            return Some(self.remove_words(words, index, count, Change::Certificates));
        }
        let https_urls =
            (0..words.len()).filter_map(|index| Some((index, text_of(index).find("https://")?)));
        let is_endpoint = |index: usize| {
            let before = if index == 0 { "" } else { text_of(index - 1) };
            let name = text_of(index).split('=').next().unwrap_or_default();
            let names_endpoint = name.to_ascii_lowercase().contains("endpoint");
            let curl = self.word_at(0) == "curl" && text_of(index).contains("79");
            names_endpoint || before == "--endpoints" || curl
        };
        let (index, from) = https_urls
            .into_iter()
            .find(|(index, _)| is_endpoint(*index))?;
        let from = words[index].start + from;
        Some(Edit {
            range: from..from + "https".len(),
            replacement: "http".to_owned(),
            change: Change::Https,
        })
    }

    /// Returns an edit that replaces `etcd --name infra4 …` with a command that starts the
    /// simulated member: `sim start` if it joins an existing cluster, otherwise
    /// `goreman run start`.
    fn replace_etcd_start(&self) -> Option<Edit> {
        let value = |name: &str| {
            let index = (1..self.words.len()).find(|index| {
                let word = self.word_at(*index).trim_start_matches('-');
                word == name
                    || word
                        .strip_prefix(name)
                        .is_some_and(|rest| rest.starts_with('='))
            })?;
            let word = self.word_at(index);
            Some(
                word.split_once('=')
                    .map_or_else(|| self.word_at(index + 1), |(_, value)| value),
            )
        };
        let is_literal = |word: &&str| !word.is_empty() && !word.contains(['$', '{', '"', '\'']);
        let joins = value("initial-cluster-state") == Some("existing");
        let word = if joins {
            "sim start"
        } else {
            "goreman run start"
        };
        // Other flags without `--name` are left alone, because the name may come from a variable. A
        // bare `etcd` is dropped, because the cluster is already running.
        if value("name").is_none() && self.words.len() > 1 {
            return None;
        }
        let name = value("name").filter(is_literal);
        let start = self.words[0].start;
        let rest = &self.text[start..];
        let end = start + rest.replace("\\\n", "  ").find('\n').unwrap_or(rest.len());
        Some(Edit {
            range: start..end,
            replacement: name.map_or_else(String::new, |name| format!("{word} {name}")),
            change: Change::Member,
        })
    }

    /// Returns an edit that rewrites the command inside an alias, such as
    /// `alias etcdctl='etcdctl --cacert=…'`.
    fn rewrite_alias(&self) -> Option<Edit> {
        (1..self.words.len()).find_map(|index| {
            let word = self.word_at(index);
            let (_, value) = word.split_once('=')?;
            let inner = unquote(value).filter(|inner| value.len() == inner.len() + 2)?;
            let mut changes = Vec::new();
            let rewritten = rewrite_for_simulator(&inner, &mut changes, self.on_node);
            let from = self.words[index].end - value.len() + 1;
            if changes
                .iter()
                .any(|change| matches!(change, Change::Host(text) if !text.contains('$')))
            {
                return None;
            }
            let change = changes.into_iter().next()?;
            Some(Edit {
                range: from..from + inner.len(),
                replacement: rewritten,
                change,
            })
        })
    }
}

/// Returns the length of `text` without trailing spaces, tabs and line continuations.
fn len_without_trailing_blanks(text: &str) -> usize {
    let trimmed = text.trim_end_matches([' ', '\t']);
    trimmed
        .strip_suffix("\\\n")
        .map_or(trimmed.len(), len_without_trailing_blanks)
}

/// Returns the contents of a single- or double-quoted shell word, or `None` if the word isn't
/// quoted that way.
fn unquote(word: &str) -> Option<String> {
    if let Some(inner) = word.strip_prefix('\'') {
        let inner = inner.strip_suffix('\'')?;
        return Some(inner.to_owned()).filter(|inner| !inner.contains('\''));
    }
    let inner = word.strip_prefix('"')?.strip_suffix('"')?;
    let mut text = String::with_capacity(inner.len());
    let mut chars = inner.chars().peekable();
    while let Some(ch) = chars.next() {
        let escapes = ch == '\\' && chars.peek().is_some_and(|ch| "\"\\$`".contains(*ch));
        text.extend(if escapes { chars.next() } else { Some(ch) });
    }
    Some(text)
}
