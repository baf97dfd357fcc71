//! Prints one key's value at a revision, or its changes.

use anyhow::{Result, bail};
use serde_json::json;

use super::{
    Told,
    args::{Args, View},
    as_json,
    lists::{self, DEFAULT_ROW_LIMIT},
    open::Database,
};
use database::{
    DecodedValue, Note, Query, QueryResult, Sort, Version,
    figures::{format_count, moment},
    yaml_comment,
};
use kubernetes::{Change, Filter};

/// The maximum number of names that are listed when several match.
const MAX_LISTED_NAMES: usize = 10;

/// The maximum number of earlier revisions listed in the header above a value.
const MAX_LISTED_REVISIONS: usize = 10;

pub(super) fn render(database: &mut Database, args: &Args) -> Result<Told> {
    let name = args.filter();
    let key = match resolve_name(database, &name)? {
        NameMatch::Key(key) => key,
        NameMatch::Several => {
            if args.view() == View::Changes {
                bail!("{name} matches several keys, but `--diff` works on a single key");
            }
            args.check_flags(View::Keys)?;
            return Ok(Told::of(lists::render(database, args, View::Keys)?, true));
        }
    };
    let QueryResult::History { rows } = run_query(database, Query::History { key: key.clone() })?
    else {
        bail!("{name}: cannot read the key's history");
    };
    if args.view() == View::Changes {
        return render_diffs(database, &key, &rows, args);
    }
    args.check_flags(View::Object)?;
    render_value(database, &key, &rows, args)
}

fn run_query(database: &mut Database, query: Query) -> Result<QueryResult> {
    database.query(|reading, file| reading.run_query(file, &query))
}

/// The result of resolving the NAME argument to keys.
enum NameMatch {
    Key(String),
    /// NAME is a resource kind, a prefix, or a substring of several keys.
    Several,
}

fn resolve_name(database: &mut Database, name: &str) -> Result<NameMatch> {
    let query = Query::Keys {
        filter: name.to_owned(),
        sort: Sort::Name,
        skip: 0,
        most: u64::MAX,
    };
    let QueryResult::Keys { rows, .. } = run_query(database, query)? else {
        bail!("{name}: no keys match");
    };
    let filter = Filter::parse(name);
    let matching = rows.iter().map(|row| row.key.as_str());
    let exact_matches: Vec<&str> = matching
        .clone()
        .filter(|key| filter.matches_exactly(key))
        .collect();
    let matching: Vec<&str> = matching.collect();
    let format_list = |keys: &[&str]| {
        let keys = keys
            .iter()
            .take(MAX_LISTED_NAMES)
            .map(|key| format!("\n  {key}"));
        keys.collect::<String>()
    };
    match (&exact_matches[..], &matching[..]) {
        ([], [_, ..]) if filter.selects_whole_group() => Ok(NameMatch::Several),
        ([key], _) | ([], [key]) => Ok(NameMatch::Key((*key).to_owned())),
        ([], [_, ..]) if matches!(filter, Filter::Part(_)) => Ok(NameMatch::Several),
        ([], []) => {
            let suggestions = database.reading.suggest_names(name, MAX_LISTED_NAMES);
            let suggestions: Vec<&str> = suggestions.iter().map(String::as_str).collect();
            if suggestions.is_empty() {
                bail!("{name}: no such key or object");
            }
            let names = format_list(&suggestions);
            bail!("{name}: no such key or object. Did you mean:{names}")
        }
        ([], several) => {
            let count = several.len();
            let names = format_list(several);
            bail!("{name}: {count} names have this prefix. Choose one:{names}")
        }
        (several, _) => {
            let count = several.len();
            let names = format_list(several);
            bail!("{name}: {count} keys match. Choose one:{names}")
        }
    }
}

/// Formats a revision's number and date, and either its size or the fact that it is a deletion.
fn format_revision_heading(version: &Version) -> String {
    let date = version
        .at
        .map_or_else(String::new, |at| format!(", {} UTC", moment(at)));
    match version.is_deletion {
        true => format!("deleted at revision {}{date}", version.revision),
        false => format!(
            "revision {}{date}, {} bytes",
            version.revision,
            format_count(version.bytes)
        ),
    }
}

/// Formats the header line that lists earlier revisions. Returns `None` if there are none.
fn format_earlier_revisions<'a>(rows: impl Iterator<Item = &'a Version>) -> Option<String> {
    let rows = rows
        .take(MAX_LISTED_REVISIONS)
        .map(|row| row.revision.to_string());
    let rows: Vec<String> = rows.collect();
    let line = format!(
        "earlier revisions: {} (see --revision N and --diff)",
        rows.join(", ")
    );
    (!rows.is_empty()).then_some(line)
}

fn fetch_decoded_values(
    database: &mut Database,
    key: &str,
    revision: u64,
) -> Result<Vec<DecodedValue>> {
    let key = key.to_owned();
    Ok(
        match run_query(database, Query::Decoded { key, revision })? {
            QueryResult::Decoded { rows } => rows,
            _ => Vec::new(),
        },
    )
}

/// Renders the key's value at the requested revision, or its last value if the key was deleted by
/// then.
fn render_value(database: &mut Database, key: &str, rows: &[Version], args: &Args) -> Result<Told> {
    let requested = args.revision.unwrap_or(u64::MAX);
    let mut versions = rows
        .iter()
        .skip_while(|row| row.revision > requested)
        .peekable();
    let deletion = versions.next_if(|row| row.is_deletion);
    let Some(version) = versions.next() else {
        let available: Vec<String> = rows.iter().map(|row| row.revision.to_string()).collect();
        bail!(
            "{key}: no value is stored at the requested revision. Available revisions: {}",
            available.join(", ")
        );
    };
    let (owned_key, revision, show_secrets) = (key.to_owned(), version.revision, args.show_secrets);
    let query = match args.apply {
        true => Query::Applicable {
            key: owned_key,
            revision,
            open: show_secrets,
        },
        false => Query::Value {
            key: owned_key,
            revision,
            open: show_secrets,
        },
    };
    let QueryResult::Value {
        text,
        is_object,
        covered: is_redacted,
        note,
    } = run_query(database, query)?
    else {
        bail!("{key}: cannot read the value");
    };
    let decoded = match show_secrets && !args.apply {
        true => fetch_decoded_values(database, key, revision)?,
        false => Vec::new(),
    };
    if args.json {
        let mut value = json!({
            "key": key, "revision": revision, "text": text, "isObject": is_object,
            "covered": is_redacted, "note": note, "history": rows,
        });
        if !decoded.is_empty() {
            value["decoded"] = json!(decoded);
        }
        return Ok(Told::of(as_json(&value)?, true));
    }
    let mut header = vec![key.to_owned()];
    header.extend(deletion.map(format_revision_heading));
    header.push(format_revision_heading(version));
    header.extend(format_earlier_revisions(versions));
    if is_redacted {
        header.push("credentials are redacted. Use --show-secrets to reveal them".to_owned());
    }
    // An object's text already contains its note.
    header.extend(note.iter().filter(|_| !is_object).map(Note::to_string));
    let mut header: String = header.iter().map(|line| yaml_comment(line)).collect();
    if is_object {
        header.extend(decoded.iter().map(DecodedValue::to_comment));
        // Repeat the warning on standard error, because nobody sees the YAML comment when the
        // output is piped into kubectl.
        let warning = note.filter(|note| args.apply && matches!(note, Note::UnknownFields(..)));
        return Ok(Told {
            error: warning.map_or_else(String::new, |note| format!("etcdscope: {note}\n")),
            ..Told::of(header + &text, true)
        });
    }
    // Comments would corrupt a value that is not YAML, so they go to standard error.
    Ok(Told {
        error: header,
        ..Told::of(text + "\n", true)
    })
}

/// Renders a diff for each revision of the key, newest first.
fn render_diffs(database: &mut Database, key: &str, rows: &[Version], args: &Args) -> Result<Told> {
    let mut revisions = Vec::new();
    let mut text = format!("# {key}\n");
    let is_selected = |row: &Version| {
        args.revision
            .is_none_or(|selected| selected == row.revision)
    };
    let selected = rows.iter().enumerate().filter(|(_, row)| is_selected(row));
    let limit = usize::try_from(args.limit.unwrap_or(DEFAULT_ROW_LIMIT)).unwrap_or(usize::MAX);
    for (index, row) in selected.take(limit) {
        let previous = rows[index + 1..]
            .first()
            .filter(|previous| !previous.is_deletion);
        let hunks = match previous.filter(|_| !row.is_deletion) {
            Some(previous) => {
                let query = Query::Changes {
                    key: key.to_owned(),
                    from: previous.revision,
                    to: row.revision,
                    open: args.show_secrets,
                };
                match run_query(database, query)? {
                    QueryResult::Changes { hunks } => hunks,
                    _ => Vec::new(),
                }
            }
            None => Vec::new(),
        };
        text += &format!("# {}\n", format_revision_heading(row));
        for hunk in &hunks {
            text += &format!("@@ -{} +{} @@\n", hunk.old_line, hunk.new_line);
            for line in &hunk.lines {
                text += &format!("{}{}\n", diff_prefix(line.change), line.text);
            }
        }
        revisions.push(json!({ "revision": row.revision, "at": row.at, "hunks": hunks }));
    }
    let text = if args.json {
        as_json(&revisions)?
    } else {
        text
    };
    Ok(Told::of(text, true))
}

const fn diff_prefix(change: Change) -> char {
    match change {
        Change::Stays => ' ',
        Change::Goes => '-',
        Change::Comes => '+',
    }
}
