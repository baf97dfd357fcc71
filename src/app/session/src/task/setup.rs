//! Generates the commands that break a challenge's cluster before the user takes over.

use super::{
    TaskKind,
    plan::{Plan, member_name},
    solution::{member_config, member_id_substitution},
};
use lesson::{Lesson, LessonLine};
use sim::normalized_host_port;

impl Plan {
    /// Returns the challenge as a lesson without steps, which consists of the cluster settings and
    /// the setup commands.
    pub(super) fn build_setup_lesson(&self) -> Lesson {
        let Self { task, members, .. } = self;
        let (quota, _) = self.quota;
        if task.kind == TaskKind::Backup {
            return self.backup.build_setup_lesson(*task);
        }
        let line = |text: String| LessonLine {
            text,
            ..LessonLine::default()
        };
        Lesson {
            name: task.to_string(),
            world: format!(
                "release=3.7 members={members} seed={} quota-bytes={quota}",
                task.seed
            ),
            prelude: self.setup_commands().into_iter().map(line).collect(),
            ..Lesson::default()
        }
    }

    fn setup_commands(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let last = self.key_values.len() - 1;
        let endpoint = normalized_host_port(&member_config(self.healthy_member()).client_url);
        for (index, (key, value)) in self.key_values.iter().enumerate() {
            if let Some(behind) = self.behind.filter(|_| index == last) {
                lines.push(format!("sim isolate {}; sleep 3", member_name(behind)));
            }
            lines.push(format!("etcdctl put {key} {value} --endpoints={endpoint}"));
        }
        lines.push("sleep 1".to_owned());
        match self.task.kind {
            TaskKind::Replace => {
                self.push_sim_commands_for_broken_members(&mut lines, &["kill M", "disk M wipe"]);
            }
            // A killed leader's kernel would still deliver the write that `behind` must miss.
            TaskKind::Alone => {
                let failure = ["kill M --power", "disk M wipe"];
                self.push_sim_commands_for_broken_members(&mut lines, &failure);
            }
            TaskKind::Damaged => {
                self.push_sim_commands_for_broken_members(
                    &mut lines,
                    &["kill M --power", "disk M damage", "restart M"],
                );
            }
            TaskKind::Slow => {
                let move_leader_args = format!(
                    "{} --endpoints={}",
                    member_id_substitution(self.broken_members[0]),
                    self.initial_endpoints()
                );
                lines.push(format!("etcdctl move-leader {move_leader_args}"));
                let slow = format!("disk M slow {}ms", self.slow_ms);
                self.push_sim_commands_for_broken_members(&mut lines, &[&slow]);
            }
            TaskKind::Full => self.push_quota_filling_commands(&mut lines),
            TaskKind::Backup => {}
        }
        let stopped = self.stopped.iter();
        lines.extend(stopped.map(|index| format!("sim kill {}", member_name(*index))));
        if self.behind.is_some() {
            lines.push("sim heal".to_owned());
        }
        lines
    }

    /// Appends one `sim` command per template for each broken member. `M` in a template stands for
    /// the member's name.
    fn push_sim_commands_for_broken_members(&self, lines: &mut Vec<String>, templates: &[&str]) {
        for index in &self.broken_members {
            let member = member_name(*index);
            let line = |templates: &&str| format!("sim {}", templates.replace('M', &member));
            lines.extend(templates.iter().map(line));
        }
    }

    /// Appends commands that overwrite one key with a large value until the storage quota is
    /// exhausted.
    fn push_quota_filling_commands(&self, lines: &mut Vec<String>) {
        let (quota, value) = self.quota;
        lines.push(format!(
            "dd if=/dev/zero of=page bs=1000 count={}",
            value / 1_000
        ));
        let put = format!("etcdctl put {}log < page; sleep 0.2", self.key_prefix());
        lines.extend((0..=quota / value + 1).map(|_| put.clone()));
        lines.push("rm page".to_owned());
    }

    /// Returns the common prefix of the challenge's keys, including the trailing `/`.
    pub(super) fn key_prefix(&self) -> &str {
        let key = &self.key_values[0].0;
        key.rfind('/').map_or(key, |at| &key[..=at])
    }
}
