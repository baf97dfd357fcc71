//! Writes the grade book as CSV. The scores come first, and then the details of each assignment.

use super::{Cell, GradeBook, Student};
use units::{Say as _, date::date_from_days, sentences};

sentences! {
    #[derive(Clone, Debug)]
    pub enum Heading;

    Name "Name", "名字";
    StudentId "Student ID", "学号";
    Score(title: String, points: usize) "{title} (out of {points})", "{title}（满分 {points}）";
    Total(points: usize) "Total (out of {points})", "总分（满分 {points}）";
    Tasks(title: String) "{title}: tasks solved", "{title}：完成任务数";
    Answers(title: String) "{title}: right answers", "{title}：答对题数";
    Steps(title: String) "{title}: steps done (no points)", "{title}：完成步数（不计分）";
    Attempts(title: String) "{title}: submissions", "{title}：提交次数";
    Hints(title: String) "{title}: hints", "{title}：提示次数";
    Time(title: String) "{title}: handed in (UTC)", "{title}：提交时间（UTC）";
    RecordedBy(title: String) "{title}: not re-checked, recorded by release", "{title}：未重新检查，记录成绩的版本";
    SharedWith(title: String) "{title}: same attempt as", "{title}：同一次作答的其他名字";
}

/// A column of details. It is left out if no student has a value in it.
type Detail = (fn(String) -> Heading, fn(&Cell) -> Option<String>);

const DETAILS: [Detail; 8] = [
    (Heading::Tasks, |cell| count(cell.best.tasks)),
    (Heading::Answers, |cell| count(cell.best.answers)),
    (Heading::Steps, |cell| count(cell.best.steps)),
    (Heading::Attempts, |cell| Some(cell.attempts.to_string())),
    (Heading::Hints, |cell| Some(cell.hints?.to_string())),
    (Heading::Time, |cell| cell.best.handed_in.map(format_time)),
    (Heading::RecordedBy, |cell| cell.best.recorded_by.clone()),
    (Heading::SharedWith, |cell| {
        (!cell.shared_with.is_empty()).then(|| cell.shared_with.join(", "))
    }),
];

fn count(count: super::Count) -> Option<String> {
    (count.total > 0).then(|| count.done.to_string())
}

/// Formats a Unix time in seconds as `2027-01-31 14:05`.
pub fn format_time(seconds: u64) -> String {
    let (year, month, day) = date_from_days((seconds / 86_400).cast_signed());
    let (hour, minute) = (seconds / 3_600 % 24, seconds / 60 % 60);
    format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}")
}

/// Gives text that starts like a formula a leading apostrophe, so that spreadsheets don't evaluate it.
fn escape_formula(text: &str) -> String {
    let formula_prefixes = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let is_formula =
        text.starts_with(['\t', '\r']) || text.trim_start().starts_with(formula_prefixes);
    format!("{}{text}", if is_formula { "'" } else { "" })
}

/// Writes a CSV file for spreadsheets. Every cell that is not a number is quoted, and none is a formula.
pub fn write_csv(rows: &[Vec<String>]) -> String {
    // Without a BOM, Excel reads the file in the system's legacy encoding.
    let bom = Vec::from("\u{feff}");
    let mut writer = csv::WriterBuilder::new()
        .flexible(true)
        .quote_style(csv::QuoteStyle::NonNumeric)
        .terminator(csv::Terminator::CRLF)
        .from_writer(bom);
    for row in rows {
        let cells = row.iter().map(|cell| escape_formula(cell));
        writer
            .write_record(cells)
            .expect("a `Vec` accepts every write");
    }
    let bytes = writer.into_inner().unwrap_or_default();
    String::from_utf8(bytes).unwrap_or_default()
}

impl GradeBook {
    /// A missing submission is an empty cell, which a spreadsheet tells from a score of 0.
    pub fn to_csv(&self, is_chinese: bool) -> String {
        let mut rows = vec![Vec::new(); self.students.len() + 1];
        let mut add_column = |heading: Heading, value: &dyn Fn(&Student) -> Option<String>| {
            let values: Vec<_> = self.students.iter().map(value).collect();
            if !matches!(heading, Heading::Name) && values.iter().all(Option::is_none) {
                return;
            }
            let heading = match is_chinese {
                true => heading.chinese(),
                false => heading.to_string(),
            };
            let cells = [Some(heading)].into_iter().chain(values);
            for (row, cell) in rows.iter_mut().zip(cells) {
                row.push(cell.unwrap_or_default());
            }
        };
        add_column(Heading::Name, &|student| Some(student.name.clone()));
        add_column(Heading::StudentId, &|student| {
            (!student.id.is_empty()).then(|| student.id.clone())
        });
        for (index, assignment) in self.assignments.iter().enumerate() {
            add_column(
                Heading::Score(self.title(assignment, is_chinese), assignment.points),
                &|student| Some(student.cells[index].as_ref()?.best.points.to_string()),
            );
        }
        add_column(Heading::Total(self.possible_points()), &|student| {
            Some(student.points().to_string())
        });
        for (index, assignment) in self.assignments.iter().enumerate() {
            for (heading, value) in DETAILS {
                add_column(heading(self.title(assignment, is_chinese)), &|student| {
                    value(student.cells[index].as_ref()?)
                });
            }
        }
        write_csv(&rows)
    }
}
