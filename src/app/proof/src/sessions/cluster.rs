//! Members, endpoints, upkeep and files.

use super::text::SessionText;

/// One line about the cluster itself.
pub(super) fn step(tale: &mut SessionText) {
    match tale.dice.below(16) {
        0..4 => tale.any(&[
            "endpoint status%f",
            "endpoint status -w table",
            "endpoint health%f",
            "endpoint hashkv%f",
            "endpoint status --cluster%f",
            "endpoint health --cluster -w json",
            "endpoint hashkv --cluster -w table",
            "endpoint hashkv --rev=%r%j",
        ]),
        4..6 => tale.any(&[
            "member list%f",
            "member list",
            "member list -w table",
            "member list -w json --hex",
        ]),
        6 if !tale.faults => learner(tale),
        7 => snapshot(tale),
        8 => tale.any(&[
            "alarm list%j",
            "alarm disarm",
            "alarm",
            "alarm list x",
            "defrag",
            "defrag --cluster",
        ]),
        9..11 => tale.any(&[
            "version",
            "version -w json",
            "help",
            "help get",
            "get --help",
            "lease -h",
            "help lease grant",
        ]),
        11 => tale.any(&[
            "move-leader $M1",
            "move-leader",
            "move-leader zz",
            "move-leader 12 34",
        ]),
        _ => wrong(tale),
    }
}

/// A member that is never started: a learner, so that it costs no quorum. It goes again, for its
/// id is of chance and decides the order of members.
fn learner(tale: &mut SessionText) {
    if tale.known.learner {
        return;
    }
    tale.surely("member add l1 --learner --peer-urls=http://127.0.0.1:42380");
    tale.direct("capture N Member +(\\w+) added");
    tale.known.learner = true;
    tale.known.marked = true;
    tale.direct("sort");
    tale.surely("member list");
    tale.any(&[
        "member promote $N",
        "member update $N --peer-urls=http://127.0.0.1:42381",
        "member promote $M1",
    ]);
    tale.surely("member remove $N");
}

/// A snapshot and what is said of it; its hash depends on ids of chance.
fn snapshot(tale: &mut SessionText) {
    tale.surely("snapshot save s.db");
    let line = tale.dice.one(&[
        "etcdutl snapshot status s.db",
        "etcdctl snapshot status s.db -w json",
        "etcdutl snapshot status s.db -w table",
        "etcdutl snapshot status nothere.db",
        "etcdutl snapshot status",
        "etcdutl snapshot restore s.db",
        "etcdutl snapshot restore s.db --data-dir d.etcd",
    ]);
    tale.run(line);
}

fn wrong(tale: &mut SessionText) {
    tale.any(&[
        "member",
        "member add",
        "member add x",
        "member add x --peer-urls=",
        "member add x y",
        "member add x --peer-urls=nonsense",
        "member remove",
        "member remove zz",
        "member remove 1234",
        "member update 1234",
        "member update",
        "member promote",
        "member promote 1234",
        "member promote $M1",
        "endpoint",
        "endpoint healthy",
        "endpoint status x",
        "snapshot",
        "snapshot save",
        "snapshot save a b",
        "member remove 0x1",
        "member update $M1 --peer-urls=x",
        "endpoint hashkv --rev=x",
        "endpoint hashkv --rev=999",
        "defrag x",
        "check",
        "check perf --load=z",
    ]);
}
