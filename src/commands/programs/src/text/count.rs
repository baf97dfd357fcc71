//! `wc` and `uniq`: how many there are.

use super::{Begun, Piece, Tool, ends::owned};
use crate::{Work, options, shown};

/// `wc [-lwcmL]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Wc {
    /// Which of the columns are wanted.
    columns: [bool; 5],
    /// How wide a column is at least.
    width: usize,
    /// Inputs given; without any, standard input has no name.
    given: usize,
    name: Vec<u8>,
    counts: [usize; 5],
    total: [usize; 5],
    /// Columns of the line that is being counted.
    column: usize,
    in_word: bool,
}

/// Lines, words, characters, bytes, and the longest line, as they are printed.
const LETTERS: [&str; 5] = ["l", "w", "m", "c", "L"];

pub(crate) fn wc(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "l=lines w=words m=chars c=bytes L=max-line-length";
    let options = options::read(work, "wc", table, args)?;
    let columns = if options.given.is_empty() {
        [true, true, false, true, false]
    } else {
        LETTERS.map(|letter| options.has(letter))
    };
    let wanted = columns.iter().filter(|column| **column).count();
    let mut wc = Wc {
        columns,
        width: 1,
        given: options.words.len(),
        ..Wc::default()
    };
    // Sizes tell how wide the numbers may be; standard input has none.
    if wanted > 1 || wc.given > 1 {
        let size = |path: &&[u8]| work.files.read(path).map_or(0, |bytes| bytes.len());
        let total: usize = options.words.iter().map(size).sum();
        let total = total + work.input_size.unwrap_or(0);
        let reads = wc.given == 0 || options.words.iter().any(|word| *word == b"-");
        let piped = reads && work.input_size.is_none();
        let folder = options.words.iter().any(|path| work.files.is_folder(path));
        let least = if piped || folder { 7 } else { 1 };
        wc.width = total.to_string().len().max(least);
    }
    Some((Tool::Wc(wc), owned(&options)))
}

impl Wc {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match piece {
            Piece::Begin(name) => {
                self.name = name.to_vec();
                self.counts = [0; 5];
                (self.column, self.in_word) = (0, false);
            }
            Piece::Text(text) => self.count(text),
            Piece::End => {
                self.counts[4] = self.counts[4].max(self.column);
                self.counts[1] += usize::from(self.in_word);
                for (total, count) in self.total.iter_mut().zip(self.counts).take(4) {
                    *total += count;
                }
                self.total[4] = self.total[4].max(self.counts[4]);
                let name = if self.given == 0 {
                    Vec::new()
                } else {
                    self.name.clone()
                };
                self.print(work, self.counts, &name);
            }
        }
        true
    }

    fn count(&mut self, text: &[u8]) {
        self.counts[2] += text.len();
        self.counts[3] += text.len();
        for byte in text {
            let ends_word = match byte {
                b'\n' | b'\r' | 12 => {
                    self.counts[0] += usize::from(*byte == b'\n');
                    self.counts[4] = self.counts[4].max(self.column);
                    self.column = 0;
                    true
                }
                b'\t' => {
                    self.column = (self.column / 8 + 1) * 8;
                    true
                }
                b' ' => {
                    self.column += 1;
                    true
                }
                11 => true,
                // What cannot be printed in the C locale is in no word, and ends none.
                b'!'..=b'~' => {
                    self.column += 1;
                    self.in_word = true;
                    false
                }
                _ => false,
            };
            if ends_word {
                self.counts[1] += usize::from(std::mem::take(&mut self.in_word));
            }
        }
    }

    fn print(&self, work: &mut Work<'_>, counts: [usize; 5], name: &[u8]) {
        let wanted = counts
            .iter()
            .zip(self.columns)
            .filter(|(_, wanted)| *wanted);
        let numbers = wanted.map(|(count, _)| format!("{count:width$}", width = self.width));
        let mut line = numbers.collect::<Vec<_>>().join(" ");
        if !name.is_empty() {
            line = format!("{line} {}", shown(name));
        }
        work.out.extend_from_slice(line.as_bytes());
        work.out.push(b'\n');
    }

    /// The sum below several files.
    pub(super) fn total(&self, work: &mut Work<'_>) {
        if self.given > 1 {
            self.print(work, self.total, b"total");
        }
    }
}

/// `uniq [-cdiu]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Uniq {
    counts: bool,
    repeated: bool,
    single: bool,
    folds: bool,
    /// Where to, if not to standard output.
    to: Option<Vec<u8>>,
    written: Vec<u8>,
    /// The line that came last, and how often so far.
    last: Vec<u8>,
    times: usize,
}

pub(crate) fn uniq(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "c=count d=repeated i=ignore-case u=unique";
    let options = options::read(work, "uniq", table, args)?;
    let mut paths = owned(&options);
    if paths.len() > 2 {
        work.misused("uniq", &format!("extra operand ‘{}’", shown(&paths[2])));
        return None;
    }
    let to = (paths.len() == 2).then(|| paths.pop()).flatten();
    let uniq = Uniq {
        counts: options.has("c"),
        repeated: options.has("d"),
        single: options.has("u"),
        folds: options.has("i"),
        to: to.filter(|bytes| bytes != b"-"),
        ..Uniq::default()
    };
    Some((Tool::Uniq(uniq), paths))
}

impl Uniq {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        if let Piece::Text(text) = piece {
            for line in text.split_inclusive(|byte| *byte == b'\n') {
                let line = line.strip_suffix(b"\n").unwrap_or(line);
                let same = if self.folds {
                    line.eq_ignore_ascii_case(&self.last)
                } else {
                    line == self.last
                };
                if self.times > 0 && same {
                    self.times += 1;
                } else {
                    self.tell(work);
                    self.last = line.to_vec();
                    self.times = 1;
                }
            }
        }
        true
    }

    /// Prints the line that came last, if it is wanted.
    fn tell(&mut self, work: &mut Work<'_>) {
        let hidden = (self.repeated && self.times < 2) || (self.single && self.times > 1);
        if self.times == 0 || hidden {
            return;
        }
        let out = if self.to.is_some() {
            &mut self.written
        } else {
            &mut work.out
        };
        if self.counts {
            out.extend_from_slice(format!("{:7} ", self.times).as_bytes());
        }
        out.extend_from_slice(&self.last);
        out.push(b'\n');
    }

    pub(super) fn end(&mut self, work: &mut Work<'_>) {
        self.tell(work);
        if let Some(path) = &self.to
            && let Err(error) = work.files.write(path, std::mem::take(&mut self.written))
        {
            let why = crate::reason(error);
            work.complain("uniq", &format!("{}: {why}", shown(path)));
        }
    }
}
