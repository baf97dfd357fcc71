//! Geometry for partitioning the cluster by drawing a line across the diagram: the links that the
//! line cuts, and the groups of members that remain connected.

use super::{Point, members::Layout};
use units::Arrange;

/// Returns the pairs of members whose link the line from `a` to `b` crosses, each with the lower
/// index first.
pub fn crossed_links(layout: &Layout, a: Point, b: Point) -> Vec<(usize, usize)> {
    layout
        .pairs()
        .filter(|(low, high)| {
            segments_intersect((a, b), (layout.members[*low], layout.members[*high]))
        })
        .collect()
}

/// Returns a cross product whose sign tells which side of the line from `a` to `b` the point is on.
fn side_of_line(a: Point, b: Point, point: Point) -> f64 {
    (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)
}

/// Whether two line segments intersect.
fn segments_intersect((a, b): (Point, Point), (c, d): (Point, Point)) -> bool {
    let straddles = |a, b, c, d| (side_of_line(a, b, c) > 0.0) != (side_of_line(a, b, d) > 0.0);
    straddles(a, b, c, d) && straddles(c, d, a, b)
}

/// Returns the connected components of the members, where `is_cut` tells whether a pair has no
/// link. Each group is sorted. Larger groups come first, and ties go to the group with the lowest
/// member index.
pub fn connected_groups(members: usize, is_cut: impl Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
    let mut unassigned: Vec<usize> = (0..members).collect();
    let mut groups: Vec<Vec<usize>> = Vec::new();
    while let Some(first) = unassigned.first().copied() {
        let mut group = vec![first];
        unassigned.retain(|member| *member != first);
        let mut next = 0;
        while let Some(member) = group.get(next).copied() {
            let reached = unassigned.iter().filter(|other| !is_cut(member, **other));
            group.extend(reached.copied().collect::<Vec<_>>());
            unassigned.retain(|member| !group.contains(member));
            next += 1;
        }
        group.arrange();
        let larger = groups.iter().take_while(|other| other.len() >= group.len());
        groups.insert(larger.count(), group);
    }
    groups
}
