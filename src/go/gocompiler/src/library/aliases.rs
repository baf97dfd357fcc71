//! The former import paths of the bundled packages.

use super::CLIENT_PACKAGES;
use crate::syntax::Import;

const OLD_CONTEXT: &str = "golang.org/x/net/context";

/// The other roots under which the packages of etcd 3.4 were published.
const OTHER_ROOTS: [&str; 2] = ["github.com/etcd-io/etcd/", "go.etcd.io/etcd/v3/"];

/// Returns all paths of an etcd package and the index of `path` among them, if that is from before 3.5.
fn find_old_path(path: &str) -> Option<(&'static [&'static str; 3], usize)> {
    let relative = OTHER_ROOTS.iter().find_map(|root| path.strip_prefix(root));
    let path = relative.map_or_else(|| path.to_owned(), |rest| format!("go.etcd.io/etcd/{rest}"));
    CLIENT_PACKAGES
        .iter()
        .find_map(|(paths, _)| Some((paths, (1..paths.len()).find(|index| paths[*index] == path)?)))
}

/// Maps a former import path to the current one. Returns `None` for any other path.
pub(crate) fn upgraded_import_path(path: &str) -> Option<&'static str> {
    let etcd_path = find_old_path(path).map(|(paths, _)| paths[0]);
    etcd_path.or((path == OLD_CONTEXT).then_some("context"))
}

/// Returns the index of `path` among the paths of its package, if that is one of etcd's.
pub(crate) fn client_version(path: &str) -> Option<usize> {
    CLIENT_PACKAGES
        .iter()
        .find_map(|(paths, _)| paths.iter().position(|known| *known == path))
}

/// Returns another [`client_version`] of one of etcd's paths. Other paths are returned as they are.
pub(crate) fn with_client_version(path: &str, version: usize) -> &str {
    let package = CLIENT_PACKAGES
        .iter()
        .find(|(paths, _)| paths.contains(&path));
    package.map_or(path, |(paths, _)| paths[version])
}

/// Replaces a program's former import paths with bundled ones.
///
/// etcd 3.3 imports itself as `github.com/coreos/etcd` under every name, so programs mix that path with
/// the others. They all get the oldest one, which makes their types compatible.
pub(crate) fn resolve_imports(imports: &mut [Import]) {
    let old_paths = imports
        .iter()
        .filter_map(|import| find_old_path(&import.path));
    let oldest = old_paths.map(|(_, index)| index).max().unwrap_or_default();
    for import in imports {
        let etcd_path = find_old_path(&import.path).map(|(paths, _)| paths[oldest]);
        if let Some(path) = etcd_path.or_else(|| upgraded_import_path(&import.path)) {
            path.clone_into(&mut import.path);
        }
    }
}
