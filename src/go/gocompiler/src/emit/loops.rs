//! Loops, and what leaves them.

use super::{Emitter, Exits, Wanted, place::Target};
use crate::{
    syntax::{Doing, Expr, For, Range, Statement},
    token::Pos,
    types::{Basic, Type},
};
use gomachine::{code::Do, value::Value};

impl Emitter {
    pub(super) fn enter(&mut self, loops: bool) {
        let label = self.label.take();
        self.body.exits.push(Exits {
            label,
            loops,
            ..Exits::default()
        });
    }

    /// Lets `continue` go on here.
    fn land_continues(&mut self) {
        let jumps = self
            .body
            .exits
            .last_mut()
            .map(|exit| std::mem::take(&mut exit.continues));
        self.land(&jumps.unwrap_or_default());
    }

    /// Ends a loop or switch: `break` goes on here.
    pub(super) fn exit(&mut self) {
        let exits = self.body.exits.pop().unwrap_or_default();
        self.land(&exits.breaks);
    }

    pub(super) fn loop_for(&mut self, each: &For, pos: Pos) {
        let label = self.label.take();
        self.optional(each.first.as_ref());
        self.label = label;
        self.enter(true);
        let start = self.here();
        self.line(pos);
        let end = each.condition.as_ref().map(|condition| {
            self.value(condition);
            self.op(Do::JumpUnless, 0, 0)
        });
        self.block(&each.body);
        self.land_continues();
        // Each round has variables of its own.
        if let Some(Statement {
            kind: Doing::Define(left, ..),
            ..
        }) = &each.first
        {
            let objects: Vec<usize> = left.iter().filter_map(|expr| self.fresh(expr)).collect();
            for object in objects {
                if self.is_apart(object) {
                    let slot = self.body.slots[&object];
                    self.op(Do::Local, slot, 0);
                    self.op(Do::Load, 0, 0);
                    self.begin(object, slot);
                }
            }
        }
        self.optional(each.next.as_ref());
        self.op(Do::Jump, start, 0);
        self.land(&end.into_iter().collect::<Vec<_>>());
        self.exit();
    }

    /// A loop over a function.
    fn loop_pulling(&mut self, range: &Range, pos: Pos, pull: usize) {
        let label = self.label.take();
        self.value(&range.over);
        let pull = self.wanted(Wanted::Declared(pull));
        self.op(Do::CallKnown, pull, 0);
        let (next, stop) = (self.variable(), self.variable());
        self.op(Do::Set, stop, 0);
        self.op(Do::Set, next, 0);
        // A panic ends it, too.
        self.op(Do::Local, stop, 0);
        self.push(Value::Bool(true));
        self.op(Do::Defer, 1, 0);
        self.label = label;
        self.enter(true);
        if let Some(exits) = self.body.exits.last_mut() {
            exits.stop = Some(stop);
        }
        let start = self.here();
        self.line(pos);
        self.op(Do::Local, next, 0);
        self.op(Do::Call, 0, 0);
        let (more, types) = (self.variable(), self.pulled(&range.over));
        self.op(Do::Set, more, 0);
        let slots: Vec<u32> = types.iter().map(|_| self.variable()).collect();
        for slot in slots.iter().rev() {
            self.op(Do::Set, *slot, 0);
        }
        self.op(Do::Local, more, 0);
        let end = self.op(Do::JumpUnless, 0, 0);
        self.into(range, &slots, &types);
        self.block(&range.body);
        self.land_continues();
        self.op(Do::Jump, start, 0);
        self.land(&[end]);
        self.exit();
        self.end_pulling(stop);
    }

    pub(super) fn end_pulling(&mut self, stop: u32) {
        self.op(Do::Local, stop, 0);
        self.push(Value::Bool(false));
        self.op(Do::Call, 1, 0);
        self.op(Do::Undefer, stop, 0);
    }

    /// What a function that a loop is over gives each time.
    fn pulled(&self, over: &Expr) -> Vec<u32> {
        let signature = |ty: u32| match self.checker.types.under(ty) {
            Type::Func(signature) => signature.parameters.clone(),
            _ => Vec::new(),
        };
        let yields = signature(self.checker.info(over).ty);
        yields
            .first()
            .map_or_else(Vec::new, |yields| signature(*yields))
    }

    pub(super) fn loop_over(&mut self, range: &Range, pos: Pos) {
        if let Some(pull) = self.checker.pulls.get(&range.over.id).copied() {
            return self.loop_pulling(range, pos, pull);
        }
        let label = self.label.take();
        let over = self.checker.info(&range.over).ty;
        self.value(&range.over);
        let state = self.variable();
        let chan = match *self.checker.types.under(over) {
            Type::Chan(_, of) => Some(of),
            _ => None,
        };
        if chan.is_none() {
            self.op(Do::Each, 0, 0);
        }
        self.op(Do::Set, state, 0);
        self.label = label;
        self.enter(true);
        let start = self.here();
        self.line(pos);
        let end = if chan.is_some() {
            self.op(Do::Local, state, 0);
            self.op(Do::Receive, 1, 0);
            let end = self.op(Do::JumpUnless, 0, 0);
            // The value is written as a key is; nobody takes the other one.
            self.push(Value::Nil);
            end
        } else {
            self.op(Do::Next, 0, state)
        };
        let (key, value) = (self.variable(), self.variable());
        self.op(Do::Set, value, 0);
        self.op(Do::Set, key, 0);
        let types = self.loop_types(over);
        self.into(range, &[key, value], &types);
        self.block(&range.body);
        self.land_continues();
        self.op(Do::Jump, start, 0);
        self.land(&[end]);
        if chan.is_some() {
            // A closed channel leaves its zero.
            self.op(Do::Drop, 0, 0);
        }
        self.exit();
    }

    /// Gives a loop's variables what a round is about.
    fn into(&mut self, range: &Range, slots: &[u32], types: &[u32]) {
        for ((into, slot), from) in range.into.iter().zip(slots).zip(types) {
            if let Some(object) = self.fresh(into).filter(|_| range.defines) {
                self.op(Do::Local, *slot, 0);
                self.declare(object);
            } else {
                let target = self.target(into);
                self.op(Do::Local, *slot, 0);
                if !matches!(target, Target::Nothing) {
                    self.turn(*from, self.checker.info(into).ty);
                }
                self.store(&target);
            }
        }
    }

    fn loop_types(&self, over: u32) -> [u32; 2] {
        let int = Basic::Int.id();
        match *self.checker.types.under(over) {
            Type::Slice(of) | Type::Array(_, of) => [int, of],
            Type::Map(key, of) => [key, of],
            Type::Chan(_, of) => [of, of],
            _ => [int, Basic::Int32.id()],
        }
    }
}
