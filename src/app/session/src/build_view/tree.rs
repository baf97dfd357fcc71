//! Chooses the rows of a key listing: the keys that match a filter, either individually or grouped
//! by prefix.

use bytes::Bytes;

use crate::view::RevisionsQuery;
use etcd::store::Store;

/// The maximum number of keys examined when choosing the rows of the revision history diagram.
const KEYS_MAX: usize = 10_000;

/// If a listing has more keys than this, it defaults to grouping them by prefix, with the groups
/// collapsed.
const GROUPING_THRESHOLD: usize = 40;

/// A key filter that matches either a substring or a prefix.
struct KeyFilter {
    text: Vec<u8>,
    is_prefix: bool,
}

impl KeyFilter {
    fn new(text: &str) -> Self {
        let text = text.trim_start();
        let prefix = text.strip_prefix("--prefix");
        let plain = prefix.map_or(text, |prefix| prefix.trim_start_matches([' ', '=']));
        let bare = plain.strip_prefix('"');
        let bare = bare.map(|bare| bare.strip_suffix('"').unwrap_or(bare));
        Self {
            text: unescape(bare.unwrap_or(plain)),
            is_prefix: prefix.is_some(),
        }
    }

    fn matches(&self, key: &[u8]) -> bool {
        if self.is_prefix {
            return key.starts_with(&self.text);
        }
        let text = &self.text;
        text.is_empty() || key.windows(text.len()).any(|bytes| bytes == text)
    }
}

/// Decodes the escapes `\n`, `\t`, `\r`, `\\` and `\xNN` in `text`. Any other backslash is kept as
/// is.
fn unescape(text: &str) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        let hex = |at: usize| char::from(*after.get(at)?).to_digit(16);
        let (byte, taken) = match (first, after.first()) {
            (b'\\', Some(b'n')) => (b'\n', 1),
            (b'\\', Some(b't')) => (b'\t', 1),
            (b'\\', Some(b'r')) => (b'\r', 1),
            (b'\\', Some(b'\\')) => (b'\\', 1),
            (b'\\', Some(b'x')) => match hex(1).zip(hex(2)) {
                // Two hex digits always fit in a byte.
                Some((high, low)) => ((high * 16 + low) as u8, 3),
                None => (b'\\', 0),
            },
            _ => (*first, 0),
        };
        out.push(byte);
        rest = &after[taken..];
    }
    out
}

/// One row of a key listing, which is either a key or a prefix group.
pub(super) struct KeyRow {
    /// The key, or the prefix of a group.
    pub(super) key: Bytes,
    /// The number of keys in this prefix group, or 0 if the row is a single key.
    pub(super) group_size: usize,
    pub(super) open: bool,
    pub(super) depth: usize,
    /// The number of leading key bytes that the parent group's row already shows.
    pub(super) parent_prefix_len: usize,
}

/// The rows of a key listing, in key order.
#[derive(Default)]
pub(super) struct KeyLayout {
    pub(super) lanes: Vec<KeyRow>,
    pub(super) is_grouped: bool,
    /// The number of keys that match the filter.
    pub(super) match_count: usize,
}

/// Chooses up to `limit` rows of the revision history diagram for the keys that match `query`. If
/// the keys aren't grouped by prefix, those in `recent` take priority.
pub(super) fn lay_out_lanes(
    store: &Store,
    query: &RevisionsQuery,
    recent: &[Bytes],
    limit: usize,
) -> KeyLayout {
    let filter = KeyFilter::new(&query.filter);
    let from: &[u8] = if filter.is_prefix { &filter.text } else { b"" };
    let known = store.keys(from).take(KEYS_MAX);
    let known = known.take_while(|key| !filter.is_prefix || filter.matches(key));
    let keys: Vec<&Bytes> = known.filter(|key| filter.matches(key)).collect();
    let tree = query.tree.unwrap_or(keys.len() > GROUPING_THRESHOLD);
    let mut lanes = Vec::new();
    if tree {
        let level = PrefixGrouper {
            toggled: &query.flipped,
            open_by_default: keys.len() <= GROUPING_THRESHOLD,
        };
        level.group_keys(&keys, 0, 0, &mut lanes);
    } else {
        let recent = recent.iter().filter(|key| filter.matches(key));
        let mut chosen: Vec<&Bytes> = Vec::new();
        for key in recent.chain(keys.iter().copied()) {
            if chosen.len() == limit {
                break;
            }
            if let Err(at) = chosen.binary_search(&key) {
                chosen.insert(at, key);
            }
        }
        lanes.extend(chosen.into_iter().map(|key| leaf_row(key, 0, 0)));
    }
    lanes.truncate(limit);
    KeyLayout {
        lanes,
        is_grouped: tree,
        match_count: keys.len(),
    }
}

/// Returns the keys that match `filter` in order, including deleted keys.
pub(super) fn matching_keys<'a>(
    store: &'a Store,
    filter: &str,
) -> impl Iterator<Item = &'a Bytes> + use<'a> {
    let filter = KeyFilter::new(filter);
    store.keys(b"").filter(move |key| filter.matches(key))
}

fn leaf_row(key: &Bytes, depth: usize, parent_prefix_len: usize) -> KeyRow {
    KeyRow {
        key: key.clone(),
        group_size: 0,
        open: false,
        depth,
        parent_prefix_len,
    }
}

/// Groups keys by prefix and decides which groups are expanded.
struct PrefixGrouper<'a> {
    toggled: &'a [Bytes],
    open_by_default: bool,
}

impl PrefixGrouper<'_> {
    /// Appends the rows for sorted `keys` that share their first `parent_prefix_len` bytes,
    /// recursing into expanded groups.
    fn group_keys(
        &self,
        keys: &[&Bytes],
        depth: usize,
        parent_prefix_len: usize,
        out: &mut Vec<KeyRow>,
    ) {
        let mut rest = keys;
        while let Some(first) = rest.first() {
            let end = segment_end(first, parent_prefix_len);
            let same = rest.partition_point(|key| key.len() >= end && key[..end] == first[..end]);
            let (below, after) = rest.split_at(if end == parent_prefix_len {
                1
            } else {
                same.max(1)
            });
            rest = after;
            if below.len() == 1 {
                out.push(leaf_row(first, depth, parent_prefix_len));
                continue;
            }
            // Extend the prefix while all keys share the next segment, to avoid groups with a
            // single child.
            let mut end = end;
            loop {
                let next = segment_end(first, end);
                let all = |key: &&Bytes| key.len() > next && key[..next] == first[..next];
                if next == end || !below.iter().all(all) {
                    break;
                }
                end = next;
            }
            let key = first.slice(..end);
            let open = self.open_by_default != self.toggled.contains(&key);
            out.push(KeyRow {
                key,
                group_size: below.len(),
                open,
                depth,
                parent_prefix_len,
            });
            if open {
                self.group_keys(below, depth + 1, end, out);
            }
        }
    }
}

/// Returns the offset just past the slash that ends the path segment starting at `from`, or `from`
/// if it is the last segment.
fn segment_end(key: &[u8], from: usize) -> usize {
    let start = from + usize::from(key.get(from) == Some(&b'/'));
    let slash = key.iter().skip(start).position(|byte| *byte == b'/');
    slash.map_or(from, |slash| start + slash + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filter_matches_substrings_prefixes_and_escaped_bytes() {
        let is_match = |text: &str, key: &[u8]| KeyFilter::new(text).matches(key);
        assert!(is_match("", b"\xff") && is_match("eb-1", b"/svc/web-1"));
        assert!(!is_match("--prefix web", b"/svc/web-1"));
        assert!(is_match("--prefix /svc/", b"/svc/web-1") && is_match("--prefix \"\"", b"k"));
        assert!(
            is_match("--prefix=\"/s", b"/svc"),
            "while it is being typed"
        );
        assert!(is_match("\\xff", b"a\xffb") && !is_match("\\xff", b"\\xff"));
        assert!(is_match("\\\\xff", b"\\xff") && is_match("\\r", b"name\r"));
        assert!(is_match("\\x", b"\\x"), "an escape that is none is itself");
    }

    fn grouped_rows(keys: &[&'static str], query: &RevisionsQuery) -> Vec<(String, usize, usize)> {
        let keys: Vec<Bytes> = keys.iter().map(|key| Bytes::from(*key)).collect();
        let keys: Vec<&Bytes> = keys.iter().collect();
        let mut out = Vec::new();
        let toggled = &query.flipped;
        PrefixGrouper {
            toggled,
            open_by_default: true,
        }
        .group_keys(&keys, 0, 0, &mut out);
        let shown = |row: KeyRow| {
            let text = String::from_utf8_lossy(&row.key[row.parent_prefix_len..]).into_owned();
            (text, row.group_size, row.depth)
        };
        out.into_iter().map(shown).collect()
    }

    #[test]
    fn keys_group_by_prefix_and_single_child_groups_are_merged() {
        let keys = ["/r/pods/a", "/r/pods/b", "/r/pods/b/c", "hello", "x/"];
        let all = grouped_rows(&keys, &RevisionsQuery::default());
        let want = [
            ("/r/pods/", 3, 0),
            ("a", 0, 1),
            ("b", 0, 1),
            ("b/c", 0, 1),
            ("hello", 0, 0),
            ("x/", 0, 0),
        ];
        assert_eq!(all, want.map(|(key, n, depth)| (key.to_owned(), n, depth)));
        let toggled = vec![Bytes::from("/r/pods/")];
        let query = RevisionsQuery {
            flipped: toggled,
            ..RevisionsQuery::default()
        };
        assert_eq!(grouped_rows(&keys, &query).len(), 3);
    }
}
