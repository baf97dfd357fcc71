//! The protocol between the web app and the worker: requests, and the messages sent in reply.

use serde::{Deserialize, Serialize};
use session::{
    homework::Grade,
    sheet::{Attempt, Outcome, Sheet},
};
use units::Micros;

/// A request from the web app to the worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkerRequest {
    /// Searches random simulations for one that violates an invariant.
    Search {
        /// The seed at which the search starts.
        first_seed: u64,
        members: u32,
        /// The name of the Raft safety rule to turn off, or empty for none.
        disabled_rule: String,
        /// The faults to inject, in the syntax of the CLI's `--faults`.
        faults: String,
    },
    /// Replays a session, given as a script, and checks its invariants.
    Check(String),
    /// Encodes this link as a QR code.
    DrawQrCode(String),
    /// Validates a lesson file. The bytes are the members' initial database, if the lesson names
    /// one.
    ValidateLesson(String, Vec<u8>),
    /// Validates a lesson like `ValidateLesson`, and also returns what its steps print.
    PreviewLesson(String, Vec<u8>),
    /// Replays a homework submission.
    GradeHomework {
        submission: String,
        /// The text of the built-in lesson that the submission names. Empty for a custom lesson.
        lesson: String,
        /// The snapshot that the lesson starts from. Empty if it has none.
        database: Vec<u8>,
    },
    /// A request to run the experiment of a lab assignment (`Sheet`) for the named student, or to
    /// grade the student's attempt at the assignment's challenge.
    Measure(Sheet, String, Attempt),
    /// Continues the current job for another time slice.
    Continue,
}

/// A message from the worker to the web app.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkerMessage {
    /// The worker has started and accepts requests.
    Ready,
    /// The job is still running.
    InProgress(Progress),
    /// A search found a counterexample.
    Found(Counterexample),
    /// A search finished without finding a violation.
    NotFound(Progress),
    /// The session violated no invariant.
    Passed {
        /// The virtual time up to which the session was checked.
        #[serde(with = "MicrosDef")]
        time: Micros,
        /// The number of events that were checked.
        events: u64,
    },
    /// The session violated an invariant.
    Violated(InvariantViolation),
    /// The session has too many inputs for a script, or the link is too long for a QR code.
    TooLong,
    /// A QR code: the number of modules per side, and the SVG path of the dark modules.
    QrCode(u64, String),
    /// The result of validating a lesson: the line number of the error, or 0 on success, and the
    /// error or summary in English and Chinese.
    LessonValidated(u64, [String; 2]),
    /// The result of validating a lesson, as in `LessonValidated`, and the terminal's text for each
    /// step that could be played.
    /// For a valid lesson, the messages are its warnings, one per line.
    LessonPreview(u64, [String; 2], Vec<String>),
    /// The grade of homework, or the error in English and Chinese.
    Graded(#[serde(with = "grade_text")] Result<Box<Grade>, [String; 2]>),
    /// The results of a lab assignment's experiment.
    Measured(Outcome),
    /// The request was invalid or couldn't be completed. The string is the reason, and may be
    /// empty.
    Failed(String),
}

/// The progress of a running job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The number of seeds searched without a violation, or the number of completed runs of an
    /// experiment.
    pub seeds: u64,
    /// The number of simulation events processed.
    pub events: u64,
    /// The number of actions left in the counterexample while it is being shrunk, and `None`
    /// otherwise.
    pub remaining_actions: Option<u64>,
}

/// A simulation run that violates an invariant, as found by a search.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The seed of the simulation.
    pub seed: u64,
    /// The number of script lines that perform an action.
    pub lines: u64,
    /// The name of the violated invariant.
    pub invariant: String,
    /// The description of the violation, in English.
    pub english: String,
    /// The description of the violation, in Chinese. Both are sent because the user may switch
    /// languages.
    pub chinese: String,
    /// The script that reproduces the violation, without its leading comments.
    pub script: String,
}

/// An invariant that a session violated, and the virtual time of the violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvariantViolation {
    #[serde(with = "MicrosDef")]
    pub time: Micros,
    /// The name of the violated invariant.
    pub invariant: String,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Micros")]
struct MicrosDef(u64);

/// A grade travels in the form that homework files have, so that it equals a recorded grade.
mod grade_text {
    use serde::{Deserialize as _, Deserializer, Serialize as _, Serializer, de::Error as _};

    use super::Grade;

    type Graded = Result<Box<Grade>, [String; 2]>;

    pub(super) fn serialize<S: Serializer>(graded: &Graded, output: S) -> Result<S::Ok, S::Error> {
        graded.as_ref().map(ToString::to_string).serialize(output)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<Graded, D::Error> {
        Ok(match Result::<String, _>::deserialize(input)? {
            Ok(text) => Ok(Grade::parse(&text)
                .ok_or_else(|| D::Error::custom("invalid grade"))?
                .into()),
            Err(messages) => Err(messages),
        })
    }
}

impl WorkerRequest {
    pub fn encode(&self) -> Vec<u8> {
        postcard::to_vec(self).unwrap_or_default()
    }

    /// Returns `None` if the request is malformed.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

impl WorkerMessage {
    pub fn encode(&self) -> Vec<u8> {
        postcard::to_vec(self).unwrap_or_default()
    }

    /// Returns `None` if the message is malformed.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::task::TaskKind;

    #[test]
    fn worker_requests_round_trip() {
        let search = |rule: &str, faults: &str| WorkerRequest::Search {
            first_seed: 7,
            members: 5,
            disabled_rule: rule.to_owned(),
            faults: faults.to_owned(),
        };
        for request in [
            search("", "all"),
            search("check-log-match", "kill,cut"),
            WorkerRequest::Check("etcdscope 1\n+1 $ put a 1\n".to_owned()),
            WorkerRequest::DrawQrCode("https://example.org/#v1,abc".to_owned()),
            WorkerRequest::ValidateLesson("title 一\nstep\n".to_owned(), vec![0, 10, 200, 255]),
            WorkerRequest::Measure(Sheet::Stale, "王 小明".to_owned(), Attempt::default()),
            WorkerRequest::Measure(
                Sheet::Task(TaskKind::Backup, None),
                "Ada".to_owned(),
                Attempt {
                    script: "$ put 名 1\nend 1s".to_owned(),
                    database: Some(vec![0, 10, 255].into()),
                },
            ),
            WorkerRequest::PreviewLesson("title 一\n".to_owned(), vec![0, 200]),
            WorkerRequest::GradeHomework {
                submission: "name 王\n".to_owned(),
                lesson: String::new(),
                database: vec![10, 255],
            },
            WorkerRequest::Continue,
        ] {
            assert_eq!(WorkerRequest::decode(&request.encode()), Some(request));
        }
        assert_eq!(WorkerRequest::decode(b"dance"), None);
        assert_eq!(WorkerRequest::decode(b""), None);
    }

    #[test]
    fn worker_messages_round_trip() {
        let (seeds, events, left) = (3, 1_000, Some(12));
        let progress = Progress {
            seeds,
            events,
            remaining_actions: left,
        };
        let found = Counterexample {
            seed: 9,
            lines: 4,
            invariant: "log-matching".to_owned(),
            english: "infra1 and infra2 differ at #9".to_owned(),
            chinese: "infra1 和 infra2 在 #9 不同".to_owned(),
            script: "etcdscope 1\n+1 $ put a 1\n".to_owned(),
        };
        let time = Micros(15_234_567);
        let violation = InvariantViolation {
            time,
            invariant: "log-matching".to_owned(),
        };
        for message in [
            WorkerMessage::Ready,
            WorkerMessage::InProgress(progress),
            WorkerMessage::NotFound(Progress {
                remaining_actions: None,
                ..progress
            }),
            WorkerMessage::Found(found),
            WorkerMessage::Passed { time, events },
            WorkerMessage::Violated(violation),
            WorkerMessage::TooLong,
            WorkerMessage::QrCode(21, "M0 0h1v1h-1z".to_owned()),
            WorkerMessage::Measured(Outcome {
                measured: vec![vec![1, 2], vec![3, 4]],
                hash: u64::MAX,
            }),
            WorkerMessage::LessonPreview(
                3,
                ["no".to_owned(), "不".to_owned()],
                vec!["$ a\nb".to_owned(), String::new()],
            ),
            WorkerMessage::Graded(Ok(Grade::parse("title One\nzh 一\nsteps 10\n")
                .expect("a grade")
                .into())),
            WorkerMessage::Graded(Err(["no".to_owned(), "不".to_owned()])),
            WorkerMessage::Failed("no such rule".to_owned()),
        ] {
            assert_eq!(WorkerMessage::decode(&message.encode()), Some(message));
        }
        assert_eq!(WorkerMessage::decode(b"found 1"), None);
    }
}
