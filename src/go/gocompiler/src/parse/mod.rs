//! A recursive-descent parser for Go. It stops at the first syntax error, which is worded like the
//! Go compiler's.

mod control;
mod expression;
mod fragment;
mod generic;
mod statement;
mod types;

use super::{
    scan::{CompileError, Scanner},
    syntax::{
        Block, ConstSpec, Declaration, Expr, ExprKind, Field, File, Function, Import, Name,
        TypeDeclaration, VarSpec,
    },
    token::{Keyword, Pos, Punct, Token},
};

/// The maximum nesting of blocks, expressions and types, which keeps the parser from overflowing
/// the stack.
const MAX_NESTING_DEPTH: u32 = 200;

/// The height that one level of nesting adds to the syntax tree. An operator in a chain such as
/// `a + b + c` adds only 1, because the compiler walks such a chain in a loop.
const NESTING_HEIGHT: u32 = 10;

/// The maximum height of the syntax tree. A chain makes the tree higher without nesting the parser's
/// own calls.
const MAX_HEIGHT: u32 = 2_500;

/// Parses one Go file, or one declaration, into a syntax tree.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(super) struct Parser<'a> {
    scanner: Scanner<'a>,
    token: Token,
    pos: Pos,
    /// Whether the parser is in the header of an if, for or switch statement, where a `{` after a
    /// name starts a block and not a composite literal.
    in_control_clause: bool,
    depth: u32,
    /// The height of the highest part of the tree that the current chain has so far.
    height: u32,
    /// Whether to skip function bodies. The library has many functions, so each body is parsed only
    /// when a program needs it.
    skip_bodies: bool,
    is_fragment: bool,
    /// Whether the parser is in a fragment's own statements, and not in a function.
    is_outside_functions: bool,
    /// The ID of the next expression.
    next_id: &'a mut u32,
}

pub(super) use fragment::{call_statement, generated_expr, parse_fragment};
pub(super) use generic::reparse_declaration;

type ParseResult<T> = Result<T, CompileError>;

/// Parses a file whose first byte has position `base`, numbering its expressions from `next_id`.
/// Also returns the non-fatal scan errors, such as an unknown escape sequence.
pub(super) fn parse_file(
    text: &str,
    base: Pos,
    next_id: &mut u32,
) -> (ParseResult<File>, Vec<CompileError>) {
    let mut parser = Parser::new(text, base, next_id);
    let parsed = parser.advance().and_then(|_| parser.parse_file());
    (parsed, parser.scanner.errors)
}

/// Parses a library file, skipping its function bodies.
pub(super) fn parse_without_bodies(text: &str, base: Pos, next_id: &mut u32) -> ParseResult<File> {
    let mut parser = Parser::new(text, base, next_id);
    parser.skip_bodies = true;
    parser.advance().and_then(|_| parser.parse_file())
}

impl<'a> Parser<'a> {
    const fn new(text: &'a str, base: Pos, next_id: &'a mut u32) -> Self {
        Self {
            scanner: Scanner::new(text, base),
            token: Token::End,
            pos: base,
            in_control_clause: false,
            depth: 0,
            height: 0,
            skip_bodies: false,
            is_fragment: false,
            is_outside_functions: false,
            next_id,
        }
    }

    fn advance(&mut self) -> ParseResult<Token> {
        let (pos, token) = self.scanner.next_token()?;
        self.pos = pos;
        Ok(std::mem::replace(&mut self.token, token))
    }

    fn at_punct(&self, punct: Punct) -> bool {
        self.token == Token::Punct(punct)
    }

    fn at_keyword(&self, keyword: Keyword) -> bool {
        self.token == Token::Keyword(keyword)
    }

    /// Consumes the current token if it is the given operator or punctuation. Returns whether it
    /// did.
    fn eat_punct(&mut self, punct: Punct) -> ParseResult<bool> {
        let found = self.at_punct(punct);
        if found {
            self.advance()?;
        }
        Ok(found)
    }

    fn eat_semicolon(&mut self) -> ParseResult<bool> {
        let found = matches!(self.token, Token::Semicolon(_));
        if found {
            self.advance()?;
        }
        Ok(found)
    }

    /// Returns a syntax error at the current token. A message that starts with "expected", "in",
    /// "at" or "after" is prefixed with the unexpected token.
    fn syntax_error<T>(&self, message: &str) -> ParseResult<T> {
        let separator = if message.starts_with("expected ") {
            ", "
        } else {
            let prepositions = ["in ", "at ", "after "];
            if !prepositions
                .iter()
                .any(|prefix| message.starts_with(prefix))
            {
                return Err((self.pos, format!("syntax error: {message}")));
            }
            " "
        };
        let text = format!(
            "syntax error: unexpected {}{separator}{message}",
            self.token
        );
        Err((self.pos, text))
    }

    fn expect_punct(&mut self, punct: Punct) -> ParseResult<Pos> {
        let pos = self.pos;
        if self.eat_punct(punct)? {
            return Ok(pos);
        }
        self.syntax_error(&format!("expected {}", Token::Punct(punct)))
    }

    fn parse_name(&mut self) -> ParseResult<Name> {
        let pos = self.pos;
        let Token::Name(_) = self.token else {
            return self.syntax_error("expected name");
        };
        let Token::Name(text) = self.advance()? else {
            unreachable!("it is a name")
        };
        Ok(Name { pos, text })
    }

    const fn new_expr(&mut self, pos: Pos, kind: ExprKind) -> Expr {
        generated_expr(kind, pos, self.next_id)
    }

    /// Runs `parse` one nesting level deeper, or fails if that would exceed `MAX_NESTING_DEPTH`.
    fn with_depth_limit<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<T> {
        if self.depth == MAX_NESTING_DEPTH {
            return self.syntax_error(&format!(
                "code is nested more than {MAX_NESTING_DEPTH} levels deep"
            ));
        }
        self.depth += 1;
        self.height = self.height.max(self.depth * NESTING_HEIGHT);
        let result = parse(self);
        self.depth -= 1;
        result
    }

    /// Runs `parse` on a chain of operators, selectors, indexes or calls.
    fn parse_chain(
        &mut self,
        parse: impl FnOnce(&mut Self) -> ParseResult<Expr>,
    ) -> ParseResult<Expr> {
        let outer = std::mem::replace(&mut self.height, self.depth * NESTING_HEIGHT);
        let result = parse(self);
        self.height = self.height.max(outer);
        result
    }

    /// Records that a new link puts the chain so far deeper into the tree.
    fn lengthen_chain(&mut self, height: u32) -> ParseResult<()> {
        self.height += height;
        if self.height > MAX_HEIGHT {
            let message = format!("an expression of this length is {}", crate::MISSING);
            return Err((self.pos, message));
        }
        Ok(())
    }

    /// Parses a comma-separated list, with an optional trailing comma, through the `close` bracket.
    /// Returns that bracket's position. `context` names the list in errors.
    fn parse_list(
        &mut self,
        context: &str,
        close: Punct,
        mut parse: impl FnMut(&mut Self) -> ParseResult<()>,
    ) -> ParseResult<Pos> {
        while !self.at_punct(close) && self.token != Token::End {
            parse(self)?;
            if !self.eat_punct(Punct::Comma)? && !self.at_punct(close) {
                let close = close.text();
                return self
                    .syntax_error(&format!("in {context}; possibly missing comma or {close}"));
            }
        }
        self.expect_punct(close)
    }

    fn parse_file(&mut self) -> ParseResult<File> {
        if !self.at_keyword(Keyword::Package) {
            let found = match &self.token {
                Token::End => "'EOF'".to_owned(),
                Token::Name(name) => name.clone(),
                token => format!("'{}'", token.to_string().trim_start_matches("keyword ")),
            };
            return Err((self.pos, format!("expected 'package', found {found}")));
        }
        self.advance()?;
        let mut file = File {
            package: Some(self.parse_name()?),
            ..File::default()
        };
        if !self.eat_semicolon()? {
            return self.syntax_error("after package clause");
        }
        while self.token != Token::End {
            self.parse_top_level_declaration(&mut file)?;
            if self.token != Token::End && !self.eat_semicolon()? {
                return self.syntax_error("after top level declaration");
            }
        }
        Ok(file)
    }

    fn parse_top_level_declaration(&mut self, file: &mut File) -> ParseResult<()> {
        match self.token {
            Token::Keyword(Keyword::Import) => {
                if !file.declarations.is_empty() {
                    return self.syntax_error("imports must appear before other declarations");
                }
                self.advance()?;
                let mut imports = Vec::new();
                self.parse_single_or_grouped_specs(|parser, _| {
                    imports.push(parser.parse_import()?);
                    Ok(())
                })?;
                file.imports.extend(imports);
            }
            Token::Keyword(Keyword::Const | Keyword::Type | Keyword::Var) => {
                file.declarations.extend(self.parse_declarations()?);
            }
            Token::Keyword(Keyword::Func) => {
                self.advance()?;
                let function = self.parse_function()?;
                file.declarations.push(Declaration::Func(function));
            }
            _ if self.at_punct(Punct::OpenBlock)
                && file
                    .declarations
                    .last()
                    .is_some_and(is_function_without_body) =>
            {
                return self.syntax_error("unexpected semicolon or newline before {");
            }
            _ => return self.syntax_error("non-declaration statement outside function body"),
        }
        Ok(())
    }

    /// Parses the entries (specs) of an `import`, `const`, `type` or `var` declaration, which has
    /// either one entry or a parenthesized group. Calls `parse` with the index of each entry.
    fn parse_single_or_grouped_specs(
        &mut self,
        mut parse: impl FnMut(&mut Self, i128) -> ParseResult<()>,
    ) -> ParseResult<()> {
        if !self.eat_punct(Punct::Open)? {
            return parse(self, 0);
        }
        let mut index = 0;
        while !self.at_punct(Punct::Close) && self.token != Token::End {
            parse(self, index)?;
            index += 1;
            if !self.eat_semicolon()? && !self.at_punct(Punct::Close) {
                return self.syntax_error("expected semicolon, newline, or )");
            }
        }
        self.expect_punct(Punct::Close)?;
        Ok(())
    }

    fn parse_import(&mut self) -> ParseResult<Import> {
        let pos = self.pos;
        let name = match self.token {
            Token::Name(_) => Some(self.parse_name()?),
            Token::Punct(Punct::Dot) => {
                self.advance()?;
                let text = ".".to_owned();
                Some(Name { pos, text })
            }
            _ => None,
        };
        let pos = if name.is_some() { pos } else { self.pos };
        let Token::Text(path) = self.token.clone() else {
            return self.syntax_error("missing import path; require quoted string");
        };
        self.advance()?;
        let path = String::from_utf8_lossy(&path).into_owned();
        Ok(Import { pos, name, path })
    }

    /// Parses a `const`, `type` or `var` declaration, starting at its keyword. A group such as
    /// `var ( … )` gives one `Declaration` per entry.
    fn parse_declarations(&mut self) -> ParseResult<Vec<Declaration>> {
        let keyword = self.advance()?;
        let mut parsed = Vec::new();
        let mut previous: Option<ConstSpec> = None;
        self.parse_single_or_grouped_specs(|parser, index| {
            let declaration = match keyword {
                Token::Keyword(Keyword::Const) => {
                    let constants = parser.parse_const_spec(index, previous.take())?;
                    previous = Some(constants.clone());
                    Declaration::Const(constants)
                }
                Token::Keyword(Keyword::Type) => Declaration::Type(parser.parse_type_spec()?),
                _ => Declaration::Var(parser.parse_var_spec()?),
            };
            parsed.push(declaration);
            Ok(())
        })?;
        Ok(parsed)
    }

    fn parse_names(&mut self) -> ParseResult<Vec<Name>> {
        let mut names = vec![self.parse_name()?];
        while self.eat_punct(Punct::Comma)? {
            names.push(self.parse_name()?);
        }
        Ok(names)
    }

    fn parse_const_spec(
        &mut self,
        iota: i128,
        previous: Option<ConstSpec>,
    ) -> ParseResult<ConstSpec> {
        let names = self.parse_names()?;
        let repeats_previous = matches!(
            self.token,
            Token::Semicolon(_) | Token::End | Token::Punct(Punct::Close)
        );
        if repeats_previous {
            // A spec without a type or values repeats those of the previous spec.
            let (ty, values) = previous.map_or((None, Vec::new()), |previous| {
                (previous.ty, previous.values)
            });
            return Ok(ConstSpec {
                names,
                ty,
                values,
                iota,
            });
        }
        let (ty, values) = self.parse_type_and_values()?;
        Ok(ConstSpec {
            names,
            ty,
            values,
            iota,
        })
    }

    /// Parses the type and initial values after the names in a `const` or `var` spec. One of the
    /// two may be omitted.
    fn parse_type_and_values(&mut self) -> ParseResult<(Option<Expr>, Vec<Expr>)> {
        let assigns = matches!(self.token, Token::Punct(Punct::Assign | Punct::Define));
        let ty = if assigns {
            None
        } else {
            Some(self.parse_type()?)
        };
        if self.at_punct(Punct::Define) {
            return self.syntax_error("expected =");
        }
        let values = if self.eat_punct(Punct::Assign)? {
            self.parse_expression_list()?
        } else {
            Vec::new()
        };
        Ok((ty, values))
    }

    fn parse_type_spec(&mut self) -> ParseResult<TypeDeclaration> {
        let start = self.pos;
        let name = self.parse_name()?;
        let type_parameters = self.parse_optional_type_parameters()?;
        let alias = self.eat_punct(Punct::Assign)?;
        let ty = self.parse_type()?;
        Ok(TypeDeclaration {
            name,
            alias,
            type_parameters,
            ty,
            span: (start, self.pos),
        })
    }

    fn parse_var_spec(&mut self) -> ParseResult<VarSpec> {
        let names = self.parse_names()?;
        let (ty, values) = self.parse_type_and_values()?;
        Ok(VarSpec { names, ty, values })
    }

    fn parse_function(&mut self) -> ParseResult<Function> {
        let start = self.pos;
        let mut receiver = None;
        if self.at_punct(Punct::Open) {
            let pos = self.pos;
            self.advance()?;
            let (mut fields, _) = self.parse_parameters()?;
            receiver = fields.pop().map(Box::new);
            if receiver.is_none() {
                return Err((pos, "method has no receiver".to_owned()));
            }
            if !fields.is_empty() {
                return Err((pos, "method has multiple receivers".to_owned()));
            }
        }
        let Token::Name(_) = self.token else {
            return self.syntax_error(if receiver.is_some() {
                "expected name"
            } else {
                "expected name or ("
            });
        };
        let name = self.parse_name()?;
        let bracket = self.pos;
        let type_parameters = if self.at_punct(Punct::OpenIndex) {
            self.parse_type_parameters()?
        } else {
            Vec::new()
        };
        if receiver.is_some() && !type_parameters.is_empty() {
            let message = "syntax error: method must have no type parameters";
            return Err((bracket, message.to_owned()));
        }
        let signature = self.parse_signature()?;
        let body = if self.at_punct(Punct::OpenBlock) && self.skip_bodies {
            self.scanner.skip_block();
            self.advance()?;
            Some(Block::default())
        } else if self.at_punct(Punct::OpenBlock) {
            Some(self.parse_block("")?)
        } else {
            None
        };
        Ok(Function {
            name,
            receiver,
            type_parameters,
            signature,
            body,
            span: (start, self.pos),
        })
    }

    /// Returns a field that has only a type.
    const fn unnamed_field(ty: Expr) -> Field {
        Field {
            name: None,
            ty,
            tag: String::new(),
        }
    }
}

fn is_function_without_body(declaration: &Declaration) -> bool {
    matches!(declaration, Declaration::Func(declaration) if declaration.body.is_none())
}
