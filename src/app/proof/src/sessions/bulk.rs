//! What is large or many: values from files, lists of operations, and a member that starts anew.

use super::text::SessionText;

/// One of them.
pub(super) fn step(tale: &mut SessionText) {
    if !tale.known.first_answers() || tale.known.guarded {
        return;
    }
    match tale.dice.below(4) {
        0 => operations(tale),
        // How much room is left would depend on which pages are free by then.
        1 if !tale.known.tight => large(tale),
        2 => many(tale),
        _ => restart(tale),
    }
}

/// Puts of `k0`, `k1`, …: more than 128 are refused.
fn operations(tale: &mut SessionText) {
    let count = tale.dice.one(&[3, 12, 128, 129]);
    tale.direct(&format!("mkops ops {count}"));
    tale.run("curl /v3/kv/txn -d @ops");
    tale.known.revision += 1;
    tale.any(&[
        "get --prefix k --limit=%n",
        "get k1 k2 --limit=5%f",
        "get --prefix k --keys-only",
    ]);
    tale.any(&["del --prefix k", "del --prefix k -w json", "del k0 k9"]);
    tale.known.revision += 1;
}

/// Requests of 1.5 MiB and more are refused, by the server or before they are sent.
fn large(tale: &mut SessionText) {
    let bytes = tale
        .dice
        .one(&[1000, 60_000, 1_572_000, 1_572_864, 2_100_000]);
    tale.direct(&format!("mkfile big {bytes}"));
    let line = tale.line("put big");
    tale.run(&format!("{line} < big"));
    tale.any(&[
        "get big --keys-only",
        "get big --keys-only -w json",
        "get b --prefix --count-only -w fields",
    ]);
    tale.ctl("del big");
    tale.known.revision += 2;
}

/// Several keys that differ in all that can be sorted by.
fn many(tale: &mut SessionText) {
    let mut body = "\n".to_owned();
    for number in 0..10 {
        body.push_str(&format!("put n{number} {}\n", (number * 7) % 10));
    }
    body.push_str("\n\n");
    let line = tale.line("txn");
    tale.run_reading(&line, &body);
    tale.known.revision += 1;
    for _ in 0..2 {
        tale.any(&[
            "get n --prefix --sort-by=VALUE --order=DESCEND --limit=%n%f",
            "get n --prefix --sort-by=VALUE --limit=%n --keys-only",
            "get n --prefix --sort-by=MODIFY --order=DESCEND --limit=4",
            "get n3 n7 --sort-by=VERSION --order=ASCEND%f",
            "get n5 --from-key --limit=3%f",
            "del n2 n5 --prev-kv%f",
            "get n --prefix --sort-by=KEY --order=DESCEND --limit=%n",
        ]);
    }
}

/// The only member dies and starts again on its data: what it had in memory alone is gone.
fn restart(tale: &mut SessionText) {
    if tale.faults {
        return;
    }
    tale.direct("node-kill 1");
    tale.direct("node-start 1");
    // Its term stands in the bytes of every answer.
    tale.known.marked = true;
    tale.known.shaken = true;
    tale.known.led_anew = true;
    tale.wait_for_streams();
    tale.any(&[
        "get --prefix ''",
        "get %k%j",
        "lease list%j",
        "endpoint status",
        "put %k %v%j",
    ]);
}
