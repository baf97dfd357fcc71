//! The playground's panel: the choice of cluster, a line of guidance, and the buttons.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::suggestions::render_suggestions;
use crate::views::time_bar::describe_undo;
use ui_base::{
    components::{Button, Segmented, Size, Variant},
    platform::{announce::Announcement, route::Screen},
};
use ui_features::{
    narration::render_recent_events, persistence::is_restored_unchanged, presentation,
    reconnect::render_reconnect_button, screens, tab::Tab,
};
use ui_host::{
    PanelProps,
    host::{Host, Session, initial_session},
};

const CLUSTER_SIZES: [usize; 2] = [3, 5];

#[component]
pub(super) fn PlaygroundPanel(pane: &PanelProps) -> Html {
    let (strings, host) = (&pane.words.learn, pane.host.clone());
    // A button's response. It is shown until the next input or change of leader.
    let notice = use_state(|| None);
    let moment = |host: &Host| {
        (
            host.session_id(),
            host.input_count(),
            host.navigation_count(),
            host.cluster().leader,
        )
    };
    let on_notice = {
        let (notice, host) = (notice.setter(), host.clone());
        Callback::from(move |text: &'static str| notice.set(Some((moment(&host), text))))
    };
    let health = host.read(Session::health);
    let reconnection = render_reconnect_button(&host, pane.words).filter(|_| health.quorum);
    let watchers = host.read(Session::watchers);
    let future_watch = watchers
        .all
        .iter()
        .find(|watcher| watcher.first > watchers.head + 1);
    let warning = match (&reconnection, future_watch) {
        _ if !health.quorum => Some((strings.no_quorum)(
            health.reachable_voter_count(),
            health.voters.len(),
        )),
        (Some((member, _)), _) => Some((strings.endpoint_down)(member)),
        (_, Some(watcher)) => Some((strings.future_watch)(watcher.first, watchers.head)),
        _ => None,
    };
    let event = describe_undo(&host, pane.words).or_else(|| {
        (is_restored_unchanged(&host) && !presentation::is_on())
            .then(|| pane.words.saved_session.restored.to_owned())
    });
    let sentences: Vec<String> = event.into_iter().chain(warning).collect();
    let (kind, text) = match *notice {
        Some((at, text)) if at == moment(&host) => (Some("notice"), text.to_owned()),
        _ if sentences.is_empty() => (None, strings.introduction.to_owned()),
        _ => (
            Some(if health.quorum { "notice" } else { "alarm" }),
            sentences.join(pane.words.voice.sentence_separator),
        ),
    };
    let is_narrated = use_state(|| false);
    let toggle_narration = {
        let is_narrated = is_narrated.clone();
        Callback::from(move |_| is_narrated.set(!*is_narrated))
    };
    let draft_lesson = move |_| {
        screens::open(&host, Screen::Editor { from_session: true });
    };
    html! {
        <section class="learn-guide" aria-label={strings.playground}>
            <h1 class="text-title">{ strings.playground }</h1>
            { render_reset_buttons(pane, health.voters.len(), &on_notice) }
            <p data-testid="playground-note" data-kind={kind}>{ &text }{ reconnection.map(|(_, button)| button) }</p>
            <Announcement text={kind.map(|_| text).unwrap_or_default()} />
            { render_suggestions(pane, &on_notice) }
            <button type="button" class="learn-to-lesson" disabled={pane.host.input_count() == 0} onclick={draft_lesson}>
                { pane.words.editor.from_session }
            </button>
            <button type="button" class="narration-toggle" aria-expanded={is_narrated.to_string()} onclick={toggle_narration.clone()}>{ strings.narration }</button>
            if *is_narrated { { render_recent_events(pane, toggle_narration) } }
            { render_earlier_clusters(pane) }
        </section>
    }
}

fn render_reset_buttons(
    pane: &PanelProps,
    size: usize,
    on_notice: &Callback<&'static str>,
) -> Html {
    let strings = &pane.words.learn;
    let reset = {
        let host = pane.host.clone();
        on_notice.reform(move |members: Option<usize>| {
            if members == Some(size) {
                return strings.same_size;
            }
            let current = host.read(|session| session.world().config().clone());
            let settings = format!(
                "release={} members={}",
                current.flags.release.name(),
                members.unwrap_or(size)
            );
            let earlier_count = host.earlier_clusters().len();
            host.reset_cluster(initial_session::parse_new_config(&settings).unwrap_or(current));
            Tab::Playground.select(&host);
            match host.earlier_clusters().len() > earlier_count {
                true => strings.reset_and_kept,
                false => strings.new_cluster,
            }
        })
    };
    let selected = CLUSTER_SIZES
        .iter()
        .position(|members| *members == size)
        .unwrap_or(CLUSTER_SIZES.len());
    html! {
        <div class="learn-reset">
            <Segmented label={strings.cluster} options={Vec::from(CLUSTER_SIZES.map(strings.servers))} {selected}
                onselect={reset.reform(|index: usize| Some(CLUSTER_SIZES[index]))} />
            <Button variant={Variant::Quiet} size={Size::Small} onclick={reset.reform(|_| None)}>{ strings.reset }</Button>
        </div>
    }
}

fn render_earlier_clusters(pane: &PanelProps) -> Option<Html> {
    let (strings, host) = (&pane.words.learn, pane.host.clone());
    let clusters = Some(host.earlier_clusters()).filter(|clusters| !clusters.is_empty())?;
    let onchange = move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let key = select.value();
        select.set_value("");
        host.return_to_cluster(&key);
        Tab::Playground.select(&host);
    };
    let option = |(key, members, revision): (String, usize, u64)| {
        html! {
            <option value={key}>{ format!("{} · revision {revision}", (strings.servers)(members)) }</option>
        }
    };
    Some(html! {
        <select aria-label={strings.earlier_clusters} {onchange}>
            <option value="" selected=true hidden=true>{ strings.earlier_clusters }</option>
            { for clusters.into_iter().map(option) }
        </select>
    })
}
