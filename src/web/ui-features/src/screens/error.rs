//! The explanation of a known etcd error: its cause, commands that fix it, and the related lesson.

use yew::prelude::*;

use super::{
    frame::{Context, Frame},
    library,
    navigation::{Prepared, load_failed},
};
use lesson::errors::{KnownError, Mend};
use ui_base::{
    command::frame::GuideKind,
    components::{Button, Size},
    drawing::{
        icon::{Glyph, icon},
        prose::{render_command_line, render_prose},
    },
    platform::{announce, browser, route::Screen},
};
use ui_host::errors;
use ui_terminal::i18n::TerminalStrings as _;

/// Fetches the error catalog. An unknown name leads to the session's own screen.
pub(super) async fn prepare(name: String) -> Prepared {
    let table = errors::load_catalog().await.ok_or_else(load_failed)?;
    Ok(errors::find_by_name(&table, &name).map(|_| Screen::Error(name)))
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub context: Context,
    pub name: String,
}

#[component]
pub(super) fn ErrorScreen(Props { context, name }: &Props) -> Html {
    let Some(error) = errors::catalog().and_then(|table| errors::find_by_name(&table, name)) else {
        return Html::default();
    };
    let frame = Frame {
        title: error.title(),
        beside_cluster: Some(GuideKind::Page),
        ..Frame::default()
    };
    frame.render(
        context,
        html! { <div class="lesson-body">{ render_explanation(context, &error) }</div> },
    )
}

fn render_explanation(context: &Context, error: &KnownError) -> Html {
    let strings = &context.words.errors;
    let lesson = library::summary(&error.lesson);
    let page = format!("./errors/{}.{}", error.name, strings.file_suffix);
    html! {
        <article class="error" data-testid={format!("error-{}", error.name)}>
            if context.has_activity {
                <Button size={Size::Small} onclick={context.shows_session()}>
                    { icon(Glyph::Left) }{ strings.back }
                </Button>
            }
            <h2 tabindex="-1" lang="en">
                <code>{ announce::render_text_and_read_aloud(error.title().to_owned()) }</code>
            </h2>
            { for (strings.text)(&error.why).lines().map(|line| html! { <p>{ render_prose(line) }</p> }) }
            <h3>{ strings.how_to_fix }</h3>
            if error.lines.iter().any(|line| matches!(line, Mend::Here(_))) {
                <p class="aside">{ strings.try_command_hint }</p>
            }
            <ul class="chips">{ for error.lines.iter().map(|line| render_fix_command(context, line)) }</ul>
            if let Some(head) = lesson {
                <Button size={Size::Small} onclick={context.opens(Screen::lesson(&head.name, None))}>
                    { icon(Glyph::Book) }{ (strings.text)(&head.title) }
                </Button>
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
fn render_fix_command(context: &Context, fix: &Mend) -> Html {
    let text = match fix {
        Mend::Here(text) => text.clone(),
        Mend::There(text) => {
            return html! {
                <li>
                    <span class="where">{ context.words.errors.on_etcd_host }</span>
                    <code class="there" lang="en">{ render_command_line(text) }</code>
                </li>
            };
        }
    };
    let label = (context.words.terminal().insert_command)(&text);
    let code = render_command_line(&text);
    let onclick =
        Callback::from(move |_: MouseEvent| browser::replace_field_text("command", &text));
    html! {
        <li>
            <button type="button" class="chip chip--line" aria-label={label} {onclick}>
                { icon(Glyph::Pen) }<code lang="en">{ code }</code>
            </button>
        </li>
    }
}
