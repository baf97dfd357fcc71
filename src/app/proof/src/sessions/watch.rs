//! Watches: in the background until they are stopped, and those that end by themselves.

use super::text::SessionText;

/// What a watch in the background looks at.
const WATCHES: [&str; 15] = [
    "watch %k",
    "watch %k",
    "watch%j --prefix %k",
    "watch%j --prefix ''",
    "watch --prefix '' --prev-kv",
    "watch --prev-kv %k%j",
    "watch%j %k %k",
    "watch a z",
    "watch --rev=1 --prefix ''",
    "watch --rev=%r --prefix ''%j",
    "watch --rev=%r %k",
    "watch --prefix %k --hex",
    "watch --prefix '' -w fields --prev-kv",
    "watch --prefix '' -- echo seen",
    "watch %k -- printenv ETCD_WATCH_KEY ETCD_WATCH_EVENT_TYPE",
];

/// Streams of the gateway.
const STREAMS: [&str; 6] = [
    r#"{"create_request":{"key":"%b"}}"#,
    r#"{"create_request":{"key":"%b","range_end":"%e"}}"#,
    r#"{"create_request":{"key":"AA==","range_end":"AA==","prev_kv":true}}"#,
    r#"{"create_request":{"key":"%b","filters":["NOPUT"],"prevKv":true}}"#,
    r#"{"create_request":{"key":"AA==","rangeEnd":"AA==","filters":["NODELETE"]}}"#,
    r#"{"create_request":{"key":"%b","start_revision":"%r","watch_id":%n}}"#,
];

/// Starts a watch, stops one, or asks for one that cannot stand.
pub(super) fn step(tale: &mut SessionText) {
    match tale.dice.below(10) {
        0..5 if tale.known.jobs.len() < 3 => start(tale),
        0..7 if !tale.known.jobs.is_empty() => {
            let job = tale
                .known
                .jobs
                .remove(tale.dice.below(tale.known.jobs.len()));
            stop(tale, &job);
        }
        0..9 => wrong(tale),
        _ => interactive(tale),
    }
}

fn start(tale: &mut SessionText) {
    let line = if tale.dice.percent(25) && !tale.known.guarded {
        let body = tale.dice.one(&STREAMS);
        format!("curl /v3/watch -d '{}'", tale.fill(body))
    } else {
        let pattern = tale.dice.one(&WATCHES);
        tale.line(pattern)
    };
    if line.contains("--hex") {
        // The id of a lease, a chance, in the key of a lock.
        tale.direct(r"mask (\\x[36][0-9]){15,}");
    }
    let job = tale.start(&line);
    // What is read of the past comes in one piece, if nothing happens meanwhile.
    tale.direct("settle 0.3");
    tale.known.jobs.push(job);
}

/// Stops what runs in the background when all it has to say has arrived.
pub(super) fn stop(tale: &mut SessionText, job: &str) {
    // A watch that lost its member looks for another one, in growing pauses.
    let shaken = std::mem::take(&mut tale.known.shaken);
    tale.direct(if shaken { "settle 4" } else { "settle 0.3" });
    let signal = tale.dice.one(&["int", "int", "int", "term", "kill"]);
    tale.direct(&format!("{signal} {job}"));
}

fn wrong(tale: &mut SessionText) {
    tale.any(&[
        "watch",
        "watch --prefix",
        "watch a b --prefix",
        "watch %k --",
        "watch --",
        "watch %k --rev=x",
        "watch %k --rev",
        "watch %k -w yaml",
        "watch --from-key %k",
        "watch %k --nope",
    ]);
}

/// Lines that `watch -i` reads, up to the end of its input, which is an error.
fn interactive(tale: &mut SessionText) {
    let mut body = String::new();
    for _ in 0..=tale.dice.below(3) {
        let pattern = tale.dice.one(&[
            "watch",
            "watch %k --prefix b",
            "oops",
            "progres",
            "watch --rev=x %k",
            "watch %k --nope",
            "",
            "WATCH a",
            "watch \"a",
            "get a",
            "watch a b --prefix",
        ]);
        body.push_str(&tale.fill(pattern));
        body.push('\n');
    }
    let line = tale.line("watch -i");
    tale.run_reading(&line, &body);
}
