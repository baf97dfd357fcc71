//! Decides how an article's blocks of Go run.
//!
//! A program that a later `go run` command names becomes that command's file. Any other program, and
//! any fragment, runs where it stands. This module only looks at text, because the web app loads the
//! compiler on demand.

use crate::{Block, BlockKind};

pub(crate) const DEFAULT_FILE: &str = "main.go";

/// The file that a `go run` command needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GoFile {
    pub name: String,
    pub source: String,
    /// The index of the block that shows the source.
    pub block: usize,
}

fn code_lines(block: &Block) -> impl Iterator<Item = &str> {
    let rows = block.rows.iter().map(|row| row.1.trim());
    rows.filter(|row| !row.is_empty() && !row.starts_with("//") && !row.starts_with("# "))
}

fn starts_declaration(line: &str) -> bool {
    ["package ", "import ", "func ", "var ", "const ", "type "]
        .iter()
        .any(|keyword| line.starts_with(keyword))
}

/// Whether a statement looks like no other language's. Python has `a, b = f()` too.
fn is_distinctly_go(line: &str) -> bool {
    let is_plain_assignment =
        line.contains(" = ") && !line.contains("err") && !line.contains("clientv3");
    line.starts_with(|ch: char| ch.is_ascii_lowercase() || ch == '_')
        && paste::is_go_statement(line)
        && !is_plain_assignment
}

/// Whether a block is Go. Some sites label every block as Go, even commands and their output.
pub(crate) fn is_source(block: &Block) -> bool {
    let BlockKind::Code(language) = &block.kind else {
        return false;
    };
    let first = code_lines(block)
        .find(|line| *line != "...")
        .unwrap_or_default();
    match language.as_str() {
        "go" | "golang" => {
            let is_command = |line: &str| {
                let line = line.trim_start_matches(['.', '/']);
                ["$ ", "etcdctl ", "etcdutl ", "go run "]
                    .iter()
                    .any(|start| line.starts_with(start))
            };
            let starts_call = first
                .split_once('(')
                .is_some_and(|(callee, _)| !callee.contains([' ', ':']));
            let has_go_line = |line: &str| starts_declaration(line) || paste::is_go_statement(line);
            starts_declaration(first)
                || !code_lines(block).any(is_command)
                    && (starts_call
                        || code_lines(block).any(has_go_line)
                        || paste::extract_go_source(&block.text()).is_some())
        }
        // Some generators leave out the language.
        "" if starts_declaration(first) => {
            code_lines(block).any(|line| line.starts_with("func ") || line.contains("clientv3."))
        }
        "" => is_distinctly_go(first),
        _ => first == "package main",
    }
}

/// Whether a row of an article shows that its Go uses etcd's client.
pub(crate) fn mentions_client(row: &str) -> bool {
    [
        "clientv3",
        "concurrency.New",
        "cli.Put(",
        "cli.Get(",
        "cli.Watch(",
    ]
    .iter()
    .any(|sign| row.contains(sign))
}

fn has_main(block: &Block) -> bool {
    is_source(block) && code_lines(block).any(|line| line.starts_with("func main()"))
}

/// Returns a block's text with the closing braces that were lost when it was copied.
fn balanced_source(block: &Block) -> String {
    let mut source = String::new();
    for (_, row) in &block.rows {
        // The row stays, so that line numbers in errors are right.
        if crate::options::strip_marker(row).is_none() {
            source.push_str(row);
        }
        source.push('\n');
    }
    let opened = code_lines(block).filter(|line| line.ends_with('{')).count();
    let closed = code_lines(block).filter(|line| line.starts_with('}'));
    let is_cut_off = opened == closed.count() + 1 && !source.contains(['`']);
    let ends_indented = block
        .rows
        .last()
        .is_some_and(|row| row.1.starts_with([' ', '\t']));
    if is_cut_off && ends_indented {
        source.push_str("}\n");
    }
    source
}

/// Returns the file for a block that runs where it stands.
pub(crate) fn file_for_block(blocks: &[Block], index: usize) -> GoFile {
    let mut source = balanced_source(&blocks[index]);
    let functions = code_lines(&blocks[index])
        .filter_map(|line| Some(line.strip_prefix("func ")?.split_once('(')?.0));
    let is_called_later = |name: &str| {
        let later = blocks[index + 1..].iter().filter(|block| is_source(block));
        let mut lines = later
            .filter(|block| {
                !code_lines(block).any(|line| line.starts_with(&format!("func {name}(")))
            })
            .flat_map(code_lines);
        !name.is_empty() && lines.any(|line| calls(line, name))
    };
    let borrows = !goprogram::is_complete_program(&source)
        && append_later_declarations(&mut source, blocks, index);
    // Only a fragment without statements has its functions called with sample arguments.
    if !has_main(&blocks[index]) && (borrows || functions.into_iter().any(is_called_later)) {
        source.push_str("{} // The article calls these functions itself.\n");
    }
    GoFile {
        name: DEFAULT_FILE.to_owned(),
        source,
        block: index,
    }
}

/// Appends the later blocks that declare what `source` uses, because articles often show a function before
/// its helpers. Returns whether there were any.
fn append_later_declarations(source: &mut String, blocks: &[Block], index: usize) -> bool {
    let has_only_declarations = |block: &&Block| {
        let mut outer = block
            .rows
            .iter()
            .map(|row| row.1.as_str())
            .filter(|row| row.starts_with(char::is_alphabetic));
        is_source(block)
            && !has_main(block)
            && outer.all(|row| row.starts_with("func ") || row.starts_with("type "))
    };
    let mut later: Vec<&Block> = blocks[index + 1..]
        .iter()
        .filter(has_only_declarations)
        .collect();
    let earlier: String = blocks[..index]
        .iter()
        .filter(|block| is_source(block))
        .map(balanced_source)
        .collect();
    let length = source.len();
    while let Some(at) = later
        .iter()
        .position(|block| code_lines(block).any(|line| is_missing(line, source, &earlier)))
    {
        source.push_str(&balanced_source(later.remove(at)));
    }
    source.len() > length
}

/// Whether `line` declares a function, method or type that `source` uses, and that neither it nor the
/// `earlier` code declares.
fn is_missing(line: &str, source: &str, earlier: &str) -> bool {
    let is_shown = |text: &str| source.contains(text) || earlier.contains(text);
    let uses = |text: &str| {
        let mut uses = source.match_indices(text);
        uses.any(|(at, _)| {
            !source[..at].ends_with(|ch: char| ch.is_alphanumeric() || "._".contains(ch))
        })
    };
    let words = line.split(|ch: char| !ch.is_alphanumeric() && ch != '_');
    match words.filter(|word| !word.is_empty()).collect::<Vec<_>>()[..] {
        ["func", _, receiver, name, ..] if line.starts_with("func (") => {
            is_shown(&format!("type {receiver} "))
                && source.contains(&format!(".{name}("))
                && !is_shown(&format!("{receiver}) {name}("))
        }
        ["func", name, ..] if !line.starts_with("func (") => {
            uses(&format!("{name}(")) && !is_shown(&format!("func {name}("))
        }
        ["type", name, ..] => {
            (uses(&format!("{name}{{")) || uses(&format!("*{name})")))
                && !is_shown(&format!("type {name} "))
        }
        _ => false,
    }
}

fn calls(line: &str, name: &str) -> bool {
    line.match_indices(&format!("{name}(")).any(|(at, _)| {
        let before = &line[..at];
        !before.ends_with(char::is_alphanumeric)
            && !["cli.", "client.", "kv."]
                .iter()
                .any(|client| before.ends_with(client))
    })
}

/// Returns the file or directory after `go run`.
pub(crate) fn run_target(line: &str) -> Option<&str> {
    let (before, after) = line.split_once("go run ")?;
    let target = after.split([' ', ';', '\n']).next()?;
    (!before.ends_with(char::is_alphanumeric) && !target.starts_with('-')).then_some(target)
}

/// Returns the program that `go run target` in the block `index` means: the latest one whose first row
/// or introduction names that file, or else the latest one.
pub(crate) fn file_for_command(blocks: &[Block], index: usize, target: &str) -> Option<GoFile> {
    let mut rows = blocks[..=index].iter().flat_map(|block| &block.rows);
    let writes_file = |row: &str| row.contains("cat ") && row.contains('>') && row.contains(target);
    let is_file = target.rsplit('.').next() == Some("go") && !target.contains('*');
    // `go run example.com/tool@latest` runs someone else's program.
    if target.contains('@') || is_file && rows.any(|row| writes_file(&row.1)) {
        return None;
    }
    let name = match is_file {
        true => target.rsplit('/').next()?,
        false => DEFAULT_FILE,
    };
    let programs = || (0..index).rev().filter(|at| has_main(&blocks[*at]));
    let is_named = |at: &usize| {
        let introduction = blocks[..*at].last().and_then(|block| block.rows.last());
        let mut rows = blocks[*at].rows.iter().take(2).chain(introduction);
        rows.any(|row| row.1.contains(name))
    };
    let block = programs().find(is_named).or_else(|| programs().next())?;
    Some(GoFile {
        name: name.to_owned(),
        source: balanced_source(&blocks[block]),
        block,
    })
}

/// Whether a later `go run` command runs the program in the block `index`.
pub(crate) fn is_run_later(blocks: &[Block], index: usize, is_off: impl Fn(usize) -> bool) -> bool {
    let runs_it = |at: usize| {
        let mut targets = blocks[at].rows.iter().filter_map(|row| run_target(&row.1));
        targets.any(|target| {
            file_for_command(blocks, at, target).is_some_and(|file| file.block == index)
        })
    };
    let has_commands = |at: &usize| {
        matches!(blocks[*at].kind, BlockKind::Code(_)) && !is_source(&blocks[*at]) && !is_off(*at)
    };
    (index + 1..blocks.len()).filter(has_commands).any(runs_it)
}

/// Returns the first error, if `go run` printed that the program does not compile.
pub(crate) fn compile_error<'a>(file: &str, output: &'a [String]) -> Option<&'a str> {
    let first = output.iter().find(|row| !row.starts_with("# "))?;
    let is_error = first
        .trim_start_matches("./")
        .starts_with(&format!("{file}:"));
    is_error.then_some(first)
}

/// Returns the panic of a fragment that has used a nil pointer. The article may have left out the code
/// that sets it.
pub(crate) fn missing_setup_panic<'a>(file: &GoFile, output: &'a [String]) -> Option<&'a String> {
    let mut panics = output.iter().filter(|row| row.starts_with("panic: "));
    panics.find(|row| row.contains("nil pointer") && !goprogram::is_complete_program(&file.source))
}

/// Whether the compiler's `errors` are the program's own. They are not if the file is an excerpt, uses what
/// etcdscope lacks, or needs a name from another of the article's `blocks`.
pub(crate) fn real_go_rejects<'a>(
    file: &GoFile,
    errors: &[String],
    blocks: impl Iterator<Item = &'a Block>,
) -> bool {
    let lines = || file.source.lines().map(str::trim);
    let is_omission = |line: &str| {
        let text = line.trim_start_matches(['/', '*', ' ']);
        text.starts_with("...")
            || text.starts_with('…')
            || line.contains("{ ... }")
            || line.contains("省略")
    };
    let is_whole = goprogram::is_complete_program(&file.source) && !lines().any(is_omission);
    let undefined: Vec<&str> = errors
        .iter()
        .filter_map(|error| Some(error.split_once("undefined: ")?.1))
        .collect();
    let mut others = blocks
        .enumerate()
        .filter(|(index, block)| *index != file.block && is_source(block));
    let declares = |line: &str| {
        let name = line.split([' ', '(']).nth(1).unwrap_or_default();
        starts_declaration(line) && undefined.contains(&name)
    };
    is_whole
        && !errors
            .iter()
            .any(|error| error.contains(goprogram::MISSING))
        && !others.any(|(_, block)| code_lines(block).any(declares))
}
