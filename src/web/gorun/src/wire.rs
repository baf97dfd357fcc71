//! What page and programs say to each other, as protobuf: the page reads that already, and another
//! way to read would make it larger for everybody.

use prost::Message;

use super::wish::Flat;
use goprogram::{Heard, Look, ProgramOutput, Shown, Stand, Start, Stretch, Until, Wish};
use units::Release;

/// What the page asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum What {
    /// Answered by a number, or why there is none.
    Start = 0,
    /// Answered by the copy's number.
    Copy = 1,
    /// Answered by what the program then wants.
    GoOn = 2,
    /// The same, once the time of a wish is over.
    Slept = 3,
    /// The same, with an answer.
    Answered = 4,
    /// The same, with why there is none.
    Failed = 5,
    Forget = 6,
    /// Names and texts of programs to begin with; in Chinese if the order has a text.
    Samples = 7,
    /// A text's colours: where each piece ends and which it has.
    Colours = 8,
    /// What is wrong with a program, by its name and text.
    Mistakes = 9,
    /// A text with a `main` below a comment, which stands before it, if it lacks one.
    WithMain = 10,
    /// What a name of Go can go on to be: each name, and how it is declared.
    Names = 11,
    /// A program packed to be run at a real etcd. Its text comes last, behind the members that it
    /// may ask here.
    Home = 12,
}

/// Where a program is to be looked at instead.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct Sight {
    #[prost(uint32, tag = "1")]
    lines: u32,
    #[prost(bool, tag = "2")]
    at: bool,
    #[prost(uint32, tag = "3")]
    routine: u32,
    #[prost(uint32, tag = "4")]
    depth: u32,
}

/// An order about the program of a number.
#[derive(Clone, PartialEq, Message)]
pub struct Order {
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
    /// A status code, or where a program's chance comes from.
    #[prost(int64, tag = "6")]
    pub number: i64,
    /// Name, text and words of a program.
    #[prost(string, repeated, tag = "7")]
    pub texts: Vec<String>,
    #[prost(string, repeated, tag = "8")]
    pub environment: Vec<String>,
    #[prost(bytes = "vec", tag = "9")]
    pub bytes: Vec<u8>,
    #[prost(message, optional, tag = "10")]
    pub sight: Option<Sight>,
    /// The name of the release whose client a program has.
    #[prost(string, tag = "11")]
    pub release: String,
}

/// What is answered.
#[derive(Clone, PartialEq, Message)]
pub struct Answer {
    #[prost(uint32, tag = "1")]
    pub program: u32,
    /// Why there is no program.
    #[prost(string, tag = "2")]
    pub why: String,
    #[prost(message, repeated, tag = "3")]
    pub wishes: Vec<Flat>,
    #[prost(sint32, optional, tag = "4")]
    pub exit: Option<i32>,
    #[prost(uint32, tag = "5")]
    pub lines: u32,
    /// Whether the program goes on by itself, or whether the line was reached.
    #[prost(bool, tag = "6")]
    pub holds: bool,
    #[prost(message, repeated, tag = "7")]
    pub routines: Vec<Routine>,
    #[prost(string, repeated, tag = "8")]
    pub texts: Vec<String>,
    #[prost(uint32, repeated, tag = "9")]
    pub numbers: Vec<u32>,
    /// A file to save.
    #[prost(bytes = "vec", tag = "10")]
    pub bytes: Vec<u8>,
}

/// A goroutine that was seen.
#[derive(Clone, PartialEq, Message)]
pub struct Routine {
    #[prost(uint32, tag = "1")]
    number: u32,
    #[prost(string, tag = "2")]
    waits: String,
    #[prost(uint32, tag = "3")]
    depth: u32,
    /// Functions, then names and texts of variables.
    #[prost(string, repeated, tag = "4")]
    texts: Vec<String>,
    /// The functions' lines, then those of the variables.
    #[prost(uint32, repeated, tag = "5")]
    lines: Vec<u32>,
    /// How many functions there are.
    #[prost(uint32, tag = "6")]
    places: u32,
}

impl Order {
    pub fn start(start: &Start) -> Self {
        let mut texts = vec![start.name.clone(), start.text.clone()];
        texts.extend_from_slice(&start.words);
        Self {
            clock: start.clock,
            number: start.chance.cast_signed(),
            texts,
            environment: start.environment.clone(),
            release: start.release.name().to_owned(),
            ..Self::default()
        }
    }

    /// The release whose client a program has.
    pub fn release(&self) -> Release {
        Release::named(&self.release).unwrap_or_default()
    }

    /// The program to start.
    pub fn program(mut self) -> Start {
        let words = self.texts.split_off(self.texts.len().min(2));
        Start {
            release: self.release(),
            text: self.texts.pop().unwrap_or_default(),
            name: self.texts.pop().unwrap_or_default(),
            words,
            environment: self.environment,
            clock: self.clock,
            chance: self.number.cast_unsigned(),
        }
    }

    pub fn go_on(program: u32, clock: i64, heard: Option<&Heard>) -> Self {
        let mut order = Self {
            what: What::GoOn.into(),
            program,
            clock,
            ..Self::default()
        };
        match heard {
            None => {}
            Some(Heard::Slept(ask)) => (order.what, order.ask) = (What::Slept.into(), *ask),
            Some(Heard::Answered {
                ask,
                answer,
                is_stream,
            }) => {
                (order.ask, order.is_stream) = (*ask, *is_stream);
                match answer {
                    Ok(bytes) => (order.what, order.bytes) = (What::Answered.into(), bytes.clone()),
                    Err((code, why)) => {
                        (order.what, order.number) = (What::Failed.into(), *code);
                        order.texts.push(why.clone());
                    }
                }
            }
        }
        order
    }

    /// Where the program is to be looked at.
    pub fn until(&self) -> Option<Until> {
        self.sight.map(|sight| Until {
            lines: sight.lines,
            at: sight.at.then_some((sight.routine, sight.depth)),
        })
    }

    /// The same order, to look where the program comes to.
    pub fn that_looks(self, until: Until) -> Self {
        let (routine, depth) = until.at.unwrap_or_default();
        let sight = Sight {
            lines: until.lines,
            at: until.at.is_some(),
            routine,
            depth,
        };
        Self {
            sight: Some(sight),
            ..self
        }
    }

    /// What the program heard.
    pub fn heard(mut self) -> Option<Heard> {
        let answer = match self.what() {
            What::Slept => return Some(Heard::Slept(self.ask)),
            What::Answered => Ok(self.bytes),
            What::Failed => Err((self.number, self.texts.pop().unwrap_or_default())),
            _ => return None,
        };
        Some(Heard::Answered {
            ask: self.ask,
            answer,
            is_stream: self.is_stream,
        })
    }
}

impl From<ProgramOutput> for Answer {
    fn from(ProgramOutput { stretch, exit }: ProgramOutput) -> Self {
        let flat = |(after, wish): (u32, Wish)| {
            let mut flat = Flat::from(wish);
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

impl From<Answer> for ProgramOutput {
    fn from(answer: Answer) -> Self {
        let wishes = answer.wishes.into_iter();
        Self {
            stretch: Stretch {
                wishes: wishes.map(|wishe| (wishe.after, wishe.into())).collect(),
                lines: answer.lines,
                goes_on: answer.holds,
            },
            exit: answer.exit,
        }
    }
}

impl From<Look> for Answer {
    fn from(look: Look) -> Self {
        Self {
            lines: look.lines,
            holds: look.reached,
            routines: look.routines.into_iter().map(Into::into).collect(),
            ..Self::default()
        }
    }
}

impl From<Answer> for Look {
    fn from(answer: Answer) -> Self {
        Self {
            lines: answer.lines,
            reached: answer.holds,
            routines: answer.routines.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<Stand> for Routine {
    fn from(stand: Stand) -> Self {
        let places = stand.places.len() as u32;
        let (mut texts, mut lines): (Vec<_>, Vec<_>) = stand.places.into_iter().unzip();
        for value in stand.values {
            texts.extend([value.name, value.text]);
            lines.push(value.line);
        }
        Self {
            number: stand.number,
            waits: stand.waits,
            depth: stand.depth,
            texts,
            lines,
            places,
        }
    }
}

impl From<Routine> for Stand {
    fn from(routine: Routine) -> Self {
        let (mut texts, mut lines) = (routine.texts.into_iter(), routine.lines.into_iter());
        let count = routine.places as usize;
        let places = texts.by_ref().zip(lines.by_ref()).take(count).collect();
        let value = |line| {
            let (name, text) = (texts.next()?, texts.next()?);
            Some(Shown { line, name, text })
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

    fn texts(all: &[&str]) -> Vec<String> {
        all.iter().map(|text| (*text).to_owned()).collect()
    }

    #[test]
    fn each_answer_comes_as_it_was() {
        let routine = Stand {
            number: 7,
            waits: "select".to_owned(),
            depth: 3,
            places: vec![("main.f".to_owned(), 4), ("main.main".to_owned(), 9)],
            values: vec![Shown {
                line: 3,
                name: "x".to_owned(),
                text: "1".to_owned(),
            }],
        };
        let look = Look {
            lines: 5,
            reached: true,
            routines: vec![routine, Stand::default()],
        };
        assert_eq!(Look::from(Answer::from(look.clone())), look);
        let stretch = Stretch {
            wishes: vec![(2, Wish::Close(1)), (3, Wish::Sleep(4, Micros(5)))],
            lines: 6,
            goes_on: true,
        };
        let exit = Some(-1);
        let done = ProgramOutput { stretch, exit };
        let same = ProgramOutput::from(Answer::from(done.clone()));
        assert_eq!((same.stretch, same.exit), (done.stretch, exit));
    }

    #[test]
    fn each_order_comes_as_it_was() {
        let start = Start {
            name: "a.go".to_owned(),
            text: "package main".to_owned(),
            words: texts(&["a.go", "-x"]),
            environment: texts(&["A=1"]),
            clock: -5,
            chance: u64::MAX,
            release: Release::V3_5,
        };
        assert_eq!(Order::start(&start).program(), start);
        let answered = |answer| Heard::Answered {
            ask: 3,
            answer,
            is_stream: true,
        };
        for heard in [
            None,
            Some(Heard::Slept(4)),
            Some(answered(Ok(vec![0, 255]))),
            Some(answered(Err((14, "gone".to_owned())))),
        ] {
            assert_eq!(Order::go_on(1, 2, heard.as_ref()).heard(), heard);
            let at = Some((1, 2));
            let until = Until { lines: 3, at };
            let order = Order::go_on(1, 2, heard.as_ref()).that_looks(until);
            assert_eq!((order.until(), order.heard()), (Some(until), heard));
        }
    }
}
