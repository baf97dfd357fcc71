//! What a Workbench tab adds to the store picture. There, the selection is the revision that all
//! panels follow, and the tab shows its details.

use yew::prelude::*;

use super::{controls::Controls, layout::window_span};
use crate::revisions::followed;

#[derive(Clone, PartialEq)]
pub struct Workbench {
    /// The member whose store is shown.
    pub member: usize,
    /// The tab's own controls. With these, the toolbar and its filter are always shown.
    pub tools: Option<Html>,
    /// The initial position of the Internals switch.
    pub shows_internals: bool,
    /// Receives the read line's revision whenever it comes to rest. `None` is now.
    pub on_read: Callback<Option<u64>>,
}

/// Selects the revision that is followed, and reports the read line to the tab.
#[hook]
pub(super) fn use_workbench(
    workbench: Option<&Workbench>,
    controls: &Controls,
    read: Option<u64>,
    width: f64,
) {
    let select = controls.update(|state, view, selection| match selection {
        Some(selection) => state.reveal(selection, view),
        None => state.selected = None,
    });
    let selection = controls.follow.as_ref().map(followed);
    // A picture of another width has another window.
    use_effect_with((selection, window_span(width)), move |(selection, _)| {
        if let Some(selection) = selection.clone() {
            select.emit(selection.map(|(key, revision)| (key, revision.main)));
        }
    });
    let on_read = workbench.map(|workbench| workbench.on_read.clone());
    use_effect_with(
        (read, controls.state.is_dragging),
        move |(read, is_dragging)| {
            if let Some(on_read) = on_read.filter(|_| !is_dragging) {
                on_read.emit(*read);
            }
        },
    );
}
