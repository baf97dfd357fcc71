//! The controls that copy a link to a lesson's step, and that open the lesson's article.

use yew::prelude::*;

use crate::share_url;
use lesson::base_lesson_name;
use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{announce, clipboard, route::Screen},
};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub words: &'static Strings,
    pub name: String,
    pub step: usize,
}

#[component]
pub(super) fn LessonLinks(props: &Props) -> Html {
    let strings = &props.words.player;
    let link = share_url::screen_url(&Screen::Lesson {
        name: props.name.clone(),
        step: Some(props.step).filter(|step| *step > 0),
    });
    let status = use_state_eq(String::new);
    let on_copy = link.map(|link| {
        let (status, copied) = (status.setter(), props.words.sheet.copied);
        // Without access to the clipboard, the link is shown for copying by hand.
        clipboard::copy_handler(link.clone(), move |is_copied| {
            status.set(if is_copied {
                copied.to_owned()
            } else {
                link.clone()
            });
        })
    });
    let setter = status.setter();
    use_effect_with((props.name.clone(), props.step), move |_| {
        setter.set(String::new());
    });
    let article = format!(
        "./lessons/{}.{}",
        base_lesson_name(&props.name),
        props.words.errors.file_suffix
    );
    html! {
        <>
            if let Some(onclick) = on_copy {
                <button type="button" class="legacy-button" title={strings.copy_link} {onclick}>{ icon(Glyph::Share) }<span>{ strings.copy_link }</span></button>
            }
            <a class="legacy-button" href={article} target="_blank" title={strings.read_article}>{ icon(Glyph::Book) }<span>{ strings.read_article }</span></a>
            if !status.is_empty() {
                <output class="link-status" aria-live="off" data-copied={(*status == props.words.sheet.copied).to_string()}>{ announce::render_text_and_read_aloud((*status).clone()) }</output>
            }
        </>
    }
}
