//! Writes a session as one static HTML page without scripts: its captions, commands, output and events in order,
//! its Go programs, and the comparisons that the user has kept. Only the app can draw the pictures, so the page
//! names their moments, and takes the finished drawings. Everything else that comes from the user is escaped.

mod style;

use std::rc::Rc;

use session::{
    Caption, Input, KeptComparison, Position, Session,
    model::{CommandOutput, ConsoleEntry, ConsoleQuery, EntryContent, OutputRow},
    replace_control_chars,
    view::{Line, LineKind},
};
use style::STYLE;
use units::{Arrange as _, Micros, Say, Speech, sentences};

/// The time after which a picture is drawn again, although the console has no new entry.
const REDRAW_TIME: Micros = Micros::from_secs(1);

sentences! {
    #[derive(Clone, Debug)]
    pub enum Text;

    Title "etcdscope session", "etcdscope 会话";
    Replay "Replay this session in etcdscope", "在 etcdscope 中重放此会话";
    Simulated "Recorded on a simulated etcd cluster. Times are simulated.", "在模拟的 etcd 集群上录制，时间均为模拟时间。";
    WhatIf(change: String) "What if: {change}", "假如：{change}";
    Since(time: String) "The same as above until {time}, and then:", "{time} 之前与上文相同，之后：";
    Omitted(lines: u64) "… {lines} more lines", "… 省略 {lines} 行";
    Keys(revision: u64) "Keys at revision {revision}", "revision {revision} 时的 key";
    Key "Key", "key";
    Value "Value", "值";
    Revision "Revision", "revision";
}

/// The language of a page.
#[derive(Clone, Copy, Debug)]
pub struct PageLanguage {
    pub is_chinese: bool,
    /// Returns the text of a line of output.
    pub line: fn(&Line) -> String,
}

impl PageLanguage {
    pub const ENGLISH: Self = Self {
        is_chinese: false,
        line: |line| line.text.clone(),
    };

    fn say(self, text: &dyn Say) -> String {
        text.say(Speech {
            chinese: self.is_chinese,
            ..Speech::ENGLISH
        })
    }
}

#[derive(Debug)]
pub struct Page {
    language: PageLanguage,
    title: String,
    /// The markup before each picture, and last that after all of them.
    parts: Vec<String>,
    moments: Vec<(Rc<Session>, Position)>,
}

/// Something that has its place in the order of a timeline.
enum Item<'a> {
    Caption(&'a Caption),
    Html(String),
}

impl Page {
    /// Takes a session from [`Session::with_only_comparisons`].
    pub fn new(session: &Session, language: PageLanguage) -> Self {
        let first = session.captions().first();
        let mut page = Self {
            language,
            title: first.map_or_else(
                || language.say(&Text::Title),
                |first| first.text.replace(['`', '*'], ""),
            ),
            parts: vec![String::new()],
            moments: Vec::new(),
        };
        for timeline in session.timelines() {
            let start = timeline
                .comparison
                .map(|comparison| page.add_heading(&comparison));
            page.add_timeline(&Rc::new(timeline.session), start);
        }
        page
    }

    pub const fn picture_count(&self) -> usize {
        self.moments.len()
    }

    /// Returns the session as the picture with this index shows it.
    pub fn moment(&self, index: usize) -> Session {
        let (session, at) = &self.moments[index];
        session.ending_at(*at)
    }

    /// `pictures` has trusted markup for each moment, or is empty. `link` replays the session.
    pub fn to_html(&self, pictures: &[String], link: Option<&str>) -> String {
        let say = |text| self.language.say(&text);
        let link =
            link.map(|url| format!(" <a href=\"{}\">{}</a>", escape(url), say(Text::Replay)));
        let mut html = format!(
            "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{STYLE}</style>\n\
             <main class=\"etcdscope\">\n<h1>{}</h1>\n<p class=\"note\">{}{}</p>\n",
            if self.language.is_chinese {
                "zh-CN"
            } else {
                "en"
            },
            escape(&self.title),
            say(Text::Title),
            say(Text::Simulated),
            link.unwrap_or_default(),
        );
        for (index, part) in self.parts.iter().enumerate() {
            html.push_str(part);
            html.extend(
                pictures
                    .get(index)
                    .map(|picture| format!("<figure>{picture}</figure>\n")),
            );
        }
        html + "</main>\n"
    }

    fn add(&mut self, html: &str) {
        self.parts
            .last_mut()
            .into_iter()
            .for_each(|part| part.push_str(html));
    }

    fn add_picture(&mut self, session: &Rc<Session>, at: Position) {
        self.moments.push((session.clone(), at));
        self.parts.push(String::new());
    }

    /// Returns where the comparison begins.
    fn add_heading(&mut self, comparison: &KeptComparison) -> Position {
        let texts = [
            Text::WhatIf(comparison.name.clone()),
            Text::Since(format_time(comparison.forked_at)),
        ];
        let [title, since] = texts.map(|text| escape(&self.language.say(&text)));
        let result = prose(&comparison.result);
        self.add(&format!(
            "<hr>\n<h2>{title}</h2>\n<p><b>{result}</b></p>\n<p class=\"note\">{since}</p>\n"
        ));
        comparison.forked_at
    }

    /// Adds what has happened after `start`, or else everything.
    fn add_timeline(&mut self, session: &Rc<Session>, start: Option<Position>) {
        let (mut drawn_at, mut is_outdated) = (None::<Position>, false);
        for (at, item) in self.items_of(session) {
            match item {
                _ if start.is_some_and(|start| at <= start) => {}
                Item::Caption(caption) => {
                    let has_aged = drawn_at
                        .is_some_and(|drawn| at.stamp.time >= drawn.stamp.time + REDRAW_TIME);
                    if std::mem::take(&mut is_outdated)
                        || has_aged && !session.ending_at(at).leases().leases.is_empty()
                    {
                        self.add_picture(session, at);
                        drawn_at = Some(at);
                    }
                    let class = if caption.is_question() {
                        " class=\"question\""
                    } else {
                        ""
                    };
                    self.add(&format!("<h2{class}>{}</h2>\n", prose(&caption.text)));
                }
                Item::Html(html) => {
                    is_outdated = true;
                    self.add(&html);
                }
            }
        }
        if is_outdated || drawn_at.is_none() {
            self.add_picture(session, session.position());
        }
        self.add(&self.render_keys(session));
    }

    fn items_of<'a>(&self, session: &'a Session) -> Vec<(Position, Item<'a>)> {
        let console = session.console(&ConsoleQuery {
            folds_less: true,
            ..ConsoleQuery::latest(usize::MAX)
        });
        let programs = session.inputs().enumerate().filter_map(|(index, input)| {
            let Input::File { path, bytes } = input else {
                return None;
            };
            let name = path
                .rsplit('/')
                .next()
                .filter(|name| name.rsplit('.').next() == Some("go"))?;
            let at = Position {
                inputs: index + 1,
                ..session.position_before_input(index)?
            };
            let [name, code] = [name, &String::from_utf8_lossy(bytes)].map(escape);
            Some((
                at,
                format!("<section class=\"program\"><h3>{name}</h3><pre>{code}</pre></section>\n"),
            ))
        });
        let entries = console.entries.iter();
        let entries = entries.filter_map(|entry| Some((entry.at, self.render_entry(entry)?)));
        let notes = console.client_notes.iter();
        let notes = notes.map(|note| {
            (
                note.at,
                render_event(&self.language.say(&*note.event), note.at),
            )
        });
        let captions = session.captions().iter();
        let all = (programs.chain(entries).chain(notes))
            .map(|(at, html)| (at, Item::Html(html)))
            .chain(captions.map(|caption| (caption.at, Item::Caption(caption))));
        let mut numbered = Vec::from_iter(all.enumerate());
        numbered.arrange_by_key(|(index, (at, _))| (*at, *index));
        numbered.into_iter().map(|(_, item)| item).collect()
    }

    /// Leaves out what the playground's console does: failed pre-votes and routine renewals.
    fn render_entry(&self, entry: &ConsoleEntry) -> Option<String> {
        let sentence = match &entry.content {
            content if content.is_failed_pre_vote() => return None,
            EntryContent::Output(output) if output.renewals > 0 && !output.is_start => return None,
            EntryContent::Output(output) => return Some(self.render_output(entry, output)),
            EntryContent::Fault(fault) => self.language.say(&**fault),
            EntryContent::Event(event, 1) => self.language.say(&**event),
            EntryContent::Event(event, times) => {
                format!("{} ×{times}", self.language.say(&**event))
            }
        };
        Some(render_event(&sentence, entry.at))
    }

    fn render_output(&self, entry: &ConsoleEntry, output: &CommandOutput) -> String {
        let revision = entry.revision.map(|revision| format!("rev {revision} · "));
        let command = escape(&output.command.text);
        let mut html = format!(
            "<pre><small>{}{}</small>",
            revision.unwrap_or_default(),
            format_time(entry.at)
        );
        html += &match output.is_start {
            true => format!("<b>$ {command}</b>"),
            false => format!("<i>{command}</i>"),
        };
        for row in &output.rows {
            html += &match row {
                OutputRow::Line(line) => {
                    let text = escape(&(self.language.line)(line));
                    match line.kind {
                        LineKind::Note => continue,
                        LineKind::Err => format!("\n<em>{text}</em>"),
                        _ => format!("\n{text}"),
                    }
                }
                OutputRow::Repeat { times, .. } => format!("\n<i>×{times}</i>"),
                OutputRow::Gap(lines) => {
                    format!("\n<i>{}</i>", self.language.say(&Text::Omitted(*lines)))
                }
            };
        }
        html + "</pre>\n"
    }

    /// A picture shortens long values, and has room for only some keys.
    fn render_keys(&self, session: &Session) -> String {
        let Some(node) = session.world().node(session.best_informed_member()) else {
            return String::new();
        };
        let store = &node.state().store;
        let row = |pair: etcd::api::KeyValue| {
            let [key, value] =
                [&pair.key, &pair.value].map(|bytes| escape(&String::from_utf8_lossy(bytes)));
            format!(
                "<tr><td>{key}</td><td>{value}</td><td>{}</td></tr>\n",
                pair.mod_revision
            )
        };
        let rows: String = store.pairs(b"\0", b"\0").map(row).collect();
        let texts = [
            Text::Keys(store.revision()),
            Text::Key,
            Text::Value,
            Text::Revision,
        ];
        let [title, key, value, revision] = texts.map(|text| self.language.say(&text));
        match rows.is_empty() {
            true => rows,
            false => format!(
                "<table>\n<caption>{title}</caption>\n<tr><th>{key}</th><th>{value}</th><th>{revision}</th></tr>\n{rows}</table>\n"
            ),
        }
    }
}

fn render_event(sentence: &str, at: Position) -> String {
    format!(
        "<p class=\"event\"><small>{}</small>{}</p>\n",
        format_time(at),
        prose(sentence)
    )
}

fn format_time(at: Position) -> String {
    let tenths = at.stamp.time.as_ms() / 100;
    format!("{}:{:02}.{}", tenths / 600, tenths / 10 % 60, tenths % 10)
}

/// Escapes a sentence, and marks its `` `code` `` and `**terms**` as the app does.
fn prose(text: &str) -> String {
    let term = |(index, part): (usize, &str)| match index % 2 {
        0 => escape(part),
        _ => format!("<strong>{}</strong>", escape(part)),
    };
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => part.split("**").enumerate().map(term).collect(),
        _ => format!("<code>{}</code>", escape(part)),
    };
    text.split('`').enumerate().map(part).collect()
}

/// Escapes text for an element or an attribute, and makes control characters visible.
fn escape(text: &str) -> String {
    let lines: Vec<String> = text.split('\n').map(replace_control_chars).collect();
    let text = lines
        .join("\n")
        .replace('&', "&amp;")
        .replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}
