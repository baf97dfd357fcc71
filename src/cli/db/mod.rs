//! `etcdscope db`: somebody's own etcd database, told in a terminal.

mod export;
mod flags;
mod lists;
mod object;
mod open;

use std::{io::Write as _, path::Path, process::ExitCode};

use serde::Serialize;

use self::{
    flags::{Options, View},
    open::Database,
};
use crate::{
    database::{Damage, Digest, NoDatabase, compare, text},
    units::Speech,
};

/// What a command says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Told {
    pub out: String,
    pub error: String,
    pub exit_code: u8,
}

impl Told {
    fn failed(error: String, exit_code: u8) -> Self {
        Self {
            error,
            exit_code,
            ..Self::default()
        }
    }

    /// Adds a warning and exit code 1 if the file is damaged, because the output may be wrong.
    fn with_damage(mut self, path: &str, database: &Database) -> Self {
        for damage in database.reading.damages() {
            self.error += &format!("etcdscope: {path} is damaged: {damage}\n");
            self.exit_code = 1;
        }
        self
    }

    /// With exit code 1 unless all is well.
    fn of(out: String, is_well: bool) -> Self {
        Self {
            out,
            exit_code: u8::from(!is_well),
            ..Self::default()
        }
    }
}

fn as_json(value: &impl Serialize) -> Result<String, String> {
    let text = serde_json::to_string_pretty(value).map_err(|error| error.to_string())?;
    Ok(text + "\n")
}

pub(super) fn main(words: &[&str]) -> ExitCode {
    let told = told(words);
    // Who reads no further, as `head` does, has seen enough.
    drop(std::io::stderr().write_all(told.error.as_bytes()));
    drop(std::io::stdout().write_all(told.out.as_bytes()));
    ExitCode::from(told.exit_code)
}

/// What `etcdscope db` says to these words.
pub fn told(words: &[&str]) -> Told {
    if words.iter().any(|word| matches!(*word, "--help" | "-h")) {
        return Told::of(flags::help(), true);
    }
    let options = match flags::read(words) {
        Ok(options) => options,
        Err(what) => {
            return Told::failed(format!("etcdscope: {what}\n\n{}", flags::help()), 2);
        }
    };
    answered(&options).unwrap_or_else(|what| Told::failed(format!("etcdscope: {what}\n"), 1))
}

/// A database, all of which was read.
fn opened(path: &str) -> Result<Database, String> {
    let named = |what: String| format!("{path}: {what}");
    let mut database = Database::open(path).map_err(named)?;
    database.walk().map_err(named)?;
    let damage = database.reading.damages();
    match damage.contains(&Damage::NoKeys) {
        true => Err(named(NoDatabase::Foreign.to_string())),
        false => Ok(database),
    }
}

fn answered(options: &Options) -> Result<Told, String> {
    if let ([other], View::Report) = (&options.words[..], options.view)
        && Path::new(other).exists()
    {
        options.fit(View::Comparison)?;
        let (old, new) = (opened(&options.file)?, opened(other)?);
        let told = compared(&old, &new, options)?.with_damage(&options.file, &old);
        return Ok(told.with_damage(other, &new));
    }
    let mut database = opened(&options.file)?;
    let told = match options.view {
        View::Report if options.words.is_empty() => return report(&mut database, options),
        View::Deleted if options.apply => export::deleted_objects(&mut database, options),
        View::Keys | View::Tree | View::Latest | View::Leases | View::Writers | View::Deleted => {
            lists::told(&mut database, options).map(|out| Told::of(out, true))
        }
        _ => object::told(&mut database, options),
    };
    // Damage may be the reason why a key was not found.
    let told = told.unwrap_or_else(|what| Told::failed(format!("etcdscope: {what}\n"), 1));
    Ok(told.with_damage(&options.file, &database))
}

fn report(database: &mut Database, options: &Options) -> Result<Told, String> {
    while database.ask(|reading, file| reading.check(file))?.0 == Digest::Unchecked {}
    let report = database.reading.report();
    let out = match options.json {
        true => as_json(&report)?,
        false => text::report(&options.file, &report, Speech::ENGLISH),
    };
    let is_well = report.damage.is_empty() && report.digest != Digest::Wrong;
    Ok(Told::of(out, is_well))
}

fn compared(old: &Database, new: &Database, options: &Options) -> Result<Told, String> {
    let comparison = compare(&old.reading, &new.reading);
    let out = match options.json {
        true => as_json(&comparison)?,
        false => text::comparison(&comparison, Speech::ENGLISH),
    };
    Ok(Told::of(out, comparison.is_same()))
}
