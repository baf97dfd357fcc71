//! Renders the notice about the reader's own commands, and the *Back to the script* button.

use yew::prelude::*;

use super::{actions::LessonAction, task::SKIP_SECONDS, view::Props};
use crate::{
    guide::{self, Foot, MainButton, Purpose, render_tool},
    i18n::FeatureStrings as _,
    reconnect::render_reconnect_button,
};
use session::{Session, play::Standing};
use ui_base::{
    components::{Button, Size, Variant},
    drawing::{
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::announce::Announcement,
};
use ui_host::host::{GuideControls, TimeState};
use ui_store::i18n::StoreStrings as _;
use units::Micros;

/// Long enough for two presses of *Skip 5 s*.
const RECENT_ELECTION: Micros = Micros::from_secs(12);

/// Returns the note about the reader's commands, and its `data-kind` for the CSS.
pub fn detour_note(
    words: &Strings,
    standing: &Standing,
    has_rewound: bool,
) -> Option<(&'static str, String)> {
    let strings = words.player();
    Some(match standing {
        Standing::OffScript(step, difference) => {
            ("off", (strings.off_script)(difference, step + 1))
        }
        Standing::Drifted => ("drifted", strings.drifted.to_owned()),
        Standing::OwnWay => ("own", strings.own_way.to_owned()),
        Standing::MovedOn => ("moved", strings.moved_on.to_owned()),
        _ if has_rewound => ("back", strings.returned.to_owned()),
        _ => return None,
    })
}

/// Explains why the leases have just gained time. A projector has no room for the store's caption.
fn describe_restarted_leases(props: &Props) -> Option<String> {
    let (host, leases) = (&props.host.0, props.host.0.read(Session::leases));
    let is_recent = host.now().since(leases.promoted_at?) < RECENT_ELECTION;
    let cluster = (is_recent && !leases.leases.is_empty()).then(|| host.cluster())?;
    Some((props.words.store().leases_restarted)(
        &cluster.members.get(cluster.leader?)?.name,
    ))
}

pub(super) fn render_note(props: &Props) -> Html {
    let (strings, progress) = (props.words.player(), &props.seen);
    if props.is_presenting && progress.improvisation.is_some() {
        let (words, host) = (props.words, &props.host.0);
        let reconnection =
            render_reconnect_button(host, words).filter(|_| host.read(Session::health).quorum);
        let restart = describe_restarted_leases(props);
        return guide::render_note(
            "what-if",
            "detour",
            html! {
                <>
                    <b>{ words.lecture().what_if }</b>{ " " }
                    if let Some(text) = &restart { { text }{ " " } }
                    if let Some((member, button)) = reconnection {
                        { (words.learn().endpoint_down)(&member) }{ " " }{ button }
                    } else if restart.is_none() {
                        { words.lecture().what_if_help }
                    }
                </>
            },
        );
    }
    if progress.can_restore_improvisation {
        let strings = props.words.lecture();
        return guide::render_note(
            "undone",
            "undone-what-if",
            html! {
                <>
                    { strings.undid_what_if }{ " " }<Announcement text={strings.undid_what_if} />
                    <Button size={Size::Small} onclick={props.on_click(LessonAction::RestoreImprovisation)}>{ strings.restore }</Button>
                </>
            },
        );
    }
    if progress.is_exploring {
        return guide::render_note(
            "running",
            "still-running",
            html! {
                <>{ strings.still_running }{ " " }<Button size={Size::Small} onclick={props.on_click(LessonAction::StopOwnCommands)}>{ strings.stop_command }</Button></>
            },
        );
    }
    let has_reached_goal = progress
        .has_reached_goal_early
        .then(|| ("own", strings.goal_reached.to_owned()));
    match detour_note(props.words, &progress.standing, progress.has_rewound).or(has_reached_goal) {
        Some((kind, text)) => guide::render_note(
            kind,
            "detour",
            html! { <>{ render_prose(&text) }<Announcement text={strip_markup(&text)} /></> },
        ),
        // A countdown that stands still needs an explanation, also where the time label has no room.
        None if progress.lease.is_some() && !props.lesson.flows => {
            html! { <p key="paused" class="guide__paused text-caption" data-busy={progress.is_busy.to_string()}>{ strings.paused }</p> }
        }
        None => Html::default(),
    }
}

/// Returns the foot that replaces a step's commands while they cannot work, or the presenter improvises.
pub(super) fn way_back(props: &Props) -> Option<(Foot, GuideControls)> {
    let (strings, is_improvising) = (
        props.words.player(),
        props.is_presenting && props.seen.improvisation.is_some(),
    );
    let go_back = props.callback(if is_improvising {
        LessonAction::EndImprovisation
    } else {
        LessonAction::ReturnToScript
    });
    if !is_improvising && !matches!(props.seen.standing, Standing::OffScript(..)) {
        return None;
    }
    let controls = match is_improvising {
        true => {
            GuideControls::next_slide_only(props.callback(LessonAction::SkipOrEndImprovisation))
        }
        false => GuideControls {
            on_continue: Some(go_back.clone()),
            ..GuideControls::next_slide_only(go_back.clone())
        },
    };
    let main = MainButton {
        label: strings.back_to_script,
        glyph: Glyph::Replay,
        purpose: Purpose::Advance,
        test_id: "player-button",
        is_finished: false,
        has_clicker: true,
        on_press: go_back,
    };
    let mut foot = Foot {
        main: main.render(),
        ..Foot::default()
    };
    if !is_improvising {
        foot.lead = html! { <p class="text-caption">{ strings.kept_as_branch }</p> };
    } else if props.seen.is_busy && props.time == TimeState::Running {
        foot.tools = html! { <Button variant={Variant::Quiet} act="skip" onclick={props.on_click(LessonAction::SkipAhead)}>{ strings.skip_ahead }</Button> };
    } else {
        let skip = props.on_click(LessonAction::SkipSeconds(SKIP_SECONDS));
        foot.tools = render_tool(props.words.course().skip, Some(skip));
    }
    Some((foot, controls))
}
