//! Tries a command on copies of the session, to find what its author had and the article doesn't say:
//! time for a lease to expire, or a cluster with earlier writes.
//!
//! The check continues with what a trial finds, so that later commands are compared fairly. A missing
//! wait is reported. A command with an assumed revision counts as skipped, because it was made to fit.

use crate::{
    Advice, ArticleChecker, OutputPlacement, SkipReason, Verdict,
    checker::MissingWait,
    compare::Comparison,
    evaluate::{REVISION_MISCOUNT_LIMIT, try_command},
    pause::{find_matching_wait, find_witness, seconds_to_expiries},
};
use paste::{ClusterValue, ClusterValueKind};
use session::Session;
use units::Micros;

/// The longest time, in seconds, that an author is assumed to have let pass without saying so.
const MAX_IMPLIED_WAIT_SECS: u64 = 1_800;

/// The number of the latest revisions that one of the author's may stand for.
const MAX_REVISION_TRIALS: usize = 30;

pub(crate) fn find_revisions(line: &str) -> Vec<(ClusterValue, i64)> {
    let values = paste::find_cluster_values(line).into_iter();
    values
        .filter(|value| value.of == ClusterValueKind::Revision)
        .filter_map(|value| value.text.parse().ok().map(|number| (value, number)))
        .collect()
}

/// Returns `line` with each revision lowered by `offset`, if it stays positive.
fn lower_revisions(line: &str, offset: i64) -> String {
    let lowered: Vec<_> = find_revisions(line)
        .into_iter()
        .filter(|(_, number)| *number > offset)
        .map(|(value, number)| (value.range, number.saturating_sub(offset).to_string()))
        .collect();
    let edits: Vec<_> = lowered
        .iter()
        .map(|(range, text)| (range.clone(), text.as_str()))
        .collect();
    paste::replace_ranges(line, &edits)
}

impl ArticleChecker {
    /// Changes the session or `line`, which is about to run, if only that yields the article's output.
    pub(super) fn reconcile_with_output(&mut self, line: &mut String) -> Option<SkipReason> {
        let index = self.runs.len();
        let mut waits = seconds_to_expiries(&self.session);
        waits.retain(|seconds| *seconds <= MAX_IMPLIED_WAIT_SECS);
        let revision = self.unexplained_revision(line);
        if waits.is_empty() && revision.is_none() {
            return None;
        }
        let witness = find_witness(&self.article.steps, index);
        let (step, revision) = (
            &self.article.steps[witness],
            revision.filter(|_| witness == index),
        );
        // A program's trial would end before the program does.
        if !step.shows_output() || step.command.holds || self.article.go_source(witness).is_some() {
            return None;
        }
        let mut witness_line;
        let line = if witness == index {
            line
        } else {
            witness_line = self
                .runner
                .preview_line(witness, &self.adapter, &self.session);
            &mut witness_line
        };
        // A caption is left out of the comparison, and so would match any command that prints nothing.
        let says_empty = step.shown == OutputPlacement::Beneath
            && step
                .printed
                .iter()
                .all(|(_, row)| row.starts_with(['(', '（']));
        let is_match = |comparison: Comparison| {
            comparison.has_no_differences() && (comparison.matching_rows > 0 || says_empty)
        };
        let matches = |session: &Session, line: &str| {
            try_command(session.clone(), self.runner.shell(), step, line).is_some_and(is_match)
        };
        if matches(&self.session, line) {
            return None;
        }
        if let Some(revision) = revision {
            let assumed = self.adapter.author.revision_offset();
            // A small offset suggests that the author counted by hand, except in a comparison, whose
            // revision is usually copied from a response.
            let least = if line.contains("txn") {
                1
            } else {
                REVISION_MISCOUNT_LIMIT
            };
            let latest = self.session.cluster().revision.cast_signed();
            let mut offsets = (1..=latest)
                .rev()
                .take(MAX_REVISION_TRIALS)
                .map(|ours| revision - ours);
            let fits = |offset: &i64| {
                offset.saturating_add(assumed) >= least
                    && matches(&self.session, &lower_revisions(line, *offset))
            };
            if let Some(offset) = offsets.find(fits) {
                *line = lower_revisions(line, offset);
                self.adapter
                    .author
                    .assume_revision_offset(offset.saturating_add(assumed));
                return Some(SkipReason::AuthorRevision(revision.saturating_add(assumed)));
            }
        }
        if self.follows_stated_wait(index) {
            return None;
        }
        let seconds = find_matching_wait(&self.session, waits, |session| matches(session, line))?;
        let comparison = try_command(self.session.clone(), self.runner.shell(), step, line)?;
        let advice = (self.article.steps[index].line, Advice::MissingWait(seconds));
        self.missing_waits
            .insert(witness, MissingWait { advice, comparison });
        self.advance_time(Micros::from_secs(seconds));
        None
    }

    /// Returns the first revision in a command, unless the article's output has shown how the author's
    /// revisions relate to the simulated ones.
    fn unexplained_revision(&self, line: &str) -> Option<i64> {
        let first = || find_revisions(line).first().map(|(_, number)| *number);
        (!self.adapter.author.has_observed_revision()).then(first)?
    }

    /// Returns the revision in a finished command that the simulation is still far from.
    pub(super) fn find_future_revision(&self, index: usize) -> Option<i64> {
        let line = &self.runs[index].command_line;
        let limit = self.session.cluster().revision.cast_signed() + REVISION_MISCOUNT_LIMIT;
        let revision = self
            .unexplained_revision(line)
            .filter(|revision| *revision >= limit)?;
        Some(revision.saturating_add(self.adapter.author.revision_offset()))
    }

    /// Whether the article says how long to wait, since the last output that was right. If that is
    /// too short, it is the article's mistake.
    fn follows_stated_wait(&self, index: usize) -> bool {
        let mut since = (0..=index)
            .rev()
            .take_while(|at| !matches!(self.tentative_verdict(*at), Verdict::Equal(_)));
        since.any(|at| {
            self.article.steps[at].command.line.contains("sleep ")
                || self
                    .article
                    .pauses
                    .get(&at)
                    .is_some_and(|pause| pause.states_duration())
        })
    }
}
