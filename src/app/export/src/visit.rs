//! A visit as steps and writes: what was done by hand, and how far the log was then.

use super::leases::{Leases, mark};
use session::{
    Session,
    view::{Deed, TypedText, Untold, Write},
};
use units::Release;

/// A whole visit.
pub(super) struct ExportedVisit {
    pub(super) steps: Vec<HandStep>,
    pub(super) writes: Vec<Write>,
    /// What each write does, as [`Leases::sign`] says it.
    pub(super) signs: Vec<String>,
    pub(super) leases: Leases,
    pub(super) release: Release,
    /// Where clients reach the members besides the first.
    pub(super) others: Vec<String>,
    /// Whether lines use the lease that shells of the page remember.
    pub(super) uses_own: bool,
}

/// Something done by hand.
pub(super) struct HandStep {
    /// Never a write.
    pub(super) deed: Deed,
    /// Writes that were committed before.
    pub(super) before: usize,
    /// What was typed for it while it ran.
    pub(super) stdin: String,
    /// Writes that were committed before it was ended by hand.
    pub(super) ended: Option<usize>,
}

impl ExportedVisit {
    pub(super) fn of(session: &Session) -> Result<Self, Untold> {
        let mut tale = Self {
            steps: Vec::new(),
            writes: Vec::new(),
            signs: Vec::new(),
            leases: Leases::default(),
            release: session.world().config().flags.release,
            others: Vec::new(),
            uses_own: false,
        };
        let urls = session.world().nodes().skip(1);
        let urls = urls.map(|url| url.member().client_url.replace("http://", ""));
        tale.others = urls.filter(|url| !url.is_empty()).collect();
        for deed in session.deeds()? {
            tale.add(deed);
        }
        super::too_many(tale.writes.len())?;
        tale.uses_own = tale.looks_for_own();
        Ok(tale)
    }

    fn add(&mut self, deed: Deed) {
        let before = self.writes.len();
        match deed {
            Deed::Write(write) => {
                self.leases.note(&write);
                self.signs.push(self.leases.sign(&write));
                self.writes.push(write);
                return;
            }
            Deed::Input { shell, text } => {
                if let Some(step) = self.last_in(&shell) {
                    step.stdin.push_str(&text);
                }
                return;
            }
            Deed::End { ref shell } => {
                if let Some(step) = self.last_in(shell) {
                    step.ended.get_or_insert(before);
                }
            }
            Deed::Line(_) | Deed::Fault(_) | Deed::File { .. } => {}
        }
        self.steps.push(HandStep {
            deed,
            before,
            stdin: String::new(),
            ended: None,
        });
    }

    fn last_in(&mut self, name: &str) -> Option<&mut HandStep> {
        let mut steps = self.steps.iter_mut().rev();
        steps.find(|step| matches!(&step.deed, Deed::Line(line) if line.shell == name))
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = &TypedText> {
        self.steps.iter().filter_map(|step| match &step.deed {
            Deed::Line(line) => Some(line),
            _ => None,
        })
    }

    /// Whether something besides a run needs to know a lease.
    pub(super) fn needs(&self, lease: usize, run: u64) -> bool {
        let mark = mark(lease);
        let mut all = self.signs.iter().zip(&self.writes);
        let names = |text: &str| {
            self.leases
                .places(text)
                .iter()
                .any(|place| place.1 == lease)
        };
        all.any(|(sign, write)| write.run != Some(run) && sign.contains(&mark))
            || self.lines().any(|line| names(&line.text))
    }

    fn looks_for_own(&self) -> bool {
        let has = |signs: [&str; 2]| {
            self.lines()
                .any(|line| signs.iter().any(|sign| line.text.contains(sign)))
        };
        has(["$LEASE", "${LEASE"]) && !has(["LEASE=$(", "LEASE=`"])
    }
}
