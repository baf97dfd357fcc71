//! Faults: what was broken, from when to when.

use yew::prelude::*;

use super::{
    mark::{Mark, Sign, mark},
    picture::{Picture, lane},
};
use crate::geometry::{Point, number, text, time::Lane};
use session::view::FaultSpan;

/// Size of a label.
const SIZE: f64 = 11.5;

/// A fault's start and end, and what is free on both sides: from the end of what came before to the
/// start of the next.
#[derive(Clone, Copy)]
struct Room {
    start: f64,
    end: f64,
    free: (f64, f64),
}

impl Room {
    fn of(picture: &Picture<'_>, shown: &[&FaultSpan], nth: usize) -> Self {
        let end = |span: &&FaultSpan| picture.x(span.to.unwrap_or(picture.view.end));
        let before = shown[..nth].iter().map(|span| end(span) + 4.0);
        let next = shown
            .get(nth + 1)
            .map_or(picture.view.end, |next| next.from);
        Self {
            start: picture.x(shown[nth].from),
            end: end(&shown[nth]),
            free: (before.fold(0.0, f64::max), picture.x(next)),
        }
    }
}

/// Where a label stands: inside and before the next fault begins, else before, else behind its own,
/// else nowhere.
fn place(name: &str, Room { start, end, free }: Room) -> Option<(f64, &'static str)> {
    let wide = text::sans(name, SIZE);
    if wide + 12.0 <= end.min(free.1) - start.max(0.0) {
        Some((start.max(0.0) + 6.0, "start"))
    } else if start - wide - 8.0 >= free.0 {
        Some((start - 5.0, "end"))
    } else if end + wide + 8.0 <= free.1 {
        Some((end + 5.0, "start"))
    } else {
        None
    }
}

/// What the labels say. All that lasts lies over one another up to now: what has no room for its
/// own name is named, or at least counted, on another that lasts.
fn labels(picture: &Picture<'_>, shown: &[&FaultSpan], rooms: &[Room]) -> Vec<String> {
    let names = shown.iter();
    let names = names.map(|span| picture.words.language.say(&span.what));
    let mut names: Vec<String> = names.collect();
    let lasting = (0..shown.len()).filter(|nth| shown[*nth].to.is_none());
    let (housed, homeless): (Vec<usize>, Vec<usize>) =
        lasting.partition(|nth| place(&names[*nth], rooms[*nth]).is_some());
    if homeless.is_empty() {
        return names;
    }
    let on = |host: usize, how: usize| {
        let others = homeless.iter().filter(|nth| **nth != host);
        let all: Vec<&str> = std::iter::once(&host)
            .chain(others)
            .map(|nth| names[*nth].as_str())
            .collect();
        let text = match how {
            0 => all.join(picture.words.stage.comma),
            1 => format!("{} +{}", names[host], all.len() - 1),
            _ => all.len().to_string(),
        };
        place(&text, rooms[host]).map(|_| (host, text))
    };
    let hosts = || housed.iter().rev().chain(&homeless);
    let found = (0..3).find_map(|how| hosts().find_map(|host| on(*host, how)));
    if let Some((host, text)) = found {
        names[host] = text;
    }
    names
}

fn fault(picture: &Picture<'_>, span: &FaultSpan, y: f64, (label, room): (String, Room)) -> Html {
    let Room { start, end, .. } = room;
    let name = picture.words.language.say(&span.what);
    let whole = match span.to {
        Some(to) if to > span.from => (picture.words.timeline.until)(&name, to),
        Some(_) | None => name,
    };
    let place = place(&label, room);
    // What is still broken goes on under the veil.
    let wide = if span.to.is_none() {
        picture.width + 9.0
    } else {
        end
    } - start;
    let glyph = html! {
        <>
            <rect class="fault" x="0" y="-8" width={number(wide.max(3.0))} height="16" rx="3" />
            if let Some((x, anchor)) = place {
                <text x={number(x - start)} y="4" text-anchor={anchor}
                    data-inside={(x > start && x < end).to_string()}>{ label }</text>
            }
        </>
    };
    mark(Mark {
        kind: "fault",
        at: Point::new(start, y),
        moment: span.from,
        name: whole,
        sign: Sign::None,
        followed: false,
        tab_stop: false,
        glyph,
    })
}

/// The lane.
pub fn faults(picture: &Picture<'_>) -> Html {
    let Some(y) = picture.middle(Lane::Faults) else {
        return html! {};
    };
    let end = |span: &FaultSpan| span.to.unwrap_or(picture.view.end);
    let spans = picture.view.faults.iter();
    let shown: Vec<_> = spans
        .filter(|span| span.from <= picture.lens.to() && picture.lens.from <= end(span))
        .collect();
    let rooms: Vec<Room> = (0..shown.len())
        .map(|nth| Room::of(picture, &shown, nth))
        .collect();
    let labels = labels(picture, &shown, &rooms).into_iter().zip(rooms);
    let marks = shown.iter().zip(labels);
    let marks = marks.map(|(span, label)| fault(picture, span, y, label));
    lane(picture.words.timeline.faults, marks)
}
