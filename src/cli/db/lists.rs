//! Prints keys, writes and leases as tables.

use anyhow::Result;

use super::{
    args::{Args, View},
    as_json,
    open::Database,
};
use database::{
    DeletedRow, KeyRow, LeaseRow, Query, QueryResult, Write, WriterRow,
    figures::{format_count, moment},
    text::{describe_rate_period, format_total_writes, key_name, table},
};
use units::Speech;

/// The default for `--limit`.
pub(super) const DEFAULT_ROW_LIMIT: u64 = 20;

pub(super) fn render(database: &mut Database, args: &Args, view: View) -> Result<String> {
    let limit = args.limit.unwrap_or(DEFAULT_ROW_LIMIT);
    let filter = args.filter();
    let sort = args.sort();
    let query = match view {
        View::Keys => Query::Keys {
            filter,
            sort,
            skip: 0,
            most: limit,
        },
        View::Tree => Query::Tree { path: filter, sort },
        View::Latest => Query::Latest { most: limit },
        View::Writers => Query::Writers,
        View::Deleted => Query::Deleted {
            filter,
            most: u64::MAX,
        },
        _ => Query::Report,
    };
    while !database.query(|reading, file| reading.prepare_query(file, &query))? {}
    let mut answer = database.query(|reading, file| reading.run_query(file, &query))?;
    // Without `--limit`, JSON has every row that the query returned.
    let max_rows = match (args.json, args.limit) {
        (true, None) => usize::MAX,
        _ => usize::try_from(limit).unwrap_or(usize::MAX),
    };
    let omitted = match &mut answer {
        QueryResult::Report(report) => truncate(&mut report.leases, max_rows),
        QueryResult::Writers { rows, .. } => truncate(rows, max_rows),
        QueryResult::Deleted { rows, .. } => truncate(rows, max_rows),
        QueryResult::Keys { rows, all } | QueryResult::Tree { rows, all } => {
            rows.truncate(max_rows);
            *all - rows.len() as u64
        }
        _ => 0,
    };
    let omitted_note = match omitted {
        0 => String::new(),
        omitted => format!(
            "{} more rows are not shown. Use --limit N to see them.\n",
            format_count(omitted)
        ),
    };
    Ok(match answer {
        QueryResult::Report(report) if args.json => as_json(&report.leases)?,
        answer if args.json => as_json(&answer)?,
        QueryResult::Report(report) => format_leases_table(&report.leases) + &omitted_note,
        QueryResult::Keys { rows, .. } | QueryResult::Tree { rows, .. } => {
            let period = describe_rate_period(&database.reading.report(), Speech::ENGLISH);
            let period = period.map_or_else(String::new, |period| period + "\n");
            format_keys_table(&rows, view) + &omitted_note + &period
        }
        QueryResult::Deleted { rows, .. } => format_deleted_keys_table(&rows) + &omitted_note,
        QueryResult::Writers { rows, unattributed } => {
            let unattributed = format_count(unattributed);
            format_writers_table(&rows)
                + &omitted_note
                + &format!("Writes without a field manager: {unattributed}\n")
        }
        QueryResult::Latest { rows } => format_writes_table(&rows),
        _ => String::new(),
    })
}

/// Keeps the first `limit` rows and returns how many were dropped.
fn truncate<T>(rows: &mut Vec<T>, limit: usize) -> u64 {
    let dropped = rows.len().saturating_sub(limit);
    rows.truncate(limit);
    dropped as u64
}

/// Formats a table with column headings.
fn format_table(headings: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let headings = headings
        .iter()
        .map(|heading| (*heading).to_owned())
        .collect();
    table(&[headings].into_iter().chain(rows).collect::<Vec<_>>())
}

fn format_keys_table(rows: &[KeyRow], view: View) -> String {
    let row = |row: &KeyRow| {
        let hourly_rate = row.writes_an_hour.map_or_else(String::new, format_count);
        let name = match view {
            View::Tree => row.key.clone(),
            _ => key_name(&row.key, row.named.as_ref()),
        };
        let figures = [row.bytes, row.revisions, row.keys].map(format_count);
        let writes = [format_total_writes(row, Speech::ENGLISH), hourly_rate];
        [name].into_iter().chain(figures).chain(writes).collect()
    };
    let headings = [
        "NAME",
        "BYTES",
        "REVISIONS KEPT",
        "KEYS",
        "TOTAL WRITES",
        "WRITES PER HOUR",
    ];
    format_table(&headings, rows.iter().map(row))
}

fn format_timestamp(at: Option<u64>) -> String {
    at.map_or_else(String::new, moment)
}

fn format_writes_table(rows: &[Write]) -> String {
    let row = |row: &Write| {
        let deletion_marker = if row.is_deletion { "deleted" } else { "" };
        let (revision, bytes) = (row.revision.to_string(), format_count(row.bytes));
        vec![
            row.key.clone(),
            revision,
            format_timestamp(row.at),
            bytes,
            deletion_marker.to_owned(),
        ]
    };
    format_table(
        &["KEY", "REVISION", "TIME (UTC)", "BYTES", ""],
        rows.iter().map(row),
    )
}

fn format_leases_table(rows: &[LeaseRow]) -> String {
    let row = |row: &LeaseRow| {
        let ttl = row.ttl_seconds.to_string();
        vec![
            row.id.clone(),
            ttl,
            format_count(row.keys),
            format_timestamp(row.ends_at),
        ]
    };
    format_table(
        &["LEASE", "TTL", "KEYS", "EXPIRES (UTC)"],
        rows.iter().map(row),
    )
}

fn format_deleted_keys_table(rows: &[DeletedRow]) -> String {
    let row = |row: &DeletedRow| {
        let bytes = row.last_revision.map(|_| format_count(row.bytes));
        vec![
            key_name(&row.key, row.named.as_ref()),
            row.revision.to_string(),
            format_timestamp(row.at),
            bytes.unwrap_or_else(|| "compacted".to_owned()),
        ]
    };
    let headings = [
        "NAME",
        "DELETED AT REVISION",
        "TIME (UTC)",
        "LAST SIZE (BYTES)",
    ];
    format_table(&headings, rows.iter().map(row))
}

fn format_writers_table(rows: &[WriterRow]) -> String {
    let row = |row: &WriterRow| {
        vec![
            row.manager.clone(),
            format_count(row.writes),
            format_count(row.bytes),
            format_count(row.objects),
            key_name(&row.top_key, row.named.as_ref()),
        ]
    };
    let headings = ["MANAGER", "WRITES KEPT", "BYTES", "OBJECTS", "MOST WRITTEN"];
    format_table(&headings, rows.iter().map(row))
}
