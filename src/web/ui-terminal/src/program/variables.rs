//! The variables of a paused goroutine. Each shows what matters on one line, and expands on request.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::{GoroutineSnapshot, VariableSnapshot};
use ui_base::i18n::Strings;
use units::Set;

/// A longer value can be expanded.
const SUMMARY_CHARS_MAX: usize = 60;

/// The number of characters of a value that stand beside the current line.
const INLINE_CHARS_MAX: usize = 32;

/// Returns each character of a formatted value, with whether it is outside a string.
fn classify(value: &str) -> impl Iterator<Item = (char, bool)> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    value.chars().map(move |character| {
        let was_quoted = is_quoted;
        is_quoted ^= character == '"' && !is_escaped;
        is_escaped = is_quoted && character == '\\' && !is_escaped;
        (character, !was_quoted && !is_quoted)
    })
}

pub(super) fn summarize(value: &str) -> String {
    value
        .chars()
        .take(SUMMARY_CHARS_MAX)
        .chain(value.chars().nth(SUMMARY_CHARS_MAX).map(|_| '…'))
        .collect()
}

/// Returns a value as it stands beside the current line: whole, or else with the fields that fit. Returns `None`
/// for a value that shows only its type, as a client, a context or a channel does.
pub(super) fn shorten(value: &str) -> Option<String> {
    let bare = value.trim_start_matches(['&', '*']);
    let is_type =
        bare.starts_with(char::is_alphabetic) && bare.contains('.') && !bare.contains('{');
    if is_type || bare.starts_with("{…") {
        return None;
    }
    if value.chars().count() <= INLINE_CHARS_MAX {
        return Some(value.to_owned());
    }
    let start: Vec<(char, bool)> = classify(value).take(INLINE_CHARS_MAX + 1).collect();
    let end = start.iter().rposition(|each| *each == (' ', true))?;
    let fields: String = start[..end].iter().map(|each| each.0).collect();
    Some(format!("{fields} …"))
}

/// Puts each field and element on its own line.
fn indent(value: &str) -> String {
    let (mut text, mut depth) = (String::new(), 0_usize);
    for (character, is_code) in classify(value) {
        let new_line = |depth: usize| format!("\n{}", "  ".repeat(depth));
        match character {
            '{' | '[' if is_code => {
                depth += 1;
                text.extend([character.to_string(), new_line(depth)]);
            }
            '}' | ']' if is_code => {
                depth = depth.saturating_sub(1);
                text.extend([new_line(depth), character.to_string()]);
            }
            ' ' if is_code && depth > 0 => text.push_str(&new_line(depth)),
            _ => text.push(character),
        }
    }
    text
}

/// `expanded` has the keys of the open variables. They stay open across steps, during which the list is not drawn.
pub(super) fn render_variables(
    routine: &GoroutineSnapshot,
    words: &Strings,
    expanded: &Rc<RefCell<Set<String>>>,
) -> Html {
    let render = |VariableSnapshot { name, text, line }: &VariableSnapshot| {
        let (summary, key) = (summarize(text), format!("{name} {line}"));
        let content = html! { <><b>{ name }</b>{ " = " }{ &summary }</> };
        let (open, (expanded, own)) = (
            expanded.borrow().contains(&key),
            (expanded.clone(), key.clone()),
        );
        let ontoggle = move |event: Event| match event
            .target_unchecked_into::<web_sys::Element>()
            .has_attribute("open")
        {
            true => expanded.borrow_mut().insert(own.clone()),
            false => _ = expanded.borrow_mut().remove(&own),
        };
        match summary == *text {
            true => html! { <p {key}>{ content }</p> },
            false => {
                html! { <details {key} {open} {ontoggle}><summary>{ content }</summary><pre>{ indent(text) }</pre></details> }
            }
        }
    };
    html! {
        if !routine.values.is_empty() {
            // The newest variable is the one that the last step has set.
            <div class="program-values" role="group" aria-label={words.program().variables} tabindex="0">{ for routine.values.iter().rev().map(render) }</div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{indent, shorten};

    #[test]
    fn a_long_value_keeps_the_fields_that_fit_beside_the_code() {
        let lease = "&{ID:7587869753155676417 TTL:5 Error:\"\" Header:&{Revision:3}}";
        assert_eq!(
            shorten(lease).as_deref(),
            Some("&{ID:7587869753155676417 TTL:5 …")
        );
        assert_eq!(shorten("21").as_deref(), Some("21"));
        assert_eq!(shorten("*clientv3.Client"), None);
    }

    #[test]
    fn indenting_leaves_strings_whole() {
        assert_eq!(
            indent(r#"&{Key:"a {\" b" Ids:[1 2]}"#),
            "&{\n  Key:\"a {\\\" b\"\n  Ids:[\n    1\n    2\n  ]\n}"
        );
    }
}
