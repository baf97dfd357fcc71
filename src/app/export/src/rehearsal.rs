//! A healthy single member at which the script is tried while it is written: a line is kept as it
//! was typed if it writes the same there.

use super::leases::Leases;
use session::{
    Action, FIRST_SHELL, Session,
    view::{ReadSoFar, ShellState},
};
use sim::Config;
use units::{Entry, LeaseId, Micros, Release};

/// How long lines may take.
const PATIENCE: Micros = Micros::from_secs(300);

/// After that an etcdctl has given up.
const GAVE_UP: Micros = Micros::from_secs(5);

/// The rest of a script must not depend on what is as near as this.
const NEAR: Micros = Micros::from_secs(3);

/// What ends has a last word to the cluster; bash waits for it.
const SETTLING: Micros = Micros::from_ms(300);

#[derive(Clone)]
pub(super) struct Rehearsal {
    session: Session,
    read: ReadSoFar,
    leases: Leases,
}

/// What became of lines.
pub(super) struct Outcome {
    /// They end by themselves.
    pub(super) ends: bool,
    /// How long they took.
    pub(super) took: Micros,
    /// They failed after so long that nobody can have answered.
    pub(super) gave_up: bool,
    /// Bash would not know what to do.
    pub(super) unread: bool,
    /// What they wrote.
    pub(super) signs: Vec<String>,
}

impl Rehearsal {
    pub(super) fn new(release: Release) -> Self {
        let mut config = Config::single();
        config.flags.release = release;
        // Ids and tokens of the visit mean nothing there.
        config.seed = 11;
        config.unix = config.unix + Micros::from_secs(1_000_000);
        let mut rehearsal = Self {
            session: Session::ready(config),
            read: ReadSoFar::default(),
            leases: Leases::default(),
        };
        rehearsal.written();
        rehearsal
    }

    /// What was written since this was asked last.
    fn written(&mut self) -> Vec<String> {
        let writes = self.session.writes(&mut self.read).unwrap_or_default();
        let signs = writes.iter().map(|(_, write)| {
            self.leases.note(write);
            self.leases.sign(write)
        });
        signs.collect()
    }

    fn pass(&mut self, span: Micros) {
        let passed = self.session.apply(Action::Advance(span));
        debug_assert!(passed.is_ok(), "time is never refused");
    }

    /// Types lines and waits until they are done.
    pub(super) fn run(&mut self, text: &str) -> Outcome {
        let from = self.session.now();
        let (shell, line) = (FIRST_SHELL.to_owned(), text.to_owned());
        let taken = self.session.apply(Action::Submit { shell, line });
        let mut ends = taken.is_ok();
        while ends && !self.is_idle() {
            let took = self.session.now().since(from);
            let holds = self.session.shell_state(FIRST_SHELL) != Some(ShellState::Running);
            if took > PATIENCE || holds && self.session.in_line(FIRST_SHELL) == 0 {
                ends = false;
            }
            // A long sleep needs no close look.
            let step = [Micros::from_ms(2), Micros::from_ms(100)];
            self.pass(step[usize::from(took > Micros::from_secs(1))]);
        }
        let code = self
            .session
            .output(FIRST_SHELL)
            .and_then(|report| report.exit);
        let took = self.session.now().since(from);
        Outcome {
            ends,
            took,
            gave_up: code != Some(0) && took >= GAVE_UP,
            unread: matches!(code, Some(2 | 127)),
            signs: self.written(),
        }
    }

    fn is_idle(&self) -> bool {
        self.session.shell_state(FIRST_SHELL) == Some(ShellState::Idle)
            && self.session.in_line(FIRST_SHELL) == 0
    }

    /// What is still written by what was just ended.
    pub(super) fn settled(&mut self) -> Vec<String> {
        self.pass(SETTLING);
        self.written()
    }

    /// Whether nothing is written for a while if nobody asks for it.
    pub(super) fn is_quiet(&self) -> bool {
        let mut later = self.clone();
        later.pass(NEAR);
        later.written().is_empty()
    }

    /// Whether a variable has the id of a lease.
    pub(super) fn knows(&mut self, variable: &str, lease: usize) -> bool {
        let id = self.leases.id(lease).map(|id| LeaseId(id).to_string());
        self.run(&format!("echo \"${variable}\""));
        let said = self.session.output(FIRST_SHELL).map(|report| report.stdout);
        let said = String::from_utf8(said.unwrap_or_default()).unwrap_or_default();
        id.is_some_and(|id| id == said.trim_end())
    }

    /// Whether lines left files behind.
    pub(super) fn has_files(&self) -> bool {
        let mut all = self.session.files().iter();
        all.any(|(_, entry)| matches!(entry, Entry::File(_)))
    }
}
