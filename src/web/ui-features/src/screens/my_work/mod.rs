//! *My work*: the page that lists the user's exercises, lectures, Go programs and earlier clusters.

pub(super) mod archive;
mod items;

use std::cell::RefCell;

use gloo::events::EventListener;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{
    editor, files,
    frame::{Context, Frame},
    lecture, navigation, puzzle,
    saved_progress::SavedProgress,
};
use crate::i18n::FeatureStrings as _;
use archive::Item;
use ui_base::{
    components::{Button, Field, FileButton, IconButton, Notice, Page, Size, Tone, Variant},
    drawing::icon::Glyph,
    platform::{
        announce, browser, file_upload,
        keys::key_name,
        route::Screen,
        storage::{
            has_lost_work,
            saved_work::{Details, SavedWork, WorkKind},
        },
    },
};
use ui_host::host::Host;

const RENAME_FIELD_ID: &str = "work-title";

/// What the user did last. It is shown until the next action.
enum Change {
    Deleted(Item),
    /// Holds the exported progress.
    ResetProgress(String),
    Imported(usize),
    /// The item was not deleted, because a lecture uses it.
    Refused(Item),
}

thread_local! {
    /// Deletions can be undone one by one, also after visiting another screen.
    static CHANGES: RefCell<Vec<Change>> = RefCell::default();
}

/// Imports an exported file, and shows the result on this page.
pub(super) fn import(host: &Host, text: &str) {
    let Some(count) = archive::import(text) else {
        return host.set_screen_error(Some(navigation::words().my_work().damaged_file.to_owned()));
    };
    record(Change::Imported(count));
    navigation::open(host, Screen::MyWork);
}

fn record(change: Change) {
    CHANGES.with_borrow_mut(|changes| {
        changes.retain(|change| !matches!(change, Change::Imported(_) | Change::Refused(_)));
        changes.push(change);
    });
}

fn undo() {
    match CHANGES.with_borrow_mut(Vec::pop) {
        Some(Change::Deleted(item)) => drop(item.store()),
        Some(Change::ResetProgress(progress)) => _ = archive::import_progress(&progress),
        Some(Change::Imported(_) | Change::Refused(_)) | None => {}
    }
}

fn reset_progress() {
    record(Change::ResetProgress(archive::export_progress()));
    SavedProgress::reset();
    puzzle::reset_progress();
}

struct View<'a> {
    context: &'a Context,
    redraw: UseForceUpdateHandle,
    renamed: UseStateHandle<Option<SavedWork>>,
    in_lectures: Vec<SavedWork>,
}

#[component]
pub(super) fn MyWorkScreen(context: &Context) -> Html {
    let (words, host) = (context.words, &context.host.0);
    let view = View {
        context,
        redraw: use_force_update(),
        renamed: use_state_eq(|| None),
        in_lectures: lecture::items_in_lectures(),
    };
    let redraw = view.redraw.clone();
    use_effect_with((), move |()| {
        // Another tab has saved something.
        let listener = browser::window()
            .map(|window| EventListener::new(&window, "storage", move |_| redraw.force_update()));
        move || drop(listener)
    });
    use_effect_with(view.renamed.is_some(), |_| {
        browser::focus_and_select(RENAME_FIELD_ID);
    });
    let on_file = {
        let host = host.clone();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = file_upload::first_file(&input) {
                files::open_file(&host, file);
            }
            input.set_value("");
        }
    };
    let strings = words.my_work();
    let guide = html! {
        <>
            if has_lost_work() { <Notice tone={Tone::Danger}><p>{ words.saved_session().storage_full }</p></Notice> }
            { view.render_last_change() }
        </>
    };
    let foot = html! {
        <>
            <p class="text-caption">{ strings.export_about }</p>
            { archive::render_export_button(host, words, Variant::Primary, Size::Large) }
            <div class="page__tools">
                <FileButton variant={Variant::Quiet} onchange={on_file}>{ strings.import }</FileButton>
                <Button variant={Variant::Quiet} onclick={view.action(reset_progress)}>{ strings.reset_progress }</Button>
            </div>
        </>
    };
    let frame = Frame {
        title: strings.title,
        is_catalog: true,
        ..Frame::default()
    };
    frame.render(context, html! {
        <Page test_id="my-work" top={context.render_link_to_teaching()} heading={strings.title} text={strings.about} {guide} {foot}>
            <div class="stack">{ for WorkKind::ALL.map(|kind| view.render_section(kind)) }</div>
        </Page>
    })
}

impl View<'_> {
    fn action(&self, action: impl Fn() + 'static) -> Callback<MouseEvent> {
        let (redraw, host) = (self.redraw.clone(), self.context.host.0.clone());
        Callback::from(move |_| {
            action();
            host.set_screen_error(None);
            redraw.force_update();
        })
    }

    fn render_last_change(&self) -> Option<Html> {
        let words = self.context.words;
        let (text, tone) = CHANGES.with_borrow(|changes| {
            Some(match changes.last()? {
                Change::Deleted(item) => (
                    (words.my_work().deleted)(&item.describe(words).0),
                    Tone::Caution,
                ),
                Change::ResetProgress(_) => {
                    (words.my_work().progress_was_reset.to_owned(), Tone::Caution)
                }
                Change::Imported(count) => ((words.my_work().imported)(*count), Tone::Success),
                Change::Refused(item) => (
                    (words.my_work().needed)(&item.describe(words).0),
                    Tone::Danger,
                ),
            })
        })?;
        Some(html! {
            <div class="work__change">
                <Notice {tone}>
                    <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(text) }</p>
                    if tone == Tone::Caution { <Button size={Size::Small} act="undo-change" onclick={self.action(undo)}>{ words.course().undo }</Button> }
                </Notice>
            </div>
        })
    }

    fn render_section(&self, kind: WorkKind) -> Html {
        let (words, host) = (self.context.words, self.context.host.0.clone());
        let mut items: Vec<Item> = kind.list().into_iter().filter_map(Item::load).collect();
        units::Arrange::arrange_by_key(&mut items[..], |item| std::cmp::Reverse(item.details.time));
        let new = match kind {
            WorkKind::Draft => html! {
                <Button size={Size::Small} icon={Glyph::Plus} onclick={move |_| editor::open_template(&host)}>{ words.my_work().new_exercise }</Button>
            },
            WorkKind::Lecture => super::lecture::render_new_lecture_button(&host, words),
            WorkKind::Program | WorkKind::Cluster => Html::default(),
        };
        html! {
            <section class="card" data-testid={format!("work-{}", kind.name())}>
                <div class="inline"><h2 class="card__title">{ words.my_work().kinds[kind as usize] }</h2><span class="push">{ new }</span></div>
                if items.is_empty() {
                    <p class="text-caption">{ words.my_work().empty[kind as usize] }</p>
                } else {
                    <ul class="list">{ for items.into_iter().map(|item| self.render_item(item)) }</ul>
                }
            </section>
        }
    }

    fn render_item(&self, item: Item) -> Html {
        let (words, host) = (self.context.words, self.context.host.0.clone());
        let ((title, summary), key) = (item.describe(words), item.work.name.clone());
        if self.renamed.as_ref() == Some(&item.work) {
            return html! { <li {key} class="work__item">{ self.render_title_field(item, title) }</li> };
        }
        let time = gradebook::format_time(browser::to_local_time(item.details.time));
        let is_needed = self.in_lectures.contains(&item.work);
        let (opened, renamed, work) = (item.clone(), self.renamed.setter(), item.work.clone());
        let delete = self.action(move || {
            if is_needed {
                return record(Change::Refused(item.clone()));
            }
            // Another tab may have changed it since it was drawn.
            record(Change::Deleted(
                Item::load(item.work.clone()).unwrap_or_else(|| item.clone()),
            ));
            item.work.remove();
            browser::reveal_when_rendered("[data-act=undo-change]".to_owned());
        });
        html! {
            <li {key} class="work__item">
                <button type="button" class="list__row" onclick={move |_| opened.open(&host)}>
                    <span class="text-label truncate">{ &title }</span>
                    <small class="text-caption truncate">{ summary }</small>
                    <small class="text-caption push">if is_needed { <b>{ words.my_work().in_lecture }</b>{ " · " } }{ time }</small>
                </button>
                <IconButton icon={Glyph::Pen} label={format!("{}: {title}", words.my_work().rename)} onclick={move |_| renamed.set(Some(work.clone()))} />
                <IconButton icon={Glyph::Cross} label={format!("{}: {title}", words.my_work().delete)} onclick={delete} />
            </li>
        }
    }

    fn render_title_field(&self, Item { work, details, .. }: Item, title: String) -> Html {
        let oninput = move |event: InputEvent| {
            let title = event.target_unchecked_into::<HtmlInputElement>().value();
            work.set_details(&Details {
                title: title.trim().to_owned(),
                ..details
            });
        };
        let close = {
            let renamed = self.renamed.setter();
            Callback::from(move |()| renamed.set(None))
        };
        let onblur = close.reform(drop);
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(key_name(&event).as_str(), "Enter" | "Escape") {
                // Enter would go on to press the button that gets the focus.
                event.prevent_default();
                close.emit(());
            }
        };
        html! {
            <Field><input id={RENAME_FIELD_ID} type="text" maxlength="100" aria-label={self.context.words.my_work().rename} value={title} {oninput} {onkeydown} {onblur} /></Field>
        }
    }
}
