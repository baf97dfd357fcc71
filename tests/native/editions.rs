//! Tests that sessions saved by earlier editions of the engine still open with the same keys,
//! leases and members, and end with the recorded hash. A new edition starts whenever a change to
//! the simulator alters the result of replaying these sessions.

use std::{env, fmt::Write, fs, path::Path};

use miniz_oxide::inflate::decompress_to_vec;
use session::{Session, link, script::Playback};
use units::StateHash;

/// The file with the expected hashes of each saved session. It is not an insta snapshot, because
/// the engine's edition number, which identifies its replay behavior, is a hash of this file's
/// exact bytes.
const EXPECTED_HASHES_PATH: &str = "tests/scripts/editions.txt";

/// The directories of sessions saved by earlier versions of the engine. Each session includes its
/// original hash, and the files must never change. The numbered scripts are random sessions written
/// by commit 2c95a05, including faults and branches. The others were saved by the web app at commit
/// 16272cf2, except for `dd.txt` (2926b7da) and `help.txt` (206b9e22).
const SESSION_DIRS: [&str; 3] = [
    "tests/scripts/lines",
    "tests/scripts/links",
    "tests/scripts/released",
];

/// Reads a session script from `file`, decoding it first if the file contains a share link.
pub(crate) fn read_script(file: &Path) -> String {
    let bytes = fs::read(file).expect("the path is readable");
    if !bytes.windows(3).any(|byte| byte == b"#v1") {
        return String::from_utf8(bytes).expect("the script is UTF-8");
    }
    let packed = str::from_utf8(&bytes)
        .ok()
        .and_then(|text| text.lines().next())
        .map(link::packed);
    let unpacked = packed
        .and_then(Result::ok)
        .flatten()
        .map(|bytes| decompress_to_vec(&bytes));
    link::validate_script(
        unpacked.map_or(bytes, |unpacked| unpacked.expect("the link decompresses")),
    )
    .expect("the link is complete")
}

/// Returns a hash of the cluster's contents: its keys with their values, versions and revisions,
/// its leases and its members.
fn hash_cluster_contents(session: &Session) -> u64 {
    let state = session.state();
    let mut text = format!("{} {:?}", state.revision, state.revisions.compacted);
    for key in &state.revisions.keys {
        let metadata = (
            key.create_revision,
            key.mod_revision,
            key.version,
            &key.lease,
        );
        write!(text, "\n{:?} {:?} {metadata:?}", key.key, key.value)
            .expect("writing to a String cannot fail");
    }
    for lease in &state.leases.leases {
        write!(text, "\nlease {} {} {:?}", lease.id, lease.ttl, lease.keys)
            .expect("writing to a String cannot fail");
    }
    for member in &state.members {
        write!(
            text,
            "\nmember {} {} {}",
            member.name, member.id, member.client
        )
        .expect("writing to a String cannot fail");
    }
    StateHash::new().bytes(text.as_bytes()).finish()
}

/// Replays every saved session, and returns one line for each with its path, the hash of its
/// cluster's contents and its state hash.
fn replay_saved_sessions_and_list_hashes() -> String {
    let entries = SESSION_DIRS
        .iter()
        .flat_map(|item| fs::read_dir(item).expect("the path is in the repository"));
    let mut files: Vec<_> = entries
        .map(|item| item.expect("the path is readable").path())
        .collect();
    files.sort();
    let mut text = String::new();
    for file in files {
        let mut playback = Playback::new(&read_script(&file)).expect("the saved script parses");
        while !playback
            .play_next_events(u64::MAX)
            .expect("the saved script replays")
        {}
        assert!(
            !playback.has_hash_mismatch(),
            "{}: no alarm for old visits",
            file.display()
        );
        let session = playback.into_session();
        let (contents_hash, hash) = (hash_cluster_contents(&session), session.hash());
        writeln!(text, "{} {contents_hash:016x} {hash:016x}", file.display())
            .expect("writing to a String cannot fail");
    }
    text
}

#[test]
fn old_sessions_end_in_their_recorded_state() {
    let (expected, actual) = (
        fs::read_to_string(EXPECTED_HASHES_PATH).expect("the path is in the repository"),
        replay_saved_sessions_and_list_hashes(),
    );
    if env::var_os("NEW_EDITION").is_some() {
        fs::write(EXPECTED_HASHES_PATH, &actual).expect("the record can be written");
        return;
    }
    let changed: Vec<_> = expected
        .lines()
        .zip(actual.lines())
        .filter(|(old, new)| old != new)
        .collect();
    let changed_contents = changed.iter().filter(|(old, new)| {
        let contents_hash = |text: &str| {
            text.rsplit_once(' ')
                .map(|(contents_hash, _)| contents_hash.to_owned())
        };
        contents_hash(old) != contents_hash(new)
    });
    assert!(
        expected == actual,
        "{} old sessions end with a different hash, {} of them with different keys, leases or \
         members.\nUnless they hit a bug that this change fixes, the change itself is wrong.\n\
         To accept the new results, run this test once with NEW_EDITION=1 and review the diff of \
         {EXPECTED_HASHES_PATH}. That starts a new engine edition, so older links open without a warning.",
        changed.len(),
        changed_contents.count(),
    );
}
