//! A finished command of etcdctl as the families see it, and lines made of its words.

use crate::{
    Session,
    build_view::newest,
    exchange::{Begun, Exchange},
    scene::Scene,
    shell::Shell,
    view::{Hint, Line, LineKind, Slip},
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
use forms::{Answer, Asked, words::shell as quoted};
use units::Micros;

/// Characters of a line that one would still read before taking it over.
const LINE_MAX: usize = 1_000;

/// One command, with all that is known of it.
pub(super) struct Case<'a> {
    pub(super) session: &'a Session,
    pub(super) scene: &'a Scene,
    pub(super) shell: &'a Shell,
    pub(super) state: &'a State,
    pub(super) program: &'static Program,
    /// All its words, the program's name first if it was typed.
    pub(super) words: &'a [Vec<u8>],
    /// None where there is no such command.
    pub(super) command: Option<Command>,
    /// What stands behind the command's own words.
    pub(super) rest: Vec<Vec<u8>>,
    /// None where they could not be read.
    pub(super) flags: Option<Flags>,
    /// What it printed to standard error.
    pub(super) complaint: String,
    pub(super) out: Vec<&'a str>,
    /// What was typed as its input.
    pub(super) input: Vec<&'a str>,
    pub(super) asked: Vec<&'a Exchange>,
    /// The whole line.
    pub(super) typed: &'a str,
    /// The code that it ended with.
    pub(super) exit: Option<i32>,
}

impl<'a> Case<'a> {
    /// The commands that a line started, oldest first.
    pub(super) fn all(
        session: &'a Session,
        shell: &'a Shell,
        (run, line): (u64, u64),
    ) -> Vec<Self> {
        let scene = &session.scene;
        let begun = scene.begun.iter().filter(|begun| begun.run == run);
        let begun: Vec<&Begun> = begun.map(AsRef::as_ref).collect();
        let own = shell.transcript.from(line);
        let mut own =
            own.take_while(|candidate| candidate.id == line || candidate.kind != LineKind::Command);
        let Some(typed) = own.next().filter(|candidate| candidate.id == line) else {
            return Vec::new();
        };
        let lines: Vec<&Line> = own.collect();
        let one = |(place, each): (usize, &&'a Begun)| {
            // What the next one began behind belongs to that.
            let next = begun[place + 1..].iter().find(|next| next.at > each.at);
            Self::of(session, shell, each, next.copied(), (typed, &lines))
        };
        begun.iter().enumerate().filter_map(one).collect()
    }

    fn of(
        session: &'a Session,
        shell: &'a Shell,
        begun: &'a Begun,
        next: Option<&Begun>,
        (typed, lines): (&'a Line, &[&'a Line]),
    ) -> Option<Self> {
        let scene = &session.scene;
        let (program, words) = ctl::program(scene.release(), &begun.words);
        let named = words.len() < begun.words.len();
        let first = String::from_utf8_lossy(words.first()?).into_owned();
        if !named && !ctl::commands().any(|command| command == first) {
            return None;
        }
        let found = tree::find(program, words).ok();
        let flags = found.as_ref();
        let flags = flags.and_then(|(command, rest)| Flags::parse(&command.all_flags(), rest).ok());
        let (command, rest) = found.unzip();
        let end = next.map_or(u64::MAX, |begun| begun.line);
        let own = lines
            .iter()
            .filter(|line| line.id >= begun.line && line.id < end);
        let of_kind = |kind| {
            let of_kind = own.clone().filter(move |line| line.kind == kind);
            of_kind
                .map(|of_kind| of_kind.text.as_str())
                .collect::<Vec<_>>()
        };
        let input = lines.iter().filter(|line| line.kind == LineKind::Input);
        let until = next.map_or(Micros::MAX, |begun| begun.at);
        let asked = scene.exchanges.from(&(begun.run, 0));
        let asked = asked.take_while(|(key, _)| key.0 == begun.run);
        let asked = asked.filter(|(_, exchange)| exchange.at >= begun.at && exchange.at < until);
        Some(Self {
            session,
            scene,
            shell,
            state: newest(scene)?,
            program,
            words: &begun.words,
            command,
            rest: rest.unwrap_or_default(),
            flags,
            complaint: of_kind(LineKind::Err).join("\n"),
            out: of_kind(LineKind::Out),
            input: input.map(|input| input.text.as_str()).collect(),
            asked: asked.map(|(_, exchange)| exchange.as_ref()).collect(),
            typed: &typed.text,
            exit: typed.did.as_ref().and_then(|did| did.exit),
        })
    }

    /// Its words below the program's; empty for none.
    pub(super) fn path(&self) -> &'static str {
        self.command.map_or("", |command| command.path)
    }

    /// The words that are no flags.
    pub(super) fn args(&self) -> &[Vec<u8>] {
        self.flags.as_ref().map_or(&[], |flag| &flag.args)
    }

    /// One of them as text.
    pub(super) fn arg(&self, place: usize) -> Option<String> {
        let arg = self.args().get(place)?;
        Some(String::from_utf8_lossy(arg).into_owned())
    }

    /// Whether a yes-or-no flag is set.
    pub(super) fn is_set(&self, flag: &str) -> bool {
        let value = self.flags.as_ref().and_then(|flags| flags.value(flag));
        value == Some(&Value::Bool(true))
    }

    /// The newest request, if it was a call.
    pub(super) fn request(&self) -> Option<&'a Request> {
        match &self.asked.last()?.asked {
            Asked::Call(request) => Some(request),
            Asked::Watch(_) | Asked::KeepAlive(_) => None,
        }
    }

    /// The answer to it.
    pub(super) fn response(&self) -> Option<&'a Response> {
        match self.asked.last()?.answer.as_ref()? {
            Ok(Answer::Response(response)) => Some(response),
            Ok(Answer::Message(_)) | Err(_) => None,
        }
    }

    /// Why it was refused.
    pub(super) fn refusal(&self) -> Option<&'a Error> {
        self.asked.last()?.answer.as_ref()?.as_ref().err()
    }

    /// How many keys there were in a range at a revision; none where that is compacted.
    pub(super) fn count(&self, key: &[u8], end: &[u8], revision: i64) -> Option<u64> {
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

    /// Its line with other words.
    pub(super) fn line(&self, words: &[Vec<u8>]) -> Option<String> {
        shown(words)
    }

    /// The same with one word changed.
    pub(super) fn with(&self, place: usize, word: impl Into<Vec<u8>>) -> Option<String> {
        let mut words = self.words.to_vec();
        *words.get_mut(place)? = word.into();
        self.line(&words)
    }

    /// The same with another argument; with none in its place it is left out.
    pub(super) fn with_arg(&self, place: usize, word: Option<&[u8]>) -> Option<Vec<Vec<u8>>> {
        let arg = self.args().get(place)?;
        let at = self.words.iter().rposition(|word| word == arg)?;
        let mut words = self.words.to_vec();
        match word {
            Some(word) => words[at] = word.to_vec(),
            None => drop(words.remove(at)),
        }
        Some(words)
    }

    /// The same with one more flag.
    pub(super) fn and(&self, flag: &str) -> Option<String> {
        self.line(&and(self.words.to_vec(), flag))
    }
}

/// Words with a flag behind them, before what `--` protects.
pub(super) fn and(mut words: Vec<Vec<u8>>, flag: &str) -> Vec<Vec<u8>> {
    let end = words.iter().position(|word| word == b"--");
    words.insert(end.unwrap_or(words.len()), flag.as_bytes().to_vec());
    words
}

/// Words as one types them; none where no shell could.
pub(super) fn shown(words: &[Vec<u8>]) -> Option<String> {
    let words: Result<Vec<String>, _> = words.iter().map(|word| quoted(word)).collect();
    Some(words.ok()?.join(" ")).filter(|text| text.len() <= LINE_MAX)
}

/// A hint with a line.
pub(super) fn told(why: Slip, line: Option<String>) -> Option<Hint> {
    Some(Hint { why, line })
}

/// Bytes as text that can be read.
pub(super) fn text(bytes: &[u8]) -> String {
    crate::visible(&String::from_utf8_lossy(bytes))
}
