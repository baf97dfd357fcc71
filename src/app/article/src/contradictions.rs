//! Finds output that is wrong whatever the author's cluster looked like.
//!
//! The comparison accepts any leader, and the checker assumes that another terminal may write what a
//! watch shows. These rules limit both.

use crate::{
    Advice, ArticleChecker, BlockKind, Difference, PlannedCommand, Row, SkipReason, Verdict,
    access::{Access, Keys},
    compare::find_leader_claims,
    doubts::has_placeholder,
    requirements::NEEDS_EXISTING_KEYS,
};

/// Returns the first row that names another leader for a term than an earlier row does, and that term.
fn find_second_leader(step: &PlannedCommand) -> Option<(&Row, String)> {
    let rows: Vec<&str> = step.printed.iter().map(|(_, row)| row.as_str()).collect();
    let claims = find_leader_claims(&rows);
    let second = claims.iter().find(|claim| {
        let first = claims.iter().find(|first| first.term == claim.term);
        first.is_some_and(|first| first.leader != claim.leader)
    })?;
    Some((&step.printed[second.row], second.term.clone()))
}

impl ArticleChecker {
    /// Reports the contradictions, even in commands that could not be checked otherwise.
    pub(super) fn find_contradictions(&mut self) {
        for index in 0..self.runs.len() {
            let step = &self.article.steps[index];
            let leader = step
                .command
                .line
                .contains("status")
                .then(|| find_second_leader(step));
            let found = match leader.flatten() {
                Some((row, term)) => Some((row, Advice::SecondLeader(term))),
                None => (self.find_unwritten_value(index))
                    .map(|row| (row, Advice::UnwrittenValue(row.1.trim().to_owned()))),
            };
            let Some(((line, text), advice)) = found.map(|(row, advice)| (row.clone(), advice))
            else {
                continue;
            };
            self.article.advice.push((line, advice));
            let run = &mut self.runs[index];
            run.contradiction = Some((line, Difference::Extra(0, text)));
            (run.skip_reason, run.missing_requirement) = (None, None);
        }
    }

    /// If a watch was excused because something else may have written its events, returns a value
    /// among them that the article has no source for.
    fn find_unwritten_value(&self, index: usize) -> Option<&Row> {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let is_excused = run.skip_reason == Some(SkipReason::OtherTerminal)
            || run.missing_requirement.as_deref() == Some(NEEDS_EXISTING_KEYS);
        // A replay may show what was written before the article.
        if !is_excused
            || !step.command.holds
            || step.replayed_revision().is_some()
            || step.command.line.contains(['|', '>'])
            || ["prev-kv", "--hex"]
                .iter()
                .any(|flag| step.command.line.contains(flag))
        {
            return None;
        }
        step.printed.windows(3).find_map(|event| {
            let (key, value) = (event[1].1.trim(), event[2].1.trim());
            let is_value = event[0].1.trim() == "PUT"
                && !["", "PUT", "DELETE", "^C"].contains(&value)
                && !has_placeholder(value);
            (is_value && !self.may_write(key, value)).then_some(&event[2])
        })
    }

    /// Whether anything in the article, apart from the output of commands, could put this value.
    fn may_write(&self, key: &str, value: &str) -> bool {
        let steps = &self.article.steps;
        let is_output = |line: &usize| {
            let mut rows = steps.iter().flat_map(|step| &step.printed);
            rows.any(|row| row.0 == *line)
        };
        let has_value = |text: &str| {
            let text = text.replace('\\', "");
            text.match_indices(value).any(|(at, _)| {
                let is_part = |ch: char| ch.is_ascii_alphanumeric();
                !text[..at].ends_with(is_part) && !text[at + value.len()..].starts_with(is_part)
            })
        };
        let blocks = || self.article.blocks.iter().map(|(block, _)| block);
        let mut rows = blocks().flat_map(|block| &block.rows);
        let is_mentioned = rows.any(|(line, row)| has_value(row) && !is_output(line));
        // The value may be computed, or come from a program that did not run here.
        let has_unknown_writer = steps.iter().enumerate().any(|(index, step)| {
            let access = Access::of(step, &[]);
            let writes_key = access
                .written_keys
                .iter()
                .any(|keys| keys.overlaps(&Keys::one(key)));
            let has_run = self.tentative_verdict(index) != Verdict::Elsewhere;
            let is_literal =
                !access.calls.is_empty() && !step.command.line.contains(['$', '`', '|']);
            (writes_key && !(has_run && is_literal))
                || (access.may_replace_data && access.writes.is_empty())
        });
        let has_application = blocks().any(crate::application::shows_application);
        let is_prose = |block: &&crate::Block| block.kind == BlockKind::Text;
        let mut prose = blocks().filter(is_prose).flat_map(|block| &block.rows);
        // Without any write, the reader is left to make one up.
        let leaves_write_to_reader = !self.article.writes(key)
            && prose.any(|(_, row)| {
                ["terminal", "终端", "窗口"]
                    .iter()
                    .any(|word| row.contains(word))
            });
        is_mentioned || has_unknown_writer || has_application || leaves_write_to_reader
    }
}
