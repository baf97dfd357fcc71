//! Parses jq filters: pipes, function definitions, assignments and binary operators. The operands
//! are parsed in the `terms` module.

use super::{
    ast::{Filter, Function, Program},
    json::Json,
    library,
};

/// The maximum nesting depth of a filter.
const DEPTH_MAX: usize = 60;

/// The maximum number of operators in a filter. Each operator can add a level to the syntax tree.
const OPERATORS_MAX: usize = 2_000;

pub(super) type ParseResult<T> = Result<T, String>;

pub(super) struct JqParser<'a> {
    pub(super) text: &'a str,
    pub(super) offset: usize,
    depth: usize,
    operator_count: usize,
    /// The name and arity of each function in scope, innermost last.
    pub(super) functions: Vec<(String, usize)>,
    pub(super) variables: Vec<String>,
    /// The library functions that the filter needs, as parsed so far.
    pub(super) library: Vec<Function>,
    /// Whether the filter calls `input`.
    calls_input: bool,
}

/// The binary operators, grouped from lowest to highest precedence.
const PRECEDENCE_LEVELS: [&[&str]; 6] = [
    &["//"],
    &["or"],
    &["and"],
    &["==", "!=", "<=", ">=", "<", ">"],
    &["+", "-"],
    &["*", "/", "%"],
];

/// An error message and its byte offset in the filter: the start of an undefined name, or the point
/// where parsing stopped.
pub(super) type FilterParseError = (String, usize);

/// Parses a complete filter in which the given variables are predefined.
pub(super) fn parse_program(
    text: &str,
    variables: Vec<String>,
) -> Result<Program, FilterParseError> {
    let mut parser = JqParser::new(text, variables, Vec::new());
    let result = parser.parse_filter();
    let filter = result.map_err(|message| (message, parser.offset))?;
    let reads = parser.calls_input
        || parser
            .library
            .iter()
            .any(|function| function.name == "inputs");
    Ok(Program {
        filter,
        library: parser.library,
        calls_input: reads,
    })
}

/// Parses the `def` of a library function in `text`. Returns `library` with that function added,
/// along with any library functions it calls.
pub(super) fn parse_library_function(
    text: &str,
    library: Vec<Function>,
) -> ParseResult<Vec<Function>> {
    let mut parser = JqParser::new(text, vec!["ENV".to_owned()], library);
    parser.eat("def");
    let function = parser.parse_function()?;
    parser.library.push(function);
    Ok(parser.library)
}

impl<'a> JqParser<'a> {
    fn new(text: &'a str, variables: Vec<String>, library: Vec<Function>) -> Self {
        Self {
            text,
            offset: 0,
            depth: 0,
            operator_count: 0,
            functions: Vec::new(),
            variables,
            library,
            calls_input: false,
        }
    }

    fn parse_filter(&mut self) -> ParseResult<Filter> {
        self.skip_whitespace();
        if self.rest().is_empty() {
            return Ok(Filter::Identity);
        }
        let filter = self.parse_pipe()?;
        self.skip_whitespace();
        if self.rest().is_empty() {
            return Ok(filter);
        }
        self.unexpected_token()
    }

    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.offset..]
    }

    pub(super) fn skip_whitespace(&mut self) {
        loop {
            let rest = self.rest();
            self.offset += rest.len() - rest.trim_start().len();
            if !self.rest().starts_with('#') {
                return;
            }
            let rest = self.rest();
            self.offset += rest.find('\n').unwrap_or(rest.len());
        }
    }

    /// Returns a syntax error for the token at the current position, using jq's token names.
    pub(super) fn unexpected_token<T>(&self) -> ParseResult<T> {
        let rest = self.rest();
        let word = rest.find(|ch: char| !ch.is_ascii_alphanumeric() && ch != '_');
        let word = &rest[..word.unwrap_or(rest.len())];
        let near = match rest.chars().next() {
            None => "$end".to_owned(),
            Some('0'..='9') => "LITERAL".to_owned(),
            Some('"') => "QQSTRING_START".to_owned(),
            Some(_) if KEYWORDS.contains(&word) => word.to_owned(),
            Some(_) if !word.is_empty() => "IDENT".to_owned(),
            Some('.') if rest[1..].starts_with(|ch: char| ch.is_ascii_alphabetic()) => {
                "FIELD".to_owned()
            }
            Some(')' | ']' | '}') if self.depth < 2 => "INVALID_CHARACTER".to_owned(),
            Some('&' | '\'' | '^' | '~' | '`' | '!' | '\\') => "INVALID_CHARACTER".to_owned(),
            Some(ch) => format!("'{ch}'"),
        };
        Err(format!(
            "syntax error, unexpected {near} (Unix shell quoting issues?)"
        ))
    }

    pub(super) fn eat(&mut self, token: &str) -> bool {
        self.skip_whitespace();
        let rest = self.rest();
        let ch = |ch: char| ch.is_alphanumeric() || ch == '_';
        let is_keyword = token.ends_with(ch);
        let found = rest.strip_prefix(token);
        let found = found.is_some_and(|rest| !(is_keyword && rest.starts_with(ch)));
        self.offset += if found { token.len() } else { 0 };
        found
    }

    pub(super) fn expect(&mut self, token: &str) -> ParseResult<()> {
        if self.eat(token) {
            Ok(())
        } else {
            self.unexpected_token()
        }
    }

    /// Counts one more operator, and fails if the filter has more than `OPERATORS_MAX`.
    fn count_operator_toward_limit(&mut self) -> ParseResult<()> {
        self.operator_count += 1;
        if self.operator_count > OPERATORS_MAX {
            return Err("this filter is too long: the limit is 2,000 operators".to_owned());
        }
        Ok(())
    }

    /// Calls the parsing function `read` one nesting level deeper. Any jq variables and functions
    /// declared during the call go out of scope afterward.
    pub(super) fn with_nested_scope<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<T> {
        let (names, functions) = (self.variables.len(), self.functions.len());
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("filter is nested too deeply: the limit is 60 levels".to_owned());
        }
        let result = read(self);
        self.depth -= 1;
        self.variables.truncate(names);
        self.functions.truncate(functions);
        result
    }

    pub(super) fn parse_pipe(&mut self) -> ParseResult<Filter> {
        self.with_nested_scope(Self::parse_pipe_in_scope)
    }

    fn parse_pipe_in_scope(&mut self) -> ParseResult<Filter> {
        if self.eat("def") {
            let function = Box::new(self.parse_function()?);
            let known = (function.name.clone(), function.parameters.len());
            self.functions.push(known);
            self.count_operator_toward_limit()?;
            return Ok(Filter::Define(function, Box::new(self.parse_pipe()?)));
        }
        let mut left = self.parse_comma()?;
        self.skip_whitespace();
        while self.rest().starts_with('|') && !self.rest().starts_with("|=") {
            self.offset += 1;
            self.count_operator_toward_limit()?;
            let right = if self.eat("def") {
                self.offset -= 3;
                self.parse_pipe()?
            } else {
                self.parse_comma()?
            };
            left = Filter::Pipe(Box::new([left, right]));
            self.skip_whitespace();
        }
        Ok(left)
    }

    /// Parses a function definition after the `def` keyword.
    fn parse_function(&mut self) -> ParseResult<Function> {
        self.skip_whitespace();
        let name = self.parse_identifier().to_owned();
        if name.is_empty() {
            return self.unexpected_token();
        }
        let (mut parameters, mut names) = (Vec::new(), Vec::new());
        if self.eat("(") {
            loop {
                let is_variable = self.eat("$");
                self.skip_whitespace();
                let value = self.parse_identifier().to_owned();
                if value.is_empty() {
                    return self.unexpected_token();
                }
                names.extend(is_variable.then(|| value.clone()));
                parameters.push(value);
                if !self.eat(";") {
                    break;
                }
            }
            self.expect(")")?;
        }
        self.expect(":")?;
        let mut body = self.with_nested_scope(|parser| {
            parser.functions.push((name.clone(), parameters.len()));
            let parameter_functions = parameters.iter().map(|value| (value.clone(), 0));
            parser.functions.extend(parameter_functions);
            parser.variables.extend(names.iter().cloned());
            parser.parse_pipe()
        })?;
        self.expect(";")?;
        // `def f($a): …` is shorthand for `def f(a): a as $a | …`.
        for name in names.into_iter().rev() {
            let value = Filter::Call(name.clone(), Vec::new());
            body = Filter::As(Box::new([value, body]), name);
        }
        Ok(Function {
            name,
            parameters,
            body,
        })
    }

    fn parse_comma(&mut self) -> ParseResult<Filter> {
        let mut left = self.parse_assignment()?;
        while self.eat(",") {
            self.count_operator_toward_limit()?;
            left = Filter::Comma(Box::new([left, self.parse_assignment()?]));
        }
        Ok(left)
    }

    /// Parses an expression that may be an assignment, such as `PATH = X`, `PATH |= X` or
    /// `PATH += X`.
    fn parse_assignment(&mut self) -> ParseResult<Filter> {
        const OPERAND_VARIABLE: &str = " given";
        let left = self.parse_binary(0)?;
        self.skip_whitespace();
        let rest = self.rest();
        let operators = ["|=", "//=", "+=", "-=", "*=", "/=", "%=", "="];
        let found = operators
            .iter()
            .find(|operator| rest.starts_with(**operator));
        let Some(operator) = found.filter(|_| !rest.starts_with("==")) else {
            return Ok(left);
        };
        self.offset += operator.len();
        let right = self.parse_binary(0)?;
        if matches!(*operator, "|=" | "=") {
            let name = if *operator == "=" {
                "_assign"
            } else {
                "_modify"
            };
            return self.resolve_call(name, vec![left, right]);
        }
        let operand = Filter::Variable(OPERAND_VARIABLE.to_owned());
        let new = match *operator {
            "//=" => Filter::Alternative(Box::new([Filter::Identity, operand])),
            _ => {
                let arithmetic = PRECEDENCE_LEVELS[4..].iter().flat_map(|texts| texts.iter());
                let arithmetic = arithmetic.copied().find(|text| operator.starts_with(*text));
                Filter::Builtin(arithmetic.unwrap_or("+"), vec![Filter::Identity, operand])
            }
        };
        let changed = self.resolve_call("_modify", vec![left, new])?;
        Ok(Filter::As(
            Box::new([right, changed]),
            OPERAND_VARIABLE.to_owned(),
        ))
    }

    pub(super) fn parse_binary(&mut self, level: usize) -> ParseResult<Filter> {
        if level == PRECEDENCE_LEVELS.len() {
            return self.parse_term_with_binding();
        }
        self.skip_whitespace();
        let (from, mut compared) = (self.offset, false);
        let mut left = self.parse_binary(level + 1)?;
        loop {
            self.skip_whitespace();
            let rest = self.rest();
            let found = PRECEDENCE_LEVELS[level].iter().find(|operator| {
                let after = rest.strip_prefix(**operator);
                after.is_some_and(|rest| {
                    let is_assignment = rest.starts_with('=') && "+-*/%//".contains(**operator);
                    let ch = |ch: char| ch.is_alphanumeric() || ch == '_';
                    let is_longer_word = operator.ends_with(ch) && rest.starts_with(ch);
                    !(is_assignment || is_longer_word || **operator == "/" && rest.starts_with('/'))
                })
            });
            let Some(sign) = found else {
                return Ok(left);
            };
            if std::mem::replace(&mut compared, level == 3) {
                return self.unexpected_token();
            }
            self.offset += sign.len();
            self.count_operator_toward_limit()?;
            // `//` is right-associative.
            let right = if level == 0 {
                self.with_nested_scope(|parser| parser.parse_binary(0))?
            } else {
                self.parse_binary(level + 1)?
            };
            let zero =
                |filter: &Filter| matches!(filter, Filter::Literal(Json::Number(n)) if n.is_zero());
            if matches!(*sign, "/" | "%") && zero(&right) && matches!(left, Filter::Literal(_)) {
                self.offset = from;
                return Err("Division by zero?".to_owned());
            }
            left = match *sign {
                "//" => Filter::Alternative(Box::new([left, right])),
                "and" | "or" => Filter::Logic(*sign == "or", Box::new([left, right])),
                sign => Filter::Builtin(sign, vec![left, right]),
            };
        }
    }

    /// Builds the node for a call to a function in scope, a native builtin or a library function,
    /// searched in that order. A library function is parsed on first use.
    pub(super) fn resolve_call(&mut self, name: &str, args: Vec<Filter>) -> ParseResult<Filter> {
        let arity = args.len();
        let same = |pair: &(String, usize)| pair.0 == name && pair.1 == arity;
        if self.functions.iter().any(same) {
            return Ok(Filter::Call(name.to_owned(), args));
        }
        if let Some(builtin_name) = library::find_native_builtin(name, arity) {
            self.calls_input |= name == "input";
            return Ok(match <[Filter; 1]>::try_from(args) {
                Ok([path]) if name == "path" => Filter::Path(Box::new(path)),
                Ok([one]) => Filter::Builtin(builtin_name, vec![one]),
                Err(args) => match <[Filter; 2]>::try_from(args) {
                    Ok(both) if name == "limit" => Filter::Limit(Box::new(both)),
                    Ok(both) => Filter::Builtin(builtin_name, both.into()),
                    Err(args) => Filter::Builtin(builtin_name, args),
                },
            });
        }
        let Some(text) = library::find_definition(name, arity) else {
            return Err(format!("{name}/{arity} is not defined"));
        };
        let known =
            |function: &Function| function.name == name && function.parameters.len() == arity;
        if !self.library.iter().any(known) {
            let library = std::mem::take(&mut self.library);
            self.library = parse_library_function(text, library)?;
        }
        Ok(Filter::Call(name.to_owned(), args))
    }
}

/// The reserved words, which cannot be called as functions.
pub(super) const KEYWORDS: [&str; 18] = [
    "def", "if", "then", "else", "elif", "end", "as", "reduce", "foreach", "try", "catch", "label",
    "and", "or", "import", "include", "__loc__", "break",
];
