//! Commands: a triangle where each started, hollow if it made no entry.

use yew::prelude::*;

use super::{
    mark::{Mark, Sign, mark},
    picture::{Picture, lane},
};
use crate::geometry::{Point, text::shorten, time::Lane};

/// The lane.
pub fn commands(picture: &Picture<'_>) -> Html {
    let Some(y) = picture.middle(Lane::Commands) else {
        return html! {};
    };
    let marks = picture.view.commands.iter().map(|command| {
        let line = shorten(&command.text, 80);
        let name = if command.count > 1 {
            (picture.words.timeline.and_more)(&line, command.count - 1)
        } else {
            format!("{line}, {}", picture.words.shell_name(&command.shell))
        };
        let made = command.entry.is_some().to_string();
        mark(Mark {
            kind: "command",
            at: Point::new(picture.x(command.time), y),
            moment: command.time,
            name,
            sign: command
                .entry
                .map_or(Sign::None, |(index, term)| Sign::Entry(index, term)),
            followed: command.entry.is_some() && command.entry == picture.thread.entry,
            tab_stop: false,
            glyph: html! { <path data-made={made} d="M-3-5.5L4.5 0-3 5.5z" /> },
        })
    });
    lane(picture.words.timeline.commands, marks)
}
