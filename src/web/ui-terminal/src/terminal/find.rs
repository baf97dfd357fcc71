//! The find bar, which searches a shell's output, counts the matches and steps through them.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    command::UiCommand,
    components::IconButton,
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{announce, browser, keys::key_name},
};
use ui_host::PanelProps;

/// The DOM ID of the search input.
const FIND_INPUT_ID: &str = "find";

/// Manages the find bar. `find_keys` returns the keys of the rows that contain a lowercase term. Returns
/// the search term with the row key of the current match, and the rendered bar.
#[hook]
pub(super) fn use_find(
    bar: (bool, &Callback<bool>),
    words: &'static Strings,
    scroller: &NodeRef,
    find_keys: &dyn Fn(&str) -> Vec<String>,
) -> ((AttrValue, Option<String>), Html) {
    let (is_open, on_find) = bar;
    // The search term, and the position of the current match counted back from the last one.
    let query = use_state(|| (AttrValue::default(), 0_usize));
    let find = if is_open {
        query.0.clone()
    } else {
        AttrValue::default()
    };
    let matches = if find.is_empty() {
        Vec::new()
    } else {
        find_keys(&find)
    };
    let count = matches.len();
    let steps_back = if count == 0 { 0 } else { query.1 % count };
    let current_key = (count > 0).then(|| matches[count - 1 - steps_back].clone());
    use_effect_with(is_open, |finding| {
        if *finding {
            browser::focus_by_id(FIND_INPUT_ID);
        }
    });
    let scroller = scroller.clone();
    use_effect_with(current_key.clone(), move |current_key| {
        let shell = scroller.cast::<web_sys::Element>();
        let row = shell.and_then(|shell| shell.query_selector("[data-found]").ok().flatten());
        if let Some(row) = row.filter(|_| current_key.is_some()) {
            row.scroll_into_view();
        }
    });
    if !is_open {
        return ((find, None), Html::default());
    }
    let on_step = {
        let query = query.clone();
        Callback::from(move |older: bool| {
            let step = if older { 1 } else { count.max(1) - 1 };
            query.set((query.0.clone(), (steps_back + step) % count.max(1)));
        })
    };
    let position = if count == 0 { 0 } else { count - steps_back };
    let input = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        query.set((field.value().to_ascii_lowercase().into(), 0));
    });
    let bar = render_find_bar(
        words,
        on_find,
        &on_step,
        input,
        &format!("{position}/{count}"),
    );
    ((find, current_key), bar)
}

/// Renders the search input, the match counter, and the previous, next and close buttons.
fn render_find_bar(
    words: &Strings,
    on_find: &Callback<bool>,
    on_step: &Callback<bool>,
    oninput: Callback<InputEvent>,
    count: &str,
) -> Html {
    let strings = words.terminal();
    let close = on_find.reform(|()| false);
    let keys = {
        let (on_step, close) = (on_step.clone(), close.clone());
        Callback::from(move |event: KeyboardEvent| {
            match key_name(&event).as_str() {
                "Enter" => on_step.emit(!event.shift_key()),
                "Escape" => close.emit(()),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let button = |name: &'static str, text: &'static str, older: bool| {
        let onclick = on_step.reform(move |_: MouseEvent| older);
        html! {
            <button class="icon-button" aria-label={name} title={name} aria-description="" {onclick}>
                <span aria-hidden="true">{ text }</span>
            </button>
        }
    };
    html! {
        <div class="find" role="search" aria-label={strings.find}>
            { icon(Glyph::Find) }
            <input id={FIND_INPUT_ID} type="text" aria-label={strings.find} {oninput} onkeydown={keys}
                autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" />
            <span role="status" aria-live="off">{ announce::render_text_and_read_aloud(count.to_owned()) }</span>
            { button(strings.find_older, "↑", true) }
            { button(strings.find_newer, "↓", false) }
            <IconButton icon={Glyph::Cross} label={strings.find_close} onclick={close.reform(|_: MouseEvent| ())} />
        </div>
    }
}

pub fn render_find_button(pane: &PanelProps) -> Html {
    html! { <IconButton icon={Glyph::Find} act="find" label={pane.words.terminal().find} onclick={pane.host.on_click(UiCommand::SearchConsole)} /> }
}

/// Returns a key handler that opens the find bar on Ctrl-F or Cmd-F.
pub(super) fn find_shortcut_handler(on_find: &Callback<bool>) -> Callback<KeyboardEvent> {
    let on_find = on_find.clone();
    Callback::from(move |event: KeyboardEvent| {
        let find = matches!(key_name(&event).as_str(), "f" | "F");
        if find && (event.ctrl_key() || event.meta_key()) && !event.alt_key() {
            event.prevent_default();
            on_find.emit(true);
        }
    })
}
