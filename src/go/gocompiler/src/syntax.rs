//! The compiler's syntax tree for Go source.

use super::token::{Pos, Punct};

/// An identifier and its source position.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Name {
    pub(super) pos: Pos,
    pub(super) text: String,
}

/// A parsed Go source file.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    pub(super) package: Option<Name>,
    pub(super) imports: Vec<Import>,
    pub(super) declarations: Vec<Declaration>,
}

#[derive(Clone, Debug)]
pub(super) struct Import {
    pub(super) pos: Pos,
    pub(super) name: Option<Name>,
    pub(super) path: String,
}

#[derive(Clone, Debug)]
pub(super) enum Declaration {
    Const(ConstSpec),
    Type(TypeDeclaration),
    Var(VarSpec),
    Func(Function),
}

impl Declaration {
    /// Returns the names that this declares in its scope. A method and `init` declare none.
    pub(super) fn names(&self) -> &[Name] {
        match self {
            Self::Const(ConstSpec { names, .. }) | Self::Var(VarSpec { names, .. }) => names,
            Self::Func(function) if function.receiver.is_some() || function.name.text == "init" => {
                &[]
            }
            Self::Type(TypeDeclaration { name, .. }) | Self::Func(Function { name, .. }) => {
                std::slice::from_ref(name)
            }
        }
    }
}

/// One entry of a `const` declaration, such as `A, B int = 1, 2`. If the source omits the type and
/// values, they are copied from the previous entry.
#[derive(Clone, Debug)]
pub(super) struct ConstSpec {
    pub(super) names: Vec<Name>,
    pub(super) ty: Option<Expr>,
    pub(super) values: Vec<Expr>,
    /// The index of this entry in its `const ( … )` group, which is the value of Go's `iota`.
    pub(super) iota: i128,
}

#[derive(Clone, Debug)]
pub(super) struct TypeDeclaration {
    pub(super) name: Name,
    /// Whether this is an alias declaration, `type A = B`.
    pub(super) alias: bool,
    /// The type parameters, each with its constraint.
    pub(super) type_parameters: Vec<Field>,
    pub(super) ty: Expr,
    pub(super) span: Span,
}

/// The source range of a declaration, from the token after its keyword to the start of the token
/// that follows the declaration.
pub(super) type Span = (Pos, Pos);

#[derive(Clone, Debug)]
pub(super) struct VarSpec {
    pub(super) names: Vec<Name>,
    pub(super) ty: Option<Expr>,
    pub(super) values: Vec<Expr>,
}

#[derive(Clone, Debug)]
pub(super) struct Function {
    pub(super) name: Name,
    pub(super) receiver: Option<Box<Field>>,
    pub(super) type_parameters: Vec<Field>,
    pub(super) signature: Signature,
    /// The function's body, or `None` for a native function that the VM implements.
    pub(super) body: Option<Block>,
    pub(super) span: Span,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Signature {
    pub(super) parameters: Vec<Field>,
    pub(super) results: Vec<Field>,
    /// Whether the last parameter is variadic (`...T`).
    pub(super) variadic: bool,
}

/// A struct field, parameter, result, type parameter or interface element.
#[derive(Clone, Debug)]
pub(super) struct Field {
    /// The name, or `None` for an unnamed parameter or an embedded type.
    pub(super) name: Option<Name>,
    pub(super) ty: Expr,
    pub(super) tag: String,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Block {
    pub(super) start: Pos,
    pub(super) statements: Vec<Statement>,
    pub(super) end: Pos,
}

#[derive(Debug)]
pub(super) struct Expr {
    /// The position of the expression's first character.
    pub(super) pos: Pos,
    /// The expression's ID, which indexes the checker's table of type information.
    pub(super) id: u32,
    pub(super) kind: ExprKind,
}

impl Clone for Expr {
    fn clone(&self) -> Self {
        let chain: Vec<_> = self.operations().collect();
        let Self { pos, id, kind } = chain.last().map_or(self, |first| first.left);
        let first = Self {
            pos: *pos,
            id: *id,
            kind: kind.clone(),
        };
        chain.iter().rev().fold(first, |left, operation| Self {
            pos: operation.expr.pos,
            id: operation.expr.id,
            kind: ExprKind::Binary(operation.op, Box::new((left, operation.right.clone()))),
        })
    }
}

/// One operation in a chain such as `a + b - c`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Operation<'a> {
    pub(super) expr: &'a Expr,
    pub(super) op: Punct,
    pub(super) left: &'a Expr,
    pub(super) right: &'a Expr,
}

impl Expr {
    /// Returns the binary operations along the expression's left edge, outermost first. There can be
    /// thousands, which is too many for recursion in a browser.
    pub(super) fn operations(&self) -> impl Iterator<Item = Operation<'_>> {
        std::iter::successors(self.as_operation(), |outer| outer.left.as_operation())
    }

    fn as_operation(&self) -> Option<Operation<'_>> {
        let ExprKind::Binary(op, sides) = &self.kind else {
            return None;
        };
        Some(Operation {
            expr: self,
            op: *op,
            left: &sides.0,
            right: &sides.1,
        })
    }
}

#[derive(Clone, Debug)]
pub(super) enum ExprKind {
    Name(String),
    Int(String),
    Float(String),
    Rune(u32),
    Text(Vec<u8>),
    Function(Box<Signature>, Box<Block>),
    /// A composite literal: its type (`None` if elided), its elements with their optional keys, and
    /// the position of its closing brace.
    Composite(Option<Box<Expr>>, Vec<(Option<Expr>, Expr)>, Pos),
    Paren(Box<Expr>),
    Selector(Box<Expr>, Name),
    /// An index expression, `x[i]`: the operand, the index and the position of `[`.
    Index(Box<Expr>, Box<Expr>, Pos),
    Slice(Box<Expr>, Box<[Option<Expr>; 3]>),
    /// A generic instantiation, `F[A, B]`. In an expression, `F[A]` is parsed as `Index` instead.
    Instance(Box<Expr>, Vec<Expr>),
    /// A type assertion, `x.(T)`. The type is `None` for `x.(type)` in a type switch.
    Assert(Box<Expr>, Option<Box<Expr>>),
    Call(Box<Call>),
    /// A pointer dereference, `*x`, or a pointer type, `*T`.
    Star(Box<Expr>),
    Unary(Punct, Box<Expr>),
    /// A binary expression: the operator and its two operands.
    Binary(Punct, Box<(Expr, Expr)>),
    /// An array or slice type: `[n]T`, `[]T` or `[...]T`.
    ArrayType(ArrayLength, Box<Expr>),
    StructType(Vec<Field>),
    FuncType(Box<Signature>),
    InterfaceType(Vec<Field>),
    /// A union in a constraint, such as `~A | B`. Each term's flag is whether it has a `~`.
    Union(Vec<(bool, Expr)>),
    MapType(Box<(Expr, Expr)>),
    /// A channel type: its directions as `[can_receive, can_send]`, and its element type.
    ChanType([bool; 2], Box<Expr>),
}

/// The part between the brackets of an array or slice type.
#[derive(Clone, Debug)]
pub(super) enum ArrayLength {
    Slice,
    /// The length of `[...]T`, which is inferred from the composite literal's elements.
    Inferred,
    Array(Box<Expr>),
}

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) function: Expr,
    pub(super) arguments: Vec<Expr>,
    /// The position of the opening parenthesis.
    pub(super) start: Pos,
    /// Whether the last argument is followed by `...`, as in `f(x...)`.
    pub(super) spread: bool,
    /// The position of the closing parenthesis.
    pub(super) end: Pos,
}

#[derive(Clone, Debug)]
pub(super) struct Statement {
    pub(super) pos: Pos,
    pub(super) kind: StatementKind,
}

#[derive(Clone, Debug)]
pub(super) enum StatementKind {
    Empty,
    Expr(Expr),
    Declare(Vec<Declaration>),
    /// An assignment, `x, y = f()`, with the position of `=`.
    Assign(Vec<Expr>, Vec<Expr>, Pos),
    /// A short variable declaration, `x, y := f()`, with the position of `:=`.
    Define(Vec<Expr>, Vec<Expr>, Pos),
    /// A compound assignment such as `x += y`. `x++` and `x--` are represented as `x += 1` and
    /// `x -= 1`.
    CompoundAssign(Expr, Punct, Expr),
    Send(Expr, Expr),
    Go(Expr),
    Defer(Expr),
    Return(Vec<Expr>),
    Break(Option<Name>),
    Continue(Option<Name>),
    Goto(Name),
    Fallthrough,
    Block(Block),
    If(Box<If>),
    For(Box<For>),
    Range(Box<Range>),
    Switch(Box<Switch>),
    TypeSwitch(Box<TypeSwitch>),
    Select(Vec<SelectCase>),
    Label(Name, Box<Statement>),
}

#[derive(Clone, Debug)]
pub(super) struct If {
    pub(super) init: Option<Statement>,
    pub(super) condition: Expr,
    pub(super) then: Block,
    pub(super) else_branch: Option<Statement>,
}

#[derive(Clone, Debug)]
pub(super) struct For {
    pub(super) init: Option<Statement>,
    pub(super) condition: Option<Expr>,
    pub(super) post: Option<Statement>,
    pub(super) body: Block,
}

#[derive(Clone, Debug)]
pub(super) struct Range {
    /// The iteration variables: the key, then the value. Either may be absent.
    pub(super) variables: Vec<Expr>,
    pub(super) defines: bool,
    pub(super) operand: Expr,
    pub(super) body: Block,
}

#[derive(Clone, Debug)]
pub(super) struct Switch {
    pub(super) init: Option<Statement>,
    pub(super) tag: Option<Expr>,
    pub(super) cases: Vec<Case>,
}

#[derive(Clone, Debug)]
pub(super) struct TypeSwitch {
    pub(super) init: Option<Statement>,
    pub(super) name: Option<Name>,
    pub(super) value: Expr,
    pub(super) cases: Vec<Case>,
}

/// A case clause of a switch statement. `values` is `None` for the default case.
#[derive(Clone, Debug)]
pub(super) struct Case {
    pub(super) pos: Pos,
    pub(super) values: Option<Vec<Expr>>,
    pub(super) body: Block,
}

/// A case clause of a select statement. `statement` is the send or receive, or `None` for the
/// default case.
#[derive(Clone, Debug)]
pub(super) struct SelectCase {
    pub(super) statement: Option<Statement>,
    pub(super) body: Block,
}
