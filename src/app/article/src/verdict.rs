//! Derives a verdict for each of an article's commands from the result of running it.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Row, Substitution,
    access::find_calls,
    checker::{ArticleChecker, CommandRun},
    compare::{ClusterValueKind, Difference},
    doubts::is_in_table_header,
    overlooked::looks_like_etcd_command,
    plan::OutputPlacement,
};
use paste::Change;
use session::view::HintKind;
use shell::grammar::is_assignment;
use units::sentences;

/// The result of checking one of an article's commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The command hasn't finished yet.
    Waits,
    /// The output matches the article's, apart from the listed kinds of cluster-specific value.
    Equal(BTreeSet<ClusterValueKind>),
    /// The output differs from the article's. Holds each difference with its zero-based line number
    /// in the file.
    Different(Vec<(usize, Difference)>),
    /// The command can't run as written. Holds the reason and, if known, a corrected command.
    Impossible(CannotRunReason, Option<String>),
    /// The command ran, and the article shows no output to compare with.
    Ran,
    /// The command needs a program, host, file or data that only the author's environment has.
    Elsewhere,
    /// The command failed, and the article shows no output for it. Holds the exit code and the
    /// error message.
    Failed(i32, String),
}

sentences! {
    /// The reason why a command can't run as written.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum CannotRunReason;

    /// The error message printed by the program or the shell.
    Said(words: String) "{words}";
    /// The hint that the terminal shows below the command.
    Slip(slip: HintKind) "{slip}";
    Copied(changes: Vec<Change>)
        "the command needs these fixes before it can run: {changes}",
        "照原样复制会出错，需要先改正引号、空格或缺少的空行";
}

sentences! {
    /// Why a command that ran is [`Verdict::Elsewhere`]. Completes "not checked, because …".
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SkipReason;

    /// No longer returned, because a missing wait is a difference. See [`Advice::MissingWait`].
    MissingWait(seconds: u64)
        "the output matches only after a lease has expired: add `sleep {seconds}` before this command",
        "租约到期后输出才一致，请在这条命令前加上 `sleep {seconds}`";
    EndedLease(id: String)
        "lease {id} has already ended, so the output must be from another run. A new lease takes its place",
        "租约 {id} 此时已经结束，这段输出应来自另一次运行。后续检查改用一个新租约";
    AuthorRevision(revision: i64)
        "it depends on revision {revision} of the author's cluster, and no earlier output shows a revision",
        "它依赖作者集群的 revision {revision}，而前面的输出中没有出现过 revision";
    GoDoesNotCompile(error: String)
        "this Go code cannot run in the simulator, even after the earlier blocks: {error}",
        "即使接在前面的代码块之后，这段 Go 代码也无法在模拟器中运行：{error}";
    GoLacksSetup(panic: String)
        "this Go code uses a nil value, so the article may have left out its setup: {panic}",
        "这段 Go 代码用到了 nil 值，文中可能省略了它的初始化：{panic}";
    ApplicationKeys
        "the output includes keys or values that only the article's application can have written",
        "输出中有些 key 或值只可能由文中的应用程序写入";
    /// Holds a line number that counts from 1.
    DependsOn(line: usize) "the result depends on line {line}", "结果取决于第 {line} 行";
    UnsetVariable(name: String) "the article does not set the variable {name}", "文中没有设置变量 {name}";
    NotSimulated(message: String) "etcdscope cannot run it: {message}", "etcdscope 无法运行它：{message}";
    EarlierWrites "the author's cluster had these keys before the article", "作者的集群在文章之前就有这些 key";
    Template "the reader has to fill in its arguments", "它的参数需要读者自己填写";
    HiddenPassword "it depends on a password that the article does not show", "它依赖文中没有显示的密码";
    AuthorEnvironment "the result depends on the author's members, addresses or files", "结果取决于作者的成员、地址或文件";
    HelpText "it prints help, which differs between releases", "它输出的是帮助信息，不同版本的内容不同";
    ClusterReport
        "its output differs, but that depends on the size, state and etcd release of the author's cluster",
        "输出不一致，但它取决于作者集群的规模、状态和 etcd 版本";
    OtherProgramFails(error: String)
        "it is not an etcd command, and may work on the author's machine. Here it fails: {error}",
        "它不是 etcd 命令，在作者的机器上可能可以运行。在这里它失败了：{error}";
    UnclearOutput "the lines below it may not be its output", "它下面的内容不一定是它的输出";
    EditedOutput "the author has shortened or masked its output", "作者省略或遮盖了部分输出";
    ServerSetting(name: String)
        "the output depends on the {name} setting of the author's server",
        "输出取决于作者服务器的 {name} 设置";
    OtherTerminal
        "the output depends on what another terminal runs while this command waits",
        "输出取决于这条命令等待期间另一个终端运行的命令";
}

sentences! {
    /// Something for the author to change that is not the verdict on one command.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Advice;

    UnknownOption(name: String) "unknown option \"{name}\"", "未知的选项“{name}”";
    InvalidWait(value: String)
        "wait needs a number of seconds from 1 to 3600, not \"{value}\"",
        "wait 需要 1 到 3600 之间的秒数，而不是“{value}”";
    InvalidSettings(error: String) "invalid cluster settings: {error}", "集群设置无效：{error}";
    SecondLeader(term: String)
        "this is a second leader in term {term}. Any member may lead, but a term has at most one leader",
        "这是任期 {term} 中的第二个 leader。任何成员都可能是 leader，但一个任期最多只有一个";
    UnwrittenValue(value: String)
        "the watch shows the value \"{value}\", but nothing in the article writes it",
        "监听输出了值“{value}”，但文中没有任何地方写入它";
    MissingFinalWait(seconds: u64)
        "the watch prints DELETE only after a lease has expired: add `sleep {seconds}` after this command",
        "租约到期后监听才会输出 DELETE，请在这条命令后加上 `sleep {seconds}`";
    MissingWait(seconds: u64)
        "the output matches only after a lease has expired: add `sleep {seconds}` before this command",
        "租约到期后输出才一致，请在这条命令前加上 `sleep {seconds}`";
}

impl Advice {
    /// Whether a page with this mistake shows an error.
    pub const fn is_error(&self) -> bool {
        matches!(
            self,
            Self::UnknownOption(_) | Self::InvalidWait(_) | Self::InvalidSettings(_)
        )
    }
}

impl Verdict {
    /// Whether the verdict blames the article.
    pub(crate) const fn is_finding(&self) -> bool {
        matches!(
            self,
            Self::Different(_) | Self::Impossible(..) | Self::Failed(..)
        )
    }
}

/// The number of an article's commands with each verdict.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub commands: usize,
    pub equal: usize,
    pub different: usize,
    pub impossible: usize,
    pub ran: usize,
    pub failed: usize,
    pub elsewhere: usize,
}

impl Summary {
    /// Whether no command printed different output, failed or was unable to run as written.
    pub const fn passed(&self) -> bool {
        self.different + self.impossible + self.failed == 0
    }
}

impl ArticleChecker {
    /// Returns the current verdict for the command at index `index`. A later command can excuse an earlier
    /// one, so there are no findings until the check has finished.
    pub fn verdict(&self, index: usize) -> Verdict {
        let verdict = self.tentative_verdict(index);
        if verdict.is_finding() && !self.is_finished() {
            Verdict::Waits
        } else {
            verdict
        }
    }

    pub(super) fn tentative_verdict(&self, index: usize) -> Verdict {
        let (Some(step), Some(run)) = (self.article.steps.get(index), self.runs.get(index)) else {
            return Verdict::Waits;
        };
        if !run.done {
            return Verdict::Waits;
        }
        if let Some((line, difference)) = &run.contradiction {
            return Verdict::Different(vec![(*line, difference.clone())]);
        }
        if run.command_line.is_empty() || run.skip_reason.is_some() {
            return Verdict::Elsewhere;
        }
        if let Some(error) = &run.go_error {
            return Verdict::Impossible(CannotRunReason::Said(error.clone()), None);
        }
        let has_expected = has_expected_output(self, index);
        let missing_wait = self.missing_waits.get(&index);
        let comparison = missing_wait.map_or(&run.comparison, |wait| &wait.comparison);
        let checked = self.adapter.author.check_consistency(comparison);
        // If the article shows the same error, the failure is intended.
        if run.missing_requirement.is_some() && !(has_expected && checked.is_ok()) {
            return Verdict::Elsewhere;
        }
        let fixes = required_manual_fixes(&step.command.changes);
        // If the corrected command fails too, its error matters more.
        if !fixes.is_empty() && (has_expected || !run.has_failed()) {
            let line = Some(step.command.line.clone());
            return Verdict::Impossible(CannotRunReason::Copied(fixes), line);
        }
        match checked {
            Ok(kinds) if has_expected => return Verdict::Equal(kinds),
            checked if has_expected && !was_command_unrecognized(run) => {
                let mut differences = checked.err().unwrap_or_default();
                // An error or another release's columns make every row differ.
                if let Some(header) = differences.iter().position(is_in_table_header) {
                    differences = vec![differences.swap_remove(header)];
                } else if run.has_failed() {
                    differences.truncate(1);
                }
                let line = |row: usize| {
                    let line = step.printed.get(row).or(step.printed.last());
                    line.map_or(step.line, |line| line.0)
                };
                let differences = differences
                    .into_iter()
                    .map(|difference| (line(difference.row()), difference));
                return Verdict::Different(differences.collect());
            }
            _ => {}
        }
        let error_message = || {
            let first_line = || run.output.iter().find(|row| !row.trim().is_empty());
            run.error_line()
                .or_else(first_line)
                .cloned()
                .unwrap_or_default()
        };
        if was_command_unrecognized(run) {
            if run.command_line.contains("/v2/") && !run.rejected {
                let release = self.session.world().config().flags.release.name();
                let reason =
                    format!("this URL belongs to the v2 API, which etcd {release} does not serve");
                return Verdict::Impossible(CannotRunReason::Said(reason), None);
            }
            if let Some(hint) = &run.hint {
                return Verdict::Impossible(
                    CannotRunReason::Slip(hint.why.clone()),
                    hint.line.clone(),
                );
            }
            let unknown = ignored_subcommand(run).map(|name| format!("unknown command \"{name}\""));
            return Verdict::Impossible(
                CannotRunReason::Said(unknown.unwrap_or_else(error_message)),
                None,
            );
        }
        match run.exit {
            Some(exit) if exit != 0 && run.printed_error() => {
                Verdict::Failed(exit, error_message())
            }
            _ => Verdict::Ran,
        }
    }

    /// Returns the program, host, file or data that a command needs and only the author's
    /// environment has, if any.
    pub fn missing_requirement(&self, index: usize) -> Option<&str> {
        self.runs.get(index)?.missing_requirement.as_deref()
    }

    /// Returns why a command was not checked, if the reason is not a [`Self::missing_requirement`].
    pub fn skip_reason(&self, index: usize) -> Option<&SkipReason> {
        self.runs.get(index)?.skip_reason.as_ref()
    }

    /// If a watch was not checked because it starts after a write that it shows, returns the zero-based
    /// line of that write.
    pub fn write_before_watch(&self, index: usize) -> Option<usize> {
        let is_live = self.skip_reason(index) == Some(&SkipReason::OtherTerminal)
            && self.article.steps[index].replayed_revision().is_none();
        let write = is_live.then(|| self.article.find_write_before_watch(index))??;
        Some(write.line)
    }

    /// Returns the cluster-specific values that were replaced in a command before it ran.
    pub fn substitutions(&self, index: usize) -> &[Substitution] {
        self.runs.get(index).map_or(&[], |run| &run.substitutions)
    }

    /// Returns the lines that were neither run nor compared, although they could be commands or the
    /// start of a block of output.
    pub fn ignored_lines(&self) -> Vec<&Row> {
        let mut ignored: BTreeMap<usize, &Row> = self
            .article
            .skipped_lines()
            .iter()
            .map(|row| (row.0, row))
            .collect();
        for (index, step) in self.article.steps.iter().enumerate() {
            if self.verdict(index) != Verdict::Ran {
                for (line, _) in &step.printed {
                    ignored.remove(line);
                }
            } else if step.shown == OutputPlacement::Apart {
                ignored.extend(step.printed.first().map(|row| (row.0, row)));
            }
        }
        ignored.retain(|line, _| !self.article.overlooked.contains(line));
        ignored.into_values().collect()
    }

    /// Whether the command at `index` uses etcd, unlike one that installs it or handles files.
    pub fn is_etcd_command(&self, index: usize) -> bool {
        let Some(step) = self.article.steps.get(index) else {
            return false;
        };
        let line = &step.command.line;
        let is_request = line.contains("curl ")
            && (line.contains("/v3") || !paste::find_addresses(line).is_empty());
        is_request
            || line.contains("go run ")
            || !find_calls(line).is_empty()
            || paste::starts_etcd_tool(line)
            || looks_like_etcd_command(line)
    }

    /// Whether any etcd command ran, or any output was compared.
    pub fn has_checked_anything(&self) -> bool {
        (0..self.runs.len()).any(|index| match self.verdict(index) {
            Verdict::Waits | Verdict::Elsewhere => false,
            Verdict::Ran => {
                let step = &self.article.steps[index];
                let starts_script = step.command.line.contains(".sh");
                (self.is_etcd_command(index) || starts_script)
                    && !paste::only_prints_help(&step.command.line)
            }
            _ => true,
        })
    }

    /// Returns what the author should change besides the commands, with zero-based line numbers.
    pub fn advice(&self) -> &[(usize, Advice)] {
        &self.article.advice
    }

    /// Counts the verdicts of all commands.
    pub fn summary(&self) -> Summary {
        let indexes = 0..self.article.steps.len();
        let verdicts: Vec<Verdict> = indexes.map(|index| self.verdict(index)).collect();
        Summary::from_verdicts(&verdicts)
    }
}

impl Summary {
    /// Builds a summary by counting each kind of verdict.
    pub fn from_verdicts(verdicts: &[Verdict]) -> Self {
        let mut summary = Self {
            commands: verdicts.len(),
            ..Self::default()
        };
        for verdict in verdicts {
            *match verdict {
                Verdict::Waits => continue,
                Verdict::Equal(_) => &mut summary.equal,
                Verdict::Different(_) => &mut summary.different,
                Verdict::Impossible(..) => &mut summary.impossible,
                Verdict::Ran => &mut summary.ran,
                Verdict::Failed(..) => &mut summary.failed,
                Verdict::Elsewhere => &mut summary.elsewhere,
            } += 1;
        }
        summary
    }
}

/// Whether a command, such as `kubectl` or `etcd --version`, describes the node itself. Its output can't
/// match, because the author's node has different names.
fn has_node_specific_output(line: &str) -> bool {
    let programs = ["etcd", "kubectl", "k", "crictl", "systemctl", "journalctl"];
    let first = line.split_whitespace().next();
    first.is_some_and(|word| programs.contains(&word)) && !line.contains(" exec ")
}

/// Whether the article shows output to compare for a command. Text in a separate block or a comment
/// counts only if it looks like output.
fn has_expected_output(checker: &ArticleChecker, index: usize) -> bool {
    let (step, run) = (&checker.article.steps[index], &checker.runs[index]);
    if has_node_specific_output(&run.command_line) || step.acts_on_container() {
        return false;
    }
    // An assignment prints nothing, so the lines below it can't be its output.
    let is_silent_assignment = run.output.is_empty() && is_assignment(run.command_line.as_bytes());
    // An ellipsis stands for the usual output, not for an error.
    let is_elided = step
        .printed
        .iter()
        .all(|(_, row)| row.trim_matches(['.', '…', ' ']).is_empty());
    step.shows_output()
        && !(is_elided && run.has_failed())
        && !is_silent_assignment
        && match step.shown {
            OutputPlacement::Beneath => true,
            OutputPlacement::Apart => {
                run.comparison.resembles || checker.article.labeled_outputs.contains(&index)
            }
            OutputPlacement::Remark => checker.comment_is_output(step, run),
        }
}

/// Returns the cleanups that a reader would have to make by hand before the copied command runs,
/// such as replacing curly quotes.
fn required_manual_fixes(changes: &[Change]) -> Vec<Change> {
    let breaks_command = |change: &&Change| {
        matches!(
            change,
            Change::Blanks | Change::Quotes | Change::Dashes | Change::ClosingLine
        )
    };
    changes.iter().filter(breaks_command).cloned().collect()
}

/// Whether the shell rejected a command, or the program reported an unknown subcommand or flag.
fn was_command_unrecognized(run: &CommandRun) -> bool {
    let reports_unknown = |text: &String| {
        let patterns = [
            "Error: unknown ",
            "unknown flag: ",
            "unknown shorthand flag: ",
        ];
        patterns.iter().any(|pattern| text.contains(pattern))
    };
    // curl succeeds even if etcd does not serve the path.
    let is_not_found = |row: &String| ["404 page not found", "Not Found"].contains(&row.as_str());
    run.rejected
        || run.output.iter().any(reports_unknown)
        || ignored_subcommand(run).is_some()
        || (run.command_line.contains("curl ") && run.output.iter().any(is_not_found))
}

/// Returns the subcommand for which etcdctl did nothing but print its help.
fn ignored_subcommand(run: &CommandRun) -> Option<String> {
    // A pipe may have swallowed the help.
    let has_moved = matches!(&run.hint, Some(hint) if matches!(hint.why, HintKind::Moved(_)));
    let printed_help = run
        .output
        .iter()
        .any(|row| row.trim().eq_ignore_ascii_case("usage:"));
    (has_moved || printed_help).then(|| paste::find_unknown_subcommand(&run.command_line))?
}
