//! Connects the store diagram's selection with the inspector, and returns to the present after a write.

use std::cell::RefCell;

use yew::prelude::*;

use super::inspector::Inspector;
use super::{StoreDiagram, controls::StoreControls, layout::visible_revision_count};
use playground_logic::Subject;
use ui_host::PanelProps;

/// What is selected, and how to select something else.
#[derive(Clone)]
pub(super) struct Selection {
    pub(super) subject: Option<Subject>,
    pub(super) select: Callback<Option<Subject>>,
}

impl Selection {
    /// Selects a subject, or clears the selection if it is that subject already.
    pub(super) fn toggle(&self, subject: Subject) {
        self.select
            .emit(Some(subject).filter(|subject| self.subject.as_ref() != Some(subject)));
    }

    pub(super) fn set(&self, subject: Option<Subject>) {
        if subject != self.subject {
            self.select.emit(subject);
        }
    }
}

/// Returns the screen's selection. A diagram with its own inspector has its own selection instead,
/// which lasts for one lesson step, because a screen can have several such diagrams.
#[hook]
pub(super) fn use_selection(
    pane: &PanelProps,
    has_own_inspector: bool,
    step: Option<usize>,
) -> Selection {
    let (own, redraw) = (use_memo(step, |_| RefCell::new(None)), use_force_update());
    if !has_own_inspector {
        return Selection {
            subject: pane.follow.subject.clone(),
            select: pane.follow.select.clone(),
        };
    }
    let subject = own.borrow().clone();
    let select = Callback::from(move |subject| {
        own.replace(subject);
        redraw.force_update();
    });
    Selection { subject, select }
}

/// Reveals what the screen has selected. Closing the details of a revision returns to the present.
#[hook]
pub(super) fn use_revealed_subject(controls: &StoreControls, is_shared: bool, width: f64) {
    let (controls, was_revision) = (controls.clone(), use_mut_ref(|| false));
    let subject = controls.selection.subject.clone().filter(|_| is_shared);
    // The visible range depends on the width, so reveal the selection again after a resize.
    use_effect_with(
        (subject, visible_revision_count(width)),
        move |(subject, _)| {
            let is_revision = matches!(subject, Some(Subject::Revision(_)));
            let has_closed_revision = was_revision.replace(is_revision) && subject.is_none();
            if is_shared {
                controls.handle.update(|state| {
                    state.reveal(subject.as_ref(), &controls.view);
                    if has_closed_revision && state.read.is_some() {
                        state.look_ahead(0);
                    }
                });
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
    let on_select = {
        let selection = controls.selection.clone();
        controls.updater(move |state, view, subject: Option<Subject>| {
            state.reveal(subject.as_ref(), view);
            selection.set(subject);
        })
    };
    let member = pane.host.read(session::Session::best_informed_member);
    Some(html! {
        <div class="panel store-detail" data-side={if is_low { "top" } else { "bottom" }}>
            <Inspector pane={pane.clone()} {subject} {member} {on_select} />
        </div>
    })
}
