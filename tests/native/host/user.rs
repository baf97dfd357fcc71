//! Operates a `Host` as a user does, and takes the place of the browser's frames and storage.

use std::ops::Deref;

use lesson::{Lesson, parse};
use session::{Report, play, view::ShellState};
use ui::views::app::{App, Props};
use ui_base::{
    i18n::Language,
    platform::{announce::Verbosity, route::PlaygroundOptions},
    prefs::{Prefs, Theme},
};
use ui_features::{persistence::document, screens, tab::Tab};
use ui_host::host::{Document, Host, PlaybackClock, RestoredSession, Session, initial_session};
use units::Micros;

use super::element::Element;
use crate::ui_panels::render_component;

pub(super) const SHELL: &str = "shell 1";
/// The wall-clock time of one animation frame.
const FRAME: Micros = Micros::from_ms(20);
const MAX_FRAMES: usize = 30_000;

pub(super) struct User {
    host: Host,
    /// Whether each saved session counts as work, and its contents. Its index is its ID.
    stored: Vec<(bool, String)>,
    /// The IDs of the sessions that a reload restores.
    open: Vec<String>,
}

impl Deref for User {
    type Target = Host;

    fn deref(&self) -> &Host {
        &self.host
    }
}

fn new_host(options: PlaygroundOptions) -> Host {
    let host = Host::new(initial_session::new_session());
    host.choose_options(options);
    host.report_playground(host.starts_in_playground());
    host
}

impl User {
    pub(super) fn on_tour() -> Self {
        Self::open(PlaygroundOptions::default())
    }

    pub(super) fn with_all_options() -> Self {
        Self::open(PlaygroundOptions::ALL)
    }

    /// Opens the app on a new cluster.
    pub(super) fn open(options: PlaygroundOptions) -> Self {
        Self {
            host: new_host(options),
            stored: Vec::new(),
            open: Vec::new(),
        }
    }

    pub(super) fn in_playground() -> Self {
        let user = Self::on_tour();
        user.select_tab(Tab::Playground);
        user
    }

    pub(super) fn paused_with_all_options() -> Self {
        let user = Self::with_all_options();
        user.set_clock(PlaybackClock::pause);
        user
    }

    pub(super) fn select_tab(&self, tab: Tab) {
        screens::select_tab(self, tab);
    }

    /// Opens a lesson at the step with this index. It is opened from its text, as a custom lesson,
    /// because only a browser can fetch a built-in one.
    pub(super) fn open_lesson(&self, text: &str, step: usize) -> Lesson {
        let lesson = parse("lesson", text).expect("the lesson parses");
        let session = play::open_custom_at_step(&lesson, text, step).expect("the lesson opens");
        self.switch_session(|_| false, || Some(session));
        self.report_playground(false);
        self.ensure_step_player(&lesson);
        self.show_step(step);
        lesson
    }

    pub(super) fn show_step(&self, step: usize) {
        self.with_player(|player, _| {
            player.show_step(step);
            Ok(())
        })
        .expect("a lesson is open");
    }

    fn draw_frame(&self) {
        self.advance_for_elapsed_wall_time(FRAME, f64::MAX);
    }

    /// Draws frames for this wall-clock time, and returns the virtual time that passed.
    pub(super) fn wait(&self, wall: Micros) -> Micros {
        let start = self.now();
        (0..wall.0 / FRAME.0).for_each(|_| self.draw_frame());
        self.now().since(start)
    }

    /// Draws frames until the condition holds.
    #[track_caller]
    pub(super) fn wait_until(&self, mut condition: impl FnMut() -> bool) {
        for _ in 0..MAX_FRAMES {
            if condition() {
                return;
            }
            self.draw_frame();
        }
        panic!("the condition is still false with {:?}", self.clock());
    }

    /// Waits until a clock that runs only for a command or a jump has stopped again.
    #[track_caller]
    pub(super) fn wait_for_clock_to_stop(&self) {
        self.wait_until(|| !self.clock().is_running());
    }

    #[track_caller]
    pub(super) fn assert_time_stands_still(&self) {
        assert_eq!(self.wait(Micros::from_secs(3)), Micros::ZERO);
    }

    /// Types a line into the first shell, and lets no time pass.
    pub(super) fn submit(&self, line: &str) {
        self.type_lines(SHELL, [line.to_owned()]);
    }

    pub(super) fn is_command_running(&self) -> bool {
        self.read(|session| session.shell_state(SHELL)) == Some(ShellState::Running)
    }

    /// Types a line and waits for its response. A paused clock runs until then.
    #[track_caller]
    pub(super) fn enter(&self, line: &str) {
        self.submit(line);
        if self.is_blocked_by_pause(SHELL) {
            self.run_until_response(SHELL);
        }
        self.wait_until(|| !self.is_command_running() && self.clock().lesson_run.is_none());
    }

    /// Enters a line, and returns its standard output.
    #[track_caller]
    pub(super) fn output_of(&self, line: &str) -> String {
        self.enter(line);
        self.last_output()
    }

    pub(super) fn last_output(&self) -> String {
        let report = self.read(|session| session.output(SHELL));
        String::from_utf8(report.expect("a command has run").stdout).expect("the output is UTF-8")
    }

    /// Returns the text of the first shell's commands and their output.
    pub(super) fn transcript(&self) -> String {
        let lines = self.read(|session| session.shell_lines_from(SHELL, 0));
        lines.iter().flat_map(|line| [&line.text, "\n"]).collect()
    }

    /// Runs a command as the JavaScript API's `exec` does, which advances even a paused clock.
    #[track_caller]
    pub(super) fn call_api(&self, line: &str) -> Report {
        let ticket = self.exec("api", line, None).expect("a shell is opened");
        for _ in 0..60_000 {
            if let Some(report) = self.exec_result(&ticket) {
                return report;
            }
            self.advance(Micros::from_ms(1));
        }
        panic!("{line} did not end within a minute");
    }

    pub(super) fn revision(&self) -> u64 {
        self.cluster().revision
    }

    pub(super) fn is_in_past(&self) -> bool {
        self.read(Session::is_in_past)
    }

    /// Does what the autosave does.
    pub(super) fn save(&mut self) {
        let ids = self.host.save_sessions(&mut |unsaved| {
            let id = unsaved.document.id.parse().unwrap_or(self.stored.len());
            let contents = document::encode_contents(
                &unsaved.session.script(),
                &unsaved.drafts,
                unsaved.speed,
            );
            self.stored
                .resize(self.stored.len().max(id + 1), Default::default());
            self.stored[id] = (unsaved.document.has_own_inputs, contents);
            unsaved
                .document
                .mark_as_saved(id.to_string(), unsaved.session);
        });
        self.open = ids.unwrap_or_default();
    }

    /// Returns the scripts of the sessions that *My work* would list.
    pub(super) fn saved_work(&mut self) -> Vec<&str> {
        self.save();
        let work = self.stored.iter().filter(|(is_work, _)| *is_work);
        work.map(|(_, contents)| document::script_of(contents))
            .collect()
    }

    /// Saves the sessions, and replays their scripts in a new host.
    pub(super) fn reload(&mut self) {
        self.save();
        let mut restored = self.open.iter().map(|id| {
            let (is_work, contents) = &self.stored[id.parse::<usize>().expect("an ID is an index")];
            let session =
                Session::from_script(document::script_of(contents)).expect("the script replays");
            let (drafts, speed) = document::decode_state(contents);
            RestoredSession {
                document: Document::stored(&session, id.clone(), false, *is_work),
                session,
                drafts,
                speed,
            }
        });
        self.host = new_host(self.chosen_options());
        if let Some(first) = restored.next() {
            self.host.add_restored_sessions(restored.collect());
            self.host.show_restored_session(first, true);
        }
    }

    pub(super) fn screen(&self) -> Element {
        self.screen_in(Language::En)
    }

    pub(super) fn screen_in(&self, language: Language) -> Element {
        let prefs = Prefs {
            language,
            theme: Theme::Dark,
            shortcuts_disabled: false,
            verbosity: Verbosity::default(),
        };
        let host = self.host.clone();
        Element::document(render_component::<App>(Props { host, prefs }))
    }

    /// Returns the text of the element with this test ID.
    #[track_caller]
    pub(super) fn text_of(&self, test_id: &str) -> String {
        self.screen().by_test_id(test_id).text()
    }
}

/// Returns the source of a built-in lesson.
pub(super) fn lesson_text(name: &str) -> String {
    let root = env!("CARGO_MANIFEST_DIR");
    std::fs::read_to_string(format!("{root}/src/app/lesson/src/course/{name}.story"))
        .expect("the lesson exists")
}
