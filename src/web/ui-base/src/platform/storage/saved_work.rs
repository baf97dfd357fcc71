//! The list of the user's saved clusters, lesson drafts, lectures and Go programs.
//!
//! The index has one URL-encoded `KIND=NAME` line for each item, latest first. Each item's contents have
//! a key of their own, so that saving one does not rewrite the others. Lines of unknown kinds are kept,
//! because a later version in another tab may have written them.

use super::Key;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkKind {
    Cluster,
    Draft,
    Lecture,
    Program,
}

const KIND_NAMES: [(WorkKind, &str); 4] = [
    (WorkKind::Cluster, "cluster"),
    (WorkKind::Draft, "draft"),
    (WorkKind::Lecture, "lecture"),
    (WorkKind::Program, "program"),
];

/// Identifies a saved item. A name is unique within its kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedWork {
    pub kind: WorkKind,
    pub name: String,
}

impl SavedWork {
    /// Returns every item, the most recently saved first.
    pub fn list() -> Vec<Self> {
        Key::SavedIndex
            .text()
            .lines()
            .filter_map(Self::parse)
            .collect()
    }

    /// Returns an item that does not exist yet. If the name is taken, it gets a number.
    pub fn unused(kind: WorkKind, name: &str) -> Self {
        let (mut item, mut number) = (
            Self {
                kind,
                name: name.to_owned(),
            },
            1,
        );
        while item.load().is_some() {
            number += 1;
            item.name = format!("{name} ({number})");
        }
        item
    }

    pub fn load(&self) -> Option<String> {
        Key::SavedItem(&self.index_line()).get()
    }

    /// Stores the contents, and moves the item to the front. Returns `false` if the change will be lost at
    /// the next reload.
    pub fn save(&self, contents: &str) -> bool {
        let line = self.index_line();
        let has_contents = Key::SavedItem(&line).set_persistently(contents);
        Key::SavedIndex.set(&format!("{line}\n{}", index_without(&line))) && has_contents
    }

    /// Removes the item. Returns its contents, so that the caller can offer to undo that.
    pub fn remove(&self) -> Option<String> {
        let (line, contents) = (self.index_line(), self.load());
        Key::SavedItem(&line).remove();
        Key::SavedIndex.set(&index_without(&line));
        contents
    }

    fn index_line(&self) -> String {
        let name: String = form_urlencoded::byte_serialize(self.name.as_bytes()).collect();
        format!("{}={name}", KIND_NAMES[self.kind as usize].1)
    }

    fn parse(line: &str) -> Option<Self> {
        // With full storage, the index can name contents that did not fit.
        Key::SavedItem(line).get()?;
        let (kind, name) = form_urlencoded::parse(line.as_bytes()).next()?;
        let &(kind, _) = KIND_NAMES.iter().find(|(_, known)| *known == kind)?;
        Some(Self {
            kind,
            name: name.into_owned(),
        })
    }
}

fn index_without(line: &str) -> String {
    Key::SavedIndex
        .text()
        .lines()
        .filter(|other| *other != line)
        .flat_map(|other| [other, "\n"])
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_of_every_kind_are_listed_latest_first_under_any_name() {
        let mut items = KIND_NAMES.map(|(kind, _)| SavedWork::unused(kind, "a=b&c\n租约 +%"));
        for item in items.iter().rev() {
            item.save("old");
        }
        items[1].save("new");
        items.swap(0, 1);
        assert_eq!(SavedWork::list(), items);
        assert_eq!(items[0].remove().as_deref(), Some("new"));
        assert_eq!(SavedWork::list(), items[1..]);
    }

    #[test]
    fn new_item_overwrites_nothing() {
        Key::SavedIndex.set("scene=later\ndraft=lost\n");
        for text in ["first", "second"] {
            SavedWork::unused(WorkKind::Draft, "Locks").save(text);
        }
        let contents: Vec<_> = SavedWork::list().iter().map(SavedWork::load).collect();
        assert_eq!(contents, [Some("second".into()), Some("first".into())]);
        assert_eq!(
            Key::SavedIndex.text(),
            "draft=Locks+%282%29\ndraft=Locks\nscene=later\ndraft=lost\n"
        );
    }
}
