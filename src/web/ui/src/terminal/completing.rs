//! What may stand next at a prompt: etcdctl's tables, the words around it, and what is there now.

use crate::{
    go,
    host::{Host, Session},
    i18n::Words,
};
use ctl::Live;
use session::commands;
use shell::{
    Completions, Pick,
    grammar::{self, Last},
};

/// Keys and the like offered at once.
const LIVE_MAX: usize = 20;

/// The programs beside etcdctl's commands that an empty prompt offers.
const PROGRAMS: [&str; 6] = ["etcdctl", "sim", "goreman", "help", "clear", "export"];

/// Those that it offers once they are begun.
const MORE: [&str; 7] = ["etcdutl", "curl", "echo", "env", "ls", "truncate", "unset"];

/// What may stand at the end of `line`; `lease` is what `$LEASE` holds.
pub(super) fn completions(
    host: &Host,
    page: &Words,
    lease: Option<&str>,
    line: &str,
) -> Completions {
    let last = grammar::last(line);
    let before = last.from + line[last.from..].len() - line[last.from..].trim_start().len();
    let mut found = of_command(host, page, lease, (&line[before..], last));
    found.from += before;
    found
}

/// What may stand at the end of a line's last command.
fn of_command(
    host: &Host,
    page: &Words,
    lease: Option<&str>,
    (line, last): (&str, Last),
) -> Completions {
    let mut typed: Vec<&str> = line.split_whitespace().collect();
    let begun = !line.is_empty() && !line.ends_with(char::is_whitespace);
    let word = if begun { typed.pop() } else { None }.unwrap_or_default();
    let ask = |live: Live, prefix: &str| there(host, page, lease, live, prefix);
    let world = typed.first().and_then(|text| {
        let help = (page.terminal.help)(text);
        commands::help(text).map(|english| help.unwrap_or(english))
    });
    if last.file {
        return shell::complete_path(line, &ask);
    }
    if let Some(help) = world {
        if matches!(typed[..], ["sim", "restore" | "boot", ..]) && !word.starts_with('-') {
            return shell::complete_path(line, &ask);
        }
        let picks = world_words(host, help, &typed, word);
        let from = line.len() - word.len();
        return Completions { from, picks };
    }
    let release = host.read(|session| session.world().config().flags.release);
    let mut found = shell::complete(release, line, line.len(), &ask);
    let readers = || shell::readers().collect::<Vec<_>>();
    let programs = match typed.as_slice() {
        [] if last.piped => readers(),
        [] if word.is_empty() => PROGRAMS.to_vec(),
        [] => [&PROGRAMS[..], &MORE[..], &readers()[..]].concat(),
        ["help"] => PROGRAMS[1..3].to_vec(),
        _ => Vec::new(),
    };
    let programs = programs
        .into_iter()
        .filter(|program| program.starts_with(word));
    let programs = programs.map(|name| pick(name, (page.terminal.program)(name)));
    found.picks.splice(..0, programs);
    found
}

/// The visit's own files whose paths begin so; a folder goes on.
fn files(host: &Host, path: &str) -> Vec<Pick> {
    let (folder, name) = path.split_at(path.rfind('/').map_or(0, |at| at + 1));
    let inside = if folder.is_empty() { "." } else { folder };
    host.read(|session| {
        let files = session.files();
        let names = files
            .list(inside.as_bytes())
            .unwrap_or_default()
            .into_iter();
        let names = names
            .filter(|bytes| bytes.starts_with(name.as_bytes()))
            .take(LIVE_MAX);
        let pick = |found: bytes::Bytes| {
            let text = format!("{folder}{}", String::from_utf8_lossy(&found));
            match files.read(text.as_bytes()) {
                Ok(bytes) if text != path => Some(pick(&text, &bytes.len().to_string())),
                Ok(_) => None,
                Err(_) => Some(Pick {
                    text: text + "/",
                    note: String::new(),
                    open: true,
                }),
            }
        };
        names.filter_map(pick).collect()
    })
}

/// What the name at the end of a line of Go can go on to be.
pub(super) fn go_names(line: &str) -> Completions {
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '.';
    let from = line.trim_end_matches(is_name).len();
    // Between quotes stand keys; behind a sign, anything.
    let quoted = line.matches('"').count() % 2 == 1;
    let names = match quoted || from == line.len() {
        true => Vec::new().into_iter(),
        false => go::names(&line[from..]).into_iter(),
    };
    let picks = names.map(|(name, written)| Pick {
        text: name,
        note: written,
        open: true,
    });
    Completions {
        from,
        picks: picks.collect(),
    }
}

fn pick(text: &str, note: &str) -> Pick {
    Pick {
        text: text.to_owned(),
        note: note.to_owned(),
        open: false,
    }
}

/// The words of `sim` and `goreman`, from their help; a member's note is its address.
fn world_words(host: &Host, help: &'static str, typed: &[&str], word: &str) -> Vec<Pick> {
    let members = host.read(Session::cluster).members;
    let names = members.iter().map(|member| member.name.clone());
    let names: Vec<String> = names.chain(host.read(Session::go_files)).collect();
    let found = commands::suggest(help, &names, typed).into_iter();
    found
        .filter(|(text, _)| text.starts_with(word))
        .map(|(text, note)| {
            let member = members.iter().find(|member| member.name == text);
            pick(&text, member.map_or(note, |member| &member.client))
        })
        .collect()
}

/// A prompt's surroundings, as pasted lines ask for them.
pub(super) struct Here<'a> {
    pub(super) host: &'a Host,
    pub(super) words: &'a Words,
    /// What `$LEASE` holds.
    pub(super) lease: Option<&'a str>,
}

impl Here<'_> {
    /// All there is of a kind.
    pub(super) fn there(&self, live: Live) -> Vec<Pick> {
        there(self.host, self.words, self.lease, live, "")
    }

    /// The newest revision.
    pub(super) fn revision(&self) -> u64 {
        self.host.read(Session::cluster).revision
    }
}

/// What there is that begins with `prefix`.
fn there(host: &Host, page: &Words, lease: Option<&str>, live: Live, prefix: &str) -> Vec<Pick> {
    match live {
        Live::Key => host
            .read(|session| session.keys(prefix.as_bytes(), LIVE_MAX))
            .iter()
            .filter_map(|(key, revision)| {
                let key = std::str::from_utf8(key).ok()?;
                let shown = !key.chars().any(char::is_control);
                shown.then(|| pick(key, &format!("r{revision}")))
            })
            .collect(),
        Live::Endpoint => {
            let members = host.read(Session::cluster).members;
            members
                .iter()
                .map(|member| pick(&member.client, &member.name))
                .collect()
        }
        Live::Member => {
            let members = host.read(Session::cluster).members;
            members
                .iter()
                .map(|member| pick(&member.id.to_string(), &member.name))
                .collect()
        }
        Live::Lease => {
            let now = host.now();
            let variable = lease.map(|id| pick("$LEASE", id));
            let leases = host.read(Session::leases).leases;
            let leases = leases.iter().take(LIVE_MAX).map(|lease| {
                let left = lease.expires.map(|at| at.since(now).as_secs());
                pick(
                    &lease.id.to_string(),
                    &(page.terminal.lease_note)(left, lease.keys_count),
                )
            });
            variable.into_iter().chain(leases).collect()
        }
        Live::User | Live::Role => {
            let names = host.read(if live == Live::User {
                Session::users
            } else {
                Session::roles
            });
            names
                .iter()
                .take(LIVE_MAX)
                .map(|name| pick(name, ""))
                .collect()
        }
        Live::File => files(host, prefix),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Language;

    #[test]
    fn both_languages_complete_the_same_words() {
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
            let english = words(commands::help(typed[0]).expect("there is one"), &typed);
            let help = Language::Zh.words().terminal.help;
            let chinese = words(help(typed[0]).expect("there is one"), &typed);
            assert_eq!(english, chinese, "{line}");
            assert!(!english.is_empty(), "{line}");
        }
    }
}
