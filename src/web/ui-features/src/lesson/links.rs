//! Opens the errors and lessons that other panels link to.

use gloo::events::EventListener;
use yew::prelude::*;

use super::actions::{LessonController, reveal_lesson_panel};
use ui_base::platform::{browser, focus};
use ui_host::errors;

/// The CSS selector for links to data loss lessons, which show what happens when a Raft rule is
/// disabled.
const DATA_LOSS_LINK_SELECTOR: &str = "[data-loss]";

/// Listens for clicks anywhere on the page, and opens the error explanation or data loss lesson
/// that the clicked element links to.
#[hook]
pub(super) fn use_error_and_lesson_links(controller: &LessonController) {
    let controller = controller.clone();
    use_effect_with((), move |()| {
        let listener = browser::window().map(|window| {
            EventListener::new(&window, "click", move |event| {
                let target = focus::target_element(event.target());
                let named = target.as_ref();
                let named = named.and_then(|target| focus::closest(target, errors::ERROR_SELECTOR));
                if let Some(name) =
                    named.and_then(|named| named.get_attribute(errors::ERROR_ATTRIBUTE))
                {
                    controller.show_error_explanation(name);
                    reveal_lesson_panel();
                }
                let rule =
                    target.and_then(|target| focus::closest(&target, DATA_LOSS_LINK_SELECTOR));
                if let Some(lesson) = rule.and_then(|rule| rule.get_attribute("data-loss")) {
                    controller.open_data_loss_lesson(&lesson);
                }
            })
        });
        move || drop(listener)
    });
}
