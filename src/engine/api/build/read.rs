//! Reads `.proto` texts, as far as the descriptions go; what it can't read stops the build.

use std::iter::Peekable;
use std::vec::IntoIter;

/// All that the texts describe.
#[derive(Default)]
pub(crate) struct Interface {
    pub calls: Vec<Call>,
    pub(crate) enums: Vec<Enum>,
    pub messages: Vec<Message>,
}

pub(crate) struct Call {
    /// With its package, as in `etcdserverpb.KV`.
    pub service: String,
    pub name: String,
    pub request: String,
    pub response: String,
    /// Whether many messages may go up, and down.
    pub streams: [bool; 2],
    /// Where the JSON gateway has it.
    pub paths: Vec<String>,
}

pub(crate) struct Enum {
    /// With its package, and the message around it.
    pub name: String,
    pub doc: String,
    /// From 0 on.
    pub values: Vec<(String, String)>,
}

#[derive(Default)]
pub(crate) struct Message {
    /// With its package.
    pub name: String,
    pub doc: String,
    pub fields: Vec<Field>,
    /// Each choice between fields, with what is said of it.
    pub choices: Vec<(String, String)>,
    pub since: Option<String>,
    pub rust: Option<String>,
}

#[derive(Default)]
pub(crate) struct Field {
    pub name: String,
    pub doc: String,
    pub tag: u32,
    /// A scalar's name, or a full one.
    pub kind: String,
    pub many: bool,
    pub choice: Option<String>,
    pub since: Option<String>,
    pub rust: Option<String>,
}

impl Interface {
    pub(crate) fn message(&self, name: &str) -> Option<&Message> {
        self.messages.iter().find(|message| message.name == name)
    }

    /// Adds what a text describes.
    pub(crate) fn read(&mut self, text: &str) {
        let mut text = Text::new(text);
        let mut package = "";
        while let Some(doc) = text.doc() {
            match text.word() {
                "package" => package = text.word(),
                "syntax" | "import" => {}
                "service" => self.service(&mut text, package),
                "enum" => self.values(&mut text, package, doc),
                "message" => self.fields(&mut text, package, doc),
                word => panic!("line {}: {word} can't be read", text.line),
            }
            text.statement();
        }
    }

    fn service(&mut self, text: &mut Text<'_>, package: &str) {
        let service = format!("{package}.{}", text.word());
        text.expect("{");
        while text.next_is("rpc") {
            let name = text.word().to_owned();
            let (up, request) = text.parameter();
            text.expect("returns");
            let (down, response) = text.parameter();
            text.expect("{");
            let mut paths = Vec::new();
            while text.next_is("option") {
                paths.push(text.option().1);
                text.expect(";");
            }
            text.expect("}");
            self.calls.push(Call {
                service: service.clone(),
                name,
                request: full(&request, package),
                response: full(&response, package),
                streams: [up, down],
                paths,
            });
        }
        text.expect("}");
    }

    fn values(&mut self, text: &mut Text<'_>, within: &str, doc: String) {
        let name = format!("{within}.{}", text.word());
        text.expect("{");
        let mut values = Vec::new();
        while !text.next_is("}") {
            let value = text.word().to_owned();
            text.expect("=");
            text.expect(&values.len().to_string());
            text.expect(";");
            values.push((value, text.remark()));
        }
        self.enums.push(Enum { name, doc, values });
    }

    fn fields(&mut self, text: &mut Text<'_>, package: &str, doc: String) {
        let mut message = Message {
            name: format!("{package}.{}", text.word()),
            doc,
            ..Message::default()
        };
        text.expect("{");
        let mut choice = None;
        while let Some(doc) = text.doc() {
            match text.word() {
                "}" if choice.take().is_some() => {}
                "}" => break,
                "enum" => self.values(text, &message.name, doc),
                "oneof" => {
                    let name = text.word().to_owned();
                    text.expect("{");
                    message.choices.push((name.clone(), doc));
                    choice = Some(name);
                }
                "option" => {
                    let (name, value) = text.option();
                    text.expect(";");
                    match name {
                        "message.since" => message.since = Some(value),
                        "message.rust" => message.rust = Some(value),
                        name => panic!("line {}: {name} is no option", text.line),
                    }
                }
                word => {
                    let mut field = text.field(word);
                    field.choice.clone_from(&choice);
                    field.doc.insert_str(0, &doc);
                    message.fields.push(field);
                }
            }
        }
        self.messages.push(message);
    }

    /// Gives each field's kind its full name.
    pub(crate) fn resolve(&mut self) {
        let enums = self.enums.iter().map(|names| names.name.clone());
        let known: Vec<String> = enums
            .chain(self.messages.iter().map(|message| message.name.clone()))
            .collect();
        for message in &mut self.messages {
            let package = message.name.split('.').next().unwrap_or_default();
            for field in &mut message.fields {
                let inner = format!("{}.{}", message.name, field.kind);
                let names = [inner, full(&field.kind, package)];
                if let Some(name) = names.into_iter().find(|name| known.contains(name)) {
                    field.kind = name;
                }
            }
        }
    }
}

/// A name with its package.
fn full(name: &str, package: &str) -> String {
    if name.contains('.') {
        name.to_owned()
    } else {
        format!("{package}.{name}")
    }
}

/// A text, word by word.
struct Text<'a> {
    words: Peekable<IntoIter<(usize, &'a str)>>,
    /// Where the last word stood.
    line: usize,
}

impl<'a> Text<'a> {
    fn new(text: &'a str) -> Self {
        let mut words = Vec::new();
        for (line, text) in (1..).zip(text.lines()) {
            let mut rest = text.trim();
            while let Some(first) = rest.chars().next() {
                let is_part = |letter: char| letter.is_alphanumeric() || "._".contains(letter);
                let length = match first {
                    '/' => rest.len(),
                    '"' => 2 + rest[1..].find('"').expect("a text ends on its line"),
                    _ => rest
                        .find(|letter| !is_part(letter))
                        .unwrap_or(rest.len())
                        .max(1),
                };
                words.push((line, &rest[..length]));
                rest = rest[length..].trim_start();
            }
        }
        Self {
            words: words.into_iter().peekable(),
            line: 0,
        }
    }

    /// The next word that is no comment.
    fn word(&mut self) -> &'a str {
        let found = self.words.find(|(_, word)| !word.starts_with("//"));
        let (line, word) = found.expect("the text goes on");
        self.line = line;
        word
    }

    fn expect(&mut self, wanted: &str) {
        let word = self.word();
        assert_eq!(word, wanted, "line {}", self.line);
    }

    /// Passes over a word if it comes next.
    fn next_is(&mut self, wanted: &str) -> bool {
        self.words.next_if(|(_, word)| *word == wanted).is_some()
    }

    /// The comments before the next word, as Rust's; `None` if there is no word.
    fn doc(&mut self) -> Option<String> {
        let mut doc = String::new();
        while let Some((_, line)) = self.words.next_if(|(_, word)| word.starts_with("//")) {
            doc.push_str(&format!("/{line}\n"));
        }
        self.words.peek().map(|_| doc)
    }

    /// The comment behind the last word, as one of Rust's.
    fn remark(&mut self) -> String {
        let here = self.line;
        let is_remark = |(line, word): &(usize, &str)| *line == here && word.starts_with("//");
        let found = self.words.next_if(is_remark);
        found.map_or_else(String::new, |(_, word)| format!("/{word}\n"))
    }

    /// `(stream Name)`.
    fn parameter(&mut self) -> (bool, String) {
        self.expect("(");
        let streams = self.next_is("stream");
        let name = self.word().to_owned();
        self.expect(")");
        (streams, name)
    }

    /// `(name) = "value"`.
    fn option(&mut self) -> (&'a str, String) {
        self.expect("(");
        let name = self.word();
        self.expect(")");
        self.expect("=");
        (name, self.word().trim_matches('"').to_owned())
    }

    /// A field, its first word read.
    fn field(&mut self, first: &'a str) -> Field {
        let many = first == "repeated";
        let mut field = Field {
            many,
            kind: if many { self.word() } else { first }.to_owned(),
            name: self.word().to_owned(),
            ..Field::default()
        };
        self.expect("=");
        field.tag = self.word().parse().expect("a field has a number");
        if self.next_is("[") {
            match self.option() {
                ("field.since", value) => field.since = Some(value),
                ("field.rust", value) => field.rust = Some(value),
                (name, _) => panic!("line {}: {name} is no option", self.line),
            }
            self.expect("]");
        }
        self.expect(";");
        field.doc = self.remark();
        field
    }

    /// Past what is left of a statement that says nothing here.
    fn statement(&mut self) {
        while self.next_is("=")
            || self
                .words
                .next_if(|(_, word)| word.starts_with('"'))
                .is_some()
        {}
        self.next_is(";");
    }
}
