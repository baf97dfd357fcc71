//! A compiled program: functions, types, constants. Plain numbers, so that it can be sent anywhere.

use super::value::Value;

/// Names the numbers of a table.
macro_rules! numbered {
    ($(#[$about:meta])* $name:ident: $($(#[$row_about:meta])* $row:ident)*) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$row_about])* $row),* }

        impl $name {
            /// All of them, each at its own number.
            pub const ALL: &[Self] = &[$(Self::$row),*];
        }
    };
}

numbered! {
    /// What one step does. `a` and `b` are its two numbers, the stack grows to the right.
    Do:
    /// a line of the visitor's begins
    Line
    /// → constant `a`
    Constant
    /// → variable `a`
    Local
    /// value → ; into variable `a`
    Set
    /// value →
    Drop
    /// value → value value
    Twice
    /// value → pointer to a new place that holds it
    New
    /// → pointer to the package's variable `a`
    Global
    /// pointer → what is there
    Load
    /// pointer value →
    Store
    /// map key value →
    SetKey
    /// `a` places, `a` values → ; each into its place
    Assign
    /// struct → its field `a`
    Field
    /// pointer → pointer to the field `a`
    FieldAt
    /// array, slice or text, index → element
    Element
    /// slice or pointer to an array, index → pointer to the element
    ElementAt
    /// map key → element, or constant `a`; whether there was one, if `b`
    Lookup
    /// text, slice or pointer to an array, and bounds → a part; `a` says which bounds
    Part
    /// `a` values → struct or array
    Group
    /// `a` values → slice
    List
    /// `a` keys and elements → map
    Table
    /// length, and capacity if `b` → slice of constants `a`
    MakeSlice
    /// → map
    MakeMap
    /// size → channel, whose zero is constant `a`
    MakeChan
    /// slice, `a` values → slice
    Append
    /// slice, slice or text → slice
    AppendAll
    /// slice, slice or text → how many were copied
    CopyInto
    /// value → its length
    Length
    /// value → its capacity
    Capacity
    /// map key →
    Delete
    /// map or slice → ; constant `a` is its zero
    Clear
    /// channel →
    Close
    /// two numbers or texts → one, by the operation `a` of [`Math`], of the kind `b` of [`Shape`]
    Math
    /// two values → whether they are in the order `a` of [`Order`], of the kind `b`
    Compare
    /// two values → whether they are the same
    Same
    /// truth → the other
    Not
    /// a number of the kind `a` → one of the kind `b`
    Number
    /// number, bytes, or characters if `a` → text
    ToText
    /// text → bytes, or characters if `a`
    FromText
    /// slice → array of its first `a` elements
    ToArray
    /// value → the value with its type `a`, as interfaces hold it
    Wrap
    /// interface → its value if its type is `a`; whether it is, if `b`
    Unwrap
    /// interface → itself if it has the methods of the interface `a`; whether it has, if `b`
    Fits
    /// → function `a`
    Function
    /// `b` pointers → function `a` that has them
    Closure
    /// interface → its method of the name `a`, as a function
    Method
    /// function and `a` arguments → what it gives back
    Call
    /// arguments → what the function `a` gives back
    CallKnown
    /// interface and `b` arguments → what its method of the name `a` gives back
    CallMethod
    /// `b` arguments → what the native function `a` gives back
    Native
    /// function and `a` arguments → ; in a goroutine of its own
    Go
    /// function and `a` arguments → ; when this function ends
    Defer
    /// the function in variable `a` is not deferred any more
    Undefer
    /// ends the function; its results stand in their variables
    Return
    /// value →
    Panic
    /// → what a panic was given, or nil
    Recover
    /// on at `a`
    Jump
    /// truth → ; on at `a` if it is true
    JumpIf
    /// truth → ; on at `a` if it is false
    JumpUnless
    /// collection → the state of a loop over it
    Each
    /// → next key and element of the loop in variable `b`; on at `a` if there is none
    Next
    /// channel value →
    Send
    /// channel → value; whether there was one, if `a`
    Receive
    /// `a` times a channel, a value and whether it is sent → value, whether there was one, which;
    /// the last one is the default if `b`
    Select
}

numbered! {
    /// An operation between two numbers.
    Math:
    Add Subtract Multiply Divide Remainder And Or Xor AndNot ShiftLeft ShiftRight
}

numbered! {
    /// An order of two values.
    Order:
    Less LessEqual Greater GreaterEqual
}

numbered! {
    /// What a value is made of. The numbers of Go's `reflect.Kind`.
    Shape:
    Invalid Bool Int Int8 Int16 Int32 Int64 Uint Uint8 Uint16 Uint32 Uint64 Uintptr Float32 Float64
    Complex64 Complex128 Array Chan Func Interface Map Pointer Slice Text Struct
}

impl Shape {
    /// Bits, and whether it has a sign; 64 and true for what is no integer.
    pub const fn bits(self) -> (u32, bool) {
        match self {
            Self::Int8 => (8, true),
            Self::Int16 => (16, true),
            Self::Int32 => (32, true),
            Self::Uint | Self::Uint64 | Self::Uintptr => (64, false),
            Self::Uint8 => (8, false),
            Self::Uint16 => (16, false),
            Self::Uint32 => (32, false),
            _ => (64, true),
        }
    }
}

/// One step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Op {
    pub what: Do,
    pub a: u32,
    pub b: u32,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Function {
    /// With its package: `main.main`.
    pub name: String,
    pub parameters: u32,
    /// How many variables it has, parameters included.
    pub variables: u32,
    /// The variables of its results, and whether each holds a pointer to its value.
    pub results: Vec<(u32, bool)>,
    pub steps: Vec<Op>,
    /// From which step on which line is done.
    pub lines: Vec<(u32, u32)>,
    pub named: Vec<Variable>,
}

/// A variable of a visitor's function, for whoever looks at it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    pub ty: u32,
    /// The line that declares it.
    pub line: u32,
    /// Its number among the function's, and whether that holds a pointer to its value.
    pub slot: u32,
    pub apart: bool,
    /// The steps between which it is there.
    pub steps: (u32, u32),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    pub name: String,
    pub ty: u32,
    pub embedded: bool,
    pub tag: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Type {
    /// As `%T` writes it: `main.T`.
    pub name: String,
    /// Whether it was declared with a name.
    pub named: bool,
    pub shape: Shape,
    /// Of an array, slice, map, pointer or channel.
    pub element: u32,
    /// Of a map.
    pub key: u32,
    /// Of an array.
    pub length: u32,
    /// Fields of a struct; methods of an interface.
    pub fields: Vec<Field>,
    /// The constant that is its zero.
    pub zero: u32,
    /// Its methods: their names' numbers and their functions.
    pub methods: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Code {
    pub functions: Vec<Function>,
    pub types: Vec<Type>,
    pub constants: Vec<Value>,
    /// The names of methods that are called through interfaces.
    pub names: Vec<String>,
    /// What the packages' variables begin with.
    pub globals: Vec<u32>,
    /// The function that starts the program.
    pub start: u32,
    /// The function that ends it after a panic that nobody recovered from.
    pub crash: u32,
    /// The type of the runtime's own errors.
    pub fault: u32,
}
