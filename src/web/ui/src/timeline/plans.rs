//! What is planned behind the playhead: leases that run out, members that stop waiting.

use yew::prelude::*;

use super::{leases::row, picture::Picture};
use crate::{
    figures::moment,
    geometry::{number, text, time::Lane},
};
use session::view::{Plan, Scheduled};
use units::{LeaseId, Micros};

/// A plan's drawing with its words, on their side of `x`.
struct Drawn {
    x: f64,
    y: f64,
    kind: &'static str,
    path: &'static str,
    text: String,
    before: bool,
    /// Where its lease's line begins: the same line goes on over the veil.
    start: f64,
}

/// A lease that runs out.
fn expiry(picture: &Picture<'_>, lease: LeaseId, time: Micros, y: f64) -> Drawn {
    let id = lease.to_string();
    let granted = picture.view.leases.iter().rfind(|span| span.lease == lease);
    let from = granted.map_or(picture.view.at, |span| span.from);
    let tail = id.get(id.len().saturating_sub(7)..).unwrap_or_default();
    Drawn {
        x: picture.x(time),
        y: y + row(picture, lease),
        kind: "expiry",
        path: "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0M-2-2l4 4M2-2l-4 4",
        text: (picture.words.timeline.runs_out)(&format!("…{tail}"), &moment(time)),
        before: true,
        start: picture.x(from) + 4.0,
    }
}

/// What is drawn of a plan, if its lane shows and it is worth it.
fn drawn(picture: &Picture<'_>, plan: &Scheduled) -> Option<Drawn> {
    match plan.what {
        Plan::Expiry(lease) => Some(expiry(
            picture,
            lease,
            plan.time,
            picture.middle(Lane::Leases)?,
        )),
        Plan::Timeout(place) => {
            let text =
                (picture.words.timeline.times_out)(picture.member(place), &moment(plan.time));
            Some(Drawn {
                x: picture.x(plan.time),
                y: picture.middle(Lane::Terms)?,
                kind: "timeout",
                path: "M0-6.5L6.5 0 0 6.5-6.5 0z",
                text,
                before: false,
                start: 0.0,
            })
        }
    }
}

/// Where a plan's words stand: on their side if there is room from `free` on, else on the other.
fn place(plan: &Drawn, free: f64, width: f64) -> Option<(f64, &'static str)> {
    let wide = text::sans(&plan.text, 11.5);
    if plan.before && plan.x - 9.0 - wide >= free {
        Some((-8.0, "end"))
    } else if plan.x - 7.0 >= free && plan.x + 11.0 + wide <= width {
        Some((11.0, "start"))
    } else {
        None
    }
}

/// Leases that run out beyond the right end; the first says so, if there is room.
fn beyond(picture: &Picture<'_>, free: f64) -> Html {
    let beyond = |plan: &&Scheduled| plan.time > picture.lens.to() && !picture.view.past;
    let plans = picture.view.scheduled.iter().filter(beyond);
    let plans = plans
        .filter_map(|plan| drawn(picture, plan))
        .filter(|plan| plan.before);
    let line = |(nth, plan): (usize, Drawn)| {
        let start = picture.width - text::sans(&plan.text, 11.5) - 26.0;
        let said = nth == 0 && start >= free;
        let (from, to) = (plan.start, if said { start - 6.0 } else { picture.width });
        let way = format!("M{} {}H{}", number(from), number(plan.y), number(to));
        html! {
            <g class="plan" data-kind="expiry">
                <path class="lease-line" d={way} />
                if said {
                    <text x={number(picture.width - 6.0)} y={number(plan.y + 4.0)}
                        text-anchor="end">
                        { plan.text }{ " →" }
                    </text>
                }
            </g>
        }
    };
    html! { <>{ for plans.enumerate().map(line) }</> }
}

/// The plans, earliest first. Words that would meet the plan before, or the past, drop out.
pub fn plans(picture: &Picture<'_>) -> Html {
    let now = picture.x(picture.view.at);
    let (mut free_lease, mut free_term) = (now + 4.0, now + 4.0);
    let shown = picture.view.scheduled.iter();
    let shown = shown.filter(|plan| picture.lens.shows(plan.time) && plan.time >= picture.view.at);
    let marks = shown.filter_map(|plan| drawn(picture, plan)).map(|plan| {
        let free = if plan.before {
            &mut free_lease
        } else {
            &mut free_term
        };
        let place = place(&plan, *free, picture.width).filter(|_| !picture.view.past);
        *free = match place {
            Some((x, "start")) => plan.x + x + text::sans(&plan.text, 11.5) + 6.0,
            Some(_) | None => free.max(plan.x + 9.0),
        };
        // The lease's line leads to its words, not through them.
        let foot = match place {
            Some((x, "end")) => x - text::sans(&plan.text, 11.5) - 4.0,
            Some(_) | None => -6.0,
        };
        let line = format!("M{} 0H{}", number(plan.start - plan.x), number(foot));
        html! {
            <g class="plan" data-kind={plan.kind}
                transform={format!("translate({} {})", number(plan.x), number(plan.y))}>
                <title>{ plan.text.clone() }</title>
                <path d={plan.path} />
                if plan.before && plan.start - plan.x < foot {
                    <path class="lease-line" d={line} />
                }
                if let Some((x, anchor)) = place {
                    <text x={number(x)} y="4" text-anchor={anchor}>{ plan.text }</text>
                }
            </g>
        }
    });
    let marks: Vec<Html> = marks.collect();
    html! {
        <g class="plans">
            { for marks }
            { beyond(picture, free_lease) }
        </g>
    }
}
