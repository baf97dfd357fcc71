//! Shows why any two majorities overlap. The user picks who stored a write and who voted.

use crate::i18n::FeatureStrings as _;
use yew::prelude::*;

use ui_base::{
    components::Segmented,
    drawing::icon::{Glyph, icon},
    platform::announce,
};
use ui_cluster::i18n::ClusterStrings as _;
use ui_host::PanelProps;

const CLUSTER_SIZES: [usize; 3] = [3, 4, 5];

/// The number of members, and the two groups as bit sets.
#[derive(Clone, Copy, PartialEq)]
struct Selection {
    members: usize,
    groups: [u8; 2],
}

impl Selection {
    /// Returns two majorities that overlap as little as possible.
    const fn new(members: usize) -> Self {
        let majority = members / 2 + 1;
        let first = (1 << majority) - 1;
        Self {
            members,
            groups: [first, first << (members - majority)],
        }
    }

    const fn contains(self, group: usize, member: usize) -> bool {
        self.groups[group] & (1 << member) != 0
    }
}

#[component]
pub(super) fn Majorities(pane: &PanelProps) -> Html {
    let (strings, state) = (pane.words.course(), use_state_eq(|| Selection::new(3)));
    let selection = *state;
    let select = |next| {
        let state = state.setter();
        move |_| state.set(next)
    };
    let sizes = selection.groups.map(|group| group.count_ones() as usize);
    let minority = sizes.iter().position(|size| 2 * size <= selection.members);
    let column = |member: usize| {
        let name = format!("infra{}", member + 1);
        let cell = |group: usize| {
            let mut toggled = selection;
            toggled.groups[group] ^= 1 << member;
            let is_picked = selection.contains(group, member);
            html! {
                <button type="button" aria-label={format!("{name}: {}", strings.groups[group])} aria-pressed={is_picked.to_string()} onclick={select(toggled)}>
                    { icon(if is_picked { Glyph::Check } else { Glyph::Plus }) }
                </button>
            }
        };
        let is_shared = selection.contains(0, member) && selection.contains(1, member);
        html! { <div data-shared={is_shared.to_string()}><span>{ &name }</span>{ cell(0) }{ cell(1) }</div> }
    };
    let on_size = {
        let state = state.setter();
        move |index: usize| state.set(Selection::new(CLUSTER_SIZES[index]))
    };
    let result = minority.map_or_else(
        || (strings.overlap)(sizes[0], sizes[1], selection.members),
        |group| strings.too_few[group].to_owned(),
    );
    html! {
        <div class="majorities" data-testid="majorities">
            <Segmented label={pane.words.picture().cluster} options={Vec::from(CLUSTER_SIZES.map(strings.members))}
                selected={selection.members - CLUSTER_SIZES[0]} onselect={on_size} />
            <div class="majorities-grid">
                <div><span />{ for strings.groups.map(|name| html! { <b>{ name }</b> }) }</div>
                { for (0..selection.members).map(column) }
            </div>
            <p role="status" aria-live="off" data-overlap={minority.is_none().to_string()}>{ announce::render_text_and_read_aloud(result) }</p>
        </div>
    }
}
