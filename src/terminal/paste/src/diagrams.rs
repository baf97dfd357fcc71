//! Recognizes diagrams and pseudocode, whose lines may start with a shell keyword or a program's name.

use super::{
    classify::{LineClass, has_command_syntax},
    lines::{Line, split_lines},
    words::{strip_comment, unquoted_chars},
};

fn is_arrow(word: &str) -> bool {
    let is_stroke = |ch: char| matches!(ch, '\u{2190}'..='\u{21ff}' | '\u{2500}'..='\u{25ff}' | '\u{2794}'..='\u{27ff}');
    word.contains(is_stroke)
        || ["->", "=>", "<-"].iter().any(|arrow| {
            word.contains(arrow) && word.trim_matches(['-', '=', '<', '>', '+', '|']).is_empty()
        })
}

/// Whether a line starts like a compound command, but neither it nor the `rest` of the text is shell syntax.
fn is_pseudocode(text: &str, rest: &[Line<'_>]) -> bool {
    let (opening, closing) = match text.split_whitespace().next() {
        Some("if") => ("then", "fi"),
        Some("for" | "while" | "until") => ("do", "done"),
        Some("case") => ("in", "esac"),
        _ => return false,
    };
    let has_keyword = |text: &str, keyword: &str| {
        text.split(';')
            .any(|part| part.split_whitespace().next() == Some(keyword))
    };
    // The body of an unfinished script must not run without its condition.
    !text.contains('$')
        && !text.contains("etcdctl ")
        && !has_keyword(text, opening)
        && !rest
            .iter()
            .take(MAX_LINES_TO_CLOSING)
            .any(|line| has_keyword(&line.text, closing))
        && rest.get(1).is_none_or(|next| next.text.trim() != opening)
}

/// The number of lines that are searched for the end of a compound command.
const MAX_LINES_TO_CLOSING: usize = 300;

/// Whether the first of `lines` belongs to a diagram or to pseudocode. `class` is its classification.
pub(super) fn starts_with_diagram_line(lines: &[Line<'_>], class: LineClass) -> bool {
    let Some(line) = lines.first().filter(|line| line.prompt.is_none()) else {
        return false;
    };
    let text = strip_comment(line.text.trim());
    let unquoted: String = unquoted_chars(text).map(|(_, ch)| ch).collect();
    let mut words = unquoted.split_whitespace();
    if class == LineClass::Command {
        // Later in a command, an arrow may be a value or point to the output.
        return words.nth(1).is_some_and(is_arrow) && !text.starts_with("echo ");
    }
    let is_script = text.contains(['$', ';']) || text.contains("etcdctl ");
    (!is_script && words.any(is_arrow)) || is_pseudocode(text, lines)
}

/// Whether a code block is a diagram or pseudocode, although some of its lines start like commands.
pub fn is_diagram(text: &str) -> bool {
    let (lines, classifier) = split_lines(text);
    let (mut has_diagram_line, mut has_lookalike) = (false, false);
    for (index, line) in lines.iter().enumerate() {
        let class = classifier.classify(&line.text);
        if starts_with_diagram_line(&lines[index..], class) {
            has_diagram_line = true;
        } else if line.has_prompt() || class == LineClass::Command || has_command_syntax(&line.text)
        {
            return false;
        }
        has_lookalike |= class > LineClass::Text;
    }
    has_diagram_line && has_lookalike
}
