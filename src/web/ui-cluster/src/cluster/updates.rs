//! Decides when the cluster picture renders again.

use yew::prelude::*;

use session::{
    PaneData,
    model::Job,
    view::{Message, Power},
};
use ui_host::{
    PanelProps,
    active_shell::active_shell_name,
    host::{Host, Session, use_host_value},
};

/// Changes whenever the picture would.
#[derive(PartialEq)]
enum Stamp {
    /// Any event may move a message.
    Detailed(Host),
    /// At full speed the playground draws no messages, so a heartbeat changes nothing.
    Coarse {
        logs: Host,
        progress: u64,
        jobs: Vec<Job>,
        /// With *Messages*: those in flight, and whether the clock runs.
        messages: Option<(Vec<Message>, bool)>,
        /// Each running member's election timer, if it is drawn, and its votes.
        elections: Vec<(u64, usize)>,
        stalled: Vec<((usize, usize), usize)>,
    },
}

impl Stamp {
    fn new(host: &Host, (is_playground, shows_protocol): (bool, bool)) -> Self {
        if !(is_playground || shows_protocol) || !host.animation_frame().is_fast() {
            return Self::Detailed(host.handle_for(PaneData::Cluster));
        }
        let cluster = host.cluster();
        let running = cluster
            .members
            .iter()
            .filter(|member| member.power == Power::Up);
        Self::Coarse {
            logs: host.handle_for(PaneData::Log),
            progress: host.read(Session::progress_digest),
            jobs: host.read(Session::jobs),
            messages: shows_protocol
                .then(|| (cluster.messages.clone(), host.clock().is_advancing())),
            stalled: host.read(Session::stalled_links),
            elections: running
                .map(|member| {
                    let is_late = super::members::is_timer_drawn(member);
                    let timer = u64::from(member.election_elapsed) * u64::from(is_late);
                    (timer, member.votes.len())
                })
                .collect(),
        }
    }
}

/// Like [`ui_host::use_panel_updates`], but skips the events that the picture does not show.
#[hook]
pub(super) fn use_picture_updates(props: &super::Props) -> PanelProps {
    let (pane, kind) = (&props.pane, (props.is_playground, props.shows_protocol));
    let stamp = use_state_eq(|| Stamp::new(&pane.host, kind)).setter();
    // The rows of the shells
    use_host_value(&pane.host, |host| {
        let shells = host.read(Session::shells).len();
        (shells, active_shell_name(host), host.has_single_prompt())
    });
    let host = pane.host.clone();
    use_effect_with(kind, move |&kind| {
        let update = Callback::from(move |host| stamp.set(Stamp::new(&host, kind)));
        update.emit(host.clone());
        let id = host.subscribe(PaneData::Cluster, update);
        move || host.unsubscribe(id)
    });
    PanelProps {
        host: pane.host.handle_for(PaneData::Cluster),
        ..pane.clone()
    }
}
