//! Tests for the saved counterexamples. Each is a minimized script, found by the search, that
//! violates an invariant when one safety rule is disabled.

use std::{fs, path::PathBuf};

use proof::search::{FuzzAction, Mutant, Run, play, script};
use units::Say as _;

/// A saved counterexample: the name of the disabled rule, the invariant that it violates, and its
/// script.
struct Counterexample {
    name: String,
    property: String,
    text: String,
}

fn load_counterexamples() -> Vec<Counterexample> {
    let dir = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/scripts/mutants");
    let mut paths: Vec<PathBuf> = fs::read_dir(dir)
        .expect("the counterexample directory exists")
        .map(|result| result.expect("the directory is readable").path())
        .collect();
    paths.sort();
    paths.into_iter().map(read_counterexample).collect()
}

fn read_counterexample(path: PathBuf) -> Counterexample {
    let text = fs::read_to_string(&path).expect("a counterexample is text");
    let breaks = text.lines().find_map(|line| line.strip_prefix("# breaks "));
    let property = breaks.and_then(|text| text.split(':').next());
    let name = path.file_stem().expect("a counterexample has a name");
    Counterexample {
        name: name.to_string_lossy().into_owned(),
        property: property
            .expect("a counterexample names the invariant it violates")
            .to_owned(),
        text: text.clone(),
    }
}

/// Checks the description of the violation that each counterexample causes. The English text must
/// match the comment on the script's third line, and the Chinese text must be a translation.
#[test]
fn each_violation_is_described_in_both_languages() {
    for Counterexample { name, text, .. } in load_counterexamples() {
        let result = play(&text).expect("a saved counterexample is a valid script");
        let description = result.expect_err("the script violates an invariant").says;
        let comment = format!("# {description}");
        assert_eq!(text.lines().nth(2), Some(comment.as_str()), "{name}");
        let chinese = description.chinese();
        assert!(
            !chinese.is_ascii() && chinese != description.to_string(),
            "{name}: {chinese}"
        );
    }
}

/// Runs a script and returns the name of the invariant that it violates, if any.
fn violated_invariant(text: &str) -> Option<String> {
    let result = play(text).expect("a saved counterexample is a valid script");
    result.err().map(|error| error.property.name().to_owned())
}

#[test]
fn every_mutant_has_a_counterexample() {
    let names: Vec<String> = load_counterexamples()
        .into_iter()
        .map(|counterexample| counterexample.name)
        .collect();
    for mutant in Mutant::ALL {
        let name = mutant.name;
        assert!(
            names.iter().any(|known| known == name),
            "{name} has no counterexample"
        );
    }
    assert_eq!(names.len(), Mutant::ALL.len(), "{names:?}");
}

#[test]
fn each_counterexample_violates_its_invariant_with_the_rule_disabled() {
    for Counterexample {
        name,
        property,
        text,
    } in load_counterexamples()
    {
        assert_eq!(violated_invariant(&text), Some(property), "{name}");
    }
}

#[test]
fn no_counterexample_violates_anything_with_the_rule_enabled() {
    for Counterexample { name, text, .. } in load_counterexamples() {
        let mutant = Mutant::find_by_name(&name).expect("a counterexample is named after its rule");
        let mut plan = script::parse(&text).expect("a saved counterexample is a valid script");
        mutant.set_rule_disabled(&mut plan.config, false);
        assert_eq!(Run::new(plan).run_to_end().err(), None, "{name}");
    }
}

/// Counterexamples must be minimal: removing any one action must remove the violation.
#[test]
fn every_line_of_a_counterexample_is_necessary() {
    for Counterexample {
        name,
        property,
        text,
    } in load_counterexamples()
    {
        let plan = script::parse(&text).expect("a saved counterexample is a valid script");
        for index in 0..plan.acts.len() {
            let mut shorter = plan.clone();
            let (_, act) = shorter.acts.remove(index);
            let violation = Run::new(shorter).run_to_end().err();
            let violation = violation.map(|violation| violation.property.name().to_owned());
            assert_ne!(
                violation.as_ref(),
                Some(&property),
                "{name} without {act:?}"
            );
            assert!(
                !matches!(act, FuzzAction::Ask { .. }),
                "{name} is told in lines"
            );
        }
    }
}
