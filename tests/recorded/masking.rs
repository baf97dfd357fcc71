//! Tests that the masking rules, which hide run-specific values in etcd's output, hide only what
//! they are meant to hide.
//!
//! `tests/conformance/raw` holds unmasked transcripts of a second run against real etcd. The rules
//! alone must turn each of them into the golden file of the first run.

use std::path::Path;

use libtest_mimic::Trial;
use proof::harness::recorded::{Action, Case, Directive, Rules, diff_transcripts, transcript};

use crate::{file_stem, find_test_files, read, repository_root, trial_from_fn};

/// Returns one test for each unmasked transcript.
pub(crate) fn trials() -> Vec<Trial> {
    let transcripts = find_test_files("conformance/raw", "golden").into_iter();
    transcripts
        .map(|raw| {
            trial_from_fn(format!("masking::{}", file_stem(&raw)), move || {
                check_masked_transcript(&raw);
            })
        })
        .collect()
}

fn check_masked_transcript(raw: &Path) {
    let golden = repository_root().join(format!("tests/conformance/{}.golden", file_stem(raw)));
    let case = Case::parse(&read(&golden.with_extension("case"))).expect("the case parses");
    let expected = transcript::parse(&read(&golden)).expect("the golden parses");
    let raw = transcript::parse(&read(raw)).expect("the transcript parses");
    let mut rules = masking_rules(&case);
    let mut masked = Vec::new();
    for (block, sorted) in raw.iter().zip(is_output_sorted_per_step(&case)) {
        let mut block = rules.apply(block);
        block.sorted = sorted;
        masked.push(block);
    }
    if let Some(difference) = diff_transcripts(&expected, &masked) {
        panic!("{difference}");
    }
}

/// Returns the masking rules for a case, using the cluster and member IDs of the recorded cluster
/// and the case's `@keep` directives.
fn masking_rules(case: &Case) -> Rules {
    let mut rules = match case.setup().members {
        1 => Rules::new(0xcdf8_1819_4e3a_8c32, &[0x8e9e_05c5_2164_694d]),
        _ => Rules::new(
            0x066d_3a07_0bf8_9b39,
            &[
                0xb71f_7532_0dc0_6a6c,
                0x9e73_7feb_b6b9_9eee,
                0x0628_170c_800d_bcee,
            ],
        ),
    };
    for step in &case.steps {
        if let Action::Direct(Directive::Keep(unmasked_fields)) = &step.action {
            rules.disable_masking_of(unmasked_fields);
        }
    }
    rules
}

/// Returns, for each step that has a block in the transcript, whether a `@sort` directive applies
/// to its output.
fn is_output_sorted_per_step(case: &Case) -> Vec<bool> {
    let mut sorted = Vec::new();
    let mut sort_next = false;
    for step in &case.steps {
        match &step.action {
            Action::Start { .. } => sorted.push(false),
            Action::Run { .. } | Action::Direct(Directive::End { .. }) => {
                sorted.push(std::mem::take(&mut sort_next));
            }
            Action::Direct(Directive::Sort) => sort_next = true,
            Action::Direct(_) => {}
        }
    }
    sorted
}
