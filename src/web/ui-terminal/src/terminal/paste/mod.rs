//! The preview of pasted text, shown before it runs. It lists the commands, and dims the output and
//! prose that were copied with them.

mod pasted;
mod substitutions;

use yew::prelude::*;

pub(super) use pasted::PendingPaste;

use super::{
    events::split_commands,
    wrap::{Keep, render_text_keeping_words_whole},
};
use crate::i18n::TerminalStrings as _;
use paste::{Change, Command, Piece, PieceKind};
use ui_base::{
    components::{Button, Field, Size},
    i18n::Strings,
    platform::keys::key_name,
};

/// The maximum number of lines in the preview.
const MAX_PREVIEW_LINES: usize = 20;
/// The maximum number of characters shown per line.
const MAX_PREVIEW_CHARS: usize = 160;

/// The DOM ID of the button that runs the pasted commands.
pub(super) const RUN_BUTTON_ID: &str = "run-lines";

/// The callbacks for the controls of the paste preview.
#[derive(Clone)]
pub(super) struct PasteActions {
    /// Runs the commands as previewed.
    pub run: Callback<()>,
    /// Runs the text exactly as it was copied.
    pub run_verbatim: Callback<()>,
    /// Runs the commands in a new cluster.
    pub run_in_new_cluster: Callback<()>,
    /// Copies the commands to the prompt for editing.
    pub edit: Callback<()>,
    /// Discards the paste.
    pub cancel: Callback<()>,
    /// Chooses a replacement value. The arguments are the substitution's index and the choice's
    /// index, or `None` to keep the original.
    pub choose: Callback<(usize, Option<usize>)>,
    /// Sets whether the commands after a blocking command, such as `watch`, run in another shell.
    pub set_split_shells: Callback<bool>,
}

pub(super) struct PastePreview<'a> {
    pub pasted: &'a PendingPaste,
    pub strings: &'static Strings,
    /// The title of the shell that runs the commands after a blocking command.
    pub next_shell: String,
    pub actions: PasteActions,
}

/// Renders the paste preview: the commands, remarks about them, and the buttons.
pub(super) fn render_paste_preview(paste: &PastePreview<'_>) -> Html {
    let PastePreview {
        pasted,
        strings,
        actions,
        ..
    } = paste;
    let count = pasted.lines().len();
    let title = (strings.terminal().run_lines)(count);
    let changed = pasted.differs_from_copied_text();
    let keys = {
        let actions = actions.clone();
        Callback::from(move |event: KeyboardEvent| {
            // In a `<select>`, typing a letter jumps to an option.
            let is_in_select = event
                .target_dyn_into::<web_sys::HtmlSelectElement>()
                .is_some();
            let plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
            let action = match key_name(&event).as_str() {
                "Escape" => &actions.cancel,
                "p" | "P" if changed && plain && !is_in_select => &actions.run_verbatim,
                _ => return,
            };
            event.stop_propagation();
            event.prevent_default();
            action.emit(());
        })
    };
    let on = |action: &Callback<()>| action.reform(|_: MouseEvent| ());
    html! {
        <div class="paste" role="group" aria-label={title.clone()} onkeydown={keys}>
            { render_preview_lines(paste, count) }
            { render_paste_remarks(paste) }
            <div class="buttons">
                <button class="button button--primary" id={RUN_BUTTON_ID} onclick={on(&actions.run)}>
                    { title }<kbd>{ "Enter" }</kbd>
                </button>
                if changed {
                    <Button onclick={on(&actions.run_verbatim)}>
                        { strings.paste().run_unmodified }<kbd>{ "P" }</kbd>
                    </Button>
                }
                <Button onclick={on(&actions.edit)}>{ strings.terminal().edit }</Button>
                <Button onclick={on(&actions.cancel)}>
                    { strings.terminal().cancel }<kbd>{ "Esc" }</kbd>
                </Button>
            </div>
        </div>
    }
}

/// Renders the commands that would run, with the rest of the pasted text dimmed.
fn render_preview_lines(paste: &PastePreview<'_>, count: usize) -> Html {
    let pasted = paste.pasted;
    let mut shown: Vec<Html> = Vec::new();
    if pasted.pieces.is_empty() {
        let lines = split_commands(&pasted.text)
            .into_iter()
            .take(MAX_PREVIEW_LINES);
        shown.extend(
            lines.map(
                |line| html! { <li>{ render_text_keeping_words_whole(&truncate_line(line), Keep::Words) }</li> },
            ),
        );
    }
    let setup = &pasted.preview.setup;
    shown.extend(
        setup
            .iter()
            .map(|text| html! { <li><mark>{ text }</mark></li> }),
    );
    let (mut remaining, mut rows) = (count - setup.len(), 0);
    let (mut reported, mut command_index) = (Vec::new(), 0);
    for piece in &pasted.pieces {
        if rows >= MAX_PREVIEW_LINES {
            break;
        }
        rows += match &piece.part {
            PieceKind::Command(command) => {
                // Report each change only once.
                let new_changes = command
                    .changes
                    .iter()
                    .filter(|change| !reported.contains(change));
                let new_changes: Vec<&Change> = new_changes.collect();
                let line = pasted.substituted_command(command_index, command);
                command_index += 1;
                let row_budget = MAX_PREVIEW_LINES - rows;
                let (html, lines) = self::render_command_rows(
                    paste,
                    piece,
                    (command, &line),
                    (&new_changes, row_budget),
                );
                reported.extend(new_changes);
                shown.push(html);
                remaining -= lines.min(remaining);
                lines
            }
            PieceKind::Output => {
                shown.push(render_skipped_lines(
                    paste.strings,
                    piece,
                    paste.strings.paste().output,
                ));
                1
            }
            PieceKind::Aside if piece.text.trim().is_empty() => 0,
            PieceKind::Aside => {
                shown.push(render_skipped_lines(
                    paste.strings,
                    piece,
                    paste.strings.paste().other_text,
                ));
                1
            }
        };
    }
    if pasted.pieces.is_empty() {
        remaining = count.saturating_sub(MAX_PREVIEW_LINES);
    }
    html! {
        <>
            <ol lang="en">{ for shown }</ol>
            if remaining > 0 {
                <p>{ (paste.strings.terminal().more_lines)(remaining) }</p>
            }
        </>
    }
}

/// Renders one pasted command, with a note on each rewrite that has not been reported yet. Also
/// returns the command's total number of lines.
fn render_command_rows(
    paste: &PastePreview<'_>,
    piece: &Piece,
    (command, line): (&Command, &str),
    (new_changes, row_budget): (&[&Change], usize),
) -> (Html, usize) {
    let prompt = command.changes.iter().find_map(|change| match change {
        Change::Prompt(prefix) => Some(format!("{prefix} ")),
        _ => None,
    });
    let is_trivial = |change: &Change| matches!(change, Change::Prompt(_) | Change::Number);
    let changed = line != command.line || !command.changes.iter().all(is_trivial);
    let new_changes = new_changes.iter().filter(|change| !is_trivial(change));
    let descriptions: Vec<String> = new_changes
        .map(|change| paste.strings.language.localize(*change))
        .collect();
    let all = line
        .split('\n')
        .chain(command.typed.iter().map(String::as_str));
    let count = all.clone().count();
    let row = |(index, line): (usize, &str)| {
        let first = index == 0;
        html! {
            <li>
                if let Some(prompt) = prompt.clone().filter(|_| first) {
                    <s aria-hidden="true">{ prompt }</s>
                }
                { highlight_changes(&truncate_line(line), &piece.text, changed) }
                if first && !descriptions.is_empty() {
                    <small lang={language_tag(paste.strings)}>{ descriptions.join(" · ") }</small>
                }
            </li>
        }
    };
    let rows: Vec<Html> = all.take(row_budget).enumerate().map(row).collect();
    (html! { <>{ for rows }</> }, count)
}

fn language_tag(strings: &Strings) -> &'static str {
    strings.language.tag()
}

/// Renders a command line, highlighting the tokens that were not in the copied text.
fn highlight_changes(line: &str, copied: &str, changed: bool) -> Html {
    if !changed {
        return render_text_keeping_words_whole(line, Keep::Words);
    }
    let render_token = |text: &str| {
        let known = text.trim().is_empty() || copied.contains(text.trim_end());
        match known {
            true => render_text_keeping_words_whole(text, Keep::Words),
            false => html! { <mark>{ render_text_keeping_words_whole(text, Keep::Words) }</mark> },
        }
    };
    html! { <>{ for line.split_inclusive(' ').map(render_token) }</> }
}

/// Renders pasted lines that will not run as a single list item, collapsed unless it is one line of
/// prose.
fn render_skipped_lines(strings: &Strings, piece: &Piece, summary: fn(usize) -> String) -> Html {
    let text = piece.text.trim();
    if piece.part == PieceKind::Aside && !text.contains('\n') {
        return html! { <li class="left">{ truncate_line(text) }</li> };
    }
    html! {
        <li class="left">
            <details>
                <summary lang={language_tag(strings)}>{ summary(text.lines().count()) }</summary>
                <pre>{ text.chars().take(4_000).collect::<String>() }</pre>
            </details>
        </li>
    }
}

/// Renders the remarks below the commands: the values to replace, the shell to run in, and any
/// warnings.
fn render_paste_remarks(paste: &PastePreview<'_>) -> Html {
    let PastePreview {
        pasted,
        strings,
        actions,
        next_shell,
    } = paste;
    let blocked_lines = pasted.lines_after_blocking_command();
    let fresh = actions.run_in_new_cluster.reform(|_: MouseEvent| ());
    let apart = actions.set_split_shells.reform(|event: Event| {
        let field: web_sys::HtmlInputElement = event.target_unchecked_into();
        field.checked()
    });
    html! {
        <>
            { render_skipped_commands(paste) }
            { for pasted.substitutions.iter().enumerate().map(|(index, each)| render_substitution_picker(paste, index, each)) }
            if blocked_lines > 0 {
                <label class="remark">
                    <input type="checkbox" checked={pasted.split_shells} onchange={apart} />
                    <span>{ (strings.paste().run_rest_in_other_shell)(blocked_lines, next_shell) }</span>
                </label>
            }
            if let Some((printed, newest)) = pasted.revision_mismatch {
                <p class="remark">
                    <span>{ (strings.paste().revision)(printed, newest) }</span>
                    <Button size={Size::Small} onclick={fresh}>
                        { strings.paste().fresh }
                    </Button>
                </p>
            }
            if pasted.is_deferred {
                <p class="remark">{ strings.paste().command_is_reading }</p>
            }
        </>
    }
}

/// Lists the lines that could be commands but will not run.
fn render_skipped_commands(paste: &PastePreview<'_>) -> Html {
    let skipped = paste.pasted.article.skipped_lines();
    let row = |(_, line): &article::Row| html! { <li>{ truncate_line(line.trim()) }</li> };
    html! {
        if !skipped.is_empty() {
            <div class="skipped" data-testid="paste-skipped">
                <p class="remark">{ (paste.strings.paste().skipped)(skipped.len()) }</p>
                <ol lang="en">{ for skipped.iter().take(MAX_PREVIEW_LINES).map(row) }</ol>
            </div>
        }
    }
}

/// Renders a drop-down of replacements for a pasted placeholder, or for a value such as a lease ID
/// that belongs to the cluster that the text was copied from.
fn render_substitution_picker(
    paste: &PastePreview<'_>,
    index: usize,
    tie: &substitutions::Substitution,
) -> Html {
    let strings = paste.strings.paste();
    let description = if tie.is_placeholder {
        (strings.placeholder)(tie.kind)
    } else {
        (strings.foreign_value)(tie.kind)
    };
    let onchange = paste.actions.choose.reform(move |event: Event| {
        let field: web_sys::HtmlSelectElement = event.target_unchecked_into();
        (index, field.value().parse().ok())
    });
    let option = |(choice_index, pick): (usize, &shell::CompletionItem)| {
        let note = if pick.note.is_empty() {
            String::new()
        } else {
            format!("  {}", pick.note)
        };
        html! {
            <option value={choice_index.to_string()} selected={tie.chosen == Some(choice_index)}>
                { format!("{}{note}", pick.text) }
            </option>
        }
    };
    html! {
        <label class="remark" key={format!("tie-{index}")}>
            <span><code lang="en">{ truncate_line(&tie.text) }</code>{ " " }{ description }</span>
            <Field><select {onchange}>
                <option value="" selected={tie.chosen.is_none()}>{ strings.keep_original }</option>
                { for tie.choices.iter().enumerate().map(option) }
            </select></Field>
        </label>
    }
}

fn truncate_line(line: &str) -> String {
    let mut shown: String = line.chars().take(MAX_PREVIEW_CHARS).collect();
    if shown.len() < line.len() {
        shown.push('…');
    }
    shown
}
