//! Compiles fragments: Go as articles show it, and as it is typed at the prompt.
//!
//! A fragment continues the earlier ones. Its code extends theirs without moving anything, so a machine
//! that has run them can load it and keep its heap and goroutines.

mod implicit;
mod notes;

use std::collections::BTreeMap;

pub(crate) use implicit::TUTORIAL_FUNCTIONS;
pub use notes::{is_fragment_note, translate_fragment_note};

use crate::{
    ERROR_HEADER,
    check::{Checker, FRAGMENT_FUNCTION, FragmentFile, ObjectKind},
    emit::Emitter,
    format_errors, library, package_load_error,
    parse::{call_statement, generated_expr, parse_fragment},
    sample_calls::sample_calls,
    scan::CompileError,
    statements::{is_only_comments, only_passes_on, qualified_names},
    syntax::{
        Block, Declaration, ExprKind, File, Function, Name, Signature, Statement, StatementKind,
    },
    token::Pos,
};
use gomachine::code::Code;
use units::{Release, golang::quote};

/// A piece of Go that is not a complete program, and everything else that its code depends on.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Fragment {
    /// The name of the file. It is empty for a line that was typed at a prompt.
    #[prost(string, tag = "1")]
    pub name: String,
    #[prost(string, tag = "2")]
    pub text: String,
    /// The command line, starting with the program's name.
    #[prost(string, repeated, tag = "3")]
    pub arguments: Vec<String>,
    /// The endpoints of the predefined `cli`.
    #[prost(string, repeated, tag = "4")]
    pub endpoints: Vec<String>,
    /// The value of the predefined `leaseResp.ID`.
    #[prost(int64, tag = "5")]
    pub lease: i64,
}

impl Fragment {
    const fn is_typed(&self) -> bool {
        self.name.is_empty()
    }
}

/// The compiler's state after some fragments.
#[derive(Clone)]
pub struct FragmentCompiler {
    emitter: Emitter,
    package: usize,
    count: usize,
    /// The paths that the fragments have imported, by name.
    imports: BTreeMap<String, String>,
    /// Which of its import paths etcd's client has. Values are only compatible if all fragments agree.
    client_version: Option<usize>,
}

/// The index of the import paths of etcd 3.4, whose responses print without protobuf's internal fields.
const TYPED_CLIENT_VERSION: usize = 1;

const CLIENT_PATH: &str = "go.etcd.io/etcd/client/v3";

impl FragmentCompiler {
    pub fn new(release: Release) -> Self {
        let mut checker = Checker::new(library::package_loader(release));
        checker.next_pos = 1;
        let file = File {
            package: Some(Name {
                pos: 0,
                text: "main".to_owned(),
            }),
            ..File::default()
        };
        Self {
            package: checker.add_package("main", vec![file]),
            emitter: Emitter::new(checker),
            count: 0,
            imports: BTreeMap::new(),
            client_version: None,
        }
    }

    /// Compiles the next fragment. Returns the state after it, and the code of all fragments.
    ///
    /// # Errors
    /// Returns the text that `go run` prints. A typed line's errors have no positions.
    pub fn compile(&self, fragment: &Fragment) -> Result<(Self, Code), String> {
        let attempt = |prints_results: bool| {
            let mut next = self.clone();
            let code = next.add(fragment, prints_results)?;
            Ok::<_, String>((next, code))
        };
        if !fragment.is_typed() {
            return attempt(false).map_err(|errors| {
                match errors.contains("undefined") || errors.contains("missing function body") {
                    true => format!("{errors}\n{}", notes::ILLUSTRATION.0),
                    false => errors,
                }
            });
        }
        match attempt(true) {
            // The call has no results to print.
            Err(errors) if errors.contains("used as value") => attempt(false),
            result => result,
        }
        .map_err(|errors| strip_positions(&errors))
    }

    fn add(&mut self, fragment: &Fragment, prints_results: bool) -> Result<Code, String> {
        let Fragment { name, text, .. } = fragment;
        if is_only_comments(text) && !fragment.is_typed() {
            return Err(format!(
                "{ERROR_HEADER}\n./{name}:1:1: only comments\n{}",
                notes::ONLY_COMMENTS.0
            ));
        }
        self.count += 1;
        let start = self.emitter.checker.next_pos;
        let report = |errors: Vec<CompileError>| format_errors(name, (text, start), errors);
        // The last brace is easily lost when copying.
        let (mut file, mut statements) = self
            .parse(text)
            .or_else(|error| {
                self.emitter.checker.next_pos = start;
                let closed =
                    (!fragment.is_typed()).then(|| self.parse(&format!("{text}\n}}")).ok());
                closed.flatten().ok_or(error)
            })
            .map_err(|error| report(vec![error]))?;
        let end = self.emitter.checker.next_pos - 1;
        self.emitter.add_source(name, text, start..end);

        let mut qualified = qualified_names(text);
        if prints_results {
            print_results(&mut statements, &mut self.emitter.checker.next_id);
        } else if statements.is_empty() && !fragment.is_typed() {
            let calls = generate_calls(&file);
            qualified.extend(qualified_names(&calls));
            statements = self.parse(&calls).map_err(|error| report(vec![error]))?.1;
        }
        if !fragment.is_typed() && self.has_context() && only_passes_on(text, "ctx") {
            // A timeout that was meant for one call has usually passed before the reader runs the next.
            let renew = format!("ctx = renewed_(ctx, {:?})", notes::NEW_CONTEXT.0);
            statements.splice(
                ..0,
                self.parse(&renew).map_err(|error| report(vec![error]))?.1,
            );
        }
        self.emitter.forget_methods(&file);
        file.declarations
            .insert(0, fragment_function(statements, start, end));

        let uses_command_line = qualified
            .iter()
            .any(|(qualifier, name)| qualifier == "flag" || name == "Args");
        let version = self.choose_client_version(&mut file, fragment);
        let unit = self.resolve_qualifiers(file, fragment, (start, version), &qualified)?;
        let checker = &mut self.emitter.checker;
        let imported = checker.check_fragment(self.package, unit);
        self.imports.extend(imported);
        if !checker.errors.is_empty() {
            let errors = std::mem::take(&mut checker.errors).into_iter();
            return Err(report(
                errors
                    .map(|error| checker.with_original_positions(error))
                    .collect(),
            ));
        }
        let main = checker
            .find_package_object(self.package, FRAGMENT_FUNCTION)
            .unwrap_or_default();
        if uses_command_line {
            let package = checker
                .load_implicit_package(&implicit::command_line_package(fragment, self.count));
            self.emitter
                .initialize_variable(package, implicit::COMMAND_LINE);
        }
        let code = self.emitter.compile_program(main).map_err(report)?;
        let mut packages = self.emitter.checker.packages.iter();
        if packages.any(|package| library::client_version(&package.path).is_some()) {
            self.client_version = Some(version);
        }
        Ok(code)
    }

    /// Whether an earlier fragment has declared the variable `ctx` as a context.
    fn has_context(&self) -> bool {
        let checker = &self.emitter.checker;
        checker
            .find_package_object(self.package, "ctx")
            .is_some_and(|object| {
                let object = &checker.objects[object];
                object.kind == ObjectKind::Global
                    && checker.types.type_name(object.ty, self.package) == "context.Context"
            })
    }

    fn parse(&mut self, text: &str) -> Result<(File, Vec<Statement>), CompileError> {
        let checker = &mut self.emitter.checker;
        let start = checker.next_pos;
        checker.sources.insert(start, text.into());
        checker.next_pos += text.len() as Pos + 1;
        parse_fragment(text, start, &mut checker.next_id)
    }

    /// Returns the version of etcd's client that the fragment gets, and makes its imports agree.
    fn choose_client_version(&self, file: &mut File, fragment: &Fragment) -> usize {
        library::resolve_imports(&mut file.imports);
        let own = file
            .imports
            .iter()
            .find_map(|import| library::client_version(&import.path));
        // A whole file stands by itself.
        let earlier = self
            .client_version
            .filter(|_| own.is_none() || file.package.is_none());
        let default = if fragment.is_typed() {
            TYPED_CLIENT_VERSION
        } else {
            0
        };
        let version = earlier.or(own).unwrap_or(default);
        for import in &mut file.imports {
            import.path = library::with_client_version(&import.path, version).to_owned();
        }
        version
    }

    /// Decides which package each of the `qualified` names belongs to, unless its qualifier is a variable.
    fn resolve_qualifiers(
        &mut self,
        mut file: File,
        fragment: &Fragment,
        (start, version): (Pos, usize),
        qualified: &[(String, String)],
    ) -> Result<FragmentFile, String> {
        let checker = &mut self.emitter.checker;
        let client_path = library::with_client_version(CLIENT_PATH, version);
        let implicit_packages = [implicit::client_package, implicit::values_package]
            .map(|source| checker.load_implicit_package(&source(fragment, client_path)));
        let (mut default_imports, mut own_packages) = (Vec::new(), Vec::new());
        for (qualifier, name) in qualified {
            let declares =
                |package: &usize, name: &str| checker.find_package_object(*package, name).is_some();
            let imported = self.imports.get(qualifier).map(String::as_str);
            if let Some(path) = imported.or_else(|| library::import_path_for_name(qualifier)) {
                let path = library::with_client_version(path, version);
                default_imports.push((qualifier.clone(), path.to_owned()));
            } else if !implicit_packages
                .iter()
                .any(|package| declares(package, qualifier))
            {
                let mut packages = [self.package, implicit_packages[0]].into_iter();
                let package = packages.find(|package| declares(package, name));
                own_packages.extend(package.map(|package| (qualifier.clone(), package)));
            }
        }
        // An article's import list also has the author's own packages, and those of its other blocks.
        let exists = |path: &str| (checker.library)(path).is_some();
        file.imports.retain(|import| {
            let last = import.path.rsplit('/').next().unwrap_or_default();
            let name = import.name.as_ref().map_or(last, |name| &name.text);
            let is_used = qualified.iter().any(|used| used.0 == name);
            exists(&import.path) || is_used && own_packages.iter().all(|own| own.0 != name)
        });
        if let Some(error) =
            package_load_error(&fragment.name, (&fragment.text, start), &file, exists)
        {
            return Err(error);
        }
        Ok(FragmentFile {
            start,
            file,
            default_imports,
            own_packages,
            implicit_packages: implicit_packages.into(),
        })
    }
}

fn fragment_function(statements: Vec<Statement>, start: Pos, end: Pos) -> Declaration {
    Declaration::Func(Function {
        name: Name {
            pos: start,
            text: FRAGMENT_FUNCTION.to_owned(),
        },
        receiver: None,
        type_parameters: Vec::new(),
        signature: Signature::default(),
        body: Some(Block {
            start,
            statements,
            end,
        }),
        span: (start, end),
    })
}

/// Returns the statements for a fragment that has only declarations.
fn generate_calls(file: &File) -> String {
    let declares = |name: &str| {
        file.declarations
            .iter()
            .flat_map(Declaration::names)
            .any(|own| own.text == name)
    };
    let has_init = file.declarations.iter().any(|declaration| {
        matches!(declaration, Declaration::Func(function) if function.name.text == "init")
    });
    if declares("main") {
        return "main()".to_owned();
    }
    let calls = sample_calls(file);
    let note = match calls.is_empty() {
        true if has_init => return String::new(),
        true => notes::NOTHING_TO_CALL.0.to_owned(),
        false => format!("{}{}", notes::SAMPLE_CALLS.0, calls.join("; ")),
    };
    // A watch has to start before the writes.
    format!(
        "println({})\n{}",
        quote(note.as_bytes()),
        calls.join("\nyield_()\n")
    )
}

/// If a typed line is one expression or assignment, makes it print its values.
fn print_results(statements: &mut Vec<Statement>, next_id: &mut u32) {
    let [Statement { pos, kind }] = statements.as_mut_slice() else {
        return;
    };
    let (pos, mut names) = (*pos, Vec::new());
    match kind {
        StatementKind::Expr(value) => {
            *statements = vec![call_statement("follow_", vec![value.clone()], pos, next_id)];
            return;
        }
        StatementKind::Assign(targets, ..) | StatementKind::Define(targets, ..) => {
            for (index, target) in targets.iter_mut().enumerate() {
                let ExprKind::Name(name) = &mut target.kind else {
                    return;
                };
                // A discarded result is printed too, because it may be an error.
                if name == "_" {
                    *name = format!("blank·{pos}·{index}");
                }
                names.push(name.clone());
            }
        }
        StatementKind::Declare(declarations) => {
            if let [Declaration::Var(variables)] = declarations.as_slice()
                && !variables.values.is_empty()
            {
                names.extend(
                    variables
                        .names
                        .iter()
                        .map(|name| name.text.clone())
                        .filter(|name| name != "_"),
                );
            }
        }
        _ => {}
    }
    if !names.is_empty() {
        let values = names
            .into_iter()
            .map(|name| generated_expr(ExprKind::Name(name), pos, next_id))
            .collect();
        statements.push(call_statement("show_", values, pos, next_id));
    }
}

/// Removes the header and the positions from a typed line's errors.
fn strip_positions(errors: &str) -> String {
    let lines = errors
        .lines()
        .filter(|line| *line != ERROR_HEADER)
        .map(|line| {
            let position = line.trim_start_matches("./").strip_prefix(':');
            position
                .and_then(|rest| rest.split_once(": "))
                .map_or(line, |position| position.1)
        });
    lines.collect::<Vec<_>>().join("\n")
}
