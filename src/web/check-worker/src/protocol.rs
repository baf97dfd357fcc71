//! The text protocol between the web app and the worker: requests, and the messages sent in reply.

use session::{
    homework::Grade,
    sheet::{Attempt, Outcome, Sheet},
};
use units::Micros;

/// A request from the web app to the worker.
#[derive(Clone, Debug, PartialEq, Eq)]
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
#[derive(Clone, Debug, PartialEq, Eq)]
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
    Graded(Result<Box<Grade>, [String; 2]>),
    /// The results of a lab assignment's experiment.
    Measured(Outcome),
    /// The request was invalid or couldn't be completed. The string is the reason, and may be
    /// empty.
    Failed(String),
}

/// The progress of a running job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InvariantViolation {
    pub time: Micros,
    /// The name of the violated invariant.
    pub invariant: String,
}

/// Splits a message into the whitespace-separated tokens of its first line and the body after that
/// line.
struct MessageParser<'a> {
    tokens: std::str::SplitWhitespace<'a>,
    body: &'a str,
}

impl<'a> MessageParser<'a> {
    fn new(text: &'a str) -> Self {
        let (line, body) = text.split_once('\n').unwrap_or((text, ""));
        let tokens = line.split_whitespace();
        Self { tokens, body }
    }

    fn next_token(&mut self) -> Option<String> {
        self.tokens.next().map(str::to_owned)
    }

    fn next_number(&mut self) -> Option<u64> {
        self.tokens.next()?.parse().ok()
    }

    /// Returns the next of the texts that `encode_texts` wrote.
    fn next_text(&mut self) -> Option<String> {
        let length = usize::try_from(self.next_number()?).ok()?;
        let (text, rest) = self.body.split_at_checked(length)?;
        self.body = rest;
        Some(text.to_owned())
    }
}

/// Encodes a keyword and several texts. The first line lists the texts' lengths.
fn encode_texts(keyword: &str, texts: &[&str]) -> String {
    let lengths: String = texts
        .iter()
        .map(|text| format!(" {}", text.len()))
        .collect();
    format!("{keyword}{lengths}\n{}", texts.concat())
}

/// Maps each byte to the char with the same code point, because the app and the worker exchange
/// only strings.
fn bytes_to_latin1(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

fn latin1_to_bytes(text: &str) -> Option<Vec<u8>> {
    let bytes = text.chars().map(|ch| ch.try_into().ok());
    bytes.collect()
}

impl WorkerRequest {
    /// Encodes the request as a text message.
    pub fn encode(&self) -> String {
        match self {
            Self::Search {
                first_seed: first,
                members,
                disabled_rule: rule,
                faults,
            } => format!("search {first} {members} {faults} {rule}"),
            Self::Check(script) => format!("judge\n{script}"),
            Self::DrawQrCode(link) => format!("draw\n{link}"),
            Self::ValidateLesson(text, database) => {
                format!("prove {}\n{text}{}", text.len(), bytes_to_latin1(database))
            }
            Self::PreviewLesson(text, database) => {
                encode_texts("preview", &[text, &bytes_to_latin1(database)])
            }
            Self::GradeHomework {
                submission,
                lesson,
                database,
            } => encode_texts("grade", &[submission, lesson, &bytes_to_latin1(database)]),
            Self::Measure(sheet, student, attempt) => {
                let Attempt { script, database } = attempt;
                let bytes = bytes_to_latin1(database.as_deref().unwrap_or_default());
                let (sheet, length) = (sheet.name(), script.len());
                format!("measure {sheet} {length}\n{student}\n{script}{bytes}")
            }
            Self::Continue => "on".to_owned(),
        }
    }

    /// Parses a request from a text message. Returns `None` if it is malformed.
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        let mut parser = MessageParser::new(text);
        Some(match parser.next_token()?.as_str() {
            "search" => Self::Search {
                first_seed: parser.next_number()?,
                members: u32::try_from(parser.next_number()?).ok()?,
                faults: parser.next_token()?,
                disabled_rule: parser.next_token().unwrap_or_default(),
            },
            "judge" => Self::Check(parser.body.to_owned()),
            "draw" => Self::DrawQrCode(parser.body.to_owned()),
            "prove" => {
                let length = usize::try_from(parser.next_number()?).ok()?;
                let (text, database) = parser.body.split_at_checked(length)?;
                Self::ValidateLesson(text.to_owned(), latin1_to_bytes(database)?)
            }
            "preview" => {
                Self::PreviewLesson(parser.next_text()?, latin1_to_bytes(&parser.next_text()?)?)
            }
            "grade" => Self::GradeHomework {
                submission: parser.next_text()?,
                lesson: parser.next_text()?,
                database: latin1_to_bytes(&parser.next_text()?)?,
            },
            "measure" => {
                let sheet = Sheet::from_name(&parser.next_token()?)?;
                let length = usize::try_from(parser.next_number()?).ok()?;
                let (student, rest) = parser.body.split_once('\n')?;
                let (script, encoded) = rest.split_at_checked(length)?;
                let database = latin1_to_bytes(encoded).filter(|bytes| !bytes.is_empty());
                let database = database.map(Into::into);
                let script = script.to_owned();
                Self::Measure(sheet, student.to_owned(), Attempt { script, database })
            }
            "on" => Self::Continue,
            _ => return None,
        })
    }
}

impl WorkerMessage {
    /// Encodes the message as text.
    pub fn encode(&self) -> String {
        let progress = |keyword: &str, progress: &Progress| {
            let Progress {
                seeds,
                events,
                remaining_actions: left,
            } = progress;
            let left = left.map_or_else(|| "-".to_owned(), |left| left.to_string());
            format!("{keyword} {seeds} {events} {left}")
        };
        match self {
            Self::Ready => "ready".to_owned(),
            Self::InProgress(current) => progress("at", current),
            Self::NotFound(current) => progress("nothing", current),
            Self::Found(Counterexample {
                seed,
                lines,
                invariant: property,
                english,
                chinese,
                script,
            }) => format!("found {seed} {lines} {property}\n{english}\n{chinese}\n{script}"),
            Self::Passed { time, events } => format!("kept {} {events}", time.0),
            Self::Violated(InvariantViolation {
                time,
                invariant: property,
            }) => format!("broken {} {property}", time.0),
            Self::TooLong => "long".to_owned(),
            Self::QrCode(side, path) => format!("drawn {side}\n{path}"),
            Self::LessonValidated(line, [english, chinese]) => {
                format!("proven {line}\n{english}\n{chinese}")
            }
            Self::LessonPreview(line, messages, transcripts) => {
                let texts: Vec<&str> = messages
                    .iter()
                    .chain(transcripts)
                    .map(String::as_str)
                    .collect();
                encode_texts(&format!("preview {line}"), &texts)
            }
            Self::Graded(Ok(grade)) => encode_texts("graded", &[&grade.to_string()]),
            Self::Graded(Err([english, chinese])) => encode_texts("ungraded", &[english, chinese]),
            Self::Measured(Outcome { measured, hash }) => {
                let line = |run: &Vec<u64>| run.iter().map(|number| format!(" {number}")).collect();
                let lines: Vec<String> = measured.iter().map(line).collect();
                format!("measured {hash}\n{}", lines.join("\n"))
            }
            Self::Failed(reason) => format!("failed\n{reason}"),
        }
    }

    /// Parses a message from text. Returns `None` if it is malformed.
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        let mut parser = MessageParser::new(text);
        let progress = |parser: &mut MessageParser<'_>| {
            Some(Progress {
                seeds: parser.next_number()?,
                events: parser.next_number()?,
                remaining_actions: parser.next_number(),
            })
        };
        Some(match parser.next_token()?.as_str() {
            "ready" => Self::Ready,
            "at" => Self::InProgress(progress(&mut parser)?),
            "nothing" => Self::NotFound(progress(&mut parser)?),
            "found" => {
                let (english, rest) = parser.body.split_once('\n')?;
                let (chinese, script) = rest.split_once('\n')?;
                Self::Found(Counterexample {
                    seed: parser.next_number()?,
                    lines: parser.next_number()?,
                    invariant: parser.next_token()?,
                    english: english.to_owned(),
                    chinese: chinese.to_owned(),
                    script: script.to_owned(),
                })
            }
            "kept" => Self::Passed {
                time: Micros(parser.next_number()?),
                events: parser.next_number()?,
            },
            "broken" => Self::Violated(InvariantViolation {
                time: Micros(parser.next_number()?),
                invariant: parser.next_token()?,
            }),
            "long" => Self::TooLong,
            "drawn" => Self::QrCode(parser.next_number()?, parser.body.to_owned()),
            "proven" => {
                let (english, chinese) = parser.body.split_once('\n')?;
                let reports = [english, chinese].map(str::to_owned);
                Self::LessonValidated(parser.next_number()?, reports)
            }
            "preview" => Self::LessonPreview(
                parser.next_number()?,
                [parser.next_text()?, parser.next_text()?],
                std::iter::from_fn(|| parser.next_text()).collect(),
            ),
            "graded" => Self::Graded(Ok(Grade::parse(&parser.next_text()?)?.into())),
            "ungraded" => Self::Graded(Err([parser.next_text()?, parser.next_text()?])),
            "measured" => {
                let numbers = |line: &str| {
                    line.split_whitespace()
                        .map(|token| token.parse().ok())
                        .collect()
                };
                let measured: Option<Vec<Vec<u64>>> = parser.body.lines().map(numbers).collect();
                Self::Measured(Outcome {
                    measured: measured?,
                    hash: parser.next_number()?,
                })
            }
            "failed" => Self::Failed(parser.body.to_owned()),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::task::TaskKind;

    #[test]
    fn worker_requests_round_trip_through_text() {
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
        assert_eq!(WorkerRequest::decode("dance"), None);
        assert_eq!(WorkerRequest::decode(""), None);
    }

    #[test]
    fn worker_messages_round_trip_through_text() {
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
        assert_eq!(WorkerMessage::decode("found 1"), None);
    }
}
