//! Converts between a session and what the store keeps for it.
//!
//! The contents are one line of UI state, as a query string, followed by the session's script. The state has
//! the clock's speed, and the drafts: unsent text and each panel's state.

use std::fmt;

use article::ArticleChecker;
use lesson::stored::current_name;
use session::model::ParsedCommand;
use session::{
    Input, Session,
    play::{CUSTOM_LESSON_FILE, LessonSource},
    script::Script,
};
use ui_base::platform::storage::{
    saved_work::Details,
    sessions::{self, Summary, decode_pairs, encode_pairs},
};
use ui_host::host::{Drafts, PlaybackClock, SessionOrigin, Speed, read_state};
use units::StateHash;

/// The panel state with the name of the lab sheet that a session belongs to.
pub const SHEET_STATE_KEY: &str = "sheet";
/// The name of the speed among the drafts. No shell can have it.
const SPEED_NAME: &str = "/speed";
/// The number of a command's characters that a summary keeps.
const MAX_COMMAND_CHARS: usize = 100;

/// What a session belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Activity {
    Playground,
    /// A link, a script or another cluster that no tab leads to.
    Opened,
    Tour,
    Article,
    /// Holds a built-in lesson's name, or the hash of a custom one's text.
    Lesson(String),
    /// Likewise.
    Homework(String),
    Challenge(String),
    Sheet(String),
}

/// Returns what identifies a lesson in an [`Activity`].
pub fn lesson_id(source: &LessonSource) -> String {
    match source {
        LessonSource::Course(name) => name.clone(),
        LessonSource::Own(text) => text_id(text),
    }
}

impl Activity {
    pub fn of(session: &Session, drafts: &Drafts) -> Self {
        match SessionOrigin::load(drafts) {
            SessionOrigin::Tour => Self::Tour,
            SessionOrigin::Sheet => Self::Sheet(read_state(drafts, SHEET_STATE_KEY)),
            origin if origin.is_foreign() => Self::Opened,
            origin => match (session.lesson(), session.task()) {
                (Some(source), _) if origin == SessionOrigin::Homework => {
                    Self::Homework(lesson_id(&source))
                }
                (Some(source), _) => Self::Lesson(lesson_id(&source)),
                (_, Some(task)) => Self::Challenge(task.to_string()),
                _ if ArticleChecker::article_text_of(session).is_some() => Self::Article,
                _ if crate::tab::is_on_tour(drafts) => Self::Tour,
                _ => Self::Playground,
            },
        }
    }

    pub fn parse(text: &str) -> Self {
        let (kind, name) = text.split_once(' ').unwrap_or((text, ""));
        match kind {
            "playground" => Self::Playground,
            "tour" => Self::Tour,
            "article" => Self::Article,
            "lesson" => Self::Lesson(current_name(name).to_owned()),
            "homework" => Self::Homework(current_name(name).to_owned()),
            "challenge" => Self::Challenge(name.to_owned()),
            "sheet" => Self::Sheet(name.to_owned()),
            _ => Self::Opened,
        }
    }
}

impl fmt::Display for Activity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Playground => f.write_str("playground"),
            Self::Opened => f.write_str("opened"),
            Self::Tour => f.write_str("tour"),
            Self::Article => f.write_str("article"),
            Self::Lesson(name) => write!(f, "lesson {name}"),
            Self::Homework(name) => write!(f, "homework {name}"),
            Self::Challenge(name) => write!(f, "challenge {name}"),
            Self::Sheet(name) => write!(f, "sheet {name}"),
        }
    }
}

pub(super) fn text_id(text: &str) -> String {
    format!("{:x}", StateHash::new().bytes(text.as_bytes()).finish())
}

pub fn encode_contents(script: &str, drafts: &Drafts, speed: Option<Speed>) -> String {
    let (drafts, speed) = (drafts.borrow(), speed.map(|speed| speed.0.to_string()));
    let mut pairs = vec![(SPEED_NAME, speed.as_deref().unwrap_or_default())];
    for (name, text) in drafts.iter().filter(|(_, text)| !text.is_empty()) {
        pairs.push((name, text));
    }
    format!("{}\n{script}", encode_pairs(&pairs))
}

pub fn script_of(contents: &str) -> &str {
    contents.split_once('\n').map_or("", |(_, script)| script)
}

/// Returns the drafts, and the clock's speed unless it was paused.
pub fn decode_state(contents: &str) -> (Drafts, Option<Speed>) {
    let (drafts, mut speed) = (Drafts::default(), None);
    for (name, text) in decode_pairs(contents.lines().next().unwrap_or_default()) {
        match name.as_str() {
            SPEED_NAME => speed = text.parse().ok().filter(|speed| *speed > 0).map(Speed),
            _ => *drafts.borrow_mut().entry(&name) = text,
        }
    }
    (drafts, speed)
}

/// Returns the first line of a command that starts with a familiar word. Other lines may be a program's
/// input, such as a password.
fn command_line(input: &Input) -> Option<String> {
    const PROGRAMS: &str =
        "etcdctl etcdutl etcd sim go curl kubectl redis-cli cli for while echo export";
    let Input::Submit { line, .. } = input else {
        return None;
    };
    let line = line.trim().lines().next()?;
    let (word, _) = line.split_once([' ', '.'])?;
    let mut known = PROGRAMS.split(' ').chain(ctl::command_names());
    let command = ParsedCommand::new(line);
    let text = command.short_name().chars();
    known
        .any(|name| name == word)
        .then(|| text.take(MAX_COMMAND_CHARS).collect())
}

/// Returns the parts of a summary that follow from a session's contents.
pub fn summarize(session: &Session, script: &Script, drafts: &Drafts) -> Summary {
    let lesson_title = match session.lesson() {
        Some(LessonSource::Own(text)) => (text.lines())
            .find(|line| line.starts_with("title "))
            .map(|line| line.trim_start_matches("title ").trim_start_matches("en "))
            .map(|title| title.trim_start_matches("zh ").to_owned()),
        _ => None,
    };
    let first_command = || script.inputs().find_map(command_line);
    Summary {
        activity: Activity::of(session, drafts).to_string(),
        opening: lesson_title.or_else(first_command).unwrap_or_default(),
        last_command: (script.inputs().rev().find_map(command_line)).unwrap_or_default(),
        members: script.config.members.len(),
        commands: script.command_count(),
        ..Summary::default()
    }
}

/// Returns a session that has only what identifies a script's lesson, challenge or article, without a replay.
pub(super) fn outline(script: &Script) -> Session {
    let mut session = Session::new(script.config.clone());
    for input in script.inputs() {
        if matches!(input, Input::File { path, .. } if path == CUSTOM_LESSON_FILE || path == article::ARTICLE_FILE)
        {
            drop(session.apply_input(input.clone()));
        }
    }
    session
}

/// Returns the summary of a script that has no stored one. One that can't be parsed still counts as work.
pub(super) fn summarize_text(text: &str, drafts: &Drafts) -> Summary {
    let summary = Script::parse(text).map(|script| summarize(&outline(&script), &script, drafts));
    Summary {
        is_work: true,
        ..summary.unwrap_or_default()
    }
}

/// Returns the summary and contents of a session that was kept as a bare script.
pub fn from_script(script: &str, details: &Details) -> (Summary, String) {
    let drafts = Drafts::default();
    let summary = Summary {
        time_ms: details.time.saturating_mul(1_000),
        title: details.title.clone(),
        ..summarize_text(script, &drafts)
    };
    let speed = PlaybackClock::default().speed;
    (summary, encode_contents(script, &drafts, Some(speed)))
}

/// Returns a script's lines without those that depend only on how long its clock ran, or on the screen.
pub fn input_lines(script: &str) -> impl Iterator<Item = &str> {
    let is_input = |line: &&str| {
        !matches!(
            line.split(' ').next(),
            Some("end" | "result-checksums" | "typed-ids" | "at" | "hash" | "select")
        )
    };
    script.lines().filter(is_input)
}

/// Returns a hash of a script's [`input_lines`].
pub(super) fn hash_of_inputs(script: &str) -> u64 {
    let mut hash = StateHash::new();
    input_lines(script).for_each(|line| _ = hash.bytes(line.as_bytes()));
    hash.finish()
}

/// Adds a session from elsewhere to the store, without replacing another. Returns its ID there, and whether
/// it was new.
pub async fn add(summary: Summary, contents: &str) -> (String, bool) {
    let preferred = [summary.id.clone(), text_id(contents)];
    let mut unused = None;
    for id in preferred.into_iter().filter(|id| !id.is_empty()) {
        match sessions::read(&id).await {
            Some(other) if input_lines(script_of(&other)).eq(input_lines(script_of(contents))) => {
                return (id, false);
            }
            Some(_) => {}
            None => _ = unused.get_or_insert(id),
        }
    }
    let id = unused.unwrap_or_else(ui_base::platform::browser::random_id);
    let summary = Summary { id, ..summary };
    sessions::write(&summary, contents);
    (summary.id, true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn contents_keep_the_script_and_any_draft() {
        let (drafts, draft) = (Drafts::default(), "put a \"1\"\n2 键&\u{1e}");
        draft.clone_into(drafts.borrow_mut().entry("shell 1"));
        for speed in [None, Some(Speed(50))] {
            let contents = encode_contents("etcdscope 9\nend 5s\n", &drafts, speed);
            assert_eq!(script_of(&contents), "etcdscope 9\nend 5s\n");
            assert_eq!(decode_state(&contents), (drafts.clone(), speed));
        }
    }

    #[test]
    fn summary_names_commands_but_not_their_input() {
        let script = "etcdscope 9 release=3.7 members=5\n5s $ etcdctl put a 1\n6s $ etcdctl user add bob\n\
                      7s $ my secret\nend 8s\n";
        let summary = summarize_text(script, &Drafts::default());
        assert_eq!(
            (summary.opening.as_str(), summary.last_command.as_str()),
            ("put a 1", "user add bob")
        );
        assert_eq!(
            (summary.members, summary.activity.as_str()),
            (5, "playground")
        );
    }
}
