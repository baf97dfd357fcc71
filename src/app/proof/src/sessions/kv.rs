//! Keys and values: put, get, del, compaction.

use super::text::SessionText;

/// A line that puts, gets or deletes.
pub(super) fn plain(tale: &mut SessionText) {
    match tale.dice.below(9) {
        0..4 => put(tale),
        4..8 => get(tale),
        _ => del(tale),
    }
}

/// One line about keys.
pub(super) fn step(tale: &mut SessionText) {
    match tale.dice.below(20) {
        0..18 => plain(tale),
        18 => compaction(tale),
        _ => note(tale),
    }
}

fn put(tale: &mut SessionText) {
    let flags = tale.dice.one(&[
        "",
        "",
        "",
        "",
        "",
        "",
        " --prev-kv",
        " --prev-kv",
        " --lease=%L",
        " --ignore-value",
        " --ignore-lease",
        " --lease %L --prev-kv",
        " --ignore-lease --lease=%L",
    ]);
    let args = match flags {
        " --ignore-value" if tale.dice.percent(80) => "%k",
        _ => "%k %v",
    };
    tale.known.revision += 1;
    if tale.dice.percent(10) {
        let line = tale.line(&format!("put%f{flags} %k"));
        let body = tale.dice.one(&[
            "one\n",
            "one\ntwo\n",
            "",
            "\n",
            " x \n",
            "$EP1 'q' \"d\" \\\n",
        ]);
        return tale.run_reading(&line, body);
    }
    tale.ctl(&format!("put%f{flags} {args}"));
}

/// Which keys a get or a del names.
const RANGES: [&str; 14] = [
    "%k",
    "%k",
    "%k",
    "%k",
    "--prefix %k",
    "--prefix ''",
    "--prefix ''",
    "--from-key %k",
    "%k %k",
    "a z",
    "--from-key ''",
    "--prefix /app/",
    "%k ''",
    "--prefix=false %k",
];

fn get(tale: &mut SessionText) {
    let mut words = "get%f".to_owned();
    let options: [(u32, &[&str]); 9] = [
        (15, &[" --rev=%r", " --rev %r"]),
        (12, &[" --limit=%n", " --limit %n"]),
        (
            15,
            &[
                " --order=DESCEND",
                " --order=ASCEND",
                " --order descend",
                " --order=''",
            ],
        ),
        (
            15,
            &[
                " --sort-by=KEY",
                " --sort-by=VERSION",
                " --sort-by=CREATE",
                " --sort-by=MODIFY",
                " --sort-by=VALUE",
                " --sort-by=value",
            ],
        ),
        (8, &[" --keys-only", " --keys-only=true"]),
        (5, &[" --print-value-only"]),
        (4, &[" --count-only", " --count-only -w fields"]),
        (
            8,
            &[" --consistency=s", " --consistency=l", " --consistency s"],
        ),
        (
            2,
            &[
                " --sort-by=SIZE",
                " --order=UP",
                " --consistency=x",
                " --limit=-1",
                " --rev=now",
                " --limit=0x2",
                " --sort-by=",
                " --consistency=",
                " --order=ascend --sort-by=mod",
            ],
        ),
    ];
    for (share, texts) in options {
        if tale.dice.percent(share) {
            words.push_str(tale.dice.one(texts));
        }
    }
    words.push(' ');
    words.push_str(tale.dice.one(&RANGES));
    tale.ctl(&words);
}

fn del(tale: &mut SessionText) {
    let flags = tale.dice.one(&["", "", "", " --prev-kv"]);
    let range = match tale.dice.one(&RANGES) {
        "--prefix ''" | "--from-key ''" if tale.dice.percent(80) => "%k",
        range => range,
    };
    tale.known.revision += 1;
    tale.ctl(&format!("del%f{flags} {range}"));
}

fn compaction(tale: &mut SessionText) {
    let pattern = tale
        .dice
        .one(&["compaction %r", "compaction %r", "compaction --physical %r"]);
    tale.known.compacted = tale.known.revision.saturating_sub(3);
    tale.ctl(pattern);
}

/// Keeps the exact revision of this moment as `$R`.
fn note(tale: &mut SessionText) {
    tale.surely("put noted 1 -w json");
    tale.direct("capture R \"revision\":(\\d+)");
    tale.known.noted = true;
    tale.known.revision += 1;
    if tale.dice.percent(50) {
        tale.any(&[
            "get '' --prefix --rev=$R",
            "compaction $R",
            "get --rev=$R %k%f",
            "watch %k -w yaml",
        ]);
    }
}
