//! `find`: walks through folders and does what an expression says of each place.

mod printf;
mod read;

use super::{
    Command, Work, done, glob, is_brief,
    paths::{WalkedPath, inside_out, last, walk},
    reason, shown,
};
use units::{Entry, Micros};

/// An expression, tried from left to right until it is decided.
#[derive(Debug)]
enum Expression {
    And(Vec<Self>),
    Or(Vec<Self>),
    Not(Box<Self>),
    Test(Test),
}

/// More, less or just as much.
#[derive(Clone, Copy, Debug)]
struct Amount {
    sign: u8,
    count: u64,
}

impl Amount {
    const fn fits(self, value: u64) -> bool {
        match self.sign {
            b'+' => value > self.count,
            b'-' => value < self.count,
            _ => value == self.count,
        }
    }
}

/// What is asked of a place, or done with it.
#[derive(Debug)]
enum Test {
    Name {
        pattern: Vec<u8>,
        folds: bool,
    },
    Path {
        pattern: Vec<u8>,
        folds: bool,
    },
    /// Letters of `-type`.
    Kind(Vec<u8>),
    Days(Amount),
    Minutes(Amount),
    Newer(Micros),
    Size(Amount, u64),
    Empty,
    /// All of these rights, any of them, or just them.
    Rights(u8, u16),
    Is(bool),
    Print(u8),
    Tell(Vec<u8>),
    Delete,
    Prune,
    Quit,
    /// For each place, or once for all together.
    Run {
        words: Vec<Vec<u8>>,
        once: bool,
        places: Vec<Vec<u8>>,
    },
}

/// What the expression says of the walk itself.
#[derive(Debug, Default)]
struct Walk {
    least: usize,
    most: Option<usize>,
    /// Folders behind what they hold.
    inside_out: bool,
}

/// A search under way.
struct Search<'a, 'b> {
    work: &'a mut Work<'b>,
    /// The path that the walk began with.
    begun: &'a [u8],
    status: u8,
    pruned: bool,
    quits: bool,
    /// A command waits for the shell: what follows it at this place waits too.
    waits: bool,
}

/// `find [PATH…] [EXPRESSION]`.
pub(super) fn find(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let begins = |bytes: &Vec<u8>| {
        (bytes.starts_with(b"-") && bytes.len() > 1) || bytes == b"(" || bytes == b"!"
    };
    let count = args.iter().position(begins).unwrap_or(args.len());
    let (paths, words) = args.split_at(count);
    let (mut rule, walk_rules) = match read::read(work, words) {
        Ok(read) => read,
        Err(text) => {
            work.complain("find", &text);
            return 1;
        }
    };
    let here = [b".".to_vec()];
    let mut status = 0;
    for path in if paths.is_empty() { &here } else { paths } {
        if let Err(error) = work.files.entry(path) {
            work.complain("find", &format!("‘{}’: {}", shown(path), reason(error)));
            status = 1;
            continue;
        }
        let mut search = Search {
            work,
            begun: path,
            status: 0,
            pruned: false,
            quits: false,
            waits: false,
        };
        search.go(&walk_rules, &mut rule);
        status |= search.status;
        if search.quits {
            break;
        }
    }
    status | finish(work, &mut rule)
}

impl Search<'_, '_> {
    fn go(&mut self, rules: &Walk, rule: &mut Expression) {
        let mut places = walk(self.work.files, self.begun);
        places.retain(|place| rules.most.is_none_or(|most| place.depth <= most));
        if rules.inside_out {
            places = inside_out(places);
        }
        // Nothing deeper than this is looked at, until the walk is out of it.
        let mut pruned = usize::MAX;
        for place in places {
            if place.depth > pruned {
                continue;
            }
            pruned = usize::MAX;
            if place.depth < rules.least {
                continue;
            }
            // Something may have removed what the walk was to find.
            if !self.work.files.exists(&place.path) {
                let text = format!("‘{}’: No such file or directory", shown(&place.path));
                self.work.complain("find", &text);
                self.status = 1;
                continue;
            }
            (self.pruned, self.waits) = (false, false);
            self.fits(rule, &place);
            if self.pruned && place.folder && !rules.inside_out {
                pruned = place.depth;
            }
            if self.quits {
                return;
            }
        }
    }

    fn fits(&mut self, rule: &mut Expression, place: &WalkedPath) -> bool {
        match rule {
            Expression::And(rules) => rules.iter_mut().all(|rule| self.fits(rule, place)),
            Expression::Or(rules) => rules.iter_mut().any(|rule| self.fits(rule, place)),
            Expression::Not(rule) => !self.fits(rule, place),
            Expression::Test(test) => !self.quits && self.holds(test, place),
        }
    }

    fn holds(&mut self, test: &mut Test, place: &WalkedPath) -> bool {
        let path = &place.path;
        let files = &self.work.files;
        let changed = files.changed(path).unwrap_or_default();
        let age = files.clock().since(changed).as_secs();
        let entry = files.entry(path).unwrap_or(Entry::Folder);
        let like = |pattern: &[u8], text: &[u8], folds: bool| {
            if folds {
                return glob::fits(&pattern.to_ascii_lowercase(), &text.to_ascii_lowercase());
            }
            glob::fits(pattern, text)
        };
        match test {
            Test::Name { pattern, folds } => return like(pattern, last(path), *folds),
            Test::Path { pattern, folds } => return like(pattern, path, *folds),
            Test::Kind(letters) => {
                return letters.contains(if place.folder { &b'd' } else { &b'f' });
            }
            Test::Days(amount) => return amount.fits(age / 86_400),
            // A minute that has begun counts.
            Test::Minutes(amount) if amount.sign == b'-' => return age < amount.count * 60,
            Test::Minutes(amount) => return amount.fits(age.div_ceil(60)),
            Test::Newer(than) => return changed > *than,
            Test::Size(amount, unit) => {
                let size = match entry {
                    Entry::Folder => super::size::FOLDER,
                    Entry::File(bytes) => bytes.len(),
                };
                return amount.fits((size as u64).div_ceil(*unit));
            }
            Test::Empty => {
                return match entry {
                    Entry::Folder => files.list(path).is_ok_and(|byteses| byteses.is_empty()),
                    Entry::File(bytes) => bytes.is_empty(),
                };
            }
            Test::Rights(sign, wanted) => {
                let rights = files.rights(path).unwrap_or_default();
                return match sign {
                    b'-' => rights & *wanted == *wanted,
                    b'/' => *wanted == 0 || rights & *wanted > 0,
                    _ => rights == *wanted,
                };
            }
            Test::Is(value) => return *value,
            Test::Print(end) => self.print([path, &[*end][..]].concat()),
            Test::Tell(format) => {
                let text = printf::told(self.work.files, self.begun, place, format);
                self.print(text);
            }
            Test::Delete => return self.delete(place),
            Test::Prune => self.pruned = true,
            Test::Quit => self.quits = true,
            Test::Run {
                places, once: true, ..
            } => places.push(path.clone()),
            Test::Run { words, .. } => {
                let with = |word: &Vec<u8>| replaced(word, path);
                let words: Vec<Vec<u8>> = words.iter().map(with).collect();
                return self.run(words);
            }
        }
        true
    }

    /// Prints, unless a command that waits may still fail.
    fn print(&mut self, text: Vec<u8>) {
        if self.waits {
            self.later(vec![b"printf".to_vec(), b"%s".to_vec(), text]);
        } else {
            self.work.out.extend(text);
        }
    }

    fn run(&mut self, words: Vec<Vec<u8>>) -> bool {
        if !self.waits && is_brief(&words) {
            return done(self.work, &words) == 0;
        }
        self.later(words);
        true
    }

    /// Leaves a command to the shell, which stops at the first of a place that fails.
    fn later(&mut self, words: Vec<Vec<u8>>) {
        let follows = std::mem::replace(&mut self.waits, true);
        self.work.later(words, false, follows);
    }

    fn delete(&mut self, place: &WalkedPath) -> bool {
        if place.path == b"." {
            return true;
        }
        if self.waits {
            let words = [&b"rm"[..], b"-d", &place.path].map(<[u8]>::to_vec);
            self.later(words.to_vec());
            return true;
        }
        let files = &mut self.work.files;
        let removed = if place.folder {
            files.remove_folder(&place.path)
        } else {
            files.remove(&place.path)
        };
        if let Err(error) = removed {
            let text = format!("cannot delete ‘{}’: {}", shown(&place.path), reason(error));
            self.work.complain("find", &text);
            self.status = 1;
        }
        removed.is_ok()
    }
}

/// A word with a path for each `{}`.
fn replaced(word: &[u8], path: &[u8]) -> Vec<u8> {
    let (mut text, mut rest) = (Vec::new(), word);
    while let Some(at) = rest.windows(2).position(|bytes| bytes == b"{}") {
        text.extend_from_slice(&rest[..at]);
        text.extend_from_slice(path);
        rest = &rest[at + 2..];
    }
    text.extend_from_slice(rest);
    text
}

/// Runs what runs once for all places.
fn finish(work: &mut Work<'_>, rule: &mut Expression) -> u8 {
    match rule {
        Expression::And(rules) | Expression::Or(rules) => rules
            .iter_mut()
            .fold(0, |status, rule| status | finish(work, rule)),
        Expression::Not(rule) => finish(work, rule),
        Expression::Test(Test::Run {
            words,
            once: true,
            places,
        }) if !places.is_empty() => {
            let words: Vec<Vec<u8>> = words.drain(..).chain(places.drain(..)).collect();
            if is_brief(&words) && work.commands.is_empty() {
                return u8::from(done(work, &words) != 0);
            }
            work.later(words, true, false);
            0
        }
        Expression::Test(_) => 0,
    }
}

impl Work<'_> {
    /// Leaves a command to whoever runs this program.
    fn later(&mut self, words: Vec<Vec<u8>>, counts: bool, follows: bool) {
        let at = self.out.len();
        self.commands.push(Command {
            words,
            at,
            counts,
            follows,
        });
    }
}
