//! Delivers commands to the mounted components that handle them.

use std::{
    cell::RefCell,
    rc::{Rc, Weak},
};

use yew::prelude::*;

use super::{LayoutCommand, UiCommand};

/// Returns whether it has handled the command.
type Handler = Callback<UiCommand, bool>;

thread_local! {
    /// Each component owns its handler, so an entry expires when that component is removed.
    static HANDLERS: RefCell<Vec<Weak<RefCell<Handler>>>> = RefCell::default();
}

/// Offers every command to `handler` while the component is mounted. The handler is registered
/// during the render, so that it receives commands from the first effects of the component's children.
#[hook]
pub fn use_command_handler(handler: Handler) {
    let slot = use_mut_ref(|| handler.clone());
    slot.replace(handler);
    if Rc::weak_count(&slot) == 0 {
        HANDLERS.with_borrow_mut(|handlers| {
            handlers.retain(|other| other.strong_count() > 0);
            handlers.push(Rc::downgrade(&slot));
        });
    }
}

#[derive(PartialEq, Properties)]
struct BindingProps {
    command: UiCommand,
    action: Callback<()>,
}

#[component]
fn Binding(props: &BindingProps) -> Html {
    let (bound, action) = (props.command.clone(), props.action.clone());
    use_command_handler(Callback::from(move |command| {
        (command == bound).then(|| action.emit(())).is_some()
    }));
    Html::default()
}

impl UiCommand {
    /// Returns whether a component has handled the command. The newest one is asked first.
    pub fn send(&self) -> bool {
        let handlers = HANDLERS.with_borrow(Vec::clone);
        handlers.iter().rev().filter_map(Weak::upgrade).any(|slot| {
            let handler = slot.borrow().clone();
            handler.emit(self.clone())
        })
    }

    /// Returns a click handler that sends the command.
    pub fn on_click(self) -> Callback<MouseEvent> {
        Callback::from(move |_| _ = self.send())
    }

    /// Returns an invisible node. While it is rendered, the command runs `action`. Render it beside
    /// a button to give the command that button's current meaning.
    pub fn bind(self, action: &Callback<()>) -> Html {
        html! { <Binding command={self} action={action.clone()} /> }
    }
}

impl LayoutCommand {
    /// Returns whether the Workbench is shown and its layout has changed.
    pub fn send(self) -> bool {
        UiCommand::Layout(self).send()
    }

    pub fn on_click(self) -> Callback<MouseEvent> {
        UiCommand::Layout(self).on_click()
    }
}
