//! Events of a watch in a terminal that doesn't show: its tab counts them, and they are said.

use std::collections::BTreeMap;

use yew::prelude::*;

use crate::{
    host::{Host, Session},
    i18n::Words,
    voice::{Aloud, Cause},
};
use session::view::{Line, LineKind, Shell, ShellState};

/// So many are said one by one until somebody looks; of more, that there are more.
const SAID_MAX: usize = 3;

/// What came to a terminal since it showed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Unread {
    /// Its events.
    pub(super) events: usize,
    /// The last one.
    last: String,
}

/// Whether an event of a watch begins here.
fn begins(line: &Line) -> bool {
    line.kind == LineKind::Out && line.did.as_ref().is_some_and(|did| did.revision.is_some())
}

impl Unread {
    fn of(lines: &[Line]) -> Self {
        let last = lines.iter().rposition(begins).unwrap_or(lines.len());
        let texts = lines[last..].iter().map(|line| line.text.as_str());
        Self {
            events: lines.iter().filter(|line| begins(line)).count(),
            last: texts.collect::<Vec<_>>().join(" "),
        }
    }
}

/// What is unread in each shell, by its name; `shown` are those that one sees.
#[hook]
pub(super) fn use_unread(
    host: &Host,
    shells: &[Shell],
    shown: &[&str],
) -> BTreeMap<String, Unread> {
    // The id after the last line that was seen.
    let seen = use_mut_ref(BTreeMap::<String, u64>::new);
    let mut seen = seen.borrow_mut();
    // What comes back with the time one travels to is no news.
    let trips = use_mut_ref(|| (0, 0));
    let now = (host.visit(), host.trips());
    let travelled = trips.replace(now) != now;
    let mut unread = BTreeMap::new();
    for shell in shells {
        let from = seen.get(&shell.name).copied().unwrap_or_default();
        let lines = host.read(|session: &Session| session.lines(&shell.name, from));
        let next = lines.last().map_or(from, |line| line.id + 1);
        let is_shown = shown.contains(&shell.name.as_str());
        if travelled || is_shown || shell.state != ShellState::Holding {
            seen.insert(shell.name.clone(), next);
        } else {
            unread.insert(shell.name.clone(), Unread::of(&lines));
        }
    }
    unread
}

/// Says what has come.
pub(super) fn said(shells: &[Shell], unread: &BTreeMap<String, Unread>, words: &Words) -> Html {
    let one = |shell: &Shell| {
        let new = unread.get(&shell.name)?;
        let title = words.shell_title(&shell.name, &shell.title);
        let text = if new.events > SAID_MAX {
            (words.voice.more_events)(&title)
        } else if new.events > 0 {
            (words.voice.in_tab)(&title, &new.last)
        } else {
            String::new()
        };
        let count = u32::try_from(new.events.min(SAID_MAX + 1)).unwrap_or_default();
        let key = shell.name.clone();
        Some(html! { <Aloud {key} first={true} cause={Cause::Happened} {text} {count} /> })
    };
    shells.iter().filter_map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::Did;
    use units::Micros;

    fn line(text: &str, revision: Option<u64>) -> Line {
        Line {
            id: 0,
            time: Micros::ZERO,
            kind: LineKind::Out,
            text: text.to_owned(),
            did: revision.map(|revision| {
                Box::new(Did {
                    revision: Some(revision),
                    ..Did::default()
                })
            }),
            happening: None,
            note: None,
            objection: None,
        }
    }

    #[test]
    fn an_event_is_its_lines() {
        let lines = [
            line("PUT", Some(2)),
            line("news", None),
            line("one", None),
            line("DELETE", Some(3)),
            line("news", None),
        ];
        let unread = Unread::of(&lines);
        assert_eq!((unread.events, unread.last.as_str()), (2, "DELETE news"));
        assert_eq!(Unread::of(&[]), Unread::default());
    }
}
