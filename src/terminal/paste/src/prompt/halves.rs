//! Prompts of two lines: the upper one tells where one is, the lower one has the sign.

use super::{
    Prompt, PromptKind, family,
    head::{self, is_sign},
};

/// Finds the upper halves, so that none passes for something printed.
pub(super) fn mark(lines: &[&str], found: &mut [Option<Prompt>]) {
    let is_lower = |at: usize| {
        let prompt = found[at].filter(|prompt| prompt.kind == PromptKind::Prompt);
        prompt.is_some_and(|prompt| lines[at][..prompt.length].trim().chars().all(is_sign))
    };
    let lower: Vec<usize> = (1..lines.len()).filter(|at| is_lower(*at)).collect();
    // Before the first command nothing was printed: what stands there belongs to the prompt.
    let first = found.iter().position(Option::is_some);
    let first = first
        .filter(|at| lower.contains(at))
        .map(|place| lines[place - 1]);
    let first = first.filter(|line| head::is_place(line));
    for at in lower {
        let line = lines[at - 1];
        let corners = line.trim_start().starts_with(['┌', '╭'])
            && lines[at].trim_start().starts_with(['└', '╰']);
        if found[at - 1].is_none() && (corners || first.is_some_and(|first| are_kin(first, line))) {
            found[at - 1] = Some(Prompt {
                length: line.len(),
                kind: PromptKind::Prompt,
            });
        }
    }
}

/// Whether two lines name a place in the same way.
fn are_kin(first: &str, line: &str) -> bool {
    let word = |line: &str| family(line.split_whitespace().next().unwrap_or_default());
    let (first, word) = (word(first), word(line));
    first == word || (first.starts_with('~') && word.starts_with('~'))
}
