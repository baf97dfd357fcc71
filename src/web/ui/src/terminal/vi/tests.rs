//! vi as its users know it: keys in, text out.

use super::*;

const MANIFEST: &str = "spec:\n  name: a-b\n  path: /var/lib/etcd\n  - path: /var/lib/etcd\n";

/// Types keys as somebody would, `\u{1b}` for Esc and a line's end for Enter, into a browser's
/// field where they are text.
fn typed(text: &str, keys: &str) -> (Vi, Page, Then) {
    let mut page = Page {
        text: text.chars().collect(),
        at: 0,
    };
    let (mut vi, mut then) = (Vi::new(page.clone()), Then::Stays);
    let mut keys = keys.chars();
    while let Some(key) = keys.next() {
        if key == '\u{1b}' {
            vi.escape(&mut page);
        } else if vi.inserts() {
            page.text.insert(page.at, key);
            page.at += 1;
        } else if matches!(key, ':' | '/') {
            let line: String = keys.by_ref().take_while(|key| *key != '\n').collect();
            then = vi.line(&format!("{key}{line}"), &mut page);
        } else {
            then = vi.key(key.encode_utf8(&mut [0; 4]), &mut page);
        }
    }
    (vi, page, then)
}

fn left(text: &str, keys: &str) -> String {
    typed(text, keys).1.text.iter().collect()
}

#[test]
fn keys_do_what_they_do_in_vi() {
    for (text, keys, becomes) in [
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
        assert_eq!(left(text, keys), becomes, "{text:?} {keys}");
    }
}

#[test]
fn the_cursor_goes_where_it_goes_in_vi() {
    for (keys, stands) in [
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
        let (_, page, _) = typed(MANIFEST, keys);
        let rest: String = page.text[page.at..].iter().collect();
        assert!(rest.starts_with(stands), "{keys}: {rest}");
    }
}

#[test]
fn lines_are_substituted() {
    let path = MANIFEST.replace("/var/lib/etcd", "/b");
    for line in [
        ":%s#/var/lib/etcd#/b#",
        ":%s/\\/var\\/lib\\/etcd/\\/b/g",
        ":1,$s,/var/lib/etcd,/b",
        ":3,4s#/v.*#/b#",
    ] {
        assert_eq!(left(MANIFEST, &format!("{line}\n")), path, "{line}");
    }
    assert_eq!(left("aa\naa\n", "j:s/a/b\n"), "aa\nba\n");
    assert_eq!(left("aa\naa\n", ":s/A/b/gi\nu:2d\n"), "aa\n");
}

#[test]
fn what_vi_says_is_what_vim_says() {
    for (keys, says) in [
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
        let (vi, _, then) = typed(MANIFEST, keys);
        assert_eq!(vi.foot, Foot::Says(says.to_owned()), "{keys}");
        assert_eq!(then, Then::Stays);
    }
    for (keys, then) in [
        (":w\n", Then::Writes),
        (":x\n", Then::WritesAndLeaves),
        (":wq\n", Then::WritesAndLeaves),
        ("ZZ", Then::WritesAndLeaves),
        (":q\n", Then::Leaves),
        ("x:q!\n", Then::Leaves),
        (":set number nowrap ts=2\n", Then::Stays),
    ] {
        let (vi, _, comes) = typed(MANIFEST, keys);
        assert_eq!((vi.foot, comes), (Foot::Commands, then), "{keys}");
    }
}

/// Whoever begins to type, or pastes, sees what becomes of it.
#[test]
fn nothing_is_lost_silently() {
    let (vi, ..) = typed("a\n", "Q");
    assert_eq!(vi.foot, Foot::Unknown("Q".to_owned()));
    let (mut vi, mut page, _) = typed("a\n", "");
    page.text.insert(0, 'X');
    vi.takes_text();
    assert!(vi.inserts());
    vi.escape(&mut page);
    vi.key("u", &mut page);
    assert_eq!(page.text, ['a', '\n']);
    vi.redo(&mut page);
    assert_eq!(page.text, ['X', 'a', '\n']);
}
