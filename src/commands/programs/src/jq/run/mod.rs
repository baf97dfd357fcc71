//! The jq interpreter: a backtracking machine that produces one output value at a time. It uses
//! explicit stacks instead of recursion, so a deeply recursive filter cannot overflow the call
//! stack.

mod backtrack;
mod continuation;
mod scope;

use std::collections::VecDeque;

use super::{
    ast::{Filter, Program},
    json::Json,
};
use crate::numbers::Double;
use backtrack::Fork;
use continuation::{Continuation, PendingOp, push_frame};
use scope::{Binding, Env, bind};

/// The maximum number of interpreter steps for one input value.
const STEPS_MAX: usize = 2_000_000;

/// The process state that a filter can read or change, such as the remaining inputs and standard
/// error.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct RunContext {
    /// The values that the `input` builtin has yet to return.
    pub(super) inputs: VecDeque<Json>,
    /// The current Unix time in seconds.
    pub(super) now: Double,
    /// The name of the current input file, or `null` if there is none.
    pub(super) file: Json,
    pub(super) line: usize,
    /// The text that `debug` and `halt_error` wrote to standard error.
    pub(super) stderr: String,
    /// The exit status, if the filter called `halt` or `halt_error`.
    pub(super) halt_status: Option<u8>,
    pub(super) reached_limit: Option<crate::Limit>,
}

/// A value, together with its path when it is evaluated inside `path(…)`.
#[derive(Clone, Debug, Default)]
pub(super) struct ValueWithPath {
    value: Json,
    path: PathState,
}

#[derive(Clone, Debug, Default)]
enum PathState {
    /// The path is not needed, because evaluation is not inside `path(…)`.
    #[default]
    Untracked,
    /// The value's path, as an array of keys.
    Tracked(Json),
    /// The value was computed instead of selected from the input, so it has no valid path.
    Invalid,
}

/// The interpreter's next action.
enum Step<'a> {
    Eval(&'a Filter, Env<'a>, ValueWithPath, Continuation<'a>),
    Emit(ValueWithPath, Continuation<'a>),
    /// The current branch has no more values, so the interpreter resumes from the most recent
    /// backtracking point.
    Backtrack,
    Raise(Json),
}

pub(super) struct Interpreter<'a> {
    program: &'a Program,
    outside: &'a mut RunContext,
    /// The global variables, which library functions can see too.
    global_env: Env<'a>,
    forks: Vec<Fork<'a>>,
    next: Step<'a>,
    steps_left: usize,
}

impl ValueWithPath {
    /// Returns a copy of the value with path tracking turned off.
    fn without_path(&self) -> Self {
        Self {
            value: self.value.clone(),
            path: PathState::Untracked,
        }
    }

    /// Wraps a computed value. If paths are being tracked, its path is marked invalid.
    fn computed(path: &PathState, value: Json) -> Self {
        let path = match path {
            PathState::Untracked => PathState::Untracked,
            PathState::Tracked(_) | PathState::Invalid => PathState::Invalid,
        };
        Self { value, path }
    }
}

fn error_step(text: impl Into<String>) -> Step<'static> {
    Step::Raise(Json::string(text))
}

impl<'a> Interpreter<'a> {
    pub(super) fn new(
        program: &'a Program,
        variables: &'a [(String, Json)],
        context: &'a mut RunContext,
        value: Json,
    ) -> Self {
        let env = variables.iter().fold(None, |env, (name, value)| {
            bind(name, Binding::Value(value.clone()), env)
        });
        let path = PathState::Untracked;
        Self {
            program,
            outside: context,
            global_env: env.clone(),
            forks: Vec::new(),
            next: Step::Eval(&program.filter, env, ValueWithPath { value, path }, None),
            steps_left: STEPS_MAX,
        }
    }

    /// Runs the filter until it produces its next value or an uncaught error. Returns `None` when
    /// the filter has finished or halted.
    pub(super) fn next_output(&mut self) -> Option<Result<Json, Json>> {
        let mut next = std::mem::replace(&mut self.next, Step::Backtrack);
        loop {
            if self.outside.halt_status.is_some() {
                return None;
            }
            if self.steps_left == 0 {
                self.forks.clear();
                return Some(Err(Json::string(
                    "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps",
                )));
            }
            self.steps_left -= 1;
            next = match next {
                Step::Eval(filter, env, input, continuation) => {
                    self.eval(filter, env, input, continuation)
                }
                Step::Emit(input, None) => return Some(Ok(input.value)),
                Step::Emit(input, Some(frame)) => self.pass_value_to_frame(input, frame),
                Step::Backtrack => self.backtrack()?,
                Step::Raise(Json::Null) => Step::Backtrack,
                Step::Raise(error) => match self.unwind_to_try(error) {
                    Ok(next) => next,
                    Err(error) => return Some(Err(error)),
                },
            };
        }
    }

    fn resolve_call(
        &self,
        env: &Env<'a>,
        name: &str,
        args: &'a [Filter],
    ) -> Option<(&'a Filter, Env<'a>)> {
        scope::resolve_call(self.program, &self.global_env, env, name, args)
    }

    /// Deducts `steps` from the execution budget that stops infinite loops, to account for building
    /// a large value.
    fn charge_steps(&mut self, steps: usize) {
        self.steps_left = self.steps_left.saturating_sub(steps);
    }

    fn eval(
        &mut self,
        filter: &'a Filter,
        env: Env<'a>,
        input: ValueWithPath,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        match filter {
            Filter::Identity => Step::Emit(input, continuation),
            Filter::Literal(value) => Step::Emit(
                ValueWithPath::computed(&input.path, value.clone()),
                continuation,
            ),
            Filter::Index(parts) => {
                let [target, key] = &**parts;
                if let Some(key) = eval_trivial(key, &env, &input) {
                    return Step::Eval(
                        target,
                        env,
                        input,
                        push_frame(PendingOp::Index(key), continuation),
                    );
                }
                let untracked = input.without_path();
                let op = PendingOp::EvalIndexTarget(target, env.clone(), input);
                Step::Eval(key, env, untracked, push_frame(op, continuation))
            }
            Filter::Iterate(target) => Step::Eval(
                target,
                env,
                input,
                push_frame(PendingOp::Iterate, continuation),
            ),
            Filter::Array(None) => Step::Emit(
                ValueWithPath::computed(&input.path, Json::array(Vec::new())),
                continuation,
            ),
            Filter::Array(Some(inner)) => {
                let untracked = input.without_path();
                self.forks
                    .push(Fork::Collect(Vec::new(), input.path, continuation));
                let op = PendingOp::Collect(self.forks.len() - 1);
                Step::Eval(inner, env, untracked, push_frame(op, None))
            }
            Filter::Object(_) | Filter::Builtin(..) | Filter::Interpolation(..) => {
                self.eval_operands(filter, Vec::new(), env, input, continuation)
            }
            Filter::Pipe(parts) => {
                let op = PendingOp::Pipe(&parts[1], env.clone());
                Step::Eval(&parts[0], env, input, push_frame(op, continuation))
            }
            Filter::Comma(parts) => {
                let second =
                    Fork::Eval(&parts[1], env.clone(), input.clone(), continuation.clone());
                self.forks.push(second);
                Step::Eval(&parts[0], env, input, continuation)
            }
            Filter::Logic(or, parts) => {
                let untracked = input.without_path();
                let op = PendingOp::Logic(*or, &parts[1], env.clone(), input);
                Step::Eval(&parts[0], env, untracked, push_frame(op, continuation))
            }
            Filter::If(parts) => {
                let untracked = input.without_path();
                let op = PendingOp::If(parts, env.clone(), input);
                Step::Eval(&parts[0], env, untracked, push_frame(op, continuation))
            }
            Filter::As(parts, name) => {
                let untracked = input.without_path();
                let op = PendingOp::As(name, &parts[1], env.clone(), input);
                Step::Eval(&parts[0], env, untracked, push_frame(op, continuation))
            }
            Filter::Path(inner) => {
                let path = PathState::Tracked(Json::array(Vec::new()));
                let value = input.value;
                let op = PendingOp::Path(input.path);
                Step::Eval(
                    inner,
                    env,
                    ValueWithPath { value, path },
                    push_frame(op, continuation),
                )
            }
            Filter::Alternative(parts) => {
                let fork_index = self.forks.len();
                let other = Fork::Alternative(
                    false,
                    &parts[1],
                    env.clone(),
                    input.clone(),
                    continuation.clone(),
                );
                self.forks.push(other);
                Step::Eval(
                    &parts[0],
                    env,
                    input,
                    push_frame(PendingOp::KeepIfTruthy(fork_index), continuation),
                )
            }
            Filter::Try(body, handler) => {
                let path = input.path.clone();
                let fork = Fork::Try(handler.as_deref(), env.clone(), path, continuation.clone());
                self.forks.push(fork);
                Step::Eval(body, env, input, continuation)
            }
            Filter::Reduce(parts, _) => {
                let untracked = input.without_path();
                let op = PendingOp::StartFold(filter, env.clone(), input);
                Step::Eval(&parts[1], env, untracked, push_frame(op, continuation))
            }
            Filter::Foreach(parts, _) => {
                let untracked = input.without_path();
                let op = PendingOp::StartFold(filter, env.clone(), input);
                Step::Eval(&parts[1], env, untracked, push_frame(op, continuation))
            }
            Filter::Limit(parts) => {
                let untracked = input.without_path();
                let op = PendingOp::StartLimit(&parts[1], env.clone(), input);
                Step::Eval(&parts[0], env, untracked, push_frame(op, continuation))
            }
            Filter::Label(name, body) => {
                let fork_index = self.forks.len();
                self.forks.push(Fork::Label);
                let env = bind(name, Binding::Label(fork_index), env);
                Step::Eval(body, env, input, continuation)
            }
            Filter::Break(name) => {
                if let Some(Binding::Label(fork_index)) = scope::find_variable(&env, name) {
                    self.forks.truncate(*fork_index);
                }
                Step::Backtrack
            }
            Filter::Variable(name) => match scope::find_variable(&env, name) {
                Some(Binding::Value(value)) => Step::Emit(
                    ValueWithPath::computed(&input.path, value.clone()),
                    continuation,
                ),
                _ => error_step(format!("${name} is not defined")),
            },
            Filter::Define(function, rest) => {
                let env = bind(&function.name, Binding::Function(function), env);
                Step::Eval(rest, env, input, continuation)
            }
            Filter::Call(name, args) => match self.resolve_call(&env, name, args) {
                Some((body, env)) => Step::Eval(body, env, input, continuation),
                None => error_step(format!("{name}/{} is not defined", args.len())),
            },
        }
    }

    /// Evaluates the remaining operands of a builtin call, interpolated string or object, then
    /// builds the result.
    ///
    /// Every combination of operand values is produced. The first operand varies fastest in calls
    /// and strings, and the last one in objects.
    fn eval_operands(
        &mut self,
        filter: &'a Filter,
        mut evaluated: Vec<Json>,
        env: Env<'a>,
        mut input: ValueWithPath,
        continuation: Continuation<'a>,
    ) -> Step<'a> {
        let (parts, forward, is_operator) = match filter {
            Filter::Object(parts) => (parts, true, false),
            Filter::Interpolation(_, parts) => (parts, false, false),
            Filter::Builtin(name, parts) => {
                let is_name_char = |ch: char| ch == '_' || ch.is_ascii_alphabetic();
                (parts, false, !name.starts_with(is_name_char))
            }
            _ => return Step::Backtrack,
        };
        while evaluated.len() < parts.len() {
            let index = if forward {
                evaluated.len()
            } else {
                parts.len() - 1 - evaluated.len()
            };
            let part = &parts[index];
            if is_operator && index == 0 && *part == Filter::Identity {
                // An operator does not use its input, so move the input into the operand. An
                // unshared value can then be modified without a copy.
                evaluated.push(std::mem::take(&mut input.value));
                continue;
            }
            match eval_trivial(part, &env, &input) {
                Some(value) => evaluated.push(value),
                None => {
                    let untracked = input.without_path();
                    let op = PendingOp::Operands(filter, evaluated, env.clone(), input);
                    return Step::Eval(part, env, untracked, push_frame(op, continuation));
                }
            }
        }
        if !forward {
            evaluated.reverse();
        }
        match filter {
            Filter::Builtin(name, _) => self.run_builtin(name, input, evaluated, continuation),
            Filter::Interpolation(format_name, _) => {
                self.build_interpolated_string(format_name, &input, &evaluated, continuation)
            }
            _ => self.build_object(&input, evaluated, continuation),
        }
    }
}

/// Evaluates `.`, a literal or a variable directly, without interpreter steps. Returns `None` for
/// any other filter.
fn eval_trivial(filter: &Filter, env: &Env<'_>, input: &ValueWithPath) -> Option<Json> {
    match filter {
        Filter::Identity => Some(input.value.clone()),
        Filter::Literal(value) => Some(value.clone()),
        Filter::Variable(name) => match scope::find_variable(env, name)? {
            Binding::Value(value) => Some(value.clone()),
            _ => None,
        },
        _ => None,
    }
}
