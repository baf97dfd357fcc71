//! Watchers: how far each is, and the events that clients got last.

use bytes::Bytes;

use super::newest;
use crate::{
    Session,
    scene::Scene,
    view::{
        Awaited, Brought, Pace, RequestKey, WatchEvent, WatchMark, WatchedKeys, Watcher, Watchers,
    },
};
use ctl::client::prefix_end;
use etcd::{
    State,
    store::{Change, Store, in_range},
    watch::{Group, StreamId},
};
use sim::{Node, Owner, Watching};
use units::{Arrange, Micros};

/// Watchers in one picture.
const WATCHERS_MAX: usize = 50;

/// Revisions that an axis shows at least, and at most one by one.
const AXIS_LEAST: u64 = 12;
const AXIS_MOST: u64 = 200;

/// Events in the list.
const EVENTS_MAX: usize = 20;

impl Session {
    /// How many watchers there are.
    pub fn watching(&self) -> usize {
        self.scene.world().watching().count()
    }

    /// Every watcher with what it was sent, and the events that came last.
    pub fn watchers(&self) -> Watchers {
        let scene = &self.scene;
        let Some(State { store: newest, .. }) = newest(scene) else {
            return Watchers::default();
        };
        let all: Vec<Watching<'_>> = scene.world().watching().take(WATCHERS_MAX).collect();
        Watchers {
            head: newest.revision(),
            events: events(&all, newest),
            all: all
                .iter()
                .map(|watching| watcher(scene, watching, newest))
                .collect(),
        }
    }
}

fn watcher(scene: &Scene, watching: &Watching<'_>, newest: &Store) -> Watcher {
    let shell = scene.shell_of_run(watching.owner.0);
    let node = watching.member.and_then(|place| scene.world().node(place));
    let (pace, next) = pace(watching, node);
    let wants = watching.next.max(1).cast_unsigned();
    let first = first(watching).unwrap_or(wants);
    let head = newest.revision();
    let end = (head + 1).max(next);
    let begin = end.saturating_sub(AXIS_LEAST).max(first.saturating_sub(1));
    // One that is far behind is in sight with all that it lacks.
    let axis = (begin.min(wants.saturating_sub(1)).max(1), end);
    let told = |change: &Change<'_>| {
        in_range(&watching.asked.key, &watching.asked.range_end, change.key())
    };
    let near = axis.1 - axis.0 <= AXIS_MOST;
    let changes = near.then(|| newest.revisions(axis.0.max(first)..=head));
    let marks = changes.into_iter().flatten().filter(told);
    Watcher {
        shell: shell.map_or_else(String::new, |shell| shell.name.clone()),
        title: shell.map_or_else(String::new, |shell| shell.title().to_owned()),
        member: watching.member,
        pace,
        next,
        wants,
        first,
        compacted: newest.compacted().max(0).cast_unsigned(),
        axis,
        marks: marks.map(|change| mark(&change, wants)).collect(),
        got: watching.got,
        heard: watching.heard.iter().copied().collect(),
    }
}

fn mark(change: &Change<'_>, wants: u64) -> WatchMark {
    let main = change.revision().main;
    WatchMark {
        main,
        tombstone: change.tombstone(),
        got: main < wants,
    }
}

/// What the watcher of a request waits for, while it does.
pub(crate) fn awaited(scene: &Scene, key: RequestKey) -> Option<Awaited> {
    let (RequestKey::Call(run, number) | RequestKey::Event(run, number, _)) = key else {
        return None;
    };
    let world = scene.world();
    let mut streams = world.streams_of(Owner(run));
    let stream = streams.find(|stream| stream.number == number)?;
    let watching = world
        .watching()
        .find(|watching| watching.key == stream.key)?;
    let member = watching.member?;
    let (pace, next) = pace(&watching, world.node(member));
    let waits = matches!(pace, Pace::Synced { .. });
    waits.then(|| Awaited {
        member,
        key: watching.asked.key.clone(),
        keys: watched_keys(&watching.asked.key, &watching.asked.range_end),
        next,
    })
}

fn watched_keys(key: &Bytes, end: &Bytes) -> WatchedKeys {
    match &end[..] {
        b"" => WatchedKeys::One,
        b"\0" => WatchedKeys::On,
        _ if *end == prefix_end(key) => WatchedKeys::Prefix,
        _ => WatchedKeys::Before(end.clone()),
    }
}

/// The first revision that a watcher was to get: what it asked for, else the one after its birth.
pub(super) fn first(watching: &Watching<'_>) -> Option<u64> {
    let asked = Some(watching.asked.start_revision).filter(|number| *number > 0);
    let first = asked.or_else(|| Some(watching.began? + 1));
    first.map(i64::cast_unsigned)
}

/// How a member serves a watcher, and from which revision it will go on.
fn pace(watching: &Watching<'_>, node: Option<&Node>) -> (Pace, u64) {
    let server = node.and_then(Node::server);
    let name = watching.served.map(|id| (StreamId(watching.key.0), id));
    let known = server.zip(name);
    let known = known.and_then(|(server, name)| {
        let mut all = server.hub().iter();
        let found = all.find(|(its, _)| *its == name)?.1;
        Some((found.group, found.next, server.state().store.revision()))
    });
    let Some((group, next, member_at)) = known else {
        return (Pace::Unserved, watching.next.max(1).cast_unsigned());
    };
    let pace = match group {
        Group::Synced => Pace::Synced { member_at },
        Group::Unsynced(_) => Pace::Unsynced,
        Group::Victim => Pace::Victim,
    };
    // Synced ones wait for whatever comes next.
    let next = match pace {
        Pace::Synced { .. } => next.cast_unsigned().max(member_at + 1),
        Pace::Unsynced | Pace::Victim | Pace::Unserved => next.cast_unsigned(),
    };
    (pace, next)
}

/// What clients got last, the newest first.
fn events(all: &[Watching<'_>], newest: &Store) -> Vec<WatchEvent> {
    let mut batches = Vec::new();
    for watching in all {
        for heard in watching.heard {
            if let Brought::Events { first, last, .. } = heard.what {
                batches.push((heard.at, watching.asked, first, last));
            }
        }
    }
    batches.arrange_by_key(|pair| std::cmp::Reverse(pair.0));
    let mut out = Vec::new();
    for (at, asked, first, last) in batches {
        let span = first.max(last - EVENTS_MAX as i64).cast_unsigned()..=last.cast_unsigned();
        let told = |change: &Change<'_>| in_range(&asked.key, &asked.range_end, change.key());
        let changes: Vec<Change<'_>> = newest.revisions(span).filter(told).collect();
        out.extend(changes.iter().rev().map(|change| event(change, at)));
        if out.len() >= EVENTS_MAX {
            break;
        }
    }
    out.truncate(EVENTS_MAX);
    out
}

fn event(change: &Change<'_>, at: Micros) -> WatchEvent {
    let dot = change.dot();
    WatchEvent {
        at,
        key: change.key().clone(),
        revision: change.revision(),
        put: (!change.tombstone()).then_some((dot.version, dot.value)),
    }
}
