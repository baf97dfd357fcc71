//! Generated scripts that mix missing programs with guards give the same stdout and exit code as
//! bash. `tests/shell/guards.txt` holds what bash printed for each seed.

use std::{env, fs, ops::Range};

use etcdscope::{
    session::{Action, SCRIPT_SHELL, Session},
    sim::Config,
    units::Rng,
};

use super::{folder, in_bash, repl};
use crate::common::bash::{run, run_in};

const RECORDED_SEEDS: Range<u64> = 0..1_000;

/// The first seeds also go through the `repl` binary, which takes longer to start.
const REPL_SEEDS: u64 = 20;

/// Names that exist neither in the simulator nor on a machine that records.
const MISSING: [&str; 6] = [
    "nosuch",
    "send-alert --urgent",
    "/bin/nosuch",
    "/opt/tools/sort",
    "./check",
    "$tool",
];

const PRESENT: [&str; 7] = [
    "true",
    "false",
    "echo ran",
    "/bin/echo ran",
    "/usr/bin/false",
    "/bin/sh -c 'exit 3'",
    "/bin/bash -c 'nosuch || echo inner'",
];

const LAUNCHERS: [&str; 9] = [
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

const LOOKUPS: [&str; 5] = ["command -v", "type", "type -P", "hash", "which"];

const LOOKED_UP: [&str; 8] = [
    "nosuch",
    "/bin/nosuch",
    "./check",
    "sed",
    "bash",
    "timeout",
    "/bin/sh",
    "sed nosuch",
];

const OPTIONS: [&str; 9] = [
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

const UNSET: [&str; 8] = [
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
    /// Numbers the `echo` commands, so that the output shows which ones ran.
    markers: u32,
}

impl Generator {
    fn pick(&mut self, choices: &[&'static str]) -> &'static str {
        choices[self.rng.below(choices.len() as u64) as usize]
    }

    fn marker(&mut self) -> String {
        self.markers += 1;
        format!("echo \"m{} $?\"", self.markers)
    }

    fn program(&mut self) -> String {
        let choices: &[&str] = if self.rng.below(5) < 3 {
            &MISSING
        } else {
            &PRESENT
        };
        let program = self.pick(choices);
        match self.rng.below(8) {
            0..3 => format!("{} {program}", self.pick(&LAUNCHERS)),
            3 => format!("{program} 2> /dev/null"),
            _ => program.to_owned(),
        }
    }

    /// A command that may fail. Pipelines read all their input, so SIGPIPE never decides a status.
    fn command(&mut self) -> String {
        match self.rng.below(14) {
            0 | 1 => {
                let (lookup, name) = (self.pick(&LOOKUPS), self.pick(&LOOKED_UP));
                format!("{lookup} {name} > /dev/null")
            }
            2 => format!("{} | cat", self.program()),
            3 => format!("true | {}", self.pick(&MISSING)),
            4 => format!("out=$({})", self.program()),
            5 => format!("({}; {})", self.program(), self.marker()),
            6 => format!("! {}", self.program()),
            7 => format!("echo \"<{}>\"", self.pick(&UNSET)),
            8 => "step".to_owned(),
            _ => self.program(),
        }
    }

    fn handler(&mut self) -> String {
        match self.rng.below(9) {
            0 => format!("exit {}", self.rng.below(4)),
            1 => format!("{{ {}; exit 1; }}", self.program()),
            2 => "die".to_owned(),
            3 => format!("{{ {}; {}; }}", self.program(), self.marker()),
            4 => self.program(),
            _ => self.marker(),
        }
    }

    fn statement(&mut self) -> String {
        let command = self.command();
        let (first, second) = (self.handler(), self.marker());
        let end = self.pick(&["; ", "\n"]);
        match self.rng.below(12) {
            0 | 1 => self.pick(&OPTIONS).to_owned(),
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

fn script(seed: u64) -> String {
    let mut generator = Generator {
        rng: Rng::new(seed),
        markers: 0,
    };
    let mut lines = vec![
        "tool=nosuch".to_owned(),
        format!("die() {{ {}; exit 9; }}", generator.program()),
        format!(
            "step() {{ {}; {}; }}",
            generator.program(),
            generator.marker()
        ),
        generator.pick(&OPTIONS).to_owned(),
    ];
    for _ in 0..4 + generator.rng.below(6) {
        lines.push(generator.statement());
    }
    lines.join("\n") + "\n"
}

/// The recordings hold one line per seed.
fn one_line(output: &str) -> String {
    output.replace('\n', "|")
}

/// Runs a script in each way that users can, and returns the name and the output of each.
fn simulate(ready: &Session, script: &str, with_repl: bool) -> Vec<(&'static str, String)> {
    let mut with_file = ready.clone();
    let (path, bytes) = ("s.sh".to_owned(), script.to_owned().into());
    with_file
        .apply(Action::File { path, bytes })
        .expect("the file fits");
    let mut outputs = vec![
        ("as a file", run(&mut with_file, "bash s.sh")),
        ("at the prompt", run(&mut ready.clone(), script)),
        (
            "line by line",
            run_in(&mut ready.clone(), SCRIPT_SHELL, script),
        ),
    ];
    if with_repl {
        let output = repl::pipe(&["repl", "1"], script);
        let status = output.status.code().filter(|code| *code != 0);
        let status = status.map_or_else(String::new, |code| format!("= {code}\n"));
        let stdout = String::from_utf8_lossy(&output.stdout);
        outputs.push(("in repl", format!("{stdout}{status}")));
    }
    outputs
}

/// `GUARDS=record` runs bash and rewrites the recording. `GUARDS=1000..2000` compares those seeds
/// with bash directly, and sends all of them through `repl`.
#[test]
fn scripts_with_missing_programs_match_bash() {
    let path = folder().join("guards.txt");
    let ask_bash = |seed| format!("{seed} {}\n", one_line(&in_bash(&script(seed))));
    let mode = env::var("GUARDS").unwrap_or_default();
    if mode == "record" {
        let recording: String = RECORDED_SEEDS.map(ask_bash).collect();
        fs::write(&path, recording).expect("the recording can be written");
    }
    let range = mode.split_once("..").map(|(from, to)| {
        from.parse::<u64>().expect("GUARDS=FROM..TO")..to.parse().expect("GUARDS=FROM..TO")
    });
    let seeds = range.clone().unwrap_or(RECORDED_SEEDS);
    let expected: String = match range.clone() {
        Some(seeds) => seeds.map(ask_bash).collect(),
        None => fs::read_to_string(path).expect("the recording exists"),
    };
    assert_eq!(expected.lines().count(), seeds.clone().count());

    let ready = Session::ready(Config::default_node());
    let mut failures = Vec::new();
    for (seed, expected) in seeds.zip(expected.lines()) {
        let script = script(seed);
        let outputs = simulate(&ready, &script, range.is_some() || seed < REPL_SEEDS);
        failures.extend(outputs.into_iter().find_map(|(way, output)| {
            let actual = format!("{seed} {}", one_line(&output));
            (actual != expected).then(|| format!("{script}{way}: {actual}\nbash: {expected}\n"))
        }));
    }
    assert!(
        failures.is_empty(),
        "{} scripts differ from bash, starting with:\n{}",
        failures.len(),
        failures[..failures.len().min(8)].join("\n")
    );
}
