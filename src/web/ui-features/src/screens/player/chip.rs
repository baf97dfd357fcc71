//! Renders a lesson command as a button that runs it. Long commands wrap and are never truncated.

use yew::prelude::*;

use super::{actions::LessonAction, view::Props};
use crate::i18n::FeatureStrings as _;
use lesson::{LEASE, LessonLine};
use ui_base::drawing::{
    icon::{Glyph, icon},
    prose,
};
use ui_terminal::i18n::TerminalStrings as _;

/// Renders the button that runs a command. `index` is the command's index in the current step.
pub(super) fn render_run_command_button(props: &Props, line: &LessonLine, index: usize) -> Html {
    let strings = props.words.lesson();
    let needs_lease = line.text.contains(LEASE) && props.seen.lease.is_none();
    let typed = props.seen.command_runs.get(index).and_then(Option::as_ref);
    let text = command_text(props, line, index);
    let name = if props.past {
        format!("{} {text}", strings.fork)
    } else {
        (props.words.terminal().run_line)(&text)
    };
    let (state, glyph) = match typed {
        Some(ran) if ran.runs => ("runs", Glyph::Clock),
        Some(ran) if ran.failed => ("true", Glyph::Cross),
        Some(_) => ("true", Glyph::Check),
        None => ("false", Glyph::Play),
    };
    let failed = typed.is_some_and(|ran| ran.failed);
    let press = (!needs_lease).then(|| props.on_click(LessonAction::RunCommand(index)));
    html! {
        <li key={index}>
            if let Some(shell) = &line.shell {
                <span class="where">{ props.words.shell_name(shell) }</span>
            }
            <button class="chip chip--line" data-ran={state} data-failed={failed.then_some("true")}
                aria-label={name}
                aria-disabled={needs_lease.then_some("true")}
                title={needs_lease.then_some(strings.no_lease)} onclick={press}>
                { icon(glyph) }
                if props.past {
                    <span class="where">{ strings.fork }</span>
                }
                <code>{ for text.lines().map(render_command_row) }</code>
            </button>
        </li>
    }
}

/// Returns a command's text as it was run, or else as it will be run, with the lease ID filled in
/// if known.
pub(super) fn command_text(props: &Props, line: &LessonLine, index: usize) -> String {
    match (props.seen.command_runs.get(index), props.seen.lease) {
        (Some(Some(ran)), _) => ran.text.clone(),
        (_, Some(lease)) => line.text.replace(LEASE, &lease.to_string()),
        (_, None) => line.text.clone(),
    }
}

/// Renders one line of a command's text. A command has several lines if it includes a
/// here-document.
fn render_command_row(text: &str) -> Html {
    html! { <span class="row">{ prose::render_command_line(text) }</span> }
}
