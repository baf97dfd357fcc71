//! The waterfall diagram of a request's path through the cluster: the messages between the client
//! and the members, and the critical path that the response waited for.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::{
    Actor, Endpoint, RequestKey, SpanKind, Waterfall, WaterfallSpan, WaterfallSubject,
};
use ui_base::{
    drawing::{
        formatting::{escape_bytes, format_millis},
        geometry::{Size, svg_number},
        glossary::{FieldTerm, render_glossary_term},
        measure::use_picture_size,
    },
    i18n::Strings,
};
use ui_host::host::{Host, Session};
use units::Micros;

/// The size assumed for the diagram until its element has been measured.
const DEFAULT_SIZE: Size = Size::new(480.0, 200.0);

/// The margin to the left and right of the diagram.
const MARGIN: f64 = 12.0;

/// The width of the column of client and member names.
const NAMES_WIDTH: f64 = 64.0;
const LANE_HEIGHT: f64 = 26.0;

/// How far a lost message's line is drawn, as a fraction of the distance from the sender's row to
/// the recipient's row.
const LOST_MESSAGE_FRACTION: f64 = 0.4;

/// The height of the time axis above the rows of the client and the members.
const AXIS_HEIGHT: f64 = 18.0;

/// How far the session's version must advance between refreshes of the diagram while the clock
/// runs.
const REFRESH_INTERVAL_EVENTS: u64 = 64;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub of: RequestKey,
    pub words: &'static Strings,
}

#[component]
pub fn RequestWaterfall(props: &Props) -> Html {
    let body = use_node_ref();
    let (size, _) = use_picture_size(&body, DEFAULT_SIZE);
    let refresh_key = use_refresh_key(props);
    let host = props.host.clone();
    let way = use_memo((props.of, refresh_key), move |(key, _)| {
        host.read(|session| session.waterfall(*key))
    });
    let drawn = way
        .as_ref()
        .as_ref()
        .filter(|waterfall| waterfall.ends > waterfall.begins);
    html! {
        <section class="way" ref={body} data-testid="request-way">
            if let Some(way) = drawn {
                { render_endpoints(way, props.words) }
                { render_diagram(way, size.w - 2.0 * MARGIN, props.words) }
                { render_critical_path(way, props.words) }
            }
        </section>
    }
}

/// The memoization key of the waterfall: its subject, start time and whether it is complete, plus
/// the session version while it is incomplete.
type RefreshKey = (Option<(WaterfallSubject, Micros, bool)>, u64);

/// Returns a key that changes when the waterfall must be recomputed. While the clock runs, changes
/// are throttled, because a watch can receive events indefinitely.
#[hook]
fn use_refresh_key(props: &Props) -> RefreshKey {
    let (request, is_running) = (props.of, props.host.clock().is_advancing());
    let read = |session: &Session| (session.waterfall_target(request), session.version());
    let (target, version) = props.host.read(read);
    let cached = use_mut_ref(|| None::<(RequestKey, u64, RefreshKey)>);
    let mut cached = cached.borrow_mut();
    if let Some((key, cached_version, refresh_key)) = *cached
        && is_running
        && key == request
        && (cached_version..cached_version + REFRESH_INTERVAL_EVENTS).contains(&version)
    {
        return refresh_key;
    }
    let is_complete = target.is_none_or(|target| target.2);
    let refresh_key = (target, if is_complete { 0 } else { version });
    *cached = Some((request, version, refresh_key));
    refresh_key
}

/// Maps times and actors to coordinates in the waterfall diagram.
struct WaterfallScale<'a> {
    waterfall: &'a Waterfall,
    /// The client and the members that have a row in the diagram, from top to bottom.
    lanes: Vec<Actor>,
    plot_width: f64,
}

impl WaterfallScale<'_> {
    fn x(&self, at: Micros) -> f64 {
        let span = self.waterfall.ends.since(self.waterfall.begins).0.max(1);
        let at = at.min(self.waterfall.ends).since(self.waterfall.begins).0;
        NAMES_WIDTH + at as f64 / span as f64 * self.plot_width
    }

    fn y(&self, actor: Actor) -> f64 {
        let index = self.lanes.iter().position(|lane| *lane == actor);
        AXIS_HEIGHT + (index.unwrap_or(0) as f64 + 0.5) * LANE_HEIGHT
    }
}

fn actor_name<'a>(waterfall: &'a Waterfall, actor: Actor, strings: &'static Strings) -> &'a str {
    match actor {
        None => strings.waterfall().client,
        Some(member_index) => waterfall
            .members
            .get(member_index)
            .map_or("", String::as_str),
    }
}

fn render_diagram(waterfall: &Waterfall, width: f64, strings: &'static Strings) -> Html {
    let members = (0..waterfall.members.len()).map(Some);
    let is_involved = |actor: &Actor| {
        waterfall
            .parts
            .iter()
            .any(|part| part.from == *actor || part.to == *actor)
    };
    let scale = WaterfallScale {
        waterfall,
        lanes: std::iter::once(None)
            .chain(members.filter(is_involved))
            .collect(),
        plot_width: (width - NAMES_WIDTH - 8.0).max(80.0),
    };
    let height = svg_number(AXIS_HEIGHT + scale.lanes.len() as f64 * LANE_HEIGHT);
    let lane = |actor: &Actor| {
        let y = scale.y(*actor);
        html! {
            <>
                <path class="way-lane"
                    d={format!("M{NAMES_WIDTH} {}h{}", svg_number(y), svg_number(scale.plot_width))} />
                <text x="0" y={svg_number(y + 4.0)}>{ actor_name(waterfall, *actor, strings).to_owned() }</text>
            </>
        }
    };
    let drawn = waterfall.parts.iter().enumerate();
    let drawn =
        drawn.map(|(index, span)| render_span(span, waterfall.critical.contains(&index), &scale));
    let label = describe_request(waterfall, strings);
    html! {
        <svg role="img" aria-label={label} width={svg_number(width)} height={height.clone()}
            viewBox={format!("0 0 {} {height}", svg_number(width))}>
            { render_time_axis(&scale) }
            { for scale.lanes.iter().map(lane) }
            { for drawn }
            { render_commit_marker(&scale, strings) }
        </svg>
    }
}

/// Describes a request in one line: its kind, how long it took and its outcome.
fn describe_request(waterfall: &Waterfall, strings: &'static Strings) -> String {
    let took = format_millis(waterfall.ends.since(waterfall.begins));
    let about = (strings.waterfall().heading_prefix)(waterfall.about);
    about + &(strings.waterfall().duration)(&took, waterfall.outcome)
}

/// Renders the client's endpoints, each marked as used, unresponsive or unused. Renders nothing if
/// there are fewer than two.
fn render_endpoints(waterfall: &Waterfall, strings: &'static Strings) -> Html {
    let waterfall_strings = strings.waterfall();
    let endpoint = |endpoint: &Endpoint| {
        let member = endpoint
            .member
            .map(|member_index| actor_name(waterfall, Some(member_index), strings));
        let state = match (endpoint.asked, endpoint.silent) {
            (true, _) => waterfall_strings.used,
            (false, true) => waterfall_strings.not_responding,
            (false, false) => waterfall_strings.unused,
        };
        html! {
            <span data-asked={endpoint.asked.to_string()}>
                <code>{ &endpoint.address }</code>{ " " }{ member.unwrap_or_default().to_owned() }
                { ": " }{ state }
            </span>
        }
    };
    if waterfall.endpoints.len() < 2 {
        return Html::default();
    }
    html! { <p class="way-endpoints">{ for waterfall.endpoints.iter().map(endpoint) }</p> }
}

/// Renders the time labels at the top of the diagram, in milliseconds. They are at round numbers,
/// unless the request took 7 seconds or more.
fn render_time_axis(scale: &WaterfallScale<'_>) -> Html {
    let span = scale.waterfall.ends.since(scale.waterfall.begins).0;
    let steps = [
        1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000,
    ];
    let step = steps
        .into_iter()
        .find(|step| span / step <= 6)
        .unwrap_or(span / 5);
    let marks = (0..=span / step.max(1)).map(|nth| nth * step);
    let mark = |at: u64| {
        let x = scale.x(Micros(scale.waterfall.begins.0 + at));
        html! {
            <text class="way-time" x={svg_number(x)} y="11" text-anchor="middle">
                { at / 1_000 }
            </text>
        }
    };
    html! { <>{ for marks.map(mark) }</> }
}

/// Renders a message as a line from the sender's row to the recipient's row, or local work as a bar
/// within one row.
fn render_span(part: &WaterfallSpan, critical: bool, scale: &WaterfallScale<'_>) -> Html {
    let [from, to] = [part.begins, part.ends].map(|at| scale.x(at));
    let [from_y, to_y] = [part.from, part.to].map(|actor| scale.y(actor));
    let kind = match part.what {
        SpanKind::Sync => "sync",
        SpanKind::Apply | SpanKind::Renew | SpanKind::Take | SpanKind::Expire => "apply",
        SpanKind::Pause
        | SpanKind::Unreached
        | SpanKind::History
        | SpanKind::Leaderless
        | SpanKind::Others
        | SpanKind::Wait => "wait",
        _ if part.lost => "lost",
        _ => "message",
    };
    let critical = critical.to_string();
    if part.from == part.to {
        let width = (to - from).max(2.0);
        return html! {
            <rect class="way-work" data-kind={kind} data-critical={critical} x={svg_number(from)}
                y={svg_number(from_y - 5.0)} width={svg_number(width)} height="10" />
        };
    }
    // A lost message ends between the rows.
    let to_y = if part.lost {
        from_y + (to_y - from_y) * LOST_MESSAGE_FRACTION
    } else {
        to_y
    };
    let line = format!(
        "M{} {}L{} {}",
        svg_number(from),
        svg_number(from_y),
        svg_number(to),
        svg_number(to_y)
    );
    html! {
        <g class="way-message" data-kind={kind} data-critical={critical}>
            <path d={line} />
            <circle cx={svg_number(to)} cy={svg_number(to_y)} r="2.5" />
        </g>
    }
}

/// Renders a marker at the member and time at which the request's entry reached a quorum.
fn render_commit_marker(scale: &WaterfallScale<'_>, strings: &'static Strings) -> Html {
    let Some(((member_index, at), index)) = scale.waterfall.commit.zip(scale.waterfall.entry)
    else {
        return Html::default();
    };
    let (x, y) = (scale.x(at), scale.y(Some(member_index)));
    html! {
        <>
            <path class="way-commit" d={format!("M{} {}v20", svg_number(x), svg_number(y - 10.0))} />
            <text class="way-quorum" data-explains={FieldTerm::Quorum.name()}
                x={svg_number(x - 5.0)} y={svg_number(y - 6.0)} text-anchor="end">
                { (strings.waterfall().quorum)(&index.to_string()) }
            </text>
        </>
    }
}

/// Renders the description of one span of the waterfall, linked to the matching glossary term if
/// there is one.
fn render_span_description(kind: SpanKind, text: String) -> Html {
    let term = match kind {
        SpanKind::Call => FieldTerm::Endpoint,
        SpanKind::Forward => FieldTerm::MsgProp,
        SpanKind::Append => FieldTerm::MsgApp,
        SpanKind::Sync => FieldTerm::Wal,
        SpanKind::Acknowledge => FieldTerm::MsgAppResp,
        SpanKind::Commit => FieldTerm::Committed,
        SpanKind::Apply => FieldTerm::Applied,
        SpanKind::AskIndex => FieldTerm::MsgReadIndex,
        SpanKind::Beat => FieldTerm::MsgHeartbeat,
        SpanKind::Confirm => FieldTerm::MsgHeartbeatResp,
        SpanKind::TellIndex => FieldTerm::MsgReadIndexResp,
        SpanKind::AskLeader(_) | SpanKind::TellLeader => FieldTerm::LeaseOverHttp,
        SpanKind::Expire | SpanKind::Renew => FieldTerm::Lease,
        SpanKind::Created | SpanKind::Events => FieldTerm::Watcher,
        SpanKind::History => FieldTerm::Unsynced,
        SpanKind::Leaderless => FieldTerm::Leader,
        SpanKind::Others => FieldTerm::Quorum,
        SpanKind::Take
        | SpanKind::Answer
        | SpanKind::Refusal
        | SpanKind::Break
        | SpanKind::Pause
        | SpanKind::Unreached
        | SpanKind::Wait => return html! { <span>{ text }</span> },
    };
    match text.split_once(term.name()) {
        Some((before, after)) => html! {
            <span>{ before.to_owned() }{ render_glossary_term(term, term.name()) }{ after.to_owned() }</span>
        },
        None => render_glossary_term(term, text),
    }
}

/// Renders the request's summary and the list of spans that the response waited for, with their
/// durations.
fn render_critical_path(waterfall: &Waterfall, strings: &'static Strings) -> Html {
    let waterfall_strings = strings.waterfall();
    let longest = waterfall.longest_critical_span();
    let part = |index: &usize| {
        let span = &waterfall.parts[*index];
        let [from, to] = [span.from, span.to].map(|actor| actor_name(waterfall, actor, strings));
        let is_longest = longest == Some(*index);
        html! {
            <li key={*index} data-longest={is_longest.to_string()} title={is_longest.then_some(waterfall_strings.longest)}>
                <b>{ format_millis(waterfall.span_duration(*index)) }</b>
                { render_span_description(span.what, (waterfall_strings.step)(span.what, from, to)) }
            </li>
        }
    };
    let awaited = waterfall.awaited.as_ref().map(|awaited| {
        let member = actor_name(waterfall, Some(awaited.member), strings);
        (waterfall_strings.watching)(
            member,
            &(waterfall_strings.keys)(&escape_bytes(&awaited.key), &awaited.keys),
            awaited.next,
        )
    });
    html! {
        <>
            <p>
                <b>{ describe_request(waterfall, strings) }</b>{ " " }
                <span class="muted">{ waterfall_strings.simulated }</span>
            </p>
            <ol>{ for waterfall.critical.iter().map(part) }</ol>
            if let Some(awaited) = awaited {
                <p>{ awaited }</p>
            }
        </>
    }
}
