//! Computes a request's critical path: the gapless sequence of waterfall parts that it waited for.

use crate::view::{Actor, SpanKind, Waterfall, WaterfallOutcome, WaterfallSpan};
use units::Micros;

/// What a member knows about the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Leadership {
    Leaderless,
    Leads,
    /// The member follows a leader, or is down.
    Other,
}

/// Computes the waterfall's critical path by walking backward from the end. Each part is assumed to
/// have waited for the last part to end before it at the same client or member. If the client got
/// no response, the walk starts at `member`, which was handling the request.
pub(super) fn compute_critical_path(
    waterfall: &mut Waterfall,
    member: Actor,
    roles: &[Vec<(Micros, Leadership)>],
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
            let changes = actor.and_then(|index| roles.get(index));
            let waits = classify_wait(next, changes.map_or(&[], Vec::as_slice), (since, until));
            for (kind, begins, ends) in waits.into_iter().rev() {
                critical.push(add_wait_part(waterfall, kind, (actor, begins, ends)));
            }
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

/// Splits the idle period before the `next` part where its member's role changes, and returns the kind,
/// start and end of each piece. A member that becomes the leader meanwhile is not waiting for the others:
/// the request may be lost.
fn classify_wait(
    next: Option<SpanKind>,
    changes: &[(Micros, Leadership)],
    (since, until): (Micros, Micros),
) -> Vec<(SpanKind, Micros, Micros)> {
    if next == Some(SpanKind::Events) {
        return vec![(SpanKind::History, since, until)];
    }
    let (earlier, later) = changes.split_at(changes.partition_point(|(at, _)| *at <= since));
    let first = match earlier.last() {
        Some((_, Leadership::Leaderless)) => SpanKind::Leaderless,
        Some((_, Leadership::Leads)) => SpanKind::Others,
        Some((_, Leadership::Other)) | None => SpanKind::Wait,
    };
    let mut waits = vec![(first, since, until)];
    for (at, role) in later.iter().take_while(|(at, _)| *at < until) {
        let kind = match role {
            Leadership::Leaderless => SpanKind::Leaderless,
            Leadership::Leads | Leadership::Other => SpanKind::Wait,
        };
        if let Some(last) = waits.last_mut().filter(|last| last.0 != kind) {
            last.2 = *at;
            waits.push((kind, *at, until));
        }
    }
    waits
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
