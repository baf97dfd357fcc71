//! Literals of structs, arrays, slices and maps.

use super::Emitter;
use crate::{
    constant::Constant,
    syntax::{Expr, ExprKind},
    types::{Field, Id, Type},
};
use gomachine::code::Do;

impl Emitter {
    pub(super) fn literal(&mut self, ty: Id, elements: &[(Option<Expr>, Expr)]) {
        match self.checker.types.under(ty).clone() {
            // `&T{}` with its type left out.
            Type::Pointer(to) => {
                self.literal(to, elements);
                self.op(Do::New, 0, 0);
            }
            Type::Struct(fields) => self.struct_literal(&fields, elements),
            Type::Array(..) if elements.is_empty() => self.push_zero(ty),
            Type::Array(length, of) => {
                self.row(of, elements, length);
                self.op(Do::Group, length as u32, 0);
            }
            Type::Slice(of) => {
                let length = self.row(of, elements, 0);
                self.op(Do::List, length as u32, 0);
            }
            Type::Map(key, of) => {
                for (own, value) in elements {
                    if let Some(own) = own {
                        self.value_as(own, key);
                    }
                    self.value_as(value, of);
                }
                self.op(Do::Table, elements.len() as u32, 0);
            }
            _ => {}
        }
    }

    fn struct_literal(&mut self, fields: &[Field], elements: &[(Option<Expr>, Expr)]) {
        if let Some(slots) = self.out_of_order(fields, elements) {
            for (field, slot) in fields.iter().zip(slots) {
                match slot {
                    Some(slot) => drop(self.op(Do::Local, slot, 0)),
                    None => self.push_zero(field.ty),
                }
            }
            self.op(Do::Group, fields.len() as u32, 0);
            return;
        }
        for (place, field) in fields.iter().enumerate() {
            let own = elements
                .iter()
                .enumerate()
                .find(|(nth, (key, _))| match key {
                    Some(Expr {
                        kind: ExprKind::Name(name),
                        ..
                    }) => *name == field.name,
                    _ => *nth == place,
                });
            match own {
                Some((_, (_, value))) => self.value_as(value, field.ty),
                None => self.push_zero(field.ty),
            }
        }
        self.op(Do::Group, fields.len() as u32, 0);
    }

    /// Values that may do something, in another order than their fields: each does it in its turn
    /// and waits in a variable.
    fn out_of_order(
        &mut self,
        fields: &[Field],
        elements: &[(Option<Expr>, Expr)],
    ) -> Option<Vec<Option<u32>>> {
        let field = |(key, _): &(Option<Expr>, Expr)| match key.as_ref().map(|key| &key.kind) {
            Some(ExprKind::Name(name)) => fields.iter().position(|field| field.name == *name),
            _ => None,
        };
        let places: Vec<usize> = elements.iter().filter_map(field).collect();
        let acts = |(_, value): &&(Option<Expr>, Expr)| {
            self.checker.info(value).value.is_none() && !matches!(value.kind, ExprKind::Name(_))
        };
        if places.is_sorted() || elements.iter().filter(acts).count() < 2 {
            return None;
        }
        let mut slots = vec![None; fields.len()];
        for (place, (_, value)) in places.into_iter().zip(elements) {
            self.value_as(value, fields[place].ty);
            let slot = self.variable();
            self.op(Do::Set, slot, 0);
            slots[place] = Some(slot);
        }
        Some(slots)
    }

    /// The elements of an array in their order, zeros between them; says how many there are.
    fn row(&mut self, of: Id, elements: &[(Option<Expr>, Expr)], least: u64) -> u64 {
        let mut places: Vec<Option<&Expr>> = Vec::new();
        let mut next = 0;
        for (key, value) in elements {
            if let Some(key) = key {
                let place = self
                    .checker
                    .info(key)
                    .value
                    .as_ref()
                    .and_then(Constant::whole);
                next = place.unwrap_or_default() as usize;
            }
            places.resize(places.len().max(next + 1), None);
            places[next] = Some(value);
            next += 1;
        }
        places.resize(places.len().max(least as usize), None);
        for place in &places {
            match place {
                Some(value) => self.value_as(value, of),
                None => self.push_zero(of),
            }
        }
        places.len() as u64
    }
}
