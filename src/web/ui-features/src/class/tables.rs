//! The tables in the teacher's dialog: problems, homework by student and by question, and lab sheets.

use yew::prelude::*;

use super::{
    report::{HomeworkLine, LessonSection, Report, SheetLine},
    review::StudentReview,
    rows::{Row, Rows, RowsAction},
};
use crate::sheet::{format_measurement, sheet_title, summarize_outcome};
use lesson::Question;
use session::sheet::{Outcome, Sheet, median};
use ui_base::{
    components::{Button, IconButton, Variant},
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Strings,
};
use ui_host::host::{Host, StableHost};

pub(super) struct Tables<'a> {
    pub(super) report: &'a Report<'a>,
    pub(super) strings: &'static Strings,
    pub(super) host: &'a Host,
    pub(super) rows: UseReducerDispatcher<Rows>,
    /// The numbers of the rows whose commands are shown.
    pub(super) reviewed: UseStateHandle<Vec<usize>>,
}

/// Renders a table. On phones, the cells of a row are stacked, each labeled with its column's name.
/// A cell after the last column gets a row of its own.
fn render_table(kind: &'static str, columns: &[String], lines: Vec<(&Row, Vec<Html>)>) -> Html {
    let line = |(row, mut cells): (&Row, Vec<Html>)| {
        let details = cells.drain(columns.len()..).next();
        html! {
            <key={row.number}>
                <tr data-holds={row.is_verified().map(|is_verified| is_verified.to_string())}>
                    { for columns.iter().zip(cells).map(|(column, cell)| html! { <td data-column={column.clone()}>{ cell }</td> }) }
                </tr>
                if let Some(details) = details { <tr class="class-details"><td colspan={columns.len().to_string()}>{ details }</td></tr> }
            </>
        }
    };
    html! {
        <table data-testid={kind}>
            <thead><tr>{ for columns.iter().map(|column| html! { <th scope="col">{ column }</th> }) }</tr></thead>
            <tbody>{ for lines.into_iter().map(line) }</tbody>
        </table>
    }
}

impl Tables<'_> {
    fn columns(&self, names: impl IntoIterator<Item = String>) -> Vec<String> {
        names
            .into_iter()
            .chain([self.strings.teaching.actions.to_owned()])
            .collect()
    }

    fn render_remove_button(&self, row: &Row) -> Html {
        let (rows, number) = (self.rows.clone(), row.number);
        let label = format!(
            "{} {}",
            self.strings.teaching.remove,
            row.source(self.strings)
        );
        html! {
            <IconButton icon={Glyph::Cross} {label} onclick={move |_| rows.dispatch(RowsAction::Remove(number))} />
        }
    }

    pub(super) fn render_problems(&self) -> Option<Html> {
        let strings = &self.strings.teaching;
        let lines = self.report.problems.iter().map(|(row, reason)| {
            (
                *row,
                vec![
                    row.source(self.strings).into(),
                    row.student().into(),
                    reason.into(),
                    self.render_remove_button(row),
                ],
            )
        });
        let columns = self.columns(strings.attention_columns.map(str::to_owned));
        (lines.len() > 0).then(|| {
            html! {
                <>
                    <h3>{ format!("{} ({})", strings.attention, lines.len()) }</h3>
                    { render_table("class-problems", &columns, lines.collect()) }
                </>
            }
        })
    }

    pub(super) fn render_lesson(&self, section: &LessonSection<'_>) -> Html {
        let (strings, lesson) = (&self.strings.teaching, &section.lines[0].graded.lesson);
        let first_columns = [
            self.strings.sheet.columns[0],
            strings.steps_done,
            strings.correct_answers,
        ]
        .map(str::to_owned);
        let questions = (1..=lesson.questions().count()).map(strings.question);
        let columns = self.columns(
            first_columns
                .into_iter()
                .chain(questions)
                .chain(
                    (section.lines[0].graded.task_count() > 0)
                        .then(|| strings.tasks_solved.to_owned()),
                )
                .chain([strings.check.to_owned()]),
        );
        let lines = section
            .lines
            .iter()
            .map(|line| (line.row, self.homework_cells(line)));
        let question =
            |(number, (step, question))| self.render_question(section, number, step, question);
        html! {
            <section>
                <h3>{ format!("{} ({})", section.title, section.lines.len()) }</h3>
                if lesson.questions().next().is_some() {
                    <div class="class-questions" role="group" aria-label={strings.by_question}>
                        { for (1..).zip(lesson.questions()).map(question) }
                    </div>
                }
                { render_table("class-homework", &columns, lines.collect()) }
            </section>
        }
    }

    fn homework_cells(&self, line: &HomeworkLine<'_>) -> Vec<Html> {
        let (strings, lesson) = (&self.strings.teaching, &line.graded.lesson);
        let (correct, questions) = line.homework.score_for_model(lesson);
        let mut cells: Vec<Html> = vec![
            line.row.student().into(),
            format!("{}/{}", line.graded.steps_done, lesson.steps.len()).into(),
            if questions == 0 {
                "–".into()
            } else {
                format!("{correct}/{questions}").into()
            },
        ];
        cells.extend(line.answers(self.strings).map(|answer| match answer {
            None => html! { <span class="aside">{ strings.no_answer }</span> },
            Some((_, true)) => html! { <span data-right="true" role="img" aria-label={strings.correct}>{ "✓" }</span> },
            Some((text, false)) => html! { <span data-right="false"><span role="img" aria-label={strings.wrong}>{ "✗ " }</span>{ text }</span> },
        }));
        if line.graded.task_count() > 0 {
            let goals = line.graded.open_goals().map(|(text, is_met)| html! {
                <div data-right={is_met.to_string()}>{ if *is_met { "✓ " } else { "✗ " } }{ render_prose((self.strings.lesson.text)(text)) }</div>
            });
            cells.push(html! { <div>{ format!("{}/{}", line.graded.tasks_solved, line.graded.task_count()) }{ for goals }</div> });
        }
        cells.push(html! {
            <span class={self.report.same_attempt_note(line.row, self.strings).map(|_| "class-flag")}>
                { self.report.with_name_warning(line.row, strings.verified.to_owned(), self.strings) }
            </span>
        });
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
            <>
                <Button variant={Variant::Quiet} is_expanded={is_open} onclick={toggle}>{ strings.review }</Button>
                { self.render_remove_button(line.row) }
            </>
        });
        if is_open {
            cells.push(html! { <StudentReview host={StableHost(self.host.clone())} words={self.strings} homework={line.homework.clone()} lesson={lesson.clone()} /> });
        }
        cells
    }

    /// Renders how many students chose each answer to one question.
    fn render_question(
        &self,
        section: &LessonSection<'_>,
        number: usize,
        step: usize,
        question: &Question,
    ) -> Html {
        let (strings, translate) = (&self.strings.teaching, self.strings.lesson.text);
        let count = |choice| {
            section
                .lines
                .iter()
                .filter(|line| line.homework.answer(step) == choice)
                .count()
        };
        let bar = |label: Html, choice: Option<usize>| {
            html! {
                <li data-right={(choice == Some(0)).to_string()}>
                    <span>
                        if choice == Some(0) { <span role="img" aria-label={strings.correct}>{ "✓ " }</span> }
                        { label }
                    </span>
                    <progress aria-hidden="true" max={section.lines.len().to_string()} value={count(choice).to_string()} />
                    <b>{ count(choice) }</b>
                </li>
            }
        };
        html! {
            <figure data-testid="class-question">
                <figcaption>{ (strings.question)(number) }{ " · " }{ render_prose(translate(&question.text)) }</figcaption>
                <ul>
                    { for question.choices.iter().enumerate().map(|(index, choice)| bar(render_prose(translate(&choice.text)), Some(index))) }
                    if count(None) > 0 { { bar(strings.no_answer.into(), None) } }
                </ul>
            </figure>
        }
    }

    pub(super) fn render_sheets(&self) -> Option<Html> {
        let lines = self.report.sheets.iter().map(|line| {
            let cells = self.sheet_texts(line).map(Html::from).into_iter();
            (
                line.row,
                cells.chain([self.render_remove_button(line.row)]).collect(),
            )
        });
        let columns = self.columns(self.strings.sheet.columns.map(str::to_owned));
        (lines.len() > 0).then(|| {
            html! {
                <>
                    <h3>{ format!("{} ({})", self.strings.sheet.heading, lines.len()) }</h3>
                    { render_table("class-sheets", &columns, lines.collect()) }
                </>
            }
        })
    }

    /// Returns a lab sheet's name, title, prediction, measurement, rerun result and explanation.
    fn sheet_texts(
        &self,
        SheetLine {
            row,
            submission,
            rerun,
        }: &SheetLine<'_>,
    ) -> [String; 6] {
        let strings = &self.strings.sheet;
        let format_values = |values: &mut dyn Iterator<Item = u64>| {
            let values = submission.sheet.predicted_measures().zip(values);
            values
                .map(|(measure, number)| format_measurement(measure, number))
                .collect::<Vec<_>>()
                .join(" · ")
        };
        let format_medians = |outcome: &Outcome| match submission.sheet {
            Sheet::Task(..) => summarize_outcome(self.strings, submission.sheet, outcome),
            _ => format_values(&mut outcome.measured.iter().map(|numbers| median(numbers))),
        };
        let result = match rerun {
            Some(found) if **found == submission.outcome => strings.same.to_owned(),
            Some(found) => (strings.differs)(&format_medians(found)),
            None => strings.pending.to_owned(),
        };
        [
            submission.name.clone(),
            sheet_title(self.strings, submission.sheet),
            format_values(&mut submission.predicted.iter().copied()),
            format_medians(&submission.outcome),
            self.report.with_name_warning(row, result, self.strings),
            submission.explanation.clone(),
        ]
    }
}
