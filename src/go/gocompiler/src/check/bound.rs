//! What a parameter for types may be, and which types are that.

use super::Checker;
use crate::{
    syntax::Expr,
    types::{Basic, Constraint, Field, Id, Signature, Type},
};

impl Checker {
    /// What a parameter is looked at as: the first type that it may be, or one that can do nothing.
    pub(super) fn usual(&mut self, bound: Id) -> Id {
        let (terms, comparable) = match self.types.under(bound) {
            Type::Constraint(bound) => (bound.terms.clone(), bound.comparable),
            _ => (None, false),
        };
        if let Some((_, ty)) = terms.and_then(|terms| terms.first().copied()) {
            return self.types.under_id(ty);
        }
        let inside = if comparable {
            Basic::Int.id()
        } else {
            self.types.id(Type::Func(Signature::default()))
        };
        self.types.id(Type::Struct(vec![Field {
            name: String::new(),
            ty: inside,
            embedded: false,
            tag: String::new(),
        }]))
    }

    /// Whether a type may stand for a parameter; else why not.
    pub(super) fn satisfies(&mut self, ty: Id, bound: Id) -> Result<(), String> {
        let (methods, terms, comparable) = match self.types.under(bound).clone() {
            Type::Interface(methods) => (methods, None, false),
            Type::Constraint(bound) => (bound.methods, bound.terms, bound.comparable),
            _ => return Ok(()),
        };
        let interface = self.types.id(Type::Interface(methods));
        self.implements(ty, interface).map_err(|why| {
            let why = why.rsplit_once(" (").map_or("", |why| why.1);
            let (name, wanted) = (self.name_of(ty), self.name_of(bound));
            format!("{name} does not satisfy {wanted} ({why}")
        })?;
        if comparable && !self.types.is_interface(ty) && self.types.compares(ty).is_err() {
            return Err(format!("{} does not satisfy comparable", self.name_of(ty)));
        }
        let Some(terms) = terms else {
            return Ok(());
        };
        let under = self.types.under_id(ty);
        let is = |term: &(bool, Id)| {
            let made = term.0 && self.types.identical(self.types.under_id(term.1), under);
            made || self.types.identical(term.1, ty)
        };
        if terms.iter().any(is) {
            return Ok(());
        }
        let (name, wanted) = (self.name_of(ty), self.name_of(bound));
        let made = terms
            .iter()
            .find(|term| self.types.identical(term.1, under));
        let why = match made {
            Some(term) => format!(
                "possibly missing ~ for {} in {wanted}",
                self.name_of(term.1)
            ),
            None => {
                let terms = Constraint {
                    terms: Some(terms),
                    ..Constraint::default()
                };
                format!(
                    "{name} missing in {}",
                    self.types.show_terms(&terms, self.place.package)
                )
            }
        };
        Err(format!("{name} does not satisfy {wanted} ({why})"))
    }

    /// A method that a parameter's types all have.
    pub(super) fn method_of_bound(&self, ty: Id, name: &str) -> Option<Id> {
        let Type::Named(place) = self.types.get(ty) else {
            return None;
        };
        let bound = self.types.named[*place].bound.as_ref()?.0;
        let methods = match self.types.under(bound) {
            Type::Interface(methods) => methods,
            Type::Constraint(bound) => &bound.methods,
            _ => return None,
        };
        let found = methods.iter().find(|method| method.0 == name)?;
        Some(found.1)
    }

    /// What a parameter may be, as it is written.
    pub(super) fn bound(&mut self, expr: &Expr) -> Id {
        self.type_or_none(expr).unwrap_or_else(|| self.ty(expr))
    }

    /// `~A | B`, each with what it is made of itself.
    pub(super) fn union(&mut self, terms: &[(bool, Expr)]) -> Id {
        let mut all = Vec::new();
        for (made, expr) in terms {
            let ty = self.bound(expr);
            match self.types.under(ty).clone() {
                Type::Constraint(Constraint {
                    terms: Some(terms), ..
                }) => all.extend(terms),
                _ => all.push((*made, ty)),
            }
        }
        self.types.id(Type::Constraint(Constraint {
            terms: Some(all),
            ..Constraint::default()
        }))
    }
}
