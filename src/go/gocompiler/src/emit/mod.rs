//! What was understood becomes code: only what the program needs of the library.

mod builtins;
mod calls;
mod expression;
mod literal;
mod loops;
mod place;
mod start;
mod statement;
mod switch;
mod types;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    rc::Rc,
};

use super::{
    check::{Checker, What},
    constant::Constant,
    syntax::{Block, Declaration, Field, File, Signature},
    token::Pos,
    types::{Basic, Id, Type},
};
use gomachine::{
    code::{Code, Do, Function, Op, Shape, Variable},
    value::Value,
};

/// A function that the program needs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Wanted {
    /// A function or method that was declared, by its object.
    Declared(usize),
    /// A method as interfaces call it: of this type, with this name.
    Method(Id, String),
    /// What a declaration of variables begins them with: its package, file and place there.
    Values(usize, usize, usize),
}

/// A function that is being written.
#[derive(Debug, Default)]
struct Body {
    steps: Vec<Op>,
    lines: Vec<(u32, u32)>,
    named: Vec<Variable>,
    variables: u32,
    /// Where its variables stand.
    slots: BTreeMap<usize, u32>,
    results: Vec<(u32, bool)>,
    result_types: Vec<Id>,
    exits: Vec<Exits>,
    /// In how many loops and switches labels stand, where, and who goes there.
    depths: BTreeMap<String, usize>,
    labels: BTreeMap<String, u32>,
    gotos: Vec<(usize, String)>,
}

/// The steps that leave a loop or go on with it: where to is known at its end.
#[derive(Debug, Default)]
struct Exits {
    label: Option<String>,
    loops: bool,
    breaks: Vec<usize>,
    continues: Vec<usize>,
    /// What ends the function that a loop is over.
    stop: Option<u32>,
}

pub(super) struct Emitter {
    checker: Checker,
    code: Code,
    constants: BTreeMap<Value, u32>,
    types: BTreeMap<Id, u32>,
    functions: BTreeMap<Wanted, u32>,
    open: VecDeque<(u32, Wanted)>,
    names: BTreeMap<String, u32>,
    globals: BTreeMap<usize, u32>,
    /// Whether the library makes pointers of its own to the program's values.
    points: bool,
    /// Functions whose bodies were looked at.
    looked: BTreeSet<usize>,
    body: Body,
    /// The lines of the visitor's file begin here.
    lines: Vec<Pos>,
    /// How long that file is.
    length: Pos,
    /// The label before the statement that is written.
    label: Option<String>,
    /// What isn't here yet, and where it was asked for.
    pub(super) faults: Vec<(Pos, String)>,
}

/// The tree that a function stands in and its place there; its package, and the file's number.
type Declared = ((Rc<File>, usize), (usize, usize));

impl Emitter {
    pub(super) fn new(checker: Checker, text: &str) -> Self {
        let ends = text.bytes().enumerate().filter(|byte| byte.1 == b'\n');
        let lines = std::iter::once(0).chain(ends.map(|end| end.0 as Pos + 1));
        Self {
            checker,
            code: Code::default(),
            constants: BTreeMap::new(),
            types: BTreeMap::new(),
            functions: BTreeMap::new(),
            open: VecDeque::new(),
            names: BTreeMap::new(),
            globals: BTreeMap::new(),
            points: false,
            looked: BTreeSet::new(),
            body: Body::default(),
            lines: lines.collect(),
            length: text.len() as Pos,
            label: None,
            faults: Vec::new(),
        }
    }

    fn op(&mut self, what: Do, a: u32, b: u32) -> usize {
        self.body.steps.push(Op { what, a, b });
        self.body.steps.len() - 1
    }

    /// Where the next step will stand.
    fn here(&self) -> u32 {
        self.body.steps.len() as u32
    }

    /// Lets earlier jumps go on here.
    fn land(&mut self, jumps: &[usize]) {
        let here = self.here();
        for jump in jumps {
            self.body.steps[*jump].a = here;
        }
    }

    fn constant(&mut self, value: Value) -> u32 {
        if let Some(place) = self.constants.get(&value) {
            return *place;
        }
        let place = self.code.constants.len() as u32;
        self.code.constants.push(value.clone());
        self.constants.insert(value, place);
        place
    }

    fn push(&mut self, value: Value) {
        let place = self.constant(value);
        self.op(Do::Constant, place, 0);
    }

    /// A constant as a value of its type.
    fn push_constant(&mut self, constant: &Constant, ty: Id) {
        let float = self.checker.types.is(ty, Basic::is_float);
        let value = match constant {
            Constant::Bool(value) => Value::Bool(*value),
            Constant::Text(text) => Value::Text(text.as_slice().into()),
            Constant::Number(number) if float => Value::Float(number.to_f64().to_bits()),
            Constant::Number(number) => Value::Int(
                number
                    .whole()
                    .map_or(0, |number| number as u64)
                    .cast_signed(),
            ),
        };
        self.push(value);
    }

    /// A new variable of the function.
    fn variable(&mut self) -> u32 {
        self.body.variables += 1;
        self.body.variables - 1
    }

    fn is_apart(&self, object: usize) -> bool {
        matches!(
            self.checker.objects[object].what,
            What::Variable { apart: true, .. }
        )
    }

    /// Gives a variable its place, and the value on the stack.
    fn declare(&mut self, object: usize) {
        let slot = self.variable();
        self.settle(object, slot);
        // Until it has its value nobody looks at it.
        if let Some(variable) = self
            .body
            .named
            .last_mut()
            .filter(|variable| variable.slot == slot)
        {
            variable.steps.0 += 1;
        }
        self.begin(object, slot);
    }

    /// Gives a variable its place; the visitor's own can be looked at from here on.
    fn settle(&mut self, object: usize, slot: u32) {
        self.body.slots.insert(object, slot);
        let known = &self.checker.objects[object];
        if self.checker.origin(known.pos) < self.length
            && known.name != "_"
            && !known.name.is_empty()
        {
            let (name, ty, line) = (known.name.clone(), known.ty, self.line_of(known.pos));
            let (apart, steps) = (self.is_apart(object), (self.here(), u32::MAX));
            self.body.named.push(Variable {
                name,
                ty,
                line,
                slot,
                apart,
                steps,
            });
        }
    }

    /// Variables that were declared since there were so many are gone from here on.
    fn forget(&mut self, count: usize) {
        let here = self.here();
        for variable in &mut self.body.named[count..] {
            variable.steps.1 = variable.steps.1.min(here);
        }
    }

    fn line_of(&self, pos: Pos) -> u32 {
        let pos = self.checker.origin(pos);
        self.lines.partition_point(|start| *start <= pos) as u32
    }

    /// The value on the stack is the variable's first one.
    fn begin(&mut self, object: usize, slot: u32) {
        if self.is_apart(object) {
            self.op(Do::New, 0, 0);
        }
        self.op(Do::Set, slot, 0);
    }

    /// A method's name with its signature: interfaces know a method by both.
    fn full_name(&self, name: &str, signature: Id) -> String {
        format!("{name}({})", self.checker.types.plain(signature))
    }

    fn name(&mut self, name: &str, signature: Id) -> u32 {
        let name = &self.full_name(name, signature);
        if let Some(place) = self.names.get(name) {
            return *place;
        }
        let place = self.code.names.len() as u32;
        self.code.names.push(name.to_owned());
        self.names.insert(name.to_owned(), place);
        place
    }

    fn shape(&self, ty: Id) -> Shape {
        types::shape(self.checker.types.under(ty))
    }

    /// The number of a function, which is written later.
    fn wanted(&mut self, wanted: Wanted) -> u32 {
        if let Some(place) = self.functions.get(&wanted) {
            return *place;
        }
        let place = self.code.functions.len() as u32;
        self.code.functions.push(Function::default());
        self.functions.insert(wanted.clone(), place);
        if let Wanted::Declared(object) = &wanted {
            // Calls are written before it is: they ask how many arguments it takes.
            self.code.functions[place as usize].parameters = self.count_of(*object);
        }
        self.open.push_back((place, wanted));
        place
    }

    fn count_of(&self, object: usize) -> u32 {
        let Some(((file, nth), _)) = self.declaration(object) else {
            return 0;
        };
        let Declaration::Func(function) = &file.declarations[nth] else {
            return 0;
        };
        function.signature.parameters.len() as u32 + u32::from(function.receiver.is_some())
    }

    fn declaration(&self, object: usize) -> Option<Declared> {
        let known = &self.checker.objects[object];
        let What::Function { file, nth } = known.what else {
            return None;
        };
        let tree = self.checker.packages[known.package].files[file].clone();
        Some(((tree, nth), (known.package, file)))
    }

    /// Writes all functions that are wanted, and those that these want.
    fn drain(&mut self) {
        while let Some((place, wanted)) = self.open.pop_front() {
            let function = match wanted {
                Wanted::Declared(object) => self.declared(object),
                Wanted::Method(ty, name) => self.wrapper(ty, &name),
                Wanted::Values(package, file, nth) => self.values(package, file, nth),
            };
            self.code.functions[place as usize] = function;
        }
    }

    fn declared(&mut self, object: usize) -> Function {
        let place = self
            .declaration(object)
            .map(|((_, nth), place)| (nth, place));
        let Some((nth, (package, file))) = place else {
            return Function::default();
        };
        if self.looked.insert(object) && self.checker.packages[package].path != "main" {
            self.checker.body_of(package, file, nth);
        }
        let tree = self.checker.packages[package].files[file].clone();
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return Function::default();
        };
        let package = &self.checker.types.packages[package];
        let name = match &function.receiver {
            Some(receiver) => {
                let of = super::show::expression(&receiver.ty);
                let of = of
                    .find('[')
                    .map_or(of.clone(), |end| format!("{}[...]", &of[..end]));
                let of = if of.starts_with('*') {
                    format!("({of})")
                } else {
                    of
                };
                format!("{package}.{of}.{}", function.name.text)
            }
            None if !function.type_parameters.is_empty() => {
                format!("{package}.{}[...]", function.name.text)
            }
            None => format!("{package}.{}", function.name.text),
        };
        let fields: Vec<Field> = function
            .receiver
            .iter()
            .map(|receiver| &**receiver)
            .chain(&function.signature.parameters)
            .cloned()
            .collect();
        let outer = std::mem::take(&mut self.body);
        let block = function.body.clone().unwrap_or_default();
        self.function(&[], &fields, &function.signature, &block);
        let body = std::mem::replace(&mut self.body, outer);
        finished(name, fields.len() as u32, body)
    }

    /// Writes a function's body: what it has of its surroundings comes first, then its parameters.
    fn function(
        &mut self,
        given: &[usize],
        fields: &[Field],
        signature: &Signature,
        block: &Block,
    ) {
        for object in given {
            let slot = self.variable();
            self.settle(*object, slot);
        }
        let slots: Vec<u32> = fields.iter().map(|_| self.variable()).collect();
        for (field, slot) in fields.iter().zip(slots) {
            let object = self.parameter(field);
            self.settle(object, slot);
            if self.is_apart(object) {
                self.op(Do::Local, slot, 0);
                self.begin(object, slot);
            }
        }
        for field in &signature.results {
            let object = self.parameter(field);
            let ty = self.checker.objects[object].ty;
            self.push_zero(ty);
            self.declare(object);
            let slot = self.body.slots[&object];
            let apart = self.is_apart(object);
            self.body.results.push((slot, apart));
            self.body.result_types.push(ty);
        }
        self.block(block);
        self.op(Do::Return, 0, 0);
    }

    fn parameter(&self, field: &Field) -> usize {
        let pos = field.name.as_ref().map_or(field.ty.pos, |name| name.pos);
        self.checker.parameters[&(field.ty.id, pos)]
    }

    /// A function literal: its function, with pointers to what it has of its surroundings.
    fn closure(&mut self, literal: u32, signature: &Signature, block: &Block) {
        let number = self
            .checker
            .literals
            .get(&literal)
            .copied()
            .unwrap_or_default();
        let given = self
            .checker
            .captures
            .get(&number)
            .cloned()
            .unwrap_or_default();
        let given: Vec<usize> = given.into_iter().collect();
        let outer = std::mem::take(&mut self.body);
        self.function(&given, &signature.parameters, signature, block);
        let body = std::mem::replace(&mut self.body, outer);
        let count = given.len() + signature.parameters.len();
        let name = format!("main.func{number}");
        let place = self.code.functions.len() as u32;
        self.code.functions.push(finished(name, count as u32, body));
        for object in &given {
            // Both sides hold the pointer to it.
            let slot = self.body.slots[object];
            self.op(Do::Local, slot, 0);
        }
        if given.is_empty() {
            self.op(Do::Function, place, 0);
        } else {
            self.op(Do::Closure, place, given.len() as u32);
        }
    }

    fn push_zero(&mut self, ty: Id) {
        let zero = self.zero(ty);
        self.op(Do::Constant, zero, 0);
    }

    /// The constant that a variable of a type begins with.
    fn zero(&mut self, ty: Id) -> u32 {
        let value = self.zero_value(ty);
        self.constant(value)
    }

    fn zero_value(&self, ty: Id) -> Value {
        match self.checker.types.under(ty) {
            Type::Basic(basic) if basic.is_bool() => Value::Bool(false),
            Type::Basic(basic) if basic.is_float() => Value::Float(0),
            Type::Basic(basic) if basic.is_integer() => Value::Int(0),
            Type::Basic(basic) if basic.is_text() => Value::text(""),
            Type::Array(length, of) => {
                let zero = self.zero_value(*of);
                Value::Group(std::sync::Arc::new(vec![zero; *length as usize]))
            }
            Type::Struct(fields) => {
                let zeros = fields
                    .iter()
                    .map(|field| self.zero_value(field.ty))
                    .collect();
                Value::Group(std::sync::Arc::new(zeros))
            }
            _ => Value::Nil,
        }
    }
}

fn finished(name: String, parameters: u32, mut body: Body) -> Function {
    for (jump, label) in &body.gotos {
        body.steps[*jump].a = body.labels[label];
    }
    Function {
        name,
        parameters,
        variables: body.variables,
        results: body.results,
        steps: body.steps,
        lines: body.lines,
        named: body.named,
    }
}
