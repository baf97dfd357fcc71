//! Lines of a lesson that are refused before they do anything, and what happened by what name.

use super::{Expect, Step, holds::fits};
use crate::{
    Session,
    transcript::Transcript,
    view::{Line, LineKind, Objection},
};
use units::Micros;

/// Exit codes of what never ran: etcdctl's of bad arguments, the shell's of a program that is none.
const NEVER_RAN: [i32; 3] = [126, 127, 128];

/// How etcdctl begins to complain of a line that it can't read.
const UNREAD: [&str; 2] = ["Error: unknown ", "Error: accepts "];

/// Names of faults that are told at most.
const NAMES_MAX: usize = 4;

impl Session {
    /// What was refused since a moment: the line as typed, and the first words of why. What a step
    /// expects to be printed is meant so.
    pub fn refused_line(&self, step: Option<&Step>, since: Micros) -> Option<(String, String)> {
        let question = step.and_then(|step| step.question.as_ref());
        let held = question.into_iter().flat_map(|question| &question.choices);
        let held = held.filter_map(|choice| choice.holds.as_ref());
        let expects = step.into_iter().flat_map(|step| &step.expects).chain(held);
        let wanted = expects.filter_map(|expect| match expect {
            Expect::Printed(lines) => Some(lines),
            _ => None,
        });
        let wanted: Vec<&String> = wanted.flatten().collect();
        let meant = |why: &str| wanted.iter().any(|wanted| fits(why, wanted));
        let mut shells = self.scene.transcripts();
        let found = shells.find_map(|(_, transcript)| refused(transcript, since));
        found.filter(|(_, why)| !meant(why))
    }

    /// The faults and repairs since a moment, the last ones, by the names that `happened` takes.
    pub fn happened_since(&self, since: Micros) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        let faults = self.branches[self.looked].chronicle.faults.iter();
        for fault in faults.filter(|fault| fault.at.stamp.time >= since).rev() {
            let name = format!("\"{}\"", fault.what);
            if names.len() < NAMES_MAX && !names.contains(&name) {
                names.push(name);
            }
        }
        names.reverse();
        names
    }
}

/// Whether a shell objects to a line as such, not to what came of it.
const fn is_none((objection, _): &(Objection, usize)) -> bool {
    matches!(
        objection,
        Objection::Mistake(_) | Objection::Doubt(_) | Objection::Refused(..)
    )
}

fn refused(transcript: &Transcript, since: Micros) -> Option<(String, String)> {
    let mut typed: Option<&Line> = None;
    for line in transcript.from(0).filter(|line| line.time >= since) {
        match line.kind {
            LineKind::Command => typed = Some(line),
            LineKind::Err => {
                let exit = typed.and_then(|line| line.did.as_ref()?.exit);
                let unread = UNREAD.iter().any(|begin| line.text.starts_with(begin));
                let never = exit.is_some_and(|code| NEVER_RAN.contains(&code));
                if unread || never || line.objection.as_deref().is_some_and(is_none) {
                    let typed = typed.map_or("", |line| line.text.as_str());
                    return Some((typed.to_owned(), line.text.clone()));
                }
            }
            _ => {}
        }
    }
    None
}
