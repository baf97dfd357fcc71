//! Builds the view model of watchers: the progress of each, and the events that clients received
//! most recently.

use crate::{
    Session,
    analysis::{
        newest_state,
        watchers::{first_revision, sync_status},
    },
    scene::Scene,
    view::{WatchEvent, WatchMark, WatchMessageKind, Watcher, Watchers},
};
use etcd::{
    State,
    store::{Change, Store, in_range},
};
use sim::ClientWatcher;
use units::{Arrange, Micros};

/// The maximum number of watchers shown.
const WATCHERS_MAX: usize = 50;

/// The number of recent revisions that a watcher's progress axis normally spans.
const AXIS_REVISIONS_MIN: u64 = 12;
const AXIS_REVISIONS_MAX: u64 = 200;

/// The maximum number of recent events listed.
const EVENTS_MAX: usize = 20;

impl Session {
    /// Returns the number of active watchers.
    pub fn watcher_count(&self) -> usize {
        self.scene.world().client_watchers().count()
    }

    /// Returns the watchers with their progress, and the most recently delivered events.
    pub fn watchers(&self) -> Watchers {
        let scene = &self.scene;
        let Some(State { store, .. }) = newest_state(scene) else {
            return Watchers::default();
        };
        let all: Vec<ClientWatcher<'_>> =
            scene.world().client_watchers().take(WATCHERS_MAX).collect();
        Watchers {
            head: store.revision(),
            events: recent_events(&all, store),
            all: all
                .iter()
                .map(|watching| watcher_view(scene, watching, store))
                .collect(),
        }
    }
}

fn watcher_view(scene: &Scene, watching: &ClientWatcher<'_>, store: &Store) -> Watcher {
    let shell = scene.shell_of_run(watching.owner.0);
    let node = watching
        .member
        .and_then(|member_index| scene.world().node(member_index));
    let (pace, next) = sync_status(watching, node);
    let next_expected = watching.next.max(1).cast_unsigned();
    let first = first_revision(watching).unwrap_or(next_expected);
    let head = store.revision();
    let end = (head + 1).max(next);
    let begin = end
        .saturating_sub(AXIS_REVISIONS_MIN)
        .max(first.saturating_sub(1));
    // Widen the axis for a lagging watcher, so that every revision it hasn't received is visible.
    let axis = (begin.min(next_expected.saturating_sub(1)).max(1), end);
    let is_watched = |change: &Change<'_>| {
        in_range(&watching.asked.key, &watching.asked.range_end, change.key())
    };
    let fits_axis = axis.1 - axis.0 <= AXIS_REVISIONS_MAX;
    let changes = fits_axis.then(|| store.changes_in_revision_range(axis.0.max(first)..=head));
    let marks = changes.into_iter().flatten().filter(is_watched);
    Watcher {
        shell: shell.map_or_else(String::new, |shell| shell.name.clone()),
        title: shell.map_or_else(String::new, |shell| shell.title().to_owned()),
        member: watching.member,
        pace,
        next,
        wants: next_expected,
        first,
        compacted: store.compacted().max(0).cast_unsigned(),
        axis,
        marks: marks
            .map(|change| watch_mark(&change, next_expected))
            .collect(),
        got: watching.got,
        heard: watching.heard.iter().copied().collect(),
    }
}

fn watch_mark(change: &Change<'_>, next_expected: u64) -> WatchMark {
    let main = change.revision().main;
    WatchMark {
        main,
        tombstone: change.is_tombstone(),
        got: main < next_expected,
    }
}

/// Returns the events most recently delivered to clients, newest first.
fn recent_events(all: &[ClientWatcher<'_>], store: &Store) -> Vec<WatchEvent> {
    let mut batches = Vec::new();
    for watching in all {
        for delivery in watching.heard {
            if let WatchMessageKind::Events { first, last, .. } = delivery.what {
                batches.push((delivery.at, watching.asked, first, last));
            }
        }
    }
    batches.arrange_by_key(|pair| std::cmp::Reverse(pair.0));
    let mut out = Vec::new();
    for (at, request, first, last) in batches {
        let span = first.max(last - EVENTS_MAX as i64).cast_unsigned()..=last.cast_unsigned();
        let is_watched =
            |change: &Change<'_>| in_range(&request.key, &request.range_end, change.key());
        let changes: Vec<Change<'_>> = store
            .changes_in_revision_range(span)
            .filter(is_watched)
            .collect();
        out.extend(changes.iter().rev().map(|change| watch_event(change, at)));
        if out.len() >= EVENTS_MAX {
            break;
        }
    }
    out.truncate(EVENTS_MAX);
    out
}

fn watch_event(change: &Change<'_>, at: Micros) -> WatchEvent {
    let dot = change.to_key_version();
    WatchEvent {
        at,
        key: change.key().clone(),
        revision: change.revision(),
        put: (!change.is_tombstone()).then_some((dot.version, dot.value)),
    }
}
