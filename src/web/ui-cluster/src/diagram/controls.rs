//! Tracks which menu is open over the cluster diagram, renders it and performs its actions.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    link_menu::render_link_menu,
    machine_menu::machine_menu,
    message_menu::render_message_menu,
    node_menu::render_member_menu,
    overlay::{MenuContext, Overlay, StageAction},
    partition_dialog::render_partition_dialog,
    short_menu::render_fault_menu,
};
use crate::decisions::{render_recent_member_decisions, render_sender_and_receiver_decisions};
use session::view::Cluster;
use ui_base::{command::UiCommand, platform::browser};
use ui_host::{
    PanelProps,
    effect::{ClusterEffect, Effect, Owner},
    host::{Host, Input, Session, use_effect_owner},
};

/// Returns the open menu or gesture, and the callback that performs the diagram's actions.
#[hook]
pub fn use_overlay(host: &Host, is_playground: bool) -> (Overlay, Callback<StageAction>) {
    let open = use_state_eq(|| Overlay::Nothing);
    let (action_host, setter) = (host.clone(), open.setter());
    let on_action = Callback::from(move |action| perform_action(&action_host, &setter, action));
    let act = on_action.clone();
    let perform = Callback::from(move |effect| {
        let Effect::Cluster(effect) = effect else {
            return;
        };
        act.emit(match effect {
            ClusterEffect::OpenPartitionDialog => StageAction::Open(Overlay::PartitionDialog(0)),
            ClusterEffect::Heal => StageAction::RunCommands(vec!["sim heal".to_owned()]),
        });
    });
    use_effect_owner(host, is_playground.then_some(Owner::Cluster), perform);
    // A message's menu closes when the message disappears.
    let is_gone = matches!(*open, Overlay::Message(id) if host.cluster().messages.iter().all(|message| message.id != id));
    let close = on_action.clone();
    use_effect_with(is_gone, move |is_gone| {
        if *is_gone {
            close.emit(StageAction::Close);
        }
    });
    (*open, on_action)
}

/// Renders the menu or dialog that is currently open, if any.
pub fn render_open_menu(
    pane: &PanelProps,
    view: &Cluster,
    is_playground: bool,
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
        Overlay::Link(..) => Some(render_fault_menu(&menu, view, is_playground)),
        _ if !is_playground => Some(render_fault_menu(&menu, view, false)),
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
        Overlay::LinkFaults(from, to) => Some(render_link_menu(&menu, view, (from, to))),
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
    let select = UiCommand::ShowShell(Some(shell.clone()));
    ui_host::active_shell::offer_shells(host);
    host.apply(Input::OpenShell {
        name: shell.clone(),
    });
    host.apply(Input::Endpoint {
        shell,
        endpoint: member.client,
    });
    host.dispatch(select);
    let host = host.clone();
    spawn_local(async move {
        browser::sleep_ms(0).await;
        host.dispatch(UiCommand::FocusPrompt);
    });
}
