//! The teacher's dialog. It imports the homework and lab sheets that a class submitted, verifies each
//! by replaying it, and shows the results. Nothing leaves the browser.

mod chart;
mod checks;
mod csv;
mod import;
mod report;
mod review;
mod rows;
mod tables;

use gloo::events::EventListener;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use chart::PredictionCharts;
pub(crate) use import::homework_link;
use report::Report;
use rows::{MAX_ROWS, Rows, RowsAction};
use tables::Tables;
use ui_base::{
    components::{Button, Dialog, Field, FileButton, Notice, Size, Target, Tone, Variant},
    i18n::Strings,
    platform::{
        announce, browser, file_upload,
        route::{Param, Route, history},
    },
};
use ui_host::host::StableHost;

pub const DIALOG_ID: &str = super::sheet::CLASS_DIALOG_ID;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    pub host: StableHost,
}

fn url_has_submission() -> bool {
    Route::current()
        .fragment()
        .is_some_and(|fragment| import::has_submission_link(&fragment))
}

/// Calls `action` now, and whenever the URL's fragment changes until the listener is dropped.
fn on_each_url(action: impl Fn() + 'static) -> Option<EventListener> {
    action();
    history::on_navigation(action)
}

/// The dialog's frame. Its content is created when it first opens, so that stored submissions are
/// not replayed on every page load.
#[component]
pub(crate) fn ClassDialog(props: &Props) -> Html {
    let (dialog, has_opened) = (use_node_ref(), use_state_eq(|| false));
    use_effect_with(dialog.clone(), |dialog| {
        let dialog = dialog.clone();
        let listener = on_each_url(move || {
            if let Some(dialog) = dialog
                .get()
                .filter(|_| url_has_submission() || Route::current().has(Param::Submissions))
            {
                browser::call_method(&dialog, "showPopover", &JsValue::UNDEFINED);
            }
        });
        move || drop(listener)
    });
    let ontoggle = {
        let has_opened = has_opened.setter();
        move |_| match browser::element_exists(&format!("#{DIALOG_ID}:popover-open")) {
            true => {
                has_opened.set(true);
                history::set_flag(Param::Submissions, true);
            }
            false => history::set_flag(Param::Submissions, false),
        }
    };
    html! {
        <Dialog id={DIALOG_ID} title={props.words.sheet.class_title} words={props.words} is_wide=true content_class="class" node={dialog} {ontoggle}>
            if *has_opened { <ClassTable ..props.clone() /> }
            <p>{ ui_base::manual::link("teaching.md#collect-homework", props.words.menu.teaching_guide, props.words) }</p>
        </Dialog>
    }
}

fn import_text(rows: &UseReducerDispatcher<Rows>, text: String) {
    let rows = rows.clone();
    spawn_local(async move { rows.dispatch(RowsAction::Add(import::read_text("", &text).await)) });
}

fn import_files(rows: &UseReducerDispatcher<Rows>, source: &JsValue, is_directory: bool) {
    let (rows, files) = (rows.clone(), file_upload::all_files(source));
    spawn_local(async move {
        rows.dispatch(RowsAction::Add(
            import::read_files(files, is_directory).await,
        ));
    });
}

#[component]
fn ClassTable(props: &Props) -> Html {
    let strings = props.words;
    let rows = use_reducer(Rows::load);
    let is_confirming = use_state_eq(|| false);
    let reviewed = use_state_eq(Vec::new);
    let links_field = use_node_ref();
    checks::use_checks(&rows);
    use_effect_with(rows.dispatcher(), |rows| {
        let rows = rows.clone();
        let listener = on_each_url(move || {
            if let Some(fragment) = Route::current().fragment().filter(|_| url_has_submission()) {
                // A reload must not add the submission again.
                history::update(Route::without_fragment);
                import_text(&rows, fragment);
            }
        });
        move || drop(listener)
    });
    let ondrop = {
        let rows = rows.dispatcher();
        move |event: DragEvent| {
            if let Some(transfer) = event
                .data_transfer()
                .filter(|transfer| file_upload::first_file(transfer).is_some())
            {
                // The lesson panel would otherwise open the files too.
                event.stop_propagation();
                import_files(&rows, &transfer, false);
            }
        }
    };
    let report = Report::new(&rows, strings);
    let tables = Tables {
        report: &report,
        strings,
        host: &props.host.0,
        rows: rows.dispatcher(),
        reviewed,
    };
    html! {
        <div class="stack" {ondrop}>
            <p>{ strings.sheet.class_about }</p>
            { render_import_controls(&rows.dispatcher(), &links_field, strings) }
            if rows.is_unsaved { <Notice tone={Tone::Danger}><p role="alert" aria-live="off">{ announce::render_error_and_read_aloud(strings.teaching.not_saved) }</p></Notice> }
            if rows.over_limit > 0 { <Notice tone={Tone::Danger}><p role="alert" aria-live="off">{ announce::render_error_and_read_aloud((strings.teaching.over_limit)(rows.over_limit, MAX_ROWS)) }</p></Notice> }
            if !rows.all.is_empty() {
                { render_summary(&rows, &is_confirming, strings) }
                { tables.render_problems() }
                { for report.lessons.iter().map(|section| tables.render_lesson(section)) }
                <PredictionCharts rows={(*rows).clone()} words={strings} />
                { tables.render_sheets() }
            }
        </div>
    }
}

/// Renders the counts, and the buttons that export and empty the table.
fn render_summary(
    rows: &UseReducerHandle<Rows>,
    is_confirming: &UseStateHandle<bool>,
    strings: &'static Strings,
) -> Html {
    let count = |result| {
        rows.all
            .iter()
            .filter(|row| row.is_verified() == result)
            .count()
    };
    let summary = (strings.sheet.count)(
        rows.all.len(),
        rows.all.len() - count(None),
        count(Some(false)),
    );
    let save = {
        let rows = rows.clone();
        move |event| {
            browser::download_text_on_click(
                &event,
                &csv::to_csv(&Report::new(&rows, strings), strings),
            );
        }
    };
    let remove_all = {
        let (rows, is_confirming) = (rows.dispatcher(), is_confirming.clone());
        move |_| {
            if *is_confirming {
                rows.dispatch(RowsAction::RemoveAll);
            }
            is_confirming.set(!*is_confirming);
        }
    };
    let cancel = is_confirming.setter();
    html! {
        <div class="inline inline--wrap class-summary">
            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(summary) }</p>
            // An export during the checks would lack the homework that is still waiting.
            if count(None) == 0 {
                <Button size={Size::Small} target={Target::generated_file("etcdscope-submissions.csv")} onclick={save}>{ strings.sheet.save_table }</Button>
            }
            <span onmouseleave={move |_| cancel.set(false)}>
                <Button variant={Variant::Quiet} onclick={remove_all}>
                    { if **is_confirming { strings.teaching.confirm_remove_all } else { strings.teaching.remove_all } }
                </Button>
            </span>
        </div>
    }
}

/// Renders the controls that import submissions from files, a directory or pasted links.
fn render_import_controls(
    rows: &UseReducerDispatcher<Rows>,
    links_field: &NodeRef,
    strings: &'static Strings,
) -> Html {
    let onchange = {
        let rows = rows.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            import_files(&rows, &input, input.has_attribute("webkitdirectory"));
            // The same files can then be selected again.
            input.set_value("");
        })
    };
    let add = {
        let (rows, field) = (rows.clone(), links_field.clone());
        Callback::from(move |()| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                import_text(&rows, field.value());
                field.set_value("");
            }
        })
    };
    let oninput = {
        let add = add.clone();
        move |event: InputEvent| {
            let is_keystroke = event.data().is_some_and(|text| text.chars().count() == 1);
            if !is_keystroke
                && import::has_submission_link(
                    &event.target_unchecked_into::<HtmlTextAreaElement>().value(),
                )
            {
                add.emit(());
            }
        }
    };
    html! {
        <div class="inline inline--wrap">
            <FileButton multiple={true} onchange={onchange.clone()}>
                { strings.sheet.files }
            </FileButton>
            <FileButton is_directory={true} {onchange}>
                { strings.sheet.open_directory }
            </FileButton>
            <Field>
                <textarea rows="1" ref={links_field} aria-label={strings.sheet.links} placeholder={strings.sheet.links} {oninput} />
            </Field>
            <Button onclick={add.reform(|_| ())}>{ strings.teaching.add_links }</Button>
        </div>
    }
}
