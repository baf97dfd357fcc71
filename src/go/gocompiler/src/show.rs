//! Formats expressions for error messages.

use std::fmt;

use super::syntax::{ArrayLength, Expr, ExprKind, Field, Signature};

impl fmt::Display for Expr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_expr(self))
    }
}

pub(super) fn format_expr_list(items: &[Expr]) -> String {
    let items: Vec<String> = items.iter().map(format_expr).collect();
    items.join(", ")
}

pub(super) fn format_fields(items: &[Field]) -> String {
    let format_field = |(index, field): (usize, &Field)| match &field.name {
        // Names that share a type, as in `a, b int`, show it only once.
        Some(name)
            if items
                .get(index + 1)
                .is_some_and(|next| next.ty.id == field.ty.id) =>
        {
            name.text.clone()
        }
        Some(name) => format!("{} {}", name.text, format_expr(&field.ty)),
        None => format_expr(&field.ty),
    };
    let items: Vec<String> = items.iter().enumerate().map(format_field).collect();
    items.join(", ")
}

fn format_signature(signature: &Signature) -> String {
    let parameters = format_fields(&signature.parameters);
    match signature.results.as_slice() {
        [] => format!("({parameters})"),
        [single] if single.name.is_none() => format!("({parameters}) {}", format_expr(&single.ty)),
        results => format!("({parameters}) ({})", format_fields(results)),
    }
}

/// Formats a union of types, such as `~int | ~string`.
fn format_union(terms: &[(bool, Expr)]) -> String {
    let format_term = |(has_tilde, ty): &(bool, Expr)| {
        let prefix = if *has_tilde { "~" } else { "" };
        format!("{prefix}{}", format_expr(ty))
    };
    let terms: Vec<String> = terms.iter().map(format_term).collect();
    terms.join(" | ")
}

fn format_operations(expr: &Expr) -> String {
    let chain: Vec<_> = expr.operations().collect();
    let mut parts = Vec::from_iter(chain.last().map(|first| format_expr(first.left)));
    for operation in chain.iter().rev() {
        parts.extend([operation.op.text().to_owned(), format_expr(operation.right)]);
    }
    parts.join(" ")
}

/// Formats an expression on one line. Function bodies and the elements of composite literals are
/// abbreviated to `…`.
pub(super) fn format_expr(expr: &Expr) -> String {
    let show = format_expr;
    match &expr.kind {
        ExprKind::Name(text) | ExprKind::Int(text) | ExprKind::Float(text) => text.clone(),
        ExprKind::Rune(code_point) => {
            let character = char::from_u32(*code_point).unwrap_or_default();
            format!("{character:?}")
        }
        ExprKind::Text(text) => units::golang::quote(text),
        ExprKind::Function(expr, body) => {
            let inside = if body.statements.is_empty() {
                ""
            } else {
                "…"
            };
            format!("func{} {{{inside}}}", format_signature(expr))
        }
        ExprKind::Composite(ty, elements, _) => {
            let ty = ty.as_deref().map(show).unwrap_or_default();
            let inside = if elements.is_empty() { "" } else { "…" };
            format!("{ty}{{{inside}}}")
        }
        ExprKind::Paren(inside) => format!("({})", show(inside)),
        ExprKind::Selector(inner, name) => format!("{}.{}", show(inner), name.text),
        ExprKind::Index(inner, index, _) => format!("{}[{}]", show(inner), show(index)),
        ExprKind::Instance(inner, arguments) => {
            format!("{}[{}]", show(inner), format_expr_list(arguments))
        }
        ExprKind::Slice(inner, parts) => {
            let part = |part: &Option<Expr>| part.as_ref().map(show).unwrap_or_default();
            let third = parts[2].as_ref().map(|part| format!(":{}", show(part)));
            let third = third.unwrap_or_default();
            format!(
                "{}[{}:{}{third}]",
                show(inner),
                part(&parts[0]),
                part(&parts[1])
            )
        }
        ExprKind::Assert(inner, ty) => {
            let ty = ty.as_deref().map_or_else(|| "type".to_owned(), show);
            format!("{}.({ty})", show(inner))
        }
        ExprKind::Call(call) => {
            let dots = if call.spread { "..." } else { "" };
            format!(
                "{}({}{dots})",
                show(&call.function),
                format_expr_list(&call.arguments)
            )
        }
        ExprKind::Star(inner) => format!("*{}", show(inner)),
        ExprKind::Unary(op, inner) => format!("{}{}", op.text(), show(inner)),
        ExprKind::Binary(..) => format_operations(expr),
        ExprKind::ArrayType(length, inner) => {
            let length = match length {
                ArrayLength::Slice => String::new(),
                ArrayLength::Inferred => "...".to_owned(),
                ArrayLength::Array(length) => show(length),
            };
            format!("[{length}]{}", show(inner))
        }
        ExprKind::StructType(members) => format!("struct{{{}}}", format_fields(members)),
        ExprKind::FuncType(inner) => format!("func{}", format_signature(inner)),
        ExprKind::InterfaceType(members) if members.is_empty() => "interface{}".to_owned(),
        ExprKind::InterfaceType(_) => "interface{…}".to_owned(),
        ExprKind::Union(terms) => format_union(terms),
        ExprKind::MapType(parts) => format!("map[{}]{}", show(&parts.0), show(&parts.1)),
        ExprKind::ChanType([true, true], inner) => format!("chan {}", show(inner)),
        ExprKind::ChanType([receives, _], inner) if *receives => format!("<-chan {}", show(inner)),
        ExprKind::ChanType(_, inner) => format!("chan<- {}", show(inner)),
    }
}
