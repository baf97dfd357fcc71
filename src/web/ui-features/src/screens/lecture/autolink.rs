//! Finds the bare URL in a line of a slide. It follows the autolinks of GitHub Flavored Markdown, and also
//! ends a URL at Chinese punctuation, because Chinese has no spaces.

const SCHEMES: [&str; 3] = ["http://", "https://", "file://"];

/// The marks that may enclose a URL.
const ENCLOSING_MARKS: [(char, char); 9] = [
    ('(', ')'),
    ('*', '*'),
    ('_', '_'),
    ('~', '~'),
    ('（', '）'),
    ('“', '”'),
    ('「', '」'),
    ('《', '》'),
    ('【', '】'),
];

/// Whether `ch` is a Chinese character or punctuation mark.
pub(super) const fn is_chinese(ch: char) -> bool {
    matches!(ch, '\u{3400}'..='\u{9fff}') || is_chinese_punctuation(ch)
}

const fn is_chinese_punctuation(ch: char) -> bool {
    matches!(ch, '\u{3000}'..='\u{303f}' | '\u{ff00}'..='\u{ff65}' | '“' | '”' | '‘' | '’' | '…' | '—')
}

/// Whether a URL may start after this text. It can't inside a word, code or a Markdown link.
fn allows_link_after(before: &str) -> bool {
    let is_boundary =
        |ch: char| ch.is_whitespace() || is_chinese(ch) || ['*', '_', '~', '('].contains(&ch);
    let is_in_link_text = before.rfind('[') > before.rfind(']');
    before.chars().next_back().is_none_or(is_boundary)
        && before.matches('`').count().is_multiple_of(2)
        && !before.ends_with("](")
        && !is_in_link_text
}

/// Returns the URL at the start of `text`, without the punctuation that follows it.
fn leading_link(text: &str) -> &str {
    let is_end = |ch: char| ch.is_whitespace() || ch == '<' || is_chinese_punctuation(ch);
    let mut link = text.split(is_end).next().unwrap_or_default();
    let mut unmatched = link
        .matches(')')
        .count()
        .saturating_sub(link.matches('(').count());
    loop {
        link = link.trim_end_matches(['.', ',', ':', ';', '!', '?', '*', '_', '~', '"', '\'']);
        match link.strip_suffix(')') {
            Some(shorter) if unmatched > 0 => (link, unmatched) = (shorter, unmatched - 1),
            _ => return link,
        }
    }
}

/// Splits a line at its first bare URL. The marks that enclose the URL and the punctuation after it are
/// left out, because the URL gets a block of its own.
pub(super) fn split_at_link(line: &str) -> Option<(&str, &str, &str)> {
    let mut starts = line.match_indices(['h', 'f']).map(|(start, _)| start);
    let (mut before, link, mut after) = starts.find_map(|start| {
        let (before, rest) = line.split_at(start);
        let scheme = SCHEMES
            .into_iter()
            .find(|scheme| rest.starts_with(scheme))?;
        let link = leading_link(rest);
        (link.len() > scheme.len() && allows_link_after(before))
            .then(|| (before, link, &rest[link.len()..]))
    })?;
    let strip = |(open, close), (before, after): (&'_ str, &'_ str)| {
        Some((
            before.strip_suffix(open)?.len(),
            after.len() - after.strip_prefix(close)?.len(),
        ))
    };
    while let Some((end, start)) = ENCLOSING_MARKS
        .into_iter()
        .find_map(|marks: (char, char)| strip(marks, (before, after)))
    {
        (before, after) = (&before[..end], &after[start..]);
    }
    let after = after.trim_start_matches([
        '.', ',', ':', ';', '!', '?', '。', '，', '：', '；', '！', '？', '、',
    ]);
    Some((before, link, after.trim_start()))
}

#[cfg(test)]
mod tests {
    use super::split_at_link;

    #[test]
    fn link_excludes_the_marks_around_it() {
        const URL: &str = "https://etcd.io/docs";
        for (line, before, after) in [
            ("See (https://etcd.io/docs).", "See ", ""),
            ("**https://etcd.io/docs** now", "", "now"),
            (
                "打开https://etcd.io/docs，然后回答问题",
                "打开",
                "然后回答问题",
            ),
            ("文档（https://etcd.io/docs）很有用", "文档", "很有用"),
            ("Run `get` at https://etcd.io/docs", "Run `get` at ", ""),
            (
                "--endpoints=http://a or https://etcd.io/docs",
                "--endpoints=http://a or ",
                "",
            ),
        ] {
            assert_eq!(split_at_link(line), Some((before, URL, after)), "{line}");
        }
        let wiki = "https://zh.wikipedia.org/wiki/Raft_(算法)";
        assert_eq!(split_at_link(wiki), Some(("", wiki, "")));
    }

    #[test]
    fn url_inside_a_word_code_or_a_link_is_not_bare() {
        for line in [
            "etcdctl --endpoints=http://127.0.0.1:2379 get a",
            "`curl http://a`",
            "[see https://a.example](https://a.example)",
            "<https://a.example>",
            "It starts with https:// always",
        ] {
            assert_eq!(split_at_link(line), None, "{line}");
        }
    }
}
