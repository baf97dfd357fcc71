//! Collects the facts about a finished etcdctl command that hints need, and builds corrected
//! command lines from its arguments.

use crate::{
    Session,
    analysis::newest_state,
    requests::exchange::{Exchange, StartedProgram},
    scene::Scene,
    terminal::shell::Shell,
    view::{Hint, HintKind, Line, LineKind},
};
use ctl::{
    flags::{Flags, Value},
    table::{Command, Program},
    tree,
};
use etcd::{
    State,
    api::{Error, RangeRequest, Request, Response},
};
use forms::{ClientRequest, ClientResponse, quoting::shell_quote as quoted};
use units::Micros;

/// The maximum length of a suggested command. A user would not read a longer one before running it.
const MAX_SUGGESTION_BYTES: usize = 1_000;

/// One etcdctl or etcdutl invocation, with its arguments, output, requests and session context.
pub(super) struct Invocation<'a> {
    pub(super) session: &'a Session,
    pub(super) scene: &'a Scene,
    pub(super) shell: &'a Shell,
    pub(super) state: &'a State,
    pub(super) program: &'static Program,
    /// All arguments, starting with the program name if it was typed.
    pub(super) argv: &'a [Vec<u8>],
    /// The subcommand that was invoked. `None` if no such subcommand exists.
    pub(super) command: Option<Command>,
    /// The arguments and flags that remain after removing the subcommand's name.
    pub(super) subcommand_args: Vec<Vec<u8>>,
    /// The parsed flags. `None` if they could not be parsed.
    pub(super) flags: Option<Flags>,
    /// The text that the program printed to standard error.
    pub(super) stderr: String,
    pub(super) stdout: Vec<&'a str>,
    /// The lines that were typed as standard input.
    pub(super) stdin: Vec<&'a str>,
    pub(super) exchanges: Vec<&'a Exchange>,
    /// The full command line as typed.
    pub(super) command_line: &'a str,
    /// The exit code of the command line, if it has finished.
    pub(super) exit_code: Option<i32>,
}

impl<'a> Invocation<'a> {
    /// Returns the etcdctl and etcdutl invocations that one command line started, oldest first.
    pub(super) fn all_started_by_command_line(
        session: &'a Session,
        shell: &'a Shell,
        (run, line): (u64, u64),
    ) -> Vec<Self> {
        let scene = &session.scene;
        let begun = scene
            .started_programs
            .iter()
            .filter(|begun| begun.run == run);
        let begun: Vec<&StartedProgram> = begun.map(AsRef::as_ref).collect();
        let transcript_lines = shell.transcript.lines_from(line);
        let mut transcript_lines = transcript_lines
            .take_while(|candidate| candidate.id == line || candidate.kind != LineKind::Command);
        let Some(typed) = transcript_lines
            .next()
            .filter(|candidate| candidate.id == line)
        else {
            return Vec::new();
        };
        let lines: Vec<&Line> = transcript_lines.collect();
        let build = |(index, program): (usize, &&'a StartedProgram)| {
            // Output and requests after the next program's start belong to that program.
            let next = begun[index + 1..]
                .iter()
                .find(|next| next.started_at > program.started_at);
            Self::from_started_program(session, shell, program, next.copied(), (typed, &lines))
        };
        begun.iter().enumerate().filter_map(build).collect()
    }

    fn from_started_program(
        session: &'a Session,
        shell: &'a Shell,
        begun: &'a StartedProgram,
        next: Option<&StartedProgram>,
        (typed, lines): (&'a Line, &[&'a Line]),
    ) -> Option<Self> {
        let scene = &session.scene;
        let (program, words) = ctl::resolve_program(scene.release(), &begun.argv);
        let has_program_name = words.len() < begun.argv.len();
        let first = String::from_utf8_lossy(words.first()?).into_owned();
        if !has_program_name && !ctl::is_bare_command(&first) {
            return None;
        }
        let found = tree::find(program, words).ok();
        let flags = found.as_ref();
        let flags = flags.and_then(|(command, rest)| Flags::parse(command.all_flags(), rest).ok());
        let (command, rest) = found.unzip();
        let end = next.map_or(u64::MAX, |begun| begun.first_output_line);
        let output_lines = lines
            .iter()
            .filter(|line| line.id >= begun.first_output_line && line.id < end);
        let of_kind = |kind| {
            let of_kind = output_lines.clone().filter(move |line| line.kind == kind);
            of_kind
                .map(|of_kind| of_kind.text.as_str())
                .collect::<Vec<_>>()
        };
        let input = lines.iter().filter(|line| line.kind == LineKind::Input);
        let until = next.map_or(Micros::MAX, |begun| begun.started_at);
        let exchanges = scene.exchanges.iter_from(&(begun.run, 0));
        let exchanges = exchanges.take_while(|(key, _)| key.0 == begun.run);
        let exchanges = exchanges.filter(|(_, exchange)| {
            exchange.sent_at >= begun.started_at && exchange.sent_at < until
        });
        Some(Self {
            session,
            scene,
            shell,
            state: newest_state(scene)?,
            program,
            argv: &begun.argv,
            command,
            subcommand_args: rest.unwrap_or_default(),
            flags,
            stderr: of_kind(LineKind::Err).join("\n"),
            stdout: of_kind(LineKind::Out),
            stdin: input.map(|input| input.text.as_str()).collect(),
            exchanges: exchanges.map(|(_, exchange)| exchange.as_ref()).collect(),
            command_line: &typed.text,
            exit_code: typed.did.as_ref().and_then(|did| did.exit),
        })
    }

    /// Returns the subcommand's name, such as `lease grant`, or an empty string if there is none.
    pub(super) fn subcommand_path(&self) -> &'static str {
        self.command.map_or("", |command| command.path)
    }

    /// Returns the positional arguments.
    pub(super) fn args(&self) -> &[Vec<u8>] {
        self.flags.as_ref().map_or(&[], |flag| &flag.args)
    }

    /// Returns the positional argument at `index` as text.
    pub(super) fn arg(&self, index: usize) -> Option<String> {
        let arg = self.args().get(index)?;
        Some(String::from_utf8_lossy(arg).into_owned())
    }

    /// Returns whether a boolean flag is true.
    pub(super) fn is_flag_set(&self, flag: &str) -> bool {
        let value = self.flags.as_ref().and_then(|flags| flags.value(flag));
        value == Some(&Value::Bool(true))
    }

    /// Returns the last request, if it was a unary call.
    pub(super) fn request(&self) -> Option<&'a Request> {
        match &self.exchanges.last()?.request {
            ClientRequest::Call(request) => Some(request),
            ClientRequest::Watch(_) | ClientRequest::KeepAlive(_) => None,
        }
    }

    /// Returns the response to the last request, if that was a successful unary call.
    pub(super) fn response(&self) -> Option<&'a Response> {
        match self.exchanges.last()?.response.as_ref()? {
            Ok(ClientResponse::Response(response)) => Some(response),
            Ok(ClientResponse::Message(_)) | Err(_) => None,
        }
    }

    /// Returns the error of the last request, if it failed.
    pub(super) fn last_error(&self) -> Option<&'a Error> {
        self.exchanges.last()?.response.as_ref()?.as_ref().err()
    }

    /// Returns the number of keys in a range at `revision`, or `None` if that revision cannot be
    /// read, for example after compaction.
    pub(super) fn count_keys(&self, key: &[u8], end: &[u8], revision: i64) -> Option<u64> {
        let request = RangeRequest {
            key: key.to_vec().into(),
            range_end: end.to_vec().into(),
            revision,
            count_only: true,
            ..RangeRequest::default()
        };
        let found = self.state.store.range(&request).ok()?;
        u64::try_from(found.count).ok()
    }

    /// Formats the given arguments as a shell command line. Returns `None` if they cannot be quoted
    /// or the line is too long.
    pub(super) fn format_line(&self, argv: &[Vec<u8>]) -> Option<String> {
        format_command(argv)
    }

    /// Returns the command line with the element of `argv` at `index` replaced.
    pub(super) fn line_with_replaced_arg(
        &self,
        index: usize,
        token: impl Into<Vec<u8>>,
    ) -> Option<String> {
        let mut argv = self.argv.to_vec();
        *argv.get_mut(index)? = token.into();
        self.format_line(&argv)
    }

    /// Returns a copy of `argv` with the positional argument at `index` replaced by `token`, or
    /// removed if `token` is `None`.
    pub(super) fn argv_with_positional_replaced(
        &self,
        index: usize,
        token: Option<&[u8]>,
    ) -> Option<Vec<Vec<u8>>> {
        let arg = self.args().get(index)?;
        let at = self.argv.iter().rposition(|token| token == arg)?;
        let mut argv = self.argv.to_vec();
        match token {
            Some(token) => argv[at] = token.to_vec(),
            None => drop(argv.remove(at)),
        }
        Some(argv)
    }

    /// Returns the command line with `flag` added.
    pub(super) fn line_with_flag(&self, flag: &str) -> Option<String> {
        self.format_line(&insert_flag(self.argv.to_vec(), flag))
    }
}

/// Appends `flag` to the arguments, or inserts it before `--` if that is present.
pub(super) fn insert_flag(mut argv: Vec<Vec<u8>>, flag: &str) -> Vec<Vec<u8>> {
    let end = argv.iter().position(|token| token == b"--");
    argv.insert(end.unwrap_or(argv.len()), flag.as_bytes().to_vec());
    argv
}

/// Quotes and joins arguments into a shell command line. Returns `None` if one cannot be quoted or
/// the line is too long.
pub(super) fn format_command(argv: &[Vec<u8>]) -> Option<String> {
    let argv: Result<Vec<String>, _> = argv.iter().map(|token| quoted(token)).collect();
    Some(argv.ok()?.join(" ")).filter(|text| text.len() <= MAX_SUGGESTION_BYTES)
}

/// Builds a hint with an optional suggested command. Always returns `Some`.
pub(super) fn make_hint(kind: HintKind, line: Option<String>) -> Option<Hint> {
    Some(Hint { why: kind, line })
}

/// Converts bytes to displayable text, making control characters visible.
pub(super) fn display_bytes(bytes: &[u8]) -> String {
    crate::replace_control_chars(&String::from_utf8_lossy(bytes))
}
