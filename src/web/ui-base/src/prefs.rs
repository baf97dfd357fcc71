//! The user's preferences, which apply to all sessions: language, theme, single-key shortcuts and
//! screen reader verbosity.
//!
//! URL parameters (`?lang=`, `?theme=`) take precedence, then the stored choice, then the browser's
//! settings.

use crate::{
    i18n::Language,
    platform::{
        announce::{self, Verbosity},
        browser,
        route::{Param, Route, history},
        storage::Key,
    },
};

/// Whether lessons show the Go equivalents of their commands.
pub fn lessons_show_go_code() -> bool {
    Key::CodeLanguage.get().as_deref() == Some("go")
}

pub fn save_lessons_show_go_code(shows_go: bool) {
    Key::CodeLanguage.set(if shows_go { "go" } else { "etcdctl" });
}

/// The color theme of the app.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a white background.
    #[default]
    Light,
    /// Light text on a near-black background.
    Dark,
}

impl Theme {
    /// Returns the name of the theme as used in the URL, browser storage and CSS.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    #[must_use]
    pub fn opposite(self) -> Self {
        match self {
            Self::Light => Self::Dark,
            Self::Dark => Self::Light,
        }
    }

    fn from_name(name: &str) -> Option<Self> {
        [Self::Light, Self::Dark]
            .into_iter()
            .find(|theme| theme.as_str() == name)
    }
}

/// The user's preferences, which apply to all sessions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Prefs {
    pub language: Language,
    pub theme: Theme,
    /// Whether single-key shortcuts are turned off (WCAG 2.1.4).
    pub shortcuts_disabled: bool,
    /// The amount of detail that is announced to screen readers.
    pub verbosity: Verbosity,
}

impl Prefs {
    /// Loads the preferences from the URL, browser storage and the browser's settings, in that
    /// order of precedence.
    #[must_use]
    pub fn load() -> Self {
        let browser_language = || {
            browser::preferred_languages()
                .iter()
                .find_map(|language| Language::from_tag(language))
        };
        let language = url_or_stored_value(Param::Lang, Key::Language, Language::from_tag)
            .or_else(browser_language);
        let dark = browser::matches_media("(prefers-color-scheme: dark)");
        let system = if dark { Theme::Dark } else { Theme::Light };
        Self {
            language: language.unwrap_or_default(),
            theme: url_or_stored_value(Param::Theme, Key::Theme, Theme::from_name)
                .unwrap_or(system),
            shortcuts_disabled: Key::Shortcuts.get().as_deref() == Some("off"),
            verbosity: Verbosity::from_name(&Key::Verbosity.text()),
        }
    }

    /// Saves the preferences in browser storage, and updates the URL parameters so that a reload
    /// keeps them.
    pub fn store(self) {
        Key::Language.set(self.language.tag());
        Key::Theme.set(self.theme.as_str());
        Key::Shortcuts.set(if self.shortcuts_disabled { "off" } else { "on" });
        Key::Verbosity.set(self.verbosity.as_str());
        self.update_url();
    }

    /// Replaces any other language or theme in the URL, which would win at the next reload.
    pub fn update_url(self) {
        history::update(|route| {
            route
                .with_updated(Param::Lang, self.language.tag())
                .with_updated(Param::Theme, self.theme.as_str())
        });
    }

    /// Sets the attributes on the root element that the CSS depends on.
    pub fn apply_to_document(self) {
        browser::set_root_attribute("lang", self.language.tag());
        browser::set_root_attribute("data-theme", self.theme.as_str());
        browser::set_root_attribute(announce::VERBOSITY_ATTRIBUTE, self.verbosity.as_str());
    }
}

/// Parses the value of a URL parameter, falling back to the value in browser storage under `key`.
fn url_or_stored_value<T>(
    parameter: Param,
    key: Key<'_>,
    parse: impl Fn(&str) -> Option<T>,
) -> Option<T> {
    let from_url = Route::current()
        .get(parameter)
        .and_then(|text| parse(&text));
    from_url.or_else(|| key.get().and_then(|text| parse(&text)))
}
