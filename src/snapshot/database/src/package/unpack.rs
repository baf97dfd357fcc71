//! An archive on its way in: the databases and logs come out, in pieces. It must not know where
//! they are kept; whoever does so asks for one piece after the other.

use std::collections::VecDeque;

use bytes::{Bytes, BytesMut};

use super::{
    Archive, FILE_LIMIT, Folder, Kind, NoDatabase, folder::choice, gzip::Gzip, input::Input, kind,
    tar::Tar, zip::Zip,
};
use crate::{File, reading::used_bytes};

/// What one format finds in its bytes.
pub(super) enum Step {
    /// More of them is wanted.
    More,
    /// A file begins; without a path where it is the only one.
    Begins(String),
    Bytes(Bytes),
    Ends,
    Done,
}

/// A format.
pub(super) trait Layer {
    /// # Errors
    /// It is damaged.
    fn next(&mut self, input: &mut Input) -> Result<Step, NoDatabase>;
}

/// What comes out of an archive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// More of the archive is wanted: [`Unpack::add`] or [`Unpack::end`].
    More,
    /// A file begins that is to be kept. A database is better than the one before it, which can go.
    Begins {
        path: String,
        is_database: bool,
    },
    Bytes(Bytes),
    Ends,
    /// All that was looked for came.
    Done,
}

/// Archives in archives: a log's folder in a `.tar.gz` in a `.zip` are three.
const LEVELS: usize = 4;
/// So much of a file tells what it is, even a database whose first page is damaged.
const HEAD: usize = 65 << 10;
/// bbolt lets a file grow in steps, at most so far behind what is in use, or to twice of it.
const GROWTH: u64 = (1 << 30) + (16 << 20);

/// An archive on its way in.
pub struct Unpack {
    levels: Vec<Level>,
    now: Now,
    ready: VecDeque<Part>,
    most: u64,
    /// The most that may be in the file that is being read, and what came of it.
    whole: u64,
    came: u64,
    database: Option<String>,
    logs: Vec<String>,
    others: usize,
    /// What stands there in place of a database.
    instead: Option<NoDatabase>,
    damage: Option<NoDatabase>,
}

struct Level {
    layer: Box<dyn Layer>,
    /// There is one file in it.
    is_single: bool,
    input: Input,
    /// Where it lies itself.
    path: String,
    came_out: u64,
}

/// What becomes of the file that is being read.
enum Now {
    Nothing,
    /// It isn't known yet.
    Head(String, BytesMut),
    Kept,
    Skipped,
}

impl Unpack {
    /// An archive of which nothing came yet, at this path; no more than `most` bytes may be in it.
    pub fn new(archive: Archive, path: &str, most: u64) -> Self {
        Self {
            levels: vec![Level::new(archive, path.to_owned())],
            now: Now::Nothing,
            ready: VecDeque::new(),
            most,
            whole: most,
            came: 0,
            database: None,
            logs: Vec::new(),
            others: 0,
            instead: None,
            damage: None,
        }
    }

    /// Takes the archive's next bytes.
    pub fn add(&mut self, piece: &[u8]) {
        if let Some(outermost) = self.levels.first_mut() {
            outermost.input.add(piece);
        }
    }

    /// The archive ends here.
    pub fn end(&mut self) {
        if let Some(outermost) = self.levels.first_mut() {
            outermost.input.end();
        }
    }

    /// What comes out next.
    ///
    /// # Errors
    /// It can't be read, and no database came before that; what came stays good, and
    /// [`Unpack::found`] names the damage.
    #[expect(
        clippy::should_implement_trait,
        reason = "more input may come between two parts"
    )]
    pub fn next(&mut self) -> Result<Part, NoDatabase> {
        loop {
            if let Some(part) = self.ready.pop_front() {
                return Ok(part);
            }
            if self.levels.is_empty() {
                return match self.database {
                    Some(_) => Ok(Part::Done),
                    None => Err(self.instead.unwrap_or(NoDatabase::Without)),
                };
            }
            match self.advance() {
                Ok(Some(part)) => return Ok(part),
                Ok(None) => {}
                Err(damage) => self.break_off(damage)?,
            }
        }
    }

    /// What to open of all that came, and why something is missing.
    pub fn found(self) -> (Option<Folder>, Option<NoDatabase>) {
        let folder = |database| Folder::of(database, self.logs, self.others);
        (self.database.map(folder), self.damage)
    }

    /// Nothing behind some damage is read; a database that came, or a part of it, stays.
    fn break_off(&mut self, damage: NoDatabase) -> Result<(), NoDatabase> {
        if let Now::Head(..) = self.now {
            self.decide(true);
        }
        self.levels.clear();
        if matches!(std::mem::replace(&mut self.now, Now::Nothing), Now::Kept) {
            if let NoDatabase::TooMuch(_) = damage {
                return Err(damage);
            }
            self.ready.push_back(Part::Ends);
        }
        self.damage = Some(damage);
        match self.database {
            Some(_) => Ok(()),
            None => Err(damage),
        }
    }

    fn advance(&mut self) -> Result<Option<Part>, NoDatabase> {
        let step = self.pull(self.levels.len() - 1)?;
        Ok(match (step, &mut self.now) {
            (Step::More, _) => Some(Part::More),
            (Step::Begins(path), _) => {
                let around = self.levels.last().map_or("", |level| &level.path);
                let path = if path.is_empty() { around } else { &path };
                self.now = Now::Head(path.to_owned(), BytesMut::new());
                None
            }
            (Step::Bytes(bytes), Now::Kept) => {
                self.came += bytes.len() as u64;
                if self.came > self.whole {
                    return Err(NoDatabase::TooMuch(self.whole >> 20));
                }
                Some(Part::Bytes(bytes))
            }
            (Step::Bytes(bytes), Now::Head(_, head)) => {
                head.extend_from_slice(&bytes);
                if head.len() >= HEAD {
                    self.decide(false);
                    if self.is_alone() && matches!(self.now, Now::Skipped) {
                        self.levels.clear();
                    }
                }
                None
            }
            (Step::Bytes(_), _) => None,
            (Step::Ends, Now::Head(..)) => {
                self.decide(true);
                if matches!(self.now, Now::Kept) {
                    self.ready.push_back(Part::Ends);
                }
                self.now = Now::Nothing;
                None
            }
            (Step::Ends, now) => {
                let was = std::mem::replace(now, Now::Nothing);
                matches!(was, Now::Kept).then_some(Part::Ends)
            }
            (Step::Done, _) => {
                let inner = self.levels.pop();
                // What follows the inner archive in its own file.
                let goes_on = inner.is_some_and(|level| !level.input.has_ended());
                self.now = if goes_on { Now::Skipped } else { Now::Nothing };
                None
            }
        })
    }

    /// Whether no other file comes.
    fn is_alone(&self) -> bool {
        matches!(&self.levels[..], [level] if level.is_single)
    }

    /// The next step of a level, which is fed by the one around it.
    fn pull(&mut self, at: usize) -> Result<Step, NoDatabase> {
        loop {
            let level = &mut self.levels[at];
            match level.layer.next(&mut level.input)? {
                Step::More if at > 0 => match self.pull(at - 1)? {
                    Step::Bytes(bytes) => self.levels[at].input.add(&bytes),
                    Step::Ends => self.levels[at].input.end(),
                    step => return Ok(step),
                },
                Step::Bytes(bytes) => {
                    level.came_out += bytes.len() as u64;
                    if level.came_out > self.most {
                        return Err(NoDatabase::TooMuch(self.most >> 20));
                    }
                    return Ok(Step::Bytes(bytes));
                }
                step => return Ok(step),
            }
        }
    }

    /// Looks at the beginning of a file, which may be all of it.
    fn decide(&mut self, is_whole: bool) {
        let Now::Head(path, head) = std::mem::replace(&mut self.now, Now::Skipped) else {
            return;
        };
        let head = head.freeze();
        let mut file = File::new(if is_whole {
            head.len() as u64
        } else {
            FILE_LIMIT
        });
        file.add(0, head.clone());
        let is_database = match kind(&file) {
            // Only a database is asked for more than its beginning.
            Ok(Kind::Database { .. }) | Err(_) => true,
            Ok(Kind::No(NoDatabase::Log)) => false,
            Ok(Kind::Archive(archive)) if self.levels.len() < LEVELS => {
                let mut level = Level::new(archive, path);
                level.input.add(&head);
                if is_whole {
                    level.input.end();
                }
                self.levels.push(level);
                self.now = Now::Nothing;
                return;
            }
            Ok(other) => {
                self.note(&path, other);
                return;
            }
        };
        if is_database {
            let best = self.database.take();
            self.others += usize::from(best.is_some());
            if best
                .as_deref()
                .is_some_and(|best| choice(best) > choice(&path))
            {
                self.database = best;
                return;
            }
            self.database = Some(path.clone());
        } else {
            self.logs.push(path.clone());
        }
        let used = used_bytes(&file).filter(|_| is_database);
        let whole = used.map(|used| used.saturating_mul(2).max(used.saturating_add(GROWTH)));
        self.whole = whole.map_or(self.most, |whole| whole.min(self.most));
        self.came = head.len() as u64;
        self.now = Now::Kept;
        self.ready.push_back(Part::Begins { path, is_database });
        self.ready.push_back(Part::Bytes(head));
    }

    /// Remembers what would tell best why no database is there.
    fn note(&mut self, path: &str, kind: Kind) {
        let openshift = path.contains("static-pod-resources/");
        match kind {
            _ if openshift => self.instead = Some(NoDatabase::Kuberesources),
            Kind::No(NoDatabase::Empty | NoDatabase::Zeros) if !self.is_alone() => {}
            Kind::No(reason) => self.instead = self.instead.or(Some(reason)),
            _ => {}
        }
    }
}

impl Level {
    fn new(archive: Archive, path: String) -> Self {
        let layer: Box<dyn Layer> = match archive {
            Archive::Gzip => Box::new(Gzip::default()),
            Archive::Tar => Box::new(Tar::default()),
            Archive::Zip => Box::new(Zip::default()),
        };
        Self {
            layer,
            is_single: archive == Archive::Gzip,
            input: Input::default(),
            path,
            came_out: 0,
        }
    }
}
