//! Computes the walls, which are the lines that the cluster diagram draws across cut links.
//!
//! These are pure functions. Which links are cut is simulation state, and the `geometry` module
//! decides where each wall is drawn.

use super::link_faults::{connected_groups, find_link};
use session::view::{Cluster, Link};
use ui_base::drawing::geometry::stage::{
    Arrangement, Barrier, Layout, barrier_across_link, barrier_around_group, barrier_around_member,
};
use units::Micros;

/// A network cut, drawn as one wall between members.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// The position and shape of the wall.
    pub wall: Barrier,
    /// The number of messages lost on the cut links.
    pub lost: u64,
    pub since: Micros,
    /// The sender and receiver indexes if only one direction is cut, or `None` for a two-way cut.
    pub one_way: Option<(usize, usize)>,
    /// The pairs of member indexes that the wall separates.
    pub pairs: Vec<(usize, usize)>,
}

/// Returns the total number of messages lost on these links, and the time of the earliest cut.
fn summarize_losses(links: &[Link]) -> (u64, Micros) {
    let lost = links.iter().map(|link| link.lost).sum();
    let since = links.iter().filter_map(|link| link.cut_since).min();
    (lost, since.unwrap_or_default())
}

/// Returns each partition group that a single wall can separate from all other members, together
/// with that wall. The largest group needs no wall of its own.
fn walls_around_partition_groups(view: &Cluster, layout: &Layout) -> Vec<(Vec<usize>, Barrier)> {
    let groups = connected_groups(view, &[]);
    let wall = |group: &Vec<usize>| match (layout.arrangement, group.as_slice()) {
        (Arrangement::Ellipse, _) => barrier_around_group(layout, group),
        (_, [isolated]) if groups.len() == 2 && view.members.len() > 2 => {
            barrier_around_member(layout, *isolated)
        }
        _ => None,
    };
    let smaller = groups.iter().skip(1);
    smaller
        .filter_map(|group| Some((group.clone(), wall(group)?)))
        .collect()
}

/// Returns all cuts to draw: the walls around whole groups first, then one for each remaining pair
/// of members with a cut link.
pub fn compute_cuts(view: &Cluster, layout: &Layout) -> Vec<Cut> {
    let mut cuts: Vec<Cut> = Vec::new();
    let mut covered_pairs: Vec<(usize, usize)> = Vec::new();
    let members = 0..view.members.len();
    for (group, wall) in walls_around_partition_groups(view, layout) {
        let others = members.clone().filter(|other| !group.contains(other));
        let pairs = others.flat_map(|other| group.iter().map(move |member| (*member, other)));
        let pairs: Vec<(usize, usize)> = pairs
            .filter(|(member, other)| !covered_pairs.contains(&(*other, *member)))
            .collect();
        let directions = pairs.iter().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
        let links: Vec<Link> = directions
            .filter_map(|(a, b)| find_link(view, a, b))
            .collect();
        let (lost, since) = summarize_losses(&links);
        covered_pairs.extend(&pairs);
        cuts.push(Cut {
            wall,
            lost,
            since,
            one_way: None,
            pairs,
        });
    }
    for a in members {
        for b in a + 1..view.members.len() {
            if !covered_pairs.contains(&(a, b)) && !covered_pairs.contains(&(b, a)) {
                cuts.extend(cut_between(view, layout, a, b));
            }
        }
    }
    cuts
}

/// Returns the cut between members `a` and `b`. The result is empty if neither direction is cut.
fn cut_between(view: &Cluster, layout: &Layout, a: usize, b: usize) -> Vec<Cut> {
    let cut =
        |from: usize, to: usize| find_link(view, from, to).filter(|link| link.cut_since.is_some());
    match (cut(a, b), cut(b, a)) {
        (Some(forward), Some(backward)) => {
            let (lost, since) = summarize_losses(&[forward, backward]);
            let wall = barrier_across_link(layout, a, b, true);
            vec![Cut {
                wall,
                lost,
                since,
                one_way: None,
                pairs: vec![(a, b)],
            }]
        }
        (Some(cut_link), None) | (None, Some(cut_link)) => {
            let (lost, since) = summarize_losses(&[cut_link]);
            let wall = barrier_across_link(layout, cut_link.from, cut_link.to, false);
            vec![Cut {
                wall,
                lost,
                since,
                one_way: Some((cut_link.from, cut_link.to)),
                pairs: vec![(cut_link.from, cut_link.to)],
            }]
        }
        (None, None) => Vec::new(),
    }
}
