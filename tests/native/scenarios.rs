//! Properties of the Raft scenarios as a whole. `tests/recorded` runs each one as its own test.

use std::{collections::BTreeSet, fs, path::PathBuf};

use etcdscope::{
    proof::scenarios::scenario::{ScenarioOutcome, tell},
    raft::Decision,
};

fn folder(name: &str) -> Vec<(String, String)> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("tests")
        .join(name);
    let entries = fs::read_dir(folder).expect("the scenarios are there");
    let mut scenarios: Vec<_> = entries
        .filter_map(|entry| {
            let path = entry.expect("the folder can be read").path();
            let name = path.file_name()?.to_string_lossy().into_owned();
            name.ends_with(".raft").then(|| {
                let text = fs::read_to_string(&path).expect("a scenario is text");
                (name, text)
            })
        })
        .collect();
    scenarios.sort();
    scenarios
}

fn well_told(name: &str, text: &str) -> ScenarioOutcome {
    let told = tell(text);
    assert!(told.failures.is_empty(), "{name}: {:#?}", told.failures);
    told
}

/// A scenario that says something wrong is not believed: each expectation in turn, its number
/// changed.
#[test]
fn a_wrong_expectation_is_noticed() {
    for (name, text) in folder("scenarios") {
        let lines: Vec<&str> = text.lines().collect();
        for (place, line) in lines.iter().enumerate() {
            if !line.starts_with("expect") {
                continue;
            }
            let (head, last) = line.rsplit_once(' ').expect("an expectation has words");
            let wrong = format!("{head} {last}9");
            let mut lines = lines.clone();
            lines[place] = &wrong;
            let told = tell(&lines.join("\n"));
            assert_eq!(told.failures.len(), 1, "{name} believes {wrong}");
        }
    }
}

pub(crate) fn decisions() -> Vec<Decision> {
    let scenarios = folder("scenarios")
        .into_iter()
        .chain(folder("scenarios/reasons"));
    scenarios
        .flat_map(|(name, text)| well_told(&name, &text).stage.decisions)
        .collect()
}

#[test]
fn every_reason_occurs() {
    let seen: BTreeSet<&str> = decisions().iter().map(Decision::name).collect();
    let known: BTreeSet<&str> = Decision::NAMES.iter().copied().collect();
    assert_eq!(known.len(), Decision::NAMES.len(), "a name is there twice");
    let missing: Vec<_> = known.difference(&seen).collect();
    assert!(missing.is_empty(), "never given: {missing:#?}");
    let unknown: Vec<_> = seen.difference(&known).collect();
    assert!(unknown.is_empty(), "not listed: {unknown:?}");
}

#[test]
fn every_decision_is_true_of_its_numbers_and_names_its_place() {
    for decision in decisions() {
        assert!(decision.holds(), "{decision:?}");
        let (file, function) = decision.source();
        assert!(
            file.ends_with(".go") && !function.is_empty(),
            "{decision:?}"
        );
    }
}
