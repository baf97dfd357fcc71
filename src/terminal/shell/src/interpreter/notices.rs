//! Notices about a command that differs from what its author may expect. The session words and
//! translates them.

use super::{Interpreter, shared::SharedState};

/// The maximum number of different notices for one command line.
const MAX_NOTICES: usize = 20;

/// Something that the user must be told, even if standard error is redirected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShellNotice {
    /// The command line was stopped, because it expands this variable of bash.
    UnsupportedVariable(String),
    /// Setting this variable, or running this builtin, has no effect.
    IgnoredSetting(String),
    /// The directory of this certificate does not exist, so the command ran without TLS.
    IgnoredCertificate(String),
    /// A launcher such as `sudo` did not pass on these variables of etcdctl.
    DroppedVariables { launcher: String, names: String },
    /// `sudo` named this user, who does not exist.
    UnknownUser(String),
    /// A launcher such as `docker exec` named no member, so its command used this one.
    UnknownHost { host: String, member: String },
}

/// The notices of one command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Notices {
    all: Vec<ShellNotice>,
    taken: usize,
}

impl SharedState {
    /// Queues a notice, unless this command line has already caused it.
    pub(super) fn notify(&mut self, notice: ShellNotice) {
        let all = &mut self.notices.all;
        if all.len() < MAX_NOTICES && !all.contains(&notice) {
            all.push(notice);
        }
    }
}

impl Interpreter {
    /// Returns the notices that were queued since the last call.
    pub fn take_notices(&mut self) -> Vec<ShellNotice> {
        let Notices { all, taken } = &mut self.shared.notices;
        all[std::mem::replace(taken, all.len())..].to_vec()
    }
}
