//! The *Messages* button, which switches between the two cluster pictures.

use yew::prelude::*;

use ui_base::{
    command::LayoutCommand,
    components::{Button, Size},
    platform::browser,
};
use ui_host::PanelProps;

pub fn render_messages_switch(pane: &PanelProps, is_pressed: bool) -> Html {
    let (host, strings) = (pane.host.clone(), &pane.words.app);
    let onclick = move |_| {
        // The other picture has a button of its own.
        if browser::element_exists("[data-act=messages]:focus-visible") {
            browser::reveal_when_rendered(format!(
                "[data-act=messages][aria-pressed={}]",
                !is_pressed
            ));
        }
        host.dispatch(LayoutCommand::ShowMessages(!is_pressed));
    };
    html! { <Button size={Size::Small} act="messages" {is_pressed} title={strings.messages_help} {onclick}>{ strings.messages }</Button> }
}
