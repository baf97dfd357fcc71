//! The released [`Recording`] and [`SavedSession`], as conversions of [`Script`]. They are frozen, so they
//! omit the kinds of input that [`Action`] omits.

use bytes::Bytes;

use crate::{
    Action, Borrowed, Session,
    inputs::format::initial_format,
    script::{
        Dialect, Fork, InputKeyword, Playback, Playhead, RecordedHash, Script, ScriptBranch,
        ScriptError, ScriptInput, ScriptTime, Style,
    },
    words,
};
use etcd::AutoCompaction;
use sim::{Config, Settings};
use units::{InputFormat, Micros};

/// A [`Script`] without its later settings, the exact format of each input, and the kinds of input that
/// [`Action`] omits.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `Script`")]
pub struct Recording {
    /// The cluster settings.
    pub config: Config,
    pub dialect: Dialect,
    /// The recording's branches. Each branch except the first forks from an earlier one.
    pub branches: Vec<Branch>,
    /// The position of the playhead. `None` means the end of the last branch.
    pub looks: Option<Playhead>,
    /// Text that only the web app interprets, such as a question for the user who opens a link, or
    /// UI state saved with the session.
    pub selection: String,
    /// The state hash at the playhead, if the script contains one.
    pub hash: Option<RecordedHash>,
}

/// One branch of a recording: a sequence of inputs and an end time.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `ScriptBranch`")]
pub struct Branch {
    pub name: String,
    /// The point at which this branch forks from its parent. `None` for the first branch.
    pub fork: Option<Fork>,
    pub inputs: Vec<Input>,
    /// The time at which the branch ends.
    pub end: ScriptTime,
}

#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `ScriptInput`")]
pub struct Input {
    pub place: ScriptTime,
    /// The user's action. It is never an action that only advances time or moves the playhead.
    pub action: Action,
    /// Whether the input was recorded in script version 4 or earlier, and must behave as it did in
    /// that version.
    pub legacy: bool,
}

impl Recording {
    fn from_script(script: &Script) -> Self {
        let convert_input = |recorded: &ScriptInput| {
            Some(Input {
                place: recorded.place,
                action: Action::from_input(recorded.input.clone())?,
                legacy: recorded.format.is_legacy(),
            })
        };
        let branches = script.branches.iter().map(|branch| Branch {
            name: branch.name.clone(),
            fork: branch.fork,
            inputs: branch.inputs.iter().filter_map(convert_input).collect(),
            end: branch.end,
        });
        Self {
            config: script.settings.config.clone(),
            dialect: script.dialect,
            branches: branches.collect(),
            looks: script.playhead,
            selection: script.selection.clone(),
            hash: script.hash,
        }
    }

    fn convert(&self) -> Script {
        let settings = Settings::from(self.config.clone());
        let current = initial_format(&settings);
        let convert_input = |input: &Input| {
            let format = if input.legacy {
                InputFormat::V4
            } else {
                current
            };
            Some(ScriptInput {
                place: input.place,
                input: input.action.clone().into_input(format)?,
                format,
            })
        };
        let branches = self.branches.iter().map(|branch| ScriptBranch {
            name: branch.name.clone(),
            fork: branch.fork,
            inputs: branch.inputs.iter().filter_map(convert_input).collect(),
            end: branch.end,
        });
        Script {
            settings,
            dialect: self.dialect,
            branches: branches.collect(),
            playhead: self.looks,
            selection: self.selection.clone(),
            hash: self.hash,
        }
    }

    /// See [`Script::parse`].
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        Script::parse(text).map(|script| Self::from_script(&script))
    }

    /// Formats the recording as a script. Inputs since version 5 become inputs of the current version,
    /// and automatic compaction is off.
    pub fn to_script(&self, style: Style) -> String {
        self.convert().to_text(style)
    }

    /// See [`Script::borrowed_files`].
    pub fn borrowed_files(&self) -> impl Iterator<Item = &Borrowed> {
        let inputs = self.branches.iter().flat_map(|branch| &branch.inputs);
        inputs.filter_map(|input| match &input.action {
            Action::Borrow(file) => Some(file),
            _ => None,
        })
    }

    /// See [`Script::supply_file`].
    pub fn supply_file(&mut self, file: &Bytes) -> bool {
        let mut script = self.convert();
        let is_accepted = script.supply_file(file);
        *self = Self::from_script(&script);
        is_accepted
    }

    /// See [`Script::with_files_inlined`].
    #[must_use]
    pub fn with_files_inlined(self) -> Self {
        Self::from_script(&self.convert().with_files_inlined())
    }

    /// See [`Script::command_count`].
    pub fn command_count(&self) -> usize {
        self.convert().command_count()
    }

    /// See [`Script::playhead_time`].
    pub fn playhead_time(&self) -> Micros {
        self.convert().playhead_time()
    }
}

/// A [`Script`] that can lend a [`Recording`]. Unlike the recording, it keeps every input.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `Script`")]
pub struct SavedSession {
    script: Script,
    recording: Recording,
}

impl SavedSession {
    fn from_script(script: Script) -> Self {
        let recording = Recording::from_script(&script);
        Self { script, recording }
    }

    /// Combines a recording with the automatic compaction of its cluster.
    #[must_use]
    pub fn new(recording: Recording, auto_compaction: AutoCompaction) -> Self {
        let mut script = recording.convert();
        script.settings.auto_compaction = auto_compaction;
        Self { script, recording }
    }

    /// See [`Script::parse`].
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        Script::parse(text).map(Self::from_script)
    }

    pub const fn auto_compaction(&self) -> AutoCompaction {
        self.script.settings.auto_compaction
    }

    pub const fn recording(&self) -> &Recording {
        &self.recording
    }

    #[must_use]
    pub fn with_selection(self, selection: &str) -> Self {
        Self::from_script(self.script.with_selection(selection))
    }

    #[must_use]
    pub fn with_files_inlined(self) -> Self {
        Self::from_script(self.script.with_files_inlined())
    }

    pub fn to_script(&self, style: Style) -> String {
        self.script.to_text(style)
    }
}

impl Session {
    #[deprecated(note = "use `to_script`")]
    pub fn save(&self) -> Option<SavedSession> {
        self.to_script().map(SavedSession::from_script)
    }

    #[deprecated(note = "use `to_script`")]
    pub fn to_recording(&self) -> Option<Recording> {
        self.to_script().as_ref().map(Recording::from_script)
    }
}

impl Playback {
    #[deprecated(note = "use `script`")]
    pub fn recording(&self) -> &Recording {
        self.released
            .get_or_init(|| Recording::from_script(self.script()))
    }
}

words! {
    /// The keyword that identifies the kind of an input. It follows the time and the shell name on
    /// a script line.
    #[deprecated(note = "it omits the kinds of input that `Action` omits")]
    Keyword {
        Line "$",
        /// A quoted command line, used if the command has control characters or trailing
        /// whitespace.
        Type "type",
        Input "input",
        Interrupt "^C",
        EndOfInput "^D",
        Signal "signal",
        Open "open",
        OpenGo "open-go",
        Close "close",
        Endpoint "endpoint",
        File "file",
        /// A file that the user must supply to replay the script.
        Borrow "borrow",
        /// A command that is already split into arguments.
        Run "run",
        /// An action on a gRPC call by a real program connected to the simulator.
        Outside "outside",
        Fault "sim",
    }
}

impl Keyword {
    /// Returns the script keyword for an action, or `None` if the action is not an input.
    pub fn for_action(action: &Action) -> Option<Self> {
        let input = action.clone().into_input(InputFormat::default())?;
        Self::named(InputKeyword::for_input(&input).word())
    }
}
