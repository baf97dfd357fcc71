//! A compiler and formatter for a subset of Go, with a standard library and the etcd client.
//!
//! `compile` parses and type-checks a single-file program, and emits `Code` for the `gomachine`
//! crate to run. `FragmentCompiler` does the same for code that is not a complete program. Errors
//! use the wording of Go's own compiler. The crate also has editor helpers, such as syntax
//! highlighting. It must not depend on the simulation or the UI.

mod check;
mod completion;
mod constant;
mod editor;
mod emit;
mod export;
mod format;
mod fragment;
mod library;
mod parse;
mod sample_calls;
mod scan;
mod show;
mod snippet;
mod statements;
mod syntax;
mod token;
mod type_names;
mod types;

pub use completion::{complete_member, completions};
pub use editor::{Highlight, highlight};
pub use export::{import_paths, rewrite_for_real_etcd};
pub use format::format_source;
pub use fragment::{Fragment, FragmentCompiler, is_fragment_note, translate_fragment_note};
use gomachine::code::Code;
pub use library::{
    PACKAGE_ALTERNATIVES, SUPPORTED_PACKAGES_INTRO, package_loader, third_party_packages,
};
pub use snippet::with_generated_main;

use check::Checker;
use emit::Emitter;
use scan::CompileError;
use syntax::File;
use token::Pos;

/// Compiles a single-file Go program. `library` returns the source files of the package with a
/// given import path.
///
/// # Errors
/// Returns the text that `go run` would print if the program does not compile.
pub fn compile(
    name: &str,
    text: &str,
    library: fn(&str) -> Option<Vec<String>>,
) -> Result<Code, String> {
    let mut checker = Checker::new(library);
    checker.next_pos = text.len() as Pos + 1;
    checker.sources.insert(0, text.into());
    let (parsed, mut errors) = parse::parse_file(text, 0, &mut checker.next_id);
    let mut file = match parsed {
        Ok(file) => file,
        // The `go` command reports a missing package clause itself, before it runs the compiler.
        Err((pos, message)) if message.starts_with("expected 'package'") => {
            return Err(format!(
                "{name}:{}: {message}",
                format_line_column(text, pos)
            ));
        }
        Err(error) => {
            errors.push(error);
            return Err(format_errors(name, (text, 0), errors));
        }
    };
    library::resolve_imports(&mut file.imports);
    let exists = |path: &str| library(path).is_some();
    if let Some(load_error) = package_load_error(name, (text, 0), &file, exists) {
        return Err(load_error);
    }
    if file
        .package
        .as_ref()
        .is_some_and(|name| name.text != "main")
    {
        return Err("package command-line-arguments is not a main package".to_owned());
    }
    let package = checker.add_package("main", vec![file]);
    checker.check_package(package);
    errors.append(&mut checker.errors);
    if !errors.is_empty() {
        let errors = errors
            .into_iter()
            .map(|error| checker.with_original_positions(error));
        return Err(format_errors(name, (text, 0), errors.collect()));
    }
    let Some(main) = checker.find_package_object(package, "main") else {
        let message = "runtime.main_main·f: function main is undeclared in the main package";
        return Err(format!("{ERROR_HEADER}\n{message}"));
    };
    let mut emitter = Emitter::new(checker);
    emitter.add_source(name, text, 0..text.len() as Pos);
    emitter
        .compile_program(main)
        .map_err(|errors| format_errors(name, (text, 0), errors))
}

/// The phrase that error messages use for Go features that etcdscope does not implement.
pub const MISSING: &str = "not yet supported by etcdscope";
const COMPLEX_NUMBERS_ARE: &str = "complex numbers are";

/// The number of errors that Go's compiler reports before it stops.
const MESSAGES_MAX: usize = 10;

/// The line that `go run` prints above the compiler's errors.
const ERROR_HEADER: &str = "# command-line-arguments";

/// Returns the error that the `go` command reports before compiling: unknown imports. `text` starts at
/// the position `start`.
fn package_load_error(
    name: &str,
    (text, start): (&str, Pos),
    file: &File,
    exists: impl Fn(&str) -> bool,
) -> Option<String> {
    // Packages under `etcdscope/` are internal to the library, and user programs cannot import
    // them.
    let is_missing = |path: &str| path.starts_with("etcdscope/") || !exists(path);
    let imports = file.imports.iter();
    let missing: Vec<_> = imports.filter(|import| is_missing(&import.path)).collect();
    let paths: Vec<&str> = missing.iter().map(|import| import.path.as_str()).collect();
    let lines: Vec<String> = missing
        .iter()
        .zip(library::missing_package_errors(&paths))
        .map(|(import, message)| {
            format!(
                "{name}:{}: {message}",
                format_line_column(text, import.pos - start)
            )
        })
        .collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// Formats a source position as `LINE:COLUMN`.
fn format_line_column(text: &str, pos: Pos) -> String {
    let before = &text.as_bytes()[..(pos as usize).min(text.len())];
    let start = before.iter().rposition(|byte| *byte == b'\n');
    let column = before.len() - start.map_or(0, |start| start + 1) + 1;
    format!("{}:{column}", line_number(text, pos))
}

fn line_number(text: &str, pos: Pos) -> usize {
    let before = &text.as_bytes()[..(pos as usize).min(text.len())];
    before.iter().filter(|byte| **byte == b'\n').count() + 1
}

/// Formats errors as Go's compiler does: sorted by position, without duplicates on a line, and
/// limited to `MESSAGES_MAX`. `text` starts at the position `start`.
fn format_errors(name: &str, (text, start): (&str, Pos), errors: Vec<CompileError>) -> String {
    let line_number = |text: &str, pos: Pos| line_number(text, pos.saturating_sub(start));
    let mut reported: Vec<CompileError> = Vec::new();
    for error in errors {
        let same = |known: &CompileError| {
            known.1 == error.1 && line_number(text, known.0) == line_number(text, error.0)
        };
        if reported.len() < MESSAGES_MAX && !reported.iter().any(same) {
            reported.push(error);
        }
    }
    // `too many errors` takes the position of the tenth error found, wherever that error sorts.
    let last = reported.get(MESSAGES_MAX - 1).map(|error| error.0);
    reported.sort();
    reported.extend(last.map(|last| (last, "too many errors".to_owned())));
    let format_position = |pos: Pos| {
        format!(
            "./{name}:{}",
            format_line_column(text, pos.saturating_sub(start))
        )
    };
    let format_error = |(pos, message): CompileError| {
        let parts = message.split('\u{1}').enumerate();
        let message: String = parts
            .map(|(nth, part)| match part.parse() {
                Ok(pos) if nth % 2 == 1 => format_position(pos),
                _ => part.to_owned(),
            })
            .collect();
        format!("\n{}: {message}", format_position(pos))
    };
    let all: String = reported.into_iter().map(format_error).collect();
    format!("{ERROR_HEADER}{all}")
}
