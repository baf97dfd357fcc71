//! Generates VM bytecode from the type-checked syntax tree. Library functions are checked and
//! compiled only if the program can reach them.

mod builtins;
mod calls;
mod expression;
mod fragment;
mod layout;
mod literal;
mod loops;
mod place;
mod startup;
mod statement;
mod switch;
mod types;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    ops::Range,
    sync::Arc,
};

use super::{
    check::{Checker, ObjectKind},
    constant::Constant,
    syntax::{Block, Declaration, Field, File, Signature},
    token::Pos,
    types::{Basic, Id, Type},
};
use gomachine::{
    code::{Code, Function, Instruction, Opcode, TypeKind, Variable},
    value::Value,
};

/// Identifies a function that the program needs compiled.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FunctionKey {
    /// A function or method declared in source, identified by its object index.
    DeclaredFunction(usize),
    /// The wrapper through which interfaces call a method, identified by receiver type and method
    /// name.
    Method(Id, String),
    /// The initializer of a package-level `var` declaration, identified by its package, file and
    /// declaration indexes.
    Initializer(usize, usize, usize),
}

/// The state of the function that is being compiled.
#[derive(Clone, Debug, Default)]
struct FunctionBuilder {
    /// See [`Function::source`].
    source: u32,
    instructions: Vec<Instruction>,
    lines: Vec<(u32, u32)>,
    debug_variables: Vec<Variable>,
    slot_count: u32,
    /// The slot of each local variable, keyed by object index.
    slots: BTreeMap<usize, u32>,
    results: Vec<(u32, bool)>,
    result_types: Vec<Id>,
    break_targets: Vec<BreakTarget>,
    /// The number of loops, switches and selects that enclose each label.
    label_depths: BTreeMap<String, usize>,
    labels: BTreeMap<String, u32>,
    gotos: Vec<(usize, String)>,
}

/// An enclosing loop, switch or select, with the `break` and `continue` jumps to patch once their
/// destinations are known.
#[derive(Clone, Debug, Default)]
struct BreakTarget {
    label: Option<String>,
    is_loop: bool,
    breaks: Vec<usize>,
    continues: Vec<usize>,
    /// For a range loop over an iterator function, the slot of the function that stops the
    /// iterator.
    iterator_stop_slot: Option<u32>,
}

/// A file or fragment that the user wrote.
#[derive(Clone, Debug)]
struct UserSource {
    positions: Range<Pos>,
    /// The position at which each line starts. It is empty for a typed line, which no editor shows.
    line_starts: Arc<[Pos]>,
}

#[derive(Clone)]
pub(super) struct Emitter {
    pub(super) checker: Checker,
    code: Code,
    constants: BTreeMap<Value, u32>,
    types: BTreeMap<Id, u32>,
    functions: BTreeMap<FunctionKey, u32>,
    pending_functions: VecDeque<(u32, FunctionKey)>,
    method_names: BTreeMap<String, u32>,
    globals: BTreeMap<usize, u32>,
    /// Whether the program uses `pointerAt`, a native VM function that the Go library calls to
    /// create pointers to the program's values at run time.
    needs_pointer_types: bool,
    /// The function objects whose bodies are already type-checked.
    checked_bodies: BTreeSet<usize>,
    body: FunctionBuilder,
    /// In the order of their positions. Other positions belong to the library or to reparsed generic
    /// declarations.
    sources: Vec<UserSource>,
    /// The package-level variables that earlier entry points have initialized.
    initialized: BTreeSet<usize>,
    /// The label of the statement that is about to be emitted.
    pending_label: Option<String>,
    /// The errors found during code generation, each with its source position.
    pub(super) errors: Vec<(Pos, String)>,
}

/// The location of a function's declaration: `((syntax tree, declaration index), (package index,
/// file index))`.
type DeclaredFunction = ((Arc<File>, usize), (usize, usize));

impl Emitter {
    pub(super) fn new(checker: Checker) -> Self {
        Self {
            checker,
            code: Code::default(),
            constants: BTreeMap::new(),
            types: BTreeMap::new(),
            functions: BTreeMap::new(),
            pending_functions: VecDeque::new(),
            method_names: BTreeMap::new(),
            globals: BTreeMap::new(),
            needs_pointer_types: false,
            checked_bodies: BTreeSet::new(),
            body: FunctionBuilder::default(),
            sources: Vec::new(),
            initialized: BTreeSet::new(),
            pending_label: None,
            errors: Vec::new(),
        }
    }

    /// Marks `positions` as the user's code. `name` is empty for a typed line.
    pub(super) fn add_source(&mut self, name: &str, text: &str, positions: Range<Pos>) {
        let line_ends = text.match_indices('\n').map(|(at, _)| at as Pos + 1);
        let line_starts = std::iter::once(0)
            .chain(line_ends)
            .filter(|_| !name.is_empty());
        self.code.sources.push(name.to_owned());
        self.sources.push(UserSource {
            line_starts: line_starts.map(|offset| positions.start + offset).collect(),
            positions,
        });
    }

    /// Returns the index in `sources` of the user's code at `pos`.
    fn source_at(&self, pos: Pos) -> Option<usize> {
        let pos = self.checker.original_pos(pos);
        let index = self
            .sources
            .partition_point(|source| source.positions.end <= pos);
        self.sources
            .get(index)?
            .positions
            .contains(&pos)
            .then_some(index)
    }

    fn emit_op(&mut self, opcode: Opcode, a: u32, b: u32) -> usize {
        self.body
            .instructions
            .push(Instruction { what: opcode, a, b });
        self.body.instructions.len() - 1
    }

    /// Returns the index that the next instruction will have.
    fn next_address(&self) -> u32 {
        self.body.instructions.len() as u32
    }

    /// Makes the given jump instructions target the next instruction.
    fn patch_jumps(&mut self, jumps: &[usize]) {
        let address = self.next_address();
        for jump in jumps {
            self.body.instructions[*jump].a = address;
        }
    }

    fn intern_constant(&mut self, value: Value) -> u32 {
        if let Some(index) = self.constants.get(&value) {
            return *index;
        }
        let index = self.code.constants.len() as u32;
        self.code.constants.push(value.clone());
        self.constants.insert(value, index);
        index
    }

    fn emit_push_value(&mut self, value: Value) {
        let index = self.intern_constant(value);
        self.emit_op(Opcode::Constant, index, 0);
    }

    /// Emits code that pushes a constant, represented as a value of type `ty`.
    fn push_constant(&mut self, constant: &Constant, ty: Id) {
        let float = self
            .checker
            .types
            .is_basic_type_matching(ty, Basic::is_float);
        let value = match constant {
            Constant::Bool(value) => Value::Bool(*value),
            Constant::Text(text) => Value::Text(text.as_slice().into()),
            Constant::Number(number) if float => Value::Float(number.to_f64().to_bits()),
            Constant::Number(number) => Value::Int(
                number
                    .to_integer()
                    .map_or(0, |number| number as u64)
                    .cast_signed(),
            ),
        };
        self.emit_push_value(value);
    }

    /// Allocates a local variable slot in the current function.
    fn new_slot(&mut self) -> u32 {
        self.body.slot_count += 1;
        self.body.slot_count - 1
    }

    fn variable_escapes_to_heap(&self, object: usize) -> bool {
        matches!(
            self.checker.objects[object].kind,
            ObjectKind::Variable { escapes: true, .. } | ObjectKind::Global
        )
    }

    /// Allocates a slot for a local variable and initializes it with the value on top of the stack.
    fn declare_variable_from_stack_top(&mut self, object: usize) {
        let slot = self.new_slot();
        if self.checker.objects[object].kind == ObjectKind::Global {
            return self.initialize_fragment_variable(object, slot);
        }
        self.bind_slot(object, slot);
        // Hide the variable from the debugger until it is initialized.
        if let Some(variable) = self
            .body
            .debug_variables
            .last_mut()
            .filter(|variable| variable.slot == slot)
        {
            variable.steps.0 += 1;
        }
        self.initialize_slot(object, slot);
    }

    /// Associates a variable with a slot. A named variable in the user's file also becomes visible
    /// to the debugger from this point.
    fn bind_slot(&mut self, object: usize, slot: u32) {
        self.body.slots.insert(object, slot);
        let entry = &self.checker.objects[object];
        if let Some(line) = self.line_of(entry.pos)
            && entry.name != "_"
            && !entry.name.is_empty()
        {
            let (name, ty) = (entry.name.clone(), entry.ty);
            let (escapes, steps) = (
                self.variable_escapes_to_heap(object),
                (self.next_address(), u32::MAX),
            );
            self.body.debug_variables.push(Variable {
                name,
                ty,
                line,
                slot,
                apart: escapes,
                steps,
            });
        }
    }

    /// Hides all but the first `count` variables from the debugger, starting at the next
    /// instruction.
    fn end_debug_scope(&mut self, count: usize) {
        let address = self.next_address();
        for variable in &mut self.body.debug_variables[count..] {
            variable.steps.1 = variable.steps.1.min(address);
        }
    }

    /// Returns the line of `pos` in the user's file. Returns `None` for the library and for a typed line.
    fn line_of(&self, pos: Pos) -> Option<u32> {
        let starts = &self.sources[self.source_at(pos)?].line_starts;
        let pos = self.checker.original_pos(pos);
        Some(starts.partition_point(|start| *start <= pos) as u32).filter(|line| *line > 0)
    }

    /// Emits code that pops a variable's initial value into its slot. An escaping variable is first
    /// moved to the heap.
    fn initialize_slot(&mut self, object: usize, slot: u32) {
        if self.variable_escapes_to_heap(object) {
            self.emit_op(Opcode::New, 0, 0);
        }
        self.emit_op(Opcode::Set, slot, 0);
    }

    /// Combines a method's name with its signature's type ID, because interfaces match methods by
    /// both.
    fn method_key(&self, name: &str, signature: Id) -> String {
        format!("{name}({})", self.checker.types.canonical(signature))
    }

    fn intern_method_name(&mut self, name: &str, signature: Id) -> u32 {
        let name = &self.method_key(name, signature);
        if let Some(index) = self.method_names.get(name) {
            return *index;
        }
        let index = self.code.names.len() as u32;
        self.code.names.push(name.to_owned());
        self.method_names.insert(name.to_owned(), index);
        index
    }

    fn runtime_type_kind_of(&self, ty: Id) -> TypeKind {
        types::runtime_type_kind(self.checker.types.underlying(ty))
    }

    /// Returns a function's index in the program. On the first request, also queues the function
    /// for compilation.
    fn get_or_queue_function_index(&mut self, key: FunctionKey) -> u32 {
        if let Some(index) = self.functions.get(&key) {
            return *index;
        }
        let index = self.code.functions.len() as u32;
        self.code.functions.push(Function::default());
        self.functions.insert(key.clone(), index);
        if let FunctionKey::DeclaredFunction(object) = &key {
            // Calls are emitted before the callee is compiled, and they need its parameter count.
            self.code.functions[index as usize].parameters = self.parameter_count(*object);
        }
        self.pending_functions.push_back((index, key));
        index
    }

    fn parameter_count(&self, object: usize) -> u32 {
        let Some(((file, nth), _)) = self.find_declaration(object) else {
            return 0;
        };
        let Declaration::Func(function) = &file.declarations[nth] else {
            return 0;
        };
        function.signature.parameters.len() as u32 + u32::from(function.receiver.is_some())
    }

    fn find_declaration(&self, object: usize) -> Option<DeclaredFunction> {
        let entry = &self.checker.objects[object];
        let ObjectKind::Function { file, nth } = entry.kind else {
            return None;
        };
        let tree = self.checker.packages[entry.package].files[file].clone();
        Some(((tree, nth), (entry.package, file)))
    }

    /// Compiles every queued function, including those that get queued in the process.
    fn compile_pending_functions(&mut self) {
        while let Some((index, key)) = self.pending_functions.pop_front() {
            let function = match key {
                FunctionKey::DeclaredFunction(object) => self.compile_declared_function(object),
                FunctionKey::Method(ty, name) => self.compile_method_wrapper(ty, &name),
                FunctionKey::Initializer(package, file, nth) => {
                    self.compile_initializer(package, file, nth)
                }
            };
            self.code.functions[index as usize] = function;
        }
    }

    fn compile_declared_function(&mut self, object: usize) -> Function {
        let location = self
            .find_declaration(object)
            .map(|((_, nth), location)| (nth, location));
        let Some((nth, (package, file))) = location else {
            return Function::default();
        };
        if self.checked_bodies.insert(object) && self.checker.packages[package].path != "main" {
            self.checker.check_body_in_package(package, file, nth);
        }
        let tree = self.checker.packages[package].files[file].clone();
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return Function::default();
        };
        let package = &self.checker.types.packages[package];
        let name = match &function.receiver {
            Some(receiver) => {
                let receiver_type = super::show::format_expr(&receiver.ty);
                let receiver_type = receiver_type
                    .find('[')
                    .map_or(receiver_type.clone(), |end| {
                        format!("{}[...]", &receiver_type[..end])
                    });
                let receiver_type = if receiver_type.starts_with('*') {
                    format!("({receiver_type})")
                } else {
                    receiver_type
                };
                format!("{package}.{receiver_type}.{}", function.name.text)
            }
            None if !function.type_parameters.is_empty() => {
                format!("{package}.{}[...]", function.name.text)
            }
            None => format!("{package}.{}", function.name.text.trim_end_matches('·')),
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
        self.emit_function_body(&[], &fields, &function.signature, &block);
        let body = std::mem::replace(&mut self.body, outer);
        finish_function(name, fields.len() as u32, body)
    }

    /// Emits a function's prologue and body. Captured variables take the first slots, followed by
    /// the parameters and the results.
    fn emit_function_body(
        &mut self,
        captured: &[usize],
        fields: &[Field],
        signature: &Signature,
        block: &Block,
    ) {
        self.body.source = self
            .source_at(block.start)
            .map_or(0, |index| index as u32 + 1);
        for object in captured {
            let slot = self.new_slot();
            self.bind_slot(*object, slot);
        }
        let slots: Vec<u32> = fields.iter().map(|_| self.new_slot()).collect();
        for (field, slot) in fields.iter().zip(slots) {
            let object = self.parameter_object(field);
            self.bind_slot(object, slot);
            if self.variable_escapes_to_heap(object) {
                self.emit_op(Opcode::Local, slot, 0);
                self.initialize_slot(object, slot);
            }
        }
        for field in &signature.results {
            let object = self.parameter_object(field);
            let ty = self.checker.objects[object].ty;
            self.emit_push_zero_value(ty);
            self.declare_variable_from_stack_top(object);
            let slot = self.body.slots[&object];
            let escapes = self.variable_escapes_to_heap(object);
            self.body.results.push((slot, escapes));
            self.body.result_types.push(ty);
        }
        self.emit_block(block);
        self.emit_op(Opcode::Return, 0, 0);
    }

    fn parameter_object(&self, field: &Field) -> usize {
        let pos = field.name.as_ref().map_or(field.ty.pos, |name| name.pos);
        self.checker.parameters[&(field.ty.id, pos)]
    }

    /// Compiles a function literal and emits code that pushes it, bound to pointers to its captured
    /// variables.
    fn emit_closure(&mut self, literal: u32, signature: &Signature, block: &Block) {
        let number = self
            .checker
            .literal_functions
            .get(&literal)
            .copied()
            .unwrap_or_default();
        let captured = self
            .checker
            .captures
            .get(&number)
            .cloned()
            .unwrap_or_default();
        let captured: Vec<usize> = captured.into_iter().collect();
        let outer = std::mem::take(&mut self.body);
        self.emit_function_body(&captured, &signature.parameters, signature, block);
        let body = std::mem::replace(&mut self.body, outer);
        let count = captured.len() + signature.parameters.len();
        let name = format!("main.func{number}");
        let index = self.code.functions.len() as u32;
        self.code
            .functions
            .push(finish_function(name, count as u32, body));
        for object in &captured {
            // A captured variable's slot holds a pointer, which the closure shares.
            let slot = self.body.slots[object];
            self.emit_op(Opcode::Local, slot, 0);
        }
        if captured.is_empty() {
            self.emit_op(Opcode::Function, index, 0);
        } else {
            self.emit_op(Opcode::Closure, index, captured.len() as u32);
        }
    }

    fn emit_push_zero_value(&mut self, ty: Id) {
        let zero = self.intern_zero_value(ty);
        self.emit_op(Opcode::Constant, zero, 0);
    }

    /// Returns the index of a type's zero value in the constant table.
    fn intern_zero_value(&mut self, ty: Id) -> u32 {
        let value = self.zero_value(ty);
        self.intern_constant(value)
    }

    fn zero_value(&self, ty: Id) -> Value {
        match self.checker.types.underlying(ty) {
            Type::Basic(basic) if basic.is_bool() => Value::Bool(false),
            Type::Basic(basic) if basic.is_float() => Value::Float(0),
            Type::Basic(basic) if basic.is_integer() => Value::Int(0),
            Type::Basic(basic) if basic.is_string() => Value::text(""),
            Type::Array(length, element) => {
                let zero = self.zero_value(*element);
                Value::Group(Arc::new(vec![zero; *length as usize]))
            }
            Type::Struct(fields) => {
                let zeros = fields
                    .iter()
                    .map(|field| self.zero_value(field.ty))
                    .collect();
                Value::Group(Arc::new(zeros))
            }
            _ => Value::Nil,
        }
    }
}

fn finish_function(name: String, parameters: u32, mut body: FunctionBuilder) -> Function {
    for (jump, label) in &body.gotos {
        body.instructions[*jump].a = body.labels[label];
    }
    Function {
        name,
        source: body.source,
        parameters,
        variables: body.slot_count,
        results: body.results,
        steps: body.instructions,
        lines: body.lines,
        named: body.debug_variables,
    }
}
