//! The element behind everything that can be pressed: a link or a `<button>`, depending on its target.

use yew::prelude::*;

use crate::platform::browser;

/// What the browser does when a control is pressed, besides calling its `onclick`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Target {
    #[default]
    None,
    /// A URL of the app. `onclick` should come from `history::link_handler`.
    Route(String),
    /// A URL that opens in a new tab.
    NewTab(String),
    /// Saves a file. If `onclick` supplies the contents, use [`Self::generated_file`].
    Download { url: &'static str, name: String },
    /// Toggles the dialog with this ID.
    Dialog(&'static str),
    /// Toggles the menu with this ID.
    Menu(&'static str),
    /// Closes the dialog with this ID.
    Close(&'static str),
}

impl Target {
    pub fn generated_file(name: &str) -> Self {
        Self::Download {
            url: "#",
            name: name.to_owned(),
        }
    }
}

#[derive(Default)]
pub(super) struct Control {
    pub class: Classes,
    pub target: Target,
    pub onclick: Option<Callback<MouseEvent>>,
    /// Set for menu items, which are reached with the arrow keys instead of Tab.
    pub menu_role: Option<&'static str>,
    pub label: Option<AttrValue>,
    pub title: Option<AttrValue>,
    pub test_id: Option<AttrValue>,
    pub act: Option<AttrValue>,
    pub lang: Option<&'static str>,
    pub shortcut: Option<AttrValue>,
    pub is_expanded: Option<bool>,
    pub is_checked: Option<bool>,
    pub is_current: bool,
    pub disabled: bool,
    pub is_unavailable: bool,
    pub is_pressed: Option<bool>,
}

impl Control {
    pub(super) fn render(self, children: Html) -> Html {
        let (href, download, popover) = match self.target.clone() {
            Target::None => (None, None, None),
            Target::Route(url) | Target::NewTab(url) => (Some(url), None, None),
            Target::Download { url, name } => (Some(url.to_owned()), Some(name), None),
            Target::Dialog(id) | Target::Menu(id) | Target::Close(id) => (None, None, Some(id)),
        };
        // A link cannot be disabled.
        let href = href.filter(|_| !self.disabled);
        let (is_button, is_new_tab) = (href.is_none(), matches!(self.target, Target::NewTab(_)));
        // An empty description keeps screen readers from repeating the tooltip.
        let description = (self.label.is_some() && self.label == self.title).then_some("");
        let onclick = match (&self.target, self.onclick) {
            // The browser closes nothing if the handler's render has removed the button.
            (&Target::Close(id), Some(onclick)) => {
                Some(Callback::from(move |event: MouseEvent| {
                    onclick.emit(event.clone());
                    if !event.default_prevented()
                        && browser::element_exists(&format!("#{id}:popover-open"))
                    {
                        browser::toggle_popover(id);
                    }
                }))
            }
            (_, onclick) => onclick,
        };
        let as_text = |flag: bool| if flag { "true" } else { "false" };
        html! {
            <@{ if is_button { "button" } else { "a" } } type={is_button.then_some("button")} class={self.class}
                {href} {download} data-route={matches!(self.target, Target::Route(_)).then_some("")}
                target={is_new_tab.then_some("_blank")} rel={is_new_tab.then_some("noreferrer")}
                popovertarget={popover} popovertargetaction={matches!(self.target, Target::Close(_)).then_some("hide")}
                aria-haspopup={matches!(self.target, Target::Menu(_)).then_some("menu")}
                role={self.menu_role} tabindex={self.menu_role.map(|_| "-1")}
                aria-label={self.label} aria-description={description} title={self.title} lang={self.lang}
                aria-keyshortcuts={self.shortcut} aria-expanded={self.is_expanded.map(as_text)}
                aria-checked={self.is_checked.map(as_text)} aria-current={self.is_current.then_some("true")}
                aria-pressed={self.is_pressed.map(as_text)} aria-disabled={self.is_unavailable.then_some("true")}
                data-testid={self.test_id} data-act={self.act} disabled={self.disabled} {onclick}>
                { children }
            </@>
        }
    }
}
