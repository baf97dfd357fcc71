//! What a source says: its tree.

use super::token::{Pos, Sign};

/// A name and where it stands.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Name {
    pub(super) pos: Pos,
    pub(super) text: String,
}

/// One file.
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
    Const(Constants),
    Type(TypeDeclaration),
    Var(Variables),
    Func(Function),
}

/// One line of constants; what it leaves out, the line before it said.
#[derive(Clone, Debug)]
pub(super) struct Constants {
    pub(super) names: Vec<Name>,
    pub(super) ty: Option<Expr>,
    pub(super) values: Vec<Expr>,
    /// Its place in its group.
    pub(super) iota: i128,
}

#[derive(Clone, Debug)]
pub(super) struct TypeDeclaration {
    pub(super) name: Name,
    /// `type A = B`.
    pub(super) alias: bool,
    /// What stands for types within it, each with what it may be.
    pub(super) type_parameters: Vec<Field>,
    pub(super) ty: Expr,
    pub(super) span: Span,
}

/// Where a declaration begins, behind its word, and where what follows it does.
pub(super) type Span = (Pos, Pos);

#[derive(Clone, Debug)]
pub(super) struct Variables {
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
    /// None where this program's library does it.
    pub(super) body: Option<Block>,
    pub(super) span: Span,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Signature {
    pub(super) parameters: Vec<Field>,
    pub(super) results: Vec<Field>,
    /// Whether the last parameter takes any number of arguments.
    pub(super) variadic: bool,
}

/// A field of a struct, a parameter, a method of an interface.
#[derive(Clone, Debug)]
pub(super) struct Field {
    /// None for a parameter without a name, and for what is embedded.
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

#[derive(Clone, Debug)]
pub(super) struct Expr {
    /// Where its first letter stands.
    pub(super) pos: Pos,
    /// Its number in its package: what is known of it stands there.
    pub(super) id: u32,
    pub(super) kind: ExprKind,
}

#[derive(Clone, Debug)]
pub(super) enum ExprKind {
    Name(String),
    Int(String),
    Float(String),
    Character(u32),
    Text(Vec<u8>),
    Function(Box<Signature>, Box<Block>),
    /// Its type, its elements with their keys, and where it ends.
    Composite(Option<Box<Expr>>, Vec<(Option<Expr>, Expr)>, Pos),
    Paren(Box<Expr>),
    Selector(Box<Expr>, Name),
    /// Where its bracket stands comes last.
    Index(Box<Expr>, Box<Expr>, Pos),
    Slice(Box<Expr>, Box<[Option<Expr>; 3]>),
    /// `F[A, B]`; where a value may stand, `F[A]` is an index.
    Instance(Box<Expr>, Vec<Expr>),
    /// `x.(T)`; without a type in the head of a switch.
    Assert(Box<Expr>, Option<Box<Expr>>),
    Call(Box<Call>),
    /// `*x`, of a value or a type.
    Star(Box<Expr>),
    Unary(Sign, Box<Expr>),
    /// The operator's place stands last.
    Binary(Sign, Box<(Expr, Expr)>),
    /// `[n]T`, `[]T`, `[...]T`.
    ArrayType(Length, Box<Expr>),
    StructType(Vec<Field>),
    FuncType(Box<Signature>),
    InterfaceType(Vec<Field>),
    /// `~A | B`: whether each stands for all that are made of it.
    Union(Vec<(bool, Expr)>),
    MapType(Box<(Expr, Expr)>),
    /// Whether it can be received from, and sent to.
    ChanType([bool; 2], Box<Expr>),
}

/// How many elements there are.
#[derive(Clone, Debug)]
pub(super) enum Length {
    Slice,
    /// As many as are listed.
    Counted,
    Array(Box<Expr>),
}

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) function: Expr,
    pub(super) arguments: Vec<Expr>,
    /// Where its first bracket stands.
    pub(super) start: Pos,
    /// Whether the last argument is the whole rest: `f(x...)`.
    pub(super) spread: bool,
    /// Where its last bracket stands.
    pub(super) end: Pos,
}

#[derive(Clone, Debug)]
pub(super) struct Statement {
    pub(super) pos: Pos,
    pub(super) kind: Doing,
}

#[derive(Clone, Debug)]
pub(super) enum Doing {
    Empty,
    Expr(Expr),
    Declare(Vec<Declaration>),
    /// `x, y = f()`.
    Assign(Vec<Expr>, Vec<Expr>, Pos),
    /// `x, y := f()`, and where the sign stands.
    Define(Vec<Expr>, Vec<Expr>, Pos),
    /// `x += y`, and `x++`.
    Change(Expr, Sign, Expr),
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
    Select(Vec<Communication>),
    Label(Name, Box<Statement>),
}

#[derive(Clone, Debug)]
pub(super) struct If {
    pub(super) first: Option<Statement>,
    pub(super) condition: Expr,
    pub(super) then: Block,
    pub(super) otherwise: Option<Statement>,
}

#[derive(Clone, Debug)]
pub(super) struct For {
    pub(super) first: Option<Statement>,
    pub(super) condition: Option<Expr>,
    pub(super) next: Option<Statement>,
    pub(super) body: Block,
}

#[derive(Clone, Debug)]
pub(super) struct Range {
    /// Key and value.
    pub(super) into: Vec<Expr>,
    pub(super) defines: bool,
    pub(super) over: Expr,
    pub(super) body: Block,
}

#[derive(Clone, Debug)]
pub(super) struct Switch {
    pub(super) first: Option<Statement>,
    pub(super) tag: Option<Expr>,
    pub(super) cases: Vec<Case>,
}

#[derive(Clone, Debug)]
pub(super) struct TypeSwitch {
    pub(super) first: Option<Statement>,
    pub(super) name: Option<Name>,
    pub(super) value: Expr,
    pub(super) cases: Vec<Case>,
}

/// A case; without values it is the default.
#[derive(Clone, Debug)]
pub(super) struct Case {
    pub(super) pos: Pos,
    pub(super) values: Option<Vec<Expr>>,
    pub(super) body: Block,
}

/// A case of a select; without a statement it is the default.
#[derive(Clone, Debug)]
pub(super) struct Communication {
    pub(super) what: Option<Statement>,
    pub(super) body: Block,
}
