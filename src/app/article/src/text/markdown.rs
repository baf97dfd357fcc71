//! A minimal Markdown reader for articles. It recognizes headings, fenced and indented code, and
//! the code shortcodes of Hugo and Jekyll.

use super::{Block, BlockKind, html, push_trimmed_block};

/// The delimiter that closes the code block being read.
#[derive(Clone, Debug)]
enum CodeTerminator {
    /// A closing fence. Holds the fence character, the minimum length and the indentation of the
    /// opening fence.
    Fence(char, usize, usize),
    /// A closing shortcode, such as `/highlight`.
    Shortcode(&'static str),
}

/// The opening and closing names of the shortcodes that enclose code.
const SHORTCODES: [(&str, &str); 4] = [
    ("highlight", "/highlight"),
    ("highlight", "endhighlight"),
    ("codeblock", "endcodeblock"),
    ("code", "/code"),
];

#[derive(Default)]
struct MarkdownReader {
    finished_blocks: Vec<Block>,
    current_block: Block,
    terminator: Option<CodeTerminator>,
    /// The number of blockquote levels around the code block being read.
    quote_depth: usize,
    /// The column at which the current list item's text starts, or 0 outside a list.
    list_indent: usize,
    /// Whether the previous line was blank.
    after_blank_line: bool,
}

/// Whether a text contains a Markdown code fence or a code shortcode.
pub(super) fn has_code_fence_or_shortcode(text: &str) -> bool {
    text.lines().any(|line| {
        parse_code_opening(strip_indent(strip_blockquote_markers(line, usize::MAX).0).0).is_some()
    })
}

/// Splits a Markdown text into blocks.
pub(super) fn parse_blocks(text: &str) -> Vec<Block> {
    let lines: Vec<&str> = text.lines().collect();
    let mut line_number = front_matter_len(&lines);
    let mut reader = MarkdownReader {
        after_blank_line: true,
        ..MarkdownReader::default()
    };
    while let Some(line) = lines.get(line_number) {
        let inner = strip_blockquote_markers(line, usize::MAX).0;
        if reader.terminator.is_none() && strip_indent(inner).0.starts_with("<pre") {
            let rest = &lines[line_number..];
            let end = rest.iter().position(|line| line.contains("</pre>"));
            let end = end.map_or(rest.len(), |end| end + 1);
            reader.start_block(BlockKind::Text);
            let inside = html::parse_blocks(&rest[..end].join("\n"), line_number);
            reader.finished_blocks.extend(inside);
            line_number += end;
            continue;
        }
        reader.read_line(line_number, line);
        line_number += 1;
    }
    reader.start_block(BlockKind::Text);
    reader.finished_blocks
}

/// Returns the number of lines of `---` or `+++` front matter at the start of a text, or 0 if there
/// is none.
fn front_matter_len(lines: &[&str]) -> usize {
    let Some(delimiter) = lines.first().filter(|line| ["---", "+++"].contains(line)) else {
        return 0;
    };
    let end = lines.iter().skip(1).position(|line| line == delimiter);
    end.map_or(0, |end| end + 2)
}

impl MarkdownReader {
    /// Finishes the current block and starts a new one of kind `next`.
    fn start_block(&mut self, next: BlockKind) {
        let block = std::mem::take(&mut self.current_block);
        push_trimmed_block(&mut self.finished_blocks, block);
        self.current_block.kind = next;
    }

    fn read_line(&mut self, line_number: usize, line: &str) {
        if let Some(end) = &self.terminator {
            // Strip only the enclosing blockquotes: any further `>` may be a prompt or output.
            let line = strip_blockquote_markers(line, self.quote_depth).0;
            if closes_code_block(end, strip_indent(line).0) {
                self.terminator = None;
                self.start_block(BlockKind::Text);
                self.after_blank_line = true;
            } else {
                let max_columns = match end {
                    CodeTerminator::Fence(.., max_columns) => *max_columns,
                    CodeTerminator::Shortcode(_) => 0,
                };
                let row = dedent(line, max_columns);
                self.current_block.rows.push((line_number, row));
            }
            return;
        }
        let (text, quotes) = strip_blockquote_markers(line, usize::MAX);
        let (bare, indent) = strip_indent(text);
        if let Some((language, end)) = parse_code_opening(bare) {
            self.quote_depth = quotes;
            let end = match end {
                CodeTerminator::Fence(fence_char, count, _) => {
                    CodeTerminator::Fence(fence_char, count, indent)
                }
                end => end,
            };
            self.start_block(BlockKind::Code(language));
            self.terminator = Some(end);
            return;
        }
        self.read_unfenced_line(line_number, text, indent);
    }

    /// Handles a line outside fenced code: a blank line, indented code, a heading or prose.
    fn read_unfenced_line(&mut self, line_number: usize, text: &str, indent: usize) {
        if text.trim().is_empty() {
            self.current_block.rows.push((line_number, String::new()));
            self.after_blank_line = true;
            return;
        }
        let in_code = matches!(self.current_block.kind, BlockKind::Code(_));
        if indent >= self.list_indent + 4 && (in_code || self.after_blank_line) {
            if !in_code {
                self.start_block(BlockKind::Code(String::new()));
            }
            self.current_block
                .rows
                .push((line_number, dedent(text, self.list_indent + 4)));
            return;
        }
        if let Some(code) = whole_line_of_inline_code(text) {
            if !in_code || self.after_blank_line {
                self.start_block(BlockKind::Code(String::new()));
            }
            self.current_block.rows.push((line_number, code.to_owned()));
            self.after_blank_line = false;
            return;
        }
        if in_code {
            self.start_block(BlockKind::Text);
        }
        let marker = list_marker_len(text.trim_start());
        if marker > 0 {
            self.list_indent = indent_width(text) + marker;
        } else if indent < self.list_indent && self.after_blank_line {
            self.list_indent = 0;
        }
        self.after_blank_line = false;
        let title = text.trim_start_matches('#');
        let heading_level = text.len() - title.len();
        if (1..=6).contains(&heading_level) && title.starts_with(' ') {
            self.start_block(BlockKind::Title);
            let title = title.trim().trim_end_matches('#').trim_end();
            self.current_block
                .rows
                .push((line_number, title.to_owned()));
            self.start_block(BlockKind::Text);
        } else {
            self.current_block.rows.push((line_number, text.to_owned()));
        }
    }
}

/// Returns the code of a line that is one inline code span, which some authors use instead of a fence.
pub(crate) fn whole_line_of_inline_code(line: &str) -> Option<&str> {
    let code = line.trim().strip_prefix('`')?.strip_suffix('`')?;
    (!code.contains('`')).then(|| code.trim_end())
}

/// Strips up to `max_depth` blockquote markers (`>`) from a line. Returns the rest and the number
/// stripped.
fn strip_blockquote_markers(line: &str, max_depth: usize) -> (&str, usize) {
    let (mut rest, mut depth) = (line, 0);
    while let Some(inner) = rest
        .trim_start()
        .strip_prefix('>')
        .filter(|_| depth < max_depth)
    {
        if rest.len() - rest.trim_start().len() > 3 {
            break;
        }
        (rest, depth) = (inner.strip_prefix(' ').unwrap_or(inner), depth + 1);
    }
    (rest, depth)
}

/// Strips a line's indentation, and a list marker if a fence follows it. Returns the rest and the
/// column at which it starts.
fn strip_indent(text: &str) -> (&str, usize) {
    let (mut rest, mut column) = (text.trim_start(), indent_width(text));
    loop {
        let marker = list_marker_len(rest);
        let inner = rest.get(marker..).unwrap_or_default();
        // A list marker is stripped only if a fence follows it.
        if marker == 0 || !(inner.starts_with("```") || inner.starts_with("~~~")) {
            return (rest, column);
        }
        (rest, column) = (inner, column + marker);
    }
}

/// Returns the byte length of the list marker at the start of `text`, including its trailing
/// spaces, or 0 if there is none.
fn list_marker_len(text: &str) -> usize {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let rest = &text[digits..];
    let has_marker = match digits {
        0 => rest.starts_with(['-', '*', '+']),
        1..=9 => rest.starts_with(['.', ')']),
        _ => false,
    };
    let spaces = rest.get(1..).unwrap_or_default();
    let spaces = spaces.bytes().take_while(|byte| *byte == b' ').count();
    match (has_marker, spaces) {
        (false, _) | (_, 0) => 0,
        (true, 1..=4) => digits + 1 + spaces,
        (true, _) => digits + 2,
    }
}

/// Returns the width of a line's indentation in columns, with tab stops every four columns.
fn indent_width(line: &str) -> usize {
    let mut width = 0;
    for ch in line.chars() {
        match ch {
            ' ' => width += 1,
            '\t' => width = width / 4 * 4 + 4,
            _ => break,
        }
    }
    width
}

/// Removes up to `max_columns` columns of indentation from a line.
fn dedent(line: &str, max_columns: usize) -> String {
    let (mut remaining, mut rest) = (max_columns, line);
    while remaining > 0 {
        if let Some(inner) = rest.strip_prefix(' ') {
            (rest, remaining) = (inner, remaining - 1);
        } else if let Some(inner) = rest.strip_prefix('\t') {
            (rest, remaining) = (inner, remaining.saturating_sub(4));
        } else {
            break;
        }
    }
    rest.to_owned()
}

/// If `line` opens a code block with a fence or shortcode, returns the block's language and closing
/// delimiter.
fn parse_code_opening(line: &str) -> Option<(String, CodeTerminator)> {
    for fence_char in ['`', '~'] {
        let count = line.chars().take_while(|ch| *ch == fence_char).count();
        let info = &line[count..];
        if count >= 3 && !info.contains(fence_char) {
            let language = info.trim().trim_start_matches(['{', '.']);
            let language = language.split([' ', ',', '{', '}', ':']).next();
            let language = language.unwrap_or_default().to_lowercase();
            return Some((language, CodeTerminator::Fence(fence_char, count, 0)));
        }
    }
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
    let language = language.chars().take_while(|ch| ch.is_alphanumeric());
    Some((
        language.collect::<String>().to_lowercase(),
        CodeTerminator::Shortcode(end),
    ))
}

fn closes_code_block(end: &CodeTerminator, line: &str) -> bool {
    match end {
        CodeTerminator::Fence(fence_char, min_len, _) => {
            let count = line.chars().take_while(|ch| ch == fence_char).count();
            count >= *min_len && line[count..].trim().is_empty()
        }
        CodeTerminator::Shortcode(end) => {
            let inner = line.strip_prefix("{{").or_else(|| line.strip_prefix('{'));
            let inner = inner.map(|inner| inner.trim_start_matches(['<', '%', ' ']));
            inner.is_some_and(|inner| inner.starts_with(end))
        }
    }
}
