//! What counts as the same, and what does not.

use super::{Author, Own, Part, Sight, compare};

/// The author's own in an output, or the rows where it differs.
fn judged(text: &str, here: &str) -> Result<Vec<Own>, Vec<usize>> {
    let (text, here): (Vec<&str>, Vec<&str>) = (text.lines().collect(), here.lines().collect());
    let mut compared = compare(&text, &here, Sight::default());
    let mut author = Author::default();
    author.learn(&mut compared, false);
    let judged = author.judge(&compared);
    judged
        .map(|judged| judged.into_iter().collect())
        .map_err(|parts| parts.iter().map(Part::row).collect())
}

#[test]
fn what_belongs_to_another_cluster_is_no_difference() {
    let table = "+--+--+\n| ENDPOINT | DB SIZE |\n+--+--+\n| a:1 | 20 kB |\n+--+--+";
    for (text, here, own) in [
        ("foo\nbar  \n\n", "foo\nbar", &[][..]),
        (
            "lease 694d71ddacfda227 granted with TTL(30s)",
            { "lease 326978bac638650a granted with TTL(30s)" },
            &[Own::Id],
        ),
        ("a\n...\nz", "a\nb\nc\nz", &[]),
        ("a\n...", "a\nb\nc", &[]),
        (
            "| ENDPOINT | DB SIZE |\n| b:2 | 1.2 MB |",
            table,
            &[Own::Size, Own::Member],
        ),
        (
            r#"{"header":{"revision":7},"count":1}"#,
            r#"{"header":{"revision":2},"count":1}"#,
            { &[Own::Revision] },
        ),
        (
            "{\n  \"header\": {...},\n  \"count\": 1\n}",
            r#"{"header":{"revision":2},"count":1}"#,
            { &[] },
        ),
        (
            "10.0.0.1:2379 is healthy: successfully committed proposal: took = 2.3ms",
            { "127.0.0.1:2379 is healthy: successfully committed proposal: took = 1.1ms" },
            &[Own::Time, Own::Member],
        ),
        (
            "etcdctl version: 3.4.20\nAPI version: 3.4",
            { "etcdctl version: 3.7.4\nAPI version: 3.7" },
            &[Own::Release],
        ),
        (
            "granted with TTL(30s), remaining(28s), keys",
            { "granted with TTL(30s), remaining(29s), keys" },
            &[Own::Time],
        ),
    ] {
        if text.starts_with("| END") {
            let text = format!("+--+--+\n{text}\n+--+--+");
            let text = text.replace("SIZE |\n", "SIZE |\n+--+--+\n");
            assert_eq!(judged(&text, here), Ok(own.to_vec()), "{text}");
        } else {
            assert_eq!(judged(text, here), Ok(own.to_vec()), "{text}");
        }
    }
}

#[test]
fn what_etcd_does_not_print_is_found_at_its_row() {
    for (text, here, rows) in [
        ("foo\nbaz", "foo\nbar", &[1][..]),
        ("foo", "foo\nbar", &[0]),
        ("foo\nbar\nx", "foo\nbar", &[2]),
        ("b\na", "a\nb", &[0, 1]),
        ("with TTL(30s)", "with TTL(60s)", &[0]),
        ("{\n\"count\": 2\n}", r#"{"count":1}"#, &[1]),
        ("10.0.0.1:80", "10.0.0.2:80", &[0]),
        ("1.5\n1.2.3", "1.6\n1.2.4", &[0, 1]),
        (
            "etcdctl version: 3.4.20\nAPI version: 3.5",
            { "etcdctl version: 3.7.4\nAPI version: 3.7" },
            &[1],
        ),
        // Two leases that are one here.
        (
            "694d71ddacfda227\n694d71ddacfda228",
            "326978bac638650a\n326978bac638650a",
            &[1],
        ),
        (
            r#"{"revision":7,"mod_revision":7}{"revision":9}"#,
            { r#"{"revision":2,"mod_revision":2}{"revision":3}"# },
            &[0],
        ),
    ] {
        assert_eq!(judged(text, here), Err(rows.to_vec()), "{text}");
    }
}
