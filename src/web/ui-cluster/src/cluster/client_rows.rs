//! Draws each client as a row of HTML with its name, state and buttons, and as a wire to its member.

use yew::prelude::*;

use super::{
    ClusterRenderer,
    client_list::Rows,
    clients::{Client, ClientState, Source},
};
use session::{
    model::{EndedJob, Job, JobKind},
    view::Power,
};
use ui_base::{
    command::UiCommand,
    drawing::{geometry::wires::Wire, svg},
    platform::focus,
};
use ui_host::{
    active_shell::active_shell_name,
    follow::Subject,
    host::{Host, Session, use_host_value},
};

/// The saved state that lists the run IDs of the ended jobs that the user has dismissed.
const DISMISSED_KEY: &str = "dismissed-jobs";

/// Returns the ended jobs that still have a row.
#[hook]
pub(super) fn use_ended_jobs(host: &Host, is_wanted: bool) -> Vec<EndedJob> {
    let dismissed = use_host_value(host, |host| host.panel_state(DISMISSED_KEY));
    let version = is_wanted.then(|| {
        let log = host.read(|session| (session.console_version(), session.next_entry_id()));
        (host.session_id(), host.navigation_count(), log)
    });
    let ended = use_memo(version, |version| {
        version.map_or_default(|_| host.read(Session::ended_jobs))
    });
    let is_kept = |job: &&EndedJob| !dismissed.split(' ').any(|run| run.parse() == Ok(job.run));
    ended.iter().filter(is_kept).cloned().collect()
}

/// Returns what the inspector shows for a job: the lease that it renews, or else its watch.
fn subject_of(session: &Session, job: &Job) -> Option<Subject> {
    let watch = || {
        let (member, revision) = (session.best_informed_member(), session.cluster().revision);
        let activity = session.activity_at_columns(member, &[revision]);
        let lane = activity.watches.iter().rfind(|lane| lane.is_of(job))?;
        Some(Subject::of_watch(lane))
    };
    job.leases
        .first()
        .copied()
        .map(Subject::Lease)
        .or_else(watch)
}

/// Returns the value of `data-client`, which gives a job the color that it has in the console.
fn color_name(client: &Client) -> &'static str {
    match client.job_kind() {
        Some(JobKind::Watching { .. }) => "watch",
        Some(JobKind::Renewing { .. } | JobKind::Lock { .. } | JobKind::Election { .. }) => "lease",
        Some(JobKind::Program(_) | JobKind::Command(_)) => "other",
        None => "shell",
    }
}

const fn state_name(state: ClientState) -> &'static str {
    match state {
        ClientState::Idle => "idle",
        ClientState::Busy => "busy",
        ClientState::Waiting => "waiting",
        ClientState::Reconnecting | ClientState::Unanswered => "troubled",
        ClientState::TimedOut | ClientState::Crashed => "failed",
        ClientState::Ended => "ended",
    }
}

impl ClusterRenderer<'_> {
    /// Returns `None` if the client has no member, its row is out of view, or there is no room for wires.
    pub(super) fn wire(&self, row: usize) -> Option<Wire> {
        Wire::new(
            self.layout,
            self.list.anchor(row)?,
            self.clients[row].member?,
        )
    }

    pub(super) fn render_wires(&self) -> Html {
        let wire = |(row, client): (usize, &Client)| {
            let path = self.wire(row)?.to_svg_path();
            let class = match self.cluster.members[client.member?].power {
                Power::Up => "client-thread",
                Power::Down | Power::Frozen => "client-thread silent",
            };
            Some(
                html! { <g data-client={color_name(client)} data-state={state_name(client.state)}>{ svg::path(class, path) }</g> },
            )
        };
        html! { <g class="client-wires" aria-hidden="true">{ for self.clients.iter().enumerate().filter_map(wire) }</g> }
    }

    pub(super) fn render_client_rows(
        &self,
        node: NodeRef,
        scale: f64,
        on_scroll: Callback<f64>,
    ) -> Html {
        let hidden = self.clients.len() - self.list.visible;
        let onscroll = on_scroll.reform(move |event: Event| {
            f64::from(
                event
                    .target_unchecked_into::<web_sys::Element>()
                    .scroll_top(),
            ) / scale
        });
        let gaps = self.gaps.setter();
        let onmouseleave = move |_| gaps.set(Vec::new());
        html! {
            <div class="client-list" ref={node} {onmouseleave} data-lines={if self.list.has_two_lines { "2" } else { "1" }}
                data-lone={(self.list.rows == Rows::Lone).then_some("true")} data-headed={self.list.has_heading().then_some("true")}>
                if self.list.has_heading() { <h3 aria-hidden="true">{ self.words.clients }</h3> }
                <ul aria-label={self.words.clients} tabindex={(hidden > 0).then_some("0")} {onscroll}>
                    { for self.clients.iter().map(|client| self.render_row(client)) }
                </ul>
                if hidden > 0 { <p>{ (self.words.more_clients)(hidden) }</p> }
                if self.list.has_heading() && self.clients.len() == 1 { <small>{ self.words.no_other_clients }</small> }
            </div>
        }
    }

    fn render_row(&self, client: &Client) -> Html {
        let (words, name) = (self.words, &client.name);
        let trouble = match client.state {
            ClientState::Idle | ClientState::Busy | ClientState::Waiting => None,
            ClientState::Reconnecting => Some(words.reconnecting),
            ClientState::Unanswered => Some(words.unanswered),
            ClientState::TimedOut => Some(words.timed_out),
            ClientState::Crashed => Some(words.crashed),
            ClientState::Ended => Some(words.ended),
        };
        let member = client.member.map(|member| self.cluster.member_name(member));
        let unwired =
            member.filter(|_| self.layout.ports.is_empty() && self.list.rows != Rows::Lone);
        let note = trouble
            .map(str::to_owned)
            .or(unwired.map(|member| format!("→ {member}")));
        // A key that is too long loses its start, which it shares with other keys.
        let (verb, key) = match (client.job_kind(), name.split_once(' ')) {
            (Some(JobKind::Watching { .. } | JobKind::Renewing { .. }), Some((verb, key))) => {
                (verb, Some(key))
            }
            _ => (name.as_str(), None),
        };
        let content = html! {
            <>
                <span class="learn-client__name"><b>{ verb }</b>if let Some(key) = key { { " " }<span><bdi>{ key }</bdi></span> }</span>
                if let Some(note) = note { <small>{ " " }{ note }</small> }
            </>
        };
        let title = match (trouble, member) {
            (None, Some(member)) => (words.connected_to)(name, member),
            _ => name.clone(),
        };
        let key = match &client.source {
            Source::Shell(shell) => format!("shell {shell}"),
            Source::External(index) => format!("external {index}"),
            Source::Gap(run) => {
                return html! { <li key={run.to_string()} class="client-list__gap" aria-hidden="true" /> };
            }
            Source::Job(Job { run, .. }) | Source::Ended(EndedJob { run, .. }) => run.to_string(),
        };
        let test_id = self
            .represented_shell(client)
            .map(|shell| format!("shell-{shell}"));
        let (is_pressed, occupied_shell) = match &client.source {
            Source::Shell(shell) => (Some(*shell == active_shell_name(&self.pane.host)), None),
            Source::Job(job) if !job.is_background => (None, Some(job.shell.clone())),
            _ => (None, None),
        };
        let job = client.run().filter(|_| client.state != ClientState::Ended);
        html! {
            <li {key} class="learn-client" data-client={color_name(client)} data-state={state_name(client.state)}
                data-job={job.map(|run| run.to_string())} data-occupies={occupied_shell}>
                if let Some(onclick) = self.select_handler(client) {
                    <button type="button" class="learn-client__label" data-testid={test_id} aria-pressed={is_pressed.map(|is_pressed| is_pressed.to_string())} {title} {onclick}>{ content }</button>
                } else {
                    <span class="learn-client__label" {title}>{ content }</span>
                }
                if self.is_playground { { for self.render_actions(client) } }
            </li>
        }
    }

    /// Whether the user can choose the shell to type in.
    fn offers_shells(&self) -> bool {
        let host = &self.pane.host;
        let is_open = |client: &&Client| matches!(&client.source, Source::Shell(shell) if !host.read(|session| session.was_shell_left(shell)));
        !host.has_single_prompt() && self.clients.iter().filter(is_open).count() > 1
    }

    /// Returns the shell that a row stands for: its own, or that of its job if that shell offers no row.
    fn represented_shell<'a>(&self, client: &'a Client) -> Option<&'a String> {
        match &client.source {
            Source::Shell(shell) => Some(shell),
            Source::Job(job) if !job.is_background => {
                let source = Source::Shell(job.shell.clone());
                let has_row =
                    self.offers_shells() && self.clients.iter().any(|other| other.source == source);
                (!has_row).then_some(&job.shell)
            }
            Source::Job(_) | Source::Ended(_) | Source::Gap(_) | Source::External(_) => None,
        }
    }

    fn select_handler(&self, client: &Client) -> Option<Callback<MouseEvent>> {
        let (host, select) = (self.pane.host.clone(), self.pane.follow.select.clone());
        match client.source.clone() {
            _ if !self.is_playground => None,
            Source::Job(job) => Some(Callback::from(move |_| {
                host.dispatch(UiCommand::ShowJob(job.run));
                select.emit(host.read(|session| subject_of(session, &job)));
            })),
            Source::Shell(shell) if self.offers_shells() => {
                Some(host.on_click(UiCommand::ShowShell(Some(shell))))
            }
            _ => None,
        }
    }

    fn render_actions(&self, client: &Client) -> Vec<Html> {
        let words = self.words;
        let button = |act: &'static str, [text, verb]: [&str; 2], perform: Box<dyn Fn(&Host)>| {
            let (host, gaps, run) = (self.pane.host.clone(), self.gaps.clone(), client.run());
            let onclick = move |event: MouseEvent| {
                // The keyboard's clicks have no count.
                if event.detail() > 0 {
                    gaps.set(gaps.iter().copied().chain(run).collect());
                }
                perform(&host);
                // The button is about to go.
                focus::focus_prompt();
            };
            html! { <button type="button" class="learn-client__action" data-act={act} aria-label={format!("{verb} {}", client.name)} {onclick}>{ text }</button> }
        };
        match client.source.clone() {
            Source::Job(Job { run, kind, .. }) => {
                // The job may have changed since this render.
                let end = |end: fn(&Host, &Job)| {
                    Box::new(move |host: &Host| {
                        let jobs = host.read(Session::jobs);
                        jobs.iter()
                            .filter(|job| job.run == run)
                            .for_each(|job| end(host, job));
                    })
                };
                // A watch or a renewal has nothing to release, so killing it is the same as stopping it.
                let can_release =
                    !matches!(kind, JobKind::Watching { .. } | JobKind::Renewing { .. });
                let kill = can_release
                    .then(|| button("kill-job", [words.kill_client; 2], end(Host::crash_job)));
                let stop = button("stop-job", [words.stop_client; 2], end(Host::stop_job));
                kill.into_iter().chain([stop]).collect()
            }
            Source::Ended(EndedJob { run, line, .. }) => {
                let restart = move |host: &Host| {
                    host.run_or_defer(&active_shell_name(host), vec![line.clone()]);
                };
                let dismiss = move |host: &Host| {
                    host.set_panel_state(
                        DISMISSED_KEY,
                        format!("{} {run}", host.panel_state(DISMISSED_KEY)),
                    );
                    host.notify_changed();
                };
                vec![
                    button(
                        "restart-job",
                        [words.start_again, &format!("{}:", words.start_again)],
                        Box::new(restart),
                    ),
                    button("dismiss-job", ["×", words.dismiss], Box::new(dismiss)),
                ]
            }
            Source::Shell(_) | Source::Gap(_) | Source::External(_) => Vec::new(),
        }
    }
}
