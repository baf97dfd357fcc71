//! Runs the public test data of etcd-io/raft on this project's Raft implementation: its interaction
//! files, and its tables of configuration changes and quorums. The files themselves are not part of
//! this project.
//!
//! Only state is compared, never the wording of log messages: roles, terms, leaders, progress, logs
//! on disk, and each member's last hard state and configuration after each command.

mod cluster;
mod datadriven;
mod interaction;
mod print;
pub mod scenario;
mod tables;

pub use cluster::{Member, MemberSetup, PendingMessage, ScenarioCluster};
pub use datadriven::{Argument, Block, parse_blocks};

/// The result of running one test data file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The number of comparisons made.
    pub checked: usize,
    /// The number of comparisons that matched.
    pub agreed: usize,
    /// A message for each mismatch, with the command's line number and the actual and expected
    /// text.
    pub differences: Vec<String>,
}

impl Outcome {
    /// Returns whether at least one comparison was made and all of them matched.
    pub const fn passed(&self) -> bool {
        self.checked > 0 && self.agreed == self.checked
    }

    fn record_comparison(&mut self, line: usize, ours: &str, theirs: &str) {
        self.checked += 1;
        if ours == theirs {
            self.agreed += 1;
        } else {
            let message = format!("line {line}: ours   {ours}\n          theirs {theirs}");
            self.differences.push(message);
        }
    }

    /// Compares the actual lines (`ours`) with the expected lines (`theirs`) one by one. Missing
    /// and extra lines count as mismatches.
    fn compare_lines(&mut self, line: usize, ours: Vec<String>, theirs: &[String]) {
        for (index, theirs) in theirs.iter().enumerate() {
            let ours = ours.get(index).map_or("nothing", String::as_str);
            self.record_comparison(line, ours, theirs);
        }
        for extra in ours.iter().skip(theirs.len()) {
            self.record_comparison(line, extra, "nothing");
        }
    }
}

/// Runs one test data file. Its first command determines whether it is an interaction file, a
/// configuration table or a quorum table.
#[must_use]
pub fn play(text: &str) -> Outcome {
    let blocks = parse_blocks(text);
    let mut outcome = Outcome::default();
    match blocks.first().map(|block| block.command.as_str()) {
        Some("simple" | "enter-joint" | "leave-joint") => {
            tables::run_conf_change_table(&blocks, &mut outcome);
        }
        Some("vote" | "committed") => tables::run_quorum_table(&blocks, &mut outcome),
        _ => drop(interaction::play(&blocks, &mut outcome)),
    }
    outcome
}
