//! Which walls stand between the members, read from the links of the view.
//!
//! Pure: a cut is state of the world; where its wall is drawn is geometry.

use super::in_force::{groups, link};
use crate::geometry::stage::{Layout, Shape, Wall, wall_across, wall_around, wall_between};
use session::view::{Cluster, Link};
use units::Micros;

/// One wall with what it stopped.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// Where it stands.
    pub wall: Wall,
    /// Messages lost at it.
    pub lost: u64,
    pub since: Micros,
    /// Whether only one direction is cut.
    pub one_way: Option<(usize, usize)>,
    /// The pairs that it stands between.
    pub pairs: Vec<(usize, usize)>,
}

/// What a set of links lost since its first cut.
fn total(links: &[Link]) -> (u64, Micros) {
    let lost = links.iter().map(|link| link.lost).sum();
    let since = links.iter().filter_map(|link| link.cut_since).min();
    (lost, since.unwrap_or_default())
}

/// The walls that each part a whole group from all others, where it lies so that one can. The
/// largest group needs none of its own.
fn around_groups(view: &Cluster, layout: &Layout) -> Vec<(Vec<usize>, Wall)> {
    let groups = groups(view, &[]);
    let wall = |group: &Vec<usize>| match (layout.shape, group.as_slice()) {
        (Shape::Around, _) => wall_across(layout, group),
        (_, [alone]) if groups.len() == 2 && view.members.len() > 2 => wall_around(layout, *alone),
        _ => None,
    };
    let smaller = groups.iter().skip(1);
    smaller
        .filter_map(|group| Some((group.clone(), wall(group)?)))
        .collect()
}

/// Every wall.
pub fn cuts(view: &Cluster, layout: &Layout) -> Vec<Cut> {
    let mut cuts: Vec<Cut> = Vec::new();
    let mut walled: Vec<(usize, usize)> = Vec::new();
    let members = 0..view.members.len();
    for (group, wall) in around_groups(view, layout) {
        let others = members.clone().filter(|other| !group.contains(other));
        let pairs = others.flat_map(|other| group.iter().map(move |own| (*own, other)));
        let pairs: Vec<(usize, usize)> = pairs
            .filter(|(own, other)| !walled.contains(&(*other, *own)))
            .collect();
        let both = pairs.iter().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
        let links: Vec<Link> = both.filter_map(|(a, b)| link(view, a, b)).collect();
        let (lost, since) = total(&links);
        walled.extend(&pairs);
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
            if !walled.contains(&(a, b)) && !walled.contains(&(b, a)) {
                cuts.extend(pair(view, layout, a, b));
            }
        }
    }
    cuts
}

/// The walls of one pair.
fn pair(view: &Cluster, layout: &Layout, a: usize, b: usize) -> Vec<Cut> {
    let cut = |from: usize, to: usize| link(view, from, to).filter(|link| link.cut_since.is_some());
    match (cut(a, b), cut(b, a)) {
        (Some(forth), Some(back)) => {
            let (lost, since) = total(&[forth, back]);
            let wall = wall_between(layout, a, b, true);
            vec![Cut {
                wall,
                lost,
                since,
                one_way: None,
                pairs: vec![(a, b)],
            }]
        }
        (Some(one), None) | (None, Some(one)) => {
            let (lost, since) = total(&[one]);
            let wall = wall_between(layout, one.from, one.to, false);
            vec![Cut {
                wall,
                lost,
                since,
                one_way: Some((one.from, one.to)),
                pairs: vec![(one.from, one.to)],
            }]
        }
        (None, None) => Vec::new(),
    }
}
