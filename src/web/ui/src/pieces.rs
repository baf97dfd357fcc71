//! What panels are made of: pieces that come each in a task of its own, so that the browser lays
//! out what a press changes before it takes the next one; and what an empty panel says.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::browser;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    /// Children that come together.
    #[prop_or(1)]
    pub each: usize,
    pub children: Children,
}

/// Its children. What has come stays; what is new then comes at once.
#[component]
pub(super) fn Pieces(props: &Props) -> Html {
    let whole = browser::window().is_none();
    let come = use_state_eq(|| if whole { usize::MAX } else { 0 });
    let next = come.setter();
    let (each, all) = (props.each, props.children.len());
    use_effect_with(*come, move |come| {
        let come = *come;
        if come < usize::MAX {
            spawn_local(async move {
                browser::pause(0).await;
                let whole = come + each >= all;
                next.set(if whole { usize::MAX } else { come + each });
            });
        }
    });
    html! { <>{ for props.children.iter().take(*come) }</> }
}

/// An empty instrument: what it will hold, what to do, and the line that does it.
pub(crate) fn empty(
    will: &'static str,
    how: &'static str,
    line: &'static str,
    run: &Callback<&'static str>,
) -> Html {
    let onclick = run.reform(move |_: MouseEvent| line);
    html! {
        <div class="empty">
            <p class="empty-will">{ will }</p>
            <p class="empty-how">
                { how }{ " " }<button type="button" {onclick}><code>{ line }</code></button>
            </p>
        </div>
    }
}
