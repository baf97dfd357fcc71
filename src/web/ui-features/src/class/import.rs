//! Turns pasted text and chosen files into inputs for the table. Every link, line and file becomes
//! one input, so that nothing is dropped without a word.

use wasm_bindgen::JsValue;

use crate::{i18n::FeatureStrings as _, share};
use gradebook::{Input, Message};
use session::{homework::Homework, sheet::Submission};
use ui_base::{
    i18n::{Language, Strings},
    platform::{
        file_upload,
        route::{HOMEWORK_PREFIX, SHEET_PREFIX},
    },
};
use units::{decode_text_file, strip_ansi_escapes};

/// The number of characters that are kept of the text around a link.
const MAX_LABEL_CHARS: usize = 60;

/// UTF-16 doubles the size of a file.
const MAX_FILE_BYTES: usize = 4 * Homework::MAX_BYTES;

pub(super) fn message(text: impl Fn(&'static Strings) -> String) -> Message {
    [Language::En, Language::Zh].map(|language| text(language.strings()))
}

pub(super) fn has_submission_link(text: &str) -> bool {
    text.contains(SHEET_PREFIX) || text.contains(HOMEWORK_PREFIX)
}

/// A link, or a line without one.
#[derive(Debug, PartialEq, Eq)]
enum Piece<'a> {
    Submission {
        /// The percent-encoded name in a homework link.
        name: &'a str,
        payload: &'a str,
        /// The lines below the link that may be its continuation, because email wraps long lines.
        continuation: Vec<&'a str>,
    },
    SessionLink,
    OtherLink,
    Text,
}

const fn is_payload_char(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || matches!(ch, '-' | '_')
}

/// Returns the `v1,…` payload at the start of `text`, without the punctuation after it.
fn leading_payload(text: &str) -> &str {
    let data = text.find(',').map_or(0, |comma| comma + 1);
    &text[..text[data..]
        .find(|ch| !is_payload_char(ch))
        .map_or(text.len(), |end| data + end)]
}

/// Returns the submissions in a word. A CSV line, or pasting twice, can put several links in one.
fn submissions_in(word: &str) -> Vec<Piece<'_>> {
    let parse = |(start, _)| {
        let fragment = &word[start..];
        let (name, rest) = match fragment.strip_prefix(HOMEWORK_PREFIX) {
            Some(rest) => rest.split_once('/').unwrap_or((rest, "")),
            None => ("", fragment.strip_prefix(SHEET_PREFIX)?),
        };
        let mut payload = leading_payload(rest);
        if rest[payload.len()..].starts_with("://") {
            let schemes = ["https", "http", "file"].into_iter();
            payload = schemes
                .filter_map(|scheme| payload.strip_suffix(scheme))
                .next()
                .unwrap_or(payload);
        }
        Some(Piece::Submission {
            name,
            payload,
            continuation: Vec::new(),
        })
    };
    word.match_indices('#').filter_map(parse).collect()
}

/// Splits pasted text into pieces, each with the words that surround it on its line.
fn split_into_pieces(text: &str) -> Vec<(String, Piece<'_>)> {
    let mut pieces: Vec<(String, Piece<'_>)> = Vec::new();
    let mut follows_link = false;
    for line in text.lines().map(str::trim) {
        if let Some((_, Piece::Submission { continuation, .. })) = pieces.last_mut()
            && follows_link
            && !line.is_empty()
            && line.chars().all(is_payload_char)
        {
            continuation.push(line);
            continue;
        }
        let is_link = |word: &&str| {
            word.contains("://") || word.contains("#v1,") || has_submission_link(word)
        };
        let (links, words): (Vec<&str>, Vec<&str>) = line.split_whitespace().partition(is_link);
        let label = words.join(" ");
        follows_link = !links.is_empty();
        if links.is_empty() && !line.is_empty() {
            pieces.push((label.clone(), Piece::Text));
        }
        for link in links {
            let submissions = submissions_in(link);
            if submissions.is_empty() {
                let kind = if link.contains("#v1,") {
                    Piece::SessionLink
                } else {
                    Piece::OtherLink
                };
                pieces.push((format!("{label} {link}"), kind));
            }
            pieces.extend(submissions.into_iter().map(|piece| (label.clone(), piece)));
        }
    }
    pieces
}

/// Decodes a link, adding continuation lines until it is whole. Returns its text and the unused lines.
async fn decode_link<'a>(
    payload: &str,
    continuation: &'a [&'a str],
) -> (Option<String>, &'a [&'a str]) {
    let mut payload = payload.to_owned();
    for used in 0..=continuation.len() {
        if let Some(text) = share::decode_fragment(&payload).await {
            return (Some(text), &continuation[used..]);
        }
        payload += continuation.get(used).unwrap_or(&"");
    }
    (None, continuation)
}

/// Splits a chat or an email before each submission's text, and after its checksum.
fn split_before_headers(text: &str) -> Vec<&str> {
    let (mut parts, mut start, mut offset, mut is_inside) = (Vec::new(), 0, 0, false);
    for line in text.split_inclusive('\n') {
        // A chat app may put the sender's name before the first line.
        let header = ["etcdscope homework ", "etcdscope sheet "].map(|header| line.find(header));
        let at = header[0]
            .or(header[1])
            .filter(|at| line[*at..].split_whitespace().count() == 3);
        if let Some(at) = at.filter(|_| !line.trim_start().starts_with('|')) {
            parts.push(&text[start..offset]);
            (start, is_inside) = (offset + at, true);
        }
        offset += line.len();
        if is_inside && line.trim_start().starts_with("checksum ") {
            parts.push(&text[start..offset]);
            (start, is_inside) = (offset, false);
        }
    }
    parts.push(&text[start..]);
    parts.retain(|part| !part.trim().is_empty());
    parts
}

/// Reads any number of submissions and links. A submission's own file is read whole.
pub(super) async fn read_text(file_name: &str, text: &str) -> Vec<Input> {
    if !file_name.is_empty() && !file_name.to_ascii_lowercase().ends_with(".txt")
        || text.trim().is_empty()
    {
        return read_part(file_name, text).await;
    }
    let mut inputs = Vec::new();
    let parts = split_before_headers(text);
    for part in &parts {
        inputs.extend(read_part(file_name, part).await);
    }
    // The chat around a submission's text is no failed submission, unless it has lines of one.
    let no_link = Err(message(|strings| strings.teaching().no_link.to_owned()));
    inputs.retain(|input| {
        parts.len() == 1 || input.content != no_link || input.label.starts_with('|')
    });
    inputs
}

/// Reads the text of one submission, or else any number of links.
async fn read_part(file_name: &str, text: &str) -> Vec<Input> {
    let input = |label: &str, content| {
        let label = label.trim();
        let ellipsis = (label.chars().count() > MAX_LABEL_CHARS).then_some('…');
        let label = label
            .chars()
            .take(MAX_LABEL_CHARS)
            .chain(ellipsis)
            .collect();
        Input {
            file_name: file_name.to_owned(),
            label,
            student: String::new(),
            content,
        }
    };
    let has_header = text
        .trim_start()
        .get(..10)
        .is_some_and(|start| start.eq_ignore_ascii_case("etcdscope "));
    let is_lesson = file_name.to_ascii_lowercase().ends_with(".story");
    if has_header
        || is_lesson
        || (!file_name.is_empty() && !text.contains("://") && !has_submission_link(text))
    {
        return vec![input("", Ok(strip_ansi_escapes(text).into_owned()))];
    }
    let problem = |text: fn(&'static Strings) -> &'static str| {
        Err(message(|strings| text(strings).to_owned()))
    };
    let mut inputs = Vec::new();
    for (label, piece) in split_into_pieces(text) {
        match piece {
            Piece::Text => {
                inputs.push(input(&label, problem(|strings| strings.teaching().no_link)));
            }
            Piece::SessionLink => inputs.push(input(
                &label,
                problem(|strings| strings.teaching().session_link),
            )),
            Piece::OtherLink => inputs.push(input(
                &label,
                problem(|strings| strings.teaching().other_link),
            )),
            Piece::Submission {
                name,
                payload,
                continuation,
            } => {
                let (text, unused) = decode_link(payload, &continuation).await;
                inputs.push(match text {
                    Some(text) => input(&label, Ok(text)),
                    None => {
                        let name = js_sys::decode_uri_component(name)
                            .map_or_else(|_| name.to_owned(), String::from);
                        Input {
                            student: name.chars().take(Submission::NAME_MAX).collect(),
                            ..input(&label, problem(|strings| strings.teaching().broken_link))
                        }
                    }
                });
                inputs.extend(
                    unused
                        .iter()
                        .map(|line| input(line, problem(|strings| strings.teaching().no_link))),
                );
            }
        }
    }
    inputs
}

/// Reads the files of a file input or a drop. From a directory, hidden files are ignored, and files
/// of other types are listed as skipped.
pub(super) async fn read_files(files: Vec<JsValue>, is_directory: bool) -> Vec<Input> {
    let mut inputs = Vec::new();
    for file in files {
        let file_name = file_upload::file_name(&file);
        let has_extension = |extension| file_name.to_ascii_lowercase().ends_with(extension);
        let text = if !is_directory
            || [".homework", ".sheet", ".story", ".txt"]
                .into_iter()
                .any(has_extension)
        {
            match file_upload::read_file(&file, MAX_FILE_BYTES).await {
                Some((_, bytes)) => decode_text_file(&bytes)
                    .map_err(|reason| message(|strings| strings.language.localize(&reason))),
                None => Err(message(|strings| strings.teaching().too_large.to_owned())),
            }
        } else if file_name.starts_with('.') {
            continue;
        } else {
            Err(message(|strings| {
                strings.teaching().skipped_file.to_owned()
            }))
        };
        match text {
            Ok(text) => inputs.extend(read_text(&file_name, &text).await),
            Err(problem) => inputs.push(Input {
                file_name,
                label: String::new(),
                student: String::new(),
                content: Err(problem),
            }),
        }
    }
    inputs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pasted_chat_is_split_into_submissions() {
        let homework = "etcdscope homework 2\nname A\n| etcdscope 7\nchecksum 1\n";
        let sheet = "etcdscope sheet 1\nexplanation a\n| etcdscope sheet 1\n";
        let chat = format!("王小明: {homework}thanks\n\n{homework}{sheet}");
        assert_eq!(
            split_before_headers(&chat),
            [homework, "thanks\n\n", homework, sheet]
        );
    }

    #[test]
    fn every_pasted_link_and_line_becomes_a_piece() {
        let text = "Ada: <https://x.org/#homework-Ada%20L/v1,abc>.\r\n\n\
                    https://x.org/#sheet-v1,de\nfg\n\n\
                    thanks\n\
                    https://x.org/#v1,abc https://x.org/?homework=txn\n\
                    https://x.org/#sheet-v1,onehttps://x.org/#homework-Bo";
        let submission = |name, payload, continuation: &[&'static str]| Piece::Submission {
            name,
            payload,
            continuation: continuation.to_vec(),
        };
        let (labels, pieces): (Vec<String>, Vec<Piece<'_>>) =
            split_into_pieces(text).into_iter().unzip();
        assert_eq!(
            pieces,
            [
                submission("Ada%20L", "v1,abc", &[]),
                submission("", "v1,de", &["fg"]),
                Piece::Text,
                Piece::SessionLink,
                Piece::OtherLink,
                submission("", "v1,one", &[]),
                submission("Bo", "", &[]),
            ]
        );
        assert_eq!(labels[..3], ["Ada:", "", "thanks"]);
    }
}
