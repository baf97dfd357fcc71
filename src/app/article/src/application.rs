//! Recognizes output that shows keys which the article's own application wrote.
//!
//! The application doesn't run here. Its keys explain additional output, but never missing output or a
//! wrong value that it has nothing to do with.

use crate::{Article, ArticleChecker, Block, BlockKind, Difference, PlannedCommand, Row};

const SOURCE_LANGUAGES: &str = "go golang java kotlin scala python py js javascript ts typescript \
    rust c cpp csharp cs php ruby lua";
const SOURCE_STARTS: [&str; 3] = ["package ", "import ", "public class "];
const LAUNCHERS: [&str; 9] = [
    "java -",
    "mvn ",
    "mvnw ",
    "gradle ",
    "gradlew ",
    "go run ",
    ".py",
    "npm ",
    "cargo run",
];

/// The words by which etcd's own log is recognized.
const SERVER_LOG_WORDS: [&str; 5] = ["etcdserver", "etcdmain", "etcdctl", "etcdutl", "raft"];

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|ch: char| ch.is_whitespace() || "\"'`=&?,;()".contains(ch))
        .filter(|word| !word.is_empty())
}

/// Whether a block has an application's source, its log, or the command that starts it.
pub(crate) fn shows_application(block: &Block) -> bool {
    let BlockKind::Code(language) = &block.kind else {
        return false;
    };
    let rows = || block.rows.iter().map(|(_, row)| row.as_str());
    let mentions = |texts: &[&str]| rows().any(|row| texts.iter().any(|text| row.contains(text)));
    // Some sites label every block with the blog's main language.
    let is_source = SOURCE_LANGUAGES
        .split_whitespace()
        .any(|name| name == language)
        && !mentions(&["etcdctl "]);
    is_source
        || rows().any(|row| SOURCE_STARTS.iter().any(|start| row.starts_with(start)))
        || mentions(&LAUNCHERS)
        || (rows().any(paste::is_log_line) && !mentions(&SERVER_LOG_WORDS))
}

/// Returns the number of keys or leases that output reports.
fn reported_count<'a>(
    mut rows: impl Iterator<Item = &'a String>,
    is_deletion: bool,
) -> Option<u64> {
    rows.find_map(|row| {
        let labels = ["\"count\":", "\"Count\" :", "found "];
        let labeled = labels
            .iter()
            .find_map(|label| Some(row.split_once(label)?.1));
        let rest = labeled.or(is_deletion.then_some(row.as_str()))?;
        rest.trim_start_matches([' ', '"'])
            .split([' ', '"', ',', '}'])
            .next()?
            .parse()
            .ok()
    })
}

impl Article {
    /// Whether a command that runs here and may write contains this key or value.
    pub(crate) fn writes(&self, text: &str) -> bool {
        let may_write = |step: &&PlannedCommand| {
            step.command.needs.is_none() && step.command.line.contains("put")
        };
        let mut writers = self.steps.iter().filter(may_write);
        writers.any(|step| words(&step.command.line).any(|word| word == text))
    }
}

impl ArticleChecker {
    /// Whether the writes of the article's application account for all of a command's differences.
    pub(super) fn differs_by_application(&self, index: usize, differences: &[Difference]) -> bool {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        // A watch also sees what happens after it has started.
        let end = if step.command.holds {
            usize::MAX
        } else {
            step.block + 1
        };
        let blocks = self.article.blocks.iter().take(end).map(|(block, _)| block);
        let application: Vec<&Block> = blocks.filter(|block| shows_application(block)).collect();
        let mut arguments = words(&step.command.line)
            .skip_while(|word| !["get", "watch", "del", "lease"].contains(word));
        let Some(verb) = arguments.next().filter(|_| !application.is_empty()) else {
            return false;
        };
        let operand = arguments.next().filter(|word| !word.starts_with('-'));
        let is_range = ["--prefix", "--from-key", "lease list"]
            .iter()
            .any(|text| step.command.line.contains(text));
        let shown_count = reported_count(step.printed.iter().map(|(_, row)| row), verb == "del");
        if shown_count > reported_count(run.output.iter(), verb == "del").or(Some(0)) {
            return is_range || operand.is_some_and(|key| !self.article.writes(key));
        }
        let prefix = operand.filter(|_| {
            step.command.line.contains("--prefix") && !step.command.line.contains("value-only")
        });
        let is_foreign_key =
            |key: &str| key.starts_with(prefix.unwrap_or_default()) && !self.article.writes(key);
        let is_foreign_value = |value: &str| {
            let rows = application.iter().flat_map(|block| &block.rows);
            let is_output = |row: &Row| {
                self.article
                    .steps
                    .iter()
                    .any(|step| step.printed.contains(row))
            };
            !self.article.writes(value)
                && rows
                    .filter(|(_, row)| words(row).any(|word| word == value))
                    .any(|row| !is_output(row))
        };
        // The row at which the lines of a foreign key would continue.
        let mut next_row = None;
        ["get", "watch"].contains(&verb)
            && differences.iter().all(|difference| match difference {
                Difference::Extra(row, text) => {
                    let is_foreign = next_row == Some(*row) || is_foreign_key(text.trim());
                    next_row = is_foreign.then_some(row + 1);
                    is_foreign || ["", "PUT", "DELETE"].contains(&text.trim())
                }
                Difference::Other(_, shown, _) => is_foreign_value(shown.trim()),
                Difference::Missing(..) => false,
            })
    }
}
