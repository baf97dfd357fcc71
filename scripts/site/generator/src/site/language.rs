//! Selects a page's language, and turns lesson texts into HTML.

use lesson::Text;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Language {
    English,
    Chinese,
}

impl Language {
    pub(super) const ALL: [Self; 2] = [Self::English, Self::Chinese];

    pub(super) fn pick<T>(self, english: T, chinese: T) -> T {
        match self {
            Self::English => english,
            Self::Chinese => chinese,
        }
    }

    /// Returns the language tag, as used in file names and `lang` attributes.
    pub(super) fn tag(self) -> &'static str {
        self.pick("en", "zh")
    }

    pub(super) fn other(self) -> Self {
        self.pick(Self::Chinese, Self::English)
    }

    /// Returns a text without its markup. The result is not HTML-escaped.
    pub(super) fn plain(self, text: &Text) -> String {
        let text = self.pick(&text.en, &text.zh);
        text.replace('`', "").replace("**", "")
    }

    /// Renders a text as HTML. Backtick spans become `<code>`, and `**terms**` become `<strong>`.
    pub(super) fn html(self, text: &Text) -> String {
        let term = |(index, part): (usize, &str)| match index % 2 {
            1 => format!("<strong>{}</strong>", escape(part)),
            _ => escape(part),
        };
        let part = |(index, part): (usize, &str)| match index % 2 {
            1 => format!("<code>{}</code>", escape(part)),
            _ => part.split("**").enumerate().map(term).collect(),
        };
        let parts = self.pick(&text.en, &text.zh).split('`');
        parts.enumerate().map(part).collect()
    }

    pub(super) fn paragraphs(self, texts: &[Text]) -> String {
        let paragraph = |text| format!("<p>{}</p>\n", self.html(text));
        texts.iter().map(paragraph).collect()
    }

    pub(super) fn minutes(self, minutes: usize) -> String {
        format!("{minutes} {}", self.pick("min", "分钟"))
    }
}

/// Escapes text for use in HTML content or in a double-quoted attribute.
pub(super) fn escape(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('>', "&gt;").replace('"', "&quot;")
}
