//! The map: the doors, what comes next, and every lesson with what is done of it.

use yew::prelude::*;

use super::{
    acts::Act,
    doors, figure, files,
    panel::{Look, Props},
    prose::prose,
    seek,
};
use crate::{
    article::Still,
    brought,
    icon::{Glyph, icon},
    sheet,
};
use session::lesson::{Head, Part};

/// What this page is, the next lesson, and all of them.
pub(super) fn map(props: &Props) -> Html {
    let words = &props.words.lesson;
    let next = props
        .heads
        .iter()
        .find(|head| props.done.of(&head.name) < head.steps);
    let next = next.or(props.heads.first());
    let Still(host) = &props.host;
    let inside = props.inside();
    // Who has chosen a door sees what is behind it, and the rest when it is asked for.
    let all = props.door.is_none() || props.all;
    html! {
        <div class="lesson-body">
            if !inside {
                <h2>{ words.heading }</h2>
                <p>{ words.about }</p>
                <p class="own-database">
                    { brought::opener(host, props.words) }
                    <small>{ words.or_drop }</small>
                </p>
            }
            { seek::seek(props) }
            { doors::doors(props) }
            if let Some(next) = next.filter(|_| !inside && props.door.is_none()) {
                <section class="course">
                    { card(props, next) }
                    <p class="aside">{ words.aside }</p>
                </section>
            }
            if props.whole {
                if props.door.is_some() {
                    <button class="button all" data-kind="quiet" aria-expanded={all.to_string()}
                        onclick={props.press(Act::All(!all))}>
                        { icon(Glyph::Right) }{ words.all }
                    </button>
                }
                if all { { everything(props) } }
            }
        </div>
    }
}

/// Every lesson, the lab sheets, and what others wrote.
fn everything(props: &Props) -> Html {
    html! {
        <>
            <nav class="lessons" aria-label={props.words.lesson.all}>
                { for Part::ALL.into_iter().map(|chapter| part(props, chapter)) }
            </nav>
            { figure::way(props) }
            { sheet::list(props.words, |sheet| props.press(Act::Look(Look::Sheet(sheet)))) }
            { files::files(props) }
        </>
    }
}

/// A lesson with what it is about, and the button that opens it.
pub(super) fn card(props: &Props, head: &Head) -> Html {
    let words = &props.words.lesson;
    let begun = props.done.of(&head.name) > 0;
    let first = props
        .heads
        .first()
        .is_some_and(|candidate| candidate.name == head.name);
    let open = match (begun, first) {
        (true, _) => words.resume,
        (false, true) => words.start,
        (false, false) => words.open,
    };
    html! {
        <>
            <h3>
                { icon(Glyph::Book) }{ (words.text)(&head.title) }
                <small>{ (words.steps)(head.steps) }</small>
            </h3>
            <p>{ prose((words.text)(&head.about)) }</p>
            <button class="button" data-kind="main"
                onclick={props.press(Act::Enter(head.name.clone()))}>{ open }</button>
        </>
    }
}

fn part(props: &Props, part: Part) -> Html {
    let heads = props.heads.iter().filter(|head| head.part == part);
    let title = props.words.lesson.parts[part as usize];
    html! {
        <section key={part as usize}>
            <h3>{ title }</h3>
            <ul>{ for heads.map(|head| row(props, head, "lesson")) }</ul>
        </section>
    }
}

/// One lesson of a list: its mark, its title, how far one has come.
pub(super) fn row(props: &Props, head: &Head, list: &str) -> Html {
    let words = &props.words.lesson;
    let done = props.done.of(&head.name).min(head.steps);
    let told = props
        .lesson
        .as_ref()
        .is_some_and(|lesson| lesson.name == head.name);
    let state = match done {
        0 => "later",
        _ if done < head.steps => "begun",
        _ => "done",
    };
    let act = if told {
        Act::Look(Look::World)
    } else {
        Act::Enter(head.name.clone())
    };
    html! {
        <li key={head.name.clone()}>
            <button data-state={state} data-testid={format!("{list}-{}", head.name)}
                aria-current={told.then_some("true")} title={(words.text)(&head.about).to_owned()}
                onclick={props.press(act)}>
                <i class="mark">
                    if state == "done" { { icon(Glyph::Check) } }
                </i>
                <span>{ (words.text)(&head.title) }</span>
                <small aria-label={(words.progress)(done, head.steps)}>
                    { format!("{done}/{}", head.steps) }
                </small>
            </button>
        </li>
    }
}
