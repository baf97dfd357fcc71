//! The doors: the course by what somebody needs. One is open at a time, also on later visits.

use yew::prelude::*;

use super::{acts::Act, behind::behind, panel::Props};
use crate::icon::{Glyph, icon};
use session::lesson::Door;

/// All doors; behind the open one are its lessons.
pub(super) fn doors(props: &Props) -> Html {
    html! {
        <ul class="doors" aria-label={props.words.lesson.doors}>
            { for Door::ALL.map(|way| door(props, way)) }
        </ul>
    }
}

fn door(props: &Props, door: Door) -> Html {
    let open = props.door == Some(door);
    let next = (!open).then_some(door);
    html! {
        <li key={door.word()}>
            <h3>
                <button data-testid={format!("door-{}", door.word())}
                    aria-expanded={open.to_string()} onclick={props.press(Act::Door(next))}>
                    { icon(Glyph::Right) }<span>{ (props.words.lesson.door)(door) }</span>
                </button>
            </h3>
            if open && props.whole { { behind(props, door) } }
        </li>
    }
}
