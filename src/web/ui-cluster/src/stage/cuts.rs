//! Groups the cut links into the cuts that one click heals.

use crate::diagram::link_faults::{connected_groups, find_link};
use session::view::{Cluster, Link};
use units::Micros;

/// The links around one side of a partition, or a single cut link.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// The number of messages lost on the cut links.
    pub lost: u64,
    pub since: Micros,
    /// The sender and receiver indexes if only one direction is cut, or `None` for a two-way cut.
    pub one_way: Option<(usize, usize)>,
    /// The pairs of member indexes that the cut separates.
    pub pairs: Vec<(usize, usize)>,
}

impl Cut {
    /// Returns `None` if no link between these pairs is cut.
    fn between(view: &Cluster, pairs: Vec<(usize, usize)>) -> Option<Self> {
        let directions = pairs.iter().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
        let links = directions.filter_map(|(from, to)| find_link(view, from, to));
        let links: Vec<Link> = links.filter(|link| link.cut_since.is_some()).collect();
        let one_way = (links.len() == 1).then(|| (links[0].from, links[0].to));
        Some(Self {
            lost: links.iter().map(|link| link.lost).sum(),
            since: links.iter().filter_map(|link| link.cut_since).min()?,
            one_way,
            pairs: one_way.map_or(pairs, |pair| vec![pair]),
        })
    }
}

/// Returns a cut around each partition group but the largest, then one for each other cut link
/// among `pairs`.
pub fn compute_cuts(view: &Cluster, mut pairs: Vec<(usize, usize)>) -> Vec<Cut> {
    let mut cuts = Vec::new();
    for group in connected_groups(view, &[]).iter().skip(1) {
        let leaves_group = |(a, b): &(usize, usize)| group.contains(a) != group.contains(b);
        let inside_first = |(a, b)| if group.contains(&a) { (a, b) } else { (b, a) };
        let border = pairs.iter().copied().filter(leaves_group).map(inside_first);
        cuts.extend(Cut::between(view, border.collect()));
        pairs.retain(|pair| !leaves_group(pair));
    }
    cuts.extend(
        pairs
            .into_iter()
            .filter_map(|pair| Cut::between(view, vec![pair])),
    );
    cuts
}
