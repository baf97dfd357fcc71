//! `etcdscope db`: inspects a real etcd database in a terminal.

mod args;
mod export;
mod lists;
mod object;
mod open;

use std::{path::Path, process::ExitCode};

use anyhow::{Context as _, Result, bail};
use clap::{Args as _, FromArgMatches as _};
use serde::Serialize;

pub(super) use self::args::Args;
use self::{args::View, open::Database};
use super::{USAGE_ERROR, output};
use database::{Damage, NoDatabase, compare, text};
use units::Speech;

/// The output of a `db` command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Told {
    /// The text for standard output.
    pub out: String,
    /// The text for standard error.
    pub error: String,
    pub exit_code: u8,
}

impl Told {
    /// Output with exit code 0, or 1 unless `succeeded`.
    fn of(out: String, succeeded: bool) -> Self {
        Self {
            out,
            exit_code: u8::from(!succeeded),
            ..Self::default()
        }
    }

    fn failed(error: &anyhow::Error, exit_code: u8) -> Self {
        Self {
            error: format!("etcdscope: {error:#}\n"),
            exit_code,
            ..Self::default()
        }
    }

    /// Adds a warning and exit code 1 if the file is damaged, because the output may be wrong.
    fn with_damage(mut self, path: &str, database: &Database) -> Self {
        for damage in database.reading.damage_found() {
            self.error += &format!("etcdscope: {path} is damaged: {damage}\n");
            self.exit_code = 1;
        }
        if database.has_wrong_checksum {
            self.error += &format!("etcdscope: {path} is damaged: its SHA-256 does not match\n");
            self.exit_code = 1;
        }
        self
    }
}

fn as_json(value: &impl Serialize) -> Result<String> {
    let text = serde_json::to_string_pretty(value)?;
    Ok(text + "\n")
}

pub(super) fn run(args: &Args) -> ExitCode {
    let result = execute(args, true);
    output::stderr(result.error);
    output::stdout(result.out);
    ExitCode::from(result.exit_code)
}

/// Runs `etcdscope db` with these arguments, and returns its output instead of printing it.
pub fn told(words: &[&str]) -> Told {
    match parse(words) {
        Ok(args) => execute(&args, false),
        Err(help) if !help.use_stderr() => Told::of(help.to_string(), true),
        Err(error) => Told {
            error: error.to_string(),
            exit_code: USAGE_ERROR,
            ..Told::default()
        },
    }
}

fn parse(words: &[&str]) -> Result<Args, clap::Error> {
    let command = clap::Command::new("etcdscope db").no_binary_name(true);
    let command = Args::augment_args(command.args_override_self(true));
    Args::from_arg_matches(&command.try_get_matches_from(words)?)
}

fn execute(args: &Args, shows_progress: bool) -> Told {
    match args.validate() {
        Ok(()) => inspect(args, shows_progress).unwrap_or_else(|error| Told::failed(&error, 1)),
        Err(error) => Told::failed(&error, USAGE_ERROR),
    }
}

/// Opens a database, reads all of it, and verifies its checksum.
fn load(path: &str, shows_progress: bool) -> Result<Database> {
    let mut database = Database::open(path, shows_progress).with_context(|| path.to_owned())?;
    database.read_all().with_context(|| path.to_owned())?;
    let damage = database.reading.damage_found();
    if damage.contains(&Damage::NoKeys) {
        bail!("{path}: {}", NoDatabase::Foreign);
    }
    database
        .verify_checksum()
        .with_context(|| path.to_owned())?;
    Ok(database)
}

fn inspect(args: &Args, shows_progress: bool) -> Result<Told> {
    let (view, filter) = (args.view(), args.filter());
    if view == View::Report && args.words.len() == 1 && Path::new(&filter).exists() {
        args.check_flags(View::Comparison)?;
        let mut old = load(&args.file, shows_progress)?;
        let mut new = load(&filter, shows_progress)?;
        old.hash_values().with_context(|| args.file.clone())?;
        new.hash_values().with_context(|| filter.clone())?;
        let result = comparison(&old, &new, args)?.with_damage(&args.file, &old);
        return Ok(result.with_damage(&filter, &new));
    }
    let mut database = load(&args.file, shows_progress)?;
    let result = match view {
        View::Report if filter.is_empty() => return report(&database, args),
        View::Deleted if args.apply => export::export_deleted_objects(&mut database, args),
        View::Keys | View::Tree | View::Latest | View::Leases | View::Writers | View::Deleted => {
            lists::render(&mut database, args, view).map(|out| Told::of(out, true))
        }
        View::Report | View::Comparison | View::Object | View::Changes => {
            object::render(&mut database, args)
        }
    };
    // Damage may be the reason why a key was not found.
    let result = result.unwrap_or_else(|error| Told::failed(&error, 1));
    Ok(result.with_damage(&args.file, &database))
}

fn report(database: &Database, args: &Args) -> Result<Told> {
    let report = database.reading.report();
    let out = match args.json {
        true => as_json(&report)?,
        false => text::format_report(&args.file, &report, Speech::ENGLISH),
    };
    let is_intact = report.is_intact();
    Ok(Told::of(out, is_intact))
}

fn comparison(old: &Database, new: &Database, args: &Args) -> Result<Told> {
    let comparison = compare(&old.reading, &new.reading);
    let out = match args.json {
        true => as_json(&comparison)?,
        false => text::format_comparison(&comparison, Speech::ENGLISH),
    };
    Ok(Told::of(out, comparison.is_unchanged()))
}
