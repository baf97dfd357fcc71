//! The screen of an article whose commands are checked in the active session.

use yew::prelude::*;

use super::frame::{Context, Frame};
use crate::{article::Article, i18n::FeatureStrings as _};
use article::ArticleChecker;

#[component]
pub(super) fn ArticleScreen(context: &Context) -> Html {
    let text = context
        .host
        .0
        .read(ArticleChecker::article_text_of)
        .unwrap_or_default();
    let frame = Frame {
        title: context.words.article().open,
        has_cluster: true,
        ..Frame::default()
    };
    frame.render(context, html! {
        <Article words={context.words} {text} host={context.host.clone()} leave={context.leaves_activity()} />
    })
}
