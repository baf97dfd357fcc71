//! Pauses the clock when a Go program reaches a breakpoint. Breakpoints are saved with the session's drafts,
//! and are no inputs.

use super::{Host, PROGRAM_DRAFT_PREFIX, Session};
use ui_base::command::UiCommand;
use units::Micros;

/// The key prefix under which a program's breakpoints are stored among the drafts.
const DRAFT_PREFIX: &str = "breakpoints/";

impl Host {
    pub fn breakpoints(&self, program: &str) -> Vec<u32> {
        let stored = self
            .drafts()
            .borrow()
            .get(&format!("{DRAFT_PREFIX}{program}"))
            .cloned();
        stored
            .unwrap_or_default()
            .split(' ')
            .filter_map(|line| line.parse().ok())
            .collect()
    }

    pub fn set_breakpoints(&self, program: &str, lines: &[u32]) {
        let lines: Vec<String> = lines.iter().map(u32::to_string).collect();
        *self
            .drafts()
            .borrow_mut()
            .entry(&format!("{DRAFT_PREFIX}{program}")) = lines.join(" ");
    }

    /// A breakpoint applies only while the editor can show it, and has the text that is running.
    fn has_breakpoints(&self) -> bool {
        let is_set =
            |(key, lines): &(String, String)| key.starts_with(DRAFT_PREFIX) && !lines.is_empty();
        self.is_shown(crate::effect::Owner::GoEditor) && self.drafts().borrow().iter().any(is_set)
    }

    fn next_break(&self, from: Micros) -> Option<Micros> {
        let lines_of = |name: &str, text: &str| {
            let edited = self
                .drafts()
                .borrow()
                .get(&format!("{PROGRAM_DRAFT_PREFIX}{name}"))
                .cloned();
            match edited.is_none_or(|edited| edited.is_empty() || edited == text) {
                true => self.breakpoints(name),
                false => Vec::new(),
            }
        };
        self.read(|session| session.predict_breakpoint(from, &lines_of))
    }

    /// Shortens a time step so that it passes no breakpoint. Any event can make a program run.
    pub(super) fn clamp_chunk_to_breakpoint(&self, chunk: Micros) -> Micros {
        if !self.has_breakpoints() {
            return chunk;
        }
        let limits = [
            self.next_break(self.now() + Micros(1)),
            self.read(Session::next_event_time),
        ];
        limits
            .into_iter()
            .flatten()
            .map(|time| time.since(self.now()))
            .fold(chunk, Micros::min)
    }

    /// Returns whether a program has just reached a breakpoint, and the clock has been paused.
    pub(super) fn pause_if_at_breakpoint(&self) -> bool {
        let now = Some(self.now());
        let has_hit = self.has_breakpoints()
            && self.next_break(self.now()) == now
            && self.inner.last_break.replace(now) != now;
        if has_hit {
            self.set_clock(super::PlaybackClock::pause);
            self.dispatch(UiCommand::ShowProgramResult(false));
            self.notify_changed();
        }
        has_hit
    }
}
