//! The transcript of one shell: its newest lines, and a button for earlier ones.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    cause,
    fate::{self, FateContext},
    hint::{Placed, hints},
    lines::{Keyed, Lines, OWN},
    memory::PromptMemory,
    otherwise::Others,
    row::Row,
    usage,
};
use crate::{
    browser,
    follow::Follow,
    host::{Host, Session},
    i18n::Words,
    voice::{self, Aloud},
};
use etcd::api::Error;
use session::{
    commands::reads_keys,
    view::{Line, LineKind},
};

pub(super) struct Transcript<'a> {
    pub host: &'a Host,
    pub follow: &'a Follow,
    pub words: &'static Words,
    /// The shell's name.
    pub shell: &'a str,
    /// Whether its lines are Go.
    pub go: bool,
    pub lines: &'a Lines,
    /// Asks for earlier lines.
    pub earlier: &'a Callback<()>,
    /// What is searched for, and the key of the row where the search stands.
    pub find: &'a (AttrValue, Option<String>),
    /// What another release answers.
    pub others: &'a Others,
    /// Drafts, and what is known of commands.
    pub memory: &'a Rc<RefCell<PromptMemory>>,
    /// The prompt's field.
    pub field: &'a NodeRef,
    /// Whether another shell showed here until now.
    pub comes: bool,
}

/// The lines.
pub(super) fn transcript(transcript: &Transcript<'_>) -> Html {
    let words = &transcript.words.terminal;
    let name = transcript.words.shell_name(transcript.shell);
    let earlier = transcript.earlier.reform(|_: MouseEvent| ());
    let thread = &*transcript.follow.thread;
    let rows = &transcript.lines.rows;
    let has = |line: &Line| line.did.is_some() && thread.has_line(transcript.shell, line.id);
    let tagged = |line: &Line| {
        line.did
            .as_ref()
            .is_some_and(|did| did.index.is_some() || did.revision.is_some())
    };
    let stop = rows.iter().rfind(|(_, line)| has(line));
    let stop = stop.or_else(|| rows.iter().rfind(|(_, line)| tagged(line)));
    let stop = stop.map(|(_, line)| line.id);
    let hints = hints(transcript);
    let below = below(transcript, &hints);
    let shell = AttrValue::from(transcript.shell.to_owned());
    let told = |at: usize| {
        let told = transcript.lines.told(at, transcript.go, transcript.words);
        // What the page itself says stands there in its own language.
        let own = || rows[at].0.starts_with(OWN).then(|| rows[at].1.text.clone());
        told.or_else(own).map(AttrValue::from)
    };
    let now = transcript.host.now();
    let quiet = transcript.lines.quiet();
    let row = |place, (key, line): &Keyed| {
        html! {
            <Row key={key.clone()} line={line.clone()} words={transcript.words}
                shell={shell.clone()} choose={transcript.follow.choose.clone()}
                followed={has(line)} tab_stop={stop == Some(line.id)}
                find={transcript.find.0.clone()} go={transcript.go} told={told(place)}
                other={transcript.others.mark(line)} quiet={quiet[place]}
                found={transcript.find.1.as_ref() == Some(key)} later={line.time > now} />
        }
    };
    let drawn = rows.iter().enumerate().map(|(place, pair)| {
        let hinted = hints.iter().any(|hint| hint.covers(place));
        let aside = (!hinted).then(|| aside(transcript, place)).flatten();
        let hint = hints.iter().find(|hint| hint.to == place);
        let hint = hint.map(|hint| hint.html.clone());
        let found = below.iter().filter(|pair| pair.0 == place);
        let found = found.flat_map(|pair| pair.1.iter().cloned());
        let under = [aside, hint].into_iter().flatten().chain(found);
        (row(place, pair), under.collect())
    });
    let drawn = usage::folded(transcript, drawn);
    html! {
        <>
            if transcript.lines.earlier {
                <button class="earlier" onclick={earlier}>{ words.earlier }</button>
            }
            <div role="log" aria-label={(words.output)(&name)}
                aria-live={voice::of_log(transcript.comes)}
                aria-busy={transcript.lines.rushes.to_string()}
                onkeydown={Callback::from(|event: KeyboardEvent| walk(&event))}
                onclick={transcript.others.toggle()}>
                { for drawn }
            </div>
            <span class="heard" role="status" aria-live="off">{ for unread(transcript) }</span>
        </>
    }
}

/// Arrows walk the tags of lines.
fn walk(event: &KeyboardEvent) {
    let back = match event.key().as_str() {
        "ArrowUp" => true,
        "ArrowDown" => false,
        _ => return,
    };
    if browser::focus_beside(event, "button.tag", back) {
        event.prevent_default();
    }
}

/// How many lines of the last output are not read aloud.
fn unread(transcript: &Transcript<'_>) -> Option<Html> {
    let (key, lines) = transcript.lines.unread()?;
    let text = (transcript.words.terminal.more_output)(lines);
    // The same number is told again after another command.
    let text = AttrValue::from(text);
    Some(html! { <span key={key.to_owned()}>{ &text }<Aloud first={true} {text} /></span> })
}

/// What stands under the outputs of commands, with the places of their last lines: what became of
/// a write, and what another release says.
fn below(transcript: &Transcript<'_>, hints: &[Placed]) -> Vec<(usize, Vec<Html>)> {
    let rows = &transcript.lines.rows;
    let mut all = fate::below(
        FateContext {
            host: transcript.host,
            words: transcript.words,
            shell: transcript.shell,
            choose: &transcript.follow.choose,
        },
        rows,
    );
    // One reason is enough.
    all.retain(|pair| !hints.iter().any(|hint| hint.to == pair.0));
    let other = |(place, (_, line)): (usize, &Keyed)| {
        let html = transcript.others.below(transcript.words, line)?;
        let own = rows[place..].iter().map(|(_, line)| line);
        Some((place + fate::end_of(own), vec![html]))
    };
    all.extend(rows.iter().enumerate().filter_map(other));
    // In a task without help nothing leads to an explanation.
    if transcript.host.read(Session::task).is_none() {
        all.extend(cause::below(transcript.words, rows));
    }
    all
}

/// What one asks oneself at some outputs, answered beside them: a read of keys that ended well and
/// printed nothing, and a lease that has ended.
fn aside(transcript: &Transcript<'_>, at: usize) -> Option<Html> {
    let rows = &transcript.lines.rows;
    let (key, line) = &rows[at];
    let words = &transcript.words.terminal;
    let ended = line.did.as_ref().is_some_and(|did| did.exit == Some(0));
    let silent = rows.get(at + 1).is_none_or(|(_, next)| {
        matches!(
            next.kind,
            LineKind::Command | LineKind::World | LineKind::Note
        )
    });
    let found_nothing = line.kind == LineKind::Command && ended && silent;
    let said = if found_nothing && reads_keys(&line.text) {
        words.nothing_found
    } else if line.kind == LineKind::Err && line.text.ends_with(&Error::LeaseNotFound.to_string()) {
        words.lease_ended
    } else {
        return None;
    };
    Some(html! {
        <div class="row" data-kind="note" key={format!("{key} aside")}>
            <span class="text">{ said }</span>
        </div>
    })
}
