//! Type checking of statements and function bodies.

use super::{
    BreakTarget, Checker, ExprRole, ObjectKind, Operand, OperandMode,
    terminating::ends_in_terminating_statement,
};
use crate::{
    syntax::{
        Block, Declaration, Expr, ExprKind, Field, Name, Range, Signature, Statement, StatementKind,
    },
    token::{Pos, Punct},
    types::{Basic, Id, Signature as FuncType, Type},
};

impl Checker {
    /// Declares a function's parameters and results as local variables and checks its body. Also
    /// reports a missing return, label errors and unused variables.
    pub(super) fn check_parameters_and_body(
        &mut self,
        fields: &[Field],
        signature: &Signature,
        body: &Block,
    ) {
        let first_object = self.objects.len();
        let outer_labels = std::mem::take(&mut self.labels);
        self.with_scope(|checker| {
            let count = fields.len();
            for (index, field) in fields.iter().enumerate() {
                let mut ty = checker.check_type(&field.ty);
                if signature.variadic && index + 1 == count {
                    ty = checker.types.intern(Type::Slice(ty));
                }
                checker.declare_parameter(field, ty);
            }
            checker.results = signature
                .results
                .iter()
                .map(|field| checker.check_type(&field.ty))
                .collect();
            checker.named_results = signature.results.iter().any(|result| result.name.is_some());
            for (field, ty) in signature.results.iter().zip(checker.results.clone()) {
                checker.declare_parameter(field, ty);
            }
            checker.check_statements(&body.statements);
        });
        if !self.results.is_empty() && !ends_in_terminating_statement(&body.statements) {
            self.report_error(body.end, "missing return");
        }
        self.report_label_errors_and_restore_outer(outer_labels);
        if self.fragment.is_none() {
            self.report_unused_variables(first_object);
        }
    }

    fn declare_parameter(&mut self, field: &Field, ty: Id) {
        let blank_name = Name {
            pos: field.ty.pos,
            text: "_".to_owned(),
        };
        let name = field.name.as_ref().unwrap_or(&blank_name);
        let object = self.declare_local_variable(name, ty);
        self.objects[object].used = true;
        // The emitter looks up a parameter by the ID of its type expression and the position of its
        // name.
        self.parameters.insert((field.ty.id, name.pos), object);
    }

    fn report_unused_variables(&mut self, first_object: usize) {
        let function = self.current_function;
        let unused: Vec<(Pos, String)> = self.objects[first_object..]
            .iter()
            .filter(|object| match object.kind {
                ObjectKind::Variable {
                    function: owner, ..
                } => owner == function,
                _ => false,
            })
            .filter(|object| !object.used && object.name != "_")
            .map(|object| {
                (
                    object.pos,
                    format!("declared and not used: {}", object.name),
                )
            })
            .collect();
        self.errors.extend(unused);
    }

    pub(super) fn check_block(&mut self, block: &Block) {
        self.with_block_scope(block.start, |checker| {
            checker.check_statements(&block.statements);
        });
    }

    pub(super) fn check_statements(&mut self, list: &[Statement]) {
        for statement in list {
            self.labels.record_declaration(statement);
            self.check_statement(statement);
        }
    }

    pub(super) fn check_optional_statement(&mut self, statement: Option<&Statement>) {
        if let Some(statement) = statement {
            self.check_statement(statement);
        }
    }

    pub(super) fn check_statement(&mut self, statement: &Statement) {
        self.with_depth_limit(statement.pos, |checker| {
            checker.check_statement_kind(statement);
        });
    }

    fn check_statement_kind(&mut self, statement: &Statement) {
        match &statement.kind {
            StatementKind::Empty => {}
            StatementKind::Expr(value) => self.check_expression_statement(value),
            StatementKind::Declare(declarations) => declarations
                .iter()
                .for_each(|declaration| self.check_local_declaration(declaration)),
            StatementKind::Assign(left, right, _) => self.check_assignment(left, right),
            StatementKind::Define(left, right, pos) => {
                self.check_short_var_declaration(*pos, left, right);
            }
            StatementKind::CompoundAssign(left, op, right) => {
                self.check_compound_assignment(left, *op, right);
            }
            StatementKind::Send(chan, value) => self.check_channel_send(chan, value),
            StatementKind::Go(call) | StatementKind::Defer(call) => {
                self.check_expr(call);
            }
            StatementKind::Return(values) => self.check_return(statement.pos, values),
            StatementKind::Break(label) => {
                self.check_break_or_continue(statement.pos, label.as_ref(), false);
            }
            StatementKind::Continue(label) => {
                self.check_break_or_continue(statement.pos, label.as_ref(), true);
            }
            StatementKind::Goto(label) => self.record_goto(label),
            StatementKind::Fallthrough => {
                self.report_error(statement.pos, "fallthrough statement out of place");
            }
            StatementKind::Block(block) => self.check_block(block),
            StatementKind::If(branch) => self.with_scope(|checker| {
                checker.check_optional_statement(branch.init.as_ref());
                checker.check_condition(&branch.condition, "if");
                checker.check_block(&branch.then);
                checker.check_optional_statement(branch.else_branch.as_ref());
            }),
            StatementKind::For(for_loop) => self.with_scope(|checker| {
                checker.check_optional_statement(for_loop.init.as_ref());
                if let Some(condition) = &for_loop.condition {
                    checker.check_condition(condition, "for");
                }
                checker.check_optional_statement(for_loop.post.as_ref());
                checker.with_break_target(true, |checker| checker.check_block(&for_loop.body));
            }),
            StatementKind::Range(range) => {
                self.with_scope(|checker| checker.check_range_loop(range));
            }
            StatementKind::Switch(switch) => {
                self.with_scope(|checker| checker.check_switch(switch));
            }
            StatementKind::TypeSwitch(switch) => {
                self.with_scope(|checker| checker.check_type_switch(switch));
            }
            StatementKind::Select(cases) => self.check_select(cases),
            StatementKind::Label(name, inner) => {
                self.declare_label(name);
                self.label = Some(name.text.clone());
                self.check_statement(inner);
                self.label = None;
            }
        }
    }

    /// Checks an expression used as a statement. Only calls and channel receives are allowed,
    /// excluding conversions and built-ins whose result must be used.
    fn check_expression_statement(&mut self, expr: &Expr) {
        let operand = self.check_expr(expr);
        let inner = super::expression::strip_parens(expr);
        let is_allowed = match &inner.kind {
            ExprKind::Call(call) => {
                let role = &self.info(&call.function).role;
                let result_must_be_used = matches!(
                    role,
                    ExprRole::Type
                        | ExprRole::Builtin(
                            super::Builtin::Append
                                | super::Builtin::Cap
                                | super::Builtin::Len
                                | super::Builtin::Make
                                | super::Builtin::New
                                | super::Builtin::Max
                                | super::Builtin::Min
                        )
                );
                !result_must_be_used
            }
            ExprKind::Unary(Punct::Arrow, _) => true,
            _ => false,
        };
        if is_allowed || !operand.is_valid() {
            return;
        }
        let shown = self.describe_operand(expr, &operand);
        self.report_error(expr.pos, format!("{shown} is not used"));
    }

    /// Checks a variable, constant or type declaration inside a function.
    fn check_local_declaration(&mut self, declaration: &Declaration) {
        match declaration {
            Declaration::Var(variables) => {
                let types = self.check_var_initializers(variables);
                for (name, ty) in variables.names.iter().zip(types) {
                    let object = self.declare_local_variable(name, ty);
                    self.variables.insert(name.pos, object);
                }
            }
            Declaration::Const(constants) => {
                for (index, name) in constants.names.iter().enumerate() {
                    let object = self.new_object((&name.text, name.pos), 0, ObjectKind::Resolving);
                    self.check_const_declaration(object, constants, index);
                    self.declare_in_innermost_scope(name, object);
                }
            }
            Declaration::Type(declared) => {
                let name = &declared.name;
                let object = self.new_object((&name.text, name.pos), 0, ObjectKind::Type);
                self.declare_in_innermost_scope(name, object);
                self.check_type_declaration(object, declared);
            }
            Declaration::Func(_) => {}
        }
    }

    fn check_condition(&mut self, expr: &Expr, keyword: &str) {
        let operand = self.check_value(expr);
        if !operand.is_valid() {
            return;
        }
        if !self
            .types
            .is_basic_type_matching(operand.ty, Basic::is_bool)
        {
            return self.report_error(
                expr.pos,
                format!("non-boolean condition in {keyword} statement"),
            );
        }
        self.convert_untyped(expr, operand, Basic::Bool.id());
    }

    fn check_channel_send(&mut self, chan: &Expr, value: &Expr) {
        let (channel, sent) = (self.check_value(chan), self.check_expr(value));
        if !channel.is_valid() {
            return;
        }
        let (name, shown) = (
            self.display_type(channel.ty),
            self.describe_operand(chan, &channel),
        );
        let message = match *self.types.underlying(channel.ty) {
            Type::Chan([_, true], element) => {
                self.check_assignable(value, sent, Some(element), "send");
                return;
            }
            Type::Chan(..) => format!("cannot send to receive-only channel {name} {shown}"),
            _ => format!("cannot send to non-channel {shown}"),
        };
        self.report_error(chan.pos, format!("invalid operation: {message}"));
    }

    fn check_return(&mut self, pos: Pos, values: &[Expr]) {
        let result_types = self.results.clone();
        if values.is_empty() && (result_types.is_empty() || self.named_results) {
            return;
        }
        let operands: Vec<Operand> = match values {
            [only] if result_types.len() != 1 => {
                let returned = self.check_expr(only);
                if returned.is_valid() && returned.mode != OperandMode::NoValue {
                    match self.types.get(returned.ty).clone() {
                        Type::Tuple(tuple) => tuple
                            .into_iter()
                            .map(|ty| Operand::new(OperandMode::Value, ty))
                            .collect(),
                        _ => vec![returned],
                    }
                } else {
                    self.require_single_value(only, returned);
                    return;
                }
            }
            _ => values.iter().map(|value| self.check_value(value)).collect(),
        };
        if operands.iter().any(|operand| !operand.is_valid()) {
            return;
        }
        if operands.len() != result_types.len() {
            let too_few = operands.len() < result_types.len();
            let culprit = if too_few {
                values.last()
            } else {
                values.get(result_types.len())
            };
            let pos = culprit.or(values.first()).map_or(pos, |expr| expr.pos);
            let types: Vec<Id> = operands.iter().map(|operand| operand.ty).collect();
            let have = self.format_types_for_have_want_error(&types);
            let want = self
                .types
                .format_type_list(&result_types, self.current_file.package);
            let problem = if too_few { "not enough" } else { "too many" };
            let message = format!("{problem} return values\n\thave {have}\n\twant {want}");
            return self.report_error(pos, message);
        }
        for (index, (operand, ty)) in operands.into_iter().zip(result_types).enumerate() {
            let value = values.get(index).unwrap_or(&values[0]);
            self.check_assignable(value, operand, Some(ty), "return statement");
        }
    }

    /// Runs `check` on the body of a loop, switch or select statement, with that statement
    /// registered as a target for `break`. If the statement has a label, the target gets that
    /// label.
    pub(super) fn with_break_target<T>(
        &mut self,
        is_loop: bool,
        check: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let label = self.label.take();
        self.break_targets.push(BreakTarget { label, is_loop });
        let result = check(self);
        self.break_targets.pop();
        result
    }

    fn check_break_or_continue(&mut self, pos: Pos, label: Option<&Name>, is_continue: bool) {
        let keyword = if is_continue { "continue" } else { "break" };
        let Some(label) = label else {
            if !self
                .break_targets
                .iter()
                .any(|enclosing| enclosing.is_loop || !is_continue)
            {
                let allowed_in = if is_continue {
                    "a loop"
                } else {
                    "a loop, switch, or select"
                };
                self.report_error(pos, format!("{keyword} is not in {allowed_in}"));
            }
            return;
        };
        let text = Some(&label.text);
        let target = self
            .break_targets
            .iter()
            .find(|enclosing| enclosing.label.as_ref() == text);
        let Some(is_loop) = target.map(|target| target.is_loop) else {
            let text = &label.text;
            let message = if self.labels.is_declared(text) {
                self.labels.used(text);
                format!("invalid {keyword} label {text}")
            } else {
                format!("{keyword} label not defined: {text}")
            };
            return self.report_error(label.pos, message);
        };
        self.labels.used(&label.text);
        if is_continue && !is_loop {
            let text = &label.text;
            self.report_error(label.pos, format!("invalid continue label {text}"));
        }
    }

    fn check_range_loop(&mut self, range: &Range) {
        if let Some(third) = range.variables.get(2) {
            let message = "range clause permits at most two iteration variables";
            self.report_error(third.pos, message);
        }
        let operand = self.check_value(&range.operand);
        let int = Basic::Int.id();
        let types = match self.types.underlying(operand.ty).clone() {
            Type::Basic(basic) if basic.is_string() => {
                self.convert_untyped(&range.operand, operand.clone(), Basic::Text.id());
                Some((int, Some(self.types.rune)))
            }
            Type::Basic(basic) if basic.is_integer() => {
                let counter_type = if basic.is_untyped() {
                    self.convert_untyped(&range.operand, operand.clone(), int)
                        .ty
                } else {
                    operand.ty
                };
                Some((counter_type, None))
            }
            Type::Slice(element) | Type::Array(_, element) => Some((int, Some(element))),
            Type::Pointer(to) => match self.types.underlying(to) {
                Type::Array(_, element) => Some((int, Some(*element))),
                _ => None,
            },
            Type::Map(key, element) => Some((key, Some(element))),
            Type::Chan([true, _], element) => Some((element, None)),
            Type::Func(signature) => {
                return self.check_range_over_function(range, &operand, &signature);
            }
            _ => None,
        };
        let invalid = Basic::Invalid.id();
        let (key, value) = types.unwrap_or((invalid, Some(invalid)));
        if types.is_none() && operand.is_valid() {
            let shown = self.describe_operand(&range.operand, &operand);
            self.report_error(range.operand.pos, format!("cannot range over {shown}"));
        }
        if let (Some(second), None) = (range.variables.get(1), value) {
            let shown = self.describe_operand(&range.operand, &operand);
            let message = format!("range over {shown} permits only one iteration variable");
            self.report_error(second.pos, message);
        }
        self.check_range_variables_and_body(range, [key, value.unwrap_or(invalid)]);
    }

    /// Checks a range loop over an iterator function. At run time, an adapter from the library's
    /// `iter` package calls the function in a separate goroutine.
    fn check_range_over_function(
        &mut self,
        range: &Range,
        operand: &Operand,
        signature: &FuncType,
    ) {
        let value_types = match self.yielded_types(signature) {
            Ok(value_types) => value_types,
            Err(message) => {
                let shown = self.describe_operand(&range.operand, operand);
                let message = format!("func must be func(yield func(...) bool): {message}");
                self.report_error(
                    range.operand.pos,
                    format!("cannot range over {shown}: {message}"),
                );
                return self.check_range_variables_and_body(range, [Basic::Invalid.id(); 2]);
            }
        };
        if let Some(extra) = range
            .variables
            .get(value_types.len())
            .filter(|_| value_types.len() < 2)
        {
            let shown = self.describe_operand(&range.operand, operand);
            let count = ["no iteration variables", "only one iteration variable"];
            let message = format!("range over {shown} permits {}", count[value_types.len()]);
            self.report_error(extra.pos, message);
        }
        let name = ["over0", "over1", "over2"][value_types.len()];
        let adapter = self.library_object("iter", name);
        let adapter = if value_types.is_empty() {
            Some(adapter)
        } else {
            self.instantiate(adapter, &value_types, &[range.operand.pos])
        };
        if let Some(adapter) = adapter {
            self.current_dependencies.insert(adapter);
            self.range_func_helpers.insert(range.operand.id, adapter);
        }
        let type_at = |index: usize| {
            value_types
                .get(index)
                .copied()
                .unwrap_or(Basic::Invalid.id())
        };
        self.check_range_variables_and_body(range, [type_at(0), type_at(1)]);
    }

    /// Returns the types of the values that an iterator function yields, or the reason that
    /// `signature` is not a valid iterator.
    fn yielded_types(&self, signature: &FuncType) -> Result<Vec<Id>, &'static str> {
        let [yield_function] = signature.parameters.as_slice() else {
            return Err("wrong argument count");
        };
        if !signature.results.is_empty() {
            return Err("unexpected results");
        }
        let yield_function = self
            .signature_of(*yield_function)
            .ok_or("argument is not func")?;
        if yield_function.parameters.len() > 2 {
            return Err("yield func has too many parameters");
        }
        match yield_function.results.as_slice() {
            [Basic::BOOL] => Ok(yield_function.parameters),
            [result] if self.types.is_basic_type_matching(*result, Basic::is_bool) => {
                Err("yield func returns user-defined boolean, not bool")
            }
            _ => Err("yield func does not return bool"),
        }
    }

    /// Declares or assigns the iteration variables of a range loop with the given key and value
    /// types, then checks the loop body.
    fn check_range_variables_and_body(&mut self, range: &Range, types: [Id; 2]) {
        let invalid = Basic::Invalid.id();
        for (variable_expr, ty) in range.variables.iter().zip(types) {
            match &variable_expr.kind {
                ExprKind::Name(text) if range.defines => {
                    let name = Name {
                        pos: variable_expr.pos,
                        text: text.clone(),
                    };
                    let object = self.declare_variable_for_identifier(variable_expr, &name, ty);
                    // Don't also report "declared and not used" for a variable whose type is
                    // invalid.
                    self.objects[object].used |= ty == invalid;
                }
                _ => {
                    let target_type = self.check_assignment_target(variable_expr);
                    if let Some(target_type) =
                        target_type.filter(|target_type| *target_type != invalid)
                        && ty != invalid
                        && let Err(message) = self.check_type_assignable(ty, target_type)
                    {
                        let names = [ty, target_type].map(|ty| self.display_type(ty));
                        let message =
                            format!("cannot assign {} to {}{message}", names[0], names[1]);
                        self.report_error(variable_expr.pos, message);
                    }
                }
            }
        }
        self.with_break_target(true, |checker| checker.check_block(&range.body));
    }
}
