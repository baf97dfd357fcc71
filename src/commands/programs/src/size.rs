//! Disk usage and human-readable sizes, shared by `ls`, `du`, `stat` and `dd`.

/// The file system's block size, which is also the size of a directory.
pub(super) const BLOCK_BYTES: usize = 4_096;

/// Returns the disk space that a file of this size uses, rounded up to whole blocks.
pub(super) const fn disk_usage(bytes: usize) -> usize {
    bytes.next_multiple_of(BLOCK_BYTES)
}

/// Formats a size as `ls -h` does, such as `4.9K`, rounding up.
pub(super) fn format_short_size(bytes: usize) -> String {
    let (mut unit, mut prefixes) = (1, " KMGTPE".chars());
    let mut prefix = prefixes.next();
    while bytes.div_ceil(unit) >= 1_024 {
        unit *= 1_024;
        prefix = prefixes.next();
    }
    let prefix = prefix.filter(|ch| *ch != ' ').map(String::from);
    let Some(prefix) = prefix else {
        return bytes.to_string();
    };
    let tenths = (bytes * 10).div_ceil(unit);
    if tenths < 100 {
        return format!("{}.{}{prefix}", tenths / 10, tenths % 10);
    }
    format!("{}{prefix}", bytes.div_ceil(unit))
}

/// Formats a size as `dd` does, such as `300 kB` for base 1,000 or `2.9 MiB` for base 1,024.
pub(super) fn format_dd_size(bytes: usize, base: usize) -> String {
    let (mut unit, mut prefixes) = (1, " kMGTPE".chars());
    let mut prefix = prefixes.next();
    while bytes / unit >= base {
        unit *= base;
        prefix = prefixes.next();
    }
    let prefix = prefix.filter(|ch| *ch != ' ').map(String::from);
    let Some(prefix) = prefix else {
        return format!("{bytes} B");
    };
    let prefix = if base == 1_024 {
        format!("{}iB", prefix.to_uppercase())
    } else {
        format!("{prefix}B")
    };
    let tenths = (bytes as u64 * 10 + unit as u64 / 2) / unit as u64;
    if tenths < 100 {
        return format!("{}.{} {prefix}", tenths / 10, tenths % 10);
    }
    format!("{} {prefix}", (bytes + unit / 2) / unit)
}

#[cfg(test)]
mod tests {
    use super::format_dd_size;

    #[test]
    fn sizes_are_formatted_like_dd() {
        let read = |bytes| (format_dd_size(bytes, 1_000), format_dd_size(bytes, 1_024));
        let pair = |one: &str, two: &str| (one.to_owned(), two.to_owned());
        assert_eq!(read(30), pair("30 B", "30 B"));
        assert_eq!(read(1_024), pair("1.0 kB", "1.0 KiB"));
        assert_eq!(read(300_000), pair("300 kB", "293 KiB"));
        assert_eq!(read(3_000_000), pair("3.0 MB", "2.9 MiB"));
    }
}
