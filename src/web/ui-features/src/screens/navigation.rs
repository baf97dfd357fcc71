//! Opens screens. A URL, a history entry and a link within the app all name a [`Screen`], which
//! [`prepare`] gets ready before it is shown.

use std::{cell::Cell, future::poll_fn, pin::Pin, task::Poll};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    challenge, current::activity_screen, editor, error, figure_index, lecture, player, sheet_page,
};
use crate::{
    i18n::FeatureStrings as _,
    presentation,
    tab::{self, Tab},
};
use playground_logic::scene::PlaygroundScene;
use ui_base::{
    command::LayoutCommand,
    components::Target,
    i18n::{Language, Strings},
    platform::{
        browser,
        route::{Param, Route, Screen, history},
    },
};
use ui_host::host::{Host, Session, SessionOrigin, initial_session};

/// How the user got to a screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// A link or button within the app.
    Link,
    /// A newly opened URL.
    Url,
    /// Back, Forward or a reload. The entry's session is active again, so nothing may be run or restarted.
    History,
}

/// The page to show, or `None` for the session's own screen. An error is a message for the user.
pub(super) type Prepared = Result<Option<Screen>, String>;

thread_local! {
    static SHOULD_FOCUS_HEADING: Cell<bool> = const { Cell::new(false) };
}

/// Returns, once, whether the screen that has just opened should get the focus.
pub(super) fn take_focus_request() -> bool {
    SHOULD_FOCUS_HEADING.take()
}

/// Returns the strings of the shown language, for code that runs outside a component.
pub(super) fn words() -> &'static Strings {
    let tag = browser::root_attribute("lang").unwrap_or_default();
    Language::from_tag(&tag).unwrap_or_default().strings()
}

pub(super) fn load_failed() -> String {
    words().lesson().load_failed.to_owned()
}

/// Fetches what a screen needs, and switches to its session if it has one.
async fn prepare(host: Host, screen: Screen, origin: Origin) -> Prepared {
    match screen {
        Screen::Editor { from_session } => Ok(Some(editor::prepare(
            &host,
            from_session && origin != Origin::History,
        ))),
        Screen::Slide => Ok(lecture::prepare_slide(&host)),
        Screen::Error(name) => error::prepare(name).await,
        Screen::Figures => figure_index::prepare().await,
        Screen::Sheet(name) => sheet_page::prepare(&host, name).await,
        Screen::Lesson { .. } | Screen::Homework(_) | Screen::Custom
            if origin == Origin::History =>
        {
            player::prepare_active_lesson(&host).await
        }
        Screen::Lesson { name, step } => player::prepare_lesson(&host, name, step, origin).await,
        Screen::Homework(_) => player::prepare_homework(&host).await,
        Screen::Custom if origin == Origin::Url => player::prepare_linked_lesson(&host).await,
        Screen::Challenge(name) => challenge::prepare(&host, &name, origin).await,
        Screen::Start | Screen::Tour { .. } | Screen::Playground | Screen::Custom => Ok(None),
        _ => Ok(Some(screen)),
    }
}

/// Opens a screen as a link within the app does. The current one stays until the new one is ready.
pub fn open(host: &Host, screen: Screen) {
    host.dispatch(LayoutCommand::ShowAll);
    open_from(host, screen, Origin::Link);
}

fn open_from(host: &Host, screen: Screen, origin: Origin) {
    let takes_focus = match screen {
        Screen::Start
        | Screen::Tour { .. }
        | Screen::Playground
        | Screen::Custom
        | Screen::Puzzle(_) => false,
        Screen::Catalog => origin == Origin::Link,
        Screen::Lesson { .. } | Screen::Homework(_) | Screen::Challenge(_) => {
            origin != Origin::History
        }
        _ => true,
    };
    spawn_opening(
        host,
        takes_focus,
        Box::pin(prepare(host.clone(), screen, origin)),
    );
}

/// Shows the result of `task`, unless the user goes elsewhere first. The task is then dropped.
pub(super) fn spawn_opening(
    host: &Host,
    takes_focus: bool,
    mut task: Pin<Box<dyn Future<Output = Prepared>>>,
) {
    let (host, id) = (host.clone(), host.begin_opening());
    spawn_local(async move {
        let result = poll_fn(|context| match host.is_current_opening(id) {
            true => task.as_mut().poll(context),
            false => Poll::Ready(Ok(None)),
        })
        .await;
        match result {
            _ if !host.is_current_opening(id) => {}
            Ok(page) => show(&host, page, takes_focus),
            Err(message) => {
                if host.screen_request().is_some() || super::current_tab(&host) != Tab::Lessons {
                    // In a lecture, the clicker must skip this part rather than operate the previous one.
                    show(
                        &host,
                        lecture::Place::current().map(|_| Screen::Catalog),
                        false,
                    );
                }
                host.set_screen_error(Some(message));
            }
        }
    });
}

fn show(host: &Host, page: Option<Screen>, takes_focus: bool) {
    let stays_in_playground =
        page == Some(Screen::MyWork) && super::highlighted_tab(host) == Tab::Playground;
    match page {
        Some(Screen::Puzzle(_)) => Tab::Puzzles,
        None if host.read(tab::custom_tour_style_lesson).is_some() => Tab::Tour,
        _ => Tab::Lessons,
    }
    .select(host);
    if stays_in_playground {
        Tab::Playground.remember(host);
    }
    SHOULD_FOCUS_HEADING.set(takes_focus);
    // Without a lesson, the catalog is the session's own screen. It then gives way to a lesson from a link.
    host.set_page(page.filter(|page| *page != Screen::Catalog || activity_screen(host).is_some()));
}

/// Shows the lesson, challenge or article of the active session, or else the catalog.
pub(super) fn show_session(host: &Host) {
    show(host, None, true);
}

/// Shows a session that was just opened from a script. Without a lesson or the like, that is the playground.
pub(super) fn show_opened_script(host: &Host) {
    if activity_screen(host).is_some() || host.read(tab::custom_tour_style_lesson).is_some() {
        return show_session(host);
    }
    Tab::Playground.select(host);
}

/// Switches to a session that satisfies `is_target` and is not homework, unless the active one does. Calls `new`
/// if none is open. Returns `false` if that gives none either.
pub(super) fn switch_session(
    host: &Host,
    is_target: impl Fn(&Session) -> bool,
    new: impl FnOnce() -> Option<Session>,
) -> bool {
    let is_practice =
        |session: &Session, origin| origin != SessionOrigin::Homework && is_target(session);
    let origin = host.origin();
    host.read(|session| is_practice(session, origin))
        || host.switch_session_by_origin(is_practice, new)
}

/// Opens pasted text if it is an assignment's link, or the code that an offline copy makes instead.
pub(super) fn open_pasted_assignment(host: &Host, text: &str) -> bool {
    let route = Route::parse(text.trim());
    let is_assignment = !text.trim().contains(char::is_whitespace)
        && (route.has(Param::Homework) || route.has(Param::Assigned));
    if is_assignment {
        presentation::navigate(host, &route, true);
    }
    is_assignment
}

/// Leaves a lesson, challenge or article for the user's own session.
pub(super) fn leave_activity(host: &Host) {
    let tab = super::highlighted_tab(host);
    tab::leave_lesson(host);
    match tab {
        Tab::Puzzles => show(host, Some(tab.screen()), false),
        _ => show_session(host),
    }
}

/// Does what a click on a tab does.
pub fn select_tab(host: &Host, tab: Tab) {
    match (super::current_tab(host), tab) {
        (Tab::Lessons, Tab::Lessons) | (_, Tab::Puzzles) => show(host, Some(tab.screen()), false),
        (_, Tab::Lessons) if challenge::is_from_puzzles(host) => {
            show(host, Some(tab.screen()), false);
        }
        _ => tab.select(host),
    }
}

/// Opens the screen that the URL names. A history entry gets its session back, and a newly opened URL wins
/// over the restored session.
pub fn open_url(host: &Host) {
    if lecture::import_from_url(host) {
        return;
    }
    let (route, entry) = (Route::current(), history::current_entry());
    if route.has(Param::Article) && entry.is_none() {
        crate::article::open_dialog::request_at_startup();
    }
    let is_resumed = entry
        .as_ref()
        .is_some_and(|entry| host.resume_session(&entry.session_key));
    let screen = match route.screen() {
        screen @ (Screen::Error(_) | Screen::Sheet(_) | Screen::Editor { .. }) => screen,
        // The link's session decides what is shown.
        _ if route.has_session() => return host.set_page(None),
        Screen::Start if host.screen_in_url() == Screen::Playground => {
            return match Tab::of_session(host) == Tab::Playground
                || host.read(tab::is_lesson_session)
            {
                true => host.set_page(None),
                false => Tab::Playground.select(host),
            };
        }
        Screen::Start if entry.is_none() && presentation::is_on() => Screen::Catalog,
        Screen::Start if entry.is_none() || tab::has_typed_on_first_screen(host) => {
            return host.set_page(None);
        }
        Screen::Tour { stage } if !is_resumed => return tab::open_tour_at(host, stage),
        Screen::Start | Screen::Tour { .. } => return Tab::Tour.select(host),
        Screen::Custom if host.read(tab::custom_tour_style_lesson).is_some() => {
            return Tab::Tour.select(host);
        }
        Screen::Playground => {
            return open_playground(host, route.get(Param::Scene).filter(|_| !is_resumed));
        }
        screen => screen,
    };
    open_from(
        host,
        screen,
        if is_resumed {
            Origin::History
        } else {
            Origin::Url
        },
    );
}

/// Shows the playground, with the scene of this name if one is given.
fn open_playground(host: &Host, scene: Option<String>) {
    Tab::Playground.select(host);
    match scene.map(|name| PlaygroundScene::from_name(&name).ok_or(name)) {
        Some(Ok(scene)) => {
            host.open_scene(scene, initial_session::config_from_url());
            Tab::Playground.select(host);
        }
        Some(Err(name)) => host.set_screen_error(Some((words().scenes().unknown)(&name))),
        None => {}
    }
}

/// Renders a link that opens a screen without loading the page again.
pub(super) fn render_link(host: &Host, screen: Screen, class: &'static str, content: Html) -> Html {
    let href = url_of(&screen);
    html! { <a {class} {href} data-route="" onclick={link_to(host, screen).1}>{ content }</a> }
}

fn url_of(screen: &Screen) -> String {
    Route::current().with_screen(screen).to_string()
}

/// Returns the `target` and `onclick` of a component that links to a screen.
pub(super) fn link_to(host: &Host, screen: Screen) -> (Target, Callback<MouseEvent>) {
    let (target, host) = (Target::Route(url_of(&screen)), host.clone());
    (
        target,
        history::link_handler(Callback::from(move |_| open(&host, screen.clone()))),
    )
}
