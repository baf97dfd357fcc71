//! The playground's scene cards, and its Scenes menu, which also leads to a new cluster.

use yew::prelude::*;

use playground_logic::scene::PlaygroundScene;
use ui_base::{
    components::{Button, Card, Menu, MenuItem, Size, Target, Variant, anchor_menu},
    drawing::icon::{Glyph, icon},
    platform::route::{Param, Route, Screen, history},
};
use ui_cluster::checks::SETTINGS_DIALOG_ID;
use ui_features::{i18n::FeatureStrings as _, screens::thumbnail::Thumbnail, tab::Tab};
use ui_host::{PanelProps, host::Host};

const MENU_ID: &str = "scenes-menu";

/// Returns the settings of a new cluster with the current etcd release and size.
fn new_config(host: &Host) -> sim::Config {
    let current = host.read(|session| session.world().config().clone());
    let settings = format!(
        "release={} members={}",
        current.flags.release.name(),
        host.cluster().voters
    );
    session::script::parse_config(&settings).unwrap_or(current)
}

fn open_scene_handler(host: &Host, scene: PlaygroundScene) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| {
        host.open_scene(scene, new_config(&host));
        Tab::Playground.select(&host);
    })
}

/// Renders the button that plays the commands with which the open scene was set up.
pub(super) fn render_setup_button(pane: &PanelProps) -> Html {
    let (host, words) = (pane.host.clone(), pane.words);
    let onclick = move |_| {
        let config = host.read(|session| session.world().config().clone());
        let Some(scene) = host.scene() else { return };
        match scene.build(config, (words.scenes().captions)(scene)) {
            Ok(session) => host.open_demonstration(&session, false),
            Err(refusal) => host.report_rejected_action(refusal),
        }
        Tab::Playground.select(&host);
    };
    html! { <Button variant={Variant::Quiet} size={Size::Small} icon={Glyph::Play} act="scene-setup" {onclick}>{ words.demonstration().watch_scene }</Button> }
}

/// The first three scenes, which take the place of an empty store.
#[component]
pub(super) fn SceneCards(pane: &PanelProps) -> Html {
    let strings = pane.words.scenes();
    let scenes = [
        (PlaygroundScene::Config, Thumbnail::History),
        (PlaygroundScene::Discovery, Thumbnail::Lease),
        (PlaygroundScene::Lock, Thumbnail::Lock),
    ];
    let card = |((scene, thumbnail), summary): ((PlaygroundScene, Thumbnail), &'static str)| {
        html! {
            <Card onclick={open_scene_handler(&pane.host, scene)}>
                { thumbnail.render() }
                <span><b>{ (strings.scene)(scene)[0] }</b><small class="text-caption">{ summary }</small></span>
            </Card>
        }
    };
    html! {
        <div class="scenes">
            <p class="text-body">{ strings.invitation }</p>
            <div>{ for scenes.into_iter().zip(strings.summaries).map(card) }</div>
        </div>
    }
}

pub(super) fn render_scenes_menu(pane: &PanelProps) -> Html {
    let (strings, host) = (pane.words.scenes(), &pane.host);
    let scene = |scene: PlaygroundScene| {
        let route = Route::current()
            .with_screen(&Screen::Playground)
            .with(Param::Scene, scene.name());
        let open = open_scene_handler(host, scene).reform(|event| {
            ui_base::platform::browser::toggle_popover(MENU_ID);
            event
        });
        html! { <MenuItem target={Target::Route(route.to_string())} onclick={history::link_handler(open)}>{ (strings.scene)(scene)[0] }</MenuItem> }
    };
    html! {
        <span class="anchored-menu">
            <Button variant={Variant::Quiet} size={Size::Small} act="scenes" target={Target::Menu(MENU_ID)} onclick={anchor_menu}>{ strings.menu }{ icon(Glyph::Down) }</Button>
            <Menu id={MENU_ID} label={strings.menu}>
                if host.is_startup_complete() {
                    { for PlaygroundScene::ALL.map(scene) }
                    <hr />
                    <MenuItem act="new-cluster" target={Target::Dialog(SETTINGS_DIALOG_ID)}>{ strings.new_cluster }</MenuItem>
                }
            </Menu>
        </span>
    }
}
