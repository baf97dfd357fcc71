//! `etcdscope faithful`: plays every recorded case and writes what came out into the page "How
//! faithful", and their total into the README.

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use super::goldens;
use crate::proof::{
    faithful::Report,
    recorded::{self, Case, CaseRun},
};
use crate::units::Release;

/// Writes, or with `check` only looks whether what stands there is what would be written.
pub(super) fn main(root: &str, check: bool) -> ExitCode {
    let passes = |case: &str, golden: &str, release: Release| {
        recorded::check(case, golden, release, CaseRun::new).is_ok()
    };
    let made = match written(Path::new(root), passes) {
        Ok(made) => made,
        Err(error) => {
            eprintln!("etcdscope: {error}");
            return ExitCode::from(2);
        }
    };
    for (path, text) in made {
        if fs::read_to_string(&path).is_ok_and(|old| old == text) {
            continue;
        }
        if check {
            eprintln!("etcdscope: {} is not current", path.display());
            return ExitCode::FAILURE;
        }
        if let Err(error) = fs::write(&path, text) {
            eprintln!("etcdscope: {}: {error}", path.display());
            return ExitCode::FAILURE;
        }
        println!("{}", path.display());
    }
    ExitCode::SUCCESS
}

/// The page and the README of a project at `root`, as they should be, given which cases, each with
/// its golden, pass.
///
/// # Errors
/// A file that cannot be read, or a README without the place for its line.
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
            if case.is_of(release) {
                let golden = read(&goldens::golden(&path, release))?;
                *outcome = Some(passes(&text, &golden, release));
            }
        }
        cases.push((case.area, outcomes));
    }
    let report = Report::new(&cases, &read(&folder.join("differences.txt"))?)?;
    let page = report.page(&read(&root.join("src/web/ui/src/faithful/skeleton.html"))?);
    let readme = root.join("README.md");
    let old = read(&readme)?;
    let (before, rest) = old
        .split_once("<!-- faithful -->\n")
        .ok_or("README.md has no place for the total")?;
    let (_, after) = rest
        .split_once("<!-- end -->")
        .ok_or("README.md's total has no end")?;
    let line = report.line();
    let new = format!("{before}<!-- faithful -->\n{line}<!-- end -->{after}");
    Ok(vec![
        (root.join("src/web/ui/src/faithful/faithful.html"), page),
        (readme, new),
    ])
}
