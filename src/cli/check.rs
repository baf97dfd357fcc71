//! `etcdscope check`: runs the commands in an article and compares their output with the text.

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    process::ExitCode,
};

use anyhow::Result;

use super::{
    USAGE_ERROR,
    args::release_parser,
    output,
    text::{MAX_TEXT_BYTES, read_bytes, read_limited},
};
use article::{ArticleChecker, Difference, SkipReason, Summary, Verdict};
use units::{Release, decode_text_file};

/// Units of work per call of [`ArticleChecker::run_steps`].
const TURNS: u32 = 10_000;

/// The maximum number of differences that are reported for one command.
const PARTS_MAX: usize = 5;

/// Longer commands are truncated in the report.
const TITLE_MAX: usize = 90;

/// The same article, checked against another release.
type OtherRun = (Release, ArticleChecker);

/// Check the etcd commands and output in an article
///
/// Runs the article's commands in a simulated cluster, and compares their output with the output
/// shown in the article. The exit code is 1 if there are any differences, if a command cannot run
/// or fails unexpectedly, if a line looks like an etcdctl command but could not be parsed, or if no
/// etcd command could be checked. Every command and code block that was not checked is listed, with
/// the reason.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Check a blog post
  etcdscope check post.md
  # Check an older tutorial against etcd 3.5
  etcdscope check --release 3.5 tutorial.html")]
pub(super) struct Args {
    /// Markdown, HTML or plain text files. Use `-` for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
    /// The etcd release to simulate
    #[arg(long, default_value = Release::default().name(), value_parser = release_parser())]
    release: Release,
    /// Also exit with 1 if any command was not checked
    #[arg(long)]
    strict: bool,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let (mut code, mut checked_any) = (0, false);
    for file in &args.files {
        code = code.max(match read(file) {
            Ok(text) => {
                let checker = checked(&text, args.release);
                checked_any |= checker.has_checked_anything();
                let (report, matches) = report(file, &text, &checker, args.release);
                output::stdout(report);
                let has_unchecked = count_all_commands(&checker).elsewhere > 0;
                u8::from(!matches || (args.strict && has_unchecked))
            }
            Err(error) => {
                output::error(format_args!("{file}: {error:#}"));
                USAGE_ERROR
            }
        });
    }
    ExitCode::from(code.max(u8::from(!checked_any)))
}

fn read(file: &str) -> Result<String> {
    let bytes = if file == "-" {
        read_limited(io::stdin(), MAX_TEXT_BYTES)?
    } else {
        read_bytes(file, MAX_TEXT_BYTES)?
    };
    Ok(decode_text_file(&bytes)?)
}

fn checked(text: &str, release: Release) -> ArticleChecker {
    let mut checker = ArticleChecker::new(text, release);
    while checker.run_steps(TURNS) {}
    checker
}

/// Returns the report for one article, and whether all of its output matches etcd's.
fn report(file: &str, text: &str, checker: &ArticleChecker, release: Release) -> (String, bool) {
    let mut lines: Vec<String> = Vec::new();
    let summary = count_all_commands(checker);
    let other = Release::ALL.into_iter().find(|other| *other != release);
    // Output that differs is often correct for the release that the article was written for.
    let mut places = 0..checker.article().steps.len();
    let is_report = |place| checker.skip_reason(place) == Some(&SkipReason::ClusterReport);
    let has_differing_report = places.any(is_report);
    let other = other.filter(|_| !summary.passed() || has_differing_report);
    let other = other.map(|release| (release, checked(text, release)));
    let skipped = lines_by_skip_reason(checker, other.as_ref());
    for place in 0..checker.article().steps.len() {
        if let Some(reason) = skip_reason(checker, other.as_ref(), place) {
            let step = &checker.article().steps[place];
            // One line stands for all commands with the same reason.
            if let [first, others @ ..] = &skipped[&reason][..]
                && *first == step.line + 1
            {
                let title = shorten(step.title());
                lines.push(format!(
                    "{file}:{first}: {title}: not checked, because {reason}{}",
                    list_other_lines(others)
                ));
            }
            continue;
        }
        let agrees = other
            .as_ref()
            .filter(|(_, other)| matches!(other.verdict(place), Verdict::Equal(_)));
        // Another release's table differs in every row, and one row is enough to show that.
        let most = if agrees.is_some() { 1 } else { PARTS_MAX };
        for line in findings(checker, place, most) {
            lines.push(format!("{file}:{line}"));
        }
        let differs = matches!(
            checker.verdict(place),
            Verdict::Different(_) | Verdict::Impossible(..)
        );
        for carried in checker.substitutions(place).iter().filter(|_| differs) {
            lines.push(format!(
                "    {} in the article corresponds to {} in this run",
                carried.from, carried.to
            ));
        }
        if let Some((release, _)) = agrees.filter(|_| differs) {
            lines.push(format!(
                "    the article's output matches etcd {}",
                release.version()
            ));
        }
    }
    for (line, advice) in checker.advice() {
        lines.push(format!("{file}:{}: {advice}", line + 1));
    }
    let has_invalid_option = checker.advice().iter().any(|(_, advice)| advice.is_error());
    let overlooked = &checker.article().overlooked;
    for line in overlooked {
        lines.push(format!(
            "{file}:{}: this looks like a command, but it was not checked. If it is one, put it \
             in a code block and start it with `$ `",
            line + 1
        ));
    }
    let unrun = checker.article().unrun_etcd_lines().into_iter();
    let unrun = unrun.filter(|(line, _)| !overlooked.contains(line));
    let ignored: BTreeSet<_> = checker.ignored_lines().into_iter().chain(unrun).collect();
    let listed = ignored
        .iter()
        .map(|row| row.0)
        .chain(overlooked.iter().copied());
    let blocks = describe_unchecked_blocks(checker, &listed.collect());
    for (line, text) in ignored {
        if let Some(command) = checker.article().find_inline_command(text, release) {
            let error = command
                .error
                .map(|error| format!("\n    etcdctl would reject it: {error}"));
            lines.push(format!(
                "{file}:{}: {}: not checked, because it is inside a sentence{}",
                line + 1,
                shorten(&command.text),
                error.unwrap_or_default()
            ));
            continue;
        }
        let text = shorten(text.trim_end_matches('\\').trim());
        lines.push(format!(
            "{file}:{}: {text}: neither run nor compared with any output",
            line + 1
        ));
    }
    lines.extend(blocks.iter().map(|line| format!("{file}:{line}")));
    if !checker.has_checked_anything() {
        let reason = if checker.article().steps.is_empty() {
            "no commands were found"
        } else if summary.commands > summary.elsewhere {
            "no command that ran uses etcd"
        } else {
            "every command was skipped"
        };
        lines.push(format!("{file}: nothing was checked, because {reason}"));
    }
    if summary.elsewhere > 0 {
        lines.push(format!(
            "{file}: not checked: {} of {} commands",
            summary.elsewhere, summary.commands
        ));
    }
    lines.push(format!("{file}: {}\n", describe_summary(&summary, release)));
    (
        lines.join("\n"),
        summary.passed() && overlooked.is_empty() && !has_invalid_option,
    )
}

/// Describes the code blocks that were not checked, apart from those with a line that is `listed` already.
/// One line stands for all blocks with the same reason.
fn describe_unchecked_blocks(checker: &ArticleChecker, listed: &BTreeSet<usize>) -> Vec<String> {
    let mut by_reason = BTreeMap::<_, Vec<_>>::new();
    for (lines, reason) in checker.unchecked_blocks() {
        if listed.range(lines.clone()).next().is_none() {
            by_reason.entry(reason).or_default().push(lines.start() + 1);
        }
    }
    let mut groups: Vec<_> = by_reason.into_iter().collect();
    groups.sort_by_key(|(_, lines)| lines[0]);
    let describe = |(reason, lines): (_, Vec<usize>)| {
        let others = list_other_lines(&lines[1..]);
        format!(
            "{}: this block was not checked, because {reason}{others}",
            lines[0]
        )
    };
    groups.into_iter().map(describe).collect()
}

fn shorten(line: &str) -> String {
    match line.char_indices().nth(TITLE_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}

/// Returns at most `most` findings for a command, each starting with its line number.
fn findings(checker: &ArticleChecker, place: usize, most: usize) -> Vec<String> {
    let step = &checker.article().steps[place];
    let line = step.line + 1;
    let first = &shorten(step.title());
    match checker.verdict(place) {
        Verdict::Different(parts) => {
            let shown = parts.iter().take(most);
            let mut findings: Vec<String> = shown
                .map(|(at, part)| describe_difference(*at + 1, part, first))
                .collect();
            if parts.len() > most {
                findings.push(format!(
                    "{line}: {first}: {} more differences",
                    parts.len() - most
                ));
            }
            findings
        }
        Verdict::Impossible(why, instead) => {
            let works = |text: String| {
                format!(
                    "\n    use instead:  {}",
                    text.replace('\n', "\n                  ")
                )
            };
            let works = instead.map(works).unwrap_or_default();
            vec![format!("{line}: {first}: cannot run: {why}{works}")]
        }
        Verdict::Failed(exit, said) => {
            vec![format!(
                "{line}: {first}: fails with exit code {exit}\n    etcd prints:  {said}"
            )]
        }
        Verdict::Equal(_) | Verdict::Ran | Verdict::Elsewhere | Verdict::Waits => Vec::new(),
    }
}

/// Returns why a command was not checked, or `None` if it was.
fn skip_reason(checker: &ArticleChecker, other: Option<&OtherRun>, place: usize) -> Option<String> {
    if let Some((release, other)) = other
        && checker.skip_reason(place) == Some(&SkipReason::ClusterReport)
        && matches!(other.verdict(place), Verdict::Equal(_))
    {
        return Some(format!("its output is that of etcd {}", release.version()));
    }
    if let Some(line) = checker.write_before_watch(place) {
        return Some(format!(
            "the watch starts after the write on line {}, and sees it only if it was already \
             running in another terminal",
            line + 1
        ));
    }
    let needs = checker
        .missing_requirement(place)
        .unwrap_or("another machine");
    (checker.verdict(place) == Verdict::Elsewhere).then(|| {
        checker
            .skip_reason(place)
            .map_or_else(|| format!("it needs {needs}"), ToString::to_string)
    })
}

/// Returns the line numbers of the commands that were not checked, by reason.
fn lines_by_skip_reason(
    checker: &ArticleChecker,
    other: Option<&OtherRun>,
) -> BTreeMap<String, Vec<usize>> {
    let mut lines = BTreeMap::<_, Vec<_>>::new();
    for (place, step) in checker.article().steps.iter().enumerate() {
        if let Some(reason) = skip_reason(checker, other, place) {
            lines.entry(reason).or_default().push(step.line + 1);
        }
    }
    lines
}

fn list_other_lines(lines: &[usize]) -> String {
    let numbers: Vec<String> = lines.iter().map(ToString::to_string).collect();
    match &numbers[..] {
        [] => String::new(),
        [line] => format!(" (also line {line})"),
        _ => format!(" (also lines {})", numbers.join(", ")),
    }
}

/// Counts the verdicts. A line that looks like an etcd command and did not run counts as skipped.
fn count_all_commands(checker: &ArticleChecker) -> Summary {
    let (mut summary, unrun) = (
        checker.summary(),
        checker.article().unrun_etcd_lines().len(),
    );
    summary.commands += unrun;
    summary.elsewhere += unrun;
    summary
}

fn describe_difference(line: usize, part: &Difference, command: &str) -> String {
    let visible = |text: &String| {
        if text.trim().is_empty() {
            "(a blank line)".to_owned()
        } else {
            text.clone()
        }
    };
    match part {
        Difference::Other(_, text, here) => format!(
            "{line}: {command}: the output differs\n    the article:  {}\n    \
             etcd prints:  {}",
            visible(text),
            visible(here)
        ),
        Difference::Extra(_, text) => {
            format!(
                "{line}: {command}: etcd does not print this line\n    the article:  {}",
                visible(text)
            )
        }
        Difference::Missing(_, here) => {
            format!(
                "{line}: {command}: the article omits a line\n    etcd prints:  {}",
                visible(here)
            )
        }
    }
}

fn describe_summary(summary: &Summary, release: Release) -> String {
    let Summary {
        commands,
        equal,
        different,
        impossible,
        ran,
        failed,
        elsewhere,
    } = summary;
    format!(
        "{} commands checked against etcd {}: {equal} match, {different} differ, \
         {impossible} cannot run, {failed} fail, {ran} have no output to compare, {elsewhere} \
         skipped",
        commands - elsewhere,
        release.version()
    )
}
