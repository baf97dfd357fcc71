//! What a name can go on to be: the members of the client, and what packages have.

use super::{
    check::{Checker, What},
    library::{library, path_of},
    scan::Scanner,
    token::{Sign, Token},
    types::{Id, Type},
};
use units::Release;

/// What stands before a dot for the client itself.
const CLIENT: [&str; 5] = ["cli", "client", "kv", "lease", "watcher"];

/// The paths of packages that a text names, besides those that it needs anyway.
pub fn imports_of(text: &str, always: &[&str]) -> Vec<&'static str> {
    let mut names: Vec<String> = always.iter().map(|name| (*name).to_owned()).collect();
    let mut scanner = Scanner::new(text, 0);
    let mut last = Token::End;
    while let Ok((_, token)) = scanner.next() {
        if token == Token::End {
            break;
        }
        if let (Token::Name(name), Token::Sign(Sign::Dot)) = (&last, &token) {
            names.push(name.clone());
        }
        last = token;
    }
    names.sort_unstable();
    names.dedup();
    names.iter().filter_map(|name| path_of(name)).collect()
}

/// A statement without the comments and semicolons at its end.
pub fn bare(text: &str) -> &str {
    let mut scanner = Scanner::new(text, 0);
    let mut end = 0;
    while let Ok((_, token)) = scanner.next() {
        match token {
            Token::End => return &text[..end],
            Token::Semicolon(_) => {}
            _ => end = scanner.place(),
        }
    }
    text
}

/// Names that begin so, each with how it is declared.
pub fn names(start: &str) -> Vec<(String, String)> {
    let (left, right) = start.rsplit_once('.').unwrap_or(("", start));
    let mut checker = Checker::new(library(Release::V3_5));
    let client = path_of("clientv3").unwrap_or_default();
    let mut found = if left.is_empty() {
        let plain = ["cli.", "clientv3.", "ctx", "leaseResp.ID"];
        plain.map(|name| (name.to_owned(), String::new())).to_vec()
    } else if CLIENT.contains(&left) {
        let object = checker.library_object(client, "Client");
        let ty = checker.objects[object].ty;
        checker.members(ty, &mut Vec::new())
    } else if let Some(path) = path_of(left) {
        checker.exported(path)
    } else {
        return Vec::new();
    };
    found.retain(|name| name.0.starts_with(right));
    found.sort_unstable();
    found.dedup();
    let dot = if left.is_empty() { "" } else { "." };
    let whole = |(name, written): (String, String)| {
        let call = if written.starts_with('(') { "(" } else { "" };
        (
            format!("{left}{dot}{name}{call}"),
            format!("{name}{written}"),
        )
    };
    found.into_iter().map(whole).collect()
}

fn is_open(name: &str) -> bool {
    name.chars().next().is_some_and(char::is_uppercase)
}

impl Checker {
    /// How a name's type is written behind it.
    fn written(&self, ty: Id) -> String {
        match self.types.under(ty) {
            Type::Func(signature) => self.types.show_signature(signature, usize::MAX),
            _ => format!(" {}", self.types.show(ty, usize::MAX)),
        }
    }

    /// The methods of a type, and of what is embedded in it.
    fn members(&mut self, ty: Id, seen: &mut Vec<Id>) -> Vec<(String, String)> {
        let ty = self.types.pointed(ty).0;
        if seen.contains(&ty) {
            return Vec::new();
        }
        seen.push(ty);
        let mut found = Vec::new();
        if let Type::Named(place) = *self.types.get(ty) {
            for method in self.types.named[place].methods.clone() {
                self.resolve(method.object);
                let ty = self.objects[method.object].ty;
                found.push((method.name, self.written(ty)));
            }
        }
        match self.types.under(ty).clone() {
            Type::Interface(methods) => {
                found.extend(
                    methods
                        .into_iter()
                        .map(|method| (method.0, self.written(method.1))),
                );
            }
            Type::Struct(fields) => {
                for field in fields.into_iter().filter(|field| field.embedded) {
                    found.extend(self.members(field.ty, seen));
                }
            }
            _ => {}
        }
        found.retain(|name| is_open(&name.0));
        found
    }

    /// What a package has for others.
    fn exported(&mut self, path: &str) -> Vec<(String, String)> {
        let names = self.names_of(path).into_iter().filter(|name| is_open(name));
        let names: Vec<String> = names.collect();
        let one = |name: String| {
            let object = self.library_object(path, &name);
            let found = &self.objects[object];
            let written = match found.what {
                What::Function { .. } => self.written(found.ty),
                _ => String::new(),
            };
            (name, written)
        };
        names.into_iter().map(one).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first(start: &str) -> Vec<String> {
        names(start).into_iter().map(|name| name.0).collect()
    }

    #[test]
    fn names_go_on_to_what_there_is() {
        assert_eq!(first("cl"), ["cli.", "clientv3."]);
        assert_eq!(first("cli.KeepA"), ["cli.KeepAlive(", "cli.KeepAliveOnce("]);
        assert_eq!(first("clientv3.SortA"), ["clientv3.SortAscend"]);
        assert_eq!(first("nobody.x"), [""; 0]);
        let get = names("cli.Get").pop().expect("it is there").1;
        assert!(get.starts_with("Get(context.Context, string"), "{get}");
        let packages = "context json errors flag fmt codes io log math rand os signal runtime sort \
                        strconv strings sync atomic syscall time clientv3 concurrency etcdserverpb \
                        mvccpb authpb rpctypes";
        for package in packages.split(' ') {
            assert!(!first(&format!("{package}.")).is_empty(), "{package}");
        }
    }

    #[test]
    fn statements_end_where_their_last_word_does() {
        assert_eq!(bare("f(1) ; // x"), "f(1)");
        assert_eq!(bare("f(\"//\")"), "f(\"//\")");
        assert_eq!(imports_of("fmt.Sprint(x.y)", &["os"]), ["fmt", "os"]);
        for open in ["put odd '\r", "f('ab", "f('", "f('\\", "f(\"\\", "f('a\nb"] {
            assert!(open.starts_with(bare(open)), "{open}");
        }
    }
}
