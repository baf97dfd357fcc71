//! Tab completion at the prompt. Candidates come from etcdctl's command tables, the other programs,
//! and the live cluster state.

use crate::i18n::TerminalStrings as _;
use ctl::CompletionKind;
use session::commands;
use shell::{
    CompletionItem, Completions,
    grammar::{self, LastCommand},
};
use ui_base::{drawing::formatting::escape_key, go, i18n::Strings};
use ui_host::host::{Host, Session};

/// The maximum number of keys, leases, users, roles or files offered at once.
const MAX_LIVE_COMPLETIONS: usize = 20;

/// The programs that an empty prompt offers in addition to etcdctl's subcommands.
const PRIMARY_PROGRAMS: [&str; 6] = ["etcdctl", "sim", "goreman", "help", "clear", "export"];

/// The programs that are offered only after the user has started typing a name.
const SECONDARY_PROGRAMS: [&str; 7] = ["etcdutl", "curl", "echo", "env", "ls", "truncate", "unset"];

/// Returns the completions for the end of `line`. `lease` is the value of `$LEASE`.
pub(super) fn complete_line(
    host: &Host,
    strings: &Strings,
    lease: Option<&str>,
    line: &str,
) -> Completions {
    let last = grammar::last_command(line);
    let command_start = last.from + line[last.from..].len() - line[last.from..].trim_start().len();
    let mut found = complete_command(host, strings, lease, (&line[command_start..], last));
    found.from += command_start;
    found
}

/// Returns the completions for the end of a single command, the last one on the command line.
fn complete_command(
    host: &Host,
    strings: &Strings,
    lease: Option<&str>,
    (line, last): (&str, LastCommand),
) -> Completions {
    let mut typed: Vec<&str> = line.split_whitespace().collect();
    let is_mid_token = !line.is_empty() && !line.ends_with(char::is_whitespace);
    let word = if is_mid_token { typed.pop() } else { None }.unwrap_or_default();
    let lookup = |live: CompletionKind, prefix: &str| {
        completions_from_cluster_state(host, strings, lease, live, prefix)
    };
    let sim_help = typed.first().and_then(|text| {
        let help = (strings.terminal().help)(text);
        commands::help(text).map(|english| help.unwrap_or(english))
    });
    if last.file {
        return shell::complete_path(line, &lookup);
    }
    if let Some(help) = sim_help {
        if matches!(typed[..], ["sim", "restore" | "boot", ..]) && !word.starts_with('-') {
            return shell::complete_path(line, &lookup);
        }
        let picks = complete_sim_arguments(host, help, &typed, word);
        let from = line.len() - word.len();
        return Completions { from, picks };
    }
    let release = host.read(|session| session.world().config().flags.release);
    let mut found = shell::complete(release, line, line.len(), &lookup);
    let readers = || shell::stdin_program_names().collect::<Vec<_>>();
    let programs = match typed.as_slice() {
        [] if last.piped => readers(),
        [] if word.is_empty() => PRIMARY_PROGRAMS.to_vec(),
        [] => [
            &PRIMARY_PROGRAMS[..],
            &SECONDARY_PROGRAMS[..],
            &readers()[..],
        ]
        .concat(),
        ["help"] => PRIMARY_PROGRAMS[1..3].to_vec(),
        _ => Vec::new(),
    };
    let programs = programs
        .into_iter()
        .filter(|program| program.starts_with(word));
    let programs = programs.map(|name| new_completion(name, (strings.terminal().program)(name)));
    found.picks.splice(
        ..0,
        programs.chain(complete_number(host, strings, &typed, word)),
    );
    found
}

/// Returns the readable revisions, newest first, or a few TTLs, where the command needs one.
fn complete_number(
    host: &Host,
    strings: &Strings,
    typed: &[&str],
    word: &str,
) -> Vec<CompletionItem> {
    match (typed.strip_prefix(&["etcdctl"]).unwrap_or(typed), word) {
        (["lease", "grant"], "") => Vec::from(
            ["10", "30", "60", "300"].map(|ttl| new_completion(ttl, strings.composer().seconds)),
        ),
        (["get" | "watch", ..], "--rev=") | (["compaction" | "compact"], "") => {
            host.read(|session| {
                let member = session.best_informed_member();
                let (oldest, newest) = playground_logic::facts::readable_revisions(session, member);
                let item = |revision| {
                    let changes = playground_logic::facts::changes_in(session, member, revision);
                    let note = match &changes.first[..] {
                        [] => String::new(),
                        [(key, _)] => escape_key(key),
                        _ => (strings.labels.keys)(changes.count),
                    };
                    new_completion(&format!("{word}{revision}"), &note)
                };
                (oldest..=newest)
                    .rev()
                    .take(MAX_LIVE_COMPLETIONS)
                    .map(item)
                    .collect()
            })
        }
        _ => Vec::new(),
    }
}

/// Returns the session's files and directories whose paths start with `path`. Completion continues
/// after a directory.
fn complete_file_path(host: &Host, path: &str) -> Vec<CompletionItem> {
    let (directory, name) = path.split_at(path.rfind('/').map_or(0, |at| at + 1));
    let listed_directory = if directory.is_empty() { "." } else { directory };
    host.read(|session| {
        let files = session.files();
        let names = files
            .list(listed_directory.as_bytes())
            .unwrap_or_default()
            .into_iter();
        let names = names
            .filter(|bytes| bytes.starts_with(name.as_bytes()))
            .take(MAX_LIVE_COMPLETIONS);
        let pick = |found: bytes::Bytes| {
            let text = format!("{directory}{}", String::from_utf8_lossy(&found));
            match files.read(text.as_bytes()) {
                Ok(bytes) if text != path => Some(new_completion(&text, &bytes.len().to_string())),
                Ok(_) => None,
                Err(_) => Some(CompletionItem {
                    text: text + "/",
                    note: String::new(),
                    open: true,
                }),
            }
        };
        names.filter_map(pick).collect()
    })
}

/// Returns the completions for the identifier at the end of a line of Go.
pub(super) fn complete_go_name(line: &str) -> Completions {
    let is_name = |ch: char| ch.is_ascii_alphanumeric() || ch == '.';
    let from = line.trim_end_matches(is_name).len();
    // Offer nothing inside a string literal, or right after an operator, where any name could
    // follow.
    let quoted = line.matches('"').count() % 2 == 1;
    let names = match quoted || from == line.len() {
        true => Vec::new().into_iter(),
        false => go::completions(&line[from..]).into_iter(),
    };
    let picks = names.map(|(name, note)| CompletionItem {
        text: name,
        note,
        open: true,
    });
    Completions {
        from,
        picks: picks.collect(),
    }
}

pub(super) fn new_completion(text: &str, note: &str) -> CompletionItem {
    CompletionItem {
        text: text.to_owned(),
        note: note.to_owned(),
        open: false,
    }
}

/// Returns the argument completions for `sim` and `goreman`, derived from their help text. A member
/// name is annotated with its client address.
fn complete_sim_arguments(
    host: &Host,
    help: &'static str,
    typed: &[&str],
    word: &str,
) -> Vec<CompletionItem> {
    let members = host.read(Session::cluster).members;
    let names = members.iter().map(|member| member.name.clone());
    let names: Vec<String> = names
        .chain(host.read(Session::running_go_file_names))
        .collect();
    let found = commands::suggest(help, &names, typed).into_iter();
    found
        .filter(|(text, _)| text.starts_with(word))
        .map(|(text, note)| {
            let member = members.iter().find(|member| member.name == text);
            new_completion(&text, member.map_or(note, |member| &member.client))
        })
        .collect()
}

/// Access to the live cluster state, used to adapt pasted commands to this cluster.
pub(super) struct CompletionContext<'a> {
    pub(super) host: &'a Host,
    pub(super) strings: &'a Strings,
    /// The value of `$LEASE`.
    pub(super) lease: Option<&'a str>,
}

impl CompletionContext<'_> {
    /// Returns the existing values of one kind, such as keys or leases, as completions.
    pub(super) fn completions_from_cluster_state(
        &self,
        live: CompletionKind,
    ) -> Vec<CompletionItem> {
        completions_from_cluster_state(self.host, self.strings, self.lease, live, "")
    }

    /// Returns the cluster's latest revision.
    pub(super) fn revision(&self) -> u64 {
        self.host.read(Session::cluster).revision
    }
}

/// Returns the existing values of one kind, such as keys or leases, as completions. Only keys and
/// files are filtered by `prefix`.
fn completions_from_cluster_state(
    host: &Host,
    strings: &Strings,
    lease: Option<&str>,
    live: CompletionKind,
    prefix: &str,
) -> Vec<CompletionItem> {
    match live {
        CompletionKind::Key => host
            .read(|session| session.keys(prefix.as_bytes(), MAX_LIVE_COMPLETIONS))
            .iter()
            .filter_map(|(key, revision)| {
                let key = std::str::from_utf8(key).ok()?;
                let is_printable = !key.chars().any(char::is_control);
                is_printable.then(|| new_completion(key, &format!("rev {revision}")))
            })
            .collect(),
        CompletionKind::Endpoint => {
            let members = host.read(Session::cluster).members;
            members
                .iter()
                .map(|member| new_completion(&member.client, &member.name))
                .collect()
        }
        CompletionKind::Member => {
            let members = host.read(Session::cluster).members;
            members
                .iter()
                .map(|member| new_completion(&member.id.to_string(), &member.name))
                .collect()
        }
        CompletionKind::Lease => {
            let now = host.now();
            let variable = lease.map(|id| new_completion("$LEASE", id));
            let leases = host.read(Session::leases).leases;
            let leases = leases.iter().take(MAX_LIVE_COMPLETIONS).map(|lease| {
                let remaining_secs = lease.expires.map(|at| at.since(now).as_secs());
                new_completion(
                    &lease.id.to_string(),
                    &(strings.terminal().lease_note)(remaining_secs, lease.keys_count),
                )
            });
            variable.into_iter().chain(leases).collect()
        }
        CompletionKind::User | CompletionKind::Role => {
            let names = host.read(if live == CompletionKind::User {
                Session::users
            } else {
                Session::roles
            });
            names
                .iter()
                .take(MAX_LIVE_COMPLETIONS)
                .map(|name| new_completion(name, ""))
                .collect()
        }
        CompletionKind::File => complete_file_path(host, prefix),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ui_base::i18n::Language;

    #[test]
    fn english_and_chinese_help_yield_the_same_completions() {
        let names = ["infra1", "infra2"].map(str::to_owned);
        let words = |help, typed: &[&str]| -> Vec<String> {
            let found = commands::suggest(help, &names, typed);
            found.into_iter().map(|(word, _)| word).collect()
        };
        for line in [
            "sim",
            "sim cut",
            "sim loss infra1",
            "sim branch",
            "goreman run",
        ] {
            let typed: Vec<&str> = line.split(' ').collect();
            let english = words(
                commands::help(typed[0]).expect("the program has a help text"),
                &typed,
            );
            let help = Language::Zh.strings().terminal().help;
            let chinese = words(help(typed[0]).expect("the program has a help text"), &typed);
            assert_eq!(english, chinese, "{line}");
            assert!(!english.is_empty(), "{line}");
        }
    }
}
