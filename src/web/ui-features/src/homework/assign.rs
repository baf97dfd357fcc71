//! The link that opens a lesson as homework, and the dialog that shows it to the teacher.
//!
//! The link is `?homework=NAME` for a built-in lesson. For a custom lesson it is `?homework=custom`,
//! with the compressed lesson text in the fragment.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{share, share_url};
use lesson::is_in_course;
use session::play::LessonSource;
use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{
        announce, clipboard,
        route::{Param, Route, Screen},
    },
};

const CUSTOM_LESSON: &str = "custom";
const FRAGMENT_PREFIX: &str = "#lesson-";
const DIALOG_ID: &str = "assign";

async fn assignment_link(source: &LessonSource) -> Option<String> {
    let url = |name: &str| share_url::screen_url(&Screen::Homework(name.to_owned()));
    match source {
        LessonSource::Course(name) => url(name),
        LessonSource::Own(text) => {
            let fragment = share::encode_fragment(text.as_bytes()).await?;
            Some(format!(
                "{}{FRAGMENT_PREFIX}{fragment}",
                url(CUSTOM_LESSON)?
            ))
        }
    }
}

/// Returns the lesson that the URL assigns, or `None` if the link is truncated or names no lesson.
pub(crate) async fn assignment_in_url() -> Option<LessonSource> {
    let name = Route::current().get(Param::Homework)?;
    if name != CUSTOM_LESSON {
        return is_in_course(&name).then_some(LessonSource::Course(name));
    }
    let fragment = Route::current().fragment()?;
    share::decode_fragment(fragment.strip_prefix(FRAGMENT_PREFIX)?)
        .await
        .map(LessonSource::Own)
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Strings,
    pub source: LessonSource,
}

#[derive(Clone, PartialEq)]
enum Link {
    NotRequested,
    Ready(String),
    Unavailable,
}

/// The button that assigns a lesson as homework, and its dialog.
#[component]
pub(crate) fn AssignButton(props: &Props) -> Html {
    let strings = &props.words.teaching;
    let link = use_state_eq(|| Link::NotRequested);
    let status = use_state_eq(|| "");
    let on_open = {
        let (link, status, source) = (link.setter(), status.setter(), props.source.clone());
        move |_| {
            let (link, source) = (link.clone(), source.clone());
            link.set(Link::NotRequested);
            status.set("");
            spawn_local(async move {
                link.set(
                    assignment_link(&source)
                        .await
                        .map_or(Link::Unavailable, Link::Ready),
                );
            });
        }
    };
    let body = match &*link {
        Link::NotRequested => Html::default(),
        Link::Unavailable => html! { <p class="trouble">{ strings.no_assignment_link }</p> },
        Link::Ready(link) => {
            let messages = [strings.copy_by_hand, props.words.sheet.copied];
            let on_copied = status.setter();
            let copy = clipboard::copy_handler(link.clone(), move |is_copied| {
                on_copied.set(messages[usize::from(is_copied)]);
            });
            html! {
                <>
                    <div class="act">
                        <input type="text" class="field" readonly={true} aria-label={strings.assignment_link} value={link.clone()} />
                        <button type="button" class="button" data-kind="main" onclick={copy}>{ props.words.sheet.copy }</button>
                    </div>
                    <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(*status) }</p>
                    <share::QrCodeButton words={props.words} link={link.clone()} />
                </>
            }
        }
    };
    html! {
        <>
            <button type="button" class="button assign" data-kind="small" popovertarget={DIALOG_ID} title={strings.assign} onclick={on_open}>
                { icon(Glyph::Script) }<span>{ strings.assign }</span>
            </button>
            <div class="map homework-dialog" id={DIALOG_ID} popover="auto" role="dialog" aria-label={strings.assign}>
                <div class="map-head">
                    <h2>{ strings.assign }</h2>
                    <button type="button" class="button" popovertarget={DIALOG_ID} popovertargetaction="hide">{ props.words.menu.close }</button>
                </div>
                <p>{ strings.assign_about }</p>
                { body }
            </div>
        </>
    }
}
