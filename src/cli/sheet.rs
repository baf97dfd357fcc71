//! `etcdscope sheet`: measures again what students handed in, and lists it.

use std::{fs, io::Read as _, path::Path, process::ExitCode};

use bytes::Bytes;
use flate2::read::GzDecoder;

use super::text;
use crate::session::{
    sheet::{Attempt, Experiment, Handed, middle},
    task::Task,
};

/// What the control planes of tasks begin with.
const DATABASE: &[u8] = include_bytes!("../app/session/src/lesson/course/shop.db.gz");

/// A line for each file, and for each `.sheet` of a folder; fails if one cannot be read or does not
/// hold.
pub(super) fn main(paths: &[&str]) -> ExitCode {
    let mut code = ExitCode::SUCCESS;
    for path in paths.iter().flat_map(|path| files(path)) {
        match told(&path) {
            Ok((true, line)) => println!("{line}"),
            Ok((false, line)) => {
                println!("{line}");
                code = ExitCode::FAILURE;
            }
            Err(what) => {
                eprintln!("{path}:{what}");
                code = ExitCode::FAILURE;
            }
        }
    }
    code
}

/// A file as it is; of a folder its sheets, by their names.
fn files(path: &str) -> Vec<String> {
    let Ok(entries) = fs::read_dir(path) else {
        return vec![path.to_owned()];
    };
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let sheets = paths.filter(|path| {
        path.extension()
            .is_some_and(|extension| extension == "sheet")
    });
    let mut names: Vec<String> = sheets
        .map(|sheet| sheet.to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}

/// Whether a sheet holds, and its line.
fn told(path: &str) -> Result<(bool, String), String> {
    let size = fs::metadata(Path::new(path)).map_err(|error| format!(" {error}"))?;
    if size.len() > 2 * Handed::BYTES_MAX as u64 {
        return Err(" this is longer than any lab sheet".to_owned());
    }
    let text = text::file(path).map_err(|error| format!(" {error}"))?;
    let handed = Handed::read(&text).map_err(|mistake| mistake.to_string())?;
    let experiment = Experiment::new(handed.sheet, &handed.name);
    let database = experiment.task().and_then(Task::database);
    let attempt = Attempt {
        script: handed.attempt.clone(),
        database: database.map(|_| unpacked()).transpose()?,
    };
    let found = experiment.of(attempt).outcome();
    let holds = found == handed.outcome;
    let mut line = format!(
        "{:7} {:9} {}:",
        if holds { "holds" } else { "DIFFERS" },
        handed.sheet.name(),
        handed.name
    );
    for (place, measure) in handed.sheet.measures().iter().enumerate() {
        let name = measure.name;
        line.push_str(&format!(" {name} {}", middle(&found.measured[place])));
        if let Some(predicted) = handed.predicted.get(place) {
            line.push_str(&format!(" (predicted {predicted})"));
        }
    }
    Ok((holds, line))
}

fn unpacked() -> Result<Bytes, String> {
    let mut bytes = Vec::new();
    let read = GzDecoder::new(DATABASE).read_to_end(&mut bytes);
    read.map_err(|error| format!(" {error}"))?;
    Ok(bytes.into())
}
