//! Which statements nothing can follow: a function that gives something back ends with one.

use crate::syntax::{Case, Doing, Expr, ExprKind, Statement};

/// Whether nothing can follow these statements.
pub(super) fn ends(all: &[Statement]) -> bool {
    let last = all
        .iter()
        .rev()
        .find(|statement| !matches!(statement.kind, Doing::Empty));
    last.is_some_and(|statement| ends_with(statement, None))
}

fn ends_with(statement: &Statement, label: Option<&str>) -> bool {
    match &statement.kind {
        Doing::Return(_) | Doing::Goto(_) => true,
        Doing::Expr(Expr {
            kind: ExprKind::Call(call),
            ..
        }) => {
            matches!(&call.function.kind, ExprKind::Name(name) if name == "panic")
        }
        Doing::Block(block) => ends(&block.statements),
        Doing::If(branch) => {
            let otherwise = branch.otherwise.as_ref();
            ends(&branch.then.statements)
                && otherwise.is_some_and(|otherwise| ends_with(otherwise, None))
        }
        Doing::For(each) => each.condition.is_none() && !breaks(&each.body.statements, label, true),
        Doing::Label(name, inside) => ends_with(inside, Some(&name.text)),
        Doing::Switch(switch) => all_end(&switch.cases, label),
        Doing::TypeSwitch(switch) => all_end(&switch.cases, label),
        Doing::Select(cases) => cases.iter().all(|case| {
            let all = &case.body.statements;
            ends(all) && !breaks(all, label, true)
        }),
        _ => false,
    }
}

fn all_end(cases: &[Case], label: Option<&str>) -> bool {
    cases.iter().any(|case| case.values.is_none())
        && cases.iter().all(|case| {
            let all = &case.body.statements;
            let falls = matches!(
                all.last(),
                Some(Statement {
                    kind: Doing::Fallthrough,
                    ..
                })
            );
            (ends(all) || falls) && !breaks(all, label, true)
        })
}

/// Whether a statement leaves the loop that these stand in.
fn breaks(all: &[Statement], label: Option<&str>, direct: bool) -> bool {
    let case = |case: &Case| breaks(&case.body.statements, label, false);
    let one = |statement: &Statement| match &statement.kind {
        Doing::Break(None) => direct,
        Doing::Break(Some(name)) => Some(name.text.as_str()) == label,
        Doing::Block(block) => breaks(&block.statements, label, direct),
        Doing::If(branch) => {
            breaks(&branch.then.statements, label, direct)
                || breaks(branch.otherwise.as_slice(), label, direct)
        }
        Doing::Label(_, inside) => breaks(std::slice::from_ref(inside), label, direct),
        Doing::For(each) => breaks(&each.body.statements, label, false),
        Doing::Range(range) => breaks(&range.body.statements, label, false),
        Doing::Switch(switch) => switch.cases.iter().any(case),
        Doing::TypeSwitch(switch) => switch.cases.iter().any(case),
        Doing::Select(all) => all
            .iter()
            .any(|case| breaks(&case.body.statements, label, false)),
        _ => false,
    };
    all.iter().any(one)
}
