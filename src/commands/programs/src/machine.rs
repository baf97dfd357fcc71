//! What there is to say of the machine and of who types: `id`, `whoami`, `uname`, `nproc`; and
//! `yes`.

use super::{HOST, USER, Work, options, options::Options, shown};

/// Bytes that `yes` prints: no pipe here can tell it to stop.
const YES_BYTES: usize = 64 * 1024;

/// Reads the options of a program that wants no words.
fn alone<'a>(
    work: &mut Work<'_>,
    program: &str,
    table: &'static str,
    args: &'a [Vec<u8>],
) -> Option<Options<'a>> {
    let options = options::read(work, program, table, args)?;
    if let Some(extra) = options.words.first() {
        work.misused(program, &format!("extra operand ‘{}’", shown(extra)));
        return None;
    }
    Some(options)
}

fn say(work: &mut Work<'_>, text: &str) -> u8 {
    work.out.extend_from_slice(text.as_bytes());
    work.out.push(b'\n');
    0
}

/// `whoami`.
pub(super) fn whoami(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    match alone(work, "whoami", "", args) {
        Some(_) => say(work, USER),
        None => 1,
    }
}

/// `id [-ugGn]`.
pub(super) fn id(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "id", "u=user g=group G=groups n=name", args) else {
        return 1;
    };
    if let Some(other) = options.words.iter().find(|word| **word != USER.as_bytes()) {
        work.complain("id", &format!("‘{}’: no such user", shown(other)));
        return 1;
    }
    if options.has("ugG") {
        return say(work, if options.has("n") { USER } else { "1000" });
    }
    if options.has("n") {
        work.complain(
            "id",
            "cannot print only names or real IDs in default format",
        );
        return 1;
    }
    say(
        work,
        &format!("uid=1000({USER}) gid=1000({USER}) groups=1000({USER})"),
    )
}

/// `nproc [--all]`.
pub(super) fn nproc(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    match alone(work, "nproc", " | ~=all", args) {
        Some(_) => say(work, "4"),
        None => 1,
    }
}

/// `uname [-asnrvmo]`.
pub(super) fn uname(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=all n=nodename r=kernel-release v=kernel-version m=machine o=operating-system \
                 | s=kernel-name";
    let Some(options) = alone(work, "uname", table, args) else {
        return 1;
    };
    // That of Debian 12.
    let parts = [
        ("as", "Linux"),
        ("an", HOST),
        ("ar", "6.1.0-28-amd64"),
        ("av", "#1 SMP PREEMPT_DYNAMIC Debian 6.1.119-1 (2024-11-22)"),
        ("am", "x86_64"),
        ("ao", "GNU/Linux"),
    ];
    let named = parts.iter().filter(|(letters, _)| options.has(letters));
    let named: Vec<&str> = named.map(|named| named.1).collect();
    if named.is_empty() {
        return say(work, "Linux");
    }
    say(work, &named.join(" "))
}

/// `yes [TEXT…]`.
pub(super) fn yes(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let mut line = if args.is_empty() {
        b"y".to_vec()
    } else {
        args.join(&b' ')
    };
    line.push(b'\n');
    let count = (YES_BYTES / line.len()).max(1);
    work.out.extend(line.repeat(count));
    0
}
