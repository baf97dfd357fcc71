//! Decides where a step's pictures go. The whole lesson is considered, so that a panel keeps its place
//! from step to step.

use lesson::{Lesson, LessonLine, Picture, Step};
use ui_base::command::frame::ConsoleSize;

/// The heap is a detail of the store, and takes the same place.
fn panel_of(picture: Picture) -> Picture {
    if picture == Picture::Heap {
        Picture::Store
    } else {
        picture
    }
}

fn shows(step: &Step, panel: Picture) -> bool {
    step.pictures()
        .iter()
        .any(|picture| panel_of(*picture) == panel)
}

fn steps_showing(lesson: &Lesson, panel: Picture) -> usize {
    lesson
        .steps
        .iter()
        .filter(|step| shows(step, panel))
        .count()
}

/// Returns a step's pictures from left to right, without the terminal. The more steps show a picture,
/// the further left it is. The first stays on screen throughout if most steps show it, except
/// in an unfinished task, where it could give the answer away. For the same reason, an explanation waits
/// for the end of its step.
pub(super) fn arrange_pictures(lesson: &Lesson, step: &Step, is_finished: bool) -> Vec<Picture> {
    let mut panels: Vec<Picture> = Vec::new();
    for panel in lesson
        .steps
        .iter()
        .flat_map(Step::pictures)
        .map(|picture| panel_of(*picture))
    {
        if panel != Picture::Terminal && !panels.contains(&panel) {
            let place = panels.partition_point(|other| {
                steps_showing(lesson, *other) >= steps_showing(lesson, panel)
            });
            panels.insert(place, panel);
        }
    }
    let has_room = step.pictures().len() < 3 && !shows(step, Picture::Program);
    let stays = |panel: Picture| {
        has_room
            && (is_finished || step.task.is_none())
            && panel == panels[0]
            && panel != Picture::Program
            && 2 * steps_showing(lesson, panel) > lesson.steps.len()
    };
    let named = |panel: Picture| {
        step.pictures()
            .iter()
            .copied()
            .find(|picture| panel_of(*picture) == panel)
    };
    panels
        .iter()
        .filter_map(|panel| named(*panel).or(stays(*panel).then_some(*panel)))
        .filter(|picture| is_finished || *picture != Picture::Why)
        .collect()
}

/// Returns the pictures for a projector, which has room for `current` and one other, and those that the
/// presenter can switch to. The two majorities and an explanation need the whole width.
pub(super) fn for_projector(
    pictures: &[Picture],
    current: Option<Picture>,
) -> (Vec<Picture>, Vec<Picture>) {
    let mut choices = pictures.to_vec();
    let others = [Picture::Store, Picture::Cluster, Picture::Log].into_iter();
    choices.extend(
        others.filter(|other| !pictures.iter().any(|picture| panel_of(*picture) == *other)),
    );
    let second = pictures.iter().copied().find(|picture| {
        let is_wide = |picture| matches!(picture, Some(Picture::Majorities | Picture::Why));
        Some(*picture) != current && !is_wide(Some(*picture)) && !is_wide(current)
    });
    let shown = choices
        .iter()
        .copied()
        .filter(|picture| [current, second].contains(&Some(*picture)));
    (shown.collect(), choices)
}

/// Returns the one size that the console has throughout a lesson.
pub(super) fn console_size(lesson: &Lesson) -> ConsoleSize {
    let steps = steps_showing(lesson, Picture::Terminal);
    // Code needs the height more than its output does.
    if steps == 0 || steps < steps_showing(lesson, Picture::Program) {
        match lesson.steps.iter().any(|step| step.task.is_some()) {
            true => ConsoleSize::Typed,
            false => ConsoleSize::Small,
        }
    } else if 4 * steps < 3 * lesson.steps.len() {
        ConsoleSize::Medium
    } else {
        ConsoleSize::Large
    }
}

/// Returns the least height of a step's picture in an upright window.
pub(super) fn upright_picture_height(
    lesson: &Lesson,
    step: &Step,
    pictures: &[Picture],
    members: usize,
) -> i32 {
    let mut lines = lesson.steps.iter().flat_map(|step| &step.lines);
    let has = |picture| pictures.contains(&picture);
    match step.task {
        // A task needs its prompt in view, even below a long text.
        Some(_) if has(Picture::Program) => 180,
        Some(_) => 152,
        None if has(Picture::Heap) => 368,
        None if has(Picture::Cluster) && members > 3 => 280,
        None if has(Picture::Cluster) => 252,
        None if pictures == [Picture::Store]
            && step.question.is_none()
            && !lines.any(|line| line.text.contains("lease")) =>
        {
            152
        }
        None => 192,
    }
}

/// Returns the least height of a step's console in an upright window.
pub(super) fn upright_console_height(lesson: &Lesson, step: &Step) -> i32 {
    let needs_more = |line: &LessonLine| line.shell.is_some() || line.text.contains("txn");
    let is_about_output = step.pictures().first() == Some(&Picture::Terminal);
    let mut targets = step.highlights.iter().map(|highlight| &highlight.target);
    match step.task {
        Some(_) if step.lines.iter().any(needs_more) => 216,
        // The header, four lines of output, the prompt and its chips
        Some(_) => 196,
        None if is_about_output || console_size(lesson) == ConsoleSize::Large => 176,
        None if targets.any(|target| target.is_drawn_in(Picture::Terminal)) => 140,
        // Four lines of output, and the prompt
        None => 120,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_stays_on_the_left_throughout_the_election_lesson() {
        let (file, text) = lesson::FILES
            .iter()
            .find(|(file, _)| *file == "election.story")
            .expect("the lesson exists");
        let lesson = lesson::parse(file, text).expect("the lesson parses");
        for step in &lesson.steps {
            let pictures = arrange_pictures(&lesson, step, false);
            assert_eq!(pictures[0], Picture::Cluster);
            assert!(
                step.pictures()
                    .iter()
                    .all(|picture| pictures.contains(picture))
            );
        }
    }
}
