//! What visitors read, in English and Chinese: both sentences stand in one row, at the value that
//! they are about.

use super::{Index, LeaseId, Micros, NodeId, Term};

/// How something is said.
#[derive(Clone, Copy)]
pub struct Speech<'a> {
    pub chinese: bool,
    /// What members are called.
    pub member: &'a dyn Fn(NodeId) -> String,
}

/// What can be said in both languages: a sentence, or what stands in one.
pub trait Say {
    fn say(&self, speech: Speech<'_>) -> String;

    /// In Chinese; the English is what `Display` writes.
    fn chinese(&self) -> String {
        self.say(Speech {
            chinese: true,
            ..Speech::ENGLISH
        })
    }
}

/// Sentences of values. A row is what it is about, what stands at its places, English, Chinese; one
/// text is enough where it has no words but its values'.
///
/// ```
/// # use units::{Say as _, sentences};
/// sentences! {
///     /// What became of keys.
///     #[derive(Debug)]
///     pub enum Fate;
///
///     Deleted(keys: u64, user: String)
///         "{user} deleted {keys} keys",
///         "{user} 删除了 {keys} 个 key";
///     Kept(by_lease: bool)
///         "kept{by_lease||: its lease lives}",
///         "未删除{by_lease||：租约仍有效}";
/// }
///
/// struct Deletion(Result<(), Fate>);
///
/// sentences! { Deletion:
///     Self(Err(fate)) => [fate] "not done: {fate}", "没有执行：{fate}";
///     Self(Ok(())) => "done", "完成";
/// }
///
/// let kept = Deletion(Err(Fate::Kept(true)));
/// assert_eq!(kept.to_string(), "not done: kept: its lease lives");
/// assert_eq!(kept.chinese(), "没有执行：未删除：租约仍有效");
/// assert_eq!(Fate::Deleted(2, "root".to_owned()).to_string(), "root deleted 2 keys");
/// ```
///
/// The first form makes an enum with its sentences; what is not listed between brackets are its
/// values. The second takes any patterns of a type that is there.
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
        member: &|id| id.to_string(),
    };

    /// A sentence with its places filled: `{name}` by that value, `{name|no|yes, {other}}` by the
    /// choice that its number makes, the last one if it is beyond. Code between backquotes has none
    /// inside.
    #[must_use]
    pub fn fill(self, texts: &[&str], values: &[(&str, &dyn Say)]) -> String {
        let text = if self.chinese {
            texts.last()
        } else {
            texts.first()
        };
        let mut rest = text.copied().unwrap_or_default();
        let (mut said, mut in_code) = (String::new(), false);
        while let Some((before, after)) = rest.split_once('{') {
            said.push_str(before);
            in_code ^= before.matches('`').count() % 2 == 1;
            let mut open = 1;
            let end = after.find(|sign| {
                open += i32::from(sign == '{') - i32::from(sign == '}');
                open == 0
            });
            let (place, after) = after.split_at(end.unwrap_or(after.len()));
            rest = after.strip_prefix('}').unwrap_or_default();
            let mut within = 0;
            let mut parts = place.split(move |sign| {
                within += i32::from(sign == '{') - i32::from(sign == '}');
                within == 0 && sign == '|'
            });
            let name = parts.next();
            let value = values.iter().find(|(value, _)| Some(*value) == name);
            let value = value.map_or_else(String::new, |(_, value)| value.say(self));
            let choices: Vec<&str> = parts.collect();
            let chosen = value.parse::<usize>().unwrap_or_default();
            match choices.get(chosen).or(choices.last()) {
                Some(choice) => said += &self.fill(&[choice], values),
                None if in_code => said += &value.replace('`', "'"),
                None => said += &value,
            }
        }
        said + rest
    }
}

/// Whether each place has a value, each value a place, and words are there in both languages.
pub const fn fits(texts: &[&str], mut names: &[&str]) -> bool {
    if let [only] = texts
        && has_words(only.as_bytes())
    {
        return false;
    }
    let mut open = places(texts, None);
    while let [name, rest @ ..] = names {
        let own = places(texts, Some(name.as_bytes()));
        if own == 0 {
            return false;
        }
        open -= own;
        names = rest;
    }
    open == 0
}

/// Whether letters stand beside the names of values.
const fn has_words(mut text: &[u8]) -> bool {
    let mut in_name = false;
    while let [sign, rest @ ..] = text {
        in_name = *sign == b'{' || in_name && !matches!(*sign, b'|' | b'}');
        if !in_name && sign.is_ascii_alphabetic() {
            return true;
        }
        text = rest;
    }
    false
}

/// How many places there are, or are for the value of this name.
const fn places(mut texts: &[&str], name: Option<&[u8]>) -> usize {
    let mut count = 0;
    while let [text, others @ ..] = texts {
        let mut text = text.as_bytes();
        while let [sign, rest @ ..] = text {
            let is_for = match name {
                Some(name) => is_for(rest, name),
                None => true,
            };
            if *sign == b'{' && is_for {
                count += 1;
            }
            text = rest;
        }
        texts = others;
    }
    count
}

const fn is_for(place: &[u8], name: &[u8]) -> bool {
    match (place, name) {
        ([b'|' | b'}', ..], []) => true,
        ([sign, place @ ..], [wanted, name @ ..]) => *sign == *wanted && is_for(place, name),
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
    char, str, String, u32, u64, usize, i32, i64, Index, LeaseId => |value, _| value.to_string()
}
values! { bool => |value, _| u8::from(*value).to_string() }
// Its letter, or the word for it, stands in the sentence.
values! { Term => |term, _| term.0.to_string() }
// In milliseconds.
values! { Micros => |span, _| span.as_ms().to_string() }
values! { NodeId => |id, speech| (speech.member)(*id) }

impl<T: Say + ?Sized> Say for &T {
    fn say(&self, speech: Speech<'_>) -> String {
        (**self).say(speech)
    }
}

/// A list, with what stands between in English and in Chinese.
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
    fn places_are_filled_and_choices_chosen() {
        let [member, no, yes, seven] = ["infra1", "0", "1", "7"];
        let values: [(&str, &dyn Say); 5] = [
            ("member", &member),
            ("no", &no),
            ("yes", &yes),
            ("seven", &seven),
            ("key", &"a`b"),
        ];
        for (sentence, wanted) in [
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
            assert_eq!(Speech::ENGLISH.fill(&[sentence], &values), wanted);
        }
    }

    #[test]
    fn each_place_needs_a_value_and_each_value_a_place() {
        assert!(fits(&["{key|no|{keys}}", "{keys}"], &["key", "keys"]));
        assert!(!fits(&["{key}", "{keys}"], &["key"]));
        assert!(!fits(&["{keys}"], &["keys", "key"]));
    }

    #[test]
    fn words_need_both_languages() {
        assert!(fits(&["{key}: {value}"], &["key", "value"]));
        assert!(!fits(&["{key} is gone"], &["key"]));
        assert!(!fits(&["{key|no|yes}"], &["key"]));
    }
}
