//! The inspector's details of a lease: its time left, who renews it, its keys, and its place in the
//! leader's expiry heap.

use yew::prelude::*;

use super::{Context, Details, listing::render_keys, render_list, render_sentence};
use crate::{
    i18n::StoreStrings as _,
    store::{
        heap::{self, HeapEntry},
        motion::{AnimatedParts, use_lease_motion},
    },
};
use inspect::{Subject, facts};
use session::{
    model::{Job, LeaseModel, Renewal},
    view::Leases,
};
use ui_base::{drawing::geometry::svg_number, i18n::Strings, labels::format_duration};
use ui_host::{PanelProps, host::StableHost};
use units::{Arrange, LeaseId};

const HEAP_WIDTH: f64 = 280.0;
const LEASES_LISTED_MAX: usize = 20;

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
    let leases = session.leases();
    let (entries, hidden) = heap::read_heap(session, &leases);
    let keys = facts::keys_of_lease(session, id);
    let body = html! {
        <>
            <p><b>{ time }</b>{ " " }<code>{ id.to_string() }</code></p>
            { render_renewal(context, &lease, jobs) }
            { render_keys(context, &(context.words.labels.keys)(keys.count), &keys, 0, None) }
            if leases.primary {
                { render_expiry_order(context, &leases, id) }
                <HeapTree host={StableHost(pane.host.clone())} words={context.words} {entries} selected={id} />
                { render_sentence(None, (strings.heap)(session.cluster().member_name(leases.member))) }
                if hidden > 0 { { render_sentence(None, (context.words.store().deeper)(hidden)) } }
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
        (false, _) => render_sentence(
            None,
            (strings.job_connected)(name, &context.words.shell_name(&job.shell), member),
        ),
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

fn render_expiry_order(context: &Context<'_>, leases: &Leases, selected: LeaseId) -> Html {
    let (session, strings) = (context.session, context.words.store());
    let mut order: Vec<_> = leases
        .leases
        .iter()
        .filter_map(|lease| Some((lease.expires?, lease.id, lease.keys_count)))
        .collect();
    order.arrange();
    let listed = order
        .iter()
        .enumerate()
        .filter(|(index, (_, id, _))| *index < LEASES_LISTED_MAX || *id == selected);
    let rows: Vec<Html> = listed
        .map(|(index, &(expires, id, keys))| {
            let name = format!(
                "{}. {}",
                index + 1,
                (strings.labels.lease)(&session.lease_letter(id))
            );
            context.render_row(
                Subject::Lease(id),
                [
                    name,
                    format_duration(expires.since(session.now()), strings.units),
                    (strings.labels.keys)(keys),
                ],
                id == selected,
            )
        })
        .collect();
    let more = Some(leases.count.saturating_sub(rows.len())).filter(|more| *more > 0);
    render_list(
        context.words.inspector().next_to_expire,
        rows,
        more.map(context.words.inspector().not_listed),
    )
}

#[derive(Clone, PartialEq, Properties)]
struct HeapProps {
    host: StableHost,
    words: &'static Strings,
    entries: Vec<HeapEntry>,
    selected: LeaseId,
}

/// Draws the heap as a tree whose nodes move when it is reordered. The list above says the same in words.
#[component]
fn HeapTree(props: &HeapProps) -> Html {
    let (root, strings) = (use_node_ref(), props.words.store());
    use_lease_motion(
        &props.host.0,
        &root,
        Some(AnimatedParts::for_tree(
            props.entries.clone(),
            HEAP_WIDTH,
            strings,
        )),
    );
    let view_box = format!(
        "0 0 {} {}",
        svg_number(HEAP_WIDTH),
        svg_number(heap::tree_height(props.entries.len()))
    );
    html! {
        <svg class="subject__heap" ref={root} viewBox={view_box} aria-hidden="true">{ heap::render_nodes(&props.entries, Some(props.selected), strings) }</svg>
    }
}
