//! The stages of a step, and the keywords that describe them. A stage is one screen of the Learn
//! view: a caption, and what happens when the reader presses its button.

use super::{
    CaptionCondition, Dependencies, Highlight, LessonErrorKind, LessonLine, Picture, SourceLine,
    Text,
};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stage {
    pub title: Text,
    pub says: Vec<Text>,
    /// The main diagram of the stage.
    pub picture: Picture,
    pub highlights: Vec<Highlight>,
    /// A custom label for the button, instead of "Run" or "Next".
    pub button: Option<Text>,
    pub actions: Vec<StageAction>,
    /// The condition at which the simulation pauses and the next stage's caption appears.
    pub until: Until,
    pub pace: Pace,
    /// Whether the simulation keeps running while the caption is shown.
    pub flows: bool,
    pub conditions: Vec<CaptionCondition>,
    pub dependencies: Dependencies,
    pub at: SourceLine,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StageAction {
    Run(LessonLine),
    /// Makes a member the endpoint of a shell. `None` is the first shell.
    Connect {
        shell: Option<String>,
        member: String,
    },
    /// Sends Ctrl-C to this shell.
    Interrupt(String),
    Close(String),
}

/// The cluster condition that ends a stage (one captioned screen of a guided lesson). It is checked
/// only after the stage's last action has started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Until {
    /// All commands have ended, and nothing is in flight.
    #[default]
    Settled,
    /// Nothing is in flight. A command may still wait.
    Quiet,
    /// The lease `$LEASE` has this many seconds left.
    LeaseLeft(u64),
    /// The lease `$LEASE` has expired or been revoked.
    Expired,
    /// A follower has waited for most of its election timeout.
    Silence,
    /// A vote request is halfway to a voter.
    VoteRequest,
    /// There is exactly one leader, and it has a quorum.
    Elected,
    /// All members are running and have applied every committed entry.
    CaughtUp,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    Slow,
    #[default]
    Normal,
    Fast,
}

impl Stage {
    pub fn runs_commands(&self) -> bool {
        self.actions
            .iter()
            .any(|action| matches!(action, StageAction::Run(_)))
    }

    /// Returns whether pressing the button runs the simulation, instead of only showing the next
    /// caption.
    pub fn has_playback(&self) -> bool {
        !self.actions.is_empty() || self.until != Until::Settled
    }

    /// Parses a stage line other than a text or a `$` command. Returns `false` if the keyword is
    /// not handled here.
    pub(super) fn parse_line(
        &mut self,
        keyword: &str,
        rest: &str,
        at: SourceLine,
    ) -> Result<bool, LessonErrorKind> {
        let tokens: Vec<&str> = rest.split_whitespace().collect();
        match (keyword, &tokens[..]) {
            ("show", ["store"]) => self.picture = Picture::Store,
            ("show", ["cluster"]) => self.picture = Picture::Cluster,
            ("show", _) => return Err(LessonErrorKind::Form("show store, show cluster")),
            ("pace", ["slow"]) => self.pace = Pace::Slow,
            ("pace", ["fast"]) => self.pace = Pace::Fast,
            ("pace", _) => return Err(LessonErrorKind::Form("pace slow, pace fast")),
            ("time", ["flows"]) => self.flows = true,
            ("time", _) => return Err(LessonErrorKind::Time),
            ("depends", _) => self.dependencies.parse_line(rest)?,
            ("highlight", _) => self.highlights.push(Highlight::parse(rest, at)?),
            ("until", _) => {
                self.until = parse_until(&tokens).ok_or(LessonErrorKind::Form(UNTIL_USAGE))?;
            }
            ("connect" | "interrupt" | "close", _) => {
                self.actions.push(parse_action(keyword, rest)?);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Returns the text field that a line starting with `keyword` sets. For `say`, this is a new
    /// paragraph if `append` is set, or else the last paragraph.
    pub(super) fn text_field_for_keyword(
        &mut self,
        keyword: &str,
        append: bool,
    ) -> Result<&mut Text, LessonErrorKind> {
        match keyword {
            "title" => Ok(&mut self.title),
            "button" => Ok(self.button.get_or_insert_default()),
            "label" => {
                let last = self.highlights.last_mut();
                Ok(&mut last.ok_or(LessonErrorKind::NoHighlight)?.label)
            }
            "say" => {
                self.says.extend(append.then(Text::default));
                self.says.last_mut().ok_or(LessonErrorKind::Text)
            }
            _ => Err(LessonErrorKind::Keyword(keyword.to_owned())),
        }
    }
}

const UNTIL_USAGE: &str =
    "until quiet, lease-left 6, expired, silence, vote-request, elected, caught-up";

fn parse_until(tokens: &[&str]) -> Option<Until> {
    Some(match *tokens {
        ["quiet"] => Until::Quiet,
        ["lease-left", seconds] => Until::LeaseLeft(seconds.parse().ok()?),
        ["expired"] => Until::Expired,
        ["silence"] => Until::Silence,
        ["vote-request"] => Until::VoteRequest,
        ["elected"] => Until::Elected,
        ["caught-up"] => Until::CaughtUp,
        _ => return None,
    })
}

fn parse_action(keyword: &str, text: &str) -> Result<StageAction, LessonErrorKind> {
    let (shell, rest) = split_shell_prefix(text)?;
    match (keyword, shell, rest) {
        ("connect", _, "") => Err(LessonErrorKind::Form(
            "connect infra2, connect [client] infra2",
        )),
        ("connect", shell, member) => Ok(StageAction::Connect {
            shell,
            member: member.to_owned(),
        }),
        ("interrupt", Some(shell), "") => Ok(StageAction::Interrupt(shell)),
        ("close", Some(shell), "") => Ok(StageAction::Close(shell)),
        _ => Err(LessonErrorKind::Form(
            "interrupt [watcher], close [watcher]",
        )),
    }
}

/// Splits an optional `[shell]` prefix from `text`. Returns the shell name and the rest.
pub(super) fn split_shell_prefix(text: &str) -> Result<(Option<String>, &str), LessonErrorKind> {
    match text.strip_prefix('[').map(|text| text.split_once(']')) {
        None => Ok((None, text)),
        Some(Some((shell, rest))) => Ok((Some(shell.to_owned()), rest.trim())),
        Some(None) => Err(LessonErrorKind::ShellName),
    }
}
