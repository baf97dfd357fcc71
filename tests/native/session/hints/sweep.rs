//! Runs every command of the conformance cases, and snapshots the hints that they trigger.

use std::{fmt::Write as _, fs, path::PathBuf};

use proof::harness::recorded::{
    Case, CaseRun, CaseSetup, Line, NodeAction, Outcome, Output, Player, play,
};
use units::Release;

use super::*;

/// A `Player` that runs a conformance case and appends the hint shown for each finished command to
/// a string.
struct HintRecorder<'a>(CaseRun, &'a mut String);

impl Player for HintRecorder<'_> {
    fn run(&mut self, line: &Line) -> Outcome {
        let outcome = self.0.run(line);
        let session = self.0.session();
        let lines = session.shell_lines_from("case", 0);
        let last = lines.iter().rfind(|line| line.kind == LineKind::Command);
        let hint = last.and_then(|line| session.hint("case", line.id));
        if let Some(Hint {
            why,
            line: suggested,
        }) = hint
        {
            let suggested = suggested.unwrap_or_default().replace('\n', "\\n");
            let typed = line.text.lines().next().unwrap_or_default();
            writeln!(self.1, "{typed}\n  {why}\n  {suggested}")
                .expect("writing to a String cannot fail");
        }
        outcome
    }
    fn start(&mut self, name: &str, line: &Line) {
        self.0.start(name, line);
    }
    fn output(&self, name: &str) -> Output {
        self.0.output(name)
    }
    fn finished(&self, name: &str) -> Option<i32> {
        self.0.finished(name)
    }
    fn send_line(&mut self, name: &str, line: &str) {
        self.0.send_line(name, line);
    }
    fn end_input(&mut self, name: &str) {
        self.0.end_input(name);
    }
    fn signal(&mut self, name: &str, signal: Signal) {
        self.0.signal(name, signal);
    }
    fn write_file(&mut self, name: &str, bytes: Vec<u8>) {
        self.0.write_file(name, bytes);
    }
    fn read_file(&self, name: &str) -> Option<Vec<u8>> {
        self.0.read_file(name)
    }
    fn advance(&mut self, span: Micros) {
        self.0.advance(span);
    }
    fn node(&mut self, member: usize, action: NodeAction) {
        self.0.node(member, action);
    }
    fn move_leader(&mut self, member: usize) -> Result<(), String> {
        self.0.move_leader(member)
    }
    fn await_leader(&mut self) -> Result<(), String> {
        self.0.await_leader()
    }
    fn set_links(&mut self, directions: &[(usize, usize)], is_cut: bool) -> Result<(), String> {
        self.0.set_links(directions, is_cut)
    }
    fn await_rejoin(&mut self) -> Result<(), String> {
        self.0.await_rejoin()
    }
    fn member_ids(&self) -> Vec<u64> {
        self.0.member_ids()
    }
    fn cluster_id(&self) -> u64 {
        self.0.cluster_id()
    }
}

/// Snapshots every hint that the recorded cases trigger, so that a new or lost hint gets reviewed.
#[test]
fn hints_for_recorded_commands_match_the_snapshot() {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    let dir = root.join("tests/conformance");
    let entries = fs::read_dir(&dir).expect("the recorded cases are part of the project");
    let mut paths: Vec<PathBuf> = entries
        .map(|result| result.expect("an entry").path())
        .collect();
    paths.retain(|path| {
        path.extension()
            .is_some_and(|extension| extension == "case")
    });
    paths.sort();
    let mut all = String::new();
    for path in paths {
        let text = fs::read_to_string(&path).expect("a case");
        let case = Case::parse(&text).expect("a recorded case");
        let release = if case.applies_to(Release::V3_7) {
            Release::V3_7
        } else {
            Release::V3_5
        };
        let shape = CaseSetup {
            release,
            ..case.setup()
        };
        let mut hints = String::new();
        let case_run = CaseRun::new(&shape).expect("the case's flags are supported");
        play(&case, HintRecorder(case_run, &mut hints)).expect("the case runs");
        if !hints.is_empty() {
            let name = path
                .file_stem()
                .expect("the case file has a name")
                .to_string_lossy();
            write!(all, "== {name}\n{hints}").expect("writing to a String cannot fail");
        }
    }
    insta::assert_snapshot!("hints", all);
}
