//! Chooses the clients that the Learn view draws, and their labels.

use super::LessonOptions;
use crate::i18n::ClusterStrings as _;
use session::{FIRST_SHELL, view::ClientActor};
use ui_base::{drawing::geometry::text::elide_middle, labels};
use ui_host::{
    PanelProps, host::Session, jobs::jobs_shown_by_name, visible_shells::active_shell_name,
};

const MAX_CLIENTS: usize = 6;
/// A job's name is wrapped if it is longer than this.
const LINE_CHARS_MAX: usize = 9;

pub(super) struct ClientLabel {
    pub text: String,
    /// Whether the client is a job that gets no responses.
    pub is_stalled: bool,
}

/// Breaks a name at its first space.
fn wrap(name: &str) -> String {
    match name
        .split_once(' ')
        .filter(|_| name.chars().count() > LINE_CHARS_MAX)
    {
        Some((first, rest)) => format!("{}\n{}", elide_middle(first, 12), elide_middle(rest, 18)),
        None => elide_middle(name, 12),
    }
}

/// Returns each shell and background job with its label. If there are too many, idle shells are
/// left out first, and never the one that the user types in.
pub(super) fn choose_clients(
    pane: &PanelProps,
    staging: Option<&LessonOptions>,
) -> Vec<(ClientActor, ClientLabel)> {
    let (actors, active) = (
        pane.host.read(Session::client_actors),
        active_shell_name(&pane.host),
    );
    let jobs = if staging.is_some() {
        Vec::new()
    } else {
        jobs_shown_by_name(&pane.host, pane.words)
    };
    let job_of = |actor: &ClientActor| {
        jobs.iter()
            .find(|(job, _)| job.shell == actor.shell && !job.is_background)
    };
    let free_shells = actors
        .iter()
        .filter(|actor| job_of(actor).is_none())
        .count();
    let text = |actor: &ClientActor| match (staging, job_of(actor)) {
        (_, Some((job, name))) if actor.shell.starts_with("shell ") => {
            wrap(&labels::job_label(job, name, pane.words))
        }
        (Some(_), _) if actor.shell == FIRST_SHELL => pane.words.picture().you.to_owned(),
        (Some(staging), _) if !actor.shell.starts_with("shell ") => {
            staging.client_name(&actor.shell)
        }
        (None, _)
            if actor.shell == active && (free_shells == 1 || actor.shell.starts_with("shell ")) =>
        {
            pane.words.picture().you.to_owned()
        }
        _ => elide_middle(&pane.words.shell_name(&actor.shell), 12),
    };
    let label = |actor: &ClientActor| ClientLabel {
        text: text(actor),
        is_stalled: job_of(actor).is_some_and(|(job, _)| job.is_stalled),
    };
    let mut clients: Vec<_> = actors
        .iter()
        .map(|actor| (actor.clone(), label(actor)))
        .collect();
    for (job, name) in jobs.iter().filter(|(job, _)| job.is_background) {
        clients.push((
            ClientActor {
                member: job.member,
                is_busy: true,
                ..ClientActor::default()
            },
            ClientLabel {
                text: wrap(&labels::job_label(job, name, pane.words)),
                is_stalled: job.is_stalled,
            },
        ));
    }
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
