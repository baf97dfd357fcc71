//! Generates fault scenarios for three-member sessions. Each scenario ends with all members
//! healthy, and continues only once a leader is established, so that its outcome is deterministic.

use super::{
    builder::SessionBuilder, model::MemberState, partitions, stress, topics::TopicWeights,
};

/// Adds a random fault scenario: a fault, some commands while it lasts, and its repair.
pub(super) fn add_scenario(builder: &mut SessionBuilder, topics: &TopicWeights) {
    match builder.rng.below(16) {
        0..2 => add_kill_scenario(builder, topics, false),
        2..4 => add_kill_scenario(builder, topics, true),
        4 => add_pause_scenario(builder, topics, false),
        5 => add_pause_scenario(builder, topics, true),
        6 => {
            let member = 1 + builder.rng.below(3);
            builder.add_directive(&format!("leader {member}"));
            add_random_steps(builder, topics);
        }
        7 => add_quorum_loss_scenario(builder),
        8..11 => stress::add_scenario(builder),
        _ => partitions::add_scenario(builder, topics),
    }
    add_random_steps(builder, topics);
}

pub(super) fn add_random_steps(builder: &mut SessionBuilder, topics: &TopicWeights) {
    for _ in 0..=builder.rng.below(3) {
        topics.add_step(builder);
    }
}

/// Makes a random member the leader. Returns the one-based numbers of that leader and of a random
/// follower.
pub(super) fn pick_leader_and_follower(builder: &mut SessionBuilder) -> (usize, usize) {
    let leader = 1 + builder.rng.below(3);
    builder.add_directive(&format!("leader {leader}"));
    (leader, 1 + (leader + builder.rng.below(2)) % 3)
}

pub(super) fn kill_or_pause(builder: &mut SessionBuilder, member: usize, state: MemberState) {
    let verb = if state == MemberState::Killed {
        "kill"
    } else {
        "pause"
    };
    take_member_down(builder, member, verb, state);
}

/// Adds the directive `@node-VERB` for `member`, and records the member's new `state`.
pub(super) fn take_member_down(
    builder: &mut SessionBuilder,
    member: usize,
    verb: &str,
    state: MemberState,
) {
    builder.add_directive(&format!("node-{verb} {member}"));
    builder.model.members[member - 1] = state;
    builder.model.member_failed = true;
}

pub(super) fn restart_or_resume(builder: &mut SessionBuilder, member: usize) {
    let killed = builder.model.members[member - 1] == MemberState::Killed;
    let verb = if killed { "start" } else { "resume" };
    builder.add_directive(&format!("node-{verb} {member}"));
    builder.model.members[member - 1] = MemberState::Up;
}

fn add_kill_scenario(builder: &mut SessionBuilder, topics: &TopicWeights, target_leader: bool) {
    let (leader_number, follower_number) = pick_leader_and_follower(builder);
    let member = if target_leader {
        leader_number
    } else {
        follower_number
    };
    kill_or_pause(builder, member, MemberState::Killed);
    builder.add_directive("await-leader");
    builder.add_pause_for_watch_reconnects();
    add_random_steps(builder, topics);
    if builder.rng.chance_percent(30) {
        add_random_command_for_member(
            builder,
            member,
            &["get %k", "put %k %v", "endpoint health", "endpoint status"],
        );
    }
    restart_or_resume(builder, member);
    builder.add_directive("await-leader");
    builder.add_pause_for_watch_reconnects();
}

/// Pauses the leader or a follower, adds some commands, and resumes it. A paused leader is given
/// time to be replaced.
fn add_pause_scenario(builder: &mut SessionBuilder, topics: &TopicWeights, target_leader: bool) {
    let (leader_number, follower_number) = pick_leader_and_follower(builder);
    let member = if target_leader {
        leader_number
    } else {
        follower_number
    };
    kill_or_pause(builder, member, MemberState::Paused);
    if target_leader {
        builder.add_directive("sleep 4");
    }
    add_random_steps(builder, topics);
    if builder.rng.chance_percent(30) {
        add_random_command_for_member(
            builder,
            member,
            &["get %k", "get %k --consistency=s", "endpoint health"],
        );
    }
    restart_or_resume(builder, member);
    builder.add_directive("sleep 1.5");
    builder.add_directive("await-leader");
}

/// Kills two of the three members and sends commands to the survivor, which can only serve its
/// local state.
fn add_quorum_loss_scenario(builder: &mut SessionBuilder) {
    if !builder.model.jobs.is_empty() {
        return;
    }
    let (leader_number, follower_number) = pick_leader_and_follower(builder);
    let survivor = 6 - leader_number - follower_number;
    kill_or_pause(builder, leader_number, MemberState::Killed);
    kill_or_pause(builder, follower_number, MemberState::Killed);
    builder.add_directive("sleep 3");
    for _ in 0..2 {
        add_random_command_for_member(
            builder,
            survivor,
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
    restart_or_resume(builder, leader_number);
    restart_or_resume(builder, follower_number);
    builder.add_directive("await-leader");
}

/// Adds one of `patterns` as a command to `member`. The timeout is short because waiting for a real
/// etcd takes real time.
pub(super) fn add_random_command_for_member(
    builder: &mut SessionBuilder,
    member: usize,
    patterns: &[&str],
) {
    let pattern = builder.rng.choose(patterns);
    let args = builder.expand_pattern(pattern);
    let user = builder.model.root_user_flag();
    builder.add_command(&format!(
        "etcdctl --endpoints=$EP{member} --command-timeout=1s{user} {args}"
    ));
}
