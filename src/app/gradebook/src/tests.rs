//! Checks how the grade book scores repeated, copied and reordered submissions.

use super::*;
use lesson::Text;
use units::Rng;

fn entry(student: &str, title: &str, points: usize, fingerprint: u64) -> Entry {
    let count = |done, total| Count { done, total };
    Entry {
        student: student.to_owned(),
        student_id: String::new(),
        was_asked_for_id: true,
        right_choices: Vec::new(),
        recorded_by: None,
        doubtful_points: 0,
        content_id: None,
        assignment: Assignment {
            id: title.len() as u64,
            title: Text {
                en: title.to_owned(),
                zh: title.to_owned(),
            },
            points: 4,
        },
        points,
        tasks: Count::default(),
        answers: count(points, 4),
        steps: Count::default(),
        hints: None,
        handed_in: None,
        attempt_id: None,
        fingerprint,
    }
}

fn class() -> Vec<Entry> {
    let attempt = |entry| Entry {
        attempt_id: Some(7),
        ..entry
    };
    vec![
        Entry {
            hints: Some(2),
            ..entry("王 小明", "Leases", 1, 1)
        },
        Entry {
            handed_in: Some(1_798_814_700),
            ..entry("王小明", "Leases", 4, 2)
        },
        entry("王小明", "Leases", 1, 1),
        attempt(entry("=Ada", "Keys", 0, 3)),
        attempt(entry("Bob", "Keys", 3, 4)),
        entry("Bob", "Leases", 2, 5),
    ]
}

#[test]
fn csv_has_one_row_per_student_with_the_best_submission() {
    let csv = GradeBook::new(class()).to_csv(false);
    assert_eq!(
        csv.split("\r\n").collect::<Vec<_>>(),
        [
            "\u{feff}\"Name\",\"Keys (out of 4)\",\"Leases (out of 4)\",\"Total (out of 8)\",\
             \"Keys: right answers\",\"Keys: submissions\",\"Keys: same attempt as\",\
             \"Leases: right answers\",\"Leases: submissions\",\"Leases: hints\",\"Leases: handed in (UTC)\"",
            r#""'=Ada",0,"",0,0,1,"Bob","","","","""#,
            r#""Bob",3,2,5,3,1,"'=Ada",2,1,"","""#,
            r#""王小明","",4,4,"","","",4,2,2,"2027-01-01 14:45""#,
            "",
        ]
    );
}

#[test]
fn order_of_the_files_and_copies_change_nothing() {
    let (mut rng, expected) = (Rng::new(1), GradeBook::new(class()));
    for _ in 0..200 {
        let mut entries = class();
        entries.push(entries[rng.below(6) as usize].clone());
        for index in 1..entries.len() {
            entries.swap(index, rng.below(index as u64 + 1) as usize);
        }
        assert_eq!(GradeBook::new(entries), expected);
    }
}

#[test]
fn text_is_quoted_and_formulas_are_escaped() {
    for (text, cell) in [
        ("Ada", "\"Ada\""),
        ("a \"b\",\nc", "\"a \"\"b\"\",\nc\""),
        ("=HYPERLINK(\"x\")", "\"'=HYPERLINK(\"\"x\"\")\""),
        ("-1", "\"'-1\""),
        ("@x", "\"'@x\""),
        (" =1", "\"' =1\""),
        ("＝1", "\"'＝1\""),
    ] {
        assert_eq!(
            write_csv(&[vec![text.to_owned()]]),
            format!("\u{feff}{cell}\r\n")
        );
    }
}

#[test]
fn ids_tell_students_with_one_name_apart() {
    let with_id = |name, id: &str, points| Entry {
        student_id: id.to_owned(),
        ..entry(name, "Keys", points, points as u64)
    };
    let book = GradeBook::new(vec![
        with_id("Li Wei", "2", 1),
        with_id("li wei", "1", 2),
        with_id("Ada", "=7", 3),
        entry("Ada", "Leases", 4, 9),
    ]);
    let rows: Vec<_> = book
        .students
        .iter()
        .map(|student| (&student.id[..], student.points()))
        .collect();
    assert_eq!(rows, [("=7", 7), ("1", 2), ("2", 1)]);
    assert!(book.to_csv(false).contains("\"Ada\",\"'=7\",3,4,7"));
}

#[test]
fn namesake_without_an_id_never_changes_another_row_unnoticed() {
    let work = |id: &str, title, points, attempt| Entry {
        student_id: id.to_owned(),
        attempt_id: Some(attempt),
        ..entry("Bob", title, points, attempt + points as u64)
    };
    let check = |entries: Vec<Entry>, expected: &[(&str, usize)], warning| {
        let book = GradeBook::new(entries.clone());
        let rows = book
            .students
            .iter()
            .map(|student| (&student.id[..], student.points()));
        assert_eq!(Vec::from_iter(rows), expected);
        let warnings = entries.iter().filter_map(|entry| book.name_warning(entry));
        assert_eq!(
            Vec::from_iter(warnings),
            Vec::from_iter::<Option<_>>(warning)
        );
    };
    let (known, separate) = (work("002", "Keys", 1, 10), Some(NameWarning::Separate));
    let with = |other| vec![known.clone(), other];
    check(
        with(work("", "Keys", 3, 20)),
        &[("", 3), ("002", 1)],
        separate.clone(),
    );
    check(with(work("", "Keys", 3, 10)), &[("002", 3)], None);
    let assumed = Some(NameWarning::Assumed("002".to_owned()));
    check(with(work("", "Leases", 3, 20)), &[("002", 4)], assumed);
    let three = vec![
        known.clone(),
        work("777", "Keys", 2, 30),
        work("", "Leases", 3, 20),
    ];
    check(three, &[("", 3), ("002", 1), ("777", 2)], separate);
}

#[test]
fn versions_with_the_same_title_or_content_share_a_column() {
    let version = |name, title, content, time| Entry {
        content_id: Some(content),
        handed_in: Some(time),
        ..entry(name, title, 1, time)
    };
    let book = GradeBook::new(vec![
        version("Ada", "Leas", 1, 1),
        version("Bob", "Leases", 1, 2),
        version("Cy", "Leas", 2, 3),
        version("Di", "Leases!", 2, 4),
        version("Ada", "Key", 3, 5),
    ]);
    let titles: Vec<_> = book
        .assignments
        .iter()
        .map(|column| &column.title.en[..])
        .collect();
    assert_eq!(titles, ["Key", "Leases!"]);
    assert!(
        book.students
            .iter()
            .all(|student| student.cells[1].is_some())
    );
}

#[test]
fn stored_book_keeps_each_verdict_and_reads_version_1() {
    let first = r#"[1,["a.homework","","","text"],["","line","Bo","cut off","不完整"]]"#;
    let mut book = StoredBook::parse(first).expect("version 1");
    assert_eq!(book.inputs[0].0.content, Ok("text".to_owned()));
    assert_eq!(
        book.inputs[1].0.content,
        Err(["cut off", "不完整"].map(str::to_owned))
    );
    assert!(book.inputs.iter().all(|(_, verdict)| verdict.is_none()));

    let verdict = Verdict {
        release: "0.0.9".to_owned(),
        status: Status::Counted(Box::new(entry("Ada", "Keys", 3, u64::MAX))),
        grade: session::homework::Grade::parse("title Keys\nsteps 10").map(Into::into),
    };
    book.inputs[0].1 = Some(verdict.into());
    book.inputs.push(book.inputs[0].clone());
    let text = book.to_text();
    assert_eq!(text.matches("title Keys").count(), 1);
    assert_eq!(StoredBook::parse(&text), Some(book));
    for unreadable in [&text[..text.len() - 1], &text.replacen('2', "3", 1)] {
        assert_eq!(StoredBook::parse(unreadable), None);
    }
}
