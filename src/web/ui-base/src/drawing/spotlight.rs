//! A Yew context with the objects that the current lesson step highlights. Diagrams set the
//! `data-spot` attribute on those objects, and the style sheet frames them.

use std::rc::Rc;

use yew::prelude::*;

use lesson::Target;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    pub targets: Rc<Vec<Target>>,
    /// The shell name and line ID of the highlighted line of output.
    pub output: Option<(String, u64)>,
}

impl Spotlight {
    /// Returns the `data-spot` attribute for an object: `"true"` if `is_match` accepts any
    /// highlighted target, or else `None`.
    pub fn data_spot_value(&self, is_match: impl Fn(&Target) -> bool) -> Option<&'static str> {
        self.targets.iter().any(is_match).then_some("true")
    }

    /// Returns the text to highlight in a line of a shell's output, or `None` if this is not the
    /// highlighted line.
    pub fn highlighted_text(&self, shell: &str, line_id: u64) -> Option<&str> {
        self.output
            .as_ref()
            .filter(|(name, id)| name == shell && *id == line_id)?;
        self.targets.iter().find_map(|target| match target {
            Target::Output(text) => Some(text.as_str()),
            _ => None,
        })
    }
}

/// Returns the current lesson step's highlights. Outside a lesson, the result is empty.
#[hook]
pub fn use_spotlight() -> Spotlight {
    use_context().unwrap_or_default()
}
