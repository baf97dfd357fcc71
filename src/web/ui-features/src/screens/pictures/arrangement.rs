//! Decides where a step's pictures go. The whole lesson is considered, so that a panel keeps its place
//! from step to step.

use lesson::{Lesson, Picture, Step};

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

/// Returns the value of `data-large-terminal`, which sets one terminal height for the whole lesson.
pub(super) fn terminal_size(lesson: &Lesson) -> &'static str {
    match steps_showing(lesson, Picture::Terminal) {
        0 => "false",
        // Code needs the height more than its output does.
        steps if steps < steps_showing(lesson, Picture::Program) => "false",
        steps if 4 * steps < 3 * lesson.steps.len() => "medium",
        _ => "true",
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
