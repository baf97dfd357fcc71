//! Instruments and splits a wasm module. `scripts/startup/split.mjs` runs both steps.
//!
//! ```text
//! splitter instrument MODULE OUTPUT
//! splitter apply MODULE LINK_MAP COMPLETE COMMON STARTER...
//! ```
//!
//! `apply` writes the complete module to `COMPLETE`. For `COMMON` and each `STARTER`, it reads
//! `NAME.coverage` and writes `NAME.wasm`, `NAME.patch` and the list of functions, `NAME.txt`. It
//! prints the address at which the mutable memory starts.

use std::{env, fs, process::ExitCode};

use splitter::BuildResult;

const USAGE: &str = "usage: splitter instrument MODULE OUTPUT | splitter apply MODULE LINK_MAP COMPLETE COMMON STARTER...";

fn run(arguments: &[String]) -> BuildResult {
    let read = |path: &str| fs::read(path).map_err(|error| format!("{path}: {error}"));
    match arguments {
        [command, module, output] if command == "instrument" => {
            fs::write(output, splitter::instrument(&read(module)?)?)?;
        }
        [command, module, link_map, complete, names @ ..] if command == "apply" => {
            let recordings = names.iter().map(|name| read(&format!("{name}.coverage")));
            let recordings: Vec<_> = recordings.collect::<Result<_, _>>()?;
            let split = splitter::split(
                &read(module)?,
                &recordings,
                &String::from_utf8_lossy(&read(link_map)?),
            )?;
            fs::write(complete, split.complete)?;
            for (name, part) in names.iter().zip(split.parts) {
                fs::write(format!("{name}.wasm"), part.wasm)?;
                fs::write(format!("{name}.patch"), part.patch)?;
                fs::write(format!("{name}.txt"), part.report)?;
            }
            println!("{}", split.mutable_start);
        }
        _ => return Err(USAGE.into()),
    }
    Ok(())
}

fn main() -> ExitCode {
    match run(&env::args().skip(1).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("splitter: {error}");
            ExitCode::FAILURE
        }
    }
}
