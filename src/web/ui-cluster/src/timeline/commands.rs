//! The timeline's Commands row, with a triangle where each command started. The triangle is hollow
//! if the command created no log entry.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::i18n::ClusterStrings as _;
use ui_base::drawing::geometry::{Point, text::elide_middle, time::Lane};

/// Renders the timeline's Commands row, if it is visible.
pub fn render_commands_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Commands) else {
        return html! {};
    };
    let marks = diagram.view.commands.iter().map(|command| {
        let line = elide_middle(&command.text, 80);
        let name = if command.count > 1 {
            (diagram.strings.timeline().and_more)(&line, command.count - 1)
        } else {
            format!("{line}, {}", diagram.strings.shell_name(&command.shell))
        };
        let has_entry = command.entry.is_some().to_string();
        render_mark(Mark {
            kind: "command",
            position: Point::new(diagram.time_to_x(command.time), y),
            time: command.time,
            name,
            target: command.entry.map_or(MarkTarget::None, |(index, term)| {
                MarkTarget::Entry(index, term)
            }),
            followed: command.entry.is_some() && command.entry == diagram.trace.entry,
            tab_stop: false,
            glyph: html! { <path data-made={has_entry} d="M-3-5.5L4.5 0-3 5.5z" /> },
        })
    });
    render_row_of_marks(diagram.strings.timeline().commands, marks)
}
