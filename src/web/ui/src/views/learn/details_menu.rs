//! The *Details* menu, from which everything opens that the playground does not show at rest.

use yew::prelude::*;

use super::details::tab_title;
use ui_base::{
    command::{InspectorTab, LayoutCommand, SidePanel},
    components::{Button, Menu, MenuItem, Size, Target, Variant, anchor_menu},
    drawing::icon::{Glyph, icon},
};
use ui_cluster::{checks, i18n::ClusterStrings as _};
use ui_host::{PanelProps, host::Session};
use ui_store::i18n::StoreStrings as _;

const MENU_ID: &str = "details-menu";

pub(super) fn render_details_menu(pane: &PanelProps) -> Html {
    let (host, words) = (&pane.host, pane.words);
    let item = |act: &'static str, label: &'static str, command: LayoutCommand| {
        html! { <MenuItem {act} onclick={host.on_click(command)}>{ label }</MenuItem> }
    };
    let tabs = InspectorTab::available(host.read(Session::has_redis)).iter();
    html! {
        <span class="anchored-menu">
            <Button variant={Variant::Quiet} size={Size::Small} target={Target::Menu(MENU_ID)} onclick={anchor_menu}>{ words.app.details }{ icon(Glyph::Down) }</Button>
            <Menu id={MENU_ID} label={words.app.details}>
                { item("logs", words.log().title, LayoutCommand::ShowSide(SidePanel::Logs)) }
                { item("heap", words.store().lease_heap, LayoutCommand::ShowSide(SidePanel::Heap)) }
                <hr />
                { for tabs.map(|tab| item(tab.id(), tab_title(*tab, words), LayoutCommand::SelectTab(*tab))) }
                <MenuItem act="rules" onclick={checks::rule_switches_handler(host)}>{ words.rules().title[0] }</MenuItem>
            </Menu>
        </span>
    }
}
