//! Renders the body of a slide. It is Markdown, except that each line is a paragraph, lines after `>` are the
//! answer, and HTML stays text.

use pulldown_cmark::{Alignment, Event, Options, Parser, Tag, TextMergeStream};
use yew::{prelude::*, virtual_dom::VTag};

use super::autolink::{is_chinese, split_at_link};
use crate::share::QrCodeButton;
use ui_base::{drawing::prose::render_prose, i18n::Strings};

/// Nobody would copy a longer link from the screen, so only its QR code is shown.
const LONGEST_TYPED_LINK: usize = 160;

/// A Chinese keyboard produces the last two for `>`.
const ANSWER_MARKS: [char; 3] = ['>', '》', '＞'];

/// Deeper lists and quotations are flattened, which bounds the recursion.
const MAX_DEPTH: usize = 16;

#[derive(Debug, PartialEq, Eq)]
enum Section {
    Markdown(String),
    /// A URL in running text, which the audience is meant to scan.
    Link(String),
}

/// The text of a slide below its title.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct SlideBody {
    sections: Vec<Section>,
    /// The lines that the next press reveals. Empty if the slide asks nothing.
    pub answer: String,
}

/// Returns a slide's first line, without the marks of a Markdown heading.
pub(super) fn title_of(source: &str) -> &str {
    let line = source.lines().next().unwrap_or_default();
    let unmarked = line.trim_start_matches('#').strip_prefix(' ');
    unmarked.unwrap_or(line)
}

fn is_list_item(line: &str) -> bool {
    let rest = line.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let markers: &[&str] = if rest.len() < line.len() {
        &[". ", ") "]
    } else {
        &["- ", "* ", "+ "]
    };
    markers.iter().any(|marker| rest.starts_with(marker))
}

impl SlideBody {
    pub(super) fn parse(source: &str) -> Self {
        let (mut body, mut text, mut answer) = (Self::default(), String::new(), Vec::new());
        let (mut fence, mut was_joined) = (None, (false, false));
        for raw in source.lines().skip(1) {
            let line = raw.trim();
            if let Some(mark) = fence {
                text.extend([raw, "\n"]);
                fence = fence.filter(|_| !line.starts_with(mark));
                continue;
            }
            if let Some(rest) = line.strip_prefix(ANSWER_MARKS) {
                answer.push(rest.trim());
                continue;
            }
            // Only the rows of a table and the items of a list continue a block.
            let is_joined = (
                line.contains('|') && !is_list_item(line),
                is_list_item(line),
            );
            let continues = is_joined == was_joined && is_joined != (false, false);
            was_joined = is_joined;
            fence = ["```", "~~~"].into_iter().find(|mark| {
                line.starts_with(mark) && !line.trim_start_matches(['`', '~']).contains(['`', '~'])
            });
            text.extend((!continues).then_some('\n'));
            match split_at_link(line).filter(|_| !is_joined.0) {
                Some((before, link, after)) => {
                    let before = before.trim_end_matches(['-', ' ']);
                    body.sections.extend([
                        Section::Markdown(std::mem::take(&mut text) + before),
                        Section::Link(link.to_owned()),
                    ]);
                    text.extend([after, "\n"]);
                }
                None => text.extend([if continues && is_joined.1 { raw } else { line }, "\n"]),
            }
        }
        body.sections.push(Section::Markdown(text));
        body.answer = answer.join("\n");
        body
    }

    /// Returns the text for a screen reader.
    pub(super) fn plain_text(&self) -> String {
        let words = |section: &Section| match section {
            Section::Link(link) => link.clone(),
            Section::Markdown(text) => events(text)
                .filter_map(|event| text_of(&event).map(|text| format!("{text} ")))
                .collect(),
        };
        self.sections.iter().map(words).collect()
    }

    /// A link gets a QR code if `words` is given.
    pub(super) fn render(&self, words: Option<&'static Strings>) -> Html {
        let render = |section: &Section| match (section, words) {
            (Section::Markdown(text), _) => render_children(&mut events(text), 0, false, &[])
                .into_iter()
                .collect(),
            (Section::Link(link), None) => html! { <p><code>{ link }</code></p> },
            (Section::Link(link), Some(words)) => html! {
                <div class="slide-link">
                    <div><QrCodeButton {words} link={link.clone()} is_open=true /></div>
                    if link.len() <= LONGEST_TYPED_LINK { <code>{ link }</code> }
                </div>
            },
        };
        self.sections.iter().map(render).collect()
    }
}

fn events(text: &str) -> impl Iterator<Item = Event<'_>> {
    let as_text = |event| match event {
        Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
        event => event,
    };
    TextMergeStream::new(Parser::new_ext(text, Options::ENABLE_TABLES).map(as_text))
}

/// Whether `text` has bold text that Markdown missed, because it does not accept `**` between a
/// punctuation mark and a Chinese character.
fn has_unclosed_chinese_bold(text: &str) -> bool {
    let parts: Vec<&str> = text.split("**").collect();
    let mut bold = parts.iter().skip(1).step_by(2);
    let is_missed = |pair: &[&str]| {
        let [before, after] = [pair[0].chars().next_back(), pair[1].chars().next()];
        before.zip(after).is_some_and(|(before, after)| {
            before.is_alphanumeric() != after.is_alphanumeric()
                && (is_chinese(before) || is_chinese(after))
        })
    };
    parts.len() % 2 == 1
        && bold.all(|part| !part.is_empty() && part.trim() == *part)
        && parts.windows(2).any(is_missed)
}

fn text_of<'a>(event: &'a Event<'_>) -> Option<&'a str> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    }
}

/// Renders events up to the end of the enclosing element.
fn render_children<'a>(
    events: &mut dyn Iterator<Item = Event<'a>>,
    depth: usize,
    is_table_head: bool,
    columns: &[Alignment],
) -> Vec<Html> {
    let (mut children, mut flattened) = (Vec::new(), 0);
    while let Some(event) = events.next() {
        match event {
            Event::Start(_) if depth == MAX_DEPTH => flattened += 1,
            Event::End(_) if flattened > 0 => flattened -= 1,
            Event::End(_) => break,
            Event::Start(Tag::CodeBlock(_)) => {
                let code = events.map_while(|event| text_of(&event).map(str::to_owned));
                children.push(html! { <pre>{ code.collect::<String>().trim_end() }</pre> });
            }
            Event::Start(tag) => {
                let mut element = element_for(&tag, is_table_head);
                if tag == Tag::TableCell {
                    match columns.get(children.len()) {
                        Some(Alignment::Center) => element.add_attribute("data-align", "center"),
                        Some(Alignment::Right) => element.add_attribute("data-align", "end"),
                        _ => {}
                    }
                }
                let columns = match &tag {
                    Tag::Table(columns) => columns,
                    _ => columns,
                };
                element.add_children(render_children(
                    events,
                    depth + 1,
                    tag == Tag::TableHead,
                    columns,
                ));
                children.push(element.into());
            }
            Event::Text(text) if has_unclosed_chinese_bold(&text) => {
                children.push(render_prose(&text));
            }
            Event::Text(text) => children.push(text.to_string().into()),
            Event::Code(text) => children.push(html! { <code>{ text.to_string() }</code> }),
            Event::SoftBreak | Event::HardBreak => children.push(html! { <br /> }),
            Event::Rule => children.push(html! { <hr /> }),
            _ => {}
        }
    }
    children
}

fn element_for(tag: &Tag<'_>, is_table_head: bool) -> VTag {
    let is_web_link = |url: &str| url.starts_with("https://") || url.starts_with("http://");
    let mut element = VTag::new(match tag {
        Tag::Paragraph | Tag::HtmlBlock => "p",
        Tag::Heading { .. } => "h2",
        Tag::BlockQuote(_) => "div",
        Tag::List(None) => "ul",
        Tag::List(Some(_)) => "ol",
        Tag::Item => "li",
        Tag::Table(_) => "table",
        Tag::TableHead | Tag::TableRow => "tr",
        Tag::TableCell if is_table_head => "th",
        Tag::TableCell => "td",
        Tag::Emphasis => "em",
        Tag::Strong => "strong",
        Tag::Link { dest_url, .. } if is_web_link(dest_url) => "a",
        _ => "span",
    });
    match tag {
        Tag::List(Some(first)) => element.add_attribute("start", first.to_string()),
        Tag::Link { dest_url, .. } if is_web_link(dest_url) => {
            element.add_attribute("href", dest_url.to_string());
            element.add_attribute("target", "_blank");
            element.add_attribute("rel", "noopener");
        }
        _ => {}
    }
    element
}

#[cfg(test)]
mod tests {
    use super::*;

    fn markdown(text: &str) -> Section {
        Section::Markdown(text.to_owned())
    }

    #[test]
    fn code_keeps_its_marks_and_links() {
        let body = SlideBody::parse("Title\n```\n> curl http://a\n```\n》 Yes\n> really");
        assert_eq!(body.sections, [markdown("\n```\n> curl http://a\n```\n")]);
        assert_eq!(body.answer, "Yes\nreally");
    }

    #[test]
    fn bold_fallback_is_only_for_chinese() {
        for text in ["**注意：**这里", "请看**“术语”**一节"] {
            assert!(has_unclosed_chinese_bold(text), "{text}");
        }
        for text in ["**x**", "a ** b ** c", "2 ** 3 和 4 ** 5", "**注意：这里"] {
            assert!(!has_unclosed_chinese_bold(text), "{text}");
        }
    }

    #[test]
    fn title_may_be_a_heading() {
        assert_eq!(title_of("## Week 5\nText"), "Week 5");
        assert_eq!(title_of("#1 problem"), "#1 problem");
    }

    #[test]
    fn only_a_bare_url_is_for_scanning() {
        let body = SlideBody::parse("Title\n[Docs](https://etcd.io)\nScan https://a.example, now");
        let link = Section::Link("https://a.example".to_owned());
        assert_eq!(
            body.sections,
            [
                markdown("\n[Docs](https://etcd.io)\n\nScan"),
                link,
                markdown("now\n")
            ]
        );
    }
}
