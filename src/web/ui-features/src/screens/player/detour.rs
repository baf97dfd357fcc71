//! Renders the notice about the reader's own commands, and the *Back to the script* button.

use yew::prelude::*;

use super::{
    actions::LessonAction,
    task::SKIP_COMMAND,
    view::{ClockState, Props},
};
use crate::{reconnect::render_reconnect_button, screens::MAIN_BUTTON_ID};
use session::{Session, play::Standing};
use ui_base::{
    command::UiCommand,
    drawing::{
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::announce::Announcement,
};

/// Returns the note about the reader's commands, and its `data-kind` for the CSS.
pub fn detour_note(
    words: &Strings,
    standing: &Standing,
    has_rewound: bool,
) -> Option<(&'static str, String)> {
    let strings = &words.player;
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

pub(super) fn render_note(props: &Props) -> Html {
    let (strings, progress) = (&props.words.player, &props.seen);
    if props.is_presenting && progress.improvisation.is_some() {
        let (words, host) = (props.words, &props.host.0);
        let reconnection =
            render_reconnect_button(host, words).filter(|_| host.read(Session::health).quorum);
        return html! {
            <p key="what-if" class="detour" data-kind="what-if" data-testid="detour">
                <b>{ words.lecture.what_if }</b>{ " " }
                if let Some((member, button)) = reconnection { { (words.learn.endpoint_down)(&member) }{ " " }{ button } } else { { words.lecture.what_if_help } }
            </p>
        };
    }
    if progress.can_restore_improvisation {
        return html! { <button key="restore" type="button" class="player-link" onclick={props.on_click(LessonAction::RestoreImprovisation)}>{ props.words.lecture.restore }</button> };
    }
    if progress.is_exploring {
        return html! {
            <p key="running" class="detour" data-kind="running">
                { strings.still_running }
                <button type="button" class="player-link" onclick={props.on_click(LessonAction::StopOwnCommands)}>{ strings.stop_command }</button>
            </p>
        };
    }
    let has_reached_goal = progress
        .has_reached_goal_early
        .then(|| ("own", strings.goal_reached.to_owned()));
    match detour_note(props.words, &progress.standing, progress.has_rewound).or(has_reached_goal) {
        Some((kind, text)) => html! {
            <p key="note" class="detour" data-kind={kind} data-testid="detour">{ render_prose(&text) }<Announcement text={strip_markup(&text)} /></p>
        },
        // A countdown that stands still needs an explanation.
        None if progress.lease.is_some() && !props.lesson.flows => {
            html! { <p key="paused" class="player-paused">{ strings.paused }</p> }
        }
        None => Html::default(),
    }
}

/// Renders the button that replaces a step's commands while they cannot work, or the presenter improvises.
pub(super) fn render_way_back(props: &Props) -> Option<Html> {
    let (strings, is_improvising) = (
        &props.words.player,
        props.is_presenting && props.seen.improvisation.is_some(),
    );
    let go_back = props.callback(if is_improvising {
        LessonAction::EndImprovisation
    } else {
        LessonAction::ReturnToScript
    });
    (is_improvising || matches!(props.seen.standing, Standing::OffScript(..))).then(|| html! {
        <div class="player-buttons">
            <div>
                if !is_improvising {
                    <small class="tour-next">{ strings.kept_as_branch }</small>{ UiCommand::Continue.bind(&go_back) }
                } else if props.seen.is_busy && props.time == ClockState::Running {
                    <button type="button" class="player-link" data-act="skip" onclick={props.on_click(LessonAction::SkipAhead)}>{ strings.skip_ahead }</button>
                } else {
                    <button type="button" class="player-link" onclick={props.on_click(LessonAction::RunOwnCommand(SKIP_COMMAND.to_owned()))}>{ props.words.course.skip }</button>
                }
            </div>
            <button type="button" id={MAIN_BUTTON_ID} data-testid="player-button" data-clicker="forward" data-playing="false" data-finished="false" onclick={go_back.reform(drop)}>
                { UiCommand::NextSlide.bind(&if is_improvising { props.callback(LessonAction::SkipOrEndImprovisation) } else { go_back.clone() }) }
                { icon(Glyph::Replay) }{ strings.back_to_script }
            </button>
        </div>
    })
}
