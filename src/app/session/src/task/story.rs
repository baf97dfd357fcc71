//! How it came to this: the lines that break a task's cluster before anybody comes.

use super::{
    Kind,
    plan::{Plan, name},
    way::{id, member},
};
use crate::lesson::{Lesson, LessonLine};
use sim::address;

impl Plan {
    /// The task as a lesson without steps: its world, and what happened in it.
    pub(super) fn story(&self) -> Lesson {
        let Self { task, members, .. } = self;
        let (quota, _) = self.quota;
        if task.kind == Kind::Backup {
            return self.saved.story(*task);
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
            prelude: self.lines().into_iter().map(line).collect(),
            ..Lesson::default()
        }
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let last = self.pairs.len() - 1;
        let asked = address(&member(self.sound()).client_url);
        for (place, (key, value)) in self.pairs.iter().enumerate() {
            if let Some(behind) = self.behind.filter(|_| place == last) {
                lines.push(format!("sim isolate {}; sleep 3", name(behind)));
            }
            lines.push(format!("etcdctl put {key} {value} --endpoints={asked}"));
        }
        lines.push("sleep 1".to_owned());
        match self.task.kind {
            Kind::Replace | Kind::Alone => self.on_each(&mut lines, &["kill M", "disk M wipe"]),
            Kind::Damaged => {
                self.on_each(
                    &mut lines,
                    &["kill M --power", "disk M damage", "restart M"],
                );
            }
            Kind::Slow => {
                let leads = format!("{} --endpoints={}", id(self.broken[0]), self.endpoints());
                lines.push(format!("etcdctl move-leader {leads}"));
                let slow = format!("disk M slow {}ms", self.slow_ms);
                self.on_each(&mut lines, &[&slow]);
            }
            Kind::Full => self.fill(&mut lines),
            Kind::Backup => {}
        }
        let stopped = self.stopped.iter();
        lines.extend(stopped.map(|place| format!("sim kill {}", name(*place))));
        if self.behind.is_some() {
            lines.push("sim heal".to_owned());
        }
        lines
    }

    /// Something happens to each broken member.
    fn on_each(&self, lines: &mut Vec<String>, words: &[&str]) {
        for place in &self.broken {
            let member = name(*place);
            let line = |words: &&str| format!("sim {}", words.replace('M', &member));
            lines.extend(words.iter().map(line));
        }
    }

    /// One key is written until nothing goes in any more.
    fn fill(&self, lines: &mut Vec<String>) {
        let (quota, value) = self.quota;
        lines.push(format!(
            "dd if=/dev/zero of=page bs=1000 count={}",
            value / 1_000
        ));
        let put = format!("etcdctl put {}log < page; sleep 0.2", self.folder());
        lines.extend((0..=quota / value + 1).map(|_| put.clone()));
        lines.push("rm page".to_owned());
    }

    /// The folder of its keys.
    pub(super) fn folder(&self) -> &str {
        let key = &self.pairs[0].0;
        key.rfind('/').map_or(key, |at| &key[..=at])
    }
}
