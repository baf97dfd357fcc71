//! The manual, from `docs/`. The lists in `README.md` are its table of contents. A page without a
//! translation in `docs/zh/` appears in the Chinese manual in English.

use std::fs;

use super::{
    document::{Page, Section, page_url},
    language::{Language, escape},
    markdown,
};

const INDEX: &str = "README";

struct Chapter {
    /// The file name without its extension.
    name: String,
    /// The heading above the chapter in the table of contents.
    group: String,
    /// The text of its link there, and the description after the link.
    label: String,
    about: String,
    text: String,
    english: String,
}

fn read(name: &str, language: Language) -> Result<String, String> {
    let text = fs::read_to_string(format!("docs/{}{name}.md", language.pick("", "zh/")));
    text.or_else(|_| fs::read_to_string(format!("docs/{name}.md")))
        .map_err(|error| format!("docs/{name}.md: {error}"))
}

/// Returns the index, and then the pages that it lists.
fn chapters(language: Language) -> Result<Vec<Chapter>, String> {
    let chapter = |name: &str, group: &str, label: &str, about: &str| -> Result<Chapter, String> {
        Ok(Chapter {
            name: name.to_owned(),
            group: group.to_owned(),
            label: label.to_owned(),
            about: about.trim_start_matches([':', '：', ' ']).to_owned(),
            text: read(name, language)?,
            english: read(name, Language::English)?,
        })
    };
    let (index, mut group) = (read(INDEX, language)?, "");
    let mut chapters = vec![chapter(INDEX, "", language.pick("Contents", "目录"), "")?];
    for line in index.lines() {
        group = line.strip_prefix("## ").unwrap_or(group);
        if let Some((label, rest)) = line
            .strip_prefix("* [")
            .and_then(|link| link.split_once("]("))
            && let Some((path, about)) = rest.split_once(".md)")
        {
            chapters.push(chapter(
                path.trim_start_matches("../"),
                group,
                label,
                about,
            )?);
        }
    }
    Ok(chapters)
}

fn url(name: &str, language: Language) -> String {
    page_url(Section::Manual, name.trim_start_matches(INDEX), language)
}

/// Converts a link between Markdown files into one between published pages.
fn resolve(link: &str, language: Language) -> String {
    let link = link.trim_start_matches("../");
    match link.split_once(".md").filter(|_| !link.contains("://")) {
        Some((name, anchor)) => url(name, language) + anchor,
        None if link.starts_with('?') => format!("../{link}"),
        None => link.to_owned(),
    }
}

fn render_contents(chapters: &[Chapter], current: &Chapter, language: Language) -> String {
    let (mut html, mut group) = (String::new(), "");
    for chapter in chapters {
        if chapter.group != group {
            group = &chapter.group;
            html += &format!("<b>{}</b>\n", escape(group));
        }
        let (href, label) = (url(&chapter.name, language), escape(&chapter.label));
        if chapter.name != current.name {
            html += &format!("<a href=\"{href}\">{label}</a>\n");
            continue;
        }
        html += &format!("<a href=\"{href}\" aria-current=\"page\">{label}</a>\n");
        for passage in markdown::passages(&chapter.text)
            .iter()
            .filter(|passage| passage.level == 2 && chapter.name != INDEX)
        {
            html += &format!(
                "<a class=\"section\" href=\"#{}\">{}</a>\n",
                passage.anchor(),
                escape(&passage.title)
            );
        }
    }
    html
}

pub(super) fn pages(language: Language) -> Result<Vec<Page>, String> {
    let chapters = chapters(language)?;
    let (search, manual) = language.pick(("Search the manual", "Manual"), ("搜索手册", "手册"));
    let contents = &chapters[0].label;
    let page = |chapter: &Chapter| {
        let first = markdown::passages(&chapter.text).into_iter().next();
        let first = first.ok_or_else(|| format!("docs/{}.md has no heading", chapter.name))?;
        let start = match chapter.text == chapter.english && language == Language::Chinese {
            true => "<article lang=\"en\"><p class=\"note\" lang=\"zh\">本页只有英文版。</p>",
            false => "<article>",
        };
        Ok(Page {
            section: Section::Manual,
            name: chapter.name.trim_start_matches(INDEX).to_owned(),
            language,
            description: first
                .text
                .lines()
                .next()
                .unwrap_or(&chapter.about)
                .to_owned(),
            title: first.title,
            body: format!(
                "<div class=\"manual-search\" role=\"search\"><input type=\"search\" aria-label=\"{search}\" placeholder=\"{search}\">\
                 <p class=\"note\" role=\"status\"></p><ol></ol><a href=\"#contents\">{contents}</a></div>\n\
                 {start}\n{}</article>\n<nav class=\"contents\" id=\"contents\" aria-label=\"{manual}\">\n{}</nav>\n",
                markdown::render(&chapter.text, &chapter.english, |link| resolve(
                    link, language
                )),
                render_contents(&chapters, chapter, language),
            ),
        })
    };
    chapters.iter().map(page).collect()
}

/// Returns the name and the text of each language's index for `manual-search.js`. An index is a script,
/// because a page that was opened from a disk cannot fetch files.
pub(crate) fn search_indexes() -> Result<Vec<(String, String)>, String> {
    let index = |language: Language| {
        let mut rows = Vec::new();
        for chapter in chapters(language)?.iter().skip(1) {
            for passage in markdown::passages(&chapter.text) {
                let href = format!("{}#{}", url(&chapter.name, language), passage.anchor());
                let about = if passage.level == 1 {
                    &chapter.about
                } else {
                    ""
                };
                rows.push([
                    href,
                    chapter.label.clone(),
                    passage.title,
                    format!("{} {about}", passage.text),
                ]);
            }
        }
        // Rust's debug syntax for arrays of strings is also valid JavaScript.
        Ok((
            format!("search.{}.js", language.tag()),
            format!("globalThis.manualIndex = {rows:?};\n"),
        ))
    };
    Language::ALL.into_iter().map(index).collect()
}
