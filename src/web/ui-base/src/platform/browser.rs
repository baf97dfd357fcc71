//! Wrappers around browser APIs: time, storage, preferences, scrolling and focus.
//!
//! They return `None` or do nothing if there is no browser (components render natively in tests) or
//! if the browser denies access (such as storage in a sandboxed iframe).

use std::sync::atomic::{AtomicU64, Ordering};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use yew::prelude::*;

use crate::platform::focus;

const IS_BROWSER: bool = cfg!(target_arch = "wasm32");

/// Returns the browser window, or `None` outside a browser.
pub fn window() -> Option<web_sys::Window> {
    if IS_BROWSER { web_sys::window() } else { None }
}

/// Returns the document, or `None` outside a browser.
pub fn document() -> Option<web_sys::Document> {
    window()?.document()
}

/// Returns the element with this ID, if it exists and has the requested type.
fn element_by_id<Kind: JsCast>(id: &str) -> Option<Kind> {
    document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// Returns the wall-clock time in milliseconds since the page was loaded.
pub fn wall_ms() -> f64 {
    window()
        .and_then(|window| window.performance())
        .map_or(0.0, |performance| performance.now())
}

/// Focuses the input with this ID and selects all of its text.
pub fn focus_and_select(id: &str) {
    if let Some(field) = element_by_id::<web_sys::HtmlInputElement>(id) {
        drop(field.focus());
        field.select();
    }
}

/// Returns the user's preferred languages, most preferred first.
pub fn preferred_languages() -> Vec<String> {
    let Some(window) = window() else {
        return Vec::new();
    };
    window
        .navigator()
        .languages()
        .iter()
        .filter_map(|language| language.as_string())
        .collect()
}

/// Whether a CSS media query matches.
pub fn matches_media(query: &str) -> bool {
    window()
        .and_then(|window| window.match_media(query).ok().flatten())
        .is_some_and(|list| list.matches())
}

/// Sets an attribute of the `<html>` element.
pub fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        drop(root.set_attribute(name, value));
    }
}

/// Returns an attribute of the `<html>` element.
pub fn root_attribute(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

/// Whether `record-figure.js` is stepping through the session. A figure shows each moment as the
/// present, and cannot wait for transitions.
pub fn is_recording_figure() -> bool {
    root_attribute("data-recording").is_some()
}

/// Whether the app still runs on a part of its code (`docs/architecture.md`). Until the rest has arrived,
/// optional work can make the user wait for the download.
pub fn is_partly_loaded() -> bool {
    root_attribute("data-partial").is_some()
}

/// Appends a paragraph to `list`, and removes the oldest one if there are more than `max_lines`.
pub fn append_line(list: &web_sys::Element, text: &str, max_lines: u32) -> Option<()> {
    let line = document()?.create_element("p").ok()?;
    line.set_text_content(Some(text));
    list.append_child(&line).ok()?;
    if list.child_element_count() > max_lines {
        list.first_element_child()?.remove();
    }
    Some(())
}

/// Sets the document's title.
pub fn set_title(title: &str) {
    if let Some(document) = document().filter(|document| document.title() != title) {
        document.set_title(title);
    }
}

/// Whether the app is embedded in an iframe, where it must not take the focus by itself.
pub fn is_in_iframe() -> bool {
    let Some(window) = window() else { return false };
    match window.parent() {
        Ok(Some(parent)) => parent != window,
        Ok(None) | Err(_) => true,
    }
}

/// Whether the user has selected any text in the document.
pub fn has_text_selection() -> bool {
    let selection = window().and_then(|window| window.get_selection().ok().flatten());
    // Avoid `isCollapsed`, which forces a layout in Chromium.
    selection.is_some_and(|selection| {
        selection.anchor_offset() != selection.focus_offset()
            || selection.anchor_node() != selection.focus_node()
    })
}

/// Sets the text of the element that `node` refers to, if it differs.
pub fn set_text(node: &NodeRef, text: &str) {
    if let Some(node) = node.cast::<web_sys::Node>() {
        set_node_text(&node, text);
    }
}

/// Sets the text content of a DOM node, if it differs.
pub fn set_node_text(node: &web_sys::Node, text: &str) {
    if node.text_content().as_deref() != Some(text) {
        // Replacing the text node would make the browser check every `:has()` rule of the ancestors.
        let only_text = node.first_child().filter(|child| {
            child.node_type() == web_sys::Node::TEXT_NODE && child.next_sibling().is_none()
        });
        only_text
            .as_ref()
            .unwrap_or(node)
            .set_text_content(Some(text));
    }
}

/// Focuses the element with this ID.
pub fn focus_by_id(id: &str) {
    if let Some(element) = element_by_id::<web_sys::HtmlElement>(id) {
        drop(element.focus());
    }
}

/// Scrolls a row of tabs horizontally until the tab with this ID is visible.
pub fn scroll_tab_into_view(id: &str) {
    let Some(tab) = element_by_id::<web_sys::HtmlElement>(id) else {
        return;
    };
    let Some(row) = tab.parent_element() else {
        return;
    };
    let tab = tab.get_bounding_client_rect();
    let viewport = row.get_bounding_client_rect();
    let overflow =
        (tab.right() - viewport.right()).max(0.0) + (tab.left() - viewport.left()).min(0.0);
    // Pixel offsets fit in an `i32`.
    row.set_scroll_left(row.scroll_left() + overflow.ceil() as i32);
}

/// Scrolls the first element that matches `selector` to the center of its scroll container, unless the
/// element is already fully visible. `container` is a CSS selector for that ancestor.
pub fn center_if_out_of_view(selector: &str, container: &str) {
    let element = query_selector(selector);
    let container = element
        .as_ref()
        .and_then(|element| element.closest(container).ok()?);
    let (Some(element), Some(container)) = (element, container) else {
        return;
    };
    let bounds = element.get_bounding_client_rect();
    let viewport = container.get_bounding_client_rect();
    if bounds.top() < viewport.top() || bounds.bottom() > viewport.bottom() {
        let middle = (viewport.top() + viewport.bottom()) / 2.0;
        // Pixel offsets fit in an `i32`.
        container.set_scroll_top(container.scroll_top() + (bounds.top() - middle) as i32);
    }
}

/// Focuses the first element that matches a selector, and scrolls its enclosing list item to the
/// top.
pub fn scroll_to_and_focus(selector: &str) {
    let Some(element) = query_selector(selector) else {
        return;
    };
    if let Ok(Some(item)) = element.closest("li") {
        item.scroll_into_view();
    }
    focus::focus_and_reveal(&element);
}

/// Scrolls as little as possible to show the first element that matches a selector.
pub fn scroll_into_view(selector: &str) {
    if let Some(element) = query_selector(selector)
        && let Ok(options) = js_sys::JSON::parse(r#"{"block":"nearest","inline":"nearest"}"#)
    {
        call_method(&element, "scrollIntoView", &options);
    }
}

/// Like [`scroll_into_view`], but scrolls only the element's own panel. On a phone, the page stays where the
/// user is reading.
pub fn scroll_within_panel(selector: &str) {
    let page = query_selector(PAGE_SELECTOR).map(|page| (page.scroll_top(), page));
    scroll_into_view(selector);
    if let Some((top, page)) = page.filter(|(top, page)| page.scroll_top() != *top) {
        page.set_scroll_top(top);
    }
}

/// Like [`scroll_within_panel`], for an element that is being rendered. Call it while rendering.
///
/// An effect can be a frame late, because Yew yields to the browser between a slow render and its
/// effects. A microtask runs once Yew has updated the DOM, and before the browser paints.
pub fn scroll_within_panel_before_paint(selector: &'static str) {
    if IS_BROWSER {
        wasm_bindgen_futures::spawn_local(async move { scroll_within_panel(selector) });
    }
}

/// The element that scrolls when a lesson's step is longer than a phone's screen.
const PAGE_SELECTOR: &str = "main";

/// Scrolls the page to its top or to its end.
pub fn scroll_page_to_edge(is_end: bool) {
    if let Some(element) = query_selector(PAGE_SELECTOR) {
        element.set_scroll_top(if is_end { element.scroll_height() } else { 0 });
    }
}

/// Whether any element matches the selector.
pub fn element_exists(selector: &str) -> bool {
    query_selector(selector).is_some()
}

/// Opens or closes the popover with this ID.
pub fn toggle_popover(id: &str) {
    if let Some(popover) = element_by_id::<web_sys::Element>(id) {
        let is_open = popover.matches(":popover-open").unwrap_or(false);
        call_method(
            &popover,
            if is_open {
                "hidePopover"
            } else {
                "showPopover"
            },
            &JsValue::UNDEFINED,
        );
    }
}

/// Closes the open dialogs and menus.
pub fn close_popovers() {
    if let Some(popover) = query_selector(":popover-open") {
        call_method(&popover, "hidePopover", &JsValue::UNDEFINED);
    }
}

/// Waits for an element to be rendered, then focuses it and brings it into view.
pub fn reveal_when_rendered(selector: String) {
    if IS_BROWSER {
        wasm_bindgen_futures::spawn_local(async move {
            for _ in 0..16 {
                sleep_ms(0).await;
                if let Some(element) = query_selector(&selector) {
                    return focus::focus_and_reveal(&element);
                }
            }
        });
    }
}

/// Clicks the element that matches a selector. Send a `UiCommand` instead, unless the browser needs a
/// click, as for a download, or the caller is in another bundle.
pub fn click(selector: &str) {
    if let Some(element) = query_selector(selector) {
        element.click();
    }
}

/// Replaces the text of the textarea with this ID as if by typing, so that undo restores it.
pub fn replace_field_text(id: &str, text: &str) {
    let Some(field) = element_by_id::<web_sys::HtmlTextAreaElement>(id) else {
        return;
    };
    drop(field.focus());
    field.select();
    exec_edit_command("insertText", text);
    if focus::last_input_was_touch() {
        // Keep the on-screen keyboard from covering what the user was looking at.
        drop(field.blur());
    }
}

/// Edits at the caret through `execCommand`, so that the edit enters the browser's undo history.
pub(super) fn exec_edit_command(command: &str, text: &str) {
    if let Some(document) = document() {
        let document: web_sys::HtmlDocument = document.unchecked_into();
        drop(document.exec_command_with_show_ui_and_value(command, false, text));
    }
}

/// Moves the focus from the event's target to the next or previous element that matches `selector`.
/// Returns `false` if the target isn't inside such an element or there is no adjacent one.
pub fn focus_adjacent(event: &web_sys::Event, selector: &str, backward: bool) -> bool {
    let adjacent = || {
        let target: web_sys::Element = event.target()?.dyn_into().ok()?;
        let current = target.closest(selector).ok()??;
        let all = document()?.query_selector_all(selector).ok()?;
        let index = (0..all.length()).find(|index| all.get(*index).as_ref() == Some(&current))?;
        let next = if backward {
            index.checked_sub(1)?
        } else {
            index + 1
        };
        all.get(next)
    };
    let adjacent: Option<web_sys::Node> = adjacent();
    let found = adjacent.is_some();
    if let Some(element) = adjacent {
        drop(element.unchecked_into::<web_sys::HtmlElement>().focus());
    }
    found
}

/// Calls a method of a JavaScript object with one argument. Returns `None` if the method is missing
/// or throws.
pub fn call_method(object: &JsValue, method: &str, argument: &JsValue) -> Option<JsValue> {
    let method = js_sys::Reflect::get(object, &method.into()).ok()?;
    let method: js_sys::Function = method.dyn_into().ok()?;
    method.call1(object, argument).ok()
}

/// Calls the global JavaScript constructor named `class`. Returns `None` if it is missing or throws.
pub(super) fn construct(class: &str, arguments: &js_sys::Array) -> Option<JsValue> {
    let class = js_sys::Reflect::get(&js_sys::global(), &class.into()).ok()?;
    js_sys::Reflect::construct(class.dyn_ref::<js_sys::Function>()?, arguments).ok()
}

/// Creates a JavaScript object in which each of the space-separated property names is `true`.
pub(crate) fn js_object_with_true_flags(names: &str) -> JsValue {
    let object = js_sys::Object::new();
    for name in names.split(' ') {
        // Setting a property on a new object doesn't fail.
        let _set = js_sys::Reflect::set(&object, &name.into(), &JsValue::TRUE);
    }
    object.into()
}

/// Calls `callback` whenever the element changes. `kinds` lists `MutationObserver` options,
/// separated by spaces.
pub fn observe_mutations(
    element: &web_sys::Element,
    kinds: &str,
    callback: impl Fn() + 'static,
) -> Option<()> {
    let callback: Closure<dyn Fn()> = Closure::new(callback);
    let callback = js_sys::Array::of1(&callback.into_js_value());
    let observer = construct("MutationObserver", &callback)?;
    let observe = js_sys::Reflect::get(&observer, &"observe".into()).ok()?;
    let observe: js_sys::Function = observe.dyn_into().ok()?;
    observe
        .call2(&observer, element, &js_object_with_true_flags(kinds))
        .ok()?;
    Some(())
}

/// Makes the clicked link download `text`. Call it from the click handler, so that the text is only
/// generated on demand.
pub fn download_text_on_click(event: &MouseEvent, text: &str) {
    download_bytes_on_click(event, text.as_bytes());
}

/// Makes the clicked link download `bytes`. Call it from the click handler.
pub fn download_bytes_on_click(event: &MouseEvent, bytes: &[u8]) {
    let text = STANDARD.encode(bytes);
    // With `text/plain`, phones append `.txt` to a name such as `a.homework`.
    let url = format!("data:application/octet-stream;base64,{text}");
    // The click may be on an element inside the link, such as a menu item's label.
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let link = target.and_then(|target| target.closest("a").ok()?);
    let link = link.map_or(JsValue::NULL, JsValue::from);
    // If the URL can't be set, nothing is downloaded.
    drop(js_sys::Reflect::set(&link, &"href".into(), &url.into()));
}

/// Downloads a file that was not ready when the user clicked, or that may be too large for a data URL.
pub fn download_text(file_name: &str, text: &str) -> Option<()> {
    let options = js_sys::JSON::parse(r#"{"type":"application/octet-stream"}"#).ok()?;
    let parts = js_sys::Array::of1(&text.into());
    let blob = construct("Blob", &js_sys::Array::of2(&parts, &options))?;
    let url = web_sys::Url::create_object_url_with_blob(blob.unchecked_ref()).ok()?;
    let link = document()?.create_element("a").ok()?;
    link.set_attribute("href", &url).ok()?;
    link.set_attribute("download", file_name).ok()?;
    link.unchecked_into::<web_sys::HtmlElement>().click();
    Some(())
}

/// Awaits a JavaScript promise. Returns `None` if it rejects or `value` is not a promise.
pub async fn await_promise(value: JsValue) -> Option<JsValue> {
    let promise: js_sys::Promise = value.dyn_into().ok()?;
    wasm_bindgen_futures::JsFuture::from(promise).await.ok()
}

/// Whether the browser supports a CSS declaration.
pub fn supports_css(declaration: &str) -> bool {
    let css = js_sys::Reflect::get(&js_sys::global(), &"CSS".into()).ok();
    let result = css.and_then(|css| call_method(&css, "supports", &declaration.into()));
    result.is_some_and(|value| value.is_truthy())
}

/// Returns the first element that matches a selector.
fn query_selector(selector: &str) -> Option<web_sys::HtmlElement> {
    let found = document()?.query_selector(selector).ok()??;
    // The cast is harmless for SVG elements: they have the same `focus` method and are never
    // clicked.
    Some(found.unchecked_into())
}

/// Returns a CSS selector that matches an attribute's exact value.
pub fn attribute_selector(name: &str, value: &str) -> String {
    let value = value.replace('\\', "\\\\").replace('"', "\\\"");
    format!("[{name}=\"{value}\"]")
}

/// Yields to the browser's event loop for at least `ms` milliseconds.
pub async fn sleep_ms(ms: i32) {
    let Some(window) = window() else { return };
    let promise = js_sys::Promise::new(&mut |resolve, _| {
        let timer = window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, ms);
        drop(timer);
    });
    drop(wasm_bindgen_futures::JsFuture::from(promise).await);
}

/// Whether no element has the focus, for example because the focused one was removed.
pub fn nothing_has_focus() -> bool {
    document().is_some_and(|document| {
        let active = document.active_element();
        active.is_none_or(|active| document.body().is_some_and(|body| *body == active))
    })
}

/// Sets an attribute unless it already has this value, because setting it again triggers restyling
/// and painting.
pub fn set_attribute_if_changed(element: &web_sys::Element, name: &str, value: &str) {
    if element.get_attribute(name).as_deref() != Some(value) {
        // This can't fail, because the names come from this crate and are valid.
        drop(element.set_attribute(name, value));
    }
}

/// Installs a panic hook that saves the message for `src/web/ui/src/boot.js`, which shows it once
/// the app has stopped.
pub fn install_panic_hook() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        let text = panic.to_string();
        let global = js_sys::global();
        // Setting a property on the window doesn't fail.
        drop(js_sys::Reflect::set(
            &global,
            &"etcdscopeStopped".into(),
            &text.into(),
        ));
    }));
}

/// Returns whether presentation mode is on.
pub fn is_presenting() -> bool {
    root_attribute("data-presenting").as_deref() == Some("true")
}

/// Returns the Unix time in seconds, or 0 outside a browser.
pub fn unix_time() -> u64 {
    unix_time_ms() / 1_000
}

pub fn unix_time_ms() -> u64 {
    window().map_or(0, |_| js_sys::Date::now() as u64)
}

/// Returns a text that is unlikely to be returned again, here or in another browser.
pub fn random_id() -> String {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let number = match IS_BROWSER {
        true => js_sys::Math::random().to_bits(),
        false => COUNT.fetch_add(1, Ordering::Relaxed),
    };
    format!("{number:x}")
}

/// Converts a Unix time in seconds so that formatting it as UTC gives the local time.
pub fn to_local_time(seconds: u64) -> u64 {
    let offset = |_| js_sys::Date::new(&(seconds as f64 * 1_000.0).into()).get_timezone_offset();
    seconds.saturating_add_signed(window().map_or(0.0, offset) as i64 * -60)
}

/// Whether this is the browser inside a chat app, where downloads often fail.
pub fn is_in_chat_app() -> bool {
    let agent = window().and_then(|window| window.navigator().user_agent().ok());
    let agent = agent.unwrap_or_default();
    ["MicroMessenger", " QQ/", "DingTalk"]
        .into_iter()
        .any(|name| agent.contains(name))
}

/// Whether this is an iframe that the user has scrolled out of view. `boot.js` keeps track of that. A post
/// copies the picture of an iframe with `data-in-block`, and a partial module may lack the code for resting.
pub fn is_off_screen() -> bool {
    root_attribute("data-off-screen").is_some()
        && root_attribute("data-in-block").is_none()
        && !is_partly_loaded()
}
