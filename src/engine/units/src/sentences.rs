//! User-facing messages in English and Chinese. The `sentences!` macro keeps both translations in
//! one table row, next to the type that they describe.

use crate::{Index, Micros, Names, Term};

/// The context for formatting a message: the language, and the names of members and leases.
#[derive(Clone, Copy)]
pub struct Speech<'a> {
    pub chinese: bool,
    /// Without names, a member or a lease is drawn as its ID.
    pub names: Option<&'a Names>,
}

/// A value that can be formatted in English or Chinese, either as a whole message or as an argument
/// of one.
pub trait Say {
    fn say(&self, speech: Speech<'_>) -> String;

    /// Formats the value in Chinese. For a `sentences!` type, `Display` gives the English text.
    fn chinese(&self) -> String {
        self.say(Speech {
            chinese: true,
            ..Speech::ENGLISH
        })
    }
}

/// Implements `Say` and `Display` from a table of message templates. Each row has a variant or
/// pattern, the values for its placeholders, the English template and the Chinese template. A
/// single template is enough if it has no words outside its placeholders.
///
/// ```
/// # use units::{Say as _, sentences};
/// sentences! {
///     /// The outcome of a delete request.
///     #[derive(Debug)]
///     pub enum Outcome;
///
///     Deleted(keys: u64, user: String)
///         "{user} deleted {keys} keys",
///         "{user} 删除了 {keys} 个 key";
///     Kept(by_lease: bool)
///         "kept{by_lease||: its lease lives}",
///         "未删除{by_lease||：租约仍有效}";
/// }
///
/// struct Deletion(Result<(), Outcome>);
///
/// sentences! { Deletion:
///     Self(Err(outcome)) => [outcome] "not done: {outcome}", "没有执行：{outcome}";
///     Self(Ok(())) => "done", "完成";
/// }
///
/// let kept = Deletion(Err(Outcome::Kept(true)));
/// assert_eq!(kept.to_string(), "not done: kept: its lease lives");
/// assert_eq!(kept.chinese(), "没有执行：未删除：租约仍有效");
/// assert_eq!(Outcome::Deleted(2, "root".to_owned()).to_string(), "root deleted 2 keys");
/// ```
///
/// The first form also defines the enum. A variant's fields are its placeholder values, unless the
/// row lists the values in square brackets. The second form matches arbitrary patterns of an
/// existing type.
#[macro_export]
macro_rules! sentences {
    (@say $speech:ident [$($text:literal),+]
        $([$($name:ident $(= $value:expr)?),* $(,)?] $($unused:tt)*)?
    ) => {{
        const _: () = assert!(
            $crate::sentences::fits(&[$($text),+], &[$($(stringify!($name)),*)?]),
            "a place needs a value, a value its place, and words another language"
        );
        $speech.fill(
            &[$($text),+],
            &[$($((stringify!($name), &$crate::sentences!(@value $name $($value)?))),*)?],
        )
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    (
        $(#[$about:meta])* pub enum $kind:ident;
        $(
            $(#[$doc:meta])*
            $variant:ident $(($($value:ident: $type:ty),+ $(,)?))? $([$($said:tt)*])?
                $($text:literal),+;
        )*
    ) => {
        $(#[$about])*
        pub enum $kind {
            $($(#[$doc])* $variant $(($($type),+))?,)*
        }

        $crate::sentences! { $kind:
            $(Self::$variant $(($($value),+))? =>
                $([$($said)*])? $([$($value),+])? $($text),+;)*
        }
    };
    ($kind:ty: $(
        $pattern:pat $(if $guard:expr)? => $([$($said:tt)*])* $($text:literal),+;
    )*) => {
        impl $crate::Say for $kind {
            fn say(&self, speech: $crate::Speech<'_>) -> String {
                match self {
                    $($pattern $(if $guard)? =>
                        $crate::sentences!(@say speech [$($text),+] $([$($said)*])*),)*
                }
            }
        }

        impl std::fmt::Display for $kind {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&$crate::Say::say(self, $crate::Speech::ENGLISH))
            }
        }
    };
}

impl Speech<'_> {
    pub const ENGLISH: Speech<'static> = Speech {
        chinese: false,
        names: None,
    };

    /// Picks the template for the current language from `texts` and fills in its placeholders.
    ///
    /// `{name}` is replaced by the value with that name. `{name|no|yes, {other}}` uses the value as
    /// an index into the alternatives, and picks the last one if the index is too large. Inside a
    /// code span, backticks in a value are replaced by apostrophes.
    #[must_use]
    pub fn fill(self, texts: &[&str], values: &[(&str, &dyn Say)]) -> String {
        let text = if self.chinese {
            texts.last()
        } else {
            texts.first()
        };
        let mut rest = text.copied().unwrap_or_default();
        let (mut output, mut in_code) = (String::new(), false);
        while let Some((before, after)) = rest.split_once('{') {
            output.push_str(before);
            in_code ^= before.matches('`').count() % 2 == 1;
            let mut depth = 1;
            let end = after.find(|ch| {
                depth += i32::from(ch == '{') - i32::from(ch == '}');
                depth == 0
            });
            let (placeholder, after) = after.split_at(end.unwrap_or(after.len()));
            rest = after.strip_prefix('}').unwrap_or_default();
            let mut inner_depth = 0;
            let mut parts = placeholder.split(move |ch| {
                inner_depth += i32::from(ch == '{') - i32::from(ch == '}');
                inner_depth == 0 && ch == '|'
            });
            let name = parts.next();
            let value = values.iter().find(|(value, _)| Some(*value) == name);
            let value = value.map_or_else(String::new, |(_, value)| value.say(self));
            let choices: Vec<&str> = parts.collect();
            let chosen = value.parse::<usize>().unwrap_or_default();
            match choices.get(chosen).or(choices.last()) {
                Some(choice) => output += &self.fill(&[choice], values),
                None if in_code => output += &value.replace('`', "'"),
                None => output += &value,
            }
        }
        output + rest
    }
}

/// Returns whether the templates in `texts` are valid for the value `names`: every placeholder has
/// a value, every value is used, and a template that contains words has a translation.
pub const fn fits(texts: &[&str], mut names: &[&str]) -> bool {
    if let [only] = texts
        && has_letters_outside_placeholders(only.as_bytes())
    {
        return false;
    }
    let mut unmatched = count_placeholders(texts, None);
    while let [name, rest @ ..] = names {
        let uses = count_placeholders(texts, Some(name.as_bytes()));
        if uses == 0 {
            return false;
        }
        unmatched -= uses;
        names = rest;
    }
    unmatched == 0
}

/// Returns whether a template contains ASCII letters outside its placeholder names.
const fn has_letters_outside_placeholders(mut text: &[u8]) -> bool {
    let mut in_name = false;
    while let [byte, rest @ ..] = text {
        in_name = *byte == b'{' || in_name && !matches!(*byte, b'|' | b'}');
        if !in_name && byte.is_ascii_alphabetic() {
            return true;
        }
        text = rest;
    }
    false
}

/// Counts the placeholders in `texts`: those called `name`, or all of them if `name` is `None`.
const fn count_placeholders(mut texts: &[&str], name: Option<&[u8]>) -> usize {
    let mut count = 0;
    while let [text, others @ ..] = texts {
        let mut text = text.as_bytes();
        while let [byte, rest @ ..] = text {
            let is_for = match name {
                Some(name) => placeholder_has_name(rest, name),
                None => true,
            };
            if *byte == b'{' && is_for {
                count += 1;
            }
            text = rest;
        }
        texts = others;
    }
    count
}

const fn placeholder_has_name(placeholder: &[u8], name: &[u8]) -> bool {
    match (placeholder, name) {
        ([b'|' | b'}', ..], []) => true,
        ([byte, placeholder @ ..], [expected, name @ ..]) => {
            *byte == *expected && placeholder_has_name(placeholder, name)
        }
        _ => false,
    }
}

macro_rules! values {
    ($($kind:ty),* => $say:expr) => {
        $(impl Say for $kind {
            fn say(&self, speech: Speech<'_>) -> String {
                let say: fn(&$kind, Speech<'_>) -> String = $say;
                say(self, speech)
            }
        })*
    };
}

values! {
    char, str, String, u32, u64, usize, i32, i64, Index => |value, _| value.to_string()
}
values! { bool => |value, _| u8::from(*value).to_string() }
// Only the number. The template supplies the `t` prefix or the word "term".
values! { Term => |term, _| term.0.to_string() }
// Durations are formatted as whole milliseconds.
values! { Micros => |span, _| span.as_ms().to_string() }

impl<T: Say + ?Sized> Say for &T {
    fn say(&self, speech: Speech<'_>) -> String {
        (**self).say(speech)
    }
}

/// A list to format with a custom separator. The first field holds the English and the Chinese
/// separator, and the second holds the items.
pub struct Between<'a, T>(pub [&'a str; 2], pub &'a [T]);

impl<T: Say> Say for Between<'_, T> {
    fn say(&self, speech: Speech<'_>) -> String {
        let Self(between, all) = self;
        let all: Vec<String> = all.iter().map(|value| value.say(speech)).collect();
        all.join(between[usize::from(speech.chinese)])
    }
}

impl<T: Say> Say for [T] {
    fn say(&self, speech: Speech<'_>) -> String {
        Between([", ", "、"], self).say(speech)
    }
}

impl<T: Say> Say for Vec<T> {
    fn say(&self, speech: Speech<'_>) -> String {
        self.as_slice().say(speech)
    }
}

impl<T: Say> Say for Option<T> {
    fn say(&self, speech: Speech<'_>) -> String {
        let none = if speech.chinese { "无" } else { "nothing" };
        let said = self.as_ref().map(|value| value.say(speech));
        said.unwrap_or_else(|| none.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_filled_and_alternatives_selected() {
        let [member, no, yes, seven] = ["infra1", "0", "1", "7"];
        let values: [(&str, &dyn Say); 5] = [
            ("member", &member),
            ("no", &no),
            ("yes", &yes),
            ("seven", &seven),
            ("key", &"a`b"),
        ];
        for (sentence, expected) in [
            ("plain", "plain"),
            (
                "{member} says {no|no|yes}{yes||, now}.",
                "infra1 says no, now.",
            ),
            ("{seven|a|b {no|for|of} {member}}.", "b for infra1."),
            (
                "{key} is `{key}`, or `get {key}` for {key}",
                "a`b is `a'b`, or `get a'b` for a`b",
            ),
        ] {
            assert_eq!(Speech::ENGLISH.fill(&[sentence], &values), expected);
        }
    }

    #[test]
    fn placeholders_and_values_must_match() {
        assert!(fits(&["{key|no|{keys}}", "{keys}"], &["key", "keys"]));
        assert!(!fits(&["{key}", "{keys}"], &["key"]));
        assert!(!fits(&["{keys}"], &["keys", "key"]));
    }

    #[test]
    fn template_with_literal_words_needs_a_translation() {
        assert!(fits(&["{key}: {value}"], &["key", "value"]));
        assert!(!fits(&["{key} is gone"], &["key"]));
        assert!(!fits(&["{key|no|yes}"], &["key"]));
    }
}
