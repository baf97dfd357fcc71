//! The header of every screen, and its menu.

use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::shortcuts_dialog;
use ui_base::{
    command::{LayoutCommand, UiCommand},
    components::{Button, IconButton, Menu, MenuItem, Target, Variant},
    drawing::icon::{Glyph, logo},
    manual,
    platform::{
        route::{Route, Screen, history},
        storage::Key,
    },
    prefs::{Prefs, Theme},
};
use ui_features::{
    i18n::FeatureStrings as _,
    presentation, save_picture, screens,
    share::{OFFLINE, REPORT, ReportDialog, ShareButton, SharedView},
    tab::Tab,
};
use ui_host::{PanelProps, follow::SharedSelection, host::StableHost, snapshot_viewer};
use ui_terminal::terminal::{ShellItems, Usage};

const MENU_ID: &str = "menu";

/// The menu items that only some screens have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tools {
    None,
    /// Shells, also for Go.
    Playground,
    /// Shells.
    Tour,
    /// Shells, and the playground's pictures of the cluster on which a lesson or a challenge runs.
    Lesson,
}

#[derive(Properties)]
pub(super) struct Props {
    pub(super) host: StableHost,
    pub(super) tools: Tools,
    pub(super) tab: Tab,
    pub(super) is_presenting: bool,
    pub(super) shared_view: Option<SharedView>,
    /// The label of the item that switches to or from an opened session, if there is one.
    pub(super) swap_label: Option<&'static str>,
    /// The URL's settings, which the links keep.
    pub(super) settings: Route,
    pub(super) prefs: Prefs,
    pub(super) on_prefs: Callback<Prefs>,
    /// An iframe has no tabs, unless it shows the app as a whole.
    pub(super) has_tabs: bool,
    /// The list of a lecture's parts.
    #[prop_or_default]
    pub(super) children: Html,
}

/// The callbacks are created again on every simulation event, but always do the same.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        (self.tab, self.is_presenting, self.prefs) == (other.tab, other.is_presenting, other.prefs)
            && (self.tools, self.has_tabs) == (other.tools, other.has_tabs)
            && self.shared_view == other.shared_view
            && self.swap_label == other.swap_label
            && self.settings == other.settings
            && self.children == other.children
    }
}

#[component]
pub(super) fn Header(props: &Props) -> Html {
    let (prefs, StableHost(host)) = (props.prefs, &props.host);
    let (words, language) = (prefs.language.strings(), prefs.language.toggled());
    let screen_host = host.clone();
    let current_screen = Callback::from(move |()| screens::current(&screen_host));
    let assign_host = host.clone();
    let render_assign_button =
        Callback::from(move |()| screens::render_assign_button(&assign_host, words));
    let editor_host = host.clone();
    let on_make_lesson =
        Callback::from(move |_| screens::open(&editor_host, Screen::Editor { from_session: true }));
    let tab_link = |label: &'static str, tab: Tab| {
        let host = host.clone();
        let onclick = history::link_handler(Callback::from(move |_| {
            // An earlier release may have stored `workbench`.
            Key::Mode.set("learn");
            host.dispatch(LayoutCommand::ShowAll);
            screens::select_tab(&host, tab);
        }));
        let href = props
            .settings
            .clone()
            .with_screen(&tab.screen())
            .to_string();
        html! { <a {href} data-route="" aria-current={(props.tab == tab).then_some("page")} {onclick}>{ label }</a> }
    };
    html! {
        <header class="header">
            <span class="header__brand">{ logo() }{ "etcdscope" }</span>
            if props.has_tabs {
                <nav class="tabs">
                    { tab_link(words.learn().tour, Tab::Tour) }
                    { tab_link(words.learn().playground, Tab::Playground) }
                    { tab_link(words.learn().lessons, Tab::Lessons) }
                    { tab_link(words.learn().puzzles, Tab::Puzzles) }
                </nav>
            }
            { props.children.clone() }
            if props.is_presenting {
                <span class="desktop-only">
                    <Button act="present" onclick={presentation::toggle_handler(host)}>{ words.teaching().stop_presenting }</Button>
                </span>
            }
            if let Some(view) = props.shared_view.clone() { <ShareButton host={host.clone()} {words} {view} {current_screen} {render_assign_button} {on_make_lesson} /> }
            <Button variant={Variant::Quiet} act="language" lang={language.tag()}
                onclick={props.on_prefs.reform(move |_| Prefs { language, ..prefs })}>{ words.learn().other_language }</Button>
            <span class="desktop-only">
                <Button variant={Variant::Quiet} icon={Glyph::Menu} target={Target::Menu(MENU_ID)}>{ words.menu.menu }</Button>
            </span>
            <span class="phone-only"><IconButton icon={Glyph::Menu} label={words.menu.menu} target={Target::Menu(MENU_ID)} /></span>
            { render_menu(props) }
            <ReportDialog host={host.clone()} {words} view={props.shared_view.clone()} />
        </header>
    }
}

fn render_menu(props: &Props) -> Html {
    let (prefs, StableHost(host)) = (props.prefs, &props.host);
    let (words, is_dark, theme) = (
        prefs.language.strings(),
        prefs.theme == Theme::Dark,
        prefs.theme.opposite(),
    );
    let (strings, viewer_host) = (&words.menu, host.clone());
    let [work_host, swap_host] = std::array::from_fn(|_| host.clone());
    let look_inside = host.on_click(LayoutCommand::ShowView("revisions".to_owned()));
    let pane = PanelProps {
        host: host.clone(),
        words,
        follow: SharedSelection::default(),
    };
    let usage = match props.tools {
        Tools::Playground => Usage::Playground,
        _ => Usage::Following,
    };
    html! {
        <Menu id={MENU_ID} label={strings.menu}>
            <MenuItem act="lecture" note={(!props.is_presenting).then_some(strings.for_projector)} onclick={presentation::toggle_handler(host)}>
                { if props.is_presenting { words.teaching().stop_presenting } else { words.teaching().present } }
            </MenuItem>
            if props.tools == Tools::Lesson { <MenuItem act="look-inside" onclick={look_inside}>{ words.app.look_inside }</MenuItem> }
            if props.tools != Tools::None { <ShellItems {pane} {usage} /> }
            if props.has_tabs {
                <MenuItem act="my-work" onclick={move |_| screens::open(&work_host, Screen::MyWork)}>{ words.my_work().title }</MenuItem>
            }
            <MenuItem act="database" onclick={move |_| snapshot_viewer::open_snapshot_viewer(&viewer_host, &JsValue::UNDEFINED)}>{ strings.database }</MenuItem>
            // Homework has no Share button, which offers this elsewhere.
            if props.shared_view.is_none() {
                <MenuItem onclick={save_picture::open_dialog_handler(host)}>{ strings.save_picture }</MenuItem>
            }
            <hr />
            <MenuItem act="theme" is_checked={is_dark} note={if is_dark { strings.on } else { strings.off }}
                onclick={props.on_prefs.reform(move |_| Prefs { theme, ..prefs })}>{ strings.dark_theme }</MenuItem>
            <MenuItem act="keyboard" shortcut={UiCommand::ShowShortcuts.shortcut().filter(|_| props.tools == Tools::Playground)}
                target={Target::Dialog(shortcuts_dialog::DIALOG_ID)}>{ strings.shortcuts }</MenuItem>
            <MenuItem act="offline" target={Target::Dialog(OFFLINE)}>{ words.share().offline }</MenuItem>
            if props.swap_label.is_some() { <hr /> }
            if let Some(label) = props.swap_label {
                <MenuItem act="swap" onclick={move |_| swap_host.swap_with_set_aside_session()}>{ label }</MenuItem>
            }
            <hr />
            <MenuItem target={Target::NewTab(manual::url("README.md", words))}>{ strings.manual }</MenuItem>
            <MenuItem target={Target::NewTab("./faithful.html".to_owned())}>{ strings.compatibility }</MenuItem>
            <MenuItem target={Target::Dialog(REPORT)}>{ strings.report_item }</MenuItem>
            <p class="header__about text-caption" role="none">{ words.app.footer }</p>
        </Menu>
    }
}
