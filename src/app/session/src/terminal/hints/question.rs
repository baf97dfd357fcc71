//! The hint for a question that was typed at the prompt.

use crate::{
    Session,
    terminal::shell::Shell,
    view::{Hint, HintKind, LineKind},
};

const QUESTION_WORDS: [&str; 7] = ["why ", "what ", "how ", "为什么", "为何", "怎么", "什么"];

/// Returns the hint if the shell has rejected the command on `line`, and it starts as a question does.
pub(super) fn hint(session: &Session, shell: &Shell, line: u64) -> Option<Hint> {
    let mut lines = shell.transcript.lines_from(line);
    let typed = lines.next().filter(|typed| typed.id == line)?;
    let text = typed.text.trim_start().to_ascii_lowercase();
    let mut output = lines.take_while(|line| line.kind != LineKind::Command);
    let is_question = QUESTION_WORDS.iter().any(|word| text.starts_with(word));
    (is_question && session.task().is_none() && output.any(|line| line.objection.is_some()))
        .then_some(Hint {
            why: HintKind::Question,
            line: None,
        })
}
