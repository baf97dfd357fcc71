//! Randomly generated scripts print what Debian's bash printed. `tests/recorded` has the
//! scripts of `tests/shell`.

mod draw;
mod guards;
mod repl;

use std::{
    env, fs,
    io::Write,
    ops::RangeInclusive,
    path::PathBuf,
    process::{self, Command, Stdio},
    thread,
};

use etcdscope::{session::Session, sim::Config};

use crate::common::bash::run;

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/shell")
}

/// Seeds whose scripts are recorded.
const DRAWN: RangeInclusive<u64> = 1..=100;

/// What Debian's bash prints for a script, and how it ends.
fn in_bash(script: &str) -> String {
    let (process, thread) = (process::id(), thread::current().id());
    let own = env::temp_dir().join(format!("etcdscope-drawn-{process}-{thread:?}"));
    fs::create_dir_all(&own).expect("a folder can be made");
    let bash = Command::new("bash")
        .current_dir(&own)
        .env("LC_ALL", "C.UTF-8")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn();
    let mut bash = bash.expect("bash is there");
    let mut input = bash.stdin.take().expect("it is piped");
    input.write_all(script.as_bytes()).expect("it is read");
    drop(input);
    let done = bash.wait_with_output().expect("it ends");
    fs::remove_dir_all(own).expect("it was made above");
    let mut said = String::from_utf8_lossy(&done.stdout).into_owned();
    if let Some(status @ 1..) = done.status.code() {
        said.push_str(&format!("= {status}\n"));
    }
    said
}

/// Goal: nobody chose what is tried. Method: scripts drawn from a grammar by their seeds print what
/// bash printed, which stands in `drawn.txt`.
///
/// With `DRAWN=record` bash itself is asked, and `drawn.txt` written; with `DRAWN=1000..2000` the
/// scripts of those seeds are compared with it.
#[test]
fn scripts_drawn_at_random_print_what_bash_printed() {
    match env::var("DRAWN").as_deref() {
        Ok("record") => return record(),
        Ok(seeds) => return compare(seeds),
        Err(_) => {}
    }
    let recorded = fs::read_to_string(folder().join("drawn.txt")).expect("it was recorded");
    let mut recorded = recorded.split("\n=== ").skip(1);
    let ready = Session::ready(Config::default_node());
    for seed in DRAWN {
        let script = draw::script(seed);
        let wanted = recorded.next().and_then(|text| text.split_once('\n'));
        let (number, wanted) = wanted.expect("each seed was recorded");
        assert_eq!(number, seed.to_string());
        let said = run(&mut ready.clone(), &script);
        assert_eq!(said.trim_end(), wanted.trim_end(), "seed {seed}:\n{script}");
    }
}

fn record() {
    let all = DRAWN.map(|seed| format!("\n=== {seed}\n{}", in_bash(&draw::script(seed))));
    fs::write(folder().join("drawn.txt"), all.collect::<String>()).expect("it can be written");
}

fn compare(seeds: &str) {
    let seeds = seeds.split_once("..").expect("FROM..TO");
    let [from, to] = [seeds.0, seeds.1].map(|text| text.parse::<u64>().expect("FROM..TO"));
    let ready = Session::ready(Config::default_node());
    let mut otherwise = Vec::new();
    for seed in from..to {
        let script = draw::script(seed);
        let (said, wanted) = (run(&mut ready.clone(), &script), in_bash(&script));
        if said != wanted {
            otherwise.push(seed);
            if otherwise.len() < 6 {
                println!("== {seed}\n{script}-- here\n{said}-- bash\n{wanted}");
            }
        }
    }
    assert!(
        otherwise.is_empty(),
        "{} differ: {otherwise:?}",
        otherwise.len()
    );
}
