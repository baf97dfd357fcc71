//! What page and worker say to each other, as text: an order and what is told of it.

use session::sheet::{Attempt, Outcome, Sheet};
use units::Micros;

/// What a worker is to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Search for a counterexample.
    Search {
        /// The first seed.
        first: u64,
        members: u32,
        /// The rule that is forgotten, by its name; empty for none.
        rule: String,
        /// Faults as `--faults` of the command line takes them.
        faults: String,
    },
    /// Judge a visit, told as a script.
    Judge(String),
    /// Draw a link as a QR code.
    Draw(String),
    /// Prove the text of a lesson, whose members begin with this database if it names one.
    Prove(String, Vec<u8>),
    /// Run a lab sheet's experiment for a student of this name, or judge what they did in its task.
    Measure(Sheet, String, Attempt),
    /// Go on with what was ordered.
    GoOn,
}

/// What a worker tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkerMessage {
    /// It stands and takes orders.
    Ready,
    /// A search or a judge is under way.
    At(Progress),
    /// A search found a counterexample.
    Found(Found),
    /// All worlds of a search kept every property.
    Nothing(Progress),
    /// A visit kept every property.
    Kept {
        /// Virtual time judged.
        time: Micros,
        /// Events judged.
        events: u64,
    },
    /// A visit broke a property.
    Broken(Broken),
    /// A visit has more inputs than a script takes, or a link more letters than a picture.
    TooLong,
    /// A QR code: modules of a side, and the path that draws the dark ones.
    Drawn(u64, String),
    /// What was proven of a lesson, in English and Chinese, or what is wrong with this line of it.
    Proven(u64, [String; 2]),
    /// What a lab sheet's experiment measured.
    Measured(Outcome),
    /// The order makes no sense.
    Failed(String),
}

/// How far a search is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Worlds that kept every property.
    pub seeds: u64,
    /// Events handled.
    pub events: u64,
    /// While a counterexample is shortened: its acts that are left.
    pub left: Option<u64>,
}

/// A counterexample.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The seed of its world.
    pub seed: u64,
    /// Lines that do something.
    pub lines: u64,
    /// The property that it breaks, by name.
    pub property: String,
    /// What exactly is wrong, in English.
    pub english: String,
    /// The same in Chinese: whoever reads it may change the language.
    pub chinese: String,
    /// The counterexample as a script, without notes.
    pub script: String,
}

/// A property that a visit broke.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Broken {
    pub time: Micros,
    /// The property, by name.
    pub property: String,
}

/// The words of a line, then the rest.
struct Words<'a> {
    words: std::str::SplitWhitespace<'a>,
    rest: &'a str,
}

impl<'a> Words<'a> {
    fn of(text: &'a str) -> Self {
        let (line, rest) = text.split_once('\n').unwrap_or((text, ""));
        let words = line.split_whitespace();
        Self { words, rest }
    }

    fn text(&mut self) -> Option<String> {
        self.words.next().map(str::to_owned)
    }

    fn number(&mut self) -> Option<u64> {
        self.words.next()?.parse().ok()
    }
}

/// Bytes as a text, a letter for each: page and worker send each other nothing else.
fn letters(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

fn bytes(letters: &str) -> Option<Vec<u8>> {
    let bytes = letters.chars().map(|letter| letter.try_into().ok());
    bytes.collect()
}

impl Order {
    /// As a text.
    pub fn write(&self) -> String {
        match self {
            Self::Search {
                first,
                members,
                rule,
                faults,
            } => format!("search {first} {members} {faults} {rule}"),
            Self::Judge(script) => format!("judge\n{script}"),
            Self::Draw(link) => format!("draw\n{link}"),
            Self::Prove(text, database) => {
                format!("prove {}\n{text}{}", text.len(), letters(database))
            }
            Self::Measure(sheet, student, attempt) => {
                let Attempt { script, database } = attempt;
                let bytes = letters(database.as_deref().unwrap_or_default());
                let (sheet, length) = (sheet.name(), script.len());
                format!("measure {sheet} {length}\n{student}\n{script}{bytes}")
            }
            Self::GoOn => "on".to_owned(),
        }
    }

    /// From its text.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        let mut words = Words::of(text);
        Some(match words.text()?.as_str() {
            "search" => Self::Search {
                first: words.number()?,
                members: u32::try_from(words.number()?).ok()?,
                faults: words.text()?,
                rule: words.text().unwrap_or_default(),
            },
            "judge" => Self::Judge(words.rest.to_owned()),
            "draw" => Self::Draw(words.rest.to_owned()),
            "prove" => {
                let length = usize::try_from(words.number()?).ok()?;
                let (text, database) = words.rest.split_at_checked(length)?;
                Self::Prove(text.to_owned(), bytes(database)?)
            }
            "measure" => {
                let sheet = Sheet::named(&words.text()?)?;
                let length = usize::try_from(words.number()?).ok()?;
                let (student, rest) = words.rest.split_once('\n')?;
                let (script, letters) = rest.split_at_checked(length)?;
                let database = bytes(letters).filter(|bytes| !bytes.is_empty());
                let database = database.map(Into::into);
                let script = script.to_owned();
                Self::Measure(sheet, student.to_owned(), Attempt { script, database })
            }
            "on" => Self::GoOn,
            _ => return None,
        })
    }
}

impl WorkerMessage {
    /// As a text.
    pub fn write(&self) -> String {
        let progress = |word: &str, progress: &Progress| {
            let Progress {
                seeds,
                events,
                left,
            } = progress;
            let left = left.map_or_else(|| "-".to_owned(), |left| left.to_string());
            format!("{word} {seeds} {events} {left}")
        };
        match self {
            Self::Ready => "ready".to_owned(),
            Self::At(done) => progress("at", done),
            Self::Nothing(done) => progress("nothing", done),
            Self::Found(Found {
                seed,
                lines,
                property,
                english,
                chinese,
                script,
            }) => format!("found {seed} {lines} {property}\n{english}\n{chinese}\n{script}"),
            Self::Kept { time, events } => format!("kept {} {events}", time.0),
            Self::Broken(Broken { time, property }) => format!("broken {} {property}", time.0),
            Self::TooLong => "long".to_owned(),
            Self::Drawn(side, path) => format!("drawn {side}\n{path}"),
            Self::Proven(line, [english, chinese]) => {
                format!("proven {line}\n{english}\n{chinese}")
            }
            Self::Measured(Outcome { measured, hash }) => {
                let line = |run: &Vec<u64>| run.iter().map(|number| format!(" {number}")).collect();
                let lines: Vec<String> = measured.iter().map(line).collect();
                format!("measured {hash}\n{}", lines.join("\n"))
            }
            Self::Failed(why) => format!("failed\n{why}"),
        }
    }

    /// From its text.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        let mut words = Words::of(text);
        let progress = |words: &mut Words<'_>| {
            Some(Progress {
                seeds: words.number()?,
                events: words.number()?,
                left: words.number(),
            })
        };
        Some(match words.text()?.as_str() {
            "ready" => Self::Ready,
            "at" => Self::At(progress(&mut words)?),
            "nothing" => Self::Nothing(progress(&mut words)?),
            "found" => {
                let (english, rest) = words.rest.split_once('\n')?;
                let (chinese, script) = rest.split_once('\n')?;
                Self::Found(Found {
                    seed: words.number()?,
                    lines: words.number()?,
                    property: words.text()?,
                    english: english.to_owned(),
                    chinese: chinese.to_owned(),
                    script: script.to_owned(),
                })
            }
            "kept" => Self::Kept {
                time: Micros(words.number()?),
                events: words.number()?,
            },
            "broken" => Self::Broken(Broken {
                time: Micros(words.number()?),
                property: words.text()?,
            }),
            "long" => Self::TooLong,
            "drawn" => Self::Drawn(words.number()?, words.rest.to_owned()),
            "proven" => {
                let (english, chinese) = words.rest.split_once('\n')?;
                let says = [english, chinese].map(str::to_owned);
                Self::Proven(words.number()?, says)
            }
            "measured" => {
                let numbers = |line: &str| {
                    line.split_whitespace()
                        .map(|word| word.parse().ok())
                        .collect()
                };
                let measured: Option<Vec<Vec<u64>>> = words.rest.lines().map(numbers).collect();
                Self::Measured(Outcome {
                    measured: measured?,
                    hash: words.number()?,
                })
            }
            "failed" => Self::Failed(words.rest.to_owned()),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::task::Kind;

    #[test]
    fn orders_are_read_as_they_were_written() {
        let search = |rule: &str, faults: &str| Order::Search {
            first: 7,
            members: 5,
            rule: rule.to_owned(),
            faults: faults.to_owned(),
        };
        for order in [
            search("", "all"),
            search("check-log-match", "kill,cut"),
            Order::Judge("etcdscope 1\n+1 $ put a 1\n".to_owned()),
            Order::Draw("https://example.org/#v1,abc".to_owned()),
            Order::Prove("title 一\nstep\n".to_owned(), vec![0, 10, 200, 255]),
            Order::Measure(Sheet::Stale, "王 小明".to_owned(), Attempt::default()),
            Order::Measure(
                Sheet::Task(Kind::Backup, None),
                "Ada".to_owned(),
                Attempt {
                    script: "$ put 名 1\nend 1s".to_owned(),
                    database: Some(vec![0, 10, 255].into()),
                },
            ),
            Order::GoOn,
        ] {
            assert_eq!(Order::read(&order.write()), Some(order));
        }
        assert_eq!(Order::read("dance"), None);
        assert_eq!(Order::read(""), None);
    }

    #[test]
    fn what_is_told_is_read_as_it_was_written() {
        let (seeds, events, left) = (3, 1_000, Some(12));
        let at = Progress {
            seeds,
            events,
            left,
        };
        let found = Found {
            seed: 9,
            lines: 4,
            property: "log-matching".to_owned(),
            english: "infra1 and infra2 differ at #9".to_owned(),
            chinese: "infra1 和 infra2 在 #9 不同".to_owned(),
            script: "etcdscope 1\n+1 $ put a 1\n".to_owned(),
        };
        let time = Micros(15_234_567);
        let broken = Broken {
            time,
            property: "log-matching".to_owned(),
        };
        for told in [
            WorkerMessage::Ready,
            WorkerMessage::At(at),
            WorkerMessage::Nothing(Progress { left: None, ..at }),
            WorkerMessage::Found(found),
            WorkerMessage::Kept { time, events },
            WorkerMessage::Broken(broken),
            WorkerMessage::TooLong,
            WorkerMessage::Drawn(21, "M0 0h1v1h-1z".to_owned()),
            WorkerMessage::Measured(Outcome {
                measured: vec![vec![1, 2], vec![3, 4]],
                hash: u64::MAX,
            }),
            WorkerMessage::Failed("no such rule".to_owned()),
        ] {
            assert_eq!(WorkerMessage::read(&told.write()), Some(told));
        }
        assert_eq!(WorkerMessage::read("found 1"), None);
    }
}
