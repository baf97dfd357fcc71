//! The table itself, by name.

use js_sys::{Array, JsString, Object};
use yew::prelude::*;

use super::{
    class::{Again, Row, Rows, Unread},
    exercise::result,
    picture::value,
    title,
};
use crate::i18n::Words;
use session::sheet::{Outcome, Sheet, middle};
use units::Arrange;

/// The rows by name, as the browser orders names in the page's language.
pub(super) fn sorted(rows: &Rows, words: &Words) -> Vec<Row> {
    fn name(row: &Row) -> &str {
        let handed = row.read.as_ref().map(|handed| handed.name.as_str());
        handed.unwrap_or(&row.file)
    }
    let (locales, options) = (Array::of1(&words.language.tag().into()), Object::new());
    let mut rows = rows.0.clone();
    rows.arrange_by(|a, b| {
        let name_of_a = JsString::from(name(a));
        name_of_a
            .locale_compare(name(b), &locales, &options)
            .cmp(&0)
    });
    rows
}

/// What each column says.
pub(super) fn cells(row: &Row, page: &Words) -> [String; 6] {
    let words = &page.sheet;
    let handed = match &row.read {
        Ok(handed) => handed,
        Err(unread) => {
            let what = match unread {
                Unread::Nothing => words.no_sheet.to_owned(),
                Unread::Text(why) => page.language.say(why),
                Unread::Sheet(mistake) => (words.mistake)(mistake.line, &mistake.wrong),
            };
            let [sheet, predicted, measured] = Default::default();
            let again = words.unread.to_owned();
            return [row.file.clone(), sheet, predicted, measured, again, what];
        }
    };
    let all = |values: &mut dyn Iterator<Item = u64>| {
        let values = handed.sheet.asked().zip(values);
        let values: Vec<String> = values
            .map(|(measure, number)| value(measure, number))
            .collect();
        values.join(" · ")
    };
    let middles = |outcome: &Outcome| match handed.sheet {
        Sheet::Task(..) => result(page, handed.sheet, outcome),
        _ => all(&mut outcome.measured.iter().map(|numbers| middle(numbers))),
    };
    let again = match &row.again {
        Again::Found(found) if *found == handed.outcome => words.same.to_owned(),
        Again::Found(found) => (words.differs)(&middles(found)),
        Again::Failed => words.no_worker.to_owned(),
        Again::Waits => words.waits.to_owned(),
    };
    [
        handed.name.clone(),
        title(page, handed.sheet),
        all(&mut handed.predicted.iter().copied()),
        middles(&handed.outcome),
        again,
        handed.explanation.clone(),
    ]
}

/// All rows; on telephones each cell stands below the other with its column's name.
pub(super) fn table(rows: &Rows, words: &'static Words) -> Html {
    let columns = words.sheet.columns;
    let row = |row: Row| {
        let cells = columns.into_iter().zip(cells(&row, words));
        html! {
            <tr data-holds={row.holds().map(|yes| yes.to_string())}>
                { for cells.map(|(column, text)| html! {
                    <td data-column={column}>{ text }</td>
                }) }
            </tr>
        }
    };
    html! {
        <table>
            <thead>
                <tr>{ for columns.map(|column| html! { <th scope="col">{ column }</th> }) }</tr>
            </thead>
            <tbody>{ for sorted(rows, words).into_iter().map(row) }</tbody>
        </table>
    }
}
