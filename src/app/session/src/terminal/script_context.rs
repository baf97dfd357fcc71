//! Keeps a running script informed of the time and of the cluster's members.

use ::shell::{Interpreter, Member, MemberPower};
use sim::{Power, World};

/// Iterates over the name, client URL and state of each member that `docker exec` or `ssh` can
/// name. A kubeadm node has only its own, which needs certificates instead.
fn describe_members(world: &World) -> impl Iterator<Item = (&str, &str, MemberPower)> {
    let nodes = world.nodes().filter(|_| !world.config().kubeadm);
    nodes.map(|node| {
        let power = match node.power() {
            Power::Up => MemberPower::Up,
            Power::Down => MemberPower::Down,
            Power::Frozen => MemberPower::Frozen,
        };
        (&*node.member().name, &*node.member().client_url, power)
    })
}

pub(crate) fn members_for_script(world: &World) -> Vec<Member> {
    let members = describe_members(world).map(|(name, url, power)| Member {
        name: name.to_owned(),
        client_url: url.to_owned(),
        power,
    });
    members.collect()
}

/// Call this before resuming a script.
pub(crate) fn update_script(script: &mut Interpreter, world: &World) {
    script.set_clock(world.config().unix + world.now());
    let known = script.members().iter();
    let known = known.map(|member| (&*member.name, &*member.client_url, member.power));
    if !known.eq(describe_members(world)) {
        script.set_members(members_for_script(world));
    }
}
