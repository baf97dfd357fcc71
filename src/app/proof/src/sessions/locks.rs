//! Locks and elections: held by a process, for a program, or waited for. What a lock leaves is a
//! lease, so each is long enough to outlive the session.

use super::text::SessionText;

/// Takes a lock, or asks for one wrongly.
pub(super) fn step(tale: &mut SessionText) {
    if !tale.known.first_answers() {
        return;
    }
    tale.known.marked = true;
    match tale.dice.below(10) {
        0..3 => tale.any(&[
            "lock --ttl=60 m true",
            "lock --ttl=60 m -- echo held",
            "lock --ttl=60 m false",
            "lock --ttl=60 m -- sh -c \"exit 3\"",
            "lock --ttl=60 m nothing-here",
            "lock m/ --ttl=60 true",
            "lock --ttl=60 m -- printenv ETCD_LOCK_REV",
        ]),
        3..6 => held(tale),
        6..8 => elected(tale),
        _ => tale.any(&[
            "lock",
            "elect",
            "elect boss",
            "lock m --ttl=x",
            "elect a b c",
            "elect -l",
            "elect -l a b",
            "lock --nope",
            "lock m true -w yaml",
        ]),
    }
}

/// Two who want one lock; the second has it when the first is stopped.
fn held(tale: &mut SessionText) {
    let first = background(tale, "lock --ttl=60 m");
    tale.direct(&format!("lines {first} 2"));
    let second = tale.dice.percent(50).then(|| {
        let second = background(tale, "lock --ttl=60 m");
        tale.direct("settle 0.5");
        second
    });
    tale.any(&[
        "get m/ --prefix%j",
        "get m/ --prefix --keys-only",
        "lease list",
    ]);
    tale.direct(&format!("int {first}"));
    if let Some(second) = second {
        tale.direct(&format!("lines {second} 2"));
        tale.direct(&format!("int {second}"));
    }
    tale.known.revision += 4;
}

fn elected(tale: &mut SessionText) {
    let first = background(tale, "elect boss one");
    tale.direct(&format!("lines {first} 2"));
    let observer = tale.dice.percent(50).then(|| {
        let observer = background(tale, "elect -l boss");
        tale.direct(&format!("lines {observer} 2"));
        observer
    });
    tale.any(&[
        "get boss/ --prefix --print-value-only",
        "get boss/ --prefix%j",
    ]);
    if let Some(observer) = observer {
        tale.direct(&format!("int {observer}"));
    }
    tale.direct(&format!("int {first}"));
    tale.known.revision += 2;
}

/// As root: one without rights would never print its lines.
fn background(tale: &mut SessionText, words: &str) -> String {
    let line = format!("etcdctl{} {words}", tale.known.root());
    tale.start(&line)
}
