//! What the page says about programs outside: what waits for time, what a rewind ended, and whether
//! anybody listens for them.

use yew::prelude::*;

use crate::{
    browser,
    host::{Host, Listener, Outgrown, Programs, Session},
    i18n::{Words, outside::Outside},
    leases::left::tail,
    voice::Aloud,
};

fn sentence(programs: &Programs, words: &Outside) -> Option<String> {
    if programs.outgrown != Outgrown::Nothing {
        return Some((words.outgrown)(programs.outgrown));
    }
    match (programs.listener, &programs.stands) {
        (Listener::Gone, _) => Some(words.gone.to_owned()),
        (Listener::Elsewhere, _) => Some(words.elsewhere.to_owned()),
        (Listener::Here, Some(stands)) => {
            let mut text = (words.waits)(stands.calls);
            if let Some((lease, seconds)) = stands.given_up {
                text.push_str(&(words.given_up)(&tail(lease, 8), seconds));
            }
            Some(text)
        }
        (Listener::Here, None) => programs.cut.then(|| words.cut.to_owned()),
        (Listener::None, _) => None,
    }
}

/// The notice; what one need read but once can be dismissed.
pub(crate) fn notice(host: &Host, words: &'static Words) -> Html {
    let programs = host.programs_outside();
    let Some(text) = sentence(&programs, &words.outside) else {
        return Html::default();
    };
    let grows = programs.outgrown != Outgrown::Nothing;
    let read = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| read.has_read());
    let saves = host.clone();
    let save = Callback::from(move |event: MouseEvent| {
        browser::save_text(&event, &saves.read(Session::script));
    });
    // The seconds one sees.
    let aloud = match &programs.stands {
        Some(stands) if !grows => (words.outside.waits)(stands.calls),
        _ => text.clone(),
    };
    html! {
        <div class="notice" data-testid="outside" data-shown="true">
            <p role="status" aria-live="off">{ text }<Aloud text={aloud} /></p>
            if grows {
                <a class="button" href="#" download="etcdscope.txt" onclick={save}>
                    { words.outside.save }
                </a>
            }
            if grows || (programs.cut && programs.stands.is_none()) {
                <button type="button" class="button" {onclick}>{ words.outside.read }</button>
            }
        </div>
    }
}
