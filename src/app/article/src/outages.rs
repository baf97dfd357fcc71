//! Decides what can be checked after an article has stopped one of its author's members.
//!
//! A container such as `etcd2` stands for the simulated member with that number. Which address belongs
//! to that container is only a guess, and other ways to stop etcd have no effect on the simulation.

use std::collections::BTreeSet;

use crate::{
    Article, ArticleChecker, BlockKind, PlannedCommand, access::unquote,
    requirements::NEEDS_AUTHOR_MEMBERS,
};
use paste::Change;
use shell::wrapper;

/// The size of the simulated cluster.
const MEMBERS: usize = 3;

const OUTAGE_PHRASES: [&str; 5] = [
    "unhealthy",
    "refused",
    "deadline exceeded",
    "timed out",
    "no leader",
];

/// Whether a member serves the command's request without a quorum.
fn is_served_locally(line: &str) -> bool {
    let words = line.split([' ', '=', '"', '\'']);
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.windows(2).any(|pair| {
        matches!(
            pair,
            ["--consistency", "s"] | ["endpoint", "status" | "hashkv"] | [_, "defrag"]
        )
    })
}

/// Whether a row says that a command could not start, because its container is stopped or paused.
pub(super) fn reports_stopped_container(row: &str) -> bool {
    row.starts_with("Error response from daemon: ")
        || row.contains("unable to upgrade connection")
        || row.ends_with("is not running")
}

fn reports_outage(row: &str) -> bool {
    OUTAGE_PHRASES.iter().any(|phrase| row.contains(phrase))
}

impl PlannedCommand {
    /// Whether the article stops or starts a container, and this command does that to a simulated member.
    pub fn acts_on_container(&self) -> bool {
        self.command.changes.iter().any(|change| {
            matches!(change, Change::Path(text) if paste::sim_command_for_containers(text, &[]).is_some())
        })
    }

    /// Returns the wrapper that the article runs the command with, such as `docker exec etcd2`, and the
    /// container, pod or host that it names.
    pub(super) fn host(&self) -> Option<(&str, &str)> {
        self.command.changes.iter().find_map(|change| {
            let Change::Host(text) = change else {
                return None;
            };
            let words: Vec<&str> = text
                .split_whitespace()
                .filter(|word| *word != "\\")
                .collect();
            Some((*words.first()?, unquote(wrapper::find_host(&words)?)))
        })
    }

    /// Returns 1 if the command seems to stop etcd, -1 if it seems to start it, and otherwise 0.
    fn stopped_count(&self) -> isize {
        let has = |names: &[&str]| {
            self.text
                .split_whitespace()
                .any(|word| names.contains(&word))
        };
        let names_etcd = ["etcd", "node", "infra"]
            .iter()
            .any(|name| self.text.contains(name));
        let removes_container = has(&["rm", "delete"]) && has(&["docker", "podman", "kubectl"]);
        let stops = removes_container || has(&["stop", "pkill", "killall", "pause", "disconnect"]);
        if has(&["kill"]) || (names_etcd && stops) {
            1
        } else {
            -isize::from(
                names_etcd && has(&["start", "restart", "unpause", "connect", "run", "up"]),
            )
        }
    }
}

impl Article {
    /// Keeps commands such as `docker stop etcd3` from acting on a simulated member, unless the author's
    /// cluster has the same size. A lone `etcd3` is named after the version, and is the whole cluster.
    pub(super) fn mark_containers_of_other_clusters(&mut self) {
        let code = self
            .blocks
            .iter()
            .filter(|(block, _)| matches!(block.kind, BlockKind::Code(_)));
        let rows = || {
            code.clone()
                .flat_map(|(block, _)| &block.rows)
                .map(|(_, row)| row)
        };
        let numbers: BTreeSet<usize> = rows()
            .flat_map(|row| row.split(|ch: char| !ch.is_alphanumeric() && !"-_.".contains(ch)))
            .filter_map(wrapper::member_number)
            // A larger number is a port or a part of a generated name.
            .filter(|number| *number < 10)
            .collect();
        let names_other_members = numbers.len() > 1
            || numbers.contains(&2)
            || rows().any(|row| {
                ["79,", "80,", ":22379", ":32379"]
                    .iter()
                    .any(|text| row.contains(text))
            });
        if names_other_members && numbers.last() <= Some(&MEMBERS) {
            return;
        }
        for step in self
            .steps
            .iter_mut()
            .filter(|step| step.acts_on_container())
        {
            step.command.needs = Some(NEEDS_AUTHOR_MEMBERS.to_owned());
        }
    }
}

impl ArticleChecker {
    /// Whether a command's result depends on an outage that the simulation cannot reproduce for certain.
    pub(super) fn depends_on_stopped_member(&self, index: usize) -> bool {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let shown = || step.printed.iter().map(|(_, row)| row);
        if run.output.iter().any(|row| reports_stopped_container(row)) {
            // The wording depends on the tool, and has the ID of the author's container.
            return shown().any(|row| reports_stopped_container(row));
        }
        let shows_outage = shown().any(|row| reports_outage(row));
        let has_outage = run.output.iter().any(|row| reports_outage(row));
        let earlier = || self.article.steps[..index].iter().zip(&self.runs);
        let stopped_elsewhere = earlier()
            .filter(|(_, run)| run.missing_requirement.is_some())
            .fold(0, |count, (step, _)| (count + step.stopped_count()).max(0));
        if stopped_elsewhere > 0 {
            return shows_outage;
        }
        let cluster = self.session.cluster();
        if cluster.voters_up == cluster.voters
            || !earlier().any(|(step, _)| step.acts_on_container())
        {
            return false;
        }
        let line = &run.command_line;
        let variable = self
            .session
            .variable(self.runner.shell(), "ETCDCTL_ENDPOINTS");
        let mut addresses = paste::find_addresses(line)
            .into_iter()
            .map(|range| &line[range]);
        let addresses = addresses.next().or(variable.as_deref());
        let reaches_all = line.contains("--cluster")
            || addresses.is_some_and(|list| list.split(',').count() >= cluster.voters);
        if has_outage && (shows_outage || !step.shows_output()) {
            // The error's wording depends on the member, but the number of healthy members doesn't.
            let is_healthy = |row: &&String| row.contains("is healthy");
            return !(reaches_all && shows_outage)
                || shown().filter(is_healthy).count()
                    == run.output.iter().filter(is_healthy).count();
        }
        let names_address =
            variable.is_some() || !paste::find_addresses(&step.command.line).is_empty();
        let is_guess = !reaches_all && (names_address || step.host().is_none());
        let can_be_served = cluster.voters_up * 2 > cluster.voters || is_served_locally(line);
        shows_outage != has_outage && is_guess && can_be_served
    }
}
