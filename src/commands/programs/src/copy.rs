//! `truncate` and `dd`, which resize files and copy ranges of bytes.

use super::{Work, lossy_text, options, quote_path, size::format_dd_size, strerror};
use units::{FILES_BYTES_MAX, FileError};

/// Implements `truncate -s SIZE FILE…`. The size may be relative, such as `+1K` or `-32`.
pub(super) fn truncate(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "s:size c=no-create";
    let Some(options) = options::parse_options(work, "truncate", table, args) else {
        return 1;
    };
    let paths = &options.operands;
    let Some(size) = options.value(b's') else {
        work.print_usage_error(
            "truncate",
            "you must specify either ‘--size’ or ‘--reference’",
        );
        return 1;
    };
    let (modifier, digits) = match size.split_first() {
        Some((modifier @ (b'+' | b'-' | b'<' | b'>'), rest)) => (*modifier, rest),
        _ => (b'=', size),
    };
    let Some(size) = parse_size(digits) else {
        work.print_error(
            "truncate",
            &format!("Invalid number: ‘{}’", lossy_text(size)),
        );
        return 1;
    };
    if paths.is_empty() {
        work.print_usage_error("truncate", "missing file operand");
        return 1;
    }
    let mut status = 0;
    for path in paths {
        if options.has_any("c") && !work.files.exists(path) {
            continue;
        }
        if let Err(error) = resize_file(work, path, modifier, size) {
            let text = format!(
                "cannot open {} for writing: {}",
                quote_path(path),
                strerror(error)
            );
            work.print_error("truncate", &text);
            status = 1;
        }
    }
    status
}

fn resize_file(
    work: &mut Work<'_>,
    path: &[u8],
    modifier: u8,
    size: usize,
) -> Result<(), FileError> {
    let old = match work.files.read(path) {
        Ok(bytes) => bytes,
        Err(FileError::NotFound) => bytes::Bytes::new(),
        Err(error) => return Err(error),
    };
    let size = match modifier {
        b'+' => old.len().saturating_add(size),
        b'-' => old.len().saturating_sub(size),
        b'<' => old.len().min(size),
        b'>' => old.len().max(size),
        _ => size,
    };
    if size <= old.len() {
        return work.files.write(path, old.slice(..size));
    }
    if size > FILES_BYTES_MAX {
        return Err(FileError::NoSpace);
    }
    let mut bytes = old.to_vec();
    bytes.resize(size, 0);
    work.files.write(path, bytes)
}

/// Parses a byte count with an optional unit suffix, such as `512`, `4K` or `1MB`.
pub(super) fn parse_size(text: &[u8]) -> Option<usize> {
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (digits, unit) = text.split_at(digits);
    let unit = match unit {
        b"" | b"c" => 1,
        b"w" => 2,
        b"b" => 512,
        b"kB" | b"KB" => 1_000,
        b"k" | b"K" | b"KiB" => 1 << 10,
        b"MB" => 1_000_000,
        b"m" | b"M" | b"MiB" => 1 << 20,
        b"GB" => 1_000_000_000,
        b"g" | b"G" | b"GiB" => 1 << 30,
        _ => return None,
    };
    let digits: usize = std::str::from_utf8(digits).ok()?.parse().ok()?;
    digits.checked_mul(unit)
}

/// The parsed operands of a `dd` command.
struct DdOptions<'a> {
    input_path: Option<&'a [u8]>,
    output_path: Option<&'a [u8]>,
    block_size: usize,
    count: usize,
    skip: usize,
    seek: usize,
    no_truncate: bool,
    quiet: bool,
}

/// Implements `dd if=FILE of=FILE bs=N count=N skip=N seek=N conv=notrunc status=none`.
pub(super) fn dd(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let operands = match parse_dd_options(args) {
        Ok(operands) => operands,
        Err((text, is_usage_error)) if is_usage_error => {
            work.print_usage_error("dd", &text);
            return 1;
        }
        Err((text, _)) => {
            work.print_error("dd", &text);
            return 1;
        }
    };
    let open_error =
        |path: &[u8], error| format!("failed to open {}: {}", quote_path(path), strerror(error));
    let (source, directory_input) = match operands.input_path {
        None => {
            let text = work.read_stdin();
            if work.needs_stdin() {
                return 0;
            }
            (text, None)
        }
        Some(path @ (b"/dev/zero" | b"/dev/urandom")) => {
            let size = operands
                .block_size
                .saturating_mul(operands.count)
                .min(FILES_BYTES_MAX);
            if size == FILES_BYTES_MAX {
                work.reached_limit = Some(crate::Limit::DeviceBytes);
            }
            (work.read_device(path, size).into(), None)
        }
        Some(path) => match work.files.read(path) {
            Ok(bytes) => (bytes, None),
            Err(FileError::IsFolder) => (bytes::Bytes::new(), Some(path)),
            Err(error) => {
                work.print_error("dd", &open_error(path, error));
                return 1;
            }
        },
    };
    if let Some(path) = directory_input {
        let text = format!("error reading {}: Is a directory", quote_path(path));
        work.print_error("dd", &text);
    }
    let from = operands
        .block_size
        .saturating_mul(operands.skip)
        .min(source.len());
    let limit = operands.block_size.saturating_mul(operands.count);
    let data = source.slice_ref(work.take_bytes(&source, from, limit));
    match operands.output_path {
        None => work.out.extend_from_slice(&data),
        Some(path) => {
            if let Err(error) = write_output_file(work, &operands, path, &data) {
                work.print_error("dd", &open_error(path, error));
                return 1;
            }
        }
    }
    if !operands.quiet {
        print_statistics(work, operands.block_size, data.len());
    }
    u8::from(directory_input.is_some())
}

fn parse_dd_options(args: &[Vec<u8>]) -> Result<DdOptions<'_>, (String, bool)> {
    let mut operands = DdOptions {
        input_path: None,
        output_path: None,
        block_size: 512,
        count: usize::MAX,
        skip: 0,
        seek: 0,
        no_truncate: false,
        quiet: false,
    };
    for arg in args {
        let unknown = || (format!("unrecognized operand ‘{}’", lossy_text(arg)), true);
        let at = arg
            .iter()
            .position(|byte| *byte == b'=')
            .ok_or_else(unknown)?;
        let (name, value) = (&arg[..at], &arg[at + 1..]);
        let number =
            || parse_size(value).ok_or((format!("invalid number: ‘{}’", lossy_text(value)), false));
        match name {
            b"if" => operands.input_path = Some(value),
            b"of" => operands.output_path = Some(value),
            b"bs" | b"ibs" | b"obs" => match number()? {
                0 => return Err((format!("invalid number: ‘{}’", lossy_text(value)), false)),
                size => operands.block_size = size,
            },
            b"count" => operands.count = number()?,
            b"skip" | b"iseek" => operands.skip = number()?,
            b"seek" | b"oseek" => operands.seek = number()?,
            b"conv" => {
                for conversion in value.split(|byte| *byte == b',') {
                    match conversion {
                        b"notrunc" => operands.no_truncate = true,
                        b"fsync" | b"fdatasync" => {}
                        _ => {
                            return Err((
                                format!("invalid conversion: ‘{}’", lossy_text(conversion)),
                                true,
                            ));
                        }
                    }
                }
            }
            b"status" => operands.quiet = value == b"none",
            _ => return Err(unknown()),
        }
    }
    Ok(operands)
}

/// Writes `data` to the output file at the `seek` offset. Without `conv=notrunc`, the file ends
/// after the data.
fn write_output_file(
    work: &mut Work<'_>,
    operands: &DdOptions<'_>,
    path: &[u8],
    data: &[u8],
) -> Result<(), FileError> {
    if path == b"/dev/null" {
        return Ok(());
    }
    let offset = operands.block_size.saturating_mul(operands.seek);
    let end = offset.saturating_add(data.len());
    if end > FILES_BYTES_MAX {
        return Err(FileError::NoSpace);
    }
    let mut bytes = match work.files.read(path) {
        Ok(bytes) => bytes.to_vec(),
        Err(FileError::NotFound) => Vec::new(),
        Err(error) => return Err(error),
    };
    if !operands.no_truncate {
        bytes.truncate(offset);
    }
    bytes.resize(bytes.len().max(end), 0);
    bytes[offset..end].copy_from_slice(data);
    work.files.write(path, bytes)
}

/// Prints the transfer statistics of `dd`. The elapsed time assumes a disk that writes 1 GB/s, with
/// a minimum of 0.1 ms.
fn print_statistics(work: &mut Work<'_>, block_size: usize, bytes: usize) {
    let (full, partial) = (
        bytes / block_size,
        usize::from(!bytes.is_multiple_of(block_size)),
    );
    let plural = if bytes == 1 { "" } else { "s" };
    let sizes = match bytes {
        0..1_000 => String::new(),
        1_000..1_024 => format!(" ({})", format_dd_size(bytes, 1_000)),
        _ => format!(
            " ({}, {})",
            format_dd_size(bytes, 1_000),
            format_dd_size(bytes, 1_024)
        ),
    };
    let nanos = bytes.max(100_000);
    let seconds = format!("{}.{:09}", nanos / 1_000_000_000, nanos % 1_000_000_000);
    let seconds = seconds.trim_end_matches('0').trim_end_matches('.');
    // Multiplying by 10^9 before dividing by `nanos` would overflow the 32-bit `usize` of wasm.
    let speed = format_dd_size(bytes.min(100_000) * 10_000, 1_000);
    let text = format!(
        "{full}+{partial} records in\n{full}+{partial} records out\n{bytes} byte{plural}{sizes} copied, \
         {seconds} s, {speed}/s\n"
    );
    work.err.extend_from_slice(text.as_bytes());
}
