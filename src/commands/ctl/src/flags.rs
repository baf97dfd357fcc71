//! A command-line flag parser that behaves like Go's pflag, including its error messages. This
//! module must not depend on the meaning of any flag.

use std::fmt;

use units::golang::{Nanos, parse_bool, parse_int, parse_uint, quote, quote_byte};
use units::{Map, Set};

/// The error that pflag returns for `--help` or `-h` when no such flag is defined.
const HELP_REQUESTED: &str = "pflag: help requested";

/// A kind of argument whose possible values depend on the current state of the cluster or file
/// system. Used for completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompletionKind {
    Key,
    /// A lease ID, or a variable that holds one.
    Lease,
    /// A member's client address.
    Endpoint,
    /// A member ID.
    Member,
    /// A user name.
    User,
    /// A role name.
    Role,
    File,
}

/// The type of a flag's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlagKind {
    /// A boolean. `--flag` without a value means true.
    Bool,
    /// A signed 64-bit integer.
    Int,
    /// An unsigned integer.
    Count,
    /// A string.
    Text,
    /// A duration, such as `1.5s`.
    Span,
    /// A comma-separated list of strings. Repeating the flag appends to the list.
    List,
}

/// The definition of a command-line flag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flag {
    pub long: &'static str,
    pub short: Option<u8>,
    pub kind: FlagKind,
    pub default: &'static str,
    /// The flag's name and default value as they appear in etcdctl's help, such as `help[=false]`.
    pub(crate) help_label: &'static str,
    /// The values that the flag accepts: either space-separated choices or a usage placeholder such
    /// as `<filename>`. Empty if unspecified.
    pub takes: &'static str,
    /// The flag's one-line description.
    pub about: &'static str,
    /// Whether the flag must be given.
    pub(crate) required: bool,
}

impl Flag {
    /// Returns the flags of `table` that one argument sets, and whether the next argument is the
    /// value of the last one. Unlike [`Flags::parse`], it accepts any value and skips unknown flags.
    pub fn find_in_arg<'a>(table: &'a [Self], arg: &[u8]) -> (Vec<&'a Self>, bool) {
        if let Some(long) = arg.strip_prefix(b"--") {
            let name = long.split(|byte| *byte == b'=').next().unwrap_or_default();
            let flag = table.iter().find(|flag| flag.long.as_bytes() == name);
            let takes_value = flag.is_some_and(|flag| flag.kind != FlagKind::Bool);
            return (Vec::from_iter(flag), takes_value && name == long);
        }
        let mut found = Vec::new();
        for (index, letter) in arg.iter().enumerate().skip(1) {
            let Some(flag) = table.iter().find(|flag| flag.short == Some(*letter)) else {
                break;
            };
            found.push(flag);
            if flag.kind != FlagKind::Bool {
                return (found, index + 1 == arg.len());
            }
        }
        (found, false)
    }
}

/// The parsed value of a flag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Bool(bool),
    Int(i64),
    Text(Vec<u8>),
    Span(Nanos),
    List(Vec<Vec<u8>>),
}

impl fmt::Display for Value {
    /// Formats the value as Go's `%v` formats a pflag value.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Bool(value) => write!(f, "{value}"),
            Self::Int(value) => write!(f, "{value}"),
            Self::Text(value) => f.write_str(&String::from_utf8_lossy(value)),
            Self::Span(value) => write!(f, "{value}"),
            Self::List(values) => {
                let joined = values.join(&b","[..]);
                write!(f, "[{}]", String::from_utf8_lossy(&joined))
            }
        }
    }
}

/// The parsed flags and positional arguments of a command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flags {
    values: Map<&'static str, Value>,
    changed: Set<&'static str>,
    /// The positional arguments.
    pub args: Vec<Vec<u8>>,
}

impl Flags {
    /// Creates a flag set in which every flag of `table` has its default value.
    pub(crate) fn with_defaults(table: &[Flag]) -> Result<Self, String> {
        let mut flags = Self::default();
        for flag in table {
            let value = parse_value(flag.kind, flag.default.as_bytes(), None)?;
            flags.values.insert(flag.long, value);
        }
        Ok(flags)
    }

    /// Parses command-line arguments using the flag definitions in `table`. Returns pflag's message
    /// on error.
    pub fn parse(table: &[Flag], args: &[Vec<u8>]) -> Result<Self, String> {
        Self::with_defaults(table)?.parse_args(table, args)
    }

    /// Parses command-line arguments on top of the current values. `table` must be the table that
    /// `self` was created from.
    pub(crate) fn parse_args(self, table: &[Flag], args: &[Vec<u8>]) -> Result<Self, String> {
        let mut flags = self;
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            match arg.as_slice() {
                b"--" => {
                    flags.args.extend(args.by_ref().cloned());
                }
                [b'-', b'-', name @ ..] => flags.parse_long_flag(table, arg, name, &mut args)?,
                [b'-', shorts @ ..] if !shorts.is_empty() => {
                    flags.parse_short_flags(table, shorts, &mut args)?;
                }
                _ => flags.args.push(arg.clone()),
            }
        }
        Ok(flags)
    }

    fn parse_long_flag<'a>(
        &mut self,
        table: &[Flag],
        arg: &[u8],
        name: &[u8],
        args: &mut impl Iterator<Item = &'a Vec<u8>>,
    ) -> Result<(), String> {
        if matches!(name.first(), None | Some(b'-' | b'=')) {
            return Err(format!("bad flag syntax: {}", String::from_utf8_lossy(arg)));
        }
        let mut parts = name.splitn(2, |byte| *byte == b'=');
        let name = parts.next().unwrap_or_default();
        let Some(flag) = table.iter().find(|flag| flag.long.as_bytes() == name) else {
            if name == b"help" {
                return Err(HELP_REQUESTED.to_owned());
            }
            return Err(format!("unknown flag: --{}", String::from_utf8_lossy(name)));
        };
        let value = match parts.next() {
            Some(value) => value,
            None if flag.kind == FlagKind::Bool => b"true",
            None => args.next().ok_or_else(|| {
                format!("flag needs an argument: {}", String::from_utf8_lossy(arg))
            })?,
        };
        self.set(flag, value)
    }

    /// Parses a group of one-letter flags, such as `-iw`. The first flag that takes a value uses
    /// the rest of the group, or else the next argument.
    fn parse_short_flags<'a>(
        &mut self,
        table: &[Flag],
        mut shorts: &[u8],
        args: &mut impl Iterator<Item = &'a Vec<u8>>,
    ) -> Result<(), String> {
        // pflag ignores `-test.` flags, which belong to Go's test runner.
        while !shorts.is_empty() && !shorts.starts_with(b"test.") {
            let (letter, rest) = (shorts[0], &shorts[1..]);
            let all = String::from_utf8_lossy(shorts);
            let Some(flag) = table.iter().find(|flag| flag.short == Some(letter)) else {
                if letter == b'h' {
                    return Err(HELP_REQUESTED.to_owned());
                }
                let letter = quote_byte(letter);
                return Err(format!("unknown shorthand flag: {letter} in -{all}"));
            };
            let (value, rest): (&[u8], &[u8]) = match rest {
                [b'=', value @ ..] if !value.is_empty() => (value, &[]),
                _ if flag.kind == FlagKind::Bool => (b"true", rest),
                [] => {
                    let missing_value =
                        || format!("flag needs an argument: {} in -{all}", quote_byte(letter));
                    (args.next().ok_or_else(missing_value)?, &[])
                }
                _ => (rest, &[]),
            };
            self.set(flag, value)?;
            shorts = rest;
        }
        Ok(())
    }

    /// Sets a flag as if it had been given on the command line.
    pub(crate) fn set(&mut self, flag: &Flag, text: &[u8]) -> Result<(), String> {
        let previous = self
            .values
            .get(flag.long)
            .filter(|_| self.changed.contains(flag.long));
        let value = parse_value(flag.kind, text, previous).map_err(|reason| {
            let name = match flag.short {
                Some(short) => format!("-{}, --{}", char::from(short), flag.long),
                None => format!("--{}", flag.long),
            };
            format!(
                "invalid argument {} for {} flag: {reason}",
                quote(text),
                quote(name.as_bytes())
            )
        })?;
        self.values.insert(flag.long, value);
        self.changed.insert(flag.long);
        Ok(())
    }

    /// Sets a flag from an environment variable. An invalid value is not an error: as in Go, the
    /// flag gets its type's zero value, except that a list is left unchanged.
    pub(crate) fn set_from_env_var(&mut self, flag: &Flag, text: &[u8]) {
        if self.set(flag, text).is_err() {
            let zero = match flag.kind {
                FlagKind::Bool => Value::Bool(false),
                FlagKind::Int | FlagKind::Count => Value::Int(0),
                FlagKind::Span => Value::Span(Nanos(0)),
                FlagKind::Text | FlagKind::List => return,
            };
            self.values.insert(flag.long, zero);
        }
    }

    /// Returns whether the flag was set explicitly.
    pub fn changed(&self, name: &str) -> bool {
        self.changed.contains(name)
    }

    /// Returns the value of a flag, or `None` if the command has no such flag.
    pub fn value(&self, name: &str) -> Option<&Value> {
        self.values.get(name)
    }

    /// Returns the value of the flag `name`. Debug builds panic if the command does not define that
    /// flag.
    fn declared_value(&self, name: &str) -> Option<&Value> {
        let value = self.value(name);
        debug_assert!(value.is_some(), "no table of this command has --{name}");
        value
    }

    /// Returns the value of a boolean flag, or `false` for a flag of another type.
    pub(crate) fn get_bool(&self, name: &str) -> bool {
        matches!(self.declared_value(name), Some(Value::Bool(true)))
    }

    /// Returns the value of an integer flag, or 0 for a flag of another type.
    pub(crate) fn get_int(&self, name: &str) -> i64 {
        match self.declared_value(name) {
            Some(Value::Int(value)) => *value,
            _ => 0,
        }
    }

    /// Returns the value of a string flag, or an empty slice for a flag of another type.
    pub(crate) fn get_text(&self, name: &str) -> &[u8] {
        match self.declared_value(name) {
            Some(Value::Text(value)) => value,
            _ => &[],
        }
    }

    /// Returns the value of a duration flag, or zero for a flag of another type.
    pub(crate) fn get_duration(&self, name: &str) -> Nanos {
        match self.declared_value(name) {
            Some(Value::Span(value)) => *value,
            _ => Nanos(0),
        }
    }

    /// Returns the values of a list flag, or an empty slice for a flag of another type.
    pub(crate) fn get_list(&self, name: &str) -> &[Vec<u8>] {
        match self.declared_value(name) {
            Some(Value::List(values)) => values,
            _ => &[],
        }
    }
}

fn parse_value(kind: FlagKind, text: &[u8], previous: Option<&Value>) -> Result<Value, String> {
    Ok(match kind {
        FlagKind::Bool => Value::Bool(parse_bool(text)?),
        FlagKind::Int => Value::Int(parse_int(text, 0)?),
        FlagKind::Count => Value::Int(parse_uint(text, 0)?.cast_signed()),
        FlagKind::Text => Value::Text(text.to_vec()),
        FlagKind::Span => Value::Span(Nanos::parse(text)?),
        FlagKind::List => {
            let mut values = match previous {
                Some(Value::List(values)) => values.clone(),
                _ => Vec::new(),
            };
            values.extend(parse_list(text)?);
            Value::List(values)
        }
    })
}

/// Parses one CSV record. Errors use the wording of Go's CSV reader, but columns count from 0, and
/// an unterminated quote is reported at line 2, column 0.
fn parse_list(text: &[u8]) -> Result<Vec<Vec<u8>>, String> {
    let mut values = Vec::new();
    if text.is_empty() {
        return Ok(values);
    }
    let mut rest = text;
    loop {
        let (value, after) = match rest {
            [b'"', quoted @ ..] => parse_quoted_field(text, quoted)?,
            _ => parse_unquoted_field(text, rest)?,
        };
        values.push(value);
        match after {
            [b',', after @ ..] => rest = after,
            _ => return Ok(values),
        }
    }
}

fn parse_unquoted_field<'a>(text: &[u8], rest: &'a [u8]) -> Result<(Vec<u8>, &'a [u8]), String> {
    let length = rest
        .iter()
        .position(|byte| *byte == b',')
        .unwrap_or(rest.len());
    let (value, after) = rest.split_at(length);
    if let Some(inside) = value.iter().position(|byte| *byte == b'"') {
        let at = text.len() - rest.len() + inside;
        let reason = "bare \" in non-quoted-field";
        return Err(format!("parse error on line 1, column {at}: {reason}"));
    }
    Ok((value.to_vec(), after))
}

/// Parses a quoted CSV field, starting after its opening quote, and returns the value and the
/// remaining input. A doubled quote is a literal quote.
fn parse_quoted_field<'a>(text: &[u8], mut rest: &'a [u8]) -> Result<(Vec<u8>, &'a [u8]), String> {
    let reason = "extraneous or missing \" in quoted-field";
    let mut value = Vec::new();
    loop {
        rest = match rest {
            [b'"', b'"', after @ ..] => {
                value.push(b'"');
                after
            }
            [b'"', after @ ..] if matches!(after.first(), None | Some(b',')) => {
                return Ok((value, after));
            }
            [b'"', ..] => {
                let at = text.len() - rest.len();
                return Err(format!("parse error on line 1, column {at}: {reason}"));
            }
            [] => {
                return Err(format!(
                    "record on line 1; parse error on line 2, column 0: {reason}"
                ));
            }
            [byte, after @ ..] => {
                value.push(*byte);
                after
            }
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn flag(
        long: &'static str,
        short: Option<u8>,
        kind: FlagKind,
        default: &'static str,
    ) -> Flag {
        Flag {
            long,
            short,
            kind,
            default,
            help_label: "",
            takes: "",
            about: "",
            required: false,
        }
    }

    const TABLE: [Flag; 7] = [
        flag("prefix", None, FlagKind::Bool, "false"),
        flag("interactive", Some(b'i'), FlagKind::Bool, "false"),
        flag("limit", None, FlagKind::Int, "0"),
        flag("order", None, FlagKind::Text, ""),
        flag("write-out", Some(b'w'), FlagKind::Text, "simple"),
        flag("command-timeout", None, FlagKind::Span, "5s"),
        flag("endpoints", None, FlagKind::List, "127.0.0.1:2379"),
    ];

    fn parse(line: &str) -> Result<Flags, String> {
        let args: Vec<Vec<u8>> = line.split(' ').map(|arg| arg.as_bytes().to_vec()).collect();
        Flags::parse(&TABLE, &args)
    }

    #[test]
    fn parses_every_flag_syntax() {
        let flags = parse("a --prefix --limit 3 -iw json --order=x -- -b --c")
            .expect("all flags are valid");
        assert!(flags.get_bool("prefix") && flags.get_bool("interactive"));
        assert_eq!(flags.get_int("limit"), 3);
        assert_eq!(flags.get_text("write-out"), b"json");
        assert_eq!(flags.get_text("order"), b"x");
        assert_eq!(flags.args, [&b"a"[..], b"-b", b"--c"]);
        assert!(flags.changed("limit") && !flags.changed("endpoints"));

        let flags = parse("- -wjson -w=x --prefix=false --limit=0x10 -test.v")
            .expect("all flags are valid");
        assert_eq!(flags.get_text("write-out"), b"x");
        assert_eq!(
            (flags.get_bool("prefix"), flags.get_int("limit")),
            (false, 16)
        );
        assert_eq!(flags.args, [b"-"]);
    }

    #[test]
    fn list_flag_replaces_default_and_appends_when_repeated() {
        let table: [(&str, &[&str]); 5] = [
            ("a", &["127.0.0.1:2379"]),
            ("--endpoints=", &[]),
            ("--endpoints=a,b", &["a", "b"]),
            ("--endpoints=a,b --endpoints=c", &["a", "b", "c"]),
            ("--endpoints=\"a,b\",\"c\"\"d\"", &["a,b", "c\"d"]),
        ];
        for (line, expected) in table {
            let flags = parse(line).expect(line);
            let texts: Vec<_> = flags
                .get_list("endpoints")
                .iter()
                .map(|v| v.as_slice())
                .collect();
            let expected: Vec<_> = expected.iter().map(|v| v.as_bytes()).collect();
            assert_eq!(texts, expected, "{line}");
        }
    }

    #[test]
    fn error_messages_match_pflag() {
        let table = [
            ("--nope", "unknown flag: --nope"),
            ("--nope=1", "unknown flag: --nope"),
            ("-x", "unknown shorthand flag: 'x' in -x"),
            ("-ix", "unknown shorthand flag: 'x' in -x"),
            ("---a", "bad flag syntax: ---a"),
            ("--=a", "bad flag syntax: --=a"),
            ("--limit", "flag needs an argument: --limit"),
            ("-iw", "flag needs an argument: 'w' in -w"),
            (
                "--limit=many",
                "invalid argument \"many\" for \"--limit\" flag: strconv.ParseInt: parsing \
                 \"many\": invalid syntax",
            ),
            (
                "--prefix=maybe",
                "invalid argument \"maybe\" for \"--prefix\" flag: strconv.ParseBool: parsing \
                 \"maybe\": invalid syntax",
            ),
            (
                "--command-timeout=5",
                "invalid argument \"5\" for \"--command-timeout\" flag: time: missing unit in \
                 duration \"5\"",
            ),
            (
                "-i=perhaps",
                "invalid argument \"perhaps\" for \"-i, --interactive\" flag: \
                 strconv.ParseBool: parsing \"perhaps\": invalid syntax",
            ),
            (
                "--endpoints=x,\"a\"b,c",
                "invalid argument \"x,\\\"a\\\"b,c\" for \"--endpoints\" flag: parse error on \
                 line 1, column 4: extraneous or missing \" in quoted-field",
            ),
            (
                "--endpoints=x,a\"b",
                "invalid argument \"x,a\\\"b\" for \"--endpoints\" flag: parse error on line 1, \
                 column 3: bare \" in non-quoted-field",
            ),
            (
                "--endpoints=\"ab",
                "invalid argument \"\\\"ab\" for \"--endpoints\" flag: record on line 1; parse \
                 error on line 2, column 0: extraneous or missing \" in quoted-field",
            ),
        ];
        for (line, expected) in table {
            assert_eq!(parse(line).expect_err(line), expected, "{line}");
        }
    }
}
