//! Tests for lab sheets: each experiment gives results in the predictable range and is
//! deterministic per student name, submissions parse however they were saved, and parse errors give
//! the line and a fix.

use crate::tier::by_tier;
use gradebook::Verdict;
use session::provenance::RELEASE;
use session::sheet::{Experiment, Outcome, RUNS_PER_EXPERIMENT, Sheet, Submission, median};
use units::decode_text_file;

fn run_experiment(sheet: Sheet, name: &str) -> Outcome {
    Experiment::new(sheet, name).run_all()
}

/// Runs the lab sheet's experiment for a class. The result is indexed by measure, then student, then
/// run.
fn run_experiment_for_a_class(sheet: Sheet) -> Vec<Vec<Vec<u64>>> {
    let outcomes = (1..=by_tier(6, 20))
        .map(|number| run_experiment(sheet, &format!("student {number}")).measured);
    let outcomes: Vec<_> = outcomes.collect();
    let measures = 0..sheet.measures().len();
    let values_of = |measure_index: usize| {
        outcomes
            .iter()
            .map(|outcome| outcome[measure_index].clone())
            .collect()
    };
    measures.map(values_of).collect()
}

fn min_and_max(class: &[Vec<u64>]) -> (u64, u64) {
    let all = class.iter().flatten().copied();
    (all.clone().min().unwrap_or(0), all.max().unwrap_or(0))
}

/// Measures how long the cluster has no leader after its leader fails. The results refute two
/// common predictions: that a new leader appears after one missed heartbeat, and that it appears
/// exactly at the election timeout.
#[test]
fn median_leaderless_time_is_at_least_an_election_timeout() {
    let all = run_experiment_for_a_class(Sheet::Leader);
    let (lowest, highest) = min_and_max(&all[0]);
    assert!(lowest > 800 && highest < 4_000, "{lowest} to {highest}");
    for runs in &all[0] {
        assert_eq!(runs.len(), RUNS_PER_EXPERIMENT);
        assert!((1_000..2_200).contains(&median(runs)), "{runs:?}");
        let spread = runs.iter().max().zip(runs.iter().min());
        assert!(spread.is_some_and(|(max, min)| max - min > 100), "{runs:?}");
    }
}

/// In every run, at least one read is stale and at least one is current.
#[test]
fn some_reads_from_a_delayed_member_are_stale() {
    let (lowest, highest) = min_and_max(&run_experiment_for_a_class(Sheet::Stale)[0]);
    assert!(
        lowest > 0 && highest < 20 && highest - lowest > 4,
        "{lowest} to {highest}"
    );
}

/// The isolated leader's side loses every write. On the majority side, the first writes are forwarded
/// to the old leader and time out, but they are committed after the partition heals.
#[test]
fn partition_loses_writes_only_on_the_minority_side() {
    let all = run_experiment_for_a_class(Sheet::Partition);
    assert_eq!(min_and_max(&all[0]), (10, 10));
    assert!(all[1].iter().all(|runs| median(runs) == 0), "{:?}", all[1]);
    assert_eq!(min_and_max(&all[2]), (0, 0));
}

#[test]
fn force_new_cluster_can_lose_acknowledged_writes() {
    let (lowest, highest) = min_and_max(&run_experiment_for_a_class(Sheet::Alone)[0]);
    assert!(
        lowest < highest && highest > 1 && highest < 12,
        "{lowest} to {highest}"
    );
}

#[test]
fn measurements_depend_on_the_normalized_student_name() {
    let ada = run_experiment(Sheet::Leader, "Ada Lovelace");
    assert_eq!(ada, run_experiment(Sheet::Leader, "  ada\u{3000}LOVELACE "));
    for other in ["Ada Lovelac", "阿达", "", "Ада"] {
        let other = run_experiment(Sheet::Leader, other);
        assert!(ada.hash != other.hash && ada.measured != other.measured);
    }
}

fn sample_submission(explanation: &str) -> Submission {
    let outcome = Outcome {
        measured: vec![
            vec![7; RUNS_PER_EXPERIMENT],
            vec![2; RUNS_PER_EXPERIMENT],
            vec![0; RUNS_PER_EXPERIMENT],
        ],
        hash: 0xabc,
    };
    Submission {
        sheet: Sheet::Partition,
        name: "王 小明".to_owned(),
        student_id: String::new(),
        release: None,
        is_edited: false,
        predicted: vec![0, 10],
        outcome,
        attempt: String::new(),
        explanation: explanation.to_owned(),
    }
}

fn with_release(explanation: &str, release: &str) -> Submission {
    Submission {
        student_id: "007".to_owned(),
        release: Some(release.to_owned()),
        ..sample_submission(explanation)
    }
}

#[test]
fn every_truncation_and_edit_of_a_sheet_is_detected() {
    let text = with_release("because", RELEASE).to_string();
    let is_accepted = |text: &str| Submission::parse(text).is_ok_and(|sheet| !sheet.is_edited);
    for (end, _) in text.trim_end().char_indices() {
        assert!(!is_accepted(&text[..end]), "cut at byte {end}");
    }
    for (from, to) in [
        ("007", "008"),
        ("alone 0", "alone 7"),
        ("because", "so"),
        ("release ", "release 1"),
    ] {
        assert!(
            text.contains(from) && !is_accepted(&text.replace(from, to)),
            "{from}"
        );
    }
}

#[test]
fn sheet_of_another_release_counts_without_being_run_again() {
    assert_eq!(with_release("because", RELEASE).other_release(), None);
    let verdict = Verdict::of_sheet(&with_release("because", "0.0.9"), None);
    let entry = verdict.entry().expect("it counts").clone();
    let csv = gradebook::GradeBook::new(vec![entry]).to_csv(false);
    assert!(
        csv.ends_with(
            "not re-checked, recorded by release\"\r\n\"王 小明\",007,1,1,1,\"0.0.9\"\r\n"
        ),
        "{csv}"
    );
}

#[test]
fn submission_round_trips_through_text() {
    for explanation in [
        "",
        "one line",
        "several\n\n  lines\n| of all\n# kinds\nhash 0\n:",
        "<script>alert(1)</script> =1+1",
        "多数派",
    ] {
        for sheet in [
            sample_submission(explanation),
            with_release(explanation, RELEASE),
        ] {
            assert_eq!(Submission::parse(&sheet.to_string()), Ok(sheet));
        }
    }
    // Control characters become spaces, and CRLF becomes a newline.
    let odd = sample_submission(" a\r\nb\u{7}c\u{1b}[0m ");
    let read = Submission::parse(&odd.to_string()).expect("the serialized submission parses");
    assert_eq!(read.explanation, "a\nb c [0m");
    let forged = sample_submission("x")
        .to_string()
        .replace("小明", "\u{1b}[2J");
    assert_eq!(
        Submission::parse(&forged)
            .expect("the submission parses")
            .name,
        "王  [2J"
    );
}

#[test]
fn submission_parses_despite_crlf_utf16_and_extra_whitespace() {
    let sheet = with_release("two\nlines", RELEASE);
    let text = sheet.to_string();
    let forms = [
        text.replace('\n', "\r\n"),
        text.replace("name ", "NAME： ").replace("hash ", "Hash: "),
        format!("\n\n  {}", text.replace('\n', "  \n\n")),
    ];
    for form in &forms {
        let utf16: Vec<u8> = form.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [form.as_bytes(), &[b"\xff\xfe", &utf16[..]].concat()] {
            let text = decode_text_file(bytes).expect("the bytes decode as text");
            assert_eq!(Submission::parse(&text).as_ref(), Ok(&sheet), "{form}");
        }
    }
}

/// Edits that make a valid submission invalid, as `(text to replace, replacement, start of the
/// expected error)`.
const PARSE_ERROR_CASES: &[(&str, &str, &str)] = &[
    (
        "sheet 1",
        "sheet 3",
        "1: unsupported lab sheet version 3: it was saved by a newer version of etcdscope",
    ),
    (
        "sheet part",
        "sheet p",
        "2: unknown lab sheet pition: use leader, stale, partition or alone, or a challenge ",
    ),
    (
        "name 王 小明",
        "name",
        "3: the name must be 1 to 100 characters long",
    ),
    (
        "lost-alone 0",
        "lost-alone none",
        "4: expected a whole number from 0 to 10",
    ),
    (
        "lost-alone 0",
        "lost-alone 11",
        "4: expected a whole number from 0 to 10",
    ),
    (
        "lost-alone 0",
        "x 0",
        "4: unknown measurement x: this lab sheet measures lost-alone, lost-together, lost-a",
    ),
    (
        "lost-alone 7 7",
        "lost-alone 7",
        "6: expected 12 whole numbers from 0 to 10",
    ),
    (
        "hash 0000",
        "hash ",
        "9: the hash must be 16 hexadecimal digits: save the lab sheet again",
    ),
    (
        "explanation ",
        "",
        "10: unknown keyword because: if this line is part of your explanation, start it with |",
    ),
    (
        "name",
        "hash 0000000000000abc\nname",
        "10: duplicate \"hash\" line: remove one",
    ),
    (
        "hash 0000000000000abc\n",
        "",
        "10: missing \"hash\" line: save the lab sheet again",
    ),
];

#[test]
fn submission_parse_error_reports_the_line_and_a_fix() {
    let text = sample_submission("because").to_string();
    let error = |text: &str| Submission::parse(text).expect_err(text).to_string();
    for (from, to, expected) in PARSE_ERROR_CASES {
        let error = error(&text.replacen(from, to, 1));
        assert!(error.starts_with(expected), "{error}");
    }
    for other in ["", "title A lesson", "\0\0"] {
        assert_eq!(
            error(other),
            "1: not a valid lab sheet: the first line must start with \"etcdscope sheet\""
        );
    }
    let long = |length| error(&text.replace("because", &"长".repeat(length)));
    assert_eq!(
        long(4_001),
        "11: the explanation must be at most 4000 characters long"
    );
    assert_eq!(
        long(1_000_000),
        "1: the explanation must be at most 4000 characters long"
    );
}
