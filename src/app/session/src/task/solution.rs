//! Generates a sample solution for a challenge, as a list of command lines.

use super::{
    TaskKind,
    plan::{Plan, member_name},
};
use sim::{Config, normalized_host_port};

impl Plan {
    pub(super) fn solution(&self) -> Vec<String> {
        if self.task.kind == TaskKind::Backup {
            return self.backup.solution();
        }
        let healthy = member_config(self.healthy_member());
        let mut lines = vec![format!(
            "export ETCDCTL_ENDPOINTS={}",
            self.initial_endpoints()
        )];
        let forced = self.task.kind == TaskKind::Alone && self.stopped.is_empty();
        if forced {
            lines.push(format!("sim restart {} --force-new-cluster", healthy.name));
        }
        let stopped = self.stopped.iter();
        lines.extend(stopped.map(|index| format!("sim restart {}", member_name(*index))));
        // etcd only accepts a new member after a quorum has been connected for several seconds.
        lines.push("sleep 6".to_owned());
        match self.task.kind {
            TaskKind::Replace | TaskKind::Damaged => self.push_replace_commands(&mut lines),
            TaskKind::Alone if forced => {
                let others = (0..self.members).filter(|index| *index != self.healthy_member());
                others
                    .take(self.target_members - 1)
                    .for_each(|index| self.push_join_commands(&mut lines, index));
            }
            TaskKind::Alone => {
                let (to_remove, to_replace) = self
                    .broken_members
                    .split_at(self.members - self.target_members);
                to_remove
                    .iter()
                    .for_each(|index| lines.push(remove_member_command(*index)));
                for index in to_replace {
                    lines.push(remove_member_command(*index));
                    self.push_join_commands(&mut lines, *index);
                }
            }
            TaskKind::Backup => {}
            TaskKind::Slow => {
                let leader =
                    normalized_host_port(&member_config(self.broken_members[0]).client_url);
                let values = [
                    ("LEADER_URL", &*leader),
                    ("MEMBER_ID", &member_id_substitution(self.healthy_member())),
                ];
                lines.extend(runbook::commands("move-leader", &values));
            }
            // The exported endpoints name every member, and etcdctl defragments them in turn.
            TaskKind::Full => lines.extend([
                runbook::command("reclaim-space/compact", &[]),
                "etcdctl defrag --command-timeout=10m".to_owned(),
                runbook::command("reclaim-space/disarm", &[]),
            ]),
        }
        lines
    }

    /// Returns the comma-separated client addresses of the cluster's initial members.
    pub(super) fn initial_endpoints(&self) -> String {
        let urls =
            (0..self.members).map(|index| normalized_host_port(&member_config(index).client_url));
        urls.collect::<Vec<_>>().join(",")
    }

    /// Appends commands that remove each broken member and add a replacement.
    fn push_replace_commands(&self, lines: &mut Vec<String>) {
        for index in &self.broken_members {
            lines.push(remove_member_command(*index));
            self.push_join_commands(lines, *index);
        }
    }

    /// Appends commands that add and start a new member on the machine of a removed member.
    fn push_join_commands(&self, lines: &mut Vec<String>, index: usize) {
        let sim::MemberConfig { name, peer_url, .. } = member_config(index);
        let lost_disk = self.broken_members.contains(&index) && self.task.kind != TaskKind::Damaged;
        if !lost_disk {
            lines.push(format!("sim disk {name} wipe"));
        }
        let values = [("NAME", &*name), ("PEER_URL", &peer_url)];
        lines.push(runbook::command("replace-member/add", &values));
        lines.push(format!("sim start {name}; sleep 6"));
    }
}

pub(super) fn member_config(index: usize) -> sim::MemberConfig {
    Config::tutorial_member(u32::try_from(index + 1).unwrap_or(1))
}

/// Returns a shell command substitution that expands to the member's ID.
pub(super) fn member_id_substitution(index: usize) -> String {
    format!(
        "$(etcdctl member list | grep {} | cut -d, -f1)",
        member_name(index)
    )
}

fn remove_member_command(index: usize) -> String {
    runbook::command(
        "replace-member/remove",
        &[("MEMBER_ID", &member_id_substitution(index))],
    )
}
