//! The playground's console, with its controls, the scene's task and remarks on the present.

use yew::prelude::*;

use super::{go_editor, scenes};
use crate::views::time_bar::{describe_undo, render_undo_buttons};
use playground_logic::Subject;
use ui_base::{
    components::{Button, MenuItem, Size, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::announce::Announcement,
};
use ui_features::{i18n::FeatureStrings as _, presentation};
use ui_host::{
    PanelProps,
    host::{Host, Session, use_host_value},
};
use ui_store::i18n::StoreStrings as _;
use ui_terminal::terminal::{Console, Usage};
use units::Micros;

/// The time within which the last command of a scene has had all its effects.
const SCENE_SETTLE_TIME: Micros = Micros::from_ms(100);

/// Returns what the user should know that is no entry of the session.
fn describe_present(host: &Host, words: &Strings) -> String {
    let has_started_over =
        || host.scene().is_none() && !presentation::is_on() && host.has_just_started_over();
    let event = host
        .screen_error()
        .or_else(|| describe_undo(host, words))
        .or_else(|| has_started_over().then(|| words.scenes().started_over.to_owned()));
    let watchers = host.read(Session::watchers);
    let future_watch = watchers
        .all
        .iter()
        .find(|watcher| watcher.first > watchers.head + 1);
    let warning =
        future_watch.map(|watcher| (words.learn().future_watch)(watcher.first, watchers.head));
    event
        .into_iter()
        .chain(warning)
        .collect::<Vec<_>>()
        .join(words.voice.sentence_separator)
}

#[component]
pub(super) fn PlaygroundConsole(pane: &PanelProps) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.learn());
    // The notice is computed again below, because the language may have changed.
    let (session_id, scene, is_editing, ..) = use_host_value(host, move |host| {
        let history = (host.can_undo(), host.can_redo(), host.is_startup_complete());
        (
            host.session_id(),
            host.scene(),
            host.is_editor_open(),
            history,
            describe_present(host, words),
        )
    });
    // A phone has no room for the heap beside the cluster. A lease's details show it.
    let second_lease = use_host_value(host, |host| {
        host.read(|session| {
            let leases = session
                .world()
                .leader()
                .and_then(|leader| session.world().node(leader))?
                .state()
                .lessor
                .iter();
            leases.map(|(id, _)| id).nth(1)
        })
    });
    let (scene, notice) = (
        scene.map(words.scenes().scene),
        describe_present(host, words),
    );
    let introduction = scene.zip(host.last_setup_time()).map(|([title, task], time)| {
        let text = html! { <div data-testid="scene-task"><b>{ title }</b><p>{ render_prose(task) }</p></div> };
        (time + SCENE_SETTLE_TIME, text)
    });
    let start_over = scenes::reset_handler(host, None);
    let toggle_editor = {
        let host = host.clone();
        Callback::from(move |_| go_editor::set_open(&host, !is_editing))
    };
    let tools = html! {
        <>
            <h1 class="unseen">{ scene.map_or(strings.playground, |[title, _]| title) }</h1>
            { scenes::render_scenes_menu(pane) }
            <span class="grow" />
            if let Some(lease) = second_lease {
                <span class="phone-only">
                    <Button variant={Variant::Quiet} size={Size::Small} onclick={pane.follow.select.reform(move |_| Some(Subject::Lease(lease)))}>{ words.store().lease_heap }</Button>
                </span>
            }
            <span class="phone-only"><Button variant={Variant::Quiet} size={Size::Small} title={strings.run_go} onclick={&toggle_editor}>{ "Go" }</Button></span>
            <span class="desktop-only">{ render_undo_buttons(host, words) }</span>
            <Button variant={Variant::Quiet} size={Size::Small} onclick={start_over}>{ strings.start_over }</Button>
            <Announcement text={Some(notice.clone()).filter(|notice| !notice.is_empty()).or(scene.map(|[_, task]| task.replace('`', ""))).unwrap_or_default()} />
        </>
    };
    let last_choice = html! {
        <button type="button" class="chip" data-act="go-editor" title={strings.run_go} aria-expanded={is_editing.to_string()} onclick={&toggle_editor}>
            <span>{ "go" }</span>{ " " }<small>{ strings.go_note }</small>
        </button>
    };
    let menu_items = html! { <MenuItem is_checked={is_editing} onclick={toggle_editor}>{ strings.go_editor }</MenuItem> };
    let notice = html! { if !notice.is_empty() { <p class="console__notice" data-testid="playground-note">{ notice }</p> } };
    html! {
        <Console key={session_id} pane={pane.clone()} usage={Usage::Playground} {tools} {menu_items} {introduction} {notice} {last_choice} />
    }
}
