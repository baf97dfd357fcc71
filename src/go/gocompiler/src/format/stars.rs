//! Comments of several lines, `/* … */`: they move with the code around them.

/// What two lines begin with alike: blanks and stars.
fn common<'a>(one: &'a str, other: &str) -> &'a str {
    let same = |pair: &(u8, u8)| pair.0 == pair.1 && (pair.0 <= b' ' || pair.0 == b'*');
    let pairs = one.bytes().zip(other.bytes());
    &one[..pairs.take_while(same).count()]
}

fn is_blank(text: &str) -> bool {
    text.bytes().all(|byte| byte <= b' ')
}

/// A comment's lines without the blanks that all of them begin with. `is_moved` if it stood at the
/// very left and no longer does.
pub(super) fn lines(text: &str, is_moved: bool) -> Vec<String> {
    let mut lines: Vec<String> = text.split('\n').map(str::to_owned).collect();
    let last = lines.len() - 1;
    if last == 0 {
        return lines;
    }
    for line in lines.iter_mut().skip(1).filter(|_| is_moved) {
        line.insert_str(0, "   ");
    }
    for line in lines[1..last].iter_mut().filter(|line| is_blank(line)) {
        line.clear();
    }
    let mut inner = lines[1..last].iter().filter(|line| !line.is_empty());
    // Where all between is empty, the last line counts.
    let first = inner.next().unwrap_or(&lines[last]);
    let prefix = inner.fold(common(first, first), |prefix, line| common(prefix, line));
    let has_stars = prefix.contains('*');
    let mut prefix = match prefix.split_once('*') {
        Some((before, _)) => before.strip_suffix(' ').unwrap_or(before),
        None => without_hang(prefix, &lines[0]),
    };
    let before = lines[last].split("*/").next().unwrap_or_default();
    let mut closing = None;
    if is_blank(before) {
        closing = Some(format!("{prefix}{}", if has_stars { " */" } else { "*/" }));
    } else {
        prefix = common(prefix, &lines[last]);
    }
    let length = prefix.len();
    if let Some(closing) = closing {
        lines[last] = closing;
    }
    for line in lines.iter_mut().skip(1).filter(|line| !line.is_empty()) {
        *line = line[length..].to_owned();
    }
    lines
}

/// The common blanks without those by which text hangs below the comment's first words.
fn without_hang<'a>(prefix: &'a str, first: &str) -> &'a str {
    let behind = &first[2..];
    if is_blank(behind) {
        let blanks = prefix.len() - prefix.trim_end_matches(' ').len();
        if blanks > 0 {
            return &prefix[..prefix.len() - blanks.min(3)];
        }
        return prefix.strip_suffix('\t').unwrap_or(prefix);
    }
    let blanks = behind.len() - behind.trim_start_matches(|letter| letter <= ' ').len();
    let hang = if behind.starts_with('\t') {
        behind[..blanks].to_owned()
    } else {
        format!("  {}", &behind[..blanks])
    };
    prefix.strip_suffix(hang.as_str()).unwrap_or(prefix)
}
