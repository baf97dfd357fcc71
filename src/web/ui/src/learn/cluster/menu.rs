//! The short menus of a member and of a link: only the faults and repairs that apply now.

use yew::prelude::*;

use crate::stage::{
    menu::{Item, item, menu},
    node_menu::{Deed, MemberState},
    open::{Act, Menu, Open},
};
use session::view::Cluster;

pub(super) fn fault_menu(
    shown: &Menu<'_>,
    cluster: &Cluster,
    is_cut: impl Fn(usize, usize) -> bool,
) -> Html {
    let words = &shown.words.learn;
    let entry = |deed: &'static str, label: &str, act| {
        item(
            shown,
            Item {
                deed,
                label: label.to_owned(),
                ..Item::default()
            },
            act,
        )
    };
    match shown.open {
        Open::Member(index) => {
            let state = MemberState::of(cluster, index);
            let deeds = [
                Deed::Kill,
                Deed::Restart,
                Deed::Freeze,
                Deed::Thaw,
                Deed::Isolate,
                Deed::Heal,
            ];
            let all = deeds.into_iter().zip(words.member_actions);
            let possible = all.filter(|(deed, _)| deed.refused(state, shown.words).is_none());
            let items =
                possible.map(|(deed, label)| entry(deed.word(), label, deed.act(cluster, index)));
            menu(
                shown,
                (shown.words.stage.actions)(cluster.name(index)),
                items.collect(),
            )
        }
        Open::Link(a, b) => {
            let (is_cut, a, b) = (is_cut(a, b), cluster.name(a), cluster.name(b));
            let (verb, label) = if is_cut {
                ("heal", words.repair_link)
            } else {
                ("cut", words.cut_link)
            };
            let item = entry(verb, label, Act::Lines(vec![format!("sim {verb} {a} {b}")]));
            menu(shown, (words.link)(a, b, is_cut), item)
        }
        _ => Html::default(),
    }
}
