//! Visits as texts to keep, and back. What the page itself remembers of one stands in the script's
//! selection: records between U+001E, their parts between U+001F.

use std::cell::Cell;

use js_sys::Reflect;
use wasm_bindgen_futures::spawn_local;

use crate::{
    browser,
    host::{Drafts, Host, Kept, Outgrown, Speed, VisitSlot},
    share,
};

const RECORD: char = '\u{1e}';
const PART: char = '\u{1f}';

/// Ends each visit: in a script such characters are always escaped.
const VISIT: &str = "\u{1d}";

/// A change that does not come to rest is kept after so many looks all the same.
const LOOKS_MAX: u32 = 10;

/// Of the time between two looks, so much goes into writing at most: a long visit is written down
/// less often.
const SHARE_MS: f64 = 15.0;

/// From so many characters on a visit is nearly too long for what browsers keep.
const NEARLY_FULL: usize = 4_000_000;

/// What was seen last, what was kept last, and looks since then.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Seen {
    now: u64,
    kept: u64,
    looks: u32,
    took_ms: f64,
}

/// The visits to keep, as one text; nothing while inputs come, or if none came since.
pub(super) fn told(host: &Host, seen: &Cell<Seen>, at_once: bool) -> Option<String> {
    let (now, before) = (host.touched(), seen.get());
    let rests = now == before.now || before.looks >= LOOKS_MAX;
    let rests = rests && f64::from(before.looks) * SHARE_MS >= before.took_ms;
    let due = at_once || (now != before.kept && rests);
    // What is still on its way back is kept already.
    let comes = matches!(host.kept(), Kept::Returning { .. });
    if !due || comes || !host.worth_keeping() {
        let looks = if now == before.kept {
            0
        } else {
            before.looks + 1
        };
        seen.set(Seen {
            now,
            looks,
            ..before
        });
        return None;
    }
    let began = browser::wall_ms();
    let texts = host.each_visit(|place, session, drafts| {
        let payload = session.payload(&page_words(place, drafts));
        payload.and_then(|payload| String::from_utf8(payload).ok())
    });
    seen.set(Seen {
        now,
        kept: now,
        looks: 0,
        took_ms: browser::wall_ms() - began,
    });
    let shown = texts.first()?.as_ref()?;
    hand_out(host, shown, !at_once);
    let texts = texts.iter().flatten();
    let told: String = texts.flat_map(|text| [text.as_str(), VISIT]).collect();
    if told.len() > NEARLY_FULL {
        host.grows(Outgrown::Browser);
    }
    Some(told)
}

/// The texts of the visits, first the one that showed.
pub(super) fn each(text: &str) -> Vec<String> {
    text.split_terminator(VISIT).map(str::to_owned).collect()
}

/// Puts the newest text where the page's loader finds it if the program stops, and then packed.
fn hand_out(host: &Host, text: &str, packs: bool) {
    let put = |text: &str| {
        let name = "etcdscopeKept".into();
        drop(Reflect::set(&js_sys::global(), &name, &text.into()));
    };
    put(text);
    if packs {
        let (host, text) = (host.clone(), text.to_owned());
        spawn_local(async move {
            if let Some(fragment) = share::packed_text(text.as_bytes()).await {
                if fragment.len() > share::NEARLY_FULL {
                    host.grows(Outgrown::Link);
                }
                put(&fragment);
            }
        });
    }
}

/// What the page remembers of a visit, in its own words.
fn page_words(place: VisitSlot, drafts: &Drafts) -> String {
    let mut words = match place {
        VisitSlot::Shown { foreign, speed } => {
            let speed = speed.map_or(0, |speed| speed.0);
            format!("shown{PART}{foreign}{PART}{speed}")
        }
        VisitSlot::Aside(flows) => format!("aside{PART}{flows}"),
        VisitSlot::Waiting(flows) => format!("waiting{PART}{flows}"),
    };
    for (shell, draft) in drafts.borrow().iter().filter(|draft| !draft.1.is_empty()) {
        words.push_str(&format!("{RECORD}{shell}{PART}{draft}"));
    }
    words
}

/// The same, read.
pub(super) fn read_words(words: &str) -> (VisitSlot, Drafts) {
    let mut records = words.split(RECORD);
    let mut first = records.next().unwrap_or_default().split(PART);
    let place = first.next();
    let mut is_true = || first.next() == Some("true");
    let place = match place {
        Some("aside") => VisitSlot::Aside(is_true()),
        Some("waiting") => VisitSlot::Waiting(is_true()),
        _ => VisitSlot::Shown {
            foreign: is_true(),
            speed: first
                .next()
                .and_then(|text| text.parse().ok())
                .filter(|number| *number > 0)
                .map(Speed),
        },
    };
    let drafts = Drafts::default();
    for (shell, draft) in records.filter_map(|record| record.split_once(PART)) {
        *drafts.borrow_mut().entry(shell) = draft.to_owned();
    }
    (place, drafts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pages_words_come_back_as_they_were() {
        let drafts = Drafts::default();
        *drafts.borrow_mut().entry("shell 1") = "put a \"1\"\n2 键".to_owned();
        *drafts.borrow_mut().entry("shell 2") = String::new();
        for place in [
            VisitSlot::Aside(false),
            VisitSlot::Waiting(true),
            VisitSlot::Shown {
                foreign: true,
                speed: None,
            },
            VisitSlot::Shown {
                foreign: false,
                speed: Some(Speed(50)),
            },
        ] {
            let (read, its) = read_words(&page_words(place, &drafts));
            assert_eq!(read, place);
            let its: Vec<_> = its.borrow().iter().cloned().collect();
            assert_eq!(
                its,
                [("shell 1".to_owned(), "put a \"1\"\n2 键".to_owned())]
            );
        }
    }
}
