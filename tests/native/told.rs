//! What `etcdscope db` says of real databases.

use std::{fs, io::Write as _, path::Path};

use etcdscope::{
    cli::db::told,
    database::{Archive, Part, Unpack},
};

const FOLDER: &str = "tests/snapshots/";

fn read(name: &str) -> String {
    fs::read_to_string(Path::new(FOLDER).join(name)).expect("a recording is there")
}

/// Words as typed in the folder of the databases, and what is printed there.
fn typed(line: &str) -> String {
    let placed = |word: &str| match Path::new(FOLDER).join(word).is_file() {
        true => format!("{FOLDER}{word}"),
        false => word.to_owned(),
    };
    let words: Vec<String> = line.split_whitespace().map(placed).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let told = told(&words);
    let exit = match told.exit_code {
        0 => String::new(),
        code => format!("exit {code}\n"),
    };
    (told.error + &told.out).replace(FOLDER, "") + &exit
}

#[test]
fn db_command_output_matches_the_snapshot() {
    let commands = [
        "kubernetes-full-3.7.db.gz",
        "plain-3.7.db.gz",
        "torn.db.gz",
        "foreign-bbolt.db.gz",
        "kubernetes-full-3.7.db.gz configmap/settings -n shop",
        "kubernetes-full-3.7.db.gz deploy/payments -n shop --diff --most 2",
        "kubernetes-before-3.5.db.gz secrets/registry",
        "kubernetes-before-3.5.db.gz secret/registry --apply",
        "kubernetes-before-3.5.db.gz secrets/shop/registry --revision 270",
        "kubernetes-full-3.7.db.gz order/stuk",
        "kubernetes-full-3.7.db.gz deploy/payment-service",
        "kubernetes-full-3.7.db.gz pod/payments",
        "kubernetes-full-3.7.db.gz orders --most 3",
        "kubernetes-full-3.7.db.gz /registry/deployments/",
        "kubernetes-full-3.7.db.gz pdos",
        "kubernetes-before-3.5.db.gz secret",
        "plain-3.7.db.gz /config/binary",
        "plain-3.7.db.gz /config/empty --json",
        "plain-3.7.db.gz /nothing",
        "kubernetes-full-3.7.db.gz --keys pods -n shop --sort pace --most 3",
        "kubernetes-full-3.7.db.gz --tree /registry/ --most 3",
        "kubernetes-full-3.7.db.gz --latest --most 3",
        "kubernetes-full-3.7.db.gz --leases --most 3",
        "kubernetes-new-3.5.db.gz kubernetes-before-3.5.db.gz",
        "plain-3.5.db.gz plain-3.5.db.gz",
        "plain-3.5.db.gz --sort size",
        "kubernetes-full-3.7.db.gz orders --diff",
        "kubernetes-full-3.7.db.gz deploy/payments -n shop --sort bytes",
        "kubernetes-full-3.7.db.gz --leases --most 1 --json",
        "leases-3.7.db.gz",
        "kubernetes-full-3.7.db.gz --writers --most 5",
        "kubernetes-after-3.6.db.gz --deleted --most 5",
        "kubernetes-after-3.6.db.gz --deleted configmaps --apply",
        "kubernetes-before-3.5.db.gz secret/database-login --show-secrets",
    ];
    let transcript = commands
        .map(|arguments| format!("$ etcdscope db {arguments}\n{}\n", typed(arguments)))
        .concat();
    insta::assert_snapshot!("db_command", transcript);
}

/// Whether a number is that of real etcd, give or take a twentieth.
fn is_near(told: &serde_json::Value, recorded: &str) -> bool {
    let recorded: u64 = recorded.parse().expect("a number");
    let told = told.as_u64().expect("a number");
    told.abs_diff(recorded) * 20 <= recorded
}

#[test]
fn what_is_advised_frees_what_real_etcd_freed() {
    let mut compared = 0;
    for row in read("freed.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let row: Vec<&str> = row.split(' ').collect();
        let [release, name, _, _, _, compacted @ .., _, _] = &row[..] else {
            panic!("a row has nine columns");
        };
        let told = typed(&format!("{name}.db.gz --json"));
        let report: serde_json::Value = serde_json::from_str(&told).expect("JSON");
        for advice in report["advice"].as_array().expect("a list") {
            let recorded = match advice["step"].as_str() {
                Some("compact") => compacted,
                Some("defragment") => &row[row.len() - 2..],
                _ => continue,
            };
            compared += 1;
            let is_near = is_near(&advice["leavesBytes"], recorded[0])
                && is_near(&advice["leavesInUseBytes"], recorded[1]);
            assert!(is_near, "{release} {name}: {advice} for {recorded:?}");
        }
    }
    assert!(compared >= 20, "{compared}");
}

/// Writes the files of an archive below a folder.
fn unpack(archive: &[u8], folder: &Path) {
    let mut unpack = Unpack::new(Archive::Gzip, "killed", 1 << 30);
    unpack.add(archive);
    unpack.end();
    let mut file = None;
    loop {
        match unpack.next().expect("it is whole") {
            Part::Begins { path, .. } => {
                let path = folder.join(path);
                fs::create_dir_all(path.parent().expect("it lies in a folder")).expect("room");
                file = Some(fs::File::create(path).expect("there is room"));
            }
            Part::Bytes(bytes) => {
                let file = file.as_mut().expect("it has begun");
                file.write_all(&bytes).expect("there is room");
            }
            Part::More | Part::Ends => {}
            Part::Done => break,
        }
    }
}

#[test]
fn a_members_own_database_is_told_with_its_log() {
    let folder = std::env::temp_dir().join(format!("etcdscope-told-{}", std::process::id()));
    let archive = fs::read(Path::new(FOLDER).join("killed-member-3.6.tar.gz"));
    unpack(&archive.expect("a recording is there"), &folder);
    let database = folder.join("member/snap/db");
    let revision = |path: &Path| {
        let told = told(&[&path.to_string_lossy(), "--json"]);
        let report: serde_json::Value = serde_json::from_str(&told.out).expect("JSON");
        report["revision"].as_u64()
    };
    let with_log = revision(&database);
    let copy = folder.join("copy.db");
    fs::copy(database, &copy).expect("there is room");
    let alone = revision(&copy);
    fs::remove_dir_all(&folder).expect("it was there");
    assert_eq!((with_log, alone), (Some(128), Some(121)));
}
