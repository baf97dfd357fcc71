//! `curl PATH …` of a case: what it runs, and the status that its transcript tells. It must not
//! know what is behind a path.

/// The first member's address, without a scheme.
const FIRST: &str = "http://127.0.0.1:2379";

/// The words that a step of curl's runs: a path in front becomes an address, and the heads of the
/// answers come first on standard output, where [`status`] takes them away.
pub(super) fn words(words: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let own = ["curl", "-sS", "-N", "-D", "-"].map(|word| word.as_bytes().to_vec());
    let mut all = Vec::from(own);
    all.extend(words.iter().skip(1).cloned());
    if let Some(path) = all.get_mut(5).filter(|word| word.starts_with(b"/")) {
        *path = [FIRST.as_bytes(), path].concat();
    }
    all
}

/// The file of the case that curl's body is read from (`-d @NAME`), if `known` knows it: its body
/// then comes from standard input.
pub(super) fn file<T>(words: &mut [Vec<u8>], known: impl Fn(&str) -> Option<T>) -> Option<T> {
    let body = words
        .iter_mut()
        .skip(2)
        .find(|word| word.starts_with(b"@"))?;
    let file = known(&String::from_utf8_lossy(&body[1..]))?;
    *body = b"@-".to_vec();
    Some(file)
}

/// Whether a step's text is one of curl's.
pub(super) fn is_curl(text: &str) -> bool {
    text.starts_with("curl ")
}

/// Takes the heads off what curl printed; the last one's status, `-` if there was none.
///
/// Where the step itself asks for heads, each of their lines comes twice and stays once.
pub(super) fn status(text: &str, stdout: &mut Vec<u8>) -> String {
    let asks = |word: &str| {
        let short = word.starts_with('-') && !word.starts_with("--");
        short && word.contains(['i', 'I']) || matches!(word, "--include" | "--head")
    };
    let shown = text.split_whitespace().any(asks);
    let mut status = "-".to_owned();
    let mut kept = Vec::new();
    while let Some(head) = head(stdout) {
        status = String::from_utf8_lossy(&stdout[9..12]).into_owned();
        let lines: Vec<u8> = stdout.drain(..head).collect();
        if shown && is_doubled(&lines) {
            let lines = lines.split_inclusive(|byte| *byte == b'\n');
            kept.extend(lines.step_by(2).flatten());
        }
    }
    stdout.splice(..0, kept);
    status
}

/// The length of the head that `text` begins with.
fn head(text: &[u8]) -> Option<usize> {
    let is_head = text.starts_with(b"HTTP/1.1 ") && text.len() > 12;
    let end = text.windows(4).position(|bytes| bytes == b"\r\n\r\n");
    let blank = if is_doubled(text) { 6 } else { 4 };
    end.filter(|_| is_head).map(|end| end + blank)
}

/// Whether a text begins with two equal lines.
fn is_doubled(text: &[u8]) -> bool {
    let mut lines = text.split_inclusive(|byte| *byte == b'\n');
    let first = lines.next();
    first.is_some() && first == lines.next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heads_are_taken_off() {
        let head = "HTTP/1.1 404 Not Found\r\nA: b\r\n\r\n";
        let cut = |text: &str, printed: &str| {
            let mut stdout = printed.as_bytes().to_vec();
            let status = status(text, &mut stdout);
            (status, String::from_utf8_lossy(&stdout).into_owned())
        };
        let told = |status: &str, rest: &str| (status.to_owned(), rest.to_owned());
        assert_eq!(cut("curl /x", ""), told("-", ""));
        assert_eq!(cut("curl /x", &format!("{head}body")), told("404", "body"));
        let twice = |head: &str| -> String {
            let lines = head.split_inclusive('\n');
            lines.flat_map(|line| [line, line]).collect()
        };
        assert_eq!(
            cut("curl /x -i", &format!("{}body", twice(head))),
            told("404", &format!("{head}body"))
        );
        let moved = "HTTP/1.1 301 Moved Permanently\r\n\r\n";
        assert_eq!(
            cut(
                "curl -iL /x",
                &format!("{}{}body", twice(moved), twice(head))
            ),
            told("404", &format!("{moved}{head}body"))
        );
    }
}
