//! Parts of a drawing that are drawn anew only when what they show is another.
//!
//! One component for all of them: each costs a table of two functions, not kilobytes.

use std::{any::Any, rc::Rc};

use yew::prelude::*;

/// A callback that is another one with each drawing, which is no reason to draw.
#[derive(Clone, Debug)]
pub struct Latest<T>(pub Callback<T>);

impl<T> PartialEq for Latest<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// What a part shows, and how.
trait Picture {
    fn draw(&self) -> Html;
    fn any(&self) -> &dyn Any;
    fn is(&self, other: &dyn Any) -> bool;
}

struct Part<T> {
    shows: T,
    draw: fn(&T) -> Html,
}

impl<T: PartialEq + 'static> Picture for Part<T> {
    fn draw(&self) -> Html {
        (self.draw)(&self.shows)
    }

    fn any(&self) -> &dyn Any {
        &self.shows
    }

    fn is(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(&self.shows)
    }
}

#[derive(Clone, Properties)]
struct Props {
    picture: Rc<dyn Picture>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.picture.is(other.picture.any())
    }
}

#[component]
fn Still(props: &Props) -> Html {
    props.picture.draw()
}

/// A part that shows a value. Each kind of part has a type of its own.
pub fn still<T: PartialEq + 'static>(shows: T, draw: fn(&T) -> Html) -> Html {
    html! { <Still picture={Rc::new(Part { shows, draw }) as Rc<dyn Picture>} /> }
}
