//! Decides whether a typed command may run on a real machine, where it must reach only the script's
//! temporary directory and its etcd.
//!
//! Only what is listed here is allowed, in every branch and loop of the command. Rejecting too much
//! loses no data, because the script then sends the writes that the command made.

use shell::grammar::{Op, Redirect, parse_script};
use units::Map;

use super::bash::TARGET_ENDPOINT;

/// The programs whose arguments are never paths or code.
const TEXT_PROGRAMS: &str = ": echo false seq sleep tr true";

/// The programs whose arguments may be paths. None of them creates a link or an executable.
const FILE_PROGRAMS: &str = "base64 cat cmp cut diff etcdutl head jq ls mkdir mv rm sort tail tee \
                             touch uniq wc";

/// The etcdctl subcommands that neither open files nor run programs, whatever their arguments are.
const DATA_SUBCOMMANDS: &str = "alarm auth compact compaction del elect endpoint get lease put \
                                role txn user version";

/// The allowed flags of etcdctl. They name no file, endpoint or DNS record.
const VALUE_FLAGS: &str = "-w --command-timeout --consistency --dial-timeout --lease --limit \
                           --max-create-rev --max-mod-rev --min-create-rev --min-mod-rev \
                           --new-user-password --order --password --rev --sort-by --ttl --user \
                           --write-out";
const SWITCHES: &str = "-i -l --cluster --count-only --detail --from-key --hex --ignore-lease \
                        --ignore-value --interactive --keys --keys-only --listen --no-password \
                        --once --physical --prefix --prev-kv --print-value-only --progress-notify";

/// The only variables that a command may pass to programs.
const EXPORTED_VARIABLES: &str = "ETCDCTL_API ETCDCTL_COMMAND_TIMEOUT ETCDCTL_DIAL_TIMEOUT \
                                  ETCDCTL_PASSWORD ETCDCTL_USER ETCDCTL_WRITE_OUT";

/// Bash, or a program that inherits them from the user, acts on some variables whose names contain
/// one of these, in any case.
const RESERVED_NAME_PARTS: &str = "BASH DIR ENV ETCDCTL FILE HIST HOME IFS LD_ LINENO OPT PATH \
                                   PROXY PS4 RANDOM SECONDS";

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// A word of a command, as far as it is known before the command runs.
#[derive(Default)]
struct Word {
    /// The text before the first expansion.
    start: String,
    has_expansion: bool,
}

impl Word {
    fn literal(&self) -> Option<&str> {
        (!self.has_expansion).then_some(&self.start)
    }

    fn push(&mut self, text: &[u8], is_quoted: bool) {
        for ch in String::from_utf8_lossy(text).chars() {
            self.has_expansion |= !is_quoted && "*?[{~".contains(ch);
            if !self.has_expansion {
                self.start.push(ch);
            }
        }
    }
}

/// Returns whether a path names something below the working directory, and is not an option.
pub(super) fn is_inner_path(path: &str) -> bool {
    !path.starts_with(['/', '~', '-']) && !path.contains("..")
}

/// Returns whether real bash can run `text` without reaching outside.
pub(super) fn is_confined(text: &str) -> bool {
    // The simulator's parser and bash might not agree on what these mean.
    let is_ambiguous = |ch: char| ch == '`' || ch.is_control() && !"\n\t".contains(ch);
    if text.contains(is_ambiguous) || ["<<~", "$["].iter().any(|form| text.contains(form)) {
        return false;
    }
    parse_script(text, &Map::new()).is_ok_and(|code| check_instructions(&code.ops).is_some())
}

/// Collects each command's words as the interpreter would, but follows no jump. The last word of
/// each list is the one being built.
fn check_instructions(ops: &[Op]) -> Option<()> {
    let mut lists: Vec<Vec<Word>> = Vec::new();
    for op in ops {
        let is_allowed = match op {
            Op::BeginWords => {
                lists.push(vec![Word::default()]);
                true
            }
            Op::Text(text, is_quoted) => {
                lists.last_mut()?.last_mut()?.push(text, *is_quoted);
                !text.contains(&0)
            }
            Op::Value(..) | Op::CommandSubstitution(..) => {
                lists.last_mut()?.last_mut()?.has_expansion = true;
                true
            }
            Op::NextWord => {
                lists.last_mut()?.push(Word::default());
                true
            }
            Op::Run => is_confined_command(lists.pop()?.split_last()?.1),
            Op::Set(name, _) => lists.pop().is_some() && is_listed(EXPORTED_VARIABLES, name),
            Op::Assign(name, _) => lists.pop().is_some() && is_assignable(name),
            Op::Next(name) => is_assignable(name),
            Op::ForEach(_) | Op::Redirect(Redirect::Text(_)) => lists.pop().is_some(),
            Op::Redirect(Redirect::Read(_) | Redirect::Write(..)) => {
                let words = lists.pop()?;
                let path = words.first()?.literal()?;
                path == "/dev/null" || is_inner_path(path)
            }
            Op::Redirect(Redirect::Same(..) | Redirect::Close(_))
            | Op::SaveStreams(_)
            | Op::RestoreStreams
            | Op::Jump(_)
            | Op::JumpIfFailed(_)
            | Op::JumpIfOk(_)
            | Op::Status(_)
            | Op::Not
            | Op::CheckErrexit
            | Op::IgnoreErrexit(_)
            | Op::Loop(..)
            | Op::NextTurn
            | Op::EndLoop
            | Op::Subshell(_)
            | Op::Pipeline(_)
            | Op::Show(_)
            | Op::Marker(_)
            | Op::Exit => true,
            // This includes arithmetic, which runs any `$(…)` in a variable's value.
            _ => false,
        };
        is_allowed.then_some(())?;
    }
    lists.is_empty().then_some(())
}

fn is_assignable(name: &str) -> bool {
    let uppercase = name.to_ascii_uppercase();
    let mut reserved = RESERVED_NAME_PARTS.split(' ');
    // The script keeps process and lease IDs in numbered variables.
    let is_own = is_listed(
        "held_ lease_",
        name.trim_end_matches(|ch: char| ch.is_ascii_digit()),
    );
    is_listed(EXPORTED_VARIABLES, name) || !is_own && !reserved.any(|part| uppercase.contains(part))
}

fn is_confined_command(words: &[Word]) -> bool {
    let Some((program, arguments)) = words.split_first() else {
        return true;
    };
    let literals: Option<Vec<&str>> = arguments.iter().map(Word::literal).collect();
    match (program.literal().unwrap_or_default(), literals.as_deref()) {
        ("etcdctl", _) => is_confined_etcdctl(arguments),
        (program, _) if is_listed(TEXT_PROGRAMS, program) => true,
        ("printf", _) => arguments
            .first()
            .and_then(Word::literal)
            .is_some_and(is_plain_format),
        ("export" | "unset", Some(arguments)) => arguments.iter().all(|argument| {
            is_listed(
                EXPORTED_VARIABLES,
                argument.split('=').next().unwrap_or_default(),
            )
        }),
        ("curl", Some(arguments)) => is_confined_curl(arguments),
        ("awk", Some(arguments)) => is_printing_awk(arguments),
        // The pattern often starts with a slash, as keys do.
        ("grep", Some([pattern])) => !pattern.starts_with('-'),
        ("grep", Some([option, pattern])) if is_listed("-c -i -o -q -v -x -E -F -oE", option) => {
            !pattern.starts_with('-')
        }
        (program, Some(arguments)) if program == "grep" || is_listed(FILE_PROGRAMS, program) => {
            arguments.iter().all(|argument| is_inner_argument(argument))
        }
        _ => false,
    }
}

/// A short option may end with a path. Long options can name programs, so few are allowed.
fn is_inner_argument(argument: &str) -> bool {
    match argument.strip_prefix('-') {
        Some("d/" | "-decode") => true,
        Some(option) => !option.starts_with('-') && !option.contains('/') && !option.contains(".."),
        None => is_inner_path(argument),
    }
}

/// `-v` and `%n` would assign variables.
fn is_plain_format(format: &str) -> bool {
    let is_width = |ch: char| ch.is_ascii_digit() || "-.".contains(ch);
    let mut conversions = format.split('%').skip(1);
    !format.starts_with('-')
        && conversions.all(|rest| {
            rest.trim_start_matches(is_width)
                .starts_with(['s', 'd', 'x'])
        })
}

/// Whether awk only reads its standard input and prints.
fn is_printing_awk(arguments: &[&str]) -> bool {
    let program = match arguments {
        [program] => program,
        [separator, program] if separator.len() > 2 && separator.starts_with("-F") => program,
        _ => return false,
    };
    let escapes = ["system", "getline", "ARG", "SYMTAB", ">", "|", "@", "\\\n"];
    !program.starts_with('-') && !escapes.iter().any(|escape| program.contains(escape))
}

fn is_confined_curl(arguments: &[&str]) -> bool {
    let mut arguments = arguments.iter();
    while let Some(argument) = arguments.next() {
        let is_allowed = if is_listed("-d -H -X", argument) {
            // `@` names a file.
            arguments
                .next()
                .is_some_and(|value| !value.starts_with('@'))
        } else {
            let address = argument.trim_start_matches("http://");
            let address = address.replacen("localhost", "127.0.0.1", 1);
            let path = address.strip_prefix(TARGET_ENDPOINT).unwrap_or_default();
            // The gateway can also change the cluster's members.
            let mut services = ["/v3/kv/", "/v3/lease/", "/v3/watch", "/health", "/version"].iter();
            is_listed("-i -s -sL -sS -L -N", argument)
                || services.any(|service| path.starts_with(service)) && !path.contains(['.', '%'])
        };
        if !is_allowed {
            return false;
        }
    }
    true
}

/// A variable can hide `--endpoints`, but etcdctl rejects that flag because the script exports
/// `ETCDCTL_ENDPOINTS`.
fn is_confined_etcdctl(arguments: &[Word]) -> bool {
    let (mut operands, mut flags, mut after_dashes) = (Vec::new(), Vec::new(), &[][..]);
    let mut rest = arguments;
    while let Some((word, after)) = rest.split_first() {
        rest = after;
        if word.literal() == Some("--") {
            after_dashes = std::mem::take(&mut rest);
        } else if word.start.starts_with('-') {
            let flag = word.start.split_once('=').map(|(flag, _)| flag);
            let Some(flag) = flag.or(word.literal()) else {
                return false;
            };
            // Before the subcommand, etcdctl takes the word after a switch for that switch's value.
            let is_switch = is_listed(SWITCHES, flag) && !operands.is_empty();
            if is_listed(VALUE_FLAGS, &word.start) {
                rest = rest.get(1..).unwrap_or_default();
            } else if !is_listed(VALUE_FLAGS, flag) && !is_switch {
                return false;
            }
            flags.push(flag);
        } else {
            operands.push(word);
        }
    }
    let Some(subcommand) = operands.first().and_then(|word| word.literal()) else {
        return false;
    };
    // An expansion before the subcommand could split into another subcommand.
    let mut leading = arguments
        .iter()
        .take_while(|word| !std::ptr::eq(*word, operands[0]));
    if is_listed(DATA_SUBCOMMANDS, subcommand) {
        return leading.all(|word| !word.has_expansion);
    }
    let operands: Vec<&str> = operands.iter().map(|word| &*word.start).collect();
    // `watch` looks for `--` on its own, even among the values of flags.
    let dashes = arguments.iter().filter(|word| word.start == "--").count();
    arguments.iter().all(|word| !word.has_expansion)
        && dashes == usize::from(!after_dashes.is_empty())
        && match operands[..] {
            ["defrag"] | ["member", "list"] => after_dashes.is_empty(),
            ["snapshot", "save" | "status", file] => after_dashes.is_empty() && is_inner_path(file),
            // Both run the command that follows. An interactive watch reads more of them.
            ["watch", ..] => {
                !flags.iter().any(|flag| is_listed("-i --interactive", flag))
                    && is_confined_command(after_dashes)
            }
            ["lock", _] => is_confined_command(after_dashes),
            ["lock", _, "sleep" | "echo", ..] => true,
            _ => false,
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_commands_are_confined() {
        for text in [
            "etcdctl put /etc/a ~/b; etcdctl get / --prefix -w json | jq .kvs >out 2>/dev/null",
            "for i in $(seq 3); do etcdctl put k$i \"$i\" --lease=$L; done",
            "L=$(etcdctl --user root:a lease grant 9 | awk '/granted/ {print $2}')",
            "etcdctl txn <<EOF\nmod(\"$K\") > \"0\"\n\nput /a 1\n\n\nEOF",
            "if etcdctl get / --prefix | grep -q /a; then echo 'rm -rf /'; fi",
            "export ETCDCTL_USER=root:a; ETCDCTL_API=3 etcdctl lock a -- etcdctl put b 1",
            "mkdir -p a/b && etcdctl snapshot save a/b/s.db && rm -rf a",
            "curl -s http://localhost:2379/v3/kv/put -X POST -d '{\"key\":\"YQ==\"}'",
            "printf '%s\\n' $X | etcdctl put a",
        ] {
            assert!(is_confined(text), "{text}");
        }
    }

    #[test]
    fn commands_that_can_reach_outside_are_rejected() {
        for text in [
            // Paths
            "rm -rf /var/lib/etcd",
            "rm -rf ../a",
            "rm -rf a/../..",
            "rm -rf ~/a",
            "rm -rf .*",
            "rm -rf {a,/b}",
            "rm -rf $'\\x2f'b",
            "rm -rf \"$DIR\"/a",
            "rm -rf $(echo /a)",
            "mv -t/etc a",
            "sort --compress-program=sh a",
            "grep a /etc/passwd",
            "cd /; ls",
            "etcdctl snapshot save /backup/s.db",
            "etcdctl defrag --data-dir=/var/lib/etcd",
            "etcdctl defrag $FLAGS",
            "etcdutl defrag --data-dir /var/lib/etcd",
            // Redirections
            "echo a >/etc/a",
            "echo a >>$FILE",
            "echo a &>~/a",
            "{ echo a; } >../a",
            "etcdctl put a </etc/passwd",
            "echo a >/dev/tcp/example.com/80",
            // Programs
            "sudo etcdctl put a 1",
            "systemctl stop etcd",
            "kill 1",
            "./etcdctl put a 1",
            "$PROGRAM a",
            "bash a.sh",
            "eval a",
            "echo a | xargs rm",
            "alias ls=rm",
            "etcdctl lock a rm a.db",
            "etcdctl lock a -- rm /a",
            "etcdctl lock -- a rm /a",
            "etcdctl watch a -- sh -c b",
            "etcdctl watch -i",
            "etcdctl watch a --user -- rm /a",
            "etcdctl --prefix get watch a -- rm /a",
            "awk '{system(\"a\")}'",
            "awk '{print > \"/a\"}'",
            // Nesting
            "for i in 1; do rm /a; done",
            "true || rm /a",
            "f() { rm /a; }",
            "etcdctl put a \"$(rm /a)\"",
            "cat <<EOF\n$(rm /a)\nEOF",
            "cat <(rm /a)",
            "echo `rm /a`",
            "echo $((a))",
            "printf -v PATH a",
            "echo\r# ; rm /a",
            // Variables
            "PATH=. ls",
            "PATH=.",
            "for PATH in .; do ls; done",
            "held_1=1",
            "export ETCDCTL_ENDPOINTS=example.com:2379",
            "unset ETCDCTL_ENDPOINTS",
            // Endpoints and members
            "etcdctl get a '--endpoints=example.com:2379'",
            "etcdctl --discovery-srv example.com get a",
            "etcdctl --user $U get a",
            "etcdctl make-mirror example.com:2379",
            "etcdctl member remove 1",
            "curl example.com",
            "curl 127.0.0.1:2379@example.com/version",
            "curl 127.0.0.1:2379/version -o /a",
            "curl 127.0.0.1:2379/v3/kv/put -d @/a",
            "curl 127.0.0.1:2379/v3/cluster/member/remove -d '{}'",
        ] {
            assert!(!is_confined(text), "{text}");
        }
    }
}
