//! A program for a real etcd: its client from where that stands today, and one etcd to ask.

use std::ops::Range;

use super::{
    edit::{Colour, colours},
    library::newest_path,
    parse,
    scan::Scanner,
    syntax::Import,
    token::{Sign, Token},
};

/// Where an etcd on its own listens, unless it is told otherwise.
const ETCD: &str = "127.0.0.1:2379";

/// What the address is called, if nothing else is called so.
const NAMES: [&str; 3] = ["endpoint", "etcdEndpoint", "realEtcdEndpoint"];

/// What stands somewhere, and what shall stand there.
type Change = (Range<usize>, String);

fn imports(text: &str) -> Vec<Import> {
    parse::file(text, 0, &mut 0).0.unwrap_or_default().imports
}

/// The paths of the packages that a program imports.
pub fn imported(text: &str) -> Vec<String> {
    let paths = imports(text).into_iter().map(|import| import.path);
    paths.collect()
}

/// A formatted program with the client's packages as they are called since 3.5, and with the
/// command that runs it there. Who asks several members asks them there too; where one etcd would
/// not be among those asked, `HOST:PORT` each, its address is a constant, which `says` why.
pub fn at_home(text: &str, members: &[String], says: &str) -> String {
    let text = &run_as_module(text);
    let imports = imports(text);
    let mut changes: Vec<Change> = imports.iter().filter_map(moved).collect();
    let (name, addresses) = addresses(text, members);
    if !addresses.is_empty() {
        let place = behind_imports(text, imports.last());
        let mut were: Vec<&str> = Vec::new();
        for asked in addresses.iter().map(|(place, _)| &text[place.clone()]) {
            if !were.contains(&asked) {
                were.push(asked);
            }
        }
        let were = were.join(", ").replace('\n', " ");
        let constant = format!("\n// {says}{were}\nconst {name} = \"{ETCD}\"\n");
        changes.push((place..place, constant));
        changes.extend(addresses);
    }
    let (mut out, mut done) = (String::with_capacity(text.len()), 0);
    for (place, new) in changes {
        out.push_str(&text[done..place.start]);
        out.push_str(&new);
        done = place.end;
    }
    out + &text[done..]
}

/// Comments that say `go run FILE.go` say `go run .` instead: the file has another name there, and
/// its module comes with it.
fn run_as_module(text: &str) -> String {
    let (mut out, mut done) = (String::with_capacity(text.len()), 0);
    for (end, colour) in colours(text) {
        let piece = &text[done..end];
        done = end;
        if colour != Colour::Comment {
            out.push_str(piece);
            continue;
        }
        let mut parts = piece.split(RUN);
        out.extend(parts.next());
        for part in parts {
            let files = files(part);
            let sign = if files > 0 { "." } else { "" };
            out.extend([RUN, sign, &part[files..]]);
        }
    }
    out + &text[done..]
}

const RUN: &str = "go run ";

/// How long the names of Go files are that a text begins with.
fn files(text: &str) -> usize {
    let mut length = 0;
    while let Some(end) = text[length..].find(".go") {
        let end = length + end + 3;
        let name = text[length..end].trim_start_matches(' ');
        let goes_on = |letter: char| letter.is_ascii_alphanumeric() || "_./".contains(letter);
        if name.contains(char::is_whitespace) || text[end..].starts_with(goes_on) {
            break;
        }
        length = end;
    }
    length
}

/// An import by its path of today; the client's last word was its name.
fn moved(import: &Import) -> Option<Change> {
    let path = newest_path(&import.path)?;
    let name = match &import.name {
        Some(name) => format!("{} ", name.text),
        None if path.ends_with("/v3") => "clientv3 ".to_owned(),
        None => String::new(),
    };
    // One blank stands between them, and quotes around the path.
    let length = import.name.as_ref().map_or(0, |name| name.text.len() + 1);
    let start = import.pos as usize;
    let end = start + length + import.path.len() + 2;
    Some((start..end, format!("{name}\"{path}\"")))
}

/// Where the line behind all imports begins.
fn behind_imports(text: &str, last: Option<&Import>) -> usize {
    let start = last.map_or(0, |last| last.pos as usize);
    let line = text[..start].rfind('\n').map_or(0, |end| end + 1);
    // Without one, the package is named last.
    let sign = match last {
        Some(_) if text[line..].starts_with('\t') => "\n)",
        Some(_) => "",
        None => "package ",
    };
    let sign = text[start..].find(sign).unwrap_or_default() + sign.len();
    let end = text[start + sign..].find('\n');
    end.map_or(text.len(), |end| start + sign + end + 1)
}

/// What the address shall be called, and texts that are other members than a lone etcd would be;
/// several in a list are one.
fn addresses(text: &str, members: &[String]) -> (&'static str, Vec<Change>) {
    let (mut scanner, mut tokens) = (Scanner::new(text, 0), Vec::new());
    while let Ok((pos, token)) = scanner.next() {
        if token == Token::End {
            break;
        }
        tokens.push((pos as usize..scanner.place(), token));
    }
    let is = |at: usize, name: &str| matches!(&tokens[at].1, Token::Name(own) if own == name);
    let is_free = |name: &&&str| (0..tokens.len()).all(|at| !is(at, name));
    let name = NAMES.iter().find(is_free).copied().unwrap_or(NAMES[0]);
    let asked = |at: usize| match &tokens[at].1 {
        Token::Text(text) => asked(&String::from_utf8_lossy(text), members),
        _ => None,
    };
    let is_member = |at: usize| asked(at).is_some();
    let (mut changes, mut at) = (Vec::new(), 0);
    while at < tokens.len() {
        let first = at;
        at += 1;
        if !is_member(first) {
            continue;
        }
        let mut last = first;
        if first > 1 && tokens[first - 1].1 == OPEN && is(first - 2, "string") {
            while at + 1 < tokens.len() && tokens[at].1 == COMMA && is_member(at + 1) {
                last = at + 1;
                at += 2;
            }
        }
        // The client finds out who of several answers.
        if (first..=last).all(|at| asked(at) != Some(true)) {
            changes.push((tokens[first].0.start..tokens[last].0.end, name.to_owned()));
        }
    }
    (name, changes)
}

const OPEN: Token = Token::Sign(Sign::OpenBlock);
const COMMA: Token = Token::Sign(Sign::Comma);

/// Whether a lone etcd is among the members that a text is the addresses of; none if it is no such
/// text.
fn asked(text: &str, members: &[String]) -> Option<bool> {
    let parts = text.split(',').map(|part| {
        let part = part.split_once("://").map_or(part, |pair| pair.1).trim();
        part.replace("localhost", "127.0.0.1")
    });
    let parts: Vec<String> = parts.collect();
    let are_members = parts.iter().all(|part| members.contains(part));
    are_members.then(|| parts.iter().any(|part| part == ETCD))
}

#[cfg(test)]
mod tests {
    use super::{at_home, run_as_module};

    #[test]
    fn a_program_asks_whom_it_asked_or_says_why_not() {
        let members = ["127.0.0.1:2379", "127.0.0.1:22379"].map(str::to_owned);
        let text = "// Asks them:
//
//\tgo run ask.go -id=a
package main

import (
\t\"fmt\"

\t\"github.com/coreos/etcd/clientv3\"
\tpb \"github.com/coreos/etcd/etcdserver/etcdserverpb\"
)

// Goes on.
func main() {
\tcli := of([]string{\"localhost:2379\", \"http://127.0.0.1:22379\"})
\tfmt.Println(cli, pb.X, \"127.0.0.1:22379\", \"127.0.0.1:1\", []string{\"a\"})
}
";
        let wanted = "// Asks them:
//
//\tgo run . -id=a
package main

import (
\t\"fmt\"

\tclientv3 \"go.etcd.io/etcd/client/v3\"
\tpb \"go.etcd.io/etcd/api/v3/etcdserverpb\"
)

// It was \"127.0.0.1:22379\"
const endpoint = \"127.0.0.1:2379\"

// Goes on.
func main() {
\tcli := of([]string{\"localhost:2379\", \"http://127.0.0.1:22379\"})
\tfmt.Println(cli, pb.X, endpoint, \"127.0.0.1:1\", []string{\"a\"})
}
";
        assert_eq!(at_home(text, &members, "It was "), wanted);
        assert_eq!(at_home(wanted, &[], ""), wanted);
        let single = "package main\n\nimport \"fmt\"\n\nvar endpoint = \"127.0.0.1:22379\"\n";
        let told = at_home(single, &members, "");
        let wanted = "const etcdEndpoint = \"127.0.0.1:2379\"\n\nvar endpoint = etcd";
        assert!(told.contains(wanted), "{told}");
    }

    #[test]
    fn only_comments_name_the_module() {
        let table = [
            ("// go run a.go b.go -x", "// go run . -x"),
            ("// 执行 go run 发现.go，再", "// 执行 go run .，再"),
            ("// go run . or go run ./cmd", "// go run . or go run ./cmd"),
            ("// go run it, say a.go", "// go run it, say a.go"),
            ("// go run a.gopher", "// go run a.gopher"),
            ("var a = \"go run a.go\"", "var a = \"go run a.go\""),
        ];
        for (text, wanted) in table {
            assert_eq!(run_as_module(text), wanted);
        }
    }
}
