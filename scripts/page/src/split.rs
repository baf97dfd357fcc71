//! Instruments and splits a wasm module. `scripts/startup/split.mjs` runs both steps.
//!
//! ```text
//! split instrument MODULE OUTPUT
//! split apply MODULE COVERAGE LINK_MAP FIRST REST
//! ```
//!
//! `apply` prints the size and name of each function in the first part, largest first.

use std::{env, fs, process::ExitCode};

use page::{BuildResult, parts};

const USAGE: &str =
    "usage: split instrument MODULE OUTPUT | split apply MODULE COVERAGE LINK_MAP FIRST REST";

fn run(arguments: &[String]) -> BuildResult {
    let read = |path: &str| fs::read(path).map_err(|error| format!("{path}: {error}"));
    match arguments {
        [command, module, output] if command == "instrument" => {
            fs::write(output, parts::instrument(&read(module)?)?)?;
        }
        [command, module, coverage, link_map, first, rest] if command == "apply" => {
            let link_map = read(link_map)?;
            let link_map = String::from_utf8_lossy(&link_map);
            let split = parts::split(&read(module)?, &read(coverage)?, &link_map)?;
            fs::write(first, split.first)?;
            fs::write(rest, split.rest)?;
            for (bytes, name) in split.first_functions {
                println!("{bytes} {name}");
            }
        }
        _ => return Err(USAGE.into()),
    }
    Ok(())
}

fn main() -> ExitCode {
    match run(&env::args().skip(1).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("split: {error}");
            ExitCode::FAILURE
        }
    }
}
