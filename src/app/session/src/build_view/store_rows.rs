//! Chooses the rows of the store diagram for many keys: as much detail as fits, with the rest in
//! collapsed groups. A group always holds every one of the given keys that has its prefix.

use std::ops::Range;

use bytes::Bytes;

use crate::model::{Group, Row};

/// Fewer rows than this are shown as they are, because a group would save little.
const GROUP_SIZE_MIN: usize = 4;
/// Groups are replaced by their members while a level has at most this many rows.
const ROWS_WANTED: usize = 8;
/// A group that holds all keys starts expanded if it has at most this many members.
const OPEN_ROOT_MAX: usize = 30;
/// Deeper path segments form no groups.
const DEPTH_MAX: usize = 32;

/// A key, or a group of keys.
struct Node {
    /// The indexes of the node's keys.
    keys: Range<usize>,
    prefix_len: usize,
    /// Empty for a key.
    members: Vec<Self>,
}

impl Node {
    const fn key(index: usize) -> Self {
        Self {
            keys: index..index + 1,
            prefix_len: 0,
            members: Vec::new(),
        }
    }
}

/// A row, and the indexes of the keys that it stands for.
pub(super) type PlannedRow = (Row, Range<usize>);

/// Returns a row for each key.
pub(super) fn flat_rows(keys: &[&Bytes]) -> Vec<PlannedRow> {
    let mut rows = Vec::new();
    Planner {
        keys,
        toggled: &[],
        pinned: &[],
    }
    .push_rows((0..keys.len()).map(Node::key).collect(), None, &mut rows);
    rows
}

/// Groups sorted keys by prefix.
pub(super) struct Planner<'a> {
    pub(super) keys: &'a [&'a Bytes],
    /// The groups that are the opposite of their default, which is collapsed for most.
    pub(super) toggled: &'a [Bytes],
    /// The sorted keys that get a row below their collapsed group.
    pub(super) pinned: &'a [Bytes],
}

impl Planner<'_> {
    pub(super) fn rows(&self) -> Vec<PlannedRow> {
        let mut rows = Vec::new();
        self.push_rows(
            self.group_by_segment(0..self.keys.len(), 0, 0),
            None,
            &mut rows,
        );
        rows
    }

    /// Groups keys that share their first `from` bytes by their next path segment.
    fn group_by_segment(&self, range: Range<usize>, from: usize, depth: usize) -> Vec<Node> {
        let (mut nodes, mut start) = (Vec::new(), range.start);
        while start < range.end {
            let first = self.keys[start];
            let prefix = segment_end(first, from)
                .filter(|_| depth < DEPTH_MAX)
                .map(|end| &first[..end]);
            let count = prefix.map_or(1, |prefix| {
                self.keys[start..range.end].partition_point(|key| key.starts_with(prefix))
            });
            let keys = start..start + count;
            start = keys.end;
            if count < GROUP_SIZE_MIN {
                nodes.extend(keys.map(Node::key));
                continue;
            }
            let prefix_len = shared_segments_len(first, self.keys[keys.end - 1]);
            let members = self.group_by_segment(keys.clone(), prefix_len, depth + 1);
            if members.len() < GROUP_SIZE_MIN {
                nodes.extend(members);
            } else {
                nodes.push(Node {
                    keys,
                    prefix_len,
                    members,
                });
            }
        }
        self.group_by_stem(nodes, from)
    }

    /// Groups siblings such as `job-1` and `job-2`, unless they are all the members of a group.
    fn group_by_stem(&self, nodes: Vec<Node>, from: usize) -> Vec<Node> {
        let first_key = |node: &Node| self.keys[node.keys.start];
        let (total, mut rest, mut grouped) = (nodes.len(), nodes.into_iter(), Vec::<Node>::new());
        while let Some(node) = rest.as_slice().first() {
            let key = first_key(node);
            let is_first = |stem: &&[u8]| {
                grouped
                    .last()
                    .is_none_or(|last| !self.keys[last.keys.end - 1].starts_with(stem))
            };
            let stem = stem_end(key, from).map(|end| &key[..end]).filter(is_first);
            let count = stem.map_or(1, |stem| {
                rest.as_slice()
                    .partition_point(|node| first_key(node).starts_with(stem))
            });
            let members: Vec<Node> = rest.by_ref().take(count).collect();
            match stem.filter(|_| count >= GROUP_SIZE_MIN && (count < total || from == 0)) {
                Some(stem) => grouped.push(Node {
                    keys: members[0].keys.start..members[count - 1].keys.end,
                    prefix_len: stem.len(),
                    members,
                }),
                None => grouped.extend(members),
            }
        }
        grouped
    }

    fn prefix(&self, node: &Node) -> Bytes {
        self.keys[node.keys.start].slice(..node.prefix_len)
    }

    /// Replaces groups by their members, smallest first, while there is room.
    fn dissolve_small_groups(&self, nodes: &mut Vec<Node>) {
        while let Some(index) = (0..nodes.len())
            .filter(|index| {
                !nodes[*index].members.is_empty()
                    && nodes.len() - 1 + nodes[*index].members.len() <= ROWS_WANTED
            })
            .filter(|index| !self.toggled.contains(&self.prefix(&nodes[*index])))
            .min_by_key(|index| nodes[*index].members.len())
        {
            let after = nodes.split_off(index + 1);
            let members = nodes.pop().map(|group| group.members).unwrap_or_default();
            nodes.extend(members);
            nodes.extend(after);
        }
    }

    fn push_rows(&self, mut nodes: Vec<Node>, parent: Option<&Row>, rows: &mut Vec<PlannedRow>) {
        self.dissolve_small_groups(&mut nodes);
        let is_root = parent.is_none() && nodes.len() == 1;
        for node in nodes {
            if node.members.is_empty() {
                rows.push((
                    row_below(parent, self.keys[node.keys.start].clone()),
                    node.keys,
                ));
                continue;
            }
            let mut row = row_below(parent, self.prefix(&node));
            let is_open =
                (is_root && node.members.len() <= OPEN_ROOT_MAX) != self.toggled.contains(&row.key);
            row.group = Some(Group {
                is_open,
                ..Group::default()
            });
            rows.push((row.clone(), node.keys.clone()));
            if is_open {
                self.push_rows(node.members, Some(&row), rows);
                continue;
            }
            for key in self.pinned {
                if let Ok(offset) = self.keys[node.keys.clone()].binary_search(&key) {
                    let index = node.keys.start + offset;
                    rows.push((
                        Row {
                            is_in_collapsed_group: true,
                            ..row_below(Some(&row), key.clone())
                        },
                        index..index + 1,
                    ));
                }
            }
        }
    }
}

fn row_below(parent: Option<&Row>, key: Bytes) -> Row {
    Row {
        key,
        depth: parent.map_or(0, |parent| parent.depth + 1),
        shown_above: parent.map_or(0, |parent| parent.key.len()),
        ..Row::default()
    }
}

/// Redis users separate the parts of a key with colons.
const fn is_separator(byte: &u8) -> bool {
    matches!(byte, b'/' | b':')
}

/// Returns the offset past the separator that ends the segment at `from`, unless it is the last one.
fn segment_end(key: &[u8], from: usize) -> Option<usize> {
    Some(from + key[from..].iter().position(is_separator)? + 1)
}

/// Returns the length of the whole segments that two keys start with.
fn shared_segments_len(one: &[u8], other: &[u8]) -> usize {
    let shared = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    one[..shared]
        .iter()
        .rposition(is_separator)
        .map_or(0, |index| index + 1)
}

/// Returns the end of the word at `from`, if a digit, a dash, a dot or an underscore follows it
/// within its segment.
fn stem_end(key: &[u8], from: usize) -> Option<usize> {
    let ends_word =
        |byte: &u8| byte.is_ascii_digit() || b"-_.".contains(byte) || is_separator(byte);
    let end = from
        + key[from..]
            .iter()
            .position(ends_word)
            .filter(|length| *length > 0)?;
    (!is_separator(&key[end])).then(|| end + usize::from(!key[end].is_ascii_digit()))
}
