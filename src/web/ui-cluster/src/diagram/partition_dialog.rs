//! The dialog that partitions the cluster by selecting members. It is the keyboard and touch
//! alternative to dragging a line across the cluster diagram.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{
    link_faults::{describe_quorums, format_groups},
    menu::render_menu_popover,
    overlay::{MenuContext, Overlay, StageAction},
};
use crate::i18n::ClusterStrings as _;
use session::view::Cluster;
use ui_base::{
    components::{Button, Variant},
    platform::announce,
};

/// Splits the member indexes by the bitmask `selected`: first the unselected members, then the
/// selected ones. An empty side is omitted.
pub fn split_members_by_selection(view: &Cluster, selected: u32) -> Vec<Vec<usize>> {
    let side = |is_selected: bool| {
        let members = 0..view.members.len();
        let on_side = members.filter(|index| (selected >> index & 1 == 1) == is_selected);
        on_side.collect::<Vec<usize>>()
    };
    let sides = [side(false), side(true)];
    sides.into_iter().filter(|side| !side.is_empty()).collect()
}

/// Renders the checkbox that selects one member.
fn render_member_checkbox(
    menu: &MenuContext<'_>,
    selected: u32,
    (index, name): (usize, &str),
) -> Html {
    let bit = 1_u32 << index;
    let onchange = menu.on_action.reform(move |event: Event| {
        let is_checked = event
            .target_dyn_into::<HtmlInputElement>()
            .is_some_and(|element| element.checked());
        let rest = selected & !bit;
        StageAction::Open(Overlay::PartitionDialog(if is_checked {
            rest | bit
        } else {
            rest
        }))
    });
    html! {
        <label class="list__row">
            <input type="checkbox" checked={selected & bit != 0} {onchange} />
            { name }
        </label>
    }
}

/// Renders the partition dialog, with a preview of which side would keep a quorum.
pub fn render_partition_dialog(menu: &MenuContext<'_>, view: &Cluster, selected: u32) -> Html {
    let strings = menu.strings.stage();
    let sides = split_members_by_selection(view, selected);
    let is_valid = sides.len() > 1;
    let command = format!("sim partition {}", format_groups(view, &sides));
    let on_action = menu.on_action.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if is_valid {
            on_action.emit(StageAction::RunCommands(vec![command.clone()]));
        }
    });
    let names = view
        .members
        .iter()
        .map(|member| member.name.as_str())
        .enumerate();
    let children = html! {
        <div class="split">
            <fieldset>
                <legend>{ strings.one_side }</legend>
                { for names.map(|member| render_member_checkbox(menu, selected, member)) }
            </fieldset>
            <div role="status" aria-live="off" class="split-preview">
                if is_valid {
                    { for describe_quorums(view, &sides, menu.strings).into_iter()
                        .map(|text| html! { <p>{ announce::render_text_and_read_aloud(text) }</p> }) }
                } else {
                    <p>{ strings.choose_some }</p>
                }
            </div>
            <Button variant={Variant::Primary} is_unavailable={!is_valid} {onclick}>
                { strings.do_partition }
            </Button>
        </div>
    };
    render_menu_popover(menu, "dialog", strings.cut_links.to_owned(), children)
}
