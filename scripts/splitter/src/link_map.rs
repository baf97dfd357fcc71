//! Reads the addresses of the read-only data objects from the map that `wasm-ld -Map` writes.

use std::ops::Range;

use crate::BuildResult;

/// Returns the address range of each read-only object, in order. `memory` is the module's initial
/// memory.
pub(super) fn read_only_objects(link_map: &str, memory: &[u8]) -> BuildResult<Vec<Range<usize>>> {
    let mut objects = Vec::new();
    // The columns are the address, the file offset, the size and `FILE:(SECTION)`.
    for line in link_map.lines().filter(|line| line.contains(":(.rodata")) {
        let [address, _, size, section, ..] = line.split_whitespace().collect::<Vec<_>>()[..]
        else {
            return Err(format!("unexpected line in the link map: {line}").into());
        };
        let mut start = usize::from_str_radix(address, 16)?;
        let end = start + usize::from_str_radix(size, 16)?;
        let bytes = (memory.get(start..end)).ok_or("the link map is for a different module")?;
        if section.starts_with("<internal>") {
            // The linker merges all NUL-terminated strings into one section.
            for string in bytes.split_inclusive(|byte| *byte == 0) {
                objects.push(start..start + string.len());
                start += string.len();
            }
        } else if start < end {
            objects.push(start..end);
        }
    }
    if objects.is_empty() || !objects.is_sorted_by(|left, right| left.end <= right.start) {
        return Err("the link map has no ordered list of .rodata sections".into());
    }
    Ok(objects)
}
