//! Generates the scenarios that cut links between members. Each one ends with all links healed and
//! all members caught up.
//!
//! Real results depend on timing while a member is losing its leader, so the scenarios send it
//! commands either right after the cut or once it has certainly noticed.

use super::{
    builder::SessionBuilder,
    faults::{add_random_command_for_member, add_random_steps, pick_leader_and_follower},
    model::MemberState,
    topics::TopicWeights,
};

/// The directive that outlasts the longest election timeout, and a leader's check of its quorum.
const WAIT_FOR_LEADER_LOSS: &str = "sleep 2.5";

/// The client and the member both notice a command's deadline, and either may report it.
const MASK_TIMEOUTS: &str = "mask context deadline exceeded|etcdserver: request timed out";

const WRITES: [&str; 3] = ["put %k %v", "put %k %v", "del %k"];

/// Commands that change nothing, so the cluster's state doesn't depend on which member gets them.
const READS: [&str; 6] = [
    "get %k",
    "get '' --prefix",
    "get %k --consistency=s",
    "get '' --prefix --consistency=s",
    "member list",
    "alarm list",
];

/// Adds a random partition scenario. Does nothing while a watch is running, because a member
/// cancels its watches a random time after it loses its leader.
pub(super) fn add_scenario(builder: &mut SessionBuilder, topics: &TopicWeights) {
    if !builder.model.jobs.is_empty() {
        return;
    }
    let (leader, follower) = pick_leader_and_follower(builder);
    builder.add_directive(MASK_TIMEOUTS);
    // Let every member apply the latest write.
    builder.add_directive("settle 0.3");
    match builder.rng.below(8) {
        0..2 => add_minority_scenario(builder, topics, leader, &format!("isolate {leader}")),
        2..4 => add_minority_scenario(builder, topics, follower, &format!("isolate {follower}")),
        4 => {
            let arrow = builder.rng.choose(&["", "> "]);
            let cut = format!("cut {leader} {arrow}{follower}");
            add_minority_scenario(builder, topics, follower, &cut);
        }
        5..7 => add_stalled_write_scenario(builder, leader, follower),
        _ => add_no_quorum_scenario(builder, leader, follower),
    }
    builder.add_directive("heal");
    builder.add_directive("await-rejoin");
    builder.model.members = [MemberState::Up; 3];
    let member = 1 + builder.rng.below(3);
    add_random_command_for_member(builder, member, &["get '' --prefix"]);
}

/// Leaves `member` without a leader by adding the directive `cut`, while the others keep working.
fn add_minority_scenario(
    builder: &mut SessionBuilder,
    topics: &TopicWeights,
    member: usize,
    cut: &str,
) {
    builder.add_directive(cut);
    builder.model.members[member - 1] = MemberState::CutOff;
    builder.add_directive(WAIT_FOR_LEADER_LOSS);
    builder.add_directive("await-leader");
    add_random_command_for_member(builder, 1 + member % 3, &WRITES);
    add_read_with_all_endpoints(builder);
    if builder.rng.chance_percent(50) {
        add_random_command_for_member(builder, member, &WRITES);
    }
    add_random_steps(builder, topics);
}

/// Sends a write that times out before its member notices the cut. A follower's write commits after
/// the heal, and a deposed leader's write is lost.
fn add_stalled_write_scenario(builder: &mut SessionBuilder, leader: usize, follower: usize) {
    let member = builder.rng.choose(&[leader, follower, follower]);
    builder.add_directive(&format!("isolate {member}"));
    add_random_command_for_member(builder, member, &WRITES);
    builder.add_directive("await-leader");
    add_random_command_for_member(builder, 1 + member % 3, &["put %k %v", "get '' --prefix"]);
}

/// Cuts every link, so that members can only serve their local state.
fn add_no_quorum_scenario(builder: &mut SessionBuilder, leader: usize, follower: usize) {
    builder.add_directive(&format!("isolate {leader}"));
    builder.add_directive(&format!("isolate {follower}"));
    builder.add_directive(WAIT_FOR_LEADER_LOSS);
    add_read_with_all_endpoints(builder);
    let member = 1 + builder.rng.below(3);
    add_random_command_for_member(builder, member, &WRITES);
}

/// Runs one read at each member, and then with all endpoints. etcdctl picks an endpoint at random,
/// so the last result only has to equal one of the others.
fn add_read_with_all_endpoints(builder: &mut SessionBuilder) {
    let pattern = builder.rng.choose(&READS);
    let args = builder.expand_pattern(pattern);
    let user = builder.model.root_user_flag();
    let line =
        |endpoints| format!("etcdctl --endpoints={endpoints} --command-timeout=1s{user} {args}");
    // Let the connected members apply the latest write.
    builder.add_directive("settle 0.2");
    for endpoint in ["$EP1", "$EP2", "$EP3"] {
        builder.add_command(&line(endpoint));
    }
    // With auth, the login and the read may go to different members, which gives another result.
    if !builder.model.auth_enabled {
        builder.add_directive("one-of 3");
        builder.add_command(&line("$EPS"));
    }
}
