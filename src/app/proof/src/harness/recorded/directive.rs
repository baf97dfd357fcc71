//! Parses the `@` directives of a conformance test case. It must not depend on how they are
//! executed.

use super::links::Links;
use ctl::job::{Output, Signal};
use units::{Micros, Release};

/// A directive in a test case: a line that starts with `@`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Directive {
    /// `@cluster N`: sets the number of members.
    Cluster(usize),
    /// `@world SETTINGS`: simulates the tutorial cluster with these settings, starting at time
    /// zero. Cases recorded on real etcd do not use this directive.
    World(String),
    /// `@release VERSION`: restricts the case to this etcd release.
    Release(Release),
    /// `@etcd FLAGS`: passes extra flags to the etcd servers.
    Server(Vec<String>),
    /// `@tls`: the member serves HTTPS and requires client certificates. The case finds
    /// certificates in the `pki` directory.
    Tls,
    /// `@env NAME=VALUE`: sets an environment variable, or unsets it if the value is empty.
    Environment(String, String),
    /// `@set NAME=VALUE`: sets a case variable.
    Set(String, String),
    /// `@capture NAME REGEX` or `@capture-hex NAME REGEX`: stores part of the last step's output in
    /// a variable.
    Capture {
        /// The name of the variable to set.
        name: String,
        /// The regex to match against the last step's raw stdout. Group 1 is captured.
        pattern: String,
        /// Whether to convert the captured decimal number to 16 hex digits.
        hex: bool,
    },
    /// `@sleep SECONDS` or `@settle [SECONDS]`: advances time.
    Advance(Micros),
    /// `@lines NAME N [stderr]`: waits until a background command has printed `N` lines.
    Lines {
        /// The name of the background command.
        name: String,
        /// The number of lines to wait for.
        count: usize,
        /// The output stream whose lines are counted.
        stream: Output,
    },
    /// `@send NAME TEXT`: writes a line to the standard input of a background command.
    Send(String, String),
    /// `@eof NAME`: closes the standard input of a background command.
    EndInput(String),
    /// `@int`, `@term`, `@kill` or `@wait NAME`: signals or waits for a background command, and
    /// records its output.
    End {
        /// The name of the background command.
        name: String,
        /// The signal to send, or `None` for `@wait`.
        signal: Option<Signal>,
        /// The directive's name as written, used in the header of its transcript block.
        verb: &'static str,
    },
    /// `@node-kill N` and the other `@node-` directives: acts on member `N`, counting from 1.
    Node(usize, NodeAction),
    /// `@leader N`: makes member `N` the leader.
    Leader(usize),
    /// `@await-leader`: waits until the running members agree on a running leader. During a
    /// partition, the leader must reach a quorum, and only the members that it reaches must agree.
    AwaitLeader,
    /// `@cut A B`, `@cut A > B` or `@isolate M`: silently drops the packets on these links. Clients
    /// can still reach every member.
    Cut(Links),
    /// `@heal`, `@heal A B` or `@heal A > B`: stops dropping packets, and returns immediately.
    Heal(Links),
    /// `@await-rejoin`: after all links are healed, waits until the stalled messages have arrived
    /// and every running member has caught up with the leader. Real members need several seconds,
    /// because TCP backs off during a cut.
    AwaitRejoin,
    /// `@one-of N`: the next result may equal any of the previous `N` results. If it does, the
    /// transcript does not say which.
    OneOf(usize),
    /// `@sort`: sorts the next step's output lines, because their order is undefined.
    Sort,
    /// `@keep KIND`: compares values of these kinds exactly instead of masking them.
    Keep(Vec<Keep>),
    /// `@mask REGEX`: excludes matching text from the comparison.
    Mask(String),
    /// `@mkfile NAME BYTES`: creates a file that contains `BYTES` copies of `x`.
    MakeFile(String, usize),
    /// `@mkops NAME N`: creates a file that contains a JSON transaction of `N` puts.
    MakeOperations(String, usize),
}

/// The time that a member is given to shut down gracefully, as in goreman.
pub const GRACEFUL_STOP_TIMEOUT: Micros = Micros::from_secs(10);

/// An action on a member's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeAction {
    /// Kills the process with SIGKILL.
    Kill,
    /// Sends SIGINT and waits for the process to exit. Sends SIGKILL after
    /// [`GRACEFUL_STOP_TIMEOUT`].
    Stop,
    /// Restarts the member with its existing data, and waits until it is healthy. A member with a
    /// cut link gets [`START_WAIT_DURING_CUT`](super::START_WAIT_DURING_CUT) instead.
    Start,
    /// Kills the member if it is running, and starts it with `--force-new-cluster`.
    Alone,
    /// Pauses the process with SIGSTOP.
    Pause,
    /// Resumes the process with SIGCONT.
    Resume,
}

/// A kind of value that is normally masked before transcripts are compared. A case can name it in
/// `@keep` to compare it exactly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Keep {
    /// Hash values, normally masked by comparison rule N5.
    Hash,
    /// Sizes, normally masked by comparison rule N4.
    Size,
    /// A lease's remaining TTL, normally masked by comparison rule N7.
    Remaining,
}

impl Directive {
    /// Parses a directive from the text after the `@`.
    ///
    /// # Errors
    /// Fails if the directive is unknown or an argument is invalid.
    pub fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (verb, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        let rest = rest.trim_start();
        let name = || parse_name(verb, rest).map(str::to_owned);
        let end = |signal, verb| {
            Ok(Self::End {
                name: name()?,
                signal,
                verb,
            })
        };
        match verb {
            "cluster" => match parse_number(verb, rest)? {
                members @ (1 | 3 | 5) => Ok(Self::Cluster(members)),
                _ => Err("@cluster supports 1, 3 or 5 members".into()),
            },
            "world" => Ok(Self::World(rest.to_owned())),
            "release" => {
                let release = Release::from_name(rest);
                release
                    .map(Self::Release)
                    .ok_or_else(|| format!("unknown etcd version {rest}"))
            }
            "etcd" => Ok(Self::Server(
                rest.split_whitespace().map(str::to_owned).collect(),
            )),
            "tls" => Ok(Self::Tls),
            "env" => {
                parse_assignment(verb, rest).map(|(name, value)| Self::Environment(name, value))
            }
            "set" => parse_assignment(verb, rest).map(|(name, value)| Self::Set(name, value)),
            "capture" | "capture-hex" => {
                let (name, pattern) = split_two_args(verb, rest, "NAME REGEX")?;
                Ok(Self::Capture {
                    name,
                    pattern,
                    hex: verb == "capture-hex",
                })
            }
            "settle" if rest.is_empty() => Ok(Self::Advance(Micros::from_ms(800))),
            "sleep" | "settle" => Ok(Self::Advance(parse_seconds(rest)?)),
            "lines" => parse_lines_directive(rest),
            "send" => {
                let (name, line) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
                Ok(Self::Send(
                    parse_name(verb, name)?.to_owned(),
                    line.to_owned(),
                ))
            }
            "eof" => Ok(Self::EndInput(name()?)),
            "int" => end(Some(Signal::Interrupt), "@int"),
            "term" => end(Some(Signal::Terminate), "@term"),
            "kill" => end(Some(Signal::Kill), "@kill"),
            "wait" => end(None, "@wait"),
            "node-kill" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Kill)),
            "node-stop" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Stop)),
            "node-start" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Start)),
            "node-alone" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Alone)),
            "node-pause" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Pause)),
            "node-resume" => Ok(Self::Node(parse_number(verb, rest)?, NodeAction::Resume)),
            "leader" => Ok(Self::Leader(parse_number(verb, rest)?)),
            "await-leader" => Ok(Self::AwaitLeader),
            "cut" => Links::parse_pair(rest)
                .map(Self::Cut)
                .ok_or_else(|| "@cut needs two different members, as in 1 2 or 1 > 2".into()),
            "isolate" => Ok(Self::Cut(Links::Of(parse_number(verb, rest)?))),
            "heal" if rest.is_empty() => Ok(Self::Heal(Links::All)),
            "heal" => Links::parse_pair(rest).map(Self::Heal).ok_or_else(|| {
                "@heal needs no arguments or two different members, as in 1 2 or 1 > 2".into()
            }),
            "await-rejoin" if rest.is_empty() => Ok(Self::AwaitRejoin),
            "await-rejoin" => Err("@await-rejoin takes no arguments".into()),
            "one-of" => match parse_number(verb, rest)? {
                0 => Err("@one-of needs a positive number of results".into()),
                count => Ok(Self::OneOf(count)),
            },
            "sort" => Ok(Self::Sort),
            "keep" => rest
                .split_whitespace()
                .map(parse_keep_argument)
                .collect::<Result<_, _>>()
                .map(Self::Keep),
            "mask" => Ok(Self::Mask(rest.to_owned())),
            "mkfile" => {
                parse_name_and_count(verb, rest).map(|(name, bytes)| Self::MakeFile(name, bytes))
            }
            "mkops" => {
                parse_name_and_count(verb, rest).map(|(name, n)| Self::MakeOperations(name, n))
            }
            _ => Err(format!("unknown directive @{verb}")),
        }
    }
}

fn parse_name<'a>(verb: &str, rest: &'a str) -> Result<&'a str, String> {
    rest.split_whitespace()
        .next()
        .ok_or_else(|| format!("@{verb} needs a name"))
}

fn parse_number(verb: &str, rest: &str) -> Result<usize, String> {
    rest.trim()
        .parse()
        .map_err(|_| format!("@{verb} needs a number, not {rest:?}"))
}

fn split_two_args(verb: &str, rest: &str, usage: &str) -> Result<(String, String), String> {
    let (first, second) = rest
        .split_once(char::is_whitespace)
        .ok_or_else(|| format!("@{verb} needs {usage}"))?;
    Ok((first.to_owned(), second.trim().to_owned()))
}

fn parse_assignment(verb: &str, rest: &str) -> Result<(String, String), String> {
    let (name, value) = rest
        .split_once('=')
        .ok_or_else(|| format!("@{verb} needs NAME=VALUE"))?;
    Ok((name.to_owned(), value.to_owned()))
}

fn parse_name_and_count(verb: &str, rest: &str) -> Result<(String, usize), String> {
    let (name, count) = split_two_args(verb, rest, "NAME and a number")?;
    Ok((name, parse_number(verb, &count)?))
}

fn parse_lines_directive(rest: &str) -> Result<Directive, String> {
    let args: Vec<&str> = rest.split_whitespace().collect();
    let (name, count, stream) = match args[..] {
        [name, count] => (name, count, Output::Out),
        [name, count, "stderr"] => (name, count, Output::Err),
        _ => return Err("@lines needs NAME, a number and optionally stderr".into()),
    };
    Ok(Directive::Lines {
        name: name.to_owned(),
        count: parse_number("lines", count)?,
        stream,
    })
}

fn parse_keep_argument(what: &str) -> Result<Keep, String> {
    match what {
        "hash" => Ok(Keep::Hash),
        "size" => Ok(Keep::Size),
        "rem" => Ok(Keep::Remaining),
        _ => Err(format!("@keep accepts hash, size or rem, not {what}")),
    }
}

/// Parses a decimal number of seconds without using floating point.
fn parse_seconds(text: &str) -> Result<Micros, String> {
    let invalid = || format!("{text:?} is not a valid number of seconds");
    let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), ""));
    let digits: String = fraction.chars().chain("000000".chars()).take(6).collect();
    let whole: u64 = whole.parse().map_err(|_| invalid())?;
    let micros: u64 = digits.parse().map_err(|_| invalid())?;
    whole
        .checked_mul(1_000_000)
        .map(|w| Micros(w).plus(Micros(micros)))
        .ok_or_else(invalid)
}

#[cfg(test)]
mod tests {
    use super::{Directive, Keep, Links, NodeAction, Output, Signal};
    use units::Micros;

    #[test]
    fn parses_directives() {
        let capture = |hex| Directive::Capture {
            name: "L".into(),
            pattern: r"a (\w+) b".into(),
            hex,
        };
        let end = |signal, verb| Directive::End {
            name: "W".into(),
            signal,
            verb,
        };
        let table = [
            ("cluster 3", Directive::Cluster(3)),
            (
                "etcd --max-txn-ops 2",
                Directive::Server(vec!["--max-txn-ops".into(), "2".into()]),
            ),
            (
                "env A=b=c",
                Directive::Environment("A".into(), "b=c".into()),
            ),
            ("set A=", Directive::Set("A".into(), String::new())),
            (r"capture L a (\w+) b", capture(false)),
            (r"capture-hex L a (\w+) b", capture(true)),
            ("tls", Directive::Tls),
            ("sleep 5", Directive::Advance(Micros::from_secs(5))),
            ("sleep 1.25", Directive::Advance(Micros(1_250_000))),
            ("settle", Directive::Advance(Micros::from_ms(800))),
            ("settle 0.3", Directive::Advance(Micros::from_ms(300))),
            (
                "lines W 8",
                Directive::Lines {
                    name: "W".into(),
                    count: 8,
                    stream: Output::Out,
                },
            ),
            (
                "lines W 1 stderr",
                Directive::Lines {
                    name: "W".into(),
                    count: 1,
                    stream: Output::Err,
                },
            ),
            (
                "send W watch  foo",
                Directive::Send("W".into(), "watch  foo".into()),
            ),
            ("send W", Directive::Send("W".into(), String::new())),
            ("eof W", Directive::EndInput("W".into())),
            ("int W", end(Some(Signal::Interrupt), "@int")),
            ("wait W", end(None, "@wait")),
            ("node-pause 2", Directive::Node(2, NodeAction::Pause)),
            ("leader 1", Directive::Leader(1)),
            ("await-leader", Directive::AwaitLeader),
            (
                "keep hash rem",
                Directive::Keep(vec![Keep::Hash, Keep::Remaining]),
            ),
            ("cut 1 3", Directive::Cut(Links::Between(1, 3))),
            ("cut  3 > 1 ", Directive::Cut(Links::OneWay(3, 1))),
            ("isolate 2", Directive::Cut(Links::Of(2))),
            ("heal", Directive::Heal(Links::All)),
            ("heal 2 > 1", Directive::Heal(Links::OneWay(2, 1))),
            ("await-rejoin", Directive::AwaitRejoin),
            ("one-of 3", Directive::OneOf(3)),
            ("mask a b", Directive::Mask("a b".into())),
            ("mkfile big 2000", Directive::MakeFile("big".into(), 2000)),
        ];
        for (text, expected) in table {
            assert_eq!(Directive::parse(text), Ok(expected), "@{text}");
        }
    }

    #[test]
    fn invalid_partition_directives_are_rejected() {
        let invalid = [
            "cut",
            "cut 1",
            "cut 1 1",
            "cut 1 < 2",
            "cut 1 2 3",
            "cut a b",
            "isolate",
            "isolate 1 2",
            "heal 1",
            "await-rejoin 1",
            "one-of 0",
        ];
        for text in invalid {
            let error = Directive::parse(text).expect_err(text);
            let verb = text.split(' ').next().unwrap_or_default();
            assert!(error.starts_with(&format!("@{verb} ")), "{error}");
        }
    }

    #[test]
    fn invalid_directive_arguments_give_specific_errors() {
        let table = [
            ("cluster 2", "@cluster supports 1, 3 or 5 members"),
            ("sleep soon", "\"soon\" is not a valid number of seconds"),
            (
                "sleep 99999999999999999999",
                "\"99999999999999999999\" is not a valid number of seconds",
            ),
            ("int", "@int needs a name"),
            ("node-kill x", "@node-kill needs a number, not \"x\""),
            ("keep all", "@keep accepts hash, size or rem, not all"),
            ("set A", "@set needs NAME=VALUE"),
        ];
        for (text, expected) in table {
            assert_eq!(Directive::parse(text), Err(expected.to_owned()), "@{text}");
        }
    }
}
