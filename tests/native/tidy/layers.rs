//! Crates depend only on their own layer and on lower ones.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use super::repository_root;

/// The directories under `src/` that hold crates, bottom layer first.
pub(crate) const LAYERS: [&str; 7] = [
    "engine", "commands", "go", "snapshot", "terminal", "app", "web",
];

/// Returns a map from each crate's name to its index in `LAYERS` and the text of its `Cargo.toml`.
pub(crate) fn read_crate_manifests() -> BTreeMap<String, (usize, String)> {
    let mut crates = BTreeMap::new();
    for (layer, directory) in LAYERS.iter().enumerate() {
        for entry in
            fs::read_dir(repository_root().join("src").join(directory)).expect("the layer exists")
        {
            let entry = entry.expect("the layer can be read");
            // Skips stray files such as .DS_Store.
            if let Ok(manifest) = fs::read_to_string(entry.path().join("Cargo.toml")) {
                let name = entry.file_name().to_string_lossy().into_owned();
                crates.insert(name, (layer, manifest));
            }
        }
    }
    assert!(!crates.is_empty(), "no crates were found");
    crates
}

#[test]
fn crates_do_not_depend_on_higher_layers() {
    let crates = read_crate_manifests();
    for (name, (layer, manifest)) in &crates {
        // A dependency is a line `NAME.workspace = true` or `NAME = { … }`.
        let keys = manifest
            .lines()
            .filter_map(|line| line.split(['.', ' ']).next());
        for (dependency, (dependency_layer, _)) in keys.filter_map(|key| crates.get_key_value(key))
        {
            assert!(
                dependency_layer <= layer,
                "{name} ({}) depends on {dependency} ({})",
                LAYERS[*layer],
                LAYERS[*dependency_layer]
            );
        }
    }
}

/// The command crates may reach the cluster only through requests that the session forwards.
#[test]
fn crates_below_the_app_layer_do_not_depend_on_the_simulator() {
    for (name, (layer, manifest)) in read_crate_manifests() {
        let uses_sim = manifest
            .lines()
            .any(|line| line.split(['.', ' ']).next() == Some("sim"));
        assert!(
            !uses_sim || ["app", "web"].contains(&LAYERS[layer]),
            "{name} depends on sim"
        );
    }
}

/// Returns the first segment of each `crate::` path in a source file, outside of comments.
fn used_modules(source: &str) -> Vec<String> {
    let code: String = source
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"))
        .collect();
    let name_at = |text: &str| {
        text.trim_start()
            .chars()
            .take_while(|ch| ch.is_alphanumeric() || *ch == '_')
            .collect::<String>()
    };
    let mut names = Vec::new();
    for path in code.split("crate::").skip(1) {
        names.push(name_at(path));
        let mut depth = 0;
        for (at, ch) in path.char_indices() {
            depth += i32::from(ch == '{') - i32::from(ch == '}');
            match (depth, ch) {
                (0, _) => break,
                (1, '{' | ',') => names.push(name_at(&path[at + 1..])),
                _ => {}
            }
        }
    }
    names.retain(|name| !name.is_empty());
    names
}

/// Calls `check` with the path, the top-level module and each used module of a crate's files.
fn for_each_import(directory: &str, mut check: impl FnMut(&str, &str, &str)) {
    let root = repository_root().join(directory);
    let mut pending = vec![root.clone()];
    while let Some(path) = pending.pop() {
        let name = path
            .strip_prefix(&root)
            .expect("the path is in the crate")
            .to_string_lossy();
        if let Ok(entries) = fs::read_dir(&path) {
            pending.extend(entries.map(|entry| entry.expect("the entry can be read").path()));
        } else if path.extension().is_some_and(|extension| extension == "rs") && name != "lib.rs" {
            let module = name.split(['/', '\\', '.']).next().unwrap_or_default();
            for used in used_modules(&fs::read_to_string(&path).expect("the file is text")) {
                check(&name, module, &used);
            }
        }
    }
}

#[test]
fn no_session_module_imports_the_view_builders() {
    for_each_import("src/app/session/src", |path, module, used| {
        assert!(used != "build_view" || module == used, "{path} uses {used}");
    });
}

#[test]
fn ui_modules_have_no_import_cycles() {
    for name in read_crate_manifests()
        .keys()
        .filter(|name| name.starts_with("ui"))
    {
        let mut imports = BTreeSet::new();
        for_each_import(&format!("src/web/{name}/src"), |_, module, used| {
            imports.extend((module != used).then(|| (module.to_owned(), used.to_owned())));
        });
        // Removes the imports of modules that import nothing. Only cycles survive that.
        for _ in 0..imports.len() {
            let importers: Vec<_> = imports.iter().map(|(module, _)| module.clone()).collect();
            imports.retain(|(_, used)| importers.contains(used));
        }
        assert_eq!(imports, BTreeSet::new(), "{name} has an import cycle");
    }
}

/// Native tests must reach all of the UI's state.
#[test]
fn ui_state_depends_only_on_crates_below_the_web_layer() {
    let crates = read_crate_manifests();
    let (_, manifest) = &crates["ui-state"];
    let dependencies = manifest
        .lines()
        .skip_while(|line| *line != "[dependencies]");
    for line in dependencies.skip(1).take_while(|line| !line.is_empty()) {
        let found = line
            .split(['.', ' '])
            .next()
            .and_then(|key| crates.get(key));
        assert!(
            found.is_some_and(|(layer, _)| LAYERS[*layer] != "web"),
            "ui-state: {line}"
        );
    }
}

/// Editing a panel must not rebuild the other panels.
#[test]
fn panel_crates_depend_only_on_the_shared_ui_crates() {
    let crates = read_crate_manifests();
    let panels = crates
        .iter()
        .filter(|(name, _)| name.starts_with("ui-") && *name != "ui-features");
    for (name, (_, manifest)) in panels {
        for line in manifest.lines().filter(|line| line.starts_with("ui-")) {
            assert!(
                ["ui-state", "ui-base", "ui-host"]
                    .iter()
                    .any(|shared| line.starts_with(shared)),
                "{name}: {line}"
            );
        }
    }
}
