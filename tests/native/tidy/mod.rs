//! Repository-wide checks: source conventions and the layering of crates.

mod browser_apis;
mod display_text;
pub(crate) mod layers;
mod rules;
mod test_targets;
mod versions;

use std::{
    fs,
    path::{Path, PathBuf},
};

fn repository_root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// Appends `(repository-relative path, contents)` to `found` for every file under `directory` that has
/// one of the extensions, sorted by path.
fn collect_files(directory: &Path, extensions: &[&str], found: &mut Vec<(String, String)>) {
    let mut entries: Vec<_> = fs::read_dir(directory)
        .expect("the source tree can be read")
        .map(|result| result.expect("the source tree can be read").path())
        .collect();
    entries.sort();
    for path in entries {
        if path.is_dir() {
            collect_files(&path, extensions, found);
        } else if extensions
            .iter()
            .any(|wanted| path.extension() == Some(wanted.as_ref()))
        {
            let name = path
                .strip_prefix(repository_root())
                .expect("the path is inside the repository");
            let name = name.to_string_lossy().replace('\\', "/");
            let text = fs::read_to_string(&path).expect("a source file is UTF-8");
            found.push((name, text));
        }
    }
}

/// Panics with all violations at once, so that a single run shows everything to fix.
fn assert_no_violations(violations: &[String]) {
    assert!(
        violations.is_empty(),
        "{} complaints:\n{}",
        violations.len(),
        violations.join("\n")
    );
}

#[test]
fn source_files_follow_the_conventions() {
    let mut sources = Vec::new();
    for directory in ["src", "tests", "benches"] {
        collect_files(&repository_root().join(directory), &["rs"], &mut sources);
    }
    assert!(sources.len() > 50, "the source tree was not found");
    let violations = sources
        .iter()
        .flat_map(|(path, text)| rules::find_violations(path, text));
    assert_no_violations(&violations.collect::<Vec<_>>());
}

#[test]
fn repository_root_has_the_required_files_and_directories() {
    for name in [
        "Cargo.toml",
        "Trunk.toml",
        "index.html",
        "src",
        "style",
        "tests",
    ] {
        assert!(repository_root().join(name).exists(), "{name} is missing");
    }
}

/// Checks that the workspace uses `wasm-bindgen`, `yew`, `gloo`, `serde`, `im` and `web-sys`. The
/// `im` dependency must point to the maintained fork `imbl`, because the original crate is archived
/// and its ordered maps return wrong results.
#[test]
fn six_required_dependencies_are_used() {
    let read =
        |path: &str| fs::read_to_string(repository_root().join(path)).expect("there is a manifest");
    assert!(read("Cargo.toml").contains("\nim = { package = \"imbl\""));
    let used = [
        "src/web/ui/Cargo.toml",
        "src/engine/etcd/Cargo.toml",
        "src/app/session/Cargo.toml",
    ]
    .map(read);
    for name in ["wasm-bindgen", "yew", "gloo", "serde", "im", "web-sys"] {
        let line = format!("\n{name}.workspace = true\n");
        assert!(
            used.iter().any(|text| text.contains(&line)),
            "nothing uses {name}"
        );
    }
}

#[test]
fn index_html_and_server_use_the_same_content_security_policy() {
    let page =
        fs::read_to_string(repository_root().join("index.html")).expect("there is an index.html");
    let server = fs::read_to_string(repository_root().join("scripts/server.mjs"))
        .expect("there is a server");
    let policy = page
        .split_once("Content-Security-Policy\" content=\"")
        .and_then(|(_, rest)| rest.split_once('"'))
        .map(|(policy, _)| policy)
        .expect("index.html has a Content-Security-Policy");
    assert!(policy.starts_with("default-src 'none'; "), "{policy}");
    let joined: String = server.replace("\" +\n  \"", "");
    assert!(joined.contains(&format!("\"{policy}\"")), "{policy}");
}
