//! A lecture's screens of text: a title, a question for the class, or the link to the homework.

use yew::prelude::*;

use super::{Place, markdown::SlideBody, press_clicker, take_arrival, texts::use_texts};
use crate::{
    guide::{MainButton, Purpose},
    i18n::FeatureStrings as _,
    presentation::Direction,
};
use lesson::lecture::Lecture;
use ui_base::{
    components::IconButton,
    drawing::{
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::{announce::Announcement, browser},
};
use ui_host::host::{GuideControls, StableHost};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub place: Place,
}

#[component]
pub(super) fn Slide(Props { host, words, place }: &Props) -> Html {
    let is_revealed = use_state(|| take_arrival() == Some(Direction::Backward));
    let texts = use_texts(&Lecture {
        parts: vec![place.lecture.parts[place.index].clone()],
    });
    let title = texts.title(place.content(), words);
    let source = texts.slide_source(place.content(), words);
    let body = SlideBody::parse(&source);
    let answer = &body.answer;
    let (shows_answer, hides_answer) = (
        !answer.is_empty() && *is_revealed,
        !answer.is_empty() && !*is_revealed,
    );
    use_effect_with(shows_answer, |_| {
        browser::scroll_within_panel(".slide-answer");
    });
    let toggle = Callback::from(move |()| is_revealed.set(!*is_revealed));
    let controls = GuideControls {
        on_next_slide: hides_answer.then(|| toggle.clone()),
        on_previous_slide: shows_answer.then_some(toggle),
        ..GuideControls::default()
    };
    let press = |direction| {
        let host = host.0.clone();
        Callback::from(move |()| _ = press_clicker(&host, direction))
    };
    let forward = MainButton {
        label: if hides_answer {
            words.lecture().show_answer
        } else {
            words.learn().next
        },
        glyph: Glyph::Right,
        purpose: Purpose::Advance,
        test_id: "slide-button",
        is_finished: false,
        has_clicker: true,
        on_press: press(Direction::Forward),
    };
    html! {
        <section class="slide" data-testid="slide" aria-labelledby="slide-title">
            <div class="slide-text markdown">
                <h1 id="slide-title">{ &title }</h1>
                { body.render(Some(words)) }
                if shows_answer { <p class="slide-answer">{ render_prose(answer) }</p> }
                { controls.render(&host.0) }
            </div>
            <Announcement text={strip_markup(&if shows_answer { answer.clone() } else { format!("{title} {}", body.plain_text()) })} />
            <div class="slide-buttons">
                if place.index == 0 {
                    <small>{ words.teaching().clicker_help }</small>
                } else {
                    <IconButton icon={Glyph::Left} label={words.teaching().step_back} onclick={press(Direction::Backward).reform(drop)} />
                }
                if place.is_last() && !hides_answer {
                    <small>{ words.lecture().end }</small>
                } else {
                    { forward.render() }
                }
            </div>
        </section>
    }
}
