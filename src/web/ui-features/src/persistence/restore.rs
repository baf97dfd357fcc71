//! Restores saved sessions by replaying their scripts. A short replay finishes before the first
//! render. A longer one continues in time slices while the app stays usable.

use std::cell::Cell;

use wasm_bindgen_futures::spawn_local;

use super::{
    serialize::{self, decode_ui_state, split_sessions},
    storage,
};
use session::script::{Playback, ScriptError};
use ui_base::{
    assets,
    platform::{browser, route::history},
};
use ui_host::host::{
    FRAME_BUDGET_MS, Host, ReplayOutcome, ReplayedSession, RestoreStatus, links, missing_file,
};

/// The longest time that a replay may delay the first render.
const STARTUP_BUDGET_MS: f64 = 400.0;

/// The number of events that are replayed between two checks of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u64 = 500;

/// A restore in progress, which replays the saved sessions one after another.
struct Restorer {
    host: Host,
    /// The scripts that have yet to be replayed, with the next one last.
    pending_scripts: Vec<String>,
    current_playback: Playback,
    /// The script that is being replayed.
    current_script: String,
    replayed: Vec<ReplayedSession>,
    /// The scripts of inactive sessions that could not be parsed or replayed.
    unreadable_scripts: Vec<String>,
    /// The outcome of replaying the session that was active when it was saved.
    outcome: ReplayOutcome,
    mode: RestoreMode,
}

/// Whether a restore is automatic or was requested by the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RestoreMode {
    Automatic,
    /// The user requested the restore, so it replaces any session that was started in the meantime.
    Requested,
    /// Like `Requested`, but replays the script only up to its first invalid line.
    RequestedUpToError,
}

impl RestoreMode {
    fn create_playback(self, host: &Host, text: &str) -> Result<Playback, ScriptError> {
        let mut playback = match self {
            Self::Automatic | Self::Requested => Playback::new(text)?,
            Self::RequestedUpToError => Playback::new_stopping_at_first_error(text),
        };
        host.supply_cached_files(&mut playback);
        Ok(playback)
    }
}

/// Starts restoring the sessions saved in `text`, after downloading anything that their replay
/// needs.
pub(super) fn start_restore(host: &Host, text: &str, mode: RestoreMode) {
    storage::set_crash_flag(true);
    if !assets::needs_assets(text) {
        return replay_sessions(host, text, mode);
    }
    let percent = 0;
    let is_requested = mode != RestoreMode::Automatic;
    host.set_restore_status(RestoreStatus::Restoring {
        percent,
        requested: is_requested,
    });
    let (host, text) = (host.clone(), text.to_owned());
    spawn_local(async move {
        links::fetch_assets_for_recording(&host, &text).await;
        if matches!(host.restore_status(), RestoreStatus::Restoring { .. }) {
            replay_sessions(&host, &text, mode);
        }
    });
}

fn replay_sessions(host: &Host, text: &str, mode: RestoreMode) {
    let before_first_render = host.session_id() == 0 && !browser::element_exists(".learn");
    let mut scripts = split_sessions(text);
    scripts.reverse();
    let text = scripts.pop().unwrap_or_default();
    let restorer = mode.create_playback(host, &text).and_then(|playback| {
        let mut restorer = Restorer {
            host: host.clone(),
            pending_scripts: scripts,
            current_playback: playback,
            current_script: text.clone(),
            replayed: Vec::new(),
            unreadable_scripts: Vec::new(),
            outcome: ReplayOutcome::Identical,
            mode,
        };
        let budget_ms = if before_first_render {
            STARTUP_BUDGET_MS
        } else {
            FRAME_BUDGET_MS
        };
        let done = restorer.replay_until(browser::wall_ms() + budget_ms)?;
        Ok((restorer, done))
    });
    match restorer {
        Ok((restorer, true)) => finish_restore(host, restorer, before_first_render),
        Ok((restorer, false)) => {
            host.set_restore_status(restorer.progress_status());
            spawn_local(continue_restore_in_background(host.clone(), restorer));
        }
        Err(error) => report_restore_failure(host, mode, &text, &error),
    }
}

async fn continue_restore_in_background(host: Host, mut restorer: Restorer) {
    loop {
        browser::sleep_ms(0).await;
        // The user may have canceled the restore.
        if !matches!(host.restore_status(), RestoreStatus::Restoring { .. }) {
            return;
        }
        let slice = if host.input_count() == 0 {
            links::REPLAY_SLICE_MS
        } else {
            FRAME_BUDGET_MS
        };
        match restorer.replay_until(browser::wall_ms() + slice) {
            Ok(true) => return finish_restore(&host, restorer, false),
            Ok(false) => host.set_restore_status(restorer.progress_status()),
            Err(error) => {
                return report_restore_failure(
                    &host,
                    restorer.mode,
                    &restorer.current_script,
                    &error,
                );
            }
        }
    }
}

/// Reports that a saved session can't be replayed completely. The session stays stored, so that the
/// user can retry or download its script.
fn report_restore_failure(host: &Host, mode: RestoreMode, text: &str, error: &ScriptError) {
    if mode == RestoreMode::Automatic {
        storage::archive_current_session();
    } else {
        storage::set_crash_flag(false);
    }
    if let Some(file) = missing_file(error) {
        host.set_file_needed_to_open_session(file);
        return host.set_restore_status(RestoreStatus::NeedsFile);
    }
    let valid_prefix = Playback::new_stopping_at_first_error(text);
    let branches = &valid_prefix.script().branches;
    let has_inputs = branches.iter().any(|branch| !branch.inputs.is_empty());
    host.set_restore_status(RestoreStatus::Damaged {
        line: has_inputs.then_some(error.line),
        has_other_saved: storage::has_several_earlier_sessions(),
    });
}

fn finish_restore(host: &Host, restorer: Restorer, before_first_render: bool) {
    let (outcome, is_requested) = (restorer.outcome, restorer.mode != RestoreMode::Automatic);
    if is_requested {
        // Clear the status first, because sessions are not serialized while a restore is in
        // progress.
        host.set_restore_status(RestoreStatus::Idle);
        let replaced_script = serialize::serialize_sessions_if_due(host, &Cell::default(), true);
        storage::update_storage_after_restore(
            replaced_script.as_deref(),
            restorer.mode == RestoreMode::Requested,
        );
    }
    restorer
        .unreadable_scripts
        .iter()
        .for_each(|text| storage::append_earlier_session(text));
    let becomes_active = is_requested || host.input_count() == 0;
    let status =
        if !host.install_restored_sessions(restorer.replayed, before_first_render, is_requested) {
            storage::archive_current_session();
            RestoreStatus::Available { crashed: false }
        } else if becomes_active {
            RestoreStatus::Restored {
                session_id: host.session_id(),
                inputs: host.input_count(),
                outcome,
                has_other_saved: storage::has_earlier_session(),
            }
        } else {
            RestoreStatus::RestoredInBackground
        };
    host.list_restored_work();
    host.set_restore_status(status);
    // The router would do this only after the session that was saved last has been shown.
    if !before_first_render
        && host.is_screen_request_waiting()
        && let Some(entry) = history::current_entry()
    {
        host.resume_session(&entry.session_key);
    }
}

impl Restorer {
    /// Replays until the wall clock reaches `until_ms`. Returns whether all sessions are finished.
    /// Only a failure in the first session is an error.
    fn replay_until(&mut self, until_ms: f64) -> Result<bool, ScriptError> {
        while browser::wall_ms() < until_ms {
            match self
                .current_playback
                .play_next_events(EVENTS_PER_CLOCK_CHECK)
            {
                Ok(false) => continue,
                Ok(true) => self.collect_finished_session(),
                Err(error) if self.replayed.is_empty() => return Err(error),
                Err(_) => self
                    .unreadable_scripts
                    .push(std::mem::take(&mut self.current_script)),
            }
            if !self.start_next_session() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Adds the session whose replay just finished to the results.
    fn collect_finished_session(&mut self) {
        let (slot, drafts) = decode_ui_state(&self.current_playback.script().selection);
        if self.replayed.is_empty() {
            self.outcome = ReplayOutcome::from_playback(&self.current_playback);
        }
        let session = self.current_playback.current_session().clone();
        self.replayed.push((slot, session, drafts));
    }

    /// Starts replaying the next script, and returns `false` if none is left. Scripts that can't be
    /// parsed are set aside, so that they don't block the others.
    fn start_next_session(&mut self) -> bool {
        while let Some(text) = self.pending_scripts.pop() {
            match self.mode.create_playback(&self.host, &text) {
                Ok(next) => {
                    (self.current_playback, self.current_script) = (next, text);
                    return true;
                }
                Err(_) => self.unreadable_scripts.push(text),
            }
        }
        false
    }

    /// Returns the restore status with the progress of the session that is being replayed.
    fn progress_status(&self) -> RestoreStatus {
        RestoreStatus::Restoring {
            percent: links::replay_percent(&self.current_playback),
            requested: self.mode != RestoreMode::Automatic,
        }
    }
}
