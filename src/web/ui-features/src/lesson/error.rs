//! The explanation of a known etcd error: its cause, commands that fix it, and the related lesson.

use yew::prelude::*;

use super::{
    actions::LessonAction,
    panel::{PanelView, Props},
};
use lesson::errors::{KnownError, Mend};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose::{render_command_line, render_prose},
    },
    platform::{announce, browser},
};

pub(super) fn render_error_explanation(props: &Props, error: &KnownError) -> Html {
    let strings = &props.words.errors;
    let lesson = props.heads.iter().find(|head| head.name == error.lesson);
    let page = format!("./errors/{}.{}", error.name, strings.file_suffix);
    html! {
        <article class="error" data-testid={format!("error-{}", error.name)}>
            if props.has_lesson_article_or_challenge() {
                <button type="button" class="button" data-kind="small"
                    onclick={props.on_click(LessonAction::SetView(PanelView::Session))}>
                    { icon(Glyph::Left) }{ strings.back }
                </button>
            }
            <h2 tabindex="-1" lang="en">
                <code>{ announce::render_text_and_read_aloud(error.title().to_owned()) }</code>
            </h2>
            <p>{ render_prose((strings.text)(&error.why)) }</p>
            <h3>{ strings.how_to_fix }</h3>
            if error.lines.iter().any(|line| matches!(line, Mend::Here(_))) {
                <p class="aside">{ strings.try_command_hint }</p>
            }
            <ul class="chips">{ for error.lines.iter().map(|line| render_fix_command(props, line)) }</ul>
            if let Some(head) = lesson {
                <button type="button" class="button" data-kind="small"
                    onclick={props.on_click(LessonAction::OpenLesson(head.name.clone()))}>
                    { icon(Glyph::Book) }{ (strings.text)(&head.title) }
                </button>
            }
            <p class="aside">
                { render_prose(&(strings.source)(&error.source)) }{ " · " }
                <a href={page} target="_blank">{ strings.page }</a>
            </p>
        </article>
    }
}

/// Renders a command that helps fix an error. If the command works in the simulator, clicking it
/// types it at the prompt.
fn render_fix_command(props: &Props, fix: &Mend) -> Html {
    let text = match fix {
        Mend::Here(text) => text.clone(),
        Mend::There(text) => {
            return html! {
                <li>
                    <span class="where">{ props.words.errors.on_etcd_host }</span>
                    <code class="there" lang="en">{ render_command_line(text) }</code>
                </li>
            };
        }
    };
    let label = (props.words.terminal.insert_command)(&text);
    let code = render_command_line(&text);
    let onclick =
        Callback::from(move |_: MouseEvent| browser::replace_field_text("command", &text));
    html! {
        <li>
            <button type="button" class="chip" aria-label={label} {onclick}>
                { icon(Glyph::Pen) }<code lang="en">{ code }</code>
            </button>
        </li>
    }
}
