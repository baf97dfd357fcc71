//! Reads the table of errors; what can't be read is refused whole.

use super::{KnownError, Mend, Mistake, Source};
use crate::lesson::Text;

/// The errors of a table in its order.
///
/// # Errors
/// The first line that is wrong, or the end of an error that lacks something.
pub fn read(table: &str) -> Result<Vec<KnownError>, Mistake> {
    let mut errors = Vec::new();
    let mut draft = Draft::default();
    let mut last = 0;
    let mistake = |line: usize, what: &'static str| Mistake { line, what };
    for (number, line) in (1..).zip(table.lines()) {
        let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
        if keyword.is_empty() || keyword == "#" {
            continue;
        }
        if keyword == "error" && last > 0 {
            let whole = std::mem::take(&mut draft).whole();
            errors.push(whole.map_err(|what| mistake(last, what))?);
        }
        draft
            .take(keyword, rest.trim())
            .map_err(|what| mistake(number, what))?;
        last = number;
    }
    errors.push(draft.whole().map_err(|what| mistake(last, what))?);
    Ok(errors)
}

fn procedure(reference: &str) -> Result<impl Iterator<Item = String>, &'static str> {
    let commands = runbook::expand(reference).ok_or("no such procedure or placeholder")?;
    Ok(commands.into_iter())
}

/// What is known of an error so far.
#[derive(Default)]
struct Draft {
    name: String,
    texts: Vec<String>,
    why: Text,
    lines: Vec<Mend>,
    lesson: String,
    source: Option<Source>,
}

impl Draft {
    fn take(&mut self, keyword: &str, rest: &str) -> Result<(), &'static str> {
        if rest.is_empty() {
            return Err("there is nothing behind the keyword");
        }
        let text = rest.to_owned();
        match keyword {
            "error" => self.name = text,
            "text" => self.texts.push(text),
            "why" => match rest.split_once(' ') {
                Some(("en", text)) => text.clone_into(&mut self.why.en),
                Some(("zh", text)) => text.clone_into(&mut self.why.zh),
                _ => return Err("the language is missing: write why en …"),
            },
            "$" => self.lines.push(Mend::Here(text)),
            "there" => match rest.strip_prefix("procedure ") {
                Some(reference) => self.lines.extend(procedure(reference)?.map(Mend::There)),
                None => self.lines.push(Mend::There(text)),
            },
            "procedure" => self.lines.extend(procedure(rest)?.map(Mend::Here)),
            "lesson" => self.lesson = text,
            "recorded" => self.source = Some(Source::Recorded(text)),
            "source" => {
                let mut words = rest.splitn(3, ' ').map(str::to_owned);
                let (Some(project), Some(release), Some(file)) =
                    (words.next(), words.next(), words.next())
                else {
                    return Err("a source has a project, a release and a file");
                };
                self.source = Some(Source::File {
                    project,
                    release,
                    file,
                });
            }
            _ => return Err("no keyword of this table: its head names them"),
        }
        Ok(())
    }

    /// The error, if nothing is missing.
    fn whole(self) -> Result<KnownError, &'static str> {
        let lacks = [
            (self.name.is_empty(), "the first error has no name"),
            (self.texts.is_empty(), "the error above has no text"),
            (self.why.en.is_empty(), "the error above has no why en"),
            (self.why.zh.is_empty(), "the error above has no why zh"),
            (
                self.lines.is_empty(),
                "nothing helps against the error above",
            ),
            (self.lesson.is_empty(), "the error above has no lesson"),
        ];
        if let Some((_, what)) = lacks.into_iter().find(|(lacks, _)| *lacks) {
            return Err(what);
        }
        Ok(KnownError {
            name: self.name,
            texts: self.texts,
            why: self.why,
            lines: self.lines,
            lesson: self.lesson,
            source: self.source.ok_or("the error above has no source")?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_lacks_something_is_refused_with_its_line() {
        let whole = "error a\ntext b\nwhy en c\nwhy zh d\n$ e\nlesson f\nrecorded g\n";
        assert_eq!(read(whole).map(|errors| errors.len()), Ok(1));
        for (line, place) in [
            ("why zh d", 6),
            ("$ e", 6),
            ("recorded g", 6),
            ("text b", 6),
        ] {
            let table = whole.replace(&format!("{line}\n"), "");
            let found = read(&table).expect_err(line);
            assert_eq!(found.line, place, "{line}: {found}");
        }
        let odd = read(&format!("{whole}mend x\n")).expect_err("no keyword");
        assert_eq!(odd.line, 8);
    }
}
