//! Lists what a replay changed, each new result beside the old one. What is unchanged is folded.

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::LineKind;
use ui_base::{
    components::{Button, Size, Variant},
    drawing::{formatting::format_minutes_seconds, prose::render_prose},
    i18n::Strings,
};
use units::{Names, Say as _};
use what_if::{Comparison, Difference, Item, Note, Row, Title};

/// The number of rows that are shown at first, and of unchanged items that one fold lists.
const ROWS_PER_PAGE: usize = 60;

/// The number of characters of a command or a line that are shown.
const CHARS_MAX: usize = 400;

const SHORT_LINE_BYTES_MAX: usize = 24;

fn clip(text: &str) -> String {
    text.chars()
        .take(CHARS_MAX)
        .chain(text.chars().nth(CHARS_MAX).map(|_| '…'))
        .collect()
}

/// Renders a text, with a mark on the words that `other` does not have at the same end.
fn render_marked(text: &str, other: Option<&str>) -> Html {
    let (text, other) = (clip(text), other.map(clip));
    let is_separator = |character: char| character.is_whitespace() || ",:".contains(character);
    let words: Vec<&str> = text.split_inclusive(is_separator).collect();
    let others: Vec<&str> = other
        .as_deref()
        .unwrap_or(&text)
        .split_inclusive(is_separator)
        .collect();
    let is_same = |(one, other): &(&&str, &&str)| one.trim_end() == other.trim_end();
    let head = words.iter().zip(&others).take_while(is_same).count();
    let tail = words[head..]
        .iter()
        .rev()
        .zip(others[head..].iter().rev())
        .take_while(is_same)
        .count();
    let changed = words[head..words.len() - tail].concat();
    html! { <>{ words[..head].concat() }if !changed.is_empty() { <mark>{ changed }</mark> }{ words[words.len() - tail..].concat() }</> }
}

fn render_command(text: &str, other: Option<&str>) -> Html {
    html! { <code class="difference__command">{ render_marked(text, other) }</code> }
}

fn render_title(item: &Item, other: Option<&Item>, words: &Strings) -> Html {
    match (&item.title, other.map(|other| &other.title)) {
        (Title::Command(text), Some(Title::Command(other))) => render_command(text, Some(other)),
        (Title::Command(text), _) => render_command(text, None),
        (Title::Sentence(content), _) => {
            html! { <p>{ words.language.sentence_of(content).map(|sentence| render_prose(&sentence)) }</p> }
        }
    }
}

fn render_lines(item: &Item, other: Option<&Item>, words: &Strings) -> Html {
    let strings = words.what_if();
    // In a short line, or in outputs of different lengths, a mark would not help.
    let other = other.filter(|other| other.lines.len() == item.lines.len());
    let counterpart = |index: usize| {
        let line = &other?.lines[index];
        (line.text.len() > SHORT_LINE_BYTES_MAX && line.kind == LineKind::Out)
            .then_some(line.text.as_str())
    };
    let omitted = |count: usize| {
        (count > 0).then(|| html! { <small>{ (strings.omitted_lines)(count) }</small> })
    };
    html! {
        <>
            { omitted(item.omitted.0) }
            for (index, line) in item.lines.iter().enumerate() {
                <samp data-kind={(line.kind == LineKind::Err).then_some("error")}>
                    { render_marked(words.language.localize_line(line, "").as_deref().unwrap_or(&line.text), counterpart(index)) }
                </samp>
            }
            { omitted(item.omitted.1) }
        </>
    }
}

fn render_difference(
    difference: &Difference,
    names: &Names,
    words: &Strings,
    on_explain: &Callback<u64>,
) -> Html {
    let (strings, Difference { old, new, .. }) = (words.what_if(), difference);
    let is_command = |item: &Item| matches!(item.title, Title::Command(_));
    let shared = new
        .as_ref()
        .filter(|new| !difference.has_other_title && is_command(new));
    let missing = match difference.note {
        Some(Note::CausedBy(_)) => strings.not_for_this_reason,
        _ => strings.has_not_happened,
    };
    let side = |own: Option<&Item>, other: Option<&Item>| match own {
        Some(item) => html! {
            <>
                if shared.is_none() { { render_title(item, other, words) } }
                if difference.has_other_output { { render_lines(item, other, words) } }
                if shared.is_some() && item.lines.is_empty() { <small>{ strings.no_output }</small> }
                if difference.moved().is_some() { <small>{ format_minutes_seconds(item.acquired_at.unwrap_or(item.time)) }</small> }
            </>
        },
        None => {
            html! { <small>{ if other.is_some_and(is_command) { strings.not_run } else { missing } }</small> }
        }
    };
    let explained = new.as_ref().and_then(|new| new.explainable);
    html! {
        <li class="difference">
            if let Some(item) = shared { <div data-side="both">{ render_title(item, None, words) }<small>{ format_minutes_seconds(item.time) }</small></div> }
            <div data-side="old"><span class="unseen">{ strings.original }</span>{ side(old.as_ref(), new.as_ref()) }</div>
            <div data-side="new">
                <span class="unseen">{ strings.replay }</span>{ side(new.as_ref(), old.as_ref()) }
                if difference.note.is_some() || explained.is_some() {
                    <footer>
                        if let Some(note) = &difference.note { <b>{ note.say(names.speech(words.language.speech())) }</b> }
                        if let Some(entry) = explained {
                            <button type="button" class="sequence__cause" onclick={on_explain.reform(move |_| entry)}>{ words.explanations().why }</button>
                        }
                    </footer>
                }
            </div>
        </li>
    }
}

fn render_unchanged(items: &[Item], words: &Strings) -> Html {
    let strings = words.what_if();
    html! {
        <li class="difference__fold">
            <details>
                <summary>{ (strings.unchanged)(items.len()) }</summary>
                for item in items.iter().take(ROWS_PER_PAGE) { <div>{ render_title(item, None, words) }{ render_lines(item, None, words) }</div> }
                if items.len() > ROWS_PER_PAGE { <small>{ (strings.omitted_lines)(items.len() - ROWS_PER_PAGE) }</small> }
            </details>
        </li>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub comparison: Rc<Comparison>,
    pub words: &'static Strings,
    /// Gets the ID of one of the replay's entries.
    pub on_explain: Callback<u64>,
}

#[component]
pub(super) fn Differences(
    Props {
        comparison,
        words,
        on_explain,
    }: &Props,
) -> Html {
    let (strings, count) = (words.what_if(), use_state(|| ROWS_PER_PAGE));
    let more = comparison
        .rows
        .len()
        .saturating_sub(*count)
        .min(ROWS_PER_PAGE);
    let rows = comparison.rows.iter().take(*count).map(|row| match row {
        Row::Changed(difference) => {
            render_difference(difference, &comparison.names, words, on_explain)
        }
        Row::Unchanged(items) => render_unchanged(items, words),
    });
    html! {
        <div class="differences">
            <div class="differences__head" aria-hidden="true"><b>{ strings.original }</b><b>{ strings.replay }</b></div>
            <ol aria-label={strings.differences}>{ for rows }</ol>
            if more > 0 {
                <Button size={Size::Small} variant={Variant::Quiet} onclick={let count = count.clone(); move |_| count.set(*count + more)}>{ (strings.more_rows)(more) }</Button>
            }
        </div>
    }
}
