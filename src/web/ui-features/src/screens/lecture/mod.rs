//! Plays a lecture. The URL names the lecture and the current part, beside the parameters of the screen
//! that is shown. So the presenter can visit any other screen, and the clicker finds the way back.
//!
//! Each screen handles the clicker within its part. A press that it does not handle changes the part.

mod additions;
mod autolink;
mod catalog;
mod link;
mod markdown;
mod notes;
mod opening;
mod pages;
mod plan;
mod saved;
mod slide;
mod texts;

use std::{cell::Cell, ops::RangeInclusive};

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::{
    i18n::FeatureStrings as _,
    presentation::{self, Direction},
    tab::Tab,
};
pub(super) use catalog::{
    first_lecture_callback, is_search_for_lectures, render_lecture_list, render_new_lecture_button,
};
use lesson::lecture::{Content, Lecture, OwnPart};
pub(super) use link::{import_from_url, shared_lecture};
pub(super) use opening::prepare_part;
pub(super) use pages::{PlanScreen, prepare_slide, render_slide};
pub(super) use saved::url_value;
use session::{Seek, Session};
pub(super) use texts::title_of;
use ui_base::{
    command::UiCommand,
    i18n::Strings,
    platform::{
        browser,
        route::{Param, Route, Screen},
    },
};
use ui_host::{
    PanelProps,
    host::{Host, StableHost, initial_session},
};
use units::StateHash;

/// The panel state of a playground that the clicker has left. See [`Place::mark`].
const LEFT_PART_KEY: &str = "lecture-part";

thread_local! {
    static ARRIVAL: Cell<Option<Direction>> = const { Cell::new(None) };
}

/// Returns the direction in which the part was just entered, once. A part opens at its start when entered
/// forward, and at its end when entered backward. After a detour or a reload, it resumes.
pub(super) fn take_arrival() -> Option<Direction> {
    ARRIVAL.take()
}

/// A lecture, and the index of its current part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Place {
    lecture: Lecture,
    pub(super) index: usize,
}

impl Place {
    pub(super) fn current() -> Option<Self> {
        let route = presentation::is_on().then(Route::current)?;
        let lecture = saved::open(&route.get(Param::Lecture)?).ok()?;
        let index = route
            .index(Param::Part)
            .unwrap_or(0)
            .min(lecture.parts.len() - 1);
        Some(Self { lecture, index })
    }

    fn content(&self) -> &Content {
        &self.lecture.parts[self.index].content
    }

    pub(super) const fn is_last(&self) -> bool {
        self.index + 1 == self.lecture.parts.len()
    }

    /// Returns the part's steps if it plays this lesson.
    pub(super) fn steps_of(&self, lesson: &str) -> Option<RangeInclusive<usize>> {
        match self.content() {
            Content::Lesson { name, steps, .. } if name == lesson => Some(steps.clone()),
            Content::Own(OwnPart::Exercise, _) if !lesson::is_in_course(lesson) => {
                Some(0..=usize::MAX)
            }
            _ => None,
        }
    }

    fn screen(&self) -> Screen {
        match self.content() {
            Content::Lesson { name, .. } => Screen::Lesson {
                name: name.clone(),
                step: None,
            },
            Content::Puzzle(name) => Screen::Puzzle(name.clone()),
            Content::Playground => Screen::Playground,
            Content::Slide(_)
            | Content::Text(_)
            | Content::Homework(_)
            | Content::Assigned { .. } => Screen::Slide,
            Content::Own(part, _) => match (part, self.own_text()) {
                (OwnPart::Demo, Some(_)) => Screen::Playground,
                (OwnPart::Exercise, Some(text)) => opening::exercise_screen(&text),
                // The slide says that the item is missing.
                _ => Screen::Slide,
            },
        }
    }

    fn own_text(&self) -> Option<String> {
        crate::lecture_items::item_of(self.content())?.load()
    }

    fn is_demonstration(&self) -> bool {
        matches!(self.content(), Content::Own(OwnPart::Demo, _))
            && self.screen() == Screen::Playground
    }

    /// Identifies this part, and the direction in which it was left.
    fn mark(&self, direction: Direction) -> String {
        let lecture = StateHash::new()
            .bytes(self.lecture.to_string().as_bytes())
            .finish();
        format!("{lecture} {} {direction:?}", self.index)
    }

    /// All parts share one history entry, so that Back leaves the lecture.
    fn open(&self, host: &Host, arrival: Option<Direction>) {
        if let (Content::Own(..), Some(text)) = (self.content(), self.own_text())
            && self.screen() != Screen::Slide
            && (arrival.is_some() || self.screen() != Screen::Playground)
        {
            return opening::open_own_part(host, self.clone(), text, arrival);
        }
        if *self.content() == Content::Playground && arrival.is_some() {
            Tab::Playground.select(host);
            host.reset_cluster(initial_session::config_from_url());
        }
        self.show(host, arrival);
    }

    /// Goes to the part's URL. A playground's or a custom lesson's session must be active by now.
    fn show(&self, host: &Host, arrival: Option<Direction>) {
        let screen = self.screen();
        ARRIVAL.set(arrival.filter(|_| !matches!(screen, Screen::Playground | Screen::Custom)));
        let route = Route::current().with(Param::Part, &(self.index + 1).to_string());
        presentation::navigate(host, &route.with_screen(&screen), false);
    }

    /// Opens the next or previous part, if there is one.
    pub(super) fn leave(mut self, host: &Host, direction: Direction) {
        let (step, opposite) = match direction {
            Direction::Forward => (1, Direction::Backward),
            Direction::Backward => (-1, Direction::Forward),
        };
        if self.screen() == Screen::Playground {
            host.set_panel_state(LEFT_PART_KEY, self.mark(direction));
        }
        self.index = self.index.wrapping_add_signed(step);
        if self.index >= self.lecture.parts.len() {
        } else if host.resume_session_with_state(LEFT_PART_KEY, &self.mark(opposite)) {
            // This press undoes the one that left a playground, so the playground is as it was.
            host.set_panel_state(LEFT_PART_KEY, String::new());
            self.show(host, None);
        } else {
            self.open(host, Some(direction));
        }
    }
}

/// Returns whether a part precedes the current one, and whether one follows. Returns `None` outside a lecture.
pub fn neighbors() -> Option<(bool, bool)> {
    Place::current().map(|place| (place.index > 0, !place.is_last()))
}

fn undo_in_playground(host: &Host) -> bool {
    if super::current_tab(host) != Tab::Playground {
        return false;
    }
    let is_rewound = host.read(Session::is_in_past);
    if is_rewound {
        host.seek(Seek::Now);
    }
    // In a lecture, the press that follows the last undo leaves the part.
    is_rewound || (!(Place::current().is_some() && host.has_just_started_over()) && host.undo())
}

/// Handles a press of the clicker, in a lecture or outside one. Returns whether the press had a meaning.
pub fn press_clicker(host: &Host, direction: Direction) -> bool {
    let reveal = UiCommand::RevealRow(direction == Direction::Forward);
    (presentation::is_on() && host.try_dispatch(reveal)) || turn_page(host, direction)
}

/// Goes to the next or previous step of the screen, or else to such a part of the lecture.
pub fn turn_page(host: &Host, direction: Direction) -> bool {
    let press = || match direction {
        Direction::Forward => host.try_dispatch(UiCommand::NextSlide),
        Direction::Backward => {
            host.try_dispatch(UiCommand::PreviousSlide) || undo_in_playground(host)
        }
    };
    let Some(place) = Place::current() else {
        return press();
    };
    // A demonstration's player appears a moment before the router has handled the part's URL.
    let shows_player = place.is_demonstration() && host.has_demonstration();
    if host.screen_request().is_some() && !shows_player {
        return true;
    }
    if place.screen().is_same_page(&Route::current().screen()) {
        if place.is_demonstration() && !host.has_demonstration() {
            place.open(host, Some(Direction::Forward));
        } else if !press() {
            place.leave(host, direction);
        }
    } else if direction == Direction::Forward || !press() {
        place.open(host, None);
    }
    true
}

/// Renders the list of parts for the header.
pub fn render_navigation(pane: &PanelProps) -> Option<Html> {
    let place = Place::current()?;
    let is_away = Tab::of(&place.screen()) != Some(super::current_tab(&pane.host));
    Some(
        html! { <Navigation host={StableHost(pane.host.clone())} words={pane.words} {place} {is_away} /> },
    )
}

#[derive(PartialEq, Properties)]
struct NavigationProps {
    host: StableHost,
    words: &'static Strings,
    place: Place,
    is_away: bool,
}

#[component]
fn Navigation(
    NavigationProps {
        host,
        words,
        place,
        is_away,
    }: &NavigationProps,
) -> Html {
    let (texts, parts) = (texts::use_texts(&place.lecture), &place.lecture.parts);
    let (host, current) = (host.0.clone(), place.clone());
    if *is_away {
        return html! { <button type="button" class="lecture-parts" onclick={move |_| current.open(&host, None)}>{ words.lecture().resume }{ " (Page Down)" }</button> };
    }
    let onchange = move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        // A focused list would take the clicker's arrow keys.
        browser::call_method(&select, "blur", &wasm_bindgen::JsValue::UNDEFINED);
        Place {
            index: select.value().parse().unwrap_or(0),
            ..current.clone()
        }
        .open(&host, Some(Direction::Forward));
    };
    let option = |index: usize| {
        html! {
            <option value={index.to_string()} selected={index == place.index}>
                { format!("{}/{} · {} · {}", index + 1, parts.len(), texts::time_span(&place.lecture, index), texts.title(&parts[index].content, words)) }
            </option>
        }
    };
    html! { <select key={place.index} class="lecture-parts" aria-label={words.lecture().parts} {onchange}>{ for (0..parts.len()).map(option) }</select> }
}
