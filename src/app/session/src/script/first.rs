//! Lines of format 1, reworded where the shells of its time read them otherwise than today's: what
//! they refused does nothing, and what was one word stays one.
//!
//! Nothing here ever grows: it knows what there was when format 1 ended.

use super::Dialect;
use crate::{
    shell::Shell,
    view::{ShellKind, ShellState},
};
use ::shell::grammar::{Code, Op, Redirect, lines, places, read};

/// The programs of that time, but for etcdctl's commands.
const PROGRAMS: &str = " [ awk base64 cat cp cut date dd echo env false grep head hostname jq ls \
    printenv printf sed seq sleep sort tail tee test tr true truncate uniq wc curl go redis-cli \
    etcdctl etcdutl export unset sim goreman help ? clear etcd ";

/// What scripts had besides.
const WORDS: &str = " : . alias bash break command continue declare eval exec exit kill let local \
    pwd read readonly return set sh shift source type typeset unalias wait xargs ";

/// Folders that are there since.
const FOLDERS: [&str; 7] = ["/dev/fd", "/etc", "/home", "/opt", "/root", "/usr", "/var"];

/// A line as today's shells must be given it; none where that is the same.
pub(super) fn reworded(text: &str, dialect: Dialect, shell: &Shell) -> Option<String> {
    // It may be what a program reads.
    let reads = shell.running.is_some() && shell.state() == ShellState::Reading;
    if dialect == Dialect::Today || shell.kind == ShellKind::Go || reads {
        return None;
    }
    let new = match &shell.gathering {
        Some(open) if dialect == Dialect::Lines && open.is_document() => strict(text, shell),
        Some(_) => return None,
        None => all(text, dialect, shell),
    };
    let new = with_certificates(new);
    (new != text).then_some(new)
}

/// Variables that name certificates, which were missed wherever they were said to be.
fn with_certificates(mut text: String) -> String {
    for name in ["ETCDCTL_CACERT=", "ETCDCTL_CERT=", "ETCDCTL_KEY="] {
        for quote in ["", "\"", "'"] {
            text = text.replace(&format!("{name}{quote}/"), &format!("{name}{quote}.//"));
        }
    }
    text
}

/// A line of a here-document, which nothing got if one of its variables had no value.
fn strict(text: &str, shell: &Shell) -> String {
    let mut parts = text.split('$');
    let mut new = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let bare = part.strip_prefix('{').unwrap_or(part);
        let name = &bare[..bare.find(|sign| !letter(sign)).unwrap_or(bare.len())];
        if name.is_empty() || new.ends_with('\\') || shell.memory.get(name).is_some() {
            new.push('$');
            new.push_str(part);
        } else {
            let rest = &bare[name.len()..];
            let rest = rest
                .strip_prefix('}')
                .filter(|_| bare != part)
                .unwrap_or(rest);
            new.push_str(&format!("${{{name}?}}{rest}"));
        }
    }
    new
}

fn all(text: &str, dialect: Dialect, shell: &Shell) -> String {
    let (found, rest) = lines(text);
    let mut new = Vec::new();
    for extent in &found {
        new.push(one(
            &text[extent.from..extent.to],
            extent.head - extent.from,
            dialect,
            shell,
        ));
    }
    let Some(rest) = rest else {
        return new.join("\n");
    };
    let open = &text[rest.from..];
    // What else was open ended with its line; where there were no scripts, everything did.
    if rest.until.is_some() || (rest.is_block && dialect == Dialect::Scripts) {
        new.push(open.to_owned());
    } else {
        let (line, more) = open.split_once('\n').unwrap_or((open, ""));
        new.push(refused(line));
        if !more.is_empty() {
            new.push(all(more, dialect, shell));
        }
    }
    new.join("\n")
}

fn one(text: &str, head: usize, dialect: Dialect, shell: &Shell) -> String {
    // The sign of a prompt is none of the line.
    if let Some(bare) = text.strip_prefix("$ ") {
        return one(bare, head - 2, dialect, shell);
    }
    let memory = &shell.memory;
    let Ok(code) = read(text, &memory.state.aliases) else {
        return text.to_owned();
    };
    let scripts = dialect == Dialect::Scripts;
    let known = |text: &String| {
        let name = format!(" {text} ");
        PROGRAMS.contains(&name)
            || (scripts && (WORDS.contains(&name) || memory.state.knows(text)))
            || ctl::commands().any(|name| name == text)
    };
    let known = code.programs.iter().all(known) && !asks_for_more(text);
    match dialect {
        Dialect::Scripts if known && !code.is_newer => whole_words(text, &['~']),
        Dialect::Lines if known && is_plain(&code, text, shell) => {
            whole_words(text, &['$', '{', '[', '~'])
        }
        // Each line of a script was one by itself.
        Dialect::Lines if text[..head].contains('\n') => {
            let lines = text.lines().map(|line| all(line, dialect, shell));
            lines.collect::<Vec<_>>().join("\n")
        }
        _ => refused(text),
    }
}

/// Whether a line has functions of awk or jq, or certificates that were missing then.
fn asks_for_more(text: &str) -> bool {
    let certificates = ["--cacert", "--cert", "--key"];
    let mut words = text.split_whitespace().peekable();
    while let Some(word) = words.next() {
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        let next = words.peek().copied().unwrap_or_default();
        let path = if value.is_empty() { next } else { value };
        if certificates.contains(&name) && path.starts_with('/') {
            return true;
        }
        let bare = word.trim_start_matches(['\'', '"', '{', ';']);
        let names = next.starts_with(char::is_alphabetic);
        if names
            && matches!(bare, "def" | "function")
            && (text.contains("jq") || text.contains("awk"))
        {
            return true;
        }
    }
    false
}

/// What does nothing, fails, and shows what was typed.
fn refused(text: &str) -> String {
    if text.contains('\n') {
        return format!("false <<'# refused'\n{text}\n# refused");
    }
    format!("false # {text}")
}

/// Whether a line was one before there were scripts.
fn is_plain(code: &Code, text: &str, shell: &Shell) -> bool {
    // A `~` was a letter like any other.
    let home = text.contains('~') && !text.contains("HOME");
    let redis = code.programs.iter().any(|program| program == "redis-cli");
    code.ops.iter().all(|op| match op {
        Op::Text(text, false) => {
            let path = text.contains(&b'/') && !text.contains(&b'*');
            redis || path || !text.iter().any(|byte| b"*?".contains(byte))
        }
        Op::Value(name, _) => {
            name == "?" || (home && name == "HOME") || shell.memory.get(name).is_some()
        }
        Op::Redirect(turn) => !matches!(turn, Redirect::Close(_) | Redirect::Same(0, _)),
        Op::BeginWords | Op::Text(..) | Op::NextWord | Op::Set(..) | Op::Assign(..) => true,
        op => {
            let leads = matches!(op, Op::Jump(_) | Op::JumpIfFailed(_) | Op::JumpIfOk(_));
            leads || matches!(op, Op::Run | Op::CheckErrexit | Op::Pipeline(_) | Op::Exit)
        }
    })
}

/// A line whose unquoted words with these signs stay as they are, and whose files are in folders
/// that are not there.
fn whole_words(text: &str, signs: &[char]) -> String {
    let (mut new, mut from) = (String::new(), 0);
    for (place, is_file) in places(text) {
        let word = &text[place.clone()];
        let with = if is_file && FOLDERS.iter().any(|text| word.starts_with(text)) {
            format!("/none{word}")
        } else if word.contains(signs) && !word.contains(['\'', '"', '\\', '`']) {
            format!("\"{word}\"")
        } else {
            continue;
        };
        new.push_str(&text[from..place.start]);
        new.push_str(&with);
        from = place.end;
    }
    new + &text[from..]
}
