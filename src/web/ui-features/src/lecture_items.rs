//! The parts of a lecture that come from *My work*. The lecture has only their names, so an edited exercise
//! is presented as it is now.

use lesson::lecture::{Content, Lecture, OwnPart};
use ui_base::platform::storage::saved_work::{SavedWork, WorkKind};

/// Returns the item that a part refers to, if it is of such a kind.
pub(crate) fn item_of(content: &Content) -> Option<SavedWork> {
    let Content::Own(part, name) = content else {
        return None;
    };
    let kind = match part {
        OwnPart::Demo => WorkKind::Cluster,
        OwnPart::Exercise | OwnPart::Assignment => WorkKind::Draft,
    };
    let name = name.clone();
    Some(SavedWork { kind, name })
}

/// Returns the items that a lecture's text refers to.
pub(crate) fn items_in(lecture: &str) -> Vec<SavedWork> {
    let parts = Lecture::parse(lecture).map_or(Vec::new(), |lecture| lecture.parts);
    parts
        .iter()
        .filter_map(|part| item_of(&part.content))
        .collect()
}

/// Returns the items that the saved lectures refer to.
pub(crate) fn items_in_lectures() -> Vec<SavedWork> {
    let lectures = WorkKind::Lecture
        .list()
        .into_iter()
        .filter_map(|item| item.load());
    lectures.flat_map(|lecture| items_in(&lecture)).collect()
}

/// Returns a lecture's text after its items were stored under other names. `moved` has the old and the new.
pub(crate) fn with_moved_items(text: &str, moved: &[(SavedWork, SavedWork)]) -> String {
    let Ok(mut lecture) = Lecture::parse(text) else {
        return text.to_owned();
    };
    for part in &mut lecture.parts {
        let item = item_of(&part.content);
        if let Some((_, to)) = moved.iter().find(|(from, _)| Some(from) == item.as_ref())
            && let Content::Own(_, name) = &mut part.content
        {
            name.clone_from(&to.name);
        }
    }
    lecture.to_string()
}
