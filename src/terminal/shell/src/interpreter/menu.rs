//! `select`, and what `time` says.

use super::{
    hub::{Hub, Until},
    process::{Doing, Frame, Process, Reading},
};
use crate::grammar::Op;
use units::{Files, Micros};

/// Columns of a terminal.
const COLUMNS: usize = 80;

impl Process {
    /// `select` shows its words and reads an answer, whose word becomes the value.
    pub(super) fn select(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        let Some(Frame::Loop { items, end, .. }) = self.frames.last() else {
            return;
        };
        let (items, end) = (items.clone(), *end);
        let Op::SelectChoice(name) = op else {
            let text = menu(&items) + self.memory.get("PS3").unwrap_or("#? ");
            self.print(self.streams.to[1], text, hub, files);
            self.doing = Doing::Read(Reading {
                names: vec!["REPLY".to_owned()],
                raw: true,
                ifs: Vec::new(),
                from: self.streams.input,
                until: Until::LINE,
                begun: Vec::new(),
                list: false,
            });
            return;
        };
        if self.status != 0 {
            // Nothing more is typed.
            self.print(self.streams.to[0], "\n", hub, files);
            self.at = end;
            return;
        }
        let reply = self.memory.get("REPLY").unwrap_or_default().trim();
        if reply.is_empty() {
            // It asks again.
            self.at -= 2;
            return;
        }
        let place = reply
            .parse::<usize>()
            .ok()
            .and_then(|number| number.checked_sub(1));
        let item = place.and_then(|place| items.get(place)).cloned();
        let item = String::from_utf8_lossy(&item.unwrap_or_default()).into_owned();
        self.set(name, item, hub, files);
    }

    /// What `time` says of what has just ended.
    pub(super) fn print_times(&mut self, brief: bool, hub: &mut Hub, files: &mut Files) {
        let began = self.clocks.pop().unwrap_or_default();
        let Micros(took) = hub.launch.unix.since(began);
        let (seconds, ms) = (took / 1_000_000, took / 1_000 % 1_000);
        let text = if brief {
            format!("real {seconds}.{:02}\nuser 0.00\nsys 0.00\n", ms / 10)
        } else {
            let (minutes, seconds) = (seconds / 60, seconds % 60);
            format!("\nreal\t{minutes}m{seconds}.{ms:03}s\nuser\t0m0.000s\nsys\t0m0.000s\n")
        };
        self.print(self.streams.to[1], text, hub, files);
    }
}

/// The words with their numbers, in columns where they are many.
fn menu(items: &[Vec<u8>]) -> String {
    let digits = items.len().to_string().len();
    let words: Vec<_> = items
        .iter()
        .map(|bytes| String::from_utf8_lossy(bytes))
        .collect();
    let longest = words.iter().map(|word| word.chars().count()).max();
    let width = longest.unwrap_or_default() + digits + 4;
    let columns = (COLUMNS / width).max(1);
    let mut rows = items.len().div_ceil(columns);
    if rows == 1 {
        rows = items.len();
    }
    let mut text = String::new();
    for row in 0..rows {
        let mut line = String::new();
        for place in (row..items.len()).step_by(rows.max(1)) {
            let shown = format!("{:digits$}) {}", place + 1, words[place]);
            if place + rows < items.len() {
                line.push_str(&format!("{shown:<width$}"));
            } else {
                line.push_str(&shown);
            }
        }
        text.push_str(&line);
        text.push('\n');
    }
    text
}
