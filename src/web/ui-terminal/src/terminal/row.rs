//! One line of the console: a command, or a line of its output.

use std::ops::Range;

use yew::prelude::*;

use super::wrap::{Keep, render_parts_keeping_words_whole};
use crate::i18n::TerminalStrings as _;
use session::view::{Line, LineKind};
use ui_base::{
    components::{Button, Size},
    drawing::spotlight::use_spotlight,
    i18n::Strings,
};
use ui_host::follow::{SharedSelection, Subject};

/// The number of characters of a line rendered until the user expands it. A value can be megabytes
/// long.
const MAX_INITIAL_CHARS: usize = 1_000;

/// The column at which descriptions start in `help` and `help sim`, and in `help goreman`.
const HELP_DESCRIPTION_COLUMNS: [usize; 2] = [25, 30];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub line: Line,
    /// The shell's name.
    pub shell: AttrValue,
    /// Whether the shell takes Go statements.
    #[prop_or_default]
    pub go: bool,
    /// The name to show before a command.
    #[prop_or_default]
    pub client: Option<AttrValue>,
    /// Whether the line belongs to the selected request, which every panel highlights.
    #[prop_or_default]
    pub followed: bool,
    /// The lowercase search term, or an empty string if there is no search.
    pub find: AttrValue,
    /// The localized text to display instead of the line's original text.
    pub told: Option<AttrValue>,
    /// Whether screen readers should skip announcing the line.
    #[prop_or_default]
    pub quiet: bool,
    /// Whether the line is the current search match.
    #[prop_or_default]
    pub found: bool,
    /// Whether the line is later than the simulated time being viewed. This happens to a command
    /// that rewinds time.
    #[prop_or_default]
    pub later: bool,
    #[prop_or_default]
    pub margin: Html,
    pub words: &'static Strings,
}

/// One row of the transcript.
#[component]
pub(super) fn Row(props: &Props) -> Html {
    let show_all = use_state(|| false);
    let line = &props.line;
    let spotlight = use_spotlight();
    let spot = spotlight
        .highlighted_text(&props.shell, line.id)
        .map(str::to_ascii_lowercase);
    let find = spot
        .as_deref()
        .filter(|_| props.find.is_empty())
        .unwrap_or(&props.find);
    let (head, rest) = truncate_line(props.told.as_deref().unwrap_or(&line.text), *show_all);
    let show = Callback::from(move |_: MouseEvent| show_all.set(true));
    // Programs print English, while the app's own messages use the UI language.
    let ui_language = props.words.language.tag();
    let lang = if props.told.is_some() {
        ui_language
    } else {
        "en"
    };
    html! {
        <div class="row" data-kind={kind_css_name(line.kind)}
            aria-live={props.quiet.then_some("off")}
            data-event={matches!(line.text.as_str(), "PUT" | "DELETE").then_some("true")}
            data-found={props.found.then_some("here")}
            data-table={is_table_line(line).then_some("true")}
            data-log={is_go_log_line(line).then_some("true")}
            data-spot={spot.is_some().then_some("true")}
            data-later={props.later.then_some("true")}
            data-followed={props.followed.then_some("true")}>
            <span class="text" {lang} data-decoded={matches!(line.kind, LineKind::Out | LineKind::Err).then(|| super::escapes::decode_escapes(head)).flatten()}>
                { render_line_text(props, head, find) }
                if rest > 0 {
                    <Button size={Size::Small} lang={ui_language} onclick={show}>
                        { (props.words.terminal().show_more_characters)(rest) }
                    </Button>
                }
            </span>
            { props.margin.clone() }
        </div>
    }
}

/// Whether the line is part of a table printed by `-w table`.
pub(super) fn is_table_line(line: &Line) -> bool {
    // etcdctl 3.5 draws tables with ASCII, and 3.7 with box-drawing characters.
    let prefixes = ["+--", "| ", "┌", "│", "├", "└"];
    line.kind == LineKind::Out && prefixes.iter().any(|text| line.text.starts_with(text))
}

/// Whether the line looks like output of Go's `log` package, which goes to stderr but is rarely an
/// error.
fn is_go_log_line(line: &Line) -> bool {
    let pattern = "0000/00/00 00:00:00 ";
    let fits = |(byte, expected): (u8, u8)| match expected {
        b'0' => byte.is_ascii_digit(),
        expected => byte == expected,
    };
    line.kind == LineKind::Err
        && line.text.len() >= pattern.len()
        && line.text.bytes().zip(pattern.bytes()).all(fits)
}

/// Truncates a long line, unless `show_all` is set. Returns the part to render and the number of
/// omitted characters.
fn truncate_line(text: &str, show_all: bool) -> (&str, usize) {
    if show_all || text.len() <= MAX_INITIAL_CHARS {
        return (text, 0);
    }
    match text.char_indices().nth(MAX_INITIAL_CHARS) {
        Some((at, _)) => (&text[..at], text[at..].chars().count()),
        None => (text, 0),
    }
}

/// Returns the `data-kind` attribute value for a line kind, which the style sheet uses.
fn kind_css_name(kind: LineKind) -> &'static str {
    match kind {
        LineKind::Command => "command",
        LineKind::Out => "out",
        LineKind::Err => "err",
        LineKind::Input => "input",
        LineKind::Interrupt => "interrupt",
        LineKind::World => "world",
        LineKind::Note => "note",
    }
}

/// Renders a line's text with search matches marked. In a command, the program and subcommand are
/// highlighted.
fn render_line_text(props: &Props, text: &str, find: &str) -> Html {
    let matches = find_match_ranges(text, find);
    let part = |start: usize, part: &str, keep| {
        let render = |range: Range<usize>| {
            highlight_matches(text, start + range.start..start + range.end, &matches)
        };
        render_parts_keeping_words_whole(part, keep, &render)
    };
    if props.line.kind != LineKind::Command {
        if let Some(start) = help_description_start(text) {
            return html! {
                <>
                    <span class="help-term">{ part(0, &text[..start], Keep::Flags) }</span>
                    <span class="help-text">{ part(start, &text[start..], Keep::Flags) }</span>
                </>
            };
        }
        // A table scrolls instead of wrapping.
        return match is_table_line(&props.line) {
            true => highlight_matches(text, 0..text.len(), &matches),
            false => part(0, text, Keep::Flags),
        };
    }
    // Generated content shows the client's name, so that it is not copied with the command.
    let sign =
        |text| html! { <i class="prompt-sign" data-name={props.client.clone()}>{ text }</i> };
    if props.go {
        let code = highlight_matches(text, 0..text.len(), &matches);
        return html! { <>{ sign("go> ") }{ code }</> };
    }
    let mut end = 0;
    let words = split_for_highlighting(text)
        .into_iter()
        .map(|(class, words)| {
            let start = end;
            end += words.len();
            html! { <span {class}>{ part(start, words, Keep::Words) }</span> }
        });
    html! { <>{ sign("$ ") }{ for words }</> }
}

/// If the line is laid out like a row of `help`, returns the offset of its second column. A narrow
/// terminal puts that column below the first.
fn help_description_start(text: &str) -> Option<usize> {
    let start = text.rfind("  ")? + 2;
    let has_two_columns = !text[..start].trim().contains("  ") && !text.contains(['|', '│']);
    (HELP_DESCRIPTION_COLUMNS.contains(&start) && has_two_columns).then_some(start)
}

/// Returns the byte ranges where a lowercase search term occurs in the text, ignoring ASCII case.
fn find_match_ranges(text: &str, term: &str) -> Vec<Range<usize>> {
    if term.is_empty() {
        return Vec::new();
    }
    let lowercase = text.to_ascii_lowercase();
    let starts = lowercase.match_indices(term).map(|(start, _)| start);
    starts.map(|start| start..start + term.len()).collect()
}

/// Renders a range of the text with the search matches marked. A match may extend beyond the range.
fn highlight_matches(text: &str, range: Range<usize>, matches: &[Range<usize>]) -> Html {
    let mut parts: Vec<Html> = Vec::new();
    let mut from = range.start;
    for found in matches {
        let (start, end) = (found.start.max(from), found.end.min(range.end));
        if start < end {
            parts.push(html! { <>{ &text[from..start] }<mark>{ &text[start..end] }</mark></> });
            from = end;
        }
    }
    parts.push(html! { &text[from..range.end] });
    parts.into_iter().collect()
}

/// Splits a command into its program, subcommand and remainder, each with a CSS class. The parts
/// concatenate to the original command.
fn split_for_highlighting(text: &str) -> Vec<(&'static str, &str)> {
    let mut parts = Vec::new();
    let mut rest = text;
    for class in ["program", "verb"] {
        let start = rest.len() - rest.trim_start().len();
        let end = rest[start..]
            .find(char::is_whitespace)
            .map_or(rest.len(), |count| start + count);
        let word = &rest[start..end];
        if class == "program" && !matches!(word, "etcdctl" | "sim" | "goreman") {
            continue;
        }
        if word.is_empty() || word.starts_with('-') {
            break;
        }
        parts.push(("space", &rest[..start]));
        parts.push((class, word));
        rest = &rest[end..];
    }
    parts.push(("words", rest));
    parts.retain(|(_, text)| !text.is_empty());
    parts
}

/// Renders the button that names a line's revision or log entry, and traces it through every panel.
pub(super) fn render_trace_tag(
    line: &Line,
    shell: &str,
    follow: &SharedSelection,
    words: &Strings,
) -> Option<Html> {
    let (did, strings) = (line.did.as_deref()?, words.terminal());
    let (text, title) = match (did.revision, did.index) {
        (Some(revision), _) if line.kind != LineKind::Command => (
            format!("rev {revision}"),
            (strings.event_revision)(revision),
        ),
        (Some(revision), _) => (format!("rev {revision}"), (strings.made_revision)(revision)),
        (None, index) => ((strings.entry)(index?.0), (strings.made_entry)(index?.0)),
    };
    let is_followed = follow.trace.has_line(shell, line.id);
    let target = (!is_followed).then(|| Subject::Line {
        shell: shell.to_owned(),
        line: line.id,
    });
    let onclick = follow.select.reform(move |_: MouseEvent| target.clone());
    // The arrow keys reach it from the newest command's margin.
    Some(html! {
        <button type="button" class="tag" {title} {onclick} aria-live="off" aria-current={is_followed.then_some("true")}
            tabindex={if is_followed { "0" } else { "-1" }} data-line={format!("{shell}/{}", line.id)}>{ text }</button>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn highlighted_parts_concatenate_to_the_original_command() {
        for line in [
            "etcdctl put hello world",
            "  put  k v ",
            "etcdctl --endpoints=x get k",
            "",
            "   ",
            "sim kill infra1",
            "你好 世界",
        ] {
            let joined: String = split_for_highlighting(line)
                .into_iter()
                .map(|(_, text)| text)
                .collect();
            assert_eq!(joined, line);
        }
        assert_eq!(split_for_highlighting("etcdctl put k")[2], ("verb", "put"));
        assert_eq!(split_for_highlighting("get k")[0], ("verb", "get"));
    }

    #[test]
    fn long_line_is_truncated_at_a_char_boundary() {
        let long = "好".repeat(MAX_INITIAL_CHARS + 7);
        let (head, rest) = truncate_line(&long, false);
        assert_eq!((head.chars().count(), rest), (MAX_INITIAL_CHARS, 7));
        assert_eq!(truncate_line(&long, true).1, 0);
    }
}
