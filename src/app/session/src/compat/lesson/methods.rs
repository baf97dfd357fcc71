//! The released types' own methods, which the `lesson` crate documents. Only those that are `const`
//! or return references cannot delegate to it.

use std::fmt;

use super::*;
use units::{Say, Speech};

impl Lesson {
    pub fn runs_program(&self, name: &str) -> bool {
        self.to_model().runs_program(name)
    }

    pub fn supply_programs(&mut self, available: impl IntoIterator<Item = (String, String)>) {
        let mut model = self.to_model();
        model.supply_programs(available);
        self.programs = model.programs;
    }

    pub fn prerequisite_steps(&self, step_index: usize) -> Vec<usize> {
        self.to_model().prerequisite_steps(step_index)
    }

    pub fn is_rule_disabled(&self) -> bool {
        self.to_model().is_rule_disabled()
    }

    pub fn disabled_rule_variant_name(&self) -> Option<String> {
        self.to_model().disabled_rule_variant_name()
    }

    #[must_use]
    pub fn with_rule_disabled(&self) -> Self {
        Self::from_model(&self.to_model().with_rule_disabled())
    }

    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        let steps = self.steps.iter().enumerate();
        steps.filter_map(|(index, step)| Some((index, step.question.as_ref()?)))
    }

    pub fn stages(&self) -> impl Iterator<Item = (usize, &Stage)> {
        let steps = self.steps.iter().enumerate();
        steps.flat_map(|(index, step)| step.stages.iter().map(move |stage| (index, stage)))
    }
}

impl LessonLine {
    pub fn runs_program(&self, name: &str) -> bool {
        self.to_model().runs_program(name)
    }
}

impl Step {
    pub fn pictures(&self) -> &[Picture] {
        match &self.shown[..] {
            [] if self.program.is_some() => &[Picture::Program, Picture::Store],
            [] => &[Picture::Store, Picture::Cluster],
            shown => shown,
        }
    }
}

impl Stage {
    pub fn has_playback(&self) -> bool {
        self.to_model().has_playback()
    }
}

impl Question {
    pub fn is_conceptual(&self) -> bool {
        self.to_model().is_conceptual()
    }

    pub fn shuffled_choices(&self) -> impl Iterator<Item = (usize, &Choice)> {
        let order: Vec<_> = self
            .to_model()
            .shuffled_choices()
            .map(|(index, _)| index)
            .collect();
        order.into_iter().map(|index| (index, &self.choices[index]))
    }
}

impl Reference {
    pub fn parse(text: &str) -> Option<Self> {
        Released::from_model(&lesson::Reference::parse(text))
    }
}

impl Picture {
    pub fn as_str(self) -> &'static str {
        self.to_model().as_str()
    }
}

impl Target {
    pub const fn picture(&self) -> Picture {
        match self {
            Self::Key(_)
            | Self::Value(_)
            | Self::OldValue(_)
            | Self::Deletion(_)
            | Self::Handle
            | Self::Read(_)
            | Self::Lease(_)
            | Self::Watch => Picture::Store,
            Self::Cluster | Self::Leader | Self::Member(_) | Self::Link(..) => Picture::Cluster,
            Self::Entry(..) | Self::Index(_) => Picture::Log,
            Self::Call => Picture::Request,
            Self::Structure(_) => Picture::Storage,
            Self::Line(_) => Picture::Program,
            Self::Row(_) => Picture::Redis,
            Self::Output(_) => Picture::Terminal,
        }
    }

    pub fn is_drawn_in(&self, picture: Picture) -> bool {
        self.to_model().is_drawn_in(picture.to_model())
    }
}

impl Door {
    pub const ALL: [Self; 5] = [Self::Broken, Self::Exam, Self::Go, Self::Teach, Self::See];

    pub const fn as_str(self) -> &'static str {
        self.model().as_str()
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Released::from_model(&lesson::Door::from_name(name))
    }
}

impl Track {
    pub const ALL: [Self; 9] = [
        Self::Keys,
        Self::Leases,
        Self::Faults,
        Self::Go,
        Self::Operations,
        Self::Paper,
        Self::Kubernetes,
        Self::Outages,
        Self::Redis,
    ];

    pub const fn as_str(self) -> &'static str {
        self.model().as_str()
    }

    pub const fn titles(self) -> (&'static str, &'static str) {
        self.model().titles()
    }

    pub const fn door(self) -> Option<Door> {
        match self {
            Self::Keys => Some(Door::See),
            Self::Go => Some(Door::Go),
            Self::Operations => Some(Door::Broken),
            Self::Kubernetes => Some(Door::Exam),
            Self::Paper => Some(Door::Teach),
            Self::Leases | Self::Faults | Self::Outages | Self::Redis => None,
        }
    }
}

impl Part {
    pub const ALL: [Self; 3] = [Self::Store, Self::Cluster, Self::Scenes];
}

impl LessonSummary {
    pub const fn estimated_minutes(&self) -> usize {
        (self.steps * 3).div_ceil(2)
    }

    pub fn current_index(&self, released: usize) -> usize {
        self.to_model().current_index(released)
    }
}

impl std::error::Error for LessonError {}

impl Say for LessonError {
    fn say(&self, speech: Speech) -> String {
        self.to_model().say(speech)
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_model().fmt(f)
    }
}

impl Say for LessonErrorKind {
    fn say(&self, speech: Speech) -> String {
        self.to_model().say(speech)
    }
}

impl fmt::Display for LessonErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_model().fmt(f)
    }
}
