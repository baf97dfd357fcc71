//! `etcdscope db FILE --deleted --apply`: prints deleted objects as one YAML stream.

use anyhow::{Result, bail};

use super::{Told, args::Args, as_json, open::Database};
use database::{Note, Query, QueryResult};

/// The number of objects read per query. It limits how much of the file is held in memory.
const OBJECTS_PER_BATCH: usize = 64;

pub(super) fn export_deleted_objects(database: &mut Database, args: &Args) -> Result<Told> {
    let mut run_query =
        |query: Query| database.query(|reading, file| reading.run_query(file, &query));
    let deleted = run_query(Query::Deleted {
        filter: args.filter(),
        most: args.limit.unwrap_or(u64::MAX),
    })?;
    let QueryResult::Deleted { rows, .. } = deleted else {
        bail!("cannot list the deleted keys");
    };
    let (mut yaml, mut count, mut problems) = (String::new(), 0, Vec::new());
    for batch in rows.chunks(OBJECTS_PER_BATCH) {
        let manifests = run_query(Query::Manifests {
            rows: batch.to_vec(),
            open: args.show_secrets,
        })?;
        if let QueryResult::Manifests {
            text,
            objects,
            warnings,
        } = manifests
        {
            yaml += &text;
            count += objects;
            problems.extend(warnings);
        }
    }
    if args.json {
        let all = QueryResult::Manifests {
            text: yaml,
            objects: count,
            warnings: problems,
        };
        return Ok(Told::of(as_json(&all)?, true));
    }
    let warning = |(key, note): &(String, Note)| match note {
        Note::UnknownFields(..) => format!("etcdscope: {key}: {note}\n"),
        Note::Covered => format!("etcdscope: skipped {key}: use --show-secrets to include it\n"),
        _ => format!("etcdscope: skipped {key}: {note}\n"),
    };
    let mut error: String = problems.iter().map(warning).collect();
    if rows.is_empty() {
        error += "etcdscope: no deleted keys match\n";
    }
    Ok(Told {
        error,
        ..Told::of(yaml, true)
    })
}
