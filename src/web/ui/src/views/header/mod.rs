//! The header of every screen, and its menu.

mod workbench_items;

use wasm_bindgen::JsValue;
use yew::prelude::*;

use ui_base::{
    components::{Button, IconButton, Menu, MenuItem, Target, Variant},
    drawing::icon::{Glyph, logo},
    manual,
    platform::route::{Mode, Route, Screen, history},
    prefs::{Prefs, Theme},
};
use ui_features::{
    i18n::FeatureStrings as _,
    presentation, save_picture, screens,
    share::{REPORT, ReportDialog, ShareButton, SharedView},
    tab::Tab,
};
use ui_host::{host::StableHost, snapshot_viewer};
use workbench_items::{CommonItems, SessionItems, render_tool_items};

const MENU_ID: &str = "menu";

#[derive(Properties)]
pub(super) struct Props {
    pub(super) host: StableHost,
    pub(super) mode: Mode,
    pub(super) tab: Tab,
    pub(super) is_presenting: bool,
    pub(super) shared_view: Option<SharedView>,
    /// The label of the item that switches to or from an opened session, if there is one.
    pub(super) swap_label: Option<&'static str>,
    /// The URL's settings, which the links keep.
    pub(super) settings: Route,
    pub(super) prefs: Prefs,
    pub(super) on_prefs: Callback<Prefs>,
    /// Switches to the other view. A Workbench in an iframe has no other view, and no tabs.
    pub(super) on_switch: Option<Callback<MouseEvent>>,
    /// The list of a lecture's parts.
    #[prop_or_default]
    pub(super) children: Html,
}

/// The callbacks are created again on every simulation event, but always do the same.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        (self.tab, self.is_presenting, self.prefs) == (other.tab, other.is_presenting, other.prefs)
            && self.mode == other.mode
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
    let is_workbench = props.mode == Mode::Workbench;
    let screen_host = host.clone();
    let current_screen = Callback::from(move |()| screens::current(&screen_host));
    let editor_host = host.clone();
    let on_make_lesson =
        Callback::from(move |_| screens::open(&editor_host, Screen::Editor { from_session: true }));
    let tab_link = |label: &'static str, tab: Tab| {
        let (host, on_learn) = (
            host.clone(),
            props.on_switch.clone().filter(|_| is_workbench),
        );
        let onclick = history::link_handler(Callback::from(move |event| {
            if let Some(on_learn) = &on_learn {
                on_learn.emit(event);
            }
            screens::select_tab(&host, tab);
        }));
        let href = props
            .settings
            .clone()
            .with_screen(Mode::Learn, &tab.screen())
            .to_string();
        html! { <a {href} data-route="" aria-current={(props.tab == tab).then_some("page")} {onclick}>{ label }</a> }
    };
    html! {
        <header class="header">
            <span class="header__brand">{ logo() }{ "etcdscope" }</span>
            if is_workbench { <h1 class="unseen">{ "etcdscope" }</h1> }
            if props.on_switch.is_some() {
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
            if let Some(view) = props.shared_view.clone() { <ShareButton host={host.clone()} {words} {view} {current_screen} {on_make_lesson} /> }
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
    let (strings, viewer_host, teaching_host) = (&words.menu, host.clone(), host.clone());
    let (is_workbench, work_host) = (props.mode == Mode::Workbench, host.clone());
    let swap_host = host.clone();
    let other_view = if is_workbench {
        words.learn().simple_view
    } else {
        strings.open_in_workbench
    };
    html! {
        <Menu id={MENU_ID} label={strings.menu} is_compact={is_workbench}>
            if is_workbench { { render_tool_items(host, prefs, &props.on_prefs) }<hr /> }
            <MenuItem act="lecture" note={(!props.is_presenting).then_some(strings.for_projector)} onclick={presentation::toggle_handler(host)}>
                { if props.is_presenting { words.teaching().stop_presenting } else { words.teaching().present } }
            </MenuItem>
            if let Some(onclick) = props.on_switch.clone().filter(|_| !props.is_presenting) {
                <MenuItem act="other-view" {onclick}>{ other_view }</MenuItem>
            }
            if props.on_switch.is_some() {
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
            <CommonItems {prefs} on_prefs={&props.on_prefs} />
            if is_workbench || props.swap_label.is_some() { <hr /> }
            if let Some(label) = props.swap_label {
                <MenuItem act="swap" onclick={move |_| swap_host.swap_with_set_aside_session()}>{ label }</MenuItem>
            }
            if is_workbench { <SessionItems host={host.clone()} {words} /> }
            <hr />
            <MenuItem target={Target::NewTab(manual::url("README.md", words))}>{ strings.manual }</MenuItem>
            <MenuItem target={Target::NewTab("./faithful.html".to_owned())}>{ strings.compatibility }</MenuItem>
            if props.on_switch.is_some() {
                <MenuItem onclick={move |_| screens::open(&teaching_host, Screen::Plan(String::new()))}>{ words.lecture().for_teachers }</MenuItem>
            }
            <MenuItem target={Target::Dialog(REPORT)}>{ strings.report_item }</MenuItem>
            <p class="header__about text-caption" role="none">{ words.app.footer }</p>
        </Menu>
    }
}
