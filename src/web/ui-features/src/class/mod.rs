//! The grade book's page. It imports the homework and lab sheets that a class submitted, verifies each
//! by replaying it, and shows the results. The `gradebook` crate decides the scores. Nothing leaves the
//! browser.

mod chart;
mod checks;
mod csv;
mod grades;
mod import;
mod remove_button;
mod report;
mod review;
mod row;
mod rows;
mod tables;

use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use grades::Results;
use report::Report;
use rows::{MAX_ROWS, Rows, RowsAction, SaveError};
pub(crate) use rows::{merge_stored_submissions, store_answer_key};
use ui_base::{
    components::{Button, Field, FileButton, Notice, Page, Size, Target, Tone, Variant},
    i18n::{Language, Strings},
    platform::{
        announce::{self, Announcement},
        browser, file_upload,
        route::{Param, Route, history},
    },
};
use ui_host::host::StableHost;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Strings,
    pub host: StableHost,
    /// Changes when a student's link is opened in this tab.
    pub page_id: u32,
    /// The link to the page above.
    pub top: Html,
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
pub(crate) fn GradeBookPage(props: &Props) -> Html {
    let (words, strings) = (props.words, props.words.grade_book());
    let rows = use_reducer(Rows::load);
    let is_confirming = use_state_eq(|| false);
    let links_field = use_node_ref();
    checks::use_checks(&rows);
    let added = rows.dispatcher();
    use_effect_with(props.page_id, move |_| {
        let route = Route::current();
        if let Some(fragment) = route.fragment().filter(|_| route.has_submission()) {
            // A reload must not add the submission again.
            history::update(|route| route.without_fragment().with(Param::Submissions, "1"));
            import_text(&added, fragment);
        }
    });
    // Drawing a large class after each check would take longer than the checks.
    let (checked, is_checking) = (
        use_mut_ref(Rc::<Rows>::default),
        rows.next_pending_index().is_some(),
    );
    if !is_checking && **checked.borrow() != *rows {
        checked.replace(Rc::new((*rows).clone()));
    }
    let checked = checked.borrow().clone();
    let ondrop = {
        let rows = rows.dispatcher();
        move |event: DragEvent| {
            if let Some(transfer) = event
                .data_transfer()
                .filter(|transfer| file_upload::first_file(transfer).is_some())
            {
                // The window's listener would otherwise open the files too.
                event.stop_propagation();
                event.prevent_default();
                import_files(&rows, &transfer, false);
            }
        }
    };
    let alert = |text: String| {
        html! {
            <Notice tone={Tone::Danger}><p role="alert" aria-live="off">{ announce::render_error_and_read_aloud(text) }</p></Notice>
        }
    };
    let guide = html! {
        <>
            { render_import_controls(&rows.dispatcher(), &links_field, words) }
            if !rows.all.is_empty() { { render_progress(&rows, words) } }
            if let Some(reason) = rows.last_pasted_problem(words) { { alert(reason) } }
            if rows.save_error == Some(SaveError::StorageFull) { { alert(words.teaching().not_saved.to_owned()) } }
            if rows.save_error == Some(SaveError::Unreadable) { { alert(strings.unreadable.to_owned()) } }
            if rows.over_limit > 0 { { alert((words.teaching().over_limit)(rows.over_limit, MAX_ROWS)) } }
        </>
    };
    let foot = html! {
        <>
            // An export during the checks would lack the homework that is still waiting.
            if !rows.all.is_empty() && !is_checking { { render_export_buttons(&checked, words) } }
            <div class="page__tools">
                <Button variant={Variant::Quiet} target={Target::NewTab(ui_base::manual::url("teaching.md#collect-homework", words))}>{ words.menu.teaching_guide }</Button>
                if !rows.all.is_empty() { { render_remove_all(&rows.dispatcher(), &is_confirming, words) } }
            </div>
        </>
    };
    html! {
        <div class="grade-book" {ondrop}>
            <Page test_id="grade-book" top={props.top.clone()} heading={words.teaching().collect} text={strings.about} {guide} {foot}>
                <div class="stack">
                    if rows.all.is_empty() {
                        <p class="grade-book__drop text-body">{ strings.empty }</p>
                    } else if !checked.all.is_empty() {
                        <Results rows={checked} dispatch={rows.dispatcher()} {words} host={props.host.clone()} />
                    }
                    <section class="card">
                        <h2 class="card__title">{ strings.rules_heading }</h2>
                        <ul class="bullets text-body">{ for strings.rules.map(|rule| html! { <li>{ rule }</li> }) }</ul>
                        <p class="text-caption">{ strings.keep_files }</p>
                    </section>
                </div>
            </Page>
        </div>
    }
}

fn render_progress(rows: &Rows, words: &Strings) -> Html {
    let all = rows.all.len();
    let done = all - rows.all.iter().filter(|row| row.is_pending()).count();
    let checked = rows
        .all
        .iter()
        .filter(|row| row.duplicate_of.is_none() && !row.is_pending());
    let uncounted = checked.filter(|row| row.entry().is_none()).count();
    let warnings = (done == all).then(|| {
        Report::new(rows, words)
            .warnings(&rows.grade_book(), words)
            .len()
    });
    let text = (words.sheet().count)(all, done, uncounted + warnings.unwrap_or(0));
    html! {
        <div class="stack class-summary">
            if done < all { <progress aria-label={words.teaching().check} max={all.to_string()} value={done.to_string()} /> }
            <p class="text-label" role="status" aria-live="off">{ &text }if done == all { <Announcement text={text.clone()} /> }</p>
        </div>
    }
}

fn render_export_buttons(rows: &Rc<Rows>, words: &'static Strings) -> Html {
    let save = |to_csv: fn(&Rows, &Strings) -> String| {
        let rows = rows.clone();
        move |event| browser::download_text_on_click(&event, &to_csv(&rows, words))
    };
    html! {
        <>
            <Button variant={Variant::Primary} size={Size::Large} target={Target::generated_file("etcdscope-grades.csv")}
                onclick={save(|rows, words| rows.grade_book().to_csv(words.language == Language::Zh))}>{ words.grade_book().save }</Button>
            <Button target={Target::generated_file("etcdscope-submissions.csv")}
                onclick={save(|rows, words| csv::to_csv(&Report::new(rows, words), words))}>{ words.sheet().save_table }</Button>
        </>
    }
}

fn render_remove_all(
    rows: &UseReducerDispatcher<Rows>,
    is_confirming: &UseStateHandle<bool>,
    words: &Strings,
) -> Html {
    let (toggled, confirmed, rows) = (is_confirming.clone(), is_confirming.setter(), rows.clone());
    let remove = move |_| {
        rows.dispatch(RowsAction::RemoveAll);
        confirmed.set(false);
    };
    html! {
        <>
            <Button variant={Variant::Quiet} is_expanded={**is_confirming} onclick={move |_| toggled.set(!*toggled)}>{ words.teaching().remove_all }</Button>
            if **is_confirming { <Button onclick={remove}>{ words.teaching().confirm_remove_all }</Button> }
        </>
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
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            if !is_keystroke && (import::has_submission_link(&text) || text.contains("\nchecksum "))
            {
                add.emit(());
            }
        }
    };
    html! {
        <div class="inline inline--wrap grade-book__import">
            <FileButton multiple={true} onchange={onchange.clone()}>
                { strings.sheet().files }
            </FileButton>
            <FileButton is_directory={true} {onchange}>
                { strings.sheet().open_directory }
            </FileButton>
            <Field>
                <textarea rows="1" ref={links_field} aria-label={strings.sheet().links} placeholder={strings.sheet().links} {oninput} />
            </Field>
            <Button onclick={add.reform(|_| ())}>{ strings.teaching().add_links }</Button>
        </div>
    }
}
