//! The playhead: a line through the lanes with the moment on it, and a slider for those who
//! listen; and the branch's now, where that is another moment.

use yew::prelude::*;

use super::picture::Picture;
use crate::{
    figures::moment,
    geometry::{text, time::Lens},
    i18n::Words,
};
use session::view::Cluster;
use units::Micros;

/// Half of the flag's width.
pub const FLAG: f64 = 31.0;

/// Where the line of a moment stands; one that doesn't show, just outside.
pub fn line(lens: Lens, at: Micros, width: f64) -> f64 {
    lens.x(at, width).clamp(-4.0, width + 4.0)
}

/// From where to where the words beside the branch's now stand: behind its line, or before it at
/// the right edge.
pub fn now_room(end: Micros, x: f64, width: f64) -> (f64, f64) {
    // As wide as the widest language; bold letters of 11 pixels are as wide as others of 13.
    let wide = text::sans(&format!("现在 {}", moment(end)), 13.0) + 8.0;
    if x + wide > width {
        (x - wide, x)
    } else {
        (x, x + wide)
    }
}

/// What the slider says: moment, end, and what the cluster was then.
pub fn spoken(at: Micros, end: Micros, cluster: &Cluster, words: &'static Words) -> String {
    let (at, end) = (moment(at), moment(end));
    (words.timeline.value)(&at, &end, &cluster.term.0.to_string(), cluster.revision)
}

/// The playhead at the left edge; [`super::advance`] places it.
pub fn playhead(picture: &Picture<'_>) -> Html {
    let now = format!(
        "{} {}",
        picture.words.timeline.now,
        moment(picture.view.end)
    );
    html! {
        <>
            if picture.view.past {
                <div class="now" aria-hidden="true"><span>{ now }</span></div>
            }
            <div class="playhead" aria-hidden="true">
                <span class="flag">{ moment(picture.view.at) }</span>
            </div>
        </>
    }
}
