//! Short answers to common questions that have no lesson of their own. They appear in the lesson
//! catalog's search results.

use super::{Reference, Text};

/// The text of all short answers. `answer NAME` begins one, followed by `title`, `keywords`, `say`,
/// `lesson` and `reference` lines as in a lesson. The app fetches this text when it is needed.
pub const ANSWERS: &str = include_str!("answers.txt");

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    pub name: String,
    pub title: Text,
    pub keywords: String,
    pub says: Vec<Text>,
    /// The name of the most closely related lesson.
    pub lesson: String,
    pub references: Vec<Reference>,
}

/// Parses a text in the format of [`ANSWERS`].
///
/// # Errors
/// Returns the number of the first invalid line.
pub fn parse_answers(text: &str) -> Result<Vec<Answer>, usize> {
    let mut answers: Vec<Answer> = Vec::new();
    let lines = (1_usize..).zip(text.lines().map(str::trim));
    for (number, line) in lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#')) {
        let (keyword, rest) = line.split_once(' ').ok_or(number)?;
        answers.extend((keyword == "answer").then(Answer::default));
        let answer = answers
            .last_mut()
            .and_then(|answer| answer.parse_line(keyword, rest));
        answer.ok_or(number)?;
    }
    Ok(answers)
}

impl Answer {
    fn parse_line(&mut self, keyword: &str, rest: &str) -> Option<()> {
        match (keyword, rest.split_once(' ')) {
            ("answer", None) => rest.clone_into(&mut self.name),
            ("lesson", None) => rest.clone_into(&mut self.lesson),
            ("keywords", _) => self.keywords += &format!("{rest},"),
            ("reference", _) => self.references.push(Reference::parse(rest)?),
            ("title", Some(("en", text))) => text.clone_into(&mut self.title.en),
            ("title", Some(("zh", text))) => text.clone_into(&mut self.title.zh),
            ("say", Some(("en", text))) => self.says.push(Text {
                en: text.to_owned(),
                zh: String::new(),
            }),
            ("say", Some(("zh", text))) => text.clone_into(&mut self.says.last_mut()?.zh),
            _ => return None,
        }
        Some(())
    }
}
