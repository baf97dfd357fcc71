//! Makes and opens the link that presents a lecture in another browser. Its fragment carries the lecture and
//! the items of *My work* that it uses. Students get this link, so it has no notes, no solutions to homework,
//! and no passwords.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use serde_json::Value;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{saved, texts::load_exercise};
use crate::{
    i18n::FeatureStrings as _,
    lecture_items::{item_of, with_moved_items},
    presentation,
    screens::{my_work::item::Item, navigation::words},
    share::{SharedLecture, SharedView, describe_files},
    share_url::public_url,
};
use lesson::lecture::{Content, Lecture, LectureError, OwnPart};
use session::{
    link::leading_base64,
    script::{Script, Style},
};
use ui_base::{
    components::{Button, Notice, Tone},
    i18n::Strings,
    platform::{
        announce,
        clipboard::PendingCopy,
        compression,
        route::{Param, Route, Screen, history},
        storage::saved_work::WorkKind,
    },
};
use ui_host::host::{Host, StableHost, links::replay_in_background};

const FRAGMENT_PREFIX: &str = "#parts-";
const ENCODING_PREFIX: &str = "v1,";

/// Enough for 40 full slides of Chinese that does not compress. Firefox opens URLs of up to 1 MiB.
const MAX_FRAGMENT_CHARS: usize = 500_000;

/// Returns each item that a lecture uses, once for each kind of use.
fn used_items(lecture: &Lecture) -> Vec<(OwnPart, Item)> {
    let mut items = Vec::new();
    for content in lecture.parts.iter().map(|part| &part.content) {
        if let (Content::Own(part, _), Some(item)) =
            (content, item_of(content).and_then(Item::load))
            && !items.contains(&(*part, item.clone()))
        {
            items.push((*part, item));
        }
    }
    items
}

/// Removes the notes, and replaces each assigned exercise with its homework link.
async fn for_students(mut lecture: Lecture) -> Lecture {
    for part in &mut lecture.parts {
        part.notes.clear();
        if let Content::Own(OwnPart::Assignment, _) = part.content
            && let Some(item) = item_of(&part.content).and_then(Item::load)
            && let Some((.., link)) = load_exercise(&part.content).await
        {
            let title = item.describe(words()).0;
            part.content = Content::Assigned { title, link };
        }
    }
    lecture
}

/// Returns what students may get of an item. Without it, the part's slide says that it is missing.
async fn public_contents(host: &Host, part: OwnPart, text: &str) -> Option<String> {
    match part {
        OwnPart::Exercise => Some(text.to_owned()),
        OwnPart::Assignment => None,
        OwnPart::Demo => {
            let session = replay_in_background(host, text)
                .await?
                .without_other_branches();
            Some(
                session
                    .without_passwords()
                    .to_script()?
                    .to_text(Style::Short),
            )
        }
    }
}

/// Returns the link for the lecture that `route` names, or `None` if it would be too long.
async fn create(host: &Host, route: &Route) -> Option<String> {
    let url = public_url(route).unwrap_or_else(|| route.url());
    let Some(work) = saved::referenced_item(&route.get(Param::Lecture)?) else {
        return Some(url);
    };
    let own = Item::load(work)?;
    let lecture = for_students(Lecture::parse(&own.contents).ok()?).await;
    let mut items = Vec::new();
    for (part, item) in used_items(&lecture) {
        if let Some(contents) = public_contents(host, part, &item.contents).await {
            items.push(Item { contents, ..item }.to_json());
        }
    }
    let contents = lecture.to_string();
    items.push(Item { contents, ..own }.to_json());
    let packed = URL_SAFE_NO_PAD
        .encode(compression::deflate(Value::from(items).to_string().as_bytes()).await?);
    (packed.len() <= MAX_FRAGMENT_CHARS)
        .then(|| format!("{url}{FRAGMENT_PREFIX}{ENCODING_PREFIX}{packed}"))
}

/// Returns a sentence for each thing that the link of this lecture holds. `value` is its URL parameter.
pub(super) fn describe(value: &str, words: &'static Strings) -> Vec<String> {
    let (Some(_), Ok(lecture)) = (saved::referenced_item(value), saved::open(value)) else {
        return Vec::new();
    };
    let strings = words.lecture();
    let mut lines = vec![strings.link_has_slides.to_owned()];
    for (part, item) in used_items(&lecture) {
        let title = item.describe(words).0;
        lines.push(match part {
            OwnPart::Exercise => (strings.link_has_exercise)(&title),
            OwnPart::Assignment => (strings.link_has_homework)(&title),
            OwnPart::Demo => {
                let script = Script::parse(&item.contents);
                let files = script.map(|script| describe_files(&script, words));
                let sentence = (strings.link_has_demo)(&title);
                [vec![sentence], files.unwrap_or_default()]
                    .concat()
                    .join(" ")
            }
        });
    }
    lines
}

/// Returns what *Share* shares on a slide, or on the plan of a saved lecture.
pub(in crate::screens) fn shared_lecture(screen: &Screen) -> Option<SharedView> {
    let is_saved = |value| saved::referenced_item(value).is_some_and(|item| item.load().is_some());
    let plan = match screen {
        Screen::Slide => None,
        Screen::Plan(value) if is_saved(value) => Some(value.clone()),
        _ => return None,
    };
    Some(SharedView::Lecture(SharedLecture {
        plan,
        create_link: |host, route| Box::pin(async move { create(&host, &route).await }),
        describe,
    }))
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    /// The lecture's URL parameter.
    pub url_value: String,
    pub lecture: Lecture,
}

/// The plan's button that copies the link. It shows the link if the browser denies that.
#[component]
pub(super) fn CopyLinkButton(props: &Props) -> Html {
    let (words, outcome) = (props.words, use_state(|| None));
    let route = Route::default()
        .with(Param::Lang, &words.language.tag()[..2])
        .with(Param::Lecture, &props.url_value);
    let request = (
        props.host.0.clone(),
        route,
        props.lecture.clone(),
        outcome.setter(),
    );
    let onclick = move |_| {
        let ((host, route, lecture, outcome), pending) = (request.clone(), PendingCopy::start());
        spawn_local(async move {
            let copy = match create(&host, &route).await {
                Some(link) => Some((pending.finish(&link).await, link)),
                None => None,
            };
            outcome.set(Some((lecture, copy)));
        });
    };
    let current = outcome
        .as_ref()
        .filter(|(lecture, _)| *lecture == props.lecture);
    let copy = current.map(|(_, copy)| copy);
    html! {
        <>
            <Button {onclick}>{ if let Some(Some((true, _))) = copy { words.puzzle().copied } else { words.lecture().copy_link } }</Button>
            if let Some(Some((false, link))) = copy {
                <label class="puzzle-copy">{ words.puzzle().copy_failed }<textarea readonly=true value={link.clone()} /></label>
            } else if let Some(None) = copy {
                <Notice tone={Tone::Danger}><p>{ announce::render_error_and_read_aloud(words.lecture().no_link) }</p></Notice>
            }
        </>
    }
}

async fn unpack_items(packed: &str) -> Option<Vec<Item>> {
    let packed = Some(leading_base64(packed.strip_prefix(ENCODING_PREFIX)?))
        .filter(|text| text.len() <= MAX_FRAGMENT_CHARS)?;
    let json = compression::inflate(&URL_SAFE_NO_PAD.decode(packed).ok()?).await?;
    Item::all_from_json(&serde_json::from_slice(&json).ok()?)
}

/// Adds a link's lecture and items to *My work*. `value` is the link's URL parameter. Returns the one that
/// names the lecture here.
fn store(mut items: Vec<Item>, value: String) -> String {
    let linked = items.pop_if(|item| item.work.kind == WorkKind::Lecture);
    // In the author's browser, the link opens the original, which has the notes and the solutions.
    if let (Some(linked), Ok(own)) = (&linked, saved::open(&value))
        && Lecture::parse(&linked.contents).is_ok_and(|linked| own.is_original_of(&linked))
    {
        return value;
    }
    let moved: Vec<_> = items
        .iter()
        .map(|item| (item.work.clone(), item.store().0))
        .collect();
    let text = linked.map_or(value, |item| item.contents);
    saved::url_value(&with_moved_items(&text, &moved))
}

/// Moves a lecture from the URL into *My work*, so that the URL only names it. Returns whether that goes on in
/// the background, and opens the URL again at the end.
pub(in crate::screens) fn import_from_url(host: &Host) -> bool {
    let route = Route::current();
    let fragment = route.fragment().unwrap_or_default();
    let (Some(packed), Some(value)) = (
        fragment.strip_prefix(FRAGMENT_PREFIX),
        route.get(Param::Lecture),
    ) else {
        // Links of earlier releases have the text in the query.
        for param in [Param::Lecture, Param::Plan] {
            if let Some(text) = route.get(param) {
                let value = saved::url_value(&text);
                if value != text {
                    history::update(|route| route.with(param, &value));
                }
            }
        }
        return false;
    };
    let (host, packed, opening) = (host.clone(), packed.to_owned(), host.begin_opening());
    spawn_local(async move {
        let items = unpack_items(&packed).await;
        if !host.is_current_opening(opening) {
            return;
        }
        let Some(items) = items else {
            host.set_page(Some(Screen::Plan(String::new())));
            return host
                .set_screen_error(Some(words().language.localize(&LectureError::Incomplete)));
        };
        let route = route
            .without_fragment()
            .with(Param::Lecture, &store(items, value));
        presentation::navigate(&host, &route, false);
    });
    true
}
