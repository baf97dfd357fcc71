//! Chooses the clients that get a row in the cluster picture: the shells, then the jobs in the order in
//! which they started, then the external clients.

use super::LessonOptions;
use crate::i18n::ClusterStrings as _;
use session::{
    FIRST_SHELL,
    model::{EndedJob, Job, JobKind},
    view::{ClientActor, ClientMessage, Power},
};
use ui_host::{
    PanelProps,
    active_shell::active_shell_name,
    host::Session,
    jobs::{describe, named_jobs},
};
use units::Arrange as _;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ClientState {
    #[default]
    Idle,
    Busy,
    /// It is in line for a lock or an election, or reads what the user types.
    Waiting,
    Reconnecting,
    /// It is connected, but gets no responses.
    Unanswered,
    TimedOut,
    Crashed,
    Ended,
}

/// What a row stands for.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Source {
    Shell(String),
    Job(Job),
    Ended(EndedJob),
    /// The empty row that a job has left under the pointer, by the job's run ID.
    Gap(u64),
    /// A real program that is connected through the server, by its index.
    External(usize),
}

pub(super) struct Client {
    pub source: Source,
    pub name: String,
    pub member: Option<usize>,
    pub state: ClientState,
    pub messages: Vec<ClientMessage>,
}

impl Client {
    pub(super) fn job_kind(&self) -> Option<&JobKind> {
        match &self.source {
            Source::Job(Job { kind, .. }) | Source::Ended(EndedJob { kind, .. }) => Some(kind),
            Source::Shell(_) | Source::Gap(_) | Source::External(_) => None,
        }
    }

    pub(super) fn run(&self) -> Option<u64> {
        match self.source {
            Source::Job(Job { run, .. })
            | Source::Ended(EndedJob { run, .. })
            | Source::Gap(run) => Some(run),
            Source::Shell(_) | Source::External(_) => None,
        }
    }

    fn new(source: Source, name: String, member: Option<usize>, state: ClientState) -> Self {
        Self {
            source,
            name,
            member,
            state,
            messages: Vec::new(),
        }
    }
}

fn job_state(pane: &PanelProps, job: &Job) -> ClientState {
    let is_down = |member: usize| pane.host.cluster().members[member].power == Power::Down;
    match job.kind {
        _ if job.is_reconnecting || job.member.is_some_and(is_down) => ClientState::Reconnecting,
        _ if job.is_stalled => ClientState::Unanswered,
        _ if job.is_reading => ClientState::Waiting,
        JobKind::Lock { is_waiting, .. } | JobKind::Election { is_waiting, .. } if is_waiting => {
            ClientState::Waiting
        }
        _ => ClientState::Busy,
    }
}

/// Returns the row of a shell, unless the user has nothing to do with it. `job` runs in its foreground.
fn shell_client(
    pane: &PanelProps,
    staging: Option<&LessonOptions>,
    actor: &ClientActor,
    job: Option<&Job>,
) -> Option<Client> {
    let (host, shell) = (&pane.host, &actor.shell);
    let is_own = host.read(|session| session.prompt_shell() == shell);
    let is_hidden =
        host.read(|session| session.was_shell_left(shell)) || (host.has_single_prompt() && !is_own);
    if is_hidden && (job.is_some() || !actor.is_busy) {
        return None;
    }
    let lesson = staging.filter(|_| !session::is_numbered_shell(shell));
    let name = match lesson {
        _ if is_own && !host.has_named_shells() => pane.words.picture().you.to_owned(),
        Some(lesson) => lesson.client_name(shell),
        None => pane.words.shell_name(shell),
    };
    let next_member = || host.read(|session| session.member_for_next_command(shell));
    // The console reports the outcome of the user's own commands.
    let (member, state) = match (staging, job) {
        (_, Some(job)) if lesson.is_some() => (job.member.or(actor.member), job_state(pane, job)),
        (_, Some(_)) => (next_member(), ClientState::Idle),
        _ if actor.is_busy => (actor.member, ClientState::Busy),
        (Some(_), _) if actor.is_interrupted && shell != FIRST_SHELL => {
            (None, ClientState::Crashed)
        }
        (Some(_), _) if actor.has_timed_out => (actor.member, ClientState::TimedOut),
        (Some(_), _) => (actor.member, ClientState::Idle),
        // A recording is about the command that has just run.
        (None, _) if host.has_demonstration() || host.is_display_only() => {
            (actor.member.or_else(next_member), ClientState::Idle)
        }
        (None, _) => (next_member(), ClientState::Idle),
    };
    let mut client = Client::new(Source::Shell(shell.clone()), name, member, state);
    if job.is_none() || lesson.is_some() {
        client.messages.clone_from(&actor.messages);
    }
    Some(client)
}

/// Returns the clients in the order of their rows. A client that a lesson names has one row, whatever
/// it runs.
pub(super) fn choose_clients(
    pane: &PanelProps,
    staging: Option<&LessonOptions>,
    ended: &[EndedJob],
    gaps: &[u64],
) -> Vec<Client> {
    let (host, words) = (&pane.host, pane.words);
    let (actors, jobs) = (host.read(Session::client_actors), named_jobs(host, words));
    let runs = |actor: &ClientActor, job: &Job| job.shell == actor.shell && !job.is_background;
    let shell = |actor: &ClientActor| {
        let job = jobs.iter().map(|(job, _)| job).find(|job| runs(actor, job));
        shell_client(pane, staging, actor, job)
    };
    let mut clients: Vec<Client> = actors.iter().filter_map(shell).collect();
    let is_shell = |client: &Client, name: &str| matches!(&client.source, Source::Shell(shell) if shell == name);
    // The user's own shell comes first, also when it is a later copy.
    let own = host.read(|session| session.prompt_shell().to_owned());
    clients.arrange_by_key(|client| !is_shell(client, &own));
    // A shell that has a row only while it is busy comes last, where it moves no other row.
    let active = active_shell_name(host);
    let is_passing = |client: &mut Client| match &client.source {
        Source::Shell(shell) if *shell != own && *shell != active => {
            host.has_single_prompt() || host.read(|session| session.was_shell_left(shell))
        }
        _ => false,
    };
    let passing: Vec<Client> = clients.extract_if(.., is_passing).collect();

    let has_row = |job: &Job| {
        staging.is_none() || (session::is_numbered_shell(&job.shell) && !job.is_background)
    };
    let running = jobs.into_iter().filter(|(job, _)| has_row(job));
    let running = running.map(|(job, name)| {
        let actor = actors.iter().find(|actor| runs(actor, &job));
        let (member, state) = (job.member.or_else(|| actor?.member), job_state(pane, &job));
        Client {
            messages: actor.map_or_default(|actor| actor.messages.clone()),
            ..Client::new(Source::Job(job), name, member, state)
        }
    });
    let ended = ended.iter().map(|job| {
        let name = describe(&job.kind, words);
        Client::new(Source::Ended(job.clone()), name, None, ClientState::Ended)
    });
    let mut jobs: Vec<Client> = running.chain(ended).collect();
    for run in gaps {
        if jobs.iter().all(|job| job.run() != Some(*run)) {
            jobs.push(Client::new(
                Source::Gap(*run),
                String::new(),
                None,
                ClientState::Idle,
            ));
        }
    }
    jobs.arrange_by_key(Client::run);
    clients.extend(jobs);

    let cluster = host.cluster();
    let external = cluster
        .clients
        .iter()
        .filter(|client| client.shell.is_none());
    clients.extend(external.enumerate().map(|(index, client)| {
        let state = match client.busy {
            true => ClientState::Busy,
            false => ClientState::Idle,
        };
        let name = client.title.clone();
        Client::new(Source::External(index), name, client.member, state)
    }));
    clients.extend(passing);
    clients
}
