//! The versions of a lecture's text. `src/app/session/README.md` lists them.

use super::{current_name, current_step};
use crate::lecture::{LectureError, NOTES_SEPARATOR};

pub(crate) const LECTURE_VERSION: &str = "5";

/// A lecture with one empty slide.
pub const EMPTY_LECTURE: &str = "5_text.2._end";

/// Version 3 has no parts, but the name of a saved lecture.
const REFERENCE_PREFIX: &str = "3_";

/// Returns the text that stands for the saved lecture with this name.
pub fn lecture_reference(name: &str) -> String {
    format!("{REFERENCE_PREFIX}{name}_end")
}

/// Whether the text starts like a [`lecture_reference`].
pub fn is_lecture_reference(text: &str) -> bool {
    text.starts_with(REFERENCE_PREFIX)
}

/// Returns the name in a complete [`lecture_reference`].
pub fn referenced_lecture(text: &str) -> Option<&str> {
    text.strip_prefix(REFERENCE_PREFIX)?.strip_suffix("_end")
}

/// Returns the parts of a lecture's text, in today's form.
pub(crate) fn upgrade_lecture(text: &str) -> Result<String, LectureError> {
    let (version, rest) = text.split_once('_').ok_or(LectureError::Unknown)?;
    let rest = match version {
        // These have no notes, so the separator is ordinary text.
        "1" | "2" => rest.replace(NOTES_SEPARATOR, "~tn"),
        "4" | LECTURE_VERSION => rest.to_owned(),
        _ => return Err(LectureError::Unknown),
    };
    let parts = rest.strip_suffix("_end").ok_or(LectureError::Incomplete)?;
    let parts = parts.split('_').map(|text| {
        let (part, notes) = text.split_at(text.find(NOTES_SEPARATOR).unwrap_or(text.len()));
        upgrade_part(part).map_or_else(|| text.to_owned(), |part| part + notes)
    });
    Ok(Vec::from_iter(parts).join("_"))
}

/// Returns `None` if the part needs no upgrade, or is not valid.
fn upgrade_part(part: &str) -> Option<String> {
    match part.split('.').collect::<Vec<_>>()[..] {
        // The steps of a retired lesson have no counterpart, so the part shows all of its successor.
        [kind @ ("lesson" | "homework"), minutes, name, ..] if current_name(name) != name => {
            Some(format!("{kind}.{minutes}.{}", current_name(name)))
        }
        ["lesson", minutes, name, first, last, edition] => {
            let edition = edition.parse().ok()?;
            let renumber = |number: &str| {
                let index = number.parse::<usize>().ok()?.checked_sub(1)?;
                Some(current_step(name, edition, index) + 1)
            };
            Some(format!(
                "lesson.{minutes}.{name}.{}.{}",
                renumber(first)?,
                renumber(last)?
            ))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::lecture::Lecture;

    #[test]
    fn earlier_lectures_keep_their_parts_and_notes() {
        for (old, new) in [
            ("1_text.2.a~nb_end", "5_text.2.a~tnb_end"),
            ("1_lesson.5.queue.2.3.1_end", "5_lesson.5.queue.2.3_end"),
            (
                "4_lesson.5.core-watches.2.4.2~nask.1_end",
                "5_lesson.5.core-watches.2.5~nask.1_end",
            ),
            (
                "4_lesson.5.quorum.2.3.1~nslowly_homework.2.txn_end",
                "5_lesson.5.core-elections.1.4~nslowly_homework.2.core-transactions_end",
            ),
        ] {
            let upgraded = [old, new].map(|text| Lecture::parse(text).expect(text).to_string());
            assert_eq!(upgraded, [new, new]);
        }
    }
}
