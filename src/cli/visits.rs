//! `etcdscope visits`: random visits, one per seed, compared in every way; `--json` tells them to
//! whoever compares the page.

use std::{panic::catch_unwind, process::ExitCode, time::Instant};

use super::exit;
use crate::{
    proof::visits::{ComparedVisit, check},
    sim::MEMBERS_MAX,
};

#[derive(Default)]
struct VisitsOptions {
    from: u64,
    seeds: u64,
    nodes: Option<u32>,
    json: bool,
}

fn read(words: &[&str]) -> Option<VisitsOptions> {
    let mut asked = VisitsOptions::default();
    let mut words = words.iter();
    while let Some(word) = words.next() {
        match *word {
            "--seeds" => asked.seeds = words.next()?.parse().ok()?,
            "--from" => asked.from = words.next()?.parse().ok()?,
            "--nodes" => asked.nodes = Some(words.next()?.parse().ok()?),
            "--json" => asked.json = true,
            _ => return None,
        }
    }
    let few = asked
        .nodes
        .is_none_or(|node| (1..=MEMBERS_MAX).contains(&node));
    (asked.seeds > 0 && few).then_some(asked)
}

/// Compares the seeds asked for.
pub(super) fn main(words: &[&str]) -> ExitCode {
    let Some(VisitsOptions {
        from,
        seeds,
        nodes,
        json,
    }) = read(words)
    else {
        eprintln!("usage: etcdscope visits --seeds N [--from SEED] [--nodes 1|3|5|7] [--json]");
        return ExitCode::from(2);
    };
    let started = Instant::now();
    let (mut moments, mut branches, mut failed) = (0, 0, 0_u64);
    for seed in from..from.saturating_add(seeds) {
        let outcome = catch_unwind(|| check(seed, nodes));
        match outcome.unwrap_or_else(|_| Err("panics".to_owned())) {
            Ok(told) => {
                moments += told.moments.len();
                branches += told.branches;
                if json {
                    println!("{}", line(seed, &told));
                }
            }
            Err(what) => {
                failed += 1;
                eprintln!("seed {seed}: {what}");
            }
        }
    }
    eprintln!(
        "{seeds} visits, {failed} failed: {branches} branches, {moments} moments compared, {} ms",
        started.elapsed().as_millis()
    );
    exit(failed == 0)
}

/// A visit as one line of JSON.
fn line(seed: u64, told: &ComparedVisit) -> String {
    let moment = |moment: &crate::proof::visits::Moment| {
        serde_json::json!({
            "branch": moment.branch,
            "time": moment.at.stamp.time.0,
            "events": moment.at.stamp.events,
            "inputs": moment.at.inputs,
            "hash": format!("{:016x}", moment.hash),
        })
    };
    let line = serde_json::json!({
        "seed": seed,
        "script": told.text,
        "hash": format!("{:016x}", told.hash),
        "moments": told.moments.iter().map(moment).collect::<Vec<_>>(),
    });
    line.to_string()
}
