//! Parses a conformance test case into steps. It must not depend on how the steps are run.

use super::{directive::Directive, shell_script};
use units::Release;

/// A parsed conformance test case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    pub title: String,
    /// The area of etcd that the case covers, such as `kv`.
    pub area: String,
    /// The steps, in file order.
    pub steps: Vec<CaseStep>,
    /// Whether the case is a shell script, whose commands the shell parses itself.
    pub typed: bool,
}

/// One command or directive of a test case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaseStep {
    /// The step's line number in the case file, starting at 1.
    pub line: usize,
    /// The command or directive to run.
    pub action: Action,
}

/// The command or directive in one step of a test case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Runs a command and waits for it to exit.
    Run {
        /// The command line, as written in the case file.
        text: String,
        /// The command's standard input.
        stdin: Stdin,
    },
    /// Starts a command in the background.
    Start {
        /// The name by which later steps refer to the command.
        name: String,
        /// The command line, as written in the case file.
        text: String,
        /// The command's initial standard input.
        stdin: Stdin,
    },
    /// A directive: a line that starts with `@`.
    Direct(Directive),
}

/// The standard input of a command in a test case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Stdin {
    /// No input. The command reads end-of-file immediately.
    #[default]
    Empty,
    /// A here-document.
    Text {
        /// The here-document's text as written, including newlines.
        text: String,
        /// Whether variables in the text are expanded.
        expand: bool,
    },
    /// The name of a file to read, such as one created by `@mkfile` or `@mkops`.
    File(String),
}

/// An error in a test case, with its line number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaseError {
    /// The line number in the case file, starting at 1.
    pub line: usize,
    /// The error message.
    pub text: String,
}

impl std::fmt::Display for CaseError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "line {}: {}", self.line, self.text)
    }
}

/// The cluster setup that a test case requires.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CaseSetup {
    /// The etcd release to simulate.
    pub release: Release,
    /// The number of members: 1, 3 or 5.
    pub members: usize,
    /// Extra command-line flags for the etcd servers.
    pub flags: Vec<String>,
    /// Whether the single member serves TLS and requires client certificates.
    pub tls: bool,
    /// The cluster settings from `@world`, for a timed script that must replay to the microsecond.
    pub world: Option<String>,
    /// Whether the case is a shell script, whose commands the shell parses itself.
    pub typed: bool,
}

impl Case {
    /// Parses the text of a case file.
    ///
    /// # Errors
    /// Returns an error for the first line that is not valid case syntax.
    pub fn parse(text: &str) -> Result<Self, CaseError> {
        if text.starts_with(shell_script::SHEBANG) {
            return shell_script::parse(text);
        }
        let mut case = Self::default();
        let mut parser = Parser::default();
        for (index, line) in text.lines().enumerate() {
            if let (0, Some(title)) = (index, line.strip_prefix("# ")) {
                title.clone_into(&mut case.title);
            }
            if let (1, Some(area)) = (index, line.strip_prefix("# area: ")) {
                area.trim().clone_into(&mut case.area);
            }
            case.steps.extend(parser.parse_line(line)?);
        }
        parser.finish()?;
        Ok(case)
    }

    /// Returns whether the case applies to `release`, that is, no `@release` directive restricts it
    /// to another one.
    pub fn applies_to(&self, release: Release) -> bool {
        self.steps.iter().all(|step| match &step.action {
            Action::Direct(Directive::Release(only)) => *only == release,
            _ => true,
        })
    }

    /// Returns whether the case has a `@cut` or `@isolate` directive.
    pub fn cuts_links(&self) -> bool {
        self.steps
            .iter()
            .any(|step| matches!(step.action, Action::Direct(Directive::Cut(_))))
    }

    /// Returns the cluster setup that the case requires, collected from directives anywhere in the
    /// file.
    pub fn setup(&self) -> CaseSetup {
        let mut setup = CaseSetup {
            members: if self.typed { 3 } else { 1 },
            typed: self.typed,
            ..CaseSetup::default()
        };
        for step in &self.steps {
            match &step.action {
                Action::Direct(Directive::Cluster(members)) => setup.members = *members,
                Action::Direct(Directive::World(settings)) => setup.world = Some(settings.clone()),
                Action::Direct(Directive::Tls) => setup.tls = true,
                Action::Direct(Directive::Server(flags)) => setup.flags.extend(flags.clone()),
                Action::Direct(_) | Action::Run { .. } | Action::Start { .. } => {}
            }
        }
        setup
    }
}

/// An incremental parser that reads a test case one line at a time, for example from an interactive
/// prompt.
#[derive(Clone, Debug, Default)]
pub struct Parser {
    line: usize,
    open_here_document: Option<HereDocument>,
}

#[derive(Clone, Debug)]
struct HereDocument {
    step: CaseStep,
    delimiter: String,
    /// Whether the final newline is dropped, as with `<<~`.
    chomp: bool,
    expand: bool,
    body: Vec<String>,
}

impl Parser {
    /// Parses one line and returns the step that it completes, if any.
    ///
    /// # Errors
    /// Fails if the line is not valid case syntax.
    pub fn parse_line(&mut self, line: &str) -> Result<Option<CaseStep>, CaseError> {
        self.line += 1;
        if let Some(open) = &mut self.open_here_document {
            if line != open.delimiter {
                open.body.push(line.to_owned());
                return Ok(None);
            }
            return Ok(self.open_here_document.take().map(HereDocument::into_step));
        }
        if line.trim().is_empty() || line.starts_with('#') {
            return Ok(None);
        }
        let step = |action| CaseStep {
            line: self.line,
            action,
        };
        let error = |text| CaseError {
            line: self.line,
            text,
        };
        if let Some(text) = line.strip_prefix('@') {
            let directive = Directive::parse(text).map_err(error)?;
            return Ok(Some(step(Action::Direct(directive))));
        }
        let (kind, text) = line.split_once(' ').unwrap_or((line, ""));
        let (text, stdin) = split_redirection(text.trim());
        let action = match kind {
            "$" => Action::Run {
                text: text.to_owned(),
                stdin: Stdin::Empty,
            },
            "&" => {
                let (name, text) = text.split_once(' ').ok_or_else(|| {
                    error("expected a name and a command after &, as in: & W etcdctl …".into())
                })?;
                let text = text.trim().to_owned();
                Action::Start {
                    name: name.to_owned(),
                    text,
                    stdin: Stdin::Empty,
                }
            }
            _ => return Err(error(format!("expected $, & or @, found {kind}"))),
        };
        let step = step(action);
        match stdin {
            Redirection::None => Ok(Some(step)),
            Redirection::File(name) => Ok(Some(step.with_stdin(Stdin::File(name)))),
            Redirection::Here {
                delimiter,
                chomp,
                expand,
            } => {
                self.open_here_document = Some(HereDocument {
                    step,
                    delimiter,
                    chomp,
                    expand,
                    body: Vec::new(),
                });
                Ok(None)
            }
        }
    }

    /// Returns the delimiter of the here-document that is still open, if any.
    pub fn pending_delimiter(&self) -> Option<&str> {
        self.open_here_document
            .as_ref()
            .map(|open| open.delimiter.as_str())
    }

    /// Checks that the input is complete.
    ///
    /// # Errors
    /// Fails if a here-document is still open.
    pub fn finish(&self) -> Result<(), CaseError> {
        match self.pending_delimiter() {
            Some(delimiter) => Err(CaseError {
                line: self.line,
                text: format!("unterminated here-document: expected {delimiter}"),
            }),
            None => Ok(()),
        }
    }
}

impl HereDocument {
    fn into_step(self) -> CaseStep {
        let mut text = self.body.join("\n");
        if !self.chomp && !self.body.is_empty() {
            text.push('\n');
        }
        self.step.with_stdin(Stdin::Text {
            text,
            expand: self.expand,
        })
    }
}

impl CaseStep {
    fn with_stdin(mut self, input: Stdin) -> Self {
        match &mut self.action {
            Action::Run { stdin, .. } | Action::Start { stdin, .. } => *stdin = input,
            Action::Direct(_) => {}
        }
        self
    }
}

enum Redirection {
    None,
    File(String),
    Here {
        delimiter: String,
        chomp: bool,
        expand: bool,
    },
}

/// Splits a trailing `<<EOF`, `<<'EOF'`, `<<~EOF` or `< FILE` off a command line.
fn split_redirection(text: &str) -> (&str, Redirection) {
    let is_name = |name: &str, more: &str| {
        !name.is_empty()
            && name
                .chars()
                .all(|c| c.is_alphanumeric() || c == '_' || more.contains(c))
    };
    if let Some((before, after)) = text.rsplit_once("<<") {
        let (chomp, quoted) = match after.strip_prefix('~') {
            Some(rest) => (true, rest),
            None => (false, after),
        };
        let inner = quoted
            .strip_prefix('\'')
            .and_then(|rest| rest.strip_suffix('\''));
        let delimiter = inner.unwrap_or(quoted);
        if before.ends_with(' ') && is_name(delimiter, "") {
            let here = Redirection::Here {
                delimiter: delimiter.to_owned(),
                chomp,
                expand: inner.is_none(),
            };
            return (before.trim_end(), here);
        }
    }
    if let Some((before, after)) = text.rsplit_once('<') {
        let name = after.trim_start();
        if before.ends_with(' ') && is_name(name, ".") {
            return (before.trim_end(), Redirection::File(name.to_owned()));
        }
    }
    (text, Redirection::None)
}

#[cfg(test)]
mod tests {
    use super::{Action, Case, CaseSetup, Directive, Parser, Stdin};

    const SAMPLE: &str = "# a title\n# area: kv\n@cluster 3\n\n$ etcdctl put k <<EOF\nv $X\nEOF\n\
                          & W etcdctl watch  k\n$ etcdctl txn < ops\n@int W\n";

    #[test]
    fn parses_case_into_steps() {
        let case = Case::parse(SAMPLE).expect("the case parses");
        assert_eq!((case.title.as_str(), case.area.as_str()), ("a title", "kv"));
        assert_eq!(
            case.setup(),
            CaseSetup {
                members: 3,
                ..CaseSetup::default()
            }
        );
        let actions: Vec<_> = case.steps.into_iter().map(|s| (s.line, s.action)).collect();
        let run = |text: &str, stdin| Action::Run {
            text: text.into(),
            stdin,
        };
        let text = Stdin::Text {
            text: "v $X\n".into(),
            expand: true,
        };
        assert_eq!(actions[1], (5, run("etcdctl put k", text)));
        assert_eq!(
            actions[3],
            (9, run("etcdctl txn", Stdin::File("ops".into())))
        );
        let (name, text) = ("W".into(), "etcdctl watch  k".into());
        assert_eq!(
            actions[2].1,
            Action::Start {
                name,
                text,
                stdin: Stdin::Empty
            }
        );
    }

    #[test]
    fn only_cut_and_isolate_count_as_cutting_links() {
        let cuts_links = |text| Case::parse(text).expect("the case parses").cuts_links();
        assert!(cuts_links("@cut 1 > 2\n") && cuts_links("#!/bin/bash\n@isolate 1\n"));
        assert!(!cuts_links(SAMPLE) && !cuts_links("@heal\n"));
    }

    #[test]
    fn parses_plain_chomped_and_quoted_here_documents() {
        let table = [
            ("<<EOF", "a\n", true),
            ("<<~EOF", "a", true),
            ("<<'EOF'", "a\n", false),
        ];
        for (operator, text, expand) in table {
            let case =
                Case::parse(&format!("$ cat {operator}\na\nEOF\n")).expect("the case parses");
            let stdin = Stdin::Text {
                text: text.into(),
                expand,
            };
            assert_eq!(
                case.steps[0].action,
                Action::Run {
                    text: "cat".into(),
                    stdin
                },
                "{operator}"
            );
        }
        let empty = Case::parse("$ cat <<EOF\nEOF\n").expect("the case parses");
        let stdin = Stdin::Text {
            text: String::new(),
            expand: true,
        };
        assert_eq!(
            empty.steps[0].action,
            Action::Run {
                text: "cat".into(),
                stdin
            }
        );
    }

    #[test]
    fn parse_errors_include_the_line_number() {
        let table = [
            ("$ a\nput k v\n", "line 2: expected $, & or @, found put"),
            (
                "& W\n",
                "line 1: expected a name and a command after &, as in: & W etcdctl …",
            ),
            ("@nothing\n", "line 1: unknown directive @nothing"),
            (
                "$ cat <<EOF\nx\n",
                "line 2: unterminated here-document: expected EOF",
            ),
        ];
        for (text, expected) in table {
            let error = Case::parse(text).expect_err("the case is invalid");
            assert_eq!(error.to_string(), expected, "{text}");
        }
    }

    #[test]
    fn parser_completes_step_only_after_here_document_ends() {
        let mut parser = Parser::default();
        assert_eq!(parser.parse_line("$ etcdctl put k <<END"), Ok(None));
        assert_eq!(parser.pending_delimiter(), Some("END"));
        assert!(parser.parse_line("END").expect("the line parses").is_some());
        assert_eq!(parser.pending_delimiter(), None);
        let keep = parser
            .parse_line("@keep hash")
            .expect("the line parses")
            .expect("the line completes a step");
        assert!(matches!(keep.action, Action::Direct(Directive::Keep(_))));
    }
}
