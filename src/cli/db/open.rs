//! Reads a database in chunks from a file, a directory or an archive. The input is never modified.
//! An archive is extracted into temporary files that disappear when the process exits.

use std::{
    fs::{self, File as Disk, OpenOptions},
    io::{self, Read, Seek, SeekFrom, Write},
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, bail};
use bytes::Bytes;
use indicatif::ProgressBar;

use crate::cli::output;
use database::{
    Archive, ArchiveUnpacker, ByteRange, DatabaseReader, Digest, FileKind, MAX_FILE_BYTES,
    MissingBytes, NoDatabase, PartialFile, SelectedFiles, Stage, Tail, UnpackEvent, kind,
    select_files,
};

/// An open etcd database file, which is read on demand, and its member's WAL files.
pub(super) struct Database {
    pub(super) reading: DatabaseReader,
    pub(super) has_wrong_checksum: bool,
    source: Disk,
    file: PartialFile,
    folder: SelectedFiles,
    /// The member's WAL files, with their paths.
    wal_files: Vec<(String, Disk)>,
    /// The number of bytes read from the database file so far.
    bytes_read: u64,
    shows_progress: bool,
}

const MAX_DIRECTORY_FILES: usize = 100_000;

/// The buffer size for reading archives and WAL files.
const READ_BUFFER_BYTES: usize = 1 << 20;

impl Database {
    /// Opens a database file, an archive or a data directory.
    pub(super) fn open(path: &str, shows_progress: bool) -> Result<Self> {
        let list_files = |root: &Path, directory: &Path| {
            let mut paths = Vec::new();
            list_files_recursively(root, directory, &mut paths)?;
            anyhow::Ok(paths)
        };
        let member = member_directory(Path::new(path));
        let (root, paths) = match &member {
            Some(member) => {
                let mut paths = list_files(member, &member.join("wal"))?;
                paths.push("snap/db".to_owned());
                (member.as_path(), paths)
            }
            None if Path::new(path).is_dir() => (
                Path::new(path),
                list_files(Path::new(path), Path::new(path))?,
            ),
            None => return Self::from_file(Disk::open(path)?, path, shows_progress),
        };
        let folder = select_files(&paths)?;
        let mut database = Self::from_file(
            Disk::open(root.join(&folder.database))?,
            path,
            shows_progress,
        )?;
        for wal_path in &folder.logs {
            database
                .wal_files
                .push((wal_path.clone(), Disk::open(root.join(wal_path))?));
        }
        database.folder = folder;
        Ok(database)
    }

    fn new(source: Disk, shows_progress: bool) -> Result<Self> {
        let size = source.metadata()?.len();
        Ok(Self {
            reading: DatabaseReader::default(),
            has_wrong_checksum: false,
            source,
            file: PartialFile::new(size),
            folder: SelectedFiles::default(),
            wal_files: Vec::new(),
            bytes_read: 0,
            shows_progress,
        })
    }

    fn from_file(source: Disk, path: &str, shows_progress: bool) -> Result<Self> {
        const OTHER: &str = "this is not an etcd database. Create one with `etcdctl snapshot save \
                             FILE`, or use `member/snap/db` from a member's data directory";
        let mut database = Self::new(source, shows_progress)?;
        match database.query(|_, file| kind(file))? {
            FileKind::Database { .. } => Ok(database),
            FileKind::Archive(archive) => extract_archive(archive, path, &mut database),
            FileKind::No(error) => Err(error.into()),
            FileKind::Other => bail!(OTHER),
        }
    }

    /// Runs a query, loading the chunks of the file that it needs.
    pub(super) fn query<T>(
        &mut self,
        mut run: impl FnMut(&mut DatabaseReader, &PartialFile) -> Result<T, MissingBytes>,
    ) -> Result<T> {
        let (source, reading) = (&mut self.source, &mut self.reading);
        let read = |span: ByteRange| {
            self.bytes_read += span.bytes;
            read_span(source, span)
        };
        let answer = self.file.run_with_reader(read, |file| run(reading, file))?;
        answer.context("the file shrank while it was being read. Make a copy and open that")
    }

    fn progress_bar(&self, activity: &'static str) -> ProgressBar {
        match self.shows_progress {
            true => output::byte_bar(self.file.bytes(), activity),
            false => ProgressBar::hidden(),
        }
    }

    /// Verifies the SHA-256 that ends a snapshot. The result also becomes part of the report.
    pub(super) fn verify_checksum(&mut self) -> Result<()> {
        let bar = self.progress_bar("Verifying the checksum");
        loop {
            match self.query(DatabaseReader::check_digest)? {
                (Digest::Unchecked, bytes) => bar.set_position(bytes),
                (digest, _) => {
                    self.has_wrong_checksum = digest == Digest::Wrong;
                    return Ok(());
                }
            }
        }
    }

    /// Hashes the current values, for a comparison.
    pub(super) fn hash_values(&mut self) -> Result<()> {
        while !self.query(DatabaseReader::hash_values)? {}
        Ok(())
    }

    /// Reads the whole database, and then the newer entries in the member's WAL.
    pub(super) fn read_all(&mut self) -> Result<()> {
        let bar = self.progress_bar("Reading");
        while self.query(DatabaseReader::step)? != Stage::Complete {
            // Some pages are read twice.
            bar.set_position(self.bytes_read.min(self.file.bytes()));
        }
        let index = self.reading.consistent_index();
        let mut wal_tail = Tail::after(index);
        let mut buffer = vec![0; READ_BUFFER_BYTES];
        for path in self.folder.wal_files_after(index) {
            let file = self.wal_files.iter_mut().find(|(known, _)| known == path);
            let Some((_, file)) = file else { continue };
            wal_tail.begin_file();
            loop {
                let length = file.read(&mut buffer)?;
                if length == 0 || !wal_tail.feed(&buffer[..length]) {
                    break;
                }
            }
        }
        self.query(|reading, file| reading.apply_wal(file, &wal_tail))
    }
}

/// Returns the `member` directory if `path` is its `snap/db` and it also contains a WAL.
fn member_directory(path: &Path) -> Option<PathBuf> {
    let path = path.canonicalize().ok()?;
    let member = path.parent()?.parent()?;
    let is_member_database =
        path == member.join("snap/db") && path.is_file() && member.join("wal").is_dir();
    is_member_database.then(|| member.to_owned())
}

fn read_span(source: &mut Disk, span: ByteRange) -> io::Result<Bytes> {
    source.seek(SeekFrom::Start(span.from))?;
    let mut bytes = Vec::with_capacity(usize::try_from(span.bytes).unwrap_or_default());
    source.take(span.bytes).read_to_end(&mut bytes)?;
    Ok(bytes.into())
}

/// Appends the paths of all files under `directory` to `paths`, relative to `root`, and sorts them.
fn list_files_recursively(
    root: &Path,
    directory: &Path,
    paths: &mut Vec<String>,
) -> io::Result<()> {
    for entry in fs::read_dir(directory)? {
        if paths.len() == MAX_DIRECTORY_FILES {
            return Err(io::Error::other(
                "the directory has more than 100,000 files, which is the limit",
            ));
        }
        let path = entry?.path();
        if path.is_dir() && !path.is_symlink() {
            list_files_recursively(root, &path, paths)?;
        } else if let Ok(path) = path.strip_prefix(root) {
            let parts = path.iter().map(|part| part.to_string_lossy());
            paths.push(parts.collect::<Vec<_>>().join("/"));
        }
    }
    paths.sort();
    Ok(())
}

/// Creates a temporary file and unlinks it, where the operating system allows that.
fn temporary_file() -> io::Result<Disk> {
    let name = format!("etcdscope-{}.db", std::process::id());
    for nth in 0_u32.. {
        let path = std::env::temp_dir().join(format!("{nth}-{name}"));
        match OpenOptions::new()
            .read(true)
            .write(true)
            .create_new(true)
            .open(&path)
        {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            file => {
                drop(fs::remove_file(&path));
                return file;
            }
        }
    }
    Err(io::ErrorKind::AlreadyExists.into())
}

/// Appends bytes. Runs of zeros, which fill new databases, become holes in a sparse file.
fn write_sparse(file: &mut Disk, bytes: &[u8]) -> io::Result<()> {
    if bytes.iter().any(|byte| *byte != 0) {
        return file.write_all(bytes);
    }
    let length = i64::try_from(bytes.len()).map_err(io::Error::other)?;
    file.seek(SeekFrom::Current(length)).map(drop)
}

/// Extracts the database and its WAL from the archive that `packed` has opened.
fn extract_archive(archive: Archive, path: &str, packed: &mut Database) -> Result<Database> {
    let bar = packed.progress_bar("Extracting");
    let source = &mut packed.source;
    source.seek(SeekFrom::Start(0))?;
    let mut unpack = ArchiveUnpacker::new(archive, path, MAX_FILE_BYTES);
    let mut buffer = vec![0; READ_BUFFER_BYTES];
    // The extracted files: whether each is a database, its path and its contents.
    let mut extracted: Vec<(bool, String, Disk)> = Vec::new();
    loop {
        match unpack.next()? {
            UnpackEvent::More => match source.read(&mut buffer)? {
                0 => unpack.end_input(),
                length => {
                    bar.inc(length as u64);
                    unpack.push_input(&buffer[..length]);
                }
            },
            UnpackEvent::Begins { is_database, path } => {
                extracted.retain(|(was_database, ..)| !(is_database && *was_database));
                extracted.push((is_database, path, temporary_file()?));
            }
            UnpackEvent::Bytes(bytes) => {
                if let Some((.., file)) = extracted.last_mut() {
                    write_sparse(file, &bytes)?;
                }
            }
            UnpackEvent::Ends => {
                if let Some((.., file)) = extracted.last_mut() {
                    let end = file.stream_position()?;
                    file.set_len(end)?;
                }
            }
            UnpackEvent::Done => break,
        }
    }
    let index = extracted.iter().position(|(is_database, ..)| *is_database);
    let index = index.ok_or(NoDatabase::Without)?;
    let mut database = Database::new(extracted.remove(index).2, packed.shows_progress)?;
    database.folder = unpack.finish().0.unwrap_or_default();
    for (_, path, mut file) in extracted {
        file.seek(SeekFrom::Start(0))?;
        database.wal_files.push((path, file));
    }
    Ok(database)
}
