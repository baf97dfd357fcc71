//! Converts a page of the manual from Markdown to HTML.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html::push_html};

use super::language::escape;

/// A heading, and the plain text up to the next one.
pub(super) struct Passage {
    pub(super) level: usize,
    pub(super) title: String,
    pub(super) text: String,
}

impl Passage {
    /// Returns the anchor that GitHub generates, so that links work there too.
    pub(super) fn anchor(&self) -> String {
        let mut anchor = self.title.to_lowercase().replace(' ', "-");
        anchor.retain(|c| c.is_alphanumeric() || matches!(c, '-' | '_'));
        anchor
    }
}

fn parse(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

pub(super) fn passages(markdown: &str) -> Vec<Passage> {
    let mut passages: Vec<Passage> = Vec::new();
    for event in parse(markdown) {
        match (event, passages.last_mut()) {
            (Event::Start(Tag::Heading { level, .. }), _) => passages.push(Passage {
                level: level as usize,
                title: String::new(),
                text: String::new(),
            }),
            (Event::Text(text) | Event::Code(text), Some(last)) => last.text += &text,
            (Event::End(TagEnd::Heading(_)), Some(last)) => {
                last.title = std::mem::take(&mut last.text)
            }
            (Event::End(TagEnd::TableRow | TagEnd::TableHead), Some(last)) => last.text += "· ",
            (Event::End(TagEnd::Paragraph), Some(last)) => last.text.push('\n'),
            (Event::SoftBreak | Event::End(TagEnd::Item | TagEnd::TableCell), Some(last)) => {
                last.text.push(' ')
            }
            _ => {}
        }
    }
    passages
}

/// Renders a page. Each heading also gets the anchor of the heading at the same position in
/// `original`, the text that this one translates. `resolve` rewrites the URLs of links and images.
pub(super) fn render(markdown: &str, original: &str, resolve: impl Fn(&str) -> String) -> String {
    let (mut headings, mut originals) = (
        passages(markdown).into_iter(),
        passages(original).into_iter(),
    );
    let events = parse(markdown).flat_map(|mut event| {
        let mut alias = None;
        match &mut event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                *dest_url = resolve(dest_url).into()
            }
            Event::Start(Tag::Heading { id, .. }) => {
                *id = headings.next().map(|heading| heading.anchor().into());
                alias = originals
                    .next()
                    .map(|heading| heading.anchor())
                    .filter(|alias| Some(alias.as_str()) != id.as_deref());
            }
            // Alignment would become a style attribute, which the Content-Security-Policy forbids.
            Event::Start(Tag::Table(alignments)) => alignments.clear(),
            // A complete query string opens the app.
            Event::Code(query)
                if query.len() > 1
                    && query.starts_with('?')
                    && query
                        .chars()
                        .all(|c| c.is_ascii_graphic() && !c.is_ascii_uppercase()) =>
            {
                event = Event::Html(
                    format!(
                        "<a href=\"{}\"><code>{}</code></a>",
                        escape(&resolve(query)),
                        escape(query)
                    )
                    .into(),
                );
            }
            // Placeholders such as <NAME> are text.
            Event::InlineHtml(text) if !text.starts_with("<!--") && !text.ends_with("kbd>") => {
                event = Event::Text(text.clone())
            }
            _ => {}
        }
        [event]
            .into_iter()
            .chain(alias.map(|id| Event::Html(format!("<span id=\"{id}\"></span>").into())))
    });
    let mut html = String::new();
    push_html(&mut html, events);
    html.replace("<table>", "<table tabindex=\"0\">")
}
