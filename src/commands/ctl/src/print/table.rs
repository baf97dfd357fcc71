//! The table format: borders, upper-case centred headings, cells to the right. It must not know
//! the other formats.

use etcd::{api, backend::Status};
use units::golang::size;

use super::{At, Health};
use crate::manner::Manner;

pub(crate) const MEMBERS: [&str; 6] = [
    "ID",
    "STATUS",
    "NAME",
    "PEER ADDRS",
    "CLIENT ADDRS",
    "IS LEARNER",
];
pub(crate) const HEALTH: [&str; 4] = ["ENDPOINT", "HEALTH", "TOOK", "ERROR"];
pub(crate) const HASH_KV: [&str; 3] = ["ENDPOINT", "HASH", "HASH REVISION"];

pub(crate) const STATUS: [&str; 10] = [
    "ENDPOINT",
    "ID",
    "VERSION",
    "DB SIZE",
    "IS LEADER",
    "IS LEARNER",
    "RAFT TERM",
    "RAFT INDEX",
    "RAFT APPLIED INDEX",
    "ERRORS",
];

/// The same of etcd 3.7.
pub(crate) const STATUS_3_7: [&str; 16] = [
    "ENDPOINT",
    "ID",
    "VERSION",
    "STORAGE VERSION",
    "DB SIZE",
    "IN USE",
    "PERCENTAGE NOT IN USE",
    "QUOTA",
    "IS LEADER",
    "IS LEARNER",
    "RAFT TERM",
    "RAFT INDEX",
    "RAFT APPLIED INDEX",
    "ERRORS",
    "DOWNGRADE TARGET VERSION",
    "DOWNGRADE ENABLED",
];

pub(crate) const SNAPSHOT: [&str; 5] = ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"];

/// Longer cells are wrapped at blanks.
const WIDEST: usize = 30;

type Rows = Vec<Vec<String>>;

pub(crate) fn members(answer: &api::MemberListResponse) -> Rows {
    let row = |member: &api::Member| {
        vec![
            format!("{:x}", member.id),
            if member.name.is_empty() {
                "unstarted"
            } else {
                "started"
            }
            .to_owned(),
            member.name.clone(),
            member.peer_urls.join(","),
            member.client_urls.join(","),
            member.is_learner.to_string(),
        ]
    };
    answer.members.iter().map(row).collect()
}

pub(crate) fn health(rows: &[Health]) -> Rows {
    let row = |row: &Health| {
        let healthy = row.error.is_empty().to_string();
        vec![
            row.endpoint.clone(),
            healthy,
            row.took.clone(),
            row.error.clone(),
        ]
    };
    rows.iter().map(row).collect()
}

pub(crate) fn hash_kv(manner: &Manner, rows: &[At<api::HashKvResponse>]) -> Rows {
    let row = |At { endpoint, answer }: &At<api::HashKvResponse>| {
        let revision = manner
            .tells_hash_revision
            .then(|| answer.hash_revision.to_string());
        let cells = [endpoint.clone(), answer.hash.to_string()];
        cells.into_iter().chain(revision).collect()
    };
    rows.iter().map(row).collect()
}

pub(crate) fn status(manner: &Manner, rows: &[At<api::StatusResponse>]) -> Rows {
    let row = |At { endpoint, answer }: &At<api::StatusResponse>| {
        let member = answer.header.unwrap_or_default().member_id;
        let mut cells = vec![
            endpoint.clone(),
            format!("{member:x}"),
            answer.version.clone(),
            size(answer.db_size.cast_unsigned()),
            (answer.leader == member).to_string(),
            answer.is_learner.to_string(),
            answer.raft_term.to_string(),
            answer.raft_index.to_string(),
            answer.raft_applied_index.to_string(),
            answer.errors.join(", "),
        ];
        if manner.tells_storage {
            let used = (answer.db_size_in_use * 100).checked_div(answer.db_size);
            cells.insert(3, answer.storage_version.clone());
            let room = [
                size(answer.db_size_in_use.cast_unsigned()),
                format!("{}%", 100 - used.unwrap_or(0)),
                size(answer.db_size_quota.cast_unsigned()),
            ];
            cells.splice(5..5, room);
            let downgrade = answer.downgrade_info.clone().unwrap_or_default();
            cells.extend([downgrade.target_version, downgrade.enabled.to_string()]);
        }
        cells
    };
    rows.iter().map(row).collect()
}

pub(crate) fn snapshot(manner: &Manner, status: &Status) -> Rows {
    let mut row = vec![
        format!("{:x}", status.hash),
        status.revision.to_string(),
        status.total_key.to_string(),
        size(status.total_size),
    ];
    row.extend(manner.tells_saved_version.then(|| status.version.clone()));
    vec![row]
}

/// The lines of a table: above, below the headings, below all; and what stands between cells.
type Borders = ([[char; 3]; 3], char, char);

const TYPED: Borders = ([['+'; 3]; 3], '-', '|');

const DRAWN: Borders = (
    [['┌', '┬', '┐'], ['├', '┼', '┤'], ['└', '┴', '┘']],
    '─',
    '│',
);

/// Draws a table.
pub(crate) fn render(manner: &Manner, headings: &[&str], rows: &Rows) -> Vec<u8> {
    let (rulers, line, border) = if manner.drawn_tables { DRAWN } else { TYPED };
    let wrap = |cell: &String| match manner.drawn_tables {
        true => vec![cell.clone()],
        false => wrap(cell),
    };
    let headings = &headings[..rows.first().map_or(headings.len(), Vec::len)];
    let mut widths: Vec<usize> = headings.iter().map(|heading| columns(heading)).collect();
    let mut wrapped: Vec<Vec<Vec<String>>> = Vec::new();
    for row in rows {
        let cells: Vec<Vec<String>> = row.iter().map(wrap).collect();
        for ((width, cell), lines) in widths.iter_mut().zip(row).zip(&cells) {
            // A wrapped cell's column keeps the widest width, whatever the wrapping came to.
            let longest = lines.iter().map(|line| columns(line)).max().unwrap_or(0);
            let whole = if manner.drawn_tables { longest } else { WIDEST };
            *width = columns(cell).min(whole).max(longest).max(*width);
        }
        wrapped.push(cells);
    }
    let ruler = |[open, between, close]: [char; 3]| {
        let runs = widths
            .iter()
            .map(|width| line.to_string().repeat(width + 2));
        let runs: Vec<String> = runs.collect();
        format!("{open}{}{close}\n", runs.join(&between.to_string()))
    };
    let [above, below_headings, below] = rulers.map(ruler);
    let mut out = above;
    for (heading, width) in headings.iter().zip(&widths) {
        let gap = width - columns(heading);
        let left = gap / 2;
        out.push_str(&format!(
            "{border} {}{heading}{} ",
            " ".repeat(left),
            " ".repeat(gap - left)
        ));
    }
    out.push_str(&format!("{border}\n{below_headings}"));
    for row in &wrapped {
        for line in 0..row.iter().map(Vec::len).max().unwrap_or(0) {
            for (cell, width) in row.iter().zip(&widths) {
                let text = cell.get(line).map_or("", String::as_str);
                out.push_str(&format!(
                    "{border} {}{text} ",
                    " ".repeat(width - columns(text))
                ));
            }
            out.push_str(&format!("{border}\n"));
        }
    }
    out.push_str(&below);
    out.into_bytes()
}

/// How many columns a text takes. Names and URLs are ASCII; a wide letter counts as one here.
fn columns(text: &str) -> usize {
    text.chars().count()
}

/// A cell's lines: cut at blanks so that lines differ in length as little as possible.
fn wrap(cell: &str) -> Vec<String> {
    let widest = columns(cell).min(WIDEST);
    let words: Vec<&str> = cell.split(' ').collect();
    let limit = words
        .iter()
        .map(|word| columns(word))
        .max()
        .unwrap_or(0)
        .max(widest);
    let length = |words: &[&str]| {
        words.iter().map(|word| columns(word)).sum::<usize>() + words.len().saturating_sub(1)
    };
    let count = words.len();
    // From the last word back: the cheapest break after each, by the squares of what stays empty.
    let mut cost = vec![usize::MAX; count];
    let mut end = vec![count; count];
    for first in (0..count).rev() {
        if length(&words[first..]) <= limit {
            cost[first] = 0;
            continue;
        }
        for next in first + 1..count {
            let used = length(&words[first..next]);
            if used > limit {
                break;
            }
            let here = (limit - used).pow(2).saturating_add(cost[next]);
            if here < cost[first] {
                (cost[first], end[first]) = (here, next);
            }
        }
    }
    let mut lines = Vec::new();
    let mut first = 0;
    while first < count {
        lines.push(words[first..end[first]].join(" "));
        first = end[first];
    }
    lines
}
