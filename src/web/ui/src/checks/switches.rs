//! The rules with their switches. A switch types `sim rule NAME off`, as any menu types its words.

use yew::prelude::*;

use crate::{
    host::Host,
    i18n::{Words, rules::source},
};
use raft::Rules as Known;
use session::lesson::loss;

fn rule(host: &Host, words: &'static Words, name: &'static str, on: bool) -> Html {
    let host = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        host.run_line(&format!(
            "sim rule {name} {}",
            if on { "off" } else { "on" }
        ));
    });
    html! {
        <li key={name}>
            <button type="button" role="switch" class="switch" aria-checked={on.to_string()}
                aria-label={name} data-rule={name} {onclick} />
            <div>
                <code>{ name }</code>
                <p>{ (words.rules.protects)(name) }</p>
                <small>{ source(name) }</small>
                // The lesson's panel hears of it.
                if let Some(lesson) = loss(name) {
                    <button type="button" class="button" data-kind="small" data-story={name}
                        data-loss={lesson}
                        aria-label={format!("{}: {name}", words.rules.without)}>
                        { words.rules.without }
                    </button>
                } else {
                    <p>{ (words.rules.harmless)(name) }</p>
                }
            </div>
        </li>
    }
}

/// All rules; those in `off` are off.
pub(super) fn switches(host: &Host, words: &'static Words, off: &[&'static str]) -> Html {
    let rules = Known::ALL.iter();
    let rules = rules.map(|(name, _)| rule(host, words, name, !off.contains(name)));
    html! {
        <>
            <p>{ words.rules.intro }</p>
            <ul class="rule-list">{ for rules }</ul>
        </>
    }
}
