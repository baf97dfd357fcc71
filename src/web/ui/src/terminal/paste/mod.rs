//! Pasted lines, shown before they run: the commands, and dimmed what was copied along with them.

mod pasted;
mod ties;

use yew::prelude::*;

pub(super) use pasted::Pasted;

use super::{
    events::commands,
    wrap::{Keep, unbroken},
};
use crate::i18n::Words;
use paste::{Change, Command, Part, Piece};

/// Lines shown.
const LINES_MAX: usize = 20;
/// Characters shown of a line.
const CHARS_MAX: usize = 160;

/// The id of the button that runs them.
pub(super) const RUN_ID: &str = "run-lines";

/// What one can do with them.
#[derive(Clone)]
pub(super) struct Acts {
    /// Runs them as proposed.
    pub run: Callback<()>,
    /// Runs them as they were copied.
    pub copied: Callback<()>,
    /// Runs them in a new cluster.
    pub fresh: Callback<()>,
    /// Puts them to the prompt.
    pub edit: Callback<()>,
    /// Forgets them.
    pub cancel: Callback<()>,
    /// Another choice for a tie.
    pub choose: Callback<(usize, Option<usize>)>,
    /// Whether lines behind a command that holds go to another shell.
    pub apart: Callback<bool>,
}

pub(super) struct PasteBox<'a> {
    pub pasted: &'a Pasted,
    pub words: &'static Words,
    /// The shell that lines go to behind a command that holds.
    pub next_shell: String,
    pub acts: Acts,
}

/// The lines, what is to be said about them, and the buttons.
pub(super) fn paste(paste: &PasteBox<'_>) -> Html {
    let PasteBox {
        pasted,
        words,
        acts,
        ..
    } = paste;
    let count = pasted.lines().len();
    let title = (words.terminal.run_lines)(count);
    let changed = pasted.is_changed();
    let keys = {
        let acts = acts.clone();
        Callback::from(move |event: KeyboardEvent| {
            // In a list of choices a letter looks for one.
            let chooses = event
                .target_dyn_into::<web_sys::HtmlSelectElement>()
                .is_some();
            let plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
            let act = match event.key().as_str() {
                "Escape" => &acts.cancel,
                "p" | "P" if changed && plain && !chooses => &acts.copied,
                _ => return,
            };
            event.stop_propagation();
            event.prevent_default();
            act.emit(());
        })
    };
    let on = |act: &Callback<()>| act.reform(|_: MouseEvent| ());
    html! {
        <div class="paste" role="group" aria-label={title.clone()} onkeydown={keys}>
            { lines(paste, count) }
            { remarks(paste) }
            <div class="buttons">
                <button id={RUN_ID} class="button" data-kind="main" onclick={on(&acts.run)}>
                    { title }<kbd>{ "Enter" }</kbd>
                </button>
                if changed {
                    <button class="button" onclick={on(&acts.copied)}>
                        { words.paste.as_copied }<kbd>{ "P" }</kbd>
                    </button>
                }
                <button class="button" onclick={on(&acts.edit)}>{ words.terminal.edit }</button>
                <button class="button" onclick={on(&acts.cancel)}>
                    { words.terminal.cancel }<kbd>{ "Esc" }</kbd>
                </button>
            </div>
        </div>
    }
}

/// What would run, with the rest of the text dimmed.
fn lines(paste: &PasteBox<'_>, count: usize) -> Html {
    let pasted = paste.pasted;
    let mut shown: Vec<Html> = Vec::new();
    if pasted.pieces.is_empty() {
        let lines = commands(&pasted.text).into_iter().take(LINES_MAX);
        shown.extend(lines.map(|line| html! { <li>{ unbroken(&cut(line), Keep::Words) }</li> }));
    }
    let first = pasted.first_line();
    shown.extend(first.map(|text| html! { <li><mark>{ text }</mark></li> }));
    let (mut left, mut rows) = (count - usize::from(first.is_some()), 0);
    let (mut told, mut place) = (Vec::new(), 0);
    for piece in &pasted.pieces {
        if rows >= LINES_MAX {
            break;
        }
        rows += match &piece.part {
            Part::Command(command) => {
                // What was said once need not be said again.
                let news = command
                    .changes
                    .iter()
                    .filter(|change| !told.contains(change));
                let news: Vec<&Change> = news.collect();
                let line = pasted.line(place, command);
                place += 1;
                let room = LINES_MAX - rows;
                let (html, lines) = self::command(paste, piece, (command, &line), (&news, room));
                told.extend(news);
                shown.push(html);
                left -= lines.min(left);
                lines
            }
            Part::Output => {
                shown.push(folded(paste.words, piece, paste.words.paste.output));
                1
            }
            Part::Aside if piece.text.trim().is_empty() => 0,
            Part::Aside => {
                shown.push(folded(paste.words, piece, paste.words.paste.aside));
                1
            }
        };
    }
    if pasted.pieces.is_empty() {
        left = count.saturating_sub(LINES_MAX);
    }
    html! {
        <>
            <ol lang="en">{ for shown }</ol>
            if left > 0 {
                <p>{ (paste.words.terminal.more_lines)(left) }</p>
            }
        </>
    }
}

/// A command's lines, with a word for each change; and how many lines they are.
fn command(
    paste: &PasteBox<'_>,
    piece: &Piece,
    (command, line): (&Command, &str),
    (news, room): (&[&Change], usize),
) -> (Html, usize) {
    let prompt = command.changes.iter().find_map(|change| match change {
        Change::Prompt(sign) => Some(format!("{sign} ")),
        _ => None,
    });
    let calm = |change: &Change| matches!(change, Change::Prompt(_) | Change::Number);
    let changed = line != command.line || !command.changes.iter().all(calm);
    let news = news.iter().filter(|change| !calm(change));
    let said: Vec<String> = news
        .map(|change| paste.words.language.say(*change))
        .collect();
    let all = line
        .split('\n')
        .chain(command.typed.iter().map(String::as_str));
    let count = all.clone().count();
    let row = |(at, line): (usize, &str)| {
        let first = at == 0;
        html! {
            <li>
                if let Some(prompt) = prompt.clone().filter(|_| first) {
                    <s aria-hidden="true">{ prompt }</s>
                }
                { marked(&cut(line), &piece.text, changed) }
                if first && !said.is_empty() {
                    <small lang={lang(paste.words)}>{ said.join(" · ") }</small>
                }
            </li>
        }
    };
    let rows: Vec<Html> = all.take(room).enumerate().map(row).collect();
    (html! { <>{ for rows }</> }, count)
}

fn lang(words: &Words) -> &'static str {
    words.language.tag()
}

/// A line, in which the words that the copied text had not are marked.
fn marked(line: &str, copied: &str, changed: bool) -> Html {
    if !changed {
        return unbroken(line, Keep::Words);
    }
    let word = |text: &str| {
        let known = text.trim().is_empty() || copied.contains(text.trim_end());
        match known {
            true => unbroken(text, Keep::Words),
            false => html! { <mark>{ unbroken(text, Keep::Words) }</mark> },
        }
    };
    html! { <>{ for line.split_inclusive(' ').map(word) }</> }
}

/// Lines that don't run, as one.
fn folded(words: &Words, piece: &Piece, says: fn(usize) -> String) -> Html {
    let text = piece.text.trim();
    if piece.part == Part::Aside && !text.contains('\n') {
        return html! { <li class="left">{ cut(text) }</li> };
    }
    html! {
        <li class="left">
            <details>
                <summary lang={lang(words)}>{ says(text.lines().count()) }</summary>
                <pre>{ text.chars().take(4_000).collect::<String>() }</pre>
            </details>
        </li>
    }
}

/// What is not the author's any more, and where lines run.
fn remarks(paste: &PasteBox<'_>) -> Html {
    let PasteBox {
        pasted,
        words,
        acts,
        next_shell,
    } = paste;
    let behind = pasted.behind_holding();
    let fresh = acts.fresh.reform(|_: MouseEvent| ());
    let apart = acts.apart.reform(|event: Event| {
        let field: web_sys::HtmlInputElement = event.target_unchecked_into();
        field.checked()
    });
    html! {
        <>
            { for pasted.ties.iter().enumerate().map(|(at, each)| tie(paste, at, each)) }
            if behind > 0 {
                <label class="remark">
                    <input type="checkbox" checked={pasted.apart} onchange={apart} />
                    <span>{ (words.paste.holds)(behind, next_shell) }</span>
                </label>
            }
            if let Some((printed, newest)) = pasted.revision {
                <p class="remark">
                    <span>{ (words.paste.revision)(printed, newest) }</span>
                    <button class="button" data-kind="small" onclick={fresh}>
                        { words.paste.fresh }
                    </button>
                </p>
            }
            if pasted.waits {
                <p class="remark">{ words.paste.reads }</p>
            }
        </>
    }
}

/// One of the author's own, and what takes its place.
fn tie(paste: &PasteBox<'_>, at: usize, tie: &ties::Tie) -> Html {
    let words = &paste.words.paste;
    let says = if tie.gap {
        (words.gap)(tie.of)
    } else {
        (words.foreign)(tie.of)
    };
    let onchange = paste.acts.choose.reform(move |event: Event| {
        let field: web_sys::HtmlSelectElement = event.target_unchecked_into();
        (at, field.value().parse().ok())
    });
    let option = |(place, pick): (usize, &shell::Pick)| {
        let note = if pick.note.is_empty() {
            String::new()
        } else {
            format!("  {}", pick.note)
        };
        html! {
            <option value={place.to_string()} selected={tie.chosen == Some(place)}>
                { format!("{}{note}", pick.text) }
            </option>
        }
    };
    html! {
        <label class="remark" key={format!("tie-{at}")}>
            <span><code lang="en">{ cut(&tie.text) }</code>{ " " }{ says }</span>
            <select {onchange}>
                <option value="" selected={tie.chosen.is_none()}>{ words.stays }</option>
                { for tie.choices.iter().enumerate().map(option) }
            </select>
        </label>
    }
}

fn cut(line: &str) -> String {
    let mut shown: String = line.chars().take(CHARS_MAX).collect();
    if shown.len() < line.len() {
        shown.push('…');
    }
    shown
}
