//! Commits: a tick per entry, tall where it made a revision; a bar where they crowd.

use yew::prelude::*;

use super::{
    mark::{Mark, Sign, mark},
    picture::{Picture, lane},
};
use crate::{
    geometry::{
        Point, number,
        time::{Lane, labelled},
    },
    log::name::kind,
};
use session::view::CommitMark;
use units::Micros;

/// Entries in a column that give the highest bar, as a power of two.
const FULL: f64 = 7.0;

/// What an entry is.
fn name(picture: &Picture<'_>, commit: &CommitMark) -> String {
    let index = commit.index.to_string();
    if commit.count > 1 {
        return (picture.words.timeline.commits_up_to)(commit.count, &index);
    }
    let what = kind(commit.kind, &picture.words.log);
    match commit.revision {
        Some(revision) => format!("{index}, {what}, r{revision}"),
        None => format!("{index}, {what}"),
    }
}

/// The tick of an entry or the bar of several.
fn glyph(commit: &CommitMark, label: Option<String>) -> Html {
    let (top, wide) = match (commit.count, commit.revision) {
        (0 | 1, Some(_)) => (-7.0, 2.0),
        (0 | 1, None) => (2.0, 1.5),
        (count, _) => (
            8.0 - 15.0 * (f64::from(count).log2() / FULL).clamp(0.6, 1.0),
            4.0,
        ),
    };
    html! {
        <>
            <rect class="tick" data-made={commit.revision.is_some().to_string()}
                x={number(-wide / 2.0)} y={number(top)} width={number(wide)}
                height={number(8.0 - top)} />
            if let Some(label) = label {
                <text x="4.5" y="4">{ label }</text>
            }
        </>
    }
}

/// Writes that were lost: a cross where the last member dropped the entry. It leads to the moment
/// before.
fn dropped<'a>(picture: &'a Picture<'a>, y: f64) -> impl Iterator<Item = Html> + 'a {
    picture.view.dropped.iter().map(move |entry| {
        let (index, term) = (entry.index, entry.term);
        mark(Mark {
            kind: "dropped",
            at: Point::new(picture.x(entry.at), y),
            moment: Micros(entry.at.0.saturating_sub(1)),
            name: (picture.words.fate.dropped)(&entry.asked, index.0, term.0),
            sign: Sign::Entry(index, term),
            followed: picture.thread.entry == Some((index, term)),
            tab_stop: false,
            glyph: html! { <path d="M-4-4L4 4M4-4L-4 4" /> },
        })
    })
}

/// The lane.
pub fn commits(picture: &Picture<'_>) -> Html {
    let Some(y) = picture.middle(Lane::Commits) else {
        return html! {};
    };
    let commits = &picture.view.commits;
    let places: Vec<f64> = commits
        .iter()
        .map(|commit| picture.x(commit.time))
        .collect();
    let labels: Vec<String> = commits
        .iter()
        .map(|commit| match commit.revision {
            Some(revision) => format!("r{revision}"),
            None => String::new(),
        })
        .collect();
    let room = labelled(&places, &labels, 11.0, picture.x(picture.view.end));
    let marks = commits.iter().enumerate().map(|(nth, commit)| {
        mark(Mark {
            kind: "commit",
            at: Point::new(places[nth], y),
            moment: commit.time,
            name: name(picture, commit),
            sign: Sign::Entry(commit.index, commit.term),
            followed: picture.follows((commit.index, commit.term), commit.count, commit.revision),
            tab_stop: nth + 1 == commits.len(),
            glyph: glyph(commit, room[nth].then(|| labels[nth].clone())),
        })
    });
    lane(
        picture.words.timeline.commits,
        marks.chain(dropped(picture, y)),
    )
}
