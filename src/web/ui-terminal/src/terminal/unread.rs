//! Tracks watch events that arrive in a hidden shell. Its tab shows their count, and screen readers
//! announce them.

use std::collections::BTreeMap;

use yew::prelude::*;

use session::view::{Line, LineKind, Shell, ShellState};
use ui_base::{
    i18n::Strings,
    platform::announce::{Announcement, AnnouncementKind},
};
use ui_host::host::{Host, Session};

/// The number of unread events that are announced individually. After that, a single "more events"
/// message is announced.
const MAX_ANNOUNCED_EVENTS: usize = 3;

/// The watch events that a shell has printed since it was last visible.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UnreadEvents {
    /// The number of events.
    pub(super) events: usize,
    /// The text of the most recent event.
    last_event: String,
}

/// Whether the line is the first line of a watch event.
fn starts_watch_event(line: &Line) -> bool {
    line.kind == LineKind::Out && line.did.as_ref().is_some_and(|did| did.revision.is_some())
}

impl UnreadEvents {
    fn from_lines(lines: &[Line]) -> Self {
        let last = lines
            .iter()
            .rposition(starts_watch_event)
            .unwrap_or(lines.len());
        let texts = lines[last..].iter().map(|line| line.text.as_str());
        Self {
            events: lines.iter().filter(|line| starts_watch_event(line)).count(),
            last_event: texts.collect::<Vec<_>>().join(" "),
        }
    }
}

/// Returns the unread events of hidden shells, by shell name. `shown` lists the visible shells.
#[hook]
pub(super) fn use_unread_watch_events(
    host: &Host,
    shells: &[Shell],
    shown: &[&str],
) -> BTreeMap<String, UnreadEvents> {
    // For each shell, the ID after the last line that the user saw.
    let seen = use_mut_ref(BTreeMap::<String, u64>::new);
    let mut seen = seen.borrow_mut();
    // Lines that reappear after a seek in time are not new.
    let seek_state = use_mut_ref(|| (0, 0));
    let now = (host.session_id(), host.navigation_count());
    let has_seeked = seek_state.replace(now) != now;
    let mut unread = BTreeMap::new();
    for shell in shells {
        let from = seen.get(&shell.name).copied().unwrap_or_default();
        let lines = host.read(|session: &Session| session.shell_lines_from(&shell.name, from));
        let next = lines.last().map_or(from, |line| line.id + 1);
        let is_shown = shown.contains(&shell.name.as_str());
        if has_seeked || is_shown || shell.state != ShellState::Holding {
            seen.insert(shell.name.clone(), next);
        } else {
            unread.insert(shell.name.clone(), UnreadEvents::from_lines(&lines));
        }
    }
    unread
}

/// Announces unread watch events to screen readers.
pub(super) fn announce_unread_events(
    shells: &[(Shell, bool)],
    unread: &BTreeMap<String, UnreadEvents>,
    strings: &Strings,
) -> Html {
    let announce = |(shell, _): &(Shell, bool)| {
        let unseen = unread.get(&shell.name)?;
        let title = strings.shell_tab_title(&shell.name, &shell.title);
        let text = if unseen.events > MAX_ANNOUNCED_EVENTS {
            (strings.voice.more_events)(&title)
        } else if unseen.events > 0 {
            (strings.voice.in_tab)(&title, &unseen.last_event)
        } else {
            String::new()
        };
        let count = u32::try_from(unseen.events.min(MAX_ANNOUNCED_EVENTS + 1)).unwrap_or_default();
        let key = shell.name.clone();
        Some(
            html! { <Announcement {key} first={true} cause={AnnouncementKind::Event} {text} {count} /> },
        )
    };
    shells.iter().filter_map(announce).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::CommandSummary;
    use units::Micros;

    fn output_line(text: &str, revision: Option<u64>) -> Line {
        Line {
            id: 0,
            time: Micros::ZERO,
            kind: LineKind::Out,
            text: text.to_owned(),
            did: revision.map(|revision| {
                Box::new(CommandSummary {
                    revision: Some(revision),
                    ..CommandSummary::default()
                })
            }),
            happening: None,
            note: None,
            objection: None,
        }
    }

    #[test]
    fn multi_line_watch_event_counts_once() {
        let lines = [
            output_line("PUT", Some(2)),
            output_line("news", None),
            output_line("one", None),
            output_line("DELETE", Some(3)),
            output_line("news", None),
        ];
        let unread = UnreadEvents::from_lines(&lines);
        assert_eq!(
            (unread.events, unread.last_event.as_str()),
            (2, "DELETE news")
        );
        assert_eq!(UnreadEvents::from_lines(&[]), UnreadEvents::default());
    }
}
