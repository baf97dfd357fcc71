//! The words behind `etcdscope db`, read and explained by one table.

use crate::database::Sort;

/// What is to be shown of a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum View {
    /// Until words say more.
    #[default]
    Report,
    Comparison,
    Object,
    Changes,
    Keys,
    Tree,
    Latest,
    Leases,
    Writers,
    Deleted,
}

impl View {
    /// What is typed behind the file for it.
    const fn typed(self) -> &'static str {
        match self {
            Self::Report => "",
            Self::Comparison => " NEW",
            Self::Object => " NAME",
            Self::Changes => " NAME --diff",
            Self::Keys => " --keys",
            Self::Tree => " --tree PATH",
            Self::Latest => " --latest",
            Self::Leases => " --leases",
            Self::Writers => " --writers",
            Self::Deleted => " --deleted",
        }
    }
}

/// What was asked for.
#[derive(Clone, Debug, Default)]
pub(super) struct Options {
    pub(super) file: String,
    /// A key, words as for `kubectl get`, or another file.
    pub(super) words: Vec<String>,
    pub(super) view: View,
    pub(super) sort: Option<Sort>,
    pub(super) most: Option<u64>,
    pub(super) revision: Option<u64>,
    pub(super) apply: bool,
    pub(super) show_secrets: bool,
    pub(super) json: bool,
    flags: Vec<&'static Flag>,
}

#[derive(Debug)]
struct Flag {
    word: &'static str,
    /// The name of what follows it, if something does.
    value: &'static str,
    /// Where it says something; everywhere if none is named.
    of: &'static [View],
    about: &'static str,
    take: fn(&mut Options, &str) -> Option<()>,
}

/// What a flag that takes no value sets.
macro_rules! set {
    ($field:ident = $value:expr) => {
        |options, _| {
            options.$field = $value;
            Some(())
        }
    };
}

const FLAGS: &[Flag] = &[
    Flag {
        word: "--keys",
        value: "",
        of: &[View::Keys],
        about: "all keys, or those of a filter: pods -n shop, deploy/web, /registry/",
        take: set!(view = View::Keys),
    },
    Flag {
        word: "--tree",
        value: "",
        of: &[View::Tree],
        about: "names right below a path, as folders",
        take: set!(view = View::Tree),
    },
    Flag {
        word: "--latest",
        value: "",
        of: &[View::Latest],
        about: "the last writes, the newest first",
        take: set!(view = View::Latest),
    },
    Flag {
        word: "--leases",
        value: "",
        of: &[View::Leases],
        about: "leases, their keys and ends",
        take: set!(view = View::Leases),
    },
    Flag {
        word: "--writers",
        value: "",
        of: &[View::Writers],
        about: "who writes: the kept writes by their manager in managedFields",
        take: set!(view = View::Writers),
    },
    Flag {
        word: "--deleted",
        value: "",
        of: &[View::Deleted],
        about: "deleted keys, or those of a filter; with --apply, all of them as YAML",
        take: set!(view = View::Deleted),
    },
    Flag {
        word: "--sort",
        value: "ORDER",
        of: &[View::Keys, View::Tree],
        about: "keys and names by bytes, revisions, writes, pace (writes per hour) or name",
        take: |options, value| {
            options.sort = Some(match value {
                "bytes" => Sort::Bytes,
                "revisions" => Sort::Revisions,
                "writes" => Sort::Writes,
                "pace" => Sort::Pace,
                "name" => Sort::Name,
                _ => return None,
            });
            Some(())
        },
    },
    Flag {
        word: "--most",
        value: "N",
        of: &[
            View::Keys,
            View::Tree,
            View::Latest,
            View::Leases,
            View::Writers,
            View::Deleted,
            View::Changes,
        ],
        about: "so many rows at most (20)",
        take: |options, value| {
            options.most = Some(value.parse().ok()?);
            Some(())
        },
    },
    Flag {
        word: "-n",
        value: "NAMESPACE",
        of: &[View::Object, View::Changes, View::Keys, View::Deleted],
        about: "objects of this namespace",
        take: |options, value| {
            options.words.extend(["-n".to_owned(), value.to_owned()]);
            Some(())
        },
    },
    Flag {
        word: "--revision",
        value: "N",
        of: &[View::Object, View::Changes],
        about: "an object as it was at this revision",
        take: |options, value| {
            options.revision = Some(value.parse().ok()?);
            Some(())
        },
    },
    Flag {
        word: "--diff",
        value: "",
        of: &[View::Changes],
        about: "what each revision of an object changed",
        take: set!(view = View::Changes),
    },
    Flag {
        word: "--apply",
        value: "",
        of: &[View::Object, View::Deleted],
        about: "an object as `kubectl apply` takes it, even if it was deleted",
        take: set!(apply = true),
    },
    Flag {
        word: "--show-secrets",
        value: "",
        of: &[View::Object, View::Changes, View::Deleted],
        about: "reveal and decode Secrets and other credentials, which are redacted otherwise",
        take: set!(show_secrets = true),
    },
    Flag {
        word: "--json",
        value: "",
        of: &[],
        about: "the same as JSON",
        take: set!(json = true),
    },
];

impl Options {
    /// Whether all flags mean something where this is shown.
    ///
    /// # Errors
    /// What to type instead.
    pub(super) fn fit(&self, view: View) -> Result<(), String> {
        let fits = |flag: &&Flag| flag.of.is_empty() || flag.of.contains(&view);
        let Some(flag) = self.flags.iter().copied().find(|flag| !fits(flag)) else {
            return Ok(());
        };
        let place = flag.of.first().copied().unwrap_or_default().typed();
        let own = match place.contains(flag.word) {
            true => String::new(),
            false => format!(" {} {}", flag.word, flag.value),
        };
        let line = format!("etcdscope db FILE{place}{own}");
        let (word, line) = (flag.word, line.trim_end());
        Err(format!("{word} means nothing here, only in `{line}`"))
    }

    /// The same, as far as it is known before the file is read.
    fn fit_words(&self) -> Result<(), String> {
        let typed = self.view.typed();
        match (self.view, self.words.is_empty()) {
            // A name, a kind, or another file.
            (View::Report, false) => Ok(()),
            (View::Latest | View::Leases | View::Writers, false) => {
                self.fit(self.view)?;
                Err(format!(
                    "no name goes with this: `etcdscope db FILE{typed}`"
                ))
            }
            (View::Changes, true) => Err(format!("which object? `etcdscope db FILE{typed}`")),
            (view, _) => self.fit(view),
        }
    }
}

/// Reads words; of those that make no sense it says which.
pub(super) fn read(words: &[&str]) -> Result<Options, String> {
    let mut options = Options::default();
    let mut words = words.iter();
    while let Some(word) = words.next() {
        let (name, given) = match word.split_once('=') {
            Some((name, value)) if name.starts_with("--") => (name, Some(value)),
            _ => (*word, None),
        };
        let Some(flag) = FLAGS.iter().find(|flag| flag.word == name) else {
            if word.starts_with('-') && word.len() > 1 {
                return Err(format!("{word} is no flag of `etcdscope db`"));
            }
            match options.file.is_empty() {
                true => options.file = (*word).to_owned(),
                false => options.words.push((*word).to_owned()),
            }
            continue;
        };
        let value = match (flag.value, given) {
            ("", Some(_)) => return Err(format!("{name} takes no value")),
            ("", None) => "",
            (_, Some(value)) => value,
            (what, None) => words
                .next()
                .ok_or(format!("{name} needs {what} behind it"))?,
        };
        (flag.take)(&mut options, value)
            .ok_or_else(|| format!("{name} {value}: {}", flag.about))?;
        options.flags.push(flag);
    }
    if options.file.is_empty() {
        return Err("which file? `etcdscope db FILE`".to_owned());
    }
    options.fit_words()?;
    Ok(options)
}

/// What can be typed.
pub(super) fn help() -> String {
    let mut help = "\
usage:
  etcdscope db FILE            what fills an etcd database, who writes, and what to type
  etcdscope db FILE NAME       an object as YAML, by its key or as for `kubectl get`: deploy/web
  etcdscope db FILE KIND       all objects of a kind: pods -n shop
  etcdscope db OLD NEW         what changed from one file to another

FILE is a snapshot, a member's `db` or data folder, or an archive of them. It is only read.

flags:
"
    .to_owned();
    for flag in FLAGS {
        let words = format!("{} {}", flag.word, flag.value);
        help.push_str(&format!("  {words:<16} {}\n", flag.about));
    }
    help
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_read_in_any_order() {
        let words = ["--json", "s.db", "deploy/web", "-n", "shop", "--revision=7"];
        let options = read(&words).unwrap_or_default();
        assert_eq!(options.file, "s.db");
        assert_eq!(options.words, ["deploy/web", "-n", "shop"]);
        assert_eq!((options.revision, options.json), (Some(7), true));
    }

    #[test]
    fn what_makes_no_sense_is_named() {
        for (words, told) in [
            (&[][..], "which file"),
            (&["a", "--nonsense"], "--nonsense"),
            (&["a", "--revision"], "needs N"),
            (&["a", "--revision", "x"], "--revision x"),
            (&["a", "--sort=size"], "by bytes"),
            (&["a", "--json=yes"], "no value"),
        ] {
            let error = read(words).err().unwrap_or_default();
            assert!(error.contains(told), "{words:?}: {error}");
        }
    }

    #[test]
    fn what_means_nothing_where_it_stands_is_refused() {
        for (line, instead) in [
            ("a --diff", "NAME --diff"),
            ("a --apply", "NAME --apply"),
            ("a --revision 7", "NAME --revision N"),
            ("a --show-secrets", "NAME --show-secrets"),
            ("a --sort bytes", "--keys --sort ORDER"),
            ("a --most 3", "--keys --most N"),
            ("a --latest --sort bytes", "--keys --sort ORDER"),
            ("a --latest pods", "FILE --latest"),
            ("a --leases -n shop", "NAME -n NAMESPACE"),
            ("a --keys --latest", "FILE --keys"),
            ("a --keys pods --diff", "FILE --keys"),
            ("a --tree /registry/ --apply", "NAME --apply"),
        ] {
            let words: Vec<&str> = line.split(' ').collect();
            let error = read(&words).err().unwrap_or_default();
            assert!(error.ends_with(&format!("{instead}`")), "{line}: {error}");
        }
        for line in [
            "a --keys pods -n shop --sort pace --most 3",
            "a b --diff --most 2",
        ] {
            let words: Vec<&str> = line.split(' ').collect();
            assert!(read(&words).is_ok(), "{line}");
        }
    }
}
