//! Properties of the Raft scenarios as a whole. `tests/recorded` runs each one as its own test.

use std::{collections::BTreeSet, fs, path::PathBuf};

use proof::harness::scenarios::scenario::{ScenarioOutcome, run_scenario};
use raft::Decision;

fn load_scenarios(name: &str) -> Vec<(String, String)> {
    let dir = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("tests")
        .join(name);
    let entries = fs::read_dir(dir).expect("the scenario directory exists");
    let mut scenarios: Vec<_> = entries
        .filter_map(|entry| {
            let path = entry.expect("the directory is readable").path();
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

fn run_passing_scenario(name: &str, text: &str) -> ScenarioOutcome {
    let outcome = run_scenario(text);
    assert!(
        outcome.failures.is_empty(),
        "{name}: {:#?}",
        outcome.failures
    );
    outcome
}

/// Changes the last argument of each `expect` line in turn, and checks that exactly one expectation
/// then fails.
#[test]
fn wrong_expectation_fails_the_scenario() {
    for (name, text) in load_scenarios("scenarios") {
        let lines: Vec<&str> = text.lines().collect();
        for (index, line) in lines.iter().enumerate() {
            if !line.starts_with("expect") {
                continue;
            }
            let (head, last) = line.rsplit_once(' ').expect("an expectation has arguments");
            let wrong = format!("{head} {last}9");
            let mut lines = lines.clone();
            lines[index] = &wrong;
            let outcome = run_scenario(&lines.join("\n"));
            assert_eq!(outcome.failures.len(), 1, "{name} believes {wrong}");
        }
    }
}

pub(crate) fn all_scenario_decisions() -> Vec<Decision> {
    let scenarios = load_scenarios("scenarios")
        .into_iter()
        .chain(load_scenarios("scenarios/reasons"));
    scenarios
        .flat_map(|(name, text)| run_passing_scenario(&name, &text).stage.decisions)
        .collect()
}

#[test]
fn scenarios_cover_every_variant_of_the_raft_decision_enum() {
    let seen: BTreeSet<&str> = all_scenario_decisions()
        .iter()
        .map(Decision::name)
        .collect();
    let known: BTreeSet<&str> = Decision::NAMES.iter().copied().collect();
    assert_eq!(known.len(), Decision::NAMES.len(), "a name is there twice");
    let missing: Vec<_> = known.difference(&seen).collect();
    assert!(missing.is_empty(), "never given: {missing:#?}");
    let unknown: Vec<_> = seen.difference(&known).collect();
    assert!(unknown.is_empty(), "not listed: {unknown:?}");
}

#[test]
fn every_explained_raft_step_is_consistent_and_cites_its_go_function() {
    for decision in all_scenario_decisions() {
        assert!(decision.is_consistent(), "{decision:?}");
        let (file, function) = decision.source();
        assert!(
            file.ends_with(".go") && !function.is_empty(),
            "{decision:?}"
        );
    }
}
