//! The bytecode format: the functions, types and constants of a compiled program. Items refer to
//! each other by index, so a program is plain data that can be sent anywhere.

use super::value::Value;

/// Defines an enum with an `ALL` table, which converts an instruction operand back to a variant.
macro_rules! indexed_enum {
    ($(#[$about:meta])* $name:ident: $($(#[$row_about:meta])* $row:ident)*) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$row_about])* $row),* }

        impl $name {
            /// All variants, indexed by discriminant.
            pub const ALL: &[Self] = &[$(Self::$row),*];
        }
    };
}

indexed_enum! {
    /// The operation that an instruction performs. `a` and `b` are the instruction's operands.
    /// Values that an operation pops or pushes are listed in stack order, with the top of the stack
    /// last.
    Opcode:
    /// Marks the start of a line of user code.
    Line
    /// Pushes constant `a`.
    Constant
    /// Pushes the value of local variable `a`.
    Local
    /// Pops a value into local variable `a`.
    Set
    /// Pops a value and discards it.
    Drop
    /// Duplicates the value on top of the stack.
    Twice
    /// Pops a value, moves it to the heap, and pushes a pointer to it.
    New
    /// Pushes a pointer to package-level variable `a`.
    Global
    /// Pops a pointer and pushes the value it points to.
    Load
    /// Pops a pointer and a value, and stores the value through the pointer.
    Store
    /// Pops a map, a key and a value, and sets that map entry.
    SetKey
    /// Pops `a` assignment targets and `a` values, and stores each value in its target.
    Assign
    /// Pops a struct and pushes its field `a`.
    Field
    /// Pops a pointer to a struct and pushes a pointer to its field `a`.
    FieldAt
    /// Pops an array, slice or string and an index, and pushes the element.
    Element
    /// Pops a slice or array pointer and an index, and pushes a pointer to the element.
    ElementAt
    /// Pops a map and a key, and pushes the element, or constant `a` if the key is missing. If `b`
    /// is 1, also pushes whether the key was present.
    Lookup
    /// Evaluates `x[low:high:max]`: pops a string, slice or array pointer and its bounds, and
    /// pushes the result. Bits 0 to 2 of `a` say which bounds are present.
    Part
    /// Pops `a` values and pushes a struct or array that contains them.
    Group
    /// Pops `a` values and pushes a slice that contains them.
    List
    /// Pops `a` key-value pairs and pushes a map that contains them.
    Table
    /// Pops a length, and a capacity if `b` is 1, and pushes a slice filled with constant `a`.
    MakeSlice
    /// Pushes an empty map.
    MakeMap
    /// Pops a buffer size and pushes a new channel. Constant `a` is the zero value of its element
    /// type.
    MakeChan
    /// Pops a slice and `a` values, and pushes the slice with those values appended. Constant `b`
    /// holds the element's [`Layout`](crate::Layout) and zero value.
    Append
    /// Evaluates `append(x, y...)`: pops a slice and another slice or a string, and pushes the
    /// result. Constant `b`
    /// holds the element's [`Layout`](crate::Layout) and zero value.
    AppendAll
    /// Pops a destination slice and a source slice or string, copies the elements, and pushes the
    /// number copied.
    CopyInto
    /// Pops a value and pushes its length.
    Length
    /// Pops a value and pushes its capacity.
    Capacity
    /// Pops a map and a key, and deletes that map entry.
    Delete
    /// Pops a map and empties it, or pops a slice and fills it with the zero value in constant `a`.
    Clear
    /// Pops a channel and closes it.
    Close
    /// Pops two numbers or strings and pushes the result of the [`Math`] operator `a`. `b` is the
    /// [`TypeKind`] of the operands.
    Math
    /// Pops two values and pushes the result of the [`Order`] comparison `a`. `b` is the `TypeKind`
    /// of the operands.
    Compare
    /// Pops two values and pushes whether they are equal.
    Same
    /// Pops a bool and pushes its negation.
    Not
    /// Converts the number on top of the stack from `TypeKind` `a` to `TypeKind` `b`.
    Number
    /// Pops a rune, a byte slice, or a rune slice if `a` is 1, and pushes it as a string.
    ToText
    /// Pops a string and pushes it as a byte slice, or as a rune slice if `a` is 1. `b` is 1
    /// if the string is a constant.
    FromText
    /// Pops a slice and pushes an array of its first `a` elements.
    ToArray
    /// Pops a value and pushes it as an interface value with dynamic type `a`.
    Wrap
    /// Asserts that an interface value has the concrete type `a`, and replaces it with the value
    /// inside. If bit 0 of `b` is set, also pushes `ok` instead of panicking.
    Unwrap
    /// Asserts that an interface value implements the interface `a`. If bit 0 of `b` is set, also
    /// pushes `ok` instead of panicking.
    Fits
    /// Pushes function `a` as a function value.
    Function
    /// Pops `b` captured values and pushes a closure of function `a` over them.
    Closure
    /// Pops an interface value and pushes its method as a bound function value. `a` is the index of
    /// the method name.
    Method
    /// Pops a function value and `a` arguments, calls the function, and pushes its results.
    Call
    /// Pops the arguments of function `a`, calls it directly, and pushes its results.
    CallKnown
    /// Pops an interface value and `b` arguments, calls a method, and pushes its results. `a` is
    /// the index of the method name.
    CallMethod
    /// Pops `b` arguments, calls native function `a`, and pushes its results.
    Native
    /// Pops a function value and `a` arguments, and calls the function in a new goroutine.
    Go
    /// Pops a function value and `a` arguments, and defers the call until the current function
    /// ends.
    Defer
    /// Cancels the deferred call of the function in local variable `a`.
    Undefer
    /// Returns from the current function. The results are read from its result variables.
    Return
    /// Pops a value and panics with it.
    Panic
    /// Calls `recover`: pushes the value of the current panic, or nil.
    Recover
    /// Jumps to instruction `a`.
    Jump
    /// Pops a bool and jumps to instruction `a` if it is true.
    JumpIf
    /// Pops a bool and jumps to instruction `a` if it is false.
    JumpUnless
    /// Pops the operand of a `range` loop and pushes the loop's iteration state.
    Each
    /// Pushes the next key and element of the `range` loop whose state is in local variable `b`.
    /// Jumps to instruction `a` if the loop is finished.
    Next
    /// Pops a channel and a value, and sends the value on the channel.
    Send
    /// Pops a channel and pushes a value received from it. If `a` is 1, also pushes `ok`.
    Receive
    /// Pops `a` cases, each a channel, a value and whether to send it. Pushes the received value,
    /// `ok`, and the index of the chosen case. If `b` is 1, there is a default case with index `a`.
    Select
}

indexed_enum! {
    /// A binary arithmetic or bitwise operator.
    Math:
    Add Subtract Multiply Divide Remainder And Or Xor AndNot ShiftLeft ShiftRight
}

indexed_enum! {
    /// An ordering comparison: `<`, `<=`, `>` or `>=`.
    Order:
    Less LessEqual Greater GreaterEqual
}

indexed_enum! {
    /// The kind of a Go type. The discriminants match Go's `reflect.Kind`.
    TypeKind:
    Invalid Bool Int Int8 Int16 Int32 Int64 Uint Uint8 Uint16 Uint32 Uint64 Uintptr Float32 Float64
    Complex64 Complex128 Array Chan Func Interface Map Pointer Slice Text Struct
}

impl TypeKind {
    /// Returns the width in bits and whether the kind is signed. Returns `(64, true)` for kinds
    /// that are not integers.
    pub const fn width_and_signedness(self) -> (u32, bool) {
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

/// One bytecode instruction: an opcode and two operands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Instruction {
    pub what: Opcode,
    pub a: u32,
    pub b: u32,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Function {
    /// The function name, qualified with its package, such as `main.main`.
    pub name: String,
    /// The position of its file or fragment in `Code::sources`, counting from 1. It is 0 for the library.
    pub source: u32,
    pub parameters: u32,
    /// The number of local variable slots, including parameters.
    pub variables: u32,
    /// The slot of each result variable, and whether the slot holds a pointer to the value instead
    /// of the value itself.
    pub results: Vec<(u32, bool)>,
    pub steps: Vec<Instruction>,
    /// The line table, as pairs of a first instruction index and a source line. It is empty for
    /// library functions.
    pub lines: Vec<(u32, u32)>,
    pub named: Vec<Variable>,
}

/// Debug information about a local variable in user code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    pub ty: u32,
    /// The source line that declares the variable.
    pub line: u32,
    /// The variable's slot in its function's frame. If `apart` is set, the slot holds a pointer to
    /// the value.
    pub slot: u32,
    pub apart: bool,
    /// The half-open range of instruction indexes in which the variable is in scope.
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
    /// The type name as `%T` prints it, such as `main.T`.
    pub name: String,
    /// Whether this is a named type, as opposed to a type literal.
    pub named: bool,
    pub shape: TypeKind,
    /// The index of the element type of an array, slice, map, pointer or channel.
    pub element: u32,
    /// The index of the key type of a map.
    pub key: u32,
    /// The length of an array type.
    pub length: u32,
    /// The fields of a struct, or the methods of an interface.
    pub fields: Vec<Field>,
    /// The index of the constant that holds the type's zero value.
    pub zero: u32,
    /// The type's methods, each as an index into `Code::names` and an index into `Code::functions`.
    pub methods: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Code {
    /// The name of the user's file, or that of each fragment.
    pub sources: Vec<String>,
    pub functions: Vec<Function>,
    pub types: Vec<Type>,
    pub constants: Vec<Value>,
    /// The names of the methods that are called through interfaces.
    pub names: Vec<String>,
    /// The initial value of each package-level variable, as an index into `constants`.
    pub globals: Vec<u32>,
    /// The index of the program's entry function.
    pub start: u32,
    /// The index of the function that reports an unrecovered panic and exits.
    pub crash: u32,
    /// The index in `types` of the Go type used for the panic value of a runtime error, such as a
    /// nil dereference.
    pub fault: u32,
}
