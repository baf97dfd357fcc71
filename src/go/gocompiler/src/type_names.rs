//! Types as messages and running programs name them.

use super::types::{Constraint, Field, Id, NAMES, RUNTIME, Signature, Type, Types};

/// `struct{a int}`, or `struct { a int }` where a program runs.
fn braced(word: &str, parts: &[String], from: usize) -> String {
    let parts = parts.join("; ");
    match (from == RUNTIME, parts.is_empty()) {
        (true, true) => format!("{word} {{}}"),
        (true, false) => format!("{word} {{ {parts} }}"),
        (false, _) => format!("{word}{{{parts}}}"),
    }
}

impl Types {
    /// Whether a type has fewer others in it than are left, if it is written out.
    pub(super) fn is_shorter(&self, id: Id, left: &mut usize) -> bool {
        *left = left.saturating_sub(1);
        let mut all = |ids: &[Id]| *left > 0 && ids.iter().all(|id| self.is_shorter(*id, left));
        match self.get(id) {
            Type::Pointer(of) | Type::Slice(of) | Type::Array(_, of) | Type::Chan(_, of) => {
                all(&[*of])
            }
            Type::Map(key, of) => all(&[*key, *of]),
            Type::Func(function) => all(&function.parameters) && all(&function.results),
            Type::Struct(fields) => fields.iter().all(|field| all(&[field.ty])),
            Type::Named(place) => {
                let made = self.named[*place].made.as_ref();
                made.is_none_or(|made| all(&made.1))
            }
            _ => all(&[]),
        }
    }

    /// A type as a message names it: without the name of the package `from`.
    pub(super) fn show(&self, id: Id, from: usize) -> String {
        let show = |id: Id| self.show(id, from);
        match self.get(id) {
            Type::Basic(basic) => NAMES[*basic as usize].0.to_owned(),
            Type::Pointer(to) => format!("*{}", show(*to)),
            Type::Slice(of) => format!("[]{}", show(*of)),
            Type::Array(length, of) => format!("[{length}]{}", show(*of)),
            Type::Map(key, of) => format!("map[{}]{}", show(*key), show(*of)),
            Type::Chan([true, true], of) => match self.get(*of) {
                Type::Chan([true, false], _) => format!("chan ({})", show(*of)),
                _ => format!("chan {}", show(*of)),
            },
            Type::Chan([receives, _], of) if *receives => format!("<-chan {}", show(*of)),
            Type::Chan(_, of) => format!("chan<- {}", show(*of)),
            Type::Struct(fields) => {
                let one = |field: &Field| {
                    let name = if field.embedded { "" } else { &field.name };
                    let blank = if field.embedded { "" } else { " " };
                    let tag = if from == RUNTIME && !field.tag.is_empty() {
                        format!(" {}", units::golang::quote(field.tag.as_bytes()))
                    } else {
                        String::new()
                    };
                    format!("{name}{blank}{}{tag}", show(field.ty))
                };
                let fields: Vec<String> = fields.iter().map(one).collect();
                braced("struct", &fields, from)
            }
            Type::Func(signature) => format!("func{}", self.show_signature(signature, from)),
            Type::Interface(methods) => {
                let one = |(name, ty): &(String, Id)| {
                    format!("{name}{}", show(*ty).trim_start_matches("func"))
                };
                let methods: Vec<String> = methods.iter().map(one).collect();
                braced("interface", &methods, from)
            }
            Type::Constraint(bound) => self.show_terms(bound, from),
            Type::Tuple(all) => self.show_list(all, from),
            Type::Alias(name, _) => (*name).to_owned(),
            Type::Named(place) => {
                let named = &self.named[*place];
                let package = &self.packages[named.package];
                let arguments = named.made.as_ref().map_or_else(String::new, |made| {
                    let all: Vec<String> = made.1.iter().map(|ty| show(*ty)).collect();
                    format!("[{}]", all.join(","))
                });
                let own = named.package == from || package.is_empty() || named.bound.is_some();
                let package = if own {
                    String::new()
                } else {
                    format!("{package}.")
                };
                format!("{package}{}{arguments}", named.name)
            }
        }
    }

    /// `~int | ~string`.
    pub(super) fn show_terms(&self, bound: &Constraint, from: usize) -> String {
        let one = |(made, ty): &(bool, Id)| {
            let sign = if *made { "~" } else { "" };
            format!("{sign}{}", self.show(*ty, from))
        };
        let terms: Vec<String> = bound.terms.iter().flatten().map(one).collect();
        terms.join(" | ")
    }

    /// `(int, string)`.
    pub(super) fn show_list(&self, all: &[Id], from: usize) -> String {
        let all: Vec<String> = all.iter().map(|ty| self.show(*ty, from)).collect();
        format!("({})", all.join(", "))
    }

    /// Parameters and results, without `func`.
    pub(super) fn show_signature(&self, signature: &Signature, from: usize) -> String {
        let last = signature.parameters.len().wrapping_sub(1);
        let each = signature
            .parameters
            .iter()
            .chain(&signature.results)
            .enumerate();
        let shown: Vec<String> = each
            .map(|(place, ty)| {
                let name = signature.names.get(place).filter(|name| !name.is_empty());
                let name = name.map(|name| format!("{name} ")).unwrap_or_default();
                match self.get(*ty) {
                    Type::Slice(of) if signature.variadic && place == last => {
                        format!("{name}...{}", self.show(*of, from))
                    }
                    _ => format!("{name}{}", self.show(*ty, from)),
                }
            })
            .collect();
        let (parameters, results) = shown.split_at(signature.parameters.len());
        let parameters = format!("({})", parameters.join(", "));
        match results {
            [] => parameters,
            [one] if !one.contains(' ') || signature.names.last().is_none_or(String::is_empty) => {
                format!("{parameters} {one}")
            }
            all => format!("{parameters} ({})", all.join(", ")),
        }
    }

    /// The parameters that a call wants.
    pub(super) fn show_parameters(&self, signature: &Signature, from: usize) -> String {
        let plain = Signature {
            results: Vec::new(),
            names: Vec::new(),
            ..signature.clone()
        };
        self.show_signature(&plain, from)
    }
}
