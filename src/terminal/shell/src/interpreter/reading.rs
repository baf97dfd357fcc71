//! `read`: a line, or so much of one, becomes the values of variables.

use super::{
    builtins::lossy,
    hub::{End, Hub, Source, Streams, Until},
    jobs::span,
    options::{Given, options},
    process::{Doing, Process, Reading},
};
use crate::grammar::{Quoting, Words};
use ctl::job::{Effect, Event};
use units::Files;

/// How `read` ends that waited too long.
const TOO_LATE: i32 = 142;

impl Process {
    pub(super) fn begin_read(
        &mut self,
        (given, names): Given<'_>,
        assigned: &[(String, String)],
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let (mut raw, mut until, mut list) = (false, Until::LINE, None);
        let mut from = streams.input;
        for (letter, value) in given {
            let count = value.parse::<usize>();
            match letter {
                'r' => raw = true,
                'a' => list = Some(value.to_owned()),
                'u' => {
                    let source = value.parse().map(|number| streams.end(number));
                    let Ok(End::Read(source)) = source else {
                        let text =
                            format!("read: {value}: invalid file descriptor: Bad file descriptor");
                        self.complain(&text, hub, files);
                        self.status = 1;
                        return;
                    };
                    from = source;
                }
                'd' => until.end = Some(value.bytes().next().unwrap_or_default()),
                'n' | 'N' => {
                    let Ok(count) = count else {
                        self.complain(&format!("read: {value}: invalid number"), hub, files);
                        self.status = 1;
                        return;
                    };
                    until.letters = count;
                    if letter == 'N' {
                        until.end = None;
                    }
                }
                't' => match span(value) {
                    Some(after) => {
                        let timer = hub.route(self.id, 0);
                        hub.wanted.push(Effect::Timer { timer, after });
                    }
                    None => {
                        let text = format!("read: {value}: invalid timeout specification");
                        self.complain(&text, hub, files);
                        self.status = 1;
                        return;
                    }
                },
                'p' if streams.input == Source::Screen => {
                    self.print(streams.to[1], value, hub, files);
                }
                // What is typed is seen here, and edited.
                _ => {}
            }
        }
        let ifs = assigned.iter().find(|(name, _)| name == "IFS");
        let ifs = ifs.map(|ifs| ifs.1.as_bytes().to_vec());
        self.doing = Doing::Read(Reading {
            list: list.is_some(),
            names: list.map_or_else(|| names.to_vec(), |list| vec![list]),
            raw,
            ifs: ifs.unwrap_or_else(|| self.ifs()),
            from,
            until,
            begun: Vec::new(),
        });
    }

    /// `mapfile [-t] [-n COUNT] [-s COUNT] [-d SIGN] [NAME]`: all lines become a list.
    pub(super) fn map_lines(
        &mut self,
        words: &[Vec<u8>],
        text: &[u8],
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let args: Vec<String> = words.iter().map(|word| lossy(word)).collect();
        let (given, args) = match options("mapfile", &args) {
            Ok(given) => given,
            Err((_, text, status)) => {
                self.status = status;
                return self.complain(&text, hub, files);
            }
        };
        let value = |letter: char| {
            let found = given.iter().find(|(known, _)| *known == letter);
            found.map(|(_, value)| *value)
        };
        let count = |letter: char| value(letter).and_then(|text| text.parse::<usize>().ok());
        let sign = value('d').map_or(b'\n', |text| text.bytes().next().unwrap_or_default());
        let lines = text.split_inclusive(|byte| *byte == sign);
        let most = count('n').filter(|count| *count > 0).unwrap_or(usize::MAX);
        let lines = lines.skip(count('s').unwrap_or(0)).take(most);
        let bare = |bytes: &[u8]| match bytes.strip_suffix(&[sign]) {
            Some(bare) if value('t').is_some() => lossy(bare),
            _ => lossy(bytes),
        };
        let lines = lines.map(|line| (None, bare(line))).collect();
        let name = args.first().map_or("MAPFILE", String::as_str);
        self.status = 0;
        self.set_array(name, false, lines, hub, files);
    }

    /// `read -t`: nothing came in time.
    pub(super) fn give_up(&mut self, hub: &mut Hub, files: &mut Files) {
        if let Doing::Read(reading) = std::mem::replace(&mut self.doing, Doing::Steps) {
            self.share_out(&reading.begun, &reading, hub, files);
            self.status = TOO_LATE;
        }
    }

    /// A line has come that was waited for.
    pub(super) fn take_line(
        &mut self,
        mut reading: Reading,
        event: Event,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let (line, status) = match event {
            Event::Line(line) => (line, 0),
            Event::EndOfInput { rest } => (rest, 1),
            _ => return,
        };
        reading.begun.extend_from_slice(&line);
        if !reading.raw && status == 0 && reading.begun.ends_with(b"\\") {
            reading.begun.pop();
            self.doing = Doing::Read(reading);
            return;
        }
        let mut text = std::mem::take(&mut reading.begun);
        if reading.until.end.is_none() {
            // So many letters are one value.
            reading.ifs.clear();
        }
        if !reading.raw {
            let mut quoted = false;
            text.retain(|byte| {
                quoted = *byte == b'\\' && !quoted;
                !quoted
            });
        }
        (self.status, self.doing) = (status, Doing::Steps);
        // It may have had a time to come in.
        hub.forget(self.id);
        if reading.names.is_empty() {
            self.memory.set("REPLY", lossy(&text));
            return;
        }
        if reading.list {
            let mut words = Words::default();
            words.value(&text, Quoting::Split, &reading.ifs);
            let words = words
                .all()
                .into_iter()
                .map(|field| (None, lossy(&field.text)));
            self.set_array(&reading.names[0], false, words.collect(), hub, files);
            self.status = status;
            return;
        }
        self.share_out(&text, &reading, hub, files);
    }

    /// Gives each variable of `read` its word, and the last one the rest.
    fn share_out(&mut self, text: &[u8], reading: &Reading, hub: &mut Hub, files: &mut Files) {
        let parts = |byte: &u8| reading.ifs.contains(byte);
        let blank = |byte: &u8| parts(byte) && byte.is_ascii_whitespace();
        let mut rest = &text[text.iter().take_while(|byte| blank(byte)).count()..];
        let last = reading.names.len() - 1;
        for (place, name) in reading.names.iter().enumerate() {
            if place == last {
                let end = rest
                    .iter()
                    .rposition(|byte| !blank(byte))
                    .map_or(0, |at| at + 1);
                let mut value = &rest[..end];
                // One sign that ends the only word left is none of it.
                if let Some((sign, before)) = value.split_last()
                    && parts(sign)
                    && !before.iter().any(parts)
                {
                    value = before;
                }
                self.set(name, lossy(value), hub, files);
                return;
            }
            let length = rest.iter().position(parts).unwrap_or(rest.len());
            self.set(name, lossy(&rest[..length]), hub, files);
            rest = &rest[length..];
            rest = &rest[rest.iter().take_while(|byte| blank(byte)).count()..];
            if rest.first().is_some_and(parts) {
                rest = &rest[1..];
                rest = &rest[rest.iter().take_while(|byte| blank(byte)).count()..];
            }
        }
    }
}
