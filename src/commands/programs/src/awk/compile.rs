//! Turns an awk program into steps. What a name is, a value or an array, follows from how it is
//! used: the program is gone through until nothing new is learnt.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    instructions::{Instruction, Program},
    tree::{Expr, Rule, Script, Statement, To, When},
    value::Value,
};

pub(super) type AwkResult<T> = Result<T, String>;

/// Where `break` and `continue` of a loop go to: steps to be told once it is known.
#[derive(Default)]
struct LoopJumps {
    breaks: Vec<usize>,
    continues: Vec<usize>,
    /// A `switch` has no next turn.
    is_switch: bool,
}

pub(super) struct Compiler<'a> {
    pub(super) script: &'a Script,
    pub(super) program: Program,
    /// Names of values and of arrays that all see.
    pub(super) values: BTreeMap<String, usize>,
    pub(super) arrays: BTreeSet<String>,
    /// Which values of which functions are arrays.
    pub(super) array_parameters: BTreeSet<(usize, usize)>,
    pub(super) function: Option<usize>,
    loops: Vec<LoopJumps>,
    /// `BEGIN` or `END`, within their rules.
    stage: Option<&'static str>,
    line: usize,
}

/// Names that the machine knows by their places.
pub(super) const GLOBALS: [&str; 16] = [
    "NF", "NR", "FNR", "FS", "OFS", "ORS", "RS", "SUBSEP", "CONVFMT", "OFMT", "RSTART", "RLENGTH",
    "FILENAME", "FPAT", "RT", "ERRNO",
];

/// Arrays that the machine knows by their places.
pub(super) const GLOBAL_ARRAYS: [&str; 3] = ["ENVIRON", "ARGV", "PROCINFO"];

/// Compiles a program; the error is gawk's.
pub(super) fn compile(script: &Script) -> AwkResult<Program> {
    let mut arrays: BTreeSet<String> = GLOBAL_ARRAYS
        .iter()
        .map(|name| (*name).to_owned())
        .collect();
    let mut array_parameters = BTreeSet::new();
    loop {
        let learnt = (arrays.len(), array_parameters.len());
        let mut compiler = Compiler {
            script,
            program: Program::default(),
            values: GLOBALS
                .iter()
                .enumerate()
                .map(|(place, name)| ((*name).to_owned(), place))
                .collect(),
            arrays,
            array_parameters,
            function: None,
            loops: Vec::new(),
            stage: None,
            line: 1,
        };
        let done = compiler.all();
        let line = compiler.line;
        (arrays, array_parameters) = (compiler.arrays, compiler.array_parameters);
        if learnt == (arrays.len(), array_parameters.len()) {
            done.map_err(|why| format!("cmd. line:{line}: {why}"))?;
            let mut program = compiler.program;
            let names = GLOBAL_ARRAYS.iter().map(|name| (*name).to_owned());
            let others = arrays
                .iter()
                .filter(|name| !GLOBAL_ARRAYS.contains(&name.as_str()));
            program.arrays = names.chain(others.cloned()).collect();
            program.values = compiler.values;
            return Ok(program);
        }
    }
}

impl Compiler<'_> {
    pub(super) fn push(&mut self, step: Instruction) -> usize {
        self.program.steps.push(step);
        self.program.lines.push(self.line as u32);
        self.program.steps.len() - 1
    }

    fn here(&self) -> usize {
        self.program.steps.len()
    }

    /// Lets a jump end here.
    pub(super) fn land(&mut self, at: usize) {
        let here = self.here();
        match &mut self.program.steps[at] {
            Instruction::Jump(to)
            | Instruction::JumpUnless(to)
            | Instruction::JumpIf(to)
            | Instruction::ForInNext(_, to)
            | Instruction::InRange(_, to) => *to = here,
            _ => {}
        }
    }

    fn all(&mut self) -> AwkResult<()> {
        let script = self.script;
        for (place, function) in script.functions.iter().enumerate() {
            let begins = self.here();
            self.function = Some(place);
            self.statement(&function.body)?;
            self.push(Instruction::Push(Value::Nothing));
            self.push(Instruction::Return);
            let arrays = (0..function.parameters.len())
                .map(|parameter| self.array_parameters.contains(&(place, parameter)));
            let arrays = arrays.collect();
            self.program.functions.push((begins, arrays));
        }
        self.function = None;
        self.program.begin = self.here();
        self.rules(|when| *when == When::Begin)?;
        self.program.main = self.here();
        self.program.reads = self.rules(|when| !matches!(when, When::Begin | When::End))?;
        self.program.end = self.here();
        self.program.reads |= self.rules(|when| *when == When::End)?;
        Ok(())
    }

    /// The rules that are meant, one after the other; whether there are any.
    fn rules(&mut self, meant: impl Fn(&When) -> bool) -> AwkResult<bool> {
        let mut any = false;
        let script = self.script;
        for rule in script.rules.iter().filter(|rule| meant(&rule.when)) {
            any = true;
            self.rule(rule)?;
        }
        self.push(Instruction::Done);
        Ok(any)
    }

    fn rule(&mut self, rule: &Rule) -> AwkResult<()> {
        let skip = match &rule.when {
            When::If(question) => {
                self.value(question)?;
                Some(self.push(Instruction::JumpUnless(0)))
            }
            When::Range(from, to) => {
                let range = self.program.ranges;
                self.program.ranges += 1;
                let inside = self.push(Instruction::InRange(range, 0));
                self.value(from)?;
                let skip = self.push(Instruction::JumpUnless(0));
                self.push(Instruction::SetInRange(range, true));
                self.land(inside);
                self.value(to)?;
                let continues = self.push(Instruction::JumpUnless(0));
                self.push(Instruction::SetInRange(range, false));
                self.land(continues);
                Some(skip)
            }
            When::Begin | When::End | When::Always => None,
        };
        self.stage = match rule.when {
            When::Begin => Some("BEGIN"),
            When::End => Some("END"),
            _ => None,
        };
        self.statement(&rule.action)?;
        self.stage = None;
        if let Some(skip) = skip {
            self.land(skip);
        }
        Ok(())
    }

    fn statement(&mut self, statement: &Statement) -> AwkResult<()> {
        match statement {
            Statement::Line(line) => self.line = *line,
            Statement::Expr(value) => {
                self.value(value)?;
                self.push(Instruction::Pop);
            }
            Statement::Print(formats, values, to) => {
                for value in values {
                    self.value(value)?;
                }
                let count = values.len() - usize::from(*to != To::Output);
                self.push(Instruction::Print(*formats, count, *to));
            }
            Statement::If(question, yes, no) => {
                self.value(question)?;
                let other = self.push(Instruction::JumpUnless(0));
                self.statement(yes)?;
                if let Some(no) = no {
                    let end = self.push(Instruction::Jump(0));
                    self.land(other);
                    self.statement(no)?;
                    self.land(end);
                } else {
                    self.land(other);
                }
            }
            Statement::Loop(..) | Statement::ForIn(..) | Statement::Switch(..) => {
                return self.loops(statement);
            }
            Statement::Block(statements) => {
                return statements
                    .iter()
                    .try_for_each(|statement| self.statement(statement));
            }
            Statement::Delete(name, keys) => {
                let array = self.array(name);
                if keys.is_empty() {
                    self.push(Instruction::Clear(array));
                } else {
                    self.keys(keys)?;
                    self.push(Instruction::Delete(array));
                }
            }
            _ => return self.jump(statement),
        }
        Ok(())
    }

    /// What ends a turn, a record, a call or all of it.
    fn jump(&mut self, statement: &Statement) -> AwkResult<()> {
        match statement {
            Statement::Next | Statement::NextFile => {
                let name = if *statement == Statement::Next {
                    "next"
                } else {
                    "nextfile"
                };
                if let Some(stage) = self.stage {
                    return Err(format!("error: `{name}' used in {stage} action"));
                }
                self.push(if *statement == Statement::Next {
                    Instruction::Next
                } else {
                    Instruction::NextFile
                });
            }
            Statement::Break | Statement::Continue => {
                let jump = self.push(Instruction::Jump(0));
                let breaks = *statement == Statement::Break;
                let mut loops = self.loops.iter_mut().rev();
                let innermost = loops.find(|jumps| breaks || !jumps.is_switch);
                let innermost = innermost.ok_or("`break' or `continue' outside a loop")?;
                let jumps = if breaks {
                    &mut innermost.breaks
                } else {
                    &mut innermost.continues
                };
                jumps.push(jump);
            }
            Statement::Exit(status) => {
                if let Some(status) = status {
                    self.value(status)?;
                }
                self.push(Instruction::Exit(status.is_some()));
            }
            Statement::Return(value) => {
                if self.function.is_none() {
                    return Err("`return' used outside function context".to_owned());
                }
                match value {
                    Some(value) => self.value(value)?,
                    None => drop(self.push(Instruction::Push(Value::Nothing))),
                }
                self.push(Instruction::Return);
            }
            _ => {}
        }
        Ok(())
    }

    fn loops(&mut self, statement: &Statement) -> AwkResult<()> {
        self.loops.push(LoopJumps::default());
        match statement {
            Statement::ForIn(name, array, body) => {
                let array = self.array(array);
                self.push(Instruction::ForIn(array));
                let place = self.place(name)?;
                let next = self.push(Instruction::ForInNext(place, 0));
                self.statement(body)?;
                self.continues(next);
                self.push(Instruction::Jump(next));
                self.land(next);
                self.breaks();
                self.push(Instruction::ForInEnd);
            }
            Statement::Loop(around, question, body, first) => {
                let [before, behind] = &**around;
                self.statement(before)?;
                let skip = first.then(|| self.push(Instruction::Jump(0)));
                let asks = self.here();
                let mut end = None;
                if let Some(question) = question {
                    self.value(question)?;
                    end = Some(self.push(Instruction::JumpUnless(0)));
                }
                if let Some(skip) = skip {
                    self.land(skip);
                }
                self.statement(body)?;
                let here = self.here();
                self.continues(here);
                self.statement(behind)?;
                self.push(Instruction::Jump(asks));
                if let Some(end) = end {
                    self.land(end);
                }
                self.breaks();
            }
            Statement::Switch(value, cases) => self.switch(value, cases)?,
            _ => {}
        }
        Ok(())
    }

    /// Each `continue` of this loop goes there.
    fn continues(&mut self, there: usize) {
        let jumps = self
            .loops
            .last_mut()
            .map(|jumps| std::mem::take(&mut jumps.continues));
        for jump in jumps.unwrap_or_default() {
            self.program.steps[jump] = Instruction::Jump(there);
        }
    }

    /// The loop ends here, for each `break` too.
    fn breaks(&mut self) {
        for jump in self.loops.pop().unwrap_or_default().breaks {
            self.land(jump);
        }
    }

    fn switch(&mut self, value: &Expr, cases: &[(Option<Expr>, Vec<Statement>)]) -> AwkResult<()> {
        if let Some(innermost) = self.loops.last_mut() {
            innermost.is_switch = true;
        }
        self.value(value)?;
        let mut jumps = Vec::new();
        for (case, _) in cases {
            if let Some(case) = case {
                self.push(Instruction::Duplicate);
                self.pattern(case)?;
                self.push(Instruction::Same);
                jumps.push(self.push(Instruction::JumpIf(0)));
            } else {
                jumps.push(usize::MAX);
            }
        }
        let other = self.push(Instruction::Jump(0));
        let mut default = None;
        for ((_, statements), jump) in cases.iter().zip(jumps) {
            if jump == usize::MAX {
                default = Some(self.here());
            } else {
                self.land(jump);
            }
            statements
                .iter()
                .try_for_each(|statement| self.statement(statement))?;
        }
        let end = self.here();
        self.program.steps[other] = Instruction::Jump(default.unwrap_or(end));
        self.breaks();
        self.push(Instruction::Pop);
        Ok(())
    }
}
