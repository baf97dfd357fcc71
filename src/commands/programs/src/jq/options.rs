//! The words of jq's command line: they follow rules of their own.

use super::{Jq, json::Json, parse, read::read as filter_of};
use crate::{Work, reason, shown};

/// What a line gives.
pub(super) struct Given {
    pub(super) jq: Jq,
    pub(super) filter: String,
    pub(super) paths: Vec<Vec<u8>>,
}

const HELP: &str = "Use jq --help for help with command-line options,\n\
                    or see the jq manpage, or online docs  at https://stedolan.github.io/jq\n";

const USAGE: &str = "jq - commandline JSON processor [version 1.6]\n\n\
                     Usage:\tjq [options] <jq filter> [file...]\n\
                     \tjq [options] --args <jq filter> [strings...]\n\
                     \tjq [options] --jsonargs <jq filter> [JSON_TEXTS...]\n";

/// Options that take a name and a value.
const NAMED: [&str; 5] = [
    "--arg",
    "--argjson",
    "--slurpfile",
    "--rawfile",
    "--argfile",
];

/// The letters that long options stand for.
const LONG: [(&str, char); 14] = [
    ("--raw-output", 'r'),
    ("--compact-output", 'c'),
    ("--null-input", 'n'),
    ("--slurp", 's'),
    ("--exit-status", 'e'),
    ("--sort-keys", 'S'),
    ("--join-output", 'j'),
    ("--raw-input", 'R'),
    ("--monochrome-output", 'M'),
    ("--color-output", 'C'),
    ("--ascii-output", 'a'),
    ("--unbuffered", 'M'),
    ("--seq", 'M'),
    ("--from-file", 'f'),
];

/// The blanks of each level, or a tab.
fn indent(given: Option<&Vec<u8>>) -> Result<usize, &'static str> {
    let given = given.ok_or("--indent takes one parameter")?;
    match shown(given).parse::<i64>().unwrap_or(0) {
        value @ 0..=7 => Ok(value as usize),
        -1 => Ok(9),
        _ => Err("--indent takes a number between -1 and 7"),
    }
}

/// The filter, or what its file holds.
fn filter(work: &mut Work<'_>, word: &[u8], from_file: bool) -> Option<String> {
    if !from_file {
        return Some(shown(word));
    }
    match work.files.read(word) {
        Ok(text) => Some(shown(&text)),
        Err(error) => {
            let text = format!("error: Could not open {}: {}", shown(word), reason(error));
            work.complain("jq", &text);
            None
        }
    }
}

/// Reads the words; nothing if they are wrong, or are all there is to do.
pub(super) fn read(work: &mut Work<'_>, args: &[Vec<u8>]) -> Option<Given> {
    let (mut jq, mut words, mut named) = (Jq::new(), Vec::new(), Vec::new());
    let (mut positional, mut further, mut from_file) = (Vec::new(), None, false);
    let (mut rest, mut options) = (args.iter(), true);
    let refuse = |work: &mut Work<'_>, text: &str| {
        work.complain("jq", &format!("{text}\n{}", HELP.trim_end()));
        None
    };
    while let Some(word) = rest.next() {
        let option = shown(word);
        // `-1` and `-(.a)` are filters.
        let letter = |letter: char| letter == '-' || letter.is_ascii_alphabetic();
        let is_option = option.get(1..).is_some_and(|text| text.starts_with(letter));
        if !options || !option.starts_with('-') || !is_option {
            match further {
                Some(json) if !words.is_empty() => match argument(&option, json) {
                    Some(value) => positional.push(value),
                    None => {
                        let text = format!("invalid JSON text passed to --jsonargs: {option}");
                        return refuse(work, &text);
                    }
                },
                _ => words.push(word.clone()),
            }
            continue;
        }
        match option.as_str() {
            "--" => options = false,
            "--args" | "--jsonargs" => further = Some(option == "--jsonargs"),
            "--tab" => jq.style.indent = 9,
            "--stream" => jq.streams = streamed(),
            "--indent" => match indent(rest.next()) {
                Ok(indent) => jq.style.indent = indent,
                Err(text) => return refuse(work, text),
            },
            long if NAMED.contains(&long) => {
                let (Some(name), Some(value)) = (rest.next(), rest.next()) else {
                    let text = format!("{long} takes two parameters (e.g. {long} varname value)");
                    return refuse(work, &text);
                };
                match value_of(work, long, &shown(name), value) {
                    Ok(value) => named.push((shown(name), value)),
                    Err(text) => return refuse(work, &text),
                }
            }
            _ => {
                let long = LONG.iter().find(|(name, _)| *name == option);
                let letters: Vec<char> = match long {
                    Some((_, letter)) => vec![*letter],
                    None => option.chars().skip(1).collect(),
                };
                from_file |= letters.contains(&'f');
                if letters.contains(&'h') && !option.starts_with("--") {
                    work.out.extend_from_slice(USAGE.as_bytes());
                }
                if !letters.into_iter().all(|letter| jq.option(letter)) {
                    return refuse(work, &format!("Unknown option {option}"));
                }
            }
        }
    }
    if words.is_empty() {
        work.err.extend_from_slice(USAGE.as_bytes());
        return None;
    }
    let filter = filter(work, &words.remove(0), from_file)?;
    jq.names = names(work, named, positional);
    let paths = words;
    Some(Given { jq, filter, paths })
}

/// What `--stream` does to each value.
fn streamed() -> Option<super::Program> {
    filter_of("tostream", Vec::new()).ok()
}

/// One more word behind `--args` or `--jsonargs`.
fn argument(word: &str, json: bool) -> Option<Json> {
    if !json {
        return Some(Json::text(word));
    }
    let mut values = parse::read(word).ok()?;
    values.pop().filter(|_| values.is_empty())
}

/// `--arg NAME TEXT` and its like.
fn value_of(work: &Work<'_>, option: &str, name: &str, value: &[u8]) -> Result<Json, String> {
    let text = shown(value);
    match option {
        "--arg" => return Ok(Json::text(text)),
        "--argjson" => {
            let value = argument(&text, true);
            return value.ok_or_else(|| format!("invalid JSON text passed to {option}"));
        }
        _ => {}
    }
    let bad = |why: &str| format!("Bad JSON in --{} {name} {text}: {why}", &option[2..]);
    let read = work.files.read(value);
    let read = read.map_err(|error| bad(&format!("Could not open {text}: {}", reason(error))))?;
    if option == "--rawfile" {
        return Ok(Json::text(shown(&read)));
    }
    let mut values = parse::read(&shown(&read)).map_err(|why| bad(&why))?;
    match values.pop() {
        Some(value) if option == "--argfile" && values.is_empty() => Ok(value),
        last => {
            values.extend(last);
            Ok(Json::list(values))
        }
    }
}

/// All names that a filter sees.
fn names(
    work: &Work<'_>,
    named: Vec<(String, Json)>,
    positional: Vec<Json>,
) -> Vec<(String, Json)> {
    let object = |pairs: &[(String, Json)]| {
        let mut object = Json::object(Vec::new());
        for (name, value) in pairs {
            object.put(&std::sync::Arc::new(name.clone()), value.clone());
        }
        object
    };
    let variables = work.environment.iter();
    let variables = variables.map(|variable| (variable.0.clone(), Json::text(variable.1.as_str())));
    let environment = object(&variables.collect::<Vec<_>>());
    let given = [
        ("positional".to_owned(), Json::list(positional)),
        ("named".to_owned(), object(&named)),
    ];
    let mut names = vec![
        ("ENV".to_owned(), environment),
        ("ARGS".to_owned(), object(&given)),
    ];
    names.extend(named);
    names
}

impl Jq {
    fn option(&mut self, letter: char) -> bool {
        match letter {
            'r' => self.raw = true,
            'j' => (self.raw, self.joins) = (true, true),
            'c' => self.style.indent = 0,
            's' => self.slurps = true,
            'e' => self.tells = true,
            'S' => self.style.sorts = true,
            'R' => self.lines = true,
            'a' => self.style.ascii = true,
            'n' => self.nothing = true,
            'M' | 'C' | 'f' => {}
            _ => return false,
        }
        true
    }
}
