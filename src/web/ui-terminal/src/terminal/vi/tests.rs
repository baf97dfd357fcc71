//! Tests that type vi keys and check the resulting text, cursor and messages.

use super::*;

const MANIFEST: &str = "spec:\n  name: a-b\n  path: /var/lib/etcd\n  - path: /var/lib/etcd\n";

/// Types keys into a new editor, with `\u{1b}` for Esc and `\n` for Enter. In insert mode it
/// inserts the text itself, as the browser's textarea would.
fn type_keys(text: &str, keys: &str) -> (Vi, Buffer, Effect) {
    let mut buffer = Buffer {
        text: text.chars().collect(),
        cursor: 0,
    };
    let (mut vi, mut effect) = (Vi::new(buffer.clone()), Effect::Continue);
    let mut keys = keys.chars();
    while let Some(key) = keys.next() {
        if key == '\u{1b}' {
            vi.escape(&mut buffer);
        } else if vi.is_inserting() {
            buffer.text.insert(buffer.cursor, key);
            buffer.cursor += 1;
        } else if matches!(key, ':' | '/') {
            let line: String = keys.by_ref().take_while(|key| *key != '\n').collect();
            effect = vi.run_command_line(&format!("{key}{line}"), &mut buffer);
        } else {
            effect = vi.handle_key(key.encode_utf8(&mut [0; 4]), &mut buffer);
        }
    }
    (vi, buffer, effect)
}

fn text_after_keys(text: &str, keys: &str) -> String {
    type_keys(text, keys).1.text.iter().collect()
}

#[test]
fn editing_commands_match_vi() {
    for (text, keys, expected) in [
        ("ab\ncd\n", "x", "b\ncd\n"),
        ("ab\ncd\n", "$x", "a\ncd\n"),
        ("ab\ncd\n", "dd", "cd\n"),
        ("ab\ncd", "jdd", "ab\n"),
        ("a\nb\nc\n", "2dd", "c\n"),
        ("a\nb\nc\n", "Gdd", "a\nb\n"),
        ("a\nb\nc\n", "Gddggp", "a\nc\nb\n"),
        ("a\nb\nc\n", "yyGp", "a\nb\nc\na\n"),
        ("a\nb", "yyjp", "a\nb\na\n"),
        ("a\nb\n", "yyP", "a\na\nb\n"),
        ("ab\n", "xp", "ba\n"),
        ("ab\n", "iX\u{1b}aY\u{1b}", "XYab\n"),
        ("ab\n", "AX\u{1b}IY\u{1b}", "YabX\n"),
        ("a\nb\n", "oX\u{1b}OY\u{1b}", "a\nY\nX\nb\n"),
        ("a b\n", "wcwX\u{1b}", "a X\n"),
        ("a b c\n", "cwX\u{1b}", "X b c\n"),
        ("a bc\nd\n", "wdw", "a \nd\n"),
        ("a b c\n", "d2w", "c\n"),
        ("a b\nc\n", "ccX\u{1b}", "X\nc\n"),
        ("abc\n", "lD", "a\n"),
        ("abc\n", "lrX", "aXc\n"),
        ("abc\n", "xxuu", "abc\n"),
        ("ab\n", "iXY\u{1b}u", "ab\n"),
        ("", "x", ""),
        ("", "ddpoX\u{1b}", "\nX"),
        ("\n\n", "GddG99999999999x", "\n"),
    ] {
        assert_eq!(text_after_keys(text, keys), expected, "{text:?} {keys}");
    }
}

#[test]
fn cursor_motions_match_vi() {
    for (keys, expected) in [
        ("j", "  name"),
        ("jj^", "path: /var"),
        ("G", "- path"),
        ("3G", "path: /var"),
        (":3\n", "path: /var"),
        ("Ggg", "spec"),
        ("j$", "b\n  path"),
        ("j$jjkk", "b\n  path"),
        ("jww", ": a-b"),
        ("jwwwe", "-b"),
        ("jwb", ":\n"),
        ("jw0", "  name"),
        ("/etcd\n", "etcd\n  - path"),
        ("/etcd\nn", "etcd\n"),
        ("/etcd\nnn", "etcd\n  - path"),
        ("/etcd\nN", "etcd\n"),
        ("hhkk", "spec"),
        ("999j", "  - path"),
    ] {
        let (_, buffer, _) = type_keys(MANIFEST, keys);
        let rest: String = buffer.text[buffer.cursor..].iter().collect();
        assert!(rest.starts_with(expected), "{keys}: {rest}");
    }
}

#[test]
fn substitute_command_supports_ranges_and_delimiters() {
    let path = MANIFEST.replace("/var/lib/etcd", "/b");
    for line in [
        ":%s#/var/lib/etcd#/b#",
        ":%s/\\/var\\/lib\\/etcd/\\/b/g",
        ":1,$s,/var/lib/etcd,/b",
        ":3,4s#/v.*#/b#",
    ] {
        assert_eq!(
            text_after_keys(MANIFEST, &format!("{line}\n")),
            path,
            "{line}"
        );
    }
    assert_eq!(text_after_keys("aa\naa\n", "j:s/a/b\n"), "aa\nba\n");
    assert_eq!(text_after_keys("aa\naa\n", ":s/A/b/gi\nu:2d\n"), "aa\n");
}

#[test]
fn error_messages_and_exit_commands_match_vim() {
    for (keys, message) in [
        (":frob\n", "E492: Not an editor command: frob"),
        (":sort\n", "E492: Not an editor command: sort"),
        (":%s/x/y/\n", "E486: Pattern not found: x"),
        (":%s/a/y/c\n", "E488: Trailing characters: c"),
        (":set nu ic\n", "E518: Unknown option: ic"),
        ("/nobody\n", "E486: Pattern not found: nobody"),
        (
            "x:q\n",
            "E37: No write since last change (add ! to override)",
        ),
    ] {
        let (vi, _, effect) = type_keys(MANIFEST, keys);
        assert_eq!(vi.status, Status::Message(message.to_owned()), "{keys}");
        assert_eq!(effect, Effect::Continue);
    }
    for (keys, effect) in [
        (":w\n", Effect::Write),
        (":x\n", Effect::WriteAndQuit),
        (":wq\n", Effect::WriteAndQuit),
        ("ZZ", Effect::WriteAndQuit),
        (":q\n", Effect::Quit),
        ("x:q!\n", Effect::Quit),
        (":set number nowrap ts=2\n", Effect::Continue),
    ] {
        let (vi, _, actual) = type_keys(MANIFEST, keys);
        assert_eq!((vi.status, actual), (Status::Normal, effect), "{keys}");
    }
}

/// A user who types or pastes in normal mode always gets feedback.
#[test]
fn unknown_keys_are_reported_and_pasted_text_can_be_undone() {
    let (vi, ..) = type_keys("a\n", "Q");
    assert_eq!(vi.status, Status::Unknown("Q".to_owned()));
    let (mut vi, mut buffer, _) = type_keys("a\n", "");
    buffer.text.insert(0, 'X');
    vi.on_text_input();
    assert!(vi.is_inserting());
    vi.escape(&mut buffer);
    vi.handle_key("u", &mut buffer);
    assert_eq!(buffer.text, ['a', '\n']);
    vi.redo(&mut buffer);
    assert_eq!(buffer.text, ['X', 'a', '\n']);
}
