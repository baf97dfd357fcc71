//! The cluster diagram, called the stage: the members, their links, messages in flight, connected
//! shells and network partitions.
//!
//! The stage only displays the view that `session` provides. `scene::render_scene` renders the
//! diagram as a pure function. The [`Stage`] component reads the host, measures the panel, tracks
//! the focus and opens menus. Fault injection on the stage is entered as `sim` commands, so it is
//! recorded as session input and is visible in a shell.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::decisions::{render_recent_member_decisions, render_sender_and_receiver_decisions};
use session::view::Cluster;
use ui_base::{
    command::UiCommand,
    drawing::{
        geometry::{
            Point, Size,
            stage::{Layout, canvas_sizes, lay_out_members},
        },
        measure::use_size,
    },
    platform::browser,
};
use ui_host::{
    PanelProps,
    host::{Action, Host, Session, motion::use_animation},
};

pub mod animation;
pub mod clients;
pub mod cut_gesture;
pub mod cuts;
pub mod header;
pub mod in_flight;
pub mod keyboard;
pub mod legend;
pub mod legend_marks;
pub mod link_faults;
pub mod link_menu;
pub mod links;
pub mod machine_faults;
pub mod machine_menu;
pub mod menu;
pub mod message;
pub mod message_glyph;
pub mod message_menu;
pub mod node;
pub mod node_menu;
pub mod overlay;
pub mod partition_dialog;
pub mod rendered_view;
pub mod ring;
pub mod role_glyph;
pub mod scene;
mod votes;
pub mod walls;

use animation::animate_frame;
use header::render_stage_header;
use legend::render_legend;
use link_menu::render_link_menu;
use machine_menu::machine_menu;
use message_menu::render_message_menu;
use node_menu::render_member_menu;
use overlay::{MenuContext, Overlay, StageAction};
use partition_dialog::render_partition_dialog;
use rendered_view::{LatestCluster, RenderedView, use_rendered_view};
use scene::{Scene, render_scene};

/// The size of the cluster diagram that is assumed in tests, and until the panel has been measured.
pub const DEFAULT_SIZE: Size = Size::new(640.0, 230.0);

/// Pointer state that persists across renders without triggering one.
#[derive(Default)]
pub struct PointerState {
    /// The position at which the pointer was pressed. `None` after its release, or if the press
    /// can't start a drag.
    pressed_at: Option<Point>,
}

/// Renders the menu or dialog that is currently open, if any.
fn render_open_menu(
    pane: &PanelProps,
    view: &Cluster,
    stage: &NodeRef,
    open: Overlay,
    on_action: &Callback<StageAction>,
) -> Html {
    let strings = pane.words;
    let menu = MenuContext {
        open,
        strings,
        stage,
        on_action,
        in_challenge: pane.host.read(session::Session::task).is_some(),
    };
    let rendered = match open {
        Overlay::Nothing | Overlay::CutLine(..) => None,
        Overlay::Member(member_index) => {
            let member = view.members.get(member_index);
            let decisions = render_recent_member_decisions(pane, view, member_index);
            member.map(|member| render_member_menu(&menu, view, (member_index, member), decisions))
        }
        Overlay::Message(id) => {
            let message = view.messages.iter().find(|message| message.id == id);
            let decisions = render_sender_and_receiver_decisions(pane, view, id);
            message.map(|message| render_message_menu(&menu, view, message, decisions))
        }
        Overlay::Machine(member_index) => {
            let member = view.members.get(member_index);
            member.map(|member| machine_menu(&menu, (member_index, member)))
        }
        Overlay::Link(from, to) => Some(render_link_menu(&menu, view, (from, to))),
        Overlay::PartitionDialog(selected) => Some(render_partition_dialog(&menu, view, selected)),
    };
    rendered.unwrap_or_default()
}

/// Performs a user action on the cluster diagram. The clock is paused while a message's menu is
/// open, because the message would otherwise be delivered and disappear.
fn perform_action(host: &Host, open: &UseStateSetter<Overlay>, action: StageAction) {
    let (next, commands) = match action {
        StageAction::Open(next) => (next, Vec::new()),
        StageAction::RunCommands(commands) => (Overlay::Nothing, commands),
        StageAction::Layout(command) => {
            command.send();
            (Overlay::Nothing, Vec::new())
        }
        StageAction::OpenShell(member_index) => {
            open_shell(host, member_index);
            (Overlay::Nothing, Vec::new())
        }
        StageAction::Close => (Overlay::Nothing, Vec::new()),
    };
    open.set(next);
    let should_pause = matches!(next, Overlay::Message(_));
    if host.clock().is_suspended != should_pause {
        host.set_clock(|clock| clock.is_suspended = should_pause);
    }
    if !commands.is_empty() {
        host.run_lines(commands);
    }
}

/// Opens a shell whose endpoint is the given member, and focuses its prompt.
fn open_shell(host: &Host, member_index: usize) {
    let Some(member) = host
        .read(Session::cluster)
        .members
        .get(member_index)
        .cloned()
    else {
        return;
    };
    let shell = host.read(Session::free_shell_name);
    let select = UiCommand::SelectShell(shell.clone());
    host.apply(Action::OpenShell {
        name: shell.clone(),
    });
    host.apply(Action::Endpoint {
        shell,
        endpoint: member.client,
    });
    select.send();
    spawn_local(async {
        browser::sleep_ms(0).await;
        UiCommand::FocusPrompt.send();
    });
}

/// Updates the positions of the messages and the timer rings on every animation frame.
#[hook]
fn use_stage_animation(
    host: &Host,
    newest: LatestCluster,
    layout: &Rc<Layout>,
    node_refs: &(NodeRef, NodeRef),
) {
    let node_refs = node_refs.clone();
    let layout = layout.clone();
    // The cache starts empty on each render, because rendering resets the rings.
    let rings = RefCell::new(Vec::new());
    let clock = host.clone();
    use_animation(host, move |frame| {
        let view = newest.borrow().clone();
        // Hide messages from screen readers while the clock is running. Every added or removed
        // message notifies them, and too many notifications make them drop command output.
        if let Some(group) = node_refs.1.cast::<web_sys::Element>() {
            let hidden = clock.clock().is_advancing().to_string();
            browser::set_attribute_if_changed(&group, "aria-hidden", &hidden);
        }
        animate_frame(frame, &view, &layout, &node_refs, &mut rings.borrow_mut());
    });
}

/// The panel that shows the cluster diagram, with its header, legend and menus.
#[component]
pub fn Stage(pane: &PanelProps) -> Html {
    let (
        RenderedView {
            view,
            is_fast: fast,
            ..
        },
        newest,
    ) = use_rendered_view(&pane.host);
    let (body, drawing, messages) = (use_node_ref(), use_node_ref(), use_node_ref());
    let stage = use_node_ref();
    let size = use_size(&body, DEFAULT_SIZE);
    let sheets = canvas_sizes(view.members.len());
    let layout = Rc::new(lay_out_members(sheets.for_panel(size), view.members.len()));
    let tab_stop = use_state_eq(|| 0_usize);
    let open = use_state_eq(|| Overlay::Nothing);
    let pointer_state: Rc<RefCell<PointerState>> = use_mut_ref(PointerState::default);
    let animated_refs = (drawing.clone(), messages.clone());
    use_stage_animation(&pane.host, newest, &layout, &animated_refs);
    let (host, setter) = (pane.host.clone(), open.setter());
    let on_action = Callback::from(move |action| perform_action(&host, &setter, action));
    {
        // Close a message's menu when the message disappears.
        let (view, open, on_action) = (view.clone(), *open, on_action.clone());
        use_effect(move || {
            if let Overlay::Message(id) = open
                && !view.messages.iter().any(|message| message.id == id)
            {
                on_action.emit(StageAction::Close);
            }
        });
    }
    let (stop, seen) = (tab_stop.setter(), view.clone());
    let on_focus = Callback::from(move |target| match target {
        Overlay::Member(member_index) => stop.set(member_index),
        Overlay::Message(id) => {
            let message = seen.messages.iter().find(|message| message.id == id);
            stop.set(message.map_or(0, |message| message.to));
        }
        _ => {}
    });
    // More than three members need a taller panel.
    let is_crowded = view.members.len() > 3;
    let strings = pane.words;
    let pointer =
        cut_gesture::pointer_handlers(&view, &layout, &drawing, &pointer_state, *open, &on_action);
    let diagram = Scene {
        view: view.clone(),
        is_fast: fast,
        layout,
        strings,
        tab_stop: *tab_stop,
        followed: pane.follow.trace.entry,
        open: *open,
        on_action: on_action.clone(),
        on_focus,
        pointer,
        drawing,
        messages,
    };
    html! {
        <div class="stage" ref={stage.clone()}>
            { render_stage_header(&view, *open, strings, &on_action) }
            <div class="stage-body" ref={body} data-crowd={is_crowded.to_string()}
                data-sheets={sheets.to_json()}>
                { render_scene(&diagram) }
            </div>
            if pane.host.is_startup_complete() { { render_legend(strings) } }
            { render_open_menu(pane, &view, &stage, *open, &on_action) }
        </div>
    }
}
