//! What a text is made of, down to its brackets: a compiler's tree forgets what a reader sees.

use crate::token::Word;

/// A token's number.
pub(super) type At = usize;

/// An expression or a type, with its first token and its last.
#[derive(Debug)]
pub(super) struct Expr {
    pub(super) first: At,
    pub(super) last: At,
    pub(super) kind: Kind,
}

#[derive(Debug)]
pub(super) enum Kind {
    /// A name or a literal.
    Word,
    /// The operator's place stands last.
    Binary(Box<[Expr; 2]>, At),
    /// Its sign comes first; of a type too.
    Unary(Box<Expr>),
    /// `key: value`.
    Pair(Box<[Expr; 2]>, At),
    Paren(Box<Expr>),
    /// The name comes last.
    Selector(Box<Expr>),
    /// `x.(T)`, and where its bracket stands; without a type in the head of a switch.
    Assert(Box<Expr>, At, Option<Box<Expr>>),
    /// `x[i]`, `F[A, B]`.
    Index(Box<Expr>, List<Expr>),
    Slice(Box<Expr>, At, Vec<Option<Expr>>),
    /// Where its dots stand comes last.
    Call(Box<Expr>, List<Expr>, Option<At>),
    Composite(Option<Box<Expr>>, List<Expr>),
    Dots(Option<Box<Expr>>),
    Array(Option<Box<Expr>>, Box<Expr>),
    Struct(List<Field>),
    Interface(List<Field>),
    Signature(Box<Signature>),
    Function(Box<Signature>, List<Statement>),
    Map(Box<[Expr; 2]>),
    Chan(Box<Expr>),
}

/// What stands between two brackets.
#[derive(Debug)]
pub(super) struct List<T> {
    pub(super) open: At,
    pub(super) all: Vec<T>,
    pub(super) close: At,
}

/// Fields, parameters or methods that share a type.
#[derive(Debug)]
pub(super) struct Field {
    pub(super) names: Vec<Expr>,
    pub(super) ty: Expr,
    pub(super) tag: Option<At>,
}

impl Field {
    pub(super) fn first(&self) -> At {
        self.names.first().map_or(self.ty.first, |name| name.first)
    }

    pub(super) fn last(&self) -> At {
        self.tag.unwrap_or(self.ty.last)
    }
}

#[derive(Debug)]
pub(super) struct Signature {
    pub(super) types: Option<List<Field>>,
    pub(super) parameters: List<Field>,
    pub(super) results: Option<List<Field>>,
}

#[derive(Debug)]
pub(super) struct Statement {
    pub(super) first: At,
    pub(super) kind: Doing,
}

#[derive(Debug)]
pub(super) enum Doing {
    /// Nothing, behind a label.
    Empty,
    Declare(Group),
    Label(Box<Statement>),
    Expr(Expr),
    /// A channel, the arrow, a value.
    Send(Expr, At, Expr),
    /// `x++`.
    Step(Expr),
    Assign(Vec<Expr>, At, Vec<Expr>),
    /// `k, v := range x`, in a head.
    Range(Vec<Expr>, At, Expr),
    /// `go` or `defer`.
    Call(Expr),
    Return(Vec<Expr>),
    /// A word that leads elsewhere, and the label behind it.
    Branch(Option<At>),
    Block(List<Statement>),
    If(Head, List<Statement>, Option<Box<Statement>>),
    For(Head, List<Statement>),
    Switch(Head, List<Statement>),
    Select(List<Statement>),
    /// What is compared or received; where its colon stands.
    Case(Option<Box<Case>>, At, Vec<Statement>),
}

#[derive(Debug)]
pub(super) enum Case {
    Values(Vec<Expr>),
    Communication(Statement),
}

/// What stands between a word and its block, with semicolons between the parts.
pub(super) type Head = Vec<Option<Statement>>;

/// What one `import`, `const`, `var` or `type` declares.
#[derive(Debug)]
pub(super) struct Group {
    pub(super) first: At,
    pub(super) brackets: Option<(At, At)>,
    pub(super) specs: Vec<Spec>,
}

#[derive(Debug)]
pub(super) struct Spec {
    pub(super) first: At,
    pub(super) last: At,
    pub(super) names: Vec<Expr>,
    pub(super) types: Option<List<Field>>,
    pub(super) what: Word,
    /// Whether it is another name for its type.
    pub(super) is_alias: bool,
    pub(super) ty: Option<Expr>,
    /// Of an import, its path.
    pub(super) values: Vec<Expr>,
}

#[derive(Debug)]
pub(super) struct Function {
    pub(super) first: At,
    pub(super) last: At,
    pub(super) receiver: Option<List<Field>>,
    pub(super) name: At,
    pub(super) signature: Signature,
    pub(super) body: Option<List<Statement>>,
}

#[derive(Debug)]
pub(super) enum Declaration {
    Group(Group),
    Function(Function),
}

#[derive(Debug)]
pub(super) struct File {
    pub(super) package: At,
    pub(super) declarations: Vec<Declaration>,
}

impl File {
    /// The last import of each group, and the group's last bracket.
    pub(super) fn imports(&self) -> Vec<(At, At)> {
        let groups = self.declarations.iter().map_while(|one| match one {
            Declaration::Group(group) => Some(group),
            Declaration::Function(_) => None,
        });
        let imports = groups.filter_map(|group| {
            let last = group
                .specs
                .last()
                .filter(|spec| spec.what == Word::Import)?;
            Some((last.last, group.brackets?.1))
        });
        imports.collect()
    }
}
