//! Chooses the clients that the cluster picture draws, and their labels.

use super::LessonOptions;
use crate::i18n::ClusterStrings as _;
use session::{
    model::{Job, JobKind},
    view::ClientActor,
};
use ui_base::{drawing::geometry::text::elide_middle, i18n::Strings, labels};
use ui_host::{PanelProps, active_shell::active_shell_name, host::Session, jobs::named_jobs};

const MAX_CLIENTS: usize = 6;
/// The length to which the second line of a job's name is shortened, normally and in a narrow picture.
const SUBJECT_CHARS_MAX: [usize; 2] = [18, 11];
/// The length of each line of a command's label.
const COMMAND_CHARS_MAX: usize = 12;
/// A job's name is wrapped if it is longer than this.
const LINE_CHARS_MAX: usize = 9;

#[derive(Default)]
pub(super) struct ClientLabel {
    pub text: String,
    /// Whether the client is a job that gets no responses.
    pub is_stalled: bool,
    /// The value of `data-client`, which gives a job the color of its chip in the console.
    pub color: Option<&'static str>,
    /// The run ID of the client's job.
    pub run: Option<u64>,
}

/// Breaks a name at its first space.
fn wrap(name: &str, is_narrow: bool) -> String {
    let subject_chars = SUBJECT_CHARS_MAX[usize::from(is_narrow)];
    match name
        .split_once(' ')
        .filter(|_| name.chars().count() > LINE_CHARS_MAX)
    {
        Some((first, rest)) => format!(
            "{}\n{}",
            elide_middle(first, 12),
            elide_middle(rest, subject_chars)
        ),
        None => elide_middle(name, 12),
    }
}

/// Breaks a command line between words, and keeps its start, as its chip does.
fn wrap_command(command: &str) -> String {
    let spaces = command.match_indices(' ').map(|(index, _)| index);
    let Some(end) = spaces
        .take_while(|index| *index <= COMMAND_CHARS_MAX)
        .last()
    else {
        return elide_middle(command, COMMAND_CHARS_MAX);
    };
    let mut rest = command[end + 1..].chars();
    let mut second = String::from_iter(rest.by_ref().take(COMMAND_CHARS_MAX - 1));
    second.extend(rest.next().map(|_| '…'));
    format!("{}\n{second}", &command[..end])
}

fn job_label(job: &Job, name: &str, is_narrow: bool, words: &Strings) -> ClientLabel {
    ClientLabel {
        text: match job.kind {
            JobKind::Command(_) => wrap_command(name),
            _ => wrap(&labels::job_label(job, name, words), is_narrow),
        },
        run: Some(job.run),
        is_stalled: job.is_stalled,
        color: match job.kind {
            JobKind::Watching { .. } => Some("watch"),
            JobKind::Lock {
                is_waiting: true, ..
            }
            | JobKind::Election {
                is_waiting: true, ..
            } => Some("waiting"),
            JobKind::Renewing { .. } | JobKind::Lock { .. } | JobKind::Election { .. } => {
                Some("lease")
            }
            _ => None,
        },
    }
}

/// Returns the real clients that are connected through the server.
fn external_clients(pane: &PanelProps) -> Vec<(ClientActor, ClientLabel)> {
    let cluster = pane.host.cluster();
    let external = cluster
        .clients
        .iter()
        .filter(|client| client.shell.is_none());
    external
        .map(|client| {
            let actor = ClientActor {
                member: client.member,
                is_busy: client.busy,
                ..ClientActor::default()
            };
            let label = ClientLabel {
                text: elide_middle(&client.title, 12),
                ..ClientLabel::default()
            };
            (actor, label)
        })
        .collect()
}

/// Returns the playground's clients: the user, the jobs, and the other shells while they are busy.
pub(super) fn choose_playground_clients(
    pane: &PanelProps,
    is_narrow: bool,
) -> Vec<(ClientActor, ClientLabel)> {
    let (host, active) = (&pane.host, active_shell_name(&pane.host));
    let (actors, jobs) = (
        host.read(Session::client_actors),
        named_jobs(host, pane.words),
    );
    let runs = |actor: &ClientActor, job: &Job| job.shell == actor.shell && !job.is_background;
    let runs_job = |actor: &ClientActor| jobs.iter().any(|(job, _)| runs(actor, job));
    let label = |text| ClientLabel {
        text,
        ..ClientLabel::default()
    };
    let waiting = actors
        .iter()
        .find(|actor| actor.shell == active && actor.is_busy && !runs_job(actor));
    let user = waiting.cloned().unwrap_or_else(|| ClientActor {
        member: host.read(|session| session.member_for_next_command(&active)),
        ..ClientActor::default()
    });
    let mut clients = vec![(user, label(pane.words.picture().you.to_owned()))];
    clients.extend(jobs.iter().map(|(job, name)| {
        let actor = actors.iter().find(|actor| runs(actor, job));
        let actor = ClientActor {
            member: job.member.or_else(|| actor?.member),
            is_busy: true,
            ..actor.cloned().unwrap_or_default()
        };
        (actor, job_label(job, name, is_narrow, pane.words))
    }));
    let others = actors
        .iter()
        .filter(|actor| actor.is_busy && actor.shell != active && !runs_job(actor));
    clients.extend(others.map(|actor| {
        let text = elide_middle(&pane.words.shell_name(&actor.shell), 12);
        (actor.clone(), label(text))
    }));
    clients.extend(external_clients(pane));
    clients.truncate(MAX_CLIENTS);
    clients
}

/// Returns each shell, background job and external client with its label. If there are too many, idle
/// ones are left out first, and never the one that the user types in. With `Mode::Workbench`, the
/// shells keep their own names.
pub(super) fn choose_clients(
    pane: &PanelProps,
    staging: Option<&LessonOptions>,
    shows_protocol: bool,
) -> Vec<(ClientActor, ClientLabel)> {
    let (host, active) = (&pane.host, active_shell_name(&pane.host));
    let (jobs, own) = (
        named_jobs(host, pane.words),
        host.read(|session| session.prompt_shell().to_owned()),
    );
    let plain = |text: String| ClientLabel {
        text,
        ..ClientLabel::default()
    };
    let label_job = |job: &Job, name: &str| {
        let mut label = job_label(job, name, false, pane.words);
        // Its boxes have room for one line.
        if shows_protocol {
            label.text = elide_middle(&label.text.replace('\n', " "), 16);
        }
        label
    };
    let labeled = |actor: ClientActor| {
        let is_left = host.read(|session| session.was_shell_left(&actor.shell));
        let job = jobs
            .iter()
            .find(|(job, _)| job.shell == actor.shell && !job.is_background);
        let label = match (staging, job) {
            (_, None) if is_left && !actor.is_busy => return None,
            (_, Some((job, name)))
                if session::is_numbered_shell(&actor.shell) && (is_left || staging.is_none()) =>
            {
                label_job(job, name)
            }
            _ if actor.shell == own && host.is_learn_view() => {
                plain(pane.words.picture().you.to_owned())
            }
            (Some(staging), _) if !session::is_numbered_shell(&actor.shell) => {
                plain(staging.client_name(&actor.shell))
            }
            _ => ClientLabel {
                is_stalled: staging.is_none() && job.is_some_and(|(job, _)| job.is_stalled),
                ..plain(elide_middle(&pane.words.shell_name(&actor.shell), 12))
            },
        };
        Some((actor, label))
    };
    let mut clients: Vec<_> = host
        .read(Session::client_actors)
        .into_iter()
        .filter_map(labeled)
        .collect();
    let connected = |member, is_busy| ClientActor {
        member,
        is_busy,
        ..ClientActor::default()
    };
    let background = jobs
        .iter()
        .filter(|(job, _)| job.is_background && staging.is_none());
    clients
        .extend(background.map(|(job, name)| (connected(job.member, true), label_job(job, name))));
    clients.extend(external_clients(pane));
    while clients.len() > MAX_CLIENTS {
        let last = |may_be_busy: bool| {
            clients
                .iter()
                .rposition(|(actor, _)| actor.shell != active && (may_be_busy || !actor.is_busy))
        };
        clients.remove(last(false).or(last(true)).unwrap_or(0));
    }
    clients
}
