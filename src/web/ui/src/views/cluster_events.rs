//! Tells screen readers about simulation events once, whichever panel is open: leader changes,
//! member failures, lease expiries, the result of a seek, and pausing.

use yew::prelude::*;

use crate::i18n::LayoutStrings as _;
use session::{
    PaneData, Position,
    view::{ElectionOutlook, Event},
};
use ui_base::{
    drawing::{formatting::format_seconds, lookup},
    i18n::{Strings, voice::PresentPlayback},
    platform::{
        announce::{AnnouncementKind, announce_message},
        browser,
    },
};
use ui_cluster::{decisions, i18n::ClusterStrings as _, log};
use ui_host::host::{Host, Session, use_host_updates};
use ui_store::leases;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub host: Host,
    pub words: &'static Strings,
}

/// The playhead and the clock as of the last check. What the cluster did since is in the event log.
#[derive(Clone, Debug, Default, PartialEq)]
struct ObservedState {
    /// The session's ID and the number of seeks made in it.
    session_and_seeks: (u32, u32),
    branch: String,
    past: bool,
    /// Whether time is running.
    playing: bool,
    /// Whether time is paused only until the next command.
    auto_pauses: bool,
    at: Position,
}

impl ObservedState {
    fn capture(host: &Host) -> Self {
        Self {
            session_and_seeks: (host.session_id(), host.navigation_count()),
            branch: host.read(|session| session.branch_name().to_owned()),
            past: host.read(Session::is_in_past),
            playing: host.clock().playing,
            auto_pauses: host.clock().auto_pauses,
            at: host.read(Session::position),
        }
    }
}

/// Summarizes the cluster's health. `elected` is the term of a leader that is new.
fn describe_cluster(host: &Host, elected: Option<units::Term>, strings: &Strings) -> String {
    let (cluster, mut health) = (
        host.cluster(),
        host.read(Session::health).without_transient_details(),
    );
    if let ElectionOutlook::Asks(_) = health.election {
        // A vote is decided within moments, so it is not announced separately.
        health.election = ElectionOutlook::Coming;
    }
    (strings.status().cluster_announcement)(&health, elected, &|index| {
        cluster.member_name(index).to_owned()
    })
}

/// Returns the announcements for everything that changed between two observed states. `last_state` is
/// the latest summary of the cluster, which is not announced twice.
fn describe_changes(
    host: &Host,
    (previous, now): (&ObservedState, &ObservedState),
    last_state: &mut String,
    strings: &'static Strings,
) -> Vec<(AnnouncementKind, String)> {
    if previous.session_and_seeks.0 != now.session_and_seeks.0 {
        // A new session has its own notice.
        return Vec::new();
    }
    if previous.session_and_seeks != now.session_and_seeks {
        return vec![(
            AnnouncementKind::Response,
            describe_seek(host, previous, now, strings),
        )];
    }
    let mut messages = Vec::new();
    // A user who pressed the play button already hears its new label.
    let waits_for_lesson =
        (previous.auto_pauses || now.auto_pauses) && !host.has_playground_clock();
    if previous.playing != now.playing
        && !now.past
        && !waits_for_lesson
        && !browser::element_exists(".time-bar__play :focus")
    {
        let text = if now.playing {
            strings.voice.running
        } else {
            strings.voice.paused
        };
        messages.push((AnnouncementKind::Response, text.to_owned()));
    }
    let news = host.read(|session| session.cluster_news_since(previous.at));
    if news.has_changed {
        let state = describe_cluster(host, None, strings);
        if std::mem::replace(last_state, state.clone()) != state || news.elected.is_some() {
            messages.push((
                AnnouncementKind::Event,
                describe_cluster(host, news.elected, strings),
            ));
        }
    }
    let expired = host.read(|session| session.leases_expired_since(previous.at.stamp.time));
    if expired.count > 0 {
        messages.push((
            AnnouncementKind::Event,
            leases::notes::describe_expired_leases(&expired, strings),
        ));
    }
    messages
}

/// Describes where a seek or branch switch ended up.
fn describe_seek(
    host: &Host,
    previous: &ObservedState,
    now: &ObservedState,
    strings: &'static Strings,
) -> String {
    let voice = &strings.voice;
    if previous.branch != now.branch {
        return (voice.on_branch)(&now.branch, now.playing);
    }
    if previous.past && !now.past {
        let time = match (now.playing, now.auto_pauses) {
            (true, _) => PresentPlayback::Running,
            (false, true) => PresentPlayback::Paused,
            (false, false) => PresentPlayback::Stepping,
        };
        return (voice.back_to_present)(time).to_owned();
    }
    let at = format_seconds(now.at.stamp.time);
    let event = host.read(Session::event_at_playhead);
    let what = match event {
        Some(event) => (voice.event)(&describe_event(host, event, strings), &at),
        None => (voice.at)(&at),
    };
    if now.past && !previous.past {
        let end = host.read(Session::end_time);
        return format!(
            "{what}{}{}{}{}",
            voice.full_stop,
            (strings.banner.before_now)(
                &ui_base::drawing::formatting::format_precise_time(end.since(now.at.stamp.time)),
                &now.branch
            ),
            voice.sentence_separator,
            voice.rewind_help
        );
    }
    what
}

/// Returns a short description of an event.
fn describe_event(host: &Host, event: Event, strings: &'static Strings) -> String {
    let cluster = host.cluster();
    let name = |index: usize| cluster.member_name(index);
    match event {
        Event::Fault(summary) => strings.language.localize(&*summary),
        Event::Elected(term, leader) => {
            (strings.timeline().elected)(&term.to_string(), name(leader))
        }
        Event::Leaderless => strings.voice.leaderless.to_owned(),
        Event::Expired(lease) => (strings.voice.expired)(&lookup::abbreviate_lease_id(lease, 8)),
        Event::Command(line) => line,
        Event::Decided(record) => {
            // Omit the reason, which a member's inspector shows.
            let full_text = decisions::decision_text(&record, &cluster, strings);
            let summary = full_text.split([':', '：']).next().unwrap_or_default();
            (strings.voice.decided)(name(record.member), summary)
        }
        Event::Committed(index, kind) => (strings.voice.committed)(
            &index.to_string(),
            log::labels::entry_kind_label(kind, strings.log()),
        ),
        Event::Sent(message, [from, to]) => (strings.voice.sent)(message, name(from), name(to)),
    }
}

/// Announces changes in the simulation to screen readers. Renders nothing.
#[component]
pub(crate) fn ClusterEventAnnouncer(props: &Props) -> Html {
    let host = use_host_updates(&props.host, PaneData::Store);
    let seen = use_mut_ref(|| None::<ObservedState>);
    let (strings, last_state) = (props.words, use_mut_ref(String::new));
    use_effect_with(host, move |host| {
        let now = ObservedState::capture(host);
        let (previous, mut last_state) = (seen.replace(Some(now.clone())), last_state.borrow_mut());
        if previous
            .as_ref()
            .is_none_or(|previous| previous.session_and_seeks != now.session_and_seeks)
        {
            *last_state = describe_cluster(host, None, strings);
        }
        for (cause, text) in previous.map_or_else(Vec::new, |previous| {
            describe_changes(host, (&previous, &now), &mut last_state, strings)
        }) {
            announce_message(cause, &text);
        }
    });
    Html::default()
}
