//! Tests that generated scripts which mix missing programs with error guards, such as `||` and
//! `set -e`, give the same stdout and exit code as bash. `tests/data/shell/guards.txt` holds bash's
//! output for each seed.

use std::{env, fs, ops::Range};

use session::{Input, SCRIPT_SHELL, Session};
use sim::Config;
use units::Rng;

use super::{fixture_dir, repl, run_in_real_bash};
use crate::common::bash::{run_script, run_script_in_shell};
use crate::tier::by_tier;

const RECORDED_SEEDS: Range<u64> = 0..1_000;

/// The number of seeds that are also run through `etcdscope repl`, which takes longer to start.
const REPL_SEEDS: u64 = 20;

/// Commands that exist neither in the simulator nor on the machine that records bash's output.
const MISSING_COMMANDS: [&str; 6] = [
    "nosuch",
    "send-alert --urgent",
    "/bin/nosuch",
    "/opt/tools/sort",
    "./check",
    "$tool",
];

const EXISTING_COMMANDS: [&str; 7] = [
    "true",
    "false",
    "echo ran",
    "/bin/echo ran",
    "/usr/bin/false",
    "/bin/sh -c 'exit 3'",
    "/bin/bash -c 'nosuch || echo inner'",
];

const COMMAND_WRAPPERS: [&str; 9] = [
    "env",
    "/usr/bin/env A=1",
    "timeout 5",
    "/usr/bin/timeout 5 env",
    "command",
    "nice",
    "A=1",
    "echo x | xargs",
    "true | /usr/bin/xargs -r",
];

const LOOKUP_COMMANDS: [&str; 5] = ["command -v", "type", "type -P", "hash", "which"];

const LOOKUP_ARGUMENTS: [&str; 8] = [
    "nosuch",
    "/bin/nosuch",
    "./check",
    "sed",
    "bash",
    "timeout",
    "/bin/sh",
    "sed nosuch",
];

const SHELL_OPTIONS: [&str; 9] = [
    "set -e",
    "set +e",
    "set -u",
    "set +u",
    "set -o pipefail",
    "set +o pipefail",
    "set -euo pipefail",
    "set +x",
    "trap 'echo \"exit $?\"' EXIT",
];

const UNSET_VARIABLE_EXPANSIONS: [&str; 8] = [
    "$unset",
    "${unset:-default}",
    "${unset:?}",
    "${#unset}",
    "${unset%.db}",
    "${unset:1}",
    "$((unset + 1))",
    "$1",
];

struct Generator {
    rng: Rng,
    /// The number of `echo` markers generated so far. Numbering them shows in the output which ones
    /// ran.
    markers: u32,
}

impl Generator {
    fn pick(&mut self, choices: &[&'static str]) -> &'static str {
        choices[self.rng.below(choices.len() as u64) as usize]
    }

    fn next_marker(&mut self) -> String {
        self.markers += 1;
        format!("echo \"m{} $?\"", self.markers)
    }

    fn random_program(&mut self) -> String {
        let choices: &[&str] = if self.rng.below(5) < 3 {
            &MISSING_COMMANDS
        } else {
            &EXISTING_COMMANDS
        };
        let program = self.pick(choices);
        match self.rng.below(8) {
            0..3 => format!("{} {program}", self.pick(&COMMAND_WRAPPERS)),
            3 => format!("{program} 2> /dev/null"),
            _ => program.to_owned(),
        }
    }

    /// Returns a random command that may fail. Pipelines read all their input, so SIGPIPE never
    /// decides an exit status.
    fn random_command(&mut self) -> String {
        match self.rng.below(14) {
            0 | 1 => {
                let (lookup, name) = (self.pick(&LOOKUP_COMMANDS), self.pick(&LOOKUP_ARGUMENTS));
                format!("{lookup} {name} > /dev/null")
            }
            2 => format!("{} | cat", self.random_program()),
            3 => format!("true | {}", self.pick(&MISSING_COMMANDS)),
            4 => format!("out=$({})", self.random_program()),
            5 => format!("({}; {})", self.random_program(), self.next_marker()),
            6 => format!("! {}", self.random_program()),
            7 => format!("echo \"<{}>\"", self.pick(&UNSET_VARIABLE_EXPANSIONS)),
            8 => "step".to_owned(),
            _ => self.random_program(),
        }
    }

    fn random_follow_up_command(&mut self) -> String {
        match self.rng.below(9) {
            0 => format!("exit {}", self.rng.below(4)),
            1 => format!("{{ {}; exit 1; }}", self.random_program()),
            2 => "die".to_owned(),
            3 => format!("{{ {}; {}; }}", self.random_program(), self.next_marker()),
            4 => self.random_program(),
            _ => self.next_marker(),
        }
    }

    fn random_statement(&mut self) -> String {
        let command = self.random_command();
        let (first, second) = (self.random_follow_up_command(), self.next_marker());
        let end = self.pick(&["; ", "\n"]);
        match self.rng.below(12) {
            0 | 1 => self.pick(&SHELL_OPTIONS).to_owned(),
            2..5 => format!("{command} || {first}"),
            5 => format!("{command} && {first}"),
            6 => format!("{command} && {second} || {first}"),
            7 => format!("if {command}{end}then {second}{end}else {first}{end}fi"),
            8 => format!("for i in 1 2{end}do {command} || continue{end}{second}{end}done"),
            9 => format!("while {command}{end}do {second}{end}break{end}done"),
            10 => format!("{command}{end}{second}"),
            _ => command,
        }
    }
}

fn generate_script(seed: u64) -> String {
    let mut generator = Generator {
        rng: Rng::new(seed),
        markers: 0,
    };
    let mut lines = vec![
        "tool=nosuch".to_owned(),
        format!("die() {{ {}; exit 9; }}", generator.random_program()),
        format!(
            "step() {{ {}; {}; }}",
            generator.random_program(),
            generator.next_marker()
        ),
        generator.pick(&SHELL_OPTIONS).to_owned(),
    ];
    for _ in 0..4 + generator.rng.below(6) {
        lines.push(generator.random_statement());
    }
    lines.join("\n") + "\n"
}

/// Replaces newlines with `|`, because the recording holds one line per seed.
fn join_lines(output: &str) -> String {
    output.replace('\n', "|")
}

/// Runs `script` in the simulator as a file, at the prompt, line by line and, if `with_repl` is
/// set, through `etcdscope repl`. Returns each mode's name and output.
fn run_in_every_mode(
    ready: &Session,
    script: &str,
    with_repl: bool,
) -> Vec<(&'static str, String)> {
    let mut with_file = ready.clone();
    let (path, bytes) = ("s.sh".to_owned(), script.to_owned().into());
    with_file
        .apply_input(Input::File { path, bytes })
        .expect("the file fits");
    let mut outputs = vec![
        ("as a file", run_script(&mut with_file, "bash s.sh")),
        ("at the prompt", run_script(&mut ready.clone(), script)),
        (
            "line by line",
            run_script_in_shell(&mut ready.clone(), SCRIPT_SHELL, script),
        ),
    ];
    if with_repl {
        let output = repl::run_binary_with_stdin(&["repl", "1"], script);
        let status = output.status.code().filter(|code| *code != 0);
        let status = status.map_or_else(String::new, |code| format!("= {code}\n"));
        let stdout = String::from_utf8_lossy(&output.stdout);
        outputs.push(("in repl", format!("{stdout}{status}")));
    }
    outputs
}

/// Generated scripts that call missing programs must give the output recorded from bash, however
/// the simulator runs them.
///
/// `GUARDS=record` runs bash and rewrites the recording. `GUARDS=1000..2000` compares those seeds
/// with bash directly, and also runs each of them through `etcdscope repl`.
#[test]
fn scripts_with_missing_programs_match_bash() {
    let path = fixture_dir().join("guards.txt");
    let record_seed = |seed| {
        format!(
            "{seed} {}\n",
            join_lines(&run_in_real_bash(&generate_script(seed)))
        )
    };
    let mode = env::var("GUARDS").unwrap_or_default();
    if mode == "record" {
        let recording: String = RECORDED_SEEDS.map(record_seed).collect();
        fs::write(&path, recording).expect("the recording can be written");
    }
    let range = mode.split_once("..").map(|(from, to)| {
        from.parse::<u64>().expect("GUARDS=FROM..TO")..to.parse().expect("GUARDS=FROM..TO")
    });
    let seeds = range.clone().unwrap_or(RECORDED_SEEDS);
    let expected: String = match range.clone() {
        Some(seeds) => seeds.map(record_seed).collect(),
        None => fs::read_to_string(path).expect("the recording exists"),
    };
    assert_eq!(expected.lines().count(), seeds.clone().count());

    let ready = Session::with_ready_cluster(Config::default_node());
    let mut failures = Vec::new();
    let limit = if mode.is_empty() {
        by_tier(100, usize::MAX)
    } else {
        usize::MAX
    };
    for (seed, expected) in seeds.zip(expected.lines()).take(limit) {
        let script = generate_script(seed);
        let outputs = run_in_every_mode(&ready, &script, range.is_some() || seed < REPL_SEEDS);
        failures.extend(outputs.into_iter().find_map(|(input_mode, output)| {
            let actual = format!("{seed} {}", join_lines(&output));
            (actual != expected)
                .then(|| format!("{script}{input_mode}: {actual}\nbash: {expected}\n"))
        }));
    }
    assert!(
        failures.is_empty(),
        "{} scripts differ from bash, starting with:\n{}",
        failures.len(),
        failures[..failures.len().min(8)].join("\n")
    );
}
