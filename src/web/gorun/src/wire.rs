//! The messages between the web app and the Go runner. They use protobuf because the app already
//! includes a protobuf codec, and a second format would increase every user's download.

use prost::Message;

use super::io_request::WireIoRequest;
use goprogram::{
    Breakpoint, DebugSnapshot, ExecutionBatch, Fragment, GoroutineSnapshot, HostRequest,
    ProgramInput, ProgramOutput, ProgramSpec, VariableSnapshot,
};
use units::Release;

/// The kind of request that the web app sends to the Go runner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum What {
    /// Compiles and starts a program. The response has its ID, or the compile error. A fragment continues
    /// in a copy of `program`.
    Start = 0,
    /// Clones a running program. The response has the clone's ID.
    Copy = 1,
    /// Resumes a program. The response has the I/O requests that it then makes.
    GoOn = 2,
    /// Resumes a program after one of its sleeps has ended.
    Slept = 3,
    /// Resumes a program with the response to one of its requests.
    Answered = 4,
    /// Resumes a program with the error for one of its requests.
    Failed = 5,
    Forget = 6,
    /// Lists the names and sources of the sample programs. They are in Chinese if the request's
    /// `texts` is not empty.
    Samples = 7,
    /// Highlights source code. The response has the end offset and color of each token span.
    Colours = 8,
    /// Returns the compile errors of a program, given its file name, its source and the earlier fragments.
    Mistakes = 9,
    /// Clones a program, and selects the fragment `ask` in the clone, whose ID the response has.
    SelectFragment = 10,
    /// Lists the completions of a Go name, each with its declaration.
    Names = 11,
    /// Exports a program as a zip file that runs against a real etcd. `texts` holds a note for the
    /// user, the comment for a generated `main`, the simulated members' endpoints, and finally the source.
    Home = 12,
    /// Lists the members that can follow a dot, each with its type. `number` is the offset after the dot.
    Members = 13,
}

/// The breakpoint at which to capture a debug snapshot of a program. This is the protobuf form of
/// `Breakpoint`.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct InspectPoint {
    #[prost(uint32, tag = "1")]
    lines: u32,
    #[prost(bool, tag = "2")]
    at: bool,
    #[prost(uint32, tag = "3")]
    routine: u32,
    #[prost(uint32, tag = "4")]
    depth: u32,
}

/// A request from the web app to the Go runner. `what` determines which other fields are used.
#[derive(Clone, PartialEq, Message)]
pub struct GoRequest {
    #[prost(enumeration = "What", tag = "1")]
    pub what: i32,
    #[prost(uint32, tag = "2")]
    pub program: u32,
    #[prost(int64, tag = "3")]
    pub clock: i64,
    #[prost(uint32, tag = "4")]
    pub ask: u32,
    #[prost(bool, tag = "5")]
    pub is_stream: bool,
    /// The status code of a failed request, or the RNG seed of a program to start.
    #[prost(int64, tag = "6")]
    pub number: i64,
    /// The string arguments. To start a program: its file name, source and command-line arguments.
    #[prost(string, repeated, tag = "7")]
    pub texts: Vec<String>,
    #[prost(string, repeated, tag = "8")]
    pub environment: Vec<String>,
    #[prost(bytes = "vec", tag = "9")]
    pub bytes: Vec<u8>,
    #[prost(message, optional, tag = "10")]
    pub sight: Option<InspectPoint>,
    /// The name of the etcd release whose Go client the program uses.
    #[prost(string, tag = "11")]
    pub release: String,
    /// The source lines at which `sight` may pause. Empty stands for all.
    #[prost(uint32, repeated, tag = "12")]
    pub source_lines: Vec<u32>,
    #[prost(message, repeated, tag = "13")]
    pub fragments: Vec<Fragment>,
    /// The numbers of the fragments whose jobs were killed.
    #[prost(uint32, repeated, tag = "14")]
    pub stopped: Vec<u32>,
}

/// The Go runner's response to a request from the web app.
#[derive(Clone, PartialEq, Message)]
pub struct GoResponse {
    #[prost(uint32, tag = "1")]
    pub program: u32,
    /// The compile error, if the program couldn't be started.
    #[prost(string, tag = "2")]
    pub why: String,
    #[prost(message, repeated, tag = "3")]
    pub wishes: Vec<WireIoRequest>,
    #[prost(sint32, optional, tag = "4")]
    pub exit: Option<i32>,
    #[prost(uint32, tag = "5")]
    pub lines: u32,
    /// After resuming, whether the program can continue without input. After inspecting, whether
    /// the requested line was reached.
    #[prost(bool, tag = "6")]
    pub holds: bool,
    #[prost(message, repeated, tag = "7")]
    pub routines: Vec<WireGoroutine>,
    #[prost(string, repeated, tag = "8")]
    pub texts: Vec<String>,
    #[prost(uint32, repeated, tag = "9")]
    pub numbers: Vec<u32>,
    /// The contents of the exported zip file.
    #[prost(bytes = "vec", tag = "10")]
    pub bytes: Vec<u8>,
}

/// A goroutine's call stack and variables, flattened for protobuf.
#[derive(Clone, PartialEq, Message)]
pub struct WireGoroutine {
    #[prost(uint32, tag = "1")]
    number: u32,
    #[prost(string, tag = "2")]
    waits: String,
    #[prost(uint32, tag = "3")]
    depth: u32,
    /// The function names of the stack frames, followed by the name and value of each variable.
    #[prost(string, repeated, tag = "4")]
    texts: Vec<String>,
    /// The line numbers of the stack frames, followed by those of the variables' declarations.
    #[prost(uint32, repeated, tag = "5")]
    lines: Vec<u32>,
    /// The number of stack frames.
    #[prost(uint32, tag = "6")]
    places: u32,
}

impl GoRequest {
    pub fn start(start: &ProgramSpec) -> Self {
        let mut texts = vec![start.name.clone(), start.text.clone()];
        texts.extend_from_slice(&start.words);
        Self {
            clock: start.clock,
            number: start.chance.cast_signed(),
            texts,
            environment: start.environment.clone(),
            release: start.release.name().to_owned(),
            fragments: start.fragments.to_vec(),
            ..Self::default()
        }
    }

    /// Returns the etcd release whose Go client the program uses, or the default if the name is
    /// unknown.
    pub fn release(&self) -> Release {
        Release::from_name(&self.release).unwrap_or_default()
    }

    /// Converts a start request into the description of the program to start.
    pub fn into_program_spec(mut self) -> ProgramSpec {
        let args = self.texts.split_off(self.texts.len().min(2));
        ProgramSpec {
            release: self.release(),
            text: self.texts.pop().unwrap_or_default(),
            name: self.texts.pop().unwrap_or_default(),
            words: args,
            environment: self.environment,
            clock: self.clock,
            chance: self.number.cast_unsigned(),
            fragments: self.fragments.into(),
        }
    }

    pub fn resume(program: u32, clock: i64, input: Option<&ProgramInput>) -> Self {
        let mut request = Self {
            what: What::GoOn.into(),
            program,
            clock,
            ..Self::default()
        };
        match input {
            None => {}
            Some(ProgramInput::Slept(id)) => {
                (request.what, request.ask) = (What::Slept.into(), *id);
            }
            Some(ProgramInput::Answered {
                ask: id,
                answer,
                is_stream,
            }) => {
                (request.ask, request.is_stream) = (*id, *is_stream);
                match answer {
                    Ok(bytes) => {
                        (request.what, request.bytes) = (What::Answered.into(), bytes.clone());
                    }
                    Err((code, message)) => {
                        (request.what, request.number) = (What::Failed.into(), *code);
                        request.texts.push(message.clone());
                    }
                }
            }
        }
        request
    }

    /// Returns the point at which to inspect the program, or `None` if the request just resumes it.
    pub fn inspect_point(&self) -> Option<Breakpoint> {
        self.sight.map(|point| Breakpoint {
            lines: point.lines,
            at: point.at.then_some((point.routine, point.depth)),
        })
    }

    /// Turns a resume request into one that inspects the program at `until`.
    pub fn with_inspect_point(self, until: Breakpoint) -> Self {
        let (routine, depth) = until.at.unwrap_or_default();
        let point = InspectPoint {
            lines: until.lines,
            at: until.at.is_some(),
            routine,
            depth,
        };
        Self {
            sight: Some(point),
            ..self
        }
    }

    /// Returns the input that this request delivers to the program, if any: the end of a sleep, a
    /// response or an error.
    pub fn into_input(mut self) -> Option<ProgramInput> {
        let answer = match self.what() {
            What::Slept => return Some(ProgramInput::Slept(self.ask)),
            What::Answered => Ok(self.bytes),
            What::Failed => Err((self.number, self.texts.pop().unwrap_or_default())),
            _ => return None,
        };
        Some(ProgramInput::Answered {
            ask: self.ask,
            answer,
            is_stream: self.is_stream,
        })
    }
}

impl From<ProgramOutput> for GoResponse {
    fn from(ProgramOutput { stretch, exit }: ProgramOutput) -> Self {
        let flat = |(after, request): (u32, HostRequest)| {
            let mut flat = WireIoRequest::from(request);
            flat.after = after;
            flat
        };
        Self {
            wishes: stretch.wishes.into_iter().map(flat).collect(),
            lines: stretch.lines,
            holds: stretch.goes_on,
            exit,
            ..Self::default()
        }
    }
}

impl From<GoResponse> for ProgramOutput {
    fn from(response: GoResponse) -> Self {
        let wishes = response.wishes.into_iter();
        Self {
            stretch: ExecutionBatch {
                wishes: wishes
                    .map(|request| (request.after, request.into()))
                    .collect(),
                lines: response.lines,
                goes_on: response.holds,
            },
            exit: response.exit,
        }
    }
}

impl From<DebugSnapshot> for GoResponse {
    fn from(look: DebugSnapshot) -> Self {
        Self {
            lines: look.lines,
            holds: look.reached,
            routines: look.routines.into_iter().map(Into::into).collect(),
            ..Self::default()
        }
    }
}

impl From<GoResponse> for DebugSnapshot {
    fn from(response: GoResponse) -> Self {
        Self {
            lines: response.lines,
            reached: response.holds,
            routines: response.routines.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<GoroutineSnapshot> for WireGoroutine {
    fn from(goroutine: GoroutineSnapshot) -> Self {
        let places = goroutine.places.len() as u32;
        let (mut texts, mut lines): (Vec<_>, Vec<_>) = goroutine.places.into_iter().unzip();
        for value in goroutine.values {
            texts.extend([value.name, value.text]);
            lines.push(value.line);
        }
        Self {
            number: goroutine.number,
            waits: goroutine.waits,
            depth: goroutine.depth,
            texts,
            lines,
            places,
        }
    }
}

impl From<WireGoroutine> for GoroutineSnapshot {
    fn from(routine: WireGoroutine) -> Self {
        let (mut texts, mut lines) = (routine.texts.into_iter(), routine.lines.into_iter());
        let count = routine.places as usize;
        let places = texts.by_ref().zip(lines.by_ref()).take(count).collect();
        let value = |line| {
            let (name, text) = (texts.next()?, texts.next()?);
            Some(VariableSnapshot { line, name, text })
        };
        Self {
            number: routine.number,
            waits: routine.waits,
            depth: routine.depth,
            places,
            values: lines.map_while(value).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::Micros;

    fn to_strings(all: &[&str]) -> Vec<String> {
        all.iter().map(|text| (*text).to_owned()).collect()
    }

    #[test]
    fn responses_round_trip_through_wire_format() {
        let routine = GoroutineSnapshot {
            number: 7,
            waits: "select".to_owned(),
            depth: 3,
            places: vec![("main.f".to_owned(), 4), ("main.main".to_owned(), 9)],
            values: vec![VariableSnapshot {
                line: 3,
                name: "x".to_owned(),
                text: "1".to_owned(),
            }],
        };
        let look = DebugSnapshot {
            lines: 5,
            reached: true,
            routines: vec![routine, GoroutineSnapshot::default()],
        };
        assert_eq!(DebugSnapshot::from(GoResponse::from(look.clone())), look);
        let stretch = ExecutionBatch {
            wishes: vec![
                (2, HostRequest::Close(1)),
                (3, HostRequest::Sleep(4, Micros(5))),
            ],
            lines: 6,
            goes_on: true,
        };
        let exit = Some(-1);
        let output = ProgramOutput { stretch, exit };
        let decoded = ProgramOutput::from(GoResponse::from(output.clone()));
        assert_eq!((decoded.stretch, decoded.exit), (output.stretch, exit));
    }

    #[test]
    fn requests_round_trip_through_wire_format() {
        let start = ProgramSpec {
            name: "a.go".to_owned(),
            text: "package main".to_owned(),
            words: to_strings(&["a.go", "-x"]),
            environment: to_strings(&["A=1"]),
            clock: -5,
            chance: u64::MAX,
            release: Release::V3_5,
            fragments: vec![Fragment {
                lease: 7,
                ..Fragment::default()
            }]
            .into(),
        };
        assert_eq!(GoRequest::start(&start).into_program_spec(), start);
        let answered = |answer| ProgramInput::Answered {
            ask: 3,
            answer,
            is_stream: true,
        };
        for input in [
            None,
            Some(ProgramInput::Slept(4)),
            Some(answered(Ok(vec![0, 255]))),
            Some(answered(Err((14, "gone".to_owned())))),
        ] {
            assert_eq!(GoRequest::resume(1, 2, input.as_ref()).into_input(), input);
            let at = Some((1, 2));
            let until = Breakpoint { lines: 3, at };
            let request = GoRequest::resume(1, 2, input.as_ref()).with_inspect_point(until);
            assert_eq!(
                (request.inspect_point(), request.into_input()),
                (Some(until), input)
            );
        }
    }
}
