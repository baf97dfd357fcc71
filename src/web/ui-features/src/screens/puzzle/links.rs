//! Links to puzzles, to replays and to teachers' own puzzles.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use yew::prelude::*;

pub(super) use crate::screens::navigation::render_link;
use crate::{
    homework::Assignment,
    i18n::FeatureStrings as _,
    puzzle_url::{CUSTOM_FRAGMENT, custom_name, url_with_text},
    screens::open,
};
use lesson::puzzle::{LEVELS, Move, Puzzle};
use session::play::LessonSource;
use ui_base::{
    components::Button,
    i18n::Strings,
    platform::{
        clipboard,
        route::{Param, Route, Screen, is_link_punctuation},
        storage::Key,
    },
};
use ui_host::host::Host;

const MAX_TRAILING_PUNCTUATION: usize = 16;
/// No move contains a tab.
const MOVE_SEPARATOR: &str = "\t";

pub(crate) fn render_link_from_lesson(app: &Host, strings: &Strings, lesson: &str) -> Option<Html> {
    let level = LEVELS.iter().find(|level| level.lesson == lesson)?;
    Some(render_link(
        app,
        Screen::Puzzle(level.name.to_owned()),
        "puzzle-link",
        html! { { format!("{} →", strings.puzzle().try_puzzle) } },
    ))
}

pub(crate) fn open_custom(app: &Host, text: &str) {
    Key::CustomPuzzle.set(text);
    open(app, Screen::Puzzle(custom_name(text)));
}

/// Returns the text of a custom puzzle, from the link or from storage.
pub(super) fn custom_text(name: &str) -> Option<String> {
    let fragment = Route::current().fragment().unwrap_or_default();
    let linked = fragment
        .strip_prefix(CUSTOM_FRAGMENT)
        .and_then(|text| js_sys::decode_uri_component(text).ok()?.as_string());
    // The name tells which of the punctuation at the end belongs to the text.
    let shorter = |text: &String| Some(text.strip_suffix(is_link_punctuation)?.to_owned());
    std::iter::successors(linked, shorter)
        .take(MAX_TRAILING_PUNCTUATION)
        .chain([Key::CustomPuzzle.text()])
        .find(|text| custom_name(text) == name)
}

pub(super) fn encode_moves(moves: &[Move]) -> String {
    moves
        .iter()
        .map(Move::to_string)
        .collect::<Vec<_>>()
        .join(MOVE_SEPARATOR)
}

pub(super) fn decode_moves(puzzle: &Puzzle, text: &str) -> Vec<Move> {
    text.split_terminator(MOVE_SEPARATOR)
        .filter_map(|text| puzzle.parse_move(text))
        .collect()
}

/// Returns the URL's moves or fix for this puzzle. The text is empty if it is damaged.
pub(super) fn linked_text(name: &str, param: Param) -> Option<String> {
    let route =
        Some(Route::current()).filter(|route| route.screen() == Screen::Puzzle(name.to_owned()))?;
    Some(
        String::from_utf8_lossy(
            &URL_SAFE_NO_PAD
                .decode(route.get(param)?)
                .unwrap_or_default(),
        )
        .into_owned(),
    )
}

/// Returns the URL of a puzzle, optionally with moves or a fix. Base64 keeps those from spoiling it.
pub(super) fn share_url(name: &str, attached: Option<(Param, &str)>) -> String {
    let mut route = Route::default().with(Param::Puzzle, name);
    if let Some((param, text)) = attached {
        route = route.with(param, &URL_SAFE_NO_PAD.encode(text));
    }
    url_with_text(&route, custom_text(name).as_deref())
}

/// Returns the puzzle with this name as an assignment, unless it is open as homework. The map has an empty name.
pub(crate) fn open_assignment(name: &str) -> Option<Assignment> {
    use super::classroom::Purpose;
    let built_in = || LessonSource::Course(name.to_owned());
    (!name.is_empty() && !matches!(Purpose::current(name), Purpose::Homework(_)))
        .then(|| Assignment::Puzzle(custom_text(name).map_or_else(built_in, LessonSource::Own)))
}

pub(crate) fn custom_assignment(text: &str) -> Assignment {
    Assignment::Puzzle(LessonSource::Own(text.to_owned()))
}

#[derive(PartialEq, Properties)]
pub(crate) struct CopyProps {
    pub(crate) words: &'static Strings,
    pub(crate) label: &'static str,
    pub(crate) text: String,
}

/// A button that copies a text. It shows the text if the browser denies that.
#[component]
pub(crate) fn CopyButton(props: &CopyProps) -> Html {
    let (result, strings) = (use_state(|| None), props.words.puzzle());
    let (setter, text) = (result.setter(), props.text.clone());
    let onclick = clipboard::copy_handler(text.clone(), move |is_copied| {
        setter.set(Some((text.clone(), is_copied)));
    });
    let is_copied = result
        .as_ref()
        .filter(|(text, _)| *text == props.text)
        .map(|(_, is_copied)| *is_copied);
    html! {
        <>
            <Button {onclick}>{ if is_copied == Some(true) { strings.copied } else { props.label } }</Button>
            if is_copied == Some(false) { <label class="puzzle-copy">{ strings.copy_failed }<textarea readonly=true value={props.text.clone()} /></label> }
        </>
    }
}

/// Returns the link that opens a teacher's puzzle for practice.
pub(crate) fn custom_link(text: &str) -> String {
    url_with_text(
        &Route::default().with(Param::Puzzle, &custom_name(text)),
        Some(text),
    )
}
