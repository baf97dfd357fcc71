//! Under a command that got no answer: what became of what it asked. It stands beside the output
//! and is never copied with it. In the past, what becomes of it later stands with the future.

use yew::prelude::*;

use super::{again, lines::Keyed};
use crate::{
    figures::moment, follow::Thing, host::Host, i18n::Words, lesson::prose::prose, thread::go,
};
use session::{
    Seek,
    view::{Aftermath, Fate, Line, LineKind, Outcome},
};
use units::Micros;

/// What the rows need.
#[derive(Clone, Copy)]
pub(super) struct FateContext<'a> {
    pub host: &'a Host,
    pub words: &'static Words,
    /// The shell's name.
    pub shell: &'a str,
    /// Follows a thing.
    pub choose: &'a Callback<Thing>,
}

/// The place of the last line that a command printed: what happened to the cluster since stands
/// below.
pub(super) fn end_of<'a>(lines: impl Iterator<Item = &'a Line>) -> usize {
    let own = lines
        .enumerate()
        .take_while(|(place, line)| *place == 0 || line.kind != LineKind::Command);
    let printed = own.filter(|(_, line)| line.kind != LineKind::World);
    printed.last().map_or(0, |(place, _)| place)
}

/// Whether a line is a command that wasn't answered well.
fn failed(line: &Line) -> bool {
    line.kind == LineKind::Command && line.did.as_ref().is_some_and(|did| did.exit != Some(0))
}

/// The fates of the commands in a transcript, each with the place of the row that it stands under.
pub(super) fn below(context: FateContext<'_>, rows: &[Keyed]) -> Vec<(usize, Vec<Html>)> {
    let places = rows
        .iter()
        .enumerate()
        .filter(|(_, (_, line))| failed(line));
    let under = places.map(|(place, (_, line))| {
        let own = rows[place..].iter().map(|(_, line)| line);
        (place + end_of(own), fates(context, line))
    });
    under.collect()
}

/// In the past: what will have become of these commands at the end of the branch.
pub(super) fn later(context: FateContext<'_>, rows: &[Keyed]) -> Vec<Html> {
    let commands = rows
        .iter()
        .map(|(_, line)| line)
        .filter(|line| failed(line));
    let fates = commands.flat_map(|line| {
        let later = context
            .host
            .read(|session| session.aftermath_later(context.shell, line.id));
        let writes = later.map_or_else(Vec::new, |later| later.writes);
        let row = |(nth, fate): (usize, Fate)| write(context, &fate, (line.id, nth), true);
        writes.into_iter().enumerate().map(row).collect::<Vec<_>>()
    });
    fates.collect()
}

/// The rows under one command; none where it was answered.
fn fates(context: FateContext<'_>, command: &Line) -> Vec<Html> {
    let id = command.id;
    let now = context
        .host
        .read(|session| session.aftermath(context.shell, id));
    let runs = command.did.as_ref().is_none_or(|did| did.exit.is_none());
    // While it runs the row below says what it waits for.
    let settled = |fate: &&Fate| !runs || fate.outcome.is_lost();
    let writes = now.writes.iter().filter(settled).enumerate();
    let rows = writes.map(|(nth, fate)| write(context, fate, (id, nth), false));
    rows.chain(unanswered(context, &now, id)).collect()
}

/// The word of an outcome in markup and style.
fn state(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Open | Outcome::Waits { .. } => "open",
        Outcome::Committed { .. } => "committed",
        _ => "lost",
    }
}

fn write(context: FateContext<'_>, fate: &Fate, (line, nth): (u64, usize), later: bool) -> Html {
    let words = &context.words.fate;
    let when = if later { "later" } else { "now" };
    html! {
        <div aria-atomic="true" key={format!("{when} {line} {nth}")} class="row" data-kind="fate"
            data-fate={state(&fate.outcome)} data-when={when} lang={context.words.language.tag()}>
            <span class="text">
                if later { { words.later }{ " " } }
                <b>{ (words.verdict)(&fate.outcome) }</b>{ " " }{ prose(&(words.told)(fate)) }
            </span>
            { way(context, fate) }
        </div>
    }
}

/// The way to its entry: to the moment before that was dropped, if it was.
fn way(context: FateContext<'_>, fate: &Fate) -> Html {
    let words = &context.words.fate;
    let Some((index, term)) = fate.entry else {
        return Html::default();
    };
    let at = match fate.outcome {
        Outcome::Replaced { at, .. } => at,
        Outcome::Lost { at } => Some(at),
        _ => None,
    };
    let label = at.map_or_else(|| words.show.to_owned(), |at| (words.look)(&moment(at)));
    let (host, choose) = (context.host.clone(), context.choose.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let thing = Thing::Entry(index, term);
        choose.emit(thing.clone());
        if let Some(at) = at {
            host.seek(Seek::To(Micros(at.0.saturating_sub(1))));
        }
        go(&thing);
    });
    html! {
        <button type="button" class="button" data-kind="small" {onclick}>{ label }</button>
    }
}

/// A command that wrote nothing and got no answer: why, and who answers.
fn unanswered(context: FateContext<'_>, all: &Aftermath, line: u64) -> Option<Html> {
    let words = &context.words.fate;
    let why = all.gave_up.as_ref().filter(|_| all.writes.is_empty());
    let why = (words.gave_up)(why?)?;
    let other = again::offer(context.host, context.shell).filter(|again| again.line == line);
    Some(html! {
        <div key={format!("no answer {line}")} class="row" data-kind="fate" data-fate="none"
            aria-atomic="true" lang={context.words.language.tag()}>
            <span class="text">
                <b>{ words.no_answer }</b>{ " " }{ why }
                if let Some(other) = &all.ask { { " " }{ (words.answers)(&other.member) } }
            </span>
            { again::button(context.host, context.words, context.shell, other.as_ref()) }
        </div>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fate_stands_under_the_output_and_above_what_happened_since() {
        use LineKind::{Command, Err, Out, World};
        let line = |kind| Line {
            kind,
            ..Line::default()
        };
        let end = |kinds: &[LineKind]| {
            let lines: Vec<Line> = kinds.iter().copied().map(line).collect();
            end_of(lines.iter())
        };
        assert_eq!(end(&[Command]), 0);
        assert_eq!(end(&[Command, Err, World, Command, Out]), 1);
        assert_eq!(end(&[Command, World, Err]), 2);
    }
}
