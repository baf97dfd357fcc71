//! Shows every component of the design system. It is for contributors, so it is in English only.

use yew::prelude::*;

use super::frame::{Context, Frame};
use ui_base::{
    components::{
        Button, Caption, Dialog, Field, GoalState, IconButton, Menu, MenuItem, Notice, Page, Panel,
        Segmented, Size, Tabs, Target, Tone, Variant, goal_mark, progress_bar,
    },
    drawing::icon::Glyph,
    i18n::Strings,
};

const DIALOG_ID: &str = "gallery-dialog";
const DENSITIES: [&str; 3] = ["Compact", "Comfortable", "Projector"];
const TEXT_STYLES: [&str; 7] = [
    "Display",
    "Title",
    "Body",
    "Label",
    "Caption",
    "Code",
    "Code-small",
];
const COLORS: [&str; 12] = [
    "text", "outline", "accent", "lease", "success", "caution", "danger", "wash", "key-1", "key-2",
    "key-3", "key-4",
];

fn options(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

fn selects(state: &UseStateHandle<usize>) -> Callback<usize> {
    let setter = state.setter();
    Callback::from(move |index| setter.set(index))
}

fn card(title: &'static str, content: Html) -> Html {
    html! { <div class="card"><h2 class="text-caption">{ title }</h2>{ content }</div> }
}

#[component]
pub(super) fn GalleryScreen(context: &Context) -> Html {
    let (density, syntax, tab) = (use_state(|| 1), use_state(|| 0), use_state(|| 0));
    let sample = |name: &'static str| {
        html! {
            <p class={format!("text-{}", name.to_lowercase())}>{ name }{ if name.starts_with("Code") { " --prefix != :=" } else { " 租约" } }</p>
        }
    };
    let guide = html! {
        <>
            <Segmented label="Density" options={options(&DENSITIES)} selected={*density} onselect={selects(&density)} />
            { for TEXT_STYLES.map(sample) }
        </>
    };
    let selectors = html! {
        <>
            <div class="inline"><Segmented label="Syntax" options={options(&["etcdctl", "Go"])} selected={*syntax} onselect={selects(&syntax)} /></div>
            <Tabs label="Details" options={options(&["Requests", "Storage", "Checks"])} selected={*tab} onselect={selects(&tab)} />
            <div class="inline">
                <button type="button" class="chip">{ "put" }</button>
                <button type="button" class="chip" aria-pressed="true">{ "--prefix" }</button>
            </div>
        </>
    };
    let swatch = |name: &'static str| html! { <span><i data-color={name} />{ name }</span> };
    let body = html! {
        <div class="gallery" lang="en" data-density={DENSITIES[*density].to_lowercase()}>
            <Page test_id="gallery" heading="Components" {guide}
                text="Seven text styles, one spacing scale, three radii and three densities.">
                <div class="cards cards--wide">
                    { card("Button and IconButton", render_buttons()) }
                    { card("Segmented, Tabs and Chip", selectors) }
                    { card("Color", html! { <div class="gallery__swatches text-caption">{ for COLORS.map(swatch) }</div> }) }
                    { for render_feedback() }
                    { for render_containers(context.words) }
                </div>
            </Page>
        </div>
    };
    Frame {
        title: "Components",
        is_catalog: true,
        ..Frame::default()
    }
    .render(context, body)
}

fn render_buttons() -> Html {
    html! {
        <>
            <div class="inline inline--wrap">
                <Button variant={Variant::Primary} icon={Glyph::Play}>{ "Run" }</Button>
                <Button icon={Glyph::Share}>{ "Share" }</Button>
                <Button variant={Variant::Quiet} icon={Glyph::Undo}>{ "Undo" }</Button>
            </div>
            <div class="inline inline--wrap">
                <Button disabled=true>{ "Disabled" }</Button>
                <Button size={Size::Small}>{ "Small" }</Button>
                <IconButton icon={Glyph::Cross} label="Close" />
            </div>
            <Button variant={Variant::Primary} size={Size::Large}>{ "The main button" }</Button>
        </>
    }
}

fn render_feedback() -> [Html; 3] {
    let notices = html! {
        <>
            <Notice>{ "How many leases do you need?" }</Notice>
            <Notice tone={Tone::Success}>{ "Both keys expired together." }</Notice>
            <Notice tone={Tone::Danger}>{ "The cluster has no majority." }</Notice>
        </>
    };
    let goals = html! {
        <>
            <div class="goal">{ goal_mark(GoalState::Open) }{ "Not met yet" }</div>
            <div class="goal">{ goal_mark(GoalState::Met) }{ "Met" }</div>
            <div class="goal">{ goal_mark(GoalState::Missed) }{ "Missed" }</div>
            <button type="button" class="choice" aria-pressed="true"><span class="muted">{ "B" }</span>{ "Both about 12 s" }</button>
            { progress_bar(2, 4) }
        </>
    };
    let fields = html! {
        <>
            <Field icon={Glyph::Find}><input type="text" aria-label="Filter" placeholder="Filter 40 keys" /></Field>
            <Field is_invalid=true><input type="text" aria-label="TTL" aria-invalid="true" value="soon" /></Field>
            <p class="text-caption failed">{ "Enter a number of seconds." }</p>
        </>
    };
    [
        card("Notice", notices),
        card("Goal, Choice and Progress", goals),
        card("Field", fields),
    ]
}

fn render_containers(words: &'static Strings) -> [Html; 3] {
    let panel = html! {
        <Panel title="Store">
            <Caption tag="Preview">{ "Reads 3 keys." }</Caption>
            <Caption tag="Preview" tone={Tone::Caution}>{ "Deletes 3 keys." }</Caption>
        </Panel>
    };
    let menu = html! {
        <Menu label="Example">
            <MenuItem note="For a projector">{ "Present" }</MenuItem>
            <hr />
            <MenuItem>{ "Manual" }</MenuItem>
        </Menu>
    };
    let dialog = html! {
        <div>
            <Button target={Target::Dialog(DIALOG_ID)}>{ "Open the dialog" }</Button>
            <Dialog id={DIALOG_ID} title="Dialog" {words}><p>{ "Escape or a click outside closes it." }</p></Dialog>
        </div>
    };
    [
        card("Panel", panel),
        card("Menu", menu),
        card("Dialog, or a sheet on a phone", dialog),
    ]
}
