//! YAML as plain values. It must not know what a manifest is.

use saphyr_parser::{Event, Parser, ScanError, Span};

/// Lists and maps within each other, at most: more is no manifest.
const DEPTH_MAX: usize = 50;

/// A value; numbers and truths are their texts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Yaml {
    Text(String),
    List(Vec<Self>),
    Map(Vec<(String, Self)>),
}

static NOTHING: Yaml = Yaml::Text(String::new());

impl Yaml {
    /// What stands under a name; an empty text if nothing does.
    pub(super) fn get(&self, name: &str) -> &Self {
        let Self::Map(pairs) = self else {
            return &NOTHING;
        };
        let found = pairs.iter().find(|(known, _)| known == name);
        found.map_or(&NOTHING, |(_, value)| value)
    }

    pub(super) fn text(&self) -> &str {
        match self {
            Self::Text(text) => text,
            Self::List(_) | Self::Map(_) => "",
        }
    }

    pub(super) fn list(&self) -> &[Self] {
        match self {
            Self::List(items) => items,
            Self::Text(_) | Self::Map(_) => &[],
        }
    }
}

/// The first document of a text.
///
/// # Errors
/// Where it stops being YAML.
pub(super) fn read(text: &str) -> Result<Yaml, String> {
    let mut reader = Reader {
        parser: Parser::new_from_str(text),
    };
    loop {
        match reader.next()? {
            Event::StreamStart | Event::DocumentStart(_) => {}
            Event::StreamEnd => return Ok(NOTHING.clone()),
            event => return reader.value(event, 0),
        }
    }
}

struct Reader<'a, I: saphyr_parser::Input> {
    parser: Parser<'a, I>,
}

impl<'a, I: saphyr_parser::Input> Reader<'a, I> {
    fn next(&mut self) -> Result<Event<'a>, String> {
        let told = |next: Result<(Event<'a>, Span), ScanError>| {
            next.map(|(event, _)| event)
                .map_err(|why| format!("yaml: line {}: {}", why.marker().line(), why.info()))
        };
        self.parser.next_event().map_or(Ok(Event::StreamEnd), told)
    }

    fn value(&mut self, event: Event<'a>, depth: usize) -> Result<Yaml, String> {
        if depth > DEPTH_MAX {
            return Err("yaml: exceeded max depth".to_owned());
        }
        match event {
            Event::Scalar(text, ..) => Ok(Yaml::Text(text.into_owned())),
            Event::SequenceStart(..) => {
                let mut items = Vec::new();
                loop {
                    match self.next()? {
                        Event::SequenceEnd => return Ok(Yaml::List(items)),
                        item => items.push(self.value(item, depth + 1)?),
                    }
                }
            }
            Event::MappingStart(..) => {
                let mut pairs: Vec<(String, Yaml)> = Vec::new();
                loop {
                    let name = match self.next()? {
                        Event::MappingEnd => return Ok(Yaml::Map(pairs)),
                        name => self.value(name, depth + 1)?.text().to_owned(),
                    };
                    if pairs.iter().any(|(known, _)| *known == name) {
                        return Err(format!("yaml: key \"{name}\" already set in map"));
                    }
                    let value = self.next()?;
                    pairs.push((name, self.value(value, depth + 1)?));
                }
            }
            _ => Err("yaml: a value was expected".to_owned()),
        }
    }
}
