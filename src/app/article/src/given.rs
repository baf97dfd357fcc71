//! What a text takes for granted: keys that are there already, a lease, where the members listen.

use super::{
    compare::id,
    doctor::Doctor,
    plan::{Article, PlannedCommand},
    text::Block,
};
use paste::{Thing, figures};
use session::Status;
use units::Micros;

/// A key that is there already, and the revision that wrote it, if the text tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Given {
    pub key: String,
    pub value: String,
    pub revision: Option<i64>,
}

/// Every member, as texts name them together.
const MEMBERS: &str = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

/// Turns that one line of preparation may take.
const TURNS_MAX: u32 = 2_000;

/// The keys that a block lists as `key = value`; none for any other block.
pub(super) fn given(block: &Block) -> Option<Vec<Given>> {
    let rows = block.rows.iter().map(|row| row.1.trim());
    let rows = rows.filter(|row| !row.is_empty());
    rows.map(|row| {
        let (key, rest) = row.split_once(" = ")?;
        let (value, remark) = rest.split_once(" #").unwrap_or((rest, ""));
        let plain =
            |word: &str| !word.is_empty() && !word.contains([' ', '"', '\'', '$', '[', '{']);
        let (key, value) = (key.to_owned(), value.trim().to_owned());
        let revision = told_revision(remark);
        (plain(&key) && plain(&value)).then_some(Given {
            key,
            value,
            revision,
        })
    })
    .collect()
}

/// The revision that a remark names, as `revision = 2`.
fn told_revision(remark: &str) -> Option<i64> {
    let (_, number) = remark.split_once("revision")?;
    number
        .trim_start_matches([' ', '=', ':', '#'])
        .trim()
        .parse()
        .ok()
}

impl Article {
    /// Whether a variable gets a value anywhere in the text.
    fn sets(&self, name: &str) -> bool {
        let set = format!("{name}=");
        self.steps
            .iter()
            .any(|step| step.command.line.contains(&set))
    }
}

impl Doctor {
    /// Makes what a command takes for granted.
    pub(super) fn prepare(&mut self, place: usize) {
        let step = self.article.steps[place].clone();
        let line = &step.command.line;
        // A snapshot takes one member alone.
        for (name, value) in [("ENDPOINTS", MEMBERS), ("ENDPOINT", &MEMBERS[..14])] {
            let used = line.contains(&format!("${name}")) || line.contains(&format!("${{{name}}}"));
            if used && !self.article.sets(name) {
                self.chore(&format!("{name}={value}"));
            }
        }
        self.lease(line);
        self.keys(&step);
    }

    /// A lease that nobody granted.
    fn lease(&mut self, line: &str) {
        let mut leases = figures(line)
            .into_iter()
            .filter(|figure| figure.of == Thing::Lease);
        let unknown = leases.any(|lease| {
            lease.gap || id(&lease.text).is_none_or(|id| self.author.here(id).is_none())
        });
        if unknown && self.session().last_lease(Micros::ZERO).is_none() && line.contains("put") {
            self.chore("etcdctl lease grant 3600");
        }
    }

    /// The keys that are there already: these and no others.
    fn keys(&mut self, step: &PlannedCommand) {
        let remark = step
            .command
            .line
            .rsplit_once(" #")
            .map_or("", |(_, remark)| remark);
        let told = told_revision(remark).filter(|_| step.command.line.contains("put "));
        let next = |doctor: &Self| doctor.session().cluster().revision.cast_signed() + 1;
        // A text that counts from 2 begins with an empty store.
        let begins = told == Some(2) && next(self) + self.author.ahead() != 2;
        if step.given.is_empty() && !begins {
            return;
        }
        self.chore("etcdctl del '' --prefix");
        if begins {
            self.author.begin_era(2 - next(self));
        }
        for (place, given) in step.given.iter().enumerate() {
            if let Some(revision) = given.revision.filter(|_| place == 0) {
                self.author.begin_era(revision - next(self));
            }
            self.chore(&format!("etcdctl put {} {}", given.key, given.value));
        }
    }

    /// Runs a line that the text does not have.
    pub(super) fn chore(&mut self, line: &str) {
        let shell = self.front.clone();
        let Ok(ticket) = self.session.exec(&shell, line, None) else {
            return;
        };
        for _ in 0..TURNS_MAX {
            if self.session.exec_poll(&ticket).status == Status::Done {
                return;
            }
            self.pass_event();
        }
    }
}
