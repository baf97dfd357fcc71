//! The row of places at the bottom: place panel's button, pressed while the panel shows.
//!
//! A tap brings a panel into sight; in sight, it covers the others; a third tap brings all back.
//! While one covers the others, a tap on another puts that one in its place.

use yew::prelude::*;

use super::{
    i18n::Words,
    icon::{Glyph, icon},
};

/// A panel, or the half of one that can show alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The members, and with room their logs.
    Cluster,
    /// The replicated log.
    Log,
    Terminal,
    Inspector,
    Lesson,
    /// The time axis.
    Time,
}

impl Place {
    /// All of them, in the order of the page.
    pub const ALL: [Self; 6] = [
        Self::Cluster,
        Self::Log,
        Self::Terminal,
        Self::Inspector,
        Self::Lesson,
        Self::Time,
    ];

    /// Its word in markup and style.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Log => "log",
            Self::Terminal => "terminal",
            Self::Inspector => "inspector",
            // Links, pages and tests of others know the lessons by it, in `data-*` and test ids
            // too; Redis beside etcd is `sides` there.
            Self::Lesson => "story",
            Self::Time => "time",
        }
    }

    fn label(self, words: &'static Words) -> (&'static str, Glyph) {
        match self {
            Self::Cluster => (words.app.cluster, Glyph::Hexagon),
            Self::Log => (words.app.log, Glyph::Script),
            Self::Terminal => (words.terminal.region, Glyph::Prompt),
            Self::Inspector => (words.app.inspector, Glyph::Eye),
            Self::Lesson => (words.app.lesson, Glyph::Book),
            Self::Time => (words.app.time, Glyph::Clock),
        }
    }
}

/// The row.
pub fn places(
    shown: &[Place],
    large: Option<Place>,
    choose: &Callback<Place>,
    words: &'static Words,
) -> Html {
    let button = |place: Place| {
        let onclick = choose.reform(move |_: MouseEvent| place);
        let (label, glyph) = place.label(words);
        let title = match (large, shown) {
            (Some(large), _) if large == place => words.app.all_back,
            (None, [only]) if *only == place => words.app.all_back,
            (None, _) if shown.contains(&place) => words.app.enlarge,
            _ => words.app.show,
        };
        html! {
            <button type="button" aria-pressed={shown.contains(&place).to_string()}
                data-place={place.word()} data-large={(large == Some(place)).then_some("true")}
                title={title(label)} {onclick}>
                { icon(glyph) }<span>{ label }</span>
            </button>
        }
    };
    html! {
        <nav class="places" aria-label={words.app.views}>
            { for Place::ALL.map(button) }
        </nav>
    }
}
