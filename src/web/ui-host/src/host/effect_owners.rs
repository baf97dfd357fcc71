//! Records which component is each [`Owner`], and passes effects to it.
//!
//! The record is also how a command's handler knows what is on the screen.

use std::{
    cell::RefCell,
    rc::{Rc, Weak},
};

use yew::prelude::*;

use super::{Host, StableHost};
use crate::effect::{Effect, GuideAction, Owner};

/// The components that are on the screen, indexed by [`Owner`]. All hosts of a page share one.
pub(super) type Owners = [RefCell<Weak<Ownership>>; Owner::COUNT];

/// Keeps a component an [`Owner`] until it is dropped.
#[derive(Default)]
pub struct Ownership {
    pub perform: RefCell<Callback<Effect>>,
    /// A guide has these instead of `perform`.
    pub controls: RefCell<GuideControls>,
}

impl Host {
    /// Makes the caller this owner. Components use [`use_effect_owner`] instead.
    #[must_use]
    pub fn claim(&self, owner: Owner) -> Rc<Ownership> {
        debug_assert!(!self.is_shown(owner), "{owner:?} is on the screen twice");
        let ownership = Rc::default();
        self.inner.owners[owner as usize].replace(Rc::downgrade(&ownership));
        ownership
    }

    fn ownership(&self, owner: Owner) -> Option<Rc<Ownership>> {
        self.inner.owners[owner as usize].borrow().upgrade()
    }

    pub(super) fn is_shown(&self, owner: Owner) -> bool {
        self.ownership(owner).is_some()
    }

    pub(super) fn guide_callback(&self, action: GuideAction) -> Option<Callback<()>> {
        let controls = self.ownership(Owner::Guide)?.controls.borrow().clone();
        match action {
            GuideAction::Continue => controls.on_continue,
            GuideAction::NextSlide => controls.on_next_slide,
            GuideAction::PreviousSlide => controls.on_previous_slide,
            GuideAction::Stay => controls.on_stay,
        }
    }

    pub(super) fn perform(&self, effect: Effect) -> Option<()> {
        if let Effect::Guide(action) = effect {
            self.guide_callback(action)?.emit(());
        } else {
            let perform = self.ownership(effect.owner())?.perform.borrow().clone();
            perform.emit(effect);
        }
        Some(())
    }
}

/// Claims during the render, so that the first effects of the component's children can send commands.
#[hook]
fn use_ownership(host: &Host, owner: Option<Owner>) -> Option<Rc<Ownership>> {
    (*use_memo(owner, |owner| owner.map(|owner| host.claim(owner)))).clone()
}

/// Passes the effects of `owner` to `perform` while the component is mounted. With `None`, this instance
/// of the component gets no effects.
#[hook]
pub fn use_effect_owner(host: &Host, owner: Option<Owner>, perform: Callback<Effect>) {
    if let Some(ownership) = use_ownership(host, owner) {
        ownership.perform.replace(perform);
    }
}

/// What Enter and a presenter's clicker do on a screen that leads the user. A command without a
/// callback does not apply there.
#[derive(Clone, Default, PartialEq)]
pub struct GuideControls {
    pub on_continue: Option<Callback<()>>,
    pub on_next_slide: Option<Callback<()>>,
    pub on_previous_slide: Option<Callback<()>>,
    pub on_stay: Option<Callback<()>>,
}

impl GuideControls {
    pub fn next_slide_only(on_next_slide: Callback<()>) -> Self {
        Self {
            on_next_slide: Some(on_next_slide),
            ..Self::default()
        }
    }

    /// Returns an invisible node that is the [`Owner::Guide`]. A screen renders at most one.
    pub fn render(self, host: &Host) -> Html {
        html! { <Guide host={StableHost(host.clone())} controls={self} /> }
    }
}

#[derive(PartialEq, Properties)]
struct GuideProps {
    host: StableHost,
    controls: GuideControls,
}

#[component]
fn Guide(props: &GuideProps) -> Html {
    if let Some(ownership) = use_ownership(&props.host.0, Some(Owner::Guide)) {
        ownership.controls.replace(props.controls.clone());
    }
    Html::default()
}
