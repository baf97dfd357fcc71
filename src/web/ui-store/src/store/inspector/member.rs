//! The inspector's details of a member: its state, its own copy of the keys, and the end of its Raft log.

use raft::Role;
use yew::prelude::*;

use super::{Context, Details, listing::render_keys, render_list};
use crate::i18n::StoreStrings as _;
use playground_logic::{Subject, facts};
use session::view::{LogEntry, LogTail, Power, RequestOutcome};
use ui_base::labels::describe_entry;

const LOG_ENTRIES_MAX: u64 = 30;

/// Whether a member's log has an entry. A committed entry that precedes the `tail` counts as present.
fn has_entry(tail: &LogTail, entry: &LogEntry) -> bool {
    let is_older = tail
        .entries
        .first()
        .is_some_and(|first| entry.index < first.index);
    let is_same = |other: &LogEntry| (other.index, other.term) == (entry.index, entry.term);
    (is_older && entry.is_committed) || tail.entries.iter().any(is_same)
}

/// Renders a log entry with the revision that it created, which a press selects. If some of the `tails`
/// lack the entry, it says how many have it.
fn render_entry(context: &Context<'_>, entry: &LogEntry, tails: &[LogTail]) -> Html {
    let strings = context.words.store();
    let (verb, object) = describe_entry(&entry.action, strings.labels);
    let note = match (entry.revision, context.session.entry_outcome(entry)) {
        (Some(revision), _) => format!("rev {revision}"),
        _ if !entry.is_committed => strings.uncommitted.to_owned(),
        (_, Some(RequestOutcome::Rejected(_))) => strings.rejected.to_owned(),
        _ => strings.no_revision.to_owned(),
    };
    let holders = tails.iter().filter(|tail| has_entry(tail, entry)).count();
    let note = match holders < tails.len() {
        true => format!(
            "{note} · {}",
            (context.words.inspector().in_logs)(holders, tails.len())
        ),
        false => note,
    };
    let place = format!("{} · {}", entry.index.0, (strings.term)(entry.term.0));
    let action = format!("{verb} {object}");
    match entry.revision.filter(|_| context.links_revisions) {
        Some(revision) => {
            context.render_row(Subject::Revision(revision), [place, action, note], false)
        }
        None => {
            html! { <li class="subject__row"><span>{ place }</span><code>{ action }</code><small>{ note }</small></li> }
        }
    }
}

fn render_log(context: &Context<'_>, member: usize) -> Option<Html> {
    let (mut tails, cluster) = (
        context.session.log_tails(LOG_ENTRIES_MAX),
        context.session.cluster(),
    );
    let entries = tails
        .iter()
        .find(|tail| tail.member == member)?
        .entries
        .clone();
    tails.retain(|tail| {
        cluster
            .members
            .get(tail.member)
            .is_some_and(|other| !other.is_removed_and_down())
    });
    let rows: Vec<Html> = entries
        .iter()
        .rev()
        .map(|entry| render_entry(context, entry, &tails))
        .collect();
    (!rows.is_empty()).then(|| render_list(context.words.inspector().raft_log, rows, None))
}

pub(super) fn details(context: &Context<'_>, index: usize) -> Details {
    let (cluster, strings) = (context.session.cluster(), &context.words.labels);
    let body = cluster.members.get(index).map(|member| {
        let role = match (member.power, member.role) {
            (Power::Down, _) => strings.down,
            (Power::Frozen, _) => strings.frozen,
            (_, Role::Leader) => strings.leader,
            (_, Role::Candidate) => strings.candidate,
            (_, Role::PreCandidate) => strings.pre_vote,
            _ if member.learner => strings.learner,
            _ => strings.follower,
        };
        let values = [role.to_owned(), member.client.clone(), member.term.0.to_string(), member.revision.to_string(), member.last_index.0.to_string()];
        let (keys, _) = facts::keys_with_prefix(context.session, index, b"");
        let keys = (keys.count > 0).then(|| render_keys(context, &(context.words.inspector().keys_at)(member.revision), &keys, 0, Some(member.revision)));
        let facts = context.words.inspector().member_facts.into_iter().zip(values);
        html! { <><dl>{ for facts.map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> }) }</dl>{ keys }{ render_log(context, index) }</> }
    });
    Details {
        name: cluster.member_name(index).to_owned(),
        label: None,
        body: body.unwrap_or_default(),
    }
}
