//! What names mean at a place of a filter: a chain, the newest first, that branches share.

use std::sync::Arc;

use crate::jq::{
    json::Json,
    tree::{Filter, Function, Program},
};

pub(super) type Env<'a> = Option<Arc<Scope<'a>>>;

pub(super) enum Bound<'a> {
    Value(Json),
    /// What a function was given: it sees the names of its caller.
    Given(&'a Filter, Env<'a>),
    Function(&'a Function),
    /// Where `break` goes back to.
    Label(usize),
}

pub(super) struct Scope<'a> {
    name: &'a str,
    bound: Bound<'a>,
    before: Env<'a>,
}

impl<'a> Scope<'a> {
    /// Lets go of what only it holds.
    fn release(&mut self, links: &mut Vec<Arc<Self>>) {
        let given = match &mut self.bound {
            Bound::Given(_, env) => env.take(),
            _ => None,
        };
        let both = [given, self.before.take()].into_iter().flatten();
        links.extend(both.filter(|scope| Arc::strong_count(scope) == 1));
    }
}

/// A chain may be as long as a program ran: it is taken apart link by link.
impl Drop for Scope<'_> {
    fn drop(&mut self) {
        let mut links = Vec::new();
        self.release(&mut links);
        while let Some(link) = links.pop() {
            if let Some(mut scope) = Arc::into_inner(link) {
                scope.release(&mut links);
            }
        }
    }
}

pub(super) fn bind<'a>(name: &'a str, bound: Bound<'a>, before: Env<'a>) -> Env<'a> {
    Some(Arc::new(Scope {
        name,
        bound,
        before,
    }))
}

fn chain<'b, 'a>(env: &'b Env<'a>) -> impl Iterator<Item = &'b Arc<Scope<'a>>> {
    std::iter::successors(env.as_ref(), |scope| scope.before.as_ref())
}

/// The value or label of a name.
pub(super) fn named<'b, 'a>(env: &'b Env<'a>, name: &str) -> Option<&'b Bound<'a>> {
    let is = |scope: &&Arc<Scope<'_>>| {
        scope.name == name && matches!(scope.bound, Bound::Value(_) | Bound::Label(_))
    };
    chain(env).find(is).map(|scope| &scope.bound)
}

/// What a call does, and the names that it sees.
pub(super) fn called<'a>(
    program: &'a Program,
    root: &Env<'a>,
    env: &Env<'a>,
    name: &str,
    values: &'a [Filter],
) -> Option<(&'a Filter, Env<'a>)> {
    let found = chain(env).find(|scope| match scope.bound {
        Bound::Given(..) => scope.name == name && values.is_empty(),
        Bound::Function(function) => scope.name == name && function.values.len() == values.len(),
        _ => false,
    });
    let (function, mut inner) = match found {
        Some(scope) => match &scope.bound {
            Bound::Given(filter, env) => return Some((filter, env.clone())),
            Bound::Function(function) => (*function, Some(Arc::clone(scope))),
            _ => return None,
        },
        None => {
            let same = |function: &&Function| {
                function.name == name && function.values.len() == values.len()
            };
            (program.library.iter().find(same)?, root.clone())
        }
    };
    for (name, value) in function.values.iter().zip(values) {
        inner = bind(name, Bound::Given(value, env.clone()), inner);
    }
    Some((&function.body, inner))
}
