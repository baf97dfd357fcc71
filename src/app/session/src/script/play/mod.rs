//! Replays a script incrementally into a new session.

mod adapt;

use std::sync::Arc;

use super::{
    BranchPosition, EarlierRelease, Fork, Playhead, Script, ScriptBranch, ScriptError,
    ScriptErrorKind, ScriptInput, ScriptTime,
    read::{self, ParsedScript},
};
use crate::{
    Navigation, Position, Refusal, Seek, Session, SkippedInput, Stamp,
    scene::Scene,
    stored::lease_ids::LeaseIdGuesses,
    time::{Replay, Stop},
};
use bytes::Bytes;
use sim::Happened;
use units::Micros;

/// A replay of a script in progress. The caller decides how many events to process at a time.
#[derive(Debug)]
pub struct Playback {
    session: Session,
    script: Script,
    line_numbers: Vec<Vec<usize>>,
    unfinished_at: Option<usize>,
    is_upgraded: bool,
    /// The inputs that were skipped, which happens only in a script from an earlier release.
    differences: EarlierRelease,
    /// For each branch so far, the indexes of its skipped inputs, including those before its fork.
    skipped_indexes: Vec<Vec<usize>>,
    lease_ids: LeaseIdGuesses,
    /// The index of the branch that is being replayed.
    branch: usize,
    next_input: usize,
    /// The time and event count at the previous input, or at the start of the current branch.
    previous_stamp: Stamp,
    /// The total virtual time replayed on earlier branches.
    earlier_branches_time: Micros,
    /// The error for the first line that could not be parsed or applied. It is only set if
    /// `tolerates_errors` is true.
    error: Option<ScriptError>,
    /// Why the session rejected the latest input, until that has been reported.
    refusal: Option<Refusal>,
    /// Whether a rejected line just ends the replay instead of returning an error.
    tolerates_errors: bool,
}

impl Playback {
    /// Parses a script and creates a playback at its start.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed.
    pub fn new(text: &str) -> Result<Self, ScriptError> {
        let (parsed, error) = read::parse_script(text);
        error.map_or_else(|| Ok(Self::from_parsed(parsed)), Err)
    }

    /// Creates a playback that stops without failing at the first line that cannot be parsed or
    /// applied. [`Self::error`] returns that line's error.
    #[must_use]
    pub fn new_stopping_at_first_error(text: &str) -> Self {
        let (mut parsed, error) = read::parse_script(text);
        if error.is_some() {
            parsed.script.selection = read::find_selection(text);
        }
        Self {
            error,
            tolerates_errors: true,
            ..Self::from_parsed(parsed)
        }
    }

    /// Replays a script that did not come from text.
    pub(super) fn replay_up_to_first_error(script: Script) -> Session {
        let mut playback = Self::from_parsed(ParsedScript {
            line_numbers: vec![Vec::new(); script.branches.len()],
            unfinished_at: None,
            is_upgraded: false,
            script,
        });
        while playback.play_next_events(u64::MAX) == Ok(false) {}
        playback.session
    }

    fn from_parsed(
        ParsedScript {
            script,
            line_numbers,
            unfinished_at,
            is_upgraded,
        }: ParsedScript,
    ) -> Self {
        let lease_ids = match is_upgraded {
            true => LeaseIdGuesses::new(script.inputs()),
            false => LeaseIdGuesses::default(),
        };
        Self {
            session: Session::new(script.config.clone()),
            script,
            line_numbers,
            unfinished_at,
            is_upgraded,
            differences: EarlierRelease::default(),
            skipped_indexes: vec![Vec::new()],
            lease_ids,
            branch: 0,
            next_input: 0,
            previous_stamp: Stamp::default(),
            earlier_branches_time: Micros::ZERO,
            error: None,
            refusal: None,
            tolerates_errors: false,
        }
    }

    /// Returns the error that cuts the replay short, if one has been found so far.
    pub fn error(&self) -> Option<&ScriptError> {
        self.error.as_ref()
    }

    /// Supplies the contents of a file that the script references but does not contain. Returns
    /// whether the script was waiting for this file.
    pub fn supply_file(&mut self, file: &Bytes) -> bool {
        self.script.supply_file(file)
    }

    pub fn script(&self) -> &Script {
        &self.script
    }

    /// Returns the session as it has been replayed so far.
    pub fn current_session(&self) -> &Session {
        &self.session
    }

    /// Returns the virtual time replayed so far and the total virtual time of all branches.
    pub fn progress(&self) -> (Micros, Micros) {
        let span = |branch: &ScriptBranch| branch.end.time.since(branch_start_time(branch));
        let total = self.script.branches.iter().map(span);
        let total = total.fold(Micros::ZERO, |sum, time| sum + time);
        let branch_start = branch_start_time(&self.script.branches[self.branch]);
        (
            self.earlier_branches_time + self.session.now().since(branch_start),
            total,
        )
    }

    /// Replays at most `event_budget` more simulation events, with the inputs between them. Returns
    /// `true` when the replay is complete.
    ///
    /// # Errors
    /// Returns an error if the session rejects a line of the script.
    pub fn play_next_events(&mut self, event_budget: u64) -> Result<bool, ScriptError> {
        match self.replay_events(event_budget) {
            Err(error) if self.tolerates_errors => {
                self.error = Some(error);
                Ok(true)
            }
            done => done,
        }
    }

    fn replay_events(&mut self, mut event_budget: u64) -> Result<bool, ScriptError> {
        loop {
            if self.is_event_next() {
                let Some(rest) = event_budget.checked_sub(1) else {
                    return Ok(false);
                };
                event_budget = rest;
            }
            if self.step().is_some() {
                continue;
            }
            if let Some(refusal) = self.refusal.take() {
                return Err(self.error_on_current_line(refusal));
            }
            self.restore_remarks()?;
            if self.branch + 1 == self.script.branches.len() {
                return self.restore_playhead().map(|()| true);
            }
            self.start_next_branch()?;
        }
    }

    /// Gives the branch that has just been replayed its captions, and its heading if it is a comparison.
    fn restore_remarks(&mut self) -> Result<(), ScriptError> {
        let recorded = &self.script.branches[self.branch];
        self.session.branches[self.branch].comparison = recorded.comparison.clone();
        let recorded = recorded.captions.clone();
        self.session.branches[self.branch].captions = Arc::default();
        for (at, text) in recorded {
            let at = self.locate_recorded(self.branch, at)?;
            self.session.seek_to_end();
            let added = self.session.add_caption(at, &text);
            added.map_err(|refusal| self.error_on_current_line(refusal))?;
        }
        Ok(())
    }

    /// Seeks to the next branch's fork point and creates that branch.
    fn start_next_branch(&mut self) -> Result<(), ScriptError> {
        self.earlier_branches_time = self.progress().0;
        self.branch += 1;
        self.next_input = 0;
        let branch = &self.script.branches[self.branch];
        let name = Some(branch.name.clone());
        let mut skipped = Vec::new();
        if let Some(Fork { branch, at }) = branch.fork {
            skipped.extend(
                self.skipped_indexes[branch]
                    .iter()
                    .filter(|index| **index < at.inputs),
            );
            self.seek_in_branch(branch, Some(at))?;
        }
        self.skipped_indexes.push(skipped);
        self.navigate(Navigation::Fork { name })?;
        self.previous_stamp = self.session.scene.stamp();
        Ok(())
    }

    /// Moves the playhead to its recorded position, after all branches have been replayed.
    fn restore_playhead(&mut self) -> Result<(), ScriptError> {
        match self.script.playhead {
            Some(Playhead { branch, at }) => self.seek_in_branch(branch, at),
            None => Ok(()),
        }
    }

    /// Switches to a branch and seeks to `at`, or to the branch's end if `at` is `None`.
    fn seek_in_branch(
        &mut self,
        branch: usize,
        at: Option<BranchPosition>,
    ) -> Result<(), ScriptError> {
        let name = self.script.branches[branch].name.clone();
        self.navigate(Navigation::Switch { name })?;
        let Some(at) = at else {
            return Ok(());
        };
        let position = self.locate_recorded(branch, at)?;
        self.navigate(Navigation::Seek(Seek::At(position)))
    }

    /// Finds a position of the script in the current branch, whose index is `branch`.
    fn locate_recorded(
        &mut self,
        branch: usize,
        BranchPosition { inputs, place }: BranchPosition,
    ) -> Result<Position, ScriptError> {
        let skipped = self.skipped_indexes[branch].iter();
        let inputs = inputs - skipped.filter(|index| **index < inputs).count();
        self.locate(inputs, place)
    }

    fn navigate(&mut self, navigation: Navigation) -> Result<(), ScriptError> {
        let result = self.session.navigate(navigation);
        result.map_err(|refusal| self.error_on_current_line(refusal))
    }

    fn error_on_current_line(&self, refusal: Refusal) -> ScriptError {
        let line = self.line_numbers[self.branch].get(self.next_input);
        ScriptError {
            line: line.copied().unwrap_or(1),
            why: ScriptErrorKind::Refused(refusal),
        }
    }

    /// Returns whether the replayed state differs from the hash in the script, which means that the
    /// script was edited. Only the release that computed the hash can tell.
    pub fn has_hash_mismatch(&self) -> bool {
        let recorded = self.script.hash.as_ref();
        recorded.is_some_and(|hash| {
            hash.release == crate::provenance::RELEASE && hash.state != self.session.hash()
        })
    }

    /// Whether another release recorded the script, so that it may play differently now.
    pub fn is_from_earlier_release(&self) -> bool {
        let hash = self.script.hash.as_ref();
        self.is_upgraded || hash.is_some_and(|hash| hash.release != crate::provenance::RELEASE)
    }

    /// Returns the inputs that no longer apply. Only a script from an earlier release can have any.
    pub fn skipped_inputs(&self) -> &[SkippedInput] {
        &self.differences.skipped
    }

    /// Returns the number of the script's last line if its last branch has no `end` line. The app always
    /// writes one, so the script was either cut off or written by hand.
    pub const fn unfinished_at(&self) -> Option<usize> {
        self.unfinished_at
    }

    /// Consumes the playback and returns the replayed session.
    pub fn into_session(mut self) -> Session {
        let hash = self.script.hash.as_ref();
        if self.is_from_earlier_release() && self.script.command_count() > 0 {
            let mut branches = self.session.branches.iter().zip(&self.script.branches);
            let changed = branches.find_map(|(branch, recorded)| {
                branch.first_changed_command(&recorded.result_checksums)
            });
            self.differences.first_changed_command = changed.map(str::to_owned);
            if self.differences.has_known_difference()
                || hash.is_none_or(|hash| hash.state != self.session.hash())
            {
                self.session.earlier_release = Some(self.differences.into());
            }
        }
        self.session
    }
}

impl Replay for Playback {
    fn scene(&mut self) -> &mut Scene {
        &mut self.session.scene
    }

    fn next_stop(&self) -> Stop {
        let (branch, previous) = (&self.script.branches[self.branch], self.previous_stamp);
        let input = branch.inputs.get(self.next_input);
        let ScriptTime { time, events } = input.map_or(branch.end, |input| input.place);
        match events {
            None if time > previous.time => Stop::Time(time),
            // The count only orders the input among the events of its own instant.
            Some(_) if self.session.next_event_time() != Some(time) => Stop::Time(time),
            events => Stop::At(Stamp {
                time,
                events: previous.events.saturating_add(events.unwrap_or(0)),
            }),
        }
    }

    fn process_event(&mut self) -> Happened {
        self.session.step_and_record()
    }

    fn apply_next_input(&mut self) -> bool {
        let next = self.script.branches[self.branch]
            .inputs
            .get(self.next_input);
        let Some(ScriptInput { mut input, .. }) = next.cloned() else {
            return false;
        };
        self.previous_stamp = self.session.scene.stamp();
        self.next_input += 1;
        let is_earlier = self.is_from_earlier_release();
        if is_earlier {
            self.follow_ids(&mut input);
        }
        match self.session.apply_recorded_input(input) {
            // The user can supply a missing file, and open the session again.
            Err(refusal) if is_earlier && !matches!(refusal, Refusal::Absent(_)) => {
                self.skip(refusal);
            }
            result => self.refusal = result.err(),
        }
        self.refusal.is_none()
    }
}

impl Session {
    /// Parses a script and replays it into a new session.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed or applied.
    pub fn from_script(text: &str) -> Result<Self, ScriptError> {
        let mut playback = Playback::new(text)?;
        while !playback.play_next_events(u64::MAX)? {}
        Ok(playback.into_session())
    }
}

/// Returns the virtual time at which a branch forks from its parent, or zero for the first branch.
fn branch_start_time(branch: &ScriptBranch) -> Micros {
    branch.fork.map_or(Micros::ZERO, |fork| fork.at.place.time)
}
