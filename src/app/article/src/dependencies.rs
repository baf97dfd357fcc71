//! Withdraws a finding about a command that depends on an earlier one which did not run as it did for the
//! author.
//!
//! Once all commands have run, one pass goes through the article and tracks which state may differ from the
//! author's, and because of which line. A command that was skipped, failed or was reported puts what it
//! changes in doubt. A later difference counts unless something that is in doubt can explain it.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    ArticleChecker, PlannedCommand, SkipReason, Verdict,
    access::{Access, Keys, Resource, find_executed_requests},
    key_changes::Mismatch,
    requirements::NEEDS_EXISTING_KEYS,
    uncertain_keys::{Extent, MAX_KEY_RANGES, UncertainKeys},
    v2_api::NEEDS_V2_API,
};
use paste::EtcdctlCall;

/// The state that may differ from the author's. Each part has the zero-based line that is the cause.
#[derive(Default)]
struct Uncertainty {
    resources: BTreeMap<Resource, usize>,
    keys: UncertainKeys,
    /// The article's IDs of the leases that were granted since leases were last put in doubt.
    fresh_leases: BTreeSet<String>,
    /// The keys that are attached to leases which are not in doubt.
    leased_keys: Vec<Keys>,
    /// Whether a command has written to the cluster, or tried to.
    has_data: bool,
}

impl Uncertainty {
    fn add(&mut self, access: &Access, line: usize) {
        for resource in &access.writes {
            self.resources.entry(resource.clone()).or_insert(line);
        }
        let only_deletes =
            !access.calls.is_empty() && access.calls.iter().all(|call| call.path == "del");
        let extent = if only_deletes {
            Extent::Presence
        } else {
            Extent::Everything
        };
        for keys in &access.written_keys {
            self.keys.add(keys.clone(), extent, line);
        }
        self.has_data |= !access.written_keys.is_empty();
        if access.may_replace_data || access.writes.contains(&Resource::Leases) {
            self.fresh_leases.clear();
            for keys in std::mem::take(&mut self.leased_keys) {
                self.keys.add(keys, Extent::Presence, line);
            }
        }
        // Until the first write, other programs install etcd and start it empty, like the simulated one.
        if access.may_replace_data && self.has_data {
            self.keys.add(Keys::all(), Extent::Everything, line);
            for resource in [Resource::Revisions, Resource::Leases, Resource::Auth] {
                self.resources.entry(resource).or_insert(line);
            }
        }
    }

    /// Records a command that did here what it did for the author.
    fn confirm(&mut self, access: &Access, step: &PlannedCommand, output: &[String]) {
        if access.calls.iter().any(|call| call.path == "lease grant") {
            let ids = step
                .printed
                .iter()
                .filter_map(|(_, row)| row.split_whitespace().nth(1));
            self.fresh_leases.extend(ids.map(str::to_owned));
        }
        for resource in &access.writes {
            if matches!(resource, Resource::Variable(_)) {
                self.resources.remove(resource);
            }
        }
        self.has_data |= !access.written_keys.is_empty() || access.writes.contains(&Resource::Auth);
        let executed = match &access.calls[..] {
            [call] if call.path == "txn" => find_executed_requests(&step.command.line, output),
            [call] => vec![call.clone()],
            // With several commands in a line, some may not have run.
            _ => Vec::new(),
        };
        let replaces_keys = |call: &&EtcdctlCall| {
            ["put", "del"].contains(&call.path)
                && !call.flags.iter().any(|flag| flag.starts_with("ignore-"))
        };
        for keys in executed
            .iter()
            .filter(replaces_keys)
            .filter_map(Keys::exactly_of)
        {
            self.keys.confirm(keys);
        }
        let has_fresh_lease = || {
            self.fresh_leases
                .iter()
                .any(|id| step.command.line.contains(id))
        };
        let calls = access.calls.iter().chain(&access.txn_requests);
        for call in calls.filter(|call| call.path == "put" && call.flags.contains(&"lease")) {
            match self.resources.get(&Resource::Leases) {
                Some(line) if !has_fresh_lease() => {
                    self.keys.add(Keys::of(call), Extent::Presence, *line);
                }
                _ if self.leased_keys.len() < MAX_KEY_RANGES => {
                    self.leased_keys.push(Keys::of(call));
                }
                _ => self.leased_keys = vec![Keys::all()],
            }
        }
    }

    fn cause_among<'a>(&self, resources: impl Iterator<Item = &'a Resource>) -> Option<usize> {
        resources
            .filter_map(|resource| self.resources.get(resource).copied())
            .min()
    }

    /// Returns the line because of which a command's result may differ from the author's.
    fn find_cause(&self, access: &Access, mismatch: &Mismatch) -> Option<usize> {
        let mut operands = access.calls.iter().flat_map(|call| &call.operands);
        let names_fresh_lease = operands.any(|word| self.fresh_leases.contains(word));
        let is_about_current_keys = matches!(mismatch, Mismatch::Keys(changes) if !changes.is_empty())
            && !access.has_flag("rev");
        let can_explain = |resource: &&Resource| match resource {
            Resource::Leases => !names_fresh_lease,
            Resource::Revisions => !is_about_current_keys,
            _ => true,
        };
        self.cause_among(access.reads.iter().filter(can_explain))
            .or_else(|| self.keys.find_cause(access, mismatch))
    }
}

impl ArticleChecker {
    /// Marks the findings that are not certain as not checked.
    pub(super) fn withdraw_uncertain_findings(&mut self) {
        let mut uncertainty = Uncertainty::default();
        let mut mentions = self.article.mentioned_commands().into_iter().peekable();
        let mut watches = Vec::new();
        for index in 0..self.runs.len() {
            let step = &self.article.steps[index];
            while let Some((line, row)) = mentions.next_if(|(line, _)| *line < step.line) {
                uncertainty.add(&Access::of_mention(&row), line);
            }
            if self.usage_lines.contains(&index) {
                continue;
            }
            let access = Access::of(step, &self.runs[index].output);
            // A watch also depends on what comes after it.
            if step.command.holds && access.writes.is_empty() {
                watches.push((index, access));
            } else {
                self.review(index, &access, &mut uncertainty);
            }
        }
        for (line, row) in mentions {
            uncertainty.add(&Access::of_mention(&row), line);
        }
        for (index, access) in watches {
            self.review(index, &access, &mut uncertainty);
        }
    }

    /// Withdraws an uncertain finding about one command, and records what the command leaves in doubt.
    fn review(&mut self, index: usize, access: &Access, uncertainty: &mut Uncertainty) {
        let (line, verdict) = (
            self.article.steps[index].line,
            self.tentative_verdict(index),
        );
        let mismatch = self.describe_mismatch(index, access, &verdict);
        let mut cause = None;
        if verdict.is_finding() && !self.is_wrong_on_any_cluster(index, &verdict) {
            cause = uncertainty.find_cause(access, &mismatch);
            let reason = cause.map(|line| SkipReason::DependsOn(line + 1));
            self.runs[index].skip_reason =
                reason.or_else(|| self.find_excuse(index, &verdict, access));
        }
        let run = &self.runs[index];
        if run.missing_requirement.as_deref() == Some(NEEDS_V2_API)
            || run.command_line.contains("/v2/")
        {
            // The v2 API has its own keys.
            return;
        }
        if self.only_names_command(index, access) {
            return;
        }
        let is_transaction = access.calls.iter().any(|call| call.path == "txn");
        let had_same_effect = match &verdict {
            Verdict::Equal(_) => true,
            Verdict::Ran => !run.has_failed() && run.unset_variable.is_none(),
            Verdict::Different(_) => {
                !run.has_failed() && !is_transaction && !self.article.steps[index].shows_error()
            }
            // These commands ran with what a trial found, and printed the article's output.
            Verdict::Elsewhere => {
                matches!(
                    run.skip_reason,
                    Some(SkipReason::EndedLease(_) | SkipReason::AuthorRevision(_))
                ) && !run.has_failed()
            }
            _ => false,
        };
        // A command can succeed with the wrong arguments, and a script or transaction with the wrong data.
        let decides = is_transaction && verdict == Verdict::Ran
            || access.writes.iter().any(Resource::is_input);
        let inherited = match decides {
            true => uncertainty.find_cause(access, &Mismatch::Unknown),
            false => {
                uncertainty.cause_among(access.reads.iter().filter(|resource| resource.is_input()))
            }
        };
        // Whatever made this read differ will make the next one differ too.
        let shows_other_keys = run.missing_requirement.as_deref() == Some(NEEDS_EXISTING_KEYS)
            && matches!(mismatch, Mismatch::Keys(_));
        let differs = matches!(verdict, Verdict::Different(_)) && !run.has_failed();
        if (differs || shows_other_keys) && cause.is_none() && !is_transaction {
            uncertainty.keys.add_mismatch(access, &mismatch, line);
        }
        if had_same_effect && inherited.is_none() {
            uncertainty.confirm(access, &self.article.steps[index], &run.output);
        } else {
            uncertainty.add(access, cause.or(inherited).unwrap_or(line));
        }
    }
}
