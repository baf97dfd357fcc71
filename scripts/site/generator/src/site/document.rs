//! What all pages share: the metadata, the navigation, and links between pages.

use super::language::{Language, escape};
use lesson::{Lesson, Reference};

/// The directory that a page is published in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Section {
    Lessons,
    Errors,
    Paper,
    Manual,
}

impl Section {
    pub(crate) fn directory(self) -> &'static str {
        match self {
            Self::Lessons => "lessons",
            Self::Errors => "errors",
            Self::Paper => "paper",
            Self::Manual => "manual",
        }
    }
}

/// The name of the tour's page.
pub(super) const TOUR: &str = "tour";

pub(crate) struct Page {
    pub(crate) section: Section,
    /// The name of the lesson or error. Empty for a section's index page.
    pub(super) name: String,
    pub(super) language: Language,
    /// The title, as plain text.
    pub(super) title: String,
    /// The summary for search engines and link previews, as plain text.
    pub(super) description: String,
    /// The HTML inside `<main>`.
    pub(super) body: String,
}

pub(super) fn file_name(name: &str, language: Language) -> String {
    match name {
        "" => format!("{}.html", language.tag()),
        _ => format!("{name}.{}.html", language.tag()),
    }
}

/// Returns the relative URL of a page, from any other page.
pub(super) fn page_url(section: Section, name: &str, language: Language) -> String {
    format!("../{}/{}", section.directory(), file_name(name, language))
}

/// Returns the HTML-escaped relative URL that opens the app with these URL parameters.
pub(super) fn app_url(query: &str, language: Language) -> String {
    escape(&format!("../?{query}&lang={}", language.tag()))
}

pub(super) fn lesson_link(lesson: &Lesson, language: Language) -> String {
    let url = page_url(Section::Lessons, &lesson.name, language);
    format!("<a href=\"{url}\">{}</a>", language.html(&lesson.title))
}

/// Renders the list of a text's sources, or nothing if it has none.
pub(super) fn render_references(references: &[Reference], language: Language) -> String {
    let link = |Reference { url, title }: &Reference| {
        format!("<a href=\"{}\">{}</a>", escape(url), escape(title))
    };
    let links: Vec<String> = references.iter().map(link).collect();
    if links.is_empty() {
        return String::new();
    }
    let label = language.pick("Sources: ", "来源：");
    format!("<p class=\"note\">{label}{}</p>\n", links.join(" · "))
}

/// Renders a page's heading. `label` is the small line above the title. All arguments are HTML.
pub(super) fn render_heading(label: &str, title: &str, summary: &str) -> String {
    format!(
        "<header>\n<p class=\"label\">{label}</p>\n<h1>{title}</h1>\n\
         <p class=\"summary\">{summary}</p>\n</header>\n"
    )
}

/// Renders a figure whose link opens the app at `url`. `attribute` says which pictures belong in
/// the figure, and `content` is HTML.
pub(super) fn render_figure(
    attribute: &str,
    content: &str,
    url: &str,
    language: Language,
) -> String {
    let label = language.pick("Run this live", "在线运行");
    format!(
        "<figure {attribute}>\n{content}<a class=\"run\" href=\"{url}\">{label}</a>\n</figure>\n"
    )
}

impl Page {
    pub(crate) fn file_name(&self) -> String {
        file_name(&self.name, self.language)
    }

    fn render_navigation(&self) -> String {
        let language = self.language;
        let link = |section: Section, name: &str, label: &str| {
            let is_current = section == self.section && (name == TOUR) == (self.name == TOUR);
            let current = match (is_current, name == self.name) {
                (false, _) => "",
                (true, true) => " aria-current=\"page\"",
                (true, false) => " aria-current=\"true\"",
            };
            let url = page_url(section, name, language);
            format!("<a href=\"{url}\"{current}>{label}</a>\n")
        };
        [
            link(Section::Lessons, TOUR, language.pick("Tour", "导览")),
            format!(
                "<a href=\"{}\">{}</a>\n",
                app_url("mode=playground", language),
                language.pick("Playground", "自由练习")
            ),
            link(Section::Lessons, "", language.pick("Lessons", "课程")),
            link(Section::Errors, "", language.pick("Errors", "报错")),
            link(Section::Paper, "", language.pick("Raft paper", "Raft 论文")),
            link(Section::Manual, "", language.pick("Manual", "手册")),
        ]
        .concat()
    }

    /// Returns the complete HTML document.
    pub(crate) fn render(&self) -> String {
        let (language, other) = (self.language, self.language.other());
        let (lang, other_lang) = (language.tag(), other.tag());
        let (title, description) = (escape(&self.title), escape(&self.description));
        let (navigation, body) = (self.render_navigation(), &self.body);
        let translation = file_name(&self.name, other);
        let other_name = other.pick("English", "中文");
        let locale = language.pick("en_US", "zh_CN");
        let kind = match self.name.is_empty() {
            true => "website",
            false => "article",
        };
        let theme = language.pick("Switch between light and dark", "切换浅色和深色");
        format!(
            r#"<!doctype html>
<html lang="{lang}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self' data:; frame-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'">
<meta name="color-scheme" content="light dark">
<title>{title} · etcdscope</title>
<meta name="description" content="{description}">
<meta property="og:site_name" content="etcdscope">
<meta property="og:type" content="{kind}">
<meta property="og:locale" content="{locale}">
<meta property="og:title" content="{title}">
<meta property="og:description" content="{description}">
<link rel="icon" href="../icon.png">
<link rel="stylesheet" href="../site.css">
<script src="../site.js"></script>
</head>
<body>
<header class="top">
<a class="brand" href="../?lang={lang}"><svg viewBox="0 0 20 20" aria-hidden="true"><circle cx="10" cy="10" r="8.6"/><path d="M10 10V4.6M10 10l4 2.6"/><circle class="dot" cx="10" cy="10" r="2"/></svg>etcdscope</a>
<nav>
{navigation}</nav>
<a href="./{translation}" lang="{other_lang}" hreflang="{other_lang}">{other_name}</a>
<button type="button" class="theme" aria-label="{theme}"></button>
</header>
<main>
{body}</main>
</body>
</html>
"#
        )
    }
}
