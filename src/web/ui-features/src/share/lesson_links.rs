//! The Share dialog's links to the open lesson itself, without the user's commands.

use yew::prelude::*;

use crate::{i18n::FeatureStrings as _, share_url};
use lesson::base_lesson_name;
use ui_base::{
    components::{Button, Target},
    i18n::Strings,
    platform::{clipboard, route::Screen},
};

/// Renders nothing unless `screen` is a lesson of the course.
pub(super) fn render_lesson_links(
    screen: Screen,
    on_status: &Callback<String>,
    words: &'static Strings,
) -> Option<Html> {
    let Screen::Lesson { name, step } = screen else {
        return None;
    };
    let article = format!(
        "./lessons/{}.{}",
        base_lesson_name(&name),
        words.errors.file_suffix
    );
    let step = step.filter(|step| *step > 0);
    let on_copy = share_url::screen_url(&Screen::Lesson { name, step }).map(|link| {
        let on_status = on_status.clone();
        // Without access to the clipboard, the link is shown for copying by hand.
        clipboard::copy_handler(link.clone(), move |is_copied| {
            on_status.emit(if is_copied {
                words.sheet().copied.to_owned()
            } else {
                link.clone()
            });
        })
    });
    Some(html! {
        <>
            <p>{ words.share().lesson_links_note }</p>
            <div class="inline inline--wrap">
                if let Some(onclick) = on_copy { <Button {onclick}>{ words.player().copy_link }</Button> }
                <Button target={Target::NewTab(article)}>{ words.player().read_article }</Button>
            </div>
        </>
    })
}
