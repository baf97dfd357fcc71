//! Parses a fragment: any mix of a package clause, imports, declarations and statements.

use super::{ParseResult, Parser};
use crate::{
    scan::CompileError,
    syntax::{Block, Call, Declaration, Expr, ExprKind, File, Statement, StatementKind},
    token::{Keyword, Pos, Punct, Token},
};

/// The function that gets the values of a `return` outside any function.
const REPORT_RETURNED: &str = "returned_";

/// Parses a fragment whose first byte has position `base`. Returns its declarations and its statements.
pub(crate) fn parse_fragment(
    text: &str,
    base: Pos,
    next_id: &mut u32,
) -> Result<(File, Vec<Statement>), CompileError> {
    let mut parser = Parser::new(text, base, next_id);
    parser.is_fragment = true;
    let parsed = parser.advance().and_then(|_| parser.parse_fragment());
    parser.scanner.errors.into_iter().next().map_or(parsed, Err)
}

/// Whether a deferred call releases something that a later fragment may still need, such as
/// `cli.Close()` or `cancel()`.
fn is_cleanup(call: &Expr) -> bool {
    let ExprKind::Call(call) = &call.kind else {
        return false;
    };
    match &call.function.kind {
        ExprKind::Selector(_, name) => name.text == "Close",
        ExprKind::Name(name) => name.to_lowercase().contains("cancel") && call.arguments.is_empty(),
        _ => false,
    }
}

impl Parser<'_> {
    fn parse_fragment(&mut self) -> ParseResult<(File, Vec<Statement>)> {
        let (mut file, mut statements) = (File::default(), Vec::new());
        while self.token != Token::End {
            match self.token {
                Token::Semicolon(_) | Token::Punct(Punct::Dots) => {
                    self.advance()?;
                    continue;
                }
                Token::Keyword(Keyword::Package) => {
                    self.advance()?;
                    file.package = Some(self.parse_name()?);
                }
                Token::Keyword(Keyword::Import) => {
                    let mut imported = File::default();
                    self.parse_top_level_declaration(&mut imported)?;
                    file.imports.extend(imported.imports);
                }
                _ if self.at_fragment_declaration(statements.is_empty()) => {
                    self.parse_top_level_declaration(&mut file)?;
                }
                _ => statements.extend(self.parse_fragment_statement()?),
            }
            if self.token != Token::End && !self.eat_semicolon()? {
                return self.syntax_error("at end of statement");
            }
        }
        // Without functions, variables are declared in order, so that `var n = n + 1` can use an earlier `n`.
        let is_function = |declaration: &Declaration| matches!(declaration, Declaration::Func(_));
        if file.package.is_none() && !file.declarations.iter().any(is_function) {
            let is_variable =
                |declaration: &mut Declaration| matches!(declaration, Declaration::Var(_));
            let variables = file.declarations.extract_if(.., is_variable);
            let as_statement = |declaration: Declaration| Statement {
                pos: declaration.names().first().map_or(0, |name| name.pos),
                kind: StatementKind::Declare(vec![declaration]),
            };
            statements.splice(..0, variables.map(as_statement));
        }
        Ok((file, statements))
    }

    fn at_fragment_declaration(&self, is_before_statements: bool) -> bool {
        match self.token {
            Token::Keyword(Keyword::Const | Keyword::Var) => is_before_statements,
            Token::Keyword(Keyword::Type) => true,
            Token::Keyword(Keyword::Func) => self.is_function_name_ahead(),
            _ => false,
        }
    }

    /// Whether the current `func` declares a function or a method, as opposed to starting a literal.
    fn is_function_name_ahead(&self) -> bool {
        let mut ahead = self.scanner.lookahead();
        let mut tokens = std::iter::from_fn(|| ahead.next_token().ok().map(|(_, token)| token))
            .take_while(|token| *token != Token::End);
        if tokens.next() != Some(Token::Punct(Punct::Open)) {
            return true;
        }
        let mut after_receiver = tokens
            .skip_while(|token| *token != Token::Punct(Punct::Close))
            .skip(1);
        matches!(
            (after_receiver.next(), after_receiver.next()),
            (Some(Token::Name(_)), Some(Token::Punct(Punct::Open)))
        )
    }

    fn parse_fragment_statement(&mut self) -> ParseResult<Option<Statement>> {
        self.is_outside_functions = true;
        let statement = self.with_depth_limit(Self::parse_statement)?;
        self.is_outside_functions = false;
        match statement {
            None => self.syntax_error("expected statement or declaration"),
            Some(Statement {
                kind: StatementKind::Defer(call),
                ..
            }) if is_cleanup(&call) => Ok(None),
            statement => Ok(statement),
        }
    }

    /// Turns `return values` outside any function into a report of the values and a plain `return`.
    pub(super) fn return_from_fragment(&mut self, pos: Pos, values: Vec<Expr>) -> StatementKind {
        let report = call_statement(REPORT_RETURNED, values, pos, self.next_id);
        let kind = StatementKind::Return(Vec::new());
        StatementKind::Block(Block {
            start: pos,
            statements: vec![report, Statement { pos, kind }],
            end: self.pos,
        })
    }
}

/// Creates an expression that does not appear in the source.
pub(crate) const fn generated_expr(kind: ExprKind, pos: Pos, next_id: &mut u32) -> Expr {
    *next_id += 1;
    let id = *next_id - 1;
    Expr { pos, id, kind }
}

/// Creates a statement that calls the function `name`.
pub(crate) fn call_statement(
    name: &str,
    arguments: Vec<Expr>,
    pos: Pos,
    next_id: &mut u32,
) -> Statement {
    let call = Call {
        function: generated_expr(ExprKind::Name(name.to_owned()), pos, next_id),
        arguments,
        start: pos,
        spread: false,
        end: pos,
    };
    let call = generated_expr(ExprKind::Call(Box::new(call)), pos, next_id);
    Statement {
        pos,
        kind: StatementKind::Expr(call),
    }
}
