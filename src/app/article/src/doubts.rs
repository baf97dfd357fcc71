//! Decides whether the checker understood a command and its output well enough to report them.
//!
//! These rules look at one command. [`crate::dependencies`] looks at the commands before it.

use crate::{
    ArticleChecker, BlockKind, CannotRunReason, Difference, PlannedCommand, SkipReason, Verdict,
    access::{Access, CONNECTION_ERRORS},
    checker::CommandRun,
    outages::reports_stopped_container,
    trials::find_revisions,
    usage_lines::is_argument_name,
};

/// etcdctl's exit code for wrong arguments.
const USAGE_ERROR: i32 = 128;

/// The commands whose output is mostly about the size, addresses and load of the author's cluster.
const CLUSTER_COMMANDS: [&str; 8] = [
    "alarm",
    "check",
    "defrag",
    "endpoint",
    "member",
    "move-leader",
    "snapshot",
    "version",
];

/// Phrases by which the simulator says that it lacks something. A Unix tool may also reject an option that
/// another system's version of it has.
const SIMULATOR_LIMITS: [&str; 6] = [
    "etcdscope",
    "simulat",
    "stopped: ",
    "invalid option",
    "unrecognized option",
    "supported options",
];

/// For each server setting that the simulated members don't get: a part of its name, and what it causes.
const SETTINGS: [(&str, &[&str]); 4] = [
    ("compaction", &["compacted"]),
    ("quota", &["space exceeded", "NOSPACE"]),
    ("max-request", &["too large"]),
    ("max-txn", &["too many"]),
];

fn contains_any(text: &str, phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| text.contains(phrase))
}

/// Whether text has an ellipsis, `xxx`, or a name in angle brackets.
pub(crate) fn has_placeholder(text: &str) -> bool {
    let is_masked = |word: &str| {
        word == "IP"
            || word.len() > 1 && word.trim_matches(['x', 'X']).is_empty()
            || word.contains("xxx")
    };
    contains_any(text, &["...", ". . .", "…", "***"])
        || !paste::find_placeholders(&text.replace(['"', '\''], " ")).is_empty()
        || text.split(|ch: char| !ch.is_alphanumeric()).any(is_masked)
}

/// Whether a command has a word that the reader may be meant to replace, such as `REVISION` or `版本号`.
fn may_be_template(line: &str) -> bool {
    let is_name = |word: &str| {
        let is_capitals =
            word.len() > 1 && word.chars().all(|ch| ch.is_ascii_uppercase() || ch == '_');
        is_capitals || !word.is_ascii() || word.starts_with(['[', '{'])
    };
    // The delimiter of a here-document is usually in capitals too.
    let delimiter = line.lines().last().filter(|_| line.contains("<<"));
    let words = paste::strip_comment(line).split_whitespace();
    let words = words
        .filter(|word| Some(word.trim_matches(['<', '-', '\'', '"'])) != delimiter.map(str::trim));
    let mut values = words.map(|word| word.rsplit('=').next().unwrap_or(word));
    has_placeholder(paste::strip_comment(line)) || values.any(is_name)
}

/// Whether an error rejects a flag's value or a line of a transaction that the reader is not meant to replace.
fn rejects_literal_text(error: &str, line: &str) -> bool {
    if let Some((_, rest)) = error.split_once("invalid argument \"") {
        let value = rest.split('"').next().unwrap_or_default();
        let is_switch = error.contains("ParseBool");
        return is_switch && line.contains(&format!("={value}")) && !may_be_template(value);
    }
    // Any key or value is valid, so one in capitals or in Chinese does not cause these errors.
    let is_literal = !has_placeholder(error) && !line.contains('$');
    let names_operand = || {
        let comparison = error.split("; got").next().unwrap_or(error);
        let operand = comparison.rsplit(' ').next().unwrap_or_default();
        let is_value = comparison.contains("value(") || comparison.contains("val(");
        !is_value && may_be_template(operand.trim_matches('"'))
    };
    is_literal
        && (contains_any(error, &["invalid txn request", "Unknown result op"])
            || (contains_any(error, &["malformed comparison", "invalid txn compare"])
                && !names_operand()))
}

/// Whether two rows differ in exactly one word, apart from those with digits, such as addresses.
fn differs_in_one_word(shown: &str, actual: &str) -> bool {
    let words = |row: &'_ str| -> Vec<String> {
        let words = row
            .split([' ', ',', '|', '│'])
            .filter(|word| !word.is_empty());
        words.map(str::to_owned).collect()
    };
    let (shown, actual) = (words(shown), words(actual));
    let is_text = |word: &String| {
        word.chars().all(|ch| ch.is_alphabetic() || ch == ':')
            && !["true", "false"].contains(&word.as_str())
    };
    let changed = shown
        .iter()
        .zip(&actual)
        .filter(|(shown, actual)| shown != actual && is_text(shown) && is_text(actual));
    shown.len() == actual.len() && changed.count() == 1
}

/// Whether a difference is in the names of a table's columns, which change between releases.
pub(crate) fn is_in_table_header(difference: &Difference) -> bool {
    let is_header = |row: &str| {
        row.starts_with(['|', '│'])
            && !row.contains(|ch: char| ch.is_lowercase() || ch.is_ascii_digit())
    };
    matches!(difference, Difference::Other(_, shown, actual) if is_header(shown.trim()) && is_header(actual))
}

impl PlannedCommand {
    pub(crate) fn shows_error(&self) -> bool {
        self.printed
            .iter()
            .any(|(_, row)| row.trim_start().starts_with("Error"))
    }

    /// Returns the revision from which a watch replays earlier events.
    pub(crate) fn replayed_revision(&self) -> Option<i64> {
        find_revisions(&self.command.line)
            .first()
            .map(|(_, number)| *number)
    }

    fn shows_any(&self, phrases: &[&str]) -> bool {
        self.printed
            .iter()
            .any(|(_, row)| contains_any(row, phrases))
    }
}

impl CommandRun {
    fn printed_any(&self, phrases: &[&str]) -> bool {
        self.output.iter().any(|row| contains_any(row, phrases))
    }
}

impl ArticleChecker {
    /// Whether a command is rejected whatever came before it, as with a flag that etcdctl does not have.
    pub(super) fn is_wrong_on_any_cluster(&self, index: usize, verdict: &Verdict) -> bool {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let is_literal_flag = |row: &String| {
            let is_unknown = contains_any(row, &["unknown flag: ", "unknown shorthand flag: "]);
            let flag = row.rsplit(' ').next().unwrap_or_default();
            is_unknown && flag.is_ascii() && !has_placeholder(flag) && step.text.contains(flag)
        };
        let error = run.error_line().filter(|_| !step.shows_error());
        let is_unknown_command = |error: &str| {
            let name = error.strip_prefix("Error: unknown command \"");
            let name = name.and_then(|rest| rest.split('"').next());
            name.is_some_and(|name| {
                !may_be_template(name)
                    && step.text.contains(name)
                    && !is_argument_name(name)
                    && !["command", "subcommand", "cmd"].contains(&name)
            })
        };
        let is_certain = |error: &String| {
            rejects_literal_text(error, &step.command.line)
                || (verdict.is_finding() && is_unknown_command(error))
        };
        if error.is_some_and(is_certain) {
            return true;
        }
        match verdict {
            Verdict::Impossible(CannotRunReason::Copied(_), _) => true,
            Verdict::Impossible(..) if self.is_broken_go_program(index) => true,
            Verdict::Impossible(_, correction) => {
                run.output.iter().any(is_literal_flag)
                    || (!run.rejected
                        && correction.is_some()
                        && !has_placeholder(&step.command.line))
            }
            _ => false,
        }
    }

    /// Returns why a command that differs or fails may still be right on the author's cluster.
    pub(super) fn find_excuse(
        &self,
        index: usize,
        verdict: &Verdict,
        access: &Access,
    ) -> Option<SkipReason> {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        if let Some(name) = &run.unset_variable {
            return Some(SkipReason::UnsetVariable(name.clone()));
        }
        if paste::only_prints_help(&step.command.line) && !run.has_failed() {
            return Some(SkipReason::HelpText);
        }
        if run.output.iter().any(|row| reports_stopped_container(row)) {
            return None;
        }
        if run.has_failed()
            && let Some(reason) = self.excuse_failure(index, access)
        {
            return Some(reason);
        }
        let is_login = step.shows_any(&["authentication failed"])
            || run.printed_any(&["authentication failed"]);
        if is_login
            && self.runs[..=index]
                .iter()
                .any(|run| !run.stdin_lines.is_empty())
        {
            return Some(SkipReason::HiddenPassword);
        }
        if let Verdict::Different(parts) = verdict {
            let differences: Vec<_> = parts.iter().map(|(_, part)| part.clone()).collect();
            if let Some(reason) = self.excuse_differences(index, &differences, access) {
                return Some(reason);
            }
        }
        self.find_future_revision(index)
            .map(SkipReason::AuthorRevision)
    }

    /// Whether a command failed for lack of any argument, as in a list of commands.
    pub(super) fn only_names_command(&self, index: usize, access: &Access) -> bool {
        !self.article.steps[index].shows_output()
            && self.runs[index].exit == Some(USAGE_ERROR)
            && access
                .calls
                .iter()
                .all(|call| call.operands.is_empty() && call.path != "txn")
    }

    fn excuse_failure(&self, index: usize, access: &Access) -> Option<SkipReason> {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        if let Some(row) = run
            .output
            .iter()
            .find(|row| contains_any(row, &SIMULATOR_LIMITS))
        {
            return Some(SkipReason::NotSimulated(row.clone()));
        }
        let is_server_error = run.printed_any(&["etcdserver: "]);
        if !is_server_error
            && !step.shows_error()
            && (self.only_names_command(index, access) || may_be_template(&step.command.line))
        {
            return Some(SkipReason::Template);
        }
        if !step.shows_output()
            && run.printed_any(&["user name is empty"])
            && self.article.prose_mentions("--user")
        {
            return Some(SkipReason::Template);
        }
        let names_member = paste::find_cluster_values(&step.command.line)
            .iter()
            .any(|value| value.of == paste::ClusterValueKind::Member);
        let is_unreachable = run.printed_any(&CONNECTION_ERRORS) && run.is_cluster_whole;
        let lacks_file = run.printed_any(&["o such file or directory"]);
        if names_member || is_unreachable || lacks_file {
            return Some(SkipReason::AuthorEnvironment);
        }
        let error = run.error_line().or(run.output.last()).cloned();
        let error = error.unwrap_or_else(|| format!("exit {}", run.exit.unwrap_or(1)));
        (!self.is_etcd_command(index)).then_some(SkipReason::OtherProgramFails(error))
    }

    fn excuse_differences(
        &self,
        index: usize,
        differences: &[Difference],
        access: &Access,
    ) -> Option<SkipReason> {
        let run = &self.runs[index];
        let shown = || {
            differences
                .iter()
                .filter_map(|difference| match difference {
                    Difference::Other(_, shown, _) | Difference::Extra(_, shown) => {
                        Some(shown.as_str())
                    }
                    Difference::Missing(..) => None,
                })
        };
        let is_silent = run.output.iter().all(|row| row.trim().is_empty());
        // The excerpt of a long difference in JSON ends with an ellipsis that is not the author's.
        let is_edited = |row: &str| {
            let is_excerpt = !self.article.steps[index].shows_any(&["…"]);
            has_placeholder(row.trim_end_matches(|ch| is_excerpt && ch == '…'))
                && !self.article.writes(row.trim())
        };
        if shown().any(is_edited) {
            return Some(SkipReason::EditedOutput);
        }
        if (is_silent && !self.is_etcd_command(index)) || shown().any(paste::may_be_command) {
            return Some(SkipReason::UnclearOutput);
        }
        let step = &self.article.steps[index];
        let is_watch = access.calls.iter().any(|call| call.path == "watch");
        let is_marked = |difference: &Difference| matches!(difference, Difference::Other(_, shown, actual) if shown.trim_start_matches(['>', ' ']) == actual);
        let is_event = |row: &str| ["PUT", "DELETE"].contains(&row.trim_matches(['>', ' ']));
        if (!step.command.holds && !is_watch && shown().any(is_event))
            || differences.iter().all(is_marked)
        {
            return Some(SkipReason::UnclearOutput);
        }
        let is_system_file = |word: &str| word.starts_with('/') && !word.starts_with("/tmp/");
        if !self.is_etcd_command(index) && step.command.line.split_whitespace().any(is_system_file)
        {
            return Some(SkipReason::AuthorEnvironment);
        }
        if let Some(setting) = self.find_server_setting(index) {
            return Some(SkipReason::ServerSetting(setting.to_owned()));
        }
        let has_call = |groups: &[&str]| {
            access
                .calls
                .iter()
                .any(|call| groups.contains(&call.path.split(' ').next().unwrap_or_default()))
        };
        let is_typo = |difference: &Difference| match difference {
            Difference::Other(_, shown, _) | Difference::Extra(_, shown) => run
                .output
                .iter()
                .any(|actual| differs_in_one_word(shown, actual)),
            Difference::Missing(..) => false,
        };
        // Rows that the article omits are members that the author does not have.
        let mut changed = differences
            .iter()
            .filter(|part| !matches!(part, Difference::Missing(..)))
            .peekable();
        let has_only_typos = changed.peek().is_some() && changed.all(is_typo);
        let is_help = run.printed_any(&["Usage:", "USAGE:"]);
        if (is_help || has_call(&CLUSTER_COMMANDS))
            && !run.has_failed()
            && !has_only_typos
            && !differences.iter().any(is_in_table_header)
        {
            return Some(if is_help {
                SkipReason::HelpText
            } else {
                SkipReason::ClusterReport
            });
        }
        let is_waiting = is_silent && has_call(&["lock", "elect"]);
        if is_waiting || (is_watch && self.shows_unwritten_events(index)) {
            return Some(self.explain_unseen_events(index));
        }
        if self.depends_on_earlier_writes(index, differences) {
            return Some(SkipReason::EarlierWrites);
        }
        let reads_kubernetes = access
            .read_keys
            .iter()
            .any(|keys| keys.start.starts_with("/registry"))
            || shown().any(|row| row.starts_with("/registry/"));
        (reads_kubernetes || self.differs_by_application(index, differences))
            .then_some(SkipReason::ApplicationKeys)
    }

    /// Whether the author's cluster evidently had the command's keys before the article wrote them.
    fn depends_on_earlier_writes(&self, index: usize, differences: &[Difference]) -> bool {
        let version = |text: &str| {
            text.strip_prefix("\"version\":")?
                .trim()
                .parse::<u64>()
                .ok()
        };
        let has_more_versions = differences.iter().any(|difference| {
            matches!(difference, Difference::Other(_, shown, actual) if version(actual).is_some() && version(shown) > version(actual))
        });
        let step = &self.article.steps[index];
        let compared_key =
            |row: &'_ str| Some(row.split_once("(\"")?.1.split_once('"')?.0.to_owned());
        let is_written = |key: &String| {
            self.article.steps[..index]
                .iter()
                .any(|step| step.command.line.contains(key))
        };
        let compares_unknown_key = step.command.line.contains("txn")
            && step.shows_any(&["SUCCESS"])
            && self.runs[index].printed_any(&["FAILURE"])
            && !step
                .command
                .line
                .lines()
                .filter_map(compared_key)
                .all(|key| is_written(&key));
        compares_unknown_key || (has_more_versions && self.adapter.author.revision_offset() > 0)
    }

    /// Returns why a blocking command may have printed more for the author.
    pub(super) fn explain_unseen_events(&self, index: usize) -> SkipReason {
        let revision = self.article.steps[index].replayed_revision();
        match (self.article.find_write_before_watch(index), revision) {
            (Some(_), Some(revision)) if !self.adapter.author.has_observed_revision() => {
                SkipReason::AuthorRevision(revision)
            }
            _ => SkipReason::OtherTerminal,
        }
    }

    /// Whether a watch shows events for which the article has no command.
    fn shows_unwritten_events(&self, index: usize) -> bool {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let is_event = |row: &&String| ["PUT", "DELETE"].contains(&row.trim());
        let shown = step
            .printed
            .iter()
            .map(|(_, row)| row)
            .filter(is_event)
            .count();
        // If the author's revisions are known, a replay of the article's own writes has no other source.
        let mut rows = step.printed.iter().map(|(_, row)| row);
        let is_own_replay = step.replayed_revision().is_some()
            && self.adapter.author.has_observed_revision()
            && rows.all(|row| {
                is_event(&row) || row.trim().is_empty() || self.article.writes(row.trim())
            });
        !is_own_replay && shown > run.output.iter().filter(is_event).count()
    }

    /// Returns the name of a server setting in the article that would explain the output that it shows.
    fn find_server_setting(&self, index: usize) -> Option<&'static str> {
        let step = &self.article.steps[index];
        let (name, _) = SETTINGS
            .into_iter()
            .find(|(_, effects)| step.shows_any(effects))?;
        let code = self
            .article
            .blocks
            .iter()
            .filter(|(block, _)| matches!(block.kind, BlockKind::Code(_)));
        let sets_it = |row: &str| {
            let row = row.to_lowercase().replace('_', "-");
            row.contains(&format!("{name}-"))
        };
        code.flat_map(|(block, _)| &block.rows)
            .any(|(_, row)| sets_it(row))
            .then_some(name)
    }
}
