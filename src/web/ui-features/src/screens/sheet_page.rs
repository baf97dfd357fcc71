//! The screen of a lab sheet. The forms in [`crate::sheet`] hold and save the student's answers.

use yew::prelude::*;

use super::{
    challenge,
    frame::{Context, Frame},
};
use crate::{i18n::FeatureStrings as _, sheet::Worksheet};
use session::sheet::Sheet;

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
        _ => html! { <Worksheet key={sheet.name()} {sheet} words={context.words} /> },
    });
    let frame = Frame {
        title: context.words.sheet().heading,
        has_cluster: true,
        ..Frame::default()
    };
    frame.render(context, body.unwrap_or_default())
}
