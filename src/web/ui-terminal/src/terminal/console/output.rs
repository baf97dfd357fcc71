//! The rows of one console entry: its command, its folded output, and the reasons below.

use yew::prelude::*;

use super::{
    Change,
    entry::{Props, row_key},
};
use crate::{
    i18n::TerminalStrings as _,
    terminal::{lines::KeyedLine, row::is_table_line, rows::EntryRows},
};
use session::{
    model::{CommandOutput, ConsoleEntry, EntryContent, OutputRow},
    view::Line,
};
use ui_base::{
    components::{Button, Size, Variant},
    labels::describe_comparison,
};

/// An output with more rows is rendered in blocks of several lines, which is much cheaper.
const SINGLE_ROWS_MAX: usize = 300;
/// A longer row would be truncated.
const BLOCK_BYTES_MAX: usize = 900;

/// A longer line would wrap beside both *What if…* and *Why?*.
const SHORT_LINE_CHARS_MAX: usize = 26;

pub(super) fn has_room_for_buttons(entry: &ConsoleEntry) -> bool {
    let EntryContent::Output(output) = &entry.content else {
        return true;
    };
    !matches!(output.rows.last(), Some(OutputRow::Line(line)) if !is_short(&line.text))
}

pub(super) fn is_short(line: &str) -> bool {
    line.chars().nth(SHORT_LINE_CHARS_MAX).is_none()
}

/// Adds a line to `rows`. If `joins`, it becomes part of the last row where that has room.
fn push_line(rows: &mut Vec<KeyedLine>, (key, line): (String, &Line), joins: bool) {
    match rows.last_mut().filter(|_| joins) {
        Some((_, last))
            if last.kind == line.kind && last.text.len() + line.text.len() < BLOCK_BYTES_MAX =>
        {
            last.text.push('\n');
            last.text.push_str(&line.text);
        }
        _ => rows.push((key, line.clone())),
    }
}

fn add_to_margin(margins: &mut Vec<(usize, Html)>, row: usize, control: Html) {
    match margins.last_mut().filter(|(last, _)| *last == row) {
        Some((_, earlier)) => *earlier = html! { <>{ earlier.clone() }{ control }</> },
        None => margins.push((row, control)),
    }
}

/// Renders the count of `rows` lines that were printed several `times`. A click shows them all.
pub(super) fn render_repeat_button(props: &Props, rows: usize, times: u64) -> Html {
    let (id, strings) = (props.entry.id, props.words.console());
    let onclick = props
        .shared
        .on_change
        .reform(move |_| Change::ToggleExpanded(id));
    html! {
        <button type="button" class="entry__repeat" title={strings.show_repeats} aria-live="off" {onclick}>{ (strings.repeat)(rows, times) }</button>
    }
}

/// `margin` goes beside the command, `last_row` below the output, and `why_button` beside the output's last line.
pub(super) fn render_output(
    props: &Props,
    output: &CommandOutput,
    margin: Html,
    last_row: Option<Html>,
    mut why_button: Option<Html>,
) -> Html {
    let (id, words, strings) = (props.entry.id, props.words, props.words.console());
    let toggle = props
        .shared
        .on_change
        .reform(move |_: MouseEvent| Change::ToggleExpanded(id));
    let mut rows = vec![(row_key(id, 0), output.command.clone())];
    let (mut margins, mut insertions) = (vec![(0, margin)], Vec::new());
    let is_long = output.rows.len() > SINGLE_ROWS_MAX;
    let fold_button = |key: &str, label: String| {
        html! { <p key={key.to_owned()} class="entry__fold" aria-live="off"><Button variant={Variant::Quiet} size={Size::Small} onclick={&toggle}>{ label }</Button></p> }
    };
    for (index, row) in output.rows.iter().chain(&output.later_rows).enumerate() {
        let (key, last) = (row_key(id, index + 1), rows.len() - 1);
        match row {
            OutputRow::Line(line) => {
                let is_found = |key: &String| props.find.1.as_ref() == Some(key);
                let joins = is_long
                    && index != output.rows.len()
                    && !is_found(&key)
                    && !is_found(&rows[last].0);
                push_line(&mut rows, (key, line), joins);
            }
            OutputRow::Repeat { rows: count, times } => {
                add_to_margin(
                    &mut margins,
                    last,
                    render_repeat_button(props, *count, *times),
                );
            }
            OutputRow::Gap(lines) => {
                insertions.push((last, fold_button(&key, (strings.gap)(*lines))));
            }
        }
    }
    let last = rows.len() - 1;
    // The button would make a command wrap, and scroll out of view beside a table.
    let has_both = props
        .editable
        .is_some_and(|editable| editable.is_latest || editable.is_open);
    let fits = last > 0
        && !is_table_line(&rows[last].1)
        && (!has_both || has_room_for_buttons(&props.entry));
    if let Some(button) = why_button.take_if(|_| fits) {
        add_to_margin(&mut margins, last, button);
    }
    if props.is_expanded {
        insertions.push((last, fold_button("fold", strings.fold.to_owned())));
    }
    if !output.failed_comparisons.is_empty() {
        let comparisons: Vec<_> = output
            .failed_comparisons
            .iter()
            .map(|comparison| describe_comparison(comparison, words))
            .collect();
        let row = html! {
            <div key="comparisons" class="row" data-kind="fate" data-fate="else"><span class="text">{ (strings.else_branch)(&comparisons.join(" ")) }</span></div>
        };
        insertions.push((last, row));
    }
    insertions.extend(last_row.map(|row| (last, row)));
    let entry = EntryRows {
        host: &props.host.0,
        follow: props.follow.as_ref(),
        strings: words,
        shell: &output.shell,
        client: props.client.clone(),
        parsed: &output.parsed,
        is_go: output.is_go,
        rows: &rows,
        find: &props.find,
        memory: &props.shared.memory,
        shows_command: output.is_start,
        is_annotated: output.command.did.is_some() && !props.entry.is_later,
        margins,
        insertions,
    };
    let is_newest = props.is_tab_stop
        && output
            .command
            .did
            .as_ref()
            .is_some_and(|did| did.exit.is_some());
    html! {
        <>
            // Yew uses keys only if a whole list has them. Otherwise each new line would replace every row.
            <>{ for entry.render() }</>
            { why_button.unwrap_or_default() }
            if is_newest { <span class="unseen" role="status" aria-live="off">{ entry.render_unannounced_count() }</span> }
        </>
    }
}
