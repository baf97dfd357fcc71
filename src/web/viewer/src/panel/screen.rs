//! The layout of the viewer dialog: the header, summary, space usage bar, cleanup advice, lists and
//! selected key.

use std::rc::Rc;

use database::{Report, Sort, figures, text};
use ui_base::{
    components::{Button, IconButton, Notice, Size, Tabs, Target, Tone, Variant},
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Language,
    platform::browser,
};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{
    comparison::render_database_comparison,
    deleted::DeletedKeys,
    details::{
        render_cleanup_advice, render_copy_report_button, render_damage_list, render_file_details,
    },
    groups::largest_groups,
    headline::summary_headline,
    latest::{RecentWrites, leases_table},
    names::KeyBrowser,
    object::KeyDetails,
    rehearse::RehearseButton,
    space::space_usage_bar,
    start_screen::{render_compare_button, render_open_buttons, start_screen},
    state::{FileStatus, OpenedFile, ViewerAction, ViewerState},
    worker_client::WorkerClient,
    writers::Writers,
};
use crate::strings::ViewerText;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) shelf: UseReducerHandle<ViewerState>,
    pub(super) desk: Option<WorkerClient>,
}

/// The tabs of the list section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ListTab {
    Names,
    Busiest,
    Writers,
    Latest,
    Deleted,
    Leases,
}

impl ListTab {
    const ALL: [Self; 6] = [
        Self::Names,
        Self::Busiest,
        Self::Writers,
        Self::Latest,
        Self::Deleted,
        Self::Leases,
    ];

    const fn label(self) -> ViewerText {
        match self {
            Self::Names => ViewerText::Names,
            Self::Busiest => ViewerText::Busiest,
            Self::Writers => ViewerText::Writers,
            Self::Latest => ViewerText::Latest,
            Self::Deleted => ViewerText::DeletedTab,
            Self::Leases => ViewerText::Leases,
        }
    }
}

/// The key prefix at which the key tree opens.
#[derive(Clone, Default)]
struct TreeRoot {
    prefix: String,
    /// The number of times the prefix was set. Each change resets the tree.
    generation: u32,
}

/// The selected key, if any, and the revision it was selected at, if any.
type SelectedKey = Option<(String, Option<u64>)>;

/// Closes the dialog that contains the clicked element.
fn close_dialog(event: &MouseEvent) -> Option<()> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let dialog = target.closest("dialog").ok()??;
    browser::call_method(&dialog, "close", &wasm_bindgen::JsValue::UNDEFINED);
    Some(())
}

/// Renders the dialog's header: the title, a tab for each file, and the compare, language and close
/// buttons.
fn dialog_header(props: &Props) -> Html {
    let language = props.language;
    let onclick = Callback::from(|event: MouseEvent| {
        // If there is no dialog, it is already closed.
        let _ = close_dialog(&event);
    });
    let dispatcher = props.shelf.dispatcher();
    let on_compare = Callback::from(move |()| dispatcher.dispatch(ViewerAction::AwaitComparison));
    html! {
        <header>
            <h2 id="viewer-title" class="text-title">{ language.localize(&ViewerText::Title) }</h2>
            if !props.shelf.files.is_empty() { { render_file_tabs(props) } }
            <span class="grow" />
            if !props.shelf.files.is_empty() { { render_compare_button(language, on_compare) } }
            <Button variant={Variant::Quiet} target={Target::NewTab(language.localize(&ViewerText::HelpUrl))}>{ language.localize(&ViewerText::Help) }</Button>
            // This clicks the main app's language button, which is behind the dialog.
            <Button variant={Variant::Quiet} lang={language.toggled().tag()} onclick={|_| browser::click("[data-act=language]")}>
                { match language { Language::En => "中文", Language::Zh => "English" } }
            </Button>
            <IconButton icon={Glyph::Cross} label={language.localize(&ViewerText::Close)} {onclick} />
        </header>
    }
}

/// Renders a tab for each file, and one for their comparison.
fn render_file_tabs(props: &Props) -> Html {
    let (state, language) = (&props.shelf, props.language);
    let (file_count, dispatcher) = (state.files.len(), state.dispatcher());
    let mut options: Vec<_> = state.files.iter().map(|file| file.name.clone()).collect();
    if state.comparison.is_some() {
        options.push(language.localize(&ViewerText::Compared));
    }
    let selected = if state.shows_comparison {
        file_count
    } else {
        state.selected
    };
    let onselect = move |index| {
        dispatcher.dispatch(if index < file_count {
            ViewerAction::Show(index)
        } else {
            ViewerAction::Compare
        });
    };
    html! { <Tabs label={language.localize(&ViewerText::Title)} {options} {selected} {onselect} /> }
}

#[component]
pub(super) fn Screen(props: &Props) -> Html {
    let language = props.language;
    let state = &props.shelf;
    let comparison = state.comparison.as_ref().filter(|_| state.shows_comparison);
    let differences = comparison.map(|(databases, comparison)| {
        let names = databases.map(|database| state.files[database].name.as_str());
        render_database_comparison(comparison, names, language)
    });
    let body = match (state.files.get(state.selected), &props.desk) {
        _ if differences.is_some() => differences.unwrap_or_default(),
        (Some(file), Some(client)) => {
            let client = client.for_database(state.selected, 0);
            match &file.status {
                FileStatus::Opening => {
                    html! { <p class="headline" role="status">{ language.localize(&ViewerText::Opening) }</p> }
                }
                FileStatus::Extracting(read, total) => {
                    extraction_progress(&client, (*read, *total), language)
                }
                FileStatus::Rejected(reason) => {
                    html! {
                        <>
                            <Notice tone={Tone::Danger}><p class="headline" role="alert">{ render_prose(pick_translation(reason, language)) }</p></Notice>
                            { render_open_buttons(language) }
                        </>
                    }
                }
                FileStatus::Report(report) => html! {
                    <>
                        { render_file_reading_progress(props, &client, file, report) }
                        <Findings key={state.selected} {language} desk={client} name={file.name.clone()}
                            archive={file.archive_damage.clone()} report={report.clone()} />
                    </>
                },
            }
        }
        _ => start_screen(language),
    };
    html! {
        <>
            { dialog_header(props) }
            <div class="viewer-body">
                <p class="stays">{ language.localize(&ViewerText::PrivacyNotice) }</p>
                { body }
            </div>
        </>
    }
}

/// Picks the text for the UI language from an English and Chinese pair.
fn pick_translation(translations: &[String; 2], language: Language) -> &str {
    &translations[usize::from(language == Language::Zh)]
}

/// Renders the progress of extracting an archive, with a Stop button.
fn extraction_progress(
    client: &WorkerClient,
    (read, total): (u64, u64),
    language: Language,
) -> Html {
    let client = client.clone();
    let onclick = Callback::from(move |_: MouseEvent| client.stop());
    html! {
        <p class="walk">
            <progress max={total.to_string()} value={read.to_string()} />
            { language.localize(&ViewerText::Extracting(figures::format_percent(read, total))) }
            <Button size={Size::Small} {onclick}>
                { language.localize(&ViewerText::StopExtracting) }
            </Button>
        </p>
    }
}

/// Renders the progress of reading the file, with a Stop button. Renders nothing once the whole
/// file has been read.
fn render_file_reading_progress(
    props: &Props,
    client: &WorkerClient,
    opened: &OpenedFile,
    report: &Report,
) -> Html {
    let language = props.language;
    if report.exact {
        return Html::default();
    }
    let done = figures::format_percent(report.pages_read, report.pages);
    if opened.stopped {
        return html! { <p class="walk" role="status">{ language.localize(&ViewerText::Stopped(done)) }</p> };
    }
    let onclick = {
        let (dispatcher, client) = (props.shelf.dispatcher(), client.clone());
        Callback::from(move |_: MouseEvent| {
            client.stop();
            dispatcher.dispatch(ViewerAction::Stop(client.database));
        })
    };
    html! {
        <p class="walk">
            <progress max={report.pages.to_string()} value={report.pages_read.to_string()} />
            { language.localize(&ViewerText::ReadingFile(done)) }
            <Button size={Size::Small} {onclick}>
                { language.localize(&ViewerText::Stop) }
            </Button>
        </p>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct FindingsProps {
    language: Language,
    desk: WorkerClient,
    name: String,
    /// The damage found in the archive that contained the database, described in English and in
    /// Chinese.
    archive: Option<[String; 2]>,
    report: Rc<Report>,
}

/// The full report on one database.
#[component]
fn Findings(props: &FindingsProps) -> Html {
    let (language, report) = (props.language, &*props.report);
    let list = use_state(|| ListTab::Names);
    let chosen = use_state(|| SelectedKey::None);
    let tree_root = use_state(TreeRoot::default);
    // Queries sent while the file was still being read are sent again once it is complete.
    let client = props
        .desk
        .for_database(props.desk.database, u64::from(report.exact));
    let set_list = list.setter();
    let tabs = html! {
        <Tabs label={language.localize(&ViewerText::Lists)} options={ListTab::ALL.map(|tab| language.localize(&tab.label())).to_vec()}
            selected={ListTab::ALL.iter().position(|tab| *tab == *list).unwrap_or_default()}
            onselect={move |index: usize| set_list.set(ListTab::ALL[index])} />
    };
    let choose = {
        let chosen = chosen.setter();
        Callback::from(move |(key, at): (String, Option<u64>)| chosen.set(Some((key, at))))
    };
    let archive = props
        .archive
        .as_ref()
        .map(|reason| pick_translation(reason, language));
    let looked_at = chosen.as_ref().map(|(key, _)| key.clone());
    let on_headline_link = headline_link_handler(&list, &tree_root, &choose);
    html! {
        <>
            { summary_headline(report, language, &on_headline_link) }
            <div class="beside-each-other">
                { space_usage_bar(report, language) }
                { largest_groups(report, language, &on_headline_link).unwrap_or_default() }
            </div>
            { render_damage_list(report, archive, language) }
            <div class="beside-each-other">
                { render_cleanup_advice(report, language) }
                <div>
                    <RehearseButton {language} desk={client.clone()} name={props.name.clone()}
                        report={props.report.clone()} {looked_at} />
                    { render_file_details(report, language) }
                    { render_copy_report_button(text::format_report(&props.name, report, language.speech()), language) }
                </div>
            </div>
            <div class="lists" data-chosen={chosen.is_some().to_string()}>
                <section class="key-list" aria-label={language.localize(&ViewerText::Lists)}>
                    { tabs }
                    { render_selected_tab_list(*list, &tree_root, &client, props, &chosen, &choose) }
                </section>
                <section class="one" aria-label={language.localize(&ViewerText::Object)}>
                    if let Some((key, at)) = &*chosen {
                        <KeyDetails key={format!("{key} {at:?}")} {language} desk={client} of={key.clone()}
                            at={*at} />
                    } else {
                        <p class="aside">{ language.localize(&ViewerText::Choose) }</p>
                    }
                </section>
            </div>
        </>
    }
}

/// Returns the handler for links in the summary sentence. A prefix opens in the key tree, and a key
/// shows its value.
fn headline_link_handler(
    list: &UseStateHandle<ListTab>,
    tree_root: &UseStateHandle<TreeRoot>,
    choose: &Callback<(String, Option<u64>)>,
) -> Callback<String> {
    let (list, tree_root, choose) = (list.setter(), tree_root.clone(), choose.clone());
    Callback::from(move |key: String| {
        if key.ends_with('/') {
            let generation = tree_root.generation + 1;
            list.set(ListTab::Names);
            tree_root.set(TreeRoot {
                prefix: key,
                generation,
            });
        } else {
            choose.emit((key, None));
        }
    })
}

/// Renders the list for the selected tab.
fn render_selected_tab_list(
    list: ListTab,
    tree_root: &TreeRoot,
    client: &WorkerClient,
    props: &FindingsProps,
    chosen: &SelectedKey,
    choose: &Callback<(String, Option<u64>)>,
) -> Html {
    let (language, client) = (props.language, client.clone());
    let key = chosen.as_ref().map(|(key, _)| key.clone());
    let on_select_key = choose.reform(|key: String| (key, None));
    let rate_period = text::describe_rate_period(&props.report, language.speech());
    match list {
        // A key looks deleted if the database page on which it was re-created has not been read
        // yet.
        ListTab::Writers | ListTab::Deleted if !props.report.exact => {
            html! { <p class="aside">{ language.localize(&ViewerText::NeedsWholeFile) }</p> }
        }
        ListTab::Writers => html! { <Writers {language} desk={client} choose={on_select_key} /> },
        ListTab::Deleted => {
            html! { <DeletedKeys {language} desk={client} chosen={key} choose={on_select_key} /> }
        }
        ListTab::Names => html! {
            <KeyBrowser key={format!("names {}", tree_root.generation)} {language} desk={client} sort={Sort::Bytes}
                folder={tree_root.prefix.clone()} {rate_period} chosen={key} choose={on_select_key} />
        },
        ListTab::Busiest => html! {
            <KeyBrowser key="busiest" {language} desk={client} sort={Sort::Writes} flat={true} chosen={key}
                {rate_period} choose={on_select_key} />
        },
        ListTab::Latest => {
            let choose = choose.reform(|(key, at): (String, u64)| (key, Some(at)));
            html! { <RecentWrites {language} desk={client} {choose} /> }
        }
        ListTab::Leases => leases_table(&props.report, language),
    }
}
