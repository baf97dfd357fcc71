//! The app never uses what exists only for the released API, which is in each crate's `compat`.
//!
//! This finds uses by their paths. Clippy reports deprecated functions and methods, and this test checks
//! that nothing silences that warning.

use std::collections::BTreeSet;

use super::{assert_no_violations, collect_files, repository_root};

type Sources = [(String, String)];

/// The one path by which code outside `compat` holds data for it.
const ALLOWED_PATH: &str = "session::compat::RecordingCache";

fn is_compat(file: &str) -> bool {
    file.contains("/compat/") || file.ends_with("/compat.rs")
}

/// Returns a file's module, such as `["session", "script"]`.
fn module_of(file: &str) -> Vec<&str> {
    let parts: Vec<&str> = file.trim_end_matches(".rs").split('/').collect();
    let mut module = match parts.iter().rposition(|part| *part == "src") {
        Some(0) | None => [&["etcdscope"], &parts[1..]].concat(),
        Some(source) => [&[parts[source - 1]], &parts[source + 1..]].concat(),
    };
    module.pop_if(|last| ["lib", "mod"].contains(last));
    module
}

/// Returns the absolute form of each path in the code, with one path for each branch of a `use` tree.
fn paths_in(file: &str, text: &str) -> Vec<String> {
    let lines = text.lines().filter_map(|line| line.split("//").next());
    let code = lines.collect::<Vec<_>>().join(" ");
    let is_name = |ch: char| ch.is_alphanumeric() || "_*".contains(ch);
    let (mut paths, mut path, mut trees) = (Vec::new(), Vec::new(), Vec::<Vec<&str>>::new());
    let mut rest = code.as_str();
    while let Some(first) = rest.chars().next() {
        let length = rest.find(|ch| !is_name(ch)).unwrap_or(rest.len());
        let (name, after) = rest.split_at(length.max(first.len_utf8()));
        rest = after;
        if first == '}' {
            trees.pop();
        }
        if length == 0 {
            path = trees.last().cloned().unwrap_or_default();
            continue;
        }
        match name {
            "crate" => path = module_of(file)[..1].to_vec(),
            "super" => {
                if path.is_empty() {
                    path = module_of(file);
                }
                path.pop();
            }
            "etcdscope" if !rest.starts_with("::cli") => {}
            name => path.push(name),
        }
        if let Some(after) = rest.strip_prefix("::{") {
            trees.push(path.clone());
            rest = after;
        } else if let Some(after) = rest.strip_prefix("::") {
            rest = after;
        } else if path.len() > 1 {
            paths.push(path.join("::"));
        }
    }
    paths
}

/// Returns the names that the module `NAME` in `owner::compat` defines.
fn names_in_compat_module(sources: &Sources, owner: &str, name: &str) -> Vec<String> {
    let in_module = |module: String| {
        sources
            .iter()
            .find(|(file, _)| module_of(file).join("::") == module)
    };
    let (text, indent) = match in_module(format!("{owner}::compat::{name}")) {
        Some((_, text)) => (text.as_str(), ""),
        None => {
            let (_, text) = in_module(format!("{owner}::compat")).expect("compat exists");
            let (_, block) = text
                .split_once(&format!(" mod {name} {{\n"))
                .expect("the module exists");
            (block.split("\n}").next().unwrap_or_default(), "    ")
        }
    };
    // A deprecated function may share its name with a module.
    let lines = text.lines().zip(text.lines().skip(1));
    let lines = lines.filter(|(above, line)| !(above.ends_with(")]") && line.contains(" fn ")));
    let items = lines.filter_map(|(_, line)| line.strip_prefix(indent)?.strip_prefix("pub "));
    let name_of = |item: &str| {
        let mut words = item
            .split(|ch: char| !ch.is_alphanumeric() && ch != '_')
            .filter(|word| !word.is_empty());
        match words.next()? {
            "use" => words.next_back(),
            _ => words.find(|word| *word != "fn"),
        }
        .map(str::to_owned)
    };
    items.filter_map(name_of).collect()
}

/// Returns what a line re-exports from `compat`: the module that has `compat`, and the rest of each path.
fn reexports(file: &str, line: &str) -> Vec<(String, String)> {
    let line = line.replace("pub use compat::", "pub use crate::compat::");
    let paths = paths_in(
        file,
        if line.starts_with("pub use ") {
            &line
        } else {
            ""
        },
    );
    let split = paths
        .iter()
        .filter_map(|path| path.split_once("::compat::"));
    split
        .map(|(owner, rest)| (owner.to_owned(), rest.to_owned()))
        .collect()
}

/// Returns the public path of everything that a module re-exports from `compat`.
fn released_only_paths(sources: &Sources) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (file, text) in sources.iter().filter(|(file, _)| !is_compat(file)) {
        for (owner, rest) in text.lines().flat_map(|line| reexports(file, line)) {
            let names = match rest.strip_suffix("::*") {
                Some(module) => names_in_compat_module(sources, &owner, module),
                None => vec![rest],
            };
            found.extend(
                names
                    .iter()
                    .map(|name| format!("{}::{name}", module_of(file).join("::"))),
            );
        }
    }
    found
}

fn find_violations(file: &str, text: &str, released_only: &BTreeSet<String>) -> Vec<String> {
    let code: Vec<&str> = text
        .lines()
        .filter(|line| reexports(file, line).is_empty())
        .collect();
    let mut found = paths_in(file, &code.join("\n"));
    found.retain(|path| {
        let prefixes = path.match_indices("::").map(|(end, _)| &path[..end]);
        let mut prefixes = prefixes.chain([path.as_str()]);
        path != ALLOWED_PATH
            && prefixes.any(|prefix| released_only.contains(prefix) || prefix.ends_with("::compat"))
    });
    let words: String = text.split_whitespace().collect();
    if ["(deprecated)", "(deprecated,", ",deprecated,"]
        .iter()
        .any(|lint| words.contains(lint))
    {
        found.push("a deprecated item".to_owned());
    }
    found
        .iter()
        .map(|what| format!("{file} uses {what}, which exists only for the released API"))
        .collect()
}

#[test]
fn the_app_does_not_use_compat() {
    let mut sources = Vec::new();
    collect_files(&repository_root().join("src"), &["rs"], &mut sources);
    let released_only = released_only_paths(&sources);
    let app = sources.iter().filter(|(file, _)| !is_compat(file));
    let violations = app.flat_map(|(file, text)| find_violations(file, text, &released_only));
    assert_no_violations(&violations.collect::<Vec<_>>());

    for (file, planted) in [
        (
            "src/web/ui/src/a.rs",
            "use session::{Input, script::{Recording, Style}};",
        ),
        ("src/web/ui/src/a.rs", "fn a() { b(session::Action::Step) }"),
        (
            "src/web/ui/src/a.rs",
            "#[expect(deprecated, reason = \"b\")]",
        ),
        ("src/cli/a.rs", "use etcdscope::proof::lessons::validate;"),
        (
            "src/app/session/src/play/a.rs",
            "use crate::{Session, lesson::Lesson};",
        ),
        ("src/app/session/src/script/a.rs", "use super::Visit;"),
        (
            "src/app/session/src/a.rs",
            "use crate::compat::actions::Entry;",
        ),
    ] {
        assert_eq!(
            find_violations(file, planted, &released_only).len(),
            1,
            "{planted}"
        );
    }
}
