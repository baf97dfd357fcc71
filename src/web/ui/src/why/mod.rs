//! Decisions: what members decided lately and why, newest first, as words with numbers.
//!
//! It shows what the world remembers and decides nothing.

mod line;
mod menu;

pub use line::{names, row, said, sentence, source};
pub use menu::{about, lately};

use yew::prelude::*;

use super::{Pane, pieces::Pieces};

/// Rows shown; what is older is looked at by going back in time.
const MOST: usize = 200;

/// Rows that come together.
const ROWS: usize = 40;

/// The instrument.
#[component]
pub fn Decisions(pane: &Pane) -> Html {
    let whose = use_state_eq(|| None::<usize>);
    let words = pane.words;
    let view = pane.host.cluster();
    let decisions = pane.host.read(|session| session.decisions(*whose, MOST));
    let choice = |member: Option<usize>, name: &str| {
        let chosen = *whose == member;
        let whose = whose.setter();
        let onclick = Callback::from(move |_: MouseEvent| whose.set(member));
        let mark = member.map_or_else(|| "all".to_owned(), |member| member.to_string());
        html! {
            <button type="button" class="button" data-kind="quiet" data-whose={mark}
                aria-pressed={chosen.to_string()} {onclick}>{ name.to_owned() }</button>
        }
    };
    let members = view.members.iter().enumerate();
    html! {
        <div class="why">
            <div class="why-whose" role="group" aria-label={words.why.whose}>
                { choice(None, words.why.everyone) }
                { for members.map(|(place, member)| choice(Some(place), &member.name)) }
            </div>
            if decisions.is_empty() {
                <p class="hint">{ words.why.none }</p>
            }
            <ol class="why-list" aria-label={words.why.decisions}>
                <Pieces key={whose.map_or(0, |whose| whose + 1)} each={ROWS}>
                    { for decisions.iter().map(|made| row(made, &view, &pane.host, words)) }
                </Pieces>
            </ol>
        </div>
    }
}
