//! Splits a Markdown article into prose, headings and code. `pulldown_cmark` locates the blocks, and
//! their text comes from the article's own lines.
//!
//! Articles are written for site generators, which accept more than CommonMark: front matter, the
//! code shortcodes of Hugo and Jekyll, and fences inside MDX tags or MkDocs' indented sections.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use super::{Block, BlockKind, Row, html, push_trimmed_block};

/// The opening and closing names of the shortcodes that enclose code.
const SHORTCODES: [(&str, &str); 4] = [
    ("highlight", "/highlight"),
    ("highlight", "endhighlight"),
    ("codeblock", "endcodeblock"),
    ("code", "/code"),
];

/// Stands for a shortcode. It is longer than any fence that the code is likely to contain.
const SHORTCODE_FENCE: &str = "~~~~~~~~~~~~~~~~";

/// Whether a text contains a Markdown code fence or a code shortcode.
pub(super) fn has_code_fence_or_shortcode(text: &str) -> bool {
    text.lines().map(strip_quote_markers).any(|line| {
        let line = line.trim_start();
        is_fence(line) || parse_opening_shortcode(line).is_some()
    })
}

/// Splits a Markdown text into blocks.
pub(super) fn parse_blocks(text: &str) -> Vec<Block> {
    let rows: Vec<Row> = text.lines().map(str::to_owned).enumerate().collect();
    parse_rows(&rows[front_matter_len(&rows)..], false)
}

/// Returns the number of lines of `---` or `+++` front matter, or 0 if there is none.
fn front_matter_len(rows: &[Row]) -> usize {
    let Some((_, delimiter)) = rows.first().filter(|row| row.1 == "---" || row.1 == "+++") else {
        return 0;
    };
    let end = rows.iter().skip(1).position(|row| row.1 == *delimiter);
    end.map_or(0, |end| end + 2)
}

/// `is_section` says that the rows are the contents of an indented section.
fn parse_rows(rows: &[Row], is_section: bool) -> Vec<Block> {
    let source = to_common_mark(rows);
    let newlines = source.match_indices('\n').map(|(at, _)| at + 1);
    let starts: Vec<usize> = std::iter::once(0).chain(newlines).collect();
    let line_of = |offset: usize| starts.partition_point(|start| *start <= offset) - 1;
    let lines_of = |bytes: &Range<usize>| match bytes.is_empty() {
        true => 0..0,
        false => line_of(bytes.start)..line_of(bytes.end - 1) + 1,
    };
    let (mut blocks, mut prose_start) = (Vec::new(), 0);
    let mut events = Parser::new(&source).into_offset_iter();
    while let Some((event, bytes)) = events.next() {
        let lines = lines_of(&bytes);
        let found = match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                let mut code = Vec::new();
                let contents = events.by_ref();
                for (_, part) in
                    contents.take_while(|(event, _)| *event != Event::End(TagEnd::CodeBlock))
                {
                    code.extend(lines_of(&part).map(|line| {
                        let (number, text) = &rows[line];
                        let column = part.start.saturating_sub(starts[line]);
                        (*number, text.get(column..).unwrap_or_default().to_owned())
                    }));
                }
                let has_fence = || code.iter().any(|row: &Row| is_fence(&row.1));
                match kind {
                    CodeBlockKind::Fenced(info) => vec![code_block(&info, code)],
                    _ if !is_section && has_fence() => parse_rows(&code, true),
                    _ => vec![code_block("", code)],
                }
            }
            // A line of dashes is more often part of a command's output than an underlined heading.
            Event::Start(Tag::Heading { .. }) if lines.len() == 1 => {
                let (number, text) = &rows[lines.start];
                let title = text.split_once('#').map_or("", |parts| parts.1);
                let title = title.trim().trim_matches('#').trim().to_owned();
                vec![Block {
                    kind: BlockKind::Title,
                    rows: vec![(*number, title)],
                }]
            }
            Event::Start(Tag::HtmlBlock) => {
                let element = Block {
                    kind: BlockKind::Text,
                    rows: rows[lines.clone()].to_vec(),
                };
                html::parse_blocks(&element.text(), rows[lines.start].0)
            }
            _ => continue,
        };
        push_prose(
            &mut blocks,
            rows.get(prose_start..lines.start).unwrap_or_default(),
        );
        prose_start = lines.end;
        for block in found {
            push_trimmed_block(&mut blocks, block);
        }
    }
    push_prose(&mut blocks, &rows[prose_start..]);
    blocks
}

/// Returns one line for each row. Shortcodes become fences, and no tag except `<pre>` can start an
/// HTML block, which would hide a fence inside it.
fn to_common_mark(rows: &[Row]) -> String {
    let (mut source, mut closing_name) = (String::new(), None::<&str>);
    for (_, line) in rows {
        let bare = strip_quote_markers(line).trim_start();
        let prefix = &line[..line.len() - bare.len()];
        if closing_name
            .take_if(|name| is_closing_shortcode(bare, name))
            .is_some()
        {
            source.extend([prefix, SHORTCODE_FENCE]);
        } else if let (None, Some((language, name))) = (closing_name, parse_opening_shortcode(bare))
        {
            closing_name = Some(name);
            source.extend([prefix, SHORTCODE_FENCE, language]);
        } else {
            let masked = line.replace(['<', '\r'], "(");
            source += &masked.replace("(pre", "<pre").replace("(/pre", "</pre");
        }
        source.push('\n');
    }
    source
}

fn is_fence(line: &str) -> bool {
    line.starts_with("```") || line.starts_with("~~~")
}

/// `info` is the text after the opening fence, such as `{.sh title=x}`.
fn code_block(info: &str, rows: Vec<Row>) -> Block {
    let language = info.trim().trim_start_matches(['{', '.']);
    let language = language.split([' ', ',', '{', '}', ':']).next();
    let kind = BlockKind::Code(language.unwrap_or_default().to_lowercase());
    Block { kind, rows }
}

/// Appends rows that are outside code blocks and headings. A run of inline code lines counts as code.
fn push_prose(blocks: &mut Vec<Block>, rows: &[Row]) {
    let code_of =
        |row: &Row| whole_line_of_inline_code(strip_quote_markers(&row.1)).map(str::to_owned);
    for run in rows.chunk_by(|a, b| code_of(a).is_some() == code_of(b).is_some()) {
        let kind = match code_of(&run[0]) {
            Some(_) => BlockKind::Code(String::new()),
            None => BlockKind::Text,
        };
        let text_of = |row| code_of(row).unwrap_or_else(|| strip_quote_markers(&row.1).to_owned());
        let rows = run.iter().map(|row| (row.0, text_of(row))).collect();
        push_trimmed_block(blocks, Block { kind, rows });
    }
}

/// Returns the code of a line that is one inline code span, which some authors use instead of a fence.
pub(crate) fn whole_line_of_inline_code(line: &str) -> Option<&str> {
    let code = line.trim().strip_prefix('`')?.strip_suffix('`')?;
    (!code.contains('`')).then(|| code.trim_end())
}

fn strip_quote_markers(mut line: &str) -> &str {
    while let Some(inner) = line.trim_start().strip_prefix('>') {
        line = inner.strip_prefix(' ').unwrap_or(inner);
    }
    line
}

/// Returns the language and the closing name of a shortcode that opens a code block.
fn parse_opening_shortcode(line: &str) -> Option<(&str, &'static str)> {
    let inner = ["{{<", "{{%", "{%"]
        .iter()
        .find_map(|prefix| line.strip_prefix(prefix))?;
    let mut words = inner.split_whitespace();
    let name = words.next()?;
    let jekyll = line.starts_with("{%");
    let (_, end) = SHORTCODES
        .iter()
        .find(|(begin, end)| *begin == name && end.starts_with("end") == jekyll)?;
    let language = words.next().unwrap_or_default();
    let language = language.trim_start_matches("lang:").trim_matches('"');
    Some((
        language.split(|ch: char| !ch.is_alphanumeric()).next()?,
        end,
    ))
}

fn is_closing_shortcode(line: &str, name: &str) -> bool {
    let inner = line.trim_start_matches(['{', '<', '%', ' ']);
    line.starts_with('{') && inner.starts_with(name)
}
