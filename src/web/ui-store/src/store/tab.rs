//! Embeds the store diagram in a tab of the details. There, all panels highlight
//! the selected revision, and the tab shows that revision's details.

use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct TabOptions {
    /// The index of the member whose store is shown.
    pub member: usize,
    /// Extra toolbar controls from the tab. If there are any, the toolbar and its key filter are
    /// always shown.
    pub tools: Option<Html>,
    /// Called when the user picks another revision to read at, except during a drag. `None` means
    /// the current revision.
    pub on_read: Callback<Option<u64>>,
}

/// Tells the enclosing tab which revision the user is reading at.
#[hook]
pub(super) fn use_read_report(tab: Option<&TabOptions>, read: Option<u64>, is_dragging: bool) {
    let on_read = tab.map(|tab| tab.on_read.clone());
    use_effect_with((read, is_dragging), move |(read, is_dragging)| {
        if let Some(on_read) = on_read.filter(|_| !is_dragging) {
            on_read.emit(*read);
        }
    });
}
