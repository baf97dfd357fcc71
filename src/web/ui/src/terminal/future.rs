//! In the past: where one stands, and what the branch looked at holds below that.

use yew::prelude::*;

use super::{
    fate::{self, FateContext},
    lines::Keyed,
    wrap::{Keep, unbroken},
};
use crate::{
    banner::fine,
    host::Session,
    i18n::Words,
    icon::{Glyph, icon},
    since::Since,
};
use session::view::{Line, LineKind};

/// Lines shown of what has not happened yet.
const LINES_MAX: usize = 40;

/// The rule, what becomes of the commands above it and the greyed lines; nothing at the end of a
/// branch. In a lesson a class is to find out what comes next.
pub(super) fn future(context: FateContext<'_>, rows: &[Keyed]) -> Html {
    let (host, words, shell) = (context.host, context.words, context.shell);
    if !host.read(Session::past) {
        return Html::default();
    }
    if host.read(Session::is_guided) {
        return html! {
            <div class="row here">
                { icon(Glyph::Clock) }
                <span>{ (words.terminal.here)(&fine(host.now())) }</span>
            </div>
        };
    }
    let lines = host.read(|session| session.future_lines(shell));
    html! {
        <>
            <div class="row here">
                { icon(Glyph::Clock) }
                <span>{ (words.terminal.you_are_here)(&fine(host.now())) }</span>
                <Since host={host.clone()} {words} />
            </div>
            { for fate::later(context, rows) }
            <div class="future" role="group" aria-label={words.terminal.future}>
                { for lines.iter().take(LINES_MAX).map(|line| row(line, words)) }
            </div>
        </>
    }
}

/// One line, in the language of whoever says it.
fn row(line: &Line, words: &Words) -> Html {
    let told = words.language.told(line, "");
    let lang = told.as_ref().map_or("en", |_| words.language.tag());
    let text = told.unwrap_or_else(|| line.text.chars().take(LINES_MAX * 10).collect());
    html! {
        <div class="row"><span class="text" {lang}>
            if line.kind == LineKind::Command {
                { "$ " }{ unbroken(&text, Keep::Words) }
            } else {
                { unbroken(&text, Keep::Flags) }
            }
        </span></div>
    }
}
