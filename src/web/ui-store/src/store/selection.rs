//! Connects the store diagram's selection with the inspector, and returns to the present after a write.

use yew::prelude::*;

use super::inspector::Inspector;
use super::{StoreDiagram, controls::StoreControls, layout::visible_revision_count};
use inspect::Subject;
use ui_host::PanelProps;

/// Selects the subject of the screen's inspector. `subject` is `None` if the diagram has its own.
#[hook]
pub(super) fn use_shared_subject(
    controls: &StoreControls,
    subject: Option<Option<Subject>>,
    width: f64,
) {
    let controls = controls.clone();
    // The visible range depends on the width, so reveal the selection again after a resize.
    use_effect_with(
        (subject, visible_revision_count(width)),
        move |(subject, _)| {
            if let Some(subject) = subject.clone() {
                controls
                    .handle
                    .update(|state| state.select_and_reveal(subject, &controls.view));
            }
        },
    );
}

/// Leaves the past when a revision follows an input that the user made while looking at it. Writes of
/// other clients leave the picture where it is. `input_count` is `None` in a lesson, which decides itself.
#[hook]
pub(super) fn use_return_after_write(controls: &StoreControls, input_count: Option<usize>) {
    let place = {
        let state = controls.handle.state.borrow();
        (state.read, state.until)
    };
    let inputs_on_arrival = *use_memo(place, |_| input_count);
    let controls = controls.clone();
    use_effect_with(controls.view.revision, move |_| {
        if place != (None, None) && inputs_on_arrival != input_count {
            controls.update(|state, _| state.look_ahead(0));
        }
    });
}

/// Renders the inspector over the half of the diagram that does not contain the selected row.
pub(super) fn render_own_inspector(
    pane: &PanelProps,
    diagram: &StoreDiagram<'_>,
    controls: &StoreControls,
) -> Option<Html> {
    // A puzzle's goal must not give away which keys its watches cover.
    let is_compared = diagram
        .presentation
        .is_some_and(|step| step.compared.is_some());
    let subject = diagram
        .selected
        .filter(|subject| !(is_compared && matches!(subject, Subject::Watch { .. })))?
        .clone();
    let is_low = diagram
        .most_relevant_row_y()
        .is_some_and(|y| y > diagram.layout.size.h / 2.0 + 1.0);
    let on_select = controls.updater(|state, view, subject| state.select_and_reveal(subject, view));
    let member = pane.host.read(session::Session::best_informed_member);
    Some(html! {
        <div class="panel store-detail" data-side={if is_low { "top" } else { "bottom" }}>
            <Inspector pane={pane.clone()} {subject} {member} {on_select} />
        </div>
    })
}
