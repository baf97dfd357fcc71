//! Lines with something wrong in them: a word misspelt, left out, doubled, or put in.

use super::text::SessionText;

/// Sound lines to spoil, none of which waits for anything.
const SOUND: &[&str] = &[
    "put %k %v",
    "put %k %v --prev-kv",
    "get %k",
    "get %k --prefix",
    "get %k --limit 2 --order=DESCEND",
    "get a z --keys-only",
    "del %k",
    "del --prefix %k",
    "compaction 1",
    "lease grant 100",
    "lease list",
    "lease timetolive 4d --keys",
    "member list",
    "endpoint health",
    "endpoint status",
    "alarm list",
    "user list",
    "role list",
    "auth status",
    "version",
    "get '' --prefix --rev=%r",
    "put %k %v --lease=4d",
    "put --ignore-value %k",
    "lease revoke 4d",
    "lease keep-alive --once 4d",
    "role get r1",
    "role grant-permission r1 read a b",
    "role revoke-permission r1 a",
    "user get ann --detail",
    "user grant-role ann r1",
    "user add eve:pw",
    "endpoint hashkv --rev=2",
    "move-leader 1234",
    "member remove 1234",
    "snapshot status nothere.db",
    "get %k -w json --hex",
];

/// Words that fit nowhere, or anywhere.
const STRAY: &[&str] = &[
    "--nope",
    "-x",
    "-w",
    "--write-out",
    "--prefix",
    "--prefix=maybe",
    "--limit",
    "--limit=many",
    "--rev",
    "--hex",
    "--hex=1",
    "--endpoints=",
    "--command-timeout=5",
    "--command-timeout=3s",
    "''",
    "--",
    "-",
    "---",
    "-wjson",
    "--user",
    "--debug=x",
    "--help",
    "-h",
    "-h=false",
    "--help=false",
    "-w=fields",
    "-w fields",
    "--write-out=JSON",
    "--write-out=",
    "--limit=0x2",
    "--limit=1_0",
    "--limit=99999999999999999999",
    "--rev=1.5",
    "--rev=",
    "--order",
    "--lease",
    "--lease=",
    "--prefix=1",
    "--prefix=T",
    "--prefix true",
    "-pw",
    "--from-key=no",
    "--user=:",
    "--user=x:",
    "--password=x",
    "--endpoints=,",
    "--endpoints=127.0.0.1:2379,127.0.0.1:2379",
    "--endpoints=http://127.0.0.1:2379",
    "--command-timeout=-1s",
    "--command-timeout=1m0s",
    "--keepalive-time=x",
    "--insecure-transport=true",
    "--no-prefix",
    "--=x",
    "-=",
    "\"\"",
    "+x",
];

/// One spoilt line.
pub(super) fn step(tale: &mut SessionText) {
    match tale.dice.below(20) {
        0..7 => return plain(tale),
        7 => return elsewhere(tale),
        _ => {}
    }
    let pattern = tale.dice.one(SOUND);
    let mut words: Vec<String> = pattern.split(' ').map(str::to_owned).collect();
    for _ in 0..tale.dice.one(&[1, 1, 1, 2]) {
        spoil(tale, &mut words);
    }
    tale.ctl(&words.join(" "));
}

fn spoil(tale: &mut SessionText, words: &mut Vec<String>) {
    let at = tale.dice.below(words.len());
    match tale.dice.below(6) {
        0 if words.len() > 1 => drop(words.remove(at)),
        1 => words.insert(at, words[at].clone()),
        2..4 => words.insert(at + 1, tale.dice.one(STRAY).to_owned()),
        _ => words[at] = misspelt(tale, &words[at]),
    }
}

/// A slip of the fingers: a letter lost, doubled, swapped with its neighbour, or another one. A
/// slot stays whole, and so do quotes, and a number: of a short lease, the time that passes would
/// decide. `-d` would ask for names on a network that is not there.
fn misspelt(tale: &mut SessionText, word: &str) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    if word.contains(['%', '\'', '"']) || word.parse::<u32>().is_ok() || letters.len() < 2 {
        return word.to_owned();
    }
    let at = tale.dice.below(letters.len() - 1);
    match tale.dice.below(6) {
        0 => drop(letters.remove(at)),
        1 => letters.insert(at, letters[at]),
        2 => letters.swap(at, at + 1),
        3 => letters[at] = tale.dice.one(&['x', 'e', 't', 's', '-', '=']),
        4 => letters.truncate(at + 1),
        _ => letters[at] = letters[at].to_ascii_uppercase(),
    }
    if letters.starts_with(&['-', 'd']) {
        return word.to_owned();
    }
    letters.into_iter().collect()
}

/// Other programs, asked wrongly.
fn elsewhere(tale: &mut SessionText) {
    let line = tale.dice.one(&[
        "etcdutl",
        "etcdutl version",
        "etcdutl nothing",
        "etcdutl snapshot",
        "etcdutl snapshot status",
        "etcdutl snapshot status nothere.db -w json",
        "etcdutl defrag",
        "etcdutl --nope",
        "etcdutl help snapshot",
        "etcdutl get a",
    ]);
    tale.run(line);
}

/// Wrong in ways that no slip makes.
fn plain(tale: &mut SessionText) {
    tale.any(&[
        "",
        "put",
        "put %k",
        "get",
        "get ''",
        "put '' %v",
        "del",
        "del %k %k %k",
        "get %k %k %k",
        "get --prefix --from-key %k",
        "del --prefix --from-key %k",
        "del --prefix %k %k",
        "compaction",
        "compaction x",
        "compaction 1 2",
        "put %k --ignore-value %v",
        "put %k %v --lease=0",
        "put %k %v --lease=xyz",
        "put %k %v --ignore-lease --lease=4d",
        "frobnicate",
        "get %k -w",
        "-w json",
        "--version",
        "get --print-value-only -w json %k",
        "get --keys-only --count-only %k",
        "get --sort-by %k",
        "put -- -a -b",
        "get -- -a",
        "get -a",
        "txn x",
        "txn",
        "make-mirror",
        "ls",
        "set a b",
        "rm a",
    ]);
}
