//! The row of clients and jobs in the head of a lesson's console, whose step may show no cluster picture.
//! A client's chip chooses who types. A job's chip filters the transcript to its job, and has a *Stop*
//! button. The playground has the rows of its cluster picture instead.

use yew::prelude::*;

use super::{Change, clients::Clients};
use crate::i18n::TerminalStrings as _;
use session::model::{Job, JobKind};
use ui_base::{
    command::UiCommand,
    components::{Button, Size, Variant},
    labels::job_label,
    platform::focus,
};
use ui_host::PanelProps;

/// Returns the value of `data-client`, which gives a client the color that it has in the pictures.
pub(super) const fn color_name(kind: &JobKind) -> &'static str {
    match kind {
        JobKind::Watching { .. } => "watch",
        JobKind::Renewing { .. } | JobKind::Lock { .. } | JobKind::Election { .. } => "lease",
        _ => "other",
    }
}

pub(super) struct Chips<'a> {
    pub pane: &'a PanelProps,
    pub clients: &'a Clients<'a>,
    pub jobs: &'a [(Job, String)],
    /// The shell that the prompt types into.
    pub active: &'a str,
    /// The run ID of the job that the transcript is filtered to.
    pub selected: Option<u64>,
    pub change: &'a Callback<Change>,
}

impl Chips<'_> {
    pub(super) fn is_empty(&self) -> bool {
        self.jobs.is_empty() && self.clients.choices.is_empty()
    }

    pub(super) fn render(&self) -> Html {
        let choices = &self.clients.choices;
        let runs_in = |job: &Job, shell: &String| job.shell == *shell && !job.is_background;
        let clients = choices.iter().map(|shell| {
            let job = self.jobs.iter().find(|(job, _)| runs_in(job, shell));
            self.render_chip(Some(shell), job)
        });
        let others = self
            .jobs
            .iter()
            .filter(|(job, _)| !choices.iter().any(|shell| runs_in(job, shell)));
        html! {
            if !self.is_empty() {
                <div class="jobs" role="group" aria-label={self.pane.words.console().jobs}>
                    { for clients.chain(others.map(|job| self.render_chip(None, Some(job)))) }
                </div>
            }
        }
    }

    /// Renders the chip of a client, of a job, or of a client with the job that occupies it.
    fn render_chip(&self, client: Option<&String>, named_job: Option<&(Job, String)>) -> Html {
        let (strings, job) = (self.pane.words.console(), named_job.map(|(job, _)| job));
        let run = job.map(|job| job.run);
        // A lesson's client takes no commands while it runs a job.
        let (is_pressed, title, onclick) = match client.filter(|_| job.is_none()) {
            Some(shell) => (
                shell == self.active,
                strings.type_as,
                self.pane
                    .host
                    .on_click(UiCommand::ShowShell(Some(shell.clone()))),
            ),
            None => {
                let filter = Change::Filter(run.filter(|_| self.selected != run));
                (
                    self.selected == run,
                    strings.filter,
                    self.change.reform(move |_| filter.clone()),
                )
            }
        };
        let foreground = job.filter(|job| !job.is_background).map(|job| &job.shell);
        let is_waiting = job.is_some_and(|job| {
            job.is_reading
                || matches!(
                    job.kind,
                    JobKind::Lock {
                        is_waiting: true,
                        ..
                    } | JobKind::Election {
                        is_waiting: true,
                        ..
                    }
                )
        });
        let names = client.map(|shell| self.clients.name(shell)).into_iter();
        let names: Vec<_> = names
            .chain(named_job.map(|(job, name)| job_label(job, name, self.pane.words)))
            .collect();
        let key = client.map_or_else(
            || format!("job {}", run.unwrap_or_default()),
            |shell| format!("client {shell}"),
        );
        html! {
            <span {key} class="job" data-client={job.map_or("idle", |job| color_name(&job.kind))}
                data-stalled={job.is_some_and(|job| job.is_stalled).then_some("true")} data-waiting={is_waiting.then_some("true")}>
                <button type="button" class="job__name" aria-pressed={is_pressed.to_string()} {title} aria-description=""
                    data-testid={client.or(foreground).map(|shell| format!("shell-{shell}"))} {onclick}>
                    <span title={(client.is_some() && named_job.is_some()).then(|| names.join(" · "))}>{ names.join(" · ") }</span>
                </button>
                if let Some((job, name)) = named_job { { self.render_stop_button(job.run, name) } }
            </span>
        }
    }

    fn render_stop_button(&self, run: u64, name: &str) -> Html {
        let (host, strings) = (self.pane.host.clone(), self.pane.words.console());
        let onclick = move |_| {
            // The job may have changed since this render, and its button is about to go.
            let jobs = host.read(session::Session::jobs);
            jobs.iter()
                .filter(|job| job.run == run)
                .for_each(|job| host.stop_job(job));
            focus::focus_prompt();
        };
        html! { <button type="button" class="job__stop" aria-label={(strings.stop_job)(name)} {onclick}>{ strings.stop }</button> }
    }

    /// Says that the transcript shows only the client or the job `name`.
    pub(super) fn render_filter(&self, name: &str) -> Html {
        let strings = self.pane.words.console();
        html! {
            <p class="jobs__filter">
                <span>{ (strings.filtered)(name) }</span>
                <Button variant={Variant::Quiet} size={Size::Small} onclick={self.change.reform(|_| Change::Filter(None))}>{ strings.show_all }</Button>
            </p>
        }
    }
}
