//! The details behind the grades: each submission, the results by question, and the files that don't count.

use yew::prelude::*;

use super::{
    remove_button::RemoveButton,
    report::{HomeworkLine, Report, SheetLine},
    review::StudentReview,
    row::{Row, Work},
    rows::{Rows, RowsAction},
};
use crate::{
    i18n::FeatureStrings as _,
    sheet::{format_measurement, sheet_title, summarize_outcome},
};
use gradebook::{Count, Entry, GradeBook, format_time};
use session::{
    homework::AskedQuestion,
    sheet::{Outcome, Sheet, Submission, median},
};
use ui_base::{
    components::{Button, Size, Variant},
    drawing::prose::{render_prose, strip_markup},
    i18n::Strings,
    platform::browser,
};
use ui_host::host::{Host, StableHost};

pub(super) struct Tables<'a> {
    pub(super) rows: &'a Rows,
    pub(super) book: &'a GradeBook,
    pub(super) report: &'a Report<'a>,
    pub(super) strings: &'static Strings,
    pub(super) host: &'a Host,
    pub(super) dispatch: UseReducerDispatcher<Rows>,
    /// The numbers of the rows whose commands are shown.
    pub(super) reviewed: UseStateHandle<Vec<usize>>,
}

/// A cell after the last column gets a row of its own.
fn render_table(kind: &'static str, columns: &[String], lines: Vec<(&Row, Vec<Html>)>) -> Html {
    let line = |(row, mut cells): (&Row, Vec<Html>)| {
        let details = cells.drain(columns.len()..).next();
        html! {
            <key={row.number}>
                <tr>{ for cells.into_iter().map(|cell| html! { <td>{ cell }</td> }) }</tr>
                if let Some(details) = details { <tr class="table__details"><td colspan={columns.len().to_string()}><div>{ details }</div></td></tr> }
            </>
        }
    };
    html! {
        <div class="table">
            <table data-testid={kind}>
                <thead><tr>{ for columns.iter().map(|column| html! { <th scope="col">{ column }</th> }) }</tr></thead>
                <tbody>{ for lines.into_iter().map(line) }</tbody>
            </table>
        </div>
    }
}

fn fraction(Count { done, total }: Count) -> String {
    format!("{done}/{total}")
}

impl<'a> Tables<'a> {
    fn columns(&self, names: impl IntoIterator<Item = String>) -> Vec<String> {
        names
            .into_iter()
            .chain([self.strings.teaching().actions.to_owned()])
            .collect()
    }

    fn render_remove_button(&self, row: &Row) -> Html {
        let (rows, number) = (self.dispatch.clone(), row.number);
        let label = format!(
            "{} {}",
            self.strings.teaching().remove,
            row.source(self.strings)
        );
        html! {
            <RemoveButton {label} words={self.strings} on_remove={move |()| rows.dispatch(RowsAction::Remove(number))} />
        }
    }

    /// Returns the rows that don't count, except for identical files, and those that have a warning. Each has
    /// its reason.
    pub(super) fn problems(&self) -> Vec<(&'a Row, String)> {
        let problems = self
            .report
            .problems
            .iter()
            .map(|(row, reason)| (*row, reason.as_str()));
        let sheets = self
            .report
            .sheets
            .iter()
            .filter(|line| line.row.entry().is_none());
        problems
            .filter(|(row, _)| row.duplicate_of.is_none())
            .chain(sheets.map(|line| (line.row, self.strings.grade_book().not_reproduced)))
            .map(|(row, reason)| (row, reason.to_owned()))
            .chain(self.report.warnings(self.book, self.strings))
            .collect()
    }

    /// Returns each group of rows with the same contents.
    pub(super) fn copies(&self) -> Vec<Vec<&'a Row>> {
        let all = &self.rows.all;
        let mut groups: Vec<Vec<&Row>> = all.iter().map(|row| vec![row]).collect();
        for row in all {
            if let Some(first) = row.duplicate_of {
                groups[first].push(row);
            }
        }
        groups.retain(|group| group.len() > 1);
        groups
    }

    fn assignment_of(&self, row: &Row) -> String {
        let grade = row
            .verdict
            .as_ref()
            .and_then(|verdict| verdict.grade.as_ref());
        match (&*row.work, grade) {
            (Work::Sheet(submission), _) => sheet_title(self.strings, submission.sheet),
            (_, Some(grade)) => strip_markup((self.strings.labels.text)(&grade.title)),
            (Work::Homework(homework), _) => homework.lesson.clone().unwrap_or_default(),
            (Work::Unreadable(_), _) => String::new(),
        }
    }

    pub(super) fn render_problems(&self) -> Html {
        let line = |(row, reason): (&'a Row, String)| {
            let texts = [
                row.source(self.strings),
                row.student().to_owned(),
                self.assignment_of(row),
                reason,
            ];
            (
                row,
                texts
                    .map(Html::from)
                    .into_iter()
                    .chain([self.render_remove_button(row)])
                    .collect(),
            )
        };
        let columns = self.columns(self.strings.teaching().attention_columns.map(str::to_owned));
        html! {
            <>
                <p class="text-body">{ self.strings.grade_book().problems_about }</p>
                { render_table("class-problems", &columns, self.problems().into_iter().map(line).collect()) }
            </>
        }
    }

    pub(super) fn render_copies(&self) -> Html {
        let line = |group: Vec<&'a Row>| {
            let file = |row: &&Row| html! { <div class="inline">{ row.source(self.strings) }{ self.render_remove_button(row) }</div> };
            (
                group[0],
                vec![
                    group.iter().map(file).collect(),
                    group[0].student().into(),
                    self.assignment_of(group[0]).into(),
                ],
            )
        };
        let columns = self.strings.teaching().attention_columns.map(str::to_owned);
        html! {
            <>
                <p class="text-body">{ self.strings.grade_book().copies_about }</p>
                { render_table("class-copies", &columns[..3], self.copies().into_iter().map(line).collect()) }
            </>
        }
    }

    /// Whether this is the student's submission that the grade book uses.
    fn counts(&self, entry: &Entry) -> bool {
        let (key, students) = (self.book.key_of(entry), &self.book.students);
        let index = students.partition_point(|student| student.key < key);
        let mut cells = students
            .get(index)
            .into_iter()
            .flat_map(|student| &student.cells)
            .flatten();
        cells.any(|cell| cell.best == *entry)
    }

    fn homework(&self, assignment: u64) -> impl Iterator<Item = &'a HomeworkLine<'a>> {
        let lines = self
            .report
            .lessons
            .iter()
            .flat_map(|section| &section.lines);
        let book = self.book;
        lines.filter(move |line| book.column_of(line.entry) == assignment)
    }

    fn sheets(&self, assignment: u64) -> impl Iterator<Item = &'a SheetLine<'a>> {
        let is_assigned = move |entry: &Entry| entry.assignment.id == assignment;
        let sheets = self.report.sheets.iter();
        sheets.filter(move |line| line.row.entry().is_some_and(is_assigned))
    }

    pub(super) fn counted_sheets(&self, assignment: u64) -> Vec<Submission> {
        self.sheets(assignment)
            .filter(|line| line.row.entry().is_some_and(|entry| self.counts(entry)))
            .map(|line| line.submission.clone())
            .collect()
    }

    /// Renders an assignment's submissions: those of the student with this key, or all.
    pub(super) fn render_submissions(&self, assignment: u64, student: Option<&str>) -> Html {
        let is_shown = |row: &Row| {
            student.is_none_or(|key| {
                row.entry()
                    .is_some_and(|entry| self.book.key_of(entry) == key)
            })
        };
        let lines: Vec<_> = self
            .homework(assignment)
            .filter(|line| is_shown(line.row))
            .collect();
        let Some(first) = lines.first() else {
            return self.render_sheets(self.sheets(assignment).filter(|line| is_shown(line.row)));
        };
        let (strings, book, entry) = (
            self.strings.teaching(),
            self.strings.grade_book(),
            first.entry,
        );
        let columns = [self.strings.sheet().columns[0], book.score]
            .map(str::to_owned)
            .into_iter()
            .chain((1..=entry.answers.total).map(strings.question))
            .chain((entry.tasks.total > 0).then(|| strings.tasks_solved.to_owned()))
            .chain([strings.steps_done, book.hints_column, book.handed_in].map(str::to_owned));
        let lines = lines
            .iter()
            .map(|line| (line.row, self.homework_cells(line)));
        render_table("class-homework", &self.columns(columns), lines.collect())
    }

    fn render_score(&self, row: &Row) -> Option<Html> {
        let (strings, entry) = (self.strings.grade_book(), row.entry()?);
        let score = format!("{}/{}", entry.points, entry.assignment.points);
        let title = (strings.checked_by)(&row.verdict.as_ref()?.release);
        let note = |text: &str| html! { <>{ " " }<small class="text-caption">{ text }</small></> };
        Some(html! {
            <>
                if self.counts(entry) { <b {title}>{ score }</b> } else { { score }{ note(strings.replaced) } }
                if let Some(release) = &entry.recorded_by { { note(&(strings.recorded_by)(release)) } }
            </>
        })
    }

    fn homework_cells(&self, line: &HomeworkLine<'_>) -> Vec<Html> {
        let (strings, entry) = (self.strings.teaching(), line.entry);
        let note = self.report.same_attempt_note(line.row, self.strings);
        let mut cells = vec![
            html! { <>{ line.row.student() }if let Some(note) = note { { " " }<small class="grade__warning text-label">{ note }</small> }</> },
            self.render_score(line.row).unwrap_or_default(),
        ];
        cells.extend(line.answers(self.strings).map(|answer| match answer {
            None => html! { <span class="muted">{ strings.no_answer }</span> },
            Some((_, true)) => html! { <span data-right="true" role="img" aria-label={strings.correct}>{ "✓" }</span> },
            Some((text, false)) => html! { <span data-right="false"><span role="img" aria-label={strings.wrong}>{ "✗ " }</span>{ text }</span> },
        }));
        if entry.tasks.total > 0 {
            let goals = line.grade.open_goals.iter().map(|(text, is_met)| html! {
                <div data-right={is_met.to_string()}>{ if *is_met { "✓ " } else { "✗ " } }{ render_prose((self.strings.labels.text)(text)) }</div>
            });
            cells.push(html! { <div>{ fraction(entry.tasks) }{ for goals }</div> });
        }
        let time = entry
            .handed_in
            .map(|time| format_time(browser::to_local_time(time)));
        let facts = [
            Some(fraction(entry.steps)),
            entry.hints.map(|hints| hints.to_string()),
            time,
        ];
        cells.extend(facts.map(
            |fact| html! { <span class="grade__fact">{ fact.as_deref().unwrap_or("–") }</span> },
        ));
        let (reviewed, number) = (self.reviewed.clone(), line.row.number);
        let is_open = reviewed.contains(&number);
        let toggle = move |_| {
            reviewed.set(
                reviewed
                    .iter()
                    .copied()
                    .filter(|other| *other != number)
                    .chain((!is_open).then_some(number))
                    .collect(),
            );
        };
        cells.push(html! {
            <div class="inline">
                <Button variant={Variant::Quiet} size={Size::Small} is_expanded={is_open} onclick={toggle}>{ strings.review }</Button>
                { self.render_remove_button(line.row) }
            </div>
        });
        if is_open {
            cells.push(html! { <StudentReview host={StableHost(self.host.clone())} words={self.strings} homework={line.homework.clone()} /> });
        }
        cells
    }

    /// Versions of a corrected lesson share their charts, unless their questions differ.
    pub(super) fn render_questions(&self, assignment: u64) -> Option<Html> {
        let counted = self
            .homework(assignment)
            .filter(|line| line.entry.answers.total > 0 && self.counts(line.entry));
        let mut versions: Vec<Vec<&HomeworkLine<'_>>> = Vec::new();
        for line in counted {
            let asks_the_same =
                |lines: &&mut Vec<&HomeworkLine<'_>>| lines[0].questions().eq(line.questions());
            match versions.iter_mut().find(asks_the_same) {
                Some(lines) => lines.push(line),
                None => versions.push(vec![line]),
            }
        }
        let version = |lines: &Vec<&HomeworkLine<'_>>| {
            let questions = (1..).zip(lines[0].questions());
            let charts = questions.map(|(number, (question, right))| {
                self.render_question(lines, number, question, right)
            });
            html! { <div class="cards cards--wide" role="group" aria-label={self.strings.teaching().by_question}>{ for charts }</div> }
        };
        (!versions.is_empty()).then(|| {
            html! {
                <>
                    { for versions.iter().map(version) }
                    <p class="text-caption">{ self.strings.grade_book().statistics }</p>
                </>
            }
        })
    }

    /// Renders how many students chose each answer to one question.
    fn render_question(
        &self,
        lines: &[&HomeworkLine<'_>],
        number: usize,
        question: &AskedQuestion,
        right: usize,
    ) -> Html {
        let (strings, translate) = (self.strings.teaching(), self.strings.labels.text);
        let count = |choice| {
            lines
                .iter()
                .filter(|line| line.homework.answer(question.step) == choice)
                .count()
        };
        let bar = |label: Html, choice: Option<usize>| {
            html! {
                <li data-right={(choice == Some(right)).to_string()}>
                    <span>
                        if choice == Some(right) { <span role="img" aria-label={strings.correct}>{ "✓ " }</span> }
                        { label }
                    </span>
                    <progress aria-hidden="true" max={lines.len().to_string()} value={count(choice).to_string()} />
                    <b>{ count(choice) }</b>
                </li>
            }
        };
        html! {
            <figure class="card class-question" data-testid="class-question">
                <figcaption>{ (strings.question)(number) }{ " · " }{ render_prose(translate(&question.text)) }</figcaption>
                <ul>
                    { for question.choices.iter().enumerate().map(|(index, choice)| bar(render_prose(translate(choice)), Some(index))) }
                    if count(None) > 0 { { bar(strings.no_answer.into(), None) } }
                </ul>
            </figure>
        }
    }

    fn render_sheets(&self, lines: impl Iterator<Item = &'a SheetLine<'a>>) -> Html {
        let line = |SheetLine {
                        row, submission, ..
                    }: &SheetLine<'a>| {
            let [predicted, measured] = self.measurements(submission);
            let cells = vec![
                submission.name.as_str().into(),
                self.render_score(row).unwrap_or_default(),
                predicted.into(),
                measured.into(),
                html! { <div class="grade-book__explanation">{ &submission.explanation }</div> },
                self.render_remove_button(row),
            ];
            (*row, cells)
        };
        let [name, _, predicted, measured, _, explanation] = self.strings.sheet().columns;
        let columns = [
            name,
            self.strings.grade_book().score,
            predicted,
            measured,
            explanation,
        ];
        render_table(
            "class-sheets",
            &self.columns(columns.map(str::to_owned)),
            lines.map(line).collect(),
        )
    }

    /// Returns a lab sheet's predictions, and the medians that it measured.
    fn measurements(&self, submission: &Submission) -> [String; 2] {
        let format_values = |values: &mut dyn Iterator<Item = u64>| {
            let values = submission.sheet.predicted_measures().zip(values);
            values
                .map(|(measure, number)| format_measurement(measure, number))
                .collect::<Vec<_>>()
                .join(" · ")
        };
        let outcome: &Outcome = &submission.outcome;
        let measured = match submission.sheet {
            Sheet::Task(..) => summarize_outcome(self.strings, submission.sheet, outcome),
            _ => format_values(&mut outcome.measured.iter().map(|numbers| median(numbers))),
        };
        [
            format_values(&mut submission.predicted.iter().copied()),
            measured,
        ]
    }
}
