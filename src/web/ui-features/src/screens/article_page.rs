//! The screen of an article whose commands are checked in the active session.

use yew::prelude::*;

use super::frame::{Context, Frame};
use crate::{article::Article, i18n::FeatureStrings as _};
use article::ArticleChecker;
use ui_base::command::frame::GuideKind;

#[component]
pub(super) fn ArticleScreen(context: &Context) -> Html {
    let text = context
        .host
        .0
        .read(ArticleChecker::article_text_of)
        .unwrap_or_default();
    let shows_terminal = use_state(|| false);
    let frame = Frame {
        title: context.words.article().open,
        beside_cluster: Some(if *shows_terminal {
            GuideKind::Page
        } else {
            GuideKind::Report
        }),
        ..Frame::default()
    };
    frame.render(context, html! {
        <Article words={context.words} {text} {shows_terminal} host={context.host.clone()} leave={context.leaves_activity()} />
    })
}
