//! Continuations for the jq interpreter: the operations that are waiting for a value, and the code
//! that runs them.

use std::sync::Arc;

use super::{
    Env, Fork, Interpreter, PathState, Step, ValueWithPath, error_step,
    scope::{Binding, bind},
};
use crate::jq::{
    ast::Filter,
    formats, functions,
    indexing::{describe_value, index_value},
    json::{DEPTH_MAX, Json},
};

/// The linked list of operations that are waiting for a value. `None` means that the value is an
/// output of the whole filter.
pub(super) type Continuation<'a> = Option<Arc<Frame<'a>>>;

pub(super) struct Frame<'a> {
    op: PendingOp<'a>,
    next: Continuation<'a>,
}

/// An operation that is waiting for the next value that a filter produces. The `usize` fields are
/// indices into `Interpreter::forks`, the stack of backtracking points.
#[derive(Clone, Default)]
pub(super) enum PendingOp<'a> {
    #[default]
    Pass,
    Pipe(&'a Filter, Env<'a>),
    /// Uses the value as the key of an index expression, and evaluates the filter to be indexed.
    EvalIndexTarget(&'a Filter, Env<'a>, ValueWithPath),
    Index(Json),
    Iterate,
    Collect(usize),
    Logic(bool, &'a Filter, Env<'a>, ValueWithPath),
    ToBool,
    KeepIfTruthy(usize),
    If(&'a [Filter; 3], Env<'a>, ValueWithPath),
    As(&'a str, &'a Filter, Env<'a>, ValueWithPath),
    Path(PathState),
    Operands(&'a Filter, Vec<Json>, Env<'a>, ValueWithPath),
    /// Starts a `reduce` or `foreach`, with the value as its initial accumulator.
    StartFold(&'a Filter, Env<'a>, ValueWithPath),
    /// Binds the value to the variable of a `reduce` or `foreach`, and evaluates the update filter.
    FoldItem(usize, &'a Filter, Env<'a>),
    StoreState(usize),
    /// Stores the value as the `foreach` accumulator, then evaluates the extract filter on it.
    StoreAndExtract(usize, &'a Filter, Env<'a>),
    StartLimit(&'a Filter, Env<'a>, ValueWithPath),
    CountOutput(usize),
}

/// Drops the linked list of frames iteratively. The list can grow with every interpreter step, so a
/// recursive drop could overflow the stack.
impl Drop for Frame<'_> {
    fn drop(&mut self) {
        let mut next = self.next.take();
        while let Some(mut frame) = next.and_then(Arc::into_inner) {
            next = frame.next.take();
        }
    }
}

pub(super) fn push_frame<'a>(op: PendingOp<'a>, next: Continuation<'a>) -> Continuation<'a> {
    Some(Arc::new(Frame { op, next }))
}

impl<'a> Interpreter<'a> {
    /// Applies the pending operation in `frame` to the value `current`, and returns the
    /// interpreter's next step.
    pub(super) fn pass_value_to_frame(
        &mut self,
        current: ValueWithPath,
        mut frame: Arc<Frame<'a>>,
    ) -> Step<'a> {
        if current.value.depth() > DEPTH_MAX {
            return error_step("value is nested too deeply: the limit is 256 levels");
        }
        // Move the contents out of an unshared frame, so that its values can be modified without a
        // copy.
        let (op, continuation) = match Arc::get_mut(&mut frame) {
            Some(frame) => (std::mem::take(&mut frame.op), frame.next.take()),
            None => (frame.op.clone(), frame.next.clone()),
        };
        match op {
            PendingOp::Pass => Step::Emit(current, continuation),
            PendingOp::Pipe(filter, env) => Step::Eval(filter, env, current, continuation),
            PendingOp::EvalIndexTarget(target, env, input) => Step::Eval(
                target,
                env,
                input,
                push_frame(PendingOp::Index(current.value), continuation),
            ),
            PendingOp::Index(key) => index_with_path(current, key, continuation),
            PendingOp::Iterate => self.start_iteration(current, continuation),
            PendingOp::Collect(fork_index) => {
                if let Some(Fork::Collect(values, ..)) = self.forks.get_mut(fork_index) {
                    values.push(current.value);
                }
                Step::Backtrack
            }
            PendingOp::Logic(or, other, env, input) => {
                if current.value.is_truthy() == or {
                    return Step::Emit(
                        ValueWithPath::computed(&input.path, Json::Bool(or)),
                        continuation,
                    );
                }
                Step::Eval(
                    other,
                    env,
                    input.without_path(),
                    push_frame(PendingOp::ToBool, continuation),
                )
            }
            PendingOp::ToBool => Step::Emit(
                ValueWithPath::computed(&current.path, Json::Bool(current.value.is_truthy())),
                continuation,
            ),
            PendingOp::KeepIfTruthy(fork_index) => {
                if !current.value.is_truthy() {
                    return Step::Backtrack;
                }
                if let Some(Fork::Alternative(found, ..)) = self.forks.get_mut(fork_index) {
                    *found = true;
                }
                Step::Emit(current, continuation)
            }
            PendingOp::If(parts, env, input) => {
                let path = if current.value.is_truthy() { 1 } else { 2 };
                Step::Eval(&parts[path], env, input, continuation)
            }
            PendingOp::As(name, body, env, input) => {
                let env = bind(name, Binding::Value(current.value), env);
                Step::Eval(body, env, input, continuation)
            }
            PendingOp::Path(outer) => match current.path {
                PathState::Tracked(path) => {
                    Step::Emit(ValueWithPath::computed(&outer, path), continuation)
                }
                _ => {
                    let value = current.value.to_compact_json();
                    error_step(format!("Invalid path expression with result {value}"))
                }
            },
            PendingOp::Operands(filter, mut evaluated, env, input) => {
                evaluated.push(current.value);
                self.eval_operands(filter, evaluated, env, input, continuation)
            }
            PendingOp::StartFold(filter, env, input) => {
                self.start_reduce_or_foreach(filter, env, input, current.value, continuation)
            }
            PendingOp::FoldItem(fork_index, filter, env) => self.process_reduce_or_foreach_item(
                fork_index,
                filter,
                env,
                current.value,
                continuation,
            ),
            PendingOp::StoreState(fork_index) => {
                if let Some(state) = self.accumulator_mut(fork_index) {
                    *state = current.value;
                }
                Step::Backtrack
            }
            PendingOp::StoreAndExtract(fork_index, extract, env) => {
                if let Some(state) = self.accumulator_mut(fork_index) {
                    *state = current.value.clone();
                }
                Step::Eval(extract, env, current, continuation)
            }
            PendingOp::StartLimit(filter, env, input) => {
                self.start_limit(filter, env, input, &current.value, continuation)
            }
            PendingOp::CountOutput(fork_index) => {
                if let Some(Fork::Limit(remaining)) = self.forks.get_mut(fork_index) {
                    *remaining -= 1;
                    if *remaining <= 0 {
                        self.forks.truncate(fork_index);
                    }
                }
                Step::Emit(current, continuation)
            }
        }
    }

    /// Starts a `reduce` or `foreach` with `initial` as the accumulator, and evaluates the source
    /// filter that generates the items.
    fn start_reduce_or_foreach(
        &mut self,
        filter: &'a Filter,
        env: Env<'a>,
        input: ValueWithPath,
        initial: Json,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let untracked = input.without_path();
        let (source, fork, continuation) = match filter {
            Filter::Reduce(parts, _) => {
                let fork = Fork::Reduce(initial, input.path, continuation);
                (&parts[0], fork, None)
            }
            Filter::Foreach(parts, _) => (&parts[0], Fork::Foreach(initial), continuation),
            _ => return Step::Backtrack,
        };
        let new_fork_index = self.forks.len();
        self.forks.push(fork);
        drop(input.value);
        let op = PendingOp::FoldItem(new_fork_index, filter, env.clone());
        Step::Eval(source, env, untracked, push_frame(op, continuation))
    }

    /// Binds `item` to the variable of a `reduce` or `foreach`, and evaluates the update filter.
    fn process_reduce_or_foreach_item(
        &mut self,
        fork_index: usize,
        filter: &'a Filter,
        env: Env<'a>,
        item: Json,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let value = self.accumulator_mut(fork_index).map(std::mem::take);
        let state = ValueWithPath {
            value: value.unwrap_or_default(),
            path: PathState::Untracked,
        };
        let (next, name, op) = match filter {
            Filter::Reduce(parts, name) => (&parts[2], name, None),
            Filter::Foreach(parts, name) => (&parts[2], name, Some(&parts[3])),
            _ => return Step::Backtrack,
        };
        let env = bind(name, Binding::Value(item), env);
        let op = match op {
            Some(extract) => PendingOp::StoreAndExtract(fork_index, extract, env.clone()),
            None => PendingOp::StoreState(fork_index),
        };
        Step::Eval(next, env, state, push_frame(op, continuation))
    }

    /// Evaluates `filter` for `limit(N; X)`. A negative limit lets every output through.
    fn start_limit(
        &mut self,
        filter: &'a Filter,
        env: Env<'a>,
        input: ValueWithPath,
        limit: &Json,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let Json::Number(limit) = *limit else {
            return error_step("Invalid arguments to limit");
        };
        if limit.is_sign_negative() {
            return Step::Eval(filter, env, input, continuation);
        }
        let new_fork_index = self.forks.len();
        self.forks.push(Fork::Limit(limit.truncate_to_i64()));
        Step::Eval(
            filter,
            env,
            input,
            push_frame(PendingOp::CountOutput(new_fork_index), continuation),
        )
    }

    fn accumulator_mut(&mut self, fork_index: usize) -> Option<&mut Json> {
        match self.forks.get_mut(fork_index)? {
            Fork::Reduce(state, ..) | Fork::Foreach(state) => Some(state),
            _ => None,
        }
    }

    /// Starts iterating over an array or object, for `X[]`.
    fn start_iteration(
        &mut self,
        current: ValueWithPath,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        if matches!(current.path, PathState::Invalid) {
            let value = current.value.to_compact_json();
            return error_step(format!(
                "Invalid path expression near attempt to iterate through {value}"
            ));
        }
        match &current.value {
            Json::Array(..) | Json::Object(..) => {
                self.forks.push(Fork::Iterate(current, 0, continuation));
                Step::Backtrack
            }
            other => error_step(format!("Cannot iterate over {}", describe_value(other))),
        }
    }

    /// Builds an interpolated string. `parts` alternates between literal text and values to format.
    pub(super) fn build_interpolated_string(
        &mut self,
        format_name: &str,
        current: &ValueWithPath,
        parts: &[Json],
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let mut text = String::new();
        for (index, part) in parts.iter().enumerate() {
            if index % 2 == 0 {
                text.push_str(&part.to_raw_string());
                continue;
            }
            match formats::apply_format(format_name, part) {
                Ok(part) => text.push_str(&part),
                Err(error) => return error_step(error),
            }
        }
        let value = Json::string(text);
        self.charge_steps(value.copy_cost());
        Step::Emit(ValueWithPath::computed(&current.path, value), continuation)
    }

    /// Builds an object. `parts` alternates between keys and values.
    pub(super) fn build_object(
        &mut self,
        current: &ValueWithPath,
        parts: Vec<Json>,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let mut object = Json::object(Vec::new());
        let mut parts = parts.into_iter();
        while let (Some(key), Some(value)) = (parts.next(), parts.next()) {
            match key {
                Json::String(key) => object.insert(&key, value),
                key => {
                    return error_step(format!(
                        "Cannot use {} as object key",
                        describe_value(&key)
                    ));
                }
            }
        }
        Step::Emit(ValueWithPath::computed(&current.path, object), continuation)
    }

    /// Implements `halt_error`: writes the value to standard error and stops jq. The default exit
    /// status is 5.
    fn halt_with_error(&mut self, value: &Json, status: Option<&Json>) -> Step<'a> {
        self.outside.stderr.push_str(&value.to_raw_string());
        if value.type_name() != "string" {
            self.outside.stderr.push('\n');
        }
        self.outside.halt_status = Some(match status {
            Some(Json::Number(status)) => status.truncate_to_i64() as u8,
            _ => 5,
        });
        Step::Backtrack
    }

    /// Runs a builtin. Builtins that need interpreter state are handled here, and the rest by the
    /// `functions` module.
    pub(super) fn run_builtin(
        &mut self,
        name: &str,
        current: ValueWithPath,
        mut args: Vec<Json>,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let emit = |value: Json| {
            Step::Emit(
                ValueWithPath::computed(&current.path, value),
                continuation.clone(),
            )
        };
        match name {
            "empty" => return Step::Backtrack,
            "error" => return Step::Raise(args.pop().unwrap_or(current.value)),
            "_range" => {
                if let [Json::Number(from), Json::Number(to), Json::Number(by)] = &args[..] {
                    let path = ValueWithPath::computed(&current.path, Json::Null).path;
                    self.forks
                        .push(Fork::Range([*from, *to, *by], path, continuation));
                    return Step::Backtrack;
                }
                return error_step("Range bounds must be numeric");
            }
            "getpath" => {
                let keys = args.pop().unwrap_or_default();
                return getpath(current, &keys, continuation);
            }
            "input" => {
                return match self.outside.inputs.pop_front() {
                    Some(value) => emit(value),
                    None => error_step("break"),
                };
            }
            "input_filename" => return emit(self.outside.file.clone()),
            "input_line_number" => return emit(Json::from_usize(self.outside.line)),
            "now" => return emit(Json::Number(self.outside.now)),
            "debug" => {
                let line = format!("[\"DEBUG:\",{}]\n", current.value.to_compact_json());
                self.outside.stderr.push_str(&line);
                return Step::Emit(current, continuation);
            }
            "halt" => {
                self.outside.halt_status = Some(0);
                return Step::Backtrack;
            }
            "halt_error" => return self.halt_with_error(&current.value, args.first()),
            "strftime" | "strflocaltime" if let Some(Json::String(format)) = args.first() => {
                let limit = crate::Limit::exceeded_by_format(format.as_bytes());
                self.outside.reached_limit = self.outside.reached_limit.or(limit);
            }
            _ => {}
        }
        // A value that is modified in place is charged only for its change in size.
        let changed = args
            .first()
            .filter(|_| name == "+")
            .unwrap_or(&current.value);
        let old_cost = if changed.is_shared() {
            0
        } else {
            changed.copy_cost()
        };
        match functions::call_builtin(name, current.value, args) {
            Ok(value) => {
                self.charge_steps(value.copy_cost().abs_diff(old_cost));
                Step::Emit(ValueWithPath::computed(&current.path, value), continuation)
            }
            Err(error) => error_step(error),
        }
    }
}

/// Evaluates `X[KEY]`, and appends the key to the value's path.
fn index_with_path<'a>(
    current: ValueWithPath,
    key: Json,
    continuation: Continuation<'a>,
) -> Step<'a> {
    if matches!(current.path, PathState::Invalid) {
        let (key, value) = (key.to_compact_json(), current.value.to_compact_json());
        return error_step(format!(
            "Invalid path expression near attempt to access element {key} of {value}"
        ));
    }
    match index_value(&current.value, &key) {
        Ok(value) => {
            let path = append_to_path(current.path, key);
            Step::Emit(ValueWithPath { value, path }, continuation)
        }
        Err(error) => error_step(error),
    }
}

/// Appends `key` to a tracked path. An untracked or invalid path is returned unchanged.
pub(super) fn append_to_path(path: PathState, key: Json) -> PathState {
    match path {
        PathState::Tracked(Json::Array(mut keys, depth)) => {
            let depth = depth.max(1 + key.depth());
            Arc::make_mut(&mut keys).push(key);
            PathState::Tracked(Json::Array(keys, depth))
        }
        path => path,
    }
}

fn getpath<'a>(current: ValueWithPath, keys: &Json, continuation: Continuation<'a>) -> Step<'a> {
    let Json::Array(keys, _) = keys else {
        return error_step("Path must be specified as an array");
    };
    let ValueWithPath {
        mut value,
        mut path,
    } = current;
    for key in keys.iter() {
        // In `getpath`, indexing `null` with any key gives `null`.
        if value != Json::Null {
            value = match index_value(&value, key) {
                Ok(value) => value,
                Err(error) => return error_step(error),
            };
        }
        path = append_to_path(path, key.clone());
    }
    Step::Emit(ValueWithPath { value, path }, continuation)
}
