//! *My work*: the page that lists the user's sessions, exercises, lectures and Go programs.

pub(super) mod archive;
pub(super) mod item;
pub(super) mod next_student;
mod row;
pub(super) mod sessions;
mod stored;
mod student_records;

use std::cell::RefCell;

use gloo::events::EventListener;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    editor, files,
    frame::{Context, Frame},
    navigation, puzzle,
    saved_progress::SavedProgress,
};
use crate::{i18n::FeatureStrings as _, lecture_items, persistence};
use archive::ImportError;
use item::Item;
use next_student::NextStudent;
use row::Row;
use ui_base::{
    components::{Button, FileButton, Notice, Page, Size, Tone, Variant},
    drawing::icon::Glyph,
    platform::{
        announce, browser,
        route::{Screen, history},
        storage::{
            Key, has_lost_work,
            saved_work::{Details, SavedWork, WorkKind},
            sessions::{self as store, Summary},
        },
    },
};
use ui_host::host::{Host, RestoreStatus};

const UNDO_BUTTON: &str = "[data-act=undo-change]";

/// What the user did last. It is shown until the next action.
enum Change {
    Deleted(Item),
    /// Holds the session's contents too.
    DeletedSession(Summary, String),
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

/// Imports an exported file, and shows the result on this page. A student's file continues the open assignment.
pub(super) async fn import(host: Host, text: String) {
    let strings = navigation::words().my_work();
    let is_assignment = matches!(
        super::current(&host),
        Screen::Homework(_) | Screen::Custom | Screen::Puzzle(_) | Screen::Sheet(_)
    );
    let route = next_student::route_to_start(&host).await;
    match archive::import(&text).await {
        Err(error) => {
            browser::close_popovers();
            host.set_screen_error(Some(match error {
                ImportError::Damaged => strings.damaged_file.to_owned(),
                ImportError::Conflict => strings.conflicting_file.to_owned(),
            }));
        }
        // A reload would lose what full storage has refused.
        Ok(imported) if imported.is_student && is_assignment && !has_lost_work() => {
            persistence::save_now(&host);
            host.set_restore_status(RestoreStatus::Abandoned);
            history::reload_at(&route);
        }
        Ok(imported) => {
            record(Change::Imported(imported.count));
            navigation::open(&host, Screen::MyWork);
        }
    }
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
        Some(Change::DeletedSession(summary, contents)) => store::write(&summary, &contents),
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
    in_lectures: Vec<SavedWork>,
}

#[component]
pub(super) fn MyWorkScreen(context: &Context) -> Html {
    let (words, host) = (context.words, &context.host.0);
    let view = View {
        context,
        redraw: use_force_update(),
        in_lectures: lecture_items::items_in_lectures(),
    };
    let (redraw, saved) = (view.redraw.clone(), host.clone());
    use_effect_with((), move |()| {
        // This tab or another has saved something.
        let listeners = ["storage", store::CHANGE_EVENT].map(|event| {
            let redraw = redraw.clone();
            browser::window()
                .map(|window| EventListener::new(&window, event, move |_| redraw.force_update()))
        });
        persistence::save_now(&saved);
        move || drop(listeners)
    });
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
                <FileButton variant={Variant::Quiet} onchange={files::chosen_file_handler(host)}>{ strings.import }</FileButton>
                <Button variant={Variant::Quiet} onclick={view.action(reset_progress)}>{ strings.reset_progress }</Button>
            </div>
        </>
    };
    let frame = Frame {
        title: strings.title,
        is_catalog: true,
        ..Frame::default()
    };
    let top = match super::highlighted_tab(host) {
        crate::tab::Tab::Playground => Html::default(),
        _ => context.render_link_to_teaching(),
    };
    frame.render(context, html! {
        <Page test_id="my-work" {top} heading={strings.title} text={strings.about} {guide} {foot}>
            <div class="stack">
                { view.render_sessions() }
                { for WorkKind::ALL.map(|kind| view.render_items(kind)) }
                <section class="card">
                    <h2 class="card__title">{ strings.shared_computer }</h2>
                    <p class="text-caption">{ strings.shared_computer_about }</p>
                    <NextStudent host={context.host.clone()} {words} name={Key::StudentName.text()} />
                </section>
            </div>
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
                Change::DeletedSession(summary, _) => (
                    (words.my_work().deleted)(&sessions::describe(summary, words).0),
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

    fn render_sessions(&self) -> Html {
        let strings = self.context.words.my_work();
        let rows = store::work()
            .into_iter()
            .map(|summary| self.render_session(summary));
        render_section(
            "session",
            strings.sessions,
            strings.no_sessions,
            Html::default(),
            rows.collect(),
        )
    }

    fn render_session(&self, summary: Summary) -> Html {
        let (words, host, id) = (self.context.words, &self.context.host.0, &summary.id);
        let (title, caption) = sessions::describe(&summary, words);
        let action = |action: fn(&Host, String)| {
            let (host, id) = (host.clone(), id.clone());
            Callback::from(move |_| action(&host, id.clone()))
        };
        let (renamed, is_open) = (id.clone(), host.document_id() == *id);
        html! {
            <Row key={id.clone()} {words} {title} {caption} time={summary.time_ms / 1_000} note={is_open.then_some(words.my_work().is_open)}
                on_open={action(persistence::open_session)} on_delete={action(|host, id| spawn_local(delete_session(host.clone(), id)))}
                on_rename={move |title: String| store::rename(&renamed, &title)} />
        }
    }

    fn render_items(&self, kind: WorkKind) -> Html {
        let (words, host) = (self.context.words, self.context.host.0.clone());
        let mut items: Vec<Item> = kind.list().into_iter().filter_map(Item::load).collect();
        units::Arrange::arrange_by_key(&mut items[..], |item| std::cmp::Reverse(item.details.time));
        let new = match kind {
            WorkKind::Draft => html! {
                <Button size={Size::Small} icon={Glyph::Plus} onclick={move |_| editor::open_template(&host)}>{ words.my_work().new_exercise }</Button>
            },
            WorkKind::Lecture => super::lecture::render_new_lecture_button(&host, words),
            WorkKind::Cluster if items.is_empty() => return Html::default(),
            WorkKind::Program | WorkKind::Cluster => Html::default(),
        };
        let (strings, rows) = (
            words.my_work(),
            items.into_iter().map(|item| self.render_item(item)),
        );
        let empty = strings
            .empty
            .get(kind as usize)
            .copied()
            .unwrap_or_default();
        render_section(
            kind.name(),
            strings.kinds[kind as usize],
            empty,
            new,
            rows.collect(),
        )
    }

    fn render_item(&self, item: Item) -> Html {
        let (words, host) = (self.context.words, self.context.host.0.clone());
        let ((title, caption), key, time) = (
            item.describe(words),
            item.work.name.clone(),
            item.details.time,
        );
        let is_needed = self.in_lectures.contains(&item.work);
        let (opened, renamed, redraw) = (item.clone(), item.work.clone(), self.redraw.clone());
        let on_rename = move |title| {
            renamed.set_details(&Details {
                title,
                ..renamed.details()
            });
            redraw.force_update();
        };
        let on_delete = self.action(move || {
            if is_needed {
                return record(Change::Refused(item.clone()));
            }
            // Another tab may have changed it since it was drawn.
            record(Change::Deleted(
                Item::load(item.work.clone()).unwrap_or_else(|| item.clone()),
            ));
            item.work.remove();
            browser::reveal_when_rendered(UNDO_BUTTON.to_owned());
        });
        html! {
            <Row {key} {words} {title} {caption} {time} note={is_needed.then_some(words.my_work().in_lecture)}
                on_open={move |_| opened.open(&host)} {on_rename} {on_delete} />
        }
    }
}

async fn delete_session(host: Host, id: String) {
    persistence::save_now(&host);
    if let Some(summary) = store::summary(&id) {
        if let Some(contents) = store::read(&id).await {
            record(Change::DeletedSession(summary, contents));
        }
        host.discard_document(&id);
        store::remove(&id);
        store::release(&id);
        browser::reveal_when_rendered(UNDO_BUTTON.to_owned());
    }
}

fn render_section(
    name: &str,
    heading: &'static str,
    empty: &'static str,
    new: Html,
    rows: Vec<Html>,
) -> Html {
    html! {
        <section class="card" data-testid={format!("work-{name}")}>
            <div class="inline"><h2 class="card__title">{ heading }</h2><span class="push">{ new }</span></div>
            if rows.is_empty() {
                <p class="text-caption">{ empty }</p>
            } else {
                <ul class="list">{ for rows }</ul>
            }
        </section>
    }
}
