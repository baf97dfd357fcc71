//! The screen of a lab sheet. The forms in [`crate::sheet`] hold and save the student's answers.

use yew::prelude::*;

use super::{
    challenge,
    frame::{Context, Frame},
    navigation::Prepared,
};
use crate::{
    i18n::FeatureStrings as _,
    persistence::{
        self,
        document::{Activity, SHEET_STATE_KEY},
    },
    sheet::Worksheet,
};
use session::sheet::Sheet;
use ui_base::command::frame::GuideKind;
use ui_base::platform::route::Screen;
use ui_host::host::{Host, Session, SessionOrigin, initial_session};

/// Switches to the sheet's own cluster, unless the sheet's challenge is under way.
pub(super) async fn prepare(host: &Host, name: String) -> Prepared {
    let Some(sheet) = Sheet::from_name(&name) else {
        return Ok(None);
    };
    let task = host.read(Session::task);
    if !matches!((sheet, task), (Sheet::Task(kind, _), Some(task)) if task.kind == kind) {
        persistence::open_activity(host, Activity::Sheet(sheet.name())).await;
        crate::tab::stop_tour(host);
        if !host.resume_session_with_state(SHEET_STATE_KEY, &sheet.name()) {
            host.switch_session(|_| false, || Some(initial_session::new_session()));
            host.set_origin(SessionOrigin::Sheet);
            host.set_panel_state(SHEET_STATE_KEY, sheet.name());
        }
    }
    Ok(Some(Screen::Sheet(name)))
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub context: Context,
    pub name: String,
}

#[component]
pub(super) fn SheetScreen(Props { context, name }: &Props) -> Html {
    let body = Sheet::from_name(name).map(|sheet| match sheet {
        Sheet::Task(..) => {
            html! { <challenge::ChallengeInSheet context={context.clone()} {sheet} /> }
        }
        _ => html! { <Worksheet key={sheet.name()} next_student={super::NEXT_STUDENT} {sheet} words={context.words} host={context.host.clone()} /> },
    });
    let frame = Frame {
        title: context.words.sheet().heading,
        beside_cluster: Some(GuideKind::Page),
        ..Frame::default()
    };
    frame.render(context, body.unwrap_or_default())
}
