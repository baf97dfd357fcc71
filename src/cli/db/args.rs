//! The arguments of `etcdscope db`, and the rules for combining them.

use anyhow::{Result, bail};

use database::Sort;

/// Inspect a real etcd snapshot or data directory
///
/// Without other arguments, this reports what takes up space, which keys are written most, and
/// which commands would free space. Given two files, it compares them. A snapshot's SHA-256 is
/// always verified. The exit code is 1 if damage is found, or if the two files differ in their live
/// keys or in those keys' values or revisions. The file is never modified.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = "\
Examples:
  # Find out what takes up space
  etcdscope db snapshot.db
  # Print a Kubernetes object as YAML
  etcdscope db snapshot.db deploy/web -n shop
  # List the five keys with the highest write rate
  etcdscope db snapshot.db --keys --sort rate --limit 5
  # Recover a namespace's deleted objects
  etcdscope db snapshot.db --deleted -n shop --apply
  # Compare two snapshots
  etcdscope db old.db new.db")]
pub(in crate::cli) struct Args {
    /// A snapshot, a member's `db` file or data directory, or an archive that contains one of them
    pub(super) file: String,
    /// A key, key suffix, Kubernetes object (`deploy/web`) or kind (`pods`) to show, or the path of
    /// a second snapshot to compare with the first. With `--keys` or `--deleted`, NAME filters the
    /// list. With `--tree`, it is a key prefix
    #[arg(value_name = "NAME")]
    pub(super) words: Vec<String>,
    /// Select objects in this namespace
    #[arg(short, long)]
    namespace: Option<String>,
    /// Print JSON
    #[arg(long)]
    pub(super) json: bool,

    /// List keys with their sizes and write counts
    #[arg(long, group = "view", help_heading = "Lists")]
    keys: bool,
    /// List one level of keys under the prefix NAME, like `ls` in a directory
    #[arg(long, group = "view", help_heading = "Lists")]
    tree: bool,
    /// List the latest writes, newest first
    #[arg(long, group = "view", help_heading = "Lists")]
    latest: bool,
    /// List the leases, with their key counts and, for Kubernetes, estimated expiry times
    #[arg(long, group = "view", help_heading = "Lists")]
    leases: bool,
    /// Group the writes by the Kubernetes field manager that made them
    #[arg(long, group = "view", help_heading = "Lists")]
    writers: bool,
    /// List deleted keys. With `--apply`, print their last values as YAML
    #[arg(long, group = "view", help_heading = "Lists")]
    deleted: bool,
    /// Sort the output of `--keys` or `--tree`. The default is `bytes`
    #[arg(long, value_name = "ORDER", help_heading = "Lists")]
    sort: Option<SortOrder>,
    /// Print at most N rows. The default is 20, except for `--deleted --apply` and some JSON lists
    #[arg(long, value_name = "N", help_heading = "Lists")]
    pub(super) limit: Option<u64>,

    /// Print the object as it was at this revision, or its last value if it was deleted by then
    #[arg(long, value_name = "N", help_heading = "Objects")]
    pub(super) revision: Option<u64>,
    /// Print what changed in each revision of the object
    #[arg(long, group = "view", help_heading = "Objects")]
    diff: bool,
    /// Print the object for `kubectl apply`, even if it was deleted. Secrets need `--show-secrets`
    #[arg(long, help_heading = "Objects")]
    pub(super) apply: bool,
    /// Reveal and decode Secrets and OpenShift credentials, which are redacted by default
    #[arg(long, help_heading = "Objects")]
    pub(super) show_secrets: bool,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum SortOrder {
    /// The size of all retained revisions
    Bytes,
    /// The number of retained revisions
    Revisions,
    /// The total number of writes
    Writes,
    /// Writes per hour
    Rate,
    /// Alphabetical order
    Name,
}

/// The kind of output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum View {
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
    /// The arguments after the file that select this view.
    const fn arguments(self) -> &'static str {
        match self {
            Self::Report => "",
            Self::Comparison => " OTHER_FILE",
            Self::Object => " NAME",
            Self::Changes => " NAME --diff",
            Self::Keys => " --keys",
            Self::Tree => " --tree",
            Self::Latest => " --latest",
            Self::Leases => " --leases",
            Self::Writers => " --writers",
            Self::Deleted => " --deleted",
        }
    }
}

impl Args {
    /// Returns the view that a flag selects, or else [`View::Report`]. Whether NAME means an
    /// object, a list or a second file is known only after the file has been read.
    pub(super) fn view(&self) -> View {
        let flags = [
            (self.keys, View::Keys),
            (self.tree, View::Tree),
            (self.latest, View::Latest),
            (self.leases, View::Leases),
            (self.writers, View::Writers),
            (self.deleted, View::Deleted),
            (self.diff, View::Changes),
        ];
        let selected = flags.into_iter().find(|(is_set, _)| *is_set);
        selected.map_or(View::Report, |(_, view)| view)
    }

    /// Returns NAME and the namespace, in the syntax of [`kubernetes::Filter`].
    pub(super) fn filter(&self) -> String {
        let mut words = self.words.clone();
        words.extend(self.namespace.iter().map(|name| format!("-n {name}")));
        words.join(" ")
    }

    pub(super) fn sort(&self) -> Sort {
        match self.sort {
            None | Some(SortOrder::Bytes) => Sort::Bytes,
            Some(SortOrder::Revisions) => Sort::Revisions,
            Some(SortOrder::Writes) => Sort::Writes,
            Some(SortOrder::Rate) => Sort::Pace,
            Some(SortOrder::Name) => Sort::Name,
        }
    }

    /// Rejects flags that would have no effect in the view, and suggests a command that uses them.
    pub(super) fn check_flags(&self, view: View) -> Result<()> {
        use View::{Changes, Deleted, Keys, Latest, Leases, Object, Tree, Writers};
        let lists = [Keys, Tree, Latest, Leases, Writers, Deleted, Changes];
        let flags: [(bool, &str, &[View]); 6] = [
            (self.sort.is_some(), "--sort ORDER", &[Keys, Tree]),
            (self.limit.is_some(), "--limit N", &lists),
            (
                self.namespace.is_some(),
                "-n NAMESPACE",
                &[Object, Changes, Keys, Deleted],
            ),
            (self.revision.is_some(), "--revision N", &[Object, Changes]),
            (self.apply, "--apply", &[Object, Deleted]),
            (
                self.show_secrets,
                "--show-secrets",
                &[Object, Changes, Deleted],
            ),
        ];
        for (is_set, flag, views) in flags {
            if is_set && !views.contains(&view) {
                bail!(
                    "`{flag}` has no effect in this command. Try `etcdscope db FILE{} {flag}`",
                    views[0].arguments()
                );
            }
        }
        Ok(())
    }

    /// Checks everything that can be checked before the file is read.
    pub(super) fn validate(&self) -> Result<()> {
        let view = self.view();
        let arguments = view.arguments();
        match (view, self.filter().is_empty()) {
            (View::Report, false) => Ok(()),
            (View::Latest | View::Leases | View::Writers, false) => {
                self.check_flags(view)?;
                bail!("this list cannot be filtered by name. Try `etcdscope db FILE{arguments}`")
            }
            (View::Changes, true) => {
                bail!("`--diff` needs the name of an object. Try `etcdscope db FILE{arguments}`")
            }
            _ => self.check_flags(view),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{parse, told};

    #[test]
    fn arguments_are_accepted_in_any_order() {
        let args = parse(&["--json", "s.db", "-n", "shop", "deploy/web", "--revision=7"]);
        let args = args.expect("the arguments are valid");
        assert_eq!(args.file, "s.db");
        assert_eq!(args.filter(), "deploy/web -n shop");
        assert_eq!((args.revision, args.json), (Some(7), true));
    }

    #[test]
    fn usage_errors_name_the_argument_or_a_command_that_works() {
        for (line, expected) in [
            ("", "<FILE>"),
            ("a --nonsense", "'--nonsense'"),
            ("a --lmit 3", "similar argument exists: '--limit'"),
            ("a --revision", "'--revision <N>'"),
            ("a --revision x", "invalid value 'x'"),
            ("a --sort=size", "bytes, revisions, writes, rate, name"),
            ("a --json=yes", "unexpected value 'yes'"),
            ("a --diff", "NAME --diff`"),
            ("a --apply", "NAME --apply`"),
            ("a --revision 7", "NAME --revision N`"),
            ("a --show-secrets", "NAME --show-secrets`"),
            ("a --sort bytes", "--keys --sort ORDER`"),
            ("a --limit 3", "--keys --limit N`"),
            ("a --latest --sort bytes", "--keys --sort ORDER`"),
            ("a --latest pods", "FILE --latest`"),
            ("a --leases -n shop", "NAME -n NAMESPACE`"),
            (
                "a --keys --latest",
                "'--keys' cannot be used with '--latest'",
            ),
            (
                "a --keys pods --diff",
                "'--keys' cannot be used with '--diff'",
            ),
            ("a --tree /registry/ --apply", "NAME --apply`"),
        ] {
            let output = told(&line.split_whitespace().collect::<Vec<_>>());
            assert_eq!(output.exit_code, 2, "{line}");
            assert!(output.error.contains(expected), "{line}: {}", output.error);
        }
    }

    #[test]
    fn flags_that_apply_to_the_view_are_accepted() {
        for line in [
            "a --keys pods --namespace shop --sort rate --limit 3",
            "a b --diff --limit 2",
        ] {
            let args = parse(&line.split(' ').collect::<Vec<_>>()).expect(line);
            args.validate().expect(line);
        }
    }
}
