//! Detects commands that need something from the author's environment: programs, files, keys or
//! members.

use super::{adapter::NOT_FOUND, checker::ArticleChecker, plan::PlannedCommand};
use paste::Change;
use session::{
    commands::{CommandError, Notice},
    view::Diagnostic,
};

/// Returns the missing program or other requirement that a diagnostic reports. Returns `None` for
/// other diagnostics, including likely etcdctl typos.
pub(super) fn requirement_from_diagnostic(diagnostic: &Diagnostic) -> Option<String> {
    match diagnostic {
        Diagnostic::Mistake(CommandError::Program(word, None)) if !word.contains("ctl") => {
            Some(word.clone())
        }
        Diagnostic::Mistake(CommandError::Absent(word, _) | CommandError::Down(word, _)) => {
            Some(word.clone())
        }
        Diagnostic::Mistake(CommandError::Started) => Some(NEEDS_AUTHOR_MEMBERS.to_owned()),
        _ => None,
    }
}

/// Returns the requirement of a command that printed `notice`, if that says that the
/// simulator did not start the author's etcd, or lacks a program or a variable.
pub(super) fn requirement_from_notice(notice: &Notice) -> Option<String> {
    match notice {
        Notice::FlagsNotSimulated(_)
        | Notice::OtherClusterRuns(_)
        | Notice::ProxyNotSimulated(_)
        | Notice::UrlChangeNotSimulated(_) => Some(NEEDS_AUTHOR_MEMBERS.to_owned()),
        Notice::NoServiceManager(name) | Notice::VariableNotSimulated(name) => Some(name.clone()),
        _ => None,
    }
}

/// The text reported as the missing requirement when a command starts or uses the author's own etcd
/// members. The simulated members already run under other names.
pub(super) const NEEDS_AUTHOR_MEMBERS: &str = "the author's own etcd members";

/// The requirement reported for a read that expects keys written outside the article.
pub(super) const NEEDS_EXISTING_KEYS: &str = "keys that the article never creates";

const NEEDS_INPUT: &str = "input that the article doesn't show";

const NEEDS_EXISTING_LEASE: &str = "a lease that the article never grants";

/// Programs whose output describes the machine and its directories.
const MACHINE_PROGRAMS: [&str; 13] = [
    "ls", "ll", "pwd", "du", "df", "find", "tree", "stat", "which", "hostname", "whoami", "id",
    "uname",
];
const NEEDS_AUTHOR_MACHINE: &str = "the author's machine";

/// Whether the output of a read has no keys, in any output format.
fn is_empty_result<'a>(rows: impl Iterator<Item = &'a String>) -> bool {
    let text: String = rows.flat_map(|row| row.split_whitespace()).collect();
    let is_empty_json =
        text.starts_with("{\"header\"") && !text.contains("\"kvs\"") && !text.contains("\"count\"");
    is_empty_json || text.ends_with("\"Count\":0") || ["", "null"].contains(&text.as_str())
}

impl ArticleChecker {
    /// Returns the resource that a finished command needed and the article doesn't create, if any.
    pub(super) fn find_missing_requirement(&self, index: usize) -> Option<String> {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let acts_on_member = step.command.changes.contains(&Change::Member)
            || step.command.line.starts_with("etcd ")
            || step.acts_on_container();
        if (run.rejected && acts_on_member) || self.depends_on_stopped_member(index) {
            return Some(NEEDS_AUTHOR_MEMBERS.to_owned());
        }
        // The runner has typed a password, for lack of anything else.
        if step.command.line.contains(" txn") && !run.stdin_lines.is_empty() {
            return Some(NEEDS_INPUT.to_owned());
        }
        if self.lacks_lease(index) {
            return Some(NEEDS_EXISTING_LEASE.to_owned());
        }
        let program = step
            .command
            .line
            .split_whitespace()
            .next()
            .unwrap_or_default();
        let describes_machine = MACHINE_PROGRAMS.contains(&program) && step.shows_output();
        let is_read = ["get ", "watch ", "/kv/range"]
            .iter()
            .any(|word| step.command.line.contains(word));
        let expects_keys = !step.command.line.contains("--count-only")
            && !is_empty_result(step.printed.iter().map(|(_, row)| row));
        if is_read
            && expects_keys
            && is_empty_result(run.output.iter())
            && !self.article.creates_expected_data(index)
        {
            return Some(NEEDS_EXISTING_KEYS.to_owned());
        }
        self.missing_requirement_inherited_through_variable(index)
            .or_else(|| self.find_missing_file(index))
            .or_else(|| describes_machine.then(|| NEEDS_AUTHOR_MACHINE.to_owned()))
    }

    /// Whether a command found no lease for one of the author's IDs, and the article doesn't expect that.
    fn lacks_lease(&self, index: usize) -> bool {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let is_not_found = |row: &String| NOT_FOUND.iter().any(|phrase| row.contains(phrase));
        let is_unmapped = |value: &paste::ClusterValue| {
            value.of == paste::ClusterValueKind::Lease && step.command.line.contains(&value.text)
        };
        !step.printed.iter().any(|(_, row)| is_not_found(row))
            && run.output.iter().any(is_not_found)
            && paste::find_cluster_values(&run.command_line)
                .iter()
                .any(is_unmapped)
    }

    /// If this command uses a variable assigned by an earlier command that lacked a program, file
    /// or other requirement, returns that requirement.
    fn missing_requirement_inherited_through_variable(&self, index: usize) -> Option<String> {
        let mut names = paste::referenced_variables(&self.article.steps[index].command.line);
        if self.runs[index]
            .output
            .iter()
            .any(|row| row.contains("user name is empty"))
        {
            names.push("ETCDCTL_USER".to_owned());
        }
        let set = names.iter().filter_map(|name| {
            let assigns = |step: &PlannedCommand| {
                step.command
                    .line
                    .split([' ', ';'])
                    .any(|part| part.split_once('=').is_some_and(|(set, _)| set == name))
            };
            let setter_index = self.article.steps[..index].iter().rposition(assigns)?;
            self.runs[setter_index].missing_requirement.clone()
        });
        set.into_iter().next()
    }

    /// Returns the path of a file that the command failed to find. Returns `None` if the command
    /// doesn't name that file, or if an earlier runnable command names it too and so should have
    /// created it.
    fn find_missing_file(&self, index: usize) -> Option<String> {
        let steps = &self.article.steps;
        let missing = |row: &String| {
            let end = row.to_lowercase().find(": no such file or directory")?;
            let path = row.get(..end)?.rsplit([' ', '(']).next()?;
            let path = path.trim_matches(['\'', '"']);
            // `snapshot save` creates a `.part` file, so its directory is what is missing.
            let directory = path
                .strip_suffix(".part")
                .and_then(|path| path.rsplit_once('/'));
            Some(
                directory
                    .map_or(path, |(directory, _)| directory)
                    .to_owned(),
            )
            .filter(|path| !path.is_empty())
        };
        let path = self.runs[index].output.iter().find_map(missing)?;
        // The shell has expanded `~` and `$HOME`.
        let typed = path
            .strip_prefix(units::DEFAULT_WORKING_DIR)
            .filter(|rest| rest.starts_with('/'))
            .unwrap_or(&path);
        let mentions_path = |at: usize| steps[at].command.line.contains(typed);
        let was_created =
            (0..index).any(|at| mentions_path(at) && self.runs[at].missing_requirement.is_none());
        let is_in_variable = steps[index].command.line.contains("snapshot save")
            && steps[index].command.line.contains('$');
        (is_in_variable || (mentions_path(index) && !was_created)).then_some(path)
    }
}
