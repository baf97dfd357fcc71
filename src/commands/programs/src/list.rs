//! `ls`: what is there, with sizes and times if they are wanted.

use std::cmp::Ordering;

use super::{
    USER, Work, moments,
    options::{self, Options},
    paths::{join, no_access},
    quoted, reason, rights, shown,
    size::{FOLDER, scaled, taken},
};
use units::{Arrange, Entry, FileError, Files, Micros};

/// Half a year: what is older, or not yet, is shown with its year.
const RECENT: Micros = Micros::from_secs(31_556_952 / 2);

/// Options that ask for a line with all there is.
const LONG: &str = "lgon~";

/// A name with what may be shown of it.
struct Row {
    name: Vec<u8>,
    path: Vec<u8>,
    folder: bool,
    size: usize,
    changed: Micros,
}

impl Row {
    fn of(files: &Files, path: Vec<u8>, name: &[u8]) -> Self {
        let entry = files.entry(&path).unwrap_or(Entry::Folder);
        let size = match &entry {
            Entry::Folder => FOLDER,
            Entry::File(bytes) => bytes.len(),
        };
        Self {
            name: name.to_vec(),
            folder: entry == Entry::Folder,
            size,
            changed: files.changed(&path).unwrap_or_default(),
            path,
        }
    }
}

/// `ls [-1aAdFghlnoprRsStUv] [PATH…]`.
pub(super) fn ls(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=all A=almost-all d=directory R=recursive l= t= S= r=reverse v= s=size \
                 h=human-readable F=classify p= g= o= n=numeric-uid-gid ~=full-time %:time-style \
                 !:sort ^=group-directories-first | 1= U= .?color G=no-group N=literal \
                 L=dereference";
    let Some(mut options) = options::read(work, "ls", table, args) else {
        return 2;
    };
    let mut paths = std::mem::take(&mut options.words);
    let titled = paths.len() > 1 || options.has("R");
    if paths.is_empty() {
        paths.push(b".");
    }
    let mut status = 0;
    let (mut folders, mut listed) = (Vec::new(), Vec::new());
    for path in paths {
        match work.files.entry(path) {
            Ok(entry) => {
                let row = Row::of(work.files, path.to_vec(), path);
                if entry == Entry::Folder && !options.has("d") {
                    folders.push(row);
                } else {
                    listed.push(row);
                }
            }
            Err(error) => {
                no_access(work, "ls", path, error);
                status = 2;
            }
        }
    }
    arrange(&mut listed, &options);
    print(work, &listed, &folders, &options);
    arrange(&mut folders, &options);
    // A folder's own folders come right after it.
    folders.reverse();
    while let Some(folder) = folders.pop() {
        if !work.out.is_empty() {
            work.out.push(b'\n');
        }
        if titled {
            work.out.extend_from_slice(&folder.path);
            work.out.extend_from_slice(b":\n");
        }
        match list(work, &folder.path, &options) {
            Ok(inside) if options.has("R") => folders.extend(inside.into_iter().rev()),
            Ok(_) => {}
            Err(error) => {
                let path = quoted(&folder.path);
                let text = format!("cannot open directory {path}: {}", reason(error));
                work.complain("ls", &text);
                status = 2;
            }
        }
    }
    status
}

/// Lists a folder; gives the folders in it.
fn list(work: &mut Work<'_>, folder: &[u8], options: &Options<'_>) -> Result<Vec<Row>, FileError> {
    let mut names = work.files.list(folder)?;
    if !options.has("aA") {
        names.retain(|name| !name.starts_with(b"."));
    }
    if options.has("a") {
        let dots = [&b"."[..], b".."].map(bytes::Bytes::from_static);
        names.splice(..0, dots);
    }
    let row = |name: &bytes::Bytes| Row::of(work.files, join(folder, name), name);
    let mut rows: Vec<Row> = names.iter().map(row).collect();
    arrange(&mut rows, options);
    if options.has(LONG) || options.has("s") {
        let sum = kept(rows.iter().map(|row| taken(row.size)).sum(), options);
        work.out.extend(format!("total {sum}\n").into_bytes());
    }
    print(work, &rows, &[], options);
    rows.retain(|row| row.folder && row.name != b"." && row.name != b"..");
    Ok(rows)
}

/// What is taken of a disk, in kilobytes or as people read it.
fn kept(bytes: usize, options: &Options<'_>) -> String {
    if options.has("h") {
        scaled(bytes)
    } else {
        (bytes / 1_024).to_string()
    }
}

/// Sorts as the options ask.
fn arrange(rows: &mut [Row], options: &Options<'_>) {
    let sort = match (options.last("tSUv!"), options.value(b'!')) {
        (Some(b'!'), Some(b"time")) => b't',
        (Some(b'!'), Some(b"size")) => b'S',
        (Some(b'!'), Some(b"version")) => b'v',
        (Some(b'!'), Some(b"none")) => b'U',
        (letter, _) => letter.unwrap_or_default(),
    };
    let (reverse, grouped) = (options.has("r") && sort != b'U', options.has("^"));
    rows.arrange_by(|one, other| {
        let order = match sort {
            b't' => other.changed.cmp(&one.changed),
            b'S' => other.size.cmp(&one.size),
            b'v' => super::version::compare(&one.name, &other.name),
            _ => Ordering::Equal,
        };
        let order = order.then_with(|| one.name.cmp(&other.name));
        let order = if reverse { order.reverse() } else { order };
        let folders = other.folder.cmp(&one.folder);
        if grouped { folders.then(order) } else { order }
    });
}

/// One part of a line, and whether it stands at the right of its column.
type Cell = (String, bool);

/// Prints rows in columns that would be wide enough for some others too.
fn print(work: &mut Work<'_>, rows: &[Row], others: &[Row], options: &Options<'_>) {
    let all = rows.iter().chain(others);
    let cells: Vec<Vec<Cell>> = all.map(|row| cells(work, row, options)).collect();
    let columns = cells.first().map_or(0, Vec::len);
    let width = |column: usize| cells.iter().map(|cell| cell[column].0.len()).max();
    let widths: Vec<usize> = (0..columns).filter_map(width).collect();
    for (row, cells) in rows.iter().zip(&cells) {
        for ((text, right), width) in cells.iter().zip(&widths) {
            let cell = if *right {
                format!("{text:>width$} ")
            } else {
                format!("{text:width$} ")
            };
            work.out.extend(cell.into_bytes());
        }
        work.out.extend_from_slice(&row.name);
        let runs = || {
            work.files
                .rights(&row.path)
                .is_ok_and(|rights| rights & 0o111 > 0)
        };
        if row.folder && options.has("Fp") {
            work.out.push(b'/');
        } else if options.has("F") && !row.folder && runs() {
            work.out.push(b'*');
        }
        work.out.push(b'\n');
    }
}

/// What stands before a name.
fn cells(work: &Work<'_>, row: &Row, options: &Options<'_>) -> Vec<Cell> {
    let mut cells = Vec::new();
    if options.has("s") {
        cells.push((kept(taken(row.size), options), true));
    }
    if !options.has(LONG) {
        return cells;
    }
    let given = work.files.rights(&row.path).unwrap_or_default();
    let links = links(work.files, &row.path).to_string();
    let owner = if options.has("n") { "1000" } else { USER };
    cells.extend([(rights::text(given, row.folder), false), (links, true)]);
    for hidden in ["g", "o"] {
        if !options.has(hidden) {
            cells.push((owner.to_owned(), false));
        }
    }
    let size = if options.has("h") {
        scaled(row.size)
    } else {
        row.size.to_string()
    };
    cells.extend([(size, true), (date(work, row.changed, options), false)]);
    cells
}

/// Names that lead to an entry: each folder in a folder has one in it.
pub(super) fn links(files: &Files, path: &[u8]) -> usize {
    if !files.is_folder(path) {
        return 1;
    }
    let names = files.list(path).unwrap_or_default();
    let folders = names
        .iter()
        .filter(|name| files.is_folder(&join(path, name)));
    2 + folders.count()
}

fn date(work: &Work<'_>, changed: Micros, options: &Options<'_>) -> String {
    let now = work.files.clock();
    let recent = changed <= now && now.since(changed) < RECENT;
    let style = match (options.last("~%"), options.value(b'%')) {
        (Some(b'~'), _) | (_, Some(b"full-iso")) => "%Y-%m-%d %H:%M:%S.%N %z".to_owned(),
        (_, Some(b"long-iso")) => "%Y-%m-%d %H:%M".to_owned(),
        (_, Some(b"iso")) if recent => "%m-%d %H:%M".to_owned(),
        (_, Some(b"iso")) => "%Y-%m-%d ".to_owned(),
        (_, Some([b'+', style @ ..])) => shown(style),
        _ if recent => "%b %e %H:%M".to_owned(),
        _ => "%b %e  %Y".to_owned(),
    };
    moments::written(&style, changed)
}
