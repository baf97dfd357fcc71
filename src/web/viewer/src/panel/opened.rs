//! What the panel knows of the databases that were opened.

use std::rc::Rc;

use database::{Comparison, Report};
use yew::prelude::*;

use crate::wire::Told;

/// A file, or a folder of them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Opened {
    pub(crate) name: String,
    pub(crate) found: Found,
    /// The visitor wanted no more of it read.
    pub(crate) stopped: bool,
    /// What is wrong with the archive that it came in; in English and in Chinese.
    pub(crate) archive: Option<[String; 2]>,
}

/// What became of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Found {
    #[default]
    Nothing,
    /// So many bytes of an archive are unpacked, of so many.
    Unpacks(u64, u64),
    Report(Rc<Report>),
    /// It is no database; in English and in Chinese.
    Refused([String; 2]),
}

/// All that are open: one, or two that are compared.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Shelf {
    pub(crate) all: Vec<Opened>,
    /// The one that shows.
    pub(crate) shown: usize,
    /// What became of one in the other.
    pub(crate) compared: Option<([usize; 2], Rc<Comparison>)>,
    /// Whether that shows in their place.
    pub(crate) compares: bool,
}

pub(crate) enum Act {
    Open(String),
    Show(usize),
    /// Shows what changed between two.
    Compare,
    Stop(usize),
    Hear(Told),
}

impl Reducible for Shelf {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = (*self).clone();
        match act {
            Act::Open(name) => {
                (next.shown, next.compares) = (next.all.len(), false);
                next.all.push(Opened {
                    name,
                    ..Opened::default()
                });
            }
            Act::Show(database) => (next.shown, next.compares) = (database, false),
            Act::Compare => next.compares = true,
            Act::Hear(Told::Compared {
                databases,
                comparison,
            }) => {
                next.compared = Some((databases, Rc::from(comparison)));
                next.compares = true;
            }
            Act::Stop(database) => next.all[database].stopped = true,
            Act::Hear(Told::Report { database, report }) => {
                if let Some(opened) = next.all.get_mut(database) {
                    opened.found = Found::Report(Rc::from(report));
                }
            }
            Act::Hear(Told::Refused { database, why }) => {
                if let Some(opened) = next.all.get_mut(database) {
                    opened.found = Found::Refused(why);
                }
            }
            Act::Hear(Told::Unpacks { database, read, of }) => {
                if let Some(opened) = next.all.get_mut(database) {
                    opened.found = Found::Unpacks(read, of);
                }
            }
            Act::Hear(Told::Damaged { database, why }) => {
                if let Some(opened) = next.all.get_mut(database) {
                    opened.archive = Some(why);
                }
            }
            // The desk keeps those.
            Act::Hear(
                Told::Ready | Told::Holds { .. } | Told::Answer { .. } | Told::Excerpt { .. },
            ) => return self,
        }
        Rc::new(next)
    }
}
