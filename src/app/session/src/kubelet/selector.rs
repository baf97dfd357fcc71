//! Kubernetes label selectors, as in `kubectl get -l` (`apimachinery/pkg/labels/selector.go`).

use serde_json::Value;

/// One of the comma-separated conditions of a selector.
pub(super) struct Requirement<'a> {
    key: &'a str,
    /// The label must have one of these values. With `None`, it only has to exist.
    values: Option<Vec<&'a str>>,
    is_negated: bool,
}

/// Parses a selector. Returns `None` if it is invalid, or compares numbers with `<` or `>`.
pub(super) fn parse_selector(text: &str) -> Option<Vec<Requirement<'_>>> {
    if text.trim().is_empty() {
        return Some(Vec::new());
    }
    let mut is_in_set = false;
    let parts = text.split(|ch| {
        is_in_set = ch == '(' || (is_in_set && ch != ')');
        ch == ',' && !is_in_set
    });
    parts.map(|part| Requirement::parse(part.trim())).collect()
}

fn is_label_value(text: &str) -> bool {
    let punctuation = ['-', '_', '.'];
    text.trim_matches(punctuation) == text
        && text
            .chars()
            .all(|ch| ch.is_ascii_alphanumeric() || punctuation.contains(&ch))
}

impl<'a> Requirement<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (key, values, is_negated) = if let Some((head, set)) = text.split_once('(') {
            let (key, operator @ ("in" | "notin")) = head.trim_end().rsplit_once(' ')? else {
                return None;
            };
            (key, Some(set.strip_suffix(')')?), operator == "notin")
        } else if let Some((key, value)) = text.split_once("!=") {
            (key, Some(value), true)
        } else if let Some((key, value)) = text.split_once("==").or_else(|| text.split_once('=')) {
            (key, Some(value), false)
        } else {
            (
                text.strip_prefix('!').unwrap_or(text),
                None,
                text.starts_with('!'),
            )
        };
        let key = key.trim();
        let values: Option<Vec<_>> =
            values.map(|values| values.split(',').map(str::trim).collect());
        let is_valid = key
            .splitn(2, '/')
            .all(|part| !part.is_empty() && is_label_value(part))
            && values.iter().flatten().all(|value| is_label_value(value));
        is_valid.then_some(Self {
            key,
            values,
            is_negated,
        })
    }

    pub(super) fn matches(&self, labels: &Value) -> bool {
        let is_listed = |value| {
            self.values
                .as_ref()
                .is_none_or(|values| values.contains(&value))
        };
        labels[self.key].as_str().is_some_and(is_listed) != self.is_negated
    }
}
