//! Transactions, as etcdctl reads them: comparisons, then two lists of requests.

use super::text::SessionText;

/// Comparisons; the last are none.
const COMPARES: [&str; 24] = [
    "value(%q) = %Q",
    "value(%q) != %Q",
    "val(%q) > %Q",
    "value(%q) < %Q",
    "version(%q) = \"%n\"",
    "version(%q) > \"0\"",
    "ver(%q) != \"%n\"",
    "version(%q) < \"%n\"",
    "create(%q) = \"0\"",
    "c(%q) > \"%n\"",
    "create(%q) != \"%r\"",
    "mod(%q) = \"%r\"",
    "m(%q) < \"%r\"",
    "mod(%q) > \"0\"",
    "mod(%q) != \"0\"",
    "create(%q) < \"%r\"",
    "value(%q)=%Q",
    "version(%q) = \"x\"",
    "size(%q) = \"1\"",
    "value(%k) = %Q",
    "value(%q) == %Q",
    "value(%q)  =  %Q",
    "version(%q) = %n",
    "value(%q) = ",
];

/// Requests; the last are wrong, or odd.
const REQUESTS: [&str; 36] = [
    "put %q %Q",
    "put %q %Q",
    "put %q %Q",
    "put %q %Q --prev-kv",
    "put --lease=%L %q %Q",
    "put %q --ignore-value",
    "put %q %Q --ignore-lease",
    "get %q",
    "get %q",
    "get %q",
    "get --prefix %q",
    "get --prefix \"\"",
    "get %q %q",
    "get --limit=%n --prefix \"\"",
    "get --rev=%r %q",
    "get --from-key %q --keys-only",
    "get %q --consistency=s",
    "get --sort-by=MODIFY --order=DESCEND --prefix \"\"",
    "del %q",
    "del %q",
    "del --prefix %q",
    "del %q %q --prev-kv",
    "del --from-key %q",
    "put a 1",
    "put   b   2",
    "  get a  ",
    "get",
    "put %q",
    "del",
    "jump %q",
    "get %q --nope",
    "get --limit=x %q",
    "put %q %Q %Q",
    "put \"a",
    "put '%n' 'x y'",
    "get \"\"",
];

/// How many of the entries above are as they should be.
const GOOD: (usize, usize) = (16, 26);

/// One transaction.
pub(super) fn step(tale: &mut SessionText) {
    let sloppy = tale.dice.percent(20);
    let mut body = String::new();
    for _ in 0..tale.dice.below(3) {
        let end = if sloppy { COMPARES.len() } else { GOOD.0 };
        let pattern = tale.dice.one(&COMPARES[..end]);
        push(tale, &mut body, pattern);
    }
    body.push('\n');
    for _ in 0..2 {
        for _ in 0..tale.dice.below(4) {
            let end = if sloppy { REQUESTS.len() } else { GOOD.1 };
            let pattern = tale.dice.one(&REQUESTS[..end]);
            push(tale, &mut body, pattern);
        }
        body.push('\n');
    }
    // The end of the input ends the last list as well; more than one line too few is an error.
    for _ in 0..tale.dice.one(&[0, 0, 0, 0, 0, 1, 2]) {
        body.pop();
    }
    if !body.is_empty() && !body.ends_with('\n') {
        body.push('\n');
    }
    tale.known.revision += 1;
    let line = tale.line(words(sloppy));
    tale.run_reading(&line, &body);
}

const fn words(sloppy: bool) -> &'static str {
    if sloppy { "txn -i%f" } else { "txn%f" }
}

fn push(tale: &mut SessionText, body: &mut String, pattern: &str) {
    body.push_str(&tale.fill(pattern));
    body.push('\n');
}
