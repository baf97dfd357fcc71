//! Indents a JSON value for reading, without changing or reordering its tokens.

/// An object or array whose compact form is no longer than this stays on one line.
const INLINE_BYTES_MAX: usize = 32;
/// Deeper nesting is not indented further, so that the text grows linearly.
const DEPTH_MAX: usize = 12;

/// Splits JSON into strings, punctuation and other words. Returns `None` for an unterminated string.
fn tokens(mut text: &str) -> Option<Vec<&str>> {
    let mut tokens = Vec::new();
    while let Some(first) = text.chars().next() {
        let mut is_escaped = false;
        let length = match first {
            '"' => {
                2 + text[1..].find(|ch| {
                    let is_end = ch == '"' && !is_escaped;
                    is_escaped = ch == '\\' && !is_escaped;
                    is_end
                })?
            }
            '{' | '}' | '[' | ']' | ',' | ':' | ' ' => 1,
            _ => text
                .find(['{', '}', '[', ']', ',', ':', ' ', '"'])
                .unwrap_or(text.len()),
        };
        let (token, rest) = text.split_at(length);
        tokens.extend((token != " ").then_some(token));
        text = rest;
    }
    Some(tokens)
}

/// Whether the object or array that starts `tokens` fits on one line.
fn is_short(tokens: &[&str]) -> bool {
    let (mut depth, mut length) = (0, 0);
    for token in tokens {
        length += token.len();
        depth += i32::from(matches!(*token, "{" | "[")) - i32::from(matches!(*token, "}" | "]"));
        if length > INLINE_BYTES_MAX || depth == 0 {
            break;
        }
    }
    length <= INLINE_BYTES_MAX
}

/// Returns `None` unless `value` is one line that has the brackets and words of a JSON object or array.
pub fn indent_json(value: &[u8]) -> Option<String> {
    let text = str::from_utf8(value)
        .ok()
        .filter(|text| text.starts_with(['{', '[']) && !text.contains('\n'))?;
    let tokens = tokens(text)?;
    // The closing bracket of each open one, and whether its items get a line each.
    let mut open: Vec<(&str, bool)> = Vec::new();
    let mut indented = String::new();
    let new_line = |depth: usize| format!("\n{}", "  ".repeat(depth.min(DEPTH_MAX)));
    for (index, &token) in tokens.iter().enumerate() {
        let breaks = open
            .last()
            .map_or((index == 0).then_some(false), |(_, breaks)| Some(*breaks))?;
        match token {
            "{" | "[" => {
                let breaks = !is_short(&tokens[index..]);
                open.push((if token == "{" { "}" } else { "]" }, breaks));
                indented.extend([
                    token,
                    &if breaks {
                        new_line(open.len())
                    } else {
                        String::new()
                    },
                ]);
            }
            "}" | "]" => {
                open.pop().filter(|(closing, _)| *closing == token)?;
                indented.extend([
                    &if breaks {
                        new_line(open.len())
                    } else {
                        String::new()
                    },
                    token,
                ]);
            }
            "," if breaks => indented.extend([",", &new_line(open.len())]),
            "," | ":" => indented.extend([token, " "]),
            _ if token.starts_with('"') || matches!(token, "true" | "false" | "null") => {
                indented += token;
            }
            _ if token.bytes().all(|byte| b"0123456789+-.eE".contains(&byte)) => indented += token,
            _ => return None,
        }
    }
    open.is_empty().then_some(indented)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_json_gets_a_line_for_each_field() {
        let value = br#"{"db":{"host":"a,\"b}","id":18446744073709551615},"flags":[1, 2]}"#;
        let expected = "{\n  \"db\": {\n    \"host\": \"a,\\\"b}\",\n    \"id\": 18446744073709551615\n  },\n  \"flags\": [1, 2]\n}";
        assert_eq!(indent_json(value).as_deref(), Some(expected));
    }

    #[test]
    fn other_text_is_left_alone() {
        for text in [
            "",
            "plain",
            "[error] disk full",
            "{\"a\":1",
            "{\"a\":\"b}",
            "[1]]",
            "[1] [2]",
            "{a:1}",
            "[1}",
        ] {
            assert_eq!(indent_json(text.as_bytes()), None, "{text}");
        }
    }
}
