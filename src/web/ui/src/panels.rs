//! Which panels show, by the window's shape and by what the visitor chose. Pure but for
//! [`Shape::find`].
//!
//! What has no room beside the others is one tap away in the row of [`super::places`]; no panel is
//! ever simply gone.

use super::{browser, places::Place, seams::Seam};

/// The window's shape. Lengths are in the browser's own type size, so that zoom and a larger font
/// choose a smaller one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shape {
    /// Everything at once.
    #[default]
    Wide,
    /// As wide, but low. The log and the timeline show only on request.
    Low,
    /// Tablets: the cluster, and the terminal over an instrument.
    Half,
    /// Low and narrow, as a frame in an article: two panels side by side.
    Pair,
    /// The same, too low for members and logs together.
    Strip,
    /// Taller than wide: one column.
    Tower,
    /// The same, without room for the time axis.
    Short,
    /// A telephone whose keyboard is open: one panel.
    Slot,
}

/// The first query that holds names the shape.
const SHAPES: [(&str, Shape); 8] = [
    ("(min-width: 75em) and (min-height: 46em)", Shape::Wide),
    ("(min-width: 75em) and (min-height: 30em)", Shape::Low),
    ("(min-width: 60em) and (min-height: 42em)", Shape::Half),
    ("(min-width: 35em) and (max-height: 23.99em)", Shape::Strip),
    ("(min-width: 35em) and (max-height: 41.99em)", Shape::Pair),
    ("(min-height: 46em)", Shape::Tower),
    ("(min-height: 32.5em)", Shape::Short),
    ("(min-height: 0)", Shape::Slot),
];

impl Shape {
    /// All of them.
    pub const ALL: [Self; 8] = [
        Self::Wide,
        Self::Low,
        Self::Half,
        Self::Pair,
        Self::Strip,
        Self::Tower,
        Self::Short,
        Self::Slot,
    ];

    /// The shape of the window as it is.
    #[must_use]
    pub fn find() -> Self {
        let found = SHAPES.iter().find(|(query, _)| browser::media(query));
        found.map_or(Self::Wide, |(_, shape)| *shape)
    }

    /// Its word in markup and style.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Wide => "wide",
            Self::Low => "low",
            Self::Half => "half",
            Self::Pair => "pair",
            Self::Strip => "strip",
            Self::Tower => "tower",
            Self::Short => "short",
            Self::Slot => "slot",
        }
    }

    /// What shows together where `chosen` must be among it.
    fn together(self, chosen: Option<Place>) -> &'static [Place] {
        use Place::{Cluster, Inspector, Lesson, Log, Terminal, Time};
        match (self, chosen) {
            (Self::Wide, _) => &[Cluster, Log, Terminal, Inspector, Lesson, Time],
            (Self::Half, Some(Lesson)) => &[Cluster, Log, Terminal, Lesson, Time],
            (Self::Low, Some(Log | Time)) | (Self::Half, _) => {
                &[Cluster, Log, Terminal, Inspector, Time]
            }
            (Self::Low, _) => &[Cluster, Terminal, Inspector, Lesson],
            (_, Some(Time)) => &[Time],
            (Self::Pair | Self::Strip, Some(Inspector)) => &[Terminal, Inspector],
            // A lesson's step, and the prompt that it is about.
            (Self::Pair | Self::Strip | Self::Tower | Self::Short, Some(Lesson)) => {
                &[Terminal, Lesson]
            }
            (Self::Strip, Some(Log)) => &[Log, Terminal],
            (Self::Strip, _) => &[Cluster, Terminal],
            (Self::Pair, _) => &[Cluster, Log, Terminal],
            (_, Some(Inspector)) => &[Inspector],
            (_, Some(Lesson)) => &[Lesson],
            (Self::Tower, _) => &[Cluster, Log, Terminal, Time],
            (Self::Short, _) => &[Cluster, Log, Terminal],
            (Self::Slot, Some(Cluster)) => &[Cluster],
            (Self::Slot, Some(Log)) => &[Log],
            (Self::Slot, _) => &[Terminal],
        }
    }
}

/// What the visitor chose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Panels {
    /// The panel asked for last; none while nobody has asked.
    pub chosen: Option<Place>,
    /// Whether it covers all others.
    pub large: bool,
    /// Whether terminal and inspector are folded away.
    pub no_side: bool,
    pub no_inspector: bool,
    /// Whether the time axis is.
    pub no_time: bool,
    /// Whether the inspector has the cluster's place, and that stands above the terminal, without
    /// its log: a program is written there.
    pub middle: bool,
    /// Whether this is shown to a room: few panels, in large type.
    pub lecture: bool,
}

/// What a room sees: members and logs, the lesson's step, the terminal, and time as a line.
const LECTURE: [Place; 5] = [
    Place::Cluster,
    Place::Log,
    Place::Lesson,
    Place::Terminal,
    Place::Time,
];

impl Panels {
    /// The panels that show in a window of this shape.
    #[must_use]
    pub fn shown(self, shape: Shape) -> Vec<Place> {
        if let (true, Some(large)) = (self.large, self.chosen) {
            // The log belongs to its cluster, and shows alone when it is asked for.
            return match large {
                Place::Cluster => vec![Place::Cluster, Place::Log],
                other => vec![other],
            };
        }
        if self.lecture {
            return LECTURE.to_vec();
        }
        // Without the inspector, a low window has room for all other panels.
        let has_room = shape == Shape::Low && self.folded(Place::Inspector);
        let together = if has_room { Shape::Wide } else { shape }
            .together(self.chosen)
            .iter()
            .copied();
        let mut shown: Vec<Place> = together.filter(|place| !self.folded(*place)).collect();
        // By this the style sheet knows it.
        let roomy = matches!(shape, Shape::Wide | Shape::Half);
        if self.middle && roomy && shown.contains(&Place::Inspector) {
            shown.retain(|place| *place != Place::Log);
        }
        shown
    }

    fn folded(self, place: Place) -> bool {
        match place {
            Place::Terminal => self.no_side,
            Place::Inspector => self.no_side || self.no_inspector,
            Place::Time => self.no_time,
            Place::Cluster | Place::Log | Place::Lesson => false,
        }
    }

    /// After a tap on a place of the row: it comes into sight, in the place of a large one; in
    /// sight, it becomes large; large or alone, all come back.
    #[must_use]
    pub fn tapped(self, place: Place, shape: Shape) -> Self {
        let shown = self.shown(shape);
        if (self.large && self.chosen == Some(place)) || shown == [place] {
            return Self {
                chosen: None,
                large: false,
                ..self
            };
        }
        let with = self.with(place);
        Self {
            large: self.large || with.large || shown.contains(&place),
            ..with
        }
    }

    /// With a panel in sight.
    #[must_use]
    pub fn with(self, place: Place) -> Self {
        let side = matches!(place, Place::Terminal | Place::Inspector);
        Self {
            chosen: Some(place),
            // A room sees another panel alone.
            large: self.lecture && !LECTURE.contains(&place),
            no_side: self.no_side && !side,
            no_inspector: self.no_inspector && place != Place::Inspector,
            no_time: self.no_time && place != Place::Time,
            middle: self.middle && place != Place::Log,
            lecture: self.lecture,
        }
    }

    /// With the inspector in the middle, or back in its place.
    #[must_use]
    pub fn turned(self) -> Self {
        Self {
            middle: !self.middle,
            large: false,
            ..self.with(Place::Inspector)
        }
    }

    /// With what lies behind a seam folded, or back.
    #[must_use]
    pub fn folded_at(self, seam: Seam) -> Self {
        let mut next = Self {
            large: false,
            ..self
        };
        match seam {
            Seam::Lesson => {}
            Seam::Side => next.no_side = !self.no_side,
            Seam::Split => next.no_inspector = !self.no_inspector,
            Seam::Axis => next.no_time = !self.no_time,
        }
        next
    }

    /// What is folded, as one word to store.
    #[must_use]
    pub fn word(self) -> String {
        let flag = |folded: bool, word: &'static str| if folded { word } else { "" };
        [
            flag(self.no_side, "side "),
            flag(self.no_inspector, "inspector "),
            flag(self.no_time, "time "),
            flag(self.middle, "middle "),
            flag(self.lecture, "lecture "),
        ]
        .concat()
    }

    /// What shows of it at the next start in each shape, for `src/web/ui/src/first.js`.
    #[must_use]
    pub fn at_start(self) -> String {
        let next = Self::of_word(&self.word());
        let line = |shape: Shape| {
            let shown = next.shown(shape);
            let shown: Vec<&str> = shown.iter().map(|place| place.word()).collect();
            format!("{}={}\n", shape.word(), shown.join(" "))
        };
        let shapes: String = Shape::ALL.into_iter().map(line).collect();
        format!("{shapes}lecture={}", next.lecture)
    }

    /// Reads it back.
    #[must_use]
    pub fn of_word(word: &str) -> Self {
        let has = |flag: &str| word.split(' ').any(|part| part == flag);
        Self {
            no_side: has("side"),
            no_inspector: has("inspector"),
            no_time: has("time"),
            middle: has("middle"),
            lecture: has("lecture"),
            ..Self::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_panel_is_in_sight_or_one_tap_away_whatever_was_chosen() {
        for shape in Shape::ALL {
            for before in Place::ALL {
                for large in [false, true] {
                    for folded in ["side inspector time", "lecture ", "middle "] {
                        let panels = Panels {
                            chosen: Some(before),
                            large,
                            ..Panels::of_word(folded)
                        };
                        for place in Place::ALL {
                            let there = panels.shown(shape).contains(&place);
                            let tapped = panels.tapped(place, shape);
                            let tapped = tapped.shown(shape).contains(&place);
                            assert!(there || tapped, "{shape:?} {panels:?}: no way to {place:?}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn a_low_window_drops_the_log_and_the_timeline_before_the_store() {
        use Place::{Cluster, Inspector, Lesson, Log, Terminal, Time};
        let panels = Panels::default();
        assert_eq!(
            panels.shown(Shape::Low),
            [Cluster, Terminal, Inspector, Lesson]
        );
        for place in [Log, Time] {
            let shown = panels.tapped(place, Shape::Low).shown(Shape::Low);
            assert!(
                shown.contains(&place) && shown.contains(&Inspector),
                "{shown:?}"
            );
        }
    }

    #[test]
    fn a_second_tap_makes_large_and_a_third_brings_all_back() {
        let shape = Shape::Wide;
        let large = Panels::default().tapped(Place::Cluster, shape);
        assert_eq!(large.shown(shape), [Place::Cluster, Place::Log]);
        let log = large.tapped(Place::Log, shape);
        assert_eq!(log.shown(shape), [Place::Log]);
        let all = large.tapped(Place::Cluster, shape);
        assert_eq!(all.shown(shape).len(), 6);
        let folded = Panels::of_word("inspector ");
        assert_eq!(Panels::of_word(&folded.word()), folded);
        assert!(!folded.shown(shape).contains(&Place::Inspector));
        let back = folded.tapped(Place::Inspector, shape);
        assert!(back.shown(shape).contains(&Place::Inspector));
        let middle = Panels::of_word(&folded.turned().word());
        assert!(!middle.shown(shape).contains(&Place::Log));
        assert!(middle.shown(shape).contains(&Place::Inspector));
        let log = middle.tapped(Place::Log, shape);
        assert_eq!(log.shown(shape).len(), 6);
    }
}
