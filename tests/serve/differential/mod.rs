//! Differential tests: the same clients and faults must have the same outcomes against
//! `etcdscope-serve` as against three real etcd processes.
//!
//! The outcomes of real etcd are kept in the `.recorded` files, one `SCENARIO => OUTCOME` per line.
//! If `RECORD_FROM_ETCD` names an etcd binary, the tests run against that instead, and add its
//! outcomes to the files. A scenario whose outcome depends on a race in real etcd thus gets several
//! lines, and the server must match one of them.

mod cluster;
mod faults;
pub(crate) mod grpc;
mod http;
mod probes;
mod protocol;
mod real_cluster;
pub(crate) mod requests;

use std::{
    collections::BTreeSet,
    env, fs,
    path::{Path, PathBuf},
};

use futures_util::{StreamExt, stream};

/// A scenario's name, and what its client observed.
type Outcome = (String, String);

const SEPARATOR: &str = " => ";

fn real_etcd() -> Option<PathBuf> {
    env::var_os("RECORD_FROM_ETCD").map(PathBuf::from)
}

/// Compares the outcomes with a recording, or adds them to it if they come from real etcd.
fn compare_or_record(file: &str, outcomes: &[Outcome]) {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/serve/differential");
    let path = directory.join(file);
    let text = fs::read_to_string(&path).unwrap_or_default();
    let mut recorded: BTreeSet<(&str, &str)> = text
        .lines()
        .filter_map(|line| line.split_once(SEPARATOR))
        .collect();
    let is_played = |name: &str| outcomes.iter().any(|(played, _)| played == name);
    if real_etcd().is_some() {
        recorded.retain(|(name, _)| is_played(name));
        recorded.extend(outcomes.iter().map(|(name, seen)| (&**name, &**seen)));
        let lines = recorded
            .iter()
            .map(|(name, seen)| [name, SEPARATOR, seen, "\n"].concat());
        fs::write(path, lines.collect::<String>()).expect("the recording is writable");
        return;
    }
    let mut differences = Vec::new();
    for (name, seen) in outcomes {
        let real = recorded.iter().filter(|(recorded, _)| recorded == name);
        let real: Vec<&str> = real.map(|(_, seen)| *seen).collect();
        if !real.contains(&seen.as_str()) {
            let real = real.join("\n    or: ");
            differences.push(format!("{name}\n  etcd: {real}\n  ours: {seen}"));
        }
    }
    let (count, total, differences) = (differences.len(), outcomes.len(), differences.join("\n"));
    assert!(
        count == 0,
        "{count} of {total} scenarios differ:\n{differences}"
    );
    let unplayed = recorded.iter().find(|(name, _)| !is_played(name));
    assert_eq!(unplayed, None, "a recorded scenario no longer exists");
}

#[tokio::test]
async fn clients_see_the_same_under_faults_as_with_real_etcd() {
    let etcd = real_etcd();
    let runs = stream::iter(faults::FAULTS).map(|fault| fault.run(etcd.as_deref()));
    // The scenarios mostly wait, but each has some hundred sockets open.
    let outcomes = runs.buffer_unordered(3).concat().await;
    compare_or_record("faults.recorded", &outcomes);
}

#[tokio::test]
async fn protocols_and_flags_behave_as_in_real_etcd() {
    let etcd = real_etcd();
    let runs = stream::iter(protocol::SCENARIOS).map(|scenario| scenario.run(etcd.as_deref()));
    let outcomes: Vec<Outcome> = runs.buffer_unordered(3).collect().await;
    compare_or_record("protocol.recorded", &outcomes);
}
