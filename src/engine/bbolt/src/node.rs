//! How bbolt cuts what it holds into pages when it writes (`node.go`).

use super::HEADER;

/// Elements that each page holds at least, if there are more than twice as many.
const LEAST: usize = 2;

/// What a node of elements of these sizes needs.
pub fn bytes(elements: &[u64]) -> u64 {
    HEADER as u64 + elements.iter().sum::<u64>()
}

/// Pages that elements of these sizes take as one node.
pub fn pages(elements: &[u64], page_bytes: u64) -> u64 {
    bytes(elements).div_ceil(page_bytes)
}

/// Cuts a node that is written: each part is filled to `tenths` of a page (`node.split`). There is
/// always one.
pub fn split(elements: &[u64], page_bytes: u64, tenths: u64) -> Vec<&[u64]> {
    let full = page_bytes * tenths / 10;
    let (mut parts, mut rest, mut left) = (Vec::new(), elements, bytes(elements));
    while rest.len() > 2 * LEAST && left >= page_bytes {
        let mut size = bytes(&[]);
        let ends = |(place, element): (usize, &u64)| {
            size += element;
            place >= LEAST && size > full
        };
        let most = rest.len() - LEAST - 1;
        let cut = rest[..most].iter().enumerate().position(ends);
        let (part, later) = rest.split_at(cut.unwrap_or(most));
        left -= part.iter().sum::<u64>();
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
    fn a_node_is_cut_where_bbolt_cuts_it() {
        let lengths = |elements: &[u64], tenths| -> Vec<usize> {
            let parts = split(elements, 4096, tenths);
            parts.iter().map(|part| part.len()).collect()
        };
        assert_eq!(lengths(&[100; 40], 9), [40]);
        assert_eq!(lengths(&[100; 41], 9), [36, 5]);
        assert_eq!(lengths(&[100; 90], 5), [20, 20, 20, 30]);
        assert_eq!(lengths(&[9000; 4], 9), [4]);
        assert_eq!(lengths(&[9000; 7], 9), [2, 2, 3]);
        assert_eq!(pages(&[9000; 4], 4096), 9);
    }
}
