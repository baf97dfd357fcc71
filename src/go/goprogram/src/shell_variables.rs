//! Carries variables from one line of the Go shell to the next.
//!
//! Each line is a program of its own. It ends by saving its variables to a file as Go declarations
//! (`keep_variables.go`), and a later line starts with the declarations of those that it mentions.

use gocompiler::{declared_variables, is_valid_statement};

/// The environment variable in which the session names a Go shell's file of variables.
pub const GO_VARIABLES_FILE: &str = "GO_VARIABLES_FILE";

pub(super) const KEEP_VARIABLES_SOURCE: &str = include_str!("keep_variables.go");

/// The packages that `KEEP_VARIABLES_SOURCE` uses.
pub(super) const KEEP_VARIABLES_IMPORTS: [&str; 5] =
    ["reflect", "rpctypes", "strconv", "strings", "time"];

/// The body of `main` for a line that declares or uses variables.
pub(super) struct Body {
    pub text: String,
    /// The names of the variables in it.
    pub names: Vec<String>,
}

fn name_of(declaration: &str) -> &str {
    declaration.split(' ').nth(1).unwrap_or_default()
}

/// Returns the declarations in `saved` of the variables that `line` may use.
pub(super) fn select_declarations(saved: &str, line: &str) -> String {
    let is_mentioned = |name: &str| {
        line.split(|ch: char| !ch.is_alphanumeric() && ch != '_')
            .any(|word| word == name)
    };
    let mentioned = saved
        .lines()
        .filter(|declaration| is_mentioned(name_of(declaration)));
    mentioned
        .flat_map(|declaration| [declaration, "\n"])
        .collect()
}

/// Returns the statement that saves these variables.
fn keep_call(names: &[String]) -> String {
    let pointers: String = names
        .iter()
        .map(|name| format!("{name:?}: &{name}, "))
        .collect();
    let order: String = names.iter().map(|name| format!(", {name:?}")).collect();
    format!("keep_(map[string]any{{{pointers}}}{order})")
}

/// Splits a single assignment to plain names into those names, its operator and its value.
fn split_assignment(line: &str) -> Option<(Vec<&str>, &str, &str)> {
    let (left, value) = line.split_once('=')?;
    let declared = left.strip_suffix(':').or_else(|| left.strip_prefix("var "));
    let names: Vec<&str> = declared.unwrap_or(left).split(',').map(str::trim).collect();
    let is_name =
        |name: &&str| !name.is_empty() && name.chars().all(|ch| ch.is_alphanumeric() || ch == '_');
    let operator = if declared.is_some() { ":=" } else { "=" };
    (names.iter().all(is_name) && is_valid_statement(&format!("f({value})")))
        .then_some((names, operator, value))
}

/// Returns the code that runs `line` after the `saved` declarations, or `None` if the line has nothing to
/// do with variables. Unless `prints_result` is set, an expression runs as a statement.
pub(super) fn build_body(saved: &str, line: &str, prints_result: bool) -> Option<Body> {
    let saved_names: Vec<String> = saved.lines().map(|line| name_of(line).to_owned()).collect();
    let mut names = saved_names.clone();
    let (statement, results) = if let Some((targets, operator, value)) = split_assignment(line) {
        let is_new = |name: &&str| *name != "_" && !saved_names.iter().any(|saved| saved == name);
        let declares = operator == ":="
            || targets.iter().any(is_new)
            || targets.iter().all(|name| *name == "_");
        names.extend(
            targets
                .iter()
                .filter(|name| is_new(name))
                .map(|name| (*name).to_owned()),
        );
        // A discarded result is printed too, because it may be an error.
        let targets = targets.iter().enumerate().map(|(index, name)| match *name {
            "_" if declares => format!("blank{index}_"),
            _ => (*name).to_owned(),
        });
        let mut targets: Vec<String> = targets.collect();
        let statement = format!(
            "{} {} {value}",
            targets.join(", "),
            if declares { ":=" } else { "=" }
        );
        targets.retain(|name| name != "_");
        (statement, targets.join(", "))
    } else if prints_result && is_valid_statement(&format!("f({line})")) {
        (
            format!("results_ := collect_({line})"),
            "results_...".to_owned(),
        )
    } else {
        let declared = declared_variables(line).into_iter();
        names.extend(declared.filter(|name| name != "_" && !saved_names.contains(name)));
        (line.to_owned(), String::new())
    };
    let uses: String = saved_names
        .iter()
        .map(|name| format!("_ = {name}\n"))
        .collect();
    let text = format!(
        "{saved}{uses}{{\n{statement}\n{}\nsaid({results})\n}}",
        keep_call(&names)
    );
    (!names.is_empty()).then_some(Body { text, names })
}
