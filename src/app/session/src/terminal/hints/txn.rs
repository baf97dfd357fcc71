//! Hints for `txn` input that etcdctl cannot parse, and for comparisons with surprising results.

use super::invocation::{Invocation, format_command, make_hint};
use crate::model::ParsedCommand;
use crate::view::{Hint, HintKind};
use etcd::api::{
    Compare, CompareResult, CompareTarget, Request, Response, TxnRequest, compare::TargetUnion,
};
use forms::ClientRequest;
use units::golang::quote;

/// The prefixes of the prompts that interactive `txn` prints before each section.
const SECTION_HEADINGS: [&str; 3] = ["compares", "success request", "failure request"];

/// The names that users write for a comparison target, each with the name that etcdctl accepts.
const COMPARE_TARGET_ALIASES: [(&str, &str); 13] = [
    ("value", "value"),
    ("val", "value"),
    ("version", "version"),
    ("ver", "version"),
    ("create", "create"),
    ("c", "create"),
    ("create_revision", "create"),
    ("createrevision", "create"),
    ("mod", "mod"),
    ("m", "mod"),
    ("mod_revision", "mod"),
    ("modrevision", "mod"),
    ("key", "value"),
];

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if invocation.subcommand_path() != "txn" {
        return None;
    }
    if invocation.request().is_some() {
        return hint_for_comparison_on_missing_key(invocation);
    }
    let error = invocation.stderr.lines().last()?;
    if error.ends_with("Error: EOF") {
        return make_hint(
            HintKind::TxnEnd,
            command_with_blank_lines_appended(invocation),
        );
    }
    let invalid = ["malformed comparison: ", "invalid txn compare request: "];
    let invalid = invalid.iter().find_map(|text| error.split_once(text));
    let (line, compares) = match invalid {
        Some((_, line)) => (line, true),
        None if error.contains("Unknown result op") => (invocation.stdin.first().copied()?, true),
        None => (error.split_once("invalid txn request: ")?.1, false),
    };
    let line = line
        .split("; got ")
        .next()?
        .split(" (unknown target")
        .next()?;
    let sections = TxnSections::from_lines(&input_lines(invocation));
    let corrected = sections.and_then(|section| section.into_heredoc_command(invocation));
    let why = if section_index_of_heading(line).is_some() {
        HintKind::TxnHeading(line.to_owned())
    } else if !compares && normalize_comparison(line).is_some() {
        HintKind::TxnLate(line.to_owned())
    } else if compares && (normalize_comparison(line).is_some() || !is_request(line)) {
        HintKind::TxnCompare(line.to_owned())
    } else if compares {
        // A request among the comparisons: the empty line before it is missing.
        HintKind::TxnEnd
    } else {
        HintKind::TxnRequest(line.to_owned())
    };
    // Don't suggest input that is the same as what was typed.
    let typed = format!("\n{}", invocation.stdin.join("\n"));
    let corrected = corrected.filter(|text| !text.ends_with(&typed))?;
    make_hint(why, Some(corrected))
}

/// Returns the lines that were typed as standard input, without the here-document's delimiter.
fn input_lines<'a>(invocation: &Invocation<'a>) -> Vec<&'a str> {
    let is_heredoc =
        invocation.command_line.contains("<<") && !invocation.command_line.contains("<<<");
    let end = invocation.stdin.len() - usize::from(is_heredoc && !invocation.stdin.is_empty());
    invocation.stdin[..end].to_vec()
}

/// Returns the `txn` command with blank lines appended to its input, so that all three sections are
/// terminated.
fn command_with_blank_lines_appended(invocation: &Invocation<'_>) -> Option<String> {
    let lines = input_lines(invocation);
    if lines.is_empty() {
        // For piped input, add the blank lines in the pipeline.
        let (before, after) = invocation.command_line.rsplit_once('|')?;
        let is_simple_pipe =
            !before.ends_with('|') && after.contains("txn") && !before.contains('\n');
        return is_simple_pipe.then(|| format!("{before}| (cat; echo; echo; echo) |{after}"));
    }
    let empty = lines.iter().filter(|line| line.trim().is_empty()).count();
    let missing = 3_usize.checked_sub(empty)?;
    heredoc_command(invocation, lines.into_iter().map(str::to_owned), missing)
}

/// Returns the `txn` command with a here-document that holds `lines`, followed by the given number
/// of blank lines.
fn heredoc_command(
    invocation: &Invocation<'_>,
    lines: impl Iterator<Item = String>,
    blank_lines: usize,
) -> Option<String> {
    let is_not_interactive = |bytes: &&Vec<u8>| *bytes != b"-i" && *bytes != b"--interactive";
    let argv: Vec<Vec<u8>> = invocation
        .argv
        .iter()
        .filter(is_not_interactive)
        .cloned()
        .collect();
    let mut text = format_command(&argv)?;
    let delimiter = invocation.command_line.split_once("<<");
    let expands_variables = delimiter.is_some_and(|(_, rest)| {
        rest.trim_start_matches(['-', ' '])
            .starts_with(char::is_alphanumeric)
    });
    text.push_str(if expands_variables {
        " <<EOF\n"
    } else {
        " <<'EOF'\n"
    });
    for line in lines.chain((0..blank_lines).map(|_| String::new())) {
        text.push_str(&line);
        text.push('\n');
    }
    text.push_str("EOF");
    Some(text)
}

/// Returns the index of the `txn` section that `line` is the heading of, if it is a heading.
fn section_index_of_heading(line: &str) -> Option<usize> {
    let lowercase = line.trim_start_matches(['#', ' ']).to_lowercase();
    SECTION_HEADINGS
        .iter()
        .position(|text| lowercase.starts_with(text))
}

/// Returns whether `line` is a put, get or delete request, under any common name.
fn is_request(line: &str) -> bool {
    normalize_request(line).is_some()
}

/// Rewrites a request line to use etcdctl's verb. Returns `None` if the line is not a request.
fn normalize_request(line: &str) -> Option<String> {
    let request = ParsedCommand::new(line.trim().trim_end_matches(';'));
    let (verb, rest) = request.short_name().split_once(' ')?;
    let verb = match verb.to_lowercase().as_str() {
        "put" | "set" => "put",
        "get" => "get",
        "del" | "delete" | "rm" => "del",
        _ => return None,
    };
    Some(format!("{verb} {}", rest.trim()))
}

/// Rewrites a loosely written comparison in etcdctl's syntax. Returns `None` if it is not
/// recognized.
fn normalize_comparison(line: &str) -> Option<String> {
    let line = line.trim().trim_end_matches(';');
    if line.contains(['（', '）']) {
        let repair = paste::repair_transaction_line(line);
        if repair.is_some() || !line.contains('(') {
            return repair
                .filter(|repair| repair.kind == paste::RepairKind::Comparison)
                .map(|repair| repair.text);
        }
    }
    let operators = ["==", "!=", "<>", ">", "<", "="];
    let search_from = line.find(')').unwrap_or(0);
    let found = operators.iter().filter_map(|operator| {
        Some((line[search_from..].find(operator)? + search_from, *operator))
    });
    let (index, operator) = found.min_by_key(|pair| pair.0)?;
    let (left, right) = (line[..index].trim(), line[index + operator.len()..].trim());
    // etcd has no `>=` or `<=`.
    if right.starts_with(['=', '<', '>']) {
        return None;
    }
    let (target, key) = match left.split_once('(') {
        Some((target, key)) => (
            target.trim().to_lowercase(),
            key.trim_end().strip_suffix(')')?,
        ),
        None => ("value".to_owned(), left),
    };
    let target = COMPARE_TARGET_ALIASES
        .iter()
        .find(|pair| pair.0 == target)?
        .1;
    let unquote = |text: &str| text.trim().trim_matches(['"', '\'', '“', '”']).to_owned();
    let (key, operand) = (unquote(key), unquote(right));
    let is_valid_operand = target == "value" || operand.parse::<i64>().is_ok();
    let operator = match operator {
        "==" => "=",
        "<>" => "!=",
        operator => operator,
    };
    (is_valid_operand && !key.is_empty() && !key.contains('"')).then(|| {
        let [key, operand] = [key, operand].map(|text| quote(text.as_bytes()));
        format!("{target}({key}) {operator} {operand}")
    })
}

/// The lines of a transaction's three sections: comparisons, success requests and failure requests.
#[derive(Default)]
struct TxnSections([Vec<String>; 3]);

impl TxnSections {
    /// Sorts loosely written lines into the three sections. Returns `None` if a line fits nowhere
    /// or there are no requests.
    fn from_lines(lines: &[&str]) -> Option<Self> {
        let (mut sections, mut section, mut blank_lines) = (Self::default(), 0, 0);
        for line in lines {
            if line.trim().is_empty() {
                blank_lines += 1;
            } else if let Some(next) = section_index_of_heading(line) {
                (section, blank_lines) = (next, 0);
            } else if let Some(request) = normalize_request(line) {
                // etcdctl would read this as the failure branch, but the extra line may be a slip.
                if section == 0 && blank_lines > 1 {
                    return None;
                }
                let next = section == 0 || blank_lines > 0 && !sections.0[section].is_empty();
                section += usize::from(next);
                blank_lines = 0;
                sections.0.get_mut(section)?.push(request);
            } else if section == 0 {
                sections.0[0].push(normalize_comparison(line)?);
                blank_lines = 0;
            } else {
                return None;
            }
        }
        let has_requests = !sections.0[1].is_empty() || !sections.0[2].is_empty();
        has_requests.then_some(sections)
    }

    fn into_heredoc_command(self, invocation: &Invocation<'_>) -> Option<String> {
        let part = |texts: Vec<String>| texts.into_iter().chain([String::new()]);
        heredoc_command(invocation, self.0.into_iter().flat_map(part), 0)
    }
}

/// Returns a hint if a transaction failed because it compared the value of a key that did not
/// exist.
fn hint_for_comparison_on_missing_key(invocation: &Invocation<'_>) -> Option<Hint> {
    let (Request::Txn(txn), Response::Txn(response)) =
        (invocation.request()?, invocation.response()?)
    else {
        return None;
    };
    let before = i64::try_from(invocation.exchanges.last()?.revision_at_send).ok()?;
    // Nobody expects a missing key to equal a non-empty value. Any other value comparison may have
    // been expected to succeed.
    let compares_missing_key = |compare: &&Compare| {
        compare.target() == CompareTarget::Value
            && compare.range_end.is_empty()
            && (compare.result() != CompareResult::Equal || compares_with_empty_value(compare))
            && invocation.count_keys(&compare.key, b"", before) == Some(0)
    };
    let first = txn
        .compare
        .iter()
        .find(compares_missing_key)
        .filter(|_| !response.succeeded)?;
    let version = |compare: &Compare| {
        let mut rewritten = compare.clone();
        if compares_missing_key(&&rewritten) {
            rewritten.set_target(CompareTarget::Version);
            rewritten.set_result(CompareResult::Equal);
            rewritten.target_union = Some(TargetUnion::Version(0));
        }
        rewritten
    };
    let corrected = TxnRequest {
        compare: txn.compare.iter().map(version).collect(),
        ..txn.clone()
    };
    let line = forms::etcdctl(
        &ClientRequest::Call(Request::Txn(corrected)),
        invocation.program.release,
    )
    .ok();
    make_hint(
        HintKind::TxnMissing(super::invocation::display_bytes(&first.key)),
        line,
    )
}

fn compares_with_empty_value(compare: &Compare) -> bool {
    matches!(&compare.target_union, Some(TargetUnion::Value(bytes)) if bytes.is_empty())
}
