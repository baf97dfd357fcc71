//! Statements and the bodies of functions.

use super::{Checker, Loop, Mode, Operand, Role, What, ends::ends};
use crate::{
    syntax::{Block, Declaration, Doing, Expr, ExprKind, Field, Name, Range, Signature, Statement},
    token::{Pos, Sign},
    types::{Basic, Id, Signature as FuncType, Type},
};

impl Checker {
    /// A function's body with its parameters and results as variables.
    pub(super) fn parameters_and_body(
        &mut self,
        fields: &[Field],
        signature: &Signature,
        body: &Block,
    ) {
        let from = self.objects.len();
        let labels = std::mem::take(&mut self.labels);
        self.scoped(|checker| {
            let last = fields.len();
            for (place, field) in fields.iter().enumerate() {
                let mut ty = checker.ty(&field.ty);
                if signature.variadic && place + 1 == last {
                    ty = checker.types.id(Type::Slice(ty));
                }
                checker.parameter(field, ty);
            }
            checker.results = signature
                .results
                .iter()
                .map(|field| checker.ty(&field.ty))
                .collect();
            checker.named_results = signature.results.iter().any(|result| result.name.is_some());
            for (field, ty) in signature.results.iter().zip(checker.results.clone()) {
                checker.parameter(field, ty);
            }
            checker.statements(&body.statements);
        });
        if !self.results.is_empty() && !ends(&body.statements) {
            self.fault(body.end, "missing return");
        }
        self.end_of_labels(labels);
        self.unused_variables(from);
    }

    fn parameter(&mut self, field: &Field, ty: Id) {
        let nameless = Name {
            pos: field.ty.pos,
            text: "_".to_owned(),
        };
        let name = field.name.as_ref().unwrap_or(&nameless);
        let object = self.variable(name, ty);
        self.objects[object].used = true;
        // The emitter finds a parameter by its type's expression and its name's place.
        self.parameters.insert((field.ty.id, name.pos), object);
    }

    fn unused_variables(&mut self, from: usize) {
        let function = self.function;
        let unused: Vec<(Pos, String)> = self.objects[from..]
            .iter()
            .filter(|object| match object.what {
                What::Variable { function: own, .. } => own == function,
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
        self.faults.extend(unused);
    }

    pub(super) fn block(&mut self, block: &Block) {
        self.within_block(block.start, |checker| checker.statements(&block.statements));
    }

    pub(super) fn statements(&mut self, all: &[Statement]) {
        for statement in all {
            self.labels.passes(statement);
            self.statement(statement);
        }
    }

    pub(super) fn optional(&mut self, statement: Option<&Statement>) {
        if let Some(statement) = statement {
            self.statement(statement);
        }
    }

    pub(super) fn statement(&mut self, statement: &Statement) {
        match &statement.kind {
            Doing::Empty => {}
            Doing::Expr(value) => self.used_up(value),
            Doing::Declare(all) => all.iter().for_each(|declaration| self.local(declaration)),
            Doing::Assign(left, right, _) => self.assign(left, right),
            Doing::Define(left, right, pos) => self.define(*pos, left, right),
            Doing::Change(left, sign, right) => self.change(left, *sign, right),
            Doing::Send(chan, value) => self.send(chan, value),
            Doing::Go(call) | Doing::Defer(call) => {
                self.look(call);
            }
            Doing::Return(values) => self.give_back(statement.pos, values),
            Doing::Break(label) => self.leave(statement.pos, label.as_ref(), false),
            Doing::Continue(label) => self.leave(statement.pos, label.as_ref(), true),
            Doing::Goto(label) => self.go_to(label),
            Doing::Fallthrough => {
                self.fault(statement.pos, "fallthrough statement out of place");
            }
            Doing::Block(block) => self.block(block),
            Doing::If(branch) => self.scoped(|checker| {
                checker.optional(branch.first.as_ref());
                checker.condition(&branch.condition, "if");
                checker.block(&branch.then);
                checker.optional(branch.otherwise.as_ref());
            }),
            Doing::For(each) => self.scoped(|checker| {
                checker.optional(each.first.as_ref());
                if let Some(condition) = &each.condition {
                    checker.condition(condition, "for");
                }
                checker.optional(each.next.as_ref());
                checker.within(true, |checker| checker.block(&each.body));
            }),
            Doing::Range(range) => self.scoped(|checker| checker.range(range)),
            Doing::Switch(switch) => self.scoped(|checker| checker.switch(switch)),
            Doing::TypeSwitch(switch) => self.scoped(|checker| checker.type_switch(switch)),
            Doing::Select(cases) => self.select(cases),
            Doing::Label(name, inside) => {
                self.label_here(name);
                self.label = Some(name.text.clone());
                self.statement(inside);
                self.label = None;
            }
        }
    }

    /// A value that nobody takes.
    fn used_up(&mut self, expr: &Expr) {
        let found = self.look(expr);
        let inside = super::expression::unwrapped(expr);
        let does = match &inside.kind {
            ExprKind::Call(call) => {
                let role = &self.info(&call.function).role;
                let gives = matches!(
                    role,
                    Role::Type
                        | Role::Builtin(
                            super::Builtin::Append
                                | super::Builtin::Cap
                                | super::Builtin::Len
                                | super::Builtin::Make
                                | super::Builtin::New
                                | super::Builtin::Max
                                | super::Builtin::Min
                        )
                );
                !gives
            }
            ExprKind::Unary(Sign::Arrow, _) => true,
            _ => false,
        };
        if does || !found.is_valid() {
            return;
        }
        let shown = self.describe(expr, &found);
        self.fault(expr.pos, format!("{shown} is not used"));
    }

    /// A declaration within a function.
    fn local(&mut self, declaration: &Declaration) {
        match declaration {
            Declaration::Var(variables) => {
                let types = self.initial(variables);
                for (name, ty) in variables.names.iter().zip(types) {
                    let object = self.variable(name, ty);
                    self.locals.insert(name.pos, object);
                }
            }
            Declaration::Const(constants) => {
                for (place, name) in constants.names.iter().enumerate() {
                    let object = self.object((&name.text, name.pos), 0, What::Reading);
                    self.constant(object, constants, place);
                    self.declare(name, object);
                }
            }
            Declaration::Type(declared) => {
                let name = &declared.name;
                let object = self.object((&name.text, name.pos), 0, What::Type);
                self.declare(name, object);
                self.type_declaration(object, declared);
            }
            Declaration::Func(_) => {}
        }
    }

    fn condition(&mut self, expr: &Expr, what: &str) {
        let found = self.value(expr);
        if !found.is_valid() {
            return;
        }
        if !self.types.is(found.ty, Basic::is_bool) {
            return self.fault(
                expr.pos,
                format!("non-boolean condition in {what} statement"),
            );
        }
        self.settle(expr, found, Basic::Bool.id());
    }

    fn send(&mut self, chan: &Expr, value: &Expr) {
        let (found, sent) = (self.value(chan), self.look(value));
        if !found.is_valid() {
            return;
        }
        let (name, shown) = (self.name_of(found.ty), self.describe(chan, &found));
        let why = match *self.types.under(found.ty) {
            Type::Chan([_, true], of) => {
                self.assignable(value, sent, Some(of), "send");
                return;
            }
            Type::Chan(..) => format!("cannot send to receive-only channel {name} {shown}"),
            _ => format!("cannot send to non-channel {shown}"),
        };
        self.fault(chan.pos, format!("invalid operation: {why}"));
    }

    fn give_back(&mut self, pos: Pos, values: &[Expr]) {
        let wanted = self.results.clone();
        if values.is_empty() && (wanted.is_empty() || self.named_results) {
            return;
        }
        let given: Vec<Operand> = match values {
            [only] if wanted.len() != 1 => {
                let found = self.look(only);
                if found.is_valid() && found.mode != Mode::NoValue {
                    match self.types.get(found.ty).clone() {
                        Type::Tuple(all) => all
                            .into_iter()
                            .map(|ty| Operand::new(Mode::Value, ty))
                            .collect(),
                        _ => vec![found],
                    }
                } else {
                    self.single(only, found);
                    return;
                }
            }
            _ => values.iter().map(|value| self.value(value)).collect(),
        };
        if given.iter().any(|operand| !operand.is_valid()) {
            return;
        }
        if given.len() != wanted.len() {
            let few = given.len() < wanted.len();
            let at = if few {
                values.last()
            } else {
                values.get(wanted.len())
            };
            let pos = at.or(values.first()).map_or(pos, |expr| expr.pos);
            let types: Vec<Id> = given.iter().map(|operand| operand.ty).collect();
            let have = self.summary(&types);
            let want = self.types.show_list(&wanted, self.place.package);
            let what = if few { "not enough" } else { "too many" };
            let why = format!("{what} return values\n\thave {have}\n\twant {want}");
            return self.fault(pos, why);
        }
        for (place, (operand, ty)) in given.into_iter().zip(wanted).enumerate() {
            let value = values.get(place).unwrap_or(&values[0]);
            self.assignable(value, operand, Some(ty), "return statement");
        }
    }

    /// Looks at what a `break` can leave; a label before it is its own.
    pub(super) fn within<T>(&mut self, loops: bool, look: impl FnOnce(&mut Self) -> T) -> T {
        let label = self.label.take();
        self.loops.push(Loop { label, loops });
        let found = look(self);
        self.loops.pop();
        found
    }

    fn leave(&mut self, pos: Pos, label: Option<&Name>, goes_on: bool) {
        let word = if goes_on { "continue" } else { "break" };
        let Some(label) = label else {
            if !self.loops.iter().any(|around| around.loops || !goes_on) {
                let of = if goes_on {
                    "a loop"
                } else {
                    "a loop, switch, or select"
                };
                self.fault(pos, format!("{word} is not in {of}"));
            }
            return;
        };
        let text = Some(&label.text);
        let found = self
            .loops
            .iter()
            .find(|around| around.label.as_ref() == text);
        let Some(loops) = found.map(|found| found.loops) else {
            let text = &label.text;
            let why = if self.labels.knows(text) {
                self.labels.used(text);
                format!("invalid {word} label {text}")
            } else {
                format!("{word} label not defined: {text}")
            };
            return self.fault(label.pos, why);
        };
        self.labels.used(&label.text);
        if goes_on && !loops {
            let text = &label.text;
            self.fault(label.pos, format!("invalid continue label {text}"));
        }
    }

    fn range(&mut self, range: &Range) {
        if let Some(third) = range.into.get(2) {
            let why = "range clause permits at most two iteration variables";
            self.fault(third.pos, why);
        }
        let over = self.value(&range.over);
        let int = Basic::Int.id();
        let types = match self.types.under(over.ty).clone() {
            Type::Basic(basic) if basic.is_text() => {
                self.settle(&range.over, over.clone(), Basic::Text.id());
                Some((int, Some(self.types.rune)))
            }
            Type::Basic(basic) if basic.is_integer() => {
                let counted = if basic.is_untyped() {
                    self.settle(&range.over, over.clone(), int).ty
                } else {
                    over.ty
                };
                Some((counted, None))
            }
            Type::Slice(of) | Type::Array(_, of) => Some((int, Some(of))),
            Type::Pointer(to) => match self.types.under(to) {
                Type::Array(_, of) => Some((int, Some(*of))),
                _ => None,
            },
            Type::Map(key, of) => Some((key, Some(of))),
            Type::Chan([true, _], of) => Some((of, None)),
            Type::Func(signature) => return self.range_over_function(range, &over, &signature),
            _ => None,
        };
        let invalid = Basic::Invalid.id();
        let (key, value) = types.unwrap_or((invalid, Some(invalid)));
        if types.is_none() && over.is_valid() {
            let shown = self.describe(&range.over, &over);
            self.fault(range.over.pos, format!("cannot range over {shown}"));
        }
        if let (Some(second), None) = (range.into.get(1), value) {
            let shown = self.describe(&range.over, &over);
            let why = format!("range over {shown} permits only one iteration variable");
            self.fault(second.pos, why);
        }
        self.range_values(range, [key, value.unwrap_or(invalid)]);
    }

    /// A loop over a function: the library calls it in a goroutine of its own.
    fn range_over_function(&mut self, range: &Range, over: &Operand, signature: &FuncType) {
        let given = match self.yielded(signature) {
            Ok(given) => given,
            Err(why) => {
                let shown = self.describe(&range.over, over);
                let why = format!("func must be func(yield func(...) bool): {why}");
                self.fault(range.over.pos, format!("cannot range over {shown}: {why}"));
                return self.range_values(range, [Basic::Invalid.id(); 2]);
            }
        };
        if let Some(extra) = range.into.get(given.len()).filter(|_| given.len() < 2) {
            let shown = self.describe(&range.over, over);
            let count = ["no iteration variables", "only one iteration variable"];
            let why = format!("range over {shown} permits {}", count[given.len()]);
            self.fault(extra.pos, why);
        }
        let name = ["over0", "over1", "over2"][given.len()];
        let pull = self.library_object("iter", name);
        let pull = if given.is_empty() {
            Some(pull)
        } else {
            self.instance(pull, &given, &[range.over.pos])
        };
        if let Some(pull) = pull {
            self.needs.insert(pull);
            self.pulls.insert(range.over.id, pull);
        }
        let at = |place: usize| given.get(place).copied().unwrap_or(Basic::Invalid.id());
        self.range_values(range, [at(0), at(1)]);
    }

    /// What a function that a loop is over gives each time; else why there can be no such loop.
    fn yielded(&self, signature: &FuncType) -> Result<Vec<Id>, &'static str> {
        let [yields] = signature.parameters.as_slice() else {
            return Err("wrong argument count");
        };
        if !signature.results.is_empty() {
            return Err("unexpected results");
        }
        let yields = self.signature_of(*yields).ok_or("argument is not func")?;
        if yields.parameters.len() > 2 {
            return Err("yield func has too many parameters");
        }
        match yields.results.as_slice() {
            [Basic::BOOL] => Ok(yields.parameters),
            [one] if self.types.is(*one, Basic::is_bool) => {
                Err("yield func returns user-defined boolean, not bool")
            }
            _ => Err("yield func does not return bool"),
        }
    }

    /// What a loop gives, and its body.
    fn range_values(&mut self, range: &Range, types: [Id; 2]) {
        let invalid = Basic::Invalid.id();
        for (into, ty) in range.into.iter().zip(types) {
            match &into.kind {
                ExprKind::Name(text) if range.defines => {
                    let name = Name {
                        pos: into.pos,
                        text: text.clone(),
                    };
                    let object = self.declared(into, &name, ty);
                    // Who is complained of already is left alone.
                    self.objects[object].used |= ty == invalid;
                }
                _ => {
                    let wanted = self.target(into);
                    if let Some(wanted) = wanted.filter(|wanted| *wanted != invalid)
                        && ty != invalid
                        && let Err(why) = self.goes(ty, wanted)
                    {
                        let names = [ty, wanted].map(|ty| self.name_of(ty));
                        let why = format!("cannot assign {} to {}{why}", names[0], names[1]);
                        self.fault(into.pos, why);
                    }
                }
            }
        }
        self.within(true, |checker| checker.block(&range.body));
    }
}
