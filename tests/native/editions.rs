//! What earlier editions of the engine wrote opens with the same keys, leases and members, and ends
//! with the hash that is written down for the edition of today.

use std::{env, fmt::Write, fs, path::Path};

use etcdscope::{
    session::{Session, link, script::Playback},
    units::StateHash,
};
use miniz_oxide::inflate::decompress_to_vec;

/// Not an insta snapshot: the engine's edition number is a hash of this file's exact bytes.
const RECORD: &str = "tests/scripts/editions.txt";

/// What earlier editions wrote, with the hash that it had then; none of it is ever changed. The
/// numbered scripts are random visits as commit 2c95a05 wrote them, faults and branches included;
/// the others were kept by the page of 16272cf2.
const FOLDERS: [&str; 3] = [
    "tests/scripts/lines",
    "tests/scripts/links",
    "tests/scripts/released",
];

/// The script in a file, or in the link that it holds.
fn script(file: &Path) -> String {
    let bytes = fs::read(file).expect("it can be read");
    if !bytes.windows(3).any(|byte| byte == b"#v1") {
        return String::from_utf8(bytes).expect("it is text");
    }
    let packed = str::from_utf8(&bytes)
        .ok()
        .and_then(|text| text.lines().next())
        .map(link::packed);
    let unpacked = packed
        .and_then(Result::ok)
        .flatten()
        .map(|bytes| decompress_to_vec(&bytes));
    link::script(unpacked.map_or(bytes, |unpacked| unpacked.expect("it was packed")))
        .expect("it is whole")
}

/// What a visitor left in the cluster: keys with their values, versions and revisions, leases,
/// members.
fn left(session: &Session) -> u64 {
    let state = session.state();
    let mut text = format!("{} {:?}", state.revision, state.revisions.compacted);
    for key in &state.revisions.keys {
        let more = (
            key.create_revision,
            key.mod_revision,
            key.version,
            &key.lease,
        );
        write!(text, "\n{:?} {:?} {more:?}", key.key, key.value).expect("it is a string");
    }
    for lease in &state.leases.leases {
        write!(text, "\nlease {} {} {:?}", lease.id, lease.ttl, lease.keys)
            .expect("it is a string");
    }
    for member in &state.members {
        write!(
            text,
            "\nmember {} {} {}",
            member.name, member.id, member.client
        )
        .expect("it is a string");
    }
    StateHash::new().bytes(text.as_bytes()).finish()
}

/// Each visit with what it leaves and its hash, as they are today.
fn today() -> String {
    let folders = FOLDERS
        .iter()
        .flat_map(|folder| fs::read_dir(folder).expect("it is kept"));
    let mut files: Vec<_> = folders
        .map(|folder| folder.expect("it can be read").path())
        .collect();
    files.sort();
    let mut text = String::new();
    for file in files {
        let mut playback = Playback::new(&script(&file)).expect("it was written once");
        while !playback.go_on(u64::MAX).expect("it was lived once") {}
        assert!(
            !playback.differs(),
            "{}: no alarm for old visits",
            file.display()
        );
        let session = playback.session();
        let (left, hash) = (left(&session), session.hash());
        writeln!(text, "{} {left:016x} {hash:016x}", file.display()).expect("it is a string");
    }
    text
}

#[test]
fn old_sessions_end_in_their_recorded_state() {
    let (record, today) = (fs::read_to_string(RECORD).expect("it is kept"), today());
    if env::var_os("NEW_EDITION").is_some() {
        fs::write(RECORD, &today).expect("the record can be written");
    }
    let others: Vec<_> = record
        .lines()
        .zip(today.lines())
        .filter(|(old, new)| old != new)
        .collect();
    let keys = others.iter().filter(|(old, new)| {
        let left = |text: &str| text.rsplit_once(' ').map(|(left, _)| left.to_owned());
        left(old) != left(new)
    });
    assert!(
        record == today,
        "{} old sessions end with a different hash, {} of them with different keys, leases or \
         members.\nUnless they hit a bug that this change fixes, the change itself is wrong.\n\
         To accept the new results, run this test once with NEW_EDITION=1 and review the diff of \
         {RECORD}. That starts a new engine edition, so older links open without a warning.",
        others.len(),
        keys.count(),
    );
}
