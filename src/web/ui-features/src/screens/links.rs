//! Opens the errors and lessons that other panels link to.

use gloo::events::EventListener;
use yew::prelude::*;

use super::navigation::open;
use lesson::DISABLED_RULE_SUFFIX;
use ui_base::platform::{browser, focus, route::Screen};
use ui_host::{errors, host::Host};

/// The CSS selector for links to data loss lessons, which show what happens when a Raft rule is
/// disabled.
const DATA_LOSS_LINK_SELECTOR: &str = "[data-loss]";

/// Listens for clicks anywhere on the page, and opens the error explanation or data loss lesson
/// that the clicked element links to.
#[hook]
pub(super) fn use_error_and_lesson_links(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let listener = browser::window().map(|window| {
            EventListener::new(&window, "click", move |event| {
                let target = focus::target_element(event.target());
                let named = target.as_ref();
                let named = named.and_then(|target| focus::closest(target, errors::ERROR_SELECTOR));
                if let Some(name) =
                    named.and_then(|named| named.get_attribute(errors::ERROR_ATTRIBUTE))
                {
                    open(&host, Screen::Error(name));
                }
                let rule =
                    target.and_then(|target| focus::closest(&target, DATA_LOSS_LINK_SELECTOR));
                if let Some(lesson) = rule.and_then(|rule| rule.get_attribute("data-loss")) {
                    // The lesson is played to its end, which shows the data loss.
                    open(
                        &host,
                        Screen::lesson(
                            &format!("{lesson}{DISABLED_RULE_SUFFIX}"),
                            Some(usize::MAX),
                        ),
                    );
                }
            })
        });
        move || drop(listener)
    });
}
