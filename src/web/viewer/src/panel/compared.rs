//! Two databases beside each other: what grew, appeared, vanished.

use database::{Comparison, Fate, GroupChange, KeyChange, figures, text};
use ui::i18n::Language;
use yew::prelude::*;

use super::{
    names::name,
    pieces::{ROWS, heads},
};
use crate::words::Word;

/// How much more or less it is than before.
fn difference(old: u64, new: u64) -> String {
    match new.checked_sub(old) {
        Some(0) => "0".to_owned(),
        Some(more) => format!("+{}", figures::size(more)),
        None => format!("−{}", figures::size(old - new)),
    }
}

/// The cells of both sizes and their difference.
fn sizes(old: u64, new: u64) -> Html {
    html! {
        <>
            <td>{ figures::size(old) }</td>
            <td>{ figures::size(new) }</td>
            <td>{ difference(old, new) }</td>
        </>
    }
}

/// A table whose rows end with two sizes.
fn table(language: Language, title: &Word, rows: Html) -> Html {
    let say = |word: &Word| language.say(word);
    html! {
        <section>
            <h3>{ say(title) }</h3>
            <table>
                { heads(language, &[Word::Name, Word::Before, Word::After, Word::Difference]) }
                <tbody>{ rows }</tbody>
            </table>
        </section>
    }
}

pub(super) fn compared(comparison: &Comparison, names: [&str; 2], language: Language) -> Html {
    let say = |word: &Word| language.say(word);
    let [old, new] = names.map(str::to_owned);
    let heading = match comparison.is_same() {
        true => Word::SameKeys(old, new),
        false => Word::Changes(
            old,
            new,
            figures::count(comparison.appeared),
            figures::count(comparison.vanished),
            figures::count(comparison.written),
        ),
    };
    let group = |group: &GroupChange| {
        html! {
            <tr key={group.prefix.clone()}>
                <th scope="row">{ text::name(&group.resource, &group.prefix) }</th>
                { sizes(group.old.bytes, group.new.bytes) }
            </tr>
        }
    };
    let fate = |fate: Fate| match fate {
        Fate::Appeared => Word::Appeared,
        Fate::Vanished => Word::Vanished,
        Fate::Written => Word::Written,
    };
    let key = |change: &KeyChange| {
        html! {
            <tr key={change.key.clone()}>
                <th scope="row" class="fate">
                    { name(&change.key, change.named.as_ref()) }
                    <em data-fate={format!("{:?}", change.fate)}>{ say(&fate(change.fate)) }</em>
                </th>
                { sizes(change.old_bytes, change.new_bytes) }
            </tr>
        }
    };
    let groups = comparison.groups.iter().take(ROWS).map(group).collect();
    let keys = comparison.keys.iter().take(3 * ROWS).map(key).collect();
    html! {
        <div class="compared" data-testid="compared">
            <p class="headline">{ say(&heading) }</p>
            if !comparison.is_same() {
                { table(language, &Word::ByResource, groups) }
                { table(language, &Word::ByKey, keys) }
            }
        </div>
    }
}
