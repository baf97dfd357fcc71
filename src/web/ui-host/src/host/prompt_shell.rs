//! Chooses the shell for the user's next command. If their last one keeps running, they continue in a
//! copy of its shell, so that their variables, functions and directory stay theirs.

use super::{
    Host, Input, Session,
    active_shell::{active_shell_name, select_shell},
};
use session::{
    ALL_MEMBERS,
    model::Job,
    view::{ShellKind, ShellState},
};

impl Host {
    /// Whether input for the shell `name` would have to wait indefinitely. In the playground, that is
    /// true of every job.
    pub(crate) fn is_taken(&self, name: &str) -> bool {
        self.read(|session| match self.keeps_prompt_free() {
            true => session.keeps_running(name),
            false => session.is_shell_occupied(name),
        })
    }

    fn takes_commands(&self, name: &str) -> bool {
        let mut shells = self.read(Session::shells).into_iter();
        shells.any(|shell| {
            shell.name == name
                && shell.kind == ShellKind::Etcdctl
                && shell.state != ShellState::Reading
        })
    }

    /// Copies the shell `original`, shows the copy and returns its name. A rewound session forks first.
    fn continue_in_copy(&self, original: &str) -> String {
        if self.read(Session::is_in_past) {
            self.fork();
        }
        self.round_up_to_millisecond();
        let (copy, name) = self.read(|session| session.shell_copy(original));
        if let Err(error) = self.try_apply(copy) {
            self.print_action_error(original, error);
            return original.to_owned();
        }
        let drafts = self.drafts();
        let draft = std::mem::take(drafts.borrow_mut().entry(original));
        *drafts.borrow_mut().entry(&name) = draft;
        select_shell(self, &name);
        name
    }

    /// Returns the shell for commands that the user entered in the shell `name`. This is
    /// a copy if a job has taken that one.
    pub fn shell_for_typed_input(&self, name: &str) -> String {
        match !self.is_display_only() && self.is_taken(name) && self.takes_commands(name) {
            true => self.continue_in_copy(name),
            false => name.to_owned(),
        }
    }

    /// Returns the shell at whose prompt to put a command, which is `active` if that can run it. A
    /// shell that is taken passes the command on when it is entered.
    pub fn shell_for_proposal(&self, active: &str) -> String {
        match self.takes_commands(active) {
            true => active.to_owned(),
            false => self.show_available_shell(),
        }
    }

    /// Shows the user's shell, or a copy if that cannot take a command, and returns its name. Shells
    /// with a custom name are left to the lesson or script that opened them.
    pub fn show_available_shell(&self) -> String {
        let own = Some(active_shell_name(self)).filter(|name| session::is_numbered_shell(name));
        let name = own.unwrap_or_else(|| self.read(|session| session.prompt_shell().to_owned()));
        if self.is_taken(&name) || !self.takes_commands(&name) {
            return self.continue_in_copy(&name);
        }
        select_shell(self, &name);
        name
    }

    /// Whether the next command typed in `shell` will use every member. That is the default of a
    /// playground in which nothing has been typed or chosen yet.
    pub fn will_use_all_members(&self, shell: &str) -> bool {
        self.read(|session| session.uses_all_members(shell)) || self.awaits_default_endpoints(shell)
    }

    fn awaits_default_endpoints(&self, shell: &str) -> bool {
        let is_new = |session: &Session| {
            shell == session.prompt_shell()
                && !session.uses_all_members(shell)
                && !session.is_guided()
                && !session.world().config().kubeadm
        };
        let is_own =
            !self.is_foreign_session() || self.origin() == super::SessionOrigin::CustomSettings;
        let is_undecided = match self.has_demonstration() {
            true => self.input_count() == 0,
            false => is_own && self.is_untouched(),
        };
        self.keeps_prompt_free() && is_undecided && self.read(is_new)
    }

    /// Records the playground's default of all members, if the user's first command is about to run.
    pub(super) fn record_default_endpoints(&self, shell: &str) {
        if self.awaits_default_endpoints(shell) && !self.read(Session::is_in_past) {
            self.round_up_to_millisecond();
            self.apply(Input::Endpoint {
                shell: shell.to_owned(),
                endpoint: ALL_MEMBERS.to_owned(),
            });
        }
    }

    /// Kills a job with SIGKILL, so that it can release nothing.
    pub fn crash_job(&self, job: &Job) {
        match job.stop.clone() {
            Input::Submit { shell, line } => {
                self.run_or_defer(&shell, vec![line.replacen("kill", "kill -9", 1)]);
            }
            _ => self.apply(Input::Signal {
                shell: job.shell.clone(),
                signal: ctl::job::Signal::Kill,
            }),
        }
    }

    /// Stops a job, as its *Stop* button does.
    pub fn stop_job(&self, job: &Job) {
        match job.stop.clone() {
            Input::Interrupt { shell } => self.interrupt(&shell),
            // `kill` needs a free prompt, and the `&` jobs move along with the user.
            Input::Submit { shell, line } => self.run_or_defer(&shell, vec![line]),
            other => self.apply(other),
        }
    }
}
