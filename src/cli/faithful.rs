//! `etcdscope compatibility`: runs every conformance case and writes the results into the app's
//! compatibility page and the README.

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use super::{failure, goldens, invalid_input, output::outln};
use proof::harness::{
    compatibility::Report,
    recorded::{self, Case, CaseRun},
};
use units::Release;

/// Update the conformance test results in the README and the web app
///
/// Runs every conformance case. Run this command from the root of the repository.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Fail if the published results are out of date
  etcdscope compatibility --check")]
pub(super) struct Args {
    /// Check that the published results are up to date, without changing any files
    #[arg(long)]
    check: bool,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let passes = |case: &str, golden: &str, release: Release| {
        recorded::check(case, golden, release, CaseRun::new).is_ok()
    };
    let files = match written(Path::new("."), passes) {
        Ok(files) => files,
        Err(error) => return invalid_input(error),
    };
    for (path, text) in files {
        let name = path.display();
        if fs::read_to_string(&path).is_ok_and(|old| old == text) {
            continue;
        }
        if args.check {
            return failure(format_args!(
                "{name} is out of date. Run `etcdscope compatibility` to update it"
            ));
        }
        if let Err(error) = fs::write(&path, text) {
            return failure(format_args!("{name}: {error}"));
        }
        outln!("updated {name}");
    }
    ExitCode::SUCCESS
}

/// Returns the paths and the expected contents of the compatibility page and the README in the
/// repository at `root`. `passes` decides whether a case matches its golden file.
///
/// # Errors
/// A file cannot be read, or the README lacks the markers around its total.
pub fn written(
    root: &Path,
    passes: impl Fn(&str, &str, Release) -> bool,
) -> Result<Vec<(PathBuf, String)>, String> {
    let read = |path: &Path| {
        fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
    };
    let folder = root.join("tests/conformance");
    let entries =
        fs::read_dir(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut cases = Vec::new();
    for path in paths.filter(|path| {
        path.extension()
            .is_some_and(|extension| extension == "case")
    }) {
        let text = read(&path)?;
        let case = Case::parse(&text).map_err(|problem| problem.to_string())?;
        let mut outcomes = [None; Release::ALL.len()];
        for (outcome, release) in outcomes.iter_mut().zip(Release::ALL) {
            if case.applies_to(release) {
                let golden = read(&goldens::golden(&path, release))?;
                *outcome = Some(passes(&text, &golden, release));
            }
        }
        cases.push((case.area, outcomes));
    }
    let report = Report::new(&cases, &read(&folder.join("differences.txt"))?)?;
    let page = report.render_page(&read(&root.join("src/web/ui/src/faithful/skeleton.html"))?);
    let readme = root.join("README.md");
    let old = read(&readme)?;
    let (before, rest) = old
        .split_once("<!-- faithful -->\n")
        .ok_or("README.md has no <!-- faithful --> marker")?;
    let (_, after) = rest
        .split_once("<!-- end -->")
        .ok_or("README.md has no <!-- end --> marker")?;
    let line = report.readme_summary();
    let new = format!("{before}<!-- faithful -->\n{line}<!-- end -->{after}");
    Ok(vec![
        (root.join("src/web/ui/src/faithful/faithful.html"), page),
        (readme, new),
    ])
}
