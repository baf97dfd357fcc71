//! Nothing of a block with a syntax error runs, nor do the lines that were pasted after it.

use super::*;

/// Lines that cannot be read.
const UNREAD: &[&str] = &[
    "x=(a;b)",
    "local x=(a | b)",
    "x=(\n  a\n  fi done;\n)",
    "[[ $1 b ]]",
    "[[ $1 =~ (a|b) c d ]] && etcdctl del \"\" --prefix",
    "case a in a) etcdctl del \"\" --prefix;;& b c) ;; esac",
    "select x y; do etcdctl del \"\" --prefix; done",
    "coproc X { etcdctl del \"\" --prefix; ;; }",
    "for h in a \"${x[@]}\" (; do\n  etcdctl del \"\" --prefix\ndone",
    "g() {\n  local y=(a &)\n  etcdctl del \"\" --prefix\n}",
    "cat <(echo a;; echo b)",
    "echo a ;; echo b",
    "( echo a ) b",
    "echo a && && echo b",
    "etcdctl get --rev=<revision>",
    "if true\n  etcdctl del \"\" --prefix\nfi",
    "while true\n  etcdctl del \"\" --prefix\ndone",
    "for x y; do etcdctl del \"\" --prefix; done",
    "echo \"$(for x y; do echo; done)\"",
    "cat <<END $(fi)\ndone\nfi\n}\nEND",
    "echo (hello",
];

/// Blocks whose inside would run; `@` is where that stands.
const BLOCKS: &[&str] = &[
    "if true; then\n@fi",
    "if false; then\n  :\nelse\n@fi",
    "if true\nthen\n@elif true; then :; fi",
    "for i in 1 2; do\n@done",
    "for ((i = 0; i < 2; i++)); do\n@done",
    "while true; do\n@break; done",
    "until false\ndo\n@  break\ndone > /dev/null",
    "case $HOME in\n  (*)\n@  ;;\nesac",
    "case a in b) ;; a | c)\n@esac",
    "{\n@}",
    "(\n@)",
    "f() {\n@}",
    "function f {\n@}; f",
    "echo \"$(\n@)\"",
    "true && if true; then\n@fi | cat",
];

/// A block with others in it, and a line in one of them if there is one to place.
fn block(chance: &mut Rng, depth: u64, mut line: Option<&str>) -> String {
    let frame = BLOCKS[chance.below(BLOCKS.len() as u64) as usize];
    let count = 1 + chance.below(3);
    let here = chance.below(count);
    let mut inside = String::new();
    for place in 0..count {
        inside.push_str("  etcdctl put inside 1\n");
        let deeper = depth > 0 && chance.below(2) == 0;
        let line = line.take_if(|_| place == here);
        match line {
            _ if deeper => inside.push_str(&block(chance, depth - 1, line)),
            Some(line) => inside.push_str(line),
            None => inside.push_str("  # it's \"fi\" (done"),
        }
        inside.push('\n');
    }
    inside.push_str("  etcdctl del before\n");
    frame.replace('@', &inside)
}

/// The keys that are there once all has run.
fn keys(ready: &Session, lines: &[&str]) -> String {
    let mut session = ready.clone();
    for line in lines {
        submit(&mut session, SHELL, line);
    }
    for _ in 0..10 {
        advance(&mut session, Micros::from_ms(200));
    }
    stdout(&mut session, "get \"\" --prefix --keys-only").replace("\n\n", "\n")
}

#[test]
fn nothing_of_a_block_runs_that_holds_an_unread_line() {
    let (ready, mut chance) = (ready(), Rng::new(28));
    let mut wrong = Vec::new();
    for round in 0..UNREAD.len() * 3 {
        let line = UNREAD[round % UNREAD.len()];
        let depth = chance.below(3);
        let text = block(&mut chance, depth, Some(line));
        let text = format!("etcdctl put before 1\n{text}\netcdctl put later 1");
        let lines: Vec<&str> = text.lines().collect();
        for (way, lines, expected) in [
            ("typed", &lines[..], "before\nlater\n"),
            ("pasted", &[text.as_str()][..], "before\n"),
        ] {
            let found = keys(&ready, lines);
            if found != expected {
                wrong.push(format!("-- {way}: {found:?}\n{text}"));
            }
        }
    }
    let count = wrong.len();
    wrong.truncate(12);
    assert!(count == 0, "{count} blocks:\n{}", wrong.join("\n"));
}

#[test]
fn a_block_that_can_be_read_runs() {
    let (ready, mut chance) = (ready(), Rng::new(29));
    for _ in 0..20 {
        let text = block(&mut chance, 2, None);
        let text = format!("{text}\netcdctl put later 1");
        let lines: Vec<&str> = text.lines().collect();
        let found = keys(&ready, &lines);
        let defines = text.starts_with("f() ") && !text.contains("}; f");
        assert_eq!(found.contains("inside"), !defines, "{found}\n{text}");
        assert!(found.contains("later"), "{found}\n{text}");
    }
}
