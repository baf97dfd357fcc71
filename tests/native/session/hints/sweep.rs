//! Every command of the recorded cases, and what stands under it.

use std::{fmt::Write as _, fs, path::PathBuf};

use etcdscope::{
    proof::recorded::{Case, CaseRun, Line, NodeAction, Outcome, Output, Player, Shape, play},
    units::Release,
};

use super::*;

/// A stage that looks under each command once it has ended.
struct Looked<'a>(CaseRun, &'a mut String);

impl Player for Looked<'_> {
    fn run(&mut self, line: &Line) -> Outcome {
        let outcome = self.0.run(line);
        let session = self.0.session();
        let lines = session.lines("case", 0);
        let last = lines.iter().rfind(|line| line.kind == LineKind::Command);
        let hint = last.and_then(|line| session.hint("case", line.id));
        if let Some(Hint { why, line: offered }) = hint {
            let offered = offered.unwrap_or_default().replace('\n', "\\n");
            let typed = line.text.lines().next().unwrap_or_default();
            writeln!(self.1, "{typed}\n  {why}\n  {offered}").expect("a String takes all");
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
    let folder = root.join("tests/conformance");
    let entries = fs::read_dir(&folder).expect("the recorded cases are part of the project");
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
        let release = if case.is_of(Release::V3_7) {
            Release::V3_7
        } else {
            Release::V3_5
        };
        let shape = Shape {
            release,
            ..case.shape()
        };
        let mut hints = String::new();
        let stage = CaseRun::new(&shape).expect("its flags are known");
        play(&case, Looked(stage, &mut hints)).expect("it can be played");
        if !hints.is_empty() {
            let name = path.file_stem().expect("it has a name").to_string_lossy();
            write!(all, "== {name}\n{hints}").expect("a String takes all");
        }
    }
    insta::assert_snapshot!("hints", all);
}
