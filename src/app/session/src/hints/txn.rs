//! Transactions that were typed otherwise than etcdctl reads them, and comparisons that hold
//! otherwise than one thinks.

use super::case::{Case, shown, told};
use crate::view::{Hint, Slip};
use etcd::api::{
    Compare, CompareResult, CompareTarget, Request, Response, TxnRequest, compare::TargetUnion,
};
use forms::Asked;
use units::golang::quote;

/// The beginnings of what etcdctl prints before each part.
const HEADINGS: [&str; 3] = ["compares", "success request", "failure request"];

/// What people call the things that are compared.
const TARGETS: [(&str, &str); 14] = [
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
    ("exists", "version"),
];

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    if case.path() != "txn" {
        return None;
    }
    if case.request().is_some() {
        return missing(case);
    }
    let complaint = case.complaint.lines().last()?;
    if complaint.ends_with("Error: EOF") {
        return told(Slip::TxnEnd, ended(case));
    }
    let invalid = ["malformed comparison: ", "invalid txn compare request: "];
    let invalid = invalid.iter().find_map(|text| complaint.split_once(text));
    let (line, compares) = match invalid {
        Some((_, line)) => (line, true),
        None if complaint.contains("Unknown result op") => (case.input.first().copied()?, true),
        None => (complaint.split_once("invalid txn request: ")?.1, false),
    };
    let line = line
        .split("; got ")
        .next()?
        .split(" (unknown target")
        .next()?;
    let parts = Parts::read(&lines(case));
    let whole = parts.and_then(|part| part.document(case));
    let why = if heading(line).is_some() {
        Slip::TxnHeading(line.to_owned())
    } else if !compares && comparison(line).is_some() {
        Slip::TxnLate(line.to_owned())
    } else if compares && (comparison(line).is_some() || !is_request(line)) {
        Slip::TxnCompare(line.to_owned())
    } else if compares {
        // A request among the comparisons: the empty line before it is missing.
        Slip::TxnEnd
    } else {
        Slip::TxnRequest(line.to_owned())
    };
    // What stays as it was is no way out.
    let typed = format!("\n{}", case.input.join("\n"));
    let whole = whole.filter(|text| !text.ends_with(&typed))?;
    told(why, Some(whole))
}

/// The lines that were typed as its input.
fn lines<'a>(case: &Case<'a>) -> Vec<&'a str> {
    let document = case.typed.contains("<<") && !case.typed.contains("<<<");
    let end = case.input.len() - usize::from(document && !case.input.is_empty());
    case.input[..end].to_vec()
}

/// The same input with the empty lines that are missing at its end.
fn ended(case: &Case<'_>) -> Option<String> {
    let lines = lines(case);
    if lines.is_empty() {
        // What comes through a pipe gets them there.
        let (before, behind) = case.typed.rsplit_once('|')?;
        let alone = !before.ends_with('|') && behind.contains("txn") && !before.contains('\n');
        return alone.then(|| format!("{before}| (cat; echo; echo; echo) |{behind}"));
    }
    let empty = lines.iter().filter(|line| line.trim().is_empty()).count();
    let missing = 3_usize.checked_sub(empty)?;
    document(case, lines.into_iter().map(str::to_owned), missing)
}

/// A here-document of these lines, and so many empty ones behind them.
fn document(
    case: &Case<'_>,
    lines: impl Iterator<Item = String>,
    missing: usize,
) -> Option<String> {
    let prompts = |bytes: &&Vec<u8>| *bytes != b"-i" && *bytes != b"--interactive";
    let words: Vec<Vec<u8>> = case.words.iter().filter(prompts).cloned().collect();
    let mut text = shown(&words)?;
    let filled = case.typed.contains("<<EOF") || case.typed.contains("<< EOF");
    text.push_str(if filled { " <<EOF\n" } else { " <<'EOF'\n" });
    for line in lines.chain((0..missing).map(|_| String::new())) {
        text.push_str(&line);
        text.push('\n');
    }
    text.push_str("EOF");
    Some(text)
}

/// The part that a heading stands before.
fn heading(line: &str) -> Option<usize> {
    let small = line.trim_start_matches(['#', ' ']).to_lowercase();
    HEADINGS.iter().position(|text| small.starts_with(text))
}

/// Whether a line is one of the requests that a transaction takes, by any name.
fn is_request(line: &str) -> bool {
    request(line).is_some()
}

/// A request with its verb as etcdctl has it.
fn request(line: &str) -> Option<String> {
    let line = line.trim().trim_end_matches(';');
    let line = line.strip_prefix("etcdctl ").unwrap_or(line).trim_start();
    let (verb, rest) = line.split_once(' ')?;
    let verb = match verb.to_lowercase().as_str() {
        "put" | "set" => "put",
        "get" => "get",
        "del" | "delete" | "rm" => "del",
        _ => return None,
    };
    Some(format!("{verb} {}", rest.trim()))
}

/// A comparison as etcdctl reads it, of what people write for one.
fn comparison(line: &str) -> Option<String> {
    let line = line.trim().trim_end_matches(';');
    let signs = ["==", "!=", "<>", ">", "<", "="];
    let outside = line.find(')').unwrap_or(0);
    let found = signs
        .iter()
        .filter_map(|sign| Some((line[outside..].find(sign)? + outside, *sign)));
    let (at, sign) = found.min_by_key(|pair| pair.0)?;
    let (left, right) = (line[..at].trim(), line[at + sign.len()..].trim());
    let (target, key) = match left.split_once('(') {
        Some((target, key)) => (
            target.trim().to_lowercase(),
            key.trim_end().strip_suffix(')')?,
        ),
        None => ("value".to_owned(), left),
    };
    let target = TARGETS.iter().find(|pair| pair.0 == target)?.1;
    let bare = |text: &str| text.trim().trim_matches(['"', '\'', '“', '”']).to_owned();
    let (key, operand) = (bare(key), bare(right));
    let number = target == "value" || operand.parse::<i64>().is_ok();
    let sign = match sign {
        "==" => "=",
        "<>" => "!=",
        sign => sign,
    };
    (number && !key.is_empty() && !key.contains('"')).then(|| {
        let [key, operand] = [key, operand].map(|text| quote(text.as_bytes()));
        format!("{target}({key}) {sign} {operand}")
    })
}

/// A transaction's three parts.
#[derive(Default)]
struct Parts([Vec<String>; 3]);

impl Parts {
    /// Sorts lines by what they are; none where they leave that open.
    fn read(lines: &[&str]) -> Option<Self> {
        let (mut parts, mut part, mut parted) = (Self::default(), 0, false);
        for line in lines {
            if line.trim().is_empty() {
                parted = true;
            } else if let Some(next) = heading(line) {
                (part, parted) = (next, false);
            } else if let Some(request) = request(line) {
                let next = part == 0 || parted && !parts.0[part].is_empty();
                part += usize::from(next);
                parted = false;
                parts.0.get_mut(part)?.push(request);
            } else if part == 0 {
                parts.0[0].push(comparison(line)?);
                parted = false;
            } else {
                return None;
            }
        }
        let asks = !parts.0[1].is_empty() || !parts.0[2].is_empty();
        asks.then_some(parts)
    }

    fn document(self, case: &Case<'_>) -> Option<String> {
        let part = |texts: Vec<String>| texts.into_iter().chain([String::new()]);
        document(case, self.0.into_iter().flat_map(part), 0)
    }
}

/// A comparison of the value of a key that was not there.
fn missing(case: &Case<'_>) -> Option<Hint> {
    let (Request::Txn(asked), Response::Txn(answer)) = (case.request()?, case.response()?) else {
        return None;
    };
    let before = i64::try_from(case.asked.last()?.newest).ok()?;
    // Equal to something it cannot be; everything else one might have thought of it.
    let odd = |compare: &&Compare| {
        compare.target() == CompareTarget::Value
            && compare.range_end.is_empty()
            && (compare.result() != CompareResult::Equal || is_empty(compare))
            && case.count(&compare.key, b"", before) == Some(0)
    };
    let first = asked
        .compare
        .iter()
        .find(odd)
        .filter(|_| !answer.succeeded)?;
    let version = |compare: &Compare| {
        let mut own = compare.clone();
        if odd(&&own) {
            own.set_target(CompareTarget::Version);
            own.set_result(CompareResult::Equal);
            own.target_union = Some(TargetUnion::Version(0));
        }
        own
    };
    let right = TxnRequest {
        compare: asked.compare.iter().map(version).collect(),
        ..asked.clone()
    };
    let line = forms::etcdctl(&Asked::Call(Request::Txn(right)), case.program.release).ok();
    told(Slip::TxnMissing(super::case::text(&first.key)), line)
}

fn is_empty(compare: &Compare) -> bool {
    matches!(&compare.target_union, Some(TargetUnion::Value(bytes)) if bytes.is_empty())
}
