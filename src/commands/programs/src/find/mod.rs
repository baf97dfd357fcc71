//! `find`, which walks directory trees and evaluates an expression for each path.

mod parser;
mod printf;

use super::{
    Command, Work, finishes_immediately, glob, lossy_text,
    paths::{WalkedPath, last_component, to_post_order, walk_tree},
    run_to_completion, strerror,
};
use units::{Entry, Micros};

/// A `find` expression, evaluated from left to right with short-circuiting.
#[derive(Debug)]
enum Expression {
    And(Vec<Self>),
    Or(Vec<Self>),
    Not(Box<Self>),
    Test(Test),
}

/// A numeric argument of `find`: `+N` for more than N, `-N` for less than N, or `N` for exactly N.
#[derive(Clone, Copy, Debug)]
struct NumericTest {
    sign: u8,
    count: u64,
}

impl NumericTest {
    const fn matches(self, value: u64) -> bool {
        match self.sign {
            b'+' => value > self.count,
            b'-' => value < self.count,
            _ => value == self.count,
        }
    }
}

/// A test or action that `find` applies to each path.
#[derive(Debug)]
enum Test {
    Name {
        pattern: Vec<u8>,
        ignore_case: bool,
    },
    Path {
        pattern: Vec<u8>,
        ignore_case: bool,
    },
    /// The `-type` test, with the accepted file type letters.
    Type(Vec<u8>),
    AgeDays(NumericTest),
    AgeMinutes(NumericTest),
    Newer(Micros),
    Size(NumericTest, u64),
    Empty,
    /// The `-perm` test: a prefix and the mode bits. The prefix is `-` for all of the bits, `/` for
    /// any of them, and `=` for an exact match.
    Permissions(u8, u16),
    Constant(bool),
    Print(u8),
    Printf(Vec<u8>),
    Delete,
    Prune,
    Quit,
    /// The `-exec` action. The command runs once per path, or, if `batched` (`-exec … {} +`), once
    /// at the end with all the collected `paths`.
    Exec {
        argv: Vec<Vec<u8>>,
        batched: bool,
        paths: Vec<Vec<u8>>,
    },
}

/// The options that control the traversal: `-mindepth`, `-maxdepth` and `-depth`.
#[derive(Debug, Default)]
struct WalkOptions {
    min_depth: usize,
    max_depth: Option<usize>,
    /// Whether to visit a directory after its contents, as `-depth` does.
    post_order: bool,
}

/// The state of a `find` traversal from one starting path.
struct Search<'a, 'b> {
    work: &'a mut Work<'b>,
    /// The starting path of the traversal.
    root: &'a [u8],
    status: u8,
    pruned: bool,
    quits: bool,
    /// Whether an `-exec` command for the current path could not finish immediately and was queued
    /// for the shell to run later. If so, the remaining actions for that path are queued too.
    deferred: bool,
}

/// Implements `find [PATH…] [EXPRESSION]`.
pub(super) fn find(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let starts_expression = |bytes: &Vec<u8>| {
        (bytes.starts_with(b"-") && bytes.len() > 1) || bytes == b"(" || bytes == b"!"
    };
    let count = args
        .iter()
        .position(starts_expression)
        .unwrap_or(args.len());
    let (paths, tokens) = args.split_at(count);
    let (mut expression, walk_options) = match parser::parse_expression(work, tokens) {
        Ok(read) => read,
        Err(text) => {
            work.print_error("find", &text);
            return 1;
        }
    };
    let current_dir = [b".".to_vec()];
    let mut status = 0;
    for path in if paths.is_empty() {
        &current_dir
    } else {
        paths
    } {
        if let Err(error) = work.files.entry(path) {
            work.print_error(
                "find",
                &format!("‘{}’: {}", lossy_text(path), strerror(error)),
            );
            status = 1;
            continue;
        }
        let mut search = Search {
            work,
            root: path,
            status: 0,
            pruned: false,
            quits: false,
            deferred: false,
        };
        search.walk_root(&walk_options, &mut expression);
        status |= search.status;
        if search.quits {
            break;
        }
    }
    status | run_batched_commands(work, &mut expression)
}

impl Search<'_, '_> {
    fn walk_root(&mut self, options: &WalkOptions, expression: &mut Expression) {
        let mut items = walk_tree(self.work.files, self.root);
        items.retain(|item| {
            options
                .max_depth
                .is_none_or(|max_depth| item.depth <= max_depth)
        });
        if options.post_order {
            items = to_post_order(items);
        }
        // Paths deeper than this are skipped until the walk leaves the pruned directory.
        let mut pruned_depth = usize::MAX;
        for item in items {
            if item.depth > pruned_depth {
                continue;
            }
            pruned_depth = usize::MAX;
            if item.depth < options.min_depth {
                continue;
            }
            // An earlier action may have removed the path.
            if !self.work.files.exists(&item.path) {
                let text = format!("‘{}’: No such file or directory", lossy_text(&item.path));
                self.work.print_error("find", &text);
                self.status = 1;
                continue;
            }
            (self.pruned, self.deferred) = (false, false);
            self.evaluate(expression, &item);
            if self.pruned && item.is_directory && !options.post_order {
                pruned_depth = item.depth;
            }
            if self.quits {
                return;
            }
        }
    }

    fn evaluate(&mut self, expression: &mut Expression, item: &WalkedPath) -> bool {
        match expression {
            Expression::And(operands) => operands
                .iter_mut()
                .all(|expression| self.evaluate(expression, item)),
            Expression::Or(operands) => operands
                .iter_mut()
                .any(|expression| self.evaluate(expression, item)),
            Expression::Not(expression) => !self.evaluate(expression, item),
            Expression::Test(test) => !self.quits && self.evaluate_test(test, item),
        }
    }

    fn evaluate_test(&mut self, test: &mut Test, item: &WalkedPath) -> bool {
        let path = &item.path;
        let files = &self.work.files;
        let modified = files.modified(path).unwrap_or_default();
        let age = files.clock().since(modified).as_secs();
        let entry = files.entry(path).unwrap_or(Entry::Folder);
        let matches_glob = |pattern: &[u8], text: &[u8], ignore_case: bool| {
            if ignore_case {
                return glob::matches_glob(
                    &pattern.to_ascii_lowercase(),
                    &text.to_ascii_lowercase(),
                );
            }
            glob::matches_glob(pattern, text)
        };
        match test {
            Test::Name {
                pattern,
                ignore_case,
            } => return matches_glob(pattern, last_component(path), *ignore_case),
            Test::Path {
                pattern,
                ignore_case,
            } => return matches_glob(pattern, path, *ignore_case),
            Test::Type(types) => {
                return types.contains(if item.is_directory { &b'd' } else { &b'f' });
            }
            Test::AgeDays(amount) => return amount.matches(age / 86_400),
            // For `-mmin -N`, compare the exact age. The other forms round the age up to whole
            // minutes.
            Test::AgeMinutes(amount) if amount.sign == b'-' => return age < amount.count * 60,
            Test::AgeMinutes(amount) => return amount.matches(age.div_ceil(60)),
            Test::Newer(than) => return modified > *than,
            Test::Size(amount, unit) => {
                let size = match entry {
                    Entry::Folder => super::size::BLOCK_BYTES,
                    Entry::File(bytes) => bytes.len(),
                };
                return amount.matches((size as u64).div_ceil(*unit));
            }
            Test::Empty => {
                return match entry {
                    Entry::Folder => files.list(path).is_ok_and(|names| names.is_empty()),
                    Entry::File(bytes) => bytes.is_empty(),
                };
            }
            Test::Permissions(sign, bits) => {
                let mode = files.mode(path).unwrap_or_default();
                return match sign {
                    b'-' => mode & *bits == *bits,
                    b'/' => *bits == 0 || mode & *bits > 0,
                    _ => mode == *bits,
                };
            }
            Test::Constant(value) => return *value,
            Test::Print(end) => self.print([path, &[*end][..]].concat()),
            Test::Printf(format) => {
                let limit = crate::Limit::exceeded_by_format(format);
                self.work.reached_limit = self.work.reached_limit.or(limit);
                let text = printf::format_path(self.work.files, self.root, item, format);
                self.print(text);
            }
            Test::Delete => return self.delete(item),
            Test::Prune => self.pruned = true,
            Test::Quit => self.quits = true,
            Test::Exec {
                paths,
                batched: true,
                ..
            } => paths.push(path.clone()),
            Test::Exec { argv, .. } => {
                let substitute = |arg: &Vec<u8>| substitute_path(arg, path);
                let argv: Vec<Vec<u8>> = argv.iter().map(substitute).collect();
                return self.exec(argv);
            }
        }
        true
    }

    /// Prints `text`. If an earlier `-exec` command for this path was queued for the shell, queues
    /// the output behind that command instead.
    fn print(&mut self, text: Vec<u8>) {
        if self.deferred {
            self.defer_command_to_shell(vec![b"printf".to_vec(), b"%s".to_vec(), text]);
        } else {
            self.work.out.extend(text);
        }
    }

    fn exec(&mut self, argv: Vec<Vec<u8>>) -> bool {
        if !self.deferred && finishes_immediately(&argv) {
            return run_to_completion(self.work, &argv) == 0;
        }
        self.defer_command_to_shell(argv);
        true
    }

    /// Defers a command to the shell. If a command for a path fails, the shell skips that path's
    /// remaining commands.
    fn defer_command_to_shell(&mut self, argv: Vec<Vec<u8>>) {
        let follows = std::mem::replace(&mut self.deferred, true);
        self.work.defer_command(argv, false, follows);
    }

    fn delete(&mut self, item: &WalkedPath) -> bool {
        if item.path == b"." {
            return true;
        }
        if self.deferred {
            let argv = [&b"rm"[..], b"-d", &item.path].map(<[u8]>::to_vec);
            self.defer_command_to_shell(argv.to_vec());
            return true;
        }
        let files = &mut self.work.files;
        let removed = if item.is_directory {
            files.remove_dir(&item.path)
        } else {
            files.remove(&item.path)
        };
        if let Err(error) = removed {
            let text = format!(
                "cannot delete ‘{}’: {}",
                lossy_text(&item.path),
                strerror(error)
            );
            self.work.print_error("find", &text);
            self.status = 1;
        }
        removed.is_ok()
    }
}

/// Replaces every `{}` in `arg` with `path`.
fn substitute_path(arg: &[u8], path: &[u8]) -> Vec<u8> {
    let (mut text, mut rest) = (Vec::new(), arg);
    while let Some(at) = rest.windows(2).position(|bytes| bytes == b"{}") {
        text.extend_from_slice(&rest[..at]);
        text.extend_from_slice(path);
        rest = &rest[at + 2..];
    }
    text.extend_from_slice(rest);
    text
}

/// Runs each `-exec ... {} +` command once with all of its collected paths, and returns the exit
/// status.
fn run_batched_commands(work: &mut Work<'_>, expression: &mut Expression) -> u8 {
    match expression {
        Expression::And(operands) | Expression::Or(operands) => {
            operands.iter_mut().fold(0, |status, expression| {
                status | run_batched_commands(work, expression)
            })
        }
        Expression::Not(expression) => run_batched_commands(work, expression),
        Expression::Test(Test::Exec {
            argv,
            batched: true,
            paths,
        }) if !paths.is_empty() => {
            let argv: Vec<Vec<u8>> = argv.drain(..).chain(paths.drain(..)).collect();
            if finishes_immediately(&argv) && work.commands.is_empty() {
                return u8::from(run_to_completion(work, &argv) != 0);
            }
            work.defer_command(argv, true, false);
            0
        }
        Expression::Test(_) => 0,
    }
}

impl Work<'_> {
    /// Queues a command for this program's caller to run later. The command's output will be
    /// inserted after what the program has printed so far.
    fn defer_command(&mut self, argv: Vec<Vec<u8>>, counts: bool, follows: bool) {
        let at = self.out.len();
        self.commands.push(Command {
            words: argv,
            at,
            counts,
            follows,
        });
    }
}
