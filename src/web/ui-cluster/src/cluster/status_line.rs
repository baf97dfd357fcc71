//! Chooses the line below the cluster diagram: a stale read, an election, an alarm, the latest write, or the connectivity.

use raft::Role;

use super::messages::is_write;
use crate::i18n::ClusterStrings as _;
use session::{
    Session,
    view::{Cluster, ElectionOutlook, EntryAction, LogEntry, LogTail, Power, RequestOutcome},
};
use ui_base::{drawing::formatting::elide_value, i18n::Strings, labels};

/// Returns the status line's `data-kind`, the number of voter dots to fill, and its text. Only a
/// lesson names the winner of an election.
pub fn status_line(
    session: &Session,
    cluster: &Cluster,
    logs: &[LogTail],
    words: &Strings,
    is_lesson: bool,
) -> (&'static str, usize, String) {
    let (strings, health) = (words.picture(), session.health());
    let (voters, reachable) = (health.voters.len(), health.reachable_voter_count());
    if let Some(read) = session.stale_read() {
        let value = elide_value(&read.value, 12);
        return (
            "warning",
            0,
            (words.picture().stale_read)(cluster.member_name(read.member), &value),
        );
    }
    let running = cluster
        .members
        .iter()
        .filter(|member| member.power == Power::Up);
    let candidates = running.filter(|member| member.role == Role::Candidate);
    let votes = candidates.map(|member| member.votes.len().max(1)).max();
    if let Some(votes) = votes.filter(|_| cluster.leader.is_none() || !health.quorum) {
        return ("election", votes, (strings.votes)(votes, voters));
    }
    // In a challenge, the alarm is the problem to solve, and matters more than the latest write.
    if let Some(alarm) = health.alarm
        && health.quorum
        && session.task().is_some()
    {
        return ("rejected", 0, words.language.localize(&alarm));
    }
    let log = logs.iter().find(|log| Some(log.member) == cluster.leader);
    let entries = log.map_or(&[][..], |log| &log.entries);
    let write = entries.iter().rfind(|entry| is_write(entry));
    let copies = write.map_or(0, |write| session.count_voters_with_entry(write.index));
    if write.is_some_and(|write| !write.is_committed) {
        return ("pending", copies, (strings.copies)(copies, voters, false));
    }
    let has_just_won = entries
        .last()
        .is_some_and(|entry| entry.action == EntryAction::NewLeader);
    if let Some(leader) = cluster
        .leader
        .filter(|_| is_lesson && health.quorum && has_just_won)
    {
        let text = (strings.elected)(cluster.member_name(leader), health.quorum_size(), voters);
        return ("election", health.quorum_size(), text);
    }
    // The outcome of a write from before the latest election is not shown.
    if health.quorum && log.is_some() && copies <= reachable && !has_just_won {
        let write = write.filter(|write| write.term == cluster.term);
        // A write can fail before it reaches the log.
        let outcome = session
            .latest_outcome()
            .or_else(|| session.entry_outcome(write?));
        if let Some((kind, text)) = outcome
            .as_ref()
            .and_then(|outcome| labels::describe_outcome(outcome, &words.labels))
        {
            return (kind, 0, text.to_owned());
        }
        let is_put = |write: &LogEntry| matches!(write.action, EntryAction::Put { .. });
        if write.is_some_and(is_put) && outcome != Some(RequestOutcome::Unknown) {
            return ("committed", copies, (strings.copies)(copies, voters, true));
        }
    }
    if cluster.leader.is_none() && health.quorum {
        return ("election", 0, strings.no_leader.to_owned());
    }
    // The count is the leader's, and the other members may well reach each other.
    if let Some(leader) = health.leader.filter(|_| !health.quorum) {
        return (
            "pending",
            reachable,
            (strings.leader_cut_off)(cluster.member_name(leader)),
        );
    }
    let kind = if health.quorum { "idle" } else { "pending" };
    (
        kind,
        reachable,
        (strings.connected)(reachable, voters, health.quorum_size()),
    )
}

/// Like [`status_line`], for the playground. It names a lost quorum, and leaves the branch of a transaction
/// to the console.
pub fn playground_status_line(
    session: &Session,
    cluster: &Cluster,
    logs: &[LogTail],
    words: &Strings,
) -> (&'static str, usize, String) {
    let (strings, health) = (words.picture(), session.health());
    let (voters, reachable) = (health.voters.len(), health.reachable_voter_count());
    // While the leader is cut off, the other members may still form a quorum.
    let has_no_quorum = !health.quorum && health.election == ElectionOutlook::None;
    match status_line(session, cluster, logs, words, false) {
        line if session.stale_read().is_some() => line,
        _ if has_no_quorum => {
            let text = (strings.no_quorum)(health.quorum_size(), voters);
            ("pending", reachable, text)
        }
        ("then" | "else", ..) => {
            let text = (strings.connected)(reachable, voters, health.quorum_size());
            ("idle", reachable, text)
        }
        line => line,
    }
}
