//! How large things are on a disk, and how people read that: `ls`, `du` and `stat` agree in it.

/// Bytes of a folder.
pub(super) const FOLDER: usize = 4_096;

/// Bytes that so many take on a disk.
pub(super) const fn taken(bytes: usize) -> usize {
    bytes.next_multiple_of(FOLDER)
}

/// `4.9K`: at most three digits, rounded up.
pub(super) fn scaled(bytes: usize) -> String {
    let (mut unit, mut signs) = (1, " KMGTPE".chars());
    let mut sign = signs.next();
    while bytes.div_ceil(unit) >= 1_024 {
        unit *= 1_024;
        sign = signs.next();
    }
    let sign = sign.filter(|letter| *letter != ' ').map(String::from);
    let Some(sign) = sign else {
        return bytes.to_string();
    };
    let tenths = (bytes * 10).div_ceil(unit);
    if tenths < 100 {
        return format!("{}.{}{sign}", tenths / 10, tenths % 10);
    }
    format!("{}{sign}", bytes.div_ceil(unit))
}

/// `2.9 MiB`, `300 kB`: in thousands or by 1,024, rounded as `dd` does.
pub(super) fn human(bytes: usize, base: usize) -> String {
    let (mut unit, mut signs) = (1, " kMGTPE".chars());
    let mut sign = signs.next();
    while bytes / unit >= base {
        unit *= base;
        sign = signs.next();
    }
    let sign = sign.filter(|letter| *letter != ' ').map(String::from);
    let Some(sign) = sign else {
        return format!("{bytes} B");
    };
    let sign = if base == 1_024 {
        format!("{}iB", sign.to_uppercase())
    } else {
        format!("{sign}B")
    };
    let tenths = (bytes * 10 + unit / 2) / unit;
    if tenths < 100 {
        return format!("{}.{} {sign}", tenths / 10, tenths % 10);
    }
    format!("{} {sign}", (bytes + unit / 2) / unit)
}

#[cfg(test)]
mod tests {
    use super::human;

    #[test]
    fn sizes_read_as_dd_writes_them() {
        let read = |bytes| (human(bytes, 1_000), human(bytes, 1_024));
        let pair = |one: &str, two: &str| (one.to_owned(), two.to_owned());
        assert_eq!(read(30), pair("30 B", "30 B"));
        assert_eq!(read(1_024), pair("1.0 kB", "1.0 KiB"));
        assert_eq!(read(300_000), pair("300 kB", "293 KiB"));
        assert_eq!(read(3_000_000), pair("3.0 MB", "2.9 MiB"));
    }
}
