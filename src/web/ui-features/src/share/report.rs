//! The "Report a problem" dialog. It prepares the details for a bug report, and sends nothing.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    contents::render_contents, panel::MAX_LINK_LENGTH, shared_session::SharedSession,
    view::SharedView,
};
use ui_base::{
    components::{Button, Dialog, Field, Target, Variant},
    i18n::Strings,
    platform::{announce, browser, clipboard::copy_handler},
};
use ui_host::host::Host;

/// The DOM ID of the dialog, which the menu item uses as its `popovertarget`.
pub const ID: &str = "report";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
    /// `None` on a screen that must not be shared, such as homework.
    pub view: Option<SharedView>,
}

#[derive(Clone, PartialEq)]
enum SessionLink {
    Omitted,
    /// The link, and what it holds that the screen may not show.
    Included(String, Vec<String>),
    /// The user asked for a link, but the session does not fit in one or the app has no public URL.
    Unavailable,
}

#[component]
pub fn ReportDialog(props: &Props) -> Html {
    let is_open = use_state_eq(|| false);
    let setter = is_open.setter();
    let ontoggle = move |_| setter.set(browser::element_exists(&format!("#{ID}:popover-open")));
    html! {
        <Dialog id={ID} title={props.words.menu.report} words={props.words} {ontoggle}>
            if *is_open { <Report host={props.host.clone()} words={props.words} view={props.view.clone()} /> }
        </Dialog>
    }
}

/// Returns the text to paste into a report. It is in English, for the maintainers.
fn details(link: &SessionLink) -> String {
    let version = env!("CARGO_PKG_VERSION");
    let commit = browser::root_attribute("data-commit");
    let user_agent = browser::window().and_then(|window| window.navigator().user_agent().ok());
    let mut lines = vec![
        format!("Version: etcdscope {version}"),
        format!("Commit: {}", commit.as_deref().unwrap_or("unknown")),
        format!("Browser: {}", user_agent.as_deref().unwrap_or("unknown")),
    ];
    if let SessionLink::Included(url, _) = link {
        lines.push(format!("Link: {url}"));
    }
    lines.join("\n")
}

async fn create_link(host: &Host, view: SharedView, words: &'static Strings) -> SessionLink {
    let shared = SharedSession::new(host, view, String::new()).with_start(false);
    match shared.link(host).await {
        Some(url) if url.len() <= MAX_LINK_LENGTH => {
            SessionLink::Included(url, shared.contents(words))
        }
        _ => SessionLink::Unavailable,
    }
}

/// The dialog's content. It is mounted only while the dialog is open, which resets the link checkbox.
#[component]
fn Report(props: &Props) -> Html {
    let strings = &props.words.menu;
    let (wants_link, link) = (use_state_eq(|| false), use_state_eq(|| None));
    let status = use_state_eq(|| "");
    let shown_link = (*link).clone().filter(|_| *wants_link);
    let shown_link = shown_link.unwrap_or(SessionLink::Omitted);
    let checkbox = props.view.clone().map(|view| {
        let (host, words, is_checked) = (props.host.clone(), props.words, *wants_link);
        let (wants_link, link, status) = (wants_link.setter(), link.setter(), status.setter());
        let onchange = move |_: Event| {
            wants_link.set(!is_checked);
            status.set("");
            let (host, view, link) = (host.clone(), view.clone(), link.clone());
            spawn_local(async move { link.set(Some(create_link(&host, view, words).await)) });
        };
        html! { <label class="inline"><input type="checkbox" checked={is_checked} {onchange} />{ strings.report_with_link }</label> }
    });
    let (text, set_status) = (details(&shown_link), status.setter());
    let onclick = copy_handler(text.clone(), move |is_copied| {
        set_status.set(if is_copied {
            strings.report_copied
        } else {
            strings.report_not_copied
        });
    });
    html! {
        <>
            <p>{ strings.report_intro }</p>
            <Field><textarea rows="5" readonly={true} aria-label={strings.report_details} value={text} /></Field>
            { checkbox }
            if let SessionLink::Included(_, contents) = &shown_link { { render_contents(contents, props.words) } }
            if shown_link == SessionLink::Unavailable { <p>{ announce::render_text_and_read_aloud(strings.report_no_link) }</p> }
            <div class="inline inline--wrap">
                <Button variant={Variant::Primary} {onclick}>{ strings.report_copy }</Button>
                if let Some(repository) = browser::root_attribute("data-repository") {
                    <Button target={Target::NewTab(format!("{repository}/issues/new"))}>{ strings.report_form }</Button>
                }
            </div>
            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(*status) }</p>
        </>
    }
}
