//! The inspector's details of a watch: its client, and what became of the latest changes to its keys.

use yew::prelude::*;

use super::{Context, Details, lease::render_job, render_list, render_sentence};
use crate::{
    i18n::StoreStrings as _,
    store::watches::{describe_event, describe_status},
};
use playground_logic::{Subject, facts};
use session::{
    model::Job,
    view::{LaneEvent, WatchStatus, Watcher, WatcherSyncState},
};
use ui_base::{
    drawing::{
        formatting::escape_key,
        glossary::{FieldTerm, render_glossary_term},
    },
    labels::watch_key_label,
};

const EVENTS_MAX: usize = 20;

/// Renders etcd's name for the watcher's state on its member, and what that means now.
fn render_progress(context: &Context<'_>, watcher: &Watcher, head: u64) -> Html {
    let strings = context.words.watchers();
    let name = (strings.state)(watcher.pace);
    let name = match watcher.pace {
        WatcherSyncState::Synced { .. } => render_glossary_term(FieldTerm::Synced, name),
        WatcherSyncState::Unsynced => render_glossary_term(FieldTerm::Unsynced, name),
        WatcherSyncState::Victim => render_glossary_term(FieldTerm::Victim, name),
        WatcherSyncState::Unserved => html! { name },
    };
    html! { <p data-field="progress">{ name }{ " · " }{ (strings.progress)(watcher, head) }</p> }
}

pub(super) fn details(context: &Context<'_>, watch: &Subject, jobs: &[(Job, String)]) -> Details {
    let (session, strings) = (context.session, context.words.store());
    let Some(lane) = facts::watch_lane(session, context.member, watch) else {
        return Details {
            name: String::new(),
            label: None,
            body: render_sentence(None, context.words.inspector().watch_gone.to_owned()),
        };
    };
    let job = jobs.iter().find(|(job, _)| lane.is_of(job));
    let state = match (lane.status, job) {
        (WatchStatus::Compacted { wanted, oldest }, _) => {
            render_sentence(Some("danger"), (strings.watch_canceled)(wanted, oldest))
        }
        (WatchStatus::Ended, _) => {
            render_sentence(None, context.words.inspector().watch_gone.to_owned())
        }
        (_, Some(job)) => render_job(context, job),
        (_, None) => render_sentence(None, describe_status(&lane, strings).1),
    };
    let row = |event: &LaneEvent| {
        let changes = facts::changes_in(session, context.member, event.revision).first;
        let (key, _) = changes
            .into_iter()
            .find(|(key, _)| lane.watch.covers(key))?;
        let texts = [
            format!("rev {}", event.revision),
            escape_key(&key),
            describe_event(*event, strings).1,
        ];
        Some(context.render_row(
            Subject::Key {
                key,
                revision: Some(event.revision),
            },
            texts,
            false,
        ))
    };
    let rows: Vec<Html> = lane
        .events
        .iter()
        .rev()
        .take(EVENTS_MAX)
        .filter_map(row)
        .collect();
    let newest = facts::readable_revisions(session, context.member).1;
    let behind = lane.stuck_at.map(|revision| {
        render_sentence(
            Some("caution"),
            (strings.watch_stuck)(&watch_key_label(&lane.watch), revision, newest),
        )
    });
    let watchers = session.watchers();
    let mut own = watchers
        .all
        .iter()
        .filter(|watcher| watcher.shell == lane.shell);
    // A program can have several watches, which this list does not tell apart.
    let progress = own
        .next()
        .filter(|_| own.next().is_none() && lane.status != WatchStatus::Ended)
        .map(|watcher| render_progress(context, watcher, watchers.head));
    let body = html! { <>{ state }{ behind }{ progress }if !rows.is_empty() { { render_list(context.words.inspector().recent_events, rows, None) } }</> };
    Details {
        name: watch_key_label(&lane.watch),
        label: None,
        body,
    }
}
