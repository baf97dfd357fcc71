//! Runs the `sh` and `console` blocks in the docs. A word after the language says where:
//!
//! | Info string | The block runs |
//! |---|---|
//! | `sh`, or `sh redis=true` with cluster settings | In the simulator's terminal |
//! | `sh cli` | In bash, in a copy of `tests/data/cli/files` |
//! | `sh no-run` | Nowhere, because it builds the project, needs real etcd or never exits. Its `etcdscope` arguments are still parsed, and its scripts must exist. |
//!
//! The blocks of one page share their state. In a `console` block, the output must match too. No block may
//! have a comment, because readers also paste the simulator's commands into a real shell.

use std::{collections::BTreeMap, path::Path};

use etcdscope::cli;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use session::{Input, Session, Status, script};
use shell::grammar::is_incomplete_script;
use units::Micros;

use super::{Page, assert_none, pages};
use crate::cli::workspace::{Output, Workspace};

struct Example {
    /// The rest of the info string after the language.
    place: String,
    command: String,
    /// What a `console` block shows below the command.
    output: Option<String>,
}

fn examples(page: &Page) -> Vec<Example> {
    let (mut examples, mut info, mut text) = (Vec::new(), String::new(), String::new());
    for event in page.events() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(fence))) => {
                (info, text) = (fence.to_string(), String::new());
            }
            Event::Text(piece) => text += &piece,
            Event::End(TagEnd::CodeBlock) => examples.extend(split_block(&info, &text)),
            _ => {}
        }
    }
    examples
}

fn split_block(info: &str, text: &str) -> Vec<Example> {
    let (language, place) = info.split_once(' ').unwrap_or((info, ""));
    let example = |command: &str, output| Example {
        place: place.to_owned(),
        command: command.to_owned(),
        output,
    };
    let mut examples: Vec<Example> = Vec::new();
    for line in text.lines() {
        match (language, line.strip_prefix("$ "), examples.last_mut()) {
            ("console", Some(command), _) => examples.push(example(command, Some(String::new()))),
            ("console", None, Some(last)) => {
                *last.output.get_or_insert_default() += &format!("{line}\n");
            }
            ("sh", _, Some(last)) if is_incomplete(&last.command) => {
                last.command += &format!("\n{line}");
            }
            ("sh", ..) if !line.is_empty() => examples.push(example(line, None)),
            _ => {}
        }
    }
    examples
}

fn is_incomplete(command: &str) -> bool {
    is_incomplete_script(command) || shell::grammar::split_logical_lines(command).1.is_some()
}

fn run_in_simulator(session: &mut Session, command: &str) -> Output {
    let ticket = session.exec("docs", command, None).expect(command);
    let deadline = session.now() + Micros::from_secs(60);
    while session.exec_poll(&ticket).status == Status::Running && session.now() < deadline {
        session.advance(Micros::from_ms(10));
    }
    let report = session.exec_poll(&ticket);
    // A reader would interrupt a watch, and would pause before the next command.
    if report.exit.is_none() {
        session
            .apply_input(Input::Interrupt {
                shell: "docs".to_owned(),
            })
            .expect("it is running");
    }
    session.advance(Micros::from_secs(3));
    Output {
        stdout: String::from_utf8_lossy(&report.stdout).into_owned(),
        stderr: String::from_utf8_lossy(&report.stderr).into_owned(),
        code: report
            .exit
            .unwrap_or(i32::from(report.status != Status::Holding)),
    }
}

/// Checks what can be checked of a command that is not run.
fn check_without_running(command: &str) -> Result<(), String> {
    let words: Vec<&str> = command.split_whitespace().collect();
    let arguments = match words[..] {
        ["etcdscope", ref arguments @ ..] => arguments.to_vec(),
        ["etcdscope-serve", ref arguments @ ..] => [&["serve"], arguments].concat(),
        ["cargo", "run", ..] if !words.contains(&"-p") => words
            .iter()
            .copied()
            .skip_while(|word| *word != "--")
            .skip(1)
            .collect(),
        [script, ..] | [_, script, ..]
            if script.starts_with("scripts/") || script.starts_with("tests/") =>
        {
            let exists = Path::new(script).exists();
            return exists
                .then_some(())
                .ok_or(format!("{script} does not exist"));
        }
        _ => return Ok(()),
    };
    let parsed = cli::command()
        .no_binary_name(true)
        .try_get_matches_from(arguments);
    match parsed {
        Err(error) if error.use_stderr() => Err(error.to_string()),
        _ => Ok(()),
    }
}

fn check_output(example: &Example, output: &Output) -> Result<(), String> {
    let is_right = match &example.output {
        Some(expected) if !expected.is_empty() => {
            output.stderr.clone() + &output.stdout == *expected
        }
        // Like diff, `etcdscope` exits with 1 and no error message when it reports differences.
        _ => {
            output.code == 0
                || (example.place == "cli" && output.code == 1 && output.stderr.is_empty())
        }
    };
    is_right.then_some(()).ok_or_else(|| format!("{output:?}"))
}

/// Whether a line of the command is a comment, or ends with one.
fn has_comment(command: &str) -> bool {
    // A here-document is not parsed by the reader's shell.
    let (outside, _) = command.split_once("<<'EOF'").unwrap_or((command, ""));
    outside
        .lines()
        .any(|line| line.starts_with("# ") || line.contains(" # "))
}

/// Returns a description of each example on the page that fails.
fn failures(page: &Page) -> Vec<String> {
    let (mut sessions, mut workspace) = (BTreeMap::new(), None);
    let mut failures = Vec::new();
    for example in examples(page) {
        let command = &example.command;
        let result = match example.place.as_str() {
            _ if has_comment(command) => {
                Err("a default zsh passes a pasted comment as arguments".into())
            }
            "no-run" => check_without_running(command),
            "cli" => check_output(
                &example,
                &workspace.get_or_insert_with(Workspace::new).run(command),
            ),
            settings => {
                let session = sessions.entry(settings.to_owned()).or_insert_with(|| {
                    let config = script::parse_config(&format!("release=3.7 {settings}"));
                    Session::with_ready_cluster(config.expect("the settings are valid"))
                });
                check_output(&example, &run_in_simulator(session, command))
            }
        };
        failures.extend(
            result
                .err()
                .map(|error| format!("{}: {command}: {error}", page.path)),
        );
    }
    failures
}

#[test]
fn shell_examples_work() {
    let pages = pages();
    assert!(
        pages.iter().flat_map(examples).count() > 50,
        "the examples were not found"
    );
    assert_none(&pages.iter().flat_map(failures).collect::<Vec<_>>());
}

/// Decodes the value of a URL parameter. Only ASCII characters may be escaped.
fn decode_parameter(value: &str) -> String {
    let value = value.replace('+', " ");
    let mut pieces = value.split('%');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (digits, rest) = piece.split_at(2);
        let byte = u8::from_str_radix(digits, 16).expect("the escape is valid");
        text.push(char::from(byte));
        text += rest;
    }
    text
}

#[test]
fn run_links_work_and_match_their_page() {
    let (mut problems, mut count) = (Vec::new(), 0);
    for page in pages() {
        for event in page.events() {
            let Event::Start(Tag::Link { dest_url, .. }) = event else {
                continue;
            };
            let Some(commands) = dest_url.strip_prefix("?run=").map(decode_parameter) else {
                continue;
            };
            for line in commands.lines() {
                // A table cell escapes its pipes.
                let is_shown = page.text.replace("\\|", "|").contains(line);
                // A Go program imports only the packages that its own lines use.
                if !line.starts_with("import ") && !is_shown {
                    problems.push(format!("{}: only a link has {line}", page.path));
                }
            }
            problems.extend(failures(&Page {
                path: page.path.clone(),
                text: format!("```sh\n{commands}\n```\n"),
            }));
            count += 1;
        }
    }
    assert!(count > 20, "the links were not found");
    assert_none(&problems);
}

#[test]
fn wrong_examples_fail() {
    for (block, fails) in [
        ("sh\netcdctl put a 1", false),
        ("sh\netcdctl pot a 1", true),
        ("console\n$ etcdctl put a 1\nOK", false),
        ("console\n$ etcdctl put a 1\nDone", true),
        ("sh cli\netcdscope db missing.db", true),
        ("sh no-run\netcdscope fuzz --sedes 1", true),
        ("sh no-run\nnode scripts/missing.mjs", true),
        ("sh no-run\nscripts/serve # build the app", true),
        ("sh\netcdctl put a 1 # write", true),
        ("sh\n# Write\netcdctl put a 1", true),
    ] {
        let page = Page {
            path: "page.md".into(),
            text: format!("```{block}\n```\n"),
        };
        assert_eq!(failures(&page).len(), usize::from(fails), "{block}");
    }
}
