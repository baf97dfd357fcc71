//! Creates the keys that an article lists as existing before a command.

use super::{checker::ArticleChecker, text::Block};
use session::Status;

/// A key that the article assumes to exist, with the revision that wrote it if the article states
/// one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreexistingKey {
    pub key: String,
    pub value: String,
    pub revision: Option<i64>,
}

/// The maximum number of times to poll a setup command before moving on.
const MAX_SETUP_POLLS: u32 = 2_000;

/// Parses a block of `key = value` lines. Returns `None` if any nonblank line has another form.
pub(super) fn parse_key_listing(block: &Block) -> Option<Vec<PreexistingKey>> {
    let rows = block.rows.iter().map(|row| row.1.trim());
    let rows = rows.filter(|row| !row.is_empty());
    rows.map(|row| {
        let (key, rest) = row.split_once(" = ")?;
        let (value, comment) = rest.split_once(" #").unwrap_or((rest, ""));
        let is_plain_word =
            |word: &str| !word.is_empty() && !word.contains([' ', '"', '\'', '$', '[', '{']);
        let (key, value) = (key.to_owned(), value.trim().to_owned());
        let revision = parse_revision_comment(comment);
        (is_plain_word(&key) && is_plain_word(&value)).then_some(PreexistingKey {
            key,
            value,
            revision,
        })
    })
    .collect()
}

/// Parses the revision number in a comment such as `revision = 2`.
fn parse_revision_comment(comment: &str) -> Option<i64> {
    let (_, number) = comment.split_once("revision")?;
    number
        .trim_start_matches([' ', '=', ':', '#'])
        .trim()
        .parse()
        .ok()
}

impl ArticleChecker {
    /// Replaces all keys with those that the article lists before a command, or deletes them all if
    /// the article restarts at revision 2.
    pub(super) fn set_up_keys(&mut self, index: usize) {
        let step = self.article.steps[index].clone();
        let comment = step
            .command
            .line
            .rsplit_once(" #")
            .map_or("", |(_, comment)| comment);
        let stated_revision =
            parse_revision_comment(comment).filter(|_| step.command.line.contains("put "));
        let next_revision = |checker: &Self| checker.session().cluster().revision.cast_signed() + 1;
        // A `put` that creates revision 2 implies an empty store.
        let restarts = stated_revision == Some(2)
            && next_revision(self) + self.adapter.author.revision_offset() != 2;
        if step.given.is_empty() && !restarts {
            return;
        }
        self.run_setup_command("etcdctl del '' --prefix");
        if restarts {
            self.adapter
                .author
                .restart_revision_numbering(2 - next_revision(self));
        }
        for (index, given) in step.given.iter().enumerate() {
            if let Some(revision) = given.revision.filter(|_| index == 0) {
                self.adapter
                    .author
                    .restart_revision_numbering(revision - next_revision(self));
            }
            self.run_setup_command(&format!("etcdctl put {} {}", given.key, given.value));
        }
    }

    /// Runs a command that is not one of the article's steps in the foreground shell, and waits for
    /// it to finish.
    fn run_setup_command(&mut self, line: &str) {
        let shell = self.runner.shell().to_owned();
        let Ok(ticket) = self.session.exec(&shell, line, None) else {
            return;
        };
        for _ in 0..MAX_SETUP_POLLS {
            if self.session.exec_poll(&ticket).status == Status::Done {
                return;
            }
            self.advance_to_next_event();
        }
    }
}
