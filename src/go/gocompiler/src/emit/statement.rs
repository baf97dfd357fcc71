//! Statements.

use super::{Emitter, place::Target};
use crate::{
    check::{Role, What},
    syntax::{Block, Declaration, Doing, Expr, ExprKind, If, Name, Statement, Variables},
    token::{Pos, Sign},
    types::{Basic, Type},
};
use gomachine::{code::Do, value::Value};

impl Emitter {
    pub(super) fn block(&mut self, block: &Block) {
        let named = self.body.named.len();
        for mut statement in &block.statements {
            while let Doing::Label(name, inside) = &statement.kind {
                let depth = self.body.exits.len();
                self.body.depths.insert(name.text.clone(), depth);
                statement = inside;
            }
        }
        for statement in &block.statements {
            self.statement(statement);
        }
        self.forget(named);
    }

    /// What stands in the head of another statement, on its line.
    pub(super) fn optional(&mut self, statement: Option<&Statement>) {
        if let Some(statement) = statement {
            self.mark(statement.pos);
            self.does(statement);
        }
    }

    /// Notes which line the next steps are of, if it is the visitor's.
    fn mark(&mut self, pos: Pos) -> bool {
        let own = self.checker.origin(pos) < self.length;
        if own {
            let place = (self.here(), self.line_of(pos));
            self.body.lines.push(place);
        }
        own
    }

    /// The same, and that it begins here.
    pub(super) fn line(&mut self, pos: Pos) {
        if self.mark(pos) {
            self.op(Do::Line, 0, 0);
        }
    }

    fn statement(&mut self, statement: &Statement) {
        let named = self.body.named.len();
        match &statement.kind {
            // Each round begins at their heads.
            Doing::For(_) | Doing::Range(_) => drop(self.mark(statement.pos)),
            Doing::Block(_) | Doing::Label(..) | Doing::Empty => {}
            _ => self.line(statement.pos),
        }
        self.does(statement);
        let stays = matches!(
            statement.kind,
            Doing::Declare(_) | Doing::Define(..) | Doing::Label(..)
        );
        if !stays {
            self.forget(named);
        }
    }

    fn does(&mut self, statement: &Statement) {
        match &statement.kind {
            Doing::Empty | Doing::Fallthrough => {}
            Doing::Expr(value) => self.alone(value),
            Doing::Declare(all) => all.iter().for_each(|declaration| self.local(declaration)),
            Doing::Assign(left, right, _) | Doing::Define(left, right, _) => {
                self.assign(left, right);
            }
            Doing::Change(left, sign, right) => self.change(left, *sign, right),
            Doing::Send(chan, value) => {
                self.value(chan);
                let ty = self.checker.info(chan).ty;
                if let Type::Chan(_, of) = *self.checker.types.under(ty) {
                    self.value_as(value, of);
                }
                self.op(Do::Send, 0, 0);
            }
            Doing::Go(call) => self.later(call, Do::Go),
            Doing::Defer(call) => self.later(call, Do::Defer),
            Doing::Return(values) => self.give_back(values),
            Doing::Break(label) => self.leave(label.as_ref(), false),
            Doing::Continue(label) => self.leave(label.as_ref(), true),
            Doing::Goto(label) => {
                self.stop_within(self.body.depths[&label.text]);
                let jump = self.op(Do::Jump, 0, 0);
                self.body.gotos.push((jump, label.text.clone()));
            }
            Doing::Block(block) => self.block(block),
            Doing::If(branch) => self.branch(branch),
            Doing::For(loops) => self.loop_for(loops, statement.pos),
            Doing::Range(loops) => self.loop_over(loops, statement.pos),
            Doing::Switch(switch) => self.switch(switch),
            Doing::TypeSwitch(switch) => self.type_switch(switch),
            Doing::Select(cases) => self.select(cases),
            Doing::Label(name, inside) => {
                let here = self.here();
                self.body.labels.insert(name.text.clone(), here);
                self.label = Some(name.text.clone());
                self.statement(inside);
                self.label = None;
            }
        }
    }

    /// An expression whose values nobody takes.
    fn alone(&mut self, expr: &Expr) {
        let mut inside = expr;
        while let ExprKind::Paren(next) = &inside.kind {
            inside = next;
        }
        self.value(inside);
        let values = match &inside.kind {
            ExprKind::Call(call) => self.results_of(call, inside),
            _ => 1,
        };
        for _ in 0..values {
            self.op(Do::Drop, 0, 0);
        }
    }

    fn results_of(&self, call: &crate::syntax::Call, expr: &Expr) -> usize {
        let info = self.checker.info(expr);
        if let Role::Builtin(_) = self.checker.info(&call.function).role {
            return usize::from(info.ty != Basic::Invalid.id());
        }
        match self.checker.types.get(info.ty) {
            Type::Tuple(all) => all.len(),
            Type::Basic(Basic::Invalid) => 0,
            _ => 1,
        }
    }

    fn local(&mut self, declaration: &Declaration) {
        let Declaration::Var(Variables { names, values, .. }) = declaration else {
            return;
        };
        let objects: Vec<usize> = names
            .iter()
            .map(|name| self.checker.locals[&name.pos])
            .collect();
        if values.is_empty() {
            for object in objects {
                self.push_zero(self.checker.objects[object].ty);
                self.declare(object);
            }
            return;
        }
        if values.len() == names.len() {
            for (object, value) in objects.iter().zip(values) {
                self.value_as(value, self.checker.objects[*object].ty);
            }
        } else {
            self.several(
                &values[0],
                &objects
                    .iter()
                    .map(|object| self.checker.objects[*object].ty)
                    .collect::<Vec<_>>(),
            );
        }
        for object in objects.into_iter().rev() {
            self.declare(object);
        }
    }

    /// Leaves all values of an expression on the stack, as ones of these types.
    fn several(&mut self, expr: &Expr, wanted: &[u32]) {
        self.value(expr);
        let ty = self.checker.info(expr).ty;
        let types = match self.checker.types.get(ty).clone() {
            Type::Tuple(all) => all,
            _ => vec![ty, Basic::Bool.id()],
        };
        let turns = types.iter().zip(wanted).any(|(from, to)| {
            self.checker.types.is_interface(*to) && !self.checker.types.is_interface(*from)
        });
        if !turns {
            return;
        }
        let slots: Vec<u32> = types.iter().map(|_| self.variable()).collect();
        for slot in slots.iter().rev() {
            self.op(Do::Set, *slot, 0);
        }
        for ((slot, from), to) in slots.into_iter().zip(types).zip(wanted) {
            self.op(Do::Local, slot, 0);
            self.turn(from, *to);
        }
    }

    /// The new variable that a name declares here, if it does.
    pub(super) fn fresh(&self, expr: &Expr) -> Option<usize> {
        let Role::Object(object) = self.checker.info(expr).role else {
            return None;
        };
        let own = &self.checker.objects[object];
        let new = own.pos == expr.pos && matches!(own.what, What::Variable { .. });
        new.then_some(object)
    }

    fn type_of(&self, expr: &Expr) -> u32 {
        match &expr.kind {
            ExprKind::Name(name) if name == "_" => Basic::Invalid.id(),
            _ => self.checker.info(expr).ty,
        }
    }

    fn assign(&mut self, left: &[Expr], right: &[Expr]) {
        if let ([left], [right]) = (left, right) {
            if let Some(object) = self.fresh(left) {
                self.value_as(right, self.checker.objects[object].ty);
                return self.declare(object);
            }
            let target = self.target(left);
            match target {
                Target::Nothing => self.value(right),
                _ => self.value_as(right, self.type_of(left)),
            }
            return self.store(&target);
        }
        let fresh: Vec<Option<usize>> = left.iter().map(|expr| self.fresh(expr)).collect();
        let mut slots = Vec::new();
        for (expr, fresh) in left.iter().zip(&fresh) {
            if fresh.is_none() {
                self.place(expr);
            } else {
                let slot = self.variable();
                self.push(Value::Int(slot.into()));
                slots.push(slot);
            }
        }
        let count = left.len() as u32;
        let types: Vec<u32> = left.iter().map(|expr| self.type_of(expr)).collect();
        if right.len() == left.len() {
            for (value, ty) in right.iter().zip(&types) {
                if *ty == Basic::Invalid.id() {
                    self.value(value);
                } else {
                    self.value_as(value, *ty);
                }
            }
        } else {
            self.several(&right[0], &types);
        }
        self.op(Do::Assign, count, 0);
        // New variables got plain places; those that live apart move there now.
        for (object, slot) in fresh.into_iter().flatten().zip(slots) {
            self.settle(object, slot);
            if self.is_apart(object) {
                self.op(Do::Local, slot, 0);
                self.begin(object, slot);
            }
        }
    }

    fn change(&mut self, left: &Expr, sign: Sign, right: &Expr) {
        let ty = self.checker.info(left).ty;
        let target = self.target(left);
        match &target {
            Target::Pointer => {
                self.op(Do::Twice, 0, 0);
                self.op(Do::Load, 0, 0);
            }
            Target::Key => {
                let (key, map) = (self.variable(), self.variable());
                self.op(Do::Set, key, 0);
                self.op(Do::Set, map, 0);
                for slot in [map, key, map, key] {
                    self.op(Do::Local, slot, 0);
                }
                let zero = self.zero(ty);
                self.op(Do::Lookup, zero, 0);
            }
            _ => self.value(left),
        }
        self.value(right);
        self.operator(sign, ty);
        self.store(&target);
    }

    fn give_back(&mut self, values: &[Expr]) {
        let types = self.body.result_types.clone();
        if !values.is_empty() {
            if values.len() == types.len() {
                for (value, ty) in values.iter().zip(&types) {
                    self.value_as(value, *ty);
                }
            } else {
                self.several(&values[0], &types);
            }
            for (slot, apart) in self.body.results.clone().into_iter().rev() {
                if apart {
                    let value = self.variable();
                    self.op(Do::Set, value, 0);
                    self.op(Do::Local, slot, 0);
                    self.op(Do::Local, value, 0);
                    self.op(Do::Store, 0, 0);
                } else {
                    self.op(Do::Set, slot, 0);
                }
            }
        }
        self.stop_within(0);
        self.op(Do::Return, 0, 0);
    }

    fn leave(&mut self, label: Option<&Name>, goes_on: bool) {
        let place = self.body.exits.iter().rposition(|exit| match label {
            Some(label) => exit.label.as_ref() == Some(&label.text),
            None => exit.loops || !goes_on,
        });
        if let Some(place) = place {
            self.stop_within(place + 1);
            let jump = self.op(Do::Jump, 0, 0);
            let exits = &mut self.body.exits[place];
            if goes_on {
                exits.continues.push(jump);
            } else {
                exits.breaks.push(jump);
            }
        }
    }

    /// Ends the functions that loops are over, from the innermost loop out to the one at a place.
    fn stop_within(&mut self, place: usize) {
        let inner = self.body.exits[place..].iter().rev();
        let stops: Vec<u32> = inner.filter_map(|exit| exit.stop).collect();
        for stop in stops {
            self.end_pulling(stop);
        }
    }

    fn branch(&mut self, branch: &If) {
        self.optional(branch.first.as_ref());
        self.value(&branch.condition);
        let other = self.op(Do::JumpUnless, 0, 0);
        self.block(&branch.then);
        if let Some(otherwise) = &branch.otherwise {
            let end = self.op(Do::Jump, 0, 0);
            self.land(&[other]);
            self.statement(otherwise);
            self.land(&[end]);
        } else {
            self.land(&[other]);
        }
    }
}
