//! Parses the operands of jq's operators: paths, strings, arrays, objects, calls and keyword forms
//! such as `if`.

use std::sync::Arc;

use super::{
    ast::Filter,
    json::Json,
    json_parser::unescape_string,
    parser::{JqParser, KEYWORDS, ParseResult},
};
use crate::numbers::Double;

/// The variables that a destructuring pattern such as `[$a, {b: $c}]` binds, each with the filter
/// that selects its value.
type PatternBindings = Vec<(String, Filter)>;

impl<'a> JqParser<'a> {
    pub(super) fn parse_identifier(&mut self) -> &'a str {
        let rest = self.rest();
        let is_name_char =
            |is_name_char: char| is_name_char.is_ascii_alphanumeric() || is_name_char == '_';
        let length = match rest.chars().next() {
            Some(first) if is_name_char(first) && !first.is_ascii_digit() => {
                rest.find(|ch| !is_name_char(ch)).unwrap_or(rest.len())
            }
            _ => 0,
        };
        self.offset += length;
        &rest[..length]
    }

    /// Parses a term with its suffixes (`.a`, `[0]`, `?`), and an optional `as PATTERN | BODY`
    /// after it.
    pub(super) fn parse_term_with_binding(&mut self) -> ParseResult<Filter> {
        let value = self.parse_postfix()?;
        if !self.eat("as") {
            return Ok(value);
        }
        self.with_nested_scope(|parser| {
            let bindings = parser.parse_pattern()?;
            parser.expect("|")?;
            let body = wrap_in_bindings(&bindings[1..], parser.parse_pipe()?);
            Ok(Filter::As(Box::new([value, body]), bindings[0].0.clone()))
        })
    }

    fn parse_postfix(&mut self) -> ParseResult<Filter> {
        let mut value = self.parse_primary()?;
        loop {
            self.skip_whitespace();
            let rest = self.rest();
            if rest.starts_with('.') && !rest.starts_with("..") {
                self.offset += 1;
                value = self.parse_field_access(value)?;
            } else if rest.starts_with('[') {
                value = self.parse_index_or_slice(value)?;
            } else if rest.starts_with('?') && !rest.starts_with("?//") {
                self.offset += 1;
                value = Filter::Try(Box::new(value), None);
            } else {
                return Ok(value);
            }
        }
    }

    fn parse_variable_name(&mut self) -> ParseResult<String> {
        self.expect("$")?;
        match self.parse_identifier() {
            "" => self.unexpected_token(),
            name => Ok(name.to_owned()),
        }
    }

    /// Parses the pattern after `as`, and brings its variables into scope. The first binding holds
    /// the whole value.
    fn parse_pattern(&mut self) -> ParseResult<PatternBindings> {
        let mut bindings = Vec::new();
        self.parse_subpattern(Filter::Identity, &mut bindings)?;
        self.variables
            .extend(bindings.iter().map(|(name, _)| name.clone()));
        Ok(bindings)
    }

    /// Parses one element of a destructuring pattern. `path` is the filter that selects its value.
    fn parse_subpattern(
        &mut self,
        path: Filter,
        bindings: &mut PatternBindings,
    ) -> ParseResult<()> {
        if bindings.len() > 100 {
            return Err("this pattern is too long: the limit is 100 variables".to_owned());
        }
        self.skip_whitespace();
        if self.rest().starts_with('$') {
            bindings.push((self.parse_variable_name()?, path));
            return Ok(());
        }
        // Bind the value to a hidden variable for the nested patterns to index. The leading space
        // keeps the name distinct from user variables.
        let hidden_name = format!(" {}", self.offset);
        bindings.push((hidden_name.clone(), path));
        let index_by = |key: Filter| Filter::index(Filter::Variable(hidden_name.clone()), key);
        if self.eat("[") {
            for index in 0.. {
                let path = index_by(Filter::Literal(Json::from_usize(index)));
                self.with_nested_scope(|parser| parser.parse_subpattern(path, bindings))?;
                if !self.eat(",") {
                    break;
                }
            }
            return self.expect("]");
        }
        self.expect("{")?;
        loop {
            self.skip_whitespace();
            let is_shorthand = self.rest().starts_with('$');
            let key = if is_shorthand {
                let name = self.parse_variable_name()?;
                bindings.push((name.clone(), index_by(Filter::string_literal(&name))));
                Filter::string_literal(&name)
            } else {
                self.parse_object_key()?.0
            };
            if self.eat(":") {
                self.with_nested_scope(|parser| parser.parse_subpattern(index_by(key), bindings))?;
            } else if !is_shorthand {
                return self.unexpected_token();
            }
            if !self.eat(",") {
                return self.expect("}");
            }
        }
    }

    /// Parses the field name, string or brackets after a `.`, and applies them to `value`.
    fn parse_field_access(&mut self, value: Filter) -> ParseResult<Filter> {
        if self.rest().starts_with('[') {
            return self.parse_index_or_slice(value);
        }
        let key = if self.rest().starts_with('"') {
            self.parse_string("text")?
        } else {
            match self.parse_identifier() {
                "" => return self.unexpected_token(),
                name => Filter::string_literal(name),
            }
        };
        Ok(Filter::index(value, key))
    }

    fn parse_index_or_slice(&mut self, value: Filter) -> ParseResult<Filter> {
        self.expect("[")?;
        if self.eat("]") {
            return Ok(Filter::Iterate(Box::new(value)));
        }
        let range = |from: Filter, to: Filter| {
            let pairs = vec![
                Filter::string_literal("start"),
                from,
                Filter::string_literal("end"),
                to,
            ];
            Filter::Object(pairs)
        };
        let null = || Filter::Literal(Json::Null);
        if self.eat(":") {
            let to = self.parse_pipe()?;
            self.expect("]")?;
            return Ok(Filter::index(value, range(null(), to)));
        }
        let first = self.parse_pipe()?;
        if self.eat(":") {
            let to = if self.eat("]") {
                null()
            } else {
                let to = self.parse_pipe()?;
                self.expect("]")?;
                to
            };
            return Ok(Filter::index(value, range(first, to)));
        }
        self.expect("]")?;
        Ok(Filter::index(value, first))
    }

    fn parse_primary(&mut self) -> ParseResult<Filter> {
        self.skip_whitespace();
        let first = self.rest().chars().next().unwrap_or('\0');
        let number = Double::parse_prefix(self.rest().as_bytes());
        match first {
            '.' if self.eat("..") => self.resolve_call("recurse", Vec::new()),
            '0'..='9' | '.' if number.is_some() => {
                let (number, length) = number.unwrap_or_default();
                self.offset += length;
                Ok(Filter::Literal(Json::Number(number)))
            }
            '.' => {
                self.offset += 1;
                let next = self.rest().chars().next().unwrap_or(' ');
                if next.is_ascii_alphabetic() || matches!(next, '_' | '"' | '[') {
                    return self.parse_field_access(Filter::Identity);
                }
                Ok(Filter::Identity)
            }
            '"' => self.parse_string("text"),
            '@' => {
                self.offset += 1;
                let name = self.parse_identifier();
                let Some(format_name) = super::formats::find_format(name) else {
                    let message = Filter::string_literal(&format!("{name} is not a valid format"));
                    return Ok(Filter::Builtin("error", vec![message]));
                };
                self.skip_whitespace();
                if self.rest().starts_with('"') {
                    return self.parse_string(format_name);
                }
                Ok(Filter::Interpolation(
                    format_name,
                    vec![Filter::string_literal(""), Filter::Identity],
                ))
            }
            '$' => self.parse_variable_reference(),
            '(' => {
                self.offset += 1;
                let inner = self.parse_pipe()?;
                self.expect(")")?;
                Ok(inner)
            }
            '[' => {
                self.offset += 1;
                if self.eat("]") {
                    return Ok(Filter::Array(None));
                }
                let inner = self.parse_pipe()?;
                self.expect("]")?;
                Ok(Filter::Array(Some(Box::new(inner))))
            }
            '{' => self.parse_object(),
            '-' => {
                self.offset += 1;
                let value = self.with_nested_scope(Self::parse_term_with_binding)?;
                if let Filter::Literal(Json::Number(number)) = value {
                    return Ok(Filter::Literal(Json::Number(number.negated())));
                }
                Ok(Filter::Builtin("_negate", vec![value]))
            }
            _ => self.parse_keyword_or_call(),
        }
    }

    fn parse_variable_reference(&mut self) -> ParseResult<Filter> {
        let from = self.offset;
        let name = self.parse_variable_name()?;
        if name == "__loc__" {
            let line = 1 + self.text[..from].matches('\n').count();
            let mut location = Json::object(Vec::new());
            location.insert(&Arc::new("file".to_owned()), Json::string("<top-level>"));
            location.insert(&Arc::new("line".to_owned()), Json::from_usize(line));
            return Ok(Filter::Literal(location));
        }
        if !self.variables.contains(&name) {
            self.offset = from;
            return Err(format!("${name} is not defined"));
        }
        Ok(Filter::Variable(name))
    }

    fn parse_keyword_or_call(&mut self) -> ParseResult<Filter> {
        let from = self.offset;
        let name = self.parse_identifier();
        match name {
            "" => return self.unexpected_token(),
            "if" => return self.parse_if(),
            "try" => {
                let body = Box::new(self.with_nested_scope(Self::parse_postfix)?);
                let handler = if self.eat("catch") {
                    Some(Box::new(self.with_nested_scope(Self::parse_postfix)?))
                } else {
                    None
                };
                return Ok(Filter::Try(body, handler));
            }
            "reduce" | "foreach" => return self.parse_reduce_or_foreach(name == "reduce"),
            "label" => {
                let name = format!("*{}", self.parse_variable_name()?);
                self.expect("|")?;
                return self.with_nested_scope(|parser| {
                    parser.variables.push(name.clone());
                    Ok(Filter::Label(name, Box::new(parser.parse_pipe()?)))
                });
            }
            "break" => {
                let name = self.parse_variable_name()?;
                let label = format!("*{name}");
                if !self.variables.contains(&label) {
                    self.offset = from;
                    return Err(format!("$*label-{name} is not defined"));
                }
                return Ok(Filter::Break(label));
            }
            "null" => return Ok(Filter::Literal(Json::Null)),
            "true" | "false" => return Ok(Filter::Literal(Json::Bool(name == "true"))),
            "import" | "include" => return Err("modules are not supported".to_owned()),
            _ if KEYWORDS.contains(&name) => {
                self.offset = from;
                return self.unexpected_token();
            }
            _ => {}
        }
        let mut args = Vec::new();
        if self.eat("(") {
            loop {
                args.push(self.parse_pipe()?);
                if !self.eat(";") {
                    break;
                }
            }
            self.expect(")")?;
        }
        let end = std::mem::replace(&mut self.offset, from);
        let called = self.resolve_call(name, args)?;
        self.offset = end;
        Ok(called)
    }

    /// Parses the rest of a `reduce` or `foreach` expression after the keyword.
    fn parse_reduce_or_foreach(&mut self, is_reduce: bool) -> ParseResult<Filter> {
        let source = self.with_nested_scope(Self::parse_postfix)?;
        self.expect("as")?;
        self.with_nested_scope(|parser| {
            let bindings = parser.parse_pattern()?;
            parser.expect("(")?;
            let init = parser.parse_pipe()?;
            parser.expect(";")?;
            let update = parser.parse_pipe()?;
            let extract = if !is_reduce && parser.eat(";") {
                parser.parse_pipe()?
            } else {
                Filter::Identity
            };
            parser.expect(")")?;
            let (name, paths) = (bindings[0].0.clone(), &bindings[1..]);
            let update = wrap_in_bindings(paths, update);
            Ok(if is_reduce {
                Filter::Reduce(Box::new([source, init, update]), name)
            } else {
                Filter::Foreach(
                    Box::new([source, init, update, wrap_in_bindings(paths, extract)]),
                    name,
                )
            })
        })
    }

    fn parse_if(&mut self) -> ParseResult<Filter> {
        let test = self.parse_pipe()?;
        self.expect("then")?;
        let then_branch = self.parse_pipe()?;
        let else_branch = if self.eat("elif") {
            self.with_nested_scope(Self::parse_if)?
        } else if self.eat("else") {
            let else_branch = self.parse_pipe()?;
            self.expect("end")?;
            else_branch
        } else {
            self.expect("end")?;
            Filter::Identity
        };
        Ok(Filter::If(Box::new([test, then_branch, else_branch])))
    }

    fn parse_object(&mut self) -> ParseResult<Filter> {
        self.expect("{")?;
        let mut pairs = Vec::new();
        loop {
            if self.eat("}") {
                return Ok(Filter::Object(pairs));
            }
            let (key, shorthand) = self.parse_object_key()?;
            let value = if self.eat(":") {
                let mut value = self.with_nested_scope(|parser| parser.parse_binary(0))?;
                while self.eat("|") {
                    value = Filter::Pipe(Box::new([
                        value,
                        self.with_nested_scope(|parser| parser.parse_binary(0))?,
                    ]));
                }
                value
            } else {
                match shorthand {
                    Some(shorthand) => shorthand,
                    None => return self.unexpected_token(),
                }
            };
            pairs.extend([key, value]);
            if !self.eat(",") {
                self.expect("}")?;
                return Ok(Filter::Object(pairs));
            }
        }
    }

    /// Parses a key in an object literal. Also returns the value that the shorthand form implies,
    /// such as `.a` for `{a}`, or `None` if the key has no shorthand.
    fn parse_object_key(&mut self) -> ParseResult<(Filter, Option<Filter>)> {
        self.skip_whitespace();
        let with_shorthand = |key: Filter| {
            let shorthand = Filter::index(Filter::Identity, key.clone());
            (key, Some(shorthand))
        };
        match self.rest().chars().next().unwrap_or('\0') {
            '"' => Ok(with_shorthand(self.parse_string("text")?)),
            '@' => Ok(with_shorthand(self.parse_primary()?)),
            '$' => {
                let value = self.parse_variable_reference()?;
                let name = match &value {
                    Filter::Variable(name) => name,
                    _ => "__loc__",
                };
                Ok((Filter::string_literal(name), Some(value)))
            }
            '(' => {
                self.offset += 1;
                let key = self.parse_pipe()?;
                self.expect(")")?;
                Ok((key, None))
            }
            _ => match self.parse_identifier() {
                "" => self.unexpected_token(),
                name => Ok(with_shorthand(Filter::string_literal(name))),
            },
        }
    }

    /// Parses a string literal, which may contain `\(X)` interpolations.
    fn parse_string(&mut self, format_name: &'static str) -> ParseResult<Filter> {
        let from = self.offset;
        self.offset += 1;
        let (mut parts, mut literal) = (Vec::new(), String::new());
        loop {
            let Some(ch) = self.rest().chars().next() else {
                self.offset = from;
                return self.unexpected_token();
            };
            self.offset += ch.len_utf8();
            let is_closing_quote = ch == '"';
            let starts_interpolation = ch == '\\' && self.rest().starts_with('(');
            if is_closing_quote || starts_interpolation {
                // Unlike JSON, jq allows literal newlines and tabs in a string.
                let text = literal.replace('\n', "\\n").replace('\t', "\\t");
                parts.push(Filter::string_literal(&unescape_string(text.as_bytes())?));
                literal.clear();
            }
            if is_closing_quote {
                break;
            }
            if starts_interpolation {
                self.offset += 1;
                parts.push(self.parse_pipe()?);
                self.expect(")")?;
                continue;
            }
            literal.push(ch);
            if ch == '\\'
                && let Some(escape) = self.rest().chars().next()
            {
                literal.push(escape);
                self.offset += escape.len_utf8();
            }
        }
        match <[Filter; 1]>::try_from(parts) {
            Ok([text]) => Ok(text),
            Err(parts) => Ok(Filter::Interpolation(format_name, parts)),
        }
    }
}

/// Wraps `body` in an `as` binding for each variable of a destructuring pattern.
fn wrap_in_bindings(paths: &[(String, Filter)], body: Filter) -> Filter {
    paths.iter().rev().fold(body, |body, (name, path)| {
        Filter::As(Box::new([path.clone(), body]), name.clone())
    })
}
