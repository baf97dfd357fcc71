//! What is said aloud to those who can't see the page: the one place that decides what, how
//! politely, and how much of it.
//!
//! Two regions of the page say all: sentences come into them one after another, so none is lost or
//! said twice. A panel has no live region of its own: what it says is an [`Aloud`], or a call of
//! [`say`]. The quiet of a running clock stays: nothing done, nothing said.

mod aloud;
mod news;
mod region;

pub use aloud::Aloud;
use news::News;
use region::Region;

use yew::prelude::*;

use super::{browser, host::Host, i18n::Words};

/// How much is said.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Telling {
    /// What happens, too.
    #[default]
    All,
    /// What answers the visitor.
    Own,
    Nothing,
}

impl Telling {
    /// Its word in the storage and the page's root.
    pub const fn word(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::Own => "own",
            Self::Nothing => "nothing",
        }
    }

    /// The word's meaning; whatever else stands there is all.
    pub fn of_word(word: &str) -> Self {
        let known = [Self::Own, Self::Nothing];
        known
            .into_iter()
            .find(|telling| telling.word() == word)
            .unwrap_or_default()
    }

    /// The one after it, in a circle.
    #[must_use]
    pub const fn next(self) -> Self {
        match self {
            Self::All => Self::Own,
            Self::Own => Self::Nothing,
            Self::Nothing => Self::All,
        }
    }

    /// Whether it tells this.
    const fn tells(self, cause: Cause) -> bool {
        match self {
            Self::All => true,
            Self::Own => !matches!(cause, Cause::Happened),
            Self::Nothing => false,
        }
    }
}

/// Why something is said.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Cause {
    /// It answers the visitor.
    #[default]
    Asked,
    /// It happened by itself.
    Happened,
    /// Something that the visitor wanted can't be: that is said at once.
    Trouble,
}

/// The attribute of the page's root that tells how much is said.
pub const ATTRIBUTE: &str = "data-telling";

/// The regions, and who tells the news. What comes into them is none of the drawing's business.
pub fn voice(host: &Host, words: &'static Words) -> Html {
    html! {
        <>
            <News host={host.clone()} {words} />
            <Region of={Cause::Asked} />
            <Region of={Cause::Trouble} />
        </>
    }
}

/// A text that one sees, and hears whenever it is another one.
pub fn heard(text: impl Into<AttrValue>) -> Html {
    let text = text.into();
    html! { <>{ &text }<Aloud {text} /></> }
}

/// The same of something that is wrong.
pub fn trouble(text: impl Into<AttrValue>) -> Html {
    let text = text.into();
    html! { <>{ &text }<Aloud first={true} cause={Cause::Trouble} {text} /></> }
}

/// How the output of a terminal is told: one that has only now come into sight is no news.
pub fn of_log(comes: bool) -> &'static str {
    let told = browser::root(ATTRIBUTE).unwrap_or_default();
    if comes || Telling::of_word(&told) == Telling::Nothing {
        "off"
    } else {
        "polite"
    }
}

/// Says a sentence, as politely as its cause wants it.
pub fn say(cause: Cause, sentence: &str) {
    let told = browser::root(ATTRIBUTE).unwrap_or_default();
    if !sentence.is_empty() && Telling::of_word(&told).tells(cause) {
        region::append(cause, sentence);
    }
}

/// Says it whatever was chosen: how much is to be said from now on.
pub fn confirm(sentence: &str) {
    region::append(Cause::Asked, sentence);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_setting_tells_less_than_the_one_before() {
        let causes = [Cause::Trouble, Cause::Asked, Cause::Happened];
        let mut telling = Telling::default();
        for most in [3, 2, 0] {
            assert_eq!(
                causes.iter().filter(|cause| telling.tells(**cause)).count(),
                most
            );
            assert_eq!(Telling::of_word(telling.word()), telling);
            telling = telling.next();
        }
        assert_eq!(telling, Telling::All);
    }
}
