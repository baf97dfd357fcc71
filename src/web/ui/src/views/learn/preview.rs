//! The pictures on the first screen that show what the tour will cover.

use yew::prelude::*;

use ui_base::{
    drawing::{
        geometry::Point,
        svg::{self, centered_rect},
    },
    labels::tint_class,
};
use ui_features::i18n::learn::Learn as Words;

fn render_value_bar(
    tint: &'static str,
    is_current: bool,
    (left, right, y): (f64, f64, f64),
) -> Html {
    let class = if is_current {
        "store-value current"
    } else {
        "store-value"
    };
    let parts = vec![
        svg::rect("store-span", centered_rect(left, right, y, 11.0), 3.5),
        svg::circle("store-dot", Point::new(left + 5.0, y), 1.8),
    ];
    svg::group(tint, vec![svg::group(class, parts)])
}

fn topic_icons() -> [Vec<Html>; 4] {
    let at = Point::new;
    let event = |x: f64| {
        svg::group(
            "",
            vec![
                svg::vertical_line("store-event-line", x, 16.0, 28.0),
                svg::circle("store-event", at(x, 32.0), 5.0),
            ],
        )
    };
    [
        vec![
            render_value_bar(tint_class(b"hello"), false, (0.0, 24.0, 13.0)),
            render_value_bar(tint_class(b"hello"), true, (26.0, 60.0, 13.0)),
            render_value_bar(tint_class(b"color"), true, (13.0, 60.0, 28.0)),
        ],
        vec![
            render_value_bar(tint_class(b"web"), true, (0.0, 20.0, 12.0)),
            render_value_bar(tint_class(b"web"), true, (0.0, 20.0, 28.0)),
            svg::path(
                "store-tie",
                "M20 12C27 12 24 20 31 20C24 20 27 28 20 28".to_owned(),
            ),
            svg::rect("store-track", centered_rect(31.0, 60.0, 20.0, 12.0), 3.0),
            svg::rect("store-fill", centered_rect(31.0, 49.0, 20.0, 12.0), 3.0),
        ],
        vec![
            render_value_bar(tint_class(b"hello"), false, (10.0, 33.0, 9.0)),
            render_value_bar(tint_class(b"hello"), true, (35.0, 60.0, 9.0)),
            svg::line("store-watch-line", at(2.0, 32.0), at(60.0, 32.0)),
            event(15.0),
            event(40.0),
        ],
        vec![
            svg::line("learn-wire", at(30.0, 9.0), at(49.0, 31.0)),
            svg::circle("learn-pulse", at(30.0, 9.0), 8.5),
            svg::circle("learn-shape", at(49.0, 31.0), 8.0),
            svg::circle("learn-cut", at(11.0, 31.0), 8.0),
            svg::cross("store-cross", at(11.0, 31.0), 2.8),
        ],
    ]
}

pub(super) fn render_tour_preview(strings: &Words) -> Html {
    let topic = |(drawing, label): (Vec<Html>, &'static str)| {
        html! { <span><svg viewBox="0 0 60 40" aria-hidden="true">{ for drawing }</svg>{ label }</span> }
    };
    html! {
        <div class="tour-preview">
            <p class="text-caption">{ strings.coming_up }</p>
            { for topic_icons().into_iter().zip(strings.topics).map(topic) }
        </div>
    }
}
