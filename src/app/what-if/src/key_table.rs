//! Lays out the histories of the keys that differ on one axis of time, from where they part.

use etcd::store::KeyVersion;
use explanation::quote;
use session::Session;
use units::{Arrange as _, LeaseId, Micros};

use crate::keys::KeyPair;

/// The number of moments on the axis. The first column stands for everything before them, and the last moment
/// is the end.
const MOMENTS_MAX: usize = 5;

/// Changes that are this close in time are drawn in one column.
const COLUMN_SPAN: Micros = Micros::from_ms(300);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyTable {
    /// The time at which each column begins. The first column has none if it shows the state before them.
    pub columns: Vec<Option<Micros>>,
    pub keys: Vec<KeyHistory>,
    /// The number of other keys that differ.
    pub omitted: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyHistory {
    pub key: String,
    pub old: Vec<Stretch>,
    pub new: Vec<Stretch>,
}

/// The columns for which a key keeps one state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stretch {
    pub columns: usize,
    /// `None` while the key does not exist.
    pub value: Option<String>,
    /// The label of the key's lease.
    pub lease: Option<String>,
    /// Whether it begins with the key's deletion.
    pub is_deleted: bool,
}

/// One key on one branch.
struct Track<'a> {
    session: &'a Session,
    /// Its state before the axis begins, and its later versions.
    start: Option<&'a KeyVersion>,
    changes: &'a [KeyVersion],
}

fn time_of(session: &Session, version: &KeyVersion) -> Micros {
    session
        .time_of_revision(version.revision.main)
        .unwrap_or(session.now())
}

/// A column's time, and the versions that tracks get in it.
type Column<'a> = (Micros, Vec<(usize, &'a KeyVersion)>);

fn columns_of<'a>(tracks: &[Track<'a>]) -> Vec<Column<'a>> {
    let mut changes: Vec<(Micros, usize, &KeyVersion)> = Vec::new();
    for (index, track) in tracks.iter().enumerate() {
        let (first, later) = track.changes.split_at(track.changes.len().min(MOMENTS_MAX));
        changes.extend(
            first
                .iter()
                .chain(later.last())
                .map(|version| (time_of(track.session, version), index, version)),
        );
    }
    changes.arrange_by_key(|(time, track, version)| (*time, *track, version.revision.main));
    let mut columns: Vec<Column<'_>> = Vec::new();
    for (time, track, version) in changes {
        let is_last = columns.len() == MOMENTS_MAX;
        match columns.last_mut() {
            Some((start, changed)) if is_last => {
                changed.retain(|change| change.0 != track);
                changed.push((track, version));
                *start = time;
            }
            Some((start, changed))
                if time.since(*start) < COLUMN_SPAN
                    && changed.iter().all(|change| change.0 != track) =>
            {
                changed.push((track, version));
            }
            _ => columns.push((time, vec![(track, version)])),
        }
    }
    columns
}

pub(crate) fn tabulate(sessions: [&Session; 2], keys: &[&KeyPair], omitted: usize) -> KeyTable {
    let sides = || {
        keys.iter().flat_map(|pair| {
            sessions
                .into_iter()
                .zip(&pair.sides)
                .map(|(session, side)| (pair.common, session, side))
        })
    };
    let partings = sides()
        .filter_map(|(common, session, side)| Some(time_of(session, side.after.get(common)?)));
    let parting = partings.min().unwrap_or(Micros::MAX);
    let tracks: Vec<Track<'_>> = sides()
        .map(|(common, session, side)| {
            let (earlier, changes) = side.after.split_at(
                side.after[..common].partition_point(|version| time_of(session, version) < parting),
            );
            let start = earlier
                .last()
                .or(side.before.as_ref())
                .filter(|version| !version.is_tombstone());
            Track {
                session,
                start,
                changes,
            }
        })
        .collect();
    let (columns, has_start) = (
        columns_of(&tracks),
        tracks.iter().any(|track| track.start.is_some()),
    );
    let stretches = |index: usize| {
        let stretch = |version: &KeyVersion| Stretch {
            columns: 1,
            value: (!version.is_tombstone()).then(|| quote(&version.value)),
            lease: (version.lease != LeaseId::NONE)
                .then(|| tracks[index].session.lease_letter(version.lease)),
            is_deleted: version.is_tombstone(),
        };
        let mut all = vec![Stretch {
            columns: usize::from(has_start),
            ..tracks[index].start.map(stretch).unwrap_or_default()
        }];
        for (_, changed) in &columns {
            match (
                changed.iter().find(|change| change.0 == index),
                all.last_mut(),
            ) {
                (None, Some(last)) => last.columns += 1,
                (change, _) => all.extend(change.map(|change| stretch(change.1))),
            }
        }
        all.retain(|stretch| stretch.columns > 0);
        all
    };
    let history = |(index, pair): (usize, &&KeyPair)| KeyHistory {
        key: pair
            .prefix_before_lease_id
            .as_deref()
            .map_or_else(|| quote(&pair.key), |prefix| quote(prefix) + "/…"),
        old: stretches(2 * index),
        new: stretches(2 * index + 1),
    };
    KeyTable {
        columns: has_start
            .then_some(None)
            .into_iter()
            .chain(columns.iter().map(|(time, _)| Some(*time)))
            .collect(),
        keys: keys.iter().enumerate().map(history).collect(),
        omitted,
    }
}
