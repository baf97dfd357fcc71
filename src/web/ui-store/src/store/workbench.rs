//! Embeds the store diagram in an inspector tab of the Workbench view. There, all panels highlight
//! the selected revision, and the tab shows that revision's details.

use yew::prelude::*;

use super::{controls::StoreControls, layout::visible_revision_count};
use ui_host::follow::selected_revision;

#[derive(Clone, PartialEq)]
pub struct WorkbenchOptions {
    /// The index of the member whose store is shown.
    pub member: usize,
    /// Extra toolbar controls from the tab. If there are any, the toolbar and its key filter are
    /// always shown.
    pub tools: Option<Html>,
    /// Whether the Internals switch is initially on.
    pub shows_internals: bool,
    /// Called when the user picks another revision to read at, except during a drag. `None` means
    /// the current revision.
    pub on_read: Callback<Option<u64>>,
}

/// Keeps the diagram in sync with the other panels of the Workbench view. It selects the revision
/// that they highlight, and tells the enclosing tab which revision the user is reading at.
#[hook]
pub(super) fn use_workbench_sync(
    workbench: Option<&WorkbenchOptions>,
    controls: &StoreControls,
    read: Option<u64>,
    width: f64,
) {
    let select = controls.state_updater(|state, view, selection| match selection {
        Some(selection) => state.select_and_reveal(selection, view),
        None => state.selected = None,
    });
    let selection = controls.follow.as_ref().map(selected_revision);
    // The visible range depends on the width, so reveal the selection again after a resize.
    use_effect_with(
        (selection, visible_revision_count(width)),
        move |(selection, _)| {
            if let Some(selection) = selection.clone() {
                select.emit(selection.map(|(key, revision)| (key, revision.main)));
            }
        },
    );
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
