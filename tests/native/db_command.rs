//! Tests for the output of `etcdscope db` on real etcd databases.

use std::{fs, io::Write as _, path::Path};

use database::{Archive, ArchiveUnpacker, UnpackEvent};
use etcdscope::cli::db::told;

const FIXTURE_DIR: &str = "tests/data/snapshots/";

fn read_fixture(name: &str) -> String {
    fs::read_to_string(Path::new(FIXTURE_DIR).join(name)).expect("the fixture exists")
}

/// Runs `etcdscope db` with the arguments in `line`, as if from the fixture directory. Returns
/// stderr, then stdout, then an `exit CODE` line if the command failed.
fn run_db_command(line: &str) -> String {
    let resolve_fixture = |arg: &str| match Path::new(FIXTURE_DIR).join(arg).is_file() {
        true => format!("{FIXTURE_DIR}{arg}"),
        false => arg.to_owned(),
    };
    let args: Vec<String> = line.split_whitespace().map(resolve_fixture).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let output = told(&args);
    let exit = match output.exit_code {
        0 => String::new(),
        code => format!("exit {code}\n"),
    };
    (output.error + &output.out).replace(FIXTURE_DIR, "") + &exit
}

#[test]
fn db_command_output_matches_the_snapshot() {
    let commands = [
        "kubernetes-full-3.7.db.gz",
        "plain-3.7.db.gz",
        "torn.db.gz",
        "foreign-bbolt.db.gz",
        "kubernetes-full-3.7.db.gz configmap/settings -n shop",
        "kubernetes-full-3.7.db.gz deploy/payments -n shop --diff --limit 2",
        "kubernetes-before-3.5.db.gz secrets/registry",
        "kubernetes-before-3.5.db.gz secret/registry --apply",
        "kubernetes-before-3.5.db.gz secrets/shop/registry --revision 270",
        "kubernetes-full-3.7.db.gz order/stuk",
        "kubernetes-full-3.7.db.gz deploy/payment-service",
        "kubernetes-full-3.7.db.gz pod/payments",
        "kubernetes-full-3.7.db.gz orders --limit 3",
        "kubernetes-full-3.7.db.gz /registry/deployments/",
        "kubernetes-full-3.7.db.gz pdos",
        "kubernetes-before-3.5.db.gz secret",
        "plain-3.7.db.gz /config/binary",
        "plain-3.7.db.gz /config/empty --json",
        "plain-3.7.db.gz /nothing",
        "kubernetes-full-3.7.db.gz --keys pods -n shop --sort rate --limit 3",
        "kubernetes-full-3.7.db.gz --tree /registry/ --limit 3",
        "kubernetes-full-3.7.db.gz --latest --limit 3",
        "kubernetes-full-3.7.db.gz --leases --limit 3",
        "kubernetes-new-3.5.db.gz kubernetes-before-3.5.db.gz",
        "plain-3.5.db.gz plain-3.5.db.gz",
        "plain-3.5.db.gz --sort size",
        "kubernetes-full-3.7.db.gz orders --diff",
        "kubernetes-full-3.7.db.gz deploy/payments -n shop --sort bytes",
        "kubernetes-full-3.7.db.gz --leases --limit 1 --json",
        "leases-3.7.db.gz",
        "kubernetes-full-3.7.db.gz --writers --limit 5",
        "kubernetes-after-3.6.db.gz --deleted --limit 5",
        "kubernetes-after-3.6.db.gz --deleted configmaps --apply",
        "kubernetes-before-3.5.db.gz secret/database-login --show-secrets",
    ];
    let transcript = commands
        .map(|arguments| {
            format!(
                "$ etcdscope db {arguments}\n{}\n",
                run_db_command(arguments)
            )
        })
        .concat();
    insta::assert_snapshot!("db_command", transcript);
}

/// Returns whether the reported number is within 5% of the number recorded from real etcd.
fn is_within_5_percent(actual: &serde_json::Value, recorded: &str) -> bool {
    let recorded: u64 = recorded.parse().expect("a number");
    let actual = actual.as_u64().expect("a number");
    actual.abs_diff(recorded) * 20 <= recorded
}

#[test]
fn predicted_sizes_after_compact_and_defrag_match_real_etcd() {
    let mut compared = 0;
    for row in read_fixture("freed.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let row: Vec<&str> = row.split(' ').collect();
        let [release, name, _, _, _, compacted @ .., _, _] = &row[..] else {
            panic!("a row has nine columns");
        };
        let output = run_db_command(&format!("{name}.db.gz --json"));
        let report: serde_json::Value = serde_json::from_str(&output).expect("JSON");
        for advice in report["advice"].as_array().expect("a list") {
            let recorded = match advice["step"].as_str() {
                Some("compact") => compacted,
                Some("defragment") => &row[row.len() - 2..],
                _ => continue,
            };
            compared += 1;
            let is_near = is_within_5_percent(&advice["leavesBytes"], recorded[0])
                && is_within_5_percent(&advice["leavesInUseBytes"], recorded[1]);
            assert!(is_near, "{release} {name}: {advice} for {recorded:?}");
        }
    }
    assert!(compared >= 20, "{compared}");
}

/// Extracts a `.tar.gz` archive into `directory`.
fn extract_archive(archive: &[u8], directory: &Path) {
    let mut unpack = ArchiveUnpacker::new(Archive::Gzip, "killed", 1 << 30);
    unpack.push_input(archive);
    unpack.end_input();
    let mut file = None;
    loop {
        match unpack.next().expect("the archive is valid") {
            UnpackEvent::Begins { path, .. } => {
                let path = directory.join(path);
                fs::create_dir_all(path.parent().expect("the path has a parent directory"))
                    .expect("the directory can be created");
                file = Some(fs::File::create(path).expect("the file can be written"));
            }
            UnpackEvent::Bytes(bytes) => {
                let file = file.as_mut().expect("a file is open");
                file.write_all(&bytes).expect("the file can be written");
            }
            UnpackEvent::More | UnpackEvent::Ends => {}
            UnpackEvent::Done => break,
        }
    }
}

#[test]
fn database_in_a_data_directory_is_read_together_with_its_wal() {
    let directory = std::env::temp_dir().join(format!("etcdscope-told-{}", std::process::id()));
    let archive = fs::read(Path::new(FIXTURE_DIR).join("killed-member-3.6.tar.gz"));
    extract_archive(&archive.expect("the fixture exists"), &directory);
    let database = directory.join("member/snap/db");
    let revision = |path: &Path| {
        let output = told(&[&path.to_string_lossy(), "--json"]);
        let report: serde_json::Value = serde_json::from_str(&output.out).expect("JSON");
        report["revision"].as_u64()
    };
    let with_log = revision(&database);
    let copy = directory.join("copy.db");
    fs::copy(database, &copy).expect("the file can be written");
    let alone = revision(&copy);
    fs::remove_dir_all(&directory).expect("the directory exists");
    assert_eq!((with_log, alone), (Some(128), Some(121)));
}
