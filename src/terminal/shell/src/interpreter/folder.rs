//! Where a shell works: `cd`, `pushd`, `popd`, `dirs`.

use std::sync::Arc;

use super::{
    builtins::{BuiltinOutput, lossy, wrong},
    process::Process,
};
use units::Files;

/// The list of `pushd`.
const STACK: &str = "DIRSTACK";

impl Process {
    /// `cd [FOLDER]` and its brothers.
    pub(super) fn change_folder(
        &mut self,
        word: &str,
        args: &[String],
        files: &mut Files,
    ) -> BuiltinOutput {
        let here = lossy(files.working());
        let mut kept: Vec<String> = match self.memory.variables.get(STACK) {
            Some(list) => list
                .all()
                .into_iter()
                .map(|(_, value)| value.to_owned())
                .collect(),
            None => Vec::new(),
        };
        let to = match (word, args) {
            ("dirs", _) => String::new(),
            ("popd", _) if kept.is_empty() => {
                return wrong("popd: directory stack empty".to_owned(), 1);
            }
            ("popd", _) => kept.remove(0),
            ("pushd", []) if kept.is_empty() => {
                return wrong("pushd: no other directory".to_owned(), 1);
            }
            ("pushd", []) => std::mem::replace(&mut kept[0], here.clone()),
            (_, []) => self.memory.get("HOME").unwrap_or(units::WORKING).to_owned(),
            (_, [one]) if one == "-" => match self.memory.get("OLDPWD") {
                Some(old) => old.to_owned(),
                None => return wrong(format!("{word}: OLDPWD not set"), 1),
            },
            (_, [one]) => one.clone(),
            _ => return wrong(format!("{word}: too many arguments"), 1),
        };
        if word == "pushd" && !args.is_empty() {
            kept.insert(0, here.clone());
        }
        if word != "dirs" {
            if let Err(why) = files.set_working(to.as_bytes()) {
                let mut why = why.to_string();
                why[..1].make_ascii_uppercase();
                return wrong(format!("{word}: {to}: {why}"), 1);
            }
            self.memory.state.folder = Arc::from(files.working());
            self.memory.set("OLDPWD", here);
            self.memory.set("PWD", lossy(files.working()));
        }
        if word != "cd" {
            self.memory.variables.remove(STACK);
            for (place, folder) in kept.iter().enumerate() {
                self.memory
                    .set(&format!("{STACK}[{place}]"), folder.clone());
            }
        }
        let now = lossy(files.working());
        let out = match word {
            "cd" if args.first().is_some_and(|arg| arg == "-") => format!("{now}\n"),
            "cd" => String::new(),
            _ => {
                let home = self.memory.get("HOME").unwrap_or(units::WORKING);
                let short = |path: &String| match path.strip_prefix(home) {
                    Some(rest) if rest.is_empty() || rest.starts_with('/') => format!("~{rest}"),
                    _ => path.clone(),
                };
                let all = std::iter::once(&now).chain(&kept);
                all.map(short).collect::<Vec<_>>().join(" ") + "\n"
            }
        };
        (out, String::new(), 0)
    }
}
