//! Opens saved sessions by replaying their scripts. A short replay finishes before the first render. A longer
//! one continues in time slices while the app stays usable.

use std::cell::{Cell, RefCell};

use wasm_bindgen_futures::spawn_local;

use super::document::{Activity, decode_state, hash_of_inputs, script_of};
use crate::tab::{self, Tab};
use session::{
    Session,
    script::{Playback, ScriptError, Style},
};
use ui_base::{
    assets,
    platform::{
        browser,
        route::{Screen, history},
        storage::{
            Key,
            sessions::{self, Opened},
        },
    },
};
use ui_host::host::{
    Document, FRAME_BUDGET_MS, Host, ReplayOutcome, RestoreStatus, RestoredSession, links,
    missing_file,
};

/// The longest time that a replay may delay the first render.
const STARTUP_BUDGET_MS: f64 = 400.0;

/// The number of events that are replayed between two checks of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u64 = 500;

/// The number of a lesson's latest sessions among which it looks for one to resume.
const MAX_SESSIONS_PER_ACTIVITY: usize = 32;

thread_local! {
    /// The ID of the session that the notice is about.
    static OFFERED: RefCell<String> = RefCell::default();
    /// Counts the restores, so that only the latest goes on.
    static ATTEMPT: Cell<u32> = const { Cell::new(0) };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RestoreMode {
    /// The tab's sessions. `is_returning` is set in a new tab whose URL names no other screen.
    Startup {
        shows_first: bool,
        is_returning: bool,
    },
    /// One session that the user has chosen.
    Requested,
    /// Like `Requested`, but replays the script only up to its first invalid line, as a copy.
    RequestedUpToError,
}

/// A restore in progress, which replays the sessions one after another.
struct Restorer {
    host: Host,
    mode: RestoreMode,
    attempt: u32,
    /// The sessions that have yet to be replayed, with the next one last.
    pending: Vec<Opened>,
    playback: Option<Playback>,
    /// What the notice said before the restore, and says again unless there is news.
    earlier_status: RestoreStatus,
    /// The first session's ID, until its replay has ended.
    first_id: Option<String>,
    /// The result of that replay, or else the status that explains its failure.
    first: Option<Result<(RestoredSession, ReplayOutcome), RestoreStatus>>,
    others: Vec<RestoredSession>,
}

/// Returns the ID of the session that the notice offers, or an empty string.
pub(crate) fn offered_id(host: &Host) -> String {
    match host.restore_status() {
        RestoreStatus::Available { .. }
        | RestoreStatus::Damaged { .. }
        | RestoreStatus::NeedsFile => OFFERED.with_borrow(String::clone),
        _ => String::new(),
    }
}

/// Shows a notice that offers this session, if it is in *My work*.
pub(super) fn offer(host: &Host, id: String, crashed: bool) {
    let is_listed = sessions::summary(&id).is_some_and(|summary| summary.is_work);
    OFFERED.set(id);
    host.set_restore_status(match is_listed {
        true => RestoreStatus::Available { crashed },
        false => RestoreStatus::Idle,
    });
}

/// Stops the restore in progress, and offers its session.
pub(crate) fn cancel(host: &Host) {
    offer(host, OFFERED.with_borrow(String::clone), false);
}

/// Opens the session that the notice is about.
pub(crate) fn retry_offered_session(host: &Host) {
    open_session(host, offered_id(host));
}

pub(crate) fn open_offered_session_up_to_error(host: &Host) {
    request(host, offered_id(host), RestoreMode::RequestedUpToError);
}

/// Shows a saved session. If another tab has it open, this one continues in a copy.
pub(crate) fn open_session(host: &Host, id: String) {
    tab::stop_tour(host);
    if host.switch_to_document(&id) {
        if offered_id(host) == id {
            host.set_restore_status(RestoreStatus::Idle);
        }
        show_active_session(host);
    } else {
        request(host, id, RestoreMode::Requested);
    }
}

/// Shows the screen that the active session belongs to.
fn show_active_session(host: &Host) {
    let activity = host.read(|session| Activity::of(session, &host.drafts()));
    match activity {
        Activity::Tour => Tab::Tour,
        _ if host.read(tab::custom_tour_style_lesson).is_some() => Tab::Tour,
        Activity::Sheet(_) => Tab::Lessons,
        _ if host.read(tab::is_lesson_session) => Tab::Lessons,
        _ => Tab::Playground,
    }
    .select(host);
    if let Activity::Sheet(name) = activity {
        host.set_page(Some(Screen::Sheet(name)));
    }
}

fn request(host: &Host, id: String, mode: RestoreMode) {
    let host = host.clone();
    spawn_local(async move {
        match sessions::open(&id).await {
            Some(opened) => start(&host, vec![opened], mode),
            None => {
                OFFERED.set(id);
                host.set_restore_status(RestoreStatus::Damaged { line: None });
            }
        }
    });
}

/// Opens an activity's saved sessions behind those of this tab, so that the activity can resume one.
pub(crate) async fn open_activity(host: &Host, activity: Activity) {
    let (activity, mut wanted) = (activity.to_string(), sessions::work());
    wanted.retain(|summary| summary.activity == activity);
    for summary in wanted.iter().take(MAX_SESSIONS_PER_ACTIVITY) {
        if !host.is_document_open(&summary.id)
            && let Some(opened) = sessions::open(&summary.id).await
            && let Some(session) =
                links::replay_in_background(host, script_of(&opened.contents)).await
        {
            host.add_restored_sessions(vec![to_restored(session, opened)]);
        }
    }
}

fn to_restored(mut session: Session, opened: Opened) -> RestoredSession {
    let ((drafts, speed), summary) = (decode_state(&opened.contents), opened.summary);
    super::stored::move_question(&drafts, &mut session);
    let mut document = Document::stored(&session, summary.id, !opened.is_owned, summary.is_work);
    if session.earlier_release().is_some()
        && let Some(script) = session.to_script()
    {
        let inputs = hash_of_inputs(&script.to_text(Style::Short));
        document.original_script = Some((script_of(&opened.contents).into(), inputs));
    }
    RestoredSession {
        document,
        session,
        drafts,
        speed,
    }
}

/// Starts restoring sessions, after downloading anything that their replay needs.
pub(super) fn start(host: &Host, mut pending: Vec<Opened>, mode: RestoreMode) {
    let before_first_render = host.session_id() == 0 && !browser::element_exists(".learn");
    let first_id = pending.first().map(|first| first.summary.id.clone());
    let earlier_status = match (mode, host.restore_status()) {
        (RestoreMode::Startup { .. }, status @ RestoreStatus::Available { .. }) => status,
        _ => {
            OFFERED.set(first_id.clone().unwrap_or_default());
            RestoreStatus::Idle
        }
    };
    pending.reverse();
    ATTEMPT.set(ATTEMPT.get() + 1);
    Key::CrashFlag.set("1");
    let mut restorer = Restorer {
        host: host.clone(),
        mode,
        attempt: ATTEMPT.get(),
        pending,
        playback: None,
        earlier_status,
        first_id,
        first: None,
        others: Vec::new(),
    };
    let needs_assets = |opened: &Opened| assets::needs_assets(script_of(&opened.contents));
    let budget_ms = match before_first_render {
        true => STARTUP_BUDGET_MS,
        false => FRAME_BUDGET_MS,
    };
    if !restorer.pending.iter().any(needs_assets) && restorer.replay_for(budget_ms) {
        return restorer.finish(before_first_render);
    }
    restorer.report_progress();
    spawn_local(restorer.continue_in_background());
}

impl Restorer {
    async fn continue_in_background(mut self) {
        for opened in &self.pending {
            links::fetch_assets_for_recording(&self.host, script_of(&opened.contents)).await;
        }
        loop {
            browser::sleep_ms(0).await;
            let is_restoring =
                matches!(self.host.restore_status(), RestoreStatus::Restoring { .. });
            if !is_restoring || self.attempt != ATTEMPT.get() {
                // The user has canceled the restore, or chosen another session.
                return;
            }
            let slice_ms = match self.host.input_count() {
                0 => links::REPLAY_SLICE_MS,
                _ => FRAME_BUDGET_MS,
            };
            if self.replay_for(slice_ms) {
                return self.finish(false);
            }
            self.report_progress();
        }
    }

    fn report_progress(&self) {
        let percent = self.playback.as_ref().map_or(0, links::replay_percent);
        self.host
            .set_restore_status(RestoreStatus::Restoring { percent });
    }

    /// Returns whether all sessions are finished.
    fn replay_for(&mut self, budget_ms: f64) -> bool {
        let deadline = browser::wall_ms() + budget_ms;
        while !self.pending.is_empty() && browser::wall_ms() < deadline {
            match self.replay_next_events() {
                Ok(None) => {}
                Ok(Some(playback)) => self.collect(Ok(playback)),
                Err(error) => self.collect(Err(error)),
            }
        }
        self.pending.is_empty()
    }

    /// Returns the next session's playback once it is complete.
    fn replay_next_events(&mut self) -> Result<Option<Playback>, ScriptError> {
        let mut playback = match self.playback.take() {
            Some(playback) => playback,
            None => {
                let script = self
                    .pending
                    .last()
                    .map_or("", |next| script_of(&next.contents));
                let mut playback = match self.mode {
                    RestoreMode::RequestedUpToError => {
                        Playback::new_stopping_at_first_error(script)
                    }
                    RestoreMode::Startup { .. } | RestoreMode::Requested => Playback::new(script)?,
                };
                self.host.supply_cached_files(&mut playback);
                playback
            }
        };
        if playback.play_next_events(EVENTS_PER_CLOCK_CHECK)? {
            return Ok(Some(playback));
        }
        self.playback = Some(playback);
        Ok(None)
    }

    /// Records how the next session's replay has ended. One that fails stays in the store unchanged.
    fn collect(&mut self, result: Result<Playback, ScriptError>) {
        let Some(mut opened) = self.pending.pop() else {
            return;
        };
        if result
            .as_ref()
            .map_or(true, |playback| playback.error().is_some())
        {
            sessions::release(&opened.summary.id);
            opened.is_owned = false;
        }
        match (self.first_id.take(), result) {
            (Some(_), Ok(playback)) => {
                let outcome = ReplayOutcome::from_playback(&playback);
                self.first = Some(Ok((to_restored(playback.into_session(), opened), outcome)));
            }
            (Some(_), Err(error)) => self.first = Some(Err(self.failure_status(&opened, &error))),
            (None, Ok(playback)) => self
                .others
                .push(to_restored(playback.into_session(), opened)),
            (None, Err(_)) => {}
        }
    }

    fn failure_status(&self, opened: &Opened, error: &ScriptError) -> RestoreStatus {
        if let Some(file) = missing_file(error) {
            self.host.set_file_needed_to_open_session(file);
            return RestoreStatus::NeedsFile;
        }
        let valid_prefix = Playback::new_stopping_at_first_error(script_of(&opened.contents));
        let has_inputs = valid_prefix.script().inputs().next().is_some();
        RestoreStatus::Damaged {
            line: has_inputs.then_some(error.line),
        }
    }

    fn finish(mut self, before_first_render: bool) {
        let host = &self.host;
        let (is_requested, is_wanted, is_returning) = match self.mode {
            RestoreMode::Startup {
                shows_first,
                is_returning,
            } => (false, shows_first, is_returning),
            RestoreMode::Requested | RestoreMode::RequestedUpToError => (true, true, false),
        };
        let (mut shown, mut status) = (None, self.earlier_status);
        match self.first {
            Some(Ok(first)) if is_requested || (is_wanted && host.input_count() == 0) => {
                shown = Some(first);
            }
            Some(Ok((first, _))) => {
                // The user has started something else in the meantime.
                if is_wanted && !host.is_foreign_session() {
                    OFFERED.set(first.document.id.clone());
                    status = RestoreStatus::Available { crashed: false };
                }
                self.others.insert(0, first);
            }
            Some(Err(failure)) if is_wanted => status = failure,
            Some(Err(_)) | None => {}
        }
        host.add_restored_sessions(self.others);
        if let Some((first, outcome)) = shown {
            host.show_restored_session(first, before_first_render);
            let mut others = 0;
            if is_returning {
                tab::leave_list_of_lessons(host);
                others = sessions::work().len().saturating_sub(1);
            }
            if status == RestoreStatus::Idle || outcome != ReplayOutcome::Identical {
                status = RestoreStatus::Restored {
                    session_id: host.session_id(),
                    inputs: host.input_count(),
                    outcome,
                    others,
                };
            }
            if is_requested {
                show_active_session(host);
            }
        }
        host.set_restore_status(status);
        // The router would do this only after the session that was saved last has been shown.
        if !before_first_render
            && host.is_screen_request_waiting()
            && let Some(entry) = history::current_entry()
        {
            host.resume_session(&entry.session_key);
        }
    }
}
