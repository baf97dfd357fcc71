//! A program taken home: the files with which `go run .` runs it at a real etcd.

mod zip;

use gocompiler::{at_home, formatted, imported};
use units::Release;

/// Each release's modules: the language's version, then name, version and sums of each; behind the
/// empty line what only its own importers need. `scripts/go-modules` writes them.
const fn modules(release: Release) -> &'static str {
    match release {
        Release::V3_7 => include_str!("3.7.txt"),
        Release::V3_5 | Release::Unnamed => include_str!("3.5.txt"),
    }
}

/// A program's files with their names. Where a lone etcd was not among the `members` that it asked,
/// it is asked, and the program `says` so.
#[must_use]
pub fn taken_home(
    release: Release,
    text: &str,
    members: &[String],
    says: &str,
) -> Vec<(&'static str, String)> {
    let text = match formatted(text) {
        // Its imports may have another order by their new names.
        Some(text) => {
            let text = at_home(&text, members, says);
            formatted(&text).unwrap_or(text)
        }
        None => text.to_owned(),
    };
    let (module, sums) = needed(release, &imported(&text));
    let files = [("main.go", text), ("go.mod", module), ("go.sum", sums)];
    let files = files.into_iter().filter(|(_, text)| !text.is_empty());
    files.collect()
}

/// The same in one file to save.
#[must_use]
pub fn packed(release: Release, text: &str, members: &[String], says: &str) -> Vec<u8> {
    zip::packed(&taken_home(release, text, members, says))
}

/// What a program's module needs, and the sums of that.
fn needed(release: Release, paths: &[String]) -> (String, String) {
    let (language, modules) = modules(release).split_once('\n').unwrap_or_default();
    let (own, more) = modules.split_once("\n\n").unwrap_or((modules, ""));
    let imports = |module: &&str| {
        let name = module.split(' ').next().unwrap_or_default();
        let is_of = |path: &String| {
            let rest = path.strip_prefix(name);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        paths.iter().any(is_of)
    };
    let (mut direct, mut indirect): (Vec<&str>, Vec<&str>) = own.lines().partition(imports);
    direct.extend(more.lines().filter(imports));
    if direct.is_empty() {
        indirect.clear();
    }
    let mut module = format!("module program\n\n{language}\n");
    for (modules, why) in [(&mut direct, ""), (&mut indirect, " // indirect")] {
        modules.sort_unstable();
        let rows = modules.iter().map(|module| {
            let words: Vec<&str> = module.split(' ').take(2).collect();
            format!("{}{why}", words.join(" "))
        });
        match &rows.collect::<Vec<String>>()[..] {
            [] => {}
            [one] => module.push_str(&format!("\nrequire {one}\n")),
            rows => module.push_str(&format!("\nrequire (\n\t{}\n)\n", rows.join("\n\t"))),
        }
    }
    direct.extend(indirect);
    direct.sort_unstable();
    let sums = direct.iter().filter_map(|module| {
        let [name, version, whole, file] = module.split(' ').collect::<Vec<_>>()[..] else {
            return None;
        };
        Some(format!(
            "{name} {version} {whole}\n{name} {version}/go.mod {file}\n"
        ))
    });
    (module, sums.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_package_of_others_comes_from_a_module() {
        for (path, release) in
            gocompiler::foreign().flat_map(|path| Release::ALL.map(|release| (path, release)))
        {
            let (module, _) = needed(release, &[path.to_owned()]);
            assert!(
                module.contains("\nrequire "),
                "{path}: run scripts/go-modules"
            );
        }
    }

    #[test]
    fn a_module_needs_what_its_program_imports() {
        let paths = |paths: &[&str]| -> Vec<String> {
            paths.iter().map(|path| (*path).to_owned()).collect()
        };
        for release in Release::ALL {
            let (module, sums) = needed(release, &paths(&["fmt"]));
            assert_eq!((module.lines().count(), sums.as_str()), (3, ""), "{module}");
            let client = paths(&["fmt", "go.etcd.io/etcd/client/v3/concurrency"]);
            let (module, sums) = needed(release, &client);
            assert!(
                module.contains("\nrequire go.etcd.io/etcd/client/v3 v3."),
                "{module}"
            );
            assert!(
                module.contains("\tgo.etcd.io/etcd/client/pkg/v3 v3."),
                "{module}"
            );
            assert!(!module.contains("uuid"), "{module}");
            let needed = module.matches(" v").count();
            assert_eq!(sums.lines().count(), 2 * needed, "{module}{sums}");
        }
    }
}
