//! The parts that a request waited for, one after another, without a gap.

use crate::view::{Actor, Part, PartKind, Waterfall, WayEnd};
use units::Micros;

/// From the end back: what ended last at whoever did the next thing is what that waited for.
/// `member` has the request, where its client has no answer.
pub(super) fn trace(way: &mut Waterfall, member: Actor, led: &[[Option<Micros>; 2]]) {
    let mut critical = Vec::new();
    let told = matches!(way.outcome, WayEnd::Answered | WayEnd::Heard);
    let (mut who, mut by) = (member.filter(|_| !told), way.ends);
    if !told && let Some(place) = under_way(way) {
        let part = way.parts[place];
        critical.push(place);
        (who, by) = (part.from, part.begins);
    }
    loop {
        let parts = way.parts.iter().enumerate();
        let before = parts.filter(|(place, part)| {
            part.to == who && part.ends <= by && !part.lost && !critical.contains(place)
        });
        // Of two that ended together, the one that began last.
        let before = before.max_by_key(|(_, part)| (part.ends, part.begins));
        let since = before.map_or(way.begins, |(_, part)| part.ends);
        let before = before.map(|(place, part)| (place, part.from, part.begins));
        if since < by {
            let next = critical.last().map(|place| way.parts[*place].what);
            let led = who.and_then(|place| led.get(place)).copied();
            let what = why(next, led.unwrap_or_default(), since);
            critical.push(wait(way, what, (who, since, by)));
        }
        let Some((place, from, begins)) = before else {
            break;
        };
        critical.push(place);
        (who, by) = (from, begins);
    }
    critical.reverse();
    way.critical = critical;
    let ends = way.ends;
    for part in &mut way.parts {
        part.ends = part.ends.min(ends).max(part.begins);
    }
}

/// What is on its way between the client and its member when nobody knows more.
fn under_way(way: &Waterfall) -> Option<usize> {
    let touches = |part: &Part| part.from.is_none() || part.to.is_none();
    let mut parts = way.parts.iter();
    parts.rposition(|part| part.ends > way.ends && !part.lost && touches(part))
}

/// Why nothing moved from then on, up to the next part.
fn why(next: Option<PartKind>, [alone, leads]: [Option<Micros>; 2], since: Micros) -> PartKind {
    if next == Some(PartKind::Events) {
        PartKind::History
    } else if alone.is_some_and(|at| at > since) {
        PartKind::Leaderless
    } else if leads.is_some_and(|at| at > since) {
        PartKind::Others
    } else {
        PartKind::Wait
    }
}

/// Adds the time in which nothing of the request moved.
fn wait(
    way: &mut Waterfall,
    what: PartKind,
    (who, begins, ends): (Actor, Micros, Micros),
) -> usize {
    way.parts.push(Part {
        what,
        from: who,
        to: who,
        begins,
        ends,
        lost: false,
    });
    way.parts.len() - 1
}
