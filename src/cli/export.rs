//! `etcdscope export`: converts a session script to another format.

use std::{path::Path, process::ExitCode};

use anyhow::{Result, anyhow};

use super::{
    failure, lesson,
    new_file::{self, Readers},
    output, text,
};
use export::{Page, PageLanguage, Strings};
use proof::harness::recorded;
use session::Session;

/// Export a saved session as a shell script, Go program, HTML page or snapshot
///
/// If the session refers to a snapshot file, that file must be in the same directory as SCRIPT. An
/// existing FILE is never overwritten, and a snapshot gets mode 0600.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Repeat a session's commands against a real etcd
  etcdscope export sh session.txt replay.sh
  # Save the session's final data as a snapshot that etcdutl can restore
  etcdscope export db session.txt exported.db")]
pub(super) struct Args {
    /// The output format
    format: Format,
    /// A session saved from the web app, a lesson (`.story`) or an etcd conformance case (`.case`)
    script: String,
    /// The file to write. The default is standard output
    file: Option<String>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    /// A bash script that runs against a real etcd
    Sh,
    /// A Go program that runs against a real etcd
    Go,
    /// A static HTML page, as the web app saves it but without its pictures and link
    Html,
    /// An etcd snapshot
    Db,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let bytes = match convert(args.format, &args.script) {
        Ok(bytes) => bytes,
        Err(error) => return failure(format_args!("{}: {error:#}", args.script)),
    };
    match &args.file {
        None => output::stdout(bytes),
        Some(path) => {
            let readers = match args.format {
                Format::Db => Readers::Owner,
                Format::Sh | Format::Go | Format::Html => Readers::Default,
            };
            if let Err(error) = new_file::write(Path::new(path), &bytes, readers) {
                return failure(format_args!("{path}: {error}"));
            }
        }
    }
    ExitCode::SUCCESS
}

fn convert(format: Format, path: &str) -> Result<Vec<u8>> {
    let session = load(path)?;
    let text = match format {
        Format::Sh => export::script(&session, &Strings::ENGLISH),
        Format::Go => export::export_go_program(&session, &Strings::ENGLISH),
        Format::Html => Ok(
            Page::new(&session.with_only_comparisons(), PageLanguage::ENGLISH).to_html(&[], None),
        ),
        Format::Db => return Ok(export::export_snapshot(&session).to_vec()),
    };
    text.map(String::into_bytes)
        .map_err(|error| anyhow!("{error}"))
}

/// Runs a lesson, a conformance case or a session script, depending on the file's extension.
fn load(path: &str) -> Result<Session> {
    if path.ends_with(".story") {
        let lesson = lesson::load(path).map_err(anyhow::Error::msg)?;
        let session = proof::validator::check_main_solution(&lesson);
        return session.map_err(|error| anyhow!("{path}:{error}"));
    }
    if path.ends_with(".case") {
        return recorded::run_case_to_session(&text::read_file(path)?).map_err(anyhow::Error::msg);
    }
    text::replay_script(path, &text::read_script(path)?)
}
