//! The cluster picture: the members, their links and the clients, made of the parts in `diagram`. It
//! adds either writes, votes and a status line, or the layer in `stage` with every message and timer.

mod clients;
mod commit_animation;
mod condition;
mod fault_buttons;
mod members;
mod messages;
mod reads;
pub mod status_line;
mod updates;

use std::rc::Rc;

use yew::prelude::*;

use crate::{
    cluster::commit_animation::use_commit_animation,
    diagram::{
        client::client_size,
        controls::{render_open_menu, use_overlay},
        flight::animate_messages,
        link::linked_pairs,
        messages_switch::render_messages_switch,
        overlay::{MenuContext, Overlay, StageAction},
        short_menu::render_move_menu,
    },
    i18n::{ClusterStrings as _, picture::Picture as Words},
    stage::{self, header::render_stage_header, layer::render_layer, legend::render_legend},
};
use lesson::{Text, puzzle::Move};
use messages::AnimatedMessage;
use session::{
    FIRST_SHELL,
    view::{ClientActor, Cluster, LogTail},
};
use ui_base::drawing::{
    geometry::{
        Point, Rect, Size,
        client_slots::{Client, box_size},
        clients::place_clients,
        members::{Detail, Layout, canvas_sizes},
        overview::Overview,
        svg_number,
    },
    measure::use_picture_size,
    spotlight::{Spotlight, use_spotlight},
};
use ui_host::{PanelProps, host::motion::use_animation};
use units::Micros;

/// The size assumed for the diagram until its element has been measured.
const DEFAULT_SIZE: Size = Size::new(860.0, 400.0);
/// The width below which a diagram with more than three members shows less.
const CROWDED_WIDTH: f64 = 500.0;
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
    actors: Vec<ClientActor>,
    /// The label of each actor.
    client_labels: Vec<clients::ClientLabel>,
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
    /// Whether it shows every message and timer instead.
    #[prop_or_default]
    pub shows_protocol: bool,
}

/// Returns the messages to animate. The simulation doesn't record when a client message was sent,
/// so this hook uses the time when it first saw the message.
#[hook]
fn use_messages_in_flight(
    renderer: &ClusterRenderer<'_>,
    client_positions: &[Point],
) -> Vec<AnimatedMessage> {
    let first_seen = use_mut_ref(Vec::<(Micros, Micros)>::new);
    if renderer.layout.detail == Detail::Protocol {
        return Vec::new();
    }
    let (mut first_seen, now) = (first_seen.borrow_mut(), renderer.pane.host.now());
    first_seen.retain(|(sent, arrives)| (*sent..=*arrives).contains(&now));
    renderer.messages_in_flight(client_positions, &mut |arrives| {
        let known = first_seen
            .iter()
            .find(|(_, other)| *other == arrives)
            .map(|(sent, _)| *sent);
        first_seen.extend(known.is_none().then_some((now, arrives)));
        known.unwrap_or(now)
    })
}

/// Returns the `data-width` of the playground's footer, whose sentence gives way to its buttons.
fn foot_width(width: f64) -> &'static str {
    match width {
        ..430.0 => "narrow",
        ..600.0 => "medium",
        _ => "wide",
    }
}

/// Places the members and the clients. The playground's arrangement is a search, so it is memoized.
#[hook]
fn use_arrangement(
    props: &Props,
    size: Size,
    clients: &[(ClientActor, clients::ClientLabel)],
) -> Overview {
    let count = props.pane.host.cluster().members.len();
    let has_dropped_entry = || {
        (0..count).any(|member| members::last_dropped_entry(&props.pane, member, false).is_some())
    };
    let has_second_row = match props.staging {
        Some(_) => size.h > 300.0 || (size.h > 200.0 && has_dropped_entry()),
        None => {
            !props.shows_protocol
                && (has_dropped_entry()
                    || props.is_playground && reads::has_stuck_write(&props.pane))
        }
    };
    let request = props.is_playground.then(|| {
        let boxes = clients.iter().map(|(actor, label)| Client {
            member: actor.member,
            size: box_size(&label.text),
        });
        (
            count,
            size,
            1 + usize::from(has_second_row),
            Vec::from_iter(boxes),
        )
    });
    let overview = use_memo(request, |request| {
        let (count, size, lines, boxes) = request.as_ref()?;
        Some(Overview::new(*count, *size, *lines, boxes))
    });
    (*overview).clone().unwrap_or_else(|| {
        let detail = match has_second_row {
            _ if props.shows_protocol => Detail::Protocol,
            true => Detail::Logs,
            false => Detail::Writes,
        };
        let layout = Layout::new(count, size, detail);
        let widths = clients
            .iter()
            .map(|(actor, label)| (actor.member, client_size(&layout, &label.text).w));
        let clients = place_clients(&layout, &Vec::from_iter(widths));
        Overview { layout, clients }
    })
}

#[component]
pub fn ClusterPicture(props: &Props) -> Html {
    let pane = &updates::use_picture_updates(props);
    let (section, body) = (use_node_ref(), use_node_ref());
    let refs = (use_node_ref(), use_node_ref());
    let (panel_size, _) = use_picture_size(
        &body,
        if props.shows_protocol {
            stage::DEFAULT_SIZE
        } else {
            DEFAULT_SIZE
        },
    );
    let spotlight = use_spotlight();
    let (open, on_act) = use_overlay(&pane.host, props.shows_protocol || props.is_playground);
    let cluster = pane.host.cluster();
    let canvases = canvas_sizes(cluster.members.len());
    let measured = match props.shows_protocol {
        true => canvases.for_panel(panel_size),
        false => panel_size,
    };
    let clients = match props.is_playground {
        true => clients::choose_playground_clients(pane, measured.w < CROWDED_WIDTH),
        false => clients::choose_clients(pane, props.staging.as_ref(), props.shows_protocol),
    };
    let Overview {
        layout,
        clients: places,
    } = use_arrangement(props, measured, &clients);
    let layout = Rc::new(layout);
    let placed = clients.into_iter().zip(places);
    let ((actors, client_labels), client_positions): (_, Vec<Point>) = placed
        .filter_map(|(client, at)| Some((client, at?)))
        .unzip();
    let picture = ClusterRenderer {
        pane,
        words: pane.words.picture(),
        staging: props.staging.as_ref(),
        cluster: &cluster,
        actors,
        client_labels,
        is_playground: props.is_playground,
        stalled: pane.host.read(session::Session::stalled_links),
        logs: pane.host.read(|session| {
            session.log_tails(if props.shows_protocol {
                0
            } else {
                LOG_TAIL_LEN
            })
        }),
        layout: &layout,
        on_act: on_act.clone(),
        spotlight,
    };
    let flights = use_messages_in_flight(&picture, &client_positions);
    let protocol_layout = props.shows_protocol.then_some(&layout);
    let protocol = stage::use_protocol_layer(pane, protocol_layout, &refs, open, &on_act);
    {
        let animate_protocol =
            protocol_layout.map(|layout| stage::animator(&pane.host, layout, &refs));
        let (messages, paths) = (
            refs.1.clone(),
            Vec::from_iter(flights.iter().map(|flight| flight.path)),
        );
        use_animation(&pane.host, move |frame| match &animate_protocol {
            Some(animate) => animate(frame),
            None => animate_messages(&messages, &paths, frame),
        });
    }
    let landing = use_commit_animation(
        &pane.host,
        if props.shows_protocol {
            0
        } else {
            cluster.revision
        },
    );
    let view_box = format!("0 0 {} {}", svg_number(measured.w), svg_number(measured.h));
    let placed = client_positions.iter().enumerate();
    let clients = html! {
        <g aria-hidden={(!props.shows_protocol && !props.is_playground).then_some("true")}>{ for placed.map(|(index, at)| picture.render_client(index, *at)) }</g>
    };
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
        _ => render_open_menu(pane, &cluster, layout.detail, &section, open, &on_act),
    };
    if let Some((mut layer, pointer)) = protocol {
        let labels = client_positions.iter().zip(&picture.client_labels);
        layer.client_areas = labels
            .map(|(at, label)| Rect::centered(*at, client_size(&layout, &label.text)))
            .collect();
        layer.clients = clients;
        return html! {
            <section class="panel stage" data-density="compact" ref={section} aria-label={picture.words.cluster} data-testid="stage">
                { render_stage_header(pane, &cluster, open) }
                <div class="stage-body" ref={body}>
                    <svg class="scene" ref={refs.0} role="group" tabindex="-1" aria-label={pane.words.stage().topology} viewBox={view_box}
                        onpointerdown={pointer.down} onpointermove={pointer.moved} onpointerup={pointer.up}
                        onpointercancel={pointer.cancel} onkeydown={pointer.key}>
                        { render_layer(&layer) }
                    </svg>
                </div>
                if pane.host.is_startup_complete() { { render_legend(pane.words) } }
                { menu }
            </section>
        };
    }
    let members = || {
        cluster
            .members
            .iter()
            .enumerate()
            .filter(|(_, member)| !member.is_removed_and_down())
    };
    let pairs = linked_pairs(&cluster, &layout);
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
                <svg viewBox={view_box}>
                    { clients }
                    <g>{ for pairs.map(|(a, b)| picture.render_link(a, b)) }</g>
                    <g>{ for members().map(|(index, member)| picture.render_member(index, member)) }</g>
                    <g aria-hidden="true">
                        <g ref={refs.1}>{ for flights.into_iter().map(flight) }</g>
                        <g>{ for members().map(|(index, member)| picture.render_member_log(index, member)) }</g>
                    </g>
                </svg>
            </div>
            if props.is_playground {
                <div class="cluster-foot" data-width={foot_width(measured.w)}>{ render_messages_switch(pane, false) }{ status }{ fault_buttons::render_fault_buttons(pane, &cluster) }</div>
            } else { { status } }
            { landing }
            { menu }
        </section>
    }
}
