//! What is in force on the links, read from the view: cuts, delays, losses, and who keeps a quorum.
//!
//! Pure.

use crate::{geometry::cut, i18n::Words};
use session::{
    commands::{longer, percent},
    view::{Cluster, Link, Power},
};
use sim::Delay;

/// The link from one member to another.
pub fn link(view: &Cluster, from: usize, to: usize) -> Option<Link> {
    let is_it = |link: &&Link| link.from == from && link.to == to;
    view.links.iter().find(is_it).copied()
}

/// The links to and from a member.
pub fn of_member(view: &Cluster, nth: usize) -> Vec<Link> {
    let own = |link: &&Link| link.from == nth || link.to == nth;
    view.links.iter().filter(own).copied().collect()
}

/// Whether anything is in force on a link.
pub fn in_force(link: &Link) -> bool {
    link.cut_since.is_some() || slow_or_lossy(link)
}

/// Whether a link is slow, or loses, repeats or reorders messages.
pub fn slow_or_lossy(link: &Link) -> bool {
    let parts = [link.loss_ppm, link.duplicate_ppm, link.reorder_ppm];
    parts.iter().any(|ppm| *ppm > 0) || link.delay != Delay::default()
}

/// The lanes with words beside them: from, to.
pub fn faulty(view: &Cluster) -> Vec<(usize, usize)> {
    let slow = view.links.iter().filter(|link| slow_or_lossy(link));
    slow.map(|link| (link.from, link.to)).collect()
}

/// Whether anything is in force on either direction of a pair.
pub fn both(view: &Cluster, a: usize, b: usize) -> bool {
    let faulty = |from, to| link(view, from, to).is_some_and(|link| in_force(&link));
    faulty(a, b) || faulty(b, a)
}

/// Whether a direction is cut.
pub fn is_cut(view: &Cluster, from: usize, to: usize) -> bool {
    link(view, from, to).is_some_and(|link| link.cut_since.is_some())
}

/// Members that still reach each other, the largest group first, where these pairs are cut too.
pub fn groups(view: &Cluster, too: &[(usize, usize)]) -> Vec<Vec<usize>> {
    cut::groups(view.members.len(), |a, b| {
        let cut = is_cut(view, a, b) && is_cut(view, b, a);
        cut || too.contains(&(a.min(b), a.max(b)))
    })
}

/// Whether a group's running members are a majority of all voters.
pub fn keeps_quorum(view: &Cluster, group: &[usize]) -> bool {
    let up = |place: &&usize| {
        view.members
            .get(**place)
            .is_some_and(|member| member.power == Power::Up)
    };
    group.iter().filter(up).count() * 2 > view.voters
}

/// Groups in words: `infra1 infra2 / infra3`, as `sim partition` takes them.
pub fn named(view: &Cluster, groups: &[Vec<usize>]) -> String {
    let name = |place: &usize| view.name(*place);
    let group = |members: &Vec<usize>| members.iter().map(name).collect::<Vec<_>>().join(" ");
    groups.iter().map(group).collect::<Vec<_>>().join(" / ")
}

/// Each group with whether it keeps a quorum: `infra1 infra2: keeps quorum`.
pub fn foretold(view: &Cluster, groups: &[Vec<usize>], words: &'static Words) -> Vec<String> {
    let words = &words.stage;
    let one = |group: &Vec<usize>| {
        let quorum = if keeps_quorum(view, group) {
            words.keeps_quorum
        } else {
            words.no_quorum
        };
        let names = named(view, std::slice::from_ref(group));
        format!("{names}{}{quorum}", words.colon)
    };
    groups.iter().map(one).collect()
}

/// What slows or thins a link: `+200ms, loses 20%`.
pub fn effects(link: &Link, words: &'static Words) -> String {
    let mut said = Vec::new();
    if link.delay != Delay::default() {
        said.push(format!("+{}", longer(link.delay)));
    }
    if link.loss_ppm > 0 {
        said.push((words.stage.loses)(&percent(link.loss_ppm)));
    }
    if link.duplicate_ppm > 0 {
        said.push((words.stage.repeats)(&percent(link.duplicate_ppm)));
    }
    if link.reorder_ppm > 0 {
        said.push((words.stage.reorders)(&percent(link.reorder_ppm)));
    }
    said.join(words.stage.comma)
}
