//! The UI for lab sheets: their list in the catalog, and the form that a student fills in. The
//! grade book is in [`super::class`].
//!
//! The experiments run in a web worker ([`ui_base::platform::work`]). No data leaves the browser,
//! except in the files and links that a student saves.

mod dot_plot;
mod exercise;
mod form;
mod worksheet;

pub(crate) use dot_plot::{axis_maximum, format_measurement};
pub(crate) use exercise::{Exercise, build_measure_request, summarize_outcome};
pub(crate) use worksheet::Worksheet;

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use session::{sheet::Sheet, task::TaskKind};
use ui_base::{
    components::{Button, ListRow, Size},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};

/// Returns the localized title of a lab sheet.
pub(crate) fn sheet_title(strings: &Strings, sheet: Sheet) -> String {
    (strings.labels.text)(&gradebook::sheet_title(sheet)).to_owned()
}

/// Renders the lesson catalog's list of lab sheets (student assignments), and the button that opens
/// the grade book.
pub(crate) fn render_sheet_list(
    app_strings: &Strings,
    open: impl Fn(Sheet) -> Callback<MouseEvent>,
    open_grade_book: Callback<MouseEvent>,
) -> Html {
    let strings = app_strings.sheet();
    let row = |sheet: Sheet| {
        let mark = match sheet {
            Sheet::Task(..) => icon(Glyph::Clock),
            _ => icon(Glyph::Script),
        };
        html! {
            <ListRow key={sheet.name()} test_id={format!("sheet-{}", sheet.name())} onclick={open(sheet)} lead={mark}>
                { sheet_title(app_strings, sheet) }
            </ListRow>
        }
    };
    let exercises = TaskKind::ALL.map(|kind| Sheet::Task(kind, None));
    html! {
        <div class="stack">
            <ul class="list">{ for Sheet::ALL.map(row) }</ul>
            <p class="text-caption">{ strings.exercises }</p>
            <ul class="list">{ for exercises.map(row) }</ul>
            <Button size={Size::Small} onclick={open_grade_book}>
                { app_strings.teaching().collect }
            </Button>
        </div>
    }
}
