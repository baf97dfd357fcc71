//! Rights and times of files: `chmod`, `touch`, and how both are written.

use super::{
    Work, moments,
    options::{self, Options},
    paths::{no_access, walk},
    quoted, reason, shown,
};
use units::{FileError, Micros};

/// What new files do not get from a change that names nobody.
const MASK: u16 = 0o022;

/// `drwxr-xr-x`.
pub(super) fn text(rights: u16, folder: bool) -> String {
    let kind = if folder { "d" } else { "-" };
    let mut text = kind.to_owned();
    for (shift, special, sign) in [(6, 0o4000, "sS"), (3, 0o2000, "sS"), (0, 0o1000, "tT")] {
        let three = rights >> shift & 7;
        text.push(if three & 4 > 0 { 'r' } else { '-' });
        text.push(if three & 2 > 0 { 'w' } else { '-' });
        let runs = three & 1 > 0;
        text.push_str(match (rights & special > 0, runs) {
            (true, true) => &sign[..1],
            (true, false) => &sign[1..],
            (false, true) => "x",
            (false, false) => "-",
        });
    }
    text
}

/// A change such as `755` or `u+x,go=`; of a folder or not, `None` if it is none.
pub(super) fn changed(old: u16, change: &[u8], folder: bool) -> Option<u16> {
    if !change.is_empty() && change.iter().all(|byte| (b'0'..=b'7').contains(byte)) {
        let digits = change.iter();
        let value = digits.fold(0u32, |sum, byte| {
            (sum * 8 + u32::from(byte - b'0')).min(0o10000)
        });
        return u16::try_from(value).ok().filter(|rights| *rights < 0o10000);
    }
    change
        .split(|byte| *byte == b',')
        .try_fold(old, |rights, clause| one_change(rights, clause, folder))
}

fn one_change(mut rights: u16, clause: &[u8], folder: bool) -> Option<u16> {
    let mut who = 0;
    let named = clause
        .iter()
        .take_while(|byte| b"ugoa".contains(byte))
        .count();
    for letter in &clause[..named] {
        who |= match letter {
            b'u' => 0o4700,
            b'g' => 0o2070,
            b'o' => 0o1007,
            _ => 0o7777,
        };
    }
    let all = if named == 0 { 0o7777 & !MASK } else { who };
    let mut rest = &clause[named..];
    if rest.is_empty() {
        return None;
    }
    while let Some((sign @ (b'+' | b'-' | b'='), letters)) = rest.split_first() {
        let length = letters.iter().position(|letter| b"+-=".contains(letter));
        let (letters, after) = letters.split_at(length.unwrap_or(letters.len()));
        let mut bits = 0;
        for letter in letters {
            let runs = folder || rights & 0o111 > 0;
            bits |= match letter {
                b'r' => 0o444,
                b'w' => 0o222,
                b'x' => 0o111,
                b'X' if runs => 0o111,
                b'X' => 0,
                b's' => 0o6000,
                b't' => 0o1000,
                b'u' | b'g' | b'o' if letters.len() == 1 => {
                    let shift = match letter {
                        b'u' => 6,
                        b'g' => 3,
                        _ => 0,
                    };
                    (rights >> shift & 7) * 0o111
                }
                _ => return None,
            };
        }
        rights = match sign {
            b'+' => rights | bits & all,
            b'-' => rights & !(bits & all),
            _ => rights & !(if named == 0 { 0o777 } else { who }) | bits & all,
        };
        rest = after;
    }
    rest.is_empty().then_some(rights)
}

/// `chmod [-Rcfv] MODE PATH…`.
pub(super) fn chmod(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "R=recursive c=changes f=silent f=quiet v=verbose ~:reference";
    // A change may begin as an option does.
    let is_change = |bytes: &Vec<u8>| {
        let letters = bytes.strip_prefix(b"-").filter(|rest| !rest.is_empty());
        letters.is_some_and(|letter| {
            letter.iter().all(|byte| b"rwxXstugoa,+-=".contains(byte)) && letter[0] != b'-'
        })
    };
    let (minus, others): (Vec<Vec<u8>>, Vec<Vec<u8>>) = args.iter().cloned().partition(is_change);
    let Some(mut options) = options::read(work, "chmod", table, &others) else {
        return 1;
    };
    let reference = options.value(b'~');
    let change = match (reference, minus.first()) {
        (Some(path), _) => match work.files.rights(path) {
            Ok(rights) => format!("{rights:o}").into_bytes(),
            Err(error) => {
                let text = format!(
                    "failed to get attributes of {}: {}",
                    quoted(path),
                    reason(error)
                );
                work.complain("chmod", &text);
                return 1;
            }
        },
        (None, Some(change)) => change.clone(),
        (None, None) if options.words.is_empty() => {
            work.misused("chmod", "missing operand");
            return 1;
        }
        (None, None) => options.words.remove(0).to_vec(),
    };
    if options.words.is_empty() {
        let text = format!("missing operand after ‘{}’", shown(&change));
        work.misused("chmod", &text);
        return 1;
    }
    if changed(0, &change, false).is_none() {
        work.misused("chmod", &format!("invalid mode: ‘{}’", shown(&change)));
        return 1;
    }
    let mut status = 0;
    for path in &options.words {
        if let Err(error) = work.files.entry(path) {
            status = 1;
            if !options.has("f") {
                no_access(work, "chmod", path, error);
            }
            continue;
        }
        let mut places = walk(work.files, path);
        if !options.has("R") {
            places.truncate(1);
        }
        for place in places {
            status |= set(work, &options, &change, &place.path, place.folder);
        }
    }
    status
}

fn set(work: &mut Work<'_>, options: &Options<'_>, change: &[u8], path: &[u8], folder: bool) -> u8 {
    let old = work.files.rights(path).unwrap_or_default();
    let new = changed(old, change, folder).unwrap_or(old);
    if let Err(error) = work.files.set_rights(path, new) {
        let text = format!(
            "changing permissions of {}: {}",
            quoted(path),
            reason(error)
        );
        work.complain("chmod", &text);
        return 1;
    }
    let form = |rights: u16| format!("{rights:04o} ({})", &text(rights, false)[1..]);
    let name = quoted(path);
    if old != new && options.has("cv") {
        let text = format!(
            "mode of {name} changed from {} to {}\n",
            form(old),
            form(new)
        );
        work.out.extend(text.into_bytes());
    } else if options.has("v") {
        let text = format!("mode of {name} retained as {}\n", form(old));
        work.out.extend(text.into_bytes());
    }
    0
}

/// `touch [-acm] [-d TIME] [-t [[CC]YY]MMDDhhmm[.ss]] [-r FILE] FILE…`.
pub(super) fn touch(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a= c=no-create d:date t: r:reference | m= f= h=no-dereference";
    let Some(options) = options::read(work, "touch", table, args) else {
        return 1;
    };
    let moment = match moment(work, &options) {
        Ok(moment) => moment,
        Err(text) => {
            work.complain("touch", &text);
            return 1;
        }
    };
    if options.words.is_empty() {
        work.misused("touch", "missing file operand");
        return 1;
    }
    // When something was read last is not kept.
    let only_read = options.has("a") && !options.has("m");
    let mut status = 0;
    for path in &options.words {
        let (what, done) = match work.files.entry(path) {
            Err(FileError::NotFound) if options.has("c") => continue,
            Err(FileError::NotFound) if path.ends_with(b"/") => {
                ("setting times of", Err(FileError::NotFound))
            }
            Err(FileError::NotFound) => {
                let made = work.files.write(path, Vec::new());
                let dated = made.and_then(|()| work.files.touch(path, moment));
                ("cannot touch", dated)
            }
            Err(error) => ("setting times of", Err(error)),
            Ok(_) if only_read => continue,
            Ok(_) => ("setting times of", work.files.touch(path, moment)),
        };
        if let Err(error) = done {
            let text = format!("{what} {}: {}", quoted(path), reason(error));
            work.complain("touch", &text);
            status = 1;
        }
    }
    status
}

/// The time that `touch` is to set.
fn moment(work: &Work<'_>, options: &Options<'_>) -> Result<Micros, String> {
    let mut moment = work.files.clock();
    if let Some(path) = options.value(b'r') {
        moment = work.files.changed(path).map_err(|error| {
            let why = reason(error);
            format!("failed to get attributes of {}: {why}", quoted(path))
        })?;
    }
    let (text, read) = match (options.value(b'd'), options.value(b't')) {
        (Some(text), _) => (text, moments::read(&shown(text), moment)),
        (None, Some(text)) => (text, digits(&shown(text), moment)),
        (None, None) => return Ok(moment),
    };
    read.ok_or_else(|| format!("invalid date format ‘{}’", shown(text)))
}

/// `[[CC]YY]MMDDhhmm[.ss]`.
fn digits(text: &str, now: Micros) -> Option<Micros> {
    let (text, seconds) = text.split_once('.').unwrap_or((text, "00"));
    if !text.bytes().all(|byte| byte.is_ascii_digit()) || seconds.len() != 2 {
        return None;
    }
    let year = match text.len() {
        8 => moments::written("%Y", now),
        10 if text < "69" => format!("20{}", &text[..2]),
        10 => format!("19{}", &text[..2]),
        12 => text[..4].to_owned(),
        _ => return None,
    };
    let rest = &text[text.len() - 8..];
    let (month, day, hour, minute) = (&rest[..2], &rest[2..4], &rest[4..6], &rest[6..]);
    moments::read(
        &format!("{year}-{month}-{day} {hour}:{minute}:{seconds}"),
        now,
    )
}
