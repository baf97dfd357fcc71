//! Exports the last values of deleted objects as one YAML stream for `kubectl apply`.

use bytes::Bytes;

use crate::{
    Answer, DeletedRow, Note,
    object::{Manifest, manifest},
    yaml_comment,
};

/// Joins the manifests of deleted objects, each given with its last value. What can't be applied is
/// left out, with a comment in the text and a warning in the answer.
pub(crate) fn manifests<'a>(
    values: impl Iterator<Item = (&'a DeletedRow, Option<Bytes>)>,
    open: bool,
) -> Answer {
    let (mut text, mut objects, mut warnings) = (String::new(), 0, Vec::new());
    for (row, value) in values {
        let manifest = match row.last_revision.zip(value) {
            Some((revision, value)) => manifest(&row.key, revision, &value, open),
            None => Err(Note::Compacted),
        };
        let warning = match manifest {
            Ok(Manifest { yaml, warning }) => {
                let title = format!("{}, deleted at revision {}", row.key, row.revision);
                text += &format!("---\n{}{yaml}", yaml_comment(&title));
                objects += 1;
                warning
            }
            Err(reason) => {
                text += &yaml_comment(&format!("Skipped {}: {reason}", row.key));
                Some(reason)
            }
        };
        warnings.extend(warning.map(|warning| (row.key.clone(), warning)));
    }
    Answer::Manifests {
        text,
        objects,
        warnings,
    }
}
