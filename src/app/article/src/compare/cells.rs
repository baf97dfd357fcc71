//! Compares two output lines cell by cell, and recognizes the values that may differ because they
//! are specific to the author's cluster.

use units::{Arrange, Release, sentences};

/// One value in an output line, with its label: the column name, the field name or the preceding
/// word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cell {
    pub(super) label: String,
    pub(super) text: String,
}

sentences! {
    /// A kind of value that legitimately differs from one cluster to another.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum ClusterValueKind;

    /// Lease IDs, and other IDs that aren't labeled as a member's or a cluster's.
    Id "IDs", " ID ";
    Revision "a constant revision offset", " revision 的固定偏移";
    /// Raft terms and indexes, and which member is the leader.
    Raft "Raft terms and indexes", "任期和索引";
    /// Database sizes, quotas and hashes.
    Size "sizes", "大小";
    /// Durations, remaining TTLs and auth tokens.
    Time "times", "时间";
    /// Member names and addresses, and IDs that the output labels as a member ID or cluster ID.
    Member "names and addresses", "名称和地址";
    Release "the etcd version", "版本号";
}

/// A cluster-specific value as the article shows it, paired with the value that etcd printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ValuePair {
    pub(super) kind: ClusterValueKind,
    /// The column name, field name or preceding word that labels both values.
    pub(super) label: String,
    pub(super) expected: String,
    pub(super) actual: String,
}

/// The characters that separate the cells of a table row.
const TABLE_BORDERS: [char; 2] = ['|', '│'];

/// The column labels of the comma-separated output of `member list`.
const MEMBER_LIST_COLUMNS: [&str; 6] = [
    "memberid",
    "status",
    "name",
    "peeraddrs",
    "clientaddrs",
    "islearner",
];

/// Whether a line is a horizontal border of a table, such as `+---+---+`.
pub(super) fn is_table_rule(line: &str) -> bool {
    let line = line.trim();
    line.chars().count() > 2
        && line.starts_with(['+', '┌', '├', '└'])
        && line.chars().all(|ch| "+-|─┌┬┐├┼┤└┴┘".contains(ch))
}

/// Splits a table row into its cells, and tells whether the closing border is missing. Returns
/// `None` for any other line.
fn split_table_row(line: &str) -> Option<(Vec<&str>, bool)> {
    let line = line.trim();
    let inner = line.strip_prefix(TABLE_BORDERS)?;
    let closed = inner.strip_suffix(TABLE_BORDERS);
    let cells = closed.unwrap_or(inner).split(TABLE_BORDERS).map(str::trim);
    Some((cells.collect(), closed.is_none()))
}

/// Returns the cells of a table row as column names, or `None` if the line is not a table row.
pub(super) fn parse_header(line: &str) -> Option<Vec<String>> {
    let (cells, _) = split_table_row(line)?;
    Some(cells.into_iter().map(str::to_owned).collect())
}

/// Lowercases a label and removes punctuation and spaces, so that it is the same in every output
/// format.
pub(super) fn normalize_label(label: &str) -> String {
    let letters = label.chars().filter(|ch| ch.is_alphanumeric());
    letters.collect::<String>().to_lowercase()
}

/// Splits a line into labeled cells. Handles table rows (labeled from `header`), `-w fields` lines,
/// comma-separated rows and plain text.
pub(super) fn split_cells(line: &str, header: &[String]) -> Vec<Cell> {
    let cell = |label: &str, text: &str| Cell {
        label: label.to_owned(),
        text: text.trim().to_owned(),
    };
    if let Some((cells, _)) = split_table_row(line) {
        let is_about_members = header
            .iter()
            .any(|title| title == "PEER ADDRS" || title == "ENDPOINT");
        let label = |index: usize| match header.get(index).map_or("", String::as_str) {
            "ID" if is_about_members => "memberid",
            label => label,
        };
        let cells = cells.iter().enumerate();
        return cells
            .map(|(index, text)| cell(label(index), text))
            .collect();
    }
    if line.starts_with('"')
        && let Some((name, value)) = line.split_once("\" :")
    {
        return vec![cell("", name), cell(&name[1..], value)];
    }
    let columns: Vec<&str> = line.split(',').collect();
    let first = columns[0].trim();
    if columns.len() >= 5 && (is_id(first) || is_address(first)) {
        let is_member_list = is_id(first);
        let cells = columns.iter().enumerate();
        let label = |index: usize, text: &str| match (is_member_list, index) {
            (true, _) => MEMBER_LIST_COLUMNS.get(index).copied().unwrap_or_default(),
            (false, 0) => "endpoint",
            (false, 1) => "memberid",
            (false, _) => status_column_label(&columns, index, text),
        };
        return cells
            .map(|(index, text)| cell(label(index, text), text))
            .collect();
    }
    split_words(line)
}

/// Returns the label of column `index` in the comma-separated output of `endpoint status`, whose
/// layout varies between etcd releases.
fn status_column_label(columns: &[&str], index: usize, text: &str) -> &'static str {
    let is_flag = |text: &&str| matches!(text.trim(), "true" | "false");
    let first_flag = columns.iter().position(is_flag).unwrap_or(columns.len());
    match index.checked_sub(first_flag) {
        None if text.contains('B') || text.contains('%') => "dbsize",
        None => "version",
        Some(0) => "isleader",
        Some(2) => "raftterm",
        Some(3 | 4) => "raftindex",
        Some(_) => "",
    }
}

/// Sorts the `keys([…])` list in `lease timetolive` output, because etcd returns the keys in any
/// order.
fn sort_lease_keys(line: &str) -> String {
    let keys = line.split_once("keys([").and_then(|(head, rest)| {
        let (keys, end) = rest.split_once("])")?;
        Some((head, keys, end))
    });
    let Some((head, keys, end)) = keys else {
        return line.to_owned();
    };
    let mut keys: Vec<&str> = keys.split_whitespace().collect();
    keys.arrange();
    format!("{head}keys([{}]){end}", keys.join(" "))
}

/// Splits a plain text line into words and punctuation, labeling each word with the one before it.
fn split_words(line: &str) -> Vec<Cell> {
    let line = &*sort_lease_keys(line);
    let mut cells: Vec<Cell> = Vec::new();
    let mut label = String::new();
    let is_about_members = ["healthy", "ember", "endpoint", "dial ", "etcd cluster"];
    let is_about_members = is_about_members.iter().any(|member| line.contains(member));
    for piece in line.split_inclusive(|ch: char| ch.is_whitespace() || "()[]{}\"'=,;/".contains(ch))
    {
        let end = piece
            .chars()
            .last()
            .filter(|ch| ch.is_whitespace() || "()[]{}\"'=,;/".contains(*ch));
        let word = end.map_or(piece, |ch| &piece[..piece.len() - ch.len_utf8()]);
        if !word.is_empty() {
            let label = match () {
                () if is_about_members && is_address(word) => "endpoint".to_owned(),
                () => std::mem::take(&mut label),
            };
            let text = word.to_owned();
            cells.push(Cell { label, text });
        }
        if let Some(sign) = end.filter(|ch| !ch.is_whitespace()) {
            cells.push(Cell {
                label: String::new(),
                text: sign.to_string(),
            });
        }
        if !word.is_empty() {
            word.clone_into(&mut label);
        }
    }
    cells
}

/// Returns the kind of cluster-specific value, such as an ID, that the article's cell and etcd's
/// cell both hold. Returns `None` if they hold no such value and so must be equal.
pub(super) fn classify_value(
    label: &str,
    expected: &str,
    actual: &str,
) -> Option<ClusterValueKind> {
    let is_number = |expected: &str| expected.parse::<u64>().is_ok();
    let both_numbers = is_number(expected.trim_matches('"')) && is_number(actual.trim_matches('"'));
    let addresses = || {
        expected
            .split(',')
            .all(|part| is_address(part.trim()) || part.is_empty())
    };
    match normalize_label(label).as_str() {
        "revision" | "createrevision" | "modrevision" | "compactrevision" | "rev"
            if both_numbers =>
        {
            return Some(ClusterValueKind::Revision);
        }
        "raftterm" | "raftindex" | "raftappliedindex" if both_numbers => {
            return Some(ClusterValueKind::Raft);
        }
        "isleader" => return Some(ClusterValueKind::Raft),
        "dbsize" | "dbsizeinuse" | "totalsize" | "inuse" | "size" | "hash" | "quota"
        | "percentagenotinuse" | "dbsizequota" => return Some(ClusterValueKind::Size),
        "token" | "remaining" => return Some(ClusterValueKind::Time),
        "endpoint" | "peeraddrs" | "clientaddrs" | "peerurls" | "clienturls" if addresses() => {
            return Some(ClusterValueKind::Member);
        }
        "name" if !expected.is_empty() => return Some(ClusterValueKind::Member),
        // The length of a progress bar depends on the terminal width.
        _ if expected.starts_with("Booo") && actual.starts_with("Booo") => {
            return Some(ClusterValueKind::Size);
        }
        // The member that answers, and the order of members in a list, vary.
        "memberid" | "clusterid" | "leader" if is_id(expected) && is_id(actual) => {
            return Some(ClusterValueKind::Member);
        }
        _ => {}
    }
    if is_id(expected) && is_id(actual) {
        return Some(ClusterValueKind::Id);
    }
    if is_duration(expected) && is_duration(actual) {
        return Some(ClusterValueKind::Time);
    }
    let (line, short) = parse_minor_version(actual)?;
    // Accept only etcd's version numbers: other programs have versions too, and keys may contain
    // them.
    let is_etcd_version = Release::ALL
        .iter()
        .any(|release| release.version().starts_with(line));
    let is_version_field = !short || normalize_label(label) == "version";
    let same_form = parse_minor_version(expected)
        .is_some_and(|(is_number, is)| is == short && is_number.starts_with("3."));
    (is_etcd_version && is_version_field && same_form).then_some(ClusterValueKind::Release)
}

/// Returns the `major.minor` part of a version number, such as `3.5`, and whether the patch number
/// is absent. Returns `None` for other text.
pub(super) fn parse_minor_version(version: &str) -> Option<(&str, bool)> {
    let version = version.trim_matches('"');
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let parts: Vec<&str> = version.split('.').collect();
    let minor_version = match parts.as_slice() {
        [_, _] => version,
        [first, second, _] => &version[..first.len() + 1 + second.len()],
        _ => return None,
    };
    parts
        .iter()
        .all(|part| is_number(part))
        .then_some((minor_version, parts.len() == 2))
}

/// Whether a word looks like a lease, member or cluster ID.
fn is_id(word: &str) -> bool {
    parse_id(word).is_some()
}

/// Parses an ID of 12 to 16 hex digits or 17 to 20 decimal digits.
pub(crate) fn parse_id(word: &str) -> Option<u64> {
    let word = word.trim_matches('"');
    let decimal = word.bytes().all(|byte| byte.is_ascii_digit());
    let hex = word
        .bytes()
        .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    match word.len() {
        17..=20 if decimal => word.parse().ok(),
        12..=16 if hex => u64::from_str_radix(word, 16).ok(),
        _ => None,
    }
}

/// Whether a word is a URL or a `host:port` address.
pub(super) fn is_address(word: &str) -> bool {
    let word = word.trim_matches('"').trim_end_matches([':', '/']);
    let rest = word.split_once("://").map_or(word, |(_, rest)| rest);
    let Some((host, port)) = rest.rsplit_once(':') else {
        return word.contains("://");
    };
    let ch = |ch: char| ch.is_alphanumeric() || ".-_".contains(ch);
    !port.is_empty() && port.bytes().all(|byte| byte.is_ascii_digit()) && host.chars().all(ch)
}

/// Returns the text before and after the first date in a line, as in `/backup/2024-05-06.db` or
/// `db_20240506`, or `None` if it has no date.
pub(super) fn split_around_date(line: &str) -> Option<(&str, &str)> {
    let is_date_char = |ch: char| ch.is_ascii_digit() || "-_:T".contains(ch);
    let date =
        |at: usize| &line[at..line.len() - line[at..].trim_start_matches(is_date_char).len()];
    let is_full_date = |at: &usize| date(*at).bytes().filter(u8::is_ascii_digit).count() >= 8;
    let mut years = line.match_indices("20").map(|(at, _)| at);
    let at = years.find(is_full_date)?;
    Some((&line[..at], &line[at + date(at).len()..]))
}

/// Whether a word is a measured duration, such as `1.5ms`.
fn is_duration(word: &str) -> bool {
    let number = word.trim_end_matches(|ch: char| ch.is_alphabetic());
    let unit = &word[number.len()..];
    let measured =
        matches!(unit, "ns" | "µs" | "us" | "ms") || (unit == "s" && number.contains('.'));
    measured
        && !number.is_empty()
        && number
            .bytes()
            .all(|byte| byte.is_ascii_digit() || byte == b'.')
}

/// Matches an expected line against an actual one. Returns their cluster-specific value pairs, or
/// `None` if the lines differ in any other way.
pub(super) fn match_line(
    expected: &str,
    actual: &str,
    header: &[String],
) -> Option<Vec<ValuePair>> {
    // The simulated members serve plain HTTP.
    let expected = &expected.trim_end().replace("https://", "http://");
    let actual = actual.trim_end();
    if is_table_rule(expected) && is_table_rule(actual) {
        return Some(Vec::new());
    }
    let is_truncated = split_table_row(expected).is_some_and(|(_, is_truncated)| is_truncated)
        && split_table_row(actual).is_some();
    let (expected_cells, actual_cells) =
        (split_cells(expected, header), split_cells(actual, header));
    if expected_cells.len() != actual_cells.len()
        && !(is_truncated && expected_cells.len() < actual_cells.len())
    {
        return None;
    }
    let mut pairs = Vec::new();
    let last = expected_cells.len().saturating_sub(1);
    for (index, (expected, actual)) in expected_cells.iter().zip(&actual_cells).enumerate() {
        let same = expected.text == actual.text;
        if is_truncated && index == last && actual.text.starts_with(&expected.text) {
            continue;
        }
        match pair_cluster_specific_values(&actual.label, &expected.text, &actual.text) {
            Some(pair) => pairs.push(pair),
            None if same => {}
            None => return None,
        }
    }
    Some(pairs)
}

/// Pairs an expected and an actual value if they are cluster-specific and differ. Equal IDs and
/// revisions are paired too, because later values must be consistent with them.
pub(super) fn pair_cluster_specific_values(
    label: &str,
    expected: &str,
    actual: &str,
) -> Option<ValuePair> {
    let kind = classify_value(label, expected, actual)?;
    let is_relevant =
        expected != actual || matches!(kind, ClusterValueKind::Id | ClusterValueKind::Revision);
    is_relevant.then(|| ValuePair {
        kind,
        label: label.to_owned(),
        expected: expected.to_owned(),
        actual: actual.to_owned(),
    })
}
