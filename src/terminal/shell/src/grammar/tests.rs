//! Tests for parsing shell scripts and reporting syntax errors.

use super::*;

fn parse_error_of(text: &str) -> ParseError {
    parse_script(text, &Map::new()).expect_err(text)
}

/// Each script must be valid, incomplete or invalid, as `bash -n` reported it. `record-texts.sh`
/// recorded bash's results.
#[test]
fn parser_accepts_and_rejects_the_same_scripts_as_bash() {
    let texts = include_str!("../../../../../tests/data/shell/texts.txt").split("\n== ");
    let (mut mismatches, mut count) = (String::new(), 0);
    for part in texts {
        let (expected, text) = part
            .split_once('\n')
            .expect("each case starts with a result line");
        let expected = expected.trim_start_matches("== ");
        let actual = match parse_script(text, &Map::new()) {
            Ok(_) => "taken",
            Err(ParseError::More) => "open",
            Err(_) => "wrong",
        };
        if actual != expected {
            mismatches.push_str(&format!("{actual}, bash says {expected}: {text}\n"));
        }
        count += 1;
    }
    assert!(mismatches.is_empty() && count > 100, "{mismatches}");
}

#[test]
fn parser_lists_called_programs_but_not_functions() {
    let text = "f() { sed a; }; if grep b; then X=1 f $(cut c); $D; fi";
    let code = parse_script(text, &Map::new()).expect("the script is valid");
    assert_eq!(code.programs, ["sed", "grep", "cut"]);
}

#[test]
fn syntax_error_names_the_unexpected_token_and_its_line() {
    for (text, token) in [
        ("done", "done"),
        ("a ;; b", ";;"),
        ("for i in a; b; done", "b"),
        ("if a; then b; done", "done"),
        ("a ) b", ")"),
        ("( a ) b", "b"),
        ("a && | b", "|"),
        ("get --rev=<revision>", ">"),
    ] {
        assert_eq!(
            parse_error_of(text),
            ParseError::Stray(token.to_owned()),
            "{text}"
        );
    }
    let line =
        |line, excerpt: &str, error| ParseError::Line(line, excerpt.to_owned(), Box::new(error));
    for (text, line_number, excerpt, token) in [
        ("cat <\na", 1, "cat <", "<"),
        ("if a; then\n  b )\nfi", 2, "b )", ")"),
        ("cat <<E\na\n`;;`\nE\nb", 3, "`;;`", ";;"),
    ] {
        let expected = line(line_number, excerpt, ParseError::Stray(token.to_owned()));
        assert_eq!(parse_error_of(text), expected, "{text}");
    }
}

#[test]
fn arithmetic_follows_c_semantics() {
    struct SingleVariable(i64);
    impl Names for SingleVariable {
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
        let mut names = SingleVariable(5);
        assert_eq!(evaluate(text, &mut names), Ok(value), "{text}");
        assert_eq!(names.0, x, "{text}");
    }
    for text in ["1 +", "1 / 0", "(1", "1 2", "08"] {
        assert!(evaluate(text, &mut SingleVariable(0)).is_err(), "{text}");
    }
}

#[test]
fn parser_does_not_panic_on_random_input() {
    let tokens = [
        "$(", "`", "${", "((", "))", "(", ")", "{", "}", "<<E\n", "for", "if", "case", "esac",
        "do", "done", "in", ";", ";;", "|", "&", "'", "\"", "\\", "\n", "a", "$", "=", ">", "2>&1",
        "x", "[[", "]]", "é", "#", " ",
    ];
    let mut rng = units::Rng::new(1);
    for _ in 0..20_000 {
        let count = rng.below(12);
        let pick = |_| tokens[rng.below(tokens.len() as u64) as usize];
        let text: Vec<&str> = (0..count).map(pick).collect();
        let text = text.join(if count.is_multiple_of(2) { " " } else { "" });
        drop(parse_script(&text, &Map::new()));
        split_logical_lines(&text);
        simple_command_words(&text);
    }
}

#[test]
fn script_splits_into_logical_lines() {
    let parts = |text: &str| {
        let (found, rest) = split_logical_lines(text);
        let mut parts: Vec<String> = found
            .iter()
            .map(|extent| text[extent.from..extent.to].to_owned())
            .collect();
        parts.extend(rest.map(|rest| format!("{}…", &text[rest.from..])));
        parts
    };
    for (text, expected) in [
        ("", &[""][..]),
        ("a\n\nb # c\n", &["a", "", "b # c"]),
        ("a 'x\ny' \\\nz\nb", &["a 'x\ny' \\\nz", "b"]),
        ("cat <<E | wc\n'\nE\nb", &["cat <<E | wc\n'\nE", "b"]),
        ("a |\nb &&\nc", &["a |\nb &&\nc"]),
        ("a\nfor i in a; do", &["a", "for i in a; do…"]),
        ("a\ncat <<E\nb", &["a", "cat <<E\nb…"]),
        // An invalid command includes all lines of the block that it opens.
        ("if a )\nthen\na\nfi\nb", &["if a )\nthen\na\nfi", "b"]),
        ("a )\nb", &["a )", "b"]),
    ] {
        assert_eq!(parts(text), expected, "{text}");
    }
}

#[test]
fn last_command_of_a_partial_line_is_located() {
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
        assert_eq!(
            last_command(line),
            LastCommand { from, piped, file },
            "{line}"
        );
    }
    assert_eq!(
        simple_command_words("put a 'b c'"),
        Some(vec!["put", "a", "'b c'"])
    );
    assert_eq!(simple_command_words("put a | b"), None);
    assert_eq!(simple_command_words("put a > b"), None);
}

#[test]
fn parser_and_error_tolerant_scanner_agree_where_commands_end() {
    for script in [
        include_str!("../../../../../tests/data/shell/whole-script.sh"),
        include_str!("../../../../../tests/data/shell/case-classes.sh"),
        include_str!("../../../../../tests/data/shell/read-part.sh"),
        include_str!("../../../../../tests/data/shell/settings.sh"),
        include_str!("../../../../../tests/data/shell/trace.sh"),
        include_str!("../../../../../tests/data/shell/while-read-file.sh"),
    ] {
        let mut pending = String::new();
        for line in script.lines() {
            pending.push_str(line);
            let parser_needs_more = match parse_script(&pending, &Map::new()) {
                Ok(_) => false,
                Err(ParseError::More) => true,
                Err(_) => break,
            };
            // Only the parser is expected to handle line continuations and here-documents.
            let continues =
                pending.trim_end().ends_with(['\\', '|', '&']) || pending.contains("<<");
            let scanner_needs_more =
                extent::find_command_end(pending.as_bytes()) != Some(pending.len());
            assert!(
                continues || scanner_needs_more == parser_needs_more,
                "{pending}"
            );
            pending.push('\n');
            if !parser_needs_more {
                pending.clear();
            }
        }
    }
}
