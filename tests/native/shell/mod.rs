//! Tests that randomly generated scripts print the same output as in Debian's bash. The scripts
//! stored in `tests/data/shell` are run by `tests/recorded`.

mod guards;
mod repl;
mod script_generator;

use std::{
    env, fs,
    io::Write,
    ops::RangeInclusive,
    path::PathBuf,
    process::{self, Command, Stdio},
    thread,
};

use session::Session;
use sim::Config;

use crate::common::bash::run_script;

fn fixture_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data/shell")
}

/// The seeds of the generated scripts whose bash output is recorded in `drawn.txt`.
const RECORDED_SEEDS: RangeInclusive<u64> = 1..=100;

/// Runs `script` in the host's bash, in a temporary directory. Returns its stdout, followed by an
/// `= STATUS` line if the exit status is not zero.
fn run_in_real_bash(script: &str) -> String {
    let (process, thread) = (process::id(), thread::current().id());
    let work_dir = env::temp_dir().join(format!("etcdscope-drawn-{process}-{thread:?}"));
    fs::create_dir_all(&work_dir).expect("the directory can be created");
    let bash = Command::new("bash")
        .current_dir(&work_dir)
        .env("LC_ALL", "C.UTF-8")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn();
    let mut bash = bash.expect("bash is installed");
    let mut input = bash.stdin.take().expect("stdin is piped");
    input
        .write_all(script.as_bytes())
        .expect("bash reads the script");
    drop(input);
    let result = bash.wait_with_output().expect("bash exits");
    fs::remove_dir_all(work_dir).expect("the directory was created above");
    let mut output = String::from_utf8_lossy(&result.stdout).into_owned();
    if let Some(status @ 1..) = result.status.code() {
        output.push_str(&format!("= {status}\n"));
    }
    output
}

/// Scripts generated from a grammar must print the bash output recorded in `drawn.txt`. Generating
/// them covers cases that nobody would pick by hand.
///
/// `DRAWN=record` runs real bash and rewrites `drawn.txt`. `DRAWN=1000..2000` compares the scripts
/// for those seeds with real bash.
#[test]
fn scripts_drawn_at_random_print_what_bash_printed() {
    match env::var("DRAWN").as_deref() {
        Ok("record") => return record_bash_output(),
        Ok(seeds) => return compare_with_real_bash(seeds),
        Err(_) => {}
    }
    let recorded =
        fs::read_to_string(fixture_dir().join("drawn.txt")).expect("the recording exists");
    let mut recorded = recorded.split("\n=== ").skip(1);
    let ready = Session::with_ready_cluster(Config::default_node());
    for seed in RECORDED_SEEDS {
        let script = script_generator::generate_script(seed);
        let expected = recorded.next().and_then(|text| text.split_once('\n'));
        let (number, expected) = expected.expect("each seed was recorded");
        assert_eq!(number, seed.to_string());
        let output = run_script(&mut ready.clone(), &script);
        assert_eq!(
            output.trim_end(),
            expected.trim_end(),
            "seed {seed}:\n{script}"
        );
    }
}

fn record_bash_output() {
    let all = RECORDED_SEEDS.map(|seed| {
        format!(
            "\n=== {seed}\n{}",
            run_in_real_bash(&script_generator::generate_script(seed))
        )
    });
    fs::write(fixture_dir().join("drawn.txt"), all.collect::<String>())
        .expect("the recording can be written");
}

fn compare_with_real_bash(seeds: &str) {
    let seeds = seeds.split_once("..").expect("FROM..TO");
    let [from, to] = [seeds.0, seeds.1].map(|text| text.parse::<u64>().expect("FROM..TO"));
    let ready = Session::with_ready_cluster(Config::default_node());
    let mut differing_seeds = Vec::new();
    for seed in from..to {
        let script = script_generator::generate_script(seed);
        let (output, expected) = (
            run_script(&mut ready.clone(), &script),
            run_in_real_bash(&script),
        );
        if output != expected {
            differing_seeds.push(seed);
            if differing_seeds.len() < 6 {
                println!("== {seed}\n{script}-- here\n{output}-- bash\n{expected}");
            }
        }
    }
    assert!(
        differing_seeds.is_empty(),
        "{} differ: {differing_seeds:?}",
        differing_seeds.len()
    );
}
