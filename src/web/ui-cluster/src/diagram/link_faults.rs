//! Pure queries about the network faults in the cluster view: cuts, delays, message loss, and which
//! groups keep a quorum.

use crate::i18n::ClusterStrings as _;
use session::{
    commands::{format_delay, format_percent},
    view::{Cluster, Link, Power},
};
use sim::Delay;
use ui_base::{drawing::geometry::cut, i18n::Strings};
use ui_host::faults::has_fault;

/// Returns the directed link from member `from` to member `to`.
pub fn find_link(view: &Cluster, from: usize, to: usize) -> Option<Link> {
    let is_match = |link: &&Link| link.from == from && link.to == to;
    view.links.iter().find(is_match).copied()
}

/// Returns all links to and from a member.
pub fn links_of_member(view: &Cluster, member_index: usize) -> Vec<Link> {
    let involves_member = |link: &&Link| link.from == member_index || link.to == member_index;
    view.links.iter().filter(involves_member).copied().collect()
}

/// Returns whether the link between two members is cut or degraded in either direction.
pub fn has_fault_between(view: &Cluster, a: usize, b: usize) -> bool {
    let faulty = |from, to| find_link(view, from, to).is_some_and(|link| has_fault(&link));
    faulty(a, b) || faulty(b, a)
}

/// Returns whether the link from `from` to `to` is cut.
pub fn is_cut(view: &Cluster, from: usize, to: usize) -> bool {
    find_link(view, from, to).is_some_and(|link| link.cut_since.is_some())
}

/// Returns whether the link between two members is cut in either direction.
pub fn is_cut_between(view: &Cluster, a: usize, b: usize) -> bool {
    is_cut(view, a, b) || is_cut(view, b, a)
}

/// Groups the members by connectivity, largest group first. A pair is disconnected if both
/// directions are cut, or if `extra_cuts` lists it as `(lower index, higher index)`.
pub fn connected_groups(view: &Cluster, extra_cuts: &[(usize, usize)]) -> Vec<Vec<usize>> {
    cut::connected_groups(view.members.len(), |a, b| {
        let cut = is_cut(view, a, b) && is_cut(view, b, a);
        cut || extra_cuts.contains(&(a.min(b), a.max(b)))
    })
}

/// Returns whether the number of running members in a group is more than half the number of voters.
pub fn has_quorum(view: &Cluster, group: &[usize]) -> bool {
    let is_up = |index: &&usize| {
        view.members
            .get(**index)
            .is_some_and(|member| member.power == Power::Up)
    };
    group.iter().filter(is_up).count() * 2 > view.voters
}

/// Formats groups of members in the syntax of `sim partition`, such as `infra1 infra2 / infra3`.
pub fn format_groups(view: &Cluster, groups: &[Vec<usize>]) -> String {
    let name = |index: &usize| view.member_name(*index);
    let group = |members: &Vec<usize>| members.iter().map(name).collect::<Vec<_>>().join(" ");
    groups.iter().map(group).collect::<Vec<_>>().join(" / ")
}

/// Returns one line per group that says whether it has a quorum, such as
/// `infra1 infra2: keeps quorum`.
pub fn describe_quorums(
    view: &Cluster,
    groups: &[Vec<usize>],
    strings: &'static Strings,
) -> Vec<String> {
    let strings = strings.stage();
    let describe = |group: &Vec<usize>| {
        let quorum = if has_quorum(view, group) {
            strings.keeps_quorum
        } else {
            strings.no_quorum
        };
        let names = format_groups(view, std::slice::from_ref(group));
        format!("{names}{}{quorum}", strings.colon)
    };
    groups.iter().map(describe).collect()
}

/// Describes a link's delay, loss, duplication and reordering, such as `+200ms, loses 20%`.
pub fn describe_degradation(link: &Link, strings: &'static Strings) -> String {
    let mut parts = Vec::new();
    if link.delay != Delay::default() {
        parts.push(format!("+{}", format_delay(link.delay)));
    }
    if link.loss_ppm > 0 {
        parts.push((strings.stage().loses)(&format_percent(link.loss_ppm)));
    }
    if link.duplicate_ppm > 0 {
        parts.push((strings.stage().repeats)(&format_percent(
            link.duplicate_ppm,
        )));
    }
    if link.reorder_ppm > 0 {
        parts.push((strings.stage().reorders)(&format_percent(
            link.reorder_ppm,
        )));
    }
    parts.join(strings.stage().comma)
}
