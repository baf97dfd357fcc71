//! One object, as it was at a revision, and what became of it.

use serde_json::json;

use super::{
    Told, as_json,
    flags::{Options, View},
    lists::{self, ROWS},
    open::Database,
};
use crate::{
    database::{
        Answer, Ask, DecodedValue, Note, Sort, Version,
        figures::{count, moment},
        yaml_comment,
    },
    kubernetes::{Change, Filter},
};

/// Names that are told where several fit.
const NAMES: usize = 10;

/// Earlier revisions that are listed above an object.
const EARLIER: usize = 10;

pub(super) fn told(database: &mut Database, options: &Options) -> Result<Told, String> {
    let words = options.words.join(" ");
    let key = match meant(database, &words)? {
        Meant::Key(key) => key,
        Meant::Several => {
            options.fit(View::Keys)?;
            let mut list = options.clone();
            list.view = View::Keys;
            return Ok(Told::of(lists::told(database, &list)?, true));
        }
    };
    let Answer::History { rows } = answer(database, Ask::History { key: key.clone() })? else {
        return Err(format!("{words}: no history"));
    };
    if options.view == View::Changes {
        return changes(database, &key, &rows, options);
    }
    options.fit(View::Object)?;
    value(database, &key, &rows, options)
}

fn answer(database: &mut Database, ask: Ask) -> Result<Answer, String> {
    database.ask(|reading, file| reading.answer(file, &ask))
}

/// What words mean.
enum Meant {
    Key(String),
    /// A kind, a folder, or a part of several names.
    Several,
}

fn meant(database: &mut Database, words: &str) -> Result<Meant, String> {
    let ask = Ask::Keys {
        filter: words.to_owned(),
        sort: Sort::Name,
        skip: 0,
        most: u64::MAX,
    };
    let Answer::Keys { rows, .. } = answer(database, ask)? else {
        return Err(format!("{words}: nothing fits"));
    };
    let filter = Filter::read(words);
    let fits = rows.iter().map(|row| row.key.as_str());
    let named: Vec<&str> = fits.clone().filter(|key| filter.names(key)).collect();
    let fits: Vec<&str> = fits.collect();
    let listed = |keys: &[&str]| {
        let keys = keys.iter().take(NAMES).map(|key| format!("\n  {key}"));
        keys.collect::<String>()
    };
    match (&named[..], &fits[..]) {
        ([], [_, ..]) if filter.is_general() => Ok(Meant::Several),
        ([key], _) | ([], [key]) => Ok(Meant::Key((*key).to_owned())),
        ([], [_, ..]) if matches!(filter, Filter::Part(_)) => Ok(Meant::Several),
        ([], []) => {
            let near = database.reading.near(words, NAMES);
            let near: Vec<&str> = near.iter().map(String::as_str).collect();
            Err(match near[..] {
                [] => format!("{words}: no such key or object"),
                _ => format!(
                    "{words}: no such key or object; did you mean{}",
                    listed(&near)
                ),
            })
        }
        ([], several) => {
            let count = several.len();
            let names = listed(several);
            Err(format!("{words}: {count} names begin so; name one:{names}"))
        }
        (several, _) => {
            let count = several.len();
            let names = listed(several);
            Err(format!("{words}: {count} keys fit; name one:{names}"))
        }
    }
}

/// A revision with its date and size.
fn titled(version: &Version) -> String {
    let date = version
        .at
        .map_or_else(String::new, |at| format!(", {} UTC", moment(at)));
    match version.is_deletion {
        true => format!("deleted at revision {}{date}", version.revision),
        false => format!(
            "revision {}{date}, {} bytes",
            version.revision,
            count(version.bytes)
        ),
    }
}

/// The revisions before the one that shows.
fn earlier<'a>(rows: impl Iterator<Item = &'a Version>) -> Option<String> {
    let rows = rows.take(EARLIER).map(|row| row.revision.to_string());
    let rows: Vec<String> = rows.collect();
    let told = format!("earlier: {} (--revision N, --diff)", rows.join(", "));
    Some(told).filter(|_| !rows.is_empty())
}

fn decoded(database: &mut Database, key: &str, revision: u64) -> Result<Vec<DecodedValue>, String> {
    let key = key.to_owned();
    Ok(match answer(database, Ask::Decoded { key, revision })? {
        Answer::Decoded { rows } => rows,
        _ => Vec::new(),
    })
}

/// The object at the wanted revision, or its last value if it was deleted there.
fn value(
    database: &mut Database,
    key: &str,
    rows: &[Version],
    options: &Options,
) -> Result<Told, String> {
    let wanted = options.revision.unwrap_or(u64::MAX);
    let mut then = rows
        .iter()
        .skip_while(|row| row.revision > wanted)
        .peekable();
    let deletion = then.next_if(|row| row.is_deletion);
    let Some(version) = then.next() else {
        let kept: Vec<String> = rows.iter().map(|row| row.revision.to_string()).collect();
        return Err(format!(
            "{key}: nothing is kept of it there; revisions: {}",
            kept.join(", ")
        ));
    };
    let (of, revision, open) = (key.to_owned(), version.revision, options.show_secrets);
    let ask = match options.apply {
        true => Ask::Applicable {
            key: of,
            revision,
            open,
        },
        false => Ask::Value {
            key: of,
            revision,
            open,
        },
    };
    let Answer::Value {
        text,
        is_object,
        covered,
        note,
    } = answer(database, ask)?
    else {
        return Err(format!("{key}: no value"));
    };
    let decoded = match open && !options.apply {
        true => decoded(database, key, revision)?,
        false => Vec::new(),
    };
    if options.json {
        let mut value = json!({
            "key": key, "revision": revision, "text": text, "isObject": is_object,
            "covered": covered, "note": note, "history": rows,
        });
        if !decoded.is_empty() {
            value["decoded"] = json!(decoded);
        }
        return Ok(Told::of(as_json(&value)?, true));
    }
    let mut head = vec![key.to_owned()];
    head.extend(deletion.map(titled));
    head.push(titled(version));
    head.extend(earlier(then));
    if covered {
        head.push("secrets are covered: --show-secrets".to_owned());
    }
    // An object's text already contains its note.
    head.extend(note.iter().filter(|_| !is_object).map(Note::to_string));
    let mut head: String = head.iter().map(|line| yaml_comment(line)).collect();
    if is_object {
        head.extend(decoded.iter().map(DecodedValue::to_comment));
        // Nobody sees the comment when the output is piped into kubectl.
        let warning = note.filter(|note| options.apply && matches!(note, Note::UnknownFields(..)));
        return Ok(Told {
            error: warning.map_or_else(String::new, |note| format!("etcdscope: {note}\n")),
            ..Told::of(head + &text, true)
        });
    }
    // In a value that is no YAML such lines would be part of it.
    Ok(Told {
        error: head,
        ..Told::of(text + "\n", true)
    })
}

/// What each revision changed, the newest first.
fn changes(
    database: &mut Database,
    key: &str,
    rows: &[Version],
    options: &Options,
) -> Result<Told, String> {
    let mut told = Vec::new();
    let mut text = format!("# {key}\n");
    let is_wanted = |row: &Version| options.revision.is_none_or(|wanted| wanted == row.revision);
    let wanted = rows.iter().enumerate().filter(|(_, row)| is_wanted(row));
    let most = usize::try_from(options.most.unwrap_or(ROWS)).unwrap_or(usize::MAX);
    for (place, row) in wanted.take(most) {
        let before = rows[place + 1..]
            .first()
            .filter(|before| !before.is_deletion);
        let hunks = match before.filter(|_| !row.is_deletion) {
            Some(before) => {
                let ask = Ask::Changes {
                    key: key.to_owned(),
                    from: before.revision,
                    to: row.revision,
                    open: options.show_secrets,
                };
                match answer(database, ask)? {
                    Answer::Changes { hunks } => hunks,
                    _ => Vec::new(),
                }
            }
            None => Vec::new(),
        };
        text += &format!("# {}\n", titled(row));
        for hunk in &hunks {
            text += &format!("@@ -{} +{} @@\n", hunk.old_line, hunk.new_line);
            for line in &hunk.lines {
                text += &format!("{}{}\n", sign(line.change), line.text);
            }
        }
        told.push(json!({ "revision": row.revision, "at": row.at, "hunks": hunks }));
    }
    let text = if options.json { as_json(&told)? } else { text };
    Ok(Told::of(text, true))
}

const fn sign(change: Change) -> char {
    match change {
        Change::Stays => ' ',
        Change::Goes => '-',
        Change::Comes => '+',
    }
}
