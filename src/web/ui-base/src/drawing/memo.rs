//! Memoized rendering: parts of a diagram that re-render only when their input changes.
//!
//! All parts share one type-erased component, so each costs a small vtable rather than kilobytes of
//! code.

use std::{any::Any, rc::Rc};

use yew::prelude::*;

/// A callback that always compares equal, so that recreating it on each render does not trigger a
/// re-render.
#[derive(Clone, Debug)]
pub struct AlwaysEqual<T>(pub Callback<T>);

impl<T> PartialEq for AlwaysEqual<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// A type-erased input value together with the function that renders it.
trait Memoized {
    fn render(&self) -> Html;
    fn input_as_any(&self) -> &dyn Any;
    fn input_equals(&self, other: &dyn Any) -> bool;
}

struct MemoizedPart<T> {
    input: T,
    render_fn: fn(&T) -> Html,
}

impl<T: PartialEq + 'static> Memoized for MemoizedPart<T> {
    fn render(&self) -> Html {
        (self.render_fn)(&self.input)
    }

    fn input_as_any(&self) -> &dyn Any {
        &self.input
    }

    fn input_equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(&self.input)
    }
}

#[derive(Clone, Properties)]
struct Props {
    picture: Rc<dyn Memoized>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.picture.input_equals(other.picture.input_as_any())
    }
}

#[component]
fn Memo(props: &Props) -> Html {
    props.picture.render()
}

/// Renders `input` with `render_fn`, and skips re-rendering while the value stays equal. The
/// function is not compared, so each kind of part needs its own input type.
pub fn render_memoized<T: PartialEq + 'static>(input: T, render_fn: fn(&T) -> Html) -> Html {
    html! { <Memo picture={Rc::new(MemoizedPart { input, render_fn }) as Rc<dyn Memoized>} /> }
}
