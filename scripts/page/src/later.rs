//! Decides which functions of the web app's wasm module can be downloaded after startup, based on
//! the crate or module they belong to.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use crate::BuildResult;

/// The crates and modules whose code is downloaded after startup, because it is not needed until
/// the user's first `put` has completed.
const DEFERRED_MODULES: &[&str] = &[
    "article",
    "ctl::concurrency",
    "ctl::help",
    "ctl::print",
    "ctl::verbs",
    "etcd::backend",
    "etcd::watch",
    "export",
    "gateway",
    "goprogram",
    "kubernetes",
    "paste",
    "ports",
    "programs",
    "proof",
    "redis",
    "runbook",
    "session::build_view::storage",
    "session::commands::join",
    "session::commands::spell",
    "session::errors",
    "session::homework",
    "session::lesson::draft",
    "session::lesson::preview",
    "session::kubelet::api",
    "session::kubelet::diagnosis",
    "session::kubelet::flags",
    "session::kubelet::furnish",
    "session::kubelet::kubectl",
    "session::kubelet::manifest",
    "session::kubelet::member",
    "session::kubelet::programs",
    "session::kubelet::yaml",
    "session::lesson::answers",
    "session::lesson::awaited",
    "session::lesson::highlights",
    "session::lesson::hops",
    "session::lesson::search",
    "session::lesson::wrong",
    "session::script::version1",
    "session::script::play",
    "session::script::read",
    "session::sheet::submission",
    "session::task",
    "session::view::fault_event",
    "shell::grammar::arithmetic",
    "shell::grammar::compound",
    "shell::grammar::word",
    "shell::grammar::parameter",
    "shell::grammar::plain",
    "shell::interpreter::assign",
    "shell::interpreter::transform",
    "shell::interpreter::declare",
    "shell::interpreter::directory",
    "shell::interpreter::subprocess",
    "shell::interpreter::jobs",
    "shell::interpreter::menu",
    "shell::interpreter::read_builtin",
    "shell::interpreter::settings",
    "shell::interpreter::traps",
    "shell::redis",
    "sim::fault",
    "ui::features::article",
    "ui::views::bar",
    "ui::platform::bridge::run",
    "ui::panel::checks",
    "ui::features::class",
    "ui::features::homework::assign",
    "ui::features::homework::hand_in",
    "ui::features::errors",
    "ui::features::glossary::popover",
    "ui::views::frame",
    "ui::platform::go",
    "ui::host::external_clients",
    "ui::host::programs",
    "ui::i18n::decisions",
    "ui::panel::inspector",
    "ui::features::persistence::restore",
    "ui::views::learn::cluster::menu",
    "ui::panel::leases",
    "ui::features::lesson",
    "ui::panel::log",
    "ui::features::outside",
    "ui::panel::program",
    "ui::panel::redis",
    "ui::panel::requests",
    "ui::panel::revisions",
    "ui::views::splitters",
    "ui::features::share::class",
    "ui::features::share::downloads",
    "ui::features::sheet",
    "ui::panel::stage",
    "ui::panel::storage",
    "ui::panel::store::heap",
    "ui::panel::store::internals",
    "ui::panel::store::workbench",
    "ui::panel::terminal::paste",
    "ui::panel::terminal::vi",
    "ui::panel::timeline",
    "ui::panel::watchers",
    "ui::panel::decisions",
    "ui::platform::work",
    "ui::views::workbench",
    "units::text_file",
];

/// The third-party crates that only deferred modules use.
const DEFERRED_LIBRARIES: &[&str] = &["postcard", "saphyr_parser"];

/// The exceptions to `DEFERRED_MODULES`: submodules that are needed at startup.
const STARTUP_MODULES: &[&str] = &[
    "ctl::verbs::kv",
    "ctl::verbs::unary",
    "gateway::messages",
    "gateway::wire",
    "gateway::write",
    "ui::features::article::open_dialog",
    "ui::features::lesson::prose",
];

/// The minimum size of a function that is downloaded after startup. Each such function is replaced
/// by a stub at startup, so deferring a smaller one would save almost nothing.
const MIN_DEFERRED_BYTES: usize = 250;

/// The minimum size at which a generic library function, instantiated for one of our types, may be
/// downloaded after startup.
///
/// The optimizer merges identical instantiations and keeps an arbitrary one's name, so a function
/// that looks deferrable may be needed at startup. Such merged functions are short.
const MIN_DEFERRED_GENERIC_BYTES: usize = 1_000;

/// Decides from a function's name and size whether it can go in the deferred part of the wasm
/// module.
pub(crate) struct DeferralRules {
    /// The names of all workspace crates and of `DEFERRED_LIBRARIES`.
    crates: Vec<String>,
}

impl DeferralRules {
    /// Finds the workspace's crates below `source`. Fails if `DEFERRED_MODULES` or
    /// `STARTUP_MODULES` names a module that does not exist.
    pub(crate) fn from_workspace(source: &Path) -> BuildResult<Self> {
        let directories = crate_directories(source)?;
        for name in DEFERRED_MODULES.iter().chain(STARTUP_MODULES) {
            let (package, module) = name.split_once("::").unwrap_or((name, "lib"));
            let exists = directories.get(package).is_some_and(|directory| {
                let path = directory.join("src").join(module.replace("::", "/"));
                path.join("mod.rs").exists() || path.with_extension("rs").exists()
            });
            if !exists {
                return Err(
                    format!("scripts/page/src/later.rs: module {name} not found in src").into(),
                );
            }
        }
        let libraries = DEFERRED_LIBRARIES.iter().map(|&name| name.to_owned());
        let crates = libraries.chain(directories.into_keys()).collect();
        Ok(Self { crates })
    }

    /// Returns whether a function can be deferred, given its name as wasm-bindgen writes it and its
    /// size in bytes.
    ///
    /// The first path in the name that starts with a known crate decides. A generic library
    /// function therefore goes with the module it was instantiated for.
    pub(crate) fn can_defer(&self, name: &str, bytes: usize) -> bool {
        let name = normalize_function_name(name);
        let is_name_boundary = |rest: &str| {
            !rest.starts_with(|character: char| character.is_alphanumeric() || character == '_')
        };
        let paths = name.split(|name: char| !name.is_alphanumeric() && !"_:".contains(name));
        let mut paths = paths.filter(|path| path.contains("::"));
        let is_ours = |path: &&str| {
            let first = path.split("::").next().unwrap_or_default();
            self.crates.iter().any(|candidate| candidate == first)
        };
        let first = paths.next();
        let (min_bytes, own_path) = match first.filter(is_ours) {
            Some(own_path) => (MIN_DEFERRED_BYTES, Some(own_path)),
            None => (MIN_DEFERRED_GENERIC_BYTES, paths.find(is_ours)),
        };
        let is_listed = |list: &[&str], path: &str| {
            let mut prefixes = list.iter();
            prefixes.any(|candidate| path.strip_prefix(candidate).is_some_and(is_name_boundary))
        };
        bytes >= min_bytes
            && own_path.is_some_and(|candidate| {
                (is_listed(DEFERRED_MODULES, candidate) && !is_listed(STARTUP_MODULES, candidate))
                    || is_listed(DEFERRED_LIBRARIES, candidate)
            })
    }
}

/// Maps the name of each crate below `parent` to its directory, which has the same name.
fn crate_directories(parent: &Path) -> BuildResult<BTreeMap<String, PathBuf>> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(parent)? {
        let entry = entry?;
        let path = entry.path();
        if path.join("Cargo.toml").exists() {
            found.insert(entry.file_name().to_string_lossy().into_owned(), path);
        } else if path.is_dir() {
            found.append(&mut crate_directories(&path)?);
        }
    }
    Ok(found)
}

/// Removes crate hashes and closure numbers, which change with unrelated edits, from a function
/// name. For example, `ui[3ae7ceee7cbb8e79]::views::app::{closure#2}` becomes
/// `ui::views::app::{closure}`.
pub(crate) fn normalize_function_name(name: &str) -> String {
    let strip_crate_hash = |part: &str| match part.split_once(']') {
        Some((hash, rest)) if hash.len() == 16 => rest.to_owned(),
        _ => format!("[{part}"),
    };
    let strip_closure_number = |part: &str| {
        format!(
            "{{closure{}",
            part.trim_start_matches(|part: char| part.is_ascii_digit())
        )
    };
    rewrite_after_markers(
        &rewrite_after_markers(name, "[", strip_crate_hash),
        "{closure#",
        strip_closure_number,
    )
}

/// Splits `text` at each `marker`, applies `rewrite` to every piece but the first, and concatenates
/// the pieces without the markers.
fn rewrite_after_markers(text: &str, marker: &str, rewrite: impl Fn(&str) -> String) -> String {
    let mut parts = text.split(marker);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| text + &rewrite(part))
}
