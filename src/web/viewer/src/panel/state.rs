//! The viewer dialog's state: the opened files and their comparison.

use std::rc::Rc;

use database::{Comparison, Report};
use yew::prelude::*;

use crate::wire::ReaderMessage;

/// A file or directory that the user opened.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct OpenedFile {
    pub(crate) name: String,
    pub(crate) status: FileStatus,
    /// Whether the user stopped reading the file.
    pub(crate) stopped: bool,
    /// The damage found in the archive that contained the database, described in English and in
    /// Chinese.
    pub(crate) archive_damage: Option<[String; 2]>,
}

/// The progress or result of opening a file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum FileStatus {
    #[default]
    Opening,
    /// An archive is being extracted. The fields are the bytes read so far and the archive's size.
    Extracting(u64, u64),
    Report(Rc<Report>),
    /// The file could not be opened as a database. The field gives the reason in English and in
    /// Chinese.
    Rejected([String; 2]),
}

/// The state of the viewer dialog: all opened files, and the comparison of the last two.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ViewerState {
    pub(crate) files: Vec<OpenedFile>,
    /// The index of the selected file.
    pub(crate) selected: usize,
    /// The indexes of the older and the newer database, and the differences between them.
    pub(crate) comparison: Option<([usize; 2], Rc<Comparison>)>,
    /// Whether the comparison is shown instead of the selected file.
    pub(crate) shows_comparison: bool,
    /// The index of the file that the user chose in order to compare it. No other comparison is shown by itself,
    /// because it would replace a report that is being read.
    awaited_comparison: Option<usize>,
}

pub(crate) enum ViewerAction {
    Open(String),
    /// The next file is opened in order to compare it.
    AwaitComparison,
    Show(usize),
    /// Shows the comparison of two databases.
    Compare,
    Stop(usize),
    WorkerMessage(ReaderMessage),
}

impl Reducible for ViewerState {
    type Action = ViewerAction;

    fn reduce(self: Rc<Self>, action: ViewerAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            ViewerAction::Open(name) => {
                (next.selected, next.shows_comparison) = (next.files.len(), false);
                next.files.push(OpenedFile {
                    name,
                    ..OpenedFile::default()
                });
            }
            ViewerAction::AwaitComparison => next.awaited_comparison = Some(next.files.len()),
            ViewerAction::Show(database) => {
                next.awaited_comparison = None;
                (next.selected, next.shows_comparison) = (database, false);
            }
            ViewerAction::Compare => next.shows_comparison = true,
            ViewerAction::WorkerMessage(ReaderMessage::Compared {
                databases,
                comparison,
            }) => {
                next.comparison = Some((databases, Rc::from(comparison)));
                let is_ready = |file: &mut usize| databases.contains(file);
                next.shows_comparison |= next.awaited_comparison.take_if(is_ready).is_some();
            }
            ViewerAction::Stop(database) => next.files[database].stopped = true,
            ViewerAction::WorkerMessage(ReaderMessage::Report { database, report }) => {
                if let Some(file) = next.files.get_mut(database) {
                    file.status = FileStatus::Report(Rc::from(report));
                }
            }
            ViewerAction::WorkerMessage(ReaderMessage::Refused {
                database,
                why: reason,
            }) => {
                if let Some(file) = next.files.get_mut(database) {
                    file.status = FileStatus::Rejected(reason);
                }
            }
            ViewerAction::WorkerMessage(ReaderMessage::Unpacks {
                database,
                read,
                of: total,
            }) => {
                if let Some(file) = next.files.get_mut(database) {
                    file.status = FileStatus::Extracting(read, total);
                }
            }
            ViewerAction::WorkerMessage(ReaderMessage::Damaged {
                database,
                why: reason,
            }) => {
                if let Some(file) = next.files.get_mut(database) {
                    file.archive_damage = Some(reason);
                }
            }
            // `WorkerClient` handles these messages itself.
            ViewerAction::WorkerMessage(
                ReaderMessage::Ready
                | ReaderMessage::Holds { .. }
                | ReaderMessage::Answer { .. }
                | ReaderMessage::Excerpt { .. },
            ) => return self,
        }
        Rc::new(next)
    }
}
