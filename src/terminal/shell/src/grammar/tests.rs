//! What a script is read as, and what of it is refused.

use super::*;

fn refused(text: &str) -> Snag {
    read(text, &Map::new()).expect_err(text)
}

/// Goal: a text is taken, goes on or is wrong as bash has it. Method: what `bash -n` said of each,
/// recorded by `record-texts.sh`.
#[test]
fn texts_are_read_as_bash_reads_them() {
    let texts = include_str!("../../../../../tests/shell/texts.txt").split("\n== ");
    let (mut wrong, mut count) = (String::new(), 0);
    for part in texts {
        let (verdict, text) = part.split_once('\n').expect("a verdict has a line");
        let verdict = verdict.trim_start_matches("== ");
        let here = match read(text, &Map::new()) {
            Ok(_) => "taken",
            Err(Snag::More) => "open",
            Err(_) => "wrong",
        };
        if here != verdict {
            wrong.push_str(&format!("{here}, bash says {verdict}: {text}\n"));
        }
        count += 1;
    }
    assert!(wrong.is_empty() && count > 100, "{wrong}");
}

#[test]
fn programs_are_known_before_anything_runs() {
    let text = "f() { sed a; }; if grep b; then X=1 f $(cut c); $D; fi";
    let code = read(text, &Map::new()).expect("it is whole");
    assert_eq!(code.programs, ["sed", "grep", "cut"]);
}

#[test]
fn what_stands_nowhere_is_named() {
    for (text, sign) in [
        ("done", "done"),
        ("a ;; b", ";;"),
        ("for i in a; b; done", "b"),
        ("if a; then b; done", "done"),
        ("a ) b", ")"),
        ("( a ) b", "b"),
        ("a && | b", "|"),
        ("get --rev=<revision>", ">"),
    ] {
        assert_eq!(refused(text), Snag::Stray(sign.to_owned()), "{text}");
    }
    let line = |line, words: &str, snag| Snag::Line(line, words.to_owned(), Box::new(snag));
    for (text, at, words, sign) in [
        ("cat <\na", 1, "cat <", "<"),
        ("if a; then\n  b )\nfi", 2, "b )", ")"),
        ("cat <<E\na\n`;;`\nE\nb", 3, "`;;`", ";;"),
    ] {
        let wanted = line(at, words, Snag::Stray(sign.to_owned()));
        assert_eq!(refused(text), wanted, "{text}");
    }
}

#[test]
fn sums_are_those_of_c() {
    struct One(i64);
    impl Names for One {
        fn value(&mut self, name: &str) -> String {
            if name == "x" {
                self.0.to_string()
            } else {
                String::new()
            }
        }
        fn set(&mut self, _: &str, value: i64) {
            self.0 = value;
        }
    }
    for (text, value, x) in [
        ("1 + 2 * 3", 7, 5),
        ("x++ + x", 11, 6),
        ("x += 2, x", 7, 7),
        ("7 / 2 * 2 == 6 && !0", 1, 5),
        ("0 && x++", 0, 5),
        ("x > 3 ? 0x10 : 010", 16, 5),
        ("2 ** 3 ** 2", 512, 5),
        ("-5 % 3", -2, 5),
        ("1 << 4 | 1", 17, 5),
        ("", 0, 5),
    ] {
        let mut names = One(5);
        assert_eq!(evaluate(text, &mut names), Ok(value), "{text}");
        assert_eq!(names.0, x, "{text}");
    }
    for text in ["1 +", "1 / 0", "(1", "1 2", "08"] {
        assert!(evaluate(text, &mut One(0)).is_err(), "{text}");
    }
}

#[test]
fn nothing_breaks_the_reader() {
    let signs = [
        "$(", "`", "${", "((", "))", "(", ")", "{", "}", "<<E\n", "for", "if", "case", "esac",
        "do", "done", "in", ";", ";;", "|", "&", "'", "\"", "\\", "\n", "a", "$", "=", ">", "2>&1",
        "x", "[[", "]]", "é", "#", " ",
    ];
    let mut chance = units::Rng::new(1);
    for _ in 0..20_000 {
        let count = chance.below(12);
        let pick = |_| signs[chance.below(signs.len() as u64) as usize];
        let text: Vec<&str> = (0..count).map(pick).collect();
        let text = text.join(if count.is_multiple_of(2) { " " } else { "" });
        drop(read(&text, &Map::new()));
        lines(&text);
        words(&text);
    }
}

#[test]
fn a_text_is_lines_with_what_belongs_to_them() {
    let parts = |text: &str| {
        let (found, rest) = lines(text);
        let mut parts: Vec<String> = found
            .iter()
            .map(|extent| text[extent.from..extent.to].to_owned())
            .collect();
        parts.extend(rest.map(|rest| format!("{}…", &text[rest.from..])));
        parts
    };
    for (text, wanted) in [
        ("", &[""][..]),
        ("a\n\nb # c\n", &["a", "", "b # c"]),
        ("a 'x\ny' \\\nz\nb", &["a 'x\ny' \\\nz", "b"]),
        ("cat <<E | wc\n'\nE\nb", &["cat <<E | wc\n'\nE", "b"]),
        ("a |\nb &&\nc", &["a |\nb &&\nc"]),
        ("a\nfor i in a; do", &["a", "for i in a; do…"]),
        ("a\ncat <<E\nb", &["a", "cat <<E\nb…"]),
        // What cannot be read goes with all that lies in it.
        ("if a )\nthen\na\nfi\nb", &["if a )\nthen\na\nfi", "b"]),
        ("a )\nb", &["a )", "b"]),
    ] {
        assert_eq!(parts(text), wanted, "{text}");
    }
}

#[test]
fn the_end_of_a_line_is_seen() {
    for (line, from, piped, file) in [
        ("get a", 0, false, false),
        ("get a | gr", 8, true, false),
        ("get '|' a", 0, false, false),
        ("get a || put b", 9, false, false),
        ("get a | wc >", 8, true, true),
        ("get a > fi", 0, false, true),
        ("get a > file ", 0, false, false),
        ("put a $(get b | gr", 16, true, false),
    ] {
        assert_eq!(last(line), Last { from, piped, file }, "{line}");
    }
    assert_eq!(words("put a 'b c'"), Some(vec!["put", "a", "'b c'"]));
    assert_eq!(words("put a | b"), None);
    assert_eq!(words("put a > b"), None);
}

#[test]
fn both_readers_agree_where_a_text_ends() {
    for script in [
        include_str!("../../../../../tests/shell/whole-script.sh"),
        include_str!("../../../../../tests/shell/case-classes.sh"),
        include_str!("../../../../../tests/shell/read-part.sh"),
        include_str!("../../../../../tests/shell/settings.sh"),
        include_str!("../../../../../tests/shell/trace.sh"),
        include_str!("../../../../../tests/shell/while-read-file.sh"),
    ] {
        let mut open = String::new();
        for line in script.lines() {
            open.push_str(line);
            let more = match read(&open, &Map::new()) {
                Ok(_) => false,
                Err(Snag::More) => true,
                Err(_) => break,
            };
            // Those are the first reader's alone.
            let joins = open.trim_end().ends_with(['\\', '|', '&']) || open.contains("<<");
            let found = extent::end(open.as_bytes()) != Some(open.len());
            assert!(joins || found == more, "{open}");
            open.push('\n');
            if !more {
                open.clear();
            }
        }
    }
}
