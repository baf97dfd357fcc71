//! The `seq` and `hostname` utilities.

use super::{
    Work,
    format::{FormatSpec, WIDTH_MAX},
    lossy_text,
    numbers::Decimal,
    options,
};

/// The maximum number of values that one `seq` command prints.
const LINES_MAX: usize = 5_000_000;

/// Runs `seq [-w] [-s TEXT] [-f FORMAT] [FIRST [STEP]] LAST`.
pub(super) fn seq(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    // A negative number is an operand, not an option.
    let is_number =
        |bytes: &Vec<u8>| bytes.len() > 1 && (bytes[1].is_ascii_digit() || bytes[1] == b'.');
    let mut first = 0;
    while let Some(option) = args
        .get(first)
        .filter(|arg| arg.starts_with(b"-") && !is_number(arg))
    {
        first += 1 + usize::from(option == b"-s" || option == b"-f");
    }
    let mut ordered = args.to_vec();
    ordered.insert(first.min(args.len()), b"--".to_vec());
    let table = "s:separator w=equal-width f:format";
    let Some(options) = options::parse_options(work, "seq", table, &ordered) else {
        return 1;
    };
    let [first, step, last] = match parse_range(&options.operands) {
        Ok(range) => range,
        Err(text) => {
            work.print_usage_error("seq", &text);
            return 1;
        }
    };
    let precision = |arg: &&[u8]| {
        let point = arg.iter().position(|byte| *byte == b'.');
        point.map_or(0, |at| (arg.len() - at - 1).min(WIDTH_MAX))
    };
    let precision = options
        .operands
        .iter()
        .map(precision)
        .max()
        .unwrap_or_default();
    let width = [first, last].map(|number| number.format_fixed(precision).len());
    let width = if options.has_any("w") {
        width[0].max(width[1])
    } else {
        0
    };
    let (prefix, spec, suffix) = match options.value(b'f').map(parse_format).transpose() {
        Ok(Some(_)) if width > 0 => {
            let text = "format string may not be specified when printing equal width strings";
            work.print_usage_error("seq", text);
            return 1;
        }
        Ok(format) => format.unwrap_or_default(),
        Err(text) => {
            work.print_error("seq", &text);
            return 1;
        }
    };
    let separator = options.value(b's').unwrap_or(b"\n");
    let ascending = step > Decimal::ZERO;
    let (mut at, mut count) = (first, 0);
    if spec.is_some_and(|spec| spec.is_clamped()) {
        work.reached_limit = Some(crate::Limit::Precision);
    }
    while if ascending { at <= last } else { at >= last } {
        if count == LINES_MAX {
            work.reached_limit.get_or_insert(crate::Limit::Sequence);
            break;
        }
        if count > 0 {
            work.out.extend_from_slice(separator);
        }
        let text = match spec {
            Some(spec) => spec.format_number(at),
            None => format!("{:0>width$}", at.format_fixed(precision)).into_bytes(),
        };
        work.out.extend([&prefix[..], &text, &suffix].concat());
        at = at.plus(step);
        count += 1;
    }
    if count > 0 {
        work.out.push(b'\n');
    }
    0
}

/// The parsed format string of `seq -f`, as (prefix text, conversion specification such as `%g`,
/// suffix text).
type SeqFormat = (Vec<u8>, Option<FormatSpec>, Vec<u8>);

fn parse_format(text: &[u8]) -> Result<SeqFormat, String> {
    let (mut parts, mut spec, mut at) = ([Vec::new(), Vec::new()], None, 0);
    let format_error = |problem: &str| Err(format!("format ‘{}’ has {problem}", lossy_text(text)));
    while let Some(byte) = text.get(at) {
        at += 1;
        if *byte != b'%' || text.get(at) == Some(&b'%') {
            at += usize::from(*byte == b'%');
            parts[usize::from(spec.is_some())].push(*byte);
            continue;
        }
        match FormatSpec::parse(&text[at..], &mut || 0) {
            _ if spec.is_some() => return format_error("too many % directives"),
            Some((read, length)) if b"eEfFgG".contains(&read.conversion) => {
                (spec, at) = (Some(read), at + length);
            }
            Some((read, _)) => {
                return format_error(&format!(
                    "unknown %{} directive",
                    char::from(read.conversion)
                ));
            }
            None => return Err(format!("format ‘{}’ ends in %", lossy_text(text))),
        }
    }
    let [prefix, suffix] = parts;
    match spec {
        Some(_) => Ok((prefix, spec, suffix)),
        None => format_error("no % directive"),
    }
}

/// Parses the operands of `seq` into `[first, step, last]`.
fn parse_range(operands: &[&[u8]]) -> Result<[Decimal; 3], String> {
    let mut numbers = Vec::new();
    for arg in operands {
        let text = lossy_text(arg);
        let parsed = Decimal::parse_prefix(&text).filter(|(_, length)| *length == text.len());
        let (number, _) =
            parsed.ok_or_else(|| format!("invalid floating point argument: ‘{text}’"))?;
        numbers.push(number);
    }
    let one = Decimal::from_integer(1);
    match numbers.as_slice() {
        [] => Err("missing operand".to_owned()),
        [_, step, _] if step.is_zero() => Err("invalid Zero increment value: ‘0’".to_owned()),
        [last] => Ok([one, one, *last]),
        [first, last] => Ok([*first, one, *last]),
        [first, step, last] => Ok([*first, *step, *last]),
        _ => Err(format!("extra operand ‘{}’", lossy_text(operands[3]))),
    }
}

/// The host name of the simulated machine that runs the terminal.
pub const HOST: &str = "etcdscope";

/// Runs `hostname`, which prints the host name, or the IP address with `-i` or `-I`.
pub(super) fn hostname(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "i=ip-address I=all-ip-addresses | s=short f=fqdn";
    let Some(options) = options::parse_options(work, "hostname", table, args) else {
        return 4;
    };
    if !options.operands.is_empty() {
        work.print_error("hostname", "you must be root to change the host name");
        return 1;
    }
    let address = options.has_any("iI") && !options.has_any("sf");
    let named = work.files.read(b"/etc/hostname");
    let named = named.unwrap_or_else(|_| format!("{HOST}\n").into());
    work.out
        .extend_from_slice(if address { b"127.0.0.1\n" } else { &named });
    0
}
