//! Splits a `txn` command with a here-document into its if, then and else sections, and joins them again.

use session::model::ParsedCommand;

/// A transaction without lines, split at its first section.
pub const EMPTY: (&str, &str) = ("etcdctl txn <<'EOF'\n", "\n\n\nEOF");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// The command's first line.
    pub head: String,
    /// The comparisons, the success requests and the failure requests, one per line.
    pub sections: [String; 3],
    delimiter: String,
}

/// Returns a section as etcdctl needs it. A blank line would end it.
pub fn clean_section(text: &str) -> String {
    let lines = text.split('\n').map(|line| {
        // The user may still be typing the line, so a space at its end stays.
        let parsed = ParsedCommand::new(line);
        let name = parsed.leading_etcdctl().and_then(|each| each.name.clone());
        name.and_then(|name| line[name.end..].strip_prefix(' '))
            .unwrap_or(line)
    });
    Vec::from_iter(lines.filter(|line| !line.trim().is_empty())).join("\n")
}

impl Transaction {
    /// Returns `None` unless the text is exactly one transaction with its three sections.
    pub fn parse(text: &str) -> Option<Self> {
        let (head, rest) = text.split_once('\n')?;
        let (command, delimiter) = head.split_once("<<")?;
        ParsedCommand::new(command)
            .runs_etcdctl("txn")
            .then_some(())?;
        let (delimiter, mut lines) = (
            delimiter.trim_matches([' ', '\'', '"']).to_owned(),
            rest.split('\n'),
        );
        let sections = [(); 3].map(|()| {
            clean_section(
                &Vec::from_iter(
                    lines
                        .by_ref()
                        .take_while(|line| !line.is_empty() && *line != delimiter),
                )
                .join("\n"),
            )
        });
        let transaction = Self {
            head: head.to_owned(),
            sections,
            delimiter,
        };
        (transaction.text() == text).then_some(transaction)
    }

    pub fn text(&self) -> String {
        format!("{}{}", self.text_before(3), self.delimiter)
    }

    /// Returns the command up to the start of a section.
    pub fn text_before(&self, section: usize) -> String {
        let mut text = format!("{}\n", self.head);
        for lines in &self.sections[..section] {
            text.extend([lines.as_str(), if lines.is_empty() { "\n" } else { "\n\n" }]);
        }
        text
    }

    /// Converts a byte offset in the command to a section and an offset in it. The last line counts
    /// as the end of the then section.
    pub fn locate(&self, offset: usize) -> (usize, usize) {
        let section = (0..3)
            .find(|section| offset < self.text_before(section + 1).len())
            .unwrap_or(1);
        (
            section,
            offset
                .saturating_sub(self.text_before(section).len())
                .min(self.sections[section].len()),
        )
    }

    /// Abbreviates the transaction for a list.
    pub fn on_one_line(&self) -> String {
        let sections = ["if", "then", "else"]
            .into_iter()
            .zip(&self.sections)
            .filter(|(_, lines)| !lines.is_empty());
        sections.fold("txn".to_owned(), |text, (keyword, lines)| {
            format!("{text} {keyword} {}", lines.replace('\n', ", "))
        })
    }
}
