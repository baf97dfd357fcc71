//! The rules by which bbolt splits B+ tree nodes into pages when it writes them (`node.go`).

use super::PAGE_HEADER_BYTES;

/// The minimum number of elements in each part of a split. A node with at most twice this many is
/// never split.
const MIN_KEYS_PER_PAGE: usize = 2;

/// Returns the size in bytes of a node with the given element sizes, including the page header.
pub fn size_in_bytes(elements: &[u64]) -> u64 {
    PAGE_HEADER_BYTES as u64 + elements.iter().sum::<u64>()
}

/// Returns the number of pages that a single node with the given element sizes occupies.
pub fn page_count(elements: &[u64], page_bytes: u64) -> u64 {
    size_in_bytes(elements).div_ceil(page_bytes)
}

/// Splits a node with the given element sizes like bbolt's `node.split`, filling each part to
/// `tenths` tenths of a page. Always returns at least one part.
pub fn split(elements: &[u64], page_bytes: u64, tenths: u64) -> Vec<&[u64]> {
    let threshold = page_bytes * tenths / 10;
    let (mut parts, mut rest, mut remaining_bytes) =
        (Vec::new(), elements, size_in_bytes(elements));
    while rest.len() > 2 * MIN_KEYS_PER_PAGE && remaining_bytes >= page_bytes {
        let mut size = size_in_bytes(&[]);
        let exceeds_threshold = |(index, element): (usize, &u64)| {
            size += element;
            index >= MIN_KEYS_PER_PAGE && size > threshold
        };
        let max_cut = rest.len() - MIN_KEYS_PER_PAGE - 1;
        let cut = rest[..max_cut]
            .iter()
            .enumerate()
            .position(exceeds_threshold);
        let (part, later) = rest.split_at(cut.unwrap_or(max_cut));
        remaining_bytes -= part.iter().sum::<u64>();
        parts.push(part);
        rest = later;
    }
    parts.push(rest);
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn split_points_match_bbolt() {
        let lengths = |elements: &[u64], tenths| -> Vec<usize> {
            let parts = split(elements, 4096, tenths);
            parts.iter().map(|part| part.len()).collect()
        };
        assert_eq!(lengths(&[100; 40], 9), [40]);
        assert_eq!(lengths(&[100; 41], 9), [36, 5]);
        assert_eq!(lengths(&[100; 90], 5), [20, 20, 20, 30]);
        assert_eq!(lengths(&[9000; 4], 9), [4]);
        assert_eq!(lengths(&[9000; 7], 9), [2, 2, 3]);
        assert_eq!(page_count(&[9000; 4], 4096), 9);
    }
}
