//! Tests the cluster panels' strings that are computed, or that must cover a list.

use check_worker::{WorkerMessage, search_progress_message};
use proof::{
    checkers::{Invariant, LogViolation, Violation},
    search,
};
use ui_base::i18n::Language;
use ui_cluster::i18n::{
    ClusterStrings as _,
    invariants::{invariant_statement, violation_symptom},
};
use units::{Index, Term};

#[test]
fn every_invariant_has_a_statement_and_symptom_in_both_languages() {
    for invariant in Invariant::ALL {
        let name = invariant.name();
        let chinese_statement = invariant_statement(name).map_or("", |row| row.1);
        let symptoms = violation_symptom(name).unwrap_or_default();
        assert!(
            ![chinese_statement, symptoms.0, symptoms.1].contains(&""),
            "{name}"
        );
    }
}

#[test]
fn violation_from_the_worker_is_described_in_the_ui_language() {
    let detail = LogViolation::OtherEntry("infra1".to_owned(), Index(9), Term(2));
    let violation = Violation {
        property: Invariant::LogMatching,
        says: Box::new(detail.into()),
    };
    let found = search::Counterexample {
        seed: 1,
        violation,
        events: 1,
        script: "# breaks log-matching\n# infra1 has\netcdscope 1\nend 1s\n".to_owned(),
        lines: 0,
    };
    let progress = search::Progress {
        found: Some(found),
        ..search::Progress::default()
    };
    let message = WorkerMessage::decode(&search_progress_message(&progress, true).encode());
    let Some(WorkerMessage::Found(found)) = message else {
        panic!("{message:?}");
    };
    assert_eq!(found.script, "etcdscope 1\nend 1s\n");
    let notes = [Language::En, Language::Zh].map(|language| {
        let strings = language.strings().rules();
        (strings.script_header)(&found.invariant, "", (strings.violation_details)(&found))
    });
    let expected = [
        "# violates log-matching: \n\
             # entry #9 (term 2) on infra1 differs from the same entry on another member\n",
        "# 违反 log-matching：\n# infra1 上的条目 #9（任期 2）与另一个成员上的不一致\n",
    ];
    assert_eq!(notes, expected);
}
