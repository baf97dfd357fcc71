//! Completes the name after a dot. It checks a copy of the program with a placeholder there, and lists the
//! members of whatever the checker finds before the dot.

use super::{
    check::{COMPLETION_PLACEHOLDER, Checker, ObjectKind, Qualifier},
    library::{import_path_for_name, package_loader, resolve_imports},
    parse::parse_file,
    scan::Scanner,
    snippet::with_generated_main,
    token::{Pos, Token},
    types::{Id, Type},
};
use units::Release;

/// What the Go prompt declares for every line.
const PROMPT_VARIABLES: &str = "package main\nimport (\"context\"; clientv3 \"go.etcd.io/etcd/client/v3\")\nvar cli *clientv3.Client\nvar ctx context.Context\n";

/// Returns the brackets that close those which are open at the end of `text`, innermost first, each with the
/// offset of its opening one.
fn missing_brackets(text: &str) -> Vec<(usize, char)> {
    let (mut scanner, mut open) = (Scanner::new(text, 0), Vec::new());
    while let Ok((pos, token)) = scanner.next_token() {
        match (token, text.as_bytes().get(pos as usize)) {
            (Token::End, _) => break,
            (Token::Punct(_), Some(b'(')) => open.push((pos as usize, ')')),
            (Token::Punct(_), Some(b'[')) => open.push((pos as usize, ']')),
            (Token::Punct(_), Some(b'{')) => open.push((pos as usize, '}')),
            (Token::Punct(_), Some(b')' | b']' | b'}')) => drop(open.pop()),
            _ => {}
        }
    }
    open.into_iter().rev().collect()
}

/// Returns copies of `text` with the placeholder at `offset`, closest to the original first. The later ones
/// finish the statement that is being typed, and the last leaves out everything after it.
fn repaired_copies(text: &str, offset: usize) -> Option<Vec<String>> {
    let (before, after) = text.split_at_checked(offset)?;
    let after = after.trim_start_matches(|ch: char| ch.is_alphanumeric() || ch == '_');
    let (line_start, next_lines) = (
        before.rfind('\n').unwrap_or(0),
        after.find('\n').map_or("", |end| &after[end..]),
    );
    let brackets = missing_brackets(before);
    let closing = |is_on_line: bool| {
        brackets
            .iter()
            .filter(|(at, _)| (*at >= line_start) == is_on_line)
            .map(|(_, bracket)| *bracket)
            .collect::<String>()
    };
    let (on_line, blocks) = (closing(true), closing(false));
    let mut endings = vec![after.to_owned()];
    for rest in [next_lines, &blocks] {
        // A header needs a block, `go` and `defer` need a call, and an element on its own line needs a comma.
        endings
            .extend(["", " {}", "()", ",", ":"].map(|suffix| format!("{on_line}{suffix}{rest}")));
    }
    Some(
        endings
            .into_iter()
            .map(|ending| format!("{before}{COMPLETION_PLACEHOLDER}{ending}"))
            .collect(),
    )
}

/// Returns the fields and methods, or a package's names, that can follow the dot which ends at the byte
/// `offset`. Each has its type, as it follows the name in a declaration.
pub fn complete_member(release: Release, text: &str, offset: usize) -> Vec<(String, String)> {
    let check = |copy: String| {
        let mut checker = Checker::new(package_loader(release));
        let has_package = copy.lines().any(|line| line.starts_with("package "));
        let copy = if has_package {
            copy
        } else {
            with_generated_main(&copy, "")?
        };
        checker.next_pos = copy.len() as Pos + 1;
        checker.sources.insert(0, copy.as_str().into());
        let mut file = parse_file(&copy, 0, &mut checker.next_id).0.ok()?;
        resolve_imports(&mut file.imports);
        file.imports
            .retain(|import| package_loader(release)(&import.path).is_some());
        let package = checker.add_package("main", vec![file]);
        checker.check_package(package);
        Some(checker.members(package))
    };
    let mut members = repaired_copies(text, offset)
        .into_iter()
        .flatten()
        .find_map(check)
        .unwrap_or_default();
    members.sort_unstable();
    members.dedup_by(|one, other| one.0 == other.0);
    members
}

/// Returns the completions for `prefix` at the Go prompt, such as `cli.Ge`. Each is the completed text and a
/// label, which includes the signature of a function.
pub fn completions(prefix: &str) -> Vec<(String, String)> {
    let Some((qualifier, partial_name)) = prefix.rsplit_once('.') else {
        let names = ["cli.", "clientv3.", "ctx", "leaseResp.ID"].into_iter();
        return names
            .filter(|name| name.starts_with(prefix))
            .map(|name| (name.to_owned(), name.to_owned()))
            .collect();
    };
    let before = format!("{PROMPT_VARIABLES}func main() {{\n{qualifier}.");
    let members = complete_member(Release::V3_5, &format!("{before}\n}}"), before.len());
    let to_completion = |(name, suffix): (String, String)| {
        let open_paren = if suffix.starts_with('(') { "(" } else { "" };
        (
            format!("{qualifier}.{name}{open_paren}"),
            format!("{name}{suffix}"),
        )
    };
    members
        .into_iter()
        .filter(|member| member.0.starts_with(partial_name))
        .map(to_completion)
        .collect()
}

fn is_exported(name: &str) -> bool {
    name.chars().next().is_some_and(char::is_uppercase) && !name.starts_with("XXX_")
}

impl Checker {
    fn members(&mut self, own_package: usize) -> Vec<(String, String)> {
        let path = match self.completed.take() {
            Some(Qualifier::Type(ty)) => {
                let mut names = Vec::new();
                self.add_member_names(ty, own_package, &mut Vec::new(), &mut names);
                // The lookup decides between promoted members of the same name.
                let describe = |name: String| {
                    let member = self.lookup_member(ty, &name)?;
                    Some((name, self.format_type_after_name(member.ty, own_package)))
                };
                return names.into_iter().filter_map(describe).collect();
            }
            Some(Qualifier::Package(package)) => Some(self.packages[package].path.clone()),
            Some(Qualifier::Undeclared(name)) => import_path_for_name(&name).map(str::to_owned),
            None => None,
        };
        path.filter(|path| (self.library)(path).is_some())
            .map_or_else(Vec::new, |path| self.package_members(&path, own_package))
    }

    /// Formats a type as it follows a name in a declaration: a signature for a function, and otherwise a space
    /// and the type's name.
    fn format_type_after_name(&self, ty: Id, from_package: usize) -> String {
        match self.types.get(ty) {
            Type::Func(signature) => self.types.format_signature(signature, from_package),
            _ => format!(" {}", self.types.type_name(ty, from_package)),
        }
    }

    /// Adds the fields and methods of `ty` that `own_package` can use, including promoted ones.
    fn add_member_names(
        &self,
        ty: Id,
        own_package: usize,
        seen: &mut Vec<Id>,
        names: &mut Vec<String>,
    ) {
        let ty = self.types.strip_pointer(ty).0;
        if seen.contains(&ty) {
            return;
        }
        seen.push(ty);
        let (mut own, mut is_foreign) = (Vec::new(), false);
        if let Type::Named(index) = *self.types.get(ty) {
            is_foreign = self.types.named[index].package != own_package;
            own.extend(
                self.types.named[index]
                    .methods
                    .iter()
                    .map(|method| &method.name),
            );
        }
        match self.types.underlying(ty) {
            Type::Interface(methods) => own.extend(methods.iter().map(|method| &method.0)),
            Type::Struct(fields) => {
                own.extend(fields.iter().map(|field| &field.name));
                for field in fields.iter().filter(|field| field.embedded) {
                    self.add_member_names(field.ty, own_package, seen, names);
                }
            }
            _ => {}
        }
        names.extend(
            own.into_iter()
                .filter(|name| *name != "_" && (!is_foreign || is_exported(name)))
                .cloned(),
        );
    }

    fn package_members(&mut self, path: &str, own_package: usize) -> Vec<(String, String)> {
        let names = self
            .library_package_names(path)
            .into_iter()
            .filter(|name| is_exported(name));
        let describe = |name: String| {
            let object = self.library_object(path, &name);
            let object = &self.objects[object];
            let is_function = matches!(object.kind, ObjectKind::Function { .. });
            (
                name,
                if is_function {
                    self.format_type_after_name(object.ty, own_package)
                } else {
                    String::new()
                },
            )
        };
        names
            .collect::<Vec<_>>()
            .into_iter()
            .map(describe)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn completion_strings_for(prefix: &str) -> Vec<String> {
        completions(prefix).into_iter().map(|name| name.0).collect()
    }

    #[test]
    fn completes_client_methods_and_package_members() {
        assert_eq!(completion_strings_for("cl"), ["cli.", "clientv3."]);
        assert_eq!(
            completion_strings_for("cli.KeepA"),
            ["cli.KeepAlive(", "cli.KeepAliveOnce("]
        );
        assert_eq!(
            completion_strings_for("clientv3.SortA"),
            ["clientv3.SortAscend"]
        );
        assert_eq!(completion_strings_for("nobody.x"), [""; 0]);
        let get = completions("cli.Get")
            .pop()
            .expect("`cli.Get` has a completion")
            .1;
        assert!(get.starts_with("Get(context.Context, string"), "{get}");
        let packages = "context json errors flag fmt codes io log math rand os signal runtime sort \
                        strconv strings sync atomic syscall time clientv3 concurrency etcdserverpb \
                        mvccpb authpb rpctypes";
        for package in packages.split(' ') {
            assert!(
                !completion_strings_for(&format!("{package}.")).is_empty(),
                "{package}"
            );
        }
    }

    /// Completes at the `|` in a line of a program.
    fn members_at(line: &str) -> Vec<String> {
        let text = format!(
            "{PROMPT_VARIABLES}type job struct {{ 名 string; clientv3.Lease }}\nfunc main() {{\n\tlease, err := cli.Grant(ctx, 5)\n\t{line}\n\tprintln(err)\n}}\nfunc next() job {{ return job{{}} }}\n"
        );
        let offset = text.find('|').expect("the line has a caret");
        complete_member(Release::default(), &text.replace('|', ""), offset)
            .into_iter()
            .map(|(name, ty)| name + &ty)
            .collect()
    }

    #[test]
    fn a_value_offers_the_members_of_its_type_whatever_its_name() {
        for line in [
            "lease.|",
            "println(lease.|T)",
            "cli.Put(ctx, \"(\", lease.|",
            "if lease.|",
            "x := []any{\nlease.|\n}",
            "defer lease.|",
        ] {
            let members = members_at(line);
            assert!(
                members.contains(&"ID clientv3.LeaseID".to_owned())
                    && members.contains(&"TTL int64".to_owned()),
                "{line}: {members:?}"
            );
            assert!(
                members
                    .iter()
                    .all(|member| !member.starts_with("Grant")
                        && member.starts_with(char::is_uppercase)),
                "{members:?}"
            );
        }
        let own = members_at("next().|");
        assert!(
            own.contains(&"名 string".to_owned())
                && own.iter().any(|member| member.starts_with("Grant(")),
            "{own:?}"
        );
    }

    #[test]
    fn a_package_offers_its_names_even_before_it_is_imported() {
        for (line, name) in [
            ("var id clientv3.|", "LeaseID"),
            ("clientv3.|", "WithLease("),
            ("strings.|", "Split("),
        ] {
            assert!(
                members_at(line)
                    .iter()
                    .any(|member| member.starts_with(name)),
                "{line}"
            );
        }
        for line in ["nobody.|", "// lease.|", "1.|", "strings := 1; strings.|"] {
            assert_eq!(members_at(line), [""; 0], "{line}");
        }
    }
}
