//! Labels the successive values of a key. A value that does not fit shows what changed, such as
//! `pool: 10 → 20`. An ellipsis always means that text was cut.

use super::{
    MIN_CHARS, columns_in_width, common_prefix_len, escape, fields::Change, truncate_to_fit,
    word_start,
};
use crate::{drawing::geometry::text::mono_width, i18n::labels::Labels as Words};
use session::model::Row;

/// A column grows to fit a change's old and new value only if that takes at most this many characters.
const WIDENED_CHARS_MAX: usize = 22;

/// The ways to label one value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ValueLabel {
    /// Labels that are used only whole, longest first. The first is the value itself.
    choices: Vec<String>,
    /// The first change, or else the value from the word in which it differs. It can be cut short.
    from_word: String,
    /// The value from the character in which it differs.
    from_difference: String,
    /// The width of a label that names a changed field, at font size 1.
    field_width: Option<f64>,
    is_same_as_previous: bool,
}

impl ValueLabel {
    /// Returns the labels of a key's values, each given with the revision that wrote it, oldest first.
    /// The first `skipped` values get none. A label depends only on its value and on the
    /// [`Row::EARLIER_VALUES_MAX`] values before it, so it says what its own revision changed.
    pub fn for_values(values: &[(u64, &[u8])], skipped: usize, strings: &Words) -> Vec<Self> {
        let label = |(index, &(_, value)): (usize, &(u64, &[u8]))| {
            let earlier = &values[index.saturating_sub(Row::EARLIER_VALUES_MAX)..index];
            let previous = earlier.last().map(|(_, previous)| *previous);
            let mut label = Self::compared_with(value, previous.filter(|other| *other != value));
            if let Some((revision, _)) = earlier.iter().find(|(_, other)| *other == value) {
                let [long, short] = (strings.same_as)(*revision);
                label.field_width = Some(mono_width(&short, 1.0));
                label.choices = vec![escape(value), long, short];
                label.is_same_as_previous = previous == Some(value);
            } else if let Some(previous) = previous {
                label.show_changes(&Change::between(previous, value), strings);
            }
            label
        };
        values.iter().enumerate().skip(skipped).map(label).collect()
    }

    fn compared_with(value: &[u8], previous: Option<&[u8]>) -> Self {
        let shared = previous
            .map_or(0, |other| common_prefix_len(value, other))
            .min(value.len().saturating_sub(1));
        let tail = |start: usize, min: usize| match start > min {
            true => format!("…{}", escape(&value[start..])),
            false => escape(value),
        };
        Self {
            choices: vec![escape(value)],
            from_word: tail(word_start(value, shared, 8), MIN_CHARS),
            from_difference: tail(word_start(value, shared, 0), 0),
            ..Self::default()
        }
    }

    /// Adds the labels that name what changed: all of it, then its first field with a count of the others.
    fn show_changes(&mut self, changes: &[Change], strings: &Words) {
        let labels: Vec<[String; 2]> = changes.iter().map(Change::labels).collect();
        let Some(([long, short], others)) = labels.split_first() else {
            return;
        };
        let [and_more, count] = match others.len() {
            0 => Default::default(),
            more => (strings.more_changes)(more),
        };
        let [long, short] = [long, short].map(|label| format!("{label}{and_more}"));
        let wanted = if long.chars().count() <= WIDENED_CHARS_MAX {
            &long
        } else {
            &short
        };
        self.field_width = Some(mono_width(wanted, 1.0));
        self.from_word.clone_from(&short);
        let all = Vec::from_iter(labels.iter().map(|[long, _]| long.as_str())).join(", ");
        self.choices.extend([all, long, short]);
        self.choices.extend((!others.is_empty()).then_some(count));
    }

    /// Returns the width of the whole value at font size 1.
    pub fn whole_width(&self) -> f64 {
        mono_width(&self.choices[0], 1.0)
    }

    /// Returns the width at font size 1 from which the label names what changed, if it ever does.
    pub const fn field_width(&self) -> Option<f64> {
        self.field_width
    }

    fn fit(&self, width: f64, font: f64) -> Option<String> {
        let whole = self
            .choices
            .iter()
            .find(|choice| mono_width(choice, font) <= width)
            .cloned();
        whole.or_else(|| {
            (columns_in_width(width, font) > MIN_CHARS)
                .then(|| truncate_to_fit(&self.from_word, width, font))
        })
    }
}

/// Fits each label into a width at a font size. A value gets no label if there is too little room,
/// or if its label would be that of a different value next to it.
pub fn fit_value_labels(labels: &[ValueLabel], room: &[(f64, f64)]) -> Vec<Option<String>> {
    let mut texts: Vec<Option<String>> = Vec::new();
    for (label, &(width, font)) in labels.iter().zip(room) {
        let is_distinct = |text: &String| {
            label.is_same_as_previous || texts.last().is_none_or(|last| last.as_ref() != Some(text))
        };
        let text = label.fit(width, font).map(|text| match is_distinct(&text) {
            true => text,
            false => truncate_to_fit(&label.from_difference, width, font),
        });
        texts.push(text.filter(is_distinct));
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::Rng;

    fn fit(values: &[&str], columns: u64) -> Vec<String> {
        let values: Vec<(u64, &[u8])> = (2..)
            .zip(values.iter().map(|value| value.as_bytes()))
            .collect();
        let labels = ValueLabel::for_values(&values, 0, &crate::i18n::labels::EN);
        let room = vec![(mono_width("0", 10.0) * columns as f64 + 0.1, 10.0); labels.len()];
        fit_value_labels(&labels, &room)
            .into_iter()
            .map(Option::unwrap_or_default)
            .collect()
    }

    #[test]
    fn json_that_does_not_fit_shows_its_changed_fields() {
        let values = [
            r#"{"db":"pg-1","pool":20,"debug":false}"#,
            r#"{"db":"pg-1","pool":50,"debug":false}"#,
            r#"{"db":"pg-2","pool":50,"debug":true}"#,
            r#"{"db":"pg-2","pool":50}"#,
            r#"{"db":"pg-1","pool":20,"debug":false}"#,
        ];
        assert_eq!(fit(&values, 40), values);
        assert_eq!(
            fit(&values, 17),
            [
                r#"{"db":"pg-1","po…"#,
                "pool: 20 → 50",
                "db → pg-2, 1 more",
                "− debug: true",
                "same as rev 2"
            ]
        );
        assert_eq!(
            fit(&[r#"{"a":1,"b":2,"c":3}"#, r#"{"a":9,"b":2}"#], 11)[1],
            "2 changes"
        );
        assert_eq!(fit(&values, 9)[..2], [r#"{"db":"p…"#, "pool → 50"]);
    }

    #[test]
    fn new_nested_object_is_labeled_with_a_field_that_has_a_value() {
        let values = [
            r#"{"db":"pg-1","pool":20}"#,
            r#"{"db":"pg-1","pool":20,"flags":{"beta":true}}"#,
        ];
        assert_eq!(fit(&values, 18)[1], "+ flags.beta: true");
    }

    #[test]
    fn plain_text_drops_what_its_versions_share() {
        assert_eq!(
            fit(
                &["state of the pod is Running", "state of the pod is Pending"],
                6
            ),
            ["state…", "…Pend…"]
        );
        assert_eq!(fit(&["a single long value"], 6), ["a sin…"]);
        assert_eq!(fit(&["你好世界你好"], 6), ["你好世…"]);
        assert_eq!(fit(&["a single long value"], 3), [""]);
    }

    #[test]
    fn different_neighbors_never_get_the_same_label() {
        let parts = [
            "1",
            "10",
            "true",
            "\"订单\"",
            "\"订购\"",
            "\"aaaaaaaaaaaaaaaaaaaab\"",
            "\"aaaaaaaaaaaaaaaaaaaac\"",
        ];
        for seed in 0..300 {
            let (mut rng, mut fields) = (Rng::new(seed), ["1"; 4]);
            let mut next = || {
                fields[rng.below(4) as usize] = parts[rng.below(parts.len() as u64) as usize];
                format!(
                    r#"{{"timeout":{},"timeout_ms":{},"a":{{"x":{}}},"b":{{"x":{}}}}}"#,
                    fields[0], fields[1], fields[2], fields[3]
                )
            };
            let values: Vec<String> = (0..8).map(|_| next()).collect();
            let labels = fit(
                &Vec::from_iter(values.iter().map(String::as_str)),
                4 + seed % 20,
            );
            for index in 1..values.len() {
                let is_alike = labels[index] == labels[index - 1] && !labels[index].is_empty();
                assert!(
                    !is_alike || values[index] == values[index - 1],
                    "seed {seed}: {labels:?}"
                );
            }
        }
    }
}
