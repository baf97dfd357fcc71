//! Databases as a disk or a page gives them, piece by piece.

mod causes;
mod command;
mod corrupt;
mod integrity;
mod large;
mod real;
mod values;

use bytes::Bytes;
use etcdscope::database::{Absent, File, Reading, Report, Space, Span, Stage};

/// The parts of a file are the file.
fn assert_adds_up(report: &Report) {
    let Space {
        live,
        history,
        waste,
        free,
        rest,
    } = report.space;
    assert_eq!(live + history + waste + free + rest, report.file_bytes);
}

/// A file that is read in pieces, and how many bytes of it were read.
struct Disk {
    bytes: Bytes,
    file: File,
    read: u64,
}

impl Disk {
    fn new(bytes: Bytes) -> Self {
        let file = File::new(bytes.len() as u64);
        let read = 0;
        Self { bytes, file, read }
    }

    fn ask<T>(&mut self, question: impl FnMut(&File) -> Result<T, Absent>) -> T {
        let Self { bytes, file, read } = self;
        let piece = |span: Span| {
            *read += span.bytes;
            Ok::<_, ()>(bytes.slice(span.from as usize..(span.from + span.bytes) as usize))
        };
        let answer = file.ask(piece, question).expect("it can be read");
        answer.expect("it doesn't ask for more than there is")
    }

    fn walk(&mut self) -> Reading {
        let mut reading = Reading::default();
        for _ in 0..1000 {
            if self.ask(|file| reading.step(file)) == Stage::Complete {
                return reading;
            }
        }
        panic!("it doesn't end");
    }
}
