//! The handle with which the user pulls a sheet up, or pushes it down.

use std::cell::Cell;

use web_sys::Element;
use yew::prelude::*;

use ui_base::command::{LayoutCommand, frame::Sheet};
use ui_host::PanelProps;

/// A pointer that has moved this many pixels drags, and does not tap.
const DRAG_DISTANCE: i32 = 16;

#[hook]
pub(super) fn use_handle(pane: &PanelProps, sheet: Option<Sheet>) -> Html {
    // Where the pointer went down, and whether it has dragged since.
    let gesture = use_memo((), |()| Cell::new((0, false)));
    let Some(Sheet { is_raised, .. }) = sheet else {
        return Html::default();
    };
    let [pressed, released] = [gesture.clone(), gesture.clone()];
    let [drag_host, tap_host] = [pane.host.clone(), pane.host.clone()];
    let onpointerdown = move |event: PointerEvent| {
        pressed.set((event.client_y(), false));
        let handle: Element = event.target_unchecked_into();
        drop(handle.set_pointer_capture(event.pointer_id()));
    };
    let onpointerup = move |event: PointerEvent| {
        let distance = event.client_y() - released.get().0;
        if distance.abs() >= DRAG_DISTANCE {
            released.set((0, true));
            drag_host.dispatch(LayoutCommand::RaiseSheet(distance < 0));
        }
    };
    let onclick = move |_| {
        if !gesture.take().1 {
            tap_host.dispatch(LayoutCommand::RaiseSheet(!is_raised));
        }
    };
    let label = pane.words.app.sheet_handle[usize::from(is_raised)];
    html! { <button type="button" class="place__handle" aria-label={label} {onpointerdown} {onpointerup} {onclick} /> }
}
