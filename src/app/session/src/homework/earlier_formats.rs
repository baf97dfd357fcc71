//! Upgrades homework of formats 1 to 3. It has one session and no result, and comments at the end of its
//! script hold the facts about the attempt.

use super::{Homework, HomeworkError, format::CUSTOM_LESSON};
use crate::{provenance::checksum_of, script::Script};
use lesson::{FIRST_EDITION, current_edition};

/// Completes homework whose lines have been read. `edition` is `None` in format 1.
pub(super) fn upgrade(
    mut homework: Homework,
    edition: Option<u32>,
    checksum: &str,
) -> Result<Homework, HomeworkError> {
    let script = homework.scripts.concat();
    let comment = |prefix: &str| {
        let mut comments = script
            .lines()
            .rev()
            .take_while(|line| line.starts_with('#'));
        comments.find_map(|line| line.strip_prefix(prefix))
    };
    homework.student_id = comment("# student-id ").unwrap_or_default().to_owned();
    homework.hints = comment("# hints ").and_then(|count| count.parse().ok());
    homework.handed_in = comment("# handed-in ").and_then(|time| time.parse().ok());
    homework.attempt_id = comment("# attempt ").and_then(|id| u64::from_str_radix(id, 16).ok());
    homework.is_edited = checksum != checksum_of(&body(&homework, edition, &script));
    homework.edition =
        Script::parse(&script).map_or(FIRST_EDITION, |script| script.lesson_edition());

    let (named, lesson) = (
        edition.unwrap_or(FIRST_EDITION),
        homework.lesson.as_deref().unwrap_or(CUSTOM_LESSON),
    );
    if !homework.is_edited && named > current_edition(lesson) {
        return Err(HomeworkError::UnsupportedVersion);
    }
    homework.is_edited |= named != homework.edition;
    // The same work is a copy, even if it was handed in again later.
    let lines = script.split_inclusive('\n');
    homework.scripts = vec![String::from_iter(
        lines.filter(|line| !line.starts_with("# handed-in ")),
    )];
    Ok(homework)
}

/// Returns the text that the checksum covers.
fn body(homework: &Homework, edition: Option<u32>, script: &str) -> String {
    let version = match edition {
        None => 1,
        Some(_) if homework.student_id.is_empty() => 2,
        Some(_) => 3,
    };
    let mut text = format!(
        "etcdscope homework {version}\nname {}\nlesson {}\n",
        homework.student,
        homework.lesson.as_deref().unwrap_or(CUSTOM_LESSON)
    );
    text.extend(edition.map(|edition| format!("edition {edition}\n")));
    for (step, choice) in &homework.answers {
        text += &format!("answer {} {}\n", step + 1, choice + 1);
    }
    for line in script.lines() {
        text.extend([format!("| {line}").trim_end(), "\n"]);
    }
    text
}
