//! The playground's guide: the scenes, a line of guidance, and the inspector that takes its place.

use yew::prelude::*;

use super::{scenes, suggestions::render_suggestions};
use crate::views::{
    marks::{Kind, find_command_marks},
    time_bar::describe_undo,
};
use session::{model::JobKind, view::Power};
use ui_base::{
    components::{Button, Size, Variant},
    drawing::prose::render_prose,
    platform::announce::Announcement,
};
use ui_features::{
    i18n::FeatureStrings as _, narration::render_recent_events, presentation,
    reconnect::render_reconnect_button,
};
use ui_host::{
    PanelProps,
    host::{Host, Session},
};
use ui_store::store::inspector::Inspector;
use units::Micros;

/// Renders the inspector if something is selected. The style sheet then hides the guide.
pub(super) fn render_inspector(pane: PanelProps) -> Option<Html> {
    let (subject, on_select) = (pane.follow.subject.clone()?, pane.follow.inspect.clone());
    let is_member = matches!(subject, inspect::Subject::Member(_));
    Some(
        html! { <div class="panel learn-inspector" data-of-member={is_member.then_some("true")}><Inspector {pane} {subject} {on_select} has_actions=true /></div> },
    )
}

/// Describes the running commands whose only member is down. They keep it when their terminal moves on.
fn describe_stranded_jobs(pane: &PanelProps) -> Option<String> {
    let cluster = pane.host.cluster();
    pane.host.read(Session::jobs).into_iter().find_map(|job| {
        let member = cluster.members.get(job.member?)?;
        let has_action = matches!(
            job.kind,
            JobKind::Watching { .. } | JobKind::Renewing { .. }
        );
        (has_action && job.has_one_endpoint && member.power == Power::Down)
            .then(|| (pane.words.learn().stranded_job)(&member.name))
    })
}

fn describe_faults(pane: &PanelProps) -> Vec<(Micros, String)> {
    let marks = find_command_marks(&pane.host, pane.words).into_iter();
    let faults = marks.filter(|mark| mark.kind == Kind::Fault);
    faults.map(|mark| (mark.time, mark.label)).collect()
}

#[component]
pub(super) fn PlaygroundPanel(pane: &PanelProps) -> Html {
    let (strings, host) = (pane.words.learn(), pane.host.clone());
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
        (None, _) if let Some(text) = describe_stranded_jobs(pane) => Some(text),
        (Some((member, _)), _) => Some((strings.endpoint_down)(member)),
        (_, Some(watcher)) => Some((strings.future_watch)(watcher.first, watchers.head)),
        _ => None,
    };
    let scene = host.scene().map(pane.words.scenes().scene);
    let event = host
        .screen_error()
        .or_else(|| describe_undo(&host, pane.words))
        .or_else(|| {
            (scene.is_none() && !presentation::is_on() && host.has_just_started_over())
                .then(|| pane.words.scenes().started_over.to_owned())
        });
    let sentences: Vec<String> = event.into_iter().chain(warning).collect();
    let (kind, text) = match (*notice, scene) {
        (Some((at, text)), _) if at == moment(&host) => (Some("notice"), text.to_owned()),
        _ if !sentences.is_empty() => (
            Some(if health.quorum { "notice" } else { "alarm" }),
            sentences.join(pane.words.voice.sentence_separator),
        ),
        (_, Some([_, task])) => (Some("scene"), task.to_owned()),
        _ => (None, strings.introduction.to_owned()),
    };
    let is_narrated = use_state(|| false);
    let toggle_narration = {
        let is_narrated = is_narrated.clone();
        Callback::from(move |_| is_narrated.set(!*is_narrated))
    };
    let narration = html! {
        <Button variant={Variant::Quiet} size={Size::Small} act="narration" is_expanded={*is_narrated} onclick={toggle_narration.clone()}>{ strings.narration }</Button>
    };
    html! {
        <section class="learn-guide" aria-label={strings.playground}>
            { scenes::render_scenes_menu(pane, narration) }
            <div class="guide__body">
                <h1 class="text-title">{ scene.map_or(strings.playground, |[title, _]| title) }</h1>
                <p data-testid="playground-note" data-kind={kind}>
                    if kind == Some("scene") { { render_prose(&text) } } else { { &text } }
                    { reconnection.map(|(_, button)| button) }
                </p>
            </div>
            <Announcement text={kind.map(|_| text.replace('`', "")).unwrap_or_default()} />
            <div class="learn-suggestions" role="group" aria-label={strings.suggestions}>
                { render_suggestions(pane, &on_notice) }
            </div>
            if *is_narrated { { render_recent_events(pane, &describe_faults(pane), toggle_narration) } }
        </section>
    }
}
