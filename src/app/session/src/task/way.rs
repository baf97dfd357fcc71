//! One way that solves a task, as lines to type.

use super::{
    Kind,
    plan::{Plan, name},
};
use sim::{Config, address};

impl Plan {
    pub(super) fn way(&self) -> Vec<String> {
        if self.task.kind == Kind::Backup {
            return self.saved.way();
        }
        let sound = member(self.sound());
        let mut lines = vec![format!("export ETCDCTL_ENDPOINTS={}", self.endpoints())];
        let forced = self.task.kind == Kind::Alone && self.stopped.is_empty();
        if forced {
            lines.push(format!("sim restart {} --force-new-cluster", sound.name));
        }
        let stopped = self.stopped.iter();
        lines.extend(stopped.map(|place| format!("sim restart {}", name(*place))));
        // For so long a quorum has to be connected before a member is taken.
        lines.push("sleep 6".to_owned());
        match self.task.kind {
            Kind::Replace | Kind::Damaged => self.replace(&mut lines),
            Kind::Alone if forced => {
                let others = (0..self.members).filter(|place| *place != self.sound());
                others
                    .take(self.goal - 1)
                    .for_each(|place| self.join(&mut lines, place));
            }
            Kind::Alone => {
                let (gone, back) = self.broken.split_at(self.members - self.goal);
                gone.iter().for_each(|place| lines.push(remove(*place)));
                for place in back {
                    lines.push(remove(*place));
                    self.join(&mut lines, *place);
                }
            }
            Kind::Backup => {}
            Kind::Slow => {
                let leader = address(&member(self.broken[0]).client_url);
                let values = [("LEADER_URL", &*leader), ("MEMBER_ID", &id(self.sound()))];
                lines.extend(runbook::commands("move-leader", &values));
            }
            Kind::Full => lines.extend(runbook::commands("reclaim-space", &[])),
        }
        lines
    }

    /// Where clients reach the members that the cluster began with.
    pub(super) fn endpoints(&self) -> String {
        let urls = (0..self.members).map(|place| address(&member(place).client_url));
        urls.collect::<Vec<_>>().join(",")
    }

    /// Each broken member out, and a new one in its place.
    fn replace(&self, lines: &mut Vec<String>) {
        for place in &self.broken {
            lines.push(remove(*place));
            self.join(lines, *place);
        }
    }

    /// Adds a member on the machine of one that was removed, and starts it.
    fn join(&self, lines: &mut Vec<String>, place: usize) {
        let sim::MemberConfig { name, peer_url, .. } = member(place);
        let lost_disk = self.broken.contains(&place) && self.task.kind != Kind::Damaged;
        if !lost_disk {
            lines.push(format!("sim disk {name} wipe"));
        }
        let values = [("NAME", &*name), ("PEER_URL", &peer_url)];
        lines.push(runbook::command("replace-member/add", &values));
        lines.push(format!("sim start {name}; sleep 6"));
    }
}

pub(super) fn member(place: usize) -> sim::MemberConfig {
    Config::tutorial_member(u32::try_from(place + 1).unwrap_or(1))
}

/// What gives a member's id.
pub(super) fn id(place: usize) -> String {
    format!(
        "$(etcdctl member list | grep {} | cut -d, -f1)",
        name(place)
    )
}

fn remove(place: usize) -> String {
    runbook::command("replace-member/remove", &[("MEMBER_ID", &id(place))])
}
