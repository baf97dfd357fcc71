//! What is behind a door: its few lessons, and what else helps whoever takes it.

use yew::prelude::*;

use super::{acts::Act, figure, map, panel::Props, task};
use crate::{
    browser,
    icon::{Glyph, icon},
};
use session::lesson::{Door, Head};

/// The tab of the Go editor.
const EDITOR: &str = "#tab-program";

/// The menu's item that shows the page to a room.
const ROOM: &str = "[data-act=lecture]";

pub(super) fn behind(props: &Props, door: Door) -> Html {
    // A lesson names the door first that it is meant for most.
    let place = |head: &Head| head.doors.iter().position(|own| *own == door);
    let mut heads: Vec<&Head> = props
        .heads
        .iter()
        .filter(|head| place(head).is_some())
        .collect();
    heads.sort_by_key(|head| place(head));
    html! {
        <div class="lessons course">
            if door == Door::Teach { { figure::list(props) } }
            <ul>{ for heads.into_iter().map(|head| map::row(props, head, door.word())) }</ul>
            { besides(props, door) }
        </div>
    }
}

/// What isn't a lesson.
fn besides(props: &Props, door: Door) -> Html {
    let words = &props.words.lesson;
    let sheets = props.words.sheet.heading;
    match door {
        Door::Broken | Door::Exam => task::list(props),
        Door::See => Html::default(),
        Door::Go => html! {
            <p class="besides">{ way(Glyph::Script, words.go_editor, press(EDITOR)) }</p>
        },
        Door::Teach => html! {
            <p class="besides">
                { way(Glyph::Eye, words.room, press(ROOM)) }
                { way(Glyph::Check, sheets, props.press(Act::AllAt(".sheets button"))) }
                { way(Glyph::Pen, words.own_lesson, props.press(Act::Edit)) }
            </p>
        },
    }
}

fn press(what: &'static str) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| browser::press(what))
}

fn way(glyph: Glyph, name: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="button" data-kind="small" {onclick}>
            { icon(glyph) }{ name }
        </button>
    }
}
