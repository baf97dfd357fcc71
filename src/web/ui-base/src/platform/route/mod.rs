//! The app's URL. [`Route`] parses and prints it without a browser. [`history`] is the only Rust
//! code that reads or changes the address bar.

pub mod history;
mod param;
mod screen;
#[cfg(test)]
mod tests;

use std::fmt;

use ui_state::ExplanationPath;

pub use param::Param;
pub use screen::Screen;
pub use ui_state::PlaygroundOptions;

/// Precedes `NAME/` and the compressed text in the link of homework. The name is repeated there so
/// that the teacher can tell whose link was cut off.
pub const HOMEWORK_PREFIX: &str = "#homework-";

/// Precedes the compressed text in the link of a lab sheet.
pub const SHEET_PREFIX: &str = "#sheet-";

/// Precedes the compressed text in the link of a custom lesson.
pub const LESSON_PREFIX: &str = "#lesson-";

/// The query string and the fragment of a URL.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    /// The `name=value` pairs as written, so that unknown parameters are kept unchanged.
    pairs: Vec<String>,
    /// The fragment with its `#`, or an empty string.
    fragment: String,
}

fn has_name(pair: &str, param: Param) -> bool {
    pair.split('=').next() == Some(param.name())
}

/// Whether a chat program or a sentence may have added this character to the end of a link.
pub fn is_link_punctuation(ch: char) -> bool {
    !ch.is_alphanumeric() && !matches!(ch, '-' | '_')
}

/// Returns a `name=value` pair without the punctuation at its end. Returns `None` if there is none, or if it
/// may be part of the value.
fn without_punctuation(pair: &str) -> Option<String> {
    let (name, value) = form_urlencoded::parse(pair.as_bytes()).next()?;
    let last = if pair.contains('=') { &value } else { &name };
    let trimmed =
        Some(last.trim_end_matches(is_link_punctuation)).filter(|trimmed| trimmed != last)?;
    let (name, value) = if pair.contains('=') {
        (&*name, trimmed)
    } else {
        (trimmed, "")
    };
    let param = Param::named(name).filter(|param| match param {
        Param::Run => false,
        Param::World => !value.contains('"'),
        _ => true,
    })?;
    Route::default().with(param, value).pairs.pop()
}

impl Route {
    /// Parses an absolute or relative URL. Punctuation after its last parameter is ignored.
    pub fn parse(url: &str) -> Self {
        let (url, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        let query = url.split_once('?').map_or("", |(_, query)| query);
        let pairs = query.split('&').filter(|pair| !pair.is_empty());
        let mut pairs: Vec<String> = pairs.map(str::to_owned).collect();
        if let Some(last) = pairs.last_mut().filter(|_| fragment.is_empty())
            && let Some(trimmed) = without_punctuation(last)
        {
            *last = trimmed;
        }
        Self {
            pairs,
            fragment: if fragment == "#" { "" } else { fragment }.to_owned(),
        }
    }

    pub fn get(&self, param: Param) -> Option<String> {
        let pair = self.pairs.iter().find(|pair| has_name(pair, param))?;
        let (_, value) = form_urlencoded::parse(pair.as_bytes()).next()?;
        Some(value.into_owned())
    }

    pub fn has(&self, param: Param) -> bool {
        self.pairs.iter().any(|pair| has_name(pair, param))
    }

    /// Returns the explanation that the URL opens.
    pub fn explanation(&self) -> Option<ExplanationPath> {
        self.get(Param::Why)?.parse().ok()
    }

    #[must_use]
    pub fn with_explanation(self, path: Option<&ExplanationPath>) -> Self {
        match path {
            Some(path) => self.with(Param::Why, &path.to_string()),
            None => self.without(Param::Why),
        }
    }

    /// Returns the playground's options, if the URL decides them. A link that names no mode has all of them.
    pub fn options(&self) -> Option<PlaygroundOptions> {
        let mode = self.get(Param::Mode);
        let is_decided = self.has_session() || mode.as_deref() == Some(PlaygroundOptions::ALL_NAME);
        let implied =
            is_decided.then(|| mode.unwrap_or_else(|| PlaygroundOptions::ALL_NAME.to_owned()));
        Some(PlaygroundOptions::from_names(
            &self.get(Param::Options).or(implied)?,
        ))
    }

    /// Returns the route of the playground with these options, and with this route's settings.
    #[must_use]
    pub fn with_playground(self, options: PlaygroundOptions) -> Self {
        let route = self.with_screen(&Screen::Playground);
        match options {
            PlaygroundOptions::ALL => route.with(Param::Mode, PlaygroundOptions::ALL_NAME),
            _ if options == PlaygroundOptions::default() => route,
            _ => route.with(Param::Options, &options.to_string()),
        }
    }

    /// Returns the fragment, including the `#`.
    pub fn fragment(&self) -> Option<String> {
        Some(self.fragment.clone()).filter(|fragment| !fragment.is_empty())
    }

    /// Whether the fragment holds a shared session, even an invalid or truncated one.
    pub fn has_session(&self) -> bool {
        !self.fragment.is_empty() && !matches!(session::link::packed(&self.fragment), Ok(None))
    }

    /// Whether the fragment holds homework or a lab sheet that a student has handed in.
    pub fn has_submission(&self) -> bool {
        self.fragment.starts_with(HOMEWORK_PREFIX) || self.fragment.starts_with(SHEET_PREFIX)
    }

    #[must_use]
    pub fn with(mut self, param: Param, value: &str) -> Self {
        let value: String = form_urlencoded::byte_serialize(value.as_bytes()).collect();
        let pair = format!("{}={value}", param.name());
        match self.pairs.iter_mut().find(|other| has_name(other, param)) {
            Some(other) => *other = pair,
            None => self.pairs.push(pair),
        }
        self
    }

    /// Changes a parameter only if the route has it.
    #[must_use]
    pub(crate) fn with_updated(self, param: Param, value: &str) -> Self {
        if self.has(param) {
            self.with(param, value)
        } else {
            self
        }
    }

    #[must_use]
    pub fn without(mut self, param: Param) -> Self {
        self.pairs.retain(|pair| !has_name(pair, param));
        self
    }

    #[must_use]
    pub fn without_fragment(mut self) -> Self {
        self.fragment.clear();
        self
    }

    #[must_use]
    pub fn without_presentation(self) -> Self {
        [Param::Present, Param::Lecture, Param::Part]
            .into_iter()
            .fold(self, Self::without)
    }

    /// Keeps only what carries over to another page, such as the language and cluster settings.
    #[must_use]
    pub fn settings(self) -> Self {
        Param::of_one_page().fold(self.without_fragment(), Self::without)
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if self.pairs.is_empty() { "" } else { "?" };
        write!(f, "{mark}{}{}", self.pairs.join("&"), self.fragment)
    }
}
