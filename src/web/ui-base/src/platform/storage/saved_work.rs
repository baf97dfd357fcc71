//! The user's saved lesson drafts, lectures, Go programs and demonstrations, which *My work* lists.
//!
//! The index has one URL-encoded `KIND=NAME` line for each item, latest first. Each item's contents have
//! a key of their own, so that saving one does not rewrite the others. Lines of unknown kinds are kept,
//! because a later version in another tab may have written them.
//!
//! An editor finds its item by the text that it is changing. If another tab has changed or deleted that
//! text meanwhile, the edit becomes a new item, so no tab can overwrite what it has not seen.

use super::Key;
use crate::platform::browser;
use units::StateHash;

/// An edit that replaces most of a text of this size keeps the old text as a separate item.
const MIN_PROTECTED_BYTES: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkKind {
    Draft,
    Lecture,
    Program,
    /// A copy of a session that a lecture shows as a demonstration.
    Cluster,
}

impl WorkKind {
    pub const ALL: [Self; 4] = [Self::Draft, Self::Lecture, Self::Program, Self::Cluster];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::Lecture => "lecture",
            Self::Program => "program",
            Self::Cluster => "cluster",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Returns the items of this kind, the most recently saved first.
    pub fn list(self) -> Vec<SavedWork> {
        let index = Key::SavedIndex.text();
        let items = index.lines().filter_map(SavedWork::parse);
        items.filter(|item| item.kind == self).collect()
    }

    /// Returns the latest item whose contents pass `is_match`.
    pub fn find(self, is_match: impl Fn(&str) -> bool) -> Option<SavedWork> {
        let mut items = self.list().into_iter();
        items.find(|item| item.load().is_some_and(|text| is_match(&text)))
    }

    /// Returns the item with these contents, after creating it if there is none. A program's `name` is
    /// its file's. Other items pass an empty one, and get a name that is unlikely in another browser.
    pub fn add(self, name: &str, contents: &str) -> SavedWork {
        self.find(|text| text == contents).unwrap_or_else(|| {
            let mut hash = StateHash::new();
            hash.bytes(contents.as_bytes()).u64(browser::unix_time());
            let generated = format!("{:08x}", hash.finish() >> 32);
            let item = SavedWork::unused(self, if name.is_empty() { &generated } else { name });
            item.save(contents);
            item
        })
    }

    /// Changes the item that contains `old`, or else adds one.
    pub fn revise(self, name: &str, old: &str, new: &str) {
        match self.find(|text| text == old) {
            Some(item) => _ = item.save(new),
            None => drop(self.add(name, new)),
        }
    }

    /// Like [`Self::revise`], for typing. Clearing a text or pasting over it keeps that text.
    pub fn edit(self, name: &str, old: &str, new: &str) {
        let common = |old: &mut dyn Iterator<Item = u8>, new: &mut dyn Iterator<Item = u8>| {
            old.zip(new).take_while(|(old, new)| old == new).count()
        };
        let unchanged = common(&mut old.bytes(), &mut new.bytes())
            + common(&mut old.bytes().rev(), &mut new.bytes().rev());
        if new.trim().is_empty() || new == old {
        } else if old.len() >= MIN_PROTECTED_BYTES && 4 * unchanged < old.len() {
            self.add(name, new);
        } else {
            self.revise(name, old, new);
        }
    }
}

/// Identifies a saved item. A name is unique within its kind, and lectures refer to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedWork {
    pub kind: WorkKind,
    pub name: String,
}

/// What the list shows about an item, besides its contents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The Unix time of the last change, in seconds.
    pub time: u64,
    /// Empty unless the user has renamed the item.
    pub title: String,
}

impl SavedWork {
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
        self.set_details(&Details {
            time: browser::unix_time(),
            ..self.details()
        });
        Key::SavedIndex.set(&format!("{line}\n{}", index_without(&line))) && has_contents
    }

    pub fn details(&self) -> Details {
        let text = Key::SavedDetails(&self.index_line()).text();
        let (time, title) = text.split_once(' ').unwrap_or_default();
        Details {
            time: time.parse().unwrap_or(0),
            title: title.to_owned(),
        }
    }

    pub fn set_details(&self, Details { time, title }: &Details) {
        Key::SavedDetails(&self.index_line()).set(&format!("{time} {title}"));
    }

    pub fn remove(&self) {
        let line = self.index_line();
        Key::SavedItem(&line).remove();
        Key::SavedDetails(&line).remove();
        Key::SavedIndex.set(&index_without(&line));
    }

    fn index_line(&self) -> String {
        let name: String = form_urlencoded::byte_serialize(self.name.as_bytes()).collect();
        format!("{}={name}", self.kind.name())
    }

    fn parse(line: &str) -> Option<Self> {
        let (kind, name) = form_urlencoded::parse(line.as_bytes()).next()?;
        Some(Self {
            kind: WorkKind::from_name(&kind)?,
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

    fn contents(kind: WorkKind) -> Vec<String> {
        kind.list().iter().filter_map(SavedWork::load).collect()
    }

    #[test]
    fn items_are_listed_latest_first_under_any_name() {
        Key::SavedIndex.set("scene=later\n");
        let kind = WorkKind::Program;
        let items = ["first", "second", "first"].map(|text| kind.add("a=b&c\n租约 +%", text));
        assert_eq!(kind.list(), [items[1].clone(), items[2].clone()]);
        kind.revise("", "first", "third");
        assert_eq!(contents(kind), ["third", "second"]);
        items[0].remove();
        assert_eq!(contents(kind), ["second"]);
        assert!(Key::SavedIndex.text().ends_with("scene=later\n"));
    }

    #[test]
    fn two_tabs_that_edit_one_text_keep_both_versions() {
        let kind = WorkKind::Draft;
        kind.add("", "title A");
        kind.edit("", "title A", "title A1");
        kind.edit("", "title A", "title A2");
        kind.edit("", "title A1", "title A12");
        assert_eq!(contents(kind), ["title A12", "title A2"]);
    }

    #[test]
    fn clearing_or_pasting_over_a_long_text_keeps_it() {
        let (kind, long) = (WorkKind::Draft, "say Hello\n".repeat(20));
        kind.add("", &long);
        kind.edit("", &long, "");
        kind.edit("", &long, "title Other");
        assert_eq!(contents(kind), ["title Other", &long]);
    }
}
