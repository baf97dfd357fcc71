//! The grade book's tabs, and its table with one row per student.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    chart::PredictionCharts,
    report::{Report, compare_names},
    rows::Rows,
    tables::Tables,
};
use crate::i18n::FeatureStrings as _;
use gradebook::{Assignment, Cell, GradeBook, Student};
use ui_base::{
    components::Tabs,
    i18n::{Language, Strings},
};
use ui_host::host::StableHost;
use units::Arrange;

#[derive(Properties)]
pub(super) struct Props {
    /// All of them have been checked.
    pub rows: Rc<Rows>,
    pub dispatch: UseReducerDispatcher<Rows>,
    pub words: &'static Strings,
    pub host: StableHost,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.rows, &other.rows) && self.words == other.words
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Grades,
    Assignment(u64),
    Problems,
    Copies,
}

#[component]
pub(super) fn Results(
    Props {
        rows,
        dispatch,
        words,
        host,
    }: &Props,
) -> Html {
    let (tab, open_cell, reviewed) = (
        use_state_eq(|| Tab::Grades),
        use_state_eq(|| None),
        use_state_eq(Vec::new),
    );
    let (book, report) = (rows.grade_book(), Report::new(rows, words));
    let tables = Tables {
        rows,
        book: &book,
        report: &report,
        strings: words,
        host: &host.0,
        dispatch: dispatch.clone(),
        reviewed,
    };
    let title = |assignment| book.title(assignment, words.language == Language::Zh);
    let counted =
        |tab, label: &str, count: usize| (count > 0).then(|| (tab, format!("{label} ({count})")));
    let (tabs, options): (Vec<Tab>, Vec<String>) =
        counted(Tab::Grades, words.grade_book().grades, book.students.len())
            .into_iter()
            .chain(
                book.assignments
                    .iter()
                    .map(|assignment| (Tab::Assignment(assignment.id), title(assignment))),
            )
            .chain(counted(
                Tab::Problems,
                words.teaching().attention,
                tables.problems().len(),
            ))
            .chain(counted(
                Tab::Copies,
                words.grade_book().copies,
                tables.copies().len(),
            ))
            .unzip();
    let selected = tabs.iter().position(|other| *other == *tab).unwrap_or(0);
    let content = match tabs.get(selected) {
        Some(Tab::Grades) => html! {
            <><p class="text-caption">{ words.grade_book().summary }</p>{ render_grades(&tables, &open_cell) }</>
        },
        Some(Tab::Assignment(id)) => html! {
            <>
                { tables.render_questions(*id) }
                <PredictionCharts sheets={tables.counted_sheets(*id)} words={*words} />
                { tables.render_submissions(*id, None) }
            </>
        },
        Some(Tab::Problems) => tables.render_problems(),
        Some(Tab::Copies) => tables.render_copies(),
        None => Html::default(),
    };
    html! {
        <section class="panel grade-book__results">
            <Tabs label={words.teaching().collect} {options} {selected} onselect={move |index: usize| tab.set(tabs[index])} />
            <div key={selected} class="stack" role="tabpanel">{ content }</div>
        </section>
    }
}

/// The student's key and the assignment's ID.
type OpenCell = UseStateHandle<Option<(String, u64)>>;

fn render_grades(tables: &Tables<'_>, open: &OpenCell) -> Html {
    let (book, words): (&GradeBook, _) = (tables.book, tables.strings);
    let mut students: Vec<&Student> = book.students.iter().collect();
    students.arrange_by(|a, b| compare_names(&a.name, &b.name, words));
    let heading = |title: String, points| {
        html! {
            <th scope="col">{ title }<small class="text-caption">{ (words.grade_book().out_of)(points) }</small></th>
        }
    };
    let row = |student: &Student| {
        let key = &student.key;
        let cell = |(assignment, cell): (&Assignment, &Option<Cell>)| {
            let (place, open) = (Some((key.clone(), assignment.id)), open.clone());
            let is_open = *open == place;
            html! {
                <td>
                    if let Some(cell) = cell {
                        <button type="button" class="grade" aria-expanded={is_open.to_string()}
                            onclick={move |_| open.set(place.clone().filter(|_| !is_open))}>{ render_score(cell, words) }</button>
                    } else {
                        <span class="muted" role="img" aria-label={words.grade_book().not_handed_in} title={words.grade_book().not_handed_in}>{ "–" }</span>
                    }
                </td>
            }
        };
        html! {
            <key={key.clone()}>
                <tr>
                    <th scope="row">{ &student.name }if !student.id.is_empty() { { " " }<small class="text-caption">{ &student.id }</small> }</th>
                    { for book.assignments.iter().zip(&student.cells).map(cell) }
                    <td><b>{ student.points() }</b></td>
                </tr>
                if let Some((_, id)) = open.as_ref().filter(|(student, _)| student == key) {
                    <tr class="table__details">
                        <td colspan={(book.assignments.len() + 2).to_string()}><div>{ tables.render_submissions(*id, Some(key)) }</div></td>
                    </tr>
                }
            </>
        }
    };
    html! {
        <div class="table" tabindex="0" role="group" aria-label={words.grade_book().grades}>
            <table data-testid="grades">
                <thead>
                    <tr>
                        <th scope="col">{ words.sheet().columns[0] }</th>
                        { for book.assignments.iter().map(|assignment| heading(book.title(assignment, words.language == Language::Zh), assignment.points)) }
                        { heading(words.grade_book().total.to_owned(), book.possible_points()) }
                    </tr>
                </thead>
                <tbody>{ for students.into_iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn render_score(cell: &Cell, words: &Strings) -> Html {
    let strings = words.grade_book();
    let facts: Vec<String> = [
        (cell.attempts > 1).then(|| (strings.submissions)(cell.attempts)),
        cell.best
            .recorded_by
            .as_ref()
            .map(|_| strings.not_rechecked.to_owned()),
        cell.hints.filter(|hints| *hints > 0).map(strings.hints),
    ]
    .into_iter()
    .flatten()
    .collect();
    html! {
        <>
            <b>{ cell.best.points }</b>
            if !facts.is_empty() { { " " }<small class="text-caption">{ facts.join(" · ") }</small> }
            if !cell.shared_with.is_empty() { { " " }<small class="grade__warning text-label">{ (strings.shared_with)(&cell.shared_with.join(", ")) }</small> }
        </>
    }
}
