//! The cluster picture, which every screen draws: the clients' rows, the members, their links and a
//! status line. *Messages* adds the parts in `protocol`.

mod captions;
mod client_list;
mod client_rows;
mod clients;
mod commit_animation;
mod condition;
mod footer;
mod members;
mod messages;
pub mod status_line;
mod updates;

use std::cell::RefCell;

use yew::prelude::*;

use crate::{
    cluster::commit_animation::use_commit_animation,
    diagram::{
        controls::{render_open_menu, use_overlay},
        cut_gesture::{pointer_handlers, render_cut_preview},
        flight::animate_messages,
        overlay::{MenuContext, Overlay, StageAction},
        short_menu::render_move_menu,
    },
    i18n::{ClusterStrings as _, picture::Picture as Words},
    protocol::{
        animation::animate_frame,
        message::{MessageLayer, render_messages},
    },
};
use client_list::{ClientList, Rows};
use lesson::{Text, puzzle::Move};
use messages::AnimatedMessage;
use session::{
    FIRST_SHELL,
    view::{Cluster, LogTail},
};
use ui_base::{
    drawing::{
        geometry::{
            Size,
            members::{Layout, MIN_FONT},
            svg_number,
        },
        measure::use_picture_size,
        spotlight::{Spotlight, use_spotlight},
    },
    platform::browser,
};
use ui_host::{PanelProps, host::motion::use_animation};
use units::Micros;

/// The size assumed for the diagram until its element has been measured.
pub const DEFAULT_SIZE: Size = Size::new(860.0, 260.0);
/// The number of entries read from the end of each member's log.
const LOG_TAIL_LEN: u64 = 10;

/// The settings of the cluster diagram during a lesson or the tour.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonOptions {
    /// Whether the user can click members and links to inject faults.
    pub is_interactive: bool,
    /// Whether a click on the leader continues the tour instead of opening a menu.
    pub leader_continues: bool,
    /// Pairs of a shell name and its translated display name.
    pub client_names: Vec<(String, String)>,
    /// Whether to keep room for the rows of clients that have yet to appear.
    pub expects_clients: bool,
    /// In a puzzle, the possible moves. They replace the usual faults.
    pub moves: Option<Vec<Move>>,
}

impl LessonOptions {
    /// Creates settings for an interactive diagram, with the lesson's client names translated into
    /// the user's language.
    pub fn with_clients(clients: &[Text], strings: &ui_base::i18n::Strings) -> Self {
        let name = |text: &Text| (text.en.clone(), (strings.labels.text)(text).to_owned());
        let own = (FIRST_SHELL.to_owned(), strings.picture().you.to_owned());
        Self {
            is_interactive: true,
            leader_continues: false,
            moves: None,
            expects_clients: !clients.is_empty(),
            client_names: clients.iter().map(name).chain([own]).collect(),
        }
    }

    pub fn client_name(&self, shell: &str) -> String {
        let known = self.client_names.iter().find(|(name, _)| name == shell);
        known.map_or(shell, |(_, translated)| translated).to_owned()
    }
}

struct ClusterRenderer<'a> {
    pane: &'a PanelProps,
    words: &'static Words,
    staging: Option<&'a LessonOptions>,
    cluster: &'a Cluster,
    clients: Vec<clients::Client>,
    /// The jobs whose rows keep their room until the pointer leaves the list, so that no other job's button
    /// moves under it.
    gaps: UseStateHandle<Vec<u64>>,
    list: ClientList,
    shows_protocol: bool,
    is_log_shown: bool,
    is_playground: bool,
    logs: Vec<LogTail>,
    /// See [`session::Session::stalled_links`].
    stalled: Vec<((usize, usize), usize)>,
    layout: &'a Layout,
    on_act: Callback<StageAction>,
    spotlight: Spotlight,
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    pub staging: Option<LessonOptions>,
    /// Whether this is the playground's picture. It has fault buttons, and a click on a member opens the
    /// inspector instead of a menu.
    #[prop_or_default]
    pub is_playground: bool,
    /// Whether the playground's picture also shows every message and timer.
    #[prop_or_default]
    pub shows_protocol: bool,
    /// Whether the Raft logs are on the screen too.
    #[prop_or_default]
    pub is_log_shown: bool,
}

/// Returns the messages to animate. The simulation doesn't record when a client message was sent,
/// so this hook uses the time when it first saw the message.
#[hook]
fn use_messages_in_flight(renderer: &ClusterRenderer<'_>) -> Vec<AnimatedMessage> {
    let first_seen = use_mut_ref(Vec::<(Micros, Micros)>::new);
    let (mut first_seen, now) = (first_seen.borrow_mut(), renderer.pane.host.now());
    first_seen.retain(|(sent, arrives)| (*sent..=*arrives).contains(&now));
    renderer.messages_in_flight(&mut |arrives| {
        let known = first_seen
            .iter()
            .find(|(_, other)| *other == arrives)
            .map(|(sent, _)| *sent);
        first_seen.extend(known.is_none().then_some((now, arrives)));
        known.unwrap_or(now)
    })
}

#[component]
pub fn ClusterPicture(props: &Props) -> Html {
    let pane = &updates::use_picture_updates(props);
    let (section, body) = (use_node_ref(), use_node_ref());
    let refs = (use_node_ref(), use_node_ref());
    let (measured, scale) = use_picture_size(&body, DEFAULT_SIZE);
    let spotlight = use_spotlight();
    let shows_protocol = props.shows_protocol;
    let is_playground = props.is_playground;
    let (open, on_act) = use_overlay(&pane.host, is_playground);
    let cluster = pane.host.cluster();
    let ended = client_rows::use_ended_jobs(&pane.host, is_playground);
    let gaps = use_state_eq(Vec::new);
    let clients = clients::choose_clients(pane, props.staging.as_ref(), &ended, &gaps);
    let is_touch = *use_memo((), |()| browser::matches_media("(pointer: coarse)"));
    let scrolled = use_state_eq(|| 0.0);
    let rows = match &props.staging {
        _ if is_playground => Rows::WithButtons,
        Some(lesson) if clients.len() <= 1 && !lesson.expects_clients => Rows::Lone,
        _ => Rows::Names,
    };
    let list = ClientList::new(measured, rows, is_touch, clients.len())
        .scrolled_by(*scrolled, clients.len());
    let list_node = client_list::use_list_style(list, scale);
    let layout = use_memo(
        (cluster.members.len(), measured, list.right),
        |(count, size, column)| Layout::new(*count, *size, *column),
    );
    let picture = ClusterRenderer {
        pane,
        words: pane.words.picture(),
        staging: props.staging.as_ref(),
        cluster: &cluster,
        clients,
        gaps,
        list,
        shows_protocol,
        is_log_shown: props.is_log_shown,
        is_playground,
        stalled: pane.host.read(session::Session::stalled_links),
        logs: pane.host.read(|session| session.log_tails(LOG_TAIL_LEN)),
        layout: &layout,
        on_act: on_act.clone(),
        spotlight,
    };
    let (flights, flight_group) = (use_messages_in_flight(&picture), use_node_ref());
    let taken = Vec::from_iter(
        picture
            .link_fault_labels()
            .into_iter()
            .map(|(_, area)| area),
    );
    {
        let (group, paths) = (
            flight_group.clone(),
            Vec::from_iter(flights.iter().map(|flight| flight.path)),
        );
        let (host, layout, taken, refs) = (
            pane.host.clone(),
            layout.clone(),
            taken.clone(),
            refs.clone(),
        );
        // The cache starts empty on each render, because rendering resets the rings.
        let rings = RefCell::new(Vec::new());
        use_animation(&pane.host, move |frame| {
            animate_messages(&group, &paths, frame);
            if shows_protocol {
                animate_frame(
                    frame,
                    &host.cluster(),
                    (&layout, &taken),
                    &refs,
                    &mut rings.borrow_mut(),
                );
            }
        });
    }
    let landing = use_commit_animation(&pane.host, cluster.revision);
    let pressed_at = use_mut_ref(|| None);
    let pointer = is_playground
        .then(|| pointer_handlers(&cluster, &layout, &refs.0, &pressed_at, open, &on_act));
    let pointer = pointer.unwrap_or_default();
    let view_box = format!("0 0 {} {}", svg_number(measured.w), svg_number(measured.h));
    let rows = picture.render_client_rows(
        list_node,
        scale,
        Callback::from(move |distance| scrolled.set(distance)),
    );
    let menu = match (picture.moves(), open) {
        (Some(moves), Overlay::Member(member)) => {
            let context = MenuContext {
                open,
                strings: pane.words,
                stage: &section,
                on_action: &on_act,
                in_challenge: false,
            };
            render_move_menu(&context, &cluster, member, moves)
        }
        (_, Overlay::Nothing) => Html::default(),
        _ => render_open_menu(pane, &cluster, is_playground, &section, open, &on_act),
    };
    let messages = MessageLayer {
        view: &cluster,
        layout: &layout,
        taken: &taken,
        strings: pane.words,
        followed: pane.follow.trace.entry,
        is_running: pane.host.clock().is_advancing(),
        open,
        on_action: &on_act,
    };
    let members = || {
        cluster
            .members
            .iter()
            .enumerate()
            .filter(|(_, member)| !member.is_removed_and_down())
    };
    let caption = |(index, _)| Some(picture.render_caption(index, layout.captions.get(index)?));
    let flight = |flight: AnimatedMessage| html! { <g class="learn-message" data-testid={flight.test_id}>{ flight.drawing }</g> };
    let (logs, is_lesson) = (&picture.logs, props.staging.is_some());
    let (kind, counted, summary) = pane.host.read(|session| match props.is_playground {
        true => status_line::playground_status_line(session, &cluster, logs, pane.words),
        false => status_line::status_line(session, &cluster, logs, pane.words, is_lesson),
    });
    let dot = |index: usize| html! { <i data-on={(index < counted).to_string()} /> };
    let status = html! {
        <p class="cluster-status" data-kind={kind} data-testid="cluster-summary">{ for (0..cluster.voters).map(dot) }{ summary }</p>
    };
    html! {
        <section class="learn-cluster" ref={section.clone()} aria-label={picture.words.cluster} data-testid="stage">
            <div ref={body}>
                if is_playground { <h2 class="unseen">{ picture.words.cluster }</h2> }
                <svg class={classes!(is_playground.then_some("scene"))} ref={&refs.0} viewBox={view_box} font-size={svg_number(MIN_FONT)} tabindex={is_playground.then_some("-1")}
                    onpointerdown={pointer.down} onpointermove={pointer.moved} onpointerup={pointer.up}
                    onpointercancel={pointer.cancel} onkeydown={pointer.key}>
                    { picture.render_wires() }
                    { picture.render_links() }
                    <g>{ for members().map(|(index, member)| picture.render_member(index, member)) }</g>
                    <g aria-hidden="true">
                        <g ref={flight_group}>{ for flights.into_iter().map(flight) }</g>
                        <g>{ for members().filter_map(caption) }</g>
                    </g>
                    if shows_protocol { { render_messages(&messages, &refs.1) } }
                    if let Some(line) = open.cut_line() { { render_cut_preview(&cluster, &layout, line, pane.words) } }
                </svg>
                { rows }
            </div>
            if is_playground { { footer::render_footer(pane, shows_protocol, measured.w, status) } } else { { status } }
            { landing }
            { menu }
        </section>
    }
}
