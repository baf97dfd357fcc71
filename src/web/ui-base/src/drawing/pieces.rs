//! Building blocks for panels: a wrapper that renders its children over several browser tasks, so
//! that input stays responsive, and the placeholder of an empty panel.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::platform::browser;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The number of children to add per browser task.
    #[prop_or(1)]
    pub each: usize,
    pub children: Children,
}

/// Renders its children in batches, one batch per browser task. Once all are shown, later changes
/// render immediately.
#[component]
pub fn IncrementalChildren(props: &Props) -> Html {
    let is_complete = browser::window().is_none();
    let rendered = use_state_eq(|| if is_complete { usize::MAX } else { 0 });
    let set_rendered = rendered.setter();
    let (batch_size, total) = (props.each, props.children.len());
    use_effect_with(*rendered, move |rendered| {
        let rendered = *rendered;
        if rendered < usize::MAX {
            spawn_local(async move {
                browser::sleep_ms(0).await;
                let is_complete = rendered + batch_size >= total;
                set_rendered.set(if is_complete {
                    usize::MAX
                } else {
                    rendered + batch_size
                });
            });
        }
    });
    html! { <>{ for props.children.iter().take(*rendered) }</> }
}

/// Renders the placeholder of an empty panel: a description of what the panel will show, an
/// instruction, and a button that runs a suitable command.
pub fn render_empty_state(
    description: &'static str,
    instruction: &'static str,
    command: &'static str,
    on_run: &Callback<&'static str>,
) -> Html {
    let onclick = on_run.reform(move |_: MouseEvent| command);
    html! {
        <div class="empty">
            <p class="empty-will">{ description }</p>
            <p class="empty-how">
                { instruction }{ " " }<button type="button" {onclick}><code>{ command }</code></button>
            </p>
        </div>
    }
}
