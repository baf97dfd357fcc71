//! Renders the pages of the static site, in English and Chinese.
//!
//! The pages are complete without pictures. In the published build, `scripts/site/illustrate.mjs`
//! then runs each lesson in the app and fills in every element that has one of these attributes:
//!
//! | Attribute | What is added |
//! |---|---|
//! | `data-step="N"` | The pictures and the terminal output at the end of step N of the page's lesson |
//! | `data-stage="N"` | The same for stage N of the tour, and its caption with the real member names |
//! | `data-cover="LESSON"` | One picture from that lesson |

mod article;
mod catalog;
mod document;
mod errors;
mod language;
pub(crate) mod manual;
mod markdown;
mod paper;
mod tour;

pub(crate) use document::{Page, Section};

use language::Language;
use lesson::{Answer, Lesson, LessonSummary, errors::KnownError};

/// Everything that the site describes.
pub(crate) struct Content {
    pub(crate) lessons: Vec<Lesson>,
    /// The catalog entry of each lesson, in the same order as `lessons`.
    pub(crate) summaries: Vec<LessonSummary>,
    pub(crate) tour: Lesson,
    pub(crate) answers: Vec<Answer>,
    pub(crate) errors: Vec<KnownError>,
}

impl Content {
    fn lesson(&self, name: &str) -> Result<&Lesson, String> {
        let found = self.lessons.iter().find(|lesson| lesson.name == name);
        found.ok_or_else(|| format!("{name}: no such lesson"))
    }
}

/// Returns all pages. Fails if an error or a short answer refers to an unknown lesson.
pub(crate) fn pages(content: &Content) -> Result<Vec<Page>, String> {
    let mut pages = Vec::new();
    for language in Language::ALL {
        pages.push(catalog::page(language, content)?);
        pages.extend(manual::pages(language)?);
        pages.push(tour::page(language, &content.tour));
        pages.push(paper::page(language, &content.lessons));
        pages.push(errors::index_page(language, &content.errors));
        for index in 0..content.lessons.len() {
            pages.push(article::page(language, content, index));
        }
        for error in &content.errors {
            pages.push(errors::page(
                language,
                error,
                content.lesson(&error.lesson)?,
            ));
        }
    }
    Ok(pages)
}

/// Returns the file name and HTML of the page that stands in for each retired lesson's article.
pub(crate) fn redirects(content: &Content) -> Result<Vec<(String, String)>, String> {
    let mut files = Vec::new();
    for language in Language::ALL {
        for (name, successor) in lesson::stored::RETIRED_LESSONS {
            let html = article::redirect(content.lesson(successor)?, language);
            files.push((document::file_name(name, language), html));
        }
    }
    Ok(files)
}
