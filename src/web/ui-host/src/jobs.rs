//! Gives each job the one name that the console, the cluster diagram and the inspector show. The
//! shell keeps its own name, because that is part of the state hash.

use crate::host::{Host, Session};
use session::model::{Job, JobKind};
use ui_base::{
    drawing::{formatting::escape_key, geometry::text::elide_middle},
    i18n::Strings,
};

const KEY_COLUMNS_MAX: usize = 48;

/// Returns the name of a kind of job.
pub fn describe(kind: &JobKind, words: &Strings) -> String {
    match kind {
        JobKind::Renewing { letter } => (words.labels.renewing)(letter),
        JobKind::Watching { key } if key[..] == [0] => (words.labels.watching)("*"),
        JobKind::Watching { key } => {
            (words.labels.watching)(&elide_middle(&escape_key(key), KEY_COLUMNS_MAX))
        }
        JobKind::Lock { letter, is_waiting } => (words.labels.lock_job)(letter, *is_waiting),
        JobKind::Election { letter, is_waiting } => {
            (words.labels.election_job)(letter, *is_waiting)
        }
        JobKind::Program(title) | JobKind::Command(title) => title.clone(),
    }
}

/// Returns the first key of the lease that a job renews, unless a lesson calls that lease by its label.
fn renewed_key(host: &Host, job: &Job) -> Option<String> {
    let is_named = matches!(job.kind, JobKind::Renewing { .. }) && !host.read(Session::is_guided);
    let lease = job
        .leases
        .first()
        .filter(|_| is_named && host.staged_player().is_none() && !host.is_display_only())?;
    host.read(|session| {
        let state = session
            .world()
            .node(session.best_informed_member())?
            .state();
        let key = state.lessor.get(*lease)?.keys.iter().next()?;
        Some(elide_middle(&escape_key(key), KEY_COLUMNS_MAX))
    })
}

/// Returns the jobs with their names. Jobs that do the same are numbered. Only the playground treats an
/// ordinary command as a job because it is slow.
pub fn named_jobs(host: &Host, words: &Strings) -> Vec<(Job, String)> {
    let is_shown = |job: &Job| {
        !matches!(job.kind, JobKind::Command(_))
            || job.is_background
            || host.is_taken(&job.shell)
            || host.read(|session| session.was_shell_left(&job.shell))
    };
    let name = |job: Job| {
        let by_key = renewed_key(host, &job).map(|key| (words.labels.renewing_key)(&key));
        let name = match (
            by_key.unwrap_or_else(|| describe(&job.kind, words)),
            job.number,
        ) {
            (name, 1) => name,
            (name, number) => format!("{name} ({number})"),
        };
        (job, name)
    };
    let jobs = host.read(Session::jobs).into_iter();
    jobs.filter(is_shown).map(name).collect()
}
