//! Under a command that failed or did something other than meant: why, and the line to type
//! instead, which a press writes at the prompt. It stands beside the output and is never copied
//! with it.

use yew::prelude::*;

use super::{
    fate::end_of,
    field::Field,
    lines::Keyed,
    memory::PromptMemory,
    transcript::Transcript,
    wrap::{Keep, unbroken},
};
use crate::{
    host::Session,
    icon::{Glyph, icon},
    lesson::prose::prose,
};
use session::view::{Hint, Line, LineKind, ShellState, Waiting};
use units::Micros;

/// Characters of a line that its button shows.
const SHOWN_MAX: usize = 120;

/// The hints of a shell's commands by their lines' ids, ascending: each is asked for once.
#[derive(Debug, Default)]
pub(super) struct Hints(Vec<(u64, CommandKey, Option<Hint>)>);

/// What tells a command from one of another branch.
type CommandKey = (Micros, Option<i32>, String);

/// A hint and where it stands.
pub(super) struct Placed {
    /// The row of its command.
    from: usize,
    /// The row below which it stands.
    pub(super) to: usize,
    pub(super) html: Html,
}

impl Placed {
    /// Whether a row belongs to its command.
    pub(super) const fn covers(&self, row: usize) -> bool {
        self.from <= row && row <= self.to
    }
}

/// Whether a command needs no look: what it did says all. Most are such.
pub(super) fn is_plain(rows: &[Keyed], place: usize) -> bool {
    let line = &rows[place].1;
    let text = line.text.strip_prefix("etcdctl ").unwrap_or(&line.text);
    let (verb, rest) = text.split_once(' ').unwrap_or((text, ""));
    let (key, value) = rest.split_once(' ').unwrap_or((rest, ""));
    let quoted = |sign: char| {
        let within = value
            .strip_prefix(sign)
            .and_then(|rest| rest.strip_suffix(sign));
        within.is_some_and(|within| !within.contains(sign))
    };
    let one = !value.contains(' ') || quoted('"') || quoted('\'');
    let ended = line.did.as_ref().is_some_and(|did| did.exit == Some(0)) && key.is_ascii();
    let printed = rows
        .get(place + 1)
        .is_some_and(|row| row.1.kind == LineKind::Out);
    let simple = match verb {
        "put" => one && !value.is_empty() && value.is_ascii(),
        "get" => value.is_empty(),
        _ => false,
    };
    ended && simple && printed
}

/// The hints under the commands that show.
pub(super) fn hints(transcript: &Transcript<'_>) -> Vec<Placed> {
    let rows = &transcript.lines.rows;
    if transcript.go || transcript.lines.rushes {
        return Vec::new();
    }
    let holds = transcript
        .host
        .read(|session| session.shell_state(transcript.shell))
        == Some(ShellState::Holding);
    let holds = holds || never_ends(transcript);
    let last = rows.iter().rposition(|row| row.1.kind == LineKind::Command);
    let over = |place: usize, line: &Line| {
        let ended = line.did.as_ref().is_some_and(|did| did.exit.is_some());
        ended || holds && Some(place) == last
    };
    let commands = rows.iter().enumerate().filter(|(place, (key, line))| {
        // Those that the page answered itself are in no session.
        let own = !key.starts_with(char::is_alphabetic);
        own && line.kind == LineKind::Command && over(*place, line) && !is_plain(rows, *place)
    });
    let placed = commands.filter_map(|(from, (_, line))| {
        let hint = known(transcript, line)?;
        let own = rows[from..].iter().map(|(_, line)| line);
        let to = from + end_of(own);
        let html = row(transcript, line.id, &hint);
        Some(Placed { from, to, html })
    });
    placed.collect()
}

/// Whether a command waits for an answer that cannot come.
fn never_ends(transcript: &Transcript<'_>) -> bool {
    let shells = transcript.host.read(Session::shells);
    let mut shells = shells
        .into_iter()
        .filter(|shell| shell.name == transcript.shell);
    shells.any(|shell| matches!(shell.waiting, Some(Waiting::Tls { .. })))
}

/// The hint for a command, asked for once.
fn known(transcript: &Transcript<'_>, line: &Line) -> Option<Hint> {
    let mut memory = transcript.memory.borrow_mut();
    let all = &mut memory.hints.entry(transcript.shell).0;
    let exit = line.did.as_ref().and_then(|did| did.exit);
    let at = all.binary_search_by_key(&line.id, |pair| pair.0);
    let same = |told: &CommandKey| told.0 == line.time && told.1 == exit && told.2 == line.text;
    if let Ok(at) = at
        && same(&all[at].1)
    {
        return all[at].2.clone();
    }
    let hint = transcript
        .host
        .read(|session| session.hint(transcript.shell, line.id));
    let entry = (line.id, (line.time, exit, line.text.clone()), hint.clone());
    match at {
        Ok(at) => all[at] = entry,
        Err(at) => all.insert(at, entry),
    }
    hint
}

fn row(transcript: &Transcript<'_>, id: u64, hint: &Hint) -> Html {
    html! {
        <div key={format!("hint {id}")} class="row" data-kind="hint"
            lang={transcript.words.language.tag()}>
            <span class="text">{ prose(&transcript.words.language.say(&hint.why)) }</span>
            if let Some(line) = &hint.line { { button(transcript, line) } }
        </div>
    }
}

/// The line as it is read at a glance: of several the first.
fn short(line: &str) -> String {
    let first = line.lines().next().unwrap_or_default();
    let mut shown: String = first.chars().take(SHOWN_MAX).collect();
    if shown.len() < line.len() {
        shown.push_str(" …");
    }
    shown
}

/// Writes the line at the prompt, where it can be read and changed before it runs; what would keep
/// it from running for ever is ended.
fn button(transcript: &Transcript<'_>, line: &str) -> Html {
    let (memory, shell) = (transcript.memory.clone(), transcript.shell.to_owned());
    let (field, text) = (Field(transcript.field.clone()), line.to_owned());
    let stuck = never_ends(transcript).then(|| transcript.host.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(host) = &stuck {
            host.interrupt(&shell);
        }
        PromptMemory::set_draft(&mut memory.borrow_mut(), &shell, text.clone());
        field.write(&text, "");
        field.focus();
    });
    let label = (transcript.words.terminal.take_line)(line);
    html! {
        <button type="button" class="button" data-kind="small" aria-label={label} {onclick}>
            { icon(Glyph::Pen) }<code lang="en">{ unbroken(&short(line), Keep::Words) }</code>
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::Did;

    #[test]
    fn what_did_as_it_says_needs_no_look() {
        let row = |kind, text: &str, exit| {
            let did = Did {
                exit,
                ..Did::default()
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
            assert_eq!(is_plain(&[command, out.clone()], 0), plain, "{text}");
        }
        // A key that is not there says nothing.
        let silent = [row(LineKind::Command, "get hello", Some(0))];
        assert!(!is_plain(&silent, 0));
    }
}
