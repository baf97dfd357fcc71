//! Replays a script incrementally into a session, and converts a session back into a recording.

use super::{
    Action, Branch, BranchPosition, Dialect, EDITION, Fork, Input, Playhead, RecordedHash,
    Recording, ScriptError, ScriptErrorKind, ScriptTime, Session, Style,
    read::{self, ParsedScript},
    saved::Formats,
    version1,
    write::write_script,
};
use crate::{Entry, Position, Seek, Stamp, time};
use bytes::Bytes;
use units::{InputFormat, List, Micros, Release};

/// A replay of a recording in progress. The caller decides how many events to process at a time.
#[derive(Debug)]
pub struct Playback {
    session: Session,
    recording: Recording,
    line_numbers: Vec<Vec<usize>>,
    formats: Formats,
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
            parsed.recording.selection = read::find_selection(text);
        }
        Self {
            error,
            tolerates_errors: true,
            ..Self::from_parsed(parsed)
        }
    }

    fn from_parsed(
        ParsedScript {
            recording,
            settings,
            line_numbers: lines,
            formats,
        }: ParsedScript,
    ) -> Self {
        Self {
            session: Session::with_settings(settings),
            recording,
            line_numbers: lines,
            formats,
            branch: 0,
            next_input: 0,
            previous_stamp: Stamp::default(),
            earlier_branches_time: Micros::ZERO,
            error: None,
            tolerates_errors: false,
        }
    }

    /// Returns the error that cuts the replay short, if one has been found so far.
    pub fn error(&self) -> Option<&ScriptError> {
        self.error.as_ref()
    }

    /// Supplies the contents of a file that the script references but does not contain. Returns
    /// whether the recording was waiting for this file.
    pub fn supply_file(&mut self, file: &Bytes) -> bool {
        self.recording.supply_file(file)
    }

    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Returns the session as it has been replayed so far.
    pub fn current_session(&self) -> &Session {
        &self.session
    }

    /// Returns the virtual time replayed so far and the total virtual time of all branches.
    pub fn progress(&self) -> (Micros, Micros) {
        let span = |branch: &Branch| branch.end.time.since(branch_start_time(branch));
        let total = self.recording.branches.iter().map(span);
        let total = total.fold(Micros::ZERO, |sum, time| sum + time);
        let branch_start = branch_start_time(&self.recording.branches[self.branch]);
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
            let branch = &self.recording.branches[self.branch];
            let input = branch.inputs.get(self.next_input);
            let place = input.map_or(branch.end, |input| input.place);
            let input = input.cloned();
            if !self.advance_to_time(place, &mut event_budget) {
                return Ok(false);
            }
            match input {
                Some(input) => self.apply_input(input.action)?,
                None if self.branch + 1 < self.recording.branches.len() => {
                    self.start_next_branch()?;
                }
                None => return self.restore_playhead().map(|()| true),
            }
        }
    }

    /// Runs the simulation up to `target`, subtracting each event from the budget. Returns `false`
    /// if the budget runs out first.
    fn advance_to_time(&mut self, target: ScriptTime, event_budget: &mut u64) -> bool {
        let from = self.previous_stamp;
        let target_events = target.events.map(|event| from.events.saturating_add(event));
        let is_before_target = |session: &Session| match target_events {
            Some(count) => session.world().event_count() < count,
            None => {
                target.time > from.time
                    && session
                        .next_event_time()
                        .is_some_and(|at| at <= target.time)
            }
        };
        while is_before_target(&self.session) && self.session.next_event_time().is_some() {
            if *event_budget == 0 {
                return false;
            }
            *event_budget -= 1;
            self.session.step_and_record();
        }
        self.session.scene.world.advance_clock_to(target.time);
        true
    }

    fn apply_input(&mut self, mut action: Action) -> Result<(), ScriptError> {
        let format = self.formats[self.branch][self.next_input];
        if let Action::Submit { shell, line } = &mut action
            && let Some(shell) = self.session.scene.shell(shell)
            && let Some(new) = version1::translate_line(line, self.recording.dialect, shell)
        {
            *line = new;
        }
        self.previous_stamp = self.session.scene.stamp();
        self.next_input += 1;
        self.apply_recorded(action, format)
    }

    /// Seeks to the next branch's fork point and creates that branch.
    fn start_next_branch(&mut self) -> Result<(), ScriptError> {
        self.earlier_branches_time = self.progress().0;
        self.branch += 1;
        self.next_input = 0;
        let branch = &self.recording.branches[self.branch];
        let name = Some(branch.name.clone());
        if let Some(Fork { branch, at }) = branch.fork {
            self.seek_in_branch(branch, Some(at))?;
        }
        self.apply(Action::Fork { name })?;
        self.previous_stamp = self.session.scene.stamp();
        Ok(())
    }

    /// Moves the playhead to its recorded position, after all branches have been replayed.
    fn restore_playhead(&mut self) -> Result<(), ScriptError> {
        match self.recording.looks {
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
        let name = self.recording.branches[branch].name.clone();
        self.apply(Action::Switch { name })?;
        let Some(BranchPosition { inputs, place }) = at else {
            return Ok(());
        };
        let ScriptTime { time, events } = place;
        let seek = events.map_or(Seek::To(time), |events| {
            let entries = &self.session.branches[self.session.current_branch].entries;
            let events = events.saturating_add(last_input_stamp(entries, inputs).events);
            let stamp = Stamp { time, events };
            Seek::At(Position { stamp, inputs })
        });
        self.apply(Action::Seek(seek))
    }

    fn apply(&mut self, action: Action) -> Result<(), ScriptError> {
        self.apply_recorded(action, InputFormat::default())
    }

    fn apply_recorded(&mut self, action: Action, format: InputFormat) -> Result<(), ScriptError> {
        let line = self.line_numbers[self.branch].get(self.next_input).copied();
        let line = line.unwrap_or(1);
        self.session
            .apply_recorded(action, format)
            .map_err(|refusal| {
                let why = ScriptErrorKind::Refused(refusal);
                ScriptError { line, why }
            })
    }

    /// Returns whether the replayed state differs from the hash in the script, which means that the
    /// script was edited. The hash is ignored if it came from a simulator version with different
    /// behavior (another `EDITION`).
    pub fn has_hash_mismatch(&self) -> bool {
        let state = self.session.hash();
        let recorded = self
            .recording
            .hash
            .filter(|hash| hash.edition == Some(EDITION));
        recorded.is_some_and(|hash| hash.state != state)
    }

    /// Returns whether the script names no etcd release, and was not saved by the app. It then gets 3.5
    /// with some of the simulator's early bugs, which only old sessions want.
    pub fn lacks_release(&self) -> bool {
        self.recording.config.flags.release == Release::Unnamed && self.recording.hash.is_none()
    }

    /// Consumes the playback and returns the replayed session.
    pub fn into_session(self) -> Session {
        self.session
    }
}

/// Returns the virtual time at which a branch forks from its parent, or zero for the first branch.
fn branch_start_time(branch: &Branch) -> Micros {
    branch.fork.map_or(Micros::ZERO, |fork| fork.at.place.time)
}

impl Session {
    /// Converts the session into a recording. Returns `None` if its earliest inputs have been
    /// discarded, or if it exceeds the limits of the script format.
    pub fn to_recording(&self) -> Option<Recording> {
        let branches: Option<Vec<Branch>> = self
            .branches
            .iter()
            .map(|branch| self.to_script_branch(branch))
            .collect();
        let branches = branches?;
        let entries = &self.branches[self.current_branch].entries;
        let at = self
            .is_in_past()
            .then(|| to_branch_position(entries, self.position()));
        let branch = self.current_branch;
        let looks =
            (at.is_some() || branch + 1 < branches.len()).then_some(Playhead { branch, at });
        let recording = Recording {
            config: self.world().config().clone(),
            dialect: Dialect::Today,
            branches,
            looks,
            selection: String::new(),
            hash: Some(RecordedHash {
                state: self.hash(),
                edition: Some(EDITION),
            }),
        };
        recording.is_within_limits().then_some(recording)
    }

    /// Returns the whole current branch as a single-branch script, or `None` if its earliest inputs
    /// have been discarded.
    pub fn branch_script(&self) -> Option<String> {
        let branch = &self.branches[self.current_branch];
        if branch.discarded_inputs > 0 {
            return None;
        }
        let recording = Recording {
            config: self.world().config().clone(),
            dialect: Dialect::Today,
            branches: vec![self.to_unforked_script_branch(branch, 0, Stamp::default())],
            looks: None,
            selection: String::new(),
            hash: None,
        };
        let formats = [branch.formats.iter().copied().collect()];
        Some(write_script(
            &recording,
            &self.world().settings(),
            &formats,
            Style::Short,
        ))
    }

    fn to_script_branch(&self, branch: &time::Branch) -> Option<Branch> {
        if branch.discarded_inputs > 0 {
            return None;
        }
        let fork = branch.parent.map(|fork| Fork {
            branch: fork.branch,
            at: to_branch_position(&branch.entries, fork.at),
        });
        let from = branch
            .parent
            .map_or_else(Stamp::default, |parent| parent.at.stamp);
        let shared = branch.parent.map_or(0, |parent| parent.at.inputs);
        Some(Branch {
            name: branch.name.clone(),
            fork,
            ..self.to_unforked_script_branch(branch, shared, from)
        })
    }

    /// Converts a branch into a script branch named `main` without a fork point, skipping the first
    /// `shared` inputs.
    fn to_unforked_script_branch(
        &self,
        branch: &time::Branch,
        shared: usize,
        from: Stamp,
    ) -> Branch {
        let mut encoder = ScriptTimeEncoder(from);
        let inputs = branch.entries.iter().skip(shared).map(|entry| Input {
            place: encoder.encode(entry.stamp, entry.settled),
            action: entry.action.clone(),
            legacy: entry.legacy,
        });
        let inputs = inputs.collect();
        let tip = branch.tip.as_ref().unwrap_or(&self.scene);
        Branch {
            name: read::MAIN_BRANCH.to_owned(),
            fork: None,
            inputs,
            end: encoder.encode(tip.stamp(), tip.has_no_due_events()),
        }
    }
}

/// Returns the time and event count at the last of the first `inputs` inputs, or zero if `inputs`
/// is 0.
fn last_input_stamp(entries: &List<Entry>, inputs: usize) -> Stamp {
    let last = inputs.checked_sub(1).and_then(|left| entries.get(left));
    last.map_or_else(Stamp::default, |entry| entry.stamp)
}

fn to_branch_position(entries: &List<Entry>, at: Position) -> BranchPosition {
    let last = last_input_stamp(entries, at.inputs);
    BranchPosition {
        inputs: at.inputs,
        place: ScriptTime {
            time: at.stamp.time,
            events: Some(at.stamp.events.saturating_sub(last.events)),
        },
    }
}

/// Converts consecutive stamps into script times, adding an event count only if the time alone is
/// ambiguous. Holds the previous stamp.
struct ScriptTimeEncoder(Stamp);

impl ScriptTimeEncoder {
    fn encode(&mut self, stamp: Stamp, settled: bool) -> ScriptTime {
        let last = std::mem::replace(&mut self.0, stamp);
        let time_suffices = if stamp.time == last.time {
            stamp.events == last.events
        } else {
            settled
        };
        let events = (!time_suffices).then(|| stamp.events.saturating_sub(last.events));
        let time = stamp.time;
        ScriptTime { time, events }
    }
}
