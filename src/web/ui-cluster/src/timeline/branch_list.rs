//! The popover that lists all branches, so that the user can switch to or rename any of them even
//! when the timeline is narrow.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::{branches::branch_label, events::TimelineEvents};
use crate::i18n::ClusterStrings as _;
use session::view::BranchSummary;
use ui_base::{
    components::{Field, IconButton},
    drawing::icon::Glyph,
    i18n::Strings,
    platform::{browser, keys::key_name},
};

/// The DOM ID of the branch list popover.
pub const BRANCH_LIST_ID: &str = "branches";
/// The DOM ID of the input for renaming a branch.
const RENAME_INPUT_ID: &str = "branch-name";

/// Opens the branch list and focuses its input when renaming starts, whether from the list or from
/// the timeline.
#[hook]
pub fn use_focus_rename_input(renaming: Option<usize>) {
    use_effect_with(renaming, |renaming| {
        if renaming.is_some() {
            let list =
                browser::document().and_then(|document| document.get_element_by_id(BRANCH_LIST_ID));
            if let Some(list) = list.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
                // The popover may already be open.
                drop(list.show_popover());
            }
            browser::focus_by_id(RENAME_INPUT_ID);
        }
    });
}

fn render_branch_name_input(
    events: &TimelineEvents,
    branch: &BranchSummary,
    strings: &'static Strings,
) -> Html {
    let (events, from) = (events.clone(), branch.name.clone());
    let stop_renaming = events.rename.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let key = key_name(&event);
        if key == "Enter" {
            let field: HtmlInputElement = event.target_unchecked_into();
            events.host.rename_branch(from.clone(), field.value());
        }
        if matches!(key.as_str(), "Enter" | "Escape") {
            event.prevent_default();
            events.rename.emit(None);
        }
    });
    html! {
        <Field><input id={RENAME_INPUT_ID} aria-label={strings.timeline().branch_name} value={branch.name.clone()}
            maxlength="40" {onkeydown} onblur={move |_: FocusEvent| stop_renaming.emit(None)} /></Field>
    }
}

/// Renders a branch's switch and rename buttons.
fn render_branch_item(
    events: &TimelineEvents,
    index: usize,
    branch: &BranchSummary,
    strings: &'static Strings,
) -> Html {
    let on_switch = {
        let (events, name) = (events.clone(), branch.name.clone());
        Callback::from(move |_: MouseEvent| events.host.switch_branch(&name))
    };
    let rename = {
        let rename = events.rename.clone();
        Callback::from(move |_: MouseEvent| rename.emit(Some(index)))
    };
    let on_f2 = {
        let rename = events.rename.clone();
        Callback::from(move |event: KeyboardEvent| {
            if key_name(&event) == "F2" {
                rename.emit(Some(index));
            }
        })
    };
    let is_current = index == events.state.borrow().view.branch;
    let label = (strings.timeline().rename)(&branch.name);
    html! {
        <>
            <button type="button" class="menu__item" aria-pressed={is_current.to_string()} onclick={on_switch}
                onkeydown={on_f2}>
                <i class="dot" />{ branch_label(branch, strings) }
            </button>
            <IconButton icon={Glyph::Pen} label={label.clone()} onclick={rename} />
        </>
    }
}

pub fn render_branch_list_popover(
    events: &TimelineEvents,
    renaming: Option<usize>,
    strings: &'static Strings,
) -> Html {
    let view = events.state.borrow().view.clone();
    let rows = view.branches.iter().enumerate().map(|(index, branch)| {
        html! {
            <li key={index}>
                if renaming == Some(index) {
                    { render_branch_name_input(events, branch, strings) }
                } else {
                    { render_branch_item(events, index, branch, strings) }
                }
            </li>
        }
    });
    html! {
        <div class="menu beside branch-list" id={BRANCH_LIST_ID} popover="auto" role="dialog"
            aria-label={strings.timeline().branches}>
            <ul>{ for rows }</ul>
        </div>
    }
}
