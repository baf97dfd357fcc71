//! Crates without unit tests or doctests turn those targets off, because each one compiles the crate
//! again. A test that is added to such a crate must not be silently left out.

use std::fs;

use super::{assert_no_violations, collect_files, repository_root};

/// Whether a source file has a doc comment with a block of Rust code.
fn has_doctest(source: &str) -> bool {
    let comments = source.lines().filter_map(|line| {
        let line = line.trim_start();
        line.strip_prefix("///").or(line.strip_prefix("//!"))
    });
    let fences = comments.filter_map(|text| text.trim().strip_prefix("```"));
    let rust_tags = ["", "rust", "no_run", "compile_fail", "should_panic"];
    let mut opening_fences = fences.step_by(2);
    opening_fences.any(|tags| tags.split(',').any(|tag| rust_tags.contains(&tag)))
}

/// Whether the section `target` of a manifest has the line `KEY = false`.
fn is_turned_off(manifest: &str, target: &str, key: &str) -> bool {
    let mut sections = manifest.split("\n\n");
    sections.any(|text| text.starts_with(target) && text.contains(&format!("\n{key} = false")))
}

#[test]
fn no_test_is_in_a_disabled_target() {
    let (mut sources, mut violations) = (Vec::new(), Vec::new());
    collect_files(&repository_root().join("src"), &["rs"], &mut sources);
    for (path, text) in sources {
        let file = repository_root().join(&path);
        let manifest = file
            .ancestors()
            .find_map(|directory| fs::read_to_string(directory.join("Cargo.toml")).ok())
            .expect("the file is in a package");
        let target = if path.ends_with("src/main.rs") {
            "[[bin]]"
        } else {
            "[lib]"
        };
        for (key, has_tests) in [
            ("test", text.contains("#[test]")),
            ("doctest", has_doctest(&text)),
        ] {
            if has_tests && is_turned_off(&manifest, target, key) {
                violations.push(format!(
                    "{path}: remove `{key} = false` from its Cargo.toml"
                ));
            }
        }
    }
    assert_no_violations(&violations);
}
