//! The typed catalog of UI strings, in English and Chinese.
//!
//! This module has the strings that several crates show. A panel's own strings are in the `i18n`
//! module of its crate, so that rewording one does not rebuild the other panels.
//!
//! Each section is a struct with one constant per language, generated from a single table, so a
//! missing translation is a compile error. Commands, field names and etcd's errors are never
//! translated. Strings with parameters are functions.

/// Defines a catalog section: a struct and its `EN` and `ZH` constants. Each row gives a field's
/// English and Chinese values.
#[macro_export]
macro_rules! texts {
    (
        $(#[$about:meta])* pub struct $name:ident;
        $($(#[$doc:meta])* $field:ident: $kind:ty = $en:expr, $zh:expr;)*
    ) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        pub struct $name {
            $($(#[$doc])* pub $field: $kind,)*
        }

        /// This section's English strings.
        pub const EN: $name = $name { $($field: $en,)* };

        /// This section's Chinese strings.
        pub const ZH: $name = $name { $($field: $zh,)* };
    };
}

/// Defines a trait that gives `Strings` one method for each of a crate's sections. Each row names
/// a section's module and its struct.
#[macro_export]
macro_rules! sections {
    (pub trait $name:ident; $($(#[$doc:meta])* $module:ident: $section:ident,)*) => {
        /// Returns this crate's sections in the language of a `Strings`.
        pub trait $name {
            $($(#[$doc])* fn $module(&self) -> &'static $module::$section;)*
        }

        impl $name for $crate::i18n::Strings {
            $(fn $module(&self) -> &'static $module::$section {
                match self.language {
                    $crate::i18n::Language::En => &$module::EN,
                    $crate::i18n::Language::Zh => &$module::ZH,
                }
            })*
        }
    };
}

pub mod app;
pub mod banner;
pub mod bar;
pub mod errors;
pub mod go_comments;
pub mod labels;
pub mod menu;
mod transcript;
pub mod voice;
pub mod write_outcome;

use units::{Say, Speech};

/// A language that the UI is available in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

/// The shared strings in one language. Each crate's `sections!` adds its own.
#[derive(Clone, Debug)]
pub struct Strings {
    pub language: Language,
    pub labels: labels::Labels,
    pub go_comments: go_comments::GoComments,
    /// Strings for the playground's layout.
    pub app: app::App,
    /// Strings for the playback controls.
    pub bar: bar::Bar,
    /// Strings that explain the outcome of a write.
    pub write_outcome: write_outcome::WriteOutcomeStrings,
    /// Strings for the main menu and the keyboard shortcuts dialog.
    pub menu: menu::Menu,
    /// Strings for the banner that appears after a rewind.
    pub banner: banner::Banner,
    /// Strings for error explanations.
    pub errors: errors::Errors,
    /// Screen reader announcements.
    pub voice: voice::Voice,
}

impl PartialEq for Strings {
    fn eq(&self, other: &Self) -> bool {
        self.language == other.language
    }
}

/// The English strings.
static EN: Strings = Strings {
    language: Language::En,
    labels: labels::EN,
    go_comments: go_comments::EN,
    app: app::EN,
    bar: bar::EN,
    write_outcome: write_outcome::EN,
    menu: menu::EN,
    banner: banner::EN,
    errors: errors::EN,
    voice: voice::EN,
};

/// The Chinese strings.
static ZH: Strings = Strings {
    language: Language::Zh,
    labels: labels::ZH,
    go_comments: go_comments::ZH,
    app: app::ZH,
    bar: bar::ZH,
    write_outcome: write_outcome::ZH,
    menu: menu::ZH,
    banner: banner::ZH,
    errors: errors::ZH,
    voice: voice::ZH,
};

impl Default for &'static Strings {
    fn default() -> Self {
        Language::default().strings()
    }
}

impl Strings {
    /// Returns the document title for a page.
    pub fn page_title(&self, page: &str) -> String {
        match page {
            "" => self.app.title.to_owned(),
            page => format!("{page} · etcdscope"),
        }
    }

    /// Translates a default shell name, so that `shell 2` becomes `终端 2` in Chinese. Custom names
    /// are returned unchanged.
    pub fn shell_name(&self, name: &str) -> String {
        match session::shell_number(name) {
            Some(number) => (self.labels.shell)(number),
            None => name.to_owned(),
        }
    }
}

impl Language {
    #[must_use]
    pub fn strings(self) -> &'static Strings {
        match self {
            Self::En => &EN,
            Self::Zh => &ZH,
        }
    }

    /// Formats `value` in this language.
    pub fn localize(self, value: &dyn Say) -> String {
        value.say(self.speech())
    }

    /// Returns the `Speech` settings that format values in this language.
    #[must_use]
    pub fn speech(self) -> Speech<'static> {
        Speech {
            chinese: self == Self::Zh,
            ..Speech::ENGLISH
        }
    }

    /// Returns the language tag for the document's `lang` attribute.
    #[must_use]
    pub fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh-CN",
        }
    }

    /// Parses a language tag such as `zh-TW` or `en`. Returns `None` if the language is not
    /// supported.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        match tag.split(['-', '_']).next()?.to_ascii_lowercase().as_str() {
            "en" => Some(Self::En),
            "zh" => Some(Self::Zh),
            _ => None,
        }
    }

    #[must_use]
    pub fn toggled(self) -> Self {
        match self {
            Self::En => Self::Zh,
            Self::Zh => Self::En,
        }
    }
}
