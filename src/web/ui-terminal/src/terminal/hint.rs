//! The hint under a command that failed or probably did not do what the user meant.
//!
//! It gives the reason and may suggest a corrected command, which a click puts at the prompt. Hints
//! are not part of the output and are never copied with it.

use yew::prelude::*;

use super::{
    lines::KeyedLine,
    rows::EntryRows,
    wrap::{Keep, render_text_keeping_words_whole},
};
use crate::i18n::TerminalStrings as _;
use session::model::{Invocation, ParsedCommand};
use session::view::{HintKind, LeaseLabelHint, Line, LineKind, ShellState, TlsHint, Waiting};
use ui_base::{
    command::UiCommand,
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
    RevisionPlaceholder,
    LeaseLabel(LeaseLabelHint),
    Tls(TlsHint),
    Other(HintKind),
}

/// The cached hints for a shell's commands, sorted by line ID, so that each hint is computed only
/// once.
#[derive(Debug, Default)]
pub(super) struct HintCache(Vec<(u64, CommandKey, Option<Hint>)>);

/// Identifies a command by its time, exit code and text, because another timeline branch may have a
/// different command with the same line ID.
type CommandKey = (Micros, Option<i32>, String);

/// Whether the command is a simple `put` or `get` that succeeded and printed output. Most commands
/// are, and they need no hint lookup.
fn is_simple_successful_put_or_get(parsed: &ParsedCommand, rows: &[KeyedLine]) -> bool {
    let succeeded = rows[0]
        .1
        .did
        .as_ref()
        .is_some_and(|did| did.exit == Some(0));
    let printed = rows.get(1).is_some_and(|row| row.1.kind == LineKind::Out);
    let is_simple = |command: &Invocation| {
        let has_plain_operands = match command.operands.len() {
            1 => command.is_etcdctl("get"),
            2 => command.is_etcdctl("put"),
            _ => false,
        };
        has_plain_operands && command.flags.is_empty()
    };
    succeeded && printed && parsed.text().is_ascii() && parsed.simple().is_some_and(is_simple)
}

/// Renders the hint for an entry's command, if it has one.
pub(super) fn render_hint(entry: &EntryRows<'_>) -> Option<Html> {
    let command = &entry.rows[0].1;
    let has_ended = command.did.as_ref().is_some_and(|did| did.exit.is_some());
    let state = || entry.host.read(|session| session.shell_state(entry.shell));
    let is_final = has_ended || state() == Some(ShellState::Holding) || is_stuck_on_tls(entry);
    if entry.is_go || !is_final || is_simple_successful_put_or_get(entry.parsed, entry.rows) {
        return None;
    }
    Some(render_hint_row(entry, &cached_hint(entry, command)?))
}

/// Whether the shell's command is waiting for a response that cannot arrive because of a TLS
/// failure.
fn is_stuck_on_tls(entry: &EntryRows<'_>) -> bool {
    let shells = entry.host.read(Session::shells);
    let mut shells = shells.into_iter().filter(|shell| shell.name == entry.shell);
    shells.any(|shell| matches!(shell.waiting, Some(Waiting::Tls { .. })))
}

/// Whether the command has `--rev=?`, which an article writes for any revision.
fn has_placeholder_revision(parsed: &ParsedCommand) -> bool {
    let mut flags = parsed.invocations().iter().flat_map(|each| &each.flags);
    flags.any(|flag| flag.name == "rev" && parsed.text()[flag.range.clone()].ends_with('?'))
}

/// Returns the hint for a command, computing it only on the first call.
fn cached_hint(entry: &EntryRows<'_>, line: &Line) -> Option<Hint> {
    let mut memory = entry.memory.borrow_mut();
    let entries = &mut memory.hints.entry(entry.shell).0;
    let exit = line.did.as_ref().and_then(|did| did.exit);
    let at = entries.binary_search_by_key(&line.id, |pair| pair.0);
    let is_same_command =
        |key: &CommandKey| key.0 == line.time && key.1 == exit && key.2 == line.text;
    if let Ok(at) = at
        && is_same_command(&entries[at].1)
    {
        return entries[at].2.clone();
    }
    let hint = entry.host.read(|session| {
        if let Some((why, command)) = session.lease_label_hint(entry.shell, line.id) {
            return Some((Reason::LeaseLabel(why), command));
        }
        if let Some((why, command)) = session.tls_hint(entry.shell, line.id) {
            return Some((Reason::Tls(why), command));
        }
        if exit.is_some_and(|code| code != 0) && has_placeholder_revision(entry.parsed) {
            return Some((Reason::RevisionPlaceholder, None));
        }
        let hint = session.hint(entry.shell, line.id)?;
        Some((Reason::Other(hint.why), hint.line))
    });
    let cached = (line.id, (line.time, exit, line.text.clone()), hint.clone());
    match at {
        Ok(at) => entries[at] = cached,
        Err(at) => entries.insert(at, cached),
    }
    hint
}

fn render_hint_row(entry: &EntryRows<'_>, (reason, command): &Hint) -> Html {
    let language = entry.strings.language;
    let (text, class) = match reason {
        Reason::LeaseLabel(why) => (language.localize(why), "row lease-label-hint"),
        Reason::Tls(why) => (language.localize(why), "row"),
        Reason::RevisionPlaceholder => (
            entry.strings.terminal().revision_placeholder.to_owned(),
            "row",
        ),
        Reason::Other(why) => (language.localize(why), "row"),
    };
    html! {
        <div key="hint" {class} data-kind="hint"
            lang={language.tag()}>
            <span class="text">{ render_prose(&text) }</span>
            if let Some(line) = command { { render_suggested_command_button(entry, line) } }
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
fn render_suggested_command_button(entry: &EntryRows<'_>, line: &str) -> Html {
    let (shell, text) = (entry.shell.to_owned(), line.to_owned());
    let (host, is_stuck) = (entry.host.clone(), is_stuck_on_tls(entry));
    let onclick = Callback::from(move |_: MouseEvent| {
        if is_stuck {
            host.interrupt(&shell);
        }
        host.dispatch(UiCommand::FillPrompt(text.clone()));
    });
    let label = (entry.strings.terminal().insert_command)(line);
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
                is_simple_successful_put_or_get(&ParsedCommand::new(text), &[command, out.clone()]),
                plain,
                "{text}"
            );
        }
        // A `get` of a missing key prints nothing.
        let no_output = [row(LineKind::Command, "get hello", Some(0))];
        assert!(!is_simple_successful_put_or_get(
            &ParsedCommand::new("get hello"),
            &no_output
        ));
    }
}
