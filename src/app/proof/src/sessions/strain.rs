//! A cluster that starts without a quorum, loses sight of a member that is watched, sees one end as
//! planned, or runs out of room. Each scene ends with all members well.

use super::{
    faults::{ask, end, fail, repair},
    known::Member,
    text::SessionText,
    watch,
};

/// A quota, and a value of which the third is too much for it.
pub(super) const QUOTA: &str = "etcd --quota-backend-bytes=350000";
const BIG: &str = "mkfile big 130000";

/// One of these scenes.
pub(super) fn scene(tale: &mut SessionText) {
    match tale.dice.below(4) {
        0 if tale.known.tight => full(tale),
        0 | 1 => unready(tale),
        2 => retired(tale),
        _ => deserted(tale),
    }
}

/// All members die, and one that comes back serves nobody before a second one does.
fn unready(tale: &mut SessionText) {
    if !tale.known.jobs.is_empty() {
        return;
    }
    let first = 1 + tale.dice.below(3);
    for member in 1..=3 {
        fail(tale, member, Member::Killed);
    }
    repair(tale, first);
    let asks = [
        "get %k --consistency=s",
        "put %k %v",
        "endpoint status",
        "member list",
    ];
    ask(tale, first, &asks);
    if first == 1 {
        tale.run("curl /version -m 1");
    }
    repair(tale, 1 + first % 3);
    repair(tale, 1 + (first + 1) % 3);
    tale.direct("await-leader");
}

/// A member that is watched stands still until its clients give it up.
fn deserted(tale: &mut SessionText) {
    if !tale.known.jobs.is_empty() {
        return;
    }
    tale.direct("leader 2");
    let (words, user) = (tale.fill("watch --prefix ''"), tale.known.root());
    // Of two members that answer, chance takes one.
    fail(tale, 3, Member::Killed);
    let job = tale.start(&format!("etcdctl --endpoints=$EP1,$EP3{user} {words}"));
    tale.direct("settle 0.5");
    repair(tale, 3);
    fail(tale, 1, Member::Paused);
    ask(tale, 2, &["put %k %v"]);
    tale.direct("sleep 20");
    ask(tale, 3, &["put %k %v", "del %k"]);
    repair(tale, 1);
    tale.direct("sleep 1.5");
    watch::stop(tale, &job);
}

/// A member is asked to end: one that leads hands over first, and nobody waits for an election.
fn retired(tale: &mut SessionText) {
    if !tale.known.jobs.is_empty() {
        return;
    }
    let leader = 1 + tale.dice.below(3);
    tale.direct(&format!("leader {leader}"));
    let member = 1 + tale.dice.below(3);
    end(tale, member, "stop", Member::Killed);
    ask(
        tale,
        1 + member % 3,
        &["put %k %v", "get %k", "del %k", "lease list"],
    );
    ask(tale, member, &["get %k --consistency=s", "put %k %v"]);
    repair(tale, member);
    tale.direct("await-leader");
}

/// One member stays full while the others get room again, and raises its alarm when it applies.
fn full(tale: &mut SessionText) {
    tale.known.tight = false;
    let member = 1 + tale.dice.below(3);
    tale.direct(BIG);
    for _ in 0..3 {
        let user = tale.known.root();
        tale.run(&format!("etcdctl{user} put big < big"));
        tale.direct("settle 1");
    }
    tale.surely("alarm list");
    tale.surely("del big");
    tale.surely("get nothing -w json");
    tale.direct("capture R \"revision\":(\\d+)");
    tale.known.noted = true;
    tale.surely("compaction $R");
    tale.direct("settle 1");
    for other in (1..=3).filter(|other| *other != member) {
        ask(tale, other, &["defrag"]);
    }
    tale.surely("alarm disarm");
    ask(tale, 1 + member % 3, &["put %k %v"]);
    tale.direct("settle 1");
    ask(tale, 1 + member % 3, &["put %k %v", "get %k"]);
    tale.surely("alarm list");
    ask(tale, member, &["defrag"]);
    tale.surely("alarm disarm");
    tale.surely("alarm list");
}
