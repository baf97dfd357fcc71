//! `date`: what the wall clocks of this world show, and other moments as GNU's program reads them.
//! The zone is UTC.

mod words;

pub(super) use words::moment;

use units::Micros;

use super::{Outcome, calendar::written, shown};

/// What a moment is written as.
const USUAL: &str = "%a %b %e %H:%M:%S %Z %Y";

/// `-I` and `--rfc-3339` with how much they show.
fn precise(name: &str, precision: &str) -> Option<&'static str> {
    Some(match (name, precision) {
        ("I", "" | "date") | ("3339", "date") => "%Y-%m-%d",
        ("I", "hours") => "%Y-%m-%dT%H%:z",
        ("I", "minutes") => "%Y-%m-%dT%H:%M%:z",
        ("I", "seconds") => "%Y-%m-%dT%H:%M:%S%:z",
        ("I", "ns") => "%Y-%m-%dT%H:%M:%S,%N%:z",
        ("3339", "seconds") => "%Y-%m-%d %H:%M:%S%:z",
        ("3339", "ns") => "%Y-%m-%d %H:%M:%S.%N%:z",
        _ => return None,
    })
}

/// A beginning is enough: `-Is`.
fn precision(name: &str, given: &str) -> Option<&'static str> {
    let all = ["date", "hours", "minutes", "seconds", "ns"];
    let found = all.iter().find(|word| word.starts_with(given));
    precise(name, if given.is_empty() { "" } else { found? })
}

/// What a line asks for.
#[derive(Default)]
struct DateOptions {
    format: Option<String>,
    moment: Option<String>,
}

/// Reads the words of a line; the error is what `date` says of them.
fn read(args: &[Vec<u8>]) -> Result<DateOptions, String> {
    let (mut asked, mut rest) = (DateOptions::default(), args.iter().map(|arg| shown(arg)));
    let (mut options, more) = (true, "\nTry 'date --help' for more information.");
    let invalid = |what: &str, word: &str| format!("invalid argument ‘{word}’ for ‘{what}’{more}");
    while let Some(word) = rest.next() {
        if let Some(format) = word.strip_prefix('+') {
            if asked.format.replace(format.to_owned()).is_some() {
                return Err("multiple output formats specified".to_owned());
            }
            continue;
        }
        if !options || !word.starts_with('-') || word == "-" {
            return Err(match asked.format {
                Some(_) => format!("extra operand ‘{word}’{more}"),
                None => format!("invalid date ‘{word}’"),
            });
        }
        if let Some(long) = word.strip_prefix("--") {
            let (name, value) = long
                .split_once('=')
                .map_or((long, None), |(name, value)| (name, Some(value)));
            match name {
                "" => options = false,
                "utc" | "universal" => {}
                "date" => {
                    let value = value.map(str::to_owned).or_else(|| rest.next());
                    let missing = || format!("option '--date' requires an argument{more}");
                    asked.moment = Some(value.ok_or_else(missing)?);
                }
                "iso-8601" | "rfc-3339" => {
                    let (short, given) = (if name == "iso-8601" { "I" } else { "3339" }, value);
                    let format = precision(short, given.unwrap_or_default());
                    let wrong = || invalid(&format!("--{name}"), given.unwrap_or_default());
                    asked.format = Some(format.ok_or_else(wrong)?.to_owned());
                }
                "rfc-email" | "rfc-822" | "rfc-2822" => {
                    asked.format = Some("%a, %d %b %Y %H:%M:%S %z".to_owned());
                }
                _ => return Err(format!("unrecognized option '{word}'{more}")),
            }
            continue;
        }
        let mut letters = word[1..].chars();
        while let Some(letter) = letters.next() {
            match letter {
                'u' => {}
                'R' => asked.format = Some("%a, %d %b %Y %H:%M:%S %z".to_owned()),
                'I' => {
                    let given = letters.as_str();
                    let format = precision("I", given).ok_or_else(|| invalid("--iso-8601", given));
                    asked.format = Some(format?.to_owned());
                    break;
                }
                'd' => {
                    let value = match letters.as_str() {
                        "" => rest.next(),
                        value => Some(value.to_owned()),
                    };
                    let missing = || format!("option requires an argument -- 'd'{more}");
                    asked.moment = Some(value.ok_or_else(missing)?);
                    break;
                }
                _ => return Err(format!("invalid option -- '{letter}'{more}")),
            }
        }
    }
    Ok(asked)
}

/// `date [-u] [-d MOMENT] [-I[PRECISION]] [-R] [+FORMAT]`
pub fn date(args: &[Vec<u8>], now: Micros) -> Outcome {
    let now = (
        (now.0 / 1_000_000) as i64,
        (now.0 % 1_000_000) as u32 * 1_000,
    );
    let done = read(args).and_then(|asked| {
        let moment = match &asked.moment {
            Some(text) => {
                words::moment(text, now).ok_or_else(|| format!("invalid date ‘{text}’"))?
            }
            None => now,
        };
        let format = asked.format.as_deref().unwrap_or(USUAL);
        Ok(written(format, moment.0, moment.1) + "\n")
    });
    match done {
        Ok(text) => Outcome {
            out: text.into_bytes(),
            err: Vec::new(),
            status: 0,
            end: Ok(()),
            commands: Vec::new(),
        },
        Err(text) => Outcome {
            out: Vec::new(),
            err: format!("date: {text}\n").into_bytes(),
            status: 1,
            end: Err("exit status 1".to_owned()),
            commands: Vec::new(),
        },
    }
}
