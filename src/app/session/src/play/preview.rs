//! Collects what each step of a lesson prints, for the lesson editor's preview.

use crate::{Session, play, view::LineKind};
use lesson::Lesson;

/// The number of lines that are kept of each step's output.
const MAX_LINES_PER_STEP: usize = 40;

/// For each shell, the ID of the first transcript line that has not been read yet.
pub(super) struct TranscriptMarks(Vec<(String, u64)>);

impl TranscriptMarks {
    pub(super) fn at_end(session: &Session) -> Self {
        let transcripts = session.scene.transcripts();
        let ends = transcripts.map(|(name, transcript)| {
            let last = transcript.lines_from(0).next_back();
            (name.to_owned(), last.map_or(0, |line| line.id + 1))
        });
        Self(ends.collect())
    }

    /// Returns the commands and output that the shells have shown since the marks, oldest first.
    pub(super) fn new_lines(&self, session: &Session) -> Vec<(LineKind, String)> {
        let mut lines = Vec::new();
        for (name, transcript) in session.scene.transcripts() {
            let mark = self.0.iter().find(|(shell, _)| shell == name);
            lines.extend(transcript.lines_from(mark.map_or(0, |(_, id)| *id)));
        }
        lines.retain(|line| !matches!(line.kind, LineKind::World | LineKind::Note));
        units::Arrange::arrange_by(&mut lines[..], |a, b| a.time.cmp(&b.time));
        lines
            .into_iter()
            .map(|line| (line.kind, line.text.clone()))
            .collect()
    }
}

/// Plays the lesson, and returns the terminal's text for each step. The list ends early at a
/// step that cannot be played.
pub fn step_transcripts(lesson: &Lesson) -> Vec<String> {
    let mut transcripts = Vec::new();
    let mut starts: Vec<Session> = play::open(lesson).into_iter().collect();
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(mut session) = starts.get(step.after.unwrap_or(index)).cloned() else {
            break;
        };
        let marks = TranscriptMarks::at_end(&session);
        if play::play_step_with_programs(lesson, step, &mut session).is_err() {
            break;
        }
        let mut lines = marks.new_lines(&session);
        if lines.len() > MAX_LINES_PER_STEP {
            lines.truncate(MAX_LINES_PER_STEP);
            lines.push((LineKind::Out, "…".to_owned()));
        }
        let with_prompt = |(kind, text)| match kind {
            LineKind::Command => format!("$ {text}"),
            _ => text,
        };
        transcripts.push(
            lines
                .into_iter()
                .map(with_prompt)
                .collect::<Vec<_>>()
                .join("\n"),
        );
        starts.push(session);
    }
    transcripts
}
