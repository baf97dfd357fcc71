//! Expressions as messages show them.

use super::syntax::{Expr, ExprKind, Field, Length, Signature};

pub(super) fn list(all: &[Expr]) -> String {
    let all: Vec<String> = all.iter().map(expression).collect();
    all.join(", ")
}

pub(super) fn fields(all: &[Field]) -> String {
    let one = |(place, field): (usize, &Field)| match &field.name {
        // Names before one type share it.
        Some(name)
            if all
                .get(place + 1)
                .is_some_and(|next| next.ty.id == field.ty.id) =>
        {
            name.text.clone()
        }
        Some(name) => format!("{} {}", name.text, expression(&field.ty)),
        None => expression(&field.ty),
    };
    let all: Vec<String> = all.iter().enumerate().map(one).collect();
    all.join(", ")
}

fn signature(signature: &Signature) -> String {
    let parameters = fields(&signature.parameters);
    match signature.results.as_slice() {
        [] => format!("({parameters})"),
        [one] if one.name.is_none() => format!("({parameters}) {}", expression(&one.ty)),
        all => format!("({parameters}) ({})", fields(all)),
    }
}

/// `~int | ~string`.
fn union(terms: &[(bool, Expr)]) -> String {
    let one = |(made, ty): &(bool, Expr)| {
        let sign = if *made { "~" } else { "" };
        format!("{sign}{}", expression(ty))
    };
    let terms: Vec<String> = terms.iter().map(one).collect();
    terms.join(" | ")
}

/// An expression on one line; bodies and elements are left out.
pub(super) fn expression(expr: &Expr) -> String {
    let show = expression;
    match &expr.kind {
        ExprKind::Name(text) | ExprKind::Int(text) | ExprKind::Float(text) => text.clone(),
        ExprKind::Character(point) => {
            let character = char::from_u32(*point).unwrap_or_default();
            format!("{character:?}")
        }
        ExprKind::Text(text) => units::golang::quote(text),
        ExprKind::Function(expr, body) => {
            let inside = if body.statements.is_empty() {
                ""
            } else {
                "…"
            };
            format!("func{} {{{inside}}}", signature(expr))
        }
        ExprKind::Composite(ty, elements, _) => {
            let ty = ty.as_deref().map(show).unwrap_or_default();
            let inside = if elements.is_empty() { "" } else { "…" };
            format!("{ty}{{{inside}}}")
        }
        ExprKind::Paren(inside) => format!("({})", show(inside)),
        ExprKind::Selector(of, name) => format!("{}.{}", show(of), name.text),
        ExprKind::Index(of, index, _) => format!("{}[{}]", show(of), show(index)),
        ExprKind::Instance(of, arguments) => format!("{}[{}]", show(of), list(arguments)),
        ExprKind::Slice(of, parts) => {
            let part = |part: &Option<Expr>| part.as_ref().map(show).unwrap_or_default();
            let third = parts[2].as_ref().map(|part| format!(":{}", show(part)));
            let third = third.unwrap_or_default();
            format!(
                "{}[{}:{}{third}]",
                show(of),
                part(&parts[0]),
                part(&parts[1])
            )
        }
        ExprKind::Assert(of, ty) => {
            let ty = ty.as_deref().map_or_else(|| "type".to_owned(), show);
            format!("{}.({ty})", show(of))
        }
        ExprKind::Call(call) => {
            let dots = if call.spread { "..." } else { "" };
            format!("{}({}{dots})", show(&call.function), list(&call.arguments))
        }
        ExprKind::Star(of) => format!("*{}", show(of)),
        ExprKind::Unary(sign, of) => format!("{}{}", sign.text(), show(of)),
        ExprKind::Binary(sign, sides) => {
            format!("{} {} {}", show(&sides.0), sign.text(), show(&sides.1))
        }
        ExprKind::ArrayType(length, of) => {
            let length = match length {
                Length::Slice => String::new(),
                Length::Counted => "...".to_owned(),
                Length::Array(length) => show(length),
            };
            format!("[{length}]{}", show(of))
        }
        ExprKind::StructType(all) => format!("struct{{{}}}", fields(all)),
        ExprKind::FuncType(of) => format!("func{}", signature(of)),
        ExprKind::InterfaceType(all) if all.is_empty() => "interface{}".to_owned(),
        ExprKind::InterfaceType(_) => "interface{…}".to_owned(),
        ExprKind::Union(terms) => union(terms),
        ExprKind::MapType(parts) => format!("map[{}]{}", show(&parts.0), show(&parts.1)),
        ExprKind::ChanType([true, true], of) => format!("chan {}", show(of)),
        ExprKind::ChanType([receives, _], of) if *receives => format!("<-chan {}", show(of)),
        ExprKind::ChanType(_, of) => format!("chan<- {}", show(of)),
    }
}
