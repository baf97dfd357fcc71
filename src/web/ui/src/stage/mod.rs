//! The cluster stage: members, links, messages in flight, shells and cuts.
//!
//! It draws what `session` says and decides nothing. [`scene::scene`] is the drawing as a pure
//! function; [`Stage`] reads the host, measures, keeps the focus and opens menus. What is done in
//! it is typed as a line, so it is an input of the visit and can be read in a shell.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    Pane, browser, focus,
    geometry::{
        Point, Size, room,
        stage::{Layout, layout, sheets},
    },
    host::{Action, Host, Session},
    measure::use_size,
    motion::use_motion,
    terminal::tab_id,
    why::{about, lately},
};
use session::view::Cluster;

pub mod advance;
pub mod clients;
pub mod cuts;
pub mod draw;
pub mod flight;
pub mod head;
pub mod in_force;
pub mod in_room;
pub mod keys;
pub mod legend;
pub mod legend_marks;
pub mod link_menu;
pub mod links;
pub mod machine;
pub mod machine_menu;
pub mod menu;
pub mod message;
pub mod message_glyph;
pub mod message_menu;
pub mod node;
pub mod node_menu;
pub mod open;
pub mod popover;
pub mod ring;
pub mod role_glyph;
pub mod scene;
pub mod seen;
pub mod split;
pub mod walls;

use advance::advance;
use head::head;
use legend::legend;
use link_menu::link_menu;
use machine_menu::machine_menu;
use message_menu::message_menu;
use node_menu::node_menu;
use open::{Act, Menu, Open};
use scene::{Scene, scene};
use seen::{Newest, Seen, use_seen};
use split::split;

/// What is drawn before the panel is measured, and in tests.
pub const SIZE: Size = Size::new(640.0, 230.0);

/// What the stage remembers between two drawings without drawing it.
#[derive(Default)]
pub struct Memory {
    /// Where the pointer was pressed, until it is let go.
    press: Option<Point>,
}

/// The menu or dialog that is open.
fn opened(
    pane: &Pane,
    view: &Cluster,
    stage: &NodeRef,
    open: Open,
    on_act: &Callback<Act>,
) -> Html {
    let words = pane.words;
    let menu = Menu {
        open,
        words,
        stage,
        on_act,
        in_challenge: pane.host.read(session::Session::task).is_some(),
    };
    let found = match open {
        Open::Nothing | Open::Line(..) => None,
        Open::Member(nth) => {
            let member = view.members.get(nth);
            let why = lately(pane, view, nth);
            member.map(|member| node_menu(&menu, view, (nth, member), why))
        }
        Open::Message(id) => {
            let message = view.messages.iter().find(|message| message.id == id);
            let why = about(pane, view, id);
            message.map(|message| message_menu(&menu, view, message, why))
        }
        Open::Machine(nth) => {
            let member = view.members.get(nth);
            member.map(|member| machine_menu(&menu, (nth, member)))
        }
        Open::Link(from, to) => Some(link_menu(&menu, view, (from, to))),
        Open::Split(chosen) => Some(split(&menu, view, chosen)),
    };
    found.unwrap_or_default()
}

/// Does what was pressed. Time stands while a message's menu is open: it would be gone.
fn act(host: &Host, open: &UseStateSetter<Open>, act: Act) {
    let (next, lines) = match act {
        Act::Open(next) => (next, Vec::new()),
        Act::Lines(lines) => (Open::Nothing, lines),
        Act::Press(selectors) => {
            browser::press_each(selectors);
            (Open::Nothing, Vec::new())
        }
        Act::Shell(nth) => {
            open_shell(host, nth);
            (Open::Nothing, Vec::new())
        }
        Act::Close => (Open::Nothing, Vec::new()),
    };
    open.set(next);
    let held = matches!(next, Open::Message(_));
    if host.clock().held != held {
        host.set_clock(|clock| clock.held = held);
    }
    if !lines.is_empty() {
        host.run_lines(lines);
    }
}

/// Opens a shell that asks a member, and chooses it once it is drawn.
fn open_shell(host: &Host, nth: usize) {
    let Some(member) = host.read(Session::cluster).members.get(nth).cloned() else {
        return;
    };
    let shell = host.read(Session::free_shell_name);
    let tab = browser::selector("id", &tab_id(&shell));
    host.apply(Action::OpenShell {
        name: shell.clone(),
    });
    host.apply(Action::Endpoint {
        shell,
        endpoint: member.client,
    });
    spawn_local(async move {
        browser::pause(0).await;
        browser::press(&tab);
        browser::pause(0).await;
        focus::write();
    });
}

/// Moves what moves with each frame.
#[hook]
fn use_mover(host: &Host, newest: Newest, layout: &Rc<Layout>, parts: &(NodeRef, NodeRef)) {
    let parts = parts.clone();
    let layout = layout.clone();
    // What was drawn anew stands where it was drawn.
    let rings = RefCell::new(Vec::new());
    let clock = host.clone();
    use_motion(host, move |frame| {
        let view = newest.borrow().clone();
        // Each message that comes or goes is news to a screen reader, and too much of it drops
        // answers: there are messages to walk to where time stands.
        if let Some(group) = parts.1.cast::<web_sys::Element>() {
            let hidden = clock.clock().flows().to_string();
            browser::put_attribute(&group, "aria-hidden", &hidden);
        }
        advance(frame, &view, &layout, &parts, &mut rings.borrow_mut());
    });
}

/// The cluster stage.
#[component]
pub fn Stage(pane: &Pane) -> Html {
    let (Seen { view, fast, .. }, newest) = use_seen(&pane.host);
    let (body, drawing, messages) = (use_node_ref(), use_node_ref(), use_node_ref());
    let stage = use_node_ref();
    let size = use_size(&body, SIZE);
    let sheets = sheets(view.members.len());
    let layout = Rc::new(if pane.room {
        room::layout(size, view.members.len())
    } else {
        layout(sheets.for_panel(size), view.members.len())
    });
    let tab_stop = use_state_eq(|| 0_usize);
    let open = use_state_eq(|| Open::Nothing);
    let memory: Rc<RefCell<Memory>> = use_mut_ref(Memory::default);
    let moving = (drawing.clone(), messages.clone());
    use_mover(&pane.host, newest, &layout, &moving);
    let (host, setter) = (pane.host.clone(), open.setter());
    let on_act = Callback::from(move |pressed| act(&host, &setter, pressed));
    {
        // A message that is gone keeps no menu.
        let (view, open, on_act) = (view.clone(), *open, on_act.clone());
        use_effect(move || {
            if let Open::Message(id) = open
                && !view.messages.iter().any(|message| message.id == id)
            {
                on_act.emit(Act::Close);
            }
        });
    }
    let (stop, seen) = (tab_stop.setter(), view.clone());
    let on_focus = Callback::from(move |spot| match spot {
        Open::Member(nth) => stop.set(nth),
        Open::Message(id) => {
            let message = seen.messages.iter().find(|message| message.id == id);
            stop.set(message.map_or(0, |message| message.to));
        }
        _ => {}
    });
    // More than three members need a taller panel.
    let crowd = view.members.len() > 3;
    let words = pane.words;
    let pointer = draw::pointer(&view, &layout, &drawing, &memory, *open, &on_act);
    let drawn = Scene {
        view: view.clone(),
        fast,
        layout,
        words,
        tab_stop: *tab_stop,
        followed: pane.follow.thread.entry,
        open: *open,
        on_act: on_act.clone(),
        on_focus,
        pointer,
        drawing,
        messages,
    };
    html! {
        <div class="stage" ref={stage.clone()}>
            { head(&view, *open, words, &on_act) }
            <div class="stage-body" ref={body} data-crowd={crowd.to_string()}
                data-sheets={sheets.words()}>
                { scene(&drawn) }
            </div>
            if pane.host.whole() { { legend(words) } }
            { opened(pane, &view, &stage, *open, &on_act) }
        </div>
    }
}
