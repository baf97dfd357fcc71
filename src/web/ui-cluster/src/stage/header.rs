//! The cluster diagram's header: a short key to the message symbols, the legend button, and buttons
//! that cut and heal links.

use yew::prelude::*;

use super::legend;
use crate::{
    diagram::{
        message_glyph::render_message_glyph, messages_switch::render_messages_switch,
        overlay::Overlay,
    },
    i18n::ClusterStrings as _,
};
use session::view::{Cluster, MessageKind};
use ui_base::{
    command::{PanelId, UiCommand},
    components::{Button, Target, Variant},
};
use ui_host::{PanelProps, faults, render_maximize_button};

/// Renders the glyph and name of one message kind for the header's short legend.
fn render_message_legend_item(kind: MessageKind, name: &'static str, lost: bool) -> Html {
    html! {
        <li>
            <svg class="glyph-box" viewBox="-9 -9 18 18" aria-hidden="true">
                { render_message_glyph(kind, lost) }
            </svg>
            { name }
        </li>
    }
}

/// Renders the cluster diagram's header. The heal button appears only while there is a fault that
/// `sim heal` removes.
pub fn render_stage_header(pane: &PanelProps, view: &Cluster, open: Overlay) -> Html {
    let (host, app_strings) = (&pane.host, pane.words);
    let strings = app_strings.stage();
    let open = matches!(open, Overlay::PartitionDialog(_));
    html! {
        <header class="panel__head">
            <h2 class="unseen">{ app_strings.app.cluster }</h2>
            { render_messages_switch(pane, true) }
            <ul class="key" aria-hidden="true">
                { render_message_legend_item(MessageKind::Append, "MsgApp", false) }
                { render_message_legend_item(MessageKind::AppendResponse, "MsgAppResp", false) }
                { render_message_legend_item(MessageKind::Heartbeat, "MsgHeartbeat", false) }
                { render_message_legend_item(MessageKind::Vote, "MsgVote", false) }
            </ul>
            <span class="grow" />
            if view.members.len() > 1 {
                <button type="button" class="button button--quiet" data-act="split"
                    aria-haspopup="dialog" aria-expanded={open.to_string()}
                    aria-keyshortcuts={UiCommand::CutLinks.shortcut()} onclick={host.on_click(UiCommand::CutLinks)}>
                    { strings.cut_links }
                </button>
            }
            if faults::can_heal(view) {
                <button type="button" class="button button--quiet" data-act="heal"
                    aria-keyshortcuts={UiCommand::Heal.shortcut()} onclick={host.on_click(UiCommand::Heal)}>
                    { strings.heal_all }
                </button>
            }
            <Button variant={Variant::Quiet} target={Target::Dialog(legend::ID)}>
                { strings.legend }
            </Button>
            { render_maximize_button(pane, PanelId::Cluster, app_strings.app.cluster) }
        </header>
    }
}
