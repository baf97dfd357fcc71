//! The inspector's details of a lease: its time left, who renews it, its keys, and its place in the
//! leader's expiry heap.

use std::rc::Rc;

use yew::prelude::*;

use super::{Context, Details, listing::render_keys, render_sentence};
use crate::{
    i18n::StoreStrings as _,
    store::heap::{LeasePile, Pile},
};
use playground_logic::facts;
use session::model::{Job, LeaseModel, Renewal};
use ui_base::labels::format_duration;
use ui_host::{PanelProps, host::StableHost};
use units::LeaseId;

pub(super) fn details(
    context: &Context<'_>,
    id: LeaseId,
    jobs: &[(Job, String)],
    pane: &PanelProps,
) -> Details {
    let (session, strings, units) = (
        context.session,
        context.words.inspector(),
        context.words.store().units,
    );
    let name = session.lease_letter(id);
    let Some(lease) = session.lease_models_of(&[id]).pop() else {
        return Details {
            name,
            label: None,
            body: render_sentence(Some("caution"), strings.lease_gone.to_owned()),
        };
    };
    let time = lease.expires.map_or_else(
        || strings.no_countdown.to_owned(),
        |at| {
            (strings.time_left)(
                &format_duration(at.since(session.now()), units),
                &format_duration(lease.ttl, units),
            )
        },
    );
    let pile = Pile::of(session).filter(|pile| pile.leader.is_some());
    let keys = facts::keys_of_lease(session, id);
    let body = html! {
        <>
            <p><b>{ time }</b>{ " " }<code>{ id.to_string() }</code></p>
            { render_renewal(context, &lease, jobs) }
            { render_keys(context, &(context.words.labels.keys)(keys.count), &keys, 0, None) }
            if let Some(pile) = pile {
                <h3>{ context.words.store().lease_heap }</h3>
                <LeasePile host={StableHost(pane.host.clone())} words={context.words} pile={Rc::new(pile)}
                    selected={Some(id)} paused_at={Some(session.now())} on_select={context.on_select} />
            }
        </>
    };
    Details {
        name,
        label: None,
        body,
    }
}

/// Says where a job runs, or why it gets no answers.
pub(super) fn render_job(context: &Context<'_>, (job, name): &(Job, String)) -> Html {
    let (strings, cluster) = (context.words.inspector(), context.session.cluster());
    let member = job.member.map_or("?", |member| cluster.member_name(member));
    match (job.is_stalled, job.has_one_endpoint) {
        (false, _) => render_sentence(None, (strings.job_connected)(name, member)),
        (true, true) => render_sentence(Some("danger"), (strings.job_lost_member)(name, member)),
        (true, false) => render_sentence(Some("danger"), (strings.job_stalled)(name)),
    }
}

fn render_renewal(context: &Context<'_>, lease: &LeaseModel, jobs: &[(Job, String)]) -> Html {
    let (strings, renewing) = (context.words.inspector(), || {
        jobs.iter()
            .filter(|(job, _)| job.leases.contains(&lease.id))
    });
    match (renewing().next(), lease.renewal) {
        (Some(_), _) => renewing().map(|job| render_job(context, job)).collect(),
        (None, Renewal::None) => render_sentence(Some("caution"), strings.not_renewed.to_owned()),
        (None, _) => render_sentence(None, strings.renewed_externally.to_owned()),
    }
}
