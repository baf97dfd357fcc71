//! Parses the error catalog. One invalid line makes the whole catalog invalid.

use super::{CatalogParseError, KnownError, Mend, Source};
use crate::Text;

/// Parses the error catalog and returns its entries in order.
///
/// # Errors
/// Reports the first invalid line, or the last line of an entry that lacks a required field.
pub fn read(catalog: &str) -> Result<Vec<KnownError>, CatalogParseError> {
    let mut errors = Vec::new();
    let mut builder = EntryBuilder::default();
    let mut last_line = 0;
    let error_at = |line: usize, message: &'static str| CatalogParseError {
        line,
        what: message,
    };
    for (number, line) in (1..).zip(catalog.lines()) {
        let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
        if keyword.is_empty() || keyword == "#" {
            continue;
        }
        if keyword == "error" && last_line > 0 {
            let entry = std::mem::take(&mut builder).build();
            errors.push(entry.map_err(|message| error_at(last_line, message))?);
        }
        builder
            .add_line(keyword, rest.trim())
            .map_err(|message| error_at(number, message))?;
        last_line = number;
    }
    errors.push(
        builder
            .build()
            .map_err(|message| error_at(last_line, message))?,
    );
    Ok(errors)
}

fn expand_procedure(reference: &str) -> Result<impl Iterator<Item = String>, &'static str> {
    let commands =
        runbook::expand_procedure_reference(reference).ok_or("no such procedure or placeholder")?;
    Ok(commands.into_iter())
}

/// The fields parsed so far for one catalog entry.
#[derive(Default)]
struct EntryBuilder {
    name: String,
    texts: Vec<String>,
    why: Text,
    lines: Vec<Mend>,
    lesson: String,
    source: Option<Source>,
}

fn push_paragraph(text: &mut String, paragraph: &str) {
    if !text.is_empty() {
        text.push('\n');
    }
    text.push_str(paragraph);
}

impl EntryBuilder {
    fn add_line(&mut self, keyword: &str, rest: &str) -> Result<(), &'static str> {
        if rest.is_empty() {
            return Err("missing value after the keyword");
        }
        let text = rest.to_owned();
        match keyword {
            "error" => self.name = text,
            "text" => self.texts.push(text),
            "why" => match rest.split_once(' ') {
                Some(("en", text)) => push_paragraph(&mut self.why.en, text),
                Some(("zh", text)) => push_paragraph(&mut self.why.zh, text),
                _ => return Err("missing language: use \"why en\" or \"why zh\""),
            },
            "$" => self.lines.push(Mend::Here(text)),
            "there" => match rest.strip_prefix("procedure ") {
                Some(reference) => self
                    .lines
                    .extend(expand_procedure(reference)?.map(Mend::There)),
                None => self.lines.push(Mend::There(text)),
            },
            "procedure" => self.lines.extend(expand_procedure(rest)?.map(Mend::Here)),
            "lesson" => self.lesson = text,
            "recorded" => self.source = Some(Source::Recorded(text)),
            "source" => {
                let mut words = rest.splitn(3, ' ').map(str::to_owned);
                let (Some(project), Some(release), Some(file)) =
                    (words.next(), words.next(), words.next())
                else {
                    return Err("expected \"source PROJECT RELEASE FILE\"");
                };
                self.source = Some(Source::File {
                    project,
                    release,
                    file,
                });
            }
            _ => return Err("unknown keyword: see the list at the top of the file"),
        }
        Ok(())
    }

    /// Returns the finished entry, or a message that names the first missing field.
    fn build(self) -> Result<KnownError, &'static str> {
        let missing = [
            (
                self.name.is_empty(),
                "the first entry has no \"error\" line",
            ),
            (self.texts.is_empty(), "this entry has no \"text\" line"),
            (self.why.en.is_empty(), "this entry has no \"why en\" line"),
            (self.why.zh.is_empty(), "this entry has no \"why zh\" line"),
            (
                self.lines.is_empty(),
                "this entry has no command to diagnose or fix the error",
            ),
            (self.lesson.is_empty(), "this entry has no \"lesson\" line"),
        ];
        if let Some((_, message)) = missing.into_iter().find(|(missing, _)| *missing) {
            return Err(message);
        }
        Ok(KnownError {
            name: self.name,
            texts: self.texts,
            why: self.why,
            lines: self.lines,
            lesson: self.lesson,
            source: self
                .source
                .ok_or("this entry has no \"source\" or \"recorded\" line")?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_why_lines_are_paragraphs() {
        let entry = "error a\ntext b\nwhy en c\nwhy en d\nwhy zh e\n$ f\nlesson g\nrecorded h\n";
        let errors = read(entry).expect("the entry is valid");
        assert_eq!(errors[0].why.en, "c\nd");
    }

    #[test]
    fn invalid_entry_is_rejected_with_its_line_number() {
        let whole = "error a\ntext b\nwhy en c\nwhy zh d\n$ e\nlesson f\nrecorded g\n";
        assert_eq!(read(whole).map(|errors| errors.len()), Ok(1));
        for (line, line_number) in [
            ("why zh d", 6),
            ("$ e", 6),
            ("recorded g", 6),
            ("text b", 6),
        ] {
            let table = whole.replace(&format!("{line}\n"), "");
            let found = read(&table).expect_err(line);
            assert_eq!(found.line, line_number, "{line}: {found}");
        }
        let error = read(&format!("{whole}mend x\n")).expect_err("the keyword is unknown");
        assert_eq!(error.line, 8);
    }
}
