//! The hint under a command that failed or probably did not do what the user meant.
//!
//! It gives the reason and may suggest a corrected command, which a click puts at the prompt. Hints
//! are not part of the output and are never copied with it.

use yew::prelude::*;

use super::{
    field::PromptField,
    lines::KeyedLine,
    memory::PromptMemory,
    transcript::Transcript,
    wrap::{Keep, render_text_keeping_words_whole},
    write_outcome::last_output_index,
};
use crate::i18n::TerminalStrings as _;
use session::view::{HintKind, LeaseLabelHint, Line, LineKind, ShellState, Waiting};
use ui_base::{
    components::{Button, Size},
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
};
use ui_host::host::Session;
use units::Micros;

/// The maximum number of characters of a suggested command shown on its button.
const MAX_SUGGESTION_CHARS: usize = 120;

/// An explanation, and the corrected command if there is one.
type Hint = (Reason, Option<String>);

#[derive(Clone, Debug)]
enum Reason {
    LeaseLabel(LeaseLabelHint),
    Other(HintKind),
}

/// The cached hints for a shell's commands, sorted by line ID, so that each hint is computed only
/// once.
#[derive(Debug, Default)]
pub(super) struct HintCache(Vec<(u64, CommandKey, Option<Hint>)>);

/// Identifies a command by its time, exit code and text, because another timeline branch may have a
/// different command with the same line ID.
type CommandKey = (Micros, Option<i32>, String);

/// A rendered hint and its position in the transcript.
pub(super) struct PlacedHint {
    /// The index of the command's row.
    command_row: usize,
    /// The index of the command's last output row. The hint goes below it.
    pub(super) last_row: usize,
    pub(super) html: Html,
}

impl PlacedHint {
    /// Whether the row belongs to the hinted command or its output.
    pub(super) const fn covers(&self, row: usize) -> bool {
        self.command_row <= row && row <= self.last_row
    }
}

/// Whether the command is a simple `put` or `get` that succeeded and printed output. Most commands
/// are, and they need no hint lookup.
pub(super) fn is_simple_successful_put_or_get(rows: &[KeyedLine], index: usize) -> bool {
    let line = &rows[index].1;
    let text = line.text.strip_prefix("etcdctl ").unwrap_or(&line.text);
    let (verb, rest) = text.split_once(' ').unwrap_or((text, ""));
    let (key, value) = rest.split_once(' ').unwrap_or((rest, ""));
    let quoted = |quote: char| {
        let within = value
            .strip_prefix(quote)
            .and_then(|rest| rest.strip_suffix(quote));
        within.is_some_and(|within| !within.contains(quote))
    };
    let is_single_argument = !value.contains(' ') || quoted('"') || quoted('\'');
    let succeeded = line.did.as_ref().is_some_and(|did| did.exit == Some(0)) && key.is_ascii();
    let printed = rows
        .get(index + 1)
        .is_some_and(|row| row.1.kind == LineKind::Out);
    let simple = match verb {
        "put" => is_single_argument && !value.is_empty() && value.is_ascii(),
        "get" => value.is_empty(),
        _ => false,
    };
    succeeded && simple && printed
}

/// Renders the hints for the commands in the visible part of the transcript.
pub(super) fn render_hints(transcript: &Transcript<'_>) -> Vec<PlacedHint> {
    let rows = &transcript.lines.rows;
    if transcript.is_go || transcript.lines.is_flooding {
        return Vec::new();
    }
    let blocks = transcript
        .host
        .read(|session| session.shell_state(transcript.shell))
        == Some(ShellState::Holding);
    let blocks = blocks || is_stuck_on_tls(transcript);
    let last = rows.iter().rposition(|row| row.1.kind == LineKind::Command);
    let is_finished = |index: usize, line: &Line| {
        let ended = line.did.as_ref().is_some_and(|did| did.exit.is_some());
        ended || blocks && Some(index) == last
    };
    let commands = rows.iter().enumerate().filter(|(index, (key, line))| {
        // Commands that the web app handled itself are not in the session.
        let own = !key.starts_with(char::is_alphabetic);
        own && line.kind == LineKind::Command
            && is_finished(*index, line)
            && !is_simple_successful_put_or_get(rows, *index)
    });
    let placed = commands.filter_map(|(from, (_, line))| {
        let hint = cached_hint(transcript, line)?;
        let own = rows[from..].iter().map(|(_, line)| line);
        let to = from + last_output_index(own);
        let html = render_hint_row(transcript, line.id, &hint);
        Some(PlacedHint {
            command_row: from,
            last_row: to,
            html,
        })
    });
    placed.collect()
}

/// Whether the shell's command is waiting for a response that cannot arrive because of a TLS
/// failure.
fn is_stuck_on_tls(transcript: &Transcript<'_>) -> bool {
    let shells = transcript.host.read(Session::shells);
    let mut shells = shells
        .into_iter()
        .filter(|shell| shell.name == transcript.shell);
    shells.any(|shell| matches!(shell.waiting, Some(Waiting::Tls { .. })))
}

/// Returns the hint for a command, computing it only on the first call.
fn cached_hint(transcript: &Transcript<'_>, line: &Line) -> Option<Hint> {
    let mut memory = transcript.memory.borrow_mut();
    let entries = &mut memory.hints.entry(transcript.shell).0;
    let exit = line.did.as_ref().and_then(|did| did.exit);
    let at = entries.binary_search_by_key(&line.id, |pair| pair.0);
    let is_same_command =
        |key: &CommandKey| key.0 == line.time && key.1 == exit && key.2 == line.text;
    if let Ok(at) = at
        && is_same_command(&entries[at].1)
    {
        return entries[at].2.clone();
    }
    let hint = transcript.host.read(|session| {
        if let Some((why, command)) = session.lease_label_hint(transcript.shell, line.id) {
            return Some((Reason::LeaseLabel(why), command));
        }
        let hint = session.hint(transcript.shell, line.id)?;
        Some((Reason::Other(hint.why), hint.line))
    });
    let entry = (line.id, (line.time, exit, line.text.clone()), hint.clone());
    match at {
        Ok(at) => entries[at] = entry,
        Err(at) => entries.insert(at, entry),
    }
    hint
}

fn render_hint_row(transcript: &Transcript<'_>, id: u64, (reason, command): &Hint) -> Html {
    let language = transcript.strings.language;
    let (text, class) = match reason {
        Reason::LeaseLabel(why) => (language.localize(why), "row lease-label-hint"),
        Reason::Other(why) => (language.localize(why), "row"),
    };
    html! {
        <div key={format!("hint {id}")} {class} data-kind="hint"
            lang={language.tag()}>
            <span class="text">{ render_prose(&text) }</span>
            if let Some(line) = command { { render_suggested_command_button(transcript, line) } }
        </div>
    }
}

/// Shortens a command to its first line and at most `MAX_SUGGESTION_CHARS` characters, adding an
/// ellipsis if anything was cut.
fn abbreviate_command(line: &str) -> String {
    let first = line.lines().next().unwrap_or_default();
    let mut shown: String = first.chars().take(MAX_SUGGESTION_CHARS).collect();
    if shown.len() < line.len() {
        shown.push_str(" …");
    }
    shown
}

/// Renders the button that puts a suggested command at the prompt, where the user can review it
/// before running it. The button also interrupts a command that is stuck on TLS and would block the
/// shell forever.
fn render_suggested_command_button(transcript: &Transcript<'_>, line: &str) -> Html {
    let (memory, shell) = (transcript.memory.clone(), transcript.shell.to_owned());
    let (field, text) = (PromptField(transcript.field.clone()), line.to_owned());
    let stuck = is_stuck_on_tls(transcript).then(|| transcript.host.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(host) = &stuck {
            host.interrupt(&shell);
        }
        PromptMemory::set_draft(&mut memory.borrow_mut(), &shell, text.clone());
        field.set_text(&text, "");
        field.focus();
    });
    let label = (transcript.strings.terminal().insert_command)(line);
    html! {
        <Button size={Size::Small} {label} {onclick}>
            { icon(Glyph::Pen) }<code lang="en">{ render_text_keeping_words_whole(&abbreviate_command(line), Keep::Words) }</code>
        </Button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::CommandSummary;

    #[test]
    fn successful_simple_put_and_get_need_no_hint() {
        let row = |kind, text: &str, exit| {
            let did = CommandSummary {
                exit,
                ..CommandSummary::default()
            };
            let line = Line {
                kind,
                text: text.to_owned(),
                did: Some(Box::new(did)),
                ..Line::default()
            };
            (String::new(), line)
        };
        let out = row(LineKind::Out, "OK", None);
        for (text, exit, plain) in [
            ("etcdctl put hello world", 0, true),
            ("put hello 'a b'", 0, true),
            ("etcdctl get hello", 0, true),
            ("put hello a b", 0, false),
            ("put hello \"a\" \"b\"", 0, false),
            ("get hello --prefix", 0, false),
            ("put hello world", 1, false),
            ("del hello", 0, false),
        ] {
            let command = row(LineKind::Command, text, Some(exit));
            assert_eq!(
                is_simple_successful_put_or_get(&[command, out.clone()], 0),
                plain,
                "{text}"
            );
        }
        // A `get` of a missing key prints nothing.
        let no_output = [row(LineKind::Command, "get hello", Some(0))];
        assert!(!is_simple_successful_put_or_get(&no_output, 0));
    }
}
