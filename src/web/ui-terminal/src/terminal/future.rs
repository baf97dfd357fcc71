//! The end of the transcript while the user views the past: a marker for the current time, followed
//! by the branch's later lines.

use yew::prelude::*;

use super::{
    lines::KeyedLine,
    wrap::{Keep, render_text_keeping_words_whole},
    write_outcome::{self, OutcomeContext},
};
use crate::i18n::TerminalStrings as _;
use session::view::{Line, LineKind};
use ui_base::{
    drawing::{
        formatting::format_precise_time,
        icon::{Glyph, icon},
    },
    i18n::Strings,
};
use ui_host::{changes_since::ChangesSinceButton, host::Session};

/// The maximum number of lines shown from after the current time.
const MAX_FUTURE_LINES: usize = 40;

/// Renders the "you are here" marker, the later outcomes of the commands above it, and the
/// grayed-out future lines. Renders nothing at the end of a branch. In Learn, a lesson or a challenge, only
/// the marker is shown, so that students work out what happens next.
pub(super) fn render_future_transcript_section(
    context: OutcomeContext<'_>,
    rows: &[KeyedLine],
) -> Html {
    let (host, strings, shell) = (context.host, context.strings, context.shell);
    if !host.read(Session::is_in_past) {
        return Html::default();
    }
    if host.clock().is_learn_view || host.read(Session::is_guided) {
        return html! {
            <div class="row here">
                { icon(Glyph::Clock) }
                <span>{ (strings.terminal().here)(&format_precise_time(host.now())) }</span>
            </div>
        };
    }
    let lines = host.read(|session| session.shell_lines_after_playhead(shell));
    html! {
        <>
            <div class="row here">
                { icon(Glyph::Clock) }
                <span>{ (strings.terminal().you_are_here)(&format_precise_time(host.now())) }</span>
                <ChangesSinceButton host={host.clone()} words={strings} />
            </div>
            { for write_outcome::render_future_write_outcomes(context, rows) }
            <div class="future" role="group" aria-label={strings.terminal().future}>
                { for lines.iter().take(MAX_FUTURE_LINES).map(|line| render_future_transcript_row(line, strings)) }
            </div>
        </>
    }
}

/// Renders one future line. Program output stays in English, and the app's own messages are
/// translated.
fn render_future_transcript_row(line: &Line, strings: &Strings) -> Html {
    let localized = strings.language.localize_line(line, "");
    let lang = localized.as_ref().map_or("en", |_| strings.language.tag());
    let text = localized.unwrap_or_else(|| line.text.chars().take(MAX_FUTURE_LINES * 10).collect());
    html! {
        <div class="row"><span class="text" {lang}>
            if line.kind == LineKind::Command {
                { "$ " }{ render_text_keeping_words_whole(&text, Keep::Words) }
            } else {
                { render_text_keeping_words_whole(&text, Keep::Flags) }
            }
        </span></div>
    }
}
