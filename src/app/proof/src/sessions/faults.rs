//! What happens to members while a session goes on. Each scene ends with all of them well, and
//! goes on only when it is clear who leads, so that its outcome is determined.

use super::{known::Member, strain, text::SessionText, topics::Topics};

/// One scene: a fault, some lines under it, and its repair.
pub(super) fn scene(tale: &mut SessionText, topics: &Topics) {
    match tale.dice.below(11) {
        0..2 => killed(tale, topics, false),
        2..4 => killed(tale, topics, true),
        4 => paused(tale, topics, false),
        5 => paused(tale, topics, true),
        6 => {
            let member = 1 + tale.dice.below(3);
            tale.direct(&format!("leader {member}"));
            lines(tale, topics);
        }
        7 => alone(tale),
        _ => strain::scene(tale),
    }
    lines(tale, topics);
}

fn lines(tale: &mut SessionText, topics: &Topics) {
    for _ in 0..=tale.dice.below(3) {
        topics.step(tale);
    }
}

/// The member that leads from now on, and one that follows.
fn roles(tale: &mut SessionText) -> (usize, usize) {
    let leader = 1 + tale.dice.below(3);
    tale.direct(&format!("leader {leader}"));
    (leader, 1 + (leader + tale.dice.below(2)) % 3)
}

pub(super) fn fail(tale: &mut SessionText, member: usize, how: Member) {
    let verb = if how == Member::Killed {
        "kill"
    } else {
        "pause"
    };
    end(tale, member, verb, how);
}

/// The same, by the word of a directive.
pub(super) fn end(tale: &mut SessionText, member: usize, verb: &str, how: Member) {
    tale.direct(&format!("node-{verb} {member}"));
    tale.known.members[member - 1] = how;
    tale.known.shaken = true;
}

pub(super) fn repair(tale: &mut SessionText, member: usize) {
    let killed = tale.known.members[member - 1] == Member::Killed;
    let verb = if killed { "start" } else { "resume" };
    tale.direct(&format!("node-{verb} {member}"));
    tale.known.members[member - 1] = Member::Up;
}

fn killed(tale: &mut SessionText, topics: &Topics, leader: bool) {
    let (leads, follows) = roles(tale);
    let member = if leader { leads } else { follows };
    fail(tale, member, Member::Killed);
    tale.direct("await-leader");
    tale.wait_for_streams();
    lines(tale, topics);
    if tale.dice.percent(30) {
        ask(
            tale,
            member,
            &["get %k", "put %k %v", "endpoint health", "endpoint status"],
        );
    }
    repair(tale, member);
    tale.direct("await-leader");
    tale.wait_for_streams();
}

/// A member that stands still, and is thought dead after a while if it led.
fn paused(tale: &mut SessionText, topics: &Topics, leader: bool) {
    let (leads, follows) = roles(tale);
    let member = if leader { leads } else { follows };
    fail(tale, member, Member::Paused);
    if leader {
        tale.direct("sleep 4");
    }
    lines(tale, topics);
    if tale.dice.percent(30) {
        ask(
            tale,
            member,
            &["get %k", "get %k --consistency=s", "endpoint health"],
        );
    }
    repair(tale, member);
    tale.direct("sleep 1.5");
    tale.direct("await-leader");
}

/// One member without the others: only what it knows itself can be had.
fn alone(tale: &mut SessionText) {
    if !tale.known.jobs.is_empty() {
        return;
    }
    let (leads, follows) = roles(tale);
    let left = 6 - leads - follows;
    fail(tale, leads, Member::Killed);
    fail(tale, follows, Member::Killed);
    tale.direct("sleep 3");
    for _ in 0..2 {
        ask(
            tale,
            left,
            &[
                "get %k --consistency=s",
                "get '' --prefix --consistency=s",
                "get %k",
                "member list",
                "endpoint status",
                "endpoint health",
                "lease list",
                "alarm list",
                "put %k %v",
            ],
        );
    }
    repair(tale, leads);
    repair(tale, follows);
    tale.direct("await-leader");
}

/// Asks one member, briefly: what does not answer costs real time.
pub(super) fn ask(tale: &mut SessionText, member: usize, patterns: &[&str]) {
    let pattern = tale.dice.one(patterns);
    let words = tale.fill(pattern);
    let user = tale.known.root();
    tale.run(&format!(
        "etcdctl --endpoints=$EP{member} --command-timeout=1s{user} {words}"
    ));
}
