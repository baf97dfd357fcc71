//! Paths, folders and what stands in them, as Linux has it.

use super::*;

/// Of a folder `d` with a file `f` in it that holds `text`.
const OLD_HASH: u64 = 12_633_357_175_710_184_354;

fn names(files: &Files, path: &str) -> String {
    let names = files.list(path.as_bytes()).expect(path);
    let names = names.iter().map(|name| String::from_utf8_lossy(name));
    names.collect::<Vec<_>>().join(" ")
}

#[test]
fn paths_are_followed_as_linux_does() {
    let mut files = Files::default();
    files.make_folders(b"a/b").expect("nothing is in the way");
    files.write(b"a/b/f", "1").expect("its folder is there");
    files.write(b"f", "22").expect("its folder is there");
    for (path, wanted) in [
        ("f", Ok(2)),
        ("./f", Ok(2)),
        ("/work/f", Ok(2)),
        ("../work/f", Ok(2)),
        ("../../../work/f", Ok(2)),
        ("a/../f", Ok(2)),
        ("a//b/./f", Ok(1)),
        ("", Err(FileError::NotFound)),
        ("c", Err(FileError::NotFound)),
        ("c/../f", Err(FileError::NotFound)),
        ("f/../f", Err(FileError::NotFolder)),
        ("f/x", Err(FileError::NotFolder)),
        ("f/", Err(FileError::NotFolder)),
        ("a", Err(FileError::IsFolder)),
        ("a/", Err(FileError::IsFolder)),
        ("/", Err(FileError::IsFolder)),
        ("..", Err(FileError::IsFolder)),
    ] {
        let read = files.read(path.as_bytes()).map(|bytes| bytes.len());
        assert_eq!(read, wanted, "{path}");
    }
    assert_eq!(names(&files, "."), "a f");
    assert_eq!(names(&files, "/"), "dev etc home opt root tmp usr var work");
    assert_eq!(names(&files, "a"), "b");
    assert_eq!(files.list(b"f"), Err(FileError::NotFolder));
}

#[test]
fn writes_and_renames_keep_to_what_is_there() {
    let mut files = Files::default();
    let empty = files.clone();
    assert_eq!(files.write(b"no/f", "1"), Err(FileError::NotFound));
    assert_eq!(files.write(b".", "1"), Err(FileError::IsFolder));
    assert_eq!(files.write(b"f/", "1"), Err(FileError::IsFolder));
    files.write(b"f", "1").expect("there is room");
    assert_eq!(files.make_folders(b"f/g"), Err(FileError::NotFolder));
    assert_eq!(files.rename(b"f", b"."), Err(FileError::Exists));
    assert_eq!(files.rename(b"f", b""), Err(FileError::NotFound));
    files.rename(b"f", b"/tmp/g").expect("both are there");
    assert_eq!(names(&files, "."), "");
    assert_eq!(names(&files, "/tmp"), "g");
    files.remove(b"/tmp/g").expect("it is there");
    assert_eq!(files, empty);
}

#[test]
fn there_is_an_end_to_room() {
    let mut files = Files::default();
    let half = vec![0; FILES_BYTES_MAX / 2];
    files.write(b"a", half.clone()).expect("half fits");
    assert_eq!(files.write(b"b", half), Err(FileError::NoSpace));
    files.write(b"a", "less").expect("it is less than before");
    assert_eq!(files.read(b"a").expect("it is there"), "less");
}

#[test]
fn relative_paths_begin_at_the_working_folder() {
    let mut files = Files::default();
    assert_eq!(files.working(), b"/work");
    files.make_folders(b"a/b").expect("nothing is in the way");
    files.write(b"f", "1").expect("there is room");
    let before = files.clone();
    for (path, wanted, working) in [
        ("a/b", Ok(()), "/work/a/b"),
        ("..", Ok(()), "/work/a"),
        ("../f", Err(FileError::NotFolder), "/work/a"),
        ("../no", Err(FileError::NotFound), "/work/a"),
        ("/", Ok(()), "/"),
        ("var/lib", Ok(()), "/var/lib"),
        ("/work/a", Ok(()), "/work/a"),
    ] {
        assert_eq!(files.set_working(path.as_bytes()), wanted, "{path}");
        assert_eq!(files.working(), working.as_bytes(), "{path}");
    }
    assert_eq!(files, before);
    files.write(b"g", "1").expect("there is room");
    assert_eq!(names(&files, "/work/a"), "b g");
    // The folder goes away, or moves, with whoever stands in it.
    files.rename(b"/work/a", b"/tmp/z").expect("it is there");
    assert_eq!(
        (files.working(), names(&files, ".")),
        (&b"/tmp/z"[..], "b g".to_owned())
    );
    files.remove_all(b"/tmp/z").expect("it is there");
    assert_eq!(files.write(b"h", "1"), Err(FileError::NotFound));
    assert_eq!(files.set_working(b".."), Err(FileError::NotFound));
}

#[test]
fn folders_move_and_go_with_all_that_is_in_them() {
    let mut files = Files::default();
    let empty = files.clone();
    for folder in ["a/b/c", "a-b", "e"] {
        files
            .make_folders(folder.as_bytes())
            .expect("there is room");
    }
    files.write(b"a/b/f", "1").expect("there is room");
    files.write(b"g", "1").expect("there is room");
    for (from, to, wanted) in [
        ("a", "a/b/x", Err(FileError::Within)),
        ("a", "g", Err(FileError::NotFolder)),
        ("e", "a", Err(FileError::NotEmpty)),
        ("g", "e", Err(FileError::Exists)),
        ("/", "e", Err(FileError::Busy)),
        ("a", "no/x", Err(FileError::NotFound)),
        ("a", "a", Ok(())),
        ("a", "e", Ok(())),
    ] {
        assert_eq!(
            files.rename(from.as_bytes(), to.as_bytes()),
            wanted,
            "{from} {to}"
        );
    }
    let below = files.below(b".").join(&b' ');
    assert_eq!(String::from_utf8_lossy(&below), "a-b e e/b e/b/c e/b/f g");
    assert_eq!(files.remove_folder(b"e"), Err(FileError::NotEmpty));
    assert_eq!(files.remove_folder(b"g"), Err(FileError::NotFolder));
    assert_eq!(files.remove(b"e"), Err(FileError::IsFolder));
    files.remove_folder(b"e/b/c").expect("it is empty");
    for path in ["e", "g", "a-b"] {
        files.remove_all(path.as_bytes()).expect("it is there");
    }
    assert_eq!(files, empty);
    // What was there from the start weighs nothing, and is missed all the same.
    files.remove_all(b"/opt").expect("it is there");
    assert_ne!(files, empty);
    files.make_folder(b"/opt").expect("there is room");
    assert_eq!(files, empty);
}

#[test]
fn times_and_rights_are_told() {
    let mut files = Files::default();
    files.set_clock(Micros(5));
    assert_eq!(files.changed(b"/opt"), Ok(Micros(5)));
    files.set_clock(Micros(7));
    files.write(b"f", "1").expect("there is room");
    let usual = files.clone();
    assert_eq!(files.changed(b"f"), Ok(Micros(7)));
    assert_eq!(files.changed(b"."), Ok(Micros(7)));
    assert_eq!(files.changed(b"/opt"), Ok(Micros(5)));
    assert_eq!(files.changed(b"no"), Err(FileError::NotFound));
    files.touch(b"f", Micros(2)).expect("it is there");
    assert_eq!(files.changed(b"f"), Ok(Micros(2)));
    assert_eq!(files, usual);
    assert_eq!(
        (files.rights(b"f"), files.rights(b".")),
        (Ok(0o644), Ok(0o755))
    );
    files.set_rights(b"f", 0o444).expect("it is there");
    assert_ne!(files, usual);
    assert_eq!(files.write(b"f", "2"), Err(FileError::Denied));
    files.set_rights(b"f", 0o200).expect("it is there");
    assert_eq!(files.read(b"f"), Err(FileError::Denied));
    files.write(b"f", "1").expect("it may be written");
    assert_eq!(files.rights(b"f"), Ok(0o200));
    files.set_rights(b"f", 0o644).expect("it is there");
    assert_eq!(files, usual);
    files.set_rights(b".", 0o555).expect("it is there");
    assert_eq!(files.remove(b"f"), Err(FileError::Denied));
    assert_eq!(files.make_folder(b"d"), Err(FileError::Denied));
}

#[test]
fn nothing_stays_in_the_file_that_takes_everything() {
    let mut files = Files::default();
    let empty = files.clone();
    assert_eq!(files.write(b"/dev/null", "text"), Ok(()));
    assert_eq!(files.read(b"/dev/null"), Ok(Bytes::new()));
    assert_eq!(files, empty);
}

/// The sum that visits of older releases were hashed with.
#[test]
fn what_uses_nothing_new_keeps_its_hash() {
    let mut files = Files::default();
    files.make_folder(b"d").expect("there is room");
    files.write(b"d/f", "text").expect("there is room");
    let mut hash = StateHash::new();
    files.fold(&mut hash);
    assert_eq!(hash.finish(), OLD_HASH);
}
