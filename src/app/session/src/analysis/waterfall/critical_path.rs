//! Computes a request's critical path: the gapless sequence of waterfall parts that it waited for.

use crate::view::{Actor, SpanKind, Waterfall, WaterfallOutcome, WaterfallSpan};
use units::Micros;

/// Computes the waterfall's critical path by walking backward from the end. Each part is assumed to
/// have waited for the last part to end before it at the same client or member. If the client got
/// no response, the walk starts at `member`, which was handling the request.
pub(super) fn compute_critical_path(
    waterfall: &mut Waterfall,
    member: Actor,
    leadership_times: &[[Option<Micros>; 2]],
) {
    let mut critical = Vec::new();
    let got_response = matches!(
        waterfall.outcome,
        WaterfallOutcome::Answered | WaterfallOutcome::Heard
    );
    let (mut actor, mut until) = (member.filter(|_| !got_response), waterfall.ends);
    if !got_response && let Some(index) = in_flight_client_part(waterfall) {
        let part = waterfall.parts[index];
        critical.push(index);
        (actor, until) = (part.from, part.begins);
    }
    loop {
        let parts = waterfall.parts.iter().enumerate();
        let before = parts.filter(|(index, part)| {
            part.to == actor && part.ends <= until && !part.lost && !critical.contains(index)
        });
        // If two parts ended at the same time, choose the one that began last.
        let before = before.max_by_key(|(_, part)| (part.ends, part.begins));
        let since = before.map_or(waterfall.begins, |(_, part)| part.ends);
        let before = before.map(|(index, part)| (index, part.from, part.begins));
        if since < until {
            let next = critical.last().map(|index| waterfall.parts[*index].what);
            let leadership_times = actor.and_then(|index| leadership_times.get(index)).copied();
            let kind = wait_kind(next, leadership_times.unwrap_or_default(), since);
            critical.push(add_wait_part(waterfall, kind, (actor, since, until)));
        }
        let Some((index, from, begins)) = before else {
            break;
        };
        critical.push(index);
        (actor, until) = (from, begins);
    }
    critical.reverse();
    waterfall.critical = critical;
    let ends = waterfall.ends;
    for part in &mut waterfall.parts {
        part.ends = part.ends.min(ends).max(part.begins);
    }
}

/// Returns the index of the last part involving the client that is still in progress when the
/// waterfall ends.
fn in_flight_client_part(waterfall: &Waterfall) -> Option<usize> {
    let involves_client = |part: &WaterfallSpan| part.from.is_none() || part.to.is_none();
    let mut parts = waterfall.parts.iter();
    parts.rposition(|part| part.ends > waterfall.ends && !part.lost && involves_client(part))
}

/// Classifies the idle period between `since` and the `next` part by its cause.
fn wait_kind(
    next: Option<SpanKind>,
    [leaderless_at, leader_at]: [Option<Micros>; 2],
    since: Micros,
) -> SpanKind {
    if next == Some(SpanKind::Events) {
        SpanKind::History
    } else if leaderless_at.is_some_and(|at| at > since) {
        SpanKind::Leaderless
    } else if leader_at.is_some_and(|at| at > since) {
        SpanKind::Others
    } else {
        SpanKind::Wait
    }
}

/// Adds a part for a period in which the request made no progress, and returns its index.
fn add_wait_part(
    waterfall: &mut Waterfall,
    kind: SpanKind,
    (actor, begins, ends): (Actor, Micros, Micros),
) -> usize {
    waterfall.parts.push(WaterfallSpan {
        what: kind,
        from: actor,
        to: actor,
        begins,
        ends,
        lost: false,
    });
    waterfall.parts.len() - 1
}
