//! The panel switcher at the bottom of the Workbench: one button per panel, pressed while the panel
//! is visible.
//!
//! The first tap shows a panel, the second maximizes it, and the third restores the layout. While a
//! panel is maximized, tapping another one maximizes that one instead. In a wide window, the second tap
//! closes the log or the lessons.

use yew::prelude::*;

use ui_base::{
    command::{Layout, LayoutCommand, PanelId, WindowShape},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::Host;
use ui_terminal::i18n::TerminalStrings as _;

fn label_and_icon(panel: PanelId, strings: &'static Strings) -> (&'static str, Glyph) {
    match panel {
        PanelId::Cluster => (strings.app.cluster, Glyph::Hexagon),
        PanelId::Log => (strings.app.log, Glyph::Script),
        PanelId::Terminal => (strings.console().region, Glyph::Prompt),
        PanelId::Inspector => (strings.app.inspector, Glyph::Eye),
        PanelId::Lesson => (strings.app.lesson, Glyph::Book),
        PanelId::Timeline => (strings.app.time, Glyph::Clock),
    }
}

pub fn render_panel_switcher(host: &Host, layout: Layout, strings: &'static Strings) -> Html {
    let (shown, maximized) = (
        &layout.panels.visible_panels(layout.shape)[..],
        layout.maximized_panel(),
    );
    let button = |panel: PanelId| {
        let is_toggle = matches!(panel, PanelId::Log | PanelId::Lesson | PanelId::Timeline)
            && matches!(layout.shape, WindowShape::Wide | WindowShape::Low)
            && maximized.is_none();
        let command = if is_toggle {
            LayoutCommand::TogglePanel
        } else {
            LayoutCommand::TapPanel
        };
        let onclick = host.on_click(command(panel));
        let (label, glyph) = label_and_icon(panel, strings);
        let title = match (maximized, shown) {
            _ if is_toggle && shown.contains(&panel) => strings.app.hide,
            (Some(maximized), _) if maximized == panel => strings.app.show_all,
            (None, [only]) if *only == panel => strings.app.show_all,
            (None, _) if shown.contains(&panel) => strings.app.enlarge,
            _ => strings.app.show,
        };
        html! {
            <button type="button" aria-pressed={shown.contains(&panel).to_string()}
                data-place={panel.as_str()} data-large={(maximized == Some(panel)).then_some("true")}
                title={title(label)} {onclick}>
                { icon(glyph) }<span>{ label }</span>
            </button>
        }
    };
    html! {
        <nav class="places" aria-label={strings.app.views}>
            { for PanelId::ALL.map(button) }
        </nav>
    }
}
