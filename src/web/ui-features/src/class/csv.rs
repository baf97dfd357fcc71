//! Exports the details as CSV, with one line for each input. Its columns and verdicts are released. Units
//! appear in the column headers.

use super::{
    report::{HomeworkLine, Report, SheetLine},
    row::{Row, Work},
};
use crate::{i18n::FeatureStrings as _, sheet::sheet_title};
use gradebook::write_csv;
use session::sheet::{Outcome, median};
use ui_base::i18n::Strings;

/// The cells of one line, each with the header of its column.
type Cells = Vec<(String, String)>;

fn sheet_cells(line: &SheetLine<'_>, strings: &Strings) -> Cells {
    let [_, _, predicted, measured, rerun, _] = strings.sheet().columns;
    let mut cells = Cells::new();
    for (index, measure) in line.submission.sheet.measures().iter().enumerate() {
        let median_of =
            |outcome: &Outcome| outcome.measured.get(index).map(|numbers| median(numbers));
        let values = [
            (predicted, line.submission.predicted.get(index).copied()),
            (measured, median_of(&line.submission.outcome)),
            (rerun, line.rerun.and_then(median_of)),
        ];
        cells.extend(values.into_iter().filter_map(|(kind, value)| {
            Some((format!("{kind} {}", measure.name), value?.to_string()))
        }));
    }
    cells.extend(student_id_cell(&line.submission.student_id, strings));
    cells
}

fn student_id_cell(id: &str, strings: &Strings) -> Option<(String, String)> {
    (!id.is_empty()).then(|| {
        (
            strings.teaching().student_id_column.to_owned(),
            id.to_owned(),
        )
    })
}

fn homework_cells(line: &HomeworkLine<'_>, all_strings: &Strings) -> Cells {
    let (strings, entry) = (all_strings.teaching(), line.entry);
    let counts = [
        (strings.steps_done, entry.steps.done),
        (strings.steps, entry.steps.total),
        (strings.correct_answers, entry.answers.done),
        (strings.questions, entry.answers.total),
    ];
    let mut cells: Cells = counts
        .map(|(header, count)| (header.to_owned(), count.to_string()))
        .into();
    for (number, answer) in (1..).zip(line.answers(all_strings)) {
        let (header, (text, is_correct)) = ((strings.question)(number), answer.unwrap_or_default());
        cells.push((header.clone(), text));
        cells.push((
            format!("{header} {}", strings.correct),
            u8::from(is_correct).to_string(),
        ));
    }
    if entry.tasks.total > 0 {
        cells.push((
            strings.tasks_solved.to_owned(),
            entry.tasks.done.to_string(),
        ));
    }
    cells.extend(student_id_cell(&entry.student_id, all_strings));
    cells
}

/// One line of the file. Lab sheets and lessons have different columns in the middle.
struct Line<'a> {
    row: &'a Row,
    assignment: String,
    result: String,
    cells: Cells,
    explanation: &'a str,
}

fn lines<'a>(report: &'a Report<'_>, strings: &Strings) -> Vec<Line<'a>> {
    let checked = |row: &'a Row, assignment, cells, explanation| {
        let result = match row.entry() {
            Some(entry) if entry.recorded_by.is_some() => strings.grade_book().not_rechecked,
            Some(_) if matches!(*row.work, Work::Homework(_)) => strings.teaching().verified,
            Some(_) => strings.sheet().same,
            None => strings.sheet().other,
        };
        let result = report.with_name_warning(row, result.to_owned(), strings);
        Line {
            row,
            assignment,
            result,
            cells,
            explanation,
        }
    };
    let mut lines = Vec::new();
    for section in &report.lessons {
        lines.extend(section.lines.iter().map(|line| {
            checked(
                line.row,
                section.title.clone(),
                homework_cells(line, strings),
                "",
            )
        }));
    }
    lines.extend(report.sheets.iter().map(|line| {
        checked(
            line.row,
            sheet_title(strings, line.submission.sheet),
            sheet_cells(line, strings),
            &line.submission.explanation,
        )
    }));
    lines.extend(report.problems.iter().map(|(row, reason)| Line {
        row,
        assignment: String::new(),
        result: reason.clone(),
        cells: Cells::new(),
        explanation: "",
    }));
    lines
}

pub(super) fn to_csv(report: &Report<'_>, strings: &Strings) -> String {
    let lines = lines(report, strings);
    let mut headers: Vec<&str> = Vec::new();
    for (header, _) in lines.iter().flat_map(|line| &line.cells) {
        if !headers.contains(&header.as_str()) {
            headers.push(header);
        }
    }
    let join = |first: [&str; 3], middle: Vec<String>, last: [&str; 2]| {
        let (first, last) = (first.map(str::to_owned), last.map(str::to_owned));
        [&first[..], &middle, &last].concat()
    };
    let [name, .., explanation] = strings.sheet().columns;
    let mut rows = vec![join(
        [
            name,
            strings.teaching().assignment,
            strings.sheet().result_column,
        ],
        headers.iter().map(|header| (*header).to_owned()).collect(),
        [explanation, strings.teaching().source],
    )];
    for line in &lines {
        let cell = |header: &&str| {
            line.cells
                .iter()
                .find(|cell| cell.0 == *header)
                .map(|cell| cell.1.clone())
                .unwrap_or_default()
        };
        rows.push(join(
            [line.row.student(), &line.assignment, &line.result],
            headers.iter().map(cell).collect(),
            [line.explanation, &line.row.source(strings)],
        ));
    }
    write_csv(&rows)
}

#[cfg(test)]
mod tests {
    use super::{super::rows::Rows, *};
    use gradebook::Input;
    use session::sheet::{Sheet, Submission};
    use ui_base::{i18n::Language, platform::work::WorkerMessage};

    #[test]
    fn csv_has_a_line_per_input_and_separate_columns_per_measure() {
        let outcome = |number: u64| Outcome {
            measured: vec![vec![number; 12]],
            hash: 7,
        };
        let sheet = |sheet, name: &str, predicted, measured| {
            let submission = Submission {
                sheet,
                name: name.to_owned(),
                student_id: String::new(),
                release: Some(session::provenance::RELEASE.to_owned()),
                is_edited: false,
                predicted: vec![predicted],
                outcome: outcome(measured),
                attempt: String::new(),
                explanation: "-1".to_owned(),
            };
            submission.to_string()
        };
        let bob = sheet(Sheet::Stale, "Bob", 3, 5);
        let texts = [
            sheet(Sheet::Leader, "=Ada", 100, 1202),
            bob.clone(),
            bob,
            "hello".to_owned(),
        ];
        let input = |(file_name, text): (&str, String)| Input {
            file_name: file_name.to_owned(),
            label: String::new(),
            student: String::new(),
            content: Ok(text),
        };
        let mut rows = Rows::default();
        rows.add(
            ["a", "b", "c", "=d"]
                .into_iter()
                .zip(texts)
                .map(|pair| (input(pair).into(), None))
                .collect(),
        );
        rows.record_check(0, WorkerMessage::Measured(outcome(1451)));
        rows.record_check(1, WorkerMessage::Measured(outcome(5)));
        let strings = Language::En.strings();
        let output = to_csv(&Report::new(&rows, strings), strings);
        assert_eq!(
            output.split("\r\n").collect::<Vec<_>>(),
            [
                "\u{feff}\"Name\",\"Assignment\",\"Result\",\"Predicted leaderless-ms\",\
                 \"Measured leaderless-ms\",\"Rerun leaderless-ms\",\
                 \"Predicted stale-reads\",\"Measured stale-reads\",\
                 \"Rerun stale-reads\",\"Explanation\",\"File or link\"",
                r#""'=Ada","No leader","differs",100,1202,1451,"","","","'-1","a""#,
                r#""Bob","Stale reads","matches","","","",3,5,5,"'-1","b""#,
                r#""Bob","","duplicate of b","","","","","","","","c""#,
                r#""","","neither homework nor a lab sheet","","","","","","","","'=d""#,
                "",
            ]
        );
    }
}
