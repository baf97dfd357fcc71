//! The programs say what Debian's say: each text here holds lines with what those printed, recorded
//! by `record.sh` beside it.

use super::*;

/// The words of a line: quotes and backslashes as in a shell, no more. What parts programs has a
/// blank behind it.
fn words(line: &str) -> Vec<Vec<u8>> {
    let (mut words, mut open, mut quote) = (Vec::new(), None::<String>, None);
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match (letter, quote) {
            (letter, Some(sign)) if letter == sign => quote = None,
            ('\'' | '"', None) => {
                quote = Some(letter);
                open.get_or_insert_default();
            }
            (' ', None) => words.extend(open.take()),
            ('|' | '<' | '>', None) => words.push(format!("{letter} ")),
            ('\\', None) => open.get_or_insert_default().extend(letters.next()),
            _ => open.get_or_insert_default().push(letter),
        }
    }
    words.extend(open);
    words.into_iter().map(String::into_bytes).collect()
}

/// Runs a line: programs with pipes between them, and `< FILE` or `> FILE` at its end.
fn typed(files: &mut Files, line: &str) -> (Vec<u8>, Vec<u8>, i32) {
    let (mut words, mut out, mut err, mut status) = (words(line), Vec::new(), Vec::new(), 0);
    let mut to = None;
    if let [.., sign, path] = words.as_slice() {
        match sign.as_slice() {
            b"< " => out = files.read(path).expect("it is there").to_vec(),
            b"> " => to = Some(path.clone()),
            _ => {}
        }
        if !out.is_empty() || to.is_some() {
            words.truncate(words.len() - 2);
        }
    }
    for words in words.split(|bytes| bytes == b"| ") {
        let outcome = run_with(files, words, &[], &out);
        assert_eq!(outcome.commands, [], "{line}");
        assert!(outcome.status == 0 || outcome.end.is_err(), "{line}");
        (out, status) = (outcome.out, outcome.status);
        err.extend(outcome.err);
    }
    if let Some(path) = to {
        files
            .write(&path, std::mem::take(&mut out))
            .expect("there is room");
    }
    (out, err, status)
}

/// The text as it would be recorded here.
fn said(recorded: &str) -> String {
    let mut files = Files::default();
    files.set_clock(Micros::from_secs(1_798_000_000));
    let mut text = String::new();
    for line in recorded
        .lines()
        .filter(|line| line.starts_with("$ ") || line.starts_with("# "))
    {
        text.push_str(&format!("{line}\n"));
        let Some(line) = line.strip_prefix("$ ") else {
            continue;
        };
        let (out, err, status) = typed(&mut files, line);
        text.push_str(&String::from_utf8_lossy(&out));
        if !out.is_empty() && !out.ends_with(b"\n") {
            text.push_str("%\n");
        }
        for line in String::from_utf8_lossy(&err).lines() {
            text.push_str(&format!("! {line}\n"));
        }
        if status != 0 {
            text.push_str(&format!("= {status}\n"));
        }
    }
    text
}

macro_rules! recorded {
    ($($name:ident)*) => {$(
        #[test]
        fn $name() {
            let wanted = include_str!(concat!(stringify!($name), ".txt"));
            let said = said(wanted);
            // One line after the other, each with its own answer.
            let parts = |text: &str| text.split("\n$ ").map(str::to_owned).collect::<Vec<_>>();
            let (said, wanted) = (parts(&said), parts(wanted.trim_end_matches('\0')));
            let other = said.iter().zip(&wanted).filter(|(said, wanted)| {
                said.trim_end() != wanted.trim_end()
            });
            let other: Vec<String> = other
                .map(|(said, wanted)| format!("$ {said}\n-- Debian:\n$ {wanted}\n"))
                .collect();
            assert!(other.is_empty(), "{} differ:\n{}", other.len(), other.join("\n"));
        }
    )*};
}

recorded! {
    compare conditions copy expr find folders grep lines list machine
    moves paths printf sort stat sums times
}
