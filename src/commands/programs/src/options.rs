//! Options as GNU's programs take them: letters, alone or together, and long names, anywhere before
//! a `--`. It must not know what an option means.

use super::{Work, shown};

/// What a line gives a program.
#[derive(Debug, Default)]
pub(super) struct Options<'a> {
    /// Each option by its letter, with its value if it takes one.
    pub(super) given: Vec<(u8, &'a [u8])>,
    /// The words that are no options.
    pub(super) words: Vec<&'a [u8]>,
}

/// An option in a table such as `"n:lines q=quiet C?color"`: its letter, whether it takes a value
/// (`:`), none (`=`), one behind a `=` alone (`?`) or one right behind it (`*`), and its long name.
///
/// `#` stands for a number as an option, `-5`. What stands behind a ` | ` changes nothing here.
type Table = &'static str;

fn rows(table: Table) -> impl Iterator<Item = (u8, u8, &'static str)> {
    let row = |row: &'static str| {
        let (head, long) = row.split_at_checked(2)?;
        Some((head.as_bytes()[0], head.as_bytes()[1], long))
    };
    table.split(' ').filter_map(row)
}

/// Reads the arguments of a program; complains of what the table has not.
pub(super) fn read<'a>(
    work: &mut Work<'_>,
    program: &str,
    table: Table,
    args: &'a [Vec<u8>],
) -> Option<Options<'a>> {
    #[cfg(test)]
    {
        work.options = table;
    }
    let mut options = Options::default();
    let mut args = args.iter().map(Vec::as_slice);
    while let Some(arg) = args.next() {
        let read = match arg {
            b"--" => {
                options.words.extend(args.by_ref());
                Ok(())
            }
            [b'-', b'-', name @ ..] => options.long(table, name, &mut args),
            [b'-', letters @ ..] if !letters.is_empty() => {
                options.letters(table, letters, &mut args)
            }
            word => {
                options.words.push(word);
                Ok(())
            }
        };
        if let Err(text) = read {
            work.misused(program, &text);
            return None;
        }
    }
    Some(options)
}

impl<'a> Options<'a> {
    fn long(
        &mut self,
        table: Table,
        word: &'a [u8],
        rest: &mut impl Iterator<Item = &'a [u8]>,
    ) -> Result<(), String> {
        let at = word.iter().position(|byte| *byte == b'=');
        let (name, value) = match at {
            Some(at) => (&word[..at], Some(&word[at + 1..])),
            None => (word, None),
        };
        // A beginning is enough where no other name begins so.
        let begins = |row: &(u8, u8, &str)| row.2.as_bytes().starts_with(name);
        let mut near = rows(table).filter(begins);
        let exact = rows(table).find(|row| row.2.as_bytes() == name);
        let only = near.next().filter(|_| near.next().is_none());
        let Some((letter, kind, long)) = exact.or(only).filter(|_| !name.is_empty()) else {
            return Err(format!("unrecognized option '--{}'", shown(word)));
        };
        let value = match (kind, value) {
            (b'=', Some(_)) => return Err(format!("option '--{long}' doesn't allow an argument")),
            (b':', None) => {
                let next = rest.next();
                next.ok_or_else(|| format!("option '--{long}' requires an argument"))?
            }
            (_, value) => value.unwrap_or_default(),
        };
        self.given.push((letter, value));
        Ok(())
    }

    fn letters(
        &mut self,
        table: Table,
        mut letters: &'a [u8],
        rest: &mut impl Iterator<Item = &'a [u8]>,
    ) -> Result<(), String> {
        while let Some((letter, more)) = letters.split_first() {
            let digits = letters
                .iter()
                .take_while(|letter| letter.is_ascii_digit())
                .count();
            if digits > 0 && rows(table).any(|row| row.0 == b'#') {
                self.given.push((b'#', &letters[..digits]));
                letters = &letters[digits..];
                continue;
            }
            // What has a long name alone stands in the table with a letter that nobody types.
            let row = rows(table).find(|row| row.0 == *letter && letter.is_ascii_alphanumeric());
            let Some((letter, kind, _)) = row else {
                return Err(format!("invalid option -- '{}'", shown(&letters[..1])));
            };
            if kind == b'*' {
                self.given.push((letter, more));
                break;
            }
            if kind != b':' {
                self.given.push((letter, &[]));
                letters = more;
                continue;
            }
            let value = if more.is_empty() {
                rest.next()
            } else {
                Some(more)
            };
            let letter_text = char::from(letter);
            let value =
                value.ok_or_else(|| format!("option requires an argument -- '{letter_text}'"))?;
            self.given.push((letter, value));
            break;
        }
        Ok(())
    }

    /// Whether one of these letters was given.
    pub(super) fn has(&self, letters: &str) -> bool {
        self.given
            .iter()
            .any(|(byte, _)| letters.as_bytes().contains(byte))
    }

    /// The last one of these letters that was given.
    pub(super) fn last(&self, letters: &str) -> Option<u8> {
        let mut given = self.given.iter().rev().map(|(byte, _)| *byte);
        given.find(|byte| letters.as_bytes().contains(byte))
    }

    /// The last value that a letter was given.
    pub(super) fn value(&self, letter: u8) -> Option<&'a [u8]> {
        self.values(letter).next_back()
    }

    /// All values that a letter was given.
    pub(super) fn values(&self, letter: u8) -> impl DoubleEndedIterator<Item = &'a [u8]> {
        let given = self.given.iter().filter(move |(byte, _)| *byte == letter);
        given.map(|(_, value)| *value)
    }
}

#[cfg(test)]
mod tests {
    use super::{super::*, rows};

    /// The options that a program reads its words by.
    fn table(program: &str) -> &'static str {
        let (mut files, args) = (Files::default(), [b"--no-such".to_vec()]);
        let mut work = Work::new(&mut files, &[], &[]);
        done(
            &mut work,
            &[&[program.as_bytes().to_vec()][..], &args].concat(),
        );
        work.options.split(" | ").next().unwrap_or_default()
    }

    /// Each program with words, and others behind a `;`, on which its options show; and its input.
    const SAMPLES: &[(&str, &str, &str)] = &[
        ("awk", "{print$1,x} t", ""),
        ("base64", "t;-d t", ""),
        ("basename", "d/in x;d/in", ""),
        ("cat", "t;nul;tab", ""),
        ("chmod", "700 t;700 d;700 nofile", ""),
        ("cmp", "t u;x z;t nofile", ""),
        ("column", "t;-t t;-ts, t", ""),
        ("comm", "t u;u u", ""),
        ("cp", "d e;t u;t d", ""),
        ("cut", "-f2 t;-f1,2 t;t", ""),
        ("diff", "t u;d k;x y;x z;x v;-u x y;nul b9;u u;nofile t", ""),
        ("dirname", "d/in", ""),
        ("du", "d t", ""),
        ("fold", "t;-w5 t;-w9 tab", ""),
        (
            "grep",
            "a t;a. t;a+ t;a t u;a t nofile;a nul;q k;-r q k;-r f d",
            "",
        ),
        ("head", "t;t u", ""),
        ("hexdump", "t;same", ""),
        ("hostname", "", ""),
        ("id", ";-u", ""),
        ("ls", "d;.;-l .;-l d", ""),
        ("md5sum", "t;-c u;-c sums", ""),
        ("mkdir", "new;new/in", ""),
        ("mktemp", "XXXX;XX", ""),
        ("mv", "t u;t d", ""),
        ("nl", "t", ""),
        ("od", "t;same", ""),
        ("paste", "t u", ""),
        ("readlink", "t;-f t", ""),
        ("realpath", "t;nofile;no/file", ""),
        ("rm", "t;d;nofile", ""),
        ("rmdir", "k/in;d", ""),
        ("sed", "$p t u;s/a+/-/ t", ""),
        ("seq", "8 10", ""),
        ("sha1sum", "t;-c u;-c sums", ""),
        ("sha256sum", "t;-c u;-c sums", ""),
        ("sha512sum", "t;-c u;-c sums", ""),
        ("sort", "t;-k2,2 t;-k1,1 t", ""),
        ("stat", "t", ""),
        ("tac", "t", ""),
        ("tail", "t;t u", ""),
        ("tee", "t", "x"),
        ("touch", "t;new", ""),
        ("tr", "abc xy", "aabbcc d"),
        ("truncate", "t;-s5 new", ""),
        ("uname", "", ""),
        ("uniq", "u", ""),
        ("wc", "t", ""),
        ("xxd", "t", ""),
    ];

    const TEXT: &str = "b,2 a\tx,y\n a 10\t2\nA 9\tz.\nab\n\n a 10\t2\nB2\na+\nxa\n1\n2\n3\n4\n";

    /// What each of the programs that print digests prints for an empty file.
    const SUMS: &str = "d41d8cd98f00b204e9800998ecf8427e  b9\nda39a3ee5e6b4b0d3255bfef9560\
                        1890afd80709  b9\ne3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934c\
                        a495991b7852b855  b9\ncf83e1357eefb8bdf1542850d66d8007d620e4050b57\
                        15dc83f4a921d36ce9ce47d0d13c5d85f2b0ff8318d2877eec2f63b931bd47417a\
                        81a538327af927da3e  b9\n";

    fn said(program: &str, option: &[&str], words: &str, input: &str) -> (Outcome, String) {
        let mut files = Files::default();
        for folder in [&b"d"[..], b"d/in", b"k", b"k/in"] {
            files.make_folder(folder).expect("nothing is in the way");
        }
        let uniq = "a\na\nA\nb\nc\n";
        let texts = [
            ("t", TEXT),
            ("u", uniq),
            ("nul", "a\0\n"),
            ("d/.h", "h"),
            ("d/in/f", "f"),
            ("k/a", "q"),
            ("x", "a b\n\n"),
            ("y", "A B\n"),
            ("z", "a  b\n"),
            ("v", "a b\n"),
            ("tab", "a\tbcd\n\n\n"),
            ("sums", SUMS),
            ("same", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"),
            ("b10", ""),
            ("b9", ""),
        ];
        for ((path, text), seconds) in texts.into_iter().zip(1..) {
            files.set_clock(Micros::from_secs(seconds));
            files.write(path.as_bytes(), text).expect("there is room");
        }
        files.set_clock(Micros::from_secs(100));
        files.set_rights(b"u", 0o444).expect("it is there");
        let words = words.split(' ').filter(|part| !part.is_empty());
        let all = [program]
            .into_iter()
            .chain(option.iter().copied())
            .chain(words);
        let all: Vec<Vec<u8>> = all.map(|word| word.as_bytes().to_vec()).collect();
        let outcome = run_with(&mut files, &all, &[], input.as_bytes());
        (outcome, format!("{files:?}"))
    }

    #[test]
    fn every_option_does_something() {
        let mut idle = Vec::new();
        // These two are grep with an option that is given already.
        for program in names().filter(|name| !["egrep", "fgrep"].contains(name)) {
            let table = table(program);
            let sample = SAMPLES.iter().find(|(name, ..)| *name == program);
            assert_eq!(
                sample.is_some(),
                !table.is_empty(),
                "a sample for {program}"
            );
            let Some((_, words, input)) = sample else {
                continue;
            };
            for (letter, kind, long) in rows(table) {
                let short = format!("-{}", char::from(letter));
                let option = match letter {
                    b'#' => "-2".to_owned(),
                    _ if letter.is_ascii_alphanumeric() => short,
                    _ => format!("--{long}"),
                };
                let values = ["2", "4", "a", ",", "x=1", "%.3f", "d", "size", "iso", "in"];
                let does = |value: &str| {
                    let all = [option.as_str(), value];
                    let count = if kind == b':' { 2 } else { 1 };
                    let differs = |words: &str| {
                        let plain = said(program, &[], words, input);
                        said(program, &all[..count], words, input) != plain
                    };
                    words.split(';').any(differs)
                };
                if !values.into_iter().any(does) {
                    idle.push(format!("{program} {option}"));
                }
            }
        }
        assert_eq!(idle, [""; 0]);
    }
}
