//! What will happen to the leases, and what happened to all of them: sentences from state.

use ::bytes::Bytes;
use yew::prelude::*;

use super::{
    left::{find, tail},
    panel::LeasePanel,
};
use crate::{
    figures::{bytes, moment},
    geometry::text::shorten,
    i18n::Words,
};
use session::view::{Expired, Leases, Power, Renewals, Renewed};

/// Keys named in a sentence.
const KEYS_MAX: usize = 3;
/// Characters of a key in a sentence.
const KEY_MAX: usize = 32;

/// What the next expiry will do.
fn next(panel: &LeasePanel) -> Option<String> {
    let words = &panel.words.leases;
    let root = panel.view.next_expiry()?;
    let lease = find(&panel.view, root.lease)?;
    let what = (words.next)(&moment(root.expires), &tail(root.lease, 8), &panel.member);
    if lease.keys.is_empty() {
        return Some(format!("{what} {}", words.then_nothing));
    }
    let keys = named(&lease.keys, lease.keys_count, panel.words);
    Some(format!("{what} {}", (words.then)(&keys)))
}

/// Some keys by name, and how many more there are.
fn named(all: &[Bytes], count: usize, words: &Words) -> String {
    let keys = all.iter().take(KEYS_MAX);
    let keys: Vec<String> = keys.map(|key| shorten(&bytes(key), KEY_MAX)).collect();
    let more = count - keys.len().min(count);
    let mut keys = keys.join(words.leases.comma);
    if more > 0 {
        keys.push_str(&format!(" {}", (words.leases.more_keys)(more)));
    }
    keys
}

/// What went with the last lease that ran out.
pub fn gone(view: &Leases, words: &Words) -> Html {
    let Some(ended) = &view.ended else {
        return Html::default();
    };
    let keys = named(&ended.keys, ended.keys.len(), words);
    let text = (words.leases.ended)(&moment(ended.at), &keys, ended.revision);
    let why = match &ended.renewals {
        Renewals::Unknown => String::new(),
        Renewals::Never => words.leases.never_renewed.to_owned(),
        Renewals::Last(last) => renewed(last, words),
    };
    html! { <p class="lease-ended">{ text }{ words.voice.gap }{ why }</p> }
}

/// Who renewed a lease last, and what stood in their way.
fn renewed(last: &Renewed, words: &Words) -> String {
    let said = &words.leases;
    let who = match last.by.as_str() {
        "" => said.its_program,
        program => program,
    };
    let whom = last.member.as_ref();
    let name = whom.map_or(said.its_member, |(name, _)| name);
    let how = if last.answered {
        said.renewed
    } else {
        said.asked_in_vain
    };
    let now = match whom {
        Some((name, Power::Frozen)) => (said.frozen)(name),
        Some((name, Power::Down)) => (said.down)(name),
        Some((_, Power::Up)) | None => String::new(),
    };
    [how(who, name, &moment(last.at)), now].join(words.voice.gap)
}

/// What is said of leases that ran out.
pub fn ran_out(expired: &Expired, words: &Words) -> String {
    let count = (expired.count > 1).then(|| (words.voice.several_leases)(expired.count));
    let last = expired.last.as_ref().map(|ended| {
        let keys = named(&ended.keys, ended.keys.len(), words);
        (words.leases.ended)(&moment(ended.at), &keys, ended.revision)
    });
    let all: Vec<String> = count.into_iter().chain(last).collect();
    if all.is_empty() {
        return words.voice.lease.to_owned();
    }
    all.join(words.voice.gap)
}

/// The sentences.
pub fn notes(panel: &LeasePanel) -> Html {
    let words = &panel.words.leases;
    html! {
        <div class="lease-notes">
            { gone(&panel.view, panel.words) }
            if panel.view.primary {
                if let Some(next) = next(panel) {
                    <p>{ next }</p>
                }
                if panel.view.heap.len() > 1 {
                    <p>{ words.heap_rule }</p>
                }
                if let Some(at) = panel.view.promoted_at {
                    <p>{ (words.promoted)(&panel.member, &moment(at)) }</p>
                }
            }
        </div>
    }
}
