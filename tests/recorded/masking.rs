//! The masking rules hide only what they are meant to hide.
//!
//! `tests/conformance/raw` holds unmasked transcripts of a second run against real etcd. The rules
//! alone must turn each of them into the golden of the first run.

use std::path::Path;

use etcdscope::proof::recorded::{Action, Case, Directive, Rules, difference, transcript};
use libtest_mimic::Trial;

use crate::{files, read, root, stem, trial};

/// One test for each unmasked transcript.
pub(crate) fn trials() -> Vec<Trial> {
    let transcripts = files("conformance/raw", "golden").into_iter();
    transcripts
        .map(|raw| trial(format!("masking::{}", stem(&raw)), move || check(&raw)))
        .collect()
}

fn check(raw: &Path) {
    let golden = root().join(format!("tests/conformance/{}.golden", stem(raw)));
    let case = Case::parse(&read(&golden.with_extension("case"))).expect("the case parses");
    let expected = transcript::parse(&read(&golden)).expect("the golden parses");
    let raw = transcript::parse(&read(raw)).expect("the transcript parses");
    let mut rules = rules(&case);
    let mut masked = Vec::new();
    for (block, sorted) in raw.iter().zip(sorted_steps(&case)) {
        let mut block = rules.apply(block);
        block.sorted = sorted;
        masked.push(block);
    }
    if let Some(difference) = difference(&expected, &masked) {
        panic!("{difference}");
    }
}

/// The rules as a case sets them, for the ids that the recordings' clusters have.
fn rules(case: &Case) -> Rules {
    let mut rules = match case.shape().members {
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
        if let Action::Direct(Directive::Keep(what)) = &step.action {
            rules.keep(what);
        }
    }
    rules
}

/// For each step that a transcript counts, whether `@sort` stands before it.
fn sorted_steps(case: &Case) -> Vec<bool> {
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
