//! What a program has printed, shown below its code where the editor hides the console.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::{PaneData, view::LineKind};
use ui_host::use_panel_updates;

/// The number of lines shown. The terminal has the earlier ones.
const MAX_LINES: usize = 100;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: ui_host::PanelProps,
    pub run: std::rc::Rc<session::view::GoRun>,
}

#[component]
pub(super) fn Output(props: &Props) -> Html {
    let pane = use_panel_updates(&props.pane, PaneData::Shells);
    let lines = pane
        .host
        .read(|session| session.shell_lines_from(&props.run.shell, 0));
    let command = lines
        .iter()
        .rposition(|line| line.kind == LineKind::Command && line.text == props.run.line);
    let printed: Vec<&str> = lines[command.map_or(0, |index| index + 1)..]
        .iter()
        .take_while(|line| line.kind != LineKind::Command)
        .filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err))
        .map(|line| line.text.as_str())
        .collect();
    let text = printed[printed.len().saturating_sub(MAX_LINES)..].join("\n");
    html! {
        <section class="program-output" aria-label={pane.words.program().output} tabindex="0">
            <pre>{ format!("$ {}\n{text}", props.run.line) }</pre>
        </section>
    }
}
